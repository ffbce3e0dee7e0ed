#pragma once

#include "export/report.h"
#include "topology/diagrampage.h"

#include <QFont>

namespace das {

enum class ExportFormat : quint8 { Svg, Png, HtmlReport };

/// Returns "svg", "png" or "html".
QString exportFileSuffix(ExportFormat format);

/// The content of an export. It holds only values, so that a worker thread can write it.
struct DiagramSheet {
    ClusterPlan plan;
    const ProductProfile *profile = nullptr;
    ReportDetails notes; ///< SVG and PNG use only the name and the state.
    QFont font;
    QString origin = {}; ///< The note on where the picture comes from. See SvgTitle::origin.
};

/// Returns the content of the exported file. The same sheet gives the same SVG and PNG. A report
/// reads the backups in the installation folders, so do not call this on the GUI thread.
QByteArray renderExport(ExportFormat format, const DiagramSheet &sheet);

} // namespace das
