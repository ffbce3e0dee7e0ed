#pragma once

/// \file
/// Reads the settings of a plan back from the files of a node. The sender of a zip does not know
/// what its node has, so the record lists these values, and node.sh names each one that differs.

#include "base/profile/productprofile.h"
#include "setup/change/changeset.h"

namespace das {

/// Returns the settings that `files` have, with their values in RecordedSetting::after. A setting
/// that the files lack has the value kNoSettingValue.
///
/// A password has a fast hash as its value, which must stay in memory. Call withSlowHashes() before
/// you write it, or compare it with a record.
QList<RecordedSetting> readNodeSettings(const ProductProfile &profile, const PackSource &files);

/// Returns the value of ChangeSet::settings for the `changes` of `node`. They start from `files`,
/// for which readNodeSettings() has returned `before`, and which have `record`.
QList<RecordedSetting> findNodeSettings(const ProductProfile &profile, const ClusterPlan &plan,
                                        const NodePlan &node, const PackSource &files,
                                        const QList<RecordedSetting> &before,
                                        const NodeRecord &record, const ChangeSet &changes);

/// Returns `settings` as a record has them. Each password has a slow hash with the cluster's
/// `domain` as its salt, so that it is hard to guess, and colleagues get the same value. A hash is
/// computed only once in the life of the process. This function is thread-safe.
QList<RecordedSetting> withSlowHashes(QList<RecordedSetting> settings, const QString &domain);

/// Returns the name of the password that the setting `name` has, or an empty string if it has none.
/// All passwords of databases have the name kDatabasePasswordName here.
QString passwordNameOfSetting(const QString &name);

/// Returns the key in the plan of the database whose place the setting `name` has, such as "users".
QString databaseKeyOfSetting(const QString &name);

} // namespace das
