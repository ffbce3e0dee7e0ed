#pragma once

#include "change/nodechanges.h"
#include "pack/packsource.h"
#include "plan/secrets.h"
#include "profile/productprofile.h"

namespace das {

/// Returns the relative paths of the files and folders that a new node copies from an existing
/// node: configuration, keystores, jars, patches and the start script
/// (facts: files, own files of a node). Deployed artifacts are copied too, but are not in this
/// list.
QStringList pathsCopiedFromTemplateNode(const ProductProfile &profile);

/// Returns the folder of the secondary user stores, relative to the installation folder.
QString userStoreFolder(const ProductProfile &profile);

/// Returns true if `path` is a file, such as carbon.xml, in which a node stores its own address.
/// When such a file is copied to another node, the address must be replaced.
bool isFileWithNodeAddress(const QString &path);
/// Returns a regular expression that matches `address` unless it is part of a longer address.
QString addressPattern(const QString &address);

/// Returns the changes that copy an existing node's configuration to `node` and then apply the
/// plan's settings to the copy. Deployed artifacts are copied too, unless Subversion distributes
/// them.
///
/// The existing node is the one named by `node.templateNodeId`. If that ID is empty, the files of
/// `node` itself are used. The path to the files must be absolute. Fails if the existing node is
/// not in the plan, if its files cannot be read on this computer, or if computeChanges() fails.
Result<NodeChanges> changesFromTemplateNode(const ProductProfile &profile, const ClusterPlan &plan,
                                            const NodePlan &node, const Secrets &secrets,
                                            const PackSource &originalPack);

} // namespace das
