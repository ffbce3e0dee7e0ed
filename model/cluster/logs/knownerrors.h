#pragma once

#include "cluster/logs/logreader.h"
#include "plan/issue.h"
#include "support/result.h"

#include <QByteArray>
#include <QList>
#include <QString>
#include <QStringList>

namespace das {

/// Classifies an error in a server's log by how long it counts as unresolved after it was logged.
enum class ErrorKind : quint8 {
    /// A general failure. It counts as unresolved while it is recent. If it occurs during startup,
    /// it counts until the next restart, because the server does not retry a failed component.
    Fault,
    /// The server lost a connection. The error counts as unresolved while it is recent. If it
    /// occurs during startup, it also counts until the server has connected to its event stores.
    Connection,
    Permanent, ///< The error is current until the server restarts.
    Traffic,   ///< The error affects single events, and is expected until the server has started.
    /// The error counts as unresolved only if it keeps recurring after the server has finished
    /// starting. Errors that are not listed in knownerrors.xml are treated this way.
    Sporadic,
    /// The error results from another node's outage, and ends soon after that node is back.
    Outage,
};

/// An entry of resources/logs/knownerrors.xml. It contains the text that a server logs for a
/// well-known problem, an explanation and a fix. The XML file describes how entries are matched.
struct KnownError {
    QString id;
    Severity severity = Severity::Error;
    ErrorKind kind = ErrorKind::Fault;
    /// The logging Java class, without its package. An empty name matches any class.
    QString logger;
    QStringList searchTexts; ///< A log event must contain one of these texts.
    /// A text that the log event must contain in addition to one of the search texts.
    QString additionalRequiredText;
    /// The text that precedes the name of a deployed artifact in the log message. If it is set,
    /// each affected artifact gets its own issue.
    QString textBeforeArtifactName;
    QByteArray explanation;              ///< The explanation for the user, in English.
    QByteArray fix;                      ///< The advice for the user, in English.
    bool appliesOnlyDuringStart = false; ///< True if the error is recognized only during startup.

    QString translatedExplanation() const;
    QString translatedFix() const;
};

/// Parses the XML content of knownerrors.xml. Fails if the XML is malformed, has an unknown
/// element, attribute or value, or lacks an attribute. The error message names `file` and the line.
Result<QList<KnownError>> readKnownErrors(const QByteArray &bytes, const QString &file);

/// Returns the well-known server errors that resources/logs/knownerrors.xml lists.
const QList<KnownError> &knownErrors();

/// Returns the first known error that matches the log event, or nullptr. `isStarted` is true if the
/// server had finished starting when it logged the event.
const KnownError *findKnownError(const LogEvent &event, bool isStarted);

} // namespace das
