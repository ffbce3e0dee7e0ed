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

/// Returns true for configuration files, such as carbon.xml, in which the node's IP address always
/// means the node itself and can safely be replaced. In other files, the address may mean another
/// service on the same host.
bool isFileWithNodeAddress(const QString &path);
/// Returns a regular expression that matches `address` unless it is part of a longer address.
QString addressPattern(const QString &address);

/// Returns the changes that configure `node` like an existing template node. That node's files
/// replace the original files, and the settings of the plan are then applied to them.
///
/// The template node is `node.templateNodeId`, or the node's own current installation if that is
/// empty. Its snapshot or installation folder must be an absolute path. Fails if the template node
/// is not in the plan, if its files cannot be read on this computer, or if computeChanges() fails.
Result<NodeChanges> changesFromTemplateNode(const ProductProfile &profile, const ClusterPlan &plan,
                                            const NodePlan &node, const Secrets &secrets,
                                            const PackSource &originalPack);

} // namespace das
