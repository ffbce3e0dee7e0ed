#pragma once

#include "setup/drawing/diagramheading.h"
#include "setup/drawing/networklayout.h"

#include <QFont>

namespace das {

enum class ExportFormat : quint8 { Svg, Png };

/// Returns "svg" or "png".
QString exportFileSuffix(ExportFormat format);

/// The data from which the cluster diagram is exported as SVG or PNG. It does not refer to the
/// session, so a worker thread can use it.
struct DiagramExportData {
    ClusterPlan plan;
    const ProductProfile *profile = nullptr;
    TopologyState state;
    QString clusterName;
    QFont font;
    QString generatedByText = {}; ///< The program name and export date to print; may be empty.
    DiagramLayout layout = layoutTopology;
};

/// Renders the cluster diagram as a file in `format`. The output is reproducible.
QByteArray renderExport(ExportFormat format, const DiagramExportData &exportData);

} // namespace das
