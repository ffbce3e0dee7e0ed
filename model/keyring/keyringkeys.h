#pragma once

#include "plan/clusterplan.h"

namespace das {

/// Returns the keyring key for the plan's password `name` (see plan/secrets.h).
///
/// The key contains the server and the user, so that a cluster never gets the password of another
/// cluster: "KIND://das@db.example.com:3306" or "svn das http://svn.example.com/das". Returns an
/// empty string if the plan lacks the server or the user.
QString keyringKey(const ClusterPlan &plan, const QString &name);

/// Returns the names of all passwords that the plan may need from the keyring.
QStringList keyringPasswordNames(const ClusterPlan &plan);

} // namespace das
