#pragma once

/// \file
/// Decides which passwords are written into the files of a node, for every way to deploy. A node
/// keeps the passwords that it has, unless the user asks for a new one or a change needs one. A
/// password that was mistyped for a connection test, or that a colleague has changed since,
/// therefore cannot replace one that works.

#include "base/pack/packfiles.h"
#include "setup/change/deploymentinput.h"
#include "setup/change/nodefiles.h"
#include "setup/change/password.h"

namespace das {

/// Returns the passwords for `node`. `neededNames` is the result of
/// PlanApplier::neededPasswordNames().
///
/// `configured` has the files of the node or of a peer, or is nullptr if no such files are known. A
/// password that can be read there need not be entered for the same server and user. If
/// `keepsPasswords` is true, the changes start from these files. Otherwise, the node gets all
/// passwords that are at hand.
Passwords choosePasswords(const DeploymentInput &input, const NodePlan &node,
                          const QStringList &neededNames, const NodeFiles *configured,
                          bool keepsPasswords);

/// Returns the passwords that `pack` has for the servers and the users of the plan, for the
/// administrator and for the cluster. A password is left out if it cannot be read, or if two
/// datasources disagree about it.
Secrets installedPasswords(const DeploymentInput &input, const NodePlan &node,
                           const PackSource &pack);

/// Returns the translated message that asks for the missing password `name`.
QString missingPasswordMessage(const QString &name);

/// Returns true if a node's `files` have the cluster password.
bool hasClusterPassword(PackFiles &files);

/// Returns the translated message for changes that lack the key pair of their plan.
QString missingKeyPairMessage();

/// Returns the translated instruction that gives all nodes the same password again.
QString differingPasswordsAdvice();

} // namespace das
