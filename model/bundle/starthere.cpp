#include "bundle/starthere.h"

#include "bundle/clientsteps.h"
#include "bundle/databasesql.h"
#include "bundle/documenttemplate.h"
#include "bundle/nodebundles.h"
#include "bundle/rootfiles.h"
#include "pack/applications.h"
#include "pack/jars.h"
#include "plan/databaseservers.h"
#include "profile/hostneeds.h"
#include "profile/startline.h"
#include "support/languages.h"
#include "support/oneline.h"
#include "support/shellquote.h"

#include <QDir>
#include <QFileInfo>

namespace das {

namespace {

constexpr qsizetype kMaxListedNodes = 8;

QString databaseNamesOfNode(ClusterPlan plan, const NodePlan &node)
{
    plan.nodes = {node};
    QStringList names;
    for (const PlannedDatabase &database : plannedDatabases(plan))
        names.append(database.name);
    names.removeDuplicates();
    return names.join(u", "_s);
}

/// Returns the values that say when `node` starts for the first time.
QVariantMap startOrderValues(const ClusterPlan &plan, const NodePlan &node)
{
    QStringList earlierNodes;
    QStringList group;
    for (const QStringList &nodes : firstStartOrder(plan)) {
        earlierNodes += std::exchange(group, nodes);
        if (group.contains(node.id))
            break;
    }
    const bool makesFirstCommit = firstCommitterId(plan) == node.id && plan.nodes.size() > 1;
    const QString leader = earlierNodes.isEmpty() && !makesFirstCommit ? group.value(0) : QString();
    group.removeAll(node.id);
    return {{u"makesFirstCommit"_s, makesFirstCommit},
            {u"earlierNodes"_s, joinNamesUpTo(earlierNodes, kMaxListedNodes)},
            {u"startsFirst"_s, leader == node.id},
            {u"leader"_s, leader == node.id ? QString() : leader},
            {u"partners"_s, joinNamesUpTo(group, kMaxListedNodes)}};
}

/// Returns the ports that a firewall must allow, grouped by who connects to them.
QVariantList portsByPeers(const QList<EffectivePort> &ports, const ClusterPlan &plan,
                          const NodePlan &node)
{
    QStringList addresses;
    for (const NodePlan &other : plan.nodes) {
        if (other.ip != node.ip)
            addresses.append(other.ip);
    }
    addresses.removeDuplicates();
    const std::pair<QString, QString> groups[] = {
        {u"cluster"_s, u"the other nodes (%1)"_s.arg(joinNamesUpTo(addresses, kMaxListedNodes))},
        {u"clients"_s, u"the programs that send events"_s},
        {u"people"_s, u"the browsers of administrators and dashboard users"_s}};
    QVariantList rows;
    for (const auto &[peerKind, peers] : groups) {
        QStringList numbers;
        for (const EffectivePort &port : ports) {
            if (port.peerKind == peerKind)
                numbers.append(QString::number(port.number));
        }
        numbers.removeDuplicates();
        if (!numbers.isEmpty() && !(peerKind == "cluster"_L1 && addresses.isEmpty()))
            rows.append(QVariantMap{{u"peers"_s, peers}, {u"numbers"_s, numbers.join(u", "_s)}});
    }
    return rows;
}

/// Returns the jars that the administrator must add, each with its folder and where to get it.
QVariantList missingJarValues(const ProductProfile &profile, const ClusterPlan &plan,
                              const ChangeSet &changes, const Readiness &readiness)
{
    QList<JarDownloadInfo> knownJars{kSvnKitBundleJar, kTrileadSshJar};
    for (const DatabaseType &type : databaseTypes()) {
        if (!changes.drivers.pathByType.contains(type.name)) // Only other nodes may lack it.
            knownJars.append(type.recommendedDriver);
    }
    QVariantList rows;
    for (const ReadinessRow &row : readiness.rows) {
        for (const JarDownloadInfo &jar : std::as_const(knownJars)) {
            if (row.subject != ReadinessRow::Subject::Jars || !row.names.contains(jar.name))
                continue;
            rows.append(QVariantMap{
                {u"name"_s, QString(jar.name)},
                {u"folder"_s, jar.name == kSvnKitBundleJar.name ? profile.osgiBundleFolder
                                                                : profile.driverFolder},
                {u"source"_s, jar.mavenCoordinates.isEmpty()
                                  ? QString(jar.page)
                                  : u"Maven Central: "_s + jar.mavenCoordinates}});
        }
    }
    // DAS Setup does not know the jar for a kind of server that it does not support.
    for (const DatabaseConnection &connection : plan.connections) {
        if (connection.driverJar.isEmpty() && !unsupportedJdbcScheme(plan, connection).isEmpty())
            rows.append(QVariantMap{{u"name"_s, jdbcDriverDisplayName(plan, connection)},
                                    {u"folder"_s, profile.driverFolder}});
    }
    return rows;
}

/// Returns the rows of `readiness` that are not ok. The steps deal with the hosts and the jars.
QVariantMap openRowValues(const Readiness &readiness)
{
    QStringList untested;
    QList<ReadinessRow> issues;
    for (const ReadinessRow &row : readiness.openRows()) {
        if (row.subject == ReadinessRow::Subject::Hosts ||
            row.subject == ReadinessRow::Subject::Jars)
            continue;
        if (row.observation == ReadinessRow::Observation::NotChecked)
            untested.append(row.title());
        else
            issues.append(row);
    }
    return {{u"untested"_s, untested.join(u", "_s)},
            {u"hasIssues"_s, !issues.isEmpty()},
            {u"issues"_s, readinessValues(issues)}};
}

/// Returns the values that describe what the host of `node` needs before the first start.
QVariantMap requirementValues(const NodeScripts &scripts, const NodePlan &node,
                              const ChangeSet &changes, const Readiness &readiness)
{
    const ProductProfile &profile = scripts.profile();
    const ClusterPlan &plan = scripts.plan();
    const bool isAnalyzer = node.roles.testFlag(Role::Analyzer);
    const QString pack = plan.source.endsWith(".zip"_L1) ? QFileInfo(plan.source).fileName()
                                                         : profile.id + u".zip"_s;
    const QString jdk = node.javaHome.isEmpty() ? plan.cluster.javaHome : node.javaHome;
    const QVariantList missingJars = missingJarValues(profile, plan, changes, readiness);
    QStringList services;
    for (const NetworkEndpoint &service : externalServiceEndpoints(profile, plan)) {
        if (service.mustBeOpen && !service.host.isEmpty())
            services.append(service.host + u':' + service.port);
    }
    services.removeDuplicates();
    const QStringList linkCommands = sparkSymlinkCommands(profile, plan, node);
    return {{u"memory"_s, isAnalyzer ? 6 : 4},
            {u"disk"_s, (workingSpaceMegabytes(plan, node) + 1023) / 1024},
            {u"packName"_s, pack},
            {u"pack"_s, shellQuoted(pack)},
            {u"jdk"_s, jdk.isEmpty() ? u"/usr/lib/jvm/java-8-openjdk-amd64"_s : shellQuoted(jdk)},
            {u"owner"_s, plan.ssh.owner.isEmpty() ? u"wso2"_s : shellQuoted(plan.ssh.owner)},
            {u"hasMissingJars"_s, !missingJars.isEmpty()},
            {u"missingJars"_s, missingJars},
            {u"drivers"_s, changes.drivers.pathByType.values().join(u", "_s)},
            {u"osgiBundleFolder"_s, profile.osgiBundleFolder},
            {u"services"_s, services.join(u", "_s)},
            {u"ports"_s, portsByPeers(portsToOpen(profile, plan, node), plan, node)},
            {u"needsSingleInterface"_s, isAnalyzer && !profile.traits.readsSparkLocalIp},
            {u"hasHostNames"_s, !scripts.hostsLines().isEmpty()},
            {u"hasLinks"_s, !linkCommands.isEmpty()},
            {u"linkCommands"_s, linkCommands},
            {u"databases"_s, databaseNamesOfNode(plan, node)},
            {u"hasPortGuard"_s, !scripts.portGuardScript(node).isEmpty()}};
}

/// Returns the values that name the node, its folders and its commands. Those that are used in
/// commands are quoted for the shell.
QVariantMap nodeValues(const ProductProfile &profile, const ClusterPlan &plan, const NodePlan &node,
                       const ChangeSet &changes)
{
    const QString home = shellQuotedInstallationFolder(node);
    const QString homeText = node.home.isEmpty() ? u"$DAS_HOME"_s : node.home;
    const QString serverFolder = QDir::cleanPath(homeText + u'/' + profile.analyticsFolder());
    const QString committer = plan.deploymentSync.autoCommitNodeId;
    return {
        {u"node"_s, node.id},
        {u"cluster"_s, clusterDisplayName(plan)},
        {u"product"_s, profile.title},
        {u"productId"_s, profile.id},
        {u"address"_s, isStandalone(plan) && !node.hostName.isEmpty() ? node.hostName : node.ip},
        {u"roles"_s, node.roles ? roleNames(node.roles).join(u", "_s) : u"none"_s},
        {u"zip"_s, shellQuoted(node.id + u".zip"_s)},
        {u"hasHome"_s, !node.home.isEmpty()},
        {u"home"_s, home},
        {u"homeText"_s, homeText},
        {u"homeArgument"_s, node.home.isEmpty() ? u' ' + home : QString()},
        {u"service"_s, serviceName(node)},
        {u"rootFolder"_s, u"~root/"_s + serviceName(node)},
        {u"backupName"_s, u"$(date -u +%Y%m%dT%H%M%SZ)-101"_s},
        {u"waitsForPeers"_s, profile.traits.startupWaitsForPeers},
        {u"needsEqualTimeZones"_s, plan.cluster.timeZone.isEmpty() && plan.nodes.size() > 1},
        {u"launcher"_s, profile.launcher},
        {u"startCommand"_s, startCommandLine(profile, node, changes.areRolesSetInStartScript)},
        {u"consoleUrl"_s, consoleUrl(profile, plan, node)},
        {u"logFile"_s, logFile(profile)},
        {u"artifactFolder"_s, artifactFolder(profile)},
        {u"vaultFolder"_s, plan.cluster.usesSecureVault ? serverFolder : QString()},
        // The launcher's command "start" appends its own -DdisableMl=false (facts: launcher,
        // flags).
        {u"hasMachineLearner"_s,
         javaPropertiesForRoles(profile, node.roles).contains(u"disableMl"_s)},
        // Without node.sh, nothing else guards the checkout (facts: subversion, first checkout).
        {u"holdsApplications"_s,
         plan.deploymentSync.kind == DeploymentSyncKind::Svn && committer != node.id},
        {u"notes"_s, changes.notes}};
}

} // namespace

QByteArray startHere(const NodeScripts &scripts, const NodePlan &node, const ChangeSet &changes,
                     const Readiness &readiness, Delivery delivery)
{
    const EnglishTextScope english;
    QVariantMap values = nodeValues(scripts.profile(), scripts.plan(), node, changes);
    values.insert(requirementValues(scripts, node, changes, readiness));
    values.insert(startOrderValues(scripts.plan(), node));

    const bool isFolder = delivery == Delivery::Folder;
    const bool isNew = isFolder || changes.fitsProductPack();
    values.insert(openRowValues(readiness));
    values.insert({{u"isNew"_s, isNew},
                   {u"isFolder"_s, isFolder},
                   {u"needsPack"_s, delivery == Delivery::Bundle},
                   {u"isWholePack"_s, delivery == Delivery::WholePack ||
                                          delivery == Delivery::WholePackWithoutTopFolder},
                   {u"hasTopFolder"_s, delivery == Delivery::WholePack}});
    return renderDocument(kStartHereFileName, values);
}

} // namespace das
