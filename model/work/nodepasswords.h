#pragma once

/// \file
/// Decides which passwords a deployment writes. Nodes keep the passwords that they have, so that a
/// password that was mistyped for a connection test cannot replace one that works.

#include "work/clusterwork.h"

namespace das {

/// The passwords from which the configuration files of the nodes are computed.
struct DeploymentPasswords {
    /// The passwords by name. Each missing one is a placeholder that is only fit for a preview.
    Secrets secrets;
    QStringList missing; ///< The names of the passwords that the user must still enter.
    QStringList kept;    ///< The names of the passwords that the nodes keep.
    /// The names in `kept` for which the user has entered another password than the nodes have.
    QStringList differing;
};

/// Returns the administrator's password that a deployment has written into a node's folder on this
/// computer. Without it, the next deployment would restore the default password.
std::optional<QString> deployedAdminPassword(const ClusterWork &work);

/// Returns the passwords for configuring the nodes from `sources`.
///
/// `work.secrets` are the passwords that the user has entered. One of them is used only if
/// `replacedNames` names it, or if the nodes need a password that neither their files nor their
/// folders on this computer supply.
DeploymentPasswords choosePasswords(const ClusterWork &work, const QList<NodeStart> &sources,
                                    const QStringList &replacedNames);

} // namespace das
