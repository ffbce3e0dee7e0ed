#pragma once

#include "export/report.h"
#include "topology/diagrampage.h"

#include <QFont>

class QPageLayout;
class QPainter;

namespace das {

enum class ExportFormat : quint8 { Svg, Png, Pdf, Slide, HtmlReport, PdfReport };

/// "svg", "png", "pdf" or "html".
QString suffixOf(ExportFormat format);

/// What every export and the printer show: values only, so that a worker thread can write it.
struct DiagramSheet {
    ClusterPlan plan;
    const ProductProfile *profile = nullptr;
    ReportNotes notes; ///< of these the drawings show the name and the state
    QFont font;
    QString origin = {}; ///< as in SvgTitle
};

/// Paints title and drawing in the light colours, in units of kDiagramPageSize.
void paintSheet(QPainter &painter, const DiagramSheet &sheet);

/// A4 landscape without margins: the sheet has its own.
QPageLayout sheetLayout();

/// The sheet as a file of that format. SVG and PNG are the same bytes for the same sheet. A report
/// reads what was written into the homes: not for the GUI thread.
QByteArray exported(ExportFormat format, const DiagramSheet &sheet);

} // namespace das
