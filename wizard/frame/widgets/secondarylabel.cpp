#include "frame/widgets/secondarylabel.h"

#include "frame/look/colours.h"
#include "frame/look/grid.h"

#include <QApplication>
#include <QEvent>

namespace das {

SecondaryLabel::SecondaryLabel(const QString &text, QWidget *parent) : QLabel(text, parent)
{
    setWordWrap(true);
    setTextFormat(Qt::PlainText);
    applyColour();
}

void SecondaryLabel::setFontScale(qreal scale)
{
    setFont(scaledFont(QApplication::font(), scale));
}

void SecondaryLabel::setUsesSecondaryColour(bool enabled)
{
    m_usesSecondaryColour = enabled;
    applyColour();
}

int SecondaryLabel::heightForWidth(int width) const
{
    const HeightCacheKey cacheKey{text(), font(), contentsMargins()};
    if (cacheKey != m_cachedHeightInputs) {
        m_cachedHeightInputs = cacheKey;
        m_heightByWidthCache.clear();
    }
    if (!m_heightByWidthCache.contains(width))
        m_heightByWidthCache.insert(width, QLabel::heightForWidth(width));
    return m_heightByWidthCache.value(width);
}

void SecondaryLabel::changeEvent(QEvent *event)
{
    QLabel::changeEvent(event);
    if (event->type() == QEvent::PaletteChange)
        applyColour();
}

void SecondaryLabel::applyColour()
{
    // Set both QPalette::WindowText and QPalette::Text, because QLabel uses the latter if its
    // background role is QPalette::Base.
    const QPalette applicationPalette = QApplication::palette();
    const QColor colour = m_usesSecondaryColour ? secondaryTextColour(applicationPalette)
                                                : applicationPalette.color(QPalette::Text);
    if (palette().color(QPalette::WindowText) == colour)
        return;
    QPalette labelPalette;
    labelPalette.setColor(QPalette::WindowText, colour);
    labelPalette.setColor(QPalette::Text, colour);
    setPalette(labelPalette);
}

} // namespace das
