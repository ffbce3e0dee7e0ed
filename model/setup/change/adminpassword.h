#pragma once

/// \file
/// Declares helpers that read and validate the WSO2 administrator's password.
/// The edit rules are defined in resources/profiles/parts/administrator.xml.

#include "base/pack/packfiles.h"
#include "base/profile/installedsettings.h"

namespace das {

/// Reads from a node's configuration `files` where the administrator's password is stored.
AdministratorInfo readAdministrator(PackFiles &files, const ProductProfile &profile,
                                    const ClusterPlan &plan);

/// Returns true if a node's configuration `files` have another administrator's password than the
/// default, "admin". That includes a password in Secure Vault.
bool hasOwnAdminPassword(PackFiles &files);

/// Fails if `password` breaks the rule of the product's default user store, which requires 5 to 30
/// characters without spaces.
Result<> checkAdminPasswordFormat(const QString &password);

/// Returns instructions for changing the administrator's password in a cluster that has already
/// been started.
QString adminPasswordChangeAdvice();

} // namespace das
