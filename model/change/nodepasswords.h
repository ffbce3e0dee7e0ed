#pragma once

/// \file
/// Decides which passwords a deployment writes. Nodes keep the passwords that they have, so that a
/// password that was mistyped for a connection test cannot replace one that works.

#include "change/deploymentinput.h"

namespace das {

/// The passwords from which the configuration files of the nodes are computed.
struct DeploymentPasswords {
    /// The passwords, keyed by name. A password that the user has yet to enter has a dummy value,
    /// which may be used for a preview but not for a deployment.
    Secrets secrets;
    QStringList missing; ///< The names of the passwords that the user must still enter.
    QStringList unchangedPasswordNames; ///< The names of the passwords that the nodes keep.
    /// The names of the passwords that stay unchanged on the nodes although the user has entered a
    /// different value.
    QStringList ignoredPasswordNames;
};

/// Returns the administrator's password that an earlier deployment wrote into an installation
/// folder on this computer, if any. The next deployment must write it again, or the default
/// password would return.
std::optional<QString> deployedAdminPassword(const DeploymentInput &input);

/// Returns the passwords for configuring the nodes from `sources`.
///
/// `input.secrets` contains the passwords that the user has entered. If the nodes can keep a
/// password that they already have, the entered one is ignored unless `replacedNames` lists it. An
/// entered administrator's password is always used.
DeploymentPasswords selectDeploymentPasswords(const DeploymentInput &input,
                                              const QList<NodeSource> &sources,
                                              const QStringList &replacedNames);

/// Adds a dummy value for each password that the plan needs and `secrets` lacks. Returns their
/// names.
QStringList addPasswordPlaceholders(Secrets &secrets, const ClusterPlan &plan);

/// Returns the passwords for a deployment over SSH, in which each node starts from its snapshot if
/// it has one. A password that the nodes have already is left out, so that they keep it, unless
/// `input.newPasswordNames` lists it. No installation folder on this computer is read.
DeploymentPasswords selectPasswordsForSnapshots(const DeploymentInput &input);

/// Returns true if the snapshot of a node has an administrator's password of its own, and every
/// other node has a snapshot too, or copies its files from another node.
bool canNodesKeepAdminPassword(const DeploymentInput &input);

/// Returns true if the snapshot or the installation folder at `path` has another administrator's
/// password than the default.
bool hasOwnAdminPassword(const QString &path, const ProductProfile &profile);

} // namespace das
