#include "apply/homechanges.h"

#include "apply/writtenfiles.h"

#include <QFileInfo>

#include <algorithm>

namespace das {

namespace {

/// Presents an installation folder as it was before the first deployment, by replacing the files
/// in `written` with their original content.
class StockView final : public PackSource {
public:
    StockView(const PackSource &home, const QList<WrittenFile> &written)
        : m_home(home),
          m_written(written)
    {
    }

    Result<std::optional<PackFile>> read(const QString &path) const override
    {
        const auto file = std::ranges::find(m_written, path, &WrittenFile::path);
        if (file == m_written.cend())
            return m_home.read(path);
        return file->isNew ? std::nullopt : std::optional(PackFile{file->stock, file->stockMode});
    }

    QStringList fileNames(const QString &folder) const override
    {
        QStringList names = m_home.fileNames(folder);
        for (const WrittenFile &file : m_written) {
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
    const QList<WrittenFile> &m_written;
};

/// Converts changes relative to the original files into changes relative to the current files.
void rebase(NodeChanges &changes, const QList<WrittenFile> &written)
{
    for (const WrittenFile &file : written) {
        auto change = std::ranges::find(changes.files, file.path, &FileChange::path);
        if (change == changes.files.end()) // The plan no longer changes this file.
            change = changes.files.insert(
                change,
                {file.path, {}, file.stock, file.stockMode, false, file.stock.contains('\0'), {}});
        change->before = file.current;
        change->isNew = !file.isThere;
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
    const StockView stock(home, *written);
    plan.setPack(stock);
    Result<NodeChanges> changes = plan.changesFor(node);
    if (!changes)
        return changes;
    rebase(*changes, *written);
    if (written->isEmpty() || std::ranges::none_of(changes->files, hasSameLines))
        return changes;
    // Skip a change that only reorders lines, such as cluster members, if applying the plan to the
    // current files would not change that file. If the plan cannot be applied to them, keep all.
    plan.setPack(home);
    const Result<NodeChanges> directChanges = plan.changesFor(node);
    if (!directChanges)
        return changes;
    changes->files.removeIf([&directChanges](const FileChange &change) {
        return hasSameLines(change) &&
               std::ranges::find(directChanges->files, change.path, &FileChange::path) ==
                   directChanges->files.cend();
    });
    return changes;
}

} // namespace das
