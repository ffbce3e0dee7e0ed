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
    QString name; ///< What the user knows it by, such as the name of a database.
    /// Where it is, with one entry for each server that leads there. Places of a Repository or a
    /// Folder are paths, which also claim all that is below them.
    QStringList places;
};

/// Returns the claims of `plan` that `other` makes too. Paths are compared as they are written.
QList<Claim> findSharedClaims(const ClusterPlan &plan, const ClusterPlan &other);

} // namespace das
