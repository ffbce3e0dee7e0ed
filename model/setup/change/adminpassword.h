#pragma once

/// \file
/// Declares helpers that read and validate the WSO2 administrator's password.
/// The edit rules are defined in resources/profiles/parts/administrator.xml.

#include "base/pack/packfiles.h"
#include "base/profile/installedsettings.h"
#include "setup/change/changeset.h"

namespace das {

/// The ID of the profiles' rule for the administrator's password in user-mgt.xml.
inline const QString kAdminPasswordRuleId = QStringLiteral("admin.password");

/// Reads from a node's configuration `files` where the administrator's password is stored.
AdministratorInfo readAdministrator(PackFiles &files, const ProductProfile &profile,
                                    const ClusterPlan &plan);

/// Returns the administrator's password from a node's configuration `files`. Returns an empty
/// string if the password is in Secure Vault. Returns std::nullopt if the setting is missing or is
/// still the default, "admin".
std::optional<QString> customAdminPassword(PackFiles &files);

/// Fails if `password` breaks the rule of the product's default user store, which requires 5 to 30
/// characters without spaces.
Result<> checkAdminPasswordFormat(const QString &password);

/// Returns instructions for changing the administrator's password in a cluster that has already
/// been started.
QString adminPasswordChangeAdvice();

} // namespace das
