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

/// The distance in pixels from a button's edge to its focus frame.
constexpr int kButtonFocusInset = 3;

QFont widgetOrDefaultFont(const QWidget *widget)
{
    return widget != nullptr ? widget->font() : QApplication::font();
}

/// Returns `option` with a lighter QPalette::Window colour. Qt's Fusion style derives its outline
/// colour from QPalette::Window. Without this change, outlines are invisible in a dark theme.
template <typename Option>
Option withVisibleOutline(Option option)
{
    const QColor outlineColour = mixColours(option.palette.color(QPalette::Window),
                                            option.palette.color(QPalette::WindowText), 0.42);
    option.palette.setColor(QPalette::Window, outlineColour.lighter(140));
    return option;
}

void drawFocusFrame(QPainter *painter, const QStyleOption &option, int inset)
{
    painter->setPen(option.palette.color(QPalette::Highlight));
    painter->setBrush(Qt::NoBrush);
    painter->drawRect(option.rect.adjusted(inset, inset, -inset - 1, -inset - 1));
}

} // namespace

QString withBidiIsolates(const QString &text)
{
    if (!QApplication::isRightToLeft() || text.isEmpty())
        return text;
    const QString bidiIsolateReplacementText = u"\u2066\\1\u2069"_s;
    static const QRegularExpression textWithoutRtlLettersPattern(
        u"\\A([^\\p{Arabic}\\p{Hebrew}]+)\\z"_s);
    // Matches a piece of left-to-right text, such as "/dfs/data" or "+25", inside a right-to-left
    // sentence. Trailing punctuation and enclosing brackets belong to the sentence and are not
    // matched.
    static const QRegularExpression leftToRightPhrasePattern(
        u"([-+\u2212/~.&$<{]*[A-Za-z0-9]"
        "(?:(?:[!-'*+/0-9<-~\u2212 -]|[.,:;](?! [^0-9])|\\([!-'*-~ ]*\\))*"
        "(?:[A-Za-z0-9/%}>*+]|\\([!-'*-~ ]*\\)))?)"_s);
    // A translation may already have Unicode bidi isolates around single words. These would make
    // the phrase "7611 Thrift" appear as "Thrift 7611" in right-to-left text. Remove them here; the
    // code below adds isolates around whole phrases.
    static const QRegularExpression bidiIsolatePattern(u"[\u2066-\u2069]"_s);
    const QString textWithoutDirectionMarks = QString(text).remove(bidiIsolatePattern);
    return QString(textWithoutDirectionMarks)
        .replace(textWithoutRtlLettersPattern.match(textWithoutDirectionMarks).hasMatch()
                     ? textWithoutRtlLettersPattern
                     : leftToRightPhrasePattern,
                 bidiIsolateReplacementText);
}

AppStyle::AppStyle(const QString &baseStyleName)
    : QProxyStyle(baseStyleName.isEmpty() ? nullptr : QStyleFactory::create(baseStyleName))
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
        result.rwidth() += Grid(widgetOrDefaultFont(widget)).lines(2.0 / 3);
    return result;
}

int AppStyle::pixelMetric(PixelMetric metric, const QStyleOption *option,
                          const QWidget *widget) const
{
    if (metric == PM_FocusFrameHMargin || metric == PM_HeaderMargin)
        return Grid(widgetOrDefaultFont(widget)).lines(1.0 / 3);
    return QProxyStyle::pixelMetric(metric, option, widget);
}

int AppStyle::styleHint(StyleHint hint, const QStyleOption *option, const QWidget *widget,
                        QStyleHintReturn *result) const
{
    // Do not underline mnemonics in Arabic script, where it breaks the joining of letters. The
    // mnemonic keys still work.
    if (hint == SH_UnderlineShortcut && QLocale().script() == QLocale::ArabicScript)
        return 0;
    return QProxyStyle::styleHint(hint, option, widget, result);
}

bool AppStyle::isOutlineTooDark(const QStyleOption *option) const
{
    return option != nullptr && isDark(option->palette) && baseStyle()->name() == "fusion"_L1;
}

/// Returns true if the widget has keyboard focus and the base style is Qt's Fusion. Fusion omits
/// some focus frames, so this style has to draw them.
bool AppStyle::needsFocusFrame(const QStyleOption *option) const
{
    constexpr State kKeyboardFocusFlags = State_HasFocus | State_KeyboardFocusChange;
    return option != nullptr && (option->state & kKeyboardFocusFlags) == kKeyboardFocusFlags &&
           baseStyle()->name() == "fusion"_L1;
}

