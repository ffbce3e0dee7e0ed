#pragma once

/// \file
/// Remembers on this computer that a cluster has refused the administrator's password. A status
/// that runs every minute would otherwise get the administrator locked out by a directory server.

#include "setup/change/deploymentinput.h"

namespace das {

/// Returns true if the cluster of `input` has refused the administrator's password of `input`.
bool isAdminPasswordRefused(const DeploymentInput &input);

/// Records whether the cluster of `input` has refused the administrator's password of `input`. The
/// record has only 32 bits of a slow hash, which suffice to notice that the password has changed.
/// A failure to write the record is ignored.
void setAdminPasswordRefused(const DeploymentInput &input, bool isRefused);

} // namespace das
