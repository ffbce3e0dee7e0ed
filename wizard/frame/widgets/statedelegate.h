#pragma once

#include <QStyledItemDelegate>

namespace das {

/// Paints a cell as a state icon followed by text. The "running" icon is animated as a spinner.
class StateDelegate : public QStyledItemDelegate {
    Q_OBJECT

public:
    /// The item data role for the name of a cell's icon, such as "running". A model marks a column
    /// as having icons by returning true from headerData() for this role.
    static constexpr int IconNameRole = Qt::UserRole;

    using QStyledItemDelegate::QStyledItemDelegate;

    void paint(QPainter *painter, const QStyleOptionViewItem &option,
               const QModelIndex &index) const override;
    QSize sizeHint(const QStyleOptionViewItem &option, const QModelIndex &index) const override;
};

} // namespace das
