#include "import/homereading.h"

#include "home/registryvalues.h"
#include "plan/databases.h"
#include "support/text.h"

#include <algorithm>
#include <array>

namespace das {

namespace {

/// What the guides mount; where to is for the nodes to agree on.
constexpr std::array kMounts{"/_system/governance"_L1, "/_system/config"_L1};
const QString kMountKind = u"mounts"_s;

Fault mountMissing(const QString &id, QLatin1StringView path)
{
    return {"import.mount.missing", Text::tr("%1 does not mount %2").arg(id, path),
            Text::tr("It does not share that part of the registry."),
            Text::tr("Add the mount; `das-setup diff` shows it")};
}

Fault linkBroken(const QString &id, const RegistryMount &mount, const QString &reason)
{
    return {"import.mount.broken",
            Text::tr("%1: the mount of %2 has no database").arg(id, mount.path), reason,
            Text::tr("Use the same name for both. Data in the local registry stays there")};
}

/// Why the mount leads nowhere; empty if it leads to a datasource.
QString reasonOf(const RegistryMount &mount)
{
    if (!mount.instance.isThere)
        return Text::tr("Its instanceId is missing.");
    if (!mount.configuration.isThere)
        return Text::tr("The remoteInstance \"%1\" with a dbConfig is missing.")
            .arg(mount.instance.text);
    if (!mount.dataSource.isThere)
        return Text::tr("The dbConfig \"%1\" with a dataSource is missing.")
            .arg(mount.configuration.text);
    return {};
}

void followMount(qsizetype node, const RegistryMount &mount, ImportNotes &notes)
{
    const QString reason = reasonOf(mount);
    if (reason.isEmpty())
        return;
    const bool hasInstance = mount.instance.isThere && mount.configuration.isThere;
    const Place place = hasInstance ? mount.configuration.place : mount.instance.place;
    notes.addIssue(node, place, linkBroken(notes.homes[node].id, mount, reason));
}

/// It should be user@URL of the datasource. The product looks at it only where an instance has no
/// dbConfig (facts: registry, cacheid).
void checkCacheId(qsizetype node, const RegistryMount &mount, ImportNotes &notes)
{
    const HomeReading &home = notes.homes[node];
    const DataSource *source = dataSourceAt(home.sources, mount.dataSource.text);
    if (source == nullptr || !mount.cacheId.isThere || source->url.isInVault ||
        source->user.isInVault)
        return;
    const QString wanted = source->user.text + u'@' + source->url.text;
    if (mount.cacheId.text.trimmed() == wanted ||
        withoutUrlPassword(source->url.text) != source->url.text)
        return;
    notes.addIssue(
        node, mount.cacheId.place,
        {"import.mount.cache-id",
         Text::tr("%1: the cacheId is not the user and URL of %2").arg(home.id, source->name),
         Text::tr("It has no effect together with a dbConfig."), Text::tr("Nothing to do"),
         Severity::Hint});
}

/// The registry does not start with two mounts of one path (facts: registry, duplicates).
void checkTwice(qsizetype node, const QList<RegistryMount> &mounts, ImportNotes &notes)
{
    for (qsizetype i = 1; i < mounts.size(); ++i) {
        const auto first = std::ranges::find(mounts, mounts[i].path, &RegistryMount::path);
        if (first - mounts.begin() == i)
            continue;
        notes.addIssue(node, mounts[i].place,
                       {"import.mount.twice",
                        Text::tr("%1 mounts %2 twice").arg(notes.homes[node].id, mounts[i].path),
                        Text::tr("The first is in line %1. The registry then does not start.")
                            .arg(first->place.line),
                        Text::tr("Remove one of the two")});
    }
}

} // namespace

void readMounts(const HomeFiles &files, qsizetype node, ImportNotes &notes)
{
    const HomeReading &home = notes.homes[node];
    const QList<RegistryMount> mounts = mountsOf(files);
    for (const QLatin1StringView path : kMounts) {
        const auto mount = std::ranges::find(mounts, path, &RegistryMount::path);
        if (mount == mounts.end()) {
            notes.addIssue(node,
                           home.at(u"registry.mount."_s + QString(path).section(u'/', -1)).place,
                           mountMissing(home.id, path));
            continue;
        }
        notes.see(node, u"mount"_s + path, mount->target);
        notes.see(node, kMountKind, {mount->overwrite, mount->place, true, false}, path);
        followMount(node, *mount, notes);
    }
    checkTwice(node, mounts, notes);
    if (!mounts.isEmpty())
        checkCacheId(node, mounts.first(), notes);
}

void planMounts(ClusterPlan &plan, const ImportNotes &notes)
{
    const QString target = majorityOf(notes.observations.value(u"mount/_system/config"_s));
    if (!target.isEmpty() && (target != kMounts.back() || !usualConfigPath(plan.product).isEmpty()))
        plan.registry.configPath = target;
    const QList<Observation> kinds = notes.observations.value(kMountKind);
    if (!kinds.isEmpty() && std::ranges::all_of(kinds, [](const Observation &observation) {
            return observation.value.text == "virtual"_L1;
        }))
        plan.registry.mount = MountKind::Virtual;
}

} // namespace das
