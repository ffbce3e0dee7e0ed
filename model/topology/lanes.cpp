#include "topology/lanes.h"

#include "support/text.h"

#include <algorithm>
#include <array>

namespace das {

namespace {

constexpr Roles kAllRoles = Role::Receiver | Role::Indexer | Role::Analyzer | Role::Dashboard;

/// The lanes of one role, in the order of start (facts: clustering, order of start).
constexpr std::array kStartOrder{Role::Receiver, Role::Analyzer, Role::Indexer, Role::Dashboard};

/// Lanes of one role first, in the order of start; then mixed ones, those with the earliest role
/// first; nodes without a role last.
int orderOf(Roles roles)
{
    int order = 0;
    for (const Role role : kStartOrder)
        order = order * 2 + (roles.testFlag(role) ? 0 : 1);
    const qsizetype count = rolesAsList(roles).size();
    return order + (count == 0 ? 32 : count > 1 ? 16 : 0);
}

QString titleOf(Roles roles, qsizetype nodes)
{
    if (roles == kAllRoles)
        return Text::tr("All roles");
    const QList<Role> each = rolesAsList(roles);
    if (each.isEmpty())
        return Text::tr("No role");
    if (each.size() == 1 && nodes > 1)
        return Text::tr(lookOf(roles).plural);
    QStringList names;
    for (const Role role : each)
        names.append(Text::tr(lookOf(role).singular));
    return names.join(" + "_L1);
}

/// A line of a lane's head: the ports of `ids`, as far as all nodes share them.
struct PortLine {
    Role role;
    const char *text; ///< translated in context "das"; %1 = "7611, 7711"
    std::array<QLatin1StringView, 2> ids;
};
constexpr std::array kPortLines{
    PortLine{Role::Receiver, QT_TRANSLATE_NOOP("das", "Thrift %1"), {"thrift"_L1, "thrift.ssl"_L1}},
    PortLine{Role::Receiver, QT_TRANSLATE_NOOP("das", "Binary %1"), {"binary"_L1, "binary.ssl"_L1}},
    PortLine{Role::Analyzer,
             QT_TRANSLATE_NOOP("das", "Spark %1"),
             {"spark.master"_L1, "spark.master.rest"_L1}},
    PortLine{Role::Analyzer,
             QT_TRANSLATE_NOOP("das", "Spark web UI %1"),
             {"spark.master.ui"_L1, "spark.ui"_L1}},
    PortLine{Role::Dashboard, QT_TRANSLATE_NOOP("das", "Users: HTTPS %1"), {"https"_L1, {}}}};

/// The port of that id if all nodes of the lane have the same; 0 if one has none, -1 if they
/// differ.
int sharedPort(const TopologyLane &lane, QLatin1StringView id)
{
    const int first = lane.cards.first().port(id);
    const auto isSame = [&](const NodeCard &card) { return card.port(id) == first; };
    return std::ranges::all_of(lane.cards, isSame) ? first : -1;
}

QStringList portLines(const TopologyLane &lane)
{
    QStringList lines;
    bool differs = false;
    for (const PortLine &line : kPortLines) {
        if (!lane.roles.testFlag(line.role))
            continue;
        QStringList numbers;
        for (const QLatin1StringView id : line.ids) {
            const int port = id.isEmpty() ? 0 : sharedPort(lane, id);
            differs = differs || port < 0;
            if (port > 0)
                numbers.append(QString::number(port));
        }
        if (!numbers.isEmpty())
            lines.append(Text::tr(line.text).arg(numbers.join(", "_L1)));
    }
    if (differs)
        lines.append(Text::tr("Port offsets differ"));
    else if (lines.isEmpty() && lane.roles && !lane.cards.first().ports.isEmpty())
        lines.append(Text::tr("No additional ports"));
    return lines;
}

/// "receiver1 to 80", or "receiver1 to lastnode" where they do not begin the same.
QString range(const QString &first, const QString &last)
{
    if (first == last)
        return first;
    qsizetype common = 0;
    while (common < first.size() && common < last.size() && first[common] == last[common])
        ++common;
    while (common > 0 && first[common - 1].isDigit())
        --common;
    const bool endsInNumber =
        common > 0 && common < last.size() &&
        std::all_of(last.cbegin() + common, last.cend(), [](QChar c) { return c.isDigit(); });
    return Text::tr("%1 to %2", "a range: receiver1 to 80")
        .arg(first, endsInNumber ? last.sliced(common) : last);
}

/// Tiles are too small for names: the lane says their range, and which of them have an issue.
void nameTiles(TopologyLane &lane)
{
    const NodePlan &first = lane.cards.first().node;
    const NodePlan &last = lane.cards.last().node;
    lane.lines = {range(first.id, last.id), range(first.ip, last.ip)};
    for (const Mark mark : {Mark::Error, Mark::Warning})
        std::ranges::copy_if(lane.cards, std::back_inserter(lane.issues),
                             [mark](const NodeCard &card) { return card.state.mark == mark; });
}

} // namespace

QList<TopologyLane> topologyLanes(const ClusterPlan &plan, const ProductProfile *profile,
                                  const TopologyState &state)
{
    const QList<QList<EffectivePort>> ports = effectivePortsPerNode(plan, profile);
    const QStringList boxIds = nodeBoxIds(plan);
    const bool hasRepository = plan.deploymentSync.kind == SyncKind::Svn;
    const bool areAlike =
        profile != nullptr && std::ranges::all_of(plan.nodes, [&plan](const NodePlan &node) {
            return node.portOffset == plan.nodes.first().portOffset;
        });
    QMap<int, TopologyLane> lanes;
    for (qsizetype i = 0; i < plan.nodes.size(); ++i) {
        const NodePlan &node = plan.nodes[i];
        const bool commits =
            hasRepository && !node.id.isEmpty() && node.id == plan.deploymentSync.autoCommitNode;
        lanes[orderOf(node.roles)].cards.append({node, u"nodes/%1"_s.arg(i), boxIds[i],
                                                 state.element(boxIds[i]), ports[i], commits,
                                                 areAlike});
    }
    for (TopologyLane &lane : lanes) {
        lane.roles = lane.cards.first().node.roles;
        lane.boxId = "lane:"_L1 + roleNames(lane.roles).join(u'+');
        lane.title = titleOf(lane.roles, lane.cards.size());
        lane.density = densityFor(plan.nodes.size());
        if (lane.density == Density::Tile)
            nameTiles(lane);
        lane.lines += portLines(lane);
    }
    return lanes.values();
}

} // namespace das
