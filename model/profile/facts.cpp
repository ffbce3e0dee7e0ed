#include "profile/facts.h"

#include "plan/planvalues.h"
#include "profile/startline.h"

#include <QFileInfo>

#include <algorithm>

namespace das {

namespace {

/// Returns the taskServerCount for tasks-config.xml. A server finishes starting only when this many
/// nodes offer each kind of task (facts: clustering, task servers).
///
/// Returns the default of 2 if at least two receivers start together and at least two analyzers
/// start together, and 1 otherwise. For example, a single node with both roles starts before the
/// other analyzers, so it must not wait for them.
int taskServerCount(const ClusterPlan &plan)
{
    const auto countNodesWith = [&plan](Roles roles) {
        return std::ranges::count_if(
            plan.nodes, [roles](const NodePlan &node) { return node.roles.testFlags(roles); });
    };
    const bool startsInPairs = countNodesWith(Role::Receiver) >= 2 &&
                               countNodesWith(Role::Analyzer) >= 2 &&
                               countNodesWith(Role::Receiver | Role::Analyzer) != 1;
    return startsInPairs ? 2 : 1;
}

/// Returns true if `node` belongs in the list of well-known members. Other nodes join the cluster
/// through a well-known member (facts: clustering, members).
bool isWellKnown(const ClusterPlan &plan, const NodePlan &node)
{
    const std::optional<Role> wellKnownRole = plan.cluster.wellKnownMembers;
    return !wellKnownRole || node.roles.testFlag(*wellKnownRole);
}

/// Returns true if `listedMembers`, the existing member list of `currentNode`, is not empty,
/// contains every other well-known member, and contains no address outside the plan.
bool isMemberListComplete(const ClusterPlan &plan, const NodePlan &currentNode,
                          QHash<QString, qint64> listedMembers)
{
    const auto isAccountedFor = [&](const NodePlan &node) {
        return listedMembers.remove(node.endpoint()) || !isWellKnown(plan, node) ||
               node.id == currentNode.id;
    };
    return !listedMembers.isEmpty() && std::ranges::all_of(plan.nodes, isAccountedFor) &&
           listedMembers.isEmpty();
}

/// Adds a template variable, such as "spark.masterCount", for each setting in one section of the
/// plan. Also adds a flag of the same name, which is false if the value is empty, 0 or false.
void addSettings(Facts &facts, QLatin1StringView prefix, const auto &planSection)
{
    for (const Setting &setting : settingsOf(planSection)) {
        const QVariant value = setting.accessor.read(&planSection);
        const QString key = prefix + u'.' + setting.key;
        facts.texts[key] = valueToText(value);
        const bool isNumber = value.typeId() == QMetaType::Bool || value.typeId() == QMetaType::Int;
        facts.flags[key] = isNumber ? value.toBool() : !facts.texts[key].isEmpty();
    }
}

/// Adds the template variables that describe the existing configuration of an installation folder,
/// so that a profile can preserve that configuration.
void addHomeFacts(Facts &facts, const HomeNames &names, int taskServers)
{
    facts.texts[u"hbase.source"_s] = names.hbaseSource;
    facts.texts[u"hdfs.source"_s] = names.hdfsSource;
    facts.texts[u"tasks.serverCount"_s] = QString::number(taskServers);
    facts.flags.insert({
        {u"tasks.isTooHigh"_s, names.taskServerCount < 0 || names.taskServerCount > taskServers},
        {u"node.hasAddressOfStart"_s, names.setsAddressAtStartup},
        {u"node.isPresenter"_s, names.isPresenter},
        {u"node.usesStorm"_s, names.usesStorm},
        {u"node.hasOffsetOption"_s, names.hasOffsetOption},
        {u"node.isInHa"_s, names.isInHa},
        {u"vault.isEncrypted"_s, names.isVaultEncrypted},
        {u"eventsWo.isOpen"_s, !names.preservedStores.contains(u"EVENT_STORE_WO"_s)},
        {u"indexStaging.isOpen"_s, !names.preservedStores.contains(u"INDEX_STAGING_STORE"_s)},
        {u"fileSystem.isOpen"_s, !names.preservedStores.contains(u"analytics-file-system"_s)},
    });
    QList<TextMap> &modes = facts.lists[u"eventProcessor.modesBeforeHa"_s];
    for (const QString &mode : names.modesBeforeHa)
        modes.append({{u"item.name"_s, mode}});
}

/// Returns the template variables for one file that is copied to the nodes. `planKey` identifies
/// the plan setting that names the file, such as "deploymentSync/clientJars".
TextMap fileToCopy(const QString &path, const QString &planKey)
{
    return {{u"item.path"_s, path},
            {u"item.fileName"_s, QFileInfo(path).fileName()},
            {u"item.where"_s, planKey}};
}

/// Adds the lists of JDBC drivers and SVN client libraries to copy. Plain jars are listed
/// separately, because the server converts them to OSGi bundles itself
/// (facts: subversion, client libraries).
void addJars(Facts &facts, const ClusterPlan &plan)
{
    QList<TextMap> &drivers = facts.lists[u"database.driverJars"_s];
    for (const DatabaseConnection &connection : plan.connections) {
        const TextMap jar = fileToCopy(connection.driverJar, connectionPlanKey("driverJar"_L1));
        if (!connection.driverJar.isEmpty() && !drivers.contains(jar))
            drivers.append(jar);
    }
    facts.lists[u"svn.bundles"_s] = facts.lists[u"svn.libraries"_s] = {};
    const DeploymentSyncPlan &sync = plan.deploymentSync;
    for (const QString &path : sync.kind == SyncKind::Svn ? sync.clientJars : QStringList())
        facts.lists[isSvnKitBundle(path) ? u"svn.bundles"_s : u"svn.libraries"_s].append(
            fileToCopy(path, u"deploymentSync/clientJars"_s));
}

void addSyncFacts(Facts &facts, const ClusterPlan &plan, const Secrets &secrets,
                  const HomeNames &names)
{
    const bool isInVault =
        plan.cluster.secureVault && (!names.isVaultEncrypted || names.hasSvnAlias);
    facts.texts[u"sync.enabled"_s] = valueToText(plan.deploymentSync.kind == SyncKind::Svn);
    facts.texts[u"svn.password"_s] =
        isInVault ? kVaultPasswordPlaceholder : secrets.value(kSvnPasswordName);
    facts.texts[u"vault.svnPassword"_s] = secrets.value(kSvnPasswordName);
    facts.flags[u"svn.hasPassword"_s] = secrets.contains(kSvnPasswordName);
    facts.flags[u"svn.isInVault"_s] = isInVault;
}

} // namespace

bool Facts::satisfies(const QString &condition) const
{
    const QStringList terms = condition.split(u' ', Qt::SkipEmptyParts);
    return std::ranges::all_of(terms, [this](const QString &term) {
        return term.startsWith(u'!') ? !flags.value(term.mid(1)) : flags.value(term);
    });
}

Facts flagFactsFor(const ProductProfile &profile, const ClusterPlan &plan, const NodePlan &node)
{
    const ProductTraits &traits = profile.traits;
    // Only analyzers read spark-defaults.conf (facts: spark, settings).
    const bool runsSpark = node.roles.testFlag(Role::Analyzer);
    // In most versions, Spark's executors cannot use Secure Vault, so the passwords of the
    // analytics datasources must stay in plain text. The statistics password can be in the vault,
    // because they receive it decrypted, except in API Manager Analytics 2.0.0
    // (facts: vault, spark).
    const bool hasVault = plan.cluster.secureVault;
    const bool vaultCoversStores = hasVault && (traits.executorsReadVault || !runsSpark);
    return {.flags = {
                {u"product.hasFileSystem"_s, traits.hasAnalyticsFileSystem},
                {u"product.hasWriteOptimizedStore"_s, traits.hasWriteOptimizedStore},
                {u"product.hasSingleMode"_s, !traits.singleNodeModeName.isEmpty()},
                {u"product.hasHaPersistence"_s, traits.supportsHaPersistence},
                {u"product.haPortsFollowOffset"_s, traits.haPortsFollowOffset},
                {u"node.isReceiver"_s, node.roles.testFlag(Role::Receiver)},
                {u"node.runsSpark"_s, runsSpark},
                {u"node.isHaWorker"_s, isHaWorker(plan, node)},
                // Some versions lack the launcher option -dashboardNode
                // (facts: launcher, role options).
                {u"node.needsLauncherFlags"_s,
                 node.roles == Roles(Role::Dashboard) && !traits.hasDashboardOption},
                {u"eventStore.isHBase"_s, plan.eventStore.kind == EventStoreKind::HBase},
                {u"eventStore.isDatabase"_s, plan.eventStore.kind == EventStoreKind::Database},
                {u"cluster.isStandalone"_s, isStandalone(plan)},
                {u"cluster.isMinimumHa"_s, plan.pattern == Pattern::MinimumHa},
                {u"cluster.isWka"_s, plan.cluster.membership == Membership::Wka},
                {u"sync.isSvn"_s, plan.deploymentSync.kind == SyncKind::Svn},
                {u"vault.isOn"_s, hasVault},
                {u"vault.coversStores"_s, vaultCoversStores},
                {u"vault.coversStatistics"_s,
                 vaultCoversStores || (hasVault && traits.statisticsInVault)},
            }};
}

NodeFactsBuilder::NodeFactsBuilder(const ProductProfile &profile, const ClusterPlan &plan,
                                   const Secrets &secrets, const HomeNames &names)
    : m_profile(profile),
      m_plan(plan),
      m_secrets(secrets),
      m_names(names)
{
    addSettings(m_sharedFacts, "eventStore"_L1, plan.eventStore);
    addSettings(m_sharedFacts, "deploymentSync"_L1, plan.deploymentSync);
    addSettings(m_sharedFacts, "cluster"_L1, plan.cluster);
    addSettings(m_sharedFacts, "spark"_L1, plan.spark);
    addSettings(m_sharedFacts, "eventProcessor"_L1, plan.eventProcessor);
    addHomeFacts(m_sharedFacts, names, taskServerCount(plan));
    addJars(m_sharedFacts, plan);
    addSyncFacts(m_sharedFacts, plan, secrets, names);
    // Paths in cipher-tool.properties are relative to the folder of the analytics server.
    const QString folder = profile.analyticsFolder();
    m_sharedFacts.texts[u"vault.configuration"_s] =
        profile.configuration.mid(folder.isEmpty() ? 0 : folder.size() + 1);
    m_sharedFacts.texts[u"product.singleMode"_s] = profile.traits.singleNodeModeName;
    m_sharedFacts.texts[u"spark.effectiveMaster"_s] =
        plan.spark.master.isEmpty() ? names.sparkMaster : plan.spark.master;
    for (const NodePlan &node : plan.nodes)
        m_members.append({{u"item.ip"_s, node.ip}, {u"item.port"_s, QString::number(node.port)}});
}

Facts NodeFactsBuilder::forNode(const NodePlan &node) const
{
    Facts facts = m_sharedFacts;
    facts.flags.insert(flagFactsFor(m_profile, m_plan, node).flags);
    addSettings(facts, "node"_L1, node);
    addDatabaseFacts(facts, m_plan, node, m_secrets, m_names);
    facts.texts[u"node.httpsPort"_s] = QString::number(9443 + node.portOffset);
    facts.texts[u"sync.autoCommit"_s] = valueToText(
        facts.satisfies(u"sync.isSvn"_s) && m_plan.deploymentSync.autoCommitNode == node.id);
    facts.flags[u"cluster.listsMembers"_s] = isMemberListComplete(m_plan, node, m_names.members);
    QList<TextMap> &flags = facts.lists[u"launcher.flags"_s];
    for (const QString &flag : startFlags(m_profile, node.roles))
        flags.append({{u"item.name"_s, flag}});
    // A node's list of cluster members includes the node itself only in the minimum
    // high-availability deployment pattern.
    QList<TextMap> &members = facts.lists[u"cluster.members"_s];
    for (qsizetype i = 0; i < m_members.size(); ++i) {
        if (isWellKnown(m_plan, m_plan.nodes[i]) &&
            (m_plan.pattern == Pattern::MinimumHa || m_plan.nodes[i].id != node.id))
            members.append(m_members[i]);
    }
    return facts;
}

Facts factsFor(const ProductProfile &profile, const ClusterPlan &plan, const NodePlan &node)
{
    return NodeFactsBuilder(profile, plan, {}, stockNames(profile)).forNode(node);
}

const Facts &factsWithAllNames()
{
    static const Facts facts = [] {
        ClusterPlan plan;
        plan.connection().driverJar = u"driver.jar"_s;
        plan.deploymentSync.kind = SyncKind::Svn;
        plan.deploymentSync.clientJars = QStringList{u"svnkit-all.jar"_s, u"other.jar"_s};
        plan.nodes.emplaceBack().id = u"other"_s;
        HomeNames names;
        names.modesBeforeHa = QStringList{u"Single"_s};
        NodePlan node;
        node.roles = Role::Dashboard | Role::Indexer;
        return NodeFactsBuilder({}, plan, {}, names).forNode(node);
    }();
    return facts;
}

} // namespace das
