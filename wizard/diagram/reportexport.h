#pragma once

#include "export/report.h"

#include <QFont>

namespace das {

/// What clusterReport() says, on pages of A4.
QByteArray reportPdf(const ProductProfile *profile, const ClusterPlan &plan,
                     const ReportNotes &notes, QFont font);

} // namespace das
