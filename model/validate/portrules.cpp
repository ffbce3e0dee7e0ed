#include "profile/ports.h"
#include "support/text.h"
#include "validate/rules.h"
#include "validate/ruletools.h"

#include <QSet>

#include <algorithm>
#include <optional>

namespace das {

namespace {

bool isHazelcast(const EffectivePort &port)
{
    return port.id == "hazelcast"_L1;
}

/// One number that two nodes of a machine open.
struct Collision {
    const EffectivePort *left = nullptr;
    const EffectivePort *right = nullptr;

    int number() const { return left->number; }
};

/// The pairs of equal numbers, which point into both lists; two Hazelcast ports are the business
/// of cluster.port.shared.
QList<Collision> collisionsOf(const QList<EffectivePort> &left, const QList<EffectivePort> &right)
{
    QList<Collision> collisions;
    for (const EffectivePort &a : left)
        for (const EffectivePort &b : right)
            if (a.number == b.number && !(isHazelcast(a) && isHazelcast(b)))
                collisions.append(Collision{&a, &b});
    return collisions;
}

/// The numbers that one node opens twice.
QList<int> numbersTwice(const QList<EffectivePort> &ports)
{
    QList<int> numbers;
    for (qsizetype i = 0; i < ports.size(); ++i)
        for (qsizetype j = i + 1; j < ports.size(); ++j)
            if (ports[i].number == ports[j].number && !numbers.contains(ports[i].number))
                numbers.append(ports[i].number);
    return numbers;
}

bool isOneMachine(const NodePlan &left, const NodePlan &right)
{
    const QStringView ip = QStringView(left.ip).trimmed();
    return !ip.isEmpty() && ip == QStringView(right.ip).trimmed();
}

QString listed(const QList<int> &numbers)
{
    QStringList texts;
    for (const int number : numbers)
        texts.append(QString::number(number));
    return texts.join(u", "_s);
}

QList<int> numbersOf(const QList<Collision> &collisions)
{
    QList<int> numbers;
    for (const Collision &collision : collisions)
        if (!numbers.contains(collision.number()))
            numbers.append(collision.number());
    return numbers;
}

Fix portFix(const RuleInput &input, qsizetype index)
{
    const std::optional<int> port = FreePorts(input.plan, input.profile).findFreeClusterPort(index);
    if (!port)
        return byHand(Text::tr("Choose a free port"));
    return nodeFix(
        Text::tr("Use port %1 for %2").arg(QString::number(*port), nodeLabel(input.plan, index)),
        index, [value = *port](NodePlan &node) { node.port = value; });
}

Fix offsetFix(const RuleInput &input, qsizetype index)
{
    const std::optional<int> offset = FreePorts(input.plan, input.profile).findFreeOffset(index);
    if (!offset)
        return byHand(Text::tr("Move the nodes to different hosts"));
    return nodeFix(Text::tr("Use port offset %1 for %2")
                       .arg(QString::number(*offset), nodeLabel(input.plan, index)),
                   index, [value = *offset](NodePlan &node) { node.portOffset = value; });
}

void portRange(const RuleInput &input, Issues &issues)
{
    for (qsizetype i = 0; i < input.plan.nodes.size(); ++i)
        if (!isPort(input.plan.nodes[i].port))
            issues.add(nodeKey(i, "port"_L1),
                       Text::tr("%1 is not a valid port").arg(input.plan.nodes[i].port),
                       Text::tr("Enter a port from 1 to 65535."), portFix(input, i));
}

/// No offset moves localMemberPort (facts: clustering, port).
void portShared(const RuleInput &input, Issues &issues)
{
    const QList<NodePlan> &nodes = input.plan.nodes;
    for (qsizetype j = 1; j < nodes.size(); ++j) {
        for (qsizetype i = 0; i < j; ++i) {
            if (!isOneMachine(nodes[i], nodes[j]) || nodes[i].port != nodes[j].port)
                continue;
            issues.add(nodeKey(j, "port"_L1),
                       Text::tr("%1 and %2 have the same address and port, %3:%4")
                           .arg(nodeLabel(input.plan, i), nodeLabel(input.plan, j), nodes[j].ip,
                                QString::number(nodes[j].port)),
                       Text::tr("Hazelcast would move one of them to another port, where other "
                                "nodes cannot find it."),
                       portFix(input, j));
            break;
        }
    }
}

void offsetRange(const RuleInput &input, Issues &issues)
{
    for (qsizetype i = 0; i < input.plan.nodes.size(); ++i) {
        const NodePlan &node = input.plan.nodes[i];
        int highest = node.portOffset;
        for (const EffectivePort &port : input.ports[i])
            if (port.followsOffset)
                highest = std::max(highest, port.number);
        if (node.portOffset >= 0 && highest <= 65535)
            continue;
        const int stock = input.profile == nullptr ? 0 : input.profile->traits.portOffset;
        const int better = FreePorts(input.plan, input.profile).findFreeOffset(i).value_or(stock);
        issues.add(
            nodeKey(i, "portOffset"_L1),
            Text::tr("Port offset %1 is not valid").arg(node.portOffset),
            node.portOffset < 0
                ? Text::tr("The port offset must be 0 or more.")
                : Text::tr("A port would become %1. The highest port is 65535.").arg(highest),
            nodeFix(Text::tr("Use port offset %1").arg(better), i,
                    [better](NodePlan &changed) { changed.portOffset = better; }));
    }
}

void portsTwice(const RuleInput &input, Issues &issues)
{
    for (qsizetype i = 0; i < input.plan.nodes.size(); ++i) {
        const NodePlan &node = input.plan.nodes[i];
        const QList<int> numbers = numbersTwice(input.ports[i]);
        if (numbers.isEmpty())
            continue;
        // By Hazelcast port where that is what is in the way, else by offset.
        const bool hazelcast = numbers.contains(node.port);
        issues.add(nodeKey(i, hazelcast ? "port"_L1 : "portOffset"_L1),
                   Text::tr("%1 opens %2 twice").arg(nodeLabel(input.plan, i), listed(numbers)),
                   Text::tr("Two of its services use this port."),
                   hazelcast ? portFix(input, i) : offsetFix(input, i));
    }
}

/// "receiver1 and receiver2 both open 192.168.48.205:10005 (JMX registry, HA management)"
QString meetingText(const ClusterPlan &plan, qsizetype leftNode, qsizetype rightNode,
                    const QList<Collision> &collisions)
{
    const Collision &first = collisions.first();
    const QString what = first.left->description == first.right->description
                             ? first.left->description
                             : first.left->description + u", "_s + first.right->description;
    const QString place =
        u"%1:%2 (%3)"_s.arg(plan.nodes[rightNode].ip, QString::number(first.number()), what);
    const QString left = nodeLabel(plan, leftNode);
    const QString right = nodeLabel(plan, rightNode);
    const qsizetype further = numbersOf(collisions).size() - 1;
    if (further == 0)
        return Text::tr("%1 and %2 both open %3").arg(left, right, place);
    return Text::tr("%1 and %2 both open %3, and further ports: %4")
        .arg(left, right, place, QString::number(further));
}

/// Two nodes of one machine; `told` are the ports that were named beside an earlier node.
void pairCollides(const RuleInput &input, qsizetype left, qsizetype right, QSet<int> &told,
                  Issues &issues)
{
    QList<Collision> ofLeftHazelcast;
    QList<Collision> ofRightHazelcast;
    QList<Collision> ofOffsets;
    for (const Collision &collision : collisionsOf(input.ports[left], input.ports[right])) {
        if (isHazelcast(*collision.left))
            ofLeftHazelcast.append(collision);
        else if (isHazelcast(*collision.right))
            ofRightHazelcast.append(collision);
        else if (!told.contains(collision.number()))
            ofOffsets.append(collision);
    }
    for (const int number : numbersOf(ofOffsets))
        told.insert(number);
    // No offset moves a Hazelcast port, so that one is the wrong one.
    const auto tellHazelcast = [&](const QList<Collision> &collisions, qsizetype wrong) {
        if (!collisions.isEmpty())
            issues.add(
                nodeKey(wrong, "port"_L1), meetingText(input.plan, left, right, collisions),
                Text::tr("No other service on the host may use the cluster port. The port offset "
                         "does not change it."),
                portFix(input, wrong));
    };
    tellHazelcast(ofLeftHazelcast, left);
    tellHazelcast(ofRightHazelcast, right);
    if (!ofOffsets.isEmpty())
        issues.add(nodeKey(right, "portOffset"_L1), meetingText(input.plan, left, right, ofOffsets),
                   Text::tr("Both run on %1. The second one would fail to start. Nodes on one host "
                            "need different port offsets.")
                       .arg(listed(numbersOf(ofOffsets))),
                   offsetFix(input, right));
}

/// Every pair on one machine. Where several nodes meet on the same ports, each is named once,
/// beside the first that has them.
void portsCollide(const RuleInput &input, Issues &issues)
{
    const QList<NodePlan> &nodes = input.plan.nodes;
    for (qsizetype j = 1; j < nodes.size(); ++j) {
        QSet<int> told;
        for (qsizetype i = 0; i < j; ++i) {
            if (isOneMachine(nodes[i], nodes[j]))
                pairCollides(input, i, j, told, issues);
        }
    }
}

constexpr Rule kPortRules[] = {
    {"node.port.range", Severity::Error, portRange, "ports, port offset"},
    {"cluster.port.shared", Severity::Error, portShared, "clustering, port"},
    {"node.offset.range", Severity::Error, offsetRange, "ports, port offset"},
    {"node.ports.twice", Severity::Error, portsTwice, "ports, collisions"},
    {"node.ports.collide", Severity::Error, portsCollide, "ports, collisions"},
};

} // namespace

std::span<const Rule> portRules()
{
    return kPortRules;
}

} // namespace das
