#include "setup/output/handover.h"

#include "base/pack/keystoreinspection.h"
#include "base/plan/databaseservers.h"
#include "base/plan/hdfs.h"
#include "base/plan/secrets.h"
#include "base/plan/zookeeper.h"
#include "base/profile/profilecatalog.h"
#include "base/profile/startline.h"
#include "base/support/oneline.h"
#include "base/support/text.h"
#include "setup/change/adminpassword.h"
#include "setup/output/bundle.h"
#include "setup/output/clientsteps.h"
#include "setup/output/databasescript.h"
#include "setup/output/firewall.h"
#include "setup/output/nodebundles.h"
#include "setup/output/runbook.h"
#include "setup/prerequisites/databasesql.h"

#include <QDir>
#include <QRegularExpression>
#include <QSet>

#include <algorithm>

namespace das {

namespace {

constexpr qsizetype kMaxNodesInTitle = 4;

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

/// Adds `step` with its `tasks`, and with one for each warning in the tests of its `services`. A
/// step without any task is left out.
void addServiceStep(QList<HandoverStep> &steps, HandoverStep step, QStringList tasks,
                    ServiceIds services, const Readiness &readiness)
{
    tasks.removeAll(QString());
    if (tasks.isEmpty())
        step = {u"readiness"_s, step.title, {}};
    for (const ReadinessRow &row : readiness.rows) {
        if (!row.isAbout(services))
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
    using enum ServiceId;
    QList<HandoverStep> steps;
    if (work.areDatabasesDone)
        steps.append({{},
                      Text::tr("Databases"),
                      Text::tr("Nothing is left to do. The test found all of them.")});
    if (!work.changedPorts.isEmpty())
        steps.append({.section = u"firewall"_s,
                      .title = Text::tr("Firewall administrator"),
                      .task = Text::tr(
                          "Adds the new rules now, and removes the old ones after the last step."),
                      .clusterFiles = {kChangedPortsFileName}});
    else if (work.needsFirewall)
        steps.append({u"firewall"_s,
                      Text::tr("Firewall administrator"),
                      work.isNewCluster()
                          ? Text::tr("Opens the ports of the nodes and the services.")
                          : Text::tr("Adapts the rules to the new list of ports."),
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
    if (work.isNewCluster() || work.needsSubversion)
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

/// Returns the step that brings the files of the new nodes to their hosts.
HandoverStep installationStep(const ClusterPlan &plan, const RemainingWork &work)
{
    HandoverStep step{.section = u"start"_s,
                      .title = work.isNewCluster() ? Text::tr("Install each zip on its node")
                                                   : Text::tr("Install the zips of the new nodes"),
                      .task = Text::tr("START-HERE.txt in each zip has the commands.")};
    for (const QStringList &group : work.startGroups)
        step.nodes += group;
    if (work.delivery == Delivery::Folder) {
        step.title = Text::tr("Prepare the host of each new node");
        step.task = Text::tr("START-HERE.txt in each folder has the commands.");
    }
    if (const QStringList homes = homesElsewhere(plan, step.nodes, work.delivery); !homes.isEmpty())
        step.task.prepend(Text::tr("First copy each folder to its host, as %1.")
                              .arg(joinNamesUpTo(homes, kMaxNodesInTitle)) +
                          u' ');
    if (const QStringList jars = work.readiness.missingJarNames(); !jars.isEmpty())
        step.task += u' ' + Text::tr("Add these jars where it says that they are missing: %1.")
                                .arg(jars.join(u", "_s));
    return step;
}

QString taskOfFirstStart(const ClusterPlan &plan, const RemainingWork &work)
{
    // An installed node may finish its start only after the new one has joined.
    if (!work.isNewCluster())
        return Text::tr("Start them as soon as the other nodes start or run.");
    const QString first = firstStartOrder(plan).first().first();
    if (work.startGroups.first().first() != first)
        return Text::tr("Let %1 start first, as START-HERE.txt describes.").arg(first);
    QString task = Text::tr("%1 starts first, and the others of its group when its port is open.");
    if (first == firstCommitterId(plan))
        task = Text::tr("%1 starts alone, and makes the first commit to Subversion.");
    else if (work.startGroups.first().size() == 1)
        task = Text::tr("%1 starts first.");
    if (work.startGroups.size() > 1)
        task += u' ' + Text::tr("Wait until each group is running.");
    return task.arg(first);
}

QList<HandoverStep> stepsForNewNodes(const ClusterPlan &plan, const RemainingWork &work)
{
    if (work.startGroups.isEmpty())
        return {};
    return {installationStep(plan, work),
            {.section = u"start"_s,
             .title = work.isNewCluster() ? Text::tr("Start the nodes in this order")
                                          : Text::tr("Start the new nodes"),
             .task = taskOfFirstStart(plan, work),
             .startOrder = work.startGroups}};
}

HandoverStep routineStep(const QString &title, const QString &task, const QStringList &nodes = {})
{
    return {
        .section = u"restart"_s, .title = title, .task = task, .nodes = nodes, .isRoutine = true};
}

HandoverStep stepInPause(const QString &title, const QString &task)
{
    HandoverStep step = routineStep(title, task);
    step.isInPause = true;
    return step;
}

HandoverStep stepThatPausesPublishers(const Pause &pause)
{
    const PauseTask task = pause.taskOfPublishers();
    return {.section = u"clients"_s, .title = task.title, .task = task.task};
}

QString taskOfInstallation(const ClusterChange &change)
{
    QStringList sentences{
        change.changedNodes.isEmpty()
            ? Text::tr("UPDATE.txt in each zip has the commands. This change needs no restart.")
            : Text::tr("The servers keep running. UPDATE.txt in each zip has the commands for this "
                       "step and for the restart.")};
    for (const NodePlan &node :
         change.earlierPlan ? change.earlierPlan->nodes : QList<NodePlan>()) {
        if (const NodePlan *same = findSameNode(change.plan, node);
            same != nullptr && same->id != node.id)
            sentences.append(
                Text::tr("%1.zip goes to the folder of %2, whose service keeps its name.")
                    .arg(same->id, oneLine(node.id)));
    }
    if (!change.risksOnNodes.isEmpty())
        sentences.append(Text::tr("A node may ask for %1.")
                             .arg(u"--accept "_s + change.risksOnNodes.join(u" --accept "_s)));
    return sentences.join(u' ');
}

/// Returns the step that brings the change to the installed nodes, if they need one.
QList<HandoverStep> stepsForChangedFiles(const ClusterPlan &plan, const RemainingWork &work)
{
    const ClusterChange &change = work.change;
    QList<HandoverStep> steps;
    if (work.delivery == Delivery::Bundle && !work.isNewCluster())
        steps.append(routineStep(Text::tr("Install each zip on its node"),
                                 taskOfInstallation(change), change.installedNodes));
    if (work.delivery == Delivery::Folder && !change.changedNodes.isEmpty()) {
        QString task = Text::tr("UPDATE.txt has the commands for the restart.");
        if (!homesElsewhere(plan, change.changedNodes, work.delivery).isEmpty())
            task += u' ' +
                    Text::tr("A server that runs in a copy of its folder needs a bundle instead.");
        steps.append(routineStep(Text::tr("Read the instructions in each changed folder"), task,
                                 change.changedNodes));
    }
    return steps;
}

/// Returns the steps that the installed nodes need before any of them stops.
QList<HandoverStep> stepsBeforeRestart(const ClusterPlan &plan, const RemainingWork &work)
{
    const ClusterChange &change = work.change;
    const bool hasReceivers = !plan.nodesWith(Role::Receiver).isEmpty();
    QList<HandoverStep> steps;
    if (change.isUnknown)
        steps.append(
            routineStep(Text::tr("Find out what changes"),
                        Text::tr("One administrator runs \"install --check\" with the new zip. If "
                                 "it names a password, a certificate, a database, an address or a "
                                 "port, these steps can lose events or data. Then create the "
                                 "bundles again, with a zip of the last set.")));
    if (hasReceivers && change.needsImportByClients())
        steps.append(
            {u"clients"_s, Text::tr("Owners of the publishers"),
             Text::tr("Trust the new certificate before any node restarts, and keep the "
                      "present one. Otherwise the publishers send nothing."),
             plan.security.keystore.isEmpty() ? QStringList() : QStringList(kCertificateFileName)});
    if (!work.isNewCluster() && change.changedPasswordNames.contains(kAdminPasswordName))
        steps.append({u"check"_s, Text::tr("Change the administrator's password"),
                      adminPasswordChangeAdvice() + u". "_s +
                          Text::tr("Then give it to each publisher that signs in with it.")});
    const bool pausesPublishers = hasReceivers && work.pause.pausesPublishers();
    if (work.pause.convertsRecords) { // The tool reads the old store from the node's files.
        if (pausesPublishers)
            steps.append(stepThatPausesPublishers(work.pause));
        steps.append(
            {.section = u"restart"_s,
             .title = Text::tr("Save the events and results"),
             .task = Text::tr("Run bin/analytics-backup.sh with the previous files of one node, as "
                              "\"From one server to a cluster\" in the guide shows.")});
    }
    steps += stepsForChangedFiles(plan, work);
    if (pausesPublishers && !work.pause.convertsRecords)
        steps.append(stepThatPausesPublishers(work.pause));
    if (hasReceivers && work.needsFullStop)
        steps.append(
            stepInPause(Text::tr("Close the event ports of all receivers"),
                        plan.nodesWith(Role::Receiver).size() == 1
                            ? Text::tr("Otherwise events are lost while the servers start.")
                            : Text::tr("Close those of %1 a minute after the others. With open "
                                       "ports, events are lost "
                                       "while the servers start.")
                                  .arg(preferredReceiverId(plan))));
    return steps;
}

/// Returns the installed nodes in two groups: the node that starts first, and all others.
QList<QStringList> restartOrder(const ClusterPlan &plan, const ClusterChange &change)
{
    QStringList nodes;
    for (const QStringList &group : firstStartOrder(plan))
        nodes += group;
    QList<QStringList> groups{nodes.mid(0, 1), nodes.mid(1)};
    for (QStringList &group : groups)
        group.removeIf([&change](const QString &id) { return change.newNodes.contains(id); });
    groups.removeAll(QStringList());
    return groups;
}

/// Returns the steps that stop and start the installed nodes (facts: event processing, full stop).
QList<HandoverStep> stepsForRestart(const ClusterPlan &plan, const RemainingWork &work)
{
    const ClusterChange &change = work.change;
    if (change.changedNodes.isEmpty())
        return {};
    if (!work.needsFullStop)
        return {routineStep(
            Text::tr("Restart %1").arg(joinNamesUpTo(change.changedNodes, kMaxNodesInTitle)),
            Text::tr("The other nodes keep running."))};
    HandoverStep stop = stepInPause(
        Text::tr("Stop all nodes"),
        Text::tr("The cluster pauses for some minutes. It loses the counts of the last minute, the "
                 "state of execution plans, and the events that exceed a publisher's queue."));
    if (change.changesTimeZone) {
        stop.task.prepend(Text::tr("Nodes in two time zones would spoil the daily sums.") + u' ');
        stop.isRoutine = false;
    }
    HandoverStep start = stepInPause(Text::tr("Start all nodes"),
                                     plan.nodes.size() == 1
                                         ? Text::tr("Wait until the start has ended.")
                                         : Text::tr("%1 starts first. No node waits for the end of "
                                                    "another one's start.")
                                               .arg(firstStartOrder(plan).value(0).value(0)));
    start.startOrder = restartOrder(plan, change);
    QList<HandoverStep> steps{stop};
    for (const PauseTask &task : work.pause.tasks())
        steps.append({.section = u"restart"_s,
                      .title = task.title,
                      .task = task.task,
                      .clusterFiles = task.clusterFiles});
    return steps << start;
}

QList<HandoverStep> stepsAfterRestart(const ClusterPlan &plan, const RemainingWork &work)
{
    const QList<NodePlan> receivers = receiversInPreferredOrder(plan);
    QList<HandoverStep> steps;
    if (work.pause.convertsRecords)
        steps.append(
            {.section = u"restart"_s,
             .title = Text::tr("Restore the events and results"),
             .task = Text::tr(
                 "Run bin/analytics-backup.sh again. Without that, the new store is empty.")});
    if (work.needsFullStop && !receivers.isEmpty())
        steps.append(stepInPause(
            Text::tr("Open the event ports"),
            receivers.size() == 1
                ? Text::tr("Wait until all nodes have started.")
                : Text::tr("Wait until all nodes have started. Open those of %1 first, and the "
                           "others a minute later.")
                      .arg(receivers.first().id)));
    if (!work.change.changedNodes.isEmpty())
        steps.append(routineStep(Text::tr("Check the nodes"),
                                 Text::tr("Each administrator sends you the status of the node.")));
    return steps;
}

HandoverStep stepForRemovedNode(const NodePlan &node, const QString &task)
{
    return {u"removal"_s, Text::tr("Administrator of %1").arg(oneLine(node.id)), task};
}

HandoverStep stepForPublishers(const ClusterPlan &plan, const RemainingWork &work)
{
    HandoverStep step{u"clients"_s,
                      Text::tr("Owners of the publishers"),
                      Text::tr("Enter the receiver URL."),
                      {u"clients.md"_s}};
    if (!plan.security.keystore.isEmpty() && work.isNewCluster()) {
        step.task = Text::tr("Trust the certificate, and enter the receiver URL.");
        step.clusterFiles.append(kCertificateFileName);
    }
    if (!work.needsPublishers)
        step = {.section = step.section, .title = step.title, .task = {}};
    if (work.pause.pausesPublishers())
        step.task = QString(step.task + u' ' + Text::tr("Resume sending.")).trimmed();
    return step;
}

/// Says in `steps` where the pause of the whole cluster begins and ends.
void markPause(QList<HandoverStep> &steps)
{
    const auto first = std::ranges::find_if(steps, &HandoverStep::isInPause);
    const auto last = std::ranges::find_if(steps.rbegin(), steps.rend(), &HandoverStep::isInPause);
    if (first == steps.end())
        return;
    first->task.prepend(Text::tr("The pause begins.") + u' ');
    last->task += u' ' + Text::tr("The pause ends.");
}

/// Returns true if a node may get another address, port, role or administrator.
bool mayConcernPublishers(const ClusterChange &change)
{
    static const QStringList fileNames =
        u"axis2.xml carbon.xml data-bridge-config.xml user-mgt.xml"_s.split(u' ');
    return !change.newNodes.isEmpty() ||
           std::ranges::any_of(change.writtenFiles,
                               [](const QString &name) { return fileNames.contains(name); });
}

/// Returns the commands of the files with which an administrator creates the databases.
QSet<QString> databaseCommands(const ProductProfile &profile, const ClusterPlan &originalPlan)
{
    const ClusterPlan plan = withConnectionsAddedFromJdbcUrls(originalPlan);
    QString text = databaseCreationScript(profile, plan);
    for (const DatabaseConnection &connection : plan.connections)
        text += createDatabasesSql(profile, planForSingleDatabaseServer(plan, connection));
    static const QRegularExpression comment(uR"(^(--|#) .*| -- .*)"_s,
                                            QRegularExpression::MultilineOption);
    const QStringList lines = text.remove(comment).split(u'\n');
    return {lines.begin(), lines.end()};
}

/// Gives work only to those administrators whose part differs from the plan `before`.
void limitToDifferences(RemainingWork &work, const ProductProfile &profile, ClusterPlan before)
{
    ClusterPlan after = work.change.plan;
    before.name = after.name = u"cluster"_s; // The documents have the name in their headings.
    const EventStorePlan &store = after.eventStore;
    const bool hasOtherStore = store.kind != before.eventStore.kind ||
                               zooKeeperServers(store) != zooKeeperServers(before.eventStore);
    work.areDatabasesDone = false;
    work.changedPorts = changedPortsCsv(profile, before, after);
    work.needsFirewall = !work.changedPorts.isEmpty();
    work.needsPublishers &= clientsDocument(profile, before) != clientsDocument(profile, after);
    work.needsDatabases &=
        !databaseCommands(profile, before).contains(databaseCommands(profile, after)) ||
        std::ranges::count(work.readiness.rows, ReadinessRow::Observation::DatabasesMissing,
                           &ReadinessRow::observation) > 0;
    work.needsHBase &= hasOtherStore;
    work.needsHdfsFolder &=
        hasOtherStore || hdfsFileSystemUrl(store) != hdfsFileSystemUrl(before.eventStore);
    work.needsSubversion &= before.deploymentSync.kind != DeploymentSyncKind::Svn;
}

/// Without an earlier plan, only new nodes give work to the administrators of the services.
void limitToNewNodes(RemainingWork &work)
{
    work.needsFirewall = !work.startGroups.isEmpty();
    work.needsPublishers &= mayConcernPublishers(work.change);
    work.needsDatabases &= !work.startGroups.isEmpty();
    work.needsHBase &= work.isNewCluster();
    work.needsHdfsFolder &= work.isNewCluster();
    work.needsSubversion &= work.isNewCluster();
}

/// Only a dashboard can restart alone, and only if nobody needs the whole cluster to be down.
bool stopsAllNodes(const ClusterPlan &plan, const RemainingWork &work)
{
    const ClusterChange &change = work.change;
    const bool hasTasks = !work.pause.tasks().isEmpty();
    return std::ranges::any_of(plan.nodes, [&](const NodePlan &node) {
        const NodePlan *before = change.earlierPlan ? change.earlierPlan->node(node.id) : nullptr;
        const bool staysDashboard =
            isOnlyDashboard(node) && (before == nullptr || isOnlyDashboard(*before));
        return change.changedNodes.contains(node.id) && (hasTasks || !staysDashboard);
    });
}

RemainingWork workForChange(const ProductProfile &profile, const ClusterPlan &plan,
                            const QList<ClusterChange> &changes, const Readiness &readiness)
{
    using enum ServiceId;
    const ClusterChange &change = changes.last();
    RemainingWork work{.change = change,
                       .readiness = readiness,
                       .pause = pauseOfChange(profile, changes, readiness)};
    for (QStringList group : firstStartOrder(plan)) {
        group.removeIf([&change](const QString &id) { return !change.newNodes.contains(id); });
        if (!group.isEmpty())
            work.startGroups.append(group);
    }
    for (const NodePlan &node : change.removedNodes()) {
        if (ownsIndexShards(profile, node))
            work.removedShardOwners.append(node.id);
    }
    // A removed node stays a member of the cluster until the others have restarted.
    if (!change.needsRestart && change.removedNodes().isEmpty())
        work.change.changedNodes.clear();
    work.needsFullStop = stopsAllNodes(plan, work);
    work.areDatabasesDone = readiness.isReady(Databases) &&
                            std::ranges::none_of(readiness.openRows(), [](const ReadinessRow &row) {
                                return row.isAbout(Databases);
                            });
    work.needsPublishers = !plan.nodesWith(Role::Receiver).isEmpty();
    work.needsDatabases = !readiness.isReady(Databases) && !creationSqlFileNames(plan).isEmpty();
    const bool usesHadoop = plan.eventStore.kind == EventStoreKind::HBase;
    work.needsHBase = usesHadoop && !(readiness.isReady(HBase) && readiness.isReady(ZooKeeper));
    // The servers cannot create their folder in HDFS (facts: event store, hdfs).
    work.needsHdfsFolder = usesHadoop && profile.traits.hasAnalyticsFileSystem;
    work.needsSubversion =
        plan.deploymentSync.kind == DeploymentSyncKind::Svn && !readiness.isReady(Subversion);
    if (change.earlierPlan && !work.isNewCluster())
        limitToDifferences(work, profile, *change.earlierPlan);
    else
        limitToNewNodes(work);
    return work;
}

} // namespace

QString RemainingWork::heading() const
{
    return isNewCluster() ? Text::tr("Who gets what, in this order") : Text::tr("What to do");
}

QString RemainingWork::earlierStepsNote() const
{
    return hasEarlierSteps ? Text::tr("Earlier changes have steps of their own, which the runbook "
                                      "lists. Make sure that they were done.")
                           : QString();
}

QString HandoverStep::text() const
{
    return Text::tr("%1: %2").arg(title, task);
}

QString HandoverStep::startOrderText() const
{
    QStringList groups;
    for (const QStringList &group : startOrder)
        groups.append(group.join(u", "_s));
    return groups.join(u" → "_s);
}

RemainingWork remainingWork(const ProductProfile &profile, const ClusterPlan &plan,
                            const RunbookDetails &details)
{
    const QList<ClusterChange> earlier = details.changes.mid(0, details.changes.size() - 1);
    RemainingWork work = workForChange(
        profile, plan, details.changes.isEmpty() ? QList{changeOfPlanAlone(plan)} : details.changes,
        details.readiness);
    work.delivery = details.delivery;
    work.hasEarlierSteps = !std::ranges::all_of(earlier, &QStringList::isEmpty, specialSteps);
    return work;
}

QList<HandoverStep> handoverSteps(const ClusterPlan &plan, const RemainingWork &work)
{
    const QList<NodePlan> removedNodes = work.change.removedNodes();
    QList<HandoverStep> steps = stepsForServices(plan, work) + stepsBeforeRestart(plan, work);
    for (const NodePlan &node : removedNodes)
        steps.append(stepForRemovedNode(
            node, Text::tr("Stops the server for good, because the plan no longer has it. The last "
                           "section of the node's UPDATE.txt has the commands.")));
    steps +=
        stepsForRestart(plan, work) + stepsForNewNodes(plan, work) + stepsAfterRestart(plan, work);
    for (const NodePlan &node : removedNodes)
        steps.append(stepForRemovedNode(
            node, work.removedShardOwners.contains(node.id)
                      ? Text::tr("Passes its shards to the other indexers, or searches can miss "
                                 "events. Then clears its passwords and its key.")
                      : Text::tr("Clears its passwords and its key.")));
    if (work.needsPublishers ||
        (work.pause.pausesPublishers() && !plan.nodesWith(Role::Receiver).isEmpty()))
        steps.append(stepForPublishers(plan, work));
    markPause(steps);
    return steps;
}

QStringList specialSteps(const ClusterChange &change)
{
    const ProductProfile *profile = profileById(change.plan.product);
    if (profile == nullptr || change.isFirstInstallation())
        return {};
    QStringList lines;
    for (const HandoverStep &step :
         handoverSteps(change.plan, workForChange(*profile, change.plan, {change}, {}))) {
        if (!step.isRoutine)
            lines.append(oneLine(step.text()));
    }
    return lines;
}

QString handedOverPath(const NodePlan &node, Delivery delivery)
{
    return delivery == Delivery::Folder ? node.folderOnThisComputer() : node.id + u".zip"_s;
}

} // namespace das
