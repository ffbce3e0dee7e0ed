#include "node/nodefiles.h"

#include "plan/storedplan.h"
#include "support/text.h"

#include <algorithm>

namespace das {

namespace {

QString pathInBackup(const QString &backupName, const QString &path)
{
    return kBackupFolderName + u'/' + backupName + u'/' + path;
}

Result<Backup> readBackup(const PackSource &files, const QString &name)
{
    const QString listPath = pathInBackup(name, u"list"_s);
    if (const auto list = files.read(listPath); !list)
        return tl::unexpected(list.error());
    const auto linesOf = [&](const QString &file) {
        return QString::fromUtf8(bytesOrEmpty(files, pathInBackup(name, file))).split(u'\n');
    };
    Backup backup = parseBackup(name, linesOf(u"list"_s), linesOf(u"deployment"_s));
    if (!std::ranges::all_of(backup.files, isSafeRelativePath, &BackupFileRecord::path))
        return fail(Text::tr("is not a file list of a das-setup backup"), files.describe(listPath));
    if (backup.files.isEmpty() &&
        !files.folderNames(pathInBackup(name, u"files"_s)).value_or(QStringList()).isEmpty())
        return fail(Text::tr("is damaged: the list of saved files is empty"),
                    files.describe(listPath));
    backup.isInterrupted = files.fileNames(kBackupFolderName + u'/' + name).contains("open"_L1);
    backup.plan = bytesOrEmpty(files, pathInBackup(name, kStoredPlanFileName));
    return backup;
}

NodeHistory historyWith(const QList<Backup> &backups, const PackSource &files,
                        const NodeIdentity &identity)
{
    const QByteArray lines = bytesOrEmpty(files, kBackupFolderName + u"/history"_s);
    NodeHistory history = parseHistoryFile(QString::fromUtf8(lines).split(u'\n'), identity);
    for (const Backup &backup : backups) {
        if (!backup.isRestored() && !backup.isInterrupted)
            addBackup(backup, identity, history);
    }
    return history;
}

} // namespace

Result<QList<Backup>> readBackups(const PackSource &files)
{
    const Result<QStringList> names = files.folderNames(kBackupFolderName);
    if (!names)
        return tl::unexpected(names.error());
    QList<Backup> backups;
    for (const QString &name : names->filter(u"Z-"_s)) {
        const QString folder = kBackupFolderName + u'/' + name;
        if (const Result<QStringList> readable = files.folderNames(folder); !readable)
            return tl::unexpected(readable.error());
        if (!files.fileNames(folder).contains("list"_L1))
            continue; // The backup has been partly deleted.
        const Result<Backup> backup = readBackup(files, name);
        if (!backup)
            return tl::unexpected(backup.error());
        if (backup->isMerged()) // An interrupted merge can leave older backups behind.
            backups.clear();
        backups.append(*backup);
    }
    return backups;
}

NodeHistory readHistoryOfFiles(const PackSource &files, const NodeIdentity &identity)
{
    return historyWith(readBackups(files).value_or(QList<Backup>()), files, identity);
}

QByteArray lastStoredPlan(const QList<Backup> &backups)
{
    QByteArray json;
    for (const Backup &backup : backups) {
        if (!backup.isRestored() && !backup.isInterrupted && !backup.plan.isEmpty())
            json = backup.plan;
    }
    return json;
}

QString savedFilePath(const Backup &backup, const QString &path)
{
    return pathInBackup(backup.name, u"files/"_s + path);
}

QString writtenFilePath(const Backup &backup, const QString &path)
{
    return pathInBackup(backup.name, u"written/"_s + path);
}

Result<NodeFiles> NodeFiles::read(std::shared_ptr<const PackSource> files)
{
    return readBackups(*files).map([&files](QList<Backup> backups) {
        backups.removeIf(
            [](const Backup &backup) { return backup.isRestored() || backup.isInterrupted; });
        NodeFiles node;
        node.m_files = files;
        node.m_backups = backups;
        return node;
    });
}

NodeHistory NodeFiles::history(const NodeIdentity &identity) const
{
    return historyWith(m_backups, *m_files, identity);
}

OverlayPack NodeFiles::before(qsizetype backupIndex) const
{
    OverlayPack files(*m_files);
    for (qsizetype i = m_backups.size() - 1; i >= backupIndex; --i) {
        for (const BackupFileRecord &record : m_backups[i].files) {
            const std::optional<PackFile> saved =
                m_files->read(savedFilePath(m_backups[i], record.path)).value_or(std::nullopt);
            if (saved || record.before.isEmpty())
                files.setFile(record.path, saved);
        }
    }
    return files;
}

std::optional<QByteArray> NodeFiles::deployedVersionIfEdited(const QString &path) const
{
    for (qsizetype i = m_backups.size() - 1; i >= 0; --i) {
        if (m_backups[i].findFile(path) == nullptr)
            continue;
        // Over SSH, a node sends this version only if the current one differs.
        const std::optional<PackFile> written =
            m_files->read(writtenFilePath(m_backups[i], path)).value_or(std::nullopt);
        if (written && written->bytes != bytesOrEmpty(*m_files, path))
            return written->bytes;
        break;
    }
    return std::nullopt;
}

QStringList NodeFiles::editedPaths() const
{
    QStringList paths;
    for (const Backup &backup : m_backups) {
        for (const BackupFileRecord &file : backup.files)
            paths.append(file.path);
    }
    paths.removeDuplicates();
    paths.removeIf([this](const QString &path) { return !deployedVersionIfEdited(path); });
    paths.sort();
    return paths;
}

} // namespace das
