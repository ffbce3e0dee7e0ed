#include "frame/widgets/celldelegate.h"

#include "frame/look/grid.h"
#include "frame/look/icons.h"

#include <QAbstractItemView>
#include <QComboBox>
#include <QHelpEvent>
#include <QLineEdit>
#include <QTimer>
#include <QToolTip>

namespace das {

QWidget *CellDelegate::createEditor(QWidget *parent, const QStyleOptionViewItem &option,
                                    const QModelIndex &index) const
{
    const QString columnTitle =
        index.model()->headerData(index.column(), Qt::Horizontal, Qt::DisplayRole).toString();
    const QStringList choices = index.data(ChoicesRole).toStringList();
    if (choices.isEmpty()) {
        QWidget *editor = QStyledItemDelegate::createEditor(parent, option, index);
        editor->setAccessibleName(columnTitle);
        if (auto *edit = qobject_cast<QLineEdit *>(editor);
            edit != nullptr && index.data(IsPasswordRole).toBool())
            edit->setEchoMode(QLineEdit::Password);
        return editor;
    }
    auto *comboBox = new QComboBox(parent);
    comboBox->setObjectName(u"cellChoiceBox"_s);
    comboBox->setAccessibleName(columnTitle);
    comboBox->addItems(choices);
    comboBox->setCurrentText(index.data().toString());
    // createEditor() is const, but the handler below emits signals, which are not const.
    auto *mutableThis = const_cast<CellDelegate *>(this);
    connect(comboBox, &QComboBox::activated, mutableThis, [mutableThis, comboBox] {
        emit mutableThis->commitData(comboBox);
        emit mutableThis->closeEditor(comboBox);
    });
    QTimer::singleShot(0, comboBox, &QComboBox::showPopup);
    return comboBox;
}

void CellDelegate::setEditorData(QWidget *editor, const QModelIndex &index) const
{
    if (qobject_cast<QComboBox *>(editor) == nullptr)
        QStyledItemDelegate::setEditorData(editor, index);
}

void CellDelegate::setModelData(QWidget *editor, QAbstractItemModel *model,
                                const QModelIndex &index) const
{
    const auto *edit = qobject_cast<const QLineEdit *>(editor);
    if (const auto *comboBox = qobject_cast<const QComboBox *>(editor))
        model->setData(index, comboBox->currentIndex());
    else if (edit == nullptr || edit->isModified())
        QStyledItemDelegate::setModelData(editor, model, index);
}

bool CellDelegate::helpEvent(QHelpEvent *event, QAbstractItemView *view,
                             const QStyleOptionViewItem &option, const QModelIndex &index)
{
    const bool isElided = sizeHint(option, index).width() > option.rect.width();
    if (event->type() != QEvent::ToolTip || !isElided || !index.data(Qt::ToolTipRole).isNull())
        return QStyledItemDelegate::helpEvent(event, view, option, index);
    QToolTip::showText(event->globalPos(), displayText(index.data(), option.locale), view);
    return true;
}

void CellDelegate::initStyleOption(QStyleOptionViewItem *option, const QModelIndex &index) const
{
    QStyledItemDelegate::initStyleOption(option, index);
    if (option->text.contains(u' '))
        option->textElideMode = Qt::ElideRight;
    if (index.data(ChoicesRole).toStringList().isEmpty())
        return;
    const int iconSize = Grid(option->font).lines(2.0 / 3);
    option->features |= QStyleOptionViewItem::HasDecoration;
    option->icon = icon(u"chevrondown"_s);
    option->decorationSize = {iconSize, iconSize};
    option->decorationPosition = QStyleOptionViewItem::Right;
    option->decorationAlignment = Qt::AlignCenter;
}

} // namespace das
