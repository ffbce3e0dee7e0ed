#include "apply/homechanges.h"

#include "apply/writtenfiles.h"

#include <QFileInfo>

#include <algorithm>

namespace das {

namespace {

/// The home as it was before the first write; files that were edited since are as they are.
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

/// What the stock files become, as changes of the files that are there.
void rebase(NodeChanges &changes, const QList<WrittenFile> &written)
{
    for (const WrittenFile &file : written) {
        auto change = std::ranges::find(changes.files, file.path, &FileChange::path);
        if (change == changes.files.end()) // the plan does not ask for it any more
            change = changes.files.insert(
                change,
                {file.path, {}, file.stock, file.stockMode, false, file.stock.contains('\0'), {}});
        change->before = file.now;
        change->isNew = !file.isThere;
        if (change->after == file.now)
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
    // Members in another order are the same members: nothing asks for a change of what is there. A
    // plan that cannot go over what an earlier one left needs all changes.
    plan.setPack(home);
    const Result<NodeChanges> asked = plan.changesFor(node);
    if (!asked)
        return changes;
    changes->files.removeIf([&asked](const FileChange &change) {
        return hasSameLines(change) && std::ranges::find(asked->files, change.path,
                                                         &FileChange::path) == asked->files.cend();
    });
    return changes;
}

} // namespace das
