#pragma once

#include "change/nodechanges.h"
#include "pack/packsource.h"
#include "plan/secrets.h"
#include "profile/productprofile.h"

namespace das {

/// Returns the relative paths that a new node copies from a peer node: configuration, keystores,
/// jars, patches and the start script (facts: files, own files of a node).
QStringList peerPaths(const ProductProfile &profile);

/// Returns the folder of the secondary user stores, relative to the installation folder.
QString userStoreFolder(const ProductProfile &profile);

/// Returns true if a node's address in this file refers to the node itself. In other files, the
/// address may refer to another service on the same host.
bool holdsOwnAddress(const QString &path);
/// Returns a regular expression that matches `address` unless it is part of a longer address.
QString addressPattern(const QString &address);

/// Returns the changes that turn the original files into a copy of a peer node's configuration,
/// with the plan's edits applied on top.
///
/// The peer is `node.templateNodeId`, or the node's own current installation if that is empty. Its
/// snapshot or installation folder must be an absolute path. Fails if the peer is not in the plan,
/// if its files cannot be read on this computer, or if computeChanges() fails.
Result<NodeChanges> changesLikePeer(const ProductProfile &profile, const ClusterPlan &plan,
                                    const NodePlan &node, const Secrets &secrets,
                                    const PackSource &stock);

} // namespace das
