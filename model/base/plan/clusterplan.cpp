#include "base/plan/clusterplan.h"

#include "base/plan/storedplan.h"

#include <QRegularExpression>

#include <algorithm>

namespace das {

const QList<Role> &allRoles()
{
    static const QList<Role> roles{Role::Receiver, Role::Indexer, Role::Analyzer, Role::Dashboard};
    return roles;
}

QString roleName(Role role)
{
    const auto *keywordEntry = std::ranges::find(kRoleKeywords, role, &Keyword<Role>::value);
    return keywordEntry == kRoleKeywords.end() ? QString() : QString(keywordEntry->word);
}

QList<Role> rolesAsList(Roles roles)
{
    QList<Role> found = allRoles();
    found.removeIf([roles](Role role) { return !roles.testFlag(role); });
    return found;
}

QStringList roleNames(Roles roles)
{
    QStringList names;
    for (const Role role : rolesAsList(roles))
        names.append(roleName(role));
    return names;
}

QString patternName(Pattern pattern)
{
    const auto *keywordEntry =
        std::ranges::find(kPatternKeywords, pattern, &Keyword<Pattern>::value);
    return keywordEntry == kPatternKeywords.end() ? QString() : QString(keywordEntry->word);
}

std::optional<Pattern> patternFromKeyword(QStringView name)
{
    const auto *keywordEntry = std::ranges::find_if(
        kPatternKeywords, [name](const auto &entry) { return entry.word == name; });
    return keywordEntry == kPatternKeywords.end() ? std::nullopt
                                                  : std::optional(keywordEntry->value);
}

QList<NodePlan> ClusterPlan::nodesWith(Role role) const
{
    QList<NodePlan> nodesWithRole;
    std::ranges::copy_if(nodes, std::back_inserter(nodesWithRole),
                         [role](const NodePlan &node) { return node.roles.testFlag(role); });
    return nodesWithRole;
}

const DatabaseConnection &ClusterPlan::connectionForDatabase(const Database &database) const
{
    const auto found =
        std::ranges::find(connections, database.connection, &DatabaseConnection::name);
    return found == connections.end() ? connections.first() : *found;
}

const NodePlan *ClusterPlan::node(QStringView id) const
{
    const auto found =
        std::ranges::find_if(nodes, [id](const NodePlan &node) { return node.id == id; });
    return found == nodes.end() ? nullptr : &*found;
}

int heapSizeInMegabytes(const QString &heapSize)
{
    static const QRegularExpression heapSizeRegex(u"\\A([1-9][0-9]{0,11})([kKmMgG]?)\\z"_s);
    const QRegularExpressionMatch match = heapSizeRegex.match(heapSize);
    const qint64 number = match.captured(1).toLongLong();
    const QString unit = match.captured(2).toLower();
    constexpr qint64 kBinaryUnitFactor = 1024;
    const qint64 size =
        unit == u'g' ? number * kBinaryUnitFactor
        : unit == u'm'
            ? number
            : number / (unit == u'k' ? kBinaryUnitFactor : kBinaryUnitFactor * kBinaryUnitFactor);
    return size > std::numeric_limits<int>::max() ? 0 : int(size);
}

bool isStandalone(const ClusterPlan &plan)
{
    return plan.nodes.size() == 1 && plan.nodes.first().ip == "127.0.0.1"_L1;
}

bool isHaWorker(const ClusterPlan &plan, const NodePlan &node)
{
    int receiverCount = 0;
    int workerCount = 0;
    bool isWorker = false;
    for (const NodePlan &other : plan.nodes) {
        if (!other.roles.testFlag(Role::Receiver))
            continue;
        ++receiverCount;
        if (isImportedPresenter(other))
            continue;
        isWorker = isWorker || other.id == node.id;
        if (++workerCount == 2)
            break;
    }
    return isWorker && receiverCount >= 2;
}

bool isExternalSparkUrl(const QString &master)
{
    return master.startsWith("spark://"_L1) || master.startsWith("mesos"_L1) ||
           master == "yarn-client"_L1;
}

bool isSvnKitBundle(const QString &path)
{
    static const QRegularExpression svnKitBundleNameRegex(
        u"(\\A|/)svnkit[^/]*(all|bundle|wso2)[^/]*\\z"_s,
        QRegularExpression::CaseInsensitiveOption);
    return svnKitBundleNameRegex.match(path).hasMatch();
}

bool hasKeystoreFile(const ClusterPlan &plan)
{
    return !plan.security.keystore.isEmpty() &&
           plan.security.keystore != kNewKeystorePathPlaceholder;
}

bool usesPlainHttp(const DeploymentSyncPlan &sync)
{
    return sync.kind == DeploymentSyncKind::Svn &&
           sync.url.trimmed().startsWith("http:"_L1, Qt::CaseInsensitive);
}

bool needsProductPack(const ClusterPlan &plan)
{
    return plan.nodes.isEmpty() || !std::ranges::all_of(plan.nodes, &NodePlan::wasImported);
}

bool mayBeImported(const ClusterPlan &plan)
{
    return plan.source.isEmpty() || std::ranges::any_of(plan.nodes, &NodePlan::wasImported);
}

} // namespace das
