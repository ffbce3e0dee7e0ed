#pragma once

#include "review/changesjob.h"

#include <QAbstractItemModel>

#include <vector>

namespace das {

/// The planned changes as a tree: node, file, change; or file, change, with the equal changes of
/// several nodes together. Texts are made when they are shown: there may be very many.
class ChangeTreeModel : public QAbstractItemModel {
    Q_OBJECT

public:
    enum class Grouping : quint8 { ByNode, ByFile };
    enum class Kind : quint8 { Node, File, Change };
    enum ItemRole : int {
        KindRole = Qt::UserRole,
        DetailRole, ///< folder of a file, reason of a change
        CountRole,  ///< at the right edge: "13 files", "+7 −7"
        NodeRole,   ///< index of the node; of the first one that has it
        FileRole,   ///< index of the file in that node; -1 for a node
        LineRole,   ///< line of the new file that a change is at; 0: none
    };

    using QAbstractItemModel::QAbstractItemModel;

    void show(const ClusterPreview &preview, Grouping grouping);
    /// Leaves only what holds this text, with all that is above and below it.
    void search(const QString &text);
    /// The row of a file; invalid if it is not shown.
    QModelIndex indexOf(int node, int file) const;

    QModelIndex index(int row, int column, const QModelIndex &parent = {}) const override;
    QModelIndex parent(const QModelIndex &index) const override;
    int rowCount(const QModelIndex &parent = {}) const override;
    int columnCount(const QModelIndex &parent = {}) const override;
    QVariant data(const QModelIndex &index, int role = Qt::DisplayRole) const override;

private:
    struct Row {
        Kind kind = Kind::Node;
        int node = 0; ///< index in the preview; of the first one that has it
        int file = -1;
        int change = -1;
        QStringList nodeIds = {}; ///< all that have it, where files are on top
        std::vector<Row> below = {};
        const Row *above = nullptr;
        int place = 0; ///< among those below the same one
    };

    std::vector<Row> rowsByNode() const;
    std::vector<Row> rowsByFile() const;
    void findRows();
    const Row &shown() const { return m_search.isEmpty() ? m_all : m_found; }
    std::vector<Row> found(const std::vector<Row> &rows) const;
    bool holds(const Row &row) const;
    static void link(Row &row);
    static const Row &rowOf(const QModelIndex &index);

    const NodePreview &nodeOf(const Row &row) const { return m_preview.nodes[row.node]; }
    const FilePreview &fileOf(const Row &row) const { return nodeOf(row).files[row.file]; }
    const Change &changeOf(const Row &row) const { return fileOf(row).change.changes[row.change]; }
    QString titleOf(const Row &row) const;
    QString detailOf(const Row &row) const;
    QString countOf(const Row &row) const;
    QString toolTipOf(const Row &row) const;

    ClusterPreview m_preview;
    Row m_all;   ///< above the first ones; no row itself
    Row m_found; ///< the same, of those that the search leaves
    QString m_search;
};

} // namespace das
