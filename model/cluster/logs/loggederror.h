#pragma once

#include "cluster/logs/knownerrors.h"

namespace das {

/// All occurrences of one error in the log of a server's run.
struct LoggedError {
    const KnownError *known = nullptr; ///< Null if knownerrors.xml has no row for the error.
    /// The key by which repetitions of this error are grouped. For an error in knownerrors.xml, it
    /// is the name of the affected artifact or empty. For other errors, it is derived from the
    /// message.
    QString signature = {};
    int count = 0;
    FileLocation place = {}; ///< The location of the first occurrence.
    QString firstOccurrenceTime = {};
    LogEvent last = {};
    /// The most recent pause between two occurrences of the error, in seconds. Pauses of up to 20
    /// seconds are ignored, and the value is 0 if there was no longer one.
    qint64 lastRepeatIntervalSeconds = 0;
    /// The second most recent pause between two occurrences of the error, in seconds.
    qint64 previousRepeatIntervalSeconds = 0;

    ErrorKind kind() const { return known == nullptr ? ErrorKind::Sporadic : known->kind; }
    /// Returns the last message and its innermost cause in one line, without passwords.
    QString text() const;

    bool operator==(const LoggedError &) const = default;
};

/// Returns a text from a log as one line of limited length, with its passwords masked.
QString redactedLogExcerpt(QString text);

/// Records an occurrence of an error in `errors`, which has one entry for each distinct error.
/// `known` is the matching entry of knownerrors.xml, or null. Unknown errors count as the same if
/// their messages differ only in numbers and IDs. If the list is full, the rarest error is dropped.
void addLoggedError(QList<LoggedError> &errors, const KnownError *known, const LogEvent &event);

/// The times that decide whether a logged error is still current, in seconds as returned by
/// logTimeToSeconds().
struct ServerTimeline {
    /// The time at which the server finished starting. It is 0 if that was before the log begins,
    /// and empty while the server is still starting.
    std::optional<qint64> started;
    qint64 now = 0; ///< The present time, or the time of the last line of a copied log.
    bool haveEventStoresStarted =
        false; ///< True if the log shows that the event stores have started.
};

/// Converts a logged error into an issue for the user, which says when it first and last occurred.
/// An error that is no longer current (see ErrorKind) is only a warning.
Issue toIssue(const LoggedError &error, const ServerTimeline &times);

} // namespace das
