#pragma once

#include "pack/packsource.h"

#include <QMap>
#include <QSet>

namespace das {

/// How the files of snapshots end.
inline const QString kSnapshotSuffix = u".snapshot"_s;

/// The configuration of a node, as resources/scripts/snapshot.sh prints it there.
struct Snapshot final : PackSource {
    QString host; ///< as it calls itself
    QString home;
    bool hasSecrets = false; ///< else places stand for them: placesOfSecrets()
    bool isRunning = false;
    QStringList options; ///< "-DdisableIndexing=true" and its like, of the server that runs
    QMap<QString, QByteArray>
        files;        ///< by their paths below the home; without secrets, keystores have no keys
    QStringList jars; ///< paths of files that are only listed
    QByteArray bytes; ///< as it was printed

    Result<std::optional<PackFile>> read(const QString &path) const override;
    QStringList fileNames(const QString &folder) const override;
    QString describe(const QString &path) const override;
};

/// All snapshots in what the script printed, whatever stands before them. Fails, naming `file`, on
/// one that is cut off or damaged.
Result<QList<Snapshot>> readSnapshots(const QByteArray &bytes, const QString &file);

/// Whether that is a file, and begins as snapshots do.
bool isSnapshotFile(const QString &path);

/// The one snapshot in a file.
Result<Snapshot> openSnapshot(const QString &path);

/// What stands for secrets in a file of a snapshot. Only that file, on that node, can fill them.
QSet<QString> placesOfSecrets(const QByteArray &file);

} // namespace das
