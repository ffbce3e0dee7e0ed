#include "base/profile/templatevariables.h"

#include "base/plan/hostnames.h"
#include "base/plan/planvalues.h"
#include "base/plan/sparklinks.h"
#include "base/plan/storedplan.h"
#include "base/profile/ports.h"
#include "base/profile/purging.h"
#include "base/profile/startline.h"

#include <QFileInfo>
#include <QMessageAuthenticationCode>
#include <QRegularExpression>

#include <algorithm>

namespace das {

namespace {

/// Returns the taskServerCount setting, which is the number of nodes that a starting server waits
/// for before it schedules tasks (facts: clustering, task servers).
///
/// The result is 2 if the plan has at least two receivers and two analyzers, and 1 otherwise. There
/// is one exception: if exactly one node is both receiver and analyzer, the result is 1. That node
/// starts before the other analyzers, so it must not wait for them.
int taskServerCount(const ClusterPlan &plan)
{
    const auto countNodesWith = [&plan](Roles roles) {
        return std::ranges::count_if(
            plan.nodes, [roles](const NodePlan &node) { return node.roles.testFlags(roles); });
    };
    const bool shouldWaitForSecondTaskServer = countNodesWith(Role::Receiver) >= 2 &&
                                               countNodesWith(Role::Analyzer) >= 2 &&
                                               countNodesWith(Role::Receiver | Role::Analyzer) != 1;
    return shouldWaitForSecondTaskServer ? 2 : 1;
}

/// Returns true if the node's next start must finish although no other node offers all of its kinds
/// of task (facts: clustering, task servers). There are two such cases:
/// - The node begins to commit to Subversion. The other nodes start only after its first commit.
/// - Purging is turned on, which is a kind of task that the running nodes do not offer yet.
bool mustFinishStartAlone(const ClusterPlan &plan, const NodePlan &node,
                          const InstalledSettings &installedSettings)
{
    return (firstCommitterId(plan) == node.id && !installedSettings.commitsToSubversion) ||
           (plan.eventStore.eventRetentionDays > 0 && !installedSettings.isEventPurgingEnabled);
}

/// Returns true if the member list in the axis2.xml of `listOwner` needs no update. The list must
/// not be empty, must name every other well-known member, and must name no node outside the plan.
bool isMemberListComplete(const ClusterPlan &plan, const NodePlan &listOwner,
                          QHash<QString, qint64> lineByListedEndpoint)
{
    const auto hasRequiredMemberEntry = [&](const NodePlan &node) {
        return lineByListedEndpoint.remove(node.endpoint()) || !isWellKnownMember(plan, node) ||
               node.id == listOwner.id;
    };
    return !lineByListedEndpoint.isEmpty() &&
           std::ranges::all_of(plan.nodes, hasRequiredMemberEntry) &&
           lineByListedEndpoint.isEmpty();
}

/// Adds a template variable, such as "spark.masterCount", for each setting in `planSection`. Also
/// adds a flag with the same name, which is true unless the value is empty, 0 or false.
void addPlanSettingVariables(TemplateVariables &variables, QLatin1StringView prefix,
                             const auto &planSection)
{
    for (const Setting &setting : settingDescriptions(planSection)) {
        const QVariant value = setting.accessor.read(&planSection);
        const QString key = prefix + u'.' + setting.key;
        variables.texts[key] = valueToText(value);
        const bool isBoolOrInt =
            value.typeId() == QMetaType::Bool || value.typeId() == QMetaType::Int;
        variables.flags[key] = isBoolOrInt ? value.toBool() : !variables.texts[key].isEmpty();
    }
}

/// Adds the template variables that describe the existing configuration of an installation folder,
/// so that a profile can preserve that configuration.
void addInstallationVariables(TemplateVariables &variables,
                              const InstalledSettings &installedSettings)
{
    variables.texts[u"hbase.source"_s] = installedSettings.hbaseDatasourceName;
    variables.texts[u"hdfs.source"_s] = installedSettings.hdfsDatasourceName;
    variables.texts[u"hdfs.urlProperty"_s] = installedSettings.hdfsUrlProperty;
    variables.flags.insert({
        {u"node.hasAddressOfStart"_s, installedSettings.isLocalMemberHostPlaceholder},
        {u"node.isPresenter"_s, installedSettings.isPresenter},
        {u"node.usesStorm"_s, installedSettings.usesStorm},
        {u"node.hasOffsetOption"_s, installedSettings.launcherSetsPortOffset},
        {u"node.servesOwnBpmnDashboards"_s, installedSettings.servesOwnBpmnDashboards},
        {u"node.isInHa"_s, installedSettings.isHighAvailabilityWorker},
        {u"eventsWo.isOpen"_s,
         !installedSettings.recordStoresWithOwnDatabase.contains(u"EVENT_STORE_WO"_s)},
        {u"indexStaging.isOpen"_s,
         !installedSettings.recordStoresWithOwnDatabase.contains(u"INDEX_STAGING_STORE"_s)},
        {u"fileSystem.isOpen"_s,
         !installedSettings.recordStoresWithOwnDatabase.contains(u"analytics-file-system"_s)},
    });
    QList<TextMap> &eventProcessorModesToDisable =
        variables.lists[u"eventProcessor.modesBeforeHa"_s];
    for (const QString &mode : installedSettings.modesOverridingHighAvailability)
        eventProcessorModesToDisable.append({{u"item.name"_s, mode}});
}

void addHdfsVariables(TemplateVariables &variables, const EventStorePlan &store,
                      const InstalledSettings &installedSettings)
{
    variables.texts[u"eventStore.hdfs"_s] = hdfsFileSystemUrl(store);
    const HadoopProperties properties =
        missingNameNodeProperties(store, installedSettings.hdfsProperties);
    QList<TextMap> &list = variables.lists[u"hdfs.nameNodeProperties"_s];
    for (const auto &[name, value] : properties.asKeyValueRange())
        list.append({{u"item.name"_s, name}, {u"item.value"_s, value}});
}

/// Returns the template variables that describe a file to copy to the nodes: its path, its name and
/// the key of the plan setting that lists it, such as "deploymentSync/clientJars".
TextMap templateVariablesForFile(const QString &path, const QString &planKey)
{
    return {{u"item.path"_s, path},
            {u"item.fileName"_s, QFileInfo(path).fileName()},
            {u"item.where"_s, planKey}};
}

/// Adds the template variables that list the JDBC drivers and Subversion client libraries to copy.
/// OSGi bundles and plain jars get separate lists, because they are installed in different folders
/// (facts: subversion, client libraries).
void addJarListVariables(TemplateVariables &variables, const ClusterPlan &plan)
{
    QList<TextMap> &driverJarVariables = variables.lists[u"database.driverJars"_s];
    for (const DatabaseConnection &connection : plan.connections) {
        const TextMap jar =
            templateVariablesForFile(connection.driverJar, connectionPlanKey("driverJar"_L1));
        if (!connection.driverJar.isEmpty() && !driverJarVariables.contains(jar))
            driverJarVariables.append(jar);
    }
    variables.lists[u"svn.bundles"_s] = variables.lists[u"svn.libraries"_s] = {};
    const DeploymentSyncPlan &deploymentSync = plan.deploymentSync;
    for (const QString &path :
         deploymentSync.kind == DeploymentSyncKind::Svn ? deploymentSync.clientJars : QStringList())
        variables.lists[isSvnKitBundle(path) ? u"svn.bundles"_s : u"svn.libraries"_s].append(
            templateVariablesForFile(path, u"deploymentSync/clientJars"_s));
}

void addDeploymentSyncVariables(TemplateVariables &variables, const ClusterPlan &plan,
                                const Secrets &secrets)
{
    variables.texts[u"sync.enabled"_s] =
        valueToText(plan.deploymentSync.kind == DeploymentSyncKind::Svn);
    variables.texts[u"svn.password"_s] = secrets.value(kSvnPasswordName);
    variables.flags[u"svn.hasPassword"_s] = secrets.contains(kSvnPasswordName);
}

/// Adds the template variables for the cluster's keystore. The keystore's location and key alias
/// are left empty here, and are filled in by PlanApplier after it has read the keystore.
void addKeystoreVariables(TemplateVariables &variables, const Secrets &secrets)
{
    variables.flags[u"keystore.isPlanned"_s] = false;
    variables.texts[u"keystore.location"_s] = variables.texts[u"keystore.alias"_s] = QString();
    variables.flags[u"keystore.hasPassword"_s] = secrets.contains(kKeystorePasswordName);
    variables.texts[u"keystore.password"_s] = secrets.value(kKeystorePasswordName);
}

/// Adds the cluster password, and the two that are derived from it. Whoever learns one of those
/// learns nothing about the other (facts: ports, cluster password).
void addClusterPasswordVariables(TemplateVariables &variables, const Secrets &secrets)
{
    constexpr qsizetype kDerivedByteCount = 16;
    const QString password = secrets.value(kClusterPasswordName);
    variables.flags[u"members.hasPassword"_s] = secrets.contains(kClusterPasswordName);
    variables.texts[u"members.password"_s] = password;
    for (const QString &service : {u"hazelcast"_s, u"spark"_s})
        variables.texts[service + u".password"_s] =
            QString::fromLatin1(QMessageAuthenticationCode::hash(
                                    service.toUtf8(), password.toUtf8(), QCryptographicHash::Sha256)
                                    .first(kDerivedByteCount)
                                    .toHex());
}

void addAdministratorVariables(TemplateVariables &variables, const ClusterPlan &plan,
                               const Secrets &secrets, const AdministratorInfo &administrator)
{
    variables.texts[u"admin.password"_s] = secrets.value(kAdminPasswordName);
    variables.flags[u"admin.setsPassword"_s] =
        secrets.contains(kAdminPasswordName) &&
        (plan.security.hasCustomAdminPassword || !administrator.belongsToExistingCluster);
    variables.flags[u"admin.isUsedByDataApi"_s] = administrator.isUsedByDataApi;
    variables.flags[u"admin.isUsedByBpmnDashboards"_s] = administrator.isUsedByBpmnDashboards;
}

/// Returns true if the node's files already match the plan's load balancer, as in an imported
/// cluster. Such a node keeps its load balancer settings, because DAS Setup would write port 443,
/// and the existing load balancer may use another port.
bool isConfiguredForBalancer(const ClusterPlan &plan, const NodePlan &node,
                             const InstalledSettings &installedSettings)
{
    const auto usesLoadBalancerHostName = [&plan](const NodePlan &candidate) {
        return candidate.hostName == plan.cluster.loadBalancerHostName;
    };
    return installedSettings.hostName == node.hostName &&
           (node.roles.testFlag(Role::Dashboard)
                ? usesLoadBalancerHostName(node)
                : std::ranges::any_of(plan.nodes, usesLoadBalancerHostName));
}

/// Adds the template variables that put the dashboard nodes behind a load balancer. The load
/// balancer's host name replaces the host names of these nodes (facts: clients, public name).
void addLoadBalancerVariables(TemplateVariables &variables, const ClusterPlan &plan,
                              const NodePlan &node, const InstalledSettings &installedSettings)
{
    const QString &name = plan.cluster.loadBalancerHostName;
    const bool isPlanned =
        !name.isEmpty() && !isConfiguredForBalancer(plan, node, installedSettings);
    const bool servesDashboards = node.roles.testFlag(Role::Dashboard);
    variables.texts[u"balancer.name"_s] = name;
    variables.texts[u"balancer.port"_s] = QString::number(kPublicHttpsPort);
    variables.flags[u"balancer.configuresNode"_s] = isPlanned && servesDashboards;
    // Subversion synchronizes the folder of the dashboard portal between all nodes, so all copies
    // must be identical. With Subversion, every node therefore gets the portal's load balancer
    // settings, even a node without the dashboard role.
    variables.flags[u"balancer.configuresPortal"_s] =
        isPlanned && (servesDashboards || plan.deploymentSync.kind == DeploymentSyncKind::Svn);
    if (!isPlanned || !servesDashboards)
        return;
    for (const QString &key : {u"node.hostName"_s, u"node.managementHostName"_s}) {
        variables.texts[key] = name;
        variables.flags[key] = true;
    }
}

/// Adds the template variables for the addresses of the HA mode. An imported node keeps its second
/// address until the plan gives the node a new one (facts: event processing, addresses).
void addHaAddressVariables(TemplateVariables &variables, const NodePlan &node,
                           const InstalledSettings &installedSettings)
{
    const bool keepsAddresses =
        mayListenOnOtherAddress(node) && !installedSettings.isCopyOfPeer &&
        (installedSettings.address == node.ip || installedSettings.isLocalMemberHostPlaceholder);
    const QMap<QString, QString> kept =
        keepsAddresses ? installedSettings.haAddresses : QMap<QString, QString>();
    const QString second = secondAddress(node);
    for (const QString &id : kHaAddressEditIds)
        variables.texts[id + u"Address"_s] = kept.value(id, second.isEmpty() ? node.ip : second);
}

/// Adds the template variables for the two ports of the HA mode, as event-processor.xml needs them.
/// The ports are written only if they may differ from those of the pack, or could collide.
void addHaPortVariables(TemplateVariables &variables, const ProductProfile &profile,
                        const ClusterPlan &plan, const NodePlan &node, bool isCopyOfPeer)
{
    variables.texts[u"ha.eventSyncPort"_s] = variables.texts[u"ha.managementPort"_s] = QString();
    variables.flags[u"ha.setsPorts"_s] = false;
    if (!isHaWorker(plan, node))
        return;
    const PortAllocator allocator(plan, &profile);
    const QList<EffectivePort> ports = allocator.portsOpenedBy(node);
    bool hasImportedPort = false;
    for (const EffectivePort &port : ports) {
        if (!port.isMovable)
            continue;
        variables.texts[port.settingId()] =
            QString::number(port.number - (port.isShiftedByPortOffset ? node.portOffset : 0));
        hasImportedPort = hasImportedPort || !importedValue(node, port.settingId()).isEmpty();
    }
    variables.flags[u"ha.setsPorts"_s] =
        isCopyOfPeer || hasImportedPort || ports != allocator.preferredPorts(node) ||
        std::ranges::any_of(plan.nodes, [&node](const NodePlan &other) {
            return other.id != node.id && areOnSameHost(other, node);
        });
}

/// Returns the path by which Spark's executors find the server's configuration. If the plan has no
/// absolute path that can stand in a list of Java options, the path is relative to the executor's
/// working directory (facts: spark, executors).
QString configurationFolderForSpark(const ProductProfile &profile, const ClusterPlan &plan,
                                    const NodePlan &node)
{
    static const QRegularExpression plainAbsolutePath(uR"(\A/[\w./+@-]+\z)"_s);
    const QString folderName = profile.configuration.section(u'/', -1);
    const QString link = sparkLinkPath(plan);
    const QString path =
        link.isEmpty() ? node.home + u'/' + profile.configuration : link + u'/' + folderName;
    const bool isKnown = !node.home.isEmpty() || !link.isEmpty();
    return isKnown && path.contains(plainAbsolutePath) ? path : u"../../../"_s + folderName;
}

/// Adds the template variables for the settings that avoid faults of Spark. An imported node keeps
/// its own values, because a plan that was just imported must change nothing. Only a path
/// through Spark's symbolic link follows that link.
void addSparkVariables(TemplateVariables &variables, const QString &configurationFolder,
                       const InstalledSettings &installedSettings)
{
    static const QRegularExpression folderOption(uR"(-Dcarbon\.config\.dir\.path=\S*)"_s);
    const QString plannedOption = u"-Dcarbon.config.dir.path="_s + configurationFolder;
    QString options = installedSettings.sparkExecutorOptions;
    const QRegularExpressionMatch installedOption = folderOption.match(options);
    if (installedOption.hasMatch())
        options.replace(installedOption.capturedStart(), installedOption.capturedLength(),
                        plannedOption);
    else
        options += (options.isEmpty() ? QString() : u" "_s) + plannedOption;
    variables.texts[u"spark.executorOptions"_s] = options;
    const bool leadsThroughLink = !installedSettings.sparkSymbolicLink.isEmpty() &&
                                  installedOption.captured().endsWith(
                                      u'=' + installedSettings.sparkSymbolicLink + u"/conf"_s);
    variables.flags[u"spark.keepsExecutorOptions"_s] =
        variables.satisfies(u"node.isImported"_s) && !leadsThroughLink;
    variables.flags[u"spark.hasConfigurationFolder"_s] = installedOption.hasMatch();
    variables.flags[u"spark.hasDispatcherThreads"_s] = installedSettings.hasSparkDispatcherThreads;
}

} // namespace

bool TemplateVariables::satisfies(const QString &condition) const
{
    const QStringList conditionTerms = condition.split(u' ', Qt::SkipEmptyParts);
    return std::ranges::all_of(conditionTerms, [this](const QString &term) {
        return term.startsWith(u'!') ? !flags.value(term.mid(1)) : flags.value(term);
    });
}

TemplateVariables conditionFlagsFor(const ProductProfile &profile, const ClusterPlan &plan,
                                    const NodePlan &node)
{
    const ProductTraits &traits = profile.traits;
    // Only analyzers read spark-defaults.conf (facts: spark, settings).
    const bool runsSpark = node.roles.testFlag(Role::Analyzer);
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
                 node.roles == Roles(Role::Dashboard) && !traits.hasDashboardNodeLauncherOption},
                {u"eventStore.isHBase"_s, plan.eventStore.kind == EventStoreKind::HBase},
                {u"eventStore.isDatabase"_s, plan.eventStore.kind == EventStoreKind::Database},
                {u"cluster.isStandalone"_s, isStandalone(plan)},
                {u"cluster.isMinimumHa"_s, plan.pattern == Pattern::MinimumHa},
                {u"cluster.isWka"_s, plan.cluster.membership == Membership::WellKnownAddresses},
                {u"security.closeSparkPage"_s, plan.security.closesSparkPage},
                {u"security.closeUnusedServers"_s, plan.security.closesUnusedServers},
                {u"security.closeJmx"_s, plan.security.closesJmx},
                {u"security.closePlainHttp"_s, plan.security.closesPlainHttp},
                {u"spark.filtersPages"_s, traits.sparkLoadsFilters &&
                                              plan.security.closesUnusedServers &&
                                              plan.security.closesSparkPage},
                {u"sync.isSvn"_s, plan.deploymentSync.kind == DeploymentSyncKind::Svn},
            }};
}

