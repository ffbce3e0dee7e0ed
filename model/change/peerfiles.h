#pragma once

#include "change/nodechanges.h"
#include "pack/packsource.h"
#include "plan/secrets.h"
#include "profile/productprofile.h"

namespace das {

/// Returns the relative paths that a new node copies from an existing node that serves as its
/// template: configuration, keystores, jars, patches and the start script
/// (facts: files, own files of a node).
QStringList pathsCopiedFromTemplateNode(const ProductProfile &profile);

/// Returns the folder of the secondary user stores, relative to the installation folder.
QString userStoreFolder(const ProductProfile &profile);

/// Returns true if a node's IP address in this file always refers to the node itself, as in
/// carbon.xml. The address can then be replaced safely when the file is copied to another node.
bool isFileWithNodeAddress(const QString &path);
/// Returns a regular expression that matches `address` unless it is part of a longer address.
QString addressPattern(const QString &address);

/// Returns the changes that copy an existing node's configuration to `node` and then apply the
/// plan's settings to the copy.
///
/// The files come from the node `node.templateNodeId`, or from `node` itself if that ID is empty.
/// The path to those files must be absolute. Fails if the source node is not in the plan, if its
/// files cannot be read on this computer, or if computeChanges() fails.
Result<NodeChanges> changesFromTemplateNode(const ProductProfile &profile, const ClusterPlan &plan,
                                            const NodePlan &node, const Secrets &secrets,
                                            const PackSource &originalPack);

} // namespace das
