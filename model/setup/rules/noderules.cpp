#include "base/plan/databases.h"
#include "base/plan/hostnames.h"
#include "base/support/folderpaths.h"
#include "base/support/text.h"
#include "setup/rules/rules.h"
#include "setup/rules/ruletools.h"

#include <QRegularExpression>

#include <algorithm>

namespace das {

namespace {

using NodeCheckFunction = void (*)(const ClusterPlan &plan, qsizetype index, Issues &issues);

/// Runs `check` once for each node of the plan.
template <NodeCheckFunction check>
void checkEachNode(const RuleInput &input, Issues &issues)
{
    for (qsizetype i = 0; i < input.plan.nodes.size(); ++i)
        check(input.plan, i, issues);
}

/// Compares the node at `index` with each earlier node of the plan. Returns the index of the first
/// earlier node for which `isConflict` returns true, or -1 if there is none.
template <typename Predicate>
qsizetype findEarlierConflictingNode(const ClusterPlan &plan, qsizetype index, Predicate isConflict)
{
    for (qsizetype i = 0; i < index; ++i)
        if (isConflict(plan.nodes[i], plan.nodes[index]))
            return i;
    return -1;
}

/// Finds pairs of nodes with the same value in `field`, ignoring case. Calls `report` with the
/// indexes of both nodes if `isConflict` returns true for them.
///
/// The function uses a hash table for speed, because the wizard validates on every keystroke.
template <typename IsConflict, typename Report>
void forEachDuplicateNodeValue(const ClusterPlan &plan, QString NodePlan::*field,
                               IsConflict isConflict, Report report)
{
    QHash<QString, QList<qsizetype>> nodeIndexesByValue;
    for (qsizetype i = 0; i < plan.nodes.size(); ++i) {
        const NodePlan &node = plan.nodes[i];
        if ((node.*field).isEmpty())
            continue;
        QList<qsizetype> &nodeIndexesWithEqualValue =
            nodeIndexesByValue[(node.*field).toCaseFolded()];
        const auto earlierNodeIndex =
            std::ranges::find_if(nodeIndexesWithEqualValue, [&](qsizetype index) {
                return isConflict(plan.nodes[index], node);
            });
        if (earlierNodeIndex != nodeIndexesWithEqualValue.end())
            report(*earlierNodeIndex, i);
        nodeIndexesWithEqualValue.append(i);
    }
}

/// Returns true if `id` is a valid node ID. IDs become names of zip files.
bool isValidNodeId(const QString &id)
{
    static const QRegularExpression pattern(u"\\A[A-Za-z0-9][A-Za-z0-9._-]{0,63}\\z"_s);
    return pattern.match(id).hasMatch();
}

/// Returns `preferredId`, with a number appended if another node already has that ID.
QString makeUniqueNodeId(const ClusterPlan &plan, qsizetype index, const QString &preferredId)
{
    const auto isIdTaken = [&plan, index](const QString &id) {
        for (qsizetype i = 0; i < plan.nodes.size(); ++i)
            if (i != index && plan.nodes[i].id.compare(id, Qt::CaseInsensitive) == 0)
                return true;
        return false;
    };
    QString id = preferredId;
    for (int number = 2; isIdTaken(id); ++number)
        id = preferredId.left(60) + QString::number(number);
    return id;
}

void checkInvalidNodeId(const ClusterPlan &plan, qsizetype index, Issues &issues)
{
    const QString id = plan.nodes[index].id;
    if (isValidNodeId(id))
        return;
    static const QRegularExpression invalidIdCharactersPattern(u"[^A-Za-z0-9._-]+|\\A[._-]+"_s);
    QString preferredId = QString(id).remove(invalidIdCharactersPattern).left(64);
    if (!isValidNodeId(preferredId))
        preferredId = u"node"_s + QString::number(index + 1);
    const QString newId = makeUniqueNodeId(plan, index, preferredId);
    const auto renameNode = [index, id, newId](ClusterPlan &changed) {
        if (index >= changed.nodes.size())
            return;
        changed.nodes[index].id = newId;
        if (!id.isEmpty() && changed.deploymentSync.autoCommitNodeId == id)
            changed.deploymentSync.autoCommitNodeId = newId;
    };
    issues.add(nodePlanKey(index, "id"_L1),
               id.isEmpty() ? Text::tr("The name of %1 is missing").arg(nodeLabel(plan, index))
                            : Text::tr("\"%1\" is not a valid node name").arg(id),
               Text::tr("Use only letters, digits, dots, underscores and hyphens. Start "
                        "with a letter or digit."),
               {Text::tr("Rename it to %1").arg(newId), renameNode});
}

void checkDuplicateNodeIds(const RuleInput &input, Issues &issues)
{
    const auto matchAnyNodePair = [](const NodePlan &, const NodePlan &) { return true; };
    forEachDuplicateNodeValue(
        input.plan, &NodePlan::id, matchAnyNodePair,
        [&](qsizetype /*earlierNodeIndex*/, qsizetype index) {
            const QString id = input.plan.nodes[index].id;
            static const QRegularExpression trailingDigitsPattern(u"\\d+\\z"_s);
            const QString idWithoutDigits = QString(id).remove(trailingDigitsPattern);
            const QString newId = makeUniqueNodeId(
                input.plan, index, idWithoutDigits.isEmpty() ? u"node2"_s : idWithoutDigits + u'2');
            issues.add(nodePlanKey(index, "id"_L1), Text::tr("Two nodes have the name %1").arg(id),
                       Text::tr("Their bundles would have the same name."),
                       makeNodeFix(Text::tr("Rename the second one to %1").arg(newId), index,
                                   [newId](NodePlan &node) { node.id = newId; }));
        });
}

void checkMissingNodeAddress(const ClusterPlan &plan, qsizetype index, Issues &issues)
{
    if (plan.nodes[index].ip.isEmpty() && plan.cluster.membership == Membership::WellKnownAddresses)
        issues.add(nodePlanKey(index, "ip"_L1),
                   Text::tr("The address of %1 is missing").arg(nodeLabel(plan, index)),
                   Text::tr("The other nodes connect to this address."),
                   manualFix(Text::tr("Enter the IPv4 address of the node")));
}

/// Reports a node with a loopback address. The node announces this address (localMemberHost) to the
/// other nodes, which would then connect to their own host (facts: clustering, addresses).
void checkLoopbackNodeAddress(const ClusterPlan &plan, qsizetype index, Issues &issues)
{
    const QString ip = plan.nodes[index].ip.trimmed();
    if (isLoopback(ip) && !isStandalone(plan) && !isLoopbackCluster(plan) &&
        plan.cluster.membership == Membership::WellKnownAddresses)
        issues.add(nodePlanKey(index, "ip"_L1),
                   Text::tr("%1 has the loopback address %2").arg(nodeLabel(plan, index), ip),
                   Text::tr("Other nodes cannot reach it there."),
                   manualFix(Text::tr("Enter an address that the other nodes can reach")));
}

void checkUnusableNodeAddress(const ClusterPlan &plan, qsizetype index, Issues &issues)
{
    const QString ip = plan.nodes[index].ip.trimmed();
    const bool isMulticastOrReserved = isIpv4(ip) && ip.section(u'.', 0, 0).toInt() >= 224;
    if (isMulticastOrReserved || (isIpv4(ip) && ip.startsWith("0."_L1)))
        issues.add(nodePlanKey(index, "ip"_L1),
                   Text::tr("%1 is not the address of a single node").arg(ip),
                   Text::tr("Other nodes cannot connect to it."),
                   manualFix(Text::tr("Enter the node's own address")));
}

/// Reports a node whose address is a host name instead of an IP address. As an exception, valid
/// host names are accepted if all nodes use them. Hazelcast rejects connections only in a cluster
/// that mixes names and IP addresses (facts: clustering, addresses).
void checkNodeAddressIsIp(const ClusterPlan &plan, qsizetype index, Issues &issues)
{
    const auto hasHostNameAsAddress = [](const NodePlan &node) {
        const QString ip = node.ip.trimmed();
        return !ip.isEmpty() && !isIpv4(ip) && !isLoopback(ip);
    };
    const QString ip = plan.nodes[index].ip.trimmed();
    if (!hasHostNameAsAddress(plan.nodes[index]) ||
        (isHostName(ip) && std::ranges::all_of(plan.nodes, hasHostNameAsAddress)))
        return;
    Fix fix = manualFix(Text::tr("Enter the IPv4 address of the node"));
    if (const QString address = listedAddressOrName(plan, ip); isIpv4(address))
        fix = makeNodeFix(Text::tr("Use %1").arg(address), index,
                          [address](NodePlan &node) { node.ip = address; });
    issues.add(nodePlanKey(index, "ip"_L1), Text::tr("\"%1\" is not an IP address").arg(ip),
               Text::tr("Use IP addresses for all nodes, or DNS names for all."), fix);
}

void checkMissingNodeHostNames(const ClusterPlan &plan, qsizetype index, Issues &issues)
{
    if (isStandalone(plan))
        return; // A standalone server has the address 127.0.0.1, and needs no host name.
    const NodePlan &node = plan.nodes[index];
    if (node.hostName.isEmpty())
        issues.add(nodePlanKey(index, "hostName"_L1),
                   Text::tr("The host name of %1 is missing").arg(nodeLabel(plan, index)),
                   Text::tr("Users and clients reach the node by this name."),
                   makeNodeFix(Text::tr("Use its address"), index,
                               [](NodePlan &changed) { changed.hostName = changed.ip; }));
    if (node.managementHostName.isEmpty())
        issues.add(
            nodePlanKey(index, "managementHostName"_L1),
            Text::tr("The management host name of %1 is missing").arg(nodeLabel(plan, index)),
            Text::tr("It is the host name of the management console."),
            makeNodeFix(Text::tr("Use its host name"), index, [](NodePlan &changed) {
                changed.managementHostName =
                    changed.hostName.isEmpty() ? changed.ip : changed.hostName;
            }));
}

void checkInvalidNodeHostNames(const ClusterPlan &plan, qsizetype index, Issues &issues)
{
    const auto reportInvalidHostName = [&](QLatin1StringView key, const QString &name) {
        if (name.isEmpty() || (isHostName(name.trimmed()) && !name.contains(u'_')))
            return;
        issues.add(nodePlanKey(index, key), Text::tr("\"%1\" is not a valid host name").arg(name),
                   Text::tr("Use only letters, digits, hyphens and dots."),
                   manualFix(Text::tr("Enter a host name")));
    };
    reportInvalidHostName("hostName"_L1, plan.nodes[index].hostName);
    reportInvalidHostName("managementHostName"_L1, plan.nodes[index].managementHostName);
}

/// Reports the hosts of a sample plan that are left although the nodes have real addresses.
void checkLeftoverSampleNames(const RuleInput &input, Issues &issues)
{
    static const QRegularExpression sampleName(
        uR"((?<![\w.-])((mgt\.)?((node|receiver|analyzer|indexer|intake|evaluation|hbase)\d|dashboard)|svn)\.example\.com\b|\b192\.0\.2\.53\b)"_s);
    const auto hasSampleAddress = [](const NodePlan &node) {
        return node.ip.startsWith("192.0.2."_L1) || isLoopback(node.ip);
    };
    if (input.plan.nodes.isEmpty() || std::ranges::any_of(input.plan.nodes, hasSampleAddress))
        return;
    QString firstKey;
    QStringList names;
    for (const PlanValue &value : input.values) {
        for (const QRegularExpressionMatch &match :
             sampleName.globalMatch(value.key + u' ' + valueToText(value.value))) {
            if (names.isEmpty())
                firstKey = value.key;
            names.append(match.captured());
        }
    }
    names.removeDuplicates();
    if (!names.isEmpty())
        issues.add(
            firstKey,
            Text::tr("The plan still has these hosts of the sample: %1")
                .arg(joinFirstFewNames(names)),
            Text::tr("They would be written into the nodes' files and into the certificate."),
            manualFix(Text::tr("Replace them with your own hosts")));
}

/// Returns an automatic correction that stores `name` in the plan as the load balancer's host name.
/// Dashboard nodes that used `name` as their own host name get their IP address instead.
Fix makeLoadBalancerNameFix(const QString &name)
{
    return {Text::tr("Use %1 as the public name of a load balancer").arg(name),
            [name](ClusterPlan &plan) {
                plan.cluster.loadBalancerHostName = name;
                for (NodePlan &node : plan.nodes) {
                    if (node.roles.testFlag(Role::Dashboard) && node.hostName == name)
                        node.hostName = node.ip;
                }
            }};
}

void checkDuplicateNodeHostNames(const RuleInput &input, Issues &issues)
{
    const ClusterPlan &plan = input.plan;
    const auto areOnDifferentHosts = [](const NodePlan &a, const NodePlan &b) {
        return a.ip != b.ip;
    };
    forEachDuplicateNodeValue(
        plan, &NodePlan::hostName, areOnDifferentHosts,
        [&](qsizetype earlierNodeIndex, qsizetype index) {
            const QString &name = plan.nodes[index].hostName;
            if (name.compare(plan.cluster.loadBalancerHostName, Qt::CaseInsensitive) == 0)
                return;
            const bool couldBeLoadBalancerName =
                plan.cluster.loadBalancerHostName.isEmpty() && !isLoopback(name) &&
                (plan.nodes[earlierNodeIndex].roles & plan.nodes[index].roles)
                    .testFlag(Role::Dashboard);
            issues.add(nodePlanKey(index, "hostName"_L1),
                       Text::tr("%1 and %2 have the same host name, %3")
                           .arg(nodeLabel(plan, earlierNodeIndex), nodeLabel(plan, index), name),
                       Text::tr("DAS Setup leaves this name out of the hosts files."),
                       couldBeLoadBalancerName
                           ? makeLoadBalancerNameFix(name)
                           : manualFix(Text::tr("Keep it if it is the name of a load balancer. "
                                                "Otherwise enter the node's own name")));
        });
}

void checkMissingInstallationFolder(const ClusterPlan &plan, qsizetype index, Issues &issues)
{
    if (plan.nodes[index].home.isEmpty())
        issues.add(nodePlanKey(index, "home"_L1),
                   Text::tr("The installation folder of %1 is missing").arg(nodeLabel(plan, index)),
                   Text::tr("DAS Setup can create a bundle for it, but cannot deploy to it."),
                   manualFix(Text::tr("Enter the folder that contains its product pack")));
}

/// Reports whitespace in the path of the installation folder. WSO2's start script does not quote
/// the path, so the server would not start.
void checkSpacesInInstallationFolder(const ClusterPlan &plan, qsizetype index, Issues &issues)
{
    static const QRegularExpression whitespacePattern(u"\\s"_s);
    const QString home = plan.nodes[index].home.trimmed();
    if (home.contains(whitespacePattern))
        issues.add(nodePlanKey(index, "home"_L1),
                   Text::tr("The installation folder of %1 has a space in its path")
                       .arg(nodeLabel(plan, index)),
                   Text::tr("The server does not start from such a folder."),
                   manualFix(Text::tr("Unpack the product pack in a folder without spaces")));
}

/// Reports a local folder that overlaps the folder of another node on this computer. Nodes on
/// different hosts usually have the same `home`, so two of those are not compared.
void checkOverlappingLocalFolders(const RuleInput &input, Issues &issues)
{
    const QList<NodePlan> &nodes = input.plan.nodes;
    QStringList folders;
    for (const NodePlan &node : nodes) {
        const bool isHere = !node.localFolder.isEmpty() || input.home(node) != nullptr;
        folders.append(isHere ? input.realPath(node.currentConfigurationPath()) : QString());
    }
    for (qsizetype j = 1; j < nodes.size(); ++j) {
        for (qsizetype i = 0; i < j; ++i) {
            const qsizetype reported = nodes[j].localFolder.isEmpty() ? i : j;
            if (nodes[reported].localFolder.isEmpty() || !doFoldersOverlap(folders[i], folders[j]))
                continue;
            issues.add(nodePlanKey(reported, "localFolder"_L1),
                       Text::tr("%1 and %2 share a folder on this computer")
                           .arg(nodeLabel(input.plan, i), nodeLabel(input.plan, j)),
                       folders[i] == folders[j] ? Text::tr("Both folders are %1.").arg(folders[i])
                                                : Text::tr("%1 is inside %2.")
                                                      .arg(std::max(folders[i], folders[j]),
                                                           std::min(folders[i], folders[j])),
                       manualFix(Text::tr("Choose a separate folder for each node")));
            break;
        }
    }
}

Fix makeSuggestedDatabaseNameFix(const ClusterPlan &plan, qsizetype index)
{
    const QString name = suggestLocalDatabaseName(plan, index);
    return makeNodeFix(Text::tr("Use %1").arg(name), index,
                       [name](NodePlan &node) { node.database = name; });
}

void checkMissingLocalRegistryDatabase(const ClusterPlan &plan, qsizetype index, Issues &issues)
{
    if (plan.nodes[index].database.isEmpty() && plan.nodes[index].databaseUrl.isEmpty() &&
        !plan.databases.local.isEmbedded)
        issues.add(nodePlanKey(index, "database"_L1),
                   Text::tr("The database of %1 is missing").arg(nodeLabel(plan, index)),
                   Text::tr("Each node needs its own database for the local registry."),
                   makeSuggestedDatabaseNameFix(plan, index));
}

void checkInvalidLocalDatabaseName(const ClusterPlan &plan, qsizetype index, Issues &issues)
{
    const QString name = plan.nodes[index].database;
    if (!name.isEmpty() && !isValidDatabaseName(name.trimmed()))
        issues.add(nodePlanKey(index, "database"_L1),
                   Text::tr("\"%1\" is not a valid database name").arg(name),
                   Text::tr("Use only letters, digits, underscores, hyphens and $."),
                   makeSuggestedDatabaseNameFix(plan, index));
}

void checkUnknownTemplateNode(const ClusterPlan &plan, qsizetype index, Issues &issues)
{
    const NodePlan &node = plan.nodes[index];
    if (!node.templateNodeId.isEmpty() &&
        (node.templateNodeId == node.id || plan.node(node.templateNodeId) == nullptr))
        issues.add(nodePlanKey(index, "like"_L1),
                   Text::tr("%1 takes the settings of %2, which is not another node")
                       .arg(nodeLabel(plan, index), node.templateNodeId),
                   {}, makeNodeFix(Text::tr("Remove it"), index, [](NodePlan &changed) {
                       changed.templateNodeId.clear();
                   }));
}

/// Reports a maximum heap size that is malformed or below 256 MB. WSO2's start scripts set an
/// initial heap size of 256 MB, so the maximum cannot be lower (facts: launcher, heap size).
void checkInvalidHeapSize(const ClusterPlan &plan, qsizetype index, Issues &issues)
{
    constexpr int kMinimumHeapMegabytes = 256;
    const QString &size = plan.nodes[index].heapSize;
    if (!size.isEmpty() && heapSizeInMegabytes(size) < kMinimumHeapMegabytes)
        issues.add(
            nodePlanKey(index, "heapSize"_L1),
            Text::tr("The heap size of %1 is not valid: %2").arg(nodeLabel(plan, index), size),
            Text::tr("Java needs at least 256m to start the server."),
            manualFix(Text::tr("Enter a heap size such as 4g or 2048m")));
}

/// Reports a new node in an existing cluster that is not set to copy the configuration of another
/// node. The new node would lack the cluster's keystores, jars and custom settings.
void checkNewNodeLacksTemplate(const RuleInput &input, Issues &issues)
{
    const auto inspectionResultForNode = [&input](const NodePlan &node) {
        return input.packs.homes.value(node.currentConfigurationPath());
    };
    const QStringList userStoresInProductPack =
        input.packs.source.value_or(PackInspectionResult()).customUserStores;
    QList<NodePlan> existingNodes = input.plan.nodes;
    existingNodes.removeIf([&](const NodePlan &node) {
        const PackInspectionResult home = inspectionResultForNode(node);
        const QStringList &userStores = home.customUserStores;
        const bool wasSetUpByHand =
            !home.wasDeployed && (home.hasRun || !home.editedFiles.isEmpty());
        // The entry of a new node may be a copy of that of an imported one.
        const bool hasOriginalFiles = !home.productId.isEmpty() && home.editedFiles.isEmpty();
        return (!node.wasImported() || hasOriginalFiles) && !wasSetUpByHand &&
               (userStores.isEmpty() || userStores == userStoresInProductPack);
    });
    for (qsizetype i = 0; i < input.plan.nodes.size() && !existingNodes.isEmpty(); ++i) {
        const NodePlan &node = input.plan.nodes[i];
        if (!node.templateNodeId.isEmpty() || existingNodes.contains(node) ||
            !inspectionResultForNode(node).editedFiles.isEmpty())
            continue;
        const auto nodeWithSameRoles =
            std::ranges::find(existingNodes, node.roles, &NodePlan::roles);
        const QString suggestedNodeId = nodeWithSameRoles == existingNodes.end()
                                            ? existingNodes.first().id
                                            : nodeWithSameRoles->id;
        issues.add(nodePlanKey(i, "like"_L1),
                   Text::tr("If %1 is a new node, it would start from the original files")
                       .arg(nodeLabel(input.plan, i)),
                   Text::tr("It would lack the keystores, user stores and jars of the others."),
                   makeNodeFix(Text::tr("Take the settings of %1").arg(suggestedNodeId), i,
                               [suggestedNodeId](NodePlan &changed) {
                                   changed.templateNodeId = suggestedNodeId;
                               }));
    }
}

constexpr Rule kNodeRules[] = {
    {"node.id.invalid", Severity::Error, checkEachNode<checkInvalidNodeId>,
     "clustering, node names", kBlocksAll},
    {"node.id.duplicate", Severity::Error, checkDuplicateNodeIds, "clustering, node names",
     kBlocksAll},
    {"node.ip.missing", Severity::Error, checkEachNode<checkMissingNodeAddress>,
     "clustering, addresses", kBlocksAll},
    {"node.ip.loopback", Severity::Error, checkEachNode<checkLoopbackNodeAddress>,
     "clustering, addresses", kBlocksAll, IssueFlag::OnlyForStartedServers},
    {"node.ip.unusable", Severity::Error, checkEachNode<checkUnusableNodeAddress>,
     "clustering, addresses", kBlocksAll},
    {"node.ip.not-ip", Severity::Error, checkEachNode<checkNodeAddressIsIp>,
     "clustering, addresses", kBlocksAll},
    {"node.host-name.missing", Severity::Warning, checkEachNode<checkMissingNodeHostNames>,
     "clustering, host names"},
    {"node.host-name.invalid", Severity::Error, checkEachNode<checkInvalidNodeHostNames>,
     "clustering, host names", kBlocksAll},
    {"node.host-name.sample", Severity::Warning, checkLeftoverSampleNames,
     "clustering, host names"},
    {"node.host-name.duplicate", Severity::Hint, checkDuplicateNodeHostNames,
     "clustering, host names"},
    {"node.home.missing", Severity::Hint, checkEachNode<checkMissingInstallationFolder>,
     "launcher, installation folder"},
    {"node.home.not-absolute", Severity::Error, checkForms, "launcher, installation folder",
     kBlocksAll},
    {"node.home.blank", Severity::Error, checkEachNode<checkSpacesInInstallationFolder>,
     "launcher, installation folder", kBlocksAll},
    {"java.home.not-absolute", Severity::Error, checkForms, "launcher, java_home", kBlocksAll},
    {"node.folder.shared", Severity::Error, checkOverlappingLocalFolders, "launcher, process id",
     kBlocksWriting},
    {"node.heap-size.invalid", Severity::Error, checkEachNode<checkInvalidHeapSize>,
     "launcher, heap size", kBlocksAll},
    {"node.like.unknown", Severity::Error, checkEachNode<checkUnknownTemplateNode>,
     "files, own files of a node", kBlocksAll},
    {"node.like.missing", Severity::Warning, checkNewNodeLacksTemplate,
     "files, own files of a node", kBlocksNothing, IssueFlag::AboutNewNode},
    {"node.database.missing", Severity::Error, checkEachNode<checkMissingLocalRegistryDatabase>,
     "registry, local registry", kBlocksAll},
    {"node.database.invalid", Severity::Error, checkEachNode<checkInvalidLocalDatabaseName>,
     "databases, jdbc url", kBlocksAll},
};

} // namespace

std::span<const Rule> nodeRules()
{
    return kNodeRules;
}

} // namespace das
