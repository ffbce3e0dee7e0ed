#include "change/keptsnapshots.h"

#include "pack/snapshot.h"
#include "support/fileio.h"

#include <QDateTime>
#include <QDir>
#include <QStandardPaths>

namespace das {

QString newSnapshotFolder()
{
    return QStandardPaths::writableLocation(QStandardPaths::GenericCacheLocation) +
           u"/das-setup/snapshots/"_s +
           QDateTime::currentDateTimeUtc().toString(u"yyyyMMdd'T'HHmmsszzz"_s);
}

Result<ClusterPlan> withSnapshotsCopiedNextToPlan(const QString &planFile, ClusterPlan plan)
{
    const QDir planFolder = QFileInfo(planFile).absoluteDir();
    const QString snapshotFolderName = QFileInfo(planFile).completeBaseName() + u".snapshots"_s;
    const QString cacheFolderPrefix = QFileInfo(newSnapshotFolder()).path() + u'/';
    for (NodePlan &node : plan.nodes) {
        const QString sourcePath = node.snapshot;
        if (!isSnapshotFile(sourcePath))
            continue;
        node.snapshot = planFolder.relativeFilePath(sourcePath);
        if (!node.snapshot.startsWith("../"_L1) && !sourcePath.startsWith(cacheFolderPrefix))
            continue;
        node.snapshot =
            snapshotFolderName + u'/' + QString(node.id).replace(u'/', u'-') + kSnapshotSuffix;
        // The result of mkpath() is ignored, because writeFile() fails if the folder is missing.
        planFolder.mkpath(snapshotFolderName);
        const Result<> copyResult = readFile(sourcePath).and_then([&](const QByteArray &bytes) {
            return writeFile(planFolder.filePath(node.snapshot), bytes, kPrivateFileMode);
        });
        if (!copyResult)
            return tl::unexpected(copyResult.error());
    }
    return plan;
}

} // namespace das
