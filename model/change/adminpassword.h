#pragma once

/// \file
/// Decides whether a node gets the administrator's password. The edits themselves are in
/// resources/profiles/parts/administrator.xml.

#include "change/nodechanges.h"
#include "pack/packfiles.h"
#include "profile/installedsettings.h"

namespace das {

/// Reads from a node's configuration `files` where the administrator's password is stored.
AdministratorInfo readAdministrator(PackFiles &files, const ProductProfile &profile,
                                    const ClusterPlan &plan);

/// Returns the administrator's password in `files`, an empty string if it is in Secure Vault, or
/// std::nullopt if they still have the default of the product pack.
std::optional<QString> customAdminPassword(PackFiles &files);

/// Fails if `password` breaks the rule of the product's default user store, which requires 5 to 30
/// characters without spaces.
Result<> checkAdminPasswordRule(const QString &password);

/// Returns true if the edits of `file` write the administrator's password into user-mgt.xml.
bool setsAdminPassword(const FileChange &file);

/// Returns true if `file` replaces the administrator's password in a user-mgt.xml that needs no
/// other change, as on a node that was deployed before.
bool replacesAdminPassword(const FileChange &file);

/// Returns instructions for changing the administrator's password in a cluster that has already
/// been started.
QString adminPasswordChangeAdvice();

} // namespace das
