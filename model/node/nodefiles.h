#pragma once

/// \file
/// Reads the files of a node together with their earlier versions. The same code reads an
/// installation folder on this computer and the files that a node has sent over SSH.

#include "node/nodehistory.h"
#include "pack/homeinmemory.h"
#include "pack/packsource.h"

namespace das {

/// The folder of an installation that contains its backups.
inline const QString kBackupFolderName = u"das-setup-backup"_s;

/// Returns the backups in an installation folder, oldest first. Over SSH, a node sends neither
/// restored nor interrupted ones. Fails if a backup is damaged or cannot be read.
Result<QList<Backup>> readBackups(const PackSource &files);

/// Returns the history of the node `identity`, with the backups that are in effect. The history
/// lists no backups if the backups in `files` cannot be read.
NodeHistory readHistoryOfFiles(const PackSource &files, const NodeIdentity &identity);

/// Returns the JSON of the plan that is in effect according to `backups`, or an empty array.
QByteArray lastStoredPlan(const QList<Backup> &backups);

/// Returns the path at which `backup` keeps the file `path` as it was before the deployment. Both
/// paths are relative to the installation folder.
QString savedFilePath(const Backup &backup, const QString &path);
/// Returns the path at which `backup` keeps the file `path` as the deployment has written it.
QString writtenFilePath(const Backup &backup, const QString &path);

/// The current files of a node, and the versions that they had before and after each deployment. A
/// product pack is a node without deployments.
class NodeFiles {
public:
    /// Fails in the same cases as readBackups().
    static Result<NodeFiles> read(std::shared_ptr<const PackSource> files);

    const PackSource &current() const { return *m_files; }
    /// Returns the files if a node has sent them over SSH, and otherwise nullptr.
    const HomeInMemory *sentFiles() const
    {
        return dynamic_cast<const HomeInMemory *>(m_files.get());
    }
    /// Returns the backups of the deployments that are in effect, oldest first.
    const QList<Backup> &backups() const { return m_backups; }

    /// Returns the result of readHistoryOfFiles() without reading the backups again.
    NodeHistory history(const NodeIdentity &identity) const;

    /// Returns the files as they were before the deployment with this index in backups(). The
    /// result refers to this object.
    OverlayPack before(qsizetype backupIndex) const;
    /// Returns the files as they were before the first deployment.
    OverlayPack original() const { return before(0); }
    /// Returns what the last deployment wrote into the file `path`, if somebody has edited the file
    /// since.
    std::optional<QByteArray> deployedVersionIfEdited(const QString &path) const;
    /// Returns the sorted paths of the deployed files that somebody has edited since.
    QStringList editedPaths() const;

private:
    std::shared_ptr<const PackSource> m_files;
    QList<Backup> m_backups;
};

} // namespace das
