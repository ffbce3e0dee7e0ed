#pragma once

/// \file
/// Generates what root needs to prepare the host of a node without running node.sh: the lines for
/// the hosts file, the systemd unit with its port guard, and the commands for Spark's links.

#include "bundle/nodescript.h"

#include <QMap>

namespace das {

/// Returns the files that root installs for `node`, by their names in the folder das-setup/.
///
/// The files have the same contents as the hosts lines, the systemd unit and the port guard that
/// node.sh writes as root, so node.sh can update them later. The unit has the marks @USER@ and
/// @JAVA_HOME@, and also @DAS_HOME@ if the plan has no installation folder.
QMap<QString, QByteArray> filesForRoot(const NodeScripts &scripts, const NodePlan &node,
                                       const ChangeSet &changes);

/// Returns the `ln` commands for an analyzer node, or an empty list for other nodes. Spark expects
/// the same paths on all analyzers, so symbolic links make the node's installation available at the
/// common path (`plan.spark.symbolicLink`) and at the paths of the other analyzers.
QStringList sparkSymlinkCommands(const ProductProfile &profile, const ClusterPlan &plan,
                                 const NodePlan &node);

} // namespace das
