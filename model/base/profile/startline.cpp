#include "base/profile/startline.h"

#include "base/plan/storedplan.h"
#include "base/support/shellquote.h"

#include <QSet>

namespace das {

namespace {

/// Returns the launcher option for a node with a single role, such as "-receiverNode". Returns an
/// empty string for several roles, or if the product version has no such option.
QString launcherOptionForRole(const ProductProfile &profile, Roles roles)
{
    for (const Role role : allRoles()) {
        if (roles != Roles(role))
            continue;
        return role == Role::Dashboard && !profile.traits.hasDashboardNodeLauncherOption
                   ? QString()
                   : u'-' + roleName(role) + u"Node"_s;
    }
    return {};
}

bool hasAllRoles(Roles roles)
{
    return std::ranges::all_of(allRoles(), [roles](Role role) { return roles.testFlag(role); });
}

} // namespace

QStringList javaPropertiesForRoles(const ProductProfile &profile, Roles roles)
{
    if (hasAllRoles(roles) || !launcherOptionForRole(profile, roles).isEmpty())
        return {};
    QStringList flags;
    if (!roles.testFlag(Role::Receiver))
        flags += {u"disableEventSink"_s, u"disableDataPurging"_s};
    if (!roles.testFlag(Role::Indexer))
        flags.append(u"disableIndexing"_s);
    if (roles.testFlag(Role::Analyzer))
        flags.append(u"enableAnalyticsStats"_s);
    else
        flags += {u"disableAnalyticsEngine"_s, u"disableAnalyticsExecution"_s,
                  u"disableAnalyticsSparkCtx"_s};
    if (profile.traits.hasMachineLearner)
        flags.append(u"disableMl"_s);
    return flags;
}

QString sparkBindAddress(const ProductProfile &profile, const NodePlan &node)
{
    return profile.traits.readsSparkLocalIp && node.roles.testFlag(Role::Analyzer) &&
                   !mayListenOnOtherAddress(node)
               ? node.ip.trimmed()
               : QString();
}

QStringList launcherOptions(const ProductProfile &profile, const NodePlan &node,
                            bool areRolesSetInStartScript)
{
    if (const QString option = launcherOptionForRole(profile, node.roles); !option.isEmpty())
        return {option};
    QStringList options;
    if (!areRolesSetInStartScript) {
        for (const QString &flag : javaPropertiesForRoles(profile, node.roles))
            options.append(u"-D"_s + flag + u"=true"_s);
    }
    return options;
}

QString startCommandLine(const ProductProfile &profile, const NodePlan &node,
                         bool areRolesSetInStartScript)
{
    QStringList commandWords{u"sh"_s, profile.launcher};
    if (const QString address = sparkBindAddress(profile, node); !address.isEmpty())
        commandWords =
            QStringList{u"env"_s, u"SPARK_LOCAL_IP="_s + shellQuoted(address)} + commandWords;
    QStringList options = launcherOptions(profile, node, areRolesSetInStartScript);
    // Order the arguments as WSO2's guides do: "-receiverNode start", but "start -Dname=true".
    options.insert(launcherOptionForRole(profile, node.roles).isEmpty() ? 0 : 1, u"start"_s);
    return (commandWords + options).join(u' ');
}

QList<QList<NodePlan>> startOrder(const ClusterPlan &plan)
{
    const Role roleStartOrder[] = {Role::Receiver, Role::Analyzer, Role::Indexer, Role::Dashboard};
    QList<QList<NodePlan>> startGroups;
    QSet<QString> groupedNodeIds;
    for (const Role role : roleStartOrder) {
        QList<NodePlan> startGroup;
        for (const NodePlan &node : plan.nodesWith(role)) {
            if (!groupedNodeIds.contains(node.id))
                startGroup.append(node);
        }
        std::stable_partition(startGroup.begin(), startGroup.end(), [&plan](const NodePlan &node) {
            return node.id == plan.deploymentSync.autoCommitNodeId;
        });
        for (const NodePlan &node : startGroup)
            groupedNodeIds.insert(node.id);
        if (!startGroup.isEmpty())
            startGroups.append(startGroup);
    }
    return startGroups;
}

QList<QStringList> firstStartOrder(const ClusterPlan &plan)
{
    const QString committer = firstCommitterId(plan);
    QList<NodePlan> nodesWithoutRole = plan.nodes;
    nodesWithoutRole.removeIf([](const NodePlan &node) { return node.roles != Roles(); });
    QList<QStringList> groups{committer.isEmpty() ? QStringList() : QStringList{committer}};
    for (const QList<NodePlan> &nodes :
         startOrder(plan) + QList<QList<NodePlan>>{nodesWithoutRole}) {
        QStringList &ids = groups.emplaceBack();
        for (const NodePlan &node : nodes) {
            if (node.id != committer)
                ids.append(node.id);
        }
    }
    groups.removeAll(QStringList());
    return groups;
}

QList<NodePlan> receiversInPreferredOrder(const ClusterPlan &plan)
{
    return plan.nodesWith(Role::Receiver).isEmpty() ? QList<NodePlan>() : startOrder(plan).first();
}

QString preferredReceiverId(const ClusterPlan &plan)
{
    return receiversInPreferredOrder(plan).value(0).id;
}

bool isWellKnownMember(const ClusterPlan &plan, const NodePlan &node)
{
    const std::optional<Role> roleOfWellKnownMembers = plan.cluster.wellKnownMembers;
    return !roleOfWellKnownMembers || node.roles.testFlag(*roleOfWellKnownMembers);
}

QString firstCommitterId(const ClusterPlan &plan)
{
    if (plan.deploymentSync.kind != DeploymentSyncKind::Svn)
        return {};
    const NodePlan *committer = plan.node(plan.deploymentSync.autoCommitNodeId);
    return committer != nullptr && isWellKnownMember(plan, *committer) ? committer->id : QString();
}

} // namespace das
