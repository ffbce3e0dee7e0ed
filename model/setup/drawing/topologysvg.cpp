#include "setup/drawing/topologysvg.h"

#include "base/support/fileio.h"
#include "setup/drawing/textmeasure.h"

#include <QXmlStreamReader>
#include <QXmlStreamWriter>

static void initializeIcons()
{
    Q_INIT_RESOURCE(icons);
}

namespace das {

namespace {

constexpr qreal kIconViewBoxSize = 16;

QString svgNumber(qreal value)
{
    QString text = QString::number(value, 'f', 2);
    while (text.endsWith(u'0'))
        text.chop(1);
    if (text.endsWith(u'.'))
        text.chop(1);
    return text == "-0"_L1 ? u"0"_s : text;
}

QString colour(ColourRole role)
{
    if (role == ColourRole::None)
        return u"none"_s;
    return u'#' + QString::number(diagramColour(role, kLightPalette), 16).rightJustified(6, u'0');
}

/// Writes the boxes, arrows, texts and icons of a cluster diagram as SVG.
class SvgWriter {
public:
    explicit SvgWriter(QByteArray &bytes) : m_xml(&bytes)
    {
        initializeIcons();
        m_xml.setAutoFormatting(true);
        m_xml.setAutoFormattingIndent(1);
    }

    void writeDocument(const TopologyDiagram &diagram, const DiagramHeading &title);
    void writeInlineSvg(const TopologyDiagram &diagram);

private:
    struct Attribute {
        QLatin1StringView name;
        QString value;
    };
    using Attributes = QList<Attribute>;

    void writeAttributes(const Attributes &pairs)
    {
        for (const auto &[name, value] : pairs)
            m_xml.writeAttribute(name, value);
    }
    void writeEmptyElement(QLatin1StringView name, const Attributes &pairs)
    {
        m_xml.writeEmptyElement(name);
        writeAttributes(pairs);
    }
    void writeRect(const QRectF &rect, const Attributes &pairs)
    {
        writeEmptyElement("rect"_L1, Attributes{{"x"_L1, svgNumber(rect.x())},
                                                {"y"_L1, svgNumber(rect.y())},
                                                {"width"_L1, svgNumber(rect.width())},
                                                {"height"_L1, svgNumber(rect.height())}} +
                                         pairs);
    }
    void writeSvgStartTag(const QRectF &bounds, const Attributes &pairs);
    void writeDiagram(const TopologyDiagram &diagram);
    void writeBox(const DiagramBox &box);
    void writeArrow(const DiagramArrow &arrow);
    void writeText(const DiagramText &text);
    void writeIcon(const DiagramIcon &icon);

