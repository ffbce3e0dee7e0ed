#pragma once

/// \file
/// Deploys computed changes to installation folders on this computer as one transaction, and keeps
/// a backup in each folder. The command line and the wizard's deploy page call
/// deployToInstallationFolders().

#include "apply/backupset.h"
#include "change/nodechanges.h"
#include "support/progresscallbacks.h"
#include "support/result.h"

#include <QList>
#include <QString>

namespace das {

/// A file change that waits to be deployed. Its content is compressed, because the changes of all
/// nodes are in memory at the same time.
struct FileToDeploy {
    BackupFileRecord backupRecord;
    int mode = 0;
    QByteArray compressedContent; ///< The new content of the file, compressed with qCompress().
};

/// The file changes to deploy to one node's installation folder.
struct HomeChanges {
    HomeChanges() = default;
    HomeChanges(QString node, QString folder, const QList<FileChange> &changes);

    QString nodeId;
    QString home;
    QList<FileToDeploy> files;
};

/// The result of a deployment to one installation folder.
struct DeployedFolder {
    QString nodeId;
    QString home;
    QStringList files; ///< The changed files, relative to the installation folder.
    QString backup;    ///< The path of the backup that contains the previous files.
};

/// Writes the changed files to all installation folders, or to none. Each changed folder gets a
/// backup of its previous files and of the plan (`planJson`). Returns the changed folders.
///
/// Fails, leaving the previous files in place, if:
/// - a folder is missing, locked or shared by two nodes,
/// - an earlier deployment was interrupted,
/// - a file was edited after its change was computed,
/// - a symbolic link leads a file out of its installation folder, or
/// - a file cannot be written.
///
/// Files keep their owner, group and ACLs. Symbolic links within the folder are followed. Hard
/// links are broken, so that a linked file of another node does not change. node.sh follows the
/// same rules, which tst_bothwriters verifies.
Result<QList<DeployedFolder>> deployToInstallationFolders(const QList<HomeChanges> &homes,
                                                          const QByteArray &planJson,
                                                          const ProgressCallback &progress = {});

} // namespace das
