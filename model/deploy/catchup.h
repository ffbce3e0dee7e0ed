#pragma once

/// \file
/// Brings a node up to date that has missed a deployment. The plan has its settings, but neither
/// its passwords nor its key, so those are compared with the reference nodes of NodeAgreement.

#include "deploy/deploymentrun.h"

namespace das {

/// Returns the value of Baseline::missedPasswords for `node`, which `run` must have compared with
/// the plan. A password that only masked files have is a dummy value.
///
/// A value is empty if the user must enter it: the reference nodes disagree about it, or it rests
/// on the word of one host against several nodes.
Secrets findMissedPasswords(const DeploymentRun &run, const QString &node);

/// Returns true if `passwords`, a result of findMissedPasswords(), has a value that only one host
/// reports, and that this computer does not have either.
bool restsOnOneHost(const DeploymentRun &run, const Secrets &passwords);

/// Returns the translated reason why `node` would keep another keystore than a reference node, or
/// an empty string if it would not.
QString describeMissedKey(const DeploymentRun &run, const QString &node);

} // namespace das
