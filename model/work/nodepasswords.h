#pragma once

/// \file
/// Decides which passwords a deployment writes. Nodes keep the passwords that they have, so that a
/// password that was mistyped for a connection test cannot replace one that works.

#include "work/deploymentinput.h"

namespace das {

/// The passwords from which the configuration files of the nodes are computed.
struct DeploymentPasswords {
    /// The passwords, keyed by name. A password that the user has yet to enter has a dummy value,
    /// which may be used for a preview but not for a deployment.
    Secrets secrets;
    QStringList missing; ///< The names of the passwords that the user must still enter.
    QStringList kept;    ///< The names of the passwords that the nodes keep.
    /// The names of the passwords that stay unchanged on the nodes although the user has entered a
    /// different value.
    QStringList keptDespiteDifferentEntry;
};

/// Returns the administrator's password that a deployment has written into a node's folder on this
/// computer. Without it, the next deployment would restore the default password.
std::optional<QString> deployedAdminPassword(const DeploymentInput &input);

/// Returns the passwords for configuring the nodes from `sources`.
///
/// `input.secrets` contains the passwords that the user has entered. An entered password is used
/// only if `replacedNames` lists it, or if the nodes need a password that neither their files nor
/// their installation folders on this computer supply.
DeploymentPasswords choosePasswords(const DeploymentInput &input, const QList<NodeSource> &sources,
                                    const QStringList &replacedNames);

} // namespace das
