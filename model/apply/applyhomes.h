#pragma once

/// \file
/// Deploys computed changes to installation folders on this computer as one transaction, and keeps
/// a backup in each folder. The command line and the wizard's deploy page call applyToHomes().

#include "apply/backupset.h"
#include "change/nodechanges.h"
#include "support/longwork.h"
#include "support/result.h"

#include <QList>
#include <QString>

namespace das {

/// A file change that waits to be deployed. Its content is compressed, because the changes of all
/// nodes are in memory at the same time.
struct PendingFile {
    SavedFile saved;
    int mode = 0;
    QByteArray compressedContent; ///< The new content of the file, compressed with qCompress().
};

/// The file changes to deploy to one node's installation folder.
struct HomeChanges {
    HomeChanges() = default;
    HomeChanges(QString node, QString folder, const QList<FileChange> &changes);

    QString nodeId;
    QString home;
    QList<PendingFile> files;
};

/// The result of a deployment to one installation folder.
struct AppliedHome {
    QString nodeId;
    QString home;
    QStringList files; ///< The changed files, relative to the installation folder.
    QString backup;    ///< The path of the backup that contains the previous files.
};

/// Deploys the changes to all installation folders, or to none. The previous files and `planJson`
/// are stored in a backup in each folder. Folders without changes are omitted from the result.
///
/// Fails without changing anything if a folder is missing, locked, shared by two nodes or left
/// incomplete by an interrupted deployment, or if a file was edited after its change was computed.
/// All new files are flushed to disk before the first is renamed into place. A later failure
/// restores the previous files.
///
/// Owner, group and ACLs are preserved, and symbolic links are followed. Hard links are broken,
/// because the other name may belong to another node.
Result<QList<AppliedHome>> applyToHomes(const QList<HomeChanges> &homes, const QByteArray &planJson,
                                        const Progress &progress = {});

} // namespace das
