#include "setup/output/runbook.h"

#include "base/plan/databaseservers.h"
#include "base/plan/hdfs.h"
#include "base/plan/planjson.h"
#include "base/plan/pooloptions.h"
#include "base/plan/zookeeper.h"
#include "base/profile/purging.h"
#include "base/profile/startline.h"
#include "base/support/languages.h"
#include "base/support/sha256.h"
#include "base/support/shellquote.h"
#include "setup/drawing/diagramheading.h"
#include "setup/drawing/portsummary.h"
#include "setup/drawing/services.h"
#include "setup/drawing/topologylayout.h"
#include "setup/drawing/topologysvg.h"
#include "setup/output/clientsteps.h"
#include "setup/output/documenttemplate.h"
#include "setup/output/handover.h"
#include "setup/output/nodebundles.h"
#include "setup/prerequisites/databasesql.h"
#include "setup/records/noderecord.h"
#include "setup/rules/validate.h"
#include "setup/topology/connections.h"

#include <QUrl>

namespace das {

namespace {

/// Returns a row for everything that is in doubt, and one line for the rest.
QVariantMap readinessValues(const Readiness &readiness)
{
    QVariantList openRows;
    QStringList readySubjects;
    QList<QDateTime> testTimes;
    for (const ReadinessRow &row : readiness.rows) {
        if (row.state() != State::Passed || row.advisedMaxConnections > 0) {
            openRows.append(QVariantMap{{u"state"_s, row.stateKeyword()},
                                        {u"title"_s, row.title()},
                                        {u"description"_s, row.description()}});
            continue;
        }
        readySubjects.append(row.title());
        if (row.testedAt.isValid())
            testTimes.append(row.testedAt.toUTC());
    }
    const QDateTime oldestTest = testTimes.isEmpty() ? QDateTime() : std::ranges::min(testTimes);
    return {{u"hasReadiness"_s, !readiness.rows.isEmpty()},
            {u"readiness"_s, openRows},
            {u"readySubjects"_s, readySubjects.join(u", "_s)},
            {u"oldestTestTime"_s, oldestTest.toString(kDocumentTimeFormat)}};
}

QVariantList nodeTableValues(const ProductProfile &profile, const ClusterPlan &plan,
                             const QList<Connection> &connections, const QList<ChangeSet> &changes)
{
    QVariantList rows;
    for (const NodePlan &node : plan.nodes) {
        const auto own = std::ranges::find(changes, node.id, &ChangeSet::nodeId);
        const bool areRolesInScript = own != changes.end() && own->areRolesSetInStartScript;
        const QList<EffectivePort> closedPorts = portsToKeepClosed(connections, rows.size());
        rows.append(QVariantMap{
            {u"id"_s, node.id},
            {u"roles"_s, roleNames(node.roles).join(", "_L1)},
            {u"ip"_s, node.ip},
            {u"hostName"_s, node.hostName},
            {u"ports"_s, portSummary(portsToOpen(connections, rows.size()), node)},
            {u"closedPorts"_s, closedPorts.isEmpty() ? QString() : portSummary(closedPorts, node)},
            {u"home"_s, node.home},
            {u"logOption"_s, shellQuoted(node.id) + u'=' + shellQuoted(node.id + u".log"_s)},
            {u"startWords"_s, startCommandLine(profile, node, areRolesInScript).split(u' ')}});
    }
    return rows;
}

QVariantList tableKindValues(const PlannedDatabase &database)
{
    QVariantList kinds;
    for (const TableCreationMethod tables : database.tableKinds)
        kinds.append(
            QVariantMap{{u"isFirstKind"_s, kinds.isEmpty()},
                        {u"isCreatedByServer"_s, tables == TableCreationMethod::CreatedAtRuntime},
                        {u"creationNote"_s, tableCreationNote(tables)}});
    return kinds;
}

QVariantList databaseTableValues(const ClusterPlan &plan)
{
    QVariantList rows;
    for (const DatabaseConnection &connection : plan.connections) {
        const QString server =
            u"%1, %2:%3"_s.arg(databaseServerDisplayName(plan, connection), connection.host,
                               QString::number(connection.port));
        for (const PlannedDatabase &database :
             plannedDatabases(planForSingleDatabaseServer(plan, connection)))
            rows.append(QVariantMap{{u"database"_s, database.name},
                                    {u"purpose"_s, database.purpose},
                                    {u"server"_s, server},
                                    {u"user"_s, database.user},
                                    {u"tables"_s, tableKindValues(database)}});
    }
    return rows;
}

QVariantList serviceTableValues(const ProductProfile &profile, const ClusterPlan &plan,
                                const TopologyState &state)
{
    QVariantList rows;
    for (const TopologyService &service : topologyServices(plan, &profile, state))
        rows.append(QVariantMap{{u"title"_s, service.title},
                                {u"addresses"_s, service.addresses.join(", "_L1)},
                                {u"detail"_s, service.detail}});
    return rows;
}

/// Returns a row for each database server, with the connection limit that it needs.
QVariantList databaseServerValues(const ProductProfile &profile, const ClusterPlan &plan)
{
    QVariantList rows;
    for (const DatabaseConnection &connection : plan.connections) {
        const ClusterPlan server = planForSingleDatabaseServer(plan, connection);
        const int databaseCount = databaseCountPerNode(server);
        const int poolCount = connectionPoolCount(&profile, server);
        if (databaseCount == 0)
            continue;
        QStringList users;
        for (const PlannedDatabase &database : plannedDatabases(server))
            users.append(database.user);
        users.removeDuplicates();
        const bool isSupported = unsupportedJdbcScheme(plan, connection).isEmpty();
        rows.append(QVariantMap{
            {u"title"_s, databaseServerDisplayName(plan, connection)},
            {u"address"_s, serverAddressText(connection)},
            {u"users"_s, users.join(u", "_s)},
            {u"hasSeveralUsers"_s, users.size() > 1},
            {u"isOracle"_s, isSupported && connection.type->name == "oracle"_L1},
            {u"isSqlServer"_s, isSupported && connection.type->name == "sqlserver"_L1},
            {u"instance"_s, usesNamedInstance(connection) ? connection.instance : QString()},
            {u"poolCount"_s, poolCount},
            {u"poolSize"_s, connectionsPerPool(connection)},
            {u"connectionCount"_s, plan.nodes.size() * poolCount * connectionsPerPool(connection)},
            {u"limitSetting"_s,
             isSupported ? QString(connection.type->connectionLimitSettingName) : QString()}});
    }
    return rows;
}

/// Returns the steps of the administrators of the databases and the other services.
QVariantMap serviceStepValues(const ProductProfile &profile, const ClusterPlan &plan,
                              const RemainingWork &work)
{
    const EventStorePlan &store = plan.eventStore;
    return {{u"databaseServers"_s, databaseServerValues(profile, plan)},
            {u"needsDatabases"_s, work.needsDatabases},
            {u"databaseClient"_s, databaseServerDisplayName(plan, plan.connection())},
            {u"usesMySql"_s, isMySql(*plan.connection().type) &&
                                 unsupportedJdbcScheme(plan, plan.connection()).isEmpty()},
            {u"needsHadoop"_s, work.needsHBase || work.needsHdfsFolder},
            {u"needsHBase"_s, work.needsHBase},
            {u"zooKeeperQuorum"_s, zooKeeperConnectString(store).replace(u',', u", "_s)},
            {u"hdfsUrl"_s, work.needsHdfsFolder ? hdfsFileSystemUrl(store) : QString()},
            {u"serverUser"_s, quotedServerUser(plan)},
            {u"needsSubversion"_s, work.needsSubversion},
            {u"subversionUrl"_s,
             plan.deploymentSync.url.contains(u'@')
                 ? QUrl(plan.deploymentSync.url).toDisplayString(QUrl::RemoveUserInfo)
                 : plan.deploymentSync.url},
            {u"committer"_s, plan.deploymentSync.autoCommitNodeId}};
}

/// Returns the rows of the steps.
QVariantList handoverValues(const ClusterPlan &plan, const RemainingWork &work)
{
    QVariantList rows;
    for (const HandoverStep &step : handoverSteps(plan, work)) {
        QVariantList files;
        for (const QString &name : step.clusterFiles)
            files.append(QVariantMap{{u"file"_s, name}, {u"role"_s, QString()}});
        for (const QString &id : step.nodes) {
            const NodePlan &node = *plan.node(id);
            const QStringList roles = roleNames(node.roles);
            files.append(QVariantMap{{u"file"_s, handedOverPath(node, work.delivery)},
                                     {u"role"_s, roles.size() == 1 ? roles.first() : QString()}});
        }
        rows.append(QVariantMap{{u"isDone"_s, step.isDone()},
                                {u"section"_s, step.section},
                                {u"title"_s, step.title},
                                {u"task"_s, step.task},
                                {u"startOrder"_s, step.startOrderText()},
                                {u"files"_s, files}});
    }
    return rows;
}

/// Returns a row for each change before the present one, newest first.
QVariantList earlierChangeValues(const QList<ClusterChange> &changes)
{
    QVariantList rows;
    for (const ClusterChange &change : changes.mid(0, changes.size() - 1))
        rows.prepend(
            QVariantMap{{u"time"_s, timeOfDeploymentId(change.id).toString(kDocumentTimeFormat)},
                        {u"isFirst"_s, change.isFirstInstallation()},
                        {u"lines"_s, change.describe()},
                        {u"earlierReason"_s, change.reason},
                        {u"specialSteps"_s, specialSteps(change)}});
    return rows;
}

/// Returns the change and its steps. Those of the first installation stay on the page, because
/// nobody knows whether it was done.
QVariantMap stepValues(const ProductProfile &profile, const ClusterPlan &plan,
                       const RunbookDetails &details)
{
    const RemainingWork first = remainingWork(profile, plan, {details.delivery, details.readiness});
    RemainingWork work = remainingWork(profile, plan, details);
    if (work.isNewCluster())
        work = first; // The page is for all nodes, even if a deployment has skipped some.
    const QVariantList handover = handoverValues(plan, work);
    const QVariantList earlierChanges = earlierChangeValues(details.changes);
    const auto hasSection = [steps = handoverSteps(plan, work)](const QString &id) {
        return std::ranges::count(steps, id, &HandoverStep::section) > 0;
    };
    const QString setId = details.changes.isEmpty() ? QString() : details.changes.last().id;
    QVariantMap values{
        {u"heading"_s, work.heading()},
        {u"setId"_s, setId},
        {u"reason"_s, details.changes.isEmpty() ? QString() : details.changes.last().reason},
        {u"setTime"_s, timeOfDeploymentId(setId).toString(kDocumentTimeFormat)},
        {u"hasRestart"_s, hasSection(u"restart"_s)},
        {u"needsFullStop"_s, work.needsFullStop},
        {u"hasRemoval"_s, hasSection(u"removal"_s)},
        {u"hasShards"_s, !work.removedShardOwners.isEmpty()},
        {u"hasSteps"_s, !handover.isEmpty()},
        {u"handover"_s, handover},
        {u"isChange"_s, !work.isNewCluster()},
        {u"changeLines"_s, work.change.describe()},
        {u"hasEarlierChanges"_s, !earlierChanges.isEmpty()},
        {u"earlierChanges"_s, earlierChanges},
        {u"hasNewNodes"_s, !first.startGroups.isEmpty()},
        {u"needsFirewall"_s, first.needsFirewall || work.needsFirewall},
        {u"isNewCluster"_s, first.isNewCluster()},
        {u"firstCommitter"_s, firstCommitterId(plan)}};
    values.insert(pauseValues(work.pause));
    values.insert(u"hasChangedPorts"_s, !work.changedPorts.isEmpty());
    QVariantList firstInstallation;
    if (!work.isNewCluster() && first.isNewCluster())
        firstInstallation.append(QVariantMap{{u"handover"_s, handoverValues(plan, first)}});
    values.insert(u"firstInstallation"_s, firstInstallation);
    values.insert(serviceStepValues(profile, plan, first.isNewCluster() ? first : work));
    return values;
}

/// Returns the settings of the plan and the traits of the product that the steps mention.
QVariantMap settingValues(const ProductProfile &profile, const ClusterPlan &plan,
                          const QList<Connection> &connections)
{
    const QStringList purgedTables = plannedPurgedTables(profile);
    const std::optional<Role> memberRole = plan.cluster.wellKnownMembers;
    const int retentionDays = plan.eventStore.eventRetentionDays;
    const QList<QStringList> startGroups = firstStartOrder(plan);
    return {
        {u"hasUnknownPorts"_s,
         std::ranges::any_of(connections, &QString::isEmpty, &Connection::port)},
        {u"hasClosedPorts"_s,
         std::ranges::contains(connections, Connection::Source::Nobody, &Connection::source)},
        {u"hasKeystore"_s, hasKeystoreFile(plan)},
        {u"hasOwnAdminPassword"_s, plan.security.hasCustomAdminPassword},
        {u"hasClients"_s, !plan.nodesWith(Role::Receiver).isEmpty()},
        {u"waitsForPeers"_s,
         profile.traits.startupWaitsForPeers &&
             std::ranges::any_of(startGroups,
                                 [](const QStringList &ids) { return ids.size() > 1; })},
        {u"loadBalancer"_s, plan.cluster.loadBalancerHostName},
        {u"wellKnownRole"_s, memberRole ? roleName(*memberRole) : QString()},
        {u"logFile"_s, logFile(profile)},
        {u"consoleUrl"_s, consoleUrl(profile, plan)},
        {u"serverUrl"_s, QUrl(consoleUrl(profile, plan)).toString(QUrl::RemovePath)},
        {u"canReindex"_s, !profile.traits.hasAnalyticsFileSystem},
        {u"dashboardUrl"_s, dashboardUrl(profile, plan)},
        {u"timeZone"_s, plan.cluster.timeZone},
        {u"retentionDays"_s, retentionDays > 0 ? QString::number(retentionDays) : QString()},
        {u"purgedTables"_s, purgedTables == kPurgeAllTablesPatterns ? QStringList() : purgedTables},
        {u"purgesAllTables"_s, purgedTables == kPurgeAllTablesPatterns}};
}

} // namespace

TopologyState drawingState(const ProductProfile &profile, const ClusterPlan &plan,
                           const Readiness &readiness)
{
    TopologyState state = topologyState(plan, validate(plan, &profile));
    for (const auto &[id, tested] : readiness.drawing.elements.asKeyValueRange()) {
        DiagramElementState &element = state.elements[id];
        element.mark = std::max(element.mark, tested.mark);
        element.reachable = tested.reachable;
        element.product = tested.product;
        element.version = tested.version;
        element.isEncrypted = tested.isEncrypted;
    }
    return state;
}

QVariantMap runbookValues(const ProductProfile &profile, const ClusterPlan &originalPlan,
                          const QList<ChangeSet> &changes, const RunbookDetails &details)
{
    const ClusterPlan plan = withConnectionsAddedFromJdbcUrls(originalPlan);
    const QList<Connection> connections = connectionsOfPlan(profile, plan);
    const TopologyState state = drawingState(profile, originalPlan, details.readiness);
    const QString name = clusterDisplayName(plan);
    const QVariantList databases = databaseTableValues(plan);
    const QVariantList services = serviceTableValues(profile, plan, state);
    QVariantMap values{
        {u"cluster"_s, name},
        {u"summary"_s, diagramHeading(name, plan, &profile, {}).summary},
        {u"domain"_s, plan.cluster.domain},
        {u"fingerprint"_s, sha256HexDigest(planToJson(planToStore(originalPlan)))},
        {u"drawing"_s, QString::fromUtf8(topologyInlineSvg(layoutTopology(plan, &profile, state)))},
        {u"isForFolders"_s, details.delivery == Delivery::Folder},
        {u"nodes"_s, nodeTableValues(profile, plan, connections, changes)},
        {u"hasDatabases"_s, !databases.isEmpty()},
        {u"databases"_s, databases},
        {u"hasServices"_s, !services.isEmpty()},
        {u"services"_s, services}};
    values.insert(readinessValues(details.readiness));
    values.insert(settingValues(profile, plan, connections));
    values.insert(stepValues(profile, plan, details));
    return values;
}

QByteArray runbook(const ProductProfile &profile, const ClusterPlan &plan,
                   const QList<ChangeSet> &changes, const RunbookDetails &details)
{
    const EnglishTextScope english;
    return renderDocument(kRunbookFileName, runbookValues(profile, plan, changes, details));
}

} // namespace das
