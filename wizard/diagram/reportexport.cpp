#include "diagram/reportexport.h"

#include "diagram/diagrampainter.h"
#include "support/languages.h"
#include "topology/topologylayout.h"

#include <QAbstractTextDocumentLayout>
#include <QBuffer>
#include <QCoreApplication>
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
    DrawingObject(const TopologyDiagram &diagram, const QFont &font)
        : m_diagram(diagram),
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

} // namespace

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

} // namespace das

#include "reportexport.moc"
