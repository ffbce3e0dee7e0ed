#pragma once

/// \file
/// Detects that the plan gives a node another installation folder than the one in which it has run.
/// DAS Setup copies nothing between the two, so the review must warn of that (facts: files, updated
/// pack). On a node's host, resources/node/run/otherhome.sh does the search.

#include "base/plan/clusterplan.h"
#include "base/profile/productprofile.h"

#include <QHash>

namespace das {

/// Returns true if the files in `folder` have the cluster domain of `plan`, and the port and the
/// address of `node`.
bool isFolderOfNode(const QString &folder, const ProductProfile &profile, const ClusterPlan &plan,
                    const NodePlan &node);

/// Returns, by node ID, a folder on this computer in which that node has run, and which is beside
/// the one that `plan` names. Such a folder has the node's cluster domain, port and address. A node
/// that has its data and its settings in the planned folder is left out.
QHash<QString, QString> findOtherHomes(const ProductProfile &profile, const ClusterPlan &plan);

} // namespace das
