#pragma once

#include "operate/logs/clusterremedy.h"

namespace das {

/// The RemedyWording of the command line for a running cluster.
QString wordClusterRemedyForCommandLine(ClusterRemedy remedy, const QString &first,
                                        const QString &second);

} // namespace das
