#pragma once

#include "export/report.h"
#include "topology/diagrampage.h"

#include <QFont>

namespace das {

enum class ExportFormat : quint8 { Svg, Png, Slide, HtmlReport };

/// "svg", "png" or "html".
QString suffixOf(ExportFormat format);

/// What every export shows: values only, so that a worker thread can write it.
struct DiagramSheet {
    ClusterPlan plan;
    const ProductProfile *profile = nullptr;
    ReportNotes notes; ///< of these the drawings show the name and the state
    QFont font;
    QString origin = {}; ///< as in SvgTitle
};

/// The sheet as a file of that format. SVG and PNG are the same bytes for the same sheet. A report
/// reads what was written into the homes: not for the GUI thread.
QByteArray exported(ExportFormat format, const DiagramSheet &sheet);

} // namespace das
