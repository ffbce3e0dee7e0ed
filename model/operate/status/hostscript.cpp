#include "operate/status/hostscript.h"

#include "base/plan/sparklinks.h"
#include "base/plan/storedplan.h"
#include "base/profile/hostneeds.h"
#include "base/profile/startline.h"
#include "base/support/shellquote.h"
#include "setup/output/nodebundles.h"
#include "setup/output/nodescript.h"
#include "setup/output/portguard.h"
#include "setup/script/folderscript.h"
#include "setup/topology/connections.h"

namespace das {

namespace {

/// Returns the code of the script. It begins with the part that root copies for the unit, and ends
/// with the file that runs the command.
QByteArray hostCode()
{
    QStringList paths = QStringList(u"run/java.sh"_s) + kRunFiles + shellFilePaths(u"operate"_s);
    paths.removeIf([](const QString &path) {
        return kPortGuardFiles.contains(path) || path == "operate/main.sh"_L1;
    });
    return portGuardCode() + shellFiles(paths << u"operate/main.sh"_s);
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
    return generateShellForEachFunction("each_link"_L1, "LINK KIND"_L1, lines);
}

QStringList endpointsAsShellArguments(const QList<ExternalServer> &connections,
                                      ExternalServer::Check check)
{
    QStringList lines;
    for (const ExternalServer &target : connections) {
        if (target.check == check && !target.host.isEmpty())
            lines.append(shellQuoted(target.host) + u' ' + shellQuoted(target.port) + u' ' +
                         shellQuoted(target.purpose));
    }
    return lines;
}

/// Returns a line for each port of another node to which `node` connects. Only the first nodes of a
/// large plan are included.
QStringList peersAsShellArguments(const NodeNeeds &needs, const NodePlan &node)
{
    constexpr qsizetype kMaxPeerCount = 20;
    const QList<NodePlan> &nodes = needs.plan().nodes;
    const qsizetype own = needs.indexOf(node);
    QStringList lines;
    for (qsizetype i = 0; i < std::min(nodes.size(), kMaxPeerCount + 1); ++i) {
        const NodePlan &peer = nodes[i];
        for (const Connection &connection :
             i == own || peer.ip.isEmpty() ? QList<Connection>() : needs.connections()) {
            // The plan does not have the second address, on which the other ports may listen.
            if (connection.toNodes.contains(i) && connection.fromNodes.contains(own) &&
                (connection.nodePort.id == "hazelcast"_L1 || !mayListenOnOtherAddress(peer)))
                lines.append(
                    u"%1 %2 %3"_s.arg(shellQuoted(peer.ip), connection.port(),
                                      shellQuoted(peer.id + u": "_s + connection.purpose())));
        }
    }
    return lines;
}

QString portListShellFunctions(const NodeNeeds &needs, const NodePlan &node)
{
    QStringList listeningPortRows;
    for (const EffectivePort &port : needs.ports().portsOpenedBy(node))
        listeningPortRows.append(QString::number(port.number) + u' ' +
                                 shellQuoted(port.description));
    using enum ExternalServer::Check;
    return generateShellForEachFunction("each_port"_L1, "PORT PURPOSE"_L1, listeningPortRows) +
           generateShellForEachFunction("each_service"_L1, "HOST PORT PURPOSE"_L1,
                                        endpointsAsShellArguments(needs.services(), Fail)) +
           generateShellForEachFunction("each_found_service"_L1, "HOST PORT PURPOSE"_L1,
                                        endpointsAsShellArguments(needs.services(), Warn)) +
           generateShellForEachFunction("each_peer"_L1, "HOST PORT PURPOSE"_L1,
                                        peersAsShellArguments(needs, node));
}

/// Returns the settings that describe the host and the server of `node`.
QString hostSettings(const NodeNeeds &needs, const NodePlan &node)
{
    const ClusterPlan &plan = needs.plan();
    const QString heapSize =
        node.heapSize.isEmpty() ? needs.profile().traits.heapSize : node.heapSize;
    return shellAssignment("product"_L1, needs.profile().title) +
           shellAssignment("roleless_command"_L1,
                           startCommandLine(needs.profile(), NodePlan(), false)) +
           shellAssignment("service"_L1, serviceName(node)) + javaSettings(needs, node) +
           shellAssignment("hosts_lines"_L1, needs.hostsLines()) +
           shellFlagAssignment("has_second_address"_L1, mayListenOnOtherAddress(node)) +
           shellAssignment("second_address"_L1, secondAddress(node)) +
           shellAssignment("heap"_L1, QString::number(heapSizeInMegabytes(heapSize))) +
           shellAssignment("working_megabytes"_L1,
                           QString::number(workingSpaceMegabytes(plan, node))) +
           shellFlagAssignment("mounts_registry"_L1, plan.databases.registry.isPlanned()) +
           shellFlagAssignment("runs_spark"_L1, runsSparkWorker(plan, node)) +
           shellFlagAssignment("plan_closes_event_ports"_L1, plan.cluster.closesEventPorts) +
           shellAssignment("port_guard_settings"_L1, portGuardSettings(needs, node)) +
           symlinkListShellFunction(needs, node) + portListShellFunctions(needs, node);
}

} // namespace

QByteArray hostScript(const NodeNeeds &needs, const NodePlan &node, const QString &startCommand,
                      const QStringList &otherEventPorts)
{
    static const QByteArray code = hostCode();
    return (folderSettings(needs.profile(), needs.plan(), node) + hostSettings(needs, node) +
            eventPortVariables(needs, node, otherEventPorts) +
            shellAssignment("start_command"_L1, startCommand))
               .toUtf8() +
           code;
}

} // namespace das