    QXmlStreamWriter m_xml;
};

void SvgWriter::writeDocument(const TopologyDiagram &diagram, const DiagramHeading &title)
{
    m_xml.writeStartDocument();
    const TopologyDiagram page = withHeading(diagram, title);
    writeSvgStartTag(page.bounds, {{"width"_L1, svgNumber(page.bounds.width())},
                                   {"height"_L1, svgNumber(page.bounds.height())}});
    m_xml.writeTextElement("title"_L1, toDrawableText(title.name));
    m_xml.writeTextElement("desc"_L1,
                           toDrawableText(title.summary) + u". "_s + diagram.description);
    writeRect(page.bounds, {{"fill"_L1, colour(ColourRole::Canvas)}});
    writeDiagram(page);
    m_xml.writeEndElement();
    m_xml.writeEndDocument();
}

void SvgWriter::writeInlineSvg(const TopologyDiagram &diagram)
{
    writeSvgStartTag(diagram.bounds.adjusted(-1, -1, 1, 1), {{"role"_L1, u"img"_s}});
    m_xml.writeTextElement("title"_L1, diagram.description);
    writeDiagram(diagram);
    m_xml.writeEndElement();
}

void SvgWriter::writeSvgStartTag(const QRectF &bounds, const Attributes &pairs)
{
    m_xml.writeStartElement("svg"_L1);
    writeAttributes(
        Attributes{{"xmlns"_L1, u"http://www.w3.org/2000/svg"_s}, {"version"_L1, u"1.1"_s}} +
        pairs +
        Attributes{{"viewBox"_L1,
                    u"%1 %2 %3 %4"_s.arg(svgNumber(bounds.x()), svgNumber(bounds.y()),
                                         svgNumber(bounds.width()), svgNumber(bounds.height()))},
                   {"font-family"_L1, u"'Noto Sans', 'DejaVu Sans', sans-serif"_s}});
}

void SvgWriter::writeDiagram(const TopologyDiagram &diagram)
{
    for (const DiagramBox &shape : diagram.boxes)
        writeBox(shape);
    for (const DiagramArrow &shape : diagram.arrows)
        writeArrow(shape);
    for (const DiagramText &shape : diagram.texts)
        writeText(shape);
    for (const DiagramIcon &shape : diagram.icons)
        writeIcon(shape);
}

void SvgWriter::writeBox(const DiagramBox &box)
{
    m_xml.writeStartElement("g"_L1);
    if (box.kind == BoxKind::Card)
        m_xml.writeTextElement("title"_L1, box.toolTip());
    writeRect(box.rect, {{"rx"_L1, svgNumber(box.radius)},
                         {"fill"_L1, colour(box.fill)},
                         {"stroke"_L1, colour(box.edge)},
                         {"stroke-width"_L1, svgNumber(box.edgeWidth)}});
    m_xml.writeEndElement();
}

void SvgWriter::writeArrow(const DiagramArrow &arrow)
{
    const auto formatPoint = [](QPointF at) {
        return svgNumber(at.x()) + u',' + svgNumber(at.y());
    };
    writeEmptyElement("polyline"_L1, {{"points"_L1, formatPoint(arrow.start) + u' ' +
                                                        formatPoint(arrow.shaftEnd())},
                                      {"stroke"_L1, colour(arrow.colour)},
                                      {"stroke-width"_L1, svgNumber(arrow.width)}});
    if (arrow.isDashed)
        m_xml.writeAttribute("stroke-dasharray"_L1,
                             u"%1 %2"_s.arg(svgNumber(kDiagramDashPattern[0] * arrow.width),
                                            svgNumber(kDiagramDashPattern[1] * arrow.width)));
    writeEmptyElement("polygon"_L1, {{"points"_L1, u"%1 %2 %3"_s.arg(formatPoint(arrow.head[0]),
                                                                     formatPoint(arrow.head[1]),
                                                                     formatPoint(arrow.head[2]))},
                                     {"fill"_L1, colour(arrow.colour)}});
}

void SvgWriter::writeText(const DiagramText &text)
{
    const auto writeRun = [this](const TextRun &run) {
        m_xml.writeAttribute("fill"_L1, colour(run.colour));
        if (run.bold)
            m_xml.writeAttribute("font-weight"_L1, "600"_L1);
        m_xml.writeCharacters(run.text);
        m_xml.writeEndElement();
    };
    qreal x = text.rect.left() + text.runs.first().offset;
    if (text.anchor != TextAnchor::Left)
        x = text.anchor == TextAnchor::Middle ? text.rect.center().x() : text.rect.right();
    m_xml.writeStartElement("text"_L1);
    writeAttributes({{"x"_L1, svgNumber(x)},
                     {"y"_L1, svgNumber(text.baseline())},
                     {"font-size"_L1, svgNumber(text.pixelSize)}});
    if (text.anchor != TextAnchor::Left)
        m_xml.writeAttribute("text-anchor"_L1,
                             text.anchor == TextAnchor::Middle ? "middle"_L1 : "end"_L1);
    if (text.runs.size() == 1)
        return writeRun(text.runs.first());
    // Without this attribute, librsvg drops the spaces at the ends of each run.
    m_xml.writeAttribute("xml:space"_L1, "preserve"_L1);
    m_xml.setAutoFormatting(false); // The indentation of the runs would be drawn as spaces.
    const auto isMarked = [&text](qsizetype i) {
        return !text.runs.value(i).markedSetting.isEmpty();
    };
    for (qsizetype i = 0; i < text.runs.size(); ++i) {
        m_xml.writeStartElement("tspan"_L1);
        // The widths are estimates, so only the runs that must meet a highlight have a position.
        if (isMarked(i - 1) || isMarked(i) || isMarked(i + 1))
            m_xml.writeAttribute("x"_L1, svgNumber(text.rect.left() + text.runs[i].offset));
        writeRun(text.runs[i]);
    }
    m_xml.writeEndElement();
    m_xml.setAutoFormatting(true);
}

/// Writes `icon` by copying the shapes from its SVG resource file. The two placeholder colours in
/// that file are replaced with the diagram's colours.
void SvgWriter::writeIcon(const DiagramIcon &icon)
{
    m_xml.writeStartElement("g"_L1);
    writeAttributes(
        {{"transform"_L1, u"translate(%1 %2) scale(%3)"_s.arg(
                              svgNumber(icon.rect.x()), svgNumber(icon.rect.y()),
                              QString::number(icon.rect.width() / kIconViewBoxSize, 'f', 4))}});
    const Result<QByteArray> svg = readFile(u":/das/icons/%1.svg"_s.arg(icon.name));
    Q_ASSERT_X(svg.has_value(), "topologySvg", "no such icon");
    QXmlStreamReader source(svg.value_or(QByteArray()));
    source.readNextStartElement();
    for (int depth = 0; !source.atEnd();) {
        source.readNext();
        if (source.isStartElement()) {
            ++depth;
            m_xml.writeStartElement(source.name().toString());
            for (const QXmlStreamAttribute &attribute : source.attributes()) {
                QString value = attribute.value().toString();
                if (value == "currentColor"_L1)
                    value = colour(icon.colour);
                else if (value == "#ffffff"_L1)
                    value = colour(ColourRole::Canvas);
                m_xml.writeAttribute(attribute.name().toString(), value);
            }
        } else if (source.isEndElement() && depth-- > 0) {
            m_xml.writeEndElement();
        }
    }
    m_xml.writeEndElement();
}

} // namespace

QByteArray topologySvg(const TopologyDiagram &diagram, const DiagramHeading &title)
{
    QByteArray bytes;
    SvgWriter(bytes).writeDocument(diagram, title);
    return bytes;
}

QByteArray topologyInlineSvg(const TopologyDiagram &diagram)
{
    QByteArray bytes;
    SvgWriter(bytes).writeInlineSvg(diagram);
    return bytes + '\n';
}

} // namespace das
