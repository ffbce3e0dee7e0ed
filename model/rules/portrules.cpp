#include "profile/ports.h"
#include "rules/rules.h"
#include "rules/ruletools.h"
#include "support/text.h"

#include <QSet>

#include <algorithm>
#include <optional>

namespace das {

namespace {

bool isHazelcastPort(const EffectivePort &port)
{
    return port.id == "hazelcast"_L1;
}

/// A port number that two nodes on the same host both open.
struct PortCollision {
    const EffectivePort *left = nullptr;
    const EffectivePort *right = nullptr;

    int number() const { return left->number; }
};

/// Returns the ports that occur in both lists. A collision of two Hazelcast ports is omitted,
/// because checkDuplicateClusterPorts() reports it. The result holds pointers to elements of `left`
/// and `right`, so both lists must outlive it.
QList<PortCollision> findPortCollisions(const QList<EffectivePort> &left,
                                        const QList<EffectivePort> &right)
{
    QList<PortCollision> collisions;
    for (const EffectivePort &leftPort : left)
        for (const EffectivePort &rightPort : right)
            if (leftPort.number == rightPort.number &&
                !(isHazelcastPort(leftPort) && isHazelcastPort(rightPort)))
                collisions.append(PortCollision{&leftPort, &rightPort});
    return collisions;
}

/// Returns the port numbers that occur more than once in `ports`.
QList<int> duplicatePortNumbers(const QList<EffectivePort> &ports)
{
    QList<int> portNumbers;
    for (qsizetype i = 0; i < ports.size(); ++i)
        for (qsizetype j = i + 1; j < ports.size(); ++j)
            if (ports[i].number == ports[j].number && !portNumbers.contains(ports[i].number))
                portNumbers.append(ports[i].number);
    return portNumbers;
}

QString joinPortNumbers(const QList<int> &portNumbers)
{
    QStringList texts;
    for (const int number : portNumbers)
        texts.append(QString::number(number));
    return texts.join(u", "_s);
}

QList<int> distinctPortNumbers(const QList<PortCollision> &collisions)
{
    QList<int> portNumbers;
    for (const PortCollision &collision : collisions)
        if (!portNumbers.contains(collision.number()))
            portNumbers.append(collision.number());
    return portNumbers;
}

Fix makeFreeClusterPortFix(const RuleInput &input, qsizetype index)
{
    const std::optional<int> port =
        PortAllocator(input.plan, input.profile).findFreeClusterPort(index);
    if (!port)
        return manualFix(Text::tr("Choose a free port"));
    return makeNodeFix(
        Text::tr("Use port %1 for %2").arg(QString::number(*port), nodeLabel(input.plan, index)),
        index, [value = *port](NodePlan &node) { node.port = value; });
}

Fix makeFreePortOffsetFix(const RuleInput &input, qsizetype index)
{
    const std::optional<int> offset =
        PortAllocator(input.plan, input.profile).findFreePortOffset(index);
    if (!offset)
        return manualFix(Text::tr("Move the nodes to different hosts"));
    return makeNodeFix(Text::tr("Use port offset %1 for %2")
                           .arg(QString::number(*offset), nodeLabel(input.plan, index)),
                       index, [value = *offset](NodePlan &node) { node.portOffset = value; });
}

void checkClusterPortRange(const RuleInput &input, Issues &issues)
{
    for (qsizetype i = 0; i < input.plan.nodes.size(); ++i)
        if (!isValidPortNumber(input.plan.nodes[i].port))
            issues.add(nodePlanKey(i, "port"_L1),
                       Text::tr("%1 is not a valid port").arg(input.plan.nodes[i].port),
                       Text::tr("Enter a port from 1 to 65535."), makeFreeClusterPortFix(input, i));
}

/// Reports nodes on one host that have the same Hazelcast port. Different port offsets do not help,
/// because the offset does not apply to that port (facts: clustering, port).
void checkDuplicateClusterPorts(const RuleInput &input, Issues &issues)
{
    const QList<NodePlan> &nodes = input.plan.nodes;
    for (qsizetype j = 1; j < nodes.size(); ++j) {
        for (qsizetype i = 0; i < j; ++i) {
            if (!areOnSameHost(nodes[i], nodes[j]) || nodes[i].port != nodes[j].port)
                continue;
            issues.add(nodePlanKey(j, "port"_L1),
                       Text::tr("%1 and %2 have the same address and port, %3:%4")
                           .arg(nodeLabel(input.plan, i), nodeLabel(input.plan, j), nodes[j].ip,
                                QString::number(nodes[j].port)),
                       Text::tr("Hazelcast would move one of them to another port, where other "
                                "nodes cannot find it."),
                       makeFreeClusterPortFix(input, j));
            break;
        }
    }
}

void checkPortOffsetRange(const RuleInput &input, Issues &issues)
{
    for (qsizetype i = 0; i < input.plan.nodes.size(); ++i) {
        const NodePlan &node = input.plan.nodes[i];
        int highestPort = node.portOffset;
        for (const EffectivePort &port : input.ports[i])
            if (port.isShiftedByPortOffset)
                highestPort = std::max(highestPort, port.number);
        if (node.portOffset >= 0 && highestPort <= 65535)
            continue;
        const int defaultOffset = input.profile == nullptr ? 0 : input.profile->traits.portOffset;
        const int suggestedOffset =
            PortAllocator(input.plan, input.profile).findFreePortOffset(i).value_or(defaultOffset);
        issues.add(
            nodePlanKey(i, "portOffset"_L1),
            Text::tr("Port offset %1 is not valid").arg(node.portOffset),
            node.portOffset < 0
                ? Text::tr("The port offset must be 0 or more.")
                : Text::tr("A port would become %1. The highest port is 65535.").arg(highestPort),
            makeNodeFix(
                Text::tr("Use port offset %1").arg(suggestedOffset), i,
                [suggestedOffset](NodePlan &changed) { changed.portOffset = suggestedOffset; }));
    }
}

void checkPortCollisionsWithinNode(const RuleInput &input, Issues &issues)
{
    for (qsizetype i = 0; i < input.plan.nodes.size(); ++i) {
        const NodePlan &node = input.plan.nodes[i];
        const QList<int> portNumbers = duplicatePortNumbers(input.ports[i]);
        if (portNumbers.isEmpty())
            continue;
        // The port offset does not apply to the Hazelcast port. If that port collides, suggest
        // another Hazelcast port; otherwise suggest another port offset.
        const bool involvesClusterPort = portNumbers.contains(node.port);
        issues.add(nodePlanKey(i, involvesClusterPort ? "port"_L1 : "portOffset"_L1),
                   Text::tr("%1 opens %2 twice")
                       .arg(nodeLabel(input.plan, i), joinPortNumbers(portNumbers)),
                   Text::tr("Two of its services use this port."),
                   involvesClusterPort ? makeFreeClusterPortFix(input, i)
                                       : makeFreePortOffsetFix(input, i));
    }
}

/// Returns the message for a port collision, such as "receiver1 and receiver2 both open
/// 192.0.2.1:10005 (JMX registry, HA management)".
QString collisionMessage(const ClusterPlan &plan, qsizetype firstNodeIndex,
                         qsizetype secondNodeIndex, const QList<PortCollision> &collisions)
{
    const PortCollision &firstCollision = collisions.first();
    const QString serviceNamesText =
        firstCollision.left->description == firstCollision.right->description
            ? firstCollision.left->description
            : firstCollision.left->description + u", "_s + firstCollision.right->description;
    const QString portText = u"%1:%2 (%3)"_s.arg(
        plan.nodes[secondNodeIndex].ip, QString::number(firstCollision.number()), serviceNamesText);
    const QString left = nodeLabel(plan, firstNodeIndex);
    const QString right = nodeLabel(plan, secondNodeIndex);
    const qsizetype additionalCollisionCount = distinctPortNumbers(collisions).size() - 1;
    if (additionalCollisionCount == 0)
        return Text::tr("%1 and %2 both open %3").arg(left, right, portText);
    return Text::tr("%1 and %2 both open %3 and %n more ports", nullptr,
                    int(additionalCollisionCount))
        .arg(left, right, portText);
}

/// Reports the ports that two nodes on the same host would both open. Port numbers are added to
/// `portsAlreadyReported` as they are reported, so that no collision is reported twice.
void checkPortCollisionsBetweenTwoNodes(const RuleInput &input, qsizetype leftNodeIndex,
                                        qsizetype rightNodeIndex, QSet<int> &portsAlreadyReported,
                                        Issues &issues)
{
    QList<PortCollision> leftNodeHazelcastCollisions;
    QList<PortCollision> rightNodeHazelcastCollisions;
    QList<PortCollision> portOffsetCollisions;
    for (const PortCollision &collision :
         findPortCollisions(input.ports[leftNodeIndex], input.ports[rightNodeIndex])) {
        if (isHazelcastPort(*collision.left))
            leftNodeHazelcastCollisions.append(collision);
        else if (isHazelcastPort(*collision.right))
            rightNodeHazelcastCollisions.append(collision);
        else if (!portsAlreadyReported.contains(collision.number()))
            portOffsetCollisions.append(collision);
    }
    for (const int number : distinctPortNumbers(portOffsetCollisions))
        portsAlreadyReported.insert(number);
    // The port offset does not apply to the Hazelcast port, so a collision of that port can only be
    // resolved by choosing another Hazelcast port.
    const auto reportClusterPortCollisions = [&](const QList<PortCollision> &collisions,
                                                 qsizetype nodeIndex) {
        if (!collisions.isEmpty())
            issues.add(
                nodePlanKey(nodeIndex, "port"_L1),
                collisionMessage(input.plan, leftNodeIndex, rightNodeIndex, collisions),
                Text::tr("No other service on the host may use the cluster port. The port offset "
                         "does not change it."),
                makeFreeClusterPortFix(input, nodeIndex));
    };
    reportClusterPortCollisions(leftNodeHazelcastCollisions, leftNodeIndex);
    reportClusterPortCollisions(rightNodeHazelcastCollisions, rightNodeIndex);
    if (!portOffsetCollisions.isEmpty())
        issues.add(
            nodePlanKey(rightNodeIndex, "portOffset"_L1),
            collisionMessage(input.plan, leftNodeIndex, rightNodeIndex, portOffsetCollisions),
            Text::tr("Both run on %1. The second one would fail to start. Nodes on one host "
                     "need different port offsets.")
                .arg(joinPortNumbers(distinctPortNumbers(portOffsetCollisions))),
            makeFreePortOffsetFix(input, rightNodeIndex));
}

/// Reports port collisions between nodes on the same host. If three nodes open the same port, the
/// second and third are each reported as colliding with the first.
void checkPortCollisionsBetweenNodes(const RuleInput &input, Issues &issues)
{
    const QList<NodePlan> &nodes = input.plan.nodes;
    for (qsizetype j = 1; j < nodes.size(); ++j) {
        QSet<int> portsAlreadyReported;
        for (qsizetype i = 0; i < j; ++i) {
            if (areOnSameHost(nodes[i], nodes[j]))
                checkPortCollisionsBetweenTwoNodes(input, i, j, portsAlreadyReported, issues);
        }
    }
}

constexpr Rule kPortRules[] = {
    {"node.port.range", Severity::Error, checkClusterPortRange, "ports, port offset"},
    {"cluster.port.shared", Severity::Error, checkDuplicateClusterPorts, "clustering, port"},
    {"node.offset.range", Severity::Error, checkPortOffsetRange, "ports, port offset"},
    {"node.ports.twice", Severity::Error, checkPortCollisionsWithinNode, "ports, collisions"},
    {"node.ports.collide", Severity::Error, checkPortCollisionsBetweenNodes, "ports, collisions"},
};

} // namespace

std::span<const Rule> portRules()
{
    return kPortRules;
}

} // namespace das
