#pragma once

/// \file
/// Declares the building blocks of the connection tests, which the code calls probes.
///
/// A Service turns a plan into one ProbeTask per server or host name. A task performs several
/// checks and reports each result through a ProbeRun. `das-setup test` and the wizard's connection
/// tests run the tasks with ProbeRunner.

#include "base/plan/clusterplan.h"
#include "base/plan/secrets.h"
#include "base/plan/serviceid.h"
#include "base/profile/productprofile.h"
#include "base/support/progresscallbacks.h"
#include "base/support/result.h"
#include "base/support/state.h"
#include "setup/services/checkid.h"
#include "setup/services/probefacts.h"

#include <QElapsedTimer>
#include <QMap>
#include <QString>
#include <QStringList>
#include <QVariantMap>

#include <chrono>
#include <functional>

namespace das {

/// Returns the untranslated name of the state of a check: "passed", "warned", "failed" or
/// "skipped".
QString probeStatusName(State status);

/// The result of one check of a connection test, ready for display. It never contains a password.
struct ProbeReport {
    ServiceId service = ServiceId::Databases;
    CheckId check = CheckId::Server;
    /// The translated title of the check, such as "Sign-in".
    QString title;
    /// The server or host name that was tested, such as "192.0.2.53:3306".
    QString target;
    /// The path of the plan setting that contains the tested address, such as "eventStore/hdfs".
    QString where;
    State status = State::NotChecked;
    /// One sentence that describes the result.
    QString summary;
    /// Advice for the user. Empty if no action is needed.
    QString hint;
    /// Further values for `das-setup test --json`. No code reads them.
    QVariantMap details;
    ProbeFacts facts;
    /// The time that the check took.
    std::chrono::milliseconds duration{};
};

/// Returns the facts and the details of `report` as one object, for `das-setup test --json`.
QJsonObject factsAndDetailsToJson(const ProbeReport &report);

/// The outcome of one step of a connection test. ProbeReport explains the members.
struct CheckResult {
    State status = State::Passed;
    QString summary;
    QString hint = {};
    QVariantMap details = {};
    ProbeFacts facts = {};
};

/// A translated description of a failure, and a hint on how to fix it.
struct ProbeError {
    enum class Kind : quint8 {
        Other,
        Unreachable, ///< This client got no connection. Another client might get one.
        NotServing,  ///< The server itself has responded that it cannot do its work.
        Standby,     ///< The server has responded that it waits to take over from another one.
        /// The password was not sent, because the connection is less secure than it must be.
        PasswordWithheld,
    };

    QString summary;
    QString hint = {};
    Kind kind = Kind::Other;
};
/// The value that a request to a server produced, or the ProbeError that explains its failure.
template <typename T>
using ProbeResult = std::expected<T, ProbeError>;

class ProbeRun;

/// The connection test of one server or host name. Tasks are independent and run in parallel.
struct ProbeTask {
    ServiceId service = ServiceId::Databases;
    /// The server (host:port) or host name to test.
    QString target;
    /// The path of the plan setting that contains the tested address, such as "eventStore/hdfs".
    QString where;
    /// The checks of the task, in the order in which they are performed. A warning about the
    /// target's name can follow them.
    QList<CheckId> checks;
    /// The IP addresses that the plan assigns, keyed by host name.
    HostAddresses hosts;
    /// The passwords that must be masked in the reports of this connection test.
    QStringList secrets;
    /// The function that performs the checks. It blocks until they are done or the task times out.
    std::function<void(ProbeRun &)> run;
    /// If it is not 0, all connections of the task go to this port of a Tunnel on 127.0.0.1.
    int tunnelPort = 0;
    /// Performs only the check of the server, and sends neither a user nor a password. A task that
    /// never signs in has no such function.
    std::function<void(ProbeRun &)> runWithoutSignIn = {};
    /// True if a node is on another host than this computer. probeTasks() sets it.
    bool areNodesElsewhere = false;
};

/// The input of a connection test: the cluster plan, the description of its WSO2 product, and the
/// passwords.
struct ProbeInput {
    ClusterPlan plan;
    /// The profile of the plan's product, or nullptr if the product is unknown.
    const ProductProfile *profile = nullptr;
    Secrets secrets;
    /// For the test of one database host, all hosts of its connection, such as "db1,db2:3307".
    QString hostList = {};
    /// True if the driver would use another host of that list now, and that host accepts writes.
    bool isSpareHost = false;
    /// The paths of the JDBC drivers that the nodes will load, by DatabaseType::name. An empty path
    /// stands for a node without a known driver. See withNodeDrivers().
    QMap<QString, QStringList> driversByType = {};
    /// The folders or the product pack from which the nodes get their keystores and truststores. An
    /// empty path stands for a node whose files are unknown. See withNodeDrivers().
    QStringList nodeFilePaths = {};
    /// True if the caller needs only the sign-in and the databases. The test of a database with a
    /// native client then neither writes nor starts Java.
    bool isQuickTest = false;
};

/// Tracks the timeout and cancellation of one running connection test, and passes the test's
/// results to a callback. Use it only in the thread that runs the test.
class ProbeRun {
public:
    using ReportCallback = std::function<void(const ProbeReport &)>;

