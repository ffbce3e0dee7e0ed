#include "change/homechanges.h"

#include "change/clusterkey.h"
#include "pack/deployedfiles.h"
#include "pack/packfiles.h"

#include <QFileInfo>

#include <algorithm>

namespace das {

namespace {

/// A read-only view of an installation folder as it was before the first deployment. Reading a
/// deployed file returns the original content from the backup.
class OriginalFilesView final : public PackSource {
public:
    OriginalFilesView(const PackSource &home, const QList<DeployedFile> &deployedFiles)
        : m_currentInstallation(home),
          m_deployedFiles(deployedFiles)
    {
    }

    Result<std::optional<PackFile>> read(const QString &path) const override
    {
        const auto file = std::ranges::find(m_deployedFiles, path, &DeployedFile::path);
        if (file == m_deployedFiles.cend())
            return m_currentInstallation.read(path);
        return file->isNew ? std::nullopt
                           : std::optional(PackFile{file->originalContent, file->originalMode});
    }

    QStringList fileNames(const QString &folder) const override
    {
        QStringList names = m_currentInstallation.fileNames(folder);
        for (const DeployedFile &file : m_deployedFiles) {
            const QFileInfo info(file.path);
            if (info.path() != folder)
                continue;
            names.removeAll(info.fileName());
            if (!file.isNew)
                names.append(info.fileName());
        }
        return names;
    }

    QString describe(const QString &path) const override
    {
        return m_currentInstallation.describe(path);
    }

private:
    const PackSource &m_currentInstallation;
    const QList<DeployedFile> &m_deployedFiles;
};

/// Rewrites `changes`, which were computed against the product's original files, so that they apply
/// to the files that are now on disk. `deployedFiles` lists the files that earlier deployments have
/// replaced.
void rebaseOntoCurrentFiles(NodeChanges &changes, const QList<DeployedFile> &deployedFiles)
{
    for (const DeployedFile &file : deployedFiles) {
        auto change = std::ranges::find(changes.files, file.path, &FileChange::path);
        // Revert a previously deployed file to its original if the plan no longer changes it.
        if (change == changes.files.end())
            change = changes.files.insert(change, {file.path,
                                                   {},
                                                   file.originalContent,
                                                   file.originalMode,
                                                   false,
                                                   file.originalContent.contains('\0'),
                                                   {}});
        change->before = file.contentOnDisk;
        change->isNew = !file.exists;
        if (change->after == file.contentOnDisk)
            changes.files.erase(change);
    }
}

bool onlyReordersLines(const FileChange &change)
{
    QList<QByteArray> oldLines = change.before.split('\n');
    QList<QByteArray> newLines = change.after.split('\n');
    std::ranges::sort(oldLines);
    std::ranges::sort(newLines);
    return oldLines == newLines;
}

} // namespace

Result<NodeChanges> computeInstallationFolderChanges(NodeChangeCalculator &changeCalculator,
                                                     const NodePlan &node, const PackSource &home)
{
    Result<QList<DeployedFile>> deployedFiles = readDeployedFiles(node.folderOnThisComputer());
    if (!deployedFiles)
        return tl::unexpected(deployedFiles.error());
    // Special case: an earlier deployment installed a keystore, but this plan has none. Reverting
    // the keystore would bring back WSO2's default key, so it is kept. Several configuration files
    // contain its password, so no other file is reverted either.
    const QString keystorePath = deployedKeystorePaths(changeCalculator.profile()).first();
    if (!hasKeystoreFile(changeCalculator.plan()) &&
        std::ranges::find(*deployedFiles, keystorePath, &DeployedFile::path) !=
            deployedFiles->end())
        deployedFiles->clear();
    // With an edited file, the original files look like those of a cluster that was set up by
    // hand. A plan without a product pack adds no password and no recommended setting to such a
    // cluster, so reverting the files would remove those that were deployed.
    if (changeCalculator.plan().source.isEmpty() &&
        std::ranges::any_of(*deployedFiles, &DeployedFile::isEdited))
        deployedFiles->clear();
    // If ciphertool.sh has encrypted the passwords with the deployed key, keep the deployed
    // keystore. The original keystore could not decrypt them (facts: vault, new key).
    PackFiles currentFiles(home, changeCalculator.profile());
    const bool mustKeepKeystore = isVaultEncrypted(changeCalculator.profile(), currentFiles);
    deployedFiles->removeIf([mustKeepKeystore](const DeployedFile &file) {
        return file.isEdited || (file.isNew && file.path.endsWith(u".jar"_s)) ||
               (mustKeepKeystore && file.path.endsWith(u".jks"_s));
    });
    const OriginalFilesView originalFiles(home, *deployedFiles);
    changeCalculator.setPack(originalFiles);
    Result<NodeChanges> changes = changeCalculator.changesFor(node);
    if (!changes)
        return changes;
    rebaseOntoCurrentFiles(*changes, *deployedFiles);
    if (deployedFiles->isEmpty() || std::ranges::none_of(changes->files, onlyReordersLines))
        return changes;
    // Some changes do nothing but reorder lines, such as the list of cluster members. Drop such a
    // change if the file on disk already satisfies the plan, to avoid a needless rewrite.
    changeCalculator.setPack(home);
    const Result<NodeChanges> changesAgainstCurrentFiles = changeCalculator.changesFor(node);
    if (!changesAgainstCurrentFiles)
        return changes;
    changes->files.removeIf([&changesAgainstCurrentFiles](const FileChange &change) {
        return onlyReordersLines(change) &&
               std::ranges::find(changesAgainstCurrentFiles->files, change.path,
                                 &FileChange::path) == changesAgainstCurrentFiles->files.cend();
    });
    return changes;
}

} // namespace das
