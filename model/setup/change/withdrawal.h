#pragma once

/// \file
/// Takes back the settings that have left the plan. A setting has left the plan if the plan that
/// the node has stored, or its import, had it. It returns to the value that it had before DAS Setup
/// set it, and otherwise to that of the product pack. This needs neither a password nor the pack.

#include "base/profile/productprofile.h"
#include "setup/change/changeset.h"
#include "setup/change/fileeditor.h"
#include "setup/change/nodefiles.h"

namespace das {

/// Returns the changes that take back, in `files`, each edit that `plan` no longer has for `node`.
/// `files` belong to `node` or to the peer that it copies.
/// `importedSettings` is their node's NodePlan::importedSettings. No other value changes, and
/// neither does the key or the administrator's password.
///
/// Fails if a file cannot be read, or if an earlier value is no longer possible.
Result<QList<FileChange>> withdrawSettings(const ProductProfile &profile, const ClusterPlan &plan,
                                           const NodePlan &node, const NodeFiles &files,
                                           const QStringList &importedSettings);

/// Returns the edits that the plan stored in `files` has asked for. Its passwords are placeholders.
QList<FileEdits> deployedEdits(const ProductProfile &profile, const NodeFiles &files);

/// Returns true if the entry of `op` in `file` has neither the value that `deployed` gives it nor,
/// if `deployed` has no such edit, its original one. A password cannot be compared, and counts as
/// edited if the file has changed since the last bundle.
bool hasEditedEntry(const NodeFiles &files, const QList<FileEdits> &deployed, const FileEdits &file,
                    const EditOp &op);

/// Returns new contents for the originals in `files`, by path. They have the values that somebody
/// has entered by hand where `plan` now sets one, so that those return if the setting leaves the
/// plan.
QMap<QString, QByteArray> originalsWithOverwrittenEdits(const ProductProfile &profile,
                                                        const ClusterPlan &plan,
                                                        const NodePlan &node,
                                                        const NodeFiles &files);

} // namespace das
