#pragma once

#include "sandbox/localserver.h"
#include "setup/change/deploymentinput.h"

namespace das {

/// Fails if a MariaDB or Subversion program that the sandbox needs is not installed. The error
/// names the packages to install.
Result<> checkSandboxPrograms();

/// Starts the sandbox's MariaDB server with its data in `folder`. The server is set up with the
/// port, the user and the password of the plan's first database connection. Fails if the server's
/// files cannot be created, the server does not start or the call is cancelled.
Result<> startSandboxDatabase(LocalServer &server, const QString &folder,
                              const DeploymentInput &input, const CancelCheck &isCancelled);

/// Starts the sandbox's Subversion server (svnserve) with its repository in `folder`. The server is
/// set up with the port, the user and the password from the plan's Subversion settings. Fails if
/// the repository cannot be created, the server does not start or the call is cancelled.
Result<> startSandboxSubversion(LocalServer &server, const QString &folder,
                                const DeploymentInput &input, const CancelCheck &isCancelled);

} // namespace das
