#include "look/appstyle.h"

#include "look/colours.h"
#include "look/grid.h"

#include <QAbstractScrollArea>
#include <QApplication>
#include <QLabel>
#include <QLocale>
#include <QPainter>
#include <QRegularExpression>
#include <QStyleFactory>
#include <QStyleOption>

namespace das {

namespace {

constexpr int kButtonFrame = 3; ///< from the button's edge to the frame of the focus in it

QFont fontOf(const QWidget *widget)
{
    return widget != nullptr ? widget->font() : QApplication::font();
}

/// Fusion draws outlines as Window.darker(140), which is invisible in dark.
template <typename Option>
Option outlined(Option option)
{
    const QColor line = mix(option.palette.color(QPalette::Window),
                            option.palette.color(QPalette::WindowText), 0.42);
    option.palette.setColor(QPalette::Window, line.lighter(140));
    return option;
}

void drawFocusFrame(QPainter *painter, const QStyleOption &option, int inset)
{
    painter->setPen(option.palette.color(QPalette::Highlight));
    painter->setBrush(Qt::NoBrush);
    painter->drawRect(option.rect.adjusted(inset, inset, -inset - 1, -inset - 1));
}

} // namespace

QString inItsOrder(const QString &text)
{
    if (!QApplication::isRightToLeft() || text.isEmpty())
        return text;
    const QString isolated = u"\u2066\\1\u2069"_s;
    static const QRegularExpression whole(u"\\A([^\\p{Arabic}\\p{Hebrew}]+)\\z"_s);
    // From a sign that begins a path or a number to the last letter: what ends a sentence or a part
    // of it, and brackets around a value, are the sentence's own.
    static const QRegularExpression parts(
        u"([-+\u2212/~.&$<{]*[A-Za-z0-9]"
        "(?:(?:[!-'*+/0-9<-~\u2212 -]|[.,:;](?! [^0-9])|\\([!-'*-~ ]*\\))*"
        "(?:[A-Za-z0-9/%}>*+]|\\([!-'*-~ ]*\\)))?)"_s);
    // A translated text isolates what was filled in, which takes it from the word before it:
    // "7611 Thrift".
    static const QRegularExpression isolates(u"[\u2066-\u2069]"_s);
    const QString plain = QString(text).remove(isolates);
    return QString(plain).replace(whole.match(plain).hasMatch() ? whole : parts, isolated);
}

AppStyle::AppStyle(const QString &base)
    : QProxyStyle(base.isEmpty() ? nullptr : QStyleFactory::create(base))
{
}

void AppStyle::polish(QWidget *widget)
{
    QProxyStyle::polish(widget);
    if (auto *label = qobject_cast<QLabel *>(widget))
        label->setTextFormat(Qt::PlainText);
}

QSize AppStyle::sizeFromContents(ContentsType type, const QStyleOption *option, const QSize &size,
                                 const QWidget *widget) const
{
    QSize result = QProxyStyle::sizeFromContents(type, option, size, widget);
    if (type == CT_PushButton)
        result.rwidth() += Grid(fontOf(widget)).g(2.0 / 3);
    return result;
}

int AppStyle::pixelMetric(PixelMetric metric, const QStyleOption *option,
                          const QWidget *widget) const
{
    if (metric == PM_FocusFrameHMargin || metric == PM_HeaderMargin)
        return Grid(fontOf(widget)).g(1.0 / 3);
    return QProxyStyle::pixelMetric(metric, option, widget);
}

int AppStyle::styleHint(StyleHint hint, const QStyleOption *option, const QWidget *widget,
                        QStyleHintReturn *result) const
{
    // A letter that is underlined breaks the script where letters join; its key works all the same.
    if (hint == SH_UnderlineShortcut && QLocale().script() == QLocale::ArabicScript)
        return 0;
    return QProxyStyle::styleHint(hint, option, widget, result);
}

bool AppStyle::needsOutline(const QStyleOption *option) const
{
    return option != nullptr && isDark(option->palette) && baseStyle()->name() == "fusion"_L1;
}

/// Fusion marks the focus in most widgets, but not in all.
bool AppStyle::needsFocusFrame(const QStyleOption *option) const
{
    constexpr State kFocus = State_HasFocus | State_KeyboardFocusChange;
    return option != nullptr && (option->state & kFocus) == kFocus &&
           baseStyle()->name() == "fusion"_L1;
}

void AppStyle::drawPrimitive(PrimitiveElement element, const QStyleOption *option,
                             QPainter *painter, const QWidget *widget) const
{
    const auto *frame = qstyleoption_cast<const QStyleOptionFrame *>(option);
    const auto *button = qstyleoption_cast<const QStyleOptionButton *>(option);
    const bool isEdit = element == PE_FrameLineEdit || element == PE_PanelLineEdit;
    const bool isBox = element == PE_IndicatorCheckBox || element == PE_IndicatorRadioButton;
    if (isEdit && frame != nullptr && needsOutline(option)) {
        const QStyleOptionFrame copy = outlined(*frame);
        return QProxyStyle::drawPrimitive(element, &copy, painter, widget);
    }
    if (isBox && button != nullptr && needsOutline(option)) {
        const QStyleOptionButton copy = outlined(*button);
        return QProxyStyle::drawPrimitive(element, &copy, painter, widget);
    }
    QProxyStyle::drawPrimitive(element, option, painter, widget);
    // A default button looks the same with the focus as without.
    if (element == PE_PanelButtonCommand && button != nullptr && needsFocusFrame(option) &&
        button->features.testFlag(QStyleOptionButton::DefaultButton))
        drawFocusFrame(painter, *option, kButtonFrame);
}

void AppStyle::drawControl(ControlElement element, const QStyleOption *option, QPainter *painter,
                           const QWidget *widget) const
{
    const auto *item = qstyleoption_cast<const QStyleOptionViewItem *>(option);
    if (element == CE_ItemViewItem && item != nullptr) {
        QStyleOptionViewItem copy(*item);
        copy.text = inItsOrder(copy.text);
        return QProxyStyle::drawControl(element, &copy, painter, widget);
    }
    const auto *button = qstyleoption_cast<const QStyleOptionButton *>(option);
    m_isBesideIcon = element == CE_PushButtonLabel && button != nullptr && !button->icon.isNull() &&
                     button->direction == Qt::RightToLeft;
    QProxyStyle::drawControl(element, option, painter, widget);
    m_isBesideIcon = false;
    if (element == CE_ShapedFrame && needsFocusFrame(option) &&
        qobject_cast<const QAbstractScrollArea *>(widget) != nullptr)
        drawFocusFrame(painter, *option, 0);
}

/// Qt puts the text of a button to the far left of an icon at its right, and takes a sentence that
/// begins with a path or a name for one that is read from left to right.
void AppStyle::drawItemText(QPainter *painter, const QRect &rect, int flags,
                            const QPalette &palette, bool isEnabled, const QString &text,
                            QPalette::ColorRole role) const
{
    if (m_isBesideIcon)
        flags = (flags & ~Qt::AlignLeft) | Qt::AlignRight | Qt::AlignAbsolute;
    const QString shown = inItsOrder(text);
    if ((flags & Qt::TextForceLeftToRight) != 0 && shown.isRightToLeft()) {
        flags ^= int(Qt::TextForceLeftToRight) | int(Qt::TextForceRightToLeft);
        constexpr int kSides = int(Qt::AlignLeft) | int(Qt::AlignRight);
        if ((flags & kSides) != 0)
            flags ^= kSides;
    }
    QProxyStyle::drawItemText(painter, rect, flags, palette, isEnabled, shown, role);
}

void AppStyle::drawComplexControl(ComplexControl control, const QStyleOptionComplex *option,
                                  QPainter *painter, const QWidget *widget) const
{
    const auto *spin = qstyleoption_cast<const QStyleOptionSpinBox *>(option);
    if (control == CC_SpinBox && spin != nullptr && needsOutline(option)) {
        const QStyleOptionSpinBox copy = outlined(*spin);
        return QProxyStyle::drawComplexControl(control, &copy, painter, widget);
    }
    QProxyStyle::drawComplexControl(control, option, painter, widget);
}

} // namespace das
