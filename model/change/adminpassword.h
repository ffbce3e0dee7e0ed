#pragma once

/// \file
/// Decides whether a node gets the administrator's password. The edits themselves are in
/// resources/profiles/parts/administrator.xml.

#include "change/nodechanges.h"
#include "pack/packfiles.h"
#include "profile/homenames.h"

namespace das {

/// Returns where `files` keep the administrator's password.
AdministratorInfo readAdministrator(PackFiles &files, const ProductProfile &profile,
                                    const ClusterPlan &plan);

/// Returns the administrator's password in `files`, an empty string if it is in Secure Vault, or
/// std::nullopt if they still have the default of the product pack.
std::optional<QString> customAdminPassword(PackFiles &files);

/// Fails if the default user store would refuse every sign-in with `password`.
Result<> checkAdminPasswordRule(const QString &password);

/// Returns true if the edits of `file` write the administrator's password into user-mgt.xml.
bool setsAdminPassword(const FileChange &file);

/// Returns true if `file` gives a user-mgt.xml that is already configured another password.
bool replacesAdminPassword(const FileChange &file);

/// Returns the sentences that tell the user how to change the password of a cluster that has run.
QString adminPasswordChangeAdvice();

} // namespace das
