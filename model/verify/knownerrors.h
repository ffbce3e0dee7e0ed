#pragma once

#include "plan/issue.h"
#include "support/result.h"
#include "verify/logreader.h"

#include <QByteArray>
#include <QList>
#include <QString>
#include <QStringList>

namespace das {

/// Decides for how long a logged error describes the present state of a server.
enum class ErrorKind : quint8 {
    /// Counts while it is recent. If it is logged during the start, it counts until the next start,
    /// because the server does not activate a failed component again.
    Fault,
    /// A lost connection to a server. It counts like a Fault, except that a start which has
    /// connected its stores has overcome it.
    Connection,
    Permanent, ///< Counts until the server restarts.
    Traffic,   ///< Affects single events, and is expected until the server has started.
    Sporadic,  ///< Counts only if it is repeated after the start. Unknown errors are of this kind.
    Outage,    ///< Follows from the outage of another node, and ends soon after that node is back.
};

/// A row of resources/verify/knownerrors.xml: the text that a server logs for a well-known problem,
/// its meaning and its remedy. That file describes how a row is matched.
struct KnownError {
    QString id;
    Severity severity = Severity::Error;
    ErrorKind kind = ErrorKind::Fault;
    QString logger;    ///< The class name without its package. Empty matches any class.
    QStringList signs; ///< The event must contain one of these texts.
    QString also;      ///< The event must contain this text too.
    /// The word after this text names an artifact, and each artifact gets its own issue.
    QString subjectAfter;
    QByteArray meaning;     ///< The untranslated message of the issue.
    QByteArray fix;         ///< The untranslated remedy.
    bool isOfStart = false; ///< True if the row matches only until the start is complete.

    QString translatedMeaning() const;
    QString translatedFix() const;
};

/// Reads a table in the format of knownerrors.xml. Fails with `file` and the line if the XML is not
/// well-formed, if an element, attribute, severity or kind is unknown, or if an attribute is
/// missing.
Result<QList<KnownError>> readKnownErrors(const QByteArray &bytes, const QString &file);

/// Returns the table that is built into the program.
const QList<KnownError> &knownErrors();

/// Returns the first row that matches `event`, or nullptr. `isStarted` tells whether the server had
/// completed its start when it logged the event.
const KnownError *knownErrorOf(const LogEvent &event, bool isStarted);

} // namespace das
