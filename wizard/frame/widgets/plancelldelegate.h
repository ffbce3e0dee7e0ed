#pragma once

#include "frame/widgets/celldelegate.h"

namespace das {

class PlanSession;

/// Edits cells that belong to the plan. Each keystroke reaches the plan at once, as in the fields
/// of a form. The whole edit is one undo step, which Escape takes back.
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
    PlanSession &m_session;
    mutable bool m_isStoringText = false;
};

} // namespace das
