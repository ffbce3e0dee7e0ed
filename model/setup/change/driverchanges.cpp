#include "setup/change/driverchanges.h"

#include "base/pack/drivers.h"
#include "base/pack/jars.h"
#include "base/support/oneline.h"
#include "base/support/text.h"

#include <QRegularExpression>

namespace das {

namespace {

QStringList addedJars(const ProductProfile &profile, const ChangeSet &changes)
{
    QStringList paths;
    for (const FileChange &file : changes.files) {
        const QString folder = file.path.section(u'/', 0, -2);
        if (!file.isDeleted() &&
            (folder == profile.driverFolder || folder == profile.osgiBundleFolder))
            paths.append(file.path);
    }
    return paths;
}

/// Takes the `added` drivers out of `changes`, except for the one at `keptPath`.
void dropAddedDrivers(ChangeSet &changes, const QStringList &added, const QString &keptPath)
{
    for (const QString &path : added) {
        if (path == keptPath)
            continue;
        changes.files.removeIf([&path](const FileChange &file) { return file.path == path; });
        changes.unrecordedPaths.removeAll(path);
    }
}

/// Deletes those of the node's `installed` drivers that the chosen one at `path` replaces.
void replaceDrivers(const ProductProfile &profile, const QString &path, QStringList installed,
                    const PackSource &files, ChangeSet &changes)
{
    const QString name = path.section(u'/', -1);
    const QString ownBundle = profile.osgiBundleFolder + u'/' + generatedBundleName(path);
    if (changes.findFile(path) == nullptr) {
        installed.removeAll(path);
        installed.removeAll(ownBundle);
    }
    if (installed.isEmpty())
        return;
    for (const QString &former : std::as_const(installed)) {
        const Change removal{
            u"jar.driver"_s, 0, former.section(u'/', -1), {}, Text::tr("Replaced by %1").arg(name)};
        if (former != path)
            changes.files.append(
                {former, bytesOrEmpty(files, former), {}, 0644, false, true, {removal}});
        changes.drivers.mayDowngrade |= former != ownBundle && !isNoDowngrade(former, path);
    }
    changes.drivers.replacesSharedJar |= !profile.analyticsFolder().isEmpty();
    changes.notes.append(Text::tr("%1 replaces these files, which go into the backup: %2")
                             .arg(name, oneLine(installed.join(u", "_s))));
}

} // namespace

void keepOneVersionOfLibraries(const ProductProfile &profile, const ClusterPlan &plan,
                               const QStringList &installedJars, const PackSource &files,
                               ChangeSet &changes)
{
    const QStringList newJars = addedJars(profile, changes);
    for (const DatabaseType &type : databaseTypes()) {
        const QStringList added = driversAmong(newJars, type);
        const QStringList installed = driversAmong(installedJars, type);
        QString path;
        const QString chosen = chosenDriver(plan, type);
        if (!chosen.isEmpty()) {
            path = profile.driverFolder + u'/' + chosen.section(u'/', -1);
            dropAddedDrivers(changes, added, path);
            replaceDrivers(profile, path, installed, files, changes);
        } else {
            const QStringList &candidates = installed.isEmpty() ? added : installed;
            if (!candidates.isEmpty())
                path = loadedDrivers(plan, type, candidates).constLast();
            dropAddedDrivers(changes, added, installed.isEmpty() ? path : QString());
        }
        if (path.isEmpty())
            continue;
        changes.drivers.pathByType.insert(type.name, path);
        changes.drivers.libraries.append(
            {type.name, u"JDBC driver"_s, driverJarPattern(type), path, !chosen.isEmpty()});
    }
}

} // namespace das
