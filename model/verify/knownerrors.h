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
    /// A general failure. It counts as unresolved while it is recent. If it occurs during startup,
    /// it counts until the next restart, because the server does not retry a failed component.
    Fault,
    /// The server lost a connection. This is treated like a Fault, but counts as resolved if the
    /// startup later connected to the event stores.
    Connection,
    Permanent, ///< The error is current until the server restarts.
    Traffic,   ///< The error affects single events, and is expected until the server has started.
    /// The error counts as unresolved only if it keeps recurring after the server has finished
    /// starting. Errors that are not listed in knownerrors.xml are treated this way.
    Sporadic,
    /// The error results from another node's outage, and ends soon after that node is back.
    Outage,
};

/// A row of resources/verify/knownerrors.xml: the text that a server logs for a well-known problem,
/// its meaning and its remedy. That file describes how a row is matched.
struct KnownError {
    QString id;
    Severity severity = Severity::Error;
    ErrorKind kind = ErrorKind::Fault;
    /// The logging Java class, without its package. An empty name matches any class.
    QString logger;
    QStringList signs; ///< The event must contain one of these texts.
    QString also;      ///< The log event must also contain this text.
    /// The text that precedes the name of a deployed artifact in the log message. If it is set,
    /// each affected artifact gets its own issue.
    QString artifactPrefix;
    QByteArray meaning;                  ///< The untranslated message of the issue.
    QByteArray fix;                      ///< The untranslated remedy.
    bool appliesOnlyDuringStart = false; ///< True if the error is recognized only during startup.

    QString translatedMeaning() const;
    QString translatedFix() const;
};

/// Reads a table in the format of knownerrors.xml. Fails with `file` and the line if the XML is not
/// well-formed, if an element, attribute, severity or kind is unknown, or if an attribute is
/// missing.
Result<QList<KnownError>> readKnownErrors(const QByteArray &bytes, const QString &file);

/// Returns the well-known server errors that resources/verify/knownerrors.xml lists.
const QList<KnownError> &knownErrors();

/// Returns the first known error that matches the log event, or nullptr. `isStarted` is true if the
/// server had finished starting when it logged the event.
const KnownError *findKnownError(const LogEvent &event, bool isStarted);

} // namespace das
