#include "setup/output/pause.h"

#include "base/plan/hdfs.h"
#include "base/plan/hostnames.h"
#include "base/plan/secrets.h"
#include "base/plan/zookeeper.h"
#include "base/support/oneline.h"
#include "base/support/text.h"
#include "setup/output/clientsteps.h"
#include "setup/output/nodeneeds.h"

#include <QUrl>

#include <algorithm>
#include <ranges>

namespace das {

namespace {

QStringList quorumAddresses(const ClusterPlan &plan)
{
    QStringList addresses;
    for (const HostAndPort &server : zooKeeperServers(plan.eventStore))
        addresses.append(listedAddressOrName(plan, server.name).toLower());
    return addresses;
}

QStringList nameNodeAddresses(const ClusterPlan &plan)
{
    QStringList addresses;
    for (const QUrl &url : nameNodeUrls(plan.eventStore))
        addresses.append(listedAddressOrName(plan, url.host()).toLower());
    return addresses;
}

/// A service that keeps one of its hosts keeps its data.
bool keepsNoHost(const QStringList &before, const QStringList &after)
{
    return !before.isEmpty() && std::ranges::none_of(before, [&after](const QString &address) {
        return after.contains(address);
    });
}

void addStores(Pause &pause, const ProductProfile &profile, const ClusterPlan &before,
               const ClusterPlan &after)
{
    const auto needsConversion = [](const DatabaseMove &move) {
        return move.hasRecords && !move.hasScript &&
               (move.from.type == nullptr || move.from.type != move.to.type);
    };
    pause.convertsRecords = pause.databaseMoves.removeIf(needsConversion) > 0 ||
                            before.eventStore.kind != after.eventStore.kind;
    if (before.eventStore.kind != EventStoreKind::HBase ||
        after.eventStore.kind != EventStoreKind::HBase)
        return;
    pause.movesHBase = before.eventStore.znodeParent != after.eventStore.znodeParent ||
                       keepsNoHost(quorumAddresses(before), quorumAddresses(after));
    pause.movesHdfs = profile.traits.hasAnalyticsFileSystem &&
                      keepsNoHost(nameNodeAddresses(before), nameNodeAddresses(after));
}

/// A publisher fails over from a receiver that has left the plan, as long as another one stays.
bool hasMovedReceiver(const ProductProfile &profile, const ClusterPlan &before,
                      const ClusterPlan &after)
{
    bool keepsReceiver = false;
    for (const NodePlan &earlier : before.nodesWith(Role::Receiver)) {
        const NodePlan *node = findSameNode(after, earlier);
        if (node == nullptr || !node->roles.testFlag(Role::Receiver))
            continue;
        if (receiverAddress(profile, before, earlier) != receiverAddress(profile, after, *node))
            return true;
        keepsReceiver = true;
    }
    return !keepsReceiver && !before.nodesWith(Role::Receiver).isEmpty() &&
           !after.nodesWith(Role::Receiver).isEmpty();
}

QHash<QString, QStringList> eventPortsOfEarlierSets(const ProductProfile &profile,
                                                    const QList<ClusterChange> &changes)
{
    QHash<QString, QStringList> ports;
    for (const ClusterChange &change : changes | std::views::reverse) {
        if (!change.earlierPlan)
            continue;
        const PortAllocator allocator(*change.earlierPlan, &profile);
        for (const NodePlan &earlier : change.earlierPlan->nodesWith(Role::Receiver)) {
            if (const NodePlan *node = findSameNode(changes.last().plan, earlier))
                ports[node->id] += eventPortsOf(allocator, earlier);
        }
    }
    return ports;
}

QHash<QString, QString> firstNamesOfNodes(const QList<ClusterChange> &changes)
{
    QHash<QString, QString> names;
    for (const NodePlan &node : changes.last().plan.nodes) {
        const NodePlan *first = &node;
        for (const ClusterChange &change : changes | std::views::reverse) {
            if (!change.earlierPlan)
                continue;
            const NodePlan *earlier = findSameNode(*change.earlierPlan, *first);
            if (earlier == nullptr)
                break;
            first = earlier;
        }
        names.insert(node.id, first->id);
    }
    return names;
}

void addPassword(Pause &pause, QLatin1StringView name, ServiceId service,
                 const Readiness &readiness)
{
    pause.passwordNames.append(name);
    if (readiness.hasSignedIn(service))
        pause.passwordNamesOnServers.append(name);
}

PauseTask taskOfDatabaseCopies(const QList<DatabaseMove> &moves)
{
    PauseTask copies{.title = Text::tr("Database administrator"), .task = {}};
    QStringList sentences;
    if (std::ranges::any_of(moves, &DatabaseMove::hasScript)) {
        sentences.append(
            Text::tr("Copies the moved databases with %1, while all nodes are stopped.")
                .arg(kCopyScriptFileName));
        copies.clusterFiles.append(kCopyScriptFileName);
    }
    for (const DatabaseMove &move : moves) {
        if (!move.hasScript)
            sentences.append(
                Text::tr("Copies all tables of %1 to %2.").arg(move.from.text(), move.to.text()));
    }
    sentences.append(Text::tr("Without a copy, the nodes start with empty databases."));
    copies.task = oneLine(sentences.join(u' '));
    return copies;
}

QString administratorOfPassword(const QString &name)
{
    return name == kSvnPasswordName ? Text::tr("Subversion administrator")
                                    : Text::tr("Database administrator");
}

} // namespace

QString PauseTask::text() const
{
    return Text::tr("%1: %2").arg(title, task);
}

QStringList describeTasks(const QList<PauseTask> &tasks)
{
    QStringList lines;
    std::ranges::transform(tasks, std::back_inserter(lines), &PauseTask::text);
    return lines;
}

PauseTask Pause::taskOfPublishers() const
{
    return {
        .title = Text::tr("Owners of the publishers"),
        .task =
            Text::tr("Stop sending, and let the publishers empty their queues.") + u' ' +
            (movesReceivers
                 ? Text::tr(
                       "The receivers get other addresses, so queued events would never arrive.")
                 : Text::tr("The copy can take longer than those queues last."))};
}

QList<PauseTask> Pause::tasks() const
{
    QList<PauseTask> tasks;
    for (const QString &name : passwordNames) {
        if (!passwordNamesOnServers.contains(name))
            tasks.append(
                {.title = administratorOfPassword(name),
                 .task =
                     name == kSvnPasswordName
                         ? Text::tr("Gives the nodes' user the new password.")
                         : Text::tr("Gives the nodes' user the new password, while all nodes are "
                                    "stopped. A running node would accept events and lose them.")});
    }
    if (!databaseMoves.isEmpty())
        tasks.append(taskOfDatabaseCopies(databaseMoves));
    if (movesHBase)
        tasks.append({.title = Text::tr("Hadoop administrator"),
                      .task = Text::tr("Copies all tables of the cluster to the new HBase. Most "
                                       "begin with ANX or IDX.")});
    if (movesHdfs)
        tasks.append({.title = Text::tr("Hadoop administrator"),
                      .task = Text::tr("Copies the folder /_data to the new HDFS.")});
    return tasks;
}

QList<PauseTask> Pause::tasksOfUndo() const
{
    QList<PauseTask> tasks;
    if (movesReceivers)
        tasks.append({.title = Text::tr("Owners of the publishers"),
                      .task = Text::tr("Pause before the event ports close. Afterwards, enter the "
                                       "previous receiver URL.")});
    for (const QString &name : passwordNames)
        tasks.append(
            {.title = administratorOfPassword(name),
             .task = Text::tr(
                 "Gives the nodes' user the previous password, while all nodes are stopped.")});
    if (copiesData())
        tasks.append(
            {.title = Text::tr("Nothing is copied back"),
             .task = Text::tr(
                 "The old stores are untouched, and lack what was written since the change.")});
    return tasks;
}

Pause pauseOfChange(const ProductProfile &profile, const QList<ClusterChange> &changes,
                    const Readiness &readiness)
{
    if (changes.isEmpty() || changes.last().isFirstInstallation())
        return {};
    const ClusterChange &change = changes.last();
    // Without the earlier plan, a user is taken to stay, because that order is safe either way.
    const ClusterPlan &before = change.earlierPlan ? *change.earlierPlan : change.plan;
    const DatabaseChanges databases = compareDatabases(before, change.plan);
    Pause pause{.databaseMoves = databases.moves,
                .movesReceivers = hasMovedReceiver(profile, before, change.plan),
                .earlierEventPorts = eventPortsOfEarlierSets(profile, changes),
                .firstNames = firstNamesOfNodes(changes)};
    addStores(pause, profile, before, change.plan);
    if (change.changedPasswordNames.contains(kDatabasePasswordName) && databases.keepsAccount)
        addPassword(pause, kDatabasePasswordName, ServiceId::Databases, readiness);
    if (change.changedPasswordNames.contains(kSvnPasswordName) &&
        before.deploymentSync.user == change.plan.deploymentSync.user)
        addPassword(pause, kSvnPasswordName, ServiceId::Subversion, readiness);
    return pause;
}

QVariantMap pauseValues(const Pause &pause)
{
    const QStringList tasks = describeTasks(pause.tasks());
    const QStringList undoTasks = describeTasks(pause.tasksOfUndo());
    return {
        {u"pausesPublishers"_s, pause.pausesPublishers()},
        {u"convertsRecords"_s, pause.convertsRecords},
        {u"hasCopyScript"_s, std::ranges::any_of(pause.databaseMoves, &DatabaseMove::hasScript)},
        {u"hasPauseTasks"_s, !tasks.isEmpty()},
        {u"pauseTasks"_s, tasks},
        {u"hasUndoTasks"_s, !undoTasks.isEmpty()},
        {u"undoTasks"_s, undoTasks}};
}

} // namespace das
