#include "topology/lanes.h"

#include "support/text.h"

#include <algorithm>
#include <array>

namespace das {

namespace {

constexpr Roles kAllRoles = Role::Receiver | Role::Indexer | Role::Analyzer | Role::Dashboard;

/// The lanes of one role, in the order of start (facts: clustering, order of start).
constexpr std::array kStartOrder{Role::Receiver, Role::Analyzer, Role::Indexer, Role::Dashboard};

QString singular(Role role)
{
    switch (role) {
    case Role::Receiver:
        return Text::tr("Receiver");
    case Role::Indexer:
        return Text::tr("Indexer");
    case Role::Analyzer:
        return Text::tr("Analyzer");
    case Role::Dashboard:
        return Text::tr("Dashboard");
    }
    return {};
}

QString plural(Role role)
{
    switch (role) {
    case Role::Receiver:
        return Text::tr("Receivers");
    case Role::Indexer:
        return Text::tr("Indexers");
    case Role::Analyzer:
        return Text::tr("Analyzers");
    case Role::Dashboard:
        return Text::tr("Dashboards");
    }
    return {};
}

/// Lanes of one role first, in the order of start; then mixed ones, those with the earliest role
/// first; nodes without a role last.
int orderOf(Roles roles)
{
    int order = 0;
    for (const Role role : kStartOrder)
        order = order * 2 + (roles.testFlag(role) ? 0 : 1);
    const qsizetype count = rolesOf(roles).size();
    return order + (count == 0 ? 32 : count > 1 ? 16 : 0);
}

QString titleOf(Roles roles, qsizetype nodes)
{
    if (roles == kAllRoles)
        return Text::tr("All roles");
    const QList<Role> each = rolesOf(roles);
    if (each.isEmpty())
        return Text::tr("No role");
    if (each.size() == 1 && nodes > 1)
        return plural(each.first());
    QStringList names;
    for (const Role role : each)
        names.append(singular(role));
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

int portOf(const QList<EffectivePort> &ports, QLatin1StringView id)
{
    const auto found = std::ranges::find(ports, id, &EffectivePort::id);
    return found == ports.end() ? 0 : found->number;
}

/// The port of that id if all nodes of the lane have the same; 0 if one has none, -1 if they
/// differ.
int sharedPort(const TopologyLane &lane, const QList<QList<EffectivePort>> &ports,
               QLatin1StringView id)
{
    const int first = portOf(ports[lane.nodes.first()], id);
    const bool isShared =
        std::ranges::all_of(lane.nodes, [&](int node) { return portOf(ports[node], id) == first; });
    return isShared ? first : -1;
}

QStringList portLines(const TopologyLane &lane, const QList<QList<EffectivePort>> &ports)
{
    QStringList lines;
    bool differs = false;
    for (const PortLine &line : kPortLines) {
        if (!lane.roles.testFlag(line.role))
            continue;
        QStringList numbers;
        for (const QLatin1StringView id : line.ids) {
            const int port = id.isEmpty() ? 0 : sharedPort(lane, ports, id);
            differs = differs || port < 0;
            if (port > 0)
                numbers.append(QString::number(port));
        }
        if (!numbers.isEmpty())
            lines.append(Text::tr(line.text).arg(numbers.join(", "_L1)));
    }
    if (differs)
        lines.append(Text::tr("Port offsets differ"));
    else if (lines.isEmpty() && lane.roles && !ports[lane.nodes.first()].isEmpty())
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

} // namespace

QList<TopologyLane> topologyLanes(const ClusterPlan &plan, const QList<QList<EffectivePort>> &ports)
{
    QMap<int, TopologyLane> lanes;
    for (int i = 0; i < plan.nodes.size(); ++i) {
        TopologyLane &lane = lanes[orderOf(plan.nodes[i].roles)];
        lane.roles = plan.nodes[i].roles;
        lane.nodes.append(i);
    }
    for (TopologyLane &lane : lanes) {
        lane.boxId = "lane:"_L1 + roleNames(lane.roles).join(u'+');
        lane.title = titleOf(lane.roles, lane.nodes.size());
        lane.lines = portLines(lane, ports);
    }
    return lanes.values();
}

int httpsPort(const QList<EffectivePort> &ports)
{
    return portOf(ports, "https"_L1);
}

QStringList rangeLines(const ClusterPlan &plan, const TopologyLane &lane)
{
    const NodePlan &first = plan.nodes[lane.nodes.first()];
    const NodePlan &last = plan.nodes[lane.nodes.last()];
    return {range(first.id, last.id), range(first.ip, last.ip)};
}

} // namespace das
