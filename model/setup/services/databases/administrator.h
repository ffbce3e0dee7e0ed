#pragma once

/// \file
/// Recognizes a user database that already has an administrator, as one that is shared with API
/// Manager does. A server then ignores the password in user-mgt.xml (facts: registry,
/// administrator).

#include "setup/services/probe.h"

namespace das {

/// Returns the query for the password hash and the salt of the user admin. `quotedSchema` is the
/// database or schema that has the table UM_USER.
QString administratorQuery(const QString &quotedSchema);

/// Returns `result` with a remark about the administrator. `row` is the row that
/// administratorQuery() has found, or is empty. The remark is a warning if the plan sets a password
/// that was not seen to match the hash in the user database.
CheckResult withAdministrator(CheckResult result, const ProbeInput &input, const QStringList &row);

} // namespace das
