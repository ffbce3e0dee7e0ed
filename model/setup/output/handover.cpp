#include "setup/output/handover.h"

#include "base/pack/keystoreinspection.h"
#include "base/plan/databaseservers.h"
#include "base/plan/hdfs.h"
#include "base/profile/startline.h"
#include "base/support/oneline.h"
#include "base/support/text.h"
#include "setup/output/clientsteps.h"
#include "setup/output/runbook.h"
#include "setup/prerequisites/databasesql.h"

#include <QDir>

#include <algorithm>

namespace das {

namespace {

/// Returns the names of the SQL files for the database servers that the nodes use.
QStringList creationSqlFileNames(const ClusterPlan &originalPlan)
{
    const ClusterPlan plan = withConnectionsAddedFromJdbcUrls(originalPlan);
    QStringList names;
    for (const DatabaseConnection &connection : plan.connections) {
        if (databaseCountPerNode(planForSingleDatabaseServer(plan, connection)) > 0)
            names.append(creationSqlFileName(plan, connection));
    }
    return names;
}

/// Adds `step` with its `tasks`, and with one for each warning in the tests of its `subjects`. A
/// step without any task is left out.
void addServiceStep(QList<HandoverStep> &steps, HandoverStep step, QStringList tasks,
                    const QList<ReadinessRow::Subject> &subjects, const Readiness &readiness)
{
    tasks.removeAll(QString());
    if (tasks.isEmpty())
        step = {u"readiness"_s, step.recipient, {}};
    for (const ReadinessRow &row : readiness.rows) {
        if (!subjects.contains(row.subject))
            continue;
        if (row.advisedMaxConnections > 0)
            tasks.append(Text::tr("Sets max_connections to %1 on %2.")
                             .arg(row.advisedMaxConnections)
                             .arg(row.address));
        if (row.observation == ReadinessRow::Observation::ReadyWithWarnings)
            tasks.append(Text::tr("Resolves the warnings of the connection test."));
    }
    tasks.removeDuplicates();
    step.task = tasks.join(u' ');
    step.clusterFiles.prepend(kRunbookFileName);
    if (!tasks.isEmpty())
        steps.append(step);
}

QList<HandoverStep> stepsForServices(const ClusterPlan &plan, const RemainingWork &work)
{
    using enum ReadinessRow::Subject;
    QList<HandoverStep> steps;
    if (work.areDatabasesDone)
        steps.append({{},
                      Text::tr("Databases"),
                      Text::tr("Nothing is left to do. The test found all of them.")});
    if (work.needsFirewall)
        steps.append({u"firewall"_s,
                      Text::tr("Firewall administrator"),
                      Text::tr("Opens the ports of the nodes and the services."),
                      {u"ports.csv"_s}});
    addServiceStep(
        steps,
        {u"databases"_s,
         Text::tr("Database administrator"),
         {},
         QStringList{kDatabaseScriptFileName} + creationSqlFileNames(plan)},
        {work.needsDatabases ? Text::tr("Creates the databases and their tables.") : QString()},
        {Databases}, work.readiness);
    addServiceStep(
        steps, {u"hadoop"_s, Text::tr("Hadoop administrator"), {}},
        {work.needsHBase ? Text::tr("Starts HBase.") : QString(),
         work.needsHdfsFolder ? Text::tr("Creates the index folder in HDFS.") : QString()},
        {ZooKeeper, HBase, Hdfs}, work.readiness);
    // The test warns of files in the repository. Nobody may remove those of a running cluster.
    if (work.isNewCluster || work.needsSubversion)
        addServiceStep(steps, {u"subversion"_s, Text::tr("Subversion administrator"), {}},
                       {work.needsSubversion ? Text::tr("Provides an empty folder in a repository.")
                                             : QString()},
                       {Subversion}, work.readiness);
    return steps;
}

/// Returns the installation folders of those `nodes` that were written under another path.
QStringList homesElsewhere(const ClusterPlan &plan, const QStringList &nodes, Delivery delivery)
{
    QStringList homes;
    for (const NodePlan &node : plan.nodes) {
        if (delivery == Delivery::Folder && nodes.contains(node.id) && !node.home.isEmpty() &&
            QDir::cleanPath(node.home) != QDir::cleanPath(node.folderOnThisComputer()))
            homes.append(node.home);
    }
    homes.removeDuplicates();
    return homes;
}

/// `isFirst` is true for the first group of the steps. These can lack the node that starts first,
/// if its folder was not written.
QString taskOfStartGroup(const ClusterPlan &plan, const QStringList &group, bool isFirst)
{
    if (const QString firstNode = firstStartOrder(plan).value(0).value(0);
        isFirst && group.first() != firstNode)
        return Text::tr("Lets %1 start first, as START-HERE.txt describes.").arg(firstNode);
    if (isFirst && group.first() == firstCommitterId(plan))
        return Text::tr("Starts alone, and waits for the first commit to Subversion.");
    if (isFirst)
        return group.size() == 1
                   ? Text::tr("Starts first.")
                   : Text::tr("%1 starts first, and the others when its port is open.")
                         .arg(group.first());
    return group.size() == 1 ? Text::tr("Starts when the nodes above are running.")
                             : Text::tr("Start together when the nodes above are running.");
}

QList<HandoverStep> stepsForNodes(const ClusterPlan &plan, const RemainingWork &work)
{
    constexpr qsizetype kMaxNamedNodes = 4;
    QList<HandoverStep> steps;
    if (!work.existingNodes.isEmpty())
        steps.append({.section = u"restart"_s,
                      .recipient = Text::tr("Administrators of the existing nodes"),
                      .task = Text::tr("Follow UPDATE.txt."),
                      .nodes = work.existingNodes});
    if (!homesElsewhere(plan, work.existingNodes, work.delivery).isEmpty())
        steps.last().task +=
            u' ' + Text::tr("A server that runs in a copy of its folder needs a bundle instead.");
    for (const QStringList &group : work.startGroups) {
        const QString recipient =
            group.size() == 1 ? Text::tr("Administrator of %1") : Text::tr("Administrators of %1");
        steps.append({.section = u"start"_s,
                      .recipient = recipient.arg(joinNamesUpTo(group, kMaxNamedNodes)),
                      .task = taskOfStartGroup(plan, group, work.isNewCluster && steps.isEmpty()),
                      .nodes = group});
        if (const QStringList homes = homesElsewhere(plan, group, work.delivery); !homes.isEmpty())
            steps.last().task.prepend(Text::tr("First copy each folder to its host, as %1.")
                                          .arg(joinNamesUpTo(homes, kMaxNamedNodes)) +
                                      u' ');
    }
    return steps;
}

HandoverStep stepForPublishers(const ClusterPlan &plan)
{
    HandoverStep step{u"clients"_s,
                      Text::tr("Owners of the publishers"),
                      Text::tr("Enter the receiver URL."),
                      {u"clients.md"_s}};
    if (hasKeystoreFile(plan)) {
        step.task = Text::tr("Trust the certificate, and enter the receiver URL.");
        step.clusterFiles.append(kCertificateFileName);
    }
    return step;
}

} // namespace

QStringList existingNodesOfPlan(const ClusterPlan &plan)
{
    QStringList ids;
    for (const NodePlan &node : plan.nodes) {
        if (node.wasImported())
            ids.append(node.id);
    }
    return ids;
}

RemainingWork remainingWork(const ProductProfile &profile, const ClusterPlan &plan,
                            const Readiness &readiness, const QStringList &existingNodes)
{
    using enum ReadinessRow::Subject;
    RemainingWork work{.existingNodes = existingNodes,
                       .isNewCluster = existingNodes.isEmpty(),
                       .readiness = readiness};
    work.areDatabasesDone =
        readiness.isReady(Databases) &&
        std::ranges::count(readiness.openRows(), Databases, &ReadinessRow::subject) == 0;
    for (QStringList group : firstStartOrder(plan)) {
        group.removeIf([&existingNodes](const QString &id) { return existingNodes.contains(id); });
        if (!group.isEmpty())
            work.startGroups.append(group);
    }
    work.needsFirewall = !work.startGroups.isEmpty();
    work.needsPublishers = !plan.nodesWith(Role::Receiver).isEmpty();
    work.needsDatabases = !work.startGroups.isEmpty() && !readiness.isReady(Databases) &&
                          !creationSqlFileNames(plan).isEmpty();
    const bool usesHadoop = work.isNewCluster && plan.eventStore.kind == EventStoreKind::HBase;
    work.needsHBase = usesHadoop && !(readiness.isReady(HBase) && readiness.isReady(ZooKeeper));
    // The servers cannot create their folder in HDFS (facts: event store, hdfs).
    work.needsHdfsFolder = usesHadoop && profile.traits.hasAnalyticsFileSystem;
    work.needsSubversion = work.isNewCluster &&
                           plan.deploymentSync.kind == DeploymentSyncKind::Svn &&
                           !readiness.isReady(Subversion);
    return work;
}

RemainingWork workForBundles(const ProductProfile &profile, const ClusterPlan &plan,
                             const Readiness &readiness,
                             const std::optional<EarlierHandover> &earlier)
{
    if (!earlier)
        return remainingWork(profile, plan, readiness, existingNodesOfPlan(plan));
    const ClusterPlan &before = earlier->plan;
    const auto isNodeOf = [](const ClusterPlan &cluster, const NodePlan &node) {
        return std::ranges::any_of(cluster.nodes, [&node](const NodePlan &other) {
            return other.id == node.id || other.endpoint() == node.endpoint(); // It may be renamed.
        });
    };
    QStringList existingNodes;
    for (const NodePlan &node : plan.nodes) {
        if (node.wasImported() || isNodeOf(before, node))
            existingNodes.append(node.id);
    }
    RemainingWork work = remainingWork(profile, plan, readiness, existingNodes);
    for (const NodePlan &node : before.nodes) {
        if (!isNodeOf(plan, node))
            work.removedNodes.append(oneLine(node.id));
    }
    const auto hasChanged = [&earlier](const QString &name) {
        return !earlier->unchangedFiles.contains(name);
    };
    const RemainingWork first = remainingWork(profile, plan, readiness, {});
    const EventStorePlan &store = plan.eventStore;
    const bool hasOtherStore = store.kind != before.eventStore.kind ||
                               store.zookeeperQuorum != before.eventStore.zookeeperQuorum;
    work.areDatabasesDone = false;
    work.needsFirewall = hasChanged(u"ports.csv"_s);
    work.needsPublishers &= std::ranges::any_of(stepForPublishers(plan).clusterFiles, hasChanged);
    work.needsDatabases =
        first.needsDatabases &&
        (std::ranges::any_of(creationSqlFileNames(plan) << kDatabaseScriptFileName, hasChanged) ||
         std::ranges::count(readiness.rows, ReadinessRow::Observation::DatabasesMissing,
                            &ReadinessRow::observation) > 0);
    work.needsHBase = first.needsHBase && hasOtherStore;
    work.needsHdfsFolder =
        first.needsHdfsFolder &&
        (hasOtherStore || hdfsFileSystemUrl(store) != hdfsFileSystemUrl(before.eventStore));
    work.needsSubversion =
        first.needsSubversion && before.deploymentSync.kind != DeploymentSyncKind::Svn;
    return work;
}

QList<HandoverStep> handoverSteps(const ClusterPlan &plan, const RemainingWork &work)
{
    QList<HandoverStep> steps = stepsForServices(plan, work) + stepsForNodes(plan, work);
    if (work.needsPublishers)
        steps.append(stepForPublishers(plan));
    for (const QString &node : work.removedNodes)
        steps.append({u"restart"_s, Text::tr("Administrator of %1").arg(node),
                      Text::tr("Stops the server for good, because the plan no longer has it.")});
    return steps;
}

QString handedOverPath(const NodePlan &node, Delivery delivery)
{
    return delivery == Delivery::Folder ? node.folderOnThisComputer() : node.id + u".zip"_s;
}

} // namespace das
