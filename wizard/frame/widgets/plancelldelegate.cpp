#include "frame/widgets/plancelldelegate.h"

#include "frame/session/plansession.h"

#include <QLineEdit>
#include <QScopedValueRollback>

namespace das {

PlanCellDelegate::PlanCellDelegate(PlanSession &session, QObject *parent)
    : CellDelegate(parent),
      m_session(session)
{
    connect(this, &PlanCellDelegate::closeEditor, this,
            [this](QWidget * /*editor*/, EndEditHint hint) {
                if (hint == RevertModelCache)
                    m_session.finishTypingInCell(false);
            });
}

QWidget *PlanCellDelegate::createEditor(QWidget *parent, const QStyleOptionViewItem &option,
                                        const QModelIndex &index) const
{
    QWidget *editor = CellDelegate::createEditor(parent, option, index);
    const auto *edit = qobject_cast<QLineEdit *>(editor);
    if (edit == nullptr)
        return editor;
    connect(edit, &QLineEdit::textEdited, this,
            [this, cell = QPersistentModelIndex(index)](const QString &text) {
                const QScopedValueRollback isStoring(m_isStoringText, true);
                m_session.typeInCell([&] { storeText(cell, text); });
            });
    // After Undo, the editor would show a text that the plan no longer has.
    connect(
        &m_session.undoStack(), &QUndoStack::canRedoChanged, editor, [this, editor](bool canRedo) {
            if (canRedo && !m_isStoringText && m_session.isTypingInCell() && editor->isVisible())
                emit const_cast<PlanCellDelegate *>(this)->closeEditor(editor);
        });
    return editor;
}

void PlanCellDelegate::destroyEditor(QWidget *editor, const QModelIndex &index) const
{
    CellDelegate::destroyEditor(editor, index);
    m_session.finishTypingInCell(true);
}

void PlanCellDelegate::setEditorData(QWidget *editor, const QModelIndex &index) const
{
    // Qt calls this function again when the model changes. Keep the text that the user has typed
    // or selected.
    auto *edit = qobject_cast<QLineEdit *>(editor);
    const QString text = index.data(Qt::EditRole).toString();
    if (edit != nullptr && !edit->isModified() && edit->text() != text)
        edit->setText(text);
}

void PlanCellDelegate::setModelData(QWidget *editor, QAbstractItemModel *model,
                                    const QModelIndex &index) const
{
    if (qobject_cast<QLineEdit *>(editor) == nullptr) // Typed text is in the plan already.
        CellDelegate::setModelData(editor, model, index);
}

void PlanCellDelegate::storeText(const QModelIndex &index, const QString &text) const
{
    const_cast<QAbstractItemModel *>(index.model())->setData(index, text);
}

} // namespace das
