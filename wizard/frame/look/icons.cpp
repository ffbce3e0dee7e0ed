#include "frame/look/icons.h"

#include "base/support/fileio.h"

#include <QApplication>
#include <QIconEngine>
#include <QPainter>
#include <QPixmapCache>
#include <QSvgRenderer>

// Registers the icon files with Qt's resource system. This function is at global scope, because the
// macro Q_INIT_RESOURCE cannot be used inside a namespace.
static void initIconResource()
{
    Q_INIT_RESOURCE(icons);
}

namespace das {

namespace {

QByteArray readIconSvg(const QString &name)
{
    static const bool isResourceInitialised = (initIconResource(), true);
    Q_UNUSED(isResourceInitialised)
    return readFile(u":/das/icons/"_s + name + u".svg"_s).value_or(QByteArray());
}

/// Returns whether the icon must be flipped: forward and back arrows in a right-to-left layout.
bool needsRtlMirroring(const QString &name)
{
    return QApplication::isRightToLeft() && (name == "chevronleft"_L1 || name == "chevronright"_L1);
}

QPixmap renderIcon(const QString &name, const QColor &colour, const QColor &innerSymbolColour,
                   QSize pixelSize)
{
    QPixmap pixmap(pixelSize);
    pixmap.fill(Qt::transparent);
    QPainter painter(&pixmap);
    QSvgRenderer(iconSvg(name, colour, innerSymbolColour)).render(&painter);
    painter.end();
    return needsRtlMirroring(name) ? pixmap.transformed(QTransform::fromScale(-1, 1)) : pixmap;
}

/// An icon engine that takes the icon's colour from the application's palette each time it paints,
/// so that icons adapt when the desktop switches between a light and a dark theme.
class PaletteIconEngine : public QIconEngine {
public:
    explicit PaletteIconEngine(QString name) : m_iconName(std::move(name)) {}

    void paint(QPainter *painter, const QRect &rect, QIcon::Mode mode, QIcon::State state) override
    {
        painter->drawPixmap(
            rect, scaledPixmap(rect.size(), mode, state, painter->device()->devicePixelRatioF()));
    }
    QPixmap pixmap(const QSize &size, QIcon::Mode mode, QIcon::State state) override
    {
        return scaledPixmap(size, mode, state, 1);
    }
    QPixmap scaledPixmap(const QSize &size, QIcon::Mode mode, QIcon::State /*state*/,
                         qreal scale) override
    {
        const QPalette palette = QApplication::palette();
        const QColor window = palette.color(QPalette::Active, QPalette::Window);
        QColor colour = iconColour(m_iconName, palette);
        if (mode == QIcon::Disabled)
            colour = mixColours(colour, window, 0.62);
        return iconPixmap(m_iconName, colour, palette.color(QPalette::Active, QPalette::Base), size,
                          scale);
    }
    QIconEngine *clone() const override { return new PaletteIconEngine(*this); }
    bool isNull() override { return false; }

private:
    QString m_iconName;
};

} // namespace

QIcon icon(const QString &name)
{
    return QIcon(new PaletteIconEngine(name));
}

QByteArray iconSvg(const QString &name, const QColor &colour, const QColor &innerSymbolColour)
{
    QByteArray svg = readIconSvg(name);
    Q_ASSERT_X(!svg.isEmpty(), "icon", qPrintable(name));
    svg.replace("#ffffff", innerSymbolColour.name().toLatin1());
    svg.replace("currentColor", colour.name().toLatin1());
    return svg;
}

QPixmap iconPixmap(const QString &name, const QColor &colour, const QColor &innerSymbolColour,
                   QSize size, qreal devicePixelRatio)
{
    const QSize pixelSize = (QSizeF(size) * devicePixelRatio).toSize();
    const QString pixmapCacheKey =
        u"das/%1/%2/%3/%4x%5/%6"_s.arg(name, colour.name(), innerSymbolColour.name())
            .arg(pixelSize.width())
            .arg(pixelSize.height())
            .arg(needsRtlMirroring(name));
    QPixmap pixmap;
    if (!QPixmapCache::find(pixmapCacheKey, &pixmap)) {
        pixmap = renderIcon(name, colour, innerSymbolColour, pixelSize);
        QPixmapCache::insert(pixmapCacheKey, pixmap);
    }
    pixmap.setDevicePixelRatio(devicePixelRatio);
    return pixmap;
}

QColor iconColour(const QString &name, const QPalette &palette)
{
    if (name == "ok"_L1)
        return successColour(palette);
    if (name == "error"_L1)
        return severityColour(Severity::Error, palette);
    if (name == "warning"_L1 || name == "differs"_L1)
        return severityColour(Severity::Warning, palette);
    if (name == "hint"_L1 || name == "running"_L1)
        return severityColour(Severity::Hint, palette);
    if (name == "todo"_L1 || name == "skipped"_L1 || name == "locked"_L1 || name == "grip"_L1)
        return secondaryTextColour(palette);
    return palette.color(QPalette::Active, QPalette::ButtonText);
}

} // namespace das
