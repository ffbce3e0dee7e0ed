#include "setup/changes/changetreemodel.h"

#include "frame/look/icons.h"

#include <QHash>

#include <algorithm>

namespace das {

namespace {

QString changedLineCountText(const FilePreview &file)
{
    if (file.change.isNew)
        return ChangeTreeModel::tr("new");
    if (file.change.isBinary && file.change.isDeleted() && !file.change.changes.isEmpty())
        return ChangeTreeModel::tr("removed");
    QStringList parts;
    if (file.maskedDiff.addedLineCount > 0)
        parts.append(u"+%1"_s.arg(file.maskedDiff.addedLineCount));
    if (file.maskedDiff.removedLineCount > 0)
        parts.append(u"\u2212%1"_s.arg(file.maskedDiff.removedLineCount));
    return parts.isEmpty() ? ChangeTreeModel::tr("replaced") : parts.join(u' ');
}

/// Returns a short name for one edit in a file, such as "Auto commit" for "sync.autoCommit". Most
/// edits belong to no single setting of the plan, and so have no label.
QString titleOfEdit(const Change &change)
{
    const bool isOfDatasource =
        change.edit.location.section(u'/', -3, -2) == "definition/configuration"_L1;
    const QString element = change.edit.location.section(u'/', -1);
    if (isOfDatasource && element == "url"_L1)
        return ChangeTreeModel::tr("JDBC URL");
    // One rule writes all settings of a connection pool, so its ID does not tell them apart.
    if (isOfDatasource && change.edit.verb == EditVerb::Uncomment)
        return element;
    QString name;
    for (const QChar c : change.editId.section(u'.', -1)) {
        if (c.isUpper() && !name.isEmpty() && name.back().isLower())
            name += u' ';
        name += name.isEmpty() ? c.toUpper() : c.toLower();
    }
    return name == "Url"_L1 ? u"URL"_s : name;
}

} // namespace

void ChangeTreeModel::show(const ReviewDiffs &diffs, Grouping grouping)
{
    beginResetModel();
    m_diffs = diffs;
    m_root.children =
        grouping == Grouping::ByNode ? buildRowsGroupedByNode() : buildRowsGroupedByFile();
    setParentPointersRecursively(m_root);
    applySearch();
    endResetModel();
}

void ChangeTreeModel::search(const QString &text)
{
    beginResetModel();
    m_searchText = text;
    applySearch();
    endResetModel();
}

QModelIndex ChangeTreeModel::indexOf(int node, int file) const
{
    const auto isWantedFile = [=](const Row &row) {
        return row.kind == Kind::File && row.node == node && row.file == file;
    };
    for (const Row &topRow : visibleRoot().children) {
        if (isWantedFile(topRow))
            return createIndex(topRow.siblingIndex, 0, &topRow);
        const auto row = std::ranges::find_if(topRow.children, isWantedFile);
        if (row != topRow.children.end())
            return createIndex(row->siblingIndex, 0, &*row);
    }
    return {};
}

void ChangeTreeModel::applySearch()
{
    m_filteredRoot.children.clear();
    if (!m_searchText.isEmpty())
        m_filteredRoot.children = filterRows(m_root.children);
    setParentPointersRecursively(m_filteredRoot);
}

void ChangeTreeModel::setParentPointersRecursively(Row &row)
{
    for (int siblingIndex = 0; Row &child : row.children) {
        child.parentRow = &row;
        child.siblingIndex = siblingIndex++;
        setParentPointersRecursively(child);
    }
}

std::vector<ChangeTreeModel::Row> ChangeTreeModel::buildRowsGroupedByNode() const
{
    std::vector<Row> rows;
    for (int node = 0; const NodeDiffs &preview : m_diffs.nodes) {
        Row &topRow = rows.emplace_back(Row{.kind = Kind::Node, .node = node});
        for (int file = 0; const FilePreview &filePreview : preview.files) {
            Row &row =
                topRow.children.emplace_back(Row{.kind = Kind::File, .node = node, .file = file});
            for (int change = 0; change < int(filePreview.change.changes.size()); ++change)
                row.children.push_back(
                    {.kind = Kind::Change, .node = node, .file = file, .change = change});
            ++file;
        }
        if (topRow.children.empty())
            rows.pop_back();
        ++node;
    }
    return rows;
}

std::vector<ChangeTreeModel::Row> ChangeTreeModel::buildRowsGroupedByFile() const
{
    std::vector<Row> rows;
    QHash<QString, size_t> rowIndexByPath;
    const auto addOrMergeChangeRow = [this](std::vector<Row> &changes, const Row &row) {
        const Change &change = settingChangeForRow(row);
        const auto rowWithSameChange = std::ranges::find_if(changes, [&](const Row &existingRow) {
            const Change &other = settingChangeForRow(existingRow);
            return other.editId == change.editId && other.after == change.after &&
                   other.before == change.before;
        });
        (rowWithSameChange == changes.end() ? changes.emplace_back(row) : *rowWithSameChange)
            .nodeIds.append(nodePreviewForRow(row).nodeId);
    };
    for (int node = 0; const NodeDiffs &preview : m_diffs.nodes) {
        for (int file = 0; const FilePreview &filePreview : preview.files) {
            if (!rowIndexByPath.contains(filePreview.change.path)) {
                rowIndexByPath.insert(filePreview.change.path, rows.size());
                rows.push_back({.kind = Kind::File, .node = node, .file = file});
            }
            Row &row = rows[rowIndexByPath[filePreview.change.path]];
            row.nodeIds.append(preview.nodeId);
            for (int change = 0; change < int(filePreview.change.changes.size()); ++change)
                addOrMergeChangeRow(
                    row.children,
                    {.kind = Kind::Change, .node = node, .file = file, .change = change});
            ++file;
        }
        ++node;
    }
    return rows;
}

std::vector<ChangeTreeModel::Row> ChangeTreeModel::filterRows(const std::vector<Row> &rows) const
{
    std::vector<Row> matchingRows;
    for (const Row &row : rows) {
        if (matchesSearch(row)) {
            matchingRows.push_back(row);
        } else if (std::vector<Row> matchingChildren = filterRows(row.children);
                   !matchingChildren.empty()) {
            Row &ancestor = matchingRows.emplace_back(row);
            ancestor.children = std::move(matchingChildren);
        }
    }
    return matchingRows;
}

bool ChangeTreeModel::matchesSearch(const Row &row) const
{
    const auto matches = [this](const QString &text) {
        return text.contains(m_searchText, Qt::CaseInsensitive);
    };
    if (row.kind == Kind::Node)
        return matches(nodePreviewForRow(row).nodeId);
    if (row.kind == Kind::File)
        return matches(filePreviewForRow(row).change.path);
    const Change &change = settingChangeForRow(row);
    return matches(change.after) || matches(change.before) || matches(change.reason) ||
           matches(titleText(row)) || std::ranges::any_of(row.nodeIds, matches);
}

const ChangeTreeModel::Row &ChangeTreeModel::rowForIndex(const QModelIndex &index)
{
    return *static_cast<const Row *>(index.constInternalPointer());
}

QModelIndex ChangeTreeModel::index(int row, int column, const QModelIndex &parent) const
{
    if (!hasIndex(row, column, parent))
        return {};
    const Row &parentRow = parent.isValid() ? rowForIndex(parent) : visibleRoot();
    return createIndex(row, column, &parentRow.children[size_t(row)]);
}

QModelIndex ChangeTreeModel::parent(const QModelIndex &index) const
{
    const Row *parentRow = index.isValid() ? rowForIndex(index).parentRow : nullptr;
    return parentRow == nullptr || parentRow == &visibleRoot()
               ? QModelIndex()
               : createIndex(parentRow->siblingIndex, 0, parentRow);
}

int ChangeTreeModel::rowCount(const QModelIndex &parent) const
{
    return int((parent.isValid() ? rowForIndex(parent) : visibleRoot()).children.size());
}

int ChangeTreeModel::columnCount(const QModelIndex & /*parent*/) const
{
    return 1;
}

QVariant ChangeTreeModel::data(const QModelIndex &index, int role) const
{
    if (!index.isValid())
        return {};
    const Row &row = rowForIndex(index);
    switch (role) {
    case Qt::DisplayRole:
        return titleText(row);
    case Qt::DecorationRole:
        return row.kind == Kind::Change ? QVariant()
                                        : icon(row.kind == Kind::Node ? u"server"_s : u"file"_s);
    case Qt::ToolTipRole:
        return toolTipText(row);
    case Qt::AccessibleTextRole:
        return QStringList{titleText(row), detailText(row), changeCountText(row)}.join(u", "_s);
    case KindRole:
        return int(row.kind);
    case DetailRole:
        return detailText(row);
    case CountRole:
        return changeCountText(row);
    case NodeRole:
        return row.node;
    case FileRole:
        return row.file;
    case LineRole:
        return row.kind == Kind::Change ? settingChangeForRow(row).line : 0;
    default:
        return {};
    }
}

QString ChangeTreeModel::titleText(const Row &row) const
{
    if (row.kind == Kind::Node)
        return nodePreviewForRow(row).nodeId;
    if (row.kind == Kind::File)
        return filePreviewForRow(row).change.path.section(u'/', -1);
    const Change &change = settingChangeForRow(row);
    const QString name = titleOfEdit(change);
    const QString value = change.after.contains(u'\n') ? QString() : change.after;
    const bool canShowValue = !value.isEmpty() && !value.startsWith(u'<') && !change.secret;
    return canShowValue ? name + u": "_s + value : name;
}

QString ChangeTreeModel::detailText(const Row &row) const
{
    if (row.kind == Kind::Node)
        return {};
    if (row.kind == Kind::Change)
        return settingChangeForRow(row).reason;
    const QString folder = filePreviewForRow(row).change.path.section(u'/', 0, -2);
    return folder.startsWith("repository/"_L1) ? folder.mid(11) : folder;
}

QString ChangeTreeModel::changeCountText(const Row &row) const
{
    if (!row.nodeIds.isEmpty())
        return row.nodeIds.size() == 1 ? row.nodeIds.first()
                                       : tr("%n nodes", nullptr, int(row.nodeIds.size()));
    if (row.kind == Kind::Node)
        return tr("%n files", nullptr, int(nodePreviewForRow(row).files.size()));
    return row.kind == Kind::File ? changedLineCountText(filePreviewForRow(row)) : QString();
}

QString ChangeTreeModel::toolTipText(const Row &row) const
{
    if (row.kind == Kind::Node)
        return {};
    if (row.kind == Kind::File)
        return filePreviewForRow(row).change.path;
    const Change &change = settingChangeForRow(row);
    if (!row.nodeIds.isEmpty())
        return row.nodeIds.join(u", "_s);
    return change.before.isEmpty() ? change.after
                                   : tr("%1\nbefore: %2").arg(change.after, change.before);
}

} // namespace das
