#include "setup/output/starthere.h"

#include "base/pack/applications.h"
#include "base/pack/jars.h"
#include "base/plan/databaseservers.h"
#include "base/plan/sparklinks.h"
#include "base/profile/hostneeds.h"
#include "base/profile/startline.h"
#include "base/support/languages.h"
#include "base/support/oneline.h"
#include "base/support/shellquote.h"
#include "setup/output/clientsteps.h"
#include "setup/output/documenttemplate.h"
#include "setup/output/nodebundles.h"
#include "setup/output/rootfiles.h"

#include <QDir>
#include <QFileInfo>

namespace das {

namespace {

constexpr qsizetype kMaxListedNames = 3;

/// Returns the values that say when `node` starts for the first time.
QVariantMap startOrderValues(const NodeNeeds &needs, const NodePlan &node)
{
    const ClusterPlan &plan = needs.plan();
    const QList<NodePlan> earlierNodes = needs.earlierNodes(node);
    QStringList probes;
    for (const NodePlan &other : earlierNodes)
        probes.append(u"timeout 5 bash -c "_s +
                      shellQuoted(u"</dev/tcp/%1/%2"_s.arg(shellQuoted(other.ip),
                                                           QString::number(other.port))));
    QStringList partners;
    for (const QStringList &group : firstStartOrder(plan)) {
        if (needs.profile().traits.startupWaitsForPeers && group.contains(node.id))
            partners = group;
    }
    partners.removeAll(node.id);
    const bool hasOtherNodes = plan.nodes.size() > 1;
    const QString committer = firstCommitterId(plan);
    return {{u"startsFirst"_s, hasOtherNodes && earlierNodes.isEmpty()},
            {u"firstNode"_s, earlierNodes.value(0).id},
            {u"probes"_s, probes.join(u" || "_s)},
            {u"makesFirstCommit"_s, hasOtherNodes && committer == node.id},
            {u"waitsForCommit"_s, !committer.isEmpty()},
            {u"partner"_s, partners.value(0)}};
}

/// Returns the ports that a firewall must allow, grouped by who connects to them.
QVariantList portsByPeers(const QList<EffectivePort> &ports, const ClusterPlan &plan)
{
    const std::pair<QString, QString> groups[] = {{u"cluster"_s, u"the other nodes"_s},
                                                  {u"clients"_s, u"publishers"_s},
                                                  {u"people"_s, u"browsers"_s}};
    QVariantList rows;
    for (const auto &[peerKind, peers] : groups) {
        QStringList numbers;
        for (const EffectivePort &port : ports) {
            if (port.peerKind == peerKind)
                numbers.append(QString::number(port.number));
        }
        numbers.removeDuplicates();
        if (!numbers.isEmpty() && (peerKind != "cluster"_L1 || plan.nodes.size() > 1))
            rows.append(QVariantMap{{u"peers"_s, peers}, {u"numbers"_s, numbers.join(u' ')}});
    }
    return rows;
}

/// Returns the jars that the server needs and the bundle lacks, each with its path and its source.
QStringList missingJarTexts(const ProductProfile &profile, const ClusterPlan &plan,
                            const ChangeSet &changes)
{
    QStringList texts;
    const auto add = [&texts](const QString &folder, const JarDownloadInfo &jar) {
        const QString source =
            jar.mavenCoordinates.isEmpty() ? QString(jar.page) : u"Maven Central"_s;
        texts.append(u"%1/%2 (%3)"_s.arg(folder, jar.name, source));
    };
    for (const DatabaseConnection &connection : connectionsWithoutDriver(plan)) {
        if (!changes.drivers.pathByType.contains(connection.type->name))
            add(profile.driverFolder, connection.type->recommendedDriver);
    }
    // DAS Setup does not know the jar for a kind of server that it does not support.
    for (const DatabaseConnection &connection : plan.connections) {
        if (connection.driverJar.isEmpty() && !unsupportedJdbcScheme(plan, connection).isEmpty())
            texts.append(profile.driverFolder + u'/' + jdbcDriverDisplayName(plan, connection));
    }
    if (plan.deploymentSync.kind == DeploymentSyncKind::Svn) {
        for (const JarDownloadInfo &jar : missingSvnJars(plan.deploymentSync.clientJars)) {
            if (jar.name == kTrileadSshJar.name)
                add(profile.driverFolder, jar);
            else
                add(profile.osgiBundleFolder, kSvnKitBundleJar);
        }
    }
    texts.removeDuplicates();
    return texts;
}

/// Returns the values that describe what the host of `node` needs before a start.
QVariantMap requirementValues(const NodeNeeds &needs, const NodePlan &node,
                              const ChangeSet &changes)
{
    const ProductProfile &profile = needs.profile();
    const ClusterPlan &plan = needs.plan();
    const bool isAnalyzer = node.roles.testFlag(Role::Analyzer);
    const QString pack = plan.source.endsWith(".zip"_L1) ? QFileInfo(plan.source).fileName()
                                                         : profile.id + u".zip"_s;
    const QString jdk = needs.javaHome(node);
    QStringList services;
    for (const NetworkEndpoint &service : needs.services()) {
        if (service.mustBeOpen)
            services.append(service.host + u':' + service.port);
    }
    services.removeDuplicates();
    // Spark's executors fail if the host cannot resolve its own name (facts: spark, own host name).
    const QString ownAddress =
        runsSparkWorker(plan, node) && looksLikeIpAddress(node.ip) ? node.ip : QString();
    QStringList closedPorts;
    for (const EffectivePort &port : portsToKeepClosed(profile, plan, node))
        closedPorts.append(QString::number(port.number));
    return {{u"memory"_s, isAnalyzer ? 6 : 4},
            {u"disk"_s, (workingSpaceMegabytes(plan, node) + 1023) / 1024},
            {u"packName"_s, pack},
            {u"pack"_s, shellQuoted(pack)},
            {u"jdk"_s, jdk.isEmpty() ? u"/usr/lib/jvm/java-8-openjdk-amd64"_s : shellQuoted(jdk)},
            {u"owner"_s, plan.ssh.owner.isEmpty() ? u"wso2"_s : shellQuoted(plan.ssh.owner)},
            {u"missingJars"_s, missingJarTexts(profile, plan, changes).join(u", "_s)},
            {u"services"_s, joinNamesUpTo(services, kMaxListedNames)},
            {u"ports"_s, portsByPeers(portsToOpen(profile, plan, node), plan)},
            {u"closedPorts"_s, closedPorts.join(u' ')},
            {u"needsSingleInterface"_s, isAnalyzer && !profile.traits.readsSparkLocalIp},
            {u"needsEqualTimeZones"_s, plan.cluster.timeZone.isEmpty() && plan.nodes.size() > 1},
            {u"hasHostNames"_s, !needs.hostsLines().isEmpty()},
            {u"ownAddress"_s, ownAddress},
            {u"hasHostsCommand"_s, !needs.hostsLines().isEmpty() || !ownAddress.isEmpty()},
            {u"linkCommands"_s, sparkSymlinkCommands(needs, node)}};
}

/// Returns the values for the steps around a restart (facts: event processing, lost events; event
/// store, interrupted indexing).
QVariantMap restartValues(const NodeNeeds &needs, const NodePlan &node)
{
    const QStringList eventPorts =
        node.roles.testFlag(Role::Receiver) ? needs.eventPorts(node) : QStringList();
    return {{u"eventPorts"_s, eventPorts.join(u',')},
            // Two nodes on one host must not share a table of the firewall.
            {u"table"_s, u"das"_s + eventPorts.value(0)},
            {u"canReindex"_s, !needs.profile().traits.hasAnalyticsFileSystem}};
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
    QStringList deletedFiles;
    for (const QString &path : changes.deletedPaths())
        deletedFiles.append(home + u'/' + shellQuoted(path));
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
        {u"service"_s, serviceName(node)},
        {u"rootFolder"_s, u"~root/"_s + serviceName(node)},
        {u"deletedFiles"_s, deletedFiles.join(u' ')},
        {u"startCommand"_s, startCommandLine(profile, node, changes.areRolesSetInStartScript)},
        {u"consoleUrl"_s, consoleUrl(profile, plan, node)},
        {u"logFile"_s, logFile(profile)},
        {u"artifactFolder"_s, artifactFolder(profile)},
        {u"vaultFolder"_s, plan.cluster.usesSecureVault ? serverFolder : QString()},
        // The launcher's command "start" appends its own -DdisableMl=false (facts: launcher,
        // flags).
        {u"hasMachineLearner"_s,
         javaPropertiesForRoles(profile, node.roles).contains(u"disableMl"_s)},
        {u"launcher"_s, profile.launcher},
        // Without node.sh, nothing else guards the checkout (facts: subversion, first checkout).
        {u"holdsApplications"_s, plan.deploymentSync.kind == DeploymentSyncKind::Svn &&
                                     committer != node.id && plan.node(committer) != nullptr}};
}

} // namespace

QByteArray startHere(const NodeNeeds &needs, const NodePlan &node, const ChangeSet &changes,
                     const BundleStamp &stamp, Delivery delivery)
{
    const EnglishTextScope english;
    QVariantMap values = nodeValues(needs.profile(), needs.plan(), node, changes);
    values.insert(requirementValues(needs, node, changes));
    values.insert(startOrderValues(needs, node));
    values.insert(restartValues(needs, node));

    const bool isFolder = delivery == Delivery::Folder;
    values.insert({{u"bundle"_s, stamp.deployment},
                   {u"hasNotes"_s, !changes.notes.isEmpty()},
                   {u"isNew"_s, isFolder || changes.fitsProductPack()},
                   {u"isFolder"_s, isFolder}});
    return renderDocument(kStartHereFileName, values);
}

} // namespace das
