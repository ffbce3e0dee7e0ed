#pragma once

#include "base/plan/clusterplan.h"

namespace das {

/// Returns the key under which the keyring stores a password, such as
/// "mysql://das@db.example.com:3306". `name` is one of the password names in plan/secrets.h.
///
/// The key contains the server and the user, so that different clusters do not share passwords by
/// accident. Returns an empty string if the plan lacks the server or the user.
QString keyringKey(const ClusterPlan &plan, const QString &name);

/// Returns the keyring key for a password that DAS Setup has generated, such as "admin.password
/// /home/ann/orders.dasplan". The key contains the plan file's path instead of a host, because the
/// password stays the same when hosts change. Returns an empty string if the plan file does not
/// exist.
QString generatedPasswordKey(const QString &planFile, const QString &name);

/// Returns the names of all passwords that the plan may need from the keyring.
QStringList passwordNamesToLookUp(const ClusterPlan &plan);

} // namespace das
