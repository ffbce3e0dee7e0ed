#pragma once

#include "base/document/planedit.h"
#include "base/pack/packsource.h"
#include "setup/change/password.h"
#include "setup/records/noderecord.h"

#include <QByteArray>
#include <QList>
#include <QMap>
#include <QString>

#include <algorithm>
#include <optional>

namespace das {

/// The permissions of a file that contains a secret. Only its owner, who runs the server, reads it.
inline constexpr int kOwnerOnlyMode = 0600;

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
    RestartNeed restartNeed = RestartNeed::ThisServer; ///< As the product profile declares it.
    /// The edit without its value. Its location is empty if the change is not about one entry.
    EditOp edit = {};
    bool isWithdrawal = false; ///< True if the change takes `edit` back.
};

/// A file as it is on the node from which a new node copies it.
struct FileOfPeer {
    QString peerId;
    QByteArray bytes;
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
    /// Set if a new node copies this text file. A diff then shows only how `after` differs from it.
    std::optional<FileOfPeer> copiedFile = {};
    /// The contents of the file at `path` in the product pack, or empty if they are unknown. A diff
    /// shows an unchanged line only if it occurs here, because other lines can contain secrets.
    QByteArray bytesInPack = {};

    bool isDeleted() const { return !isNew && after.isEmpty(); }
};

/// Describes the consequences of a node's changes for its server, such as a new password.
/// compareSettings() derives them from the values before and after the changes.
struct SettingEffects {
    /// The names of the passwords that the node has used, and that get another value. All database
    /// passwords have the name kDatabasePasswordName here.
    QStringList changedPasswordNames = {};
    /// The files in which a datasource gets another password, but keeps its user and its URL.
    QStringList pathsWithOnlyNewPassword = {};
    bool usesNewDatabase = false; ///< True if a datasource leads to a database with another name.
    bool enablesClustering = false;
    /// The age in days from which events will be deleted, if purging is turned on or that time gets
    /// shorter. Otherwise 0.
    int newRetentionDays = 0;
};

/// A JDBC driver or an SVN client library, of which a node must have only one version.
struct NodeLibrary {
    QString id;      ///< An ID without spaces that is the same for all versions.
    QString label;   ///< The English name for the record.
    QString pattern; ///< A regular expression for the file names of all versions, in lower case.
    QString path;    ///< The relative path of the version that the node has after its changes.
    /// True if the user has chosen this version, so that it replaces the others.
    bool isChosen = false;
};

/// Describes the JDBC drivers and the SVN client libraries of a node after its changes.
struct DriverEffects {
    QList<NodeLibrary> libraries = {};
    /// The relative path of the node's driver for each DatabaseType::name for which it has one.
    QMap<QString, QString> pathByType = {};
    bool mayDowngrade = false; ///< True if a replaced driver may be newer than its replacement.
    /// True if a replaced driver is in a folder from which the product's other servers load it too.
    bool replacesSharedJar = false;
};

/// A line of the record that a node gets, with the contents that are known on this computer. The
/// node keeps its own version of the others.
struct BundledFile {
    RecordedFile record;
    std::optional<PackFile> contents = {};
    std::optional<PackFile> original = {};
};

/// All file changes that configure one node. The preview and the deployment use the same bytes.
struct ChangeSet {
    QString nodeId;
    QList<FileChange> files;
    /// True if the Java system properties that select the node's roles are written into the start
    /// script. If false, they must be passed on the command line.
    bool areRolesSetInStartScript = false;
    /// Translated remarks for the user, for example that an optional file is missing.
    QStringList notes;
    /// The reason why the changes may be previewed but not deployed, or empty if there is none.
    QString refusalReason = {};
    /// True if the node needs the plan's key pair, which is still to be created. These changes lack
    /// it, and so are only a preview.
    bool awaitsKeyPair = false;
    /// The certificate that clients must trust, in the PEM format. Empty without a keystore.
    QByteArray certificatePem = {};
    /// The Secure Vault aliases of the datasources that keep their passwords while a new datasource
    /// gets its own.
    QStringList keptDatasourceAliases = {};

    /// True if the node gets its whole configuration, because it has none of this cluster so far.
    bool isNew = false;
    /// The ID of the node whose settings, passwords, key and jars a new node gets, if any.
    QString peerId = {};
    /// The paths of the files that are copied from that node, although no deployment has written
    /// them in this form.
    QStringList unrecordedPaths = {};
    /// True if a bundle starts from a copy of the node's own files, or of those of its peer.
    bool startsFromCopy = false;
    QString keyNote = {}; ///< The result of reasonToKeepKey().
    /// The paths of the deployed files that somebody has edited on the node.
    QStringList editedPaths = {};
    /// The paths of the files in which a value is overwritten that somebody has edited.
    QStringList overwrittenPaths = {};
    SettingEffects effects = {};
    Passwords passwords = {};
    DriverEffects drivers = {};
    /// Every file of the node's next record, including those that only earlier bundles have
    /// changed.
    QList<BundledFile> bundledFiles = {};
    /// The settings of the node's next record. See change/nodesettings.h.
    QList<RecordedSetting> settings = {};
    /// If the changes start from the node's own files: the ID of the bundle that was installed in
    /// them, or "-" for none. Otherwise an empty string.
    QString followedDeployment = {};

    /// Returns true if a bundle of these changes is installed into an unpacked product pack.
    bool fitsProductPack() const { return isNew || !startsFromCopy; }
    QStringList deletedPaths() const
    {
        QStringList paths;
        for (const FileChange &file : files) {
            if (file.isDeleted())
                paths.append(file.path);
        }
        return paths;
    }
    /// Returns the paths of the existing files that are changed or deleted.
    QStringList replacedPaths() const
    {
        QStringList paths;
        for (const FileChange &file : files) {
            if (!file.isNew)
                paths.append(file.path);
        }
        return paths;
    }
    const FileChange *findFile(const QString &path) const
    {
        const auto file = std::ranges::find(files, path, &FileChange::path);
        return file == files.end() ? nullptr : &*file;
    }
};

} // namespace das
