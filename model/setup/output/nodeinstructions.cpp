#include "setup/output/nodeinstructions.h"

#include "base/pack/applications.h"
#include "base/pack/jardownloads.h"
#include "base/pack/jars.h"
#include "base/plan/databaseservers.h"
#include "base/plan/sparklinks.h"
#include "base/profile/hostneeds.h"
#include "base/profile/startline.h"
#include "base/support/languages.h"
#include "base/support/shellquote.h"
#include "setup/output/clientsteps.h"
#include "setup/output/documenttemplate.h"
#include "setup/output/nodebundles.h"
#include "setup/output/rootfiles.h"
#include "setup/records/noderecord.h"

#include <QDir>
#include <QFileInfo>

#include <algorithm>

namespace das {

namespace {

/// Returns the values that say when `node` starts.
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
            {u"firstPort"_s, earlierNodes.value(0).port},
            // The port opens minutes before the first commit has ended.
            {u"probes"_s, committer.isEmpty() ? probes.join(u" || "_s) : QString()},
            {u"makesFirstCommit"_s, hasOtherNodes && committer == node.id},
            {u"awaitedCommitter"_s, committer == node.id ? QString() : committer},
            {u"awaitedNode"_s, committer.isEmpty() || earlierNodes.value(0).id == committer
                                   ? QString()
                                   : earlierNodes.value(0).id},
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
        const QString source = jar.mavenCoordinates.isEmpty()
                                   ? QString(jar.page)
                                   : u"Maven Central (%1)"_s.arg(jar.mavenCoordinates);
        texts.append(u"%1/%2, from %3"_s.arg(folder, jar.name, source));
    };
    for (const DatabaseConnection &connection : connectionsWithoutDriver(plan)) {
        if (!changes.drivers.pathByType.contains(connection.type->name))
            add(profile.driverFolder, driverToDownload(connection));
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
    QVariantList services;
    for (const ExternalServer &service : needs.services()) {
        const QVariantMap row{
            {u"purpose"_s, service.purpose}, {u"host"_s, service.host}, {u"port"_s, service.port}};
        if (!services.contains(row))
            services.append(row);
    }
    const QStringList missingJars = missingJarTexts(profile, plan, changes);
    const QStringList linkCommands = sparkSymlinkCommands(needs, node);
    // Spark's executors fail if the host cannot resolve its own name (facts: spark, own host name).
    const QString ownAddress =
        runsSparkWorker(plan, node) && looksLikeIpAddress(node.ip) ? node.ip : QString();
    QStringList closedPorts;
    QStringList unprotectedPorts;
    for (const EffectivePort &port : portsToKeepClosed(needs.connections(), needs.indexOf(node)))
        (port.peerKind == "closed"_L1 ? closedPorts : unprotectedPorts)
            .append(QString::number(port.number));
    return {{u"memory"_s, isAnalyzer ? 6 : 4},
            {u"disk"_s, (workingSpaceMegabytes(plan, node) + 1023) / 1024},
            {u"packName"_s, pack},
            {u"pack"_s, shellQuoted(pack)},
            {u"owner"_s, quotedServerUser(plan)},
            {u"hasMissingJars"_s, !missingJars.isEmpty()},
            {u"missingJars"_s, missingJars},
            {u"hasServices"_s, !services.isEmpty()},
            {u"services"_s, services},
            {u"ports"_s, portsByPeers(portsToOpen(needs.connections(), needs.indexOf(node)), plan)},
            {u"closedPorts"_s, closedPorts.join(u' ')},
            {u"unprotectedPorts"_s, unprotectedPorts.join(u',')},
            {u"pagesTable"_s, u"das"_s + unprotectedPorts.value(0)},
            {u"hasPortGuard"_s, needs.hasPortGuard(node)},
            {u"umask"_s, needs.umask()},
            {u"needsSingleInterface"_s, isAnalyzer && !profile.traits.readsSparkLocalIp},
            {u"needsEqualTimeZones"_s, plan.cluster.timeZone.isEmpty() && plan.nodes.size() > 1},
            {u"hasHostNames"_s, !needs.hostsLines().isEmpty()},
            {u"ownAddress"_s, ownAddress},
            {u"hasLinks"_s, !linkCommands.isEmpty()},
            {u"linkCommands"_s, linkCommands}};
}

/// Returns the values for the first start, above all for the way without node.sh.
QVariantMap firstStartValues(const ProductProfile &profile, const ClusterPlan &plan,
                             const NodePlan &node, const ChangeSet &changes)
{
    const QString committer = plan.deploymentSync.autoCommitNodeId;
    const bool usesSubversion =
        plan.deploymentSync.kind == DeploymentSyncKind::Svn && plan.node(committer) != nullptr;
    QStringList deletedFiles;
    for (const QString &path : changes.deletedPaths())
        deletedFiles.append(kHomeVariable + u'/' + shellQuoted(path));
    return {
        {u"deletedFiles"_s, deletedFiles.join(u' ')},
        {u"startCommand"_s, startCommandLine(profile, node, changes.areRolesSetInStartScript)},
        {u"consoleUrl"_s, consoleUrl(profile, plan, node)},
        {u"artifactFolder"_s, artifactFolder(profile)},
        // The launcher's command "start" appends its own -DdisableMl=false (facts: launcher,
        // flags).
        {u"hasMachineLearner"_s,
         javaPropertiesForRoles(profile, node.roles).contains(u"disableMl"_s)},
        {u"launcher"_s, profile.launcher},
        {u"usesSubversion"_s, usesSubversion},
        // Without node.sh, nothing else guards the checkout (facts: subversion, first checkout).
        {u"holdsApplications"_s, usesSubversion && committer != node.id}};
}

/// Returns the values for the steps of a restart (facts: event processing, full stop).
QVariantMap restartValues(const NodeNeeds &needs, const NodePlan &node, const Pause &pause)
{
    const ClusterPlan &plan = needs.plan();
    constexpr qsizetype kMaxPortsOfIptables = 15;
    QStringList eventPorts =
        node.roles.testFlag(Role::Receiver) ? needs.eventPorts(node) : QStringList();
    eventPorts += pause.earlierEventPorts.value(node.id);
    eventPorts.removeDuplicates();
    eventPorts = eventPorts.mid(0, kMaxPortsOfIptables);
    const bool hasTasks = !pause.tasks().isEmpty();
    const QString firstReceiver = preferredReceiverId(plan);
    return {
        {u"eventPorts"_s, eventPorts.join(u',')},
        // Two nodes on one host must not share a table of the firewall.
        {u"table"_s, u"das"_s + eventPorts.value(0)},
        {u"hasReceivers"_s, !firstReceiver.isEmpty()},
        {u"earlierReceiver"_s, firstReceiver == node.id ? QString() : firstReceiver},
        {u"closesLast"_s, firstReceiver == node.id && plan.nodesWith(Role::Receiver).size() > 1},
        {u"hasOtherNodes"_s, plan.nodes.size() > 1},
        {u"isOnlyDashboard"_s, plan.nodes.size() > 1 && isOnlyDashboard(node) && !hasTasks},
        {u"hasDashboardNodes"_s, std::ranges::any_of(plan.nodes, isOnlyDashboard) && !hasTasks},
        {u"rolelessCommand"_s, ownsIndexShards(needs.profile(), node)
                                   ? startCommandLine(needs.profile(), NodePlan(), false)
                                   : QString()}};
}

/// Returns the values with which UPDATE.txt names the sender's comparison.
QVariantMap changeValues(const ClusterChange &change)
{
    const QStringList lines = change.describe().replaceInStrings(u"→"_s, u"->"_s);
    return {{u"hasChange"_s, !lines.isEmpty()},
            {u"changeLines"_s, lines},
            {u"earlierTime"_s, change.earlierTime.toUTC().toString(kDocumentTimeFormat)},
            {u"retentionDays"_s,
             change.newRetentionDays > 0 ? QString::number(change.newRetentionDays) : QString()},
            {u"changesTimeZone"_s, change.changesTimeZone},
            {u"needsImportByClients"_s, change.needsImportByClients()},
            {u"risksOnNodes"_s, change.risksOnNodes.join(u", "_s)},
            {u"hasConfirmedRisks"_s, !change.confirmedRisks.isEmpty()},
            {u"confirmedRisks"_s, change.confirmedRisks}};
}

/// Returns the values of both texts. Those that are used in commands are quoted for the shell.
QVariantMap commonValues(const NodeNeeds &needs, const NodePlan &node, const BundleStamp &stamp,
                         Delivery delivery)
{
    const ProductProfile &profile = needs.profile();
    const ClusterPlan &plan = needs.plan();
    const QString jdk = needs.javaHome(node);
    const QString serverFolder = QDir::cleanPath(u"$DAS_HOME/"_s + profile.analyticsFolder());
    QVariantMap values{
        {u"node"_s, node.id},
        {u"cluster"_s, clusterDisplayName(plan)},
        {u"product"_s, profile.title},
        {u"address"_s, isStandalone(plan) && !node.hostName.isEmpty() ? node.hostName : node.ip},
        {u"roles"_s, roleNames(node.roles).join(u", "_s)},
        {u"bundle"_s, stamp.deployment},
        {u"time"_s, timeOfDeploymentId(stamp.deployment).toString(kDocumentTimeFormat)},
        {u"isFolder"_s, delivery == Delivery::Folder},
        {u"zip"_s, shellQuoted(node.id + u".zip"_s)},
        {u"jdk"_s, jdk.isEmpty() ? u"/usr/lib/jvm/java-8-openjdk-amd64"_s : shellQuoted(jdk)},
        {u"hasHome"_s, !node.home.isEmpty()},
        {u"home"_s, shellQuoted(node.home.isEmpty() ? u"/opt/"_s + profile.id : node.home)},
        {u"service"_s, serviceName(node)},
        {u"rootFolder"_s, u"~root/"_s + serviceName(node)},
        {u"logFile"_s, logFile(profile)},
        {u"vaultFolder"_s, plan.cluster.usesSecureVault ? serverFolder : QString()}};
    values.insert(startOrderValues(needs, node));
    return values;
}

} // namespace

