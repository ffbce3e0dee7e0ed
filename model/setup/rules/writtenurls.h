#pragma once

/// \file
/// Lists the JDBC URLs that the nodes get, so that a rule need not know where in the plan one comes
/// from.

#include "base/plan/clusterplan.h"

namespace das {

/// The JDBC URL of one database.
struct WrittenUrl {
    Database database;
    QString url;
    QString nameKey; ///< The plan key of the database's name.
    /// The plan key of the complete URL that `url` comes from, or an empty string if it is built
    /// from the host and the parameters of a connection.
    QString urlKey;
    qsizetype nodeIndex =
        -1; ///< The node whose local registry this is, or -1 for a shared database.
};

/// Returns the URLs of the shared databases, and then those of the local registries. Embedded
/// databases, and those without a name or a URL, are left out.
QList<WrittenUrl> writtenUrls(const ClusterPlan &plan);

} // namespace das
