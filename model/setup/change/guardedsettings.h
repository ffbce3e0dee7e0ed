#pragma once

/// \file
/// Reads the values whose change does a harm that other files cannot repair. The sender of a zip
/// does not know what its node has, so the record lists them, and node.sh compares two records.

#include "base/profile/productprofile.h"
#include "setup/change/changeset.h"

namespace das {

inline const QString kNoGuardedValue = u"-"_s;
inline const QString kGuardedDatabasePrefix = u"database."_s;
inline const QString kGuardedPasswordPrefix = u"passwords."_s;

/// Returns these values of `files`, by name. A value has no space, and is "-" if the files lack it
/// or have the product's default.
///
/// - "key" and "administrator" are fingerprints of the public key and of the administrator's
///   password, and "passwords.KEY" is one of the password for the database KEY, or for
///   "subversion".
/// - "database.KEY" is the place of the plan's database KEY, such as "db1:3306/REGISTRY_DB".
/// - "repository" is the Subversion URL, "time-zone" the server's zone, and "domain" the cluster's.
QMap<QString, QString> readGuardedValues(const ProductProfile &profile, const ClusterPlan &plan,
                                         const PackSource &files);

/// Returns the value of ChangeSet::guardedSettings for the `changes` of `node`. They start from
/// `files`, for which readGuardedValues() has returned `before`, and which have `record`.
QList<GuardedSetting> findGuardedSettings(const ProductProfile &profile, const ClusterPlan &plan,
                                          const NodePlan &node, const PackSource &files,
                                          const QMap<QString, QString> &before,
                                          const NodeRecord &record, const ChangeSet &changes);

} // namespace das
