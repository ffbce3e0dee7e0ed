#include "profile/facts.h"

#include "plan/hostnames.h"
#include "plan/planvalues.h"
#include "profile/purging.h"
#include "profile/startline.h"

#include <QFileInfo>

#include <algorithm>

namespace das {

namespace {

/// Returns the taskServerCount setting, which is the number of nodes that a starting server waits
/// for before it schedules tasks (facts: clustering, task servers).
///
/// The result is 2 if the plan has at least two receivers and two analyzers, and 1 otherwise. It is
/// also 1 if exactly one node is both a receiver and an analyzer. That node starts with the
/// receivers, so it cannot wait for a second analyzer.
int taskServerCount(const ClusterPlan &plan)
{
    const auto countNodesWith = [&plan](Roles roles) {
        return std::ranges::count_if(
            plan.nodes, [roles](const NodePlan &node) { return node.roles.testFlags(roles); });
    };
    const bool canWaitForSecondNode = countNodesWith(Role::Receiver) >= 2 &&
                                      countNodesWith(Role::Analyzer) >= 2 &&
                                      countNodesWith(Role::Receiver | Role::Analyzer) != 1;
    return canWaitForSecondNode ? 2 : 1;
}

/// Returns true if `node` belongs in the list of well-known members. Other nodes join the cluster
/// through a well-known member (facts: clustering, members).
bool isWellKnownMember(const ClusterPlan &plan, const NodePlan &node)
{
    const std::optional<Role> roleOfWellKnownMembers = plan.cluster.wellKnownMembers;
    return !roleOfWellKnownMembers || node.roles.testFlag(*roleOfWellKnownMembers);
}

/// Returns true if the member list in the axis2.xml of `listOwner` needs no update. The list must
/// not be empty, must name every other well-known member, and must name no node outside the plan.
bool isMemberListComplete(const ClusterPlan &plan, const NodePlan &listOwner,
                          QHash<QString, qint64> lineByListedEndpoint)
{
    const auto isListedOrOptionalMember = [&](const NodePlan &node) {
        return lineByListedEndpoint.remove(node.endpoint()) || !isWellKnownMember(plan, node) ||
               node.id == listOwner.id;
    };
    return !lineByListedEndpoint.isEmpty() &&
           std::ranges::all_of(plan.nodes, isListedOrOptionalMember) &&
           lineByListedEndpoint.isEmpty();
}

/// Adds a template variable, such as "spark.masterCount", for each setting in `planSection`. Also
/// adds a flag with the same name, which is true unless the value is empty, 0 or false.
void addPlanSettingVariables(Facts &facts, QLatin1StringView prefix, const auto &planSection)
{
    for (const Setting &setting : settingsOf(planSection)) {
        const QVariant value = setting.accessor.read(&planSection);
        const QString key = prefix + u'.' + setting.key;
        facts.texts[key] = valueToText(value);
        const bool isBoolOrInt =
            value.typeId() == QMetaType::Bool || value.typeId() == QMetaType::Int;
        facts.flags[key] = isBoolOrInt ? value.toBool() : !facts.texts[key].isEmpty();
    }
}

/// Adds the template variables that describe the existing configuration of an installation folder,
/// so that a profile can preserve that configuration.
void addInstallationVariables(Facts &facts, const HomeNames &installedSettings,
                              int plannedTaskServerCount)
{
    facts.texts[u"hbase.source"_s] = installedSettings.hbaseDatasourceName;
    facts.texts[u"hdfs.source"_s] = installedSettings.hdfsDatasourceName;
    facts.texts[u"tasks.serverCount"_s] = QString::number(plannedTaskServerCount);
    facts.flags.insert({
        {u"tasks.isTooHigh"_s, installedSettings.taskServerCount < 0 ||
                                   installedSettings.taskServerCount > plannedTaskServerCount},
        {u"node.hasAddressOfStart"_s, installedSettings.hasPlaceholderMemberHost},
        {u"node.isPresenter"_s, installedSettings.isPresenter},
        {u"node.usesStorm"_s, installedSettings.usesStorm},
        {u"node.hasOffsetOption"_s, installedSettings.hasPortOffsetOption},
        {u"node.isInHa"_s, installedSettings.isHighAvailabilityWorker},
        {u"vault.isEncrypted"_s, installedSettings.hasCipherToolRun},
        {u"eventsWo.isOpen"_s,
         !installedSettings.separatelyConfiguredRecordStores.contains(u"EVENT_STORE_WO"_s)},
        {u"indexStaging.isOpen"_s,
         !installedSettings.separatelyConfiguredRecordStores.contains(u"INDEX_STAGING_STORE"_s)},
        {u"fileSystem.isOpen"_s,
         !installedSettings.separatelyConfiguredRecordStores.contains(u"analytics-file-system"_s)},
    });
    QList<TextMap> &modesToDisable = facts.lists[u"eventProcessor.modesBeforeHa"_s];
    for (const QString &mode : installedSettings.enabledModesAboveHa)
        modesToDisable.append({{u"item.name"_s, mode}});
}

/// Returns the template variables that describe a file to copy to the nodes: its path, its name and
/// the key of the plan setting that lists it, such as "deploymentSync/clientJars".
TextMap loopVariablesForFile(const QString &path, const QString &planKey)
{
    return {{u"item.path"_s, path},
            {u"item.fileName"_s, QFileInfo(path).fileName()},
            {u"item.where"_s, planKey}};
}

/// Adds the template variables that list the JDBC drivers and Subversion client libraries to copy.
/// OSGi bundles and plain jars get separate lists, because they are installed in different folders
/// (facts: subversion, client libraries).
void addJarListVariables(Facts &facts, const ClusterPlan &plan)
{
    QList<TextMap> &driverJarItems = facts.lists[u"database.driverJars"_s];
    for (const DatabaseConnection &connection : plan.connections) {
        const TextMap jar =
            loopVariablesForFile(connection.driverJar, connectionPlanKey("driverJar"_L1));
        if (!connection.driverJar.isEmpty() && !driverJarItems.contains(jar))
            driverJarItems.append(jar);
    }
    facts.lists[u"svn.bundles"_s] = facts.lists[u"svn.libraries"_s] = {};
    const DeploymentSyncPlan &deploymentSync = plan.deploymentSync;
    for (const QString &path :
         deploymentSync.kind == SyncKind::Svn ? deploymentSync.clientJars : QStringList())
        facts.lists[isSvnKitBundle(path) ? u"svn.bundles"_s : u"svn.libraries"_s].append(
            loopVariablesForFile(path, u"deploymentSync/clientJars"_s));
}

void addDeploymentSyncVariables(Facts &facts, const ClusterPlan &plan, const Secrets &secrets,
                                const HomeNames &installedSettings)
{
    const bool isSvnPasswordInVault =
        plan.cluster.secureVault &&
        (!installedSettings.hasCipherToolRun || installedSettings.hasSvnVaultAlias);
    facts.texts[u"sync.enabled"_s] = valueToText(plan.deploymentSync.kind == SyncKind::Svn);
    facts.texts[u"svn.password"_s] =
        isSvnPasswordInVault ? kVaultPasswordPlaceholder : secrets.value(kSvnPasswordName);
    facts.texts[u"vault.svnPassword"_s] = secrets.value(kSvnPasswordName);
    facts.flags[u"svn.hasPassword"_s] = secrets.contains(kSvnPasswordName);
    facts.flags[u"svn.isInVault"_s] = isSvnPasswordInVault;
}

/// Adds the variables for the cluster's keystore. NodeChangeCalculator sets "keystore.isPlanned",
/// "keystore.location" and "keystore.alias" once it has read the file.
void addKeystoreVariables(Facts &facts, const Secrets &secrets)
{
    facts.flags[u"keystore.isPlanned"_s] = false;
    facts.texts[u"keystore.location"_s] = facts.texts[u"keystore.alias"_s] = QString();
    facts.flags[u"keystore.hasPassword"_s] = secrets.contains(kKeystorePasswordName);
    facts.texts[u"keystore.password"_s] = secrets.value(kKeystorePasswordName);
}

void addAdministratorVariables(Facts &facts, const ClusterPlan &plan, const Secrets &secrets,
                               const AdministratorInfo &administrator)
{
    facts.texts[u"admin.password"_s] = secrets.value(kAdminPasswordName);
    facts.flags[u"admin.setsPassword"_s] =
        secrets.contains(kAdminPasswordName) &&
        (plan.security.ownAdminPassword || !administrator.belongsToExistingCluster);
    facts.flags[u"admin.isInVault"_s] = administrator.isInVault;
    facts.flags[u"admin.isUsedByDataApi"_s] = administrator.isUsedByDataApi;
}

/// Returns true if somebody has already configured the node for the plan's load balancer, as in an
/// imported cluster. That balancer may use another port than ours, so the node keeps its settings.
bool isConfiguredForBalancer(const ClusterPlan &plan, const NodePlan &node,
                             const HomeNames &installedSettings)
{
    const auto hasPublicName = [&plan](const NodePlan &candidate) {
        return candidate.hostName == plan.cluster.publicName;
    };
    return installedSettings.hostName == node.hostName &&
           (node.roles.testFlag(Role::Dashboard) ? hasPublicName(node)
                                                 : std::ranges::any_of(plan.nodes, hasPublicName));
}

/// Adds the template variables that put the dashboard nodes behind a load balancer. Its name
/// replaces their own host names (facts: clients, public name).
void addLoadBalancerVariables(Facts &facts, const ClusterPlan &plan, const NodePlan &node,
                              const HomeNames &installedSettings)
{
    const QString &name = plan.cluster.publicName;
    const bool isPlanned =
        !name.isEmpty() && !isConfiguredForBalancer(plan, node, installedSettings);
    const bool servesDashboards = node.roles.testFlag(Role::Dashboard);
    facts.texts[u"balancer.name"_s] = name;
    facts.texts[u"balancer.port"_s] = QString::number(kPublicHttpsPort);
    facts.flags[u"balancer.configuresNode"_s] = isPlanned && servesDashboards;
    // The synchronizer shares the portal's folder between all nodes, so their copies must be equal.
    facts.flags[u"balancer.configuresPortal"_s] =
        isPlanned && (servesDashboards || plan.deploymentSync.kind == SyncKind::Svn);
    if (!isPlanned || !servesDashboards)
        return;
    for (const QString &key : {u"node.hostName"_s, u"node.managementHostName"_s}) {
        facts.texts[key] = name;
        facts.flags[key] = true;
    }
}

} // namespace

bool Facts::satisfies(const QString &condition) const
{
    const QStringList terms = condition.split(u' ', Qt::SkipEmptyParts);
    return std::ranges::all_of(terms, [this](const QString &term) {
        return term.startsWith(u'!') ? !flags.value(term.mid(1)) : flags.value(term);
    });
}

Facts conditionFlagsFor(const ProductProfile &profile, const ClusterPlan &plan,
                        const NodePlan &node)
{
    const ProductTraits &traits = profile.traits;
    // Only analyzers read spark-defaults.conf (facts: spark, settings).
    const bool runsSpark = node.roles.testFlag(Role::Analyzer);
    // Unless the product's Spark can read Secure Vault, nodes that run Spark must keep the
    // passwords of the analytics databases in plain text (facts: vault, spark).
    const bool hasVault = plan.cluster.secureVault;
    const bool vaultHoldsAnalyticsPasswords =
        hasVault && (traits.sparkExecutorsCanReadVault || !runsSpark);
    return {.flags = {
                {u"product.hasFileSystem"_s, traits.hasAnalyticsFileSystem},
                {u"product.hasWriteOptimizedStore"_s, traits.hasWriteOptimizedStore},
                {u"product.hasSingleMode"_s, !traits.singleNodeModeName.isEmpty()},
                {u"product.hasHaPersistence"_s, traits.supportsHaPersistence},
                {u"product.haPortsFollowOffset"_s, traits.portOffsetShiftsHaPorts},
                {u"node.isReceiver"_s, node.roles.testFlag(Role::Receiver)},
                {u"node.runsSpark"_s, runsSpark},
                {u"node.isHaWorker"_s, isHaWorker(plan, node)},
                // If the start script lacks the option -dashboardNode, a dashboard-only node needs
                // -D flags that disable the other roles (facts: launcher, role options).
                {u"node.needsLauncherFlags"_s,
                 node.roles == Roles(Role::Dashboard) && !traits.hasDashboardNodeOption},
                {u"eventStore.isHBase"_s, plan.eventStore.kind == EventStoreKind::HBase},
                {u"eventStore.isDatabase"_s, plan.eventStore.kind == EventStoreKind::Database},
                {u"cluster.isStandalone"_s, isStandalone(plan)},
                {u"cluster.isMinimumHa"_s, plan.pattern == Pattern::MinimumHa},
                {u"cluster.isWka"_s, plan.cluster.membership == Membership::WellKnownAddresses},
                {u"sync.isSvn"_s, plan.deploymentSync.kind == SyncKind::Svn},
                {u"vault.isOn"_s, hasVault},
                {u"vault.coversStores"_s, vaultHoldsAnalyticsPasswords},
                {u"vault.coversStatistics"_s,
                 vaultHoldsAnalyticsPasswords || (hasVault && traits.canEncryptStatisticsPassword)},
            }};
}

NodeFactsBuilder::NodeFactsBuilder(const ProductProfile &profile, const ClusterPlan &plan,
                                   const Secrets &secrets, const HomeNames &installedSettings)
    : m_profile(profile),
      m_plan(plan),
      m_secrets(secrets),
      m_installedSettings(installedSettings)
{
    addPlanSettingVariables(m_clusterWideFacts, "eventStore"_L1, plan.eventStore);
    addPlanSettingVariables(m_clusterWideFacts, "deploymentSync"_L1, plan.deploymentSync);
    addPlanSettingVariables(m_clusterWideFacts, "cluster"_L1, plan.cluster);
    addPlanSettingVariables(m_clusterWideFacts, "spark"_L1, plan.spark);
    addPlanSettingVariables(m_clusterWideFacts, "eventProcessor"_L1, plan.eventProcessor);
    addPlanSettingVariables(m_clusterWideFacts, "security"_L1, plan.security);
    addInstallationVariables(m_clusterWideFacts, installedSettings, taskServerCount(plan));
    addJarListVariables(m_clusterWideFacts, plan);
    addKeystoreVariables(m_clusterWideFacts, secrets);
    addDeploymentSyncVariables(m_clusterWideFacts, plan, secrets, installedSettings);
    addAdministratorVariables(m_clusterWideFacts, plan, secrets, installedSettings.administrator);
    // cipher-tool.properties needs the configuration folder without the prefix "wso2/analytics/"
    // that it has in Enterprise Integrator.
    const QString folder = profile.analyticsFolder();
    m_clusterWideFacts.texts[u"vault.configuration"_s] =
        profile.configuration.mid(folder.isEmpty() ? 0 : folder.size() + 1);
    m_clusterWideFacts.texts[u"purging.days"_s] = QString::number(plan.eventStore.keepDays);
    m_clusterWideFacts.flags[u"purging.hasOwnTables"_s] =
        isOwnTableList(installedSettings.purgedTables);
    m_clusterWideFacts.texts[u"product.singleMode"_s] = profile.traits.singleNodeModeName;
    m_clusterWideFacts.texts[u"spark.effectiveMaster"_s] =
        plan.spark.master.isEmpty() ? installedSettings.embeddedSparkMasterValue
                                    : plan.spark.master;
    for (const NodePlan &node : plan.nodes)
        m_memberAddresses.append(
            {{u"item.ip"_s, node.ip}, {u"item.port"_s, QString::number(node.port)}});
}

Facts NodeFactsBuilder::forNode(const NodePlan &node) const
{
    Facts facts = m_clusterWideFacts;
    facts.flags.insert(conditionFlagsFor(m_profile, m_plan, node).flags);
    addPlanSettingVariables(facts, "node"_L1, node);
    addLoadBalancerVariables(facts, m_plan, node, m_installedSettings);
    addDatabaseVariables(facts, m_plan, node, m_secrets, m_installedSettings);
    facts.texts[u"node.httpsPort"_s] = QString::number(9443 + node.portOffset);
    facts.texts[u"sync.autoCommit"_s] = valueToText(
        facts.satisfies(u"sync.isSvn"_s) && m_plan.deploymentSync.autoCommitNode == node.id);
    facts.flags[u"cluster.listsMembers"_s] =
        isMemberListComplete(m_plan, node, m_installedSettings.members);
    QList<TextMap> &flags = facts.lists[u"launcher.flags"_s];
    for (const QString &flag : startFlags(m_profile, node.roles))
        flags.append({{u"item.name"_s, flag}});
    // List the well-known cluster members. A node does not list itself, except in WSO2's "minimum
    // high availability" deployment pattern.
    QList<TextMap> &members = facts.lists[u"cluster.members"_s];
    for (qsizetype i = 0; i < m_memberAddresses.size(); ++i) {
        if (isWellKnownMember(m_plan, m_plan.nodes[i]) &&
            (m_plan.pattern == Pattern::MinimumHa || m_plan.nodes[i].id != node.id))
            members.append(m_memberAddresses[i]);
    }
    return facts;
}

Facts factsFor(const ProductProfile &profile, const ClusterPlan &plan, const NodePlan &node)
{
    return NodeFactsBuilder(profile, plan, {}, defaultHomeNames(profile)).forNode(node);
}

const Facts &exampleTemplateVariables()
{
    static const Facts facts = [] {
        ClusterPlan plan;
        plan.connection().driverJar = u"driver.jar"_s;
        plan.deploymentSync.kind = SyncKind::Svn;
        plan.deploymentSync.clientJars = QStringList{u"svnkit-all.jar"_s, u"other.jar"_s};
        plan.nodes.emplaceBack().id = u"other"_s;
        HomeNames installedSettings;
        installedSettings.enabledModesAboveHa = QStringList{u"Single"_s};
        NodePlan node;
        node.roles = Role::Dashboard | Role::Indexer;
        return NodeFactsBuilder({}, plan, {}, installedSettings).forNode(node);
    }();
    return facts;
}

} // namespace das
