#pragma once

#include "frame/widgets/fieldhelp.h"
#include "frame/widgets/statedelegate.h"

#include <QAbstractTableModel>
#include <QList>

#include <functional>

namespace das {

/// Describes one column of a RowsModel.
template <typename Row>
struct RowsModelColumn {
    /// A function that returns a cell's text from its row, or a member pointer such as &Row::name.
    using CellGetter = std::function<QString(const Row &)>;

    QString title;
    CellGetter text{};
    /// Returns the name of the state icon shown before the text, such as "running". Optional.
    CellGetter icon{};
    /// The column's help text, shown as the header's tool tip and in the page's help dialog.
    QString help = {};
    /// Whether the cells can be edited. An editable column must have a help text.
    bool isEditable = false;
};

/// A table model over a list of values that the owner replaces as a whole with setRows().
///
/// Rows are updated in place instead of resetting the model, so that the selection and an open
/// editor survive the update. `Row` must provide operator==.
template <typename Row>
class RowsModel : public QAbstractTableModel {
public:
    explicit RowsModel(const QList<RowsModelColumn<Row>> &columns, QObject *parent = nullptr)
        : QAbstractTableModel(parent),
          m_columns(columns)
    {
    }

    int rowCount(const QModelIndex &parent = {}) const override
    {
        return parent.isValid() ? 0 : static_cast<int>(m_rows.size());
    }
    int columnCount(const QModelIndex &parent = {}) const override
    {
        return parent.isValid() ? 0 : static_cast<int>(m_columns.size());
    }
    QVariant data(const QModelIndex &index, int role) const override
    {
        if (!checkIndex(index, CheckIndexOption::IndexIsValid))
            return {};
        const RowsModelColumn<Row> &column = m_columns[index.column()];
        if (role == Qt::TextAlignmentRole)
            return QVariant::fromValue(Qt::AlignLeft | Qt::AlignVCenter);
        const auto readCell = [&](const auto &getter) {
            return getter ? getter(m_rows[index.row()]) : QVariant();
        };
        if (role == StateDelegate::IconNameRole)
            return readCell(column.icon);
        return role == Qt::DisplayRole || role == Qt::EditRole ? readCell(column.text) : QVariant();
    }
    QVariant headerData(int section, Qt::Orientation orientation, int role) const override
    {
        if (orientation != Qt::Horizontal || section < 0 || section >= columnCount())
            return {};
        const RowsModelColumn<Row> &column = m_columns[section];
        if (role == Qt::TextAlignmentRole)
            return QVariant::fromValue(Qt::AlignLeft | Qt::AlignVCenter);
        if (role == StateDelegate::IconNameRole)
            return bool(column.icon);
        return role == Qt::DisplayRole ? column.title : helpTextForRole(column.help, role);
    }
    Qt::ItemFlags flags(const QModelIndex &index) const override
    {
        const Qt::ItemFlags flags = QAbstractTableModel::flags(index);
        const bool isEditable = index.isValid() && m_columns[index.column()].isEditable;
        return isEditable ? flags | Qt::ItemIsEditable : flags;
    }

    const QList<Row> &rows() const { return m_rows; }

    void setRows(const QList<Row> &rows)
    {
        const int count = rowCount();
        const auto newRowCount = static_cast<int>(rows.size());
        if (newRowCount < count) {
            beginRemoveRows({}, newRowCount, count - 1);
            m_rows.remove(newRowCount, count - newRowCount);
            endRemoveRows();
        } else if (newRowCount > count) {
            beginInsertRows({}, count, newRowCount - 1);
            m_rows.append(rows.sliced(count));
            endInsertRows();
        }
        if (m_rows == rows)
            return;
        m_rows = rows;
        emit dataChanged(index(0, 0), index(newRowCount - 1, columnCount() - 1));
    }

private:
    QList<RowsModelColumn<Row>> m_columns;
    QList<Row> m_rows;
};

} // namespace das
