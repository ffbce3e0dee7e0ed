#include "support/windowtexts.h"

#include "runbook/commandblock.h"
#include "widgets/chevronbutton.h"
#include "widgets/elidedlabel.h"

#include <QAbstractButton>
#include <QAbstractItemView>
#include <QComboBox>
#include <QHash>
#include <QHeaderView>
#include <QKeySequence>
#include <QLabel>
#include <QLineEdit>
#include <QTabBar>

namespace das::test {

using namespace Qt::StringLiterals;

namespace {

constexpr int kMaxRows = 60;

QList<QWidget *> visibleWidgets(QWidget &window)
{
    QList<QWidget *> shownWidgets;
    for (QWidget *widget : window.findChildren<QWidget *>()) {
        if (widget->isVisible())
            shownWidgets.append(widget);
    }
    return shownWidgets;
}

class TextCollector {
public:
    explicit TextCollector(const QWidget &widget)
        : m_place(QString::fromLatin1(widget.metaObject()->className()) + u' ' +
                  widget.objectName())
    {
    }

    void add(const QString &text, const QString &kind)
    {
        if (!text.trimmed().isEmpty())
            texts.append({text, m_place + u", "_s + kind});
    }
    void addModel(const QAbstractItemModel &model, const QModelIndex &parent, bool hasHeader)
    {
        for (int column = 0; column < model.columnCount(parent); ++column) {
            if (hasHeader)
                add(model.headerData(column, Qt::Horizontal).toString(), u"header"_s);
            for (int row = 0; row < std::min(model.rowCount(parent), kMaxRows); ++row) {
                const QModelIndex index = model.index(row, column, parent);
                add(index.data().toString(), u"cell"_s);
                add(index.data(Qt::ToolTipRole).toString(), u"tool tip of a cell"_s);
            }
        }
    }

    QList<WindowText> texts;

private:
    QString m_place;
};

/// Returns whether `widget` is an action button inside a line edit, which shows only its icon.
bool isLineEditAction(const QWidget &widget)
{
    return qobject_cast<const QLineEdit *>(widget.parentWidget()) != nullptr;
}

QString textOf(const QWidget &widget)
{
    if (const auto *label = qobject_cast<const QLabel *>(&widget))
        return label->text();
    if (const auto *label = qobject_cast<const ElidedLabel *>(&widget))
        return label->text();
    if (const auto *button = qobject_cast<const QAbstractButton *>(&widget))
        return button->text();
    return {};
}

/// Returns whether `widget` is part of a CommandBlock. Shell commands are not translated.
bool isInCommandBlock(const QWidget &widget)
{
    const QWidget *parent = widget.parentWidget();
    while (parent != nullptr && qobject_cast<const CommandBlock *>(parent) == nullptr)
        parent = parent->parentWidget();
    return parent != nullptr;
}

bool hasWordWrap(const QWidget &widget)
{
    const auto *label = qobject_cast<const QLabel *>(&widget);
    return label != nullptr && label->wordWrap();
}

} // namespace

QList<WindowText> textsOf(QWidget &window)
{
    QList<WindowText> texts;
    for (QWidget *widget : visibleWidgets(window)) {
        TextCollector collector(*widget);
        if (!isInCommandBlock(*widget))
            collector.add(textOf(*widget), u"text"_s);
        collector.add(widget->toolTip(), u"tool tip"_s);
        collector.add(widget->accessibleName(), u"name"_s);
        collector.add(widget->accessibleDescription(), u"description"_s);
        if (const auto *edit = qobject_cast<const QLineEdit *>(widget))
            collector.add(edit->placeholderText(), u"placeholder"_s);
        if (const auto *tabs = qobject_cast<const QTabBar *>(widget)) {
            for (int i = 0; i < tabs->count(); ++i)
                collector.add(tabs->tabText(i), u"tab"_s);
        }
        if (const auto *combo = qobject_cast<const QComboBox *>(widget))
            collector.addModel(*combo->model(), {}, false);
        const auto *view = qobject_cast<const QAbstractItemView *>(widget);
        if (view != nullptr && view->model() != nullptr &&
            qobject_cast<const QHeaderView *>(widget) == nullptr)
            collector.addModel(*view->model(), {}, true);
        texts += collector.texts;
    }
    return texts;
}

QList<WindowText> truncatedTexts(QWidget &window)
{
    QList<WindowText> truncatedItems;
    for (const QWidget *widget : visibleWidgets(window)) {
        const QString text = textOf(*widget);
        const auto *tabs = qobject_cast<const QTabBar *>(widget);
        const bool isElided = (!text.isEmpty() && widget->toolTip() == text) ||
                              qobject_cast<const ElidedLabel *>(widget) != nullptr ||
                              qobject_cast<const ChevronButton *>(widget) != nullptr;
        if ((text.isEmpty() && tabs == nullptr) || isElided || hasWordWrap(*widget) ||
            isLineEditAction(*widget))
            continue;
        if (widget->sizeHint().width() > widget->width())
            truncatedItems.append(
                {text, u"%1 %2: %3 px of %4"_s
                           .arg(QString::fromLatin1(widget->metaObject()->className()),
                                widget->objectName())
                           .arg(widget->width())
                           .arg(widget->sizeHint().width())});
    }
    return truncatedItems;
}

QList<WindowText> duplicateMnemonics(QWidget &window)
{
    QHash<QKeySequence, QString> usedMnemonics;
    QList<WindowText> duplicates;
    const auto checkMnemonic = [&usedMnemonics, &duplicates](const QString &text,
                                                             const QWidget &widget) {
        const QKeySequence keys = QKeySequence::mnemonic(text);
        if (keys.isEmpty())
            return;
        if (usedMnemonics.contains(keys))
            duplicates.append({text, keys.toString() + u" of "_s + widget.objectName() +
                                         u" is also that of "_s + usedMnemonics[keys]});
        usedMnemonics.insert(keys, text);
    };
    for (const QWidget *widget : visibleWidgets(window)) {
        const auto *label = qobject_cast<const QLabel *>(widget);
        const bool isElidedLabel = qobject_cast<const ElidedLabel *>(widget) != nullptr;
        if (isElidedLabel || (label != nullptr && label->buddy() == nullptr))
            continue;
        checkMnemonic(textOf(*widget), *widget);
        if (const auto *tabs = qobject_cast<const QTabBar *>(widget)) {
            for (int i = 0; i < tabs->count(); ++i)
                checkMnemonic(tabs->tabText(i), *widget);
        }
    }
    return duplicates;
}

} // namespace das::test
