#pragma once

#include "base/plan/issue.h"
#include "base/support/result.h"
#include "operate/logs/logreader.h"

#include <QByteArray>
#include <QFlags>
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
    /// The state is normal for a moment. It is an error if no later line ends it within two
    /// minutes.
    Pending,
    Traffic, ///< The error affects single events, and is expected until the server has started.
    /// The error counts as unresolved only if it keeps recurring after the server has finished
    /// starting. Errors that are not listed in knownerrors.xml are treated this way.
    Sporadic,
    /// The error results from another node's outage, and ends soon after that node is back.
    Outage,
};

/// The part that has an error. Process is the Java process of the server, with its resources.
enum class ErrorSubject : quint16 {
    Other = 1 << 0,
    Process = 1 << 1,
    Port = 1 << 2,
    Tls = 1 << 3,
    Database = 1 << 4,
    Datasource = 1 << 5,
    Registry = 1 << 6,
    UserStore = 1 << 7,
    EventStore = 1 << 8,
    Events = 1 << 9,
    EventProcessor = 1 << 10,
    Spark = 1 << 11,
    Index = 1 << 12,
    Statistics = 1 << 13,
    Dashboard = 1 << 14,
    /// Marks an error whose meaning is unknown, in addition to the part that has logged it.
    UnknownError = 1 << 15,
};
using ErrorSubjects = QFlags<ErrorSubject>;
Q_DECLARE_OPERATORS_FOR_FLAGS(ErrorSubjects)

/// The evidence that ends an error before the time of its ErrorKind has passed.
enum class Recovery : quint8 {
    None,
    Database,   ///< The database servers respond to the node, and the error has stopped recurring.
    EventStore, ///< The event store responds to the node, and the error has stopped recurring.
    Hdfs,       ///< The NameNode serves the node, and the error has stopped recurring.
    Subversion, ///< The Subversion server responds to the node, and the error has stopped
                ///< recurring.
    Spark,      ///< An analyzer has started a part of Spark after the error.
};

/// An entry of resources/logs/knownerrors.xml. It contains the text that a server logs for a
/// well-known problem, an explanation and a fix. The XML file describes how entries are matched.
struct KnownError {
    QString id;
    Severity severity = Severity::Error;
    ErrorSubject subject = ErrorSubject::Other;
    ErrorKind kind = ErrorKind::Fault;
    Recovery recovery = Recovery::None;
    /// The logging Java classes, without their packages. An empty list matches any class.
    QStringList loggers;
    /// A log event must contain one of these texts, unless it matches by `packages`.
    QStringList searchTexts;
    /// The Java packages whose errors belong to this entry if no entry matches their text.
    QStringList packages;
    /// A text that the log event must contain in addition to one of the search texts.
    QString additionalRequiredText;
    /// The texts that precede the name of a deployed artifact in the log message. If there are any,
    /// each affected artifact gets its own issue, and replaces %1 in the explanations.
    QStringList textsBeforeArtifactName;
    QByteArray explanation;              ///< The explanation for the user, in English.
    QByteArray fix;                      ///< The advice in English. Empty for a harmless hint.
    bool appliesOnlyDuringStart = false; ///< True if the error is recognized only during startup.
    bool isConsequence = false; ///< True if the entry describes harm that can have any cause.
    bool abortsStart = false;   ///< True if the server does not complete its start after the error.
    /// The explanation of a loss of events that has ended, in English. Empty for other errors.
    QByteArray pastLoss;

    bool losesEvents() const { return !pastLoss.isEmpty(); }
    QString translatedExplanation() const;
    QString translatedFix() const;
};

/// Parses the XML content of knownerrors.xml. Fails if the XML is malformed, has an unknown
/// element, attribute or value, or lacks an attribute. The error message names `file` and the line.
Result<QList<KnownError>> readKnownErrors(const QByteArray &bytes, const QString &file);

/// Returns the well-known server errors that resources/logs/knownerrors.xml lists.
const QList<KnownError> &knownErrors();

/// The entries of knownerrors.xml that describe one log event.
struct KnownErrorMatch {
    const KnownError *cause = nullptr;       ///< The first matching entry that names a cause.
    const KnownError *consequence = nullptr; ///< The first matching entry that names the harm.
    bool abortsStart = false;                ///< True if any matching entry says so.
};

/// Returns the known errors that match the log event. `isStarted` is true if the server had
/// finished starting when it logged the event. An error that no entry describes by its text gets
/// the entry for the package of its logger as its cause, if there is one.
KnownErrorMatch findKnownErrors(const LogEvent &event, bool isStarted);

} // namespace das
