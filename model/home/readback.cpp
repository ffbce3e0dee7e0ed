#include "home/readback.h"

#include "profile/expand.h"
#include "profile/facts.h"

namespace das {

HomeValues readBack(const HomeFiles &files, const ProductProfile &profile, const HomeNames &names,
                    HomeValues known)
{
    const ClusterPlan plan;
    const Secrets none;
    const Facts facts = FactsOfNodes(profile, plan, none, names).of(NodePlan());
    const QString folder = profile.configuration + u'/';
    for (const FileTemplate &file : profile.files) {
        const bool isLauncher = file.path == profile.launcher;
        if (!file.path.startsWith(folder) && !isLauncher)
            continue;
        const QString name = file.path.mid(folder.size());
        for (const EditTemplate &edit : file.edits) {
            const bool isSettled = !edit.op.at.contains(u"${"_s) && known.contains(edit.op.id);
            if (isSettled || edit.op.secret || edit.op.at.contains(u"${item."_s))
                continue;
            HomeValue value = isLauncher ? files.javaOption(edit.op.at)
                                         : files.value(name, filledIn(edit.op.at, facts));
            if (!value.isThere)
                value.text = edit.op.preset.value_or(QString());
            known.insert(edit.op.id, value);
        }
    }
    for (const auto &[id, place] : profile.reads.asKeyValueRange()) {
        if (!place.secret && !known.contains(id))
            known.insert(id, files.value(place.file, place.at));
    }
    return known;
}

} // namespace das