TemplateVariableBuilder::TemplateVariableBuilder(const ProductProfile &profile,
                                                 const ClusterPlan &plan, const Secrets &secrets,
                                                 const InstalledSettings &installedSettings)
    : m_profile(profile),
      m_plan(plan),
      m_secrets(secrets),
      m_installedSettings(installedSettings),
      m_taskServerCount(taskServerCount(plan))
{
    addPlanSettingVariables(m_clusterWideVariables, "eventStore"_L1, plan.eventStore);
    addPlanSettingVariables(m_clusterWideVariables, "deploymentSync"_L1, plan.deploymentSync);
    addPlanSettingVariables(m_clusterWideVariables, "cluster"_L1, plan.cluster);
    addPlanSettingVariables(m_clusterWideVariables, "spark"_L1, plan.spark);
    m_clusterWideVariables.flags[u"spark.symbolicLink"_s] = !sparkLinkPath(plan).isEmpty();
    addPlanSettingVariables(m_clusterWideVariables, "eventProcessor"_L1, plan.eventProcessor);
    addPlanSettingVariables(m_clusterWideVariables, "security"_L1, plan.security);
    addInstallationVariables(m_clusterWideVariables, installedSettings);
    addHdfsVariables(m_clusterWideVariables, plan.eventStore, installedSettings);
    addJarListVariables(m_clusterWideVariables, plan);
    addKeystoreVariables(m_clusterWideVariables, secrets);
    addClusterPasswordVariables(m_clusterWideVariables, secrets);
    addDeploymentSyncVariables(m_clusterWideVariables, plan, secrets);
    addAdministratorVariables(m_clusterWideVariables, plan, secrets,
                              installedSettings.administrator);
    m_clusterWideVariables.texts[u"purging.days"_s] =
        QString::number(plan.eventStore.eventRetentionDays);
    m_clusterWideVariables.flags[u"purging.hasOwnTables"_s] =
        isCustomPurgedTableList(installedSettings.purgedTables);
    m_clusterWideVariables.texts[u"product.singleMode"_s] = profile.traits.singleNodeModeName;
    m_clusterWideVariables.texts[u"spark.effectiveMaster"_s] =
        plan.spark.master.isEmpty() ? installedSettings.embeddedSparkMasterValue
                                    : plan.spark.master;
    for (const NodePlan &node : plan.nodes)
        m_memberAddresses.append(
            {{u"item.ip"_s, node.ip}, {u"item.port"_s, QString::number(node.port)}});
}

