#include "support/windowtexts.h"

#include "frame/widgets/chevronbutton.h"
#include "frame/widgets/elidedlabel.h"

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

constexpr int kMaxInspectedRows = 60;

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
        : m_widgetDescription(QString::fromLatin1(widget.metaObject()->className()) + u' ' +
                              widget.objectName())
    {
    }

    void addText(const QString &text, const QString &textKind)
    {
        if (!text.trimmed().isEmpty())
            texts.append({text, m_widgetDescription + u", "_s + textKind});
    }
    void addItemModelTexts(const QAbstractItemModel &model, const QModelIndex &parent,
                           bool hasColumnHeaders)
    {
        for (int column = 0; column < model.columnCount(parent); ++column) {
            if (hasColumnHeaders)
                addText(model.headerData(column, Qt::Horizontal).toString(), u"header"_s);
            for (int row = 0; row < std::min(model.rowCount(parent), kMaxInspectedRows); ++row) {
                const QModelIndex index = model.index(row, column, parent);
                addText(index.data().toString(), u"cell"_s);
                addText(index.data(Qt::ToolTipRole).toString(), u"tool tip of a cell"_s);
            }
        }
    }

    QList<WindowText> texts;

private:
    QString m_widgetDescription;
};

/// Returns whether `widget` is an action button inside a line edit, which shows only its icon.
bool isButtonInsideLineEdit(const QWidget &widget)
{
    return qobject_cast<const QLineEdit *>(widget.parentWidget()) != nullptr;
}

QString displayedText(const QWidget &widget)
{
    if (const auto *label = qobject_cast<const QLabel *>(&widget))
        return label->text();
    if (const auto *label = qobject_cast<const ElidedLabel *>(&widget))
        return label->text();
    if (const auto *button = qobject_cast<const QAbstractButton *>(&widget))
        return button->text();
    return {};
}

bool hasWordWrap(const QWidget &widget)
{
    const auto *label = qobject_cast<const QLabel *>(&widget);
    return label != nullptr && label->wordWrap();
}

} // namespace

QList<WindowText> visibleTextsInWindow(QWidget &window)
{
    QList<WindowText> texts;
    for (QWidget *widget : visibleWidgets(window)) {
        TextCollector collector(*widget);
        collector.addText(displayedText(*widget), u"text"_s);
        collector.addText(widget->toolTip(), u"tool tip"_s);
        collector.addText(widget->accessibleName(), u"name"_s);
        collector.addText(widget->accessibleDescription(), u"description"_s);
        if (const auto *edit = qobject_cast<const QLineEdit *>(widget))
            collector.addText(edit->placeholderText(), u"placeholder"_s);
        if (const auto *tabs = qobject_cast<const QTabBar *>(widget)) {
            for (int i = 0; i < tabs->count(); ++i)
                collector.addText(tabs->tabText(i), u"tab"_s);
        }
        if (const auto *combo = qobject_cast<const QComboBox *>(widget))
            collector.addItemModelTexts(*combo->model(), {}, false);
        const auto *view = qobject_cast<const QAbstractItemView *>(widget);
        if (view != nullptr && view->model() != nullptr &&
            qobject_cast<const QHeaderView *>(widget) == nullptr)
            collector.addItemModelTexts(*view->model(), {}, true);
        texts += collector.texts;
    }
    return texts;
}

QList<WindowText> truncatedTexts(QWidget &window)
{
    QList<WindowText> truncatedWidgetTexts;
    for (const QWidget *widget : visibleWidgets(window)) {
        const QString text = displayedText(*widget);
        const auto *tabs = qobject_cast<const QTabBar *>(widget);
        const bool isElided = (!text.isEmpty() && widget->toolTip() == text) ||
                              qobject_cast<const ElidedLabel *>(widget) != nullptr ||
                              qobject_cast<const ChevronButton *>(widget) != nullptr;
        if (hasWordWrap(*widget) && widget->heightForWidth(widget->width()) > widget->height())
            truncatedWidgetTexts.append({text, u"the last line is cut off"_s});
        if ((text.isEmpty() && tabs == nullptr) || isElided || hasWordWrap(*widget) ||
            isButtonInsideLineEdit(*widget))
            continue;
        if (widget->sizeHint().width() > widget->width())
            truncatedWidgetTexts.append(
                {text, u"%1 %2: %3 px of %4"_s
                           .arg(QString::fromLatin1(widget->metaObject()->className()),
                                widget->objectName())
                           .arg(widget->width())
                           .arg(widget->sizeHint().width())});
    }
    return truncatedWidgetTexts;
}

QList<WindowText> duplicateMnemonics(QWidget &window)
{
    QHash<QKeySequence, QString> textByMnemonic;
    QList<WindowText> textsWithReusedMnemonic;
    const auto recordMnemonic = [&textByMnemonic, &textsWithReusedMnemonic](const QString &text,
                                                                            const QWidget &widget) {
        const QKeySequence mnemonic = QKeySequence::mnemonic(text);
        if (mnemonic.isEmpty())
            return;
        if (textByMnemonic.contains(mnemonic))
            textsWithReusedMnemonic.append({text, mnemonic.toString() + u" of "_s +
                                                      widget.objectName() + u" is also that of "_s +
                                                      textByMnemonic[mnemonic]});
        textByMnemonic.insert(mnemonic, text);
    };
    for (const QWidget *widget : visibleWidgets(window)) {
        const auto *label = qobject_cast<const QLabel *>(widget);
        const bool isElidedLabel = qobject_cast<const ElidedLabel *>(widget) != nullptr;
        if (isElidedLabel || (label != nullptr && label->buddy() == nullptr))
            continue;
        recordMnemonic(displayedText(*widget), *widget);
        if (const auto *tabs = qobject_cast<const QTabBar *>(widget)) {
            for (int i = 0; i < tabs->count(); ++i)
                recordMnemonic(tabs->tabText(i), *widget);
        }
    }
    return textsWithReusedMnemonic;
}

bool isWhollyInSight(const QWidget *widget)
{
    return widget->isVisible() && widget->visibleRegion().boundingRect() == widget->rect() &&
           widget->height() >= widget->heightForWidth(widget->width());
}

} // namespace das::test
