#pragma once

#include <QStyledItemDelegate>

namespace das {

/// Edits table cells with a combo box, a password field or a line edit, depending on the cell's
/// item data. For a combo box, the model receives the index of the chosen item.
///
/// Text that does not fit is elided and shown in full in a tool tip.
class CellDelegate : public QStyledItemDelegate {
    Q_OBJECT

public:
    enum ItemDataRole : int {
        /// The combo box items as a QStringList. If it is empty, the editor is a line edit.
        ChoicesRole = Qt::UserRole + 1,
        IsPasswordRole, ///< A bool. If true, the editor hides the typed text.
    };

    using QStyledItemDelegate::QStyledItemDelegate;

    QWidget *createEditor(QWidget *parent, const QStyleOptionViewItem &option,
                          const QModelIndex &index) const override;
    void setEditorData(QWidget *editor, const QModelIndex &index) const override;
    void setModelData(QWidget *editor, QAbstractItemModel *model,
                      const QModelIndex &index) const override;
    bool helpEvent(QHelpEvent *event, QAbstractItemView *view, const QStyleOptionViewItem &option,
                   const QModelIndex &index) override;

protected:
    /// Adds a drop-down arrow to cells that are edited with a combo box. Text that contains spaces
    /// is elided at the end instead of in the middle, because it is usually a phrase, not a path.
    void initStyleOption(QStyleOptionViewItem *option, const QModelIndex &index) const override;
};

} // namespace das
