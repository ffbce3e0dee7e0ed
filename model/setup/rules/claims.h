#pragma once

/// \file
/// Lists what a cluster needs for itself alone (facts: clustering, two clusters), and finds what
/// two plans share of that.

#include "base/plan/clusterplan.h"

namespace das {

/// A name or a place that a plan takes for its cluster.
struct Claim {
    enum class Kind : quint8 {
        Database,
        UserDatabase,
        HBase,
        Hdfs,
        Repository,
        Domain,
        Keystore,
        Folder
    };

    Kind kind = Kind::Database;
    QString planKey;
    QString name; ///< The claimed thing in messages, such as the name of a database.
    /// The claimed thing's location, once for each of its servers. Places of a Repository or a
    /// Folder are paths, which also claim all that is below them.
    QStringList places;
};

/// Returns the claims of `plan` that `other` makes too. Paths are compared as they are written.
QList<Claim> findSharedClaims(const ClusterPlan &plan, const ClusterPlan &other);

} // namespace das
