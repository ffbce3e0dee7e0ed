#pragma once

/// \file
/// Finds out what a change means by reading the values before and after it. The review of a
/// deployment and that of an undo both use it.

#include "base/pack/packfiles.h"
#include "setup/change/changeset.h"

namespace das {

/// The server and the user with which a node signs in.
struct Account {
    QString url;
    QString user;

    bool operator==(const Account &) const = default;
};

/// Returns the account of the deployment synchronizer, or std::nullopt if it is turned off.
std::optional<Account> readSubversionAccount(PackFiles &files);

/// Returns `files` as they are after `changes`. The result refers to `files`.
OverlayPack withChanges(const PackSource &files, const QList<FileChange> &changes);

/// Compares two versions of a node's files. A file may be missing from both.
SettingEffects compareSettings(const ProductProfile &profile, const PackSource &before,
                               const PackSource &after);

} // namespace das
