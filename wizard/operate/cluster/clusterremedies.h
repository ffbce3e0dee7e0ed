#pragma once

#include "operate/logs/clusterremedy.h"

namespace das {

/// The RemedyWording of the window for a running cluster.
QString wordClusterRemedyForWindow(ClusterRemedy remedy, const QString &first,
                                   const QString &second);

} // namespace das
