#pragma once

#include "bundle/runbook.h"
#include "drawing/diagrampage.h"

#include <QFont>

namespace das {

enum class ExportFormat : quint8 { Svg, Png, HtmlReport };

/// Returns "svg", "png" or "html".
QString exportFileSuffix(ExportFormat format);

/// The data from which the cluster diagram is exported as SVG, PNG or HTML. It does not refer to
/// the session, so a worker thread can use it.
struct DiagramExportData {
    ClusterPlan plan;
    const ProductProfile *profile = nullptr;
    TopologyState state;
    RunbookDetails runbookDetails; ///< SVG and PNG files use only its name.
    QFont font;
    QString generatedByText = {}; ///< The program name and export date to print; may be empty.
};

/// Renders the cluster diagram as a file in `format`. SVG and PNG output is reproducible. Call this
/// function in a worker thread, because an HTML report reads the backups in the installation
/// folders.
QByteArray renderExport(ExportFormat format, const DiagramExportData &exportData);

} // namespace das
