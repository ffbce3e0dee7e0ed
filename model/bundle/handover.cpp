#include "bundle/handover.h"

#include "bundle/clientsteps.h"
#include "bundle/databasescript.h"
#include "bundle/databasesql.h"
#include "bundle/runbook.h"
#include "pack/keystoreinspection.h"
#include "pack/keytool.h"
#include "plan/databaseservers.h"
#include "profile/startline.h"
#include "support/oneline.h"
#include "support/text.h"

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

QList<HandoverStep> stepsForServices(const ClusterPlan &plan, const RemainingWork &work)
{
    QList<HandoverStep> steps;
    if (work.areDatabasesDone)
        steps.append({{},
                      Text::tr("Databases"),
                      work.hasDatabaseWarnings
                          ? Text::tr("The test found all of them, but check its warnings.")
                          : Text::tr("Nothing is left to do. The test found all of them.")});
    if (!work.startGroups.isEmpty())
        steps.append({u"firewall"_s,
                      Text::tr("Firewall administrator"),
                      Text::tr("Opens the ports of the nodes and the services."),
                      {u"ports.csv"_s}});
    if (work.needsDatabases)
        steps.append(
            {u"databases"_s, Text::tr("Database administrator"),
             Text::tr("Creates the databases and their tables."),
             QStringList{kRunbookFileName, kDatabaseScriptFileName} + creationSqlFileNames(plan)});
    QStringList hadoopTasks;
    if (work.needsHBase)
        hadoopTasks.append(Text::tr("Starts HBase."));
    if (work.needsHdfsFolder)
        hadoopTasks.append(Text::tr("Creates the index folder in HDFS."));
    if (!hadoopTasks.isEmpty())
        steps.append({u"hadoop"_s,
                      Text::tr("Hadoop administrator"),
                      hadoopTasks.join(u' '),
                      {kRunbookFileName}});
    if (work.needsSubversion)
        steps.append({u"subversion"_s,
                      Text::tr("Subversion administrator"),
                      Text::tr("Provides an empty folder in a repository."),
                      {kRunbookFileName}});
    return steps;
}

QString taskOfStartGroup(const ClusterPlan &plan, const QStringList &group, bool isFirst)
{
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
        steps.append({.section = u"existing"_s,
                      .recipient = Text::tr("Administrators of the existing nodes"),
                      .task = Text::tr("Change and restart one node at a time. For another time "
                                       "zone or cluster domain, stop all nodes first."),
                      .nodes = work.existingNodes});
    for (const QStringList &group : work.startGroups) {
        const QString recipient =
            group.size() == 1 ? Text::tr("Administrator of %1") : Text::tr("Administrators of %1");
        steps.append({.section = u"start-"_s + group.first(),
                      .recipient = recipient.arg(joinNamesUpTo(group, kMaxNamedNodes)),
                      .task = taskOfStartGroup(plan, group, work.isNewCluster && steps.isEmpty()),
                      .nodes = group});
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
                       .areDatabasesDone = readiness.isReady(Databases)};
    work.hasDatabaseWarnings = std::ranges::any_of(readiness.rows, [](const ReadinessRow &row) {
        return row.subject == Databases &&
               row.observation == ReadinessRow::Observation::ReadyWithWarnings;
    });
    for (QStringList group : firstStartOrder(plan)) {
        group.removeIf([&existingNodes](const QString &id) { return existingNodes.contains(id); });
        if (!group.isEmpty())
            work.startGroups.append(group);
    }
    work.needsDatabases = !work.startGroups.isEmpty() && !work.areDatabasesDone &&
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

QList<HandoverStep> handoverSteps(const ClusterPlan &plan, const RemainingWork &work)
{
    QList<HandoverStep> steps = stepsForServices(plan, work) + stepsForNodes(plan, work);
    if (!plan.nodesWith(Role::Receiver).isEmpty())
        steps.append(stepForPublishers(plan));
    return steps;
}

} // namespace das
