#include "review/changetreemodel.h"

#include "look/icons.h"
#include "review/changetexts.h"

#include <QHash>

#include <algorithm>

namespace das {

namespace {

QString linesText(const FilePreview &file)
{
    if (file.change.isNew)
        return ChangeTreeModel::tr("new");
    QStringList parts;
    if (file.masked.addedLineCount > 0)
        parts.append(u"+%1"_s.arg(file.masked.addedLineCount));
    if (file.masked.removedLineCount > 0)
        parts.append(u"\u2212%1"_s.arg(file.masked.removedLineCount));
    return parts.isEmpty() ? ChangeTreeModel::tr("replaced") : parts.join(u' ');
}

} // namespace

void ChangeTreeModel::show(const ClusterPreview &preview, Grouping grouping)
{
    beginResetModel();
    m_preview = preview;
    m_all.below = grouping == Grouping::ByNode ? rowsByNode() : rowsByFile();
    link(m_all);
    findRows();
    endResetModel();
}

void ChangeTreeModel::search(const QString &text)
{
    beginResetModel();
    m_search = text;
    findRows();
    endResetModel();
}

QModelIndex ChangeTreeModel::indexOf(int node, int file) const
{
    const auto isIt = [=](const Row &row) {
        return row.kind == Kind::File && row.node == node && row.file == file;
    };
    for (const Row &top : shown().below) {
        if (isIt(top))
            return createIndex(top.place, 0, &top);
        const auto row = std::ranges::find_if(top.below, isIt);
        if (row != top.below.end())
            return createIndex(row->place, 0, &*row);
    }
    return {};
}

void ChangeTreeModel::findRows()
{
    m_found.below.clear();
    if (!m_search.isEmpty())
        m_found.below = found(m_all.below);
    link(m_found);
}

void ChangeTreeModel::link(Row &row)
{
    for (int place = 0; Row & below : row.below) {
        below.above = &row;
        below.place = place++;
        link(below);
    }
}

std::vector<ChangeTreeModel::Row> ChangeTreeModel::rowsByNode() const
{
    std::vector<Row> rows;
    for (int node = 0; const NodePreview &preview : m_preview.nodes) {
        Row &top = rows.emplace_back(Row{.kind = Kind::Node, .node = node});
        for (int file = 0; const FilePreview &changed : preview.files) {
            Row &row = top.below.emplace_back(Row{.kind = Kind::File, .node = node, .file = file});
            for (int change = 0; change < int(changed.change.changes.size()); ++change)
                row.below.push_back(
                    {.kind = Kind::Change, .node = node, .file = file, .change = change});
            ++file;
        }
        if (top.below.empty())
            rows.pop_back();
        ++node;
    }
    return rows;
}

std::vector<ChangeTreeModel::Row> ChangeTreeModel::rowsByFile() const
{
    std::vector<Row> rows;
    QHash<QString, size_t> places;
    const auto add = [this](std::vector<Row> &changes, const Row &row) {
        const Change &change = changeOf(row);
        const auto same = std::ranges::find_if(changes, [&](const Row &known) {
            const Change &other = changeOf(known);
            return other.editId == change.editId && other.after == change.after &&
                   other.before == change.before;
        });
        (same == changes.end() ? changes.emplace_back(row) : *same)
            .nodeIds.append(nodeOf(row).nodeId);
    };
    for (int node = 0; const NodePreview &preview : m_preview.nodes) {
        for (int file = 0; const FilePreview &changed : preview.files) {
            if (!places.contains(changed.change.path)) {
                places.insert(changed.change.path, rows.size());
                rows.push_back({.kind = Kind::File, .node = node, .file = file});
            }
            Row &row = rows[places[changed.change.path]];
            row.nodeIds.append(preview.nodeId);
            for (int change = 0; change < int(changed.change.changes.size()); ++change)
                add(row.below,
                    {.kind = Kind::Change, .node = node, .file = file, .change = change});
            ++file;
        }
        ++node;
    }
    return rows;
}

std::vector<ChangeTreeModel::Row> ChangeTreeModel::found(const std::vector<Row> &rows) const
{
    std::vector<Row> left;
    for (const Row &row : rows) {
        if (holds(row)) {
            left.push_back(row);
        } else if (std::vector<Row> below = found(row.below); !below.empty()) {
            Row &way = left.emplace_back(row);
            way.below = std::move(below);
        }
    }
    return left;
}

bool ChangeTreeModel::holds(const Row &row) const
{
    const auto isIn = [this](const QString &place) {
        return place.contains(m_search, Qt::CaseInsensitive);
    };
    if (row.kind == Kind::Node)
        return isIn(nodeOf(row).nodeId);
    if (row.kind == Kind::File)
        return isIn(fileOf(row).change.path);
    const Change &change = changeOf(row);
    return isIn(change.after) || isIn(change.before) || isIn(change.reason) || isIn(titleOf(row)) ||
           std::ranges::any_of(row.nodeIds, isIn);
}

const ChangeTreeModel::Row &ChangeTreeModel::rowOf(const QModelIndex &index)
{
    return *static_cast<const Row *>(index.constInternalPointer());
}

QModelIndex ChangeTreeModel::index(int row, int column, const QModelIndex &parent) const
{
    if (!hasIndex(row, column, parent))
        return {};
    const Row &above = parent.isValid() ? rowOf(parent) : shown();
    return createIndex(row, column, &above.below[size_t(row)]);
}

QModelIndex ChangeTreeModel::parent(const QModelIndex &index) const
{
    const Row *above = index.isValid() ? rowOf(index).above : nullptr;
    return above == nullptr || above == &shown() ? QModelIndex()
                                                 : createIndex(above->place, 0, above);
}

int ChangeTreeModel::rowCount(const QModelIndex &parent) const
{
    return int((parent.isValid() ? rowOf(parent) : shown()).below.size());
}

int ChangeTreeModel::columnCount(const QModelIndex & /*parent*/) const
{
    return 1;
}

QVariant ChangeTreeModel::data(const QModelIndex &index, int role) const
{
    if (!index.isValid())
        return {};
    const Row &row = rowOf(index);
    switch (role) {
    case Qt::DisplayRole:
        return titleOf(row);
    case Qt::DecorationRole:
        return row.kind == Kind::Change ? QVariant()
                                        : icon(row.kind == Kind::Node ? u"server"_s : u"file"_s);
    case Qt::ToolTipRole:
        return toolTipOf(row);
    case Qt::AccessibleTextRole:
        return QStringList{titleOf(row), detailOf(row), countOf(row)}.join(u", "_s);
    case KindRole:
        return int(row.kind);
    case DetailRole:
        return detailOf(row);
    case CountRole:
        return countOf(row);
    case NodeRole:
        return row.node;
    case FileRole:
        return row.file;
    case LineRole:
        return row.kind == Kind::Change ? changeOf(row).line : 0;
    default:
        return {};
    }
}

QString ChangeTreeModel::titleOf(const Row &row) const
{
    if (row.kind == Kind::Node)
        return nodeOf(row).nodeId;
    if (row.kind == Kind::File)
        return fileOf(row).change.path.section(u'/', -1);
    const Change &change = changeOf(row);
    const QString name = editTitle(change.editId);
    const QString value = change.after.contains(u'\n') ? QString() : change.after;
    const bool isShown = !value.isEmpty() && !value.startsWith(u'<') && !change.secret;
    return isShown ? name + u": "_s + value : name;
}

QString ChangeTreeModel::detailOf(const Row &row) const
{
    if (row.kind == Kind::Node)
        return {};
    if (row.kind == Kind::Change)
        return changeOf(row).reason;
    const QString folder = fileOf(row).change.path.section(u'/', 0, -2);
    return folder.startsWith("repository/"_L1) ? folder.mid(11) : folder;
}

QString ChangeTreeModel::countOf(const Row &row) const
{
    if (!row.nodeIds.isEmpty())
        return row.nodeIds.size() == 1 ? row.nodeIds.first()
                                       : tr("%n nodes", nullptr, int(row.nodeIds.size()));
    if (row.kind == Kind::Node)
        return tr("%n files", nullptr, int(nodeOf(row).files.size()));
    return row.kind == Kind::File ? linesText(fileOf(row)) : QString();
}

QString ChangeTreeModel::toolTipOf(const Row &row) const
{
    if (row.kind == Kind::Node)
        return {};
    if (row.kind == Kind::File)
        return fileOf(row).change.path;
    const Change &change = changeOf(row);
    if (!row.nodeIds.isEmpty())
        return row.nodeIds.join(u", "_s);
    return change.before.isEmpty() ? change.after
                                   : tr("%1\nbefore: %2").arg(change.after, change.before);
}

} // namespace das
