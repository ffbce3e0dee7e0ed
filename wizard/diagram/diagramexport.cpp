#include "diagram/diagramexport.h"

#include "diagram/diagrampainter.h"
#include "drawing/topologylayout.h"
#include "drawing/topologysvg.h"

#include <QBuffer>
#include <QFont>
#include <QImage>
#include <QPainter>

namespace das {

namespace {

// PNG files are rendered at double resolution (192 dpi), to be sharp on high-density screens.
constexpr int kPngPixelsPerDrawingUnit = 2;
constexpr int kPngDotsPerMetre = 7559;

TopologyDiagram layOutExportDiagram(const DiagramExportData &exportData)
{
    return layoutTopology(exportData.plan, exportData.profile, exportData.state);
}

DiagramHeading exportTitle(const DiagramExportData &exportData)
{
    DiagramHeading title = diagramHeading(exportData.clusterName, exportData.plan,
                                          exportData.profile, exportData.state);
    title.origin = exportData.generatedByText;
    return title;
}

/// Paints the title and the cluster diagram in the light theme, on a page of kDiagramPageSize.
void paintTitleAndDiagram(QPainter &painter, const DiagramExportData &exportData)
{
    const TopologyDiagram diagram = layOutExportDiagram(exportData);
    const DiagramPage page = diagramPage(diagram, exportTitle(exportData));
    DiagramPainter diagramPainter(painter, {.font = exportData.font});
    for (const DiagramText &text : page.title)
        diagramPainter.paintText(text);
    painter.translate(page.origin);
    painter.scale(page.scale, page.scale);
    diagramPainter.paintDiagram(diagram);
}

QByteArray renderAsPng(const DiagramExportData &exportData)
{
    QImage image((kDiagramPageSize * kPngPixelsPerDrawingUnit).toSize(), QImage::Format_RGB32);
    image.setDotsPerMeterX(kPngDotsPerMetre);
    image.setDotsPerMeterY(kPngDotsPerMetre);
    image.fill(Qt::white);
    QPainter painter(&image);
    painter.scale(kPngPixelsPerDrawingUnit, kPngPixelsPerDrawingUnit);
    paintTitleAndDiagram(painter, exportData);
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
               ? topologySvg(layOutExportDiagram(exportData), exportTitle(exportData))
               : renderAsPng(exportData);
}

} // namespace das
