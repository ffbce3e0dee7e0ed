#pragma once

#include "change/nodechanges.h"
#include "pack/packsource.h"
#include "plan/secrets.h"
#include "profile/productprofile.h"

namespace das {

/// The folders and files of a home that a new node takes from a peer: configuration, keystores,
/// jars, patches and the launcher (facts: files, own files of a node).
QStringList peerPaths(const ProductProfile &profile);

/// Where further user stores lie, below the home.
QString userStoreFolder(const ProductProfile &profile);

/// Whether an address of a node is its own in that file; elsewhere it may be that of a service
/// there.
bool holdsOwnAddress(const QString &path);
/// A regular expression for an address that is not part of a longer one.
QString addressPattern(const QString &address);

/// What the stock files of a node become that is `like` another: those of that peer, with the
/// edits of the plan. The peer is read from its snapshot or its home, whose paths are absolute.
/// Without `like`, the peer is the node itself as it is now.
Result<NodeChanges> changesLikePeer(const ProductProfile &profile, const ClusterPlan &plan,
                                    const NodePlan &node, const Secrets &secrets,
                                    const PackSource &stock);

} // namespace das
