#pragma once

/// \file
/// Writes the files of an export all at once or not at all, without losing files that the user has
/// edited. The export of bundles uses it. If an export is killed, the next function that reads its
/// folder restores the previous files.

#include "base/support/posixfile.h"
#include "base/support/result.h"
#include "setup/change/deploymentinput.h"

#include <QByteArray>
#include <QDateTime>
#include <QJsonObject>
#include <QSet>
#include <QString>
#include <QStringList>
#include <QTemporaryDir>

namespace das {

/// Fails if another plan than that of `input` was last exported to `folder`.
Result<> refuseFolderOfOtherPlan(const QString &folder, const DeploymentInput &input);
/// Returns true if another plan than that of `input` was last exported to `folder`.
bool belongsToOtherPlan(const QString &folder, const DeploymentInput &input);

/// Returns true if `folder` has one of the files or folders `names`, but no record of an export.
bool containsForeignFiles(const QString &folder, const QStringList &names);

/// Returns when the last export to `folder` was written, or an invalid time if there is none.
QDateTime lastExportTime(const QString &folder);

/// Returns the JSON that the last export to `folder` has passed to StagedFolder::addNote(), if any.
QByteArray readExportNote(const QString &folder);

/// Creates a folder and its missing parents. The destructor removes them if they are still empty.
class FolderCreationGuard {
public:
    explicit FolderCreationGuard(const QString &path);
    ~FolderCreationGuard();
    Q_DISABLE_COPY_MOVE(FolderCreationGuard)

    bool exists() const { return m_folderExists; }

private:
    QStringList m_createdFolderPaths;
    bool m_folderExists = false;
};

/// Adds files to a target folder and its subfolders in one transaction. The files are first written
/// to a private, hidden folder inside the target. They appear only when place() is called, and are
/// otherwise deleted by the destructor.
class StagedFolder {
public:
    /// Creates `target` if it does not exist. check() fails if that is impossible, or if `target`
    /// belongs to another plan.
    StagedFolder(const QString &target, const DeploymentInput &input);

    /// Returns the first error that occurred while preparing the folder or in add().
    const Result<> &check() const { return m_state; }
    bool isStaged(const QString &name) const { return m_stagedFileNameSet.contains(name); }
    /// Registers the file `name`, a path relative to the target, and returns the temporary path to
    /// which the caller must write it.
    QString stage(const QString &name);
    /// Stages a file that everyone may read. After a failure, which check() and place() return,
    /// further calls do nothing.
    void add(const QString &name, const QByteArray &bytes);
    /// Saves `note` for the next export. Everyone may read it.
    void addNote(const QJsonObject &note);
    /// Marks files of an earlier export as outdated, unless this export writes them again.
    /// `pattern` is a wildcard pattern for their names, and `folder` is "" or "cluster/". place()
    /// renames outdated files, so that nobody uses them by mistake.
    void markFilesAsOutdated(const QString &folder, const QString &pattern);
    /// Moves all prepared files into the target folder. An existing file is renamed to a backup
    /// copy if it is edited, outdated or not from this plan. Returns the paths of the new files and
    /// of the backup copies.
    ///
    /// Fails if check() reports an error, if a folder or link is in the way of a file, or if a file
    /// cannot be written or moved. The previous files are then restored.
    Result<QStringList> place();

private:
    QString addStagingPath(const QString &name);
    Result<> checkTargetPaths() const;
    bool mustPreserveExistingFile(const QString &name, const QByteArray &previousFileList) const;
    QStringList subfolders() const;
    QString stagedFilesFolder() const { return m_stagingFolder.filePath(u"new"_s); }
    QString replacedFilesFolder() const { return m_stagingFolder.filePath(u"old"_s); }

    QString m_targetFolder;
    FolderCreationGuard m_targetFolderGuard;
    QTemporaryDir m_stagingFolder; ///< Inside the target, so that files can be moved atomically.
    FolderLock m_stagingLock;      ///< Shows other processes that the staging folder is in use.
    Result<> m_state;
    QStringList m_stagedFileNames;
    QSet<QString> m_stagedFileNameSet; ///< The names of the staged files, for fast lookup.
    QStringList m_outdatedFileNames;
    /// The "hash  name" lines that record the files passed to add(). They are saved in the target
    /// folder, so that the next export can detect edits.
    QByteArray m_fileListLinesWithHash;
    /// Lines for the list of exported files that is saved in the target folder. The first line
    /// identifies the plan. Each further line names a file that was passed to stage(), without a
    /// hash.
    QByteArray m_fileListLinesWithoutHash;
};

} // namespace das
