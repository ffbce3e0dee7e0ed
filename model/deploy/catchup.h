#pragma once

/// \file
/// Brings a node up to date that has missed a deployment. The plan has its settings, but neither
/// its passwords nor its key, so those are compared with the other nodes.

#include "deploy/deploymentrun.h"

namespace das {

/// Compares the passwords of the cluster's nodes, including the former ones that `run` has reached.
/// The run must have compared the nodes with the plan. Returns true if it has set
/// Baseline::missedPasswords for a node, so that this comparison must be repeated.
///
/// A node gets a password if the records show that another node has a newer one. The user must
/// enter it if those nodes disagree, or if it rests on the word of one host against several nodes.
/// A difference that the records do not explain is only noted. Except in a preview, a node sends
/// its files with their secrets if this computer lacks a password.
bool findMissedPasswords(DeploymentRun &run);

/// Returns the translated reason why `node` would keep another keystore than a reference node, or
/// an empty string if it would not.
QString describeMissedKey(const DeploymentRun &run, const QString &node);

} // namespace das
