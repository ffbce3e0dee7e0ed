#include "diagram/diagramexport.h"

#include "diagram/diagrampainter.h"
#include "export/report.h"
#include "topology/topologylayout.h"
#include "topology/topologysvg.h"

#include <QBuffer>
#include <QFont>
#include <QImage>
#include <QPainter>

namespace das {

namespace {

// PNG files are rendered at double resolution (192 dpi), to be sharp on high-density screens.
constexpr int kPngPixelsPerDrawingUnit = 2;
constexpr int kPngDotsPerMetre = 7559;

TopologyDiagram layOutExportDiagram(const DiagramExportData &sheet)
{
    return layoutTopology(sheet.plan, sheet.profile, sheet.notes.state);
}

SvgTitle exportTitle(const DiagramExportData &sheet)
{
    SvgTitle title = svgTitle(sheet.notes.name, sheet.plan, sheet.profile, sheet.notes.state);
    title.origin = sheet.origin;
    return title;
}

/// Paints the title and the cluster diagram in the light theme, on a page of kDiagramPageSize.
void paintExportPage(QPainter &painter, const DiagramExportData &sheet)
{
    const TopologyDiagram diagram = layOutExportDiagram(sheet);
    const DiagramPage page = diagramPage(diagram, exportTitle(sheet));
    DiagramPainter draw(painter, {.font = sheet.font});
    for (const DiagramText &text : page.title)
        draw.text(text);
    painter.translate(page.origin);
    painter.scale(page.scale, page.scale);
    draw.diagram(diagram);
}

QByteArray renderAsPng(const DiagramExportData &sheet)
{
    QImage image((kDiagramPageSize * kPngPixelsPerDrawingUnit).toSize(), QImage::Format_RGB32);
    image.setDotsPerMeterX(kPngDotsPerMetre);
    image.setDotsPerMeterY(kPngDotsPerMetre);
    image.fill(Qt::white);
    QPainter painter(&image);
    painter.scale(kPngPixelsPerDrawingUnit, kPngPixelsPerDrawingUnit);
    paintExportPage(painter, sheet);
    painter.end();
    QBuffer buffer;
    buffer.open(QIODevice::WriteOnly);
    image.save(&buffer, "PNG");
    return buffer.data();
}

} // namespace

QString exportFileSuffix(ExportFormat format)
{
    switch (format) {
    case ExportFormat::Svg:
        return u"svg"_s;
    case ExportFormat::Png:
        return u"png"_s;
    case ExportFormat::HtmlReport:
        break;
    }
    return u"html"_s;
}

QByteArray renderExport(ExportFormat format, const DiagramExportData &sheet)
{
    switch (format) {
    case ExportFormat::Svg:
        return topologySvg(layOutExportDiagram(sheet), exportTitle(sheet));
    case ExportFormat::Png:
        return renderAsPng(sheet);
    case ExportFormat::HtmlReport:
        break;
    }
    ReportDetails notes = sheet.notes;
    notes.pastDeploymentsHtml = deploymentHistoryHtml(sheet.plan);
    return clusterReport(sheet.profile, sheet.plan, notes);
}

} // namespace das
