#include "diagram/diagramexport.h"

#include "diagram/diagrampainter.h"
#include "export/report.h"
#include "topology/slidelayout.h"
#include "topology/topologylayout.h"
#include "topology/topologysvg.h"

#include <QBuffer>
#include <QFont>
#include <QImage>
#include <QPainter>

namespace das {

namespace {

constexpr int kPixelsPerUnit = 2;   ///< sharp on screens with twice the pixels
constexpr int kDotsPerMetre = 7559; ///< 192 dots an inch: the picture is as large as the page

TopologyDiagram drawingOf(const DiagramSheet &sheet)
{
    return layoutTopology(sheet.plan, sheet.profile, sheet.notes.state);
}

SvgTitle titleOfSheet(const DiagramSheet &sheet)
{
    SvgTitle title = svgTitle(sheet.notes.name, sheet.plan, sheet.profile, sheet.notes.state);
    title.origin = sheet.origin;
    return title;
}

QByteArray png(const QSizeF &size, const std::function<void(QPainter &)> &paint)
{
    QImage image((size * kPixelsPerUnit).toSize(), QImage::Format_RGB32);
    image.setDotsPerMeterX(kDotsPerMetre);
    image.setDotsPerMeterY(kDotsPerMetre);
    image.fill(Qt::white);
    QPainter painter(&image);
    painter.scale(kPixelsPerUnit, kPixelsPerUnit);
    paint(painter);
    painter.end();
    QBuffer buffer;
    buffer.open(QIODevice::WriteOnly);
    image.save(&buffer, "PNG");
    return buffer.data();
}

QByteArray slidePng(const DiagramSheet &sheet)
{
    const TopologyDiagram slide =
        layoutSlide(sheet.notes.name, sheet.plan, sheet.profile, sheet.notes.state);
    return png(slide.bounds.size(), [&](QPainter &painter) {
        DiagramPainter(painter, {.font = sheet.font}).diagram(slide);
    });
}

/// Paints title and drawing in the light colours, in units of kDiagramPageSize.
void paintSheet(QPainter &painter, const DiagramSheet &sheet)
{
    const TopologyDiagram diagram = drawingOf(sheet);
    const DiagramPage page = diagramPage(diagram, titleOfSheet(sheet));
    DiagramPainter draw(painter, {.font = sheet.font});
    for (const DiagramText &text : page.title)
        draw.text(text);
    painter.translate(page.origin);
    painter.scale(page.scale, page.scale);
    draw.diagram(diagram);
}

} // namespace

QString suffixOf(ExportFormat format)
{
    switch (format) {
    case ExportFormat::Svg:
        return u"svg"_s;
    case ExportFormat::Png:
    case ExportFormat::Slide:
        return u"png"_s;
    case ExportFormat::HtmlReport:
        break;
    }
    return u"html"_s;
}

QByteArray exported(ExportFormat format, const DiagramSheet &sheet)
{
    switch (format) {
    case ExportFormat::Svg:
        return topologySvg(drawingOf(sheet), titleOfSheet(sheet));
    case ExportFormat::Png:
        return png(kDiagramPageSize, [&sheet](QPainter &painter) { paintSheet(painter, sheet); });
    case ExportFormat::Slide:
        return slidePng(sheet);
    case ExportFormat::HtmlReport:
        break;
    }
    ReportNotes notes = sheet.notes;
    notes.writes = writtenTable(sheet.plan);
    return clusterReport(sheet.profile, sheet.plan, notes);
}

} // namespace das
