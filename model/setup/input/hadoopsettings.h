#pragma once

#include "base/plan/clusterplan.h"
#include "setup/input/hadoopconfiguration.h"

namespace das {

struct HadoopSettings {
    EventStorePlan store;
    bool hasQuorum = false;     ///< True if the files are those of HBase, and so state its quorum.
    bool hasFileSystem = false; ///< True if they state the address of HDFS.
    /// Sentences about what the files lack, or ask for although DAS does not support it.
    QStringList warnings = {};
};

/// Returns `store` with the quorum, its port, the znode, the HBase master, the file system and the
/// NameNodes of `configuration`. The settings of HBase or HDFS stay as they are if it has none of
/// that service. Fails if it has neither, or if one of these values is invalid.
Result<HadoopSettings> readHadoopSettings(const HadoopConfiguration &configuration,
                                          const EventStorePlan &store);

} // namespace das
