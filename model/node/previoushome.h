#pragma once

/// \file
/// Detects that the plan gives a node another installation folder than the one in which it has run.
/// DAS Setup copies nothing between the two, so the review must warn of that (facts: files, updated
/// pack). On a node's host, resources/node/otherhome.sh does the search.

#include "plan/clusterplan.h"
#include "profile/productprofile.h"

#include <QHash>

namespace das {

/// The host and the installation folder from which a node's configuration was saved to a file.
struct SnapshotOrigin {
    QString host;
    QString home;
};

/// Reads the host and the installation folder from the header of the snapshot file `path`. Both are
/// empty if the file cannot be read.
SnapshotOrigin readSnapshotOrigin(const QString &path);

/// Returns, by node ID, a folder on this computer in which that node has run, and which is beside
/// the one that `plan` names. Such a folder has the node's cluster domain, port and address. A node
/// that has its data and its settings in the planned folder is left out.
QHash<QString, QString> findOtherHomes(const ProductProfile &profile, const ClusterPlan &plan);

} // namespace das