QByteArray startHere(const NodeNeeds &needs, const NodePlan &node, const ChangeSet &changes,
                     const BundleStamp &stamp, Delivery delivery)
{
    const EnglishTextScope english;
    QVariantMap values = commonValues(needs, node, stamp, delivery);
    values.insert(requirementValues(needs, node, changes));
    values.insert(firstStartValues(needs.profile(), needs.plan(), node, changes));
    const bool isFolder = delivery == Delivery::Folder;
    values.insert({{u"hasNotes"_s, !changes.notes.isEmpty()},
                   {u"isNew"_s, isFolder || changes.fitsProductPack()},
                   {u"needsPack"_s, !isFolder && changes.fitsProductPack()}});
    return renderDocument(kStartHereFileName, values);
}

QByteArray updateInstructions(const NodeNeeds &needs, const NodePlan &node,
                              const BundleStamp &stamp, Delivery delivery,
                              const std::optional<ClusterChange> &change, const Pause &pause)
{
    const EnglishTextScope english;
    QVariantMap values = commonValues(needs, node, stamp, delivery);
    values.insert(restartValues(needs, node, pause));
    values.insert(pauseValues(pause));
    if (change && !change->isFirstInstallation() && !change->isUnknown)
        values.insert(changeValues(*change));
    NodePlan firstInstalled = node;
    firstInstalled.id = pause.firstNames.value(node.id, node.id);
    values.insert(u"service"_s, serviceName(firstInstalled));
    return renderDocument(kUpdateFileName, values);
}

} // namespace das
