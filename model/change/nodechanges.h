#pragma once

#include "document/planedit.h"

#include <QByteArray>
#include <QList>
#include <QString>

#include <optional>

namespace das {

/// Describes one edited value of a file, for display to the user.
struct Change {
    /// The ID of the edit rule in the product profile that caused the change.
    QString editId;
    /// The 1-based line of the value in FileChange::after. It is 0 if the change copies a whole
    /// file, such as a jar.
    int line = 0;
    QString before;      ///< The old value with passwords masked, or empty if there was none.
    QString after;       ///< The new value with passwords masked.
    QString reason;      ///< The translated explanation of why the change is needed.
    bool secret = false; ///< True if the edit writes a password.
    /// The effect of this change on a running server, as the product profile declares it.
    EditEffect effect = EditEffect::NeedsRestart;
};

/// The old and the new contents of one file in an installation folder.
struct FileChange {
    QString path; ///< The path relative to the installation folder.
    QByteArray before;
    /// The new contents. For an existing file, an empty array means that the file is to be deleted.
    QByteArray after;
    /// The Unix permission bits to set, such as 0600 for a file that contains a password.
    int mode = 0644;
    bool isNew = false; ///< True if the file does not exist yet, in which case `before` is empty.
    bool isBinary = false;
    QList<Change> changes;
};

/// All file changes that configure one node. The preview and the deployment use the same bytes.
struct NodeChanges {
    QString nodeId;
    QList<FileChange> files;
    /// True if the Java system properties that select the node's roles are written into the start
    /// script. If false, they must be passed on the command line.
    bool areRolesSetInStartScript = false;
    /// Translated remarks for the user, for example that an optional file is missing.
    QStringList notes;
    /// The files that need no change because they already match the plan. The list exists only if
    /// the changes were computed from a saved copy of the node's configuration.
    std::optional<QList<FileChange>> unchangedFiles = {};
    /// The reason why the changes may be previewed but not deployed, or empty if there is none.
    QString refusalReason = {};
    /// The certificate of the plan's keystore in the PEM format, or empty if the plan has none.
    QByteArray certificatePem = {};
    /// True if a bundle leaves a node that was deployed before its administrator's password.
    bool keepsAdminPassword = false;
    bool keepsKey = false; ///< True if a bundle leaves such a node its key.
};

} // namespace das
