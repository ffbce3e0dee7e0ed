#pragma once

/// \file
/// Generates what root needs to prepare the host of a node: the lines for
/// the hosts file, the systemd unit with its guard, and the commands for Spark's links.

#include "setup/output/nodeneeds.h"

#include <QMap>

namespace das {

/// Returns the files that root installs for `node`, by their names in the folder das-setup/.
///
/// The files have the same contents as the hosts lines and the systemd unit that a deployment
/// over SSH writes, so that it can update them later. The unit has the marks @USER@ and
/// @JAVA_HOME@, and also @DAS_HOME@ if the plan has no installation folder.
QMap<QString, QByteArray> filesForRoot(const NodeNeeds &needs, const NodePlan &node,
                                       const ChangeSet &changes);

/// Returns at most two commands, which create NodeNeeds::sparkLinks() and their folders. They
/// need the variable DAS_HOME.
QStringList sparkSymlinkCommands(const NodeNeeds &needs, const NodePlan &node);

} // namespace das
