#include "base/plan/clusterplan.h"
#include "setup/services/probe.h"
#include "setup/services/probecatalog.h"

#include "base/support/process.h"
#include "base/support/text.h"
#include "setup/services/hosts/localports.h"

#include <QHostAddress>
#include <QNetworkInterface>

#include <algorithm>

namespace das {

namespace {

/// Returns a comma-separated list in which each port has the form "NUMBER (DESCRIPTION)".
QString formatPortList(const QList<EffectivePort> &ports)
{
    QStringList portDescriptions;
    for (const EffectivePort &port : ports)
        portDescriptions.append(u"%1 (%2)"_s.arg(port.number).arg(port.description));
    return portDescriptions.join(", "_L1);
}

QVariantList portNumbers(const QList<EffectivePort> &ports)
{
    QVariantList portNumberArray;
    for (const EffectivePort &port : ports)
        portNumberArray.append(port.number);
    return portNumberArray;
}

/// Returns the process ID of the node's DAS server from wso2carbon.pid, or 0 if the server is not
/// running.
///
/// The file is normally in the installation folder. If `startScriptPath` is in a subfolder, as in
/// "wso2/analytics/bin/wso2server.sh", then wso2/analytics/wso2carbon.pid is tried too.
qint64 runningServerPid(const NodePlan &node, const QString &startScriptPath)
{
    if (const qint64 pid = readServerPid(node.home + u"/wso2carbon.pid"_s))
        return pid;
    const QString folderAboveBin = startScriptPath.section(u"/bin/"_s, 0, 0);
    return folderAboveBin == startScriptPath || folderAboveBin.isEmpty()
               ? 0
               : readServerPid(u"%1/%2/wso2carbon.pid"_s.arg(node.home, folderAboveBin));
}

void testPorts(const NodePlan &node, const QList<EffectivePort> &ports,
               const QString &startScriptPath, ProbeRun &run)
{
    const QList<EffectivePort> occupiedPorts = findPortsInUse(ports, node);
    if (occupiedPorts.isEmpty())
        return run.report(CheckId::Ports, State::Passed,
                          Text::tr("All %1 ports of %2 are free").arg(ports.size()).arg(node.id));
    const QVariantMap details{{u"taken"_s, portNumbers(occupiedPorts)}};
    if (const qint64 pid = runningServerPid(node, startScriptPath))
        return run.report(CheckId::Ports, State::Warning,
                          Text::tr("%1 is already running (process %2) and uses %3")
                              .arg(node.id, QString::number(pid), formatPortList(occupiedPorts)),
                          Text::tr("Stop it before its files are replaced"), details);
    const bool isRequiredPortTaken = std::ranges::any_of(
        occupiedPorts, [](const EffectivePort &port) { return port.peerKind != "none"_L1; });
    run.report(
        CheckId::Ports, isRequiredPortTaken ? State::Error : State::Warning,
        Text::tr("Another program on this computer uses ports of %1: %2")
            .arg(node.id, formatPortList(occupiedPorts)),
        Text::tr("Find it with “ss -ltnp” and stop it, or use another port or port offset for %1")
            .arg(node.id),
        details);
}

} // namespace

QList<ProbeTask> hostsTestTasks(const ProbeInput &input)
{
    QList<ProbeTask> tasks;
    if (input.profile == nullptr)
        return tasks;
    const QList<QHostAddress> localAddresses = QNetworkInterface::allAddresses();
    for (qsizetype i = 0; i < input.plan.nodes.size(); ++i) {
        const NodePlan &node = input.plan.nodes[i];
        if (!isLocalAddress(node.ip, localAddresses))
            continue;
        const auto testNodePorts =
            [node, startScriptPath = input.profile->launcher,
             ports = effectivePorts(*input.profile, input.plan, node)](ProbeRun &probeRun) {
                testPorts(node, ports, startScriptPath, probeRun);
            };
        tasks.append({ServiceId::Hosts,
                      node.ip,
                      u"nodes/%1/ip"_s.arg(i),
                      {CheckId::Ports},
                      {},
                      {},
                      testNodePorts});
    }
    return tasks;
}

} // namespace das
