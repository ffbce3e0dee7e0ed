#include "setup/output/portguard.h"

#include "setup/output/nodescript.h"

namespace das {

QString eventPortVariables(const NodeNeeds &needs, const NodePlan &node,
                           const QStringList &otherPorts)
{
    const ClusterPlan &plan = needs.plan();
    QString otherReceiver;
    if (isHaWorker(plan, node)) {
        for (const NodePlan &other : plan.nodesWith(Role::Receiver)) {
            if (other.id != node.id && isHaWorker(plan, other))
                otherReceiver = other.ip + u':' + needs.eventPorts(other).value(0);
        }
    }
    QStringList ports = needs.eventPorts(node) + otherPorts;
    ports.removeDuplicates();
    return shellAssignment("event_ports"_L1, ports.join(u',')) +
           shellAssignment("other_receiver"_L1, otherReceiver);
}

QString portGuardSettings(const NodeNeeds &needs, const NodePlan &node)
{
    return kScriptHeader +
           u"# Written by DAS Setup. It closes the event ports while the server starts.\n"_s +
           eventPortVariables(needs, node) +
           shellAssignment("timeout"_L1, QString::number(needs.plan().ssh.timeoutSeconds)) +
           serverPathVariables(needs.profile());
}

QByteArray portGuardCode()
{
    static const QByteArray code = "# The unit's copy of the script begins here.\n" +
                                   sharedServerCode() + shellFiles(kPortGuardFiles) +
                                   "# The unit's copy of the script ends here.\n";
    return code;
}

QByteArray portGuardScript(const NodeNeeds &needs, const NodePlan &node)
{
    return portGuardSettings(needs, node).toUtf8() + '\n' + portGuardCode() +
           "run_port_guard \"$@\"\n";
}

} // namespace das
