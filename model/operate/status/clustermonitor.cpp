#include "operate/status/clustermonitor.h"

#include "base/support/text.h"
#include "operate/status/refusedpassword.h"
#include "operate/status/restclient.h"
#include "operate/status/servicechecks.h"

#include <QFileInfo>

#include <algorithm>

namespace das {

namespace {

using namespace std::chrono_literals;

constexpr std::chrono::seconds kMeasurementTimeLimit = 10s;
/// A publisher's clock, which stamps its events, may be this far ahead.
constexpr std::chrono::seconds kClockTolerance = 1min;
/// A record of this age is recent enough to disprove an error that has just stopped recurring.
constexpr std::chrono::seconds kAgeOfFreshRecord = 10s;

/// Looks for a record of `table` in ever shorter periods before `now`, until one has none.
NodeResult<MeasuredTable> withNewestRecord(MeasuredTable table, const RestClient &client,
                                           const QDateTime &now)
{
    QList<std::chrono::seconds> ages(kRecordAgeLimits.rbegin(), kRecordAgeLimits.rend());
    for (const std::chrono::seconds age : ages << kAgeOfFreshRecord) {
        const TimeSpan period{now.addSecs(-age.count()), now.addSecs(kClockTolerance.count())};
        if (table.newestRecordTime >= period.from)
            continue;
        const NodeResult<QDateTime> timestamp = client.findRecord(table.name, period);
        if (!timestamp)
            return std::unexpected(timestamp.error());
        if (!timestamp->isValid())
            break;
        table.newestRecordTime = *timestamp;
    }
    return table;
}

NodeResult<MeasuredTable> knownOrNewTable(const QString &name, const RestClient &client,
                                          const TableMeasurement &previous)
{
    const auto known = std::ranges::find(previous.tables, name, &MeasuredTable::name);
    if (known != previous.tables.end())
        return *known;
    return client.hasSummaries(name).transform([&name](bool hasSummaries) {
        return MeasuredTable{name, hasSummaries ? TableKind::Summaries : TableKind::Events};
    });
}

/// Asks the server of `client` how recent the records of each table are. A table without traffic
/// needs one request for a single record, and so does a busy one that `previous` has. After ten
/// seconds, the remaining tables are skipped. Fails at the first request that fails.
NodeResult<TableMeasurement> measureTables(const RestClient &client,
                                           const TableMeasurement &previous)
{
    const QDeadlineTimer deadline(kMeasurementTimeLimit);
    TableMeasurement measurement{.time = QDateTime::currentDateTimeUtc()};
    const NodeResult<QStringList> names = client.tableNames();
    if (!names)
        return std::unexpected(names.error());
    for (const QString &name : *names) {
        if (deadline.hasExpired())
            break;
        const NodeResult<MeasuredTable> table =
            knownOrNewTable(name, client, previous).and_then([&](const MeasuredTable &known) {
                return withNewestRecord(known, client, measurement.time);
            });
        if (!table)
            return std::unexpected(table.error());
        measurement.tables.append(*table);
    }
    measurement.skippedTableCount = int(names->size() - measurement.tables.size());
    return measurement;
}

/// Returns true if the node has just logged an error of a database. A server that cannot read its
/// user database refuses the right password too (facts: clients, rest api).
bool hasJustLoggedDatabaseError(const NodeState &node)
{
    constexpr qint64 kMaxAgeSeconds = 60;
    return node.log && std::ranges::any_of(node.log->errors, [&node](const LoggedError &error) {
               return error.known->subject == ErrorSubject::Database &&
                      node.secondsSince(error) <= kMaxAgeSeconds;
           });
}

} // namespace

bool areNodesOnThisComputer(const ClusterPlan &plan, const SshAccess &access)
{
    const auto hasSeparateLocalFolder = [](const NodePlan &node) {
        return node.folderOnThisComputer() != node.home;
    };
    if (std::ranges::any_of(plan.nodes, hasSeparateLocalFolder) && !areAllNodeAddressesLocal(plan))
        return false;
    QSet<QString> folders;
    for (const NodePlan &node : plan.nodes)
        folders.insert(QFileInfo(node.folderOnThisComputer()).canonicalFilePath());
    // The nodes count as local only if each has its own existing folder on this computer. If two
    // nodes have the same path, they are evidently meant for different hosts.
    SshAccess ownerOnly; // The test of HDFS enters the owner for every way to deploy.
    ownerOnly.owner = access.owner.isEmpty() ? QString() : plan.ssh.owner;
    return access == ownerOnly && !folders.contains(QString()) &&
           folders.size() == plan.nodes.size();
}

ClusterMonitor::ClusterMonitor(DeploymentInput input, NodeAccess options)
    : m_input(std::move(input)),
      m_isCancelled(options.isCancelled),
      m_nodeClient(m_input, std::move(options))
{
}

ClusterDiagnosis ClusterMonitor::refresh()
{
    observeNodes();
    observeServices();
    observeTables();
    return diagnoseState();
}

ClusterDiagnosis ClusterMonitor::poll()
{
    if (m_nextNodeObservation.hasExpired() || !m_nodeClient.areServersUnchanged(m_state)) {
        observeNodes();
    } else {
        for (NodeState &node : m_state.nodes) {
            const qint64 seconds = node.observedAt.secsTo(QDateTime::currentDateTimeUtc());
            node.observedAt = node.observedAt.addSecs(seconds);
            node.logAgeSeconds += seconds;
            node.serverUptimeSeconds += seconds;
        }
    }
    if (m_nextServiceObservation.hasExpired())
        observeServices();
    if (m_nextTableObservation.hasExpired())
        observeTables();
    const ClusterDiagnosis diagnosis = diagnoseState();
    // The error of a node can end without a new line in its log.
    constexpr std::chrono::seconds kIntervalDuringError{15};
    if (!diagnosis.isWorking()) {
        for (QDeadlineTimer *next : {&m_nextNodeObservation, &m_nextTableObservation})
            *next = std::min(*next, QDeadlineTimer(kIntervalDuringError));
    }
    return diagnosis;
}

QList<ClusterPlan> ClusterMonitor::storedPlans()
{
    QStringList changedNodes;
    for (const NodeState &node : std::as_const(m_state.nodes)) {
        if (node.wasInspected() &&
            node.history.lastBackupName() != m_historiesWithPlans[node.node].lastBackupName())
            changedNodes.append(node.node);
    }
    if (!changedNodes.isEmpty()) {
        for (const NodeState &node : m_nodeClient.inspect(changedNodes)) {
            if (node.wasInspected())
                m_historiesWithPlans.insert(node.node, node.history);
        }
        m_nextNodeObservation = {}; // The inspection has read log lines that m_state lacks.
    }
    QList<ClusterPlan> plans;
    for (const NodeHistory &history : std::as_const(m_historiesWithPlans)) {
        const std::optional<ClusterPlan> plan = history.storedPlan();
        if (plan && !plans.contains(*plan))
            plans.append(*plan);
    }
    return plans;
}

/// Diagnoses the observed state. A deployment stops and starts servers on purpose, so the first
/// advice for a locked node is to wait. diagnose() cannot give that advice, because a deployment
/// calls it while it holds the locks itself.
ClusterDiagnosis ClusterMonitor::diagnoseState() const
{
    ClusterDiagnosis diagnosis = diagnose(*m_input.profile, m_input.plan, m_state);
    for (NodeDiagnosis &node : diagnosis.nodes) {
        const std::optional<DeploymentLock> &lock = m_state.find(node.node)->lock;
        for (ClusterIssue &issue : node.issues) {
            if (lock && (issue.isError() || issue.isIn(kUnfinishedStartIssues)))
                issue.fix.label =
                    Text::tr("Wait for the deployment that has locked the node (%1), or run it "
                             "again if it was interrupted. If the issue remains: %2")
                        .arg(lock->holder, issue.fix.label);
        }
    }
    return diagnosis;
}

void ClusterMonitor::observeNodes()
{
    constexpr std::chrono::seconds kInterval{60};
    QStringList nodes;
    for (const NodePlan &node : std::as_const(m_input.plan.nodes))
        nodes.append(node.id);
    m_state.nodes = m_nodeClient.observe(nodes);
    m_nodeClient.observeSpark(m_state);
    m_nextNodeObservation.setRemainingTime(kInterval);
}

void ClusterMonitor::observeServices()
{
    constexpr std::chrono::seconds kInterval{5};
    m_state.services = m_nodeClient.observeServices(m_state);
    m_nextServiceObservation.setRemainingTime(kInterval);
}

void ClusterMonitor::observeTables()
{
    constexpr std::chrono::seconds kInterval{60};
    const NodeResult<TableMeasurement> tables = askForTables();
    m_state.tables = tables ? *tables : TableMeasurement{.obstacle = tables.error().cause};
    m_nextTableObservation.setRemainingTime(kInterval);
    if (tables || !tables.error().isAccessDenied)
        return;
    observeNodes();
    if (std::ranges::none_of(m_state.nodes, hasJustLoggedDatabaseError))
        setAdminPasswordRefused(m_input, true);
}

NodeResult<TableMeasurement> ClusterMonitor::askForTables()
{
    constexpr std::chrono::seconds kRequestTimeLimit{5};
    return findAdminAccess(m_state, m_input, m_isCancelled)
        .and_then([&](const AdminAccess &access) -> NodeResult<TableMeasurement> {
            if (isAdminPasswordRefused(m_input))
                return std::unexpected(NodeFailure{
                    Text::tr("The administrator's password was refused. It is tried again when it "
                             "changes, or with a test event")});
            // The request would hang, or make the server log an error.
            for (const ClusterIssue &outage :
                 findServiceIssues(m_state.services.value_or(QList<ServiceState>()))) {
                if (outage.failingFunctions.testAnyFlags(ClusterFunction::Receiving |
                                                         ClusterFunction::Storing))
                    return std::unexpected(NodeFailure{outage.message});
            }
            return measureTables(RestClient(access, kRequestTimeLimit), m_state.tables);
        });
}

Result<QString> readServerLog(HostClient &nodeClient, const QString &node, int maxLines)
{
    constexpr qsizetype kMaxLineLength = 2000;
    const NodeOutput result = nodeClient.run({{node, {u"log"_s}}}).first();
    if (result.failure)
        return fail(result.failure->text());
    const QByteArrayList lines = result.output.trimmed().split('\n');
    QStringList lastLines;
    for (const QByteArray &line : lines.last(std::min<qsizetype>(maxLines, lines.size())))
        lastLines.append(QString::fromUtf8(line.left(kMaxLineLength)));
    return lastLines.join(u'\n');
}

} // namespace das
