#pragma once

#include <QStyledItemDelegate>

namespace das {

/// Shows the cells of a table. Text that does not fit is elided and shown in full in a tool tip.
class CellDelegate : public QStyledItemDelegate {
    Q_OBJECT

public:
    enum ItemDataRole : int {
        /// The combo box items as a QStringList. If it is empty, the editor is a line edit.
        ChoicesRole = Qt::UserRole + 1,
        IsPasswordRole, ///< A bool. If true, the editor hides the typed text.
    };

    using QStyledItemDelegate::QStyledItemDelegate;

    bool helpEvent(QHelpEvent *event, QAbstractItemView *view, const QStyleOptionViewItem &option,
                   const QModelIndex &index) override;

protected:
    /// Adds a drop-down arrow to cells that are edited with a combo box. Text that contains spaces
    /// is elided at the end instead of in the middle, because it is usually a phrase, not a path.
    void initStyleOption(QStyleOptionViewItem *option, const QModelIndex &index) const override;
};

} // namespace das
