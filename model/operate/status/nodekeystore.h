#pragma once

#include "operate/status/hostclient.h"

namespace das {

/// The keystore of the nodes, with its private key.
struct NodeKeystore {
    QString node; ///< The ID of the node from which it was read.
    QByteArray bytes;
    /// The password that opens it. It is empty if the node keeps the password in Secure Vault.
    QString password;
    QString clusterPassword; ///< Empty if the node has none.
};

/// Reads the keystore, its password and the cluster password from one node, for `das-setup keys
/// --from-nodes`. Nodes that cannot be reached or have no key of their own are skipped. Fails if no
/// node remains, or if the nodes have different keys.
Result<NodeKeystore> readKeystoreFromNodes(const DeploymentInput &input, const NodeAccess &access);

} // namespace das
