#include "work/keptsnapshots.h"

#include "document/secretvalues.h"
#include "pack/snapshot.h"
#include "support/fileio.h"

#include <QDateTime>
#include <QDir>
#include <QStandardPaths>

namespace das {

namespace {

QString originalsOf(const QString &planFile)
{
    const QFileInfo plan(planFile);
    return plan.dir().filePath(plan.completeBaseName() + u".originals"_s);
}

} // namespace

Result<> keepOriginals(const ClusterWork &work)
{
    const Result<std::unique_ptr<PackSource>> pack = openPackOf(*work.profile, work.source);
    if (!pack)
        return tl::unexpected(pack.error());
    QStringList paths{u"bin/version.txt"_s, u"bin/wso2carbon-version.txt"_s};
    for (const FileTemplate &file : work.profile->files)
        paths.append(file.path);
    QMap<QString, QByteArray> files;
    for (const QString &path : std::as_const(paths)) {
        const std::optional<PackFile> file = (*pack)->read(path).value_or(std::nullopt);
        if (file && !path.endsWith("/cipher-text.properties"_L1))
            files.insert(path, withPasswordsMasked(QString::fromLatin1(file->bytes)).toLatin1());
        else if (file)
            files.insert(path, {});
    }
    return writeFile(originalsOf(work.planFile), snapshotOf(work.profile->id, files), kPublicFile);
}

ClusterWork asPreview(ClusterWork work)
{
    work.isPreview = true;
    if (!work.source.isEmpty() && !QFileInfo::exists(work.source) &&
        isSnapshotFile(originalsOf(work.planFile)))
        work.source = originalsOf(work.planFile);
    return work;
}

QString newSnapshotFolder()
{
    return QStandardPaths::writableLocation(QStandardPaths::GenericCacheLocation) +
           u"/das-setup/snapshots/"_s +
           QDateTime::currentDateTimeUtc().toString(u"yyyyMMdd'T'HHmmsszzz"_s);
}

Result<ClusterPlan> withSnapshotsBeside(const QString &planFile, ClusterPlan plan)
{
    const QDir folder = QFileInfo(planFile).absoluteDir();
    const QString own = QFileInfo(planFile).completeBaseName() + u".snapshots"_s;
    const QString cache = QFileInfo(newSnapshotFolder()).path() + u'/';
    for (NodePlan &node : plan.nodes) {
        const QString source = node.snapshot;
        if (!isSnapshotFile(source))
            continue;
        node.snapshot = folder.relativeFilePath(source);
        if (!node.snapshot.startsWith("../"_L1) && !source.startsWith(cache))
            continue;
        node.snapshot = own + u'/' + QString(node.id).replace(u'/', u'-') + kSnapshotSuffix;
        folder.mkpath(own); // where that fails, writing fails and says why
        const Result<> copied = readFile(source).and_then([&](const QByteArray &bytes) {
            return writeFile(folder.filePath(node.snapshot), bytes, kPrivateFile);
        });
        if (!copied)
            return tl::unexpected(copied.error());
    }
    return plan;
}

} // namespace das