void AppStyle::drawPrimitive(PrimitiveElement element, const QStyleOption *option,
                             QPainter *painter, const QWidget *widget) const
{
    const auto *frame = qstyleoption_cast<const QStyleOptionFrame *>(option);
    const auto *button = qstyleoption_cast<const QStyleOptionButton *>(option);
    const bool isLineEdit = element == PE_FrameLineEdit || element == PE_PanelLineEdit;
    const bool isCheckOrRadioIndicator =
        element == PE_IndicatorCheckBox || element == PE_IndicatorRadioButton;
    if (isLineEdit && frame != nullptr && isOutlineTooDark(option)) {
        const QStyleOptionFrame outlinedOption = withVisibleOutline(*frame);
        return QProxyStyle::drawPrimitive(element, &outlinedOption, painter, widget);
    }
    if (isCheckOrRadioIndicator && button != nullptr && isOutlineTooDark(option)) {
        const QStyleOptionButton outlinedOption = withVisibleOutline(*button);
        return QProxyStyle::drawPrimitive(element, &outlinedOption, painter, widget);
    }
    QProxyStyle::drawPrimitive(element, option, painter, widget);
    // Fusion draws a default button identically with and without focus, so add a focus frame.
    if (element == PE_PanelButtonCommand && button != nullptr && needsFocusFrame(option) &&
        button->features.testFlag(QStyleOptionButton::DefaultButton))
        drawFocusFrame(painter, *option, kButtonFocusInset);
}

void AppStyle::drawControl(ControlElement element, const QStyleOption *option, QPainter *painter,
                           const QWidget *widget) const
{
    const auto *item = qstyleoption_cast<const QStyleOptionViewItem *>(option);
    if (element == CE_ItemViewItem && item != nullptr) {
        QStyleOptionViewItem optionWithBidiIsolates(*item);
        optionWithBidiIsolates.text = withBidiIsolates(optionWithBidiIsolates.text);
        return QProxyStyle::drawControl(element, &optionWithBidiIsolates, painter, widget);
    }
    const auto *button = qstyleoption_cast<const QStyleOptionButton *>(option);
    m_isDrawingRtlButtonLabel = element == CE_PushButtonLabel && button != nullptr &&
                                !button->icon.isNull() && button->direction == Qt::RightToLeft;
    QProxyStyle::drawControl(element, option, painter, widget);
    m_isDrawingRtlButtonLabel = false;
    if (element == CE_ShapedFrame && needsFocusFrame(option) &&
        qobject_cast<const QAbstractScrollArea *>(widget) != nullptr)
        drawFocusFrame(painter, *option, 0);
}

/// Draws text with two corrections for right-to-left languages. A button's text is placed next to
/// the button's icon. A sentence runs right to left even if it starts with a Latin word.
void AppStyle::drawItemText(QPainter *painter, const QRect &rect, int flags,
                            const QPalette &palette, bool isEnabled, const QString &text,
                            QPalette::ColorRole role) const
{
    if (m_isDrawingRtlButtonLabel)
        flags = (flags & ~Qt::AlignLeft) | Qt::AlignRight | Qt::AlignAbsolute;
    const QString displayText = withBidiIsolates(text);
    if ((flags & Qt::TextForceLeftToRight) != 0 && displayText.isRightToLeft()) {
        flags ^= int(Qt::TextForceLeftToRight) | int(Qt::TextForceRightToLeft);
        constexpr int kLeftRightAlignmentMask = int(Qt::AlignLeft) | int(Qt::AlignRight);
        if ((flags & kLeftRightAlignmentMask) != 0)
            flags ^= kLeftRightAlignmentMask;
    }
    QProxyStyle::drawItemText(painter, rect, flags, palette, isEnabled, displayText, role);
}

void AppStyle::drawComplexControl(ComplexControl control, const QStyleOptionComplex *option,
                                  QPainter *painter, const QWidget *widget) const
{
    const auto *spinBox = qstyleoption_cast<const QStyleOptionSpinBox *>(option);
    if (control == CC_SpinBox && spinBox != nullptr && isOutlineTooDark(option)) {
        const QStyleOptionSpinBox outlinedOption = withVisibleOutline(*spinBox);
        return QProxyStyle::drawComplexControl(control, &outlinedOption, painter, widget);
    }
    QProxyStyle::drawComplexControl(control, option, painter, widget);
}

} // namespace das
