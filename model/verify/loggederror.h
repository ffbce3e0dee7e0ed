#pragma once

#include "verify/knownerrors.h"

namespace das {

/// All occurrences of one error in the log of a server's run.
struct LoggedError {
    const KnownError *known = nullptr; ///< Null if knownerrors.xml has no row for the error.
    /// The text that distinguishes unknown errors from each other. For a known error, it is the
    /// name of the affected artifact, or empty.
    QString signature = {};
    int count = 0;
    FileLocation place = {}; ///< The location of the first occurrence.
    QString firstTime = {};
    LogEvent last = {};
    /// The last pause between two occurrences in seconds, or 0 if all came in one burst.
    qint64 interval = 0;
    qint64 previousInterval = 0; ///< The pause before `interval`, in seconds.

    ErrorKind kind() const { return known == nullptr ? ErrorKind::Sporadic : known->kind; }
    /// Returns the last message and its innermost cause in one line, without passwords.
    QString text() const;

    bool operator==(const LoggedError &) const = default;
};

/// Returns a text from a log as one line of limited length, with its passwords masked.
QString quoteLogText(QString text);

/// Records an occurrence of an error in `errors`, which has one entry for each distinct error.
/// `known` is the matching entry of knownerrors.xml, or null. Unknown errors count as the same if
/// their messages differ only in numbers and IDs. If the list is full, the rarest error is dropped.
void addLoggedError(QList<LoggedError> &errors, const KnownError *known, const LogEvent &event);

/// The times that decide whether a logged error is still current, in seconds as returned by
/// secondsOfLogTime().
struct ServerRunTimes {
    /// The time at which the server finished starting. It is 0 if that was before the log begins,
    /// and empty while the server is still starting.
    std::optional<qint64> started;
    qint64 now = 0;           ///< The present time, or the time of the last line of a copied log.
    bool areStoresUp = false; ///< True if the server has logged that its stores are connected.
};

/// Converts a logged error into an issue for the user, which says when it first and last occurred.
/// An error that is no longer current (see ErrorKind) is only a warning.
Issue issueOf(const LoggedError &error, const ServerRunTimes &times);

} // namespace das
