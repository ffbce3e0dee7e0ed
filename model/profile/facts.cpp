#include "profile/facts.h"

#include "plan/planvalues.h"
#include "profile/startline.h"

#include <QFileInfo>

#include <algorithm>

namespace das {

namespace {

/// A start ends only when this many nodes that run such tasks are up: 2, the stock value, where
/// they start together, else 1 (facts: clustering, task servers). Receivers are the first step of
/// startOrder(); an analyzer that is a receiver starts in that step too, and must not wait for one
/// of the next.
int taskServerCount(const ClusterPlan &plan)
{
    const auto count = [&plan](Roles roles) {
        return std::ranges::count_if(
            plan.nodes, [roles](const NodePlan &node) { return node.roles.testFlags(roles); });
    };
    const bool startInPairs = count(Role::Receiver) >= 2 && count(Role::Analyzer) >= 2 &&
                              count(Role::Receiver | Role::Analyzer) != 1;
    return startInPairs ? 2 : 1;
}

/// Nodes that are not in the list of members become known through one that is (facts: clustering,
/// members).
bool isWellKnown(const ClusterPlan &plan, const NodePlan &node)
{
    const std::optional<Role> only = plan.cluster.wellKnownMembers;
    return !only || node.roles.testFlag(*only);
}

/// Whether a home lists all that it has to, and nobody whom the plan does not know.
bool listsMembers(const ClusterPlan &plan, const NodePlan &own, QHash<QString, qint64> listed)
{
    const auto isListed = [&](const NodePlan &node) {
        return listed.remove(node.endpoint()) || !isWellKnown(plan, node) || node.id == own.id;
    };
    return !listed.isEmpty() && std::ranges::all_of(plan.nodes, isListed) && listed.isEmpty();
}

/// Each setting is a text, "spark.masterCount", and a flag of that name, which holds unless it is
/// empty, 0 or false.
void addSettings(Facts &facts, QLatin1StringView name, const auto &part)
{
    for (const Setting &setting : settingsOf(part)) {
        const QVariant value = setting.accessor.read(&part);
        const QString key = name + u'.' + setting.key;
        facts.texts[key] = valueToText(value);
        const bool isNumber = value.typeId() == QMetaType::Bool || value.typeId() == QMetaType::Int;
        facts.flags[key] = isNumber ? value.toBool() : !facts.texts[key].isEmpty();
    }
}

/// What the home has already stays as it is.
void addHomeFacts(Facts &facts, const HomeNames &names, int taskServers)
{
    facts.texts[u"hbase.source"_s] = names.hbaseSource;
    facts.texts[u"hdfs.source"_s] = names.hdfsSource;
    facts.texts[u"tasks.serverCount"_s] = QString::number(taskServers);
    facts.flags.insert({
        {u"tasks.isTooHigh"_s, names.taskServerCount < 0 || names.taskServerCount > taskServers},
        {u"node.hasAddressOfStart"_s, names.hasAddressOfStart},
        {u"node.isPresenter"_s, names.isPresenter},
        {u"node.usesStorm"_s, names.usesStorm},
        {u"node.hasOffsetOption"_s, names.hasOffsetOption},
        {u"node.isInHa"_s, names.isInHa},
        {u"vault.isEncrypted"_s, names.isVaultEncrypted},
        {u"eventsWo.isOpen"_s, !names.settledStores.contains(u"EVENT_STORE_WO"_s)},
        {u"indexStaging.isOpen"_s, !names.settledStores.contains(u"INDEX_STAGING_STORE"_s)},
        {u"fileSystem.isOpen"_s, !names.settledStores.contains(u"analytics-file-system"_s)},
    });
    QList<Texts> &modes = facts.lists[u"eventProcessor.modesBeforeHa"_s];
    for (const QString &mode : names.modesBeforeHa)
        modes.append({{u"item.name"_s, mode}});
}

/// `where`: the key of the plan that names it.
Texts fileToCopy(const QString &path, const QString &where)
{
    return {{u"item.path"_s, path},
            {u"item.fileName"_s, QFileInfo(path).fileName()},
            {u"item.where"_s, where}};
}

/// The server makes bundles of plain libraries itself (facts: subversion, client libraries).
void addJars(Facts &facts, const ClusterPlan &plan)
{
    QList<Texts> &drivers = facts.lists[u"database.driverJars"_s];
    for (const DatabaseConnection &connection : plan.connections) {
        const Texts jar = fileToCopy(connection.driverJar, connectionKey("driverJar"_L1));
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
    facts.texts[u"svn.password"_s] = isInVault ? kInVault : secrets.value(kSvnPasswordName);
    facts.texts[u"vault.svnPassword"_s] = secrets.value(kSvnPasswordName);
    facts.flags[u"svn.hasPassword"_s] = secrets.contains(kSvnPasswordName);
    facts.flags[u"svn.isInVault"_s] = isInVault;
}

} // namespace

bool Facts::hold(const QString &when) const
{
    const QStringList words = when.split(u' ', Qt::SkipEmptyParts);
    return std::ranges::all_of(words, [this](const QString &word) {
        return word.startsWith(u'!') ? !flags.value(word.mid(1)) : flags.value(word);
    });
}

Facts flagFactsFor(const ProductProfile &profile, const ClusterPlan &plan, const NodePlan &node)
{
    const ProductTraits &traits = profile.traits;
    // Only they read spark-defaults.conf (facts: spark, settings).
    const bool runsSpark = node.roles.testFlag(Role::Analyzer);
    // Spark's executors of most versions read the analytics datasources without the vault; it hands
    // them that of the statistics with the password, but not in AM 2.0.0 (facts: vault, spark).
    const bool hasVault = plan.cluster.secureVault;
    const bool coversStores = hasVault && (traits.executorsReadVault || !runsSpark);
    return {
        .flags = {
            {u"product.hasFileSystem"_s, traits.analyticsFileSystem},
            {u"product.hasWriteOptimizedStore"_s, traits.writeOptimizedStore},
            {u"product.hasSingleMode"_s, !traits.singleMode.isEmpty()},
            {u"product.hasHaPersistence"_s, traits.haPersistence},
            {u"product.haPortsFollowOffset"_s, traits.haPortsFollowOffset},
            {u"node.isReceiver"_s, node.roles.testFlag(Role::Receiver)},
            {u"node.runsSpark"_s, runsSpark},
            {u"node.isHaWorker"_s, isHaWorker(plan, node)},
            // It has no -dashboardNode (facts: launcher, role options).
            {u"node.needsLauncherFlags"_s,
             node.roles == Roles(Role::Dashboard) && !traits.dashboardOption},
            {u"eventStore.isHBase"_s, plan.eventStore.kind == EventStoreKind::HBase},
            {u"eventStore.isDatabase"_s, plan.eventStore.kind == EventStoreKind::Database},
            {u"cluster.isStandalone"_s, isStandalone(plan)},
            {u"cluster.isMinimumHa"_s, plan.pattern == Pattern::MinimumHa},
            {u"cluster.isWka"_s, plan.cluster.membership == Membership::Wka},
            {u"sync.isSvn"_s, plan.deploymentSync.kind == SyncKind::Svn},
            {u"vault.isOn"_s, hasVault},
            {u"vault.coversStores"_s, coversStores},
            {u"vault.coversStatistics"_s, coversStores || (hasVault && traits.statisticsInVault)},
        }};
}

FactsOfNodes::FactsOfNodes(const ProductProfile &profile, const ClusterPlan &plan,
                           const Secrets &secrets, const HomeNames &names)
    : m_profile(profile),
      m_plan(plan),
      m_secrets(secrets),
      m_names(names)
{
    addSettings(m_shared, "eventStore"_L1, plan.eventStore);
    addSettings(m_shared, "deploymentSync"_L1, plan.deploymentSync);
    addSettings(m_shared, "cluster"_L1, plan.cluster);
    addSettings(m_shared, "spark"_L1, plan.spark);
    addSettings(m_shared, "eventProcessor"_L1, plan.eventProcessor);
    addHomeFacts(m_shared, names, taskServerCount(plan));
    addJars(m_shared, plan);
    addSyncFacts(m_shared, plan, secrets, names);
    const QString folder = profile.analyticsFolder(); // cipher-tool.properties names files below it
    m_shared.texts[u"vault.configuration"_s] =
        profile.configuration.mid(folder.isEmpty() ? 0 : folder.size() + 1);
    m_shared.texts[u"product.singleMode"_s] = profile.traits.singleMode;
    m_shared.texts[u"spark.effectiveMaster"_s] =
        plan.spark.master.isEmpty() ? names.sparkMaster : plan.spark.master;
    for (const NodePlan &node : plan.nodes)
        m_members.append({{u"item.ip"_s, node.ip}, {u"item.port"_s, QString::number(node.port)}});
}

Facts FactsOfNodes::of(const NodePlan &node) const
{
    Facts facts = m_shared;
    facts.flags.insert(flagFactsFor(m_profile, m_plan, node).flags);
    addSettings(facts, "node"_L1, node);
    addDatabaseFacts(facts, m_plan, node, m_secrets, m_names);
    facts.texts[u"node.httpsPort"_s] = QString::number(9443 + node.portOffset);
    facts.texts[u"sync.autoCommit"_s] =
        valueToText(facts.hold(u"sync.isSvn"_s) && m_plan.deploymentSync.autoCommitNode == node.id);
    facts.flags[u"cluster.listsMembers"_s] = listsMembers(m_plan, node, m_names.members);
    QList<Texts> &flags = facts.lists[u"launcher.flags"_s];
    for (const QString &flag : startFlags(m_profile, node.roles))
        flags.append({{u"item.name"_s, flag}});
    // A pair names both; others leave themselves out.
    QList<Texts> &members = facts.lists[u"cluster.members"_s];
    for (qsizetype i = 0; i < m_members.size(); ++i) {
        if (isWellKnown(m_plan, m_plan.nodes[i]) &&
            (m_plan.pattern == Pattern::MinimumHa || m_plan.nodes[i].id != node.id))
            members.append(m_members[i]);
    }
    return facts;
}

Facts factsFor(const ProductProfile &profile, const ClusterPlan &plan, const NodePlan &node)
{
    return FactsOfNodes(profile, plan, {}, stockNames(profile)).of(node);
}

const Facts &everyFact()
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
        return FactsOfNodes({}, plan, {}, names).of(node);
    }();
    return facts;
}

} // namespace das
