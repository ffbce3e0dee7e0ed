#include "plan/databases.h"
#include "support/text.h"
#include "validate/rules.h"
#include "validate/ruletools.h"

#include <QDir>
#include <QRegularExpression>

#include <algorithm>

namespace das {

namespace {

using CheckNode = void (*)(const ClusterPlan &plan, qsizetype index, Issues &issues);

/// A rule that looks at each node.
template <CheckNode check>
void eachNode(const RuleInput &input, Issues &issues)
{
    for (qsizetype i = 0; i < input.plan.nodes.size(); ++i)
        check(input.plan, i, issues);
}

/// The first node before `index` for which `same` holds, or -1.
template <typename Same>
qsizetype earlierNode(const ClusterPlan &plan, qsizetype index, Same same)
{
    for (qsizetype i = 0; i < index; ++i)
        if (same(plan.nodes[i], plan.nodes[index]))
            return i;
    return -1;
}

/// Calls `tell(other, index)` for each node that has the text of an earlier one, but for its case,
/// if both are `twins`. Not by comparing each with each: a plan is checked at every key.
template <typename Twins, typename Tell>
void eachTwin(const ClusterPlan &plan, QString NodePlan::*text, Twins twins, Tell tell)
{
    QHash<QString, QList<qsizetype>> earlier;
    for (qsizetype i = 0; i < plan.nodes.size(); ++i) {
        const NodePlan &node = plan.nodes[i];
        if ((node.*text).isEmpty())
            continue;
        QList<qsizetype> &same = earlier[(node.*text).toCaseFolded()];
        const auto other = std::ranges::find_if(
            same, [&](qsizetype index) { return twins(plan.nodes[index], node); });
        if (other != same.end())
            tell(*other, i);
        same.append(i);
    }
}

/// Ids are names of zip files and of Ansible hosts; "all" and "ungrouped" are Ansible's own groups.
bool isNodeId(const QString &id)
{
    static const QRegularExpression pattern(u"\\A[A-Za-z0-9][A-Za-z0-9._-]{0,63}\\z"_s);
    return pattern.match(id).hasMatch() && id != "all"_L1 && id != "ungrouped"_L1;
}

/// `wish`, or with a number behind it, so that no other node has it.
QString freeId(const ClusterPlan &plan, qsizetype index, const QString &wish)
{
    const auto isTaken = [&plan, index](const QString &id) {
        for (qsizetype i = 0; i < plan.nodes.size(); ++i)
            if (i != index && plan.nodes[i].id.compare(id, Qt::CaseInsensitive) == 0)
                return true;
        return false;
    };
    QString id = wish;
    for (int number = 2; isTaken(id); ++number)
        id = wish.left(60) + QString::number(number);
    return id;
}

void idInvalid(const ClusterPlan &plan, qsizetype index, Issues &issues)
{
    const QString id = plan.nodes[index].id;
    if (isNodeId(id))
        return;
    static const QRegularExpression notAllowed(u"[^A-Za-z0-9._-]+|\\A[._-]+"_s);
    QString wish = QString(id).remove(notAllowed).left(64);
    if (!isNodeId(wish))
        wish = u"node"_s + QString::number(index + 1);
    const QString instead = freeId(plan, index, wish);
    const auto rename = [index, id, instead](ClusterPlan &changed) {
        if (index >= changed.nodes.size())
            return;
        changed.nodes[index].id = instead;
        if (!id.isEmpty() && changed.deploymentSync.autoCommitNode == id)
            changed.deploymentSync.autoCommitNode = instead;
    };
    issues.add(nodeKey(index, "id"_L1),
               id.isEmpty() ? Text::tr("The name of %1 is missing").arg(nodeLabel(plan, index))
                            : Text::tr("\"%1\" is not a valid node name").arg(id),
               Text::tr("Use at most 64 letters, digits, dots, underscores and hyphens. Start "
                        "with a letter or digit."),
               {Text::tr("Rename it to %1").arg(instead), rename});
}

void idDuplicate(const RuleInput &input, Issues &issues)
{
    const auto isAny = [](const NodePlan &, const NodePlan &) { return true; };
    eachTwin(input.plan, &NodePlan::id, isAny, [&](qsizetype /*other*/, qsizetype index) {
        const QString id = input.plan.nodes[index].id;
        static const QRegularExpression digits(u"\\d+\\z"_s);
        const QString stem = QString(id).remove(digits);
        const QString instead =
            freeId(input.plan, index, stem.isEmpty() ? u"node2"_s : stem + u'2');
        issues.add(nodeKey(index, "id"_L1), Text::tr("Two nodes have the name %1").arg(id),
                   Text::tr("Their bundles would have the same name."),
                   nodeFix(Text::tr("Rename the second one to %1").arg(instead), index,
                           [instead](NodePlan &node) { node.id = instead; }));
    });
}

void ipMissing(const ClusterPlan &plan, qsizetype index, Issues &issues)
{
    if (plan.nodes[index].ip.isEmpty() && plan.cluster.membership == Membership::Wka)
        issues.add(nodeKey(index, "ip"_L1),
                   Text::tr("The address of %1 is missing").arg(nodeLabel(plan, index)),
                   Text::tr("The other nodes connect to this address."),
                   byHand(Text::tr("Enter the IPv4 address of the node")));
}

/// localMemberHost is the address that the others are told (facts: clustering, addresses).
void ipLoopback(const ClusterPlan &plan, qsizetype index, Issues &issues)
{
    const QString ip = plan.nodes[index].ip.trimmed();
    if (isLoopback(ip) && !isStandalone(plan) && plan.cluster.membership == Membership::Wka)
        issues.add(nodeKey(index, "ip"_L1),
                   Text::tr("%1 has the loopback address %2").arg(nodeLabel(plan, index), ip),
                   Text::tr("Other nodes cannot reach it there."),
                   byHand(Text::tr("Enter an address that the other nodes can reach")));
}

void ipUnusable(const ClusterPlan &plan, qsizetype index, Issues &issues)
{
    const QString ip = plan.nodes[index].ip.trimmed();
    const bool isGroup = isIpv4(ip) && ip.section(u'.', 0, 0).toInt() >= 224;
    if (isGroup || (isIpv4(ip) && ip.startsWith("0."_L1)))
        issues.add(nodeKey(index, "ip"_L1),
                   Text::tr("%1 is not the address of a single node").arg(ip),
                   Text::tr("Other nodes cannot connect to it."),
                   byHand(Text::tr("Enter the node's own address")));
}

/// Hazelcast turns away a member that is asked for by its other name (facts: clustering,
/// addresses).
void ipIsName(const ClusterPlan &plan, qsizetype index, Issues &issues)
{
    const auto isName = [](const NodePlan &node) {
        const QString ip = node.ip.trimmed();
        return !ip.isEmpty() && !isIpv4(ip) && !isLoopback(ip);
    };
    const QString ip = plan.nodes[index].ip.trimmed();
    if (!isName(plan.nodes[index]) || (isHostName(ip) && std::ranges::all_of(plan.nodes, isName)))
        return;
    const auto known = std::ranges::find_if(plan.hosts, [&ip](const HostEntry &host) {
        return host.name == ip && isIpv4(host.address);
    });
    Fix fix = byHand(Text::tr("Enter the IPv4 address of the node"));
    if (known != plan.hosts.end())
        fix = nodeFix(Text::tr("Use %1").arg(known->address), index,
                      [address = known->address](NodePlan &node) { node.ip = address; });
    issues.add(nodeKey(index, "ip"_L1), Text::tr("\"%1\" is not an IP address").arg(ip),
               Text::tr("Use IP addresses for all nodes, or DNS names for all."), fix);
}

void hostNameMissing(const ClusterPlan &plan, qsizetype index, Issues &issues)
{
    const NodePlan &node = plan.nodes[index];
    if (node.hostName.isEmpty())
        issues.add(nodeKey(index, "hostName"_L1),
                   Text::tr("The host name of %1 is missing").arg(nodeLabel(plan, index)),
                   Text::tr("Users and clients reach the node by this name."),
                   nodeFix(Text::tr("Use its address"), index,
                           [](NodePlan &changed) { changed.hostName = changed.ip; }));
    if (node.managementHostName.isEmpty())
        issues.add(
            nodeKey(index, "managementHostName"_L1),
            Text::tr("The management host name of %1 is missing").arg(nodeLabel(plan, index)),
            Text::tr("It is the host name of the management console."),
            nodeFix(Text::tr("Use its host name"), index, [](NodePlan &changed) {
                changed.managementHostName =
                    changed.hostName.isEmpty() ? changed.ip : changed.hostName;
            }));
}

void hostNameInvalid(const ClusterPlan &plan, qsizetype index, Issues &issues)
{
    const auto check = [&](QLatin1StringView key, const QString &name) {
        if (name.isEmpty() || (isHostName(name.trimmed()) && !name.contains(u'_')))
            return;
        issues.add(nodeKey(index, key), Text::tr("\"%1\" is not a valid host name").arg(name),
                   Text::tr("Use only letters, digits, hyphens and dots."),
                   byHand(Text::tr("Enter a host name")));
    };
    check("hostName"_L1, plan.nodes[index].hostName);
    check("managementHostName"_L1, plan.nodes[index].managementHostName);
}

void hostNameDuplicate(const RuleInput &input, Issues &issues)
{
    const ClusterPlan &plan = input.plan;
    const auto areApart = [](const NodePlan &a, const NodePlan &b) { return a.ip != b.ip; };
    eachTwin(plan, &NodePlan::hostName, areApart, [&](qsizetype other, qsizetype index) {
        issues.add(
            nodeKey(index, "hostName"_L1),
            Text::tr("%1 and %2 have the same host name, %3")
                .arg(nodeLabel(plan, other), nodeLabel(plan, index), plan.nodes[index].hostName),
            Text::tr("This is correct only for a load balancer."),
            byHand(Text::tr("Enter a different host name for each node")));
    });
}

void homeMissing(const ClusterPlan &plan, qsizetype index, Issues &issues)
{
    if (plan.nodes[index].home.isEmpty())
        issues.add(nodeKey(index, "home"_L1),
                   Text::tr("The installation folder of %1 is missing").arg(nodeLabel(plan, index)),
                   Text::tr("DAS Setup can create a bundle for it, but cannot deploy to it."),
                   byHand(Text::tr("Enter the folder that contains its product pack")));
}

void homeNotAbsolute(const ClusterPlan &plan, qsizetype index, Issues &issues)
{
    const QString home = plan.nodes[index].home.trimmed();
    if (home.isEmpty() || isAbsolutePath(home))
        return;
    issues.add(nodeKey(index, "home"_L1),
               Text::tr("The installation folder \"%1\" is not a full path").arg(home),
               Text::tr("Scripts and the symbolic link need the full path."),
               absolutePath(home, [index](ClusterPlan &changed, const QString &path) {
                   if (index < changed.nodes.size())
                       changed.nodes[index].home = path;
               }));
}

/// The stock launcher names the home without quotes: it starts no Java then, and exits with 0.
void homeWithBlank(const ClusterPlan &plan, qsizetype index, Issues &issues)
{
    static const QRegularExpression blank(u"\\s"_s);
    const QString home = plan.nodes[index].home.trimmed();
    if (home.contains(blank))
        issues.add(nodeKey(index, "home"_L1),
                   Text::tr("The installation folder of %1 has a space in its path")
                       .arg(nodeLabel(plan, index)),
                   Text::tr("The server does not start from such a folder."),
                   byHand(Text::tr("Unpack the product pack in a folder without spaces")));
}

void homeShared(const ClusterPlan &plan, qsizetype index, Issues &issues)
{
    const qsizetype other = earlierNode(plan, index, [](const NodePlan &a, const NodePlan &b) {
        return !b.home.isEmpty() && !b.ip.isEmpty() && a.ip == b.ip &&
               QDir::cleanPath(a.home) == QDir::cleanPath(b.home);
    });
    if (other < 0)
        return;
    issues.add(nodeKey(index, "home"_L1),
               Text::tr("%1 and %2 have the same installation folder on %3")
                   .arg(nodeLabel(plan, other), nodeLabel(plan, index), plan.nodes[index].ip),
               Text::tr("Each node needs its own installation folder."),
               byHand(Text::tr("Enter a different folder for each node")));
}

Fix useUsualDatabase(const ClusterPlan &plan, qsizetype index)
{
    const QString name = suggestLocalDatabaseName(plan, index);
    return nodeFix(Text::tr("Use %1").arg(name), index,
                   [name](NodePlan &node) { node.database = name; });
}

void databaseMissing(const ClusterPlan &plan, qsizetype index, Issues &issues)
{
    if (plan.nodes[index].database.isEmpty() && plan.nodes[index].databaseUrl.isEmpty() &&
        !plan.databases.local.isEmbedded)
        issues.add(nodeKey(index, "database"_L1),
                   Text::tr("The database of %1 is missing").arg(nodeLabel(plan, index)),
                   Text::tr("Each node needs its own database for the local registry."),
                   useUsualDatabase(plan, index));
}

void databaseInvalid(const ClusterPlan &plan, qsizetype index, Issues &issues)
{
    const QString name = plan.nodes[index].database;
    if (!name.isEmpty() && !isDatabaseName(name.trimmed()))
        issues.add(nodeKey(index, "database"_L1),
                   Text::tr("\"%1\" is not a valid database name").arg(name),
                   Text::tr("Use at most 64 letters, digits, underscores, hyphens and $."),
                   useUsualDatabase(plan, index));
}

void databaseShared(const ClusterPlan &plan, qsizetype index, Issues &issues)
{
    const qsizetype other = earlierNode(plan, index, [](const NodePlan &a, const NodePlan &b) {
        return !b.database.isEmpty() && a.database == b.database &&
               a.databaseSchema == b.databaseSchema && a.databaseUrl == b.databaseUrl;
    });
    if (other < 0)
        return;
    issues.add(nodeKey(index, "database"_L1),
               Text::tr("%1 and %2 share the database %3")
                   .arg(nodeLabel(plan, other), nodeLabel(plan, index), plan.nodes[index].database),
               Text::tr("Each node needs its own database for the local registry."),
               useUsualDatabase(plan, index));
}

void databaseIsClusters(const ClusterPlan &plan, qsizetype index, Issues &issues)
{
    const QString name = plan.nodes[index].database;
    const Database own = localRegistryDatabase(plan, plan.nodes[index]);
    const auto isOwn = [&](const SharedDatabase &shared) {
        const Database &database = plan.databases.*shared.member;
        return database.name == name && database.schema == own.schema && database.url == own.url &&
               &plan.connectionOf(database) == &plan.connectionOf(own);
    };
    if (name.isEmpty() || std::ranges::none_of(sharedDatabases(), isOwn))
        return;
    issues.add(nodeKey(index, "database"_L1),
               Text::tr("%1 uses the shared database %2 for its local registry")
                   .arg(nodeLabel(plan, index), name),
               Text::tr("Its data would mix with the data that all nodes share."),
               useUsualDatabase(plan, index));
}

void databaseUrlSecret(const ClusterPlan &plan, qsizetype index, Issues &issues)
{
    const QString plain = withoutUrlPassword(plan.nodes[index].databaseUrl);
    if (plain != plan.nodes[index].databaseUrl)
        issues.add(nodeKey(index, "databaseUrl"_L1),
                   Text::tr("The URL parameters contain a password"),
                   Text::tr("It would be visible in the plan and in logs."),
                   nodeFix(Text::tr("Remove it"), index,
                           [plain](NodePlan &node) { node.databaseUrl = plain; }));
}

void likeUnknown(const ClusterPlan &plan, qsizetype index, Issues &issues)
{
    const NodePlan &node = plan.nodes[index];
    if (!node.templateNodeId.isEmpty() &&
        (node.templateNodeId == node.id || plan.node(node.templateNodeId) == nullptr))
        issues.add(nodeKey(index, "like"_L1),
                   Text::tr("%1 takes the settings of %2, which is not another node")
                       .arg(nodeLabel(plan, index), node.templateNodeId),
                   {}, nodeFix(Text::tr("Remove it"), index, [](NodePlan &of) {
                       of.templateNodeId.clear();
                   }));
}

/// Every launcher begins with 256 MB (facts: launcher, heap size).
void heapSizeInvalid(const ClusterPlan &plan, qsizetype index, Issues &issues)
{
    constexpr int kLeast = 256;
    const QString &size = plan.nodes[index].heapSize;
    if (!size.isEmpty() && megabytesOf(size) < kLeast)
        issues.add(
            nodeKey(index, "heapSize"_L1),
            Text::tr("The heap size of %1 is not valid: %2").arg(nodeLabel(plan, index), size),
            Text::tr("Java needs at least 256m to start the server."),
            byHand(Text::tr("Enter a heap size such as 4g or 2048m")));
}

/// Those with snapshots were set up by others, with more than the plan says.
void likeMissing(const RuleInput &input, Issues &issues)
{
    QList<NodePlan> peers = input.plan.nodes;
    peers.removeIf([](const NodePlan &node) { return node.snapshot.isEmpty(); });
    for (qsizetype i = 0; i < input.plan.nodes.size() && !peers.isEmpty(); ++i) {
        const NodePlan &node = input.plan.nodes[i];
        if (!node.snapshot.isEmpty() || !node.templateNodeId.isEmpty())
            continue;
        const auto akin = std::ranges::find(peers, node.roles, &NodePlan::roles);
        const QString peer = akin == peers.end() ? peers.first().id : akin->id;
        issues.add(nodeKey(i, "like"_L1),
                   Text::tr("%1 would start from the original files").arg(nodeLabel(input.plan, i)),
                   Text::tr("It would lack the keystores, user stores and jars of the others."),
                   nodeFix(Text::tr("Take the settings of %1").arg(peer), i,
                           [peer](NodePlan &of) { of.templateNodeId = peer; }));
    }
}

constexpr Rule kNodeRules[] = {
    {"node.id.invalid", Severity::Error, eachNode<idInvalid>, "clustering, node names"},
    {"node.id.duplicate", Severity::Error, idDuplicate, "clustering, node names"},
    {"node.ip.missing", Severity::Error, eachNode<ipMissing>, "clustering, addresses"},
    {"node.ip.loopback", Severity::Error, eachNode<ipLoopback>, "clustering, addresses"},
    {"node.ip.unusable", Severity::Error, eachNode<ipUnusable>, "clustering, addresses"},
    {"node.ip.not-ip", Severity::Error, eachNode<ipIsName>, "clustering, addresses"},
    {"node.host-name.missing", Severity::Warning, eachNode<hostNameMissing>,
     "clustering, host names"},
    {"node.host-name.invalid", Severity::Error, eachNode<hostNameInvalid>,
     "clustering, host names"},
    {"node.host-name.duplicate", Severity::Hint, hostNameDuplicate, "clustering, host names"},
    {"node.home.missing", Severity::Hint, eachNode<homeMissing>, "launcher, installation folder"},
    {"node.home.not-absolute", Severity::Error, eachNode<homeNotAbsolute>,
     "launcher, installation folder"},
    {"node.home.blank", Severity::Error, eachNode<homeWithBlank>, "launcher, installation folder"},
    {"node.home.shared", Severity::Error, eachNode<homeShared>, "launcher, process id"},
    {"node.heap-size.invalid", Severity::Error, eachNode<heapSizeInvalid>, "launcher, heap size"},
    {"node.like.unknown", Severity::Error, eachNode<likeUnknown>, "files, own files of a node"},
    {"node.like.missing", Severity::Warning, likeMissing, "files, own files of a node"},
    {"node.database.missing", Severity::Error, eachNode<databaseMissing>,
     "registry, local registry"},
    {"node.database.invalid", Severity::Error, eachNode<databaseInvalid>, "databases, jdbc url"},
    {"node.database.shared", Severity::Error, eachNode<databaseShared>, "registry, local registry"},
    {"node.database.of-cluster", Severity::Error, eachNode<databaseIsClusters>,
     "registry, local registry"},
    {"node.database.secret", Severity::Error, eachNode<databaseUrlSecret>, "databases, sign-in"},
};

} // namespace

std::span<const Rule> nodeRules()
{
    return kNodeRules;
}

} // namespace das
