#include "import/homereading.h"

#include <algorithm>

namespace das {

QList<std::pair<const Setting *, QString>> writtenSettings(const ProductProfile &profile)
{
    QList<EditTemplate> edits;
    for (const FileTemplate &file : profile.files)
        edits += file.edits;
    QList<std::pair<const Setting *, QString>> written;
    for (const Setting &setting : settingsOf(NodePlan())) {
        const auto edit = std::ranges::find(std::as_const(edits), u"${node.%1}"_s.arg(setting.key),
                                            [](const EditTemplate &each) { return each.op.value; });
        if (edit != edits.cend())
            written.append({&setting, edit->op.id});
    }
    return written;
}

void readNode(const HomeReading &home, ClusterPlan &plan, ImportNotes &notes)
{
    const QString where = nodeWhere(plan.nodes.size()) + u'/';
    NodePlan &node = plan.nodes.emplaceBack();
    node.id = home.id;
    node.home = home.home;
    node.snapshot = home.snapshot;
    node.portOffset = notes.profile.traits.portOffset;
    notes.places.insert(where + u"home"_s, {home.home, 0});
    if (home.isStock)
        return;
    for (const auto &[setting, edit] : writtenSettings(notes.profile))
        takeValue(plan, where + setting->key, home.at(edit), notes);
    node.ip = node.ip.trimmed();
    if (node.heapSize == notes.profile.traits.heapSize || megabytesOf(node.heapSize) < 256)
        node.heapSize.clear(); // nobody chose it, or it is less than a plan may have
    // Until then only HA mode tells how the others find it.
    if (home.names.hasAddressOfStart && home.isHaWorker)
        node.ip = home.at("ha.eventSync"_L1).text;
}

} // namespace das
