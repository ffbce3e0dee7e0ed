#include "import/homereading.h"

#include "import/planslot.h"

#include <array>

namespace das {

namespace {

constexpr std::array kNodeRows{
    NodeRow{"ip"_L1, "clustering.host"_L1, QT_TRANSLATE_NOOP("das", "the address")},
    NodeRow{"port"_L1, "clustering.port"_L1, QT_TRANSLATE_NOOP("das", "the cluster port")},
    NodeRow{"portOffset"_L1, "server.offset"_L1, QT_TRANSLATE_NOOP("das", "the port offset")},
    NodeRow{"hostName"_L1, "server.hostName"_L1, QT_TRANSLATE_NOOP("das", "the host name")},
    NodeRow{"managementHostName"_L1, "server.managementHostName"_L1,
            QT_TRANSLATE_NOOP("das", "the management host name")},
};

} // namespace

std::span<const NodeRow> nodeRows()
{
    return kNodeRows;
}

void readNode(const HomeReading &home, ClusterPlan &plan, ImportNotes &notes)
{
    const QString where = nodeWhere(plan.nodes.size()) + u'/';
    NodePlan node;
    node.id = home.id;
    node.home = home.home;
    node.snapshot = home.snapshot;
    node.portOffset = notes.profile.traits.portOffset;
    for (const NodeRow &row : home.isStock ? std::span<const NodeRow>() : nodeRows()) {
        const HomeValue value = home.at(row.edit);
        notes.places.insert(where + row.key, value.place);
        if (!put(node, row.key, value.text))
            notes.find(noValue(where + row.key, value.text, value.place));
    }
    node.ip = node.ip.trimmed();
    // Until then only HA mode tells how the others find it.
    if (home.names.hasAddressOfStart && home.isHaWorker)
        node.ip = home.at("ha.eventSync"_L1).text;
    notes.places.insert(where + u"home"_s, {home.home, 0});
    plan.nodes.append(node);
}

} // namespace das
