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

/// Returns one version of each SVN client library of `plan`, preferably a chosen one.
QList<NodeLibrary> plannedSvnLibraries(const ProductProfile &profile, const ClusterPlan &plan)
{
    static const QRegularExpression separator(u"[^a-z0-9]"_s);
    if (plan.deploymentSync.kind != DeploymentSyncKind::Svn)
        return {};
    QMap<QString, NodeLibrary> libraries;
    for (const QString &jar : plan.deploymentSync.clientJars) {
        const QString id = jarNameWithoutVersion(jar).toLower().replace(separator, u"-"_s);
        const QString &folder =
            isSvnKitBundle(jar) ? profile.osgiBundleFolder : profile.driverFolder;
        // The OSGi bundle that a server makes of a jar has underscores in its name.
        const QString pattern =
            QString(id).replace(u'-', u"[^a-z0-9]"_s) + u"([-_][0-9][^/]*)?[.]jar$"_s;
        if (!libraries.value(id).isChosen)
            libraries[id] = {id, u"SVN client library %1"_s.arg(id), pattern,
                             folder + u'/' + jar.section(u'/', -1), !isDownloadedJar(jar)};
    }
    return libraries.values();
}

void keepOneVersionOfSvnLibraries(const ProductProfile &profile, const ClusterPlan &plan,
                                  const QStringList &installedJars, const PackSource &files,
                                  ChangeSet &changes)
{
    const QStringList newJars = addedJars(profile, changes);
    for (NodeLibrary &library : plannedSvnLibraries(profile, plan)) {
        const QRegularExpression versions(u'/' + library.pattern,
                                          QRegularExpression::CaseInsensitiveOption);
        const QStringList installed = installedJars.filter(versions);
        const bool keepsInstalled = !library.isChosen && !installed.isEmpty();
        dropAddedDrivers(changes, newJars.filter(versions),
                         keepsInstalled ? QString() : library.path);
        if (keepsInstalled)
            library.path = installed.first();
        else
            replaceDrivers(profile, library.path, installed, files, changes);
        changes.drivers.libraries.append(library);
    }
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
    keepOneVersionOfSvnLibraries(profile, plan, installedJars, files, changes);
}

} // namespace das
