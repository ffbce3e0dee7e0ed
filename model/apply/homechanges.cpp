#include "apply/homechanges.h"

#include "apply/writtenfiles.h"

#include <QFileInfo>

#include <algorithm>

namespace das {

namespace {

/// Presents an installation folder as it was before the first deployment, by replacing the files
/// in `written` with their original content.
class OriginalFilesView final : public PackSource {
public:
    OriginalFilesView(const PackSource &home, const QList<WrittenFile> &written)
        : m_home(home),
          m_writtenFiles(written)
    {
    }

    Result<std::optional<PackFile>> read(const QString &path) const override
    {
        const auto file = std::ranges::find(m_writtenFiles, path, &WrittenFile::path);
        if (file == m_writtenFiles.cend())
            return m_home.read(path);
        return file->isNew ? std::nullopt : std::optional(PackFile{file->stock, file->stockMode});
    }

    QStringList fileNames(const QString &folder) const override
    {
        QStringList names = m_home.fileNames(folder);
        for (const WrittenFile &file : m_writtenFiles) {
            const QFileInfo info(file.path);
            if (info.path() != folder)
                continue;
            names.removeAll(info.fileName());
            if (!file.isNew)
                names.append(info.fileName());
        }
        return names;
    }

    QString describe(const QString &path) const override { return m_home.describe(path); }

private:
    const PackSource &m_home;
    const QList<WrittenFile> &m_writtenFiles;
};

/// Converts changes relative to the original files into changes relative to the current files.
void rebaseOntoCurrentFiles(NodeChanges &changes, const QList<WrittenFile> &written)
{
    for (const WrittenFile &file : written) {
        auto change = std::ranges::find(changes.files, file.path, &FileChange::path);
        // Revert a previously deployed file to its original if the plan no longer changes it.
        if (change == changes.files.end())
            change = changes.files.insert(
                change,
                {file.path, {}, file.stock, file.stockMode, false, file.stock.contains('\0'), {}});
        change->before = file.current;
        change->isNew = !file.exists;
        if (change->after == file.current)
            changes.files.erase(change);
    }
}

bool hasSameLines(const FileChange &change)
{
    QList<QByteArray> before = change.before.split('\n');
    QList<QByteArray> after = change.after.split('\n');
    std::ranges::sort(before);
    std::ranges::sort(after);
    return before == after;
}

} // namespace

Result<NodeChanges> changesOfHome(PackChanges &plan, const NodePlan &node, const PackSource &home)
{
    Result<QList<WrittenFile>> written = writtenFiles(node.home);
    if (!written)
        return tl::unexpected(written.error());
    written->removeIf([](const WrittenFile &file) {
        return file.isEdited || (file.isNew && file.path.endsWith(u".jar"_s));
    });
    const OriginalFilesView stock(home, *written);
    plan.setPack(stock);
    Result<NodeChanges> changes = plan.changesFor(node);
    if (!changes)
        return changes;
    rebaseOntoCurrentFiles(*changes, *written);
    if (written->isEmpty() || std::ranges::none_of(changes->files, hasSameLines))
        return changes;
    // Avoid rewriting a file only to reorder its lines, such as the cluster members. Such a change
    // is dropped if the current file already satisfies the plan.
    plan.setPack(home);
    const Result<NodeChanges> changesToCurrentFiles = plan.changesFor(node);
    if (!changesToCurrentFiles)
        return changes;
    changes->files.removeIf([&changesToCurrentFiles](const FileChange &change) {
        return hasSameLines(change) &&
               std::ranges::find(changesToCurrentFiles->files, change.path, &FileChange::path) ==
                   changesToCurrentFiles->files.cend();
    });
    return changes;
}

} // namespace das
