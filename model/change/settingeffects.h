#pragma once

/// \file
/// Finds out what a change means by reading the values before and after it. The review of a
/// deployment and that of an undo both use it.

#include "change/changeset.h"
#include "pack/packfiles.h"

namespace das {

/// The server and the user with which a node signs in.
struct Account {
    QString url;
    QString user;

    /// Returns true unless the account is known to have another URL or user. A snapshot can mask
    /// parts of both.
    bool mayBe(const QString &otherUrl, const QString &otherUser) const;
};

/// Returns the account of the deployment synchronizer, or std::nullopt if it is turned off.
std::optional<Account> readSubversionAccount(PackFiles &files);

/// Returns true if `text` becomes `other` when its placeholders are filled in with suitable text.
bool matchesMaskedText(const QString &text, const QString &other);

/// Returns true if `file` changes only in parts of values that a snapshot has masked, such as an
/// unusual URL parameter. It is unknown then whether it changes at all.
bool changesOnlyMaskedText(const FileChange &file);

/// Returns `files` as they are after `changes`. The result refers to `files`.
OverlayPack withChanges(const PackSource &files, const QList<FileChange> &changes);

/// Compares two versions of a node's files. A file may be missing from both.
SettingEffects compareSettings(const ProductProfile &profile, const PackSource &before,
                               const PackSource &after);

} // namespace das
