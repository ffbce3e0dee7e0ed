#include "base/profile/ports.h"
#include "base/support/folderpaths.h"
#include "base/support/text.h"
#include "setup/rules/rules.h"
#include "setup/rules/ruletools.h"

#include <QMap>
#include <QSet>

#include <algorithm>
#include <optional>

namespace das {

namespace {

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
    checkFormsWithFix(input, issues, [&input](const PlanValue &port) {
        return makeFreeClusterPortFix(input, port.key.section(u'/', 1, 1).toInt());
    });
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

/// Changes a copy of the plan until the nodes of one host have separate ports and folders. Of two
/// nodes that collide, the later one changes.
class HostSeparation {
public:
    HostSeparation(const RuleInput &input, const QList<qsizetype> &nodeIndexes)
        : m_input(input),
          m_nodeIndexes(nodeIndexes),
          m_plan(input.plan)
    {
        for (const qsizetype index : nodeIndexes)
            separatePortOffset(index);
        for (const qsizetype index : nodeIndexes) {
            separateClusterPort(index);
            separateFolder(index);
        }
    }

    /// Adds one issue for all changes, if there are any.
    void report(Issues &issues) const
    {
        QStringList names;
        QStringList changes;
        QString planKey;
        for (const qsizetype index : m_nodeIndexes) {
            const NodePlan &before = m_input.plan.nodes[index];
            const NodePlan &after = m_plan.nodes[index];
            QStringList values;
            const auto addIf = [&](bool isChanged, QLatin1StringView key, const QString &text) {
                if (isChanged && planKey.isEmpty())
                    planKey = nodePlanKey(index, key);
                if (isChanged)
                    values.append(text);
            };
            addIf(after.port != before.port, "port"_L1, Text::tr("port %1").arg(after.port));
            addIf(after.portOffset != before.portOffset, "portOffset"_L1,
                  Text::tr("port offset %1").arg(after.portOffset));
            addIf(after.home != before.home, "home"_L1, Text::tr("folder %1").arg(after.home));
            names.append(nodeLabel(m_plan, index));
            if (!values.isEmpty())
                changes.append(u"%1 (%2)"_s.arg(names.last(), values.join(u", "_s)));
        }
        if (changes.isEmpty() && m_isPossible)
            return;
        const QString message =
            Text::tr("Nodes on %1 have the same ports or folders: %2")
                .arg(m_plan.nodes[m_nodeIndexes.first()].ip, joinFirstFewNames(names));
        if (!m_isPossible)
            return issues.add(nodePlanKey(m_nodeIndexes.last(), "ip"_L1), message,
                              Text::tr("The host has too few free ports."),
                              manualFix(Text::tr("Move the nodes to different hosts")));
        issues.add(planKey, message,
                   Text::tr("If an address is mistyped, correct it. To share the host, the nodes "
                            "need these values: %1.")
                       .arg(changes.join(u"; "_s)),
                   {Text::tr("Use separate ports and folders"),
                    [indexes = m_nodeIndexes, nodes = m_plan.nodes](ClusterPlan &plan) {
                        copyPortsAndFolders(nodes, indexes, plan);
                    }});
    }

private:
    static void copyPortsAndFolders(const QList<NodePlan> &nodes, const QList<qsizetype> &indexes,
                                    ClusterPlan &plan)
    {
        if (plan.nodes.size() != nodes.size())
            return;
        for (const qsizetype index : indexes) {
            plan.nodes[index].port = nodes[index].port;
            plan.nodes[index].portOffset = nodes[index].portOffset;
            plan.nodes[index].home = nodes[index].home;
        }
        if (needsSparkLink(plan) && plan.spark.symbolicLink.isEmpty())
            plan.spark.symbolicLink = kDefaultSparkLinkPath;
    }

    /// Sets `setting` to `freeValue`, or records that there is none.
    void assign(int &setting, std::optional<int> freeValue)
    {
        m_isPossible = m_isPossible && freeValue;
        setting = freeValue.value_or(setting);
    }

    void separatePortOffset(qsizetype index)
    {
        const auto shiftedPorts = [this, index] {
            QSet<int> numbers;
            for (const EffectivePort &port :
                 m_originalPorts.preferredPorts(m_plan.nodes.at(index)).sliced(1)) {
                if (!port.isMovable)
                    numbers.insert(port.number);
            }
            return numbers;
        };
        if (m_isPossible && shiftedPorts().intersects(m_shiftedPorts)) {
            const auto offset = PortAllocator(m_plan, m_input.profile).findFreePortOffset(index);
            assign(m_plan.nodes[index].portOffset, offset);
        }
        m_shiftedPorts += shiftedPorts();
    }

    /// The port offset does not apply to the cluster port (facts: clustering, port).
    void separateClusterPort(qsizetype index)
    {
        const PortAllocator allocator(m_plan, m_input.profile);
        const int port = m_plan.nodes.at(index).port;
        const auto opensPort = [&](qsizetype other) {
            const QList<EffectivePort> ports = allocator.portsOpenedBy(m_plan.nodes.at(other));
            return other != index && std::ranges::count(ports.sliced(other < index ? 0 : 1), port,
                                                        &EffectivePort::number) > 0;
        };
        if (std::ranges::any_of(m_nodeIndexes, opensPort))
            assign(m_plan.nodes[index].port, allocator.findFreeClusterPort(index));
    }

    void separateFolder(qsizetype index)
    {
        QString folder = m_input.realPath(m_plan.nodes.at(index).home);
        const auto overlaps = [&folder](const QString &other) {
            return doFoldersOverlap(folder, other);
        };
        if (std::ranges::any_of(m_folders, overlaps)) {
            // The new folder lies beside the outermost one. A longer name ends any further overlap.
            for (const QString &other : std::as_const(m_folders))
                folder = overlaps(other) ? std::min(folder, other) : folder;
            folder += u'-' + QString::number(m_nodeIndexes.indexOf(index) + 1);
            while (std::ranges::any_of(m_folders, overlaps))
                folder += u'_';
            m_plan.nodes[index].home = folder;
        }
        m_folders.append(folder);
    }

    const RuleInput &m_input;
    QList<qsizetype> m_nodeIndexes;
    ClusterPlan m_plan;
    PortAllocator m_originalPorts{m_input.plan, m_input.profile};
    QSet<int> m_shiftedPorts; ///< The ports of the nodes whose offsets are settled.
    QStringList m_folders;    ///< The folders that are settled.
    bool m_isPossible = true;
};

void checkSharedHosts(const RuleInput &input, Issues &issues)
{
    QMap<QString, QList<qsizetype>> nodeIndexesByHost;
    for (qsizetype i = 0; i < input.plan.nodes.size(); ++i)
        nodeIndexesByHost[input.plan.nodes[i].ip.trimmed()].append(i);
    nodeIndexesByHost.remove({});
    for (const QList<qsizetype> &indexes : std::as_const(nodeIndexesByHost)) {
        if (indexes.size() > 1)
            HostSeparation(input, indexes).report(issues);
    }
}

constexpr Rule kPortRules[] = {
    {"node.port.range", Severity::Error, checkClusterPortRange, "ports, port offset", kBlocksAll},
    {"node.offset.range", Severity::Error, checkPortOffsetRange, "ports, port offset", kBlocksAll},
    {"node.ports.twice", Severity::Error, checkPortCollisionsWithinNode, "ports, collisions",
     kBlocksAll},
    {"node.host.shared", Severity::Error, checkSharedHosts, "ports, collisions", kBlocksAll,
     IssueFlag::SharedHost},
};

} // namespace

std::span<const Rule> portRules()
{
    return kPortRules;
}

} // namespace das
