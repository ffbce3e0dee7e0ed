#include "operate/import/importedhome.h"

#include <QRegularExpression>

#include <algorithm>

namespace das {

namespace {

const Roles kAllRoles = Role::Receiver | Role::Indexer | Role::Analyzer | Role::Dashboard;

/// Returns true if the names are non-empty and distinct, ignoring case. If there is only one node,
/// its name must not start with "wso2", because such a name describes the product, not the node.
bool areUsableNodeIds(const QStringList &names)
{
    QSet<QString> distinctLowerCaseNames;
    for (const QString &name : names)
        distinctLowerCaseNames.insert(name.toLower());
    const bool isNamedAfterProduct =
        names.size() == 1 && distinctLowerCaseNames.cbegin()->startsWith("wso2"_L1);
    return distinctLowerCaseNames.size() == names.size() &&
           !distinctLowerCaseNames.contains(QString()) && !isNamedAfterProduct;
}

std::optional<Roles> rolesFromNodeId(const QString &id)
{
    const QString name = id.toLower().replace("analyser"_L1, "analyzer"_L1);
    Roles roles;
    for (const Role role : allRoles())
        roles.setFlag(role, name.contains(roleName(role)));
    return roles == Roles() ? std::nullopt : std::optional(roles);
}

/// Returns true if the Spark settings, which only analyzers read, differ from the original files.
bool hasSparkSettings(const ImportedInstallation &home)
{
    const ConfigValue sparkMasterCount = home.settingValue("spark.masterCount"_L1);
    return home.settingValue("spark.symbolicLink"_L1).exists ||
           (sparkMasterCount.exists && sparkMasterCount.text != "1"_L1);
}

/// Returns true if the node is probably an event receiver. This is assumed if the event processor's
/// high-availability mode is enabled, or if the node uses Apache Storm.
bool looksLikeReceiver(const ImportedInstallation &home)
{
    return home.isHaWorker || home.names.usesStorm ||
           (home.settingValue("ha.on"_L1).text == "true"_L1 &&
            home.eventProcessorMode.text != "HA"_L1);
}

/// Returns true if the names of the nodes may be read as their roles. Names that tell the nodes
/// apart count only if their files do too. The name of a single server never counts.
bool areRolesInNames(const QList<ImportedInstallation> &homes)
{
    if (homes.size() == 1 && homes.first().runsAlone())
        return false;
    const auto allHaveSame = [&homes](const auto &property) {
        return std::ranges::all_of(homes, [&](const ImportedInstallation &home) {
            return property(home) == property(homes.first());
        });
    };
    return allHaveSame([](const ImportedInstallation &home) { return rolesFromNodeId(home.id); }) ||
           !allHaveSame(looksLikeReceiver) || !allHaveSame(hasSparkSettings);
}

/// Guesses the roles of the nodes whose roles are unknown, so that their files can be checked. The
/// plan does not use this guess; see ImportedInstallation::plannedRoles().
///
/// Each such node starts with all roles, and may lose two of them:
/// - It stays an event receiver only if it looks like one, or if the cluster has no other receiver.
/// - It stays an analyzer only if it has Spark settings, or if no node has any.
///
/// A plan has HA mode on its first two receivers, so the nodes that have that mode move to the
/// front.
void guessRolesFromSettings(QList<ImportedInstallation> &homes)
{
    if (std::ranges::all_of(homes, &ImportedInstallation::rolesAreKnown))
        return;
    const bool anyNodeHasSparkSettings = std::ranges::any_of(homes, hasSparkSettings);
    const bool hasReceiver = std::ranges::any_of(homes, [](const ImportedInstallation &home) {
        return looksLikeReceiver(home) || home.roles.testFlag(Role::Receiver);
    });
    for (ImportedInstallation &home : homes) {
        if (home.rolesAreKnown)
            continue;
        home.roles = kAllRoles;
        home.roles.setFlag(Role::Receiver, looksLikeReceiver(home) || !hasReceiver);
        home.roles.setFlag(Role::Analyzer, !anyNodeHasSparkSettings || hasSparkSettings(home));
    }
    std::stable_partition(homes.begin(), homes.end(), looksLikeReceiver);
}

/// Returns true if the nodes form WSO2's "minimum high availability" (HA) deployment: exactly two
/// nodes, each with all roles.
///
/// The pair must meet one of these conditions:
/// - Both nodes look like event receivers.
/// - Both nodes have Spark settings, and one looks like an event receiver.
/// - Both nodes have Spark settings and declared roles.
bool isMinimumHaPair(const QList<ImportedInstallation> &homes)
{
    const auto mayHaveAllRoles = [](const ImportedInstallation &home) {
        return home.declaredRoles ? home.declaredRoles == kAllRoles : !rolesFromNodeId(home.id);
    };
    const auto likelyReceiverCount = std::ranges::count_if(homes, looksLikeReceiver);
    const auto hasDeclaredRoles = [](const ImportedInstallation &home) {
        return home.declaredRoles.has_value();
    };
    return homes.size() == 2 && std::ranges::all_of(homes, mayHaveAllRoles) &&
           (likelyReceiverCount == 2 ||
            (std::ranges::all_of(homes, hasSparkSettings) &&
             (likelyReceiverCount == 1 || std::ranges::all_of(homes, hasDeclaredRoles))));
}

/// Derives a node's roles from the Java options that disable roles. The options come from the
/// running server, or else from its start script (facts: launcher, role options).
///
/// If an option is repeated, its last value counts. Returns nullopt for a stopped server without
/// such options.
std::optional<Roles> rolesFromJavaOptions(const ImportedInstallation &home,
                                          const ProductProfile &profile)
{
    const bool isRunning = home.sentFiles != nullptr && home.sentFiles->isRunning;
    static const QHash<QString, Role> disabledRoleById{{u"without.receiver"_s, Role::Receiver},
                                                       {u"without.indexer"_s, Role::Indexer},
                                                       {u"without.analyzer"_s, Role::Analyzer}};
    Roles roles = kAllRoles;
    for (const EditRule &editRule : profile.settingRules) {
        if (!disabledRoleById.contains(editRule.op.id))
            continue;
        QStringList values{home.settingValue(editRule.op.id).text};
        if (isRunning)
            values = QStringList{QString()} +
                     home.sentFiles->javaOptions.filter(editRule.op.location + u'=');
        if (values.last().endsWith("true"_L1))
            roles &= ~(disabledRoleById.value(editRule.op.id) | Role::Dashboard);
    }
    if (roles == kAllRoles && !isRunning)
        return std::nullopt;
    return roles == Roles() ? Roles(Role::Dashboard) : roles;
}

} // namespace

Roles ImportedInstallation::plannedRoles() const
{
    return rolesAreKnown ? roles : kAllRoles;
}

QString toNodeId(const QString &name)
{
    static const QRegularExpression invalidIdCharactersRegex(u"[^A-Za-z0-9._-]+"_s);
    static const QRegularExpression leadingPunctuationRegex(u"\\A[._-]+"_s);
    return QString(name)
        .replace(invalidIdCharactersRegex, u"-"_s)
        .remove(leadingPunctuationRegex)
        .left(60);
}

void assignNodeIds(QList<ImportedInstallation> &homes)
{
    QList<QStringList> candidateNodeIdLists(6);
    for (const ImportedInstallation &home : homes) {
        const QString host = home.sentFiles == nullptr ? QString() : home.sentFiles->hostName;
        const auto folder = [&home](int pathSegmentFromEnd) {
            return home.path.section(u'/', -pathSegmentFromEnd, -pathSegmentFromEnd);
        };
        QStringList names{folder(1), host.section(u'.', 0, 0), folder(2), folder(3), folder(4)};
        names.append(u"node%1"_s.arg(candidateNodeIdLists.first().size() + 1));
        for (qsizetype i = 0; i < names.size(); ++i)
            candidateNodeIdLists[i].append(toNodeId(names[i]));
    }
    const QStringList ids = *std::ranges::find_if(candidateNodeIdLists, areUsableNodeIds);
    for (qsizetype i = 0; i < homes.size(); ++i)
        homes[i].id = ids[i];
}

Pattern assignRoles(QList<ImportedInstallation> &homes, const ProductProfile &profile)
{
    for (ImportedInstallation &home : homes)
        home.declaredRoles =
            home.declaredRoles ? home.declaredRoles : rolesFromJavaOptions(home, profile);
    if (profile.patterns.contains(Pattern::MinimumHa) && isMinimumHaPair(homes)) {
        for (ImportedInstallation &home : homes)
            home.roles = kAllRoles;
        return Pattern::MinimumHa;
    }
    const bool readsNames = areRolesInNames(homes);
    for (ImportedInstallation &home : homes) {
        const std::optional<Roles> knownRoles =
            home.declaredRoles || !readsNames ? home.declaredRoles : rolesFromNodeId(home.id);
        home.rolesAreKnown = knownRoles.has_value();
        home.roles = knownRoles.value_or(Roles());
    }
    guessRolesFromSettings(homes);
    // A server's Java options do not reveal whether it serves the dashboard. If no node has the
    // dashboard role, give it to the last node, unless that node's roles were only guessed.
    Roles rolesOfAllNodes;
    for (const ImportedInstallation &home : std::as_const(homes))
        rolesOfAllNodes |= home.roles;
    if (!rolesOfAllNodes.testFlag(Role::Dashboard) && !homes.isEmpty() &&
        homes.last().declaredRoles)
        homes.last().roles |= Role::Dashboard;
    const bool hasOneRolePerNode = std::ranges::all_of(homes, [](const ImportedInstallation &home) {
        return rolesAsList(home.roles).size() == 1;
    });
    return hasOneRolePerNode ? Pattern::FullyDistributed : Pattern::Custom;
}

} // namespace das
