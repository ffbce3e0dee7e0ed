#pragma once

#include "setup/changes/reviewdiffs.h"

#include <QAbstractItemModel>

#include <vector>

namespace das {

/// The tree model of the changes that the next deployment will make.
///
/// With Grouping::ByNode, the levels of the tree are node, file and change. With Grouping::ByFile,
/// the levels are file and change, and a change that is identical on several nodes has one row.
/// Texts are created on demand, because there can be very many rows.
class ChangeTreeModel : public QAbstractItemModel {
    Q_OBJECT

public:
    enum class Grouping : quint8 { ByNode, ByFile };
    enum class Kind : quint8 { Node, File, Change };
    enum ItemRole : int {
        KindRole = Qt::UserRole,
        DetailRole, ///< The folder of a file, or the reason for a change.
        CountRole,  ///< The text at the right edge, such as "13 files" or "+7 −7".
        /// The item data role for the index of the cluster node that a tree row describes. If the
        /// row describes several nodes, the index is that of the first node.
        NodeRole,
        FileRole, ///< The index of the file within its node, or -1 for a node row.
        LineRole, ///< The line number of a change in the new file, or 0.
    };

    using QAbstractItemModel::QAbstractItemModel;

    void show(const ReviewDiffs &diffs, Grouping grouping);
    /// Filters the tree, so that it shows only the rows that contain `text`, together with their
    /// ancestors and descendants.
    void search(const QString &text);
    /// Returns the index of a file's row, or an invalid index if the file is not shown.
    QModelIndex indexOf(int node, int file) const;

    QModelIndex index(int row, int column, const QModelIndex &parent = {}) const override;
    QModelIndex parent(const QModelIndex &index) const override;
    int rowCount(const QModelIndex &parent = {}) const override;
    int columnCount(const QModelIndex &parent = {}) const override;
    QVariant data(const QModelIndex &index, int role = Qt::DisplayRole) const override;

private:
    struct Row {
        Kind kind = Kind::Node;
        /// The index of this row's cluster node in ReviewDiffs::nodes. If the row describes
        /// several nodes, the index is that of the first node.
        int node = 0;
        int file = -1;
        int change = -1;
        /// The IDs of all nodes that this row stands for. When the tree is grouped by file, a
        /// change that is identical on several nodes is shown as a single row.
        QStringList nodeIds = {};
        std::vector<Row> children = {};
        const Row *parentRow = nullptr;
        int siblingIndex = 0; ///< The position of the row among its siblings.
    };

    std::vector<Row> buildRowsGroupedByNode() const;
    std::vector<Row> buildRowsGroupedByFile() const;
    void applySearch();
    const Row &visibleRoot() const { return m_searchText.isEmpty() ? m_root : m_filteredRoot; }
    std::vector<Row> filterRows(const std::vector<Row> &rows) const;
    bool matchesSearch(const Row &row) const;
    static void setParentPointersRecursively(Row &row);
    static const Row &rowForIndex(const QModelIndex &index);

    const NodeDiffs &nodePreviewForRow(const Row &row) const { return m_diffs.nodes[row.node]; }
    const FilePreview &filePreviewForRow(const Row &row) const
    {
        return nodePreviewForRow(row).files[row.file];
    }
    const Change &settingChangeForRow(const Row &row) const
    {
        return filePreviewForRow(row).change.changes[row.change];
    }
    QString titleText(const Row &row) const;
    QString detailText(const Row &row) const;
    QString changeCountText(const Row &row) const;
    QString toolTipText(const Row &row) const;

    ReviewDiffs m_diffs;
    Row m_root;         ///< The invisible root of the complete tree.
    Row m_filteredRoot; ///< The invisible root of the tree that matches the search.
    QString m_searchText;
};

} // namespace das
