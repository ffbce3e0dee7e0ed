#include "setup/diagram/diagramexport.h"

#include "setup/diagram/diagrampainter.h"
#include "setup/drawing/topologysvg.h"

#include <QBuffer>
#include <QImage>
#include <QPainter>

namespace das {

namespace {

// PNG files are rendered at double resolution (192 dpi), to be sharp on high-density screens.
constexpr int kPngPixelsPerDrawingUnit = 2;
constexpr int kPngDotsPerMetre = 7559;

DiagramHeading exportTitle(const DiagramExportData &exportData)
{
    DiagramHeading title = diagramHeading(exportData.clusterName, exportData.plan,
                                          exportData.profile, exportData.state);
    title.origin = exportData.generatedByText;
    return title;
}

QByteArray renderAsPng(const DiagramExportData &exportData)
{
    const TextMeasure measure = diagramTextMeasure(exportData.font);
    const TopologyDiagram page = withHeading(
        exportData.layout(exportData.plan, exportData.profile, exportData.state, {measure}),
        exportTitle(exportData), measure);
    QImage image((page.bounds.size() * kPngPixelsPerDrawingUnit).toSize(), QImage::Format_RGB32);
    image.setDotsPerMeterX(kPngDotsPerMetre);
    image.setDotsPerMeterY(kPngDotsPerMetre);
    image.fill(Qt::white);
    QPainter painter(&image);
    painter.scale(kPngPixelsPerDrawingUnit, kPngPixelsPerDrawingUnit);
    paintDiagram(painter, page, {.font = exportData.font});
    painter.end();
    QBuffer buffer;
    buffer.open(QIODevice::WriteOnly);
    image.save(&buffer, "PNG");
    return buffer.data();
}

} // namespace

QString exportFileSuffix(ExportFormat format)
{
    return format == ExportFormat::Svg ? u"svg"_s : u"png"_s;
}

QByteArray renderExport(ExportFormat format, const DiagramExportData &exportData)
{
    return format == ExportFormat::Svg
               ? topologySvg(
                     exportData.layout(exportData.plan, exportData.profile, exportData.state, {}),
                     exportTitle(exportData))
               : renderAsPng(exportData);
}

} // namespace das
