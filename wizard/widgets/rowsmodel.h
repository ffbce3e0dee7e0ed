#pragma once

#include "widgets/fieldhelp.h"
#include "widgets/statedelegate.h"

#include <QAbstractTableModel>
#include <QList>

#include <functional>

namespace das {

/// A column of a RowsModel.
template <typename Row>
struct RowColumn {
    /// May be a member of the row.
    using Cell = std::function<QString(const Row &)>;

    QString title;
    Cell text{};
    Cell icon{}; ///< of a state before the text: "running"
    Cell toolTip{};
    QString help = {};       ///< as setHelp() has it
    bool isEditable = false; ///< then it has a help
    bool isNumber = false;   ///< stands at the end of its cell
};

/// A table of values that are made anew whenever the plan changes. Rows keep their place, so that
/// a selection and an open editor outlive a change. `Row` needs operator==.
template <typename Row>
class RowsModel : public QAbstractTableModel {
public:
    explicit RowsModel(const QList<RowColumn<Row>> &columns, QObject *parent = nullptr)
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
        const RowColumn<Row> &column = m_columns[index.column()];
        if (role == Qt::TextAlignmentRole)
            return alignmentOf(column);
        const auto read = [&](const auto &of) { return of ? of(m_rows[index.row()]) : QVariant(); };
        if (role == StateDelegate::IconRole)
            return read(column.icon);
        if (role == Qt::ToolTipRole)
            return read(column.toolTip);
        return role == Qt::DisplayRole || role == Qt::EditRole ? read(column.text) : QVariant();
    }
    QVariant headerData(int section, Qt::Orientation orientation, int role) const override
    {
        if (orientation != Qt::Horizontal || section < 0 || section >= columnCount())
            return {};
        const RowColumn<Row> &column = m_columns[section];
        if (role == Qt::TextAlignmentRole)
            return alignmentOf(column);
        if (role == StateDelegate::IconRole)
            return bool(column.icon);
        return role == Qt::DisplayRole ? column.title : headerHelp(column.help, role);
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
        const auto newCount = static_cast<int>(rows.size());
        if (newCount < count) {
            beginRemoveRows({}, newCount, count - 1);
            m_rows.remove(newCount, count - newCount);
            endRemoveRows();
        } else if (newCount > count) {
            beginInsertRows({}, count, newCount - 1);
            m_rows.append(rows.sliced(count));
            endInsertRows();
        }
        if (m_rows == rows)
            return;
        m_rows = rows;
        emit dataChanged(index(0, 0), index(newCount - 1, columnCount() - 1));
    }

private:
    static QVariant alignmentOf(const RowColumn<Row> &column)
    {
        return QVariant::fromValue((column.isNumber ? Qt::AlignRight : Qt::AlignLeft) |
                                   Qt::AlignVCenter);
    }

    QList<RowColumn<Row>> m_columns;
    QList<Row> m_rows;
};

} // namespace das
