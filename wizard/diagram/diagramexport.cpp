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

// At 192 dots per inch the picture has the size of the page, and is sharp on high-density screens.
constexpr int kPixelsPerUnit = 2;
constexpr int kDotsPerMetre = 7559;

TopologyDiagram layoutSheetDiagram(const DiagramSheet &sheet)
{
    return layoutTopology(sheet.plan, sheet.profile, sheet.notes.state);
}

SvgTitle titleOfSheet(const DiagramSheet &sheet)
{
    SvgTitle title = svgTitle(sheet.notes.name, sheet.plan, sheet.profile, sheet.notes.state);
    title.origin = sheet.origin;
    return title;
}

/// Paints title and drawing in the light colours, in units of kDiagramPageSize.
void paintSheet(QPainter &painter, const DiagramSheet &sheet)
{
    const TopologyDiagram diagram = layoutSheetDiagram(sheet);
    const DiagramPage page = diagramPage(diagram, titleOfSheet(sheet));
    DiagramPainter draw(painter, {.font = sheet.font});
    for (const DiagramText &text : page.title)
        draw.text(text);
    painter.translate(page.origin);
    painter.scale(page.scale, page.scale);
    draw.diagram(diagram);
}

QByteArray sheetAsPng(const DiagramSheet &sheet)
{
    QImage image((kDiagramPageSize * kPixelsPerUnit).toSize(), QImage::Format_RGB32);
    image.setDotsPerMeterX(kDotsPerMetre);
    image.setDotsPerMeterY(kDotsPerMetre);
    image.fill(Qt::white);
    QPainter painter(&image);
    painter.scale(kPixelsPerUnit, kPixelsPerUnit);
    paintSheet(painter, sheet);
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

QByteArray renderExport(ExportFormat format, const DiagramSheet &sheet)
{
    switch (format) {
    case ExportFormat::Svg:
        return topologySvg(layoutSheetDiagram(sheet), titleOfSheet(sheet));
    case ExportFormat::Png:
        return sheetAsPng(sheet);
    case ExportFormat::HtmlReport:
        break;
    }
    ReportDetails notes = sheet.notes;
    notes.writes = deploymentHistoryHtml(sheet.plan);
    return clusterReport(sheet.profile, sheet.plan, notes);
}

} // namespace das
