#pragma once

/// \file
/// Takes back the settings that have left the plan. A setting has left the plan if a plan that the
/// node has stored, or its import, had it. It returns to the value that it had before DAS Setup set
/// it, and otherwise to that of the product pack. This needs neither a password nor the pack.

#include "change/changeset.h"
#include "node/nodefiles.h"
#include "profile/productprofile.h"

namespace das {

/// Returns the changes that take back, in `files`, each edit that `plan` no longer has for `node`.
/// `files` belong to the node `ownerId`, which is `node` or the peer that it copies.
/// `importedSettings` is its NodePlan::importedSettings. No other value changes, and neither does
/// the key or the administrator's password.
///
/// Fails if a file cannot be read, or if an earlier value is no longer possible.
Result<QList<FileChange>> withdrawSettings(const ProductProfile &profile, const ClusterPlan &plan,
                                           const NodePlan &node, const NodeFiles &files,
                                           const QString &ownerId,
                                           const QStringList &importedSettings);

/// Returns the node of `storedPlan`, the plan of `backup`, as which the folder was deployed. If the
/// backup does not tell, that is the node `nodeId`. Returns nullptr if the plan has no such node.
const NodePlan *deployedNodeOf(const Backup &backup, const ClusterPlan &storedPlan,
                               const QString &nodeId);

} // namespace das
