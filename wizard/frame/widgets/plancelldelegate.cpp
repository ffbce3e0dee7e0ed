#include "frame/widgets/plancelldelegate.h"

#include "frame/session/plansession.h"

#include <QComboBox>
#include <QLineEdit>
#include <QScopedValueRollback>
#include <QTimer>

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
    const bool hasChoices = !index.data(ChoicesRole).toStringList().isEmpty();
    QWidget *editor =
        hasChoices ? createComboBox(parent, index) : createLineEdit(parent, option, index);
    editor->setAccessibleName(
        index.model()->headerData(index.column(), Qt::Horizontal, Qt::DisplayRole).toString());
    return editor;
}

QWidget *PlanCellDelegate::createComboBox(QWidget *parent, const QModelIndex &index) const
{
    auto *comboBox = new QComboBox(parent);
    comboBox->setObjectName(u"cellChoiceBox"_s);
    comboBox->addItems(index.data(ChoicesRole).toStringList());
    comboBox->setCurrentText(index.data().toString());
    // createEditor() is const, but the handler below emits signals, which are not const.
    auto *mutableThis = const_cast<PlanCellDelegate *>(this);
    connect(comboBox, &QComboBox::activated, mutableThis, [mutableThis, comboBox] {
        emit mutableThis->commitData(comboBox);
        emit mutableThis->closeEditor(comboBox);
    });
    QTimer::singleShot(0, comboBox, &QComboBox::showPopup);
    return comboBox;
}

QWidget *PlanCellDelegate::createLineEdit(QWidget *parent, const QStyleOptionViewItem &option,
                                          const QModelIndex &index) const
{
    auto *editor = static_cast<QLineEdit *>(CellDelegate::createEditor(parent, option, index));
    editor->setMaxLength(kMaxPlanTextLength);
    if (index.data(IsPasswordRole).toBool())
        editor->setEchoMode(QLineEdit::Password);
    connect(editor, &QLineEdit::textEdited, this,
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
    // Typed text is in the plan already.
    if (const auto *comboBox = qobject_cast<const QComboBox *>(editor))
        model->setData(index, comboBox->currentIndex());
}

void PlanCellDelegate::storeText(const QModelIndex &index, const QString &text) const
{
    const_cast<QAbstractItemModel *>(index.model())->setData(index, text);
}

} // namespace das
