#pragma once

/// \file
/// Finds the plans of the other clusters on this computer. The rules compare a plan with them, and
/// no plan writes their keystores.

#include "base/plan/clusterplan.h"

namespace das {

struct OtherCluster {
    QString planFile;
    /// The plan, in which the paths of the keystore and the local folders have no symbolic links.
    ClusterPlan plan;

    bool operator==(const OtherCluster &) const = default;
};

/// Returns true if two plans describe two clusters: if they have no node in common, or if both
/// their names and their domains differ. A node is known by its address and its cluster port. A
/// plan without any address is only a draft, and differs from no other one.
bool areDifferentClusters(const ClusterPlan &first, const ClusterPlan &second);

/// Reads the plans that lie beside `planFile` or beside the keystore of `plan`, and those of
/// `knownFiles`. The path of that keystore must be resolved. Files that cannot be read are skipped.
/// The result may include other versions of the same cluster, but never `planFile` itself.
QList<OtherCluster> readOtherPlans(const ClusterPlan &plan, const QString &planFile,
                                   const QStringList &knownFiles);

/// Returns the plan file of another cluster that has the same keystore as `plan`, or an empty
/// string. The arguments are those of readOtherPlans().
QString findOtherUserOfKeystore(const ClusterPlan &plan, const QString &planFile,
                                const QStringList &knownFiles);

} // namespace das