    /// Creates a run whose timeout starts counting now. If `onReport` is empty, the reports are
    /// discarded.
    ProbeRun(ProbeTask task, std::chrono::milliseconds budget, ReportCallback onReport,
             CancelCheck isCancelled = {});

    /// Returns a child ProbeRun with its own timeout, to limit the duration of a single step.
    /// Reports made to the child are discarded. Cancelling the parent cancels the child. The child
    /// must not outlive the parent.
    ProbeRun withSeparateTimeout(std::chrono::milliseconds budget) const;

    std::chrono::milliseconds budget() const { return m_timeBudget; }
    /// Returns the remaining time budget in milliseconds, or 0 if it has expired or the run was
    /// cancelled.
    int remainingMs() const;
    bool isCancelled() const { return m_isCancelled && m_isCancelled(); }
    /// Calls `waitOnce` repeatedly until it returns true. `waitOnce` may block for the `timeoutMs`
    /// that it receives. Returns false if the connection test times out or is cancelled first.
    bool waitUntil(const std::function<bool(int timeoutMs)> &waitOnce) const;
    const ProbeTask &task() const { return m_task; }

    /// Reports the result of `check`. The time since the previous report is recorded as the check's
    /// duration.
    void report(CheckId check, const CheckResult &result);
    /// Reports a result that has no ProbeFacts.
    void report(CheckId check, State status, const QString &summary, const QString &hint = {},
                const QVariantMap &details = {});
    /// Reports every check that has no report yet as skipped, with `skipReason` as the summary.
    void skipRemainingChecks(const QString &skipReason);
    /// Reports `check` as failed, and all remaining checks as skipped with `skipReason`.
    void failAndSkipRemaining(CheckId check, const ProbeError &fault, const QString &skipReason,
                              const QVariantMap &details = {});

    /// Makes text from a server or library safe for a report: masks the task's passwords, removes
    /// control characters, and shortens the text to one line of at most 200 characters.
    QString redacted(const QString &externalText) const;

private:
    ProbeTask m_task;
    std::chrono::milliseconds m_timeBudget;
    ReportCallback m_onReport;
    CancelCheck m_isCancelled;
    QElapsedTimer m_elapsedTimer;
    qint64 m_elapsedMsAtLastReport = 0;
    QList<CheckId> m_reportedChecks;
};

/// Returns all IP addresses given in the plan, keyed by host name. They come from the nodes and
/// from the plan's list of /etc/hosts entries.
HostAddresses plannedHostAddresses(const ClusterPlan &plan);

/// Formats a duration in seconds for display, such as "1.5 s".
QString formatSeconds(std::chrono::milliseconds duration);

} // namespace das
