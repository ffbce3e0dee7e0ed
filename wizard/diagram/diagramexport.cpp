#include "diagram/diagramexport.h"

#include "diagram/diagrampainter.h"
#include "export/report.h"
#include "support/languages.h"
#include "topology/slidelayout.h"
#include "topology/topologylayout.h"
#include "topology/topologysvg.h"

#include <QAbstractTextDocumentLayout>
#include <QBuffer>
#include <QCoreApplication>
#include <QFont>
#include <QImage>
#include <QPageLayout>
#include <QPainter>
#include <QPdfWriter>
#include <QTextDocument>
#include <QTextObjectInterface>

namespace das {

namespace {

constexpr qreal kMarginMm = 14;
constexpr int kReportResolution = 1200;

/// Puts the drawing in the place of the document's picture, as sharp as the paper.
class DrawingObject : public QObject, public QTextObjectInterface {
    Q_OBJECT
    Q_INTERFACES(QTextObjectInterface)

public:
    DrawingObject(TopologyDiagram diagram, const QFont &font)
        : m_diagram(std::move(diagram)),
          m_font(font)
    {
    }

    QSizeF intrinsicSize(QTextDocument *document, int /*position*/,
                         const QTextFormat & /*format*/) override
    {
        constexpr qreal kMaxHeight = 0.34; // of the page
        const QSizeF page = document->pageSize();
        return m_diagram.bounds.size().scaled(page.width(), page.height() * kMaxHeight,
                                              Qt::KeepAspectRatio);
    }

    void drawObject(QPainter *painter, const QRectF &place, QTextDocument * /*document*/,
                    int /*position*/, const QTextFormat & /*format*/) override
    {
        const qreal scale = place.width() / m_diagram.bounds.width();
        painter->save();
        painter->translate(place.topLeft());
        painter->scale(scale, scale);
        painter->translate(-m_diagram.bounds.topLeft());
        DiagramPainter(*painter, {.font = m_font}).diagram(m_diagram);
        painter->restore();
    }

private:
    TopologyDiagram m_diagram;
    QFont m_font;
};

/// What clusterReport() says, on pages of A4.
QByteArray reportPdf(const ProductProfile *profile, const ClusterPlan &plan,
                     const ReportNotes &notes, QFont font)
{
    const EnglishTexts english;
    QBuffer buffer;
    buffer.open(QIODevice::WriteOnly);
    QPdfWriter writer(&buffer);
    writer.setResolution(kReportResolution);
    writer.setPageSize(QPageSize(QPageSize::A4));
    writer.setPageMargins(QMarginsF(kMarginMm, kMarginMm, kMarginMm, kMarginMm),
                          QPageLayout::Millimeter);
    writer.setTitle(notes.name);
    writer.setCreator(QCoreApplication::applicationName());
    DrawingObject drawing(layoutTopology(plan, profile, notes.state), font);
    QTextDocument document;
    document.documentLayout()->setPaintDevice(&writer);
    document.documentLayout()->registerHandler(QTextFormat::ImageObject, &drawing);
    document.setDocumentMargin(0);
    document.setPageSize(QSizeF(writer.width(), writer.height()));
    font.setPointSizeF(7.5);
    document.setDefaultFont(font);
    document.setDefaultStyleSheet(u"h1 { font-size: 15pt } h2 { font-size: 10pt } "
                                  "p, th { color: #5f6468; font-weight: normal }"_s);
    document.setHtml(
        reportBody(profile, plan, notes,
                   u"<div><img src=\"drawing\"/></div>"_s)); // a line beside it would be as high
    document.print(&writer);
    return buffer.data();
}

constexpr int kPixelsPerUnit = 2;   ///< sharp on screens with twice the pixels
constexpr int kDotsPerMetre = 7559; ///< 192 dots an inch: the picture is as large as the page
constexpr int kPdfResolution = 1200;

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

QByteArray pdf(const DiagramSheet &sheet)
{
    QBuffer buffer;
    buffer.open(QIODevice::WriteOnly);
    QPdfWriter writer(&buffer);
    writer.setResolution(kPdfResolution);
    writer.setPageLayout(sheetLayout());
    writer.setTitle(sheet.notes.name);
    writer.setCreator(QCoreApplication::applicationName());
    QPainter painter(&writer);
    const qreal scale = writer.width() / kDiagramPageSize.width();
    painter.scale(scale, scale);
    paintSheet(painter, sheet);
    painter.end();
    return buffer.data();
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
        return u"html"_s;
    case ExportFormat::Pdf:
    case ExportFormat::PdfReport:
        break;
    }
    return u"pdf"_s;
}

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

QPageLayout sheetLayout()
{
    return {QPageSize(QPageSize::A4), QPageLayout::Landscape, QMarginsF()};
}

QByteArray exported(ExportFormat format, const DiagramSheet &sheet)
{
    switch (format) {
    case ExportFormat::Svg:
        return topologySvg(drawingOf(sheet), titleOfSheet(sheet));
    case ExportFormat::Png:
        return png(kDiagramPageSize, [&sheet](QPainter &painter) { paintSheet(painter, sheet); });
    case ExportFormat::Pdf:
        return pdf(sheet);
    case ExportFormat::Slide:
        return slidePng(sheet);
    case ExportFormat::HtmlReport:
    case ExportFormat::PdfReport:
        break;
    }
    ReportNotes notes = sheet.notes;
    notes.writes = writtenTable(sheet.plan);
    return format == ExportFormat::HtmlReport
               ? clusterReport(sheet.profile, sheet.plan, notes)
               : reportPdf(sheet.profile, sheet.plan, notes, sheet.font);
}

} // namespace das

#include "diagramexport.moc"
