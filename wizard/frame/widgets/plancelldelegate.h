#pragma once

#include "frame/widgets/celldelegate.h"

namespace das {

class PlanSession;

/// Edits cells that belong to the plan. Each keystroke reaches the plan at once, as in the fields
/// of a form. The whole edit is one undo step, which Escape takes back.
///
/// The editor is a combo box, a password field or a line edit, depending on the cell's item data.
/// For a combo box, the model receives the index of the chosen item.
class PlanCellDelegate : public CellDelegate {
    Q_OBJECT

public:
    PlanCellDelegate(PlanSession &session, QObject *parent);

    QWidget *createEditor(QWidget *parent, const QStyleOptionViewItem &option,
                          const QModelIndex &index) const override;
    void destroyEditor(QWidget *editor, const QModelIndex &index) const override;
    void setEditorData(QWidget *editor, const QModelIndex &index) const override;
    void setModelData(QWidget *editor, QAbstractItemModel *model,
                      const QModelIndex &index) const override;

protected:
    /// Enters the typed `text` in the plan. By default, the cell's model does that.
    virtual void storeText(const QModelIndex &index, const QString &text) const;

private:
    QWidget *createComboBox(QWidget *parent, const QModelIndex &index) const;
    QWidget *createLineEdit(QWidget *parent, const QStyleOptionViewItem &option,
                            const QModelIndex &index) const;

    PlanSession &m_session;
    mutable bool m_isStoringText = false;
};

} // namespace das
