#include "setup/script/operatescript.h"

#include "base/pack/jars.h"
#include "base/plan/databases.h"
#include "base/plan/sparklinks.h"
#include "base/plan/storedplan.h"
#include "base/profile/hostneeds.h"
#include "base/profile/startline.h"
#include "base/support/shellquote.h"
#include "setup/change/clusterkey.h"
#include "setup/output/nodebundles.h"
#include "setup/output/nodescript.h"

#include <QRegularExpression>
#include <QUrl>

namespace das {

namespace {

// The first lines of the generated scripts. They turn off ShellCheck's warnings about
// dollar signs in single quotes and about variables that a subshell changes, which are intended.
const QString kScriptHeader =
    u"#!/bin/sh\n# shellcheck disable=SC2016,SC2030,SC2031\nset -u\nLC_ALL=C\nexport LC_ALL\n"_s;

/// Returns the code of the script. portguard.sh needs the files up to itself in one piece, and
/// main.sh runs the command.
QByteArray operateCode()
{
    QStringList paths =
        u"run/output.sh run/owner.sh run/common.sh run/home.sh run/server.sh operate/log.sh "
        "operate/network.sh operate/events.sh operate/portguard.sh"_s.split(u' ');
    paths += shellFilePaths(u"run"_s) + shellFilePaths(u"operate"_s);
    paths.removeDuplicates();
    paths.removeOne("run/read.sh"_L1);
    paths.removeOne("operate/main.sh"_L1);
    return shellFiles(paths << u"operate/main.sh"_s);
}

QString shellAssignment(QLatin1StringView variable, const QString &value)
{
    return variable + u'=' + shellQuoted(value) + u'\n';
}

QString shellFlagAssignment(QLatin1StringView variable, bool isSet)
{
    return shellAssignment(variable, isSet ? u"1"_s : u"0"_s);
}

/// Generates the shell function `name`, which takes a command and runs it once for each of `lines`,
/// with that line as the arguments.
QString generateShellForEachFunction(QLatin1StringView name, QLatin1StringView arguments,
                                     const QStringList &lines)
{
    QString table = u"# Calls COMMAND once for each line below, with the arguments %2.\n"
                    "%1() { # COMMAND\n"
                    "    :\n"_s.arg(name, arguments);
    for (const QString &line : lines)
        table += u"    \"$1\" "_s + line + u'\n';
    return table + u"}\n"_s;
}

QString symlinkListShellFunction(const NodeNeeds &needs, const NodePlan &node)
{
    QStringList lines;
    for (const SparkLink &link : needs.sparkLinks(node))
        lines.append(u"%1 %2 || return 1"_s.arg(shellQuoted(link.path), link.kind()));
    return generateShellForEachFunction("each_planned_link"_L1, "LINK KIND"_L1, lines);
}

QStringList endpointsAsShellArguments(const QList<NetworkEndpoint> &connections, bool mustBeOpen)
{
    QStringList lines;
    for (const NetworkEndpoint &target : connections) {
        const bool hasHostName = !target.host.isEmpty() && !target.host.contains(u' ');
        if (target.mustBeOpen == mustBeOpen && hasHostName && !target.port.isEmpty())
            lines.append(shellQuoted(target.host) + u' ' + shellQuoted(target.port) + u' ' +
                         shellQuoted(target.purpose));
    }
    return lines;
}

/// Returns the paths of all files that a deployment can change on a node. The command "inspect"
/// reports the hash of each one.
QStringList pathsChangedByDeployment(const ProductProfile &profile, const ClusterPlan &plan)
{
    QStringList paths;
    for (const FileEditRules &file : profile.files)
        paths.append(file.path);
    if (hasKeystoreFile(plan))
        paths += deployedKeystorePaths(profile);
    for (const QString &jar : jarPathsInPlan(plan)) {
        if (jar.isEmpty())
            continue;
        for (const QString &folder : {profile.driverFolder, profile.osgiBundleFolder})
            paths.append(folder + u'/' + jar.section(u'/', -1));
    }
    paths.removeDuplicates();
    return paths;
}

QString serverPathVariables(const ProductProfile &profile)
{
    return shellAssignment("analytics_folder"_L1, profile.analyticsFolder()) +
           shellAssignment("configuration"_L1, profile.configuration) +
           shellAssignment("log"_L1, logFile(profile));
}

/// Returns the value of `planned_databases`, which run/databases.sh describes.
QString plannedDatabaseTable(const ClusterPlan &plan, const NodePlan &node)
{
    QStringList rows;
    const auto addRow = [&](const QString &purpose, const Database &database) {
        if (database.isPlanned())
            rows.append(u"%1\t%2\t%3"_s.arg(purpose, effectiveDatabaseUser(plan, database),
                                            withoutUrlPassword(jdbcUrl(plan, database))));
    };
    if (const Database local = localRegistryDatabase(plan, node);
        !(local.name + local.url).isEmpty())
        addRow(kLocalRegistryJsonKey, local);
    for (const SharedDatabase &database : sharedDatabases()) {
        if (database.isNeededBy(plan))
            addRow(database.key, plan.databases.*database.member);
    }
    if (const EventStorePlan &store = plan.eventStore; store.kind == EventStoreKind::HBase) {
        const QString port = u':' + QString::number(store.zookeeperPort);
        rows.append(u"eventStore\t\thbase://"_s + store.zookeeperQuorum.join(port + u',') + port +
                    store.znodeParent);
    }
    return rows.join(u'\n');
}

QString subversionShellVariables(const DeploymentSyncPlan &sync)
{
    static const QRegularExpression trailingSlashes(u"/+\\z"_s);
    static const QHash<QString, int> defaultPorts{
        {u"http"_s, 80}, {u"https"_s, 443}, {u"svn"_s, 3690}};
    const QString url = sync.kind == DeploymentSyncKind::Svn
                            ? sync.url.trimmed().remove(trailingSlashes)
                            : QString();
    QUrl canonicalUrl(url); // The command "svn info" prints a URL in this form.
    if (canonicalUrl.port() == defaultPorts.value(canonicalUrl.scheme()))
        canonicalUrl.setPort(-1);
    return shellAssignment("svn_url"_L1, url) +
           shellAssignment("canonical_svn_url"_L1, canonicalUrl.toString(QUrl::FullyEncoded)) +
           shellFlagAssignment("appends_tenant"_L1, sync.appendTenantId);
}

/// Returns the variable that lists the nodes of the plan, in the form of the history.
QString nodeListShellVariable(const ClusterPlan &plan)
{
    QStringList nodes;
    for (const NodePlan &node : plan.nodes)
        nodes.append(u"node=%1\t%2\t%3"_s.arg(node.id, node.ip, node.home));
    return shellAssignment("cluster_nodes"_L1, nodes.join(u'\n'));
}

QString eventPortVariables(const NodeNeeds &needs, const NodePlan &node)
{
    const ClusterPlan &plan = needs.plan();
    QString otherReceiver;
    if (isHaWorker(plan, node)) {
        for (const NodePlan &other : plan.nodesWith(Role::Receiver)) {
            if (other.id != node.id && isHaWorker(plan, other))
                otherReceiver = other.ip + u':' + needs.eventPorts(other).value(0);
        }
    }
    return shellAssignment("event_ports"_L1, needs.eventPorts(node).join(u',')) +
           shellAssignment("other_receiver"_L1, otherReceiver);
}

/// Returns the beginning of the script with which a unit closes the event ports.
QString portGuardSettings(const NodeNeeds &needs, const NodePlan &node)
{
    return kScriptHeader +
           u"# Written by DAS Setup. It closes the event ports while the server starts.\n"_s +
           eventPortVariables(needs, node) +
           shellAssignment("timeout"_L1, QString::number(needs.plan().ssh.timeoutSeconds)) +
           serverPathVariables(needs.profile());
}

QString portListShellFunctions(const NodeNeeds &needs, const NodePlan &node)
{
    QStringList listeningPortRows;
    for (const EffectivePort &port : needs.ports().portsOpenedBy(node))
        listeningPortRows.append(QString::number(port.number) + u' ' +
                                 shellQuoted(port.description));
    const QList<NetworkEndpoint> connections =
        needs.services() + peerEndpoints(needs.plan(), needs.ports(), node);
    return generateShellForEachFunction("each_port"_L1, "PORT PURPOSE"_L1, listeningPortRows) +
           generateShellForEachFunction("each_service"_L1, "HOST PORT PURPOSE"_L1,
                                        endpointsAsShellArguments(connections, true)) +
           generateShellForEachFunction("each_peer"_L1, "HOST PORT PURPOSE"_L1,
                                        endpointsAsShellArguments(connections, false));
}

/// Returns the settings that describe the node and its installation folder.
QString folderSettings(const ProductProfile &profile, const ClusterPlan &plan, const NodePlan &node)
{
    return shellAssignment("node"_L1, node.id) + shellAssignment("address"_L1, node.ip) +
           shellAssignment("cluster_port"_L1, QString::number(node.port)) +
           shellAssignment("plan_home"_L1, node.home) +
           shellAssignment("domain"_L1, plan.cluster.domain) +
           shellAssignment("identity"_L1,
                           u"%1\t%2\t%3"_s.arg(plan.cluster.domain, node.ip, node.home)) +
           nodeListShellVariable(plan) + shellAssignment("product"_L1, profile.title) +
           shellAssignment("version_line"_L1, profile.versionLine) +
           shellAssignment("launcher"_L1, profile.launcher) + serverPathVariables(profile) +
           shellAssignment("index_id_files"_L1, profile.traits.indexNodeIdPaths.join(u'\n')) +
           shellAssignment("jar_folders"_L1,
                           profile.driverFolder + u'\n' + profile.osgiBundleFolder) +
           shellAssignment("status_files"_L1, pathsChangedByDeployment(profile, plan).join(u'\n')) +
           shellAssignment("planned_databases"_L1, plannedDatabaseTable(plan, node)) +
           subversionShellVariables(plan.deploymentSync);
}

/// Returns the settings that describe the host and the server of `node`.
QString hostSettings(const NodeNeeds &needs, const NodePlan &node)
{
    const ClusterPlan &plan = needs.plan();
    const QString heapSize =
        node.heapSize.isEmpty() ? needs.profile().traits.heapSize : node.heapSize;
    return shellAssignment("plan_timeout"_L1, QString::number(plan.ssh.timeoutSeconds)) +
           shellAssignment("roleless_command"_L1,
                           startCommandLine(needs.profile(), NodePlan(), false)) +
           shellAssignment("service"_L1, serviceName(node)) +
           shellAssignment("plan_java_home"_L1, needs.javaHome(node)) +
           shellAssignment("java_versions"_L1, needs.javaVersions()) +
           shellAssignment("hosts_lines"_L1, needs.hostsLines()) +
           shellFlagAssignment("has_second_address"_L1, mayListenOnOtherAddress(node)) +
           shellAssignment("second_address"_L1, secondAddress(node)) +
           shellAssignment("heap"_L1, QString::number(heapSizeInMegabytes(heapSize))) +
           shellAssignment("working_megabytes"_L1,
                           QString::number(workingSpaceMegabytes(plan, node))) +
           shellFlagAssignment("mounts_registry"_L1, plan.databases.registry.isPlanned()) +
           shellFlagAssignment("runs_spark"_L1, runsSparkWorker(plan, node)) +
           shellFlagAssignment("plan_closes_event_ports"_L1, plan.cluster.closesEventPorts) +
           eventPortVariables(needs, node) +
           shellAssignment("port_guard_settings"_L1, portGuardSettings(needs, node)) +
           symlinkListShellFunction(needs, node) + portListShellFunctions(needs, node);
}

} // namespace

QByteArray operateScript(const NodeNeeds &needs, const NodePlan &node, const QString &startCommand)
{
    static const QByteArray code = operateCode();
    // The script passes its own text on to new shells. A transport has set that variable already.
    const QString header = kScriptHeader + u": \"${das_script:=$(cat -- \"$0\")}\"\n"_s;
    return (header + folderSettings(needs.profile(), needs.plan(), node) +
            hostSettings(needs, node) + shellAssignment("start_command"_L1, startCommand))
               .toUtf8() +
           code;
}

QByteArray readScript(const QList<ProductProfile> &profiles, const FileSelection &selection)
{
    return (kScriptHeader + readScriptSettings(profiles, selection)).toUtf8() +
           shellFiles({u"run/output.sh"_s, u"run/owner.sh"_s, u"run/read.sh"_s}) +
           "\nrun_read \"$@\"\n";
}

} // namespace das