TemplateVariables TemplateVariableBuilder::forNode(const NodePlan &node) const
{
    TemplateVariables variables = m_clusterWideVariables;
    variables.flags.insert(conditionFlagsFor(m_profile, m_plan, node).flags);
    addPlanSettingVariables(variables, "node"_L1, node);
    addLoadBalancerVariables(variables, m_plan, node, m_installedSettings);
    addHaAddressVariables(variables, node, m_installedSettings);
    addHaPortVariables(variables, m_profile, m_plan, node, m_installedSettings.isCopyOfPeer);
    addDatabaseVariables(variables, m_plan, node, m_secrets, m_installedSettings);
    variables.flags[u"node.isImported"_s] = m_installedSettings.isClusterMembershipConfigured &&
                                            !m_installedSettings.isManaged && mayBeImported(m_plan);
    addSparkVariables(variables, configurationFolderForSpark(m_profile, m_plan, node),
                      m_installedSettings);
    const int serverCount =
        mustFinishStartAlone(m_plan, node, m_installedSettings) ? 1 : m_taskServerCount;
    variables.texts[u"tasks.serverCount"_s] = QString::number(serverCount);
    variables.flags[u"tasks.isTooHigh"_s] = m_installedSettings.taskServerCount < 0 ||
                                            m_installedSettings.taskServerCount > serverCount;
    variables.texts[u"node.httpsPort"_s] = QString::number(9443 + node.portOffset);
    variables.texts[u"sync.autoCommit"_s] = valueToText(
        variables.satisfies(u"sync.isSvn"_s) && m_plan.deploymentSync.autoCommitNodeId == node.id);
    variables.flags[u"cluster.listsMembers"_s] =
        isMemberListComplete(m_plan, node, m_installedSettings.members);
    QList<TextMap> &flags = variables.lists[u"launcher.flags"_s];
    for (const QString &flag : javaPropertiesForRoles(m_profile, node.roles))
        flags.append({{u"item.name"_s, flag}});
    // List the well-known cluster members. A node does not list itself, except in WSO2's "minimum
    // high availability" deployment pattern.
    QList<TextMap> &members = variables.lists[u"cluster.members"_s];
    for (qsizetype i = 0; i < m_memberAddresses.size(); ++i) {
        if (isWellKnownMember(m_plan, m_plan.nodes[i]) &&
            (m_plan.pattern == Pattern::MinimumHa || m_plan.nodes[i].id != node.id))
            members.append(m_memberAddresses[i]);
    }
    return variables;
}

TemplateVariables templateVariablesFor(const ProductProfile &profile, const ClusterPlan &plan,
                                       const NodePlan &node)
{
    return TemplateVariableBuilder(profile, plan, {}, defaultInstalledSettings(profile))
        .forNode(node);
}

const TemplateVariables &exampleTemplateVariables()
{
    static const TemplateVariables variables = [] {
        ClusterPlan plan;
        plan.connection().driverJar = u"driver.jar"_s;
        plan.connection().pool = {{u"maxActive"_s, 1}};
        plan.deploymentSync.kind = DeploymentSyncKind::Svn;
        plan.deploymentSync.clientJars = QStringList{u"svnkit-all.jar"_s, u"other.jar"_s};
        plan.eventStore.nameNodes = QStringList{u"first:8020"_s, u"second:8020"_s};
        plan.nodes.emplaceBack().id = u"other"_s;
        InstalledSettings installedSettings;
        installedSettings.modesOverridingHighAvailability = QStringList{u"Single"_s};
        NodePlan node;
        node.roles = Role::Dashboard | Role::Indexer;
        return TemplateVariableBuilder({}, plan, {}, installedSettings).forNode(node);
    }();
    return variables;
}

} // namespace das
