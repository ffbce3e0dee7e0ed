#include "work/keptsnapshots.h"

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
            return writeFile(folder.filePath(node.snapshot), bytes, kPrivateFileMode);
        });
        if (!copied)
            return tl::unexpected(copied.error());
    }
    return plan;
}

} // namespace das
