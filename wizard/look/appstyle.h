#pragma once

/// \file
/// Declares the application's QStyle, which applyStyleAndPalette() installs at startup. Also
/// declares a helper for drawing right-to-left text in custom-painted widgets.
#include <QProxyStyle>

namespace das {

/// Wraps the paths, numbers and Latin names in `text` in Unicode bidi isolates, so that their
/// punctuation ("/dfs/data", "+25 −5") stays in place in a right-to-left language. Returns `text`
/// unchanged if the application's layout direction is left-to-right.
QString withBidiIsolates(const QString &text);

/// Adjusts the desktop's style without style sheets. It adds padding to buttons and cells. With
/// Fusion, it also adds missing focus frames and makes outlines visible in a dark palette.
///
/// The style forces plain text in all labels, message boxes and tool tips. Qt would otherwise
/// interpret untrusted text from plans, files and servers as HTML.
class AppStyle : public QProxyStyle {
    Q_OBJECT

public:
    /// Creates a proxy for the Qt style `baseStyleName`, such as "fusion". An empty name selects
    /// the desktop's style.
    explicit AppStyle(const QString &baseStyleName = {});

    using QProxyStyle::polish;
    void polish(QWidget *widget) override;
    QSize sizeFromContents(ContentsType type, const QStyleOption *option, const QSize &size,
                           const QWidget *widget) const override;
    int pixelMetric(PixelMetric metric, const QStyleOption *option,
                    const QWidget *widget) const override;
    int styleHint(StyleHint hint, const QStyleOption *option, const QWidget *widget,
                  QStyleHintReturn *result) const override;
    void drawPrimitive(PrimitiveElement element, const QStyleOption *option, QPainter *painter,
                       const QWidget *widget) const override;
    void drawControl(ControlElement element, const QStyleOption *option, QPainter *painter,
                     const QWidget *widget) const override;
    void drawItemText(QPainter *painter, const QRect &rect, int flags, const QPalette &palette,
                      bool isEnabled, const QString &text, QPalette::ColorRole role) const override;
    void drawComplexControl(ComplexControl control, const QStyleOptionComplex *option,
                            QPainter *painter, const QWidget *widget) const override;

private:
    bool isOutlineTooDark(const QStyleOption *option) const;
    bool needsFocusFrame(const QStyleOption *option) const;

    /// True while drawControl() draws the label of a right-to-left push button that has an icon.
    /// drawItemText() then places the text next to the icon.
    mutable bool m_isDrawingRtlButtonLabel = false;
};

} // namespace das
