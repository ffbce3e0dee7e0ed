#pragma once

#include "sandbox/localserver.h"
#include "work/deploymentinput.h"

namespace das {

/// Fails with the packages to install if a program for the two servers is missing.
Result<> checkSandboxPrograms();

/// Starts MariaDB with its data in `folder`. It gets the port, the user and the password of the
/// plan's first connection.
Result<> startSandboxDatabase(LocalServer &server, const QString &folder,
                              const DeploymentInput &work, const CancelCheck &isCancelled);

/// Starts svnserve with its repository in `folder`. It gets the port, the user and the password of
/// the plan's deployment synchronizer.
Result<> startSandboxSubversion(LocalServer &server, const QString &folder,
                                const DeploymentInput &work, const CancelCheck &isCancelled);

} // namespace das
