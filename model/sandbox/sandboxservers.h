#pragma once

#include "sandbox/localserver.h"
#include "work/deploymentinput.h"

namespace das {

/// Checks that the MariaDB and Subversion programs that the sandbox runs are installed. If one is
/// missing, the error names the packages to install.
Result<> checkSandboxPrograms();

/// Starts the sandbox's MariaDB server with its data in `folder`. The server is set up with the
/// port, the user and the password of the plan's first database connection.
Result<> startSandboxDatabase(LocalServer &server, const QString &folder,
                              const DeploymentInput &work, const CancelCheck &isCancelled);

/// Starts the sandbox's Subversion server (svnserve) with its repository in `folder`. The server is
/// set up with the port, the user and the password from the plan's Subversion settings.
Result<> startSandboxSubversion(LocalServer &server, const QString &folder,
                                const DeploymentInput &work, const CancelCheck &isCancelled);

} // namespace das
