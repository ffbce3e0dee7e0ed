#pragma once

/// \file
/// Declares helpers that read and validate the WSO2 administrator's password, and detect edits that
/// change it. The edit rules are defined in resources/profiles/parts/administrator.xml.

#include "change/nodechanges.h"
#include "pack/packfiles.h"
#include "profile/installedsettings.h"

namespace das {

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

/// Returns true if the edits of `file` write the administrator's password into user-mgt.xml.
bool setsAdminPassword(const FileChange &file);

/// Returns true if the change `file` sets the administrator's password in user-mgt.xml and alters
/// nothing but passwords. This indicates that the node was deployed before.
bool replacesAdminPassword(const FileChange &file);

/// Returns instructions for changing the administrator's password in a cluster that has already
/// been started.
QString adminPasswordChangeAdvice();

} // namespace das
