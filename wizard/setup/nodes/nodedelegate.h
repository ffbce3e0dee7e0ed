#pragma once

#include "frame/widgets/plancelldelegate.h"
#include "setup/nodes/nodecolumns.h"

namespace das {

/// Paints and edits the cells of the node table, including role check boxes and issue icons.
///
/// The delegate emits signals instead of writing to the model, because a typed range changes
/// several rows.
class NodeDelegate : public PlanCellDelegate {
    Q_OBJECT

public:
    using PlanCellDelegate::PlanCellDelegate;

    /// Returns the width in pixels that an issue icon and its gap take in a cell.
    static int issueIconWidth(const QFont &font);

    void paint(QPainter *painter, const QStyleOptionViewItem &option,
               const QModelIndex &index) const override;
    QWidget *createEditor(QWidget *parent, const QStyleOptionViewItem &option,
                          const QModelIndex &index) const override;
    void updateEditorGeometry(QWidget *editor, const QStyleOptionViewItem &option,
                              const QModelIndex &index) const override;
    bool editorEvent(QEvent *event, QAbstractItemModel *model, const QStyleOptionViewItem &option,
                     const QModelIndex &index) override;

signals:
    /// Emitted when the user changes the text in a cell editor.
    void textEdited(int row, NodeColumn column, const QString &text) const;
    /// Emitted when the user toggles a role check box with the mouse or the Space key.
    void roleToggled(int row, Role role);

protected:
    void storeText(const QModelIndex &index, const QString &text) const override;
};

} // namespace das
