#pragma once

/// \file
/// Inspects product packs and installation folders for anything that affects a cluster, such as
/// edited files, a running server or default passwords. The validation rules report the results.

#include "base/pack/jars.h"
#include "base/pack/keystoreinspection.h"
#include "base/pack/packsource.h"
#include "base/plan/otherclusters.h"
#include "base/profile/poolsettings.h"
#include "base/profile/productprofile.h"

#include <QByteArray>
#include <QHash>
#include <QList>
#include <QString>
#include <QStringList>

#include <optional>

namespace das {

class PackFiles;

/// A *-datasources.xml file that is not valid XML or defines a datasource a second time. One such
/// file prevents the server from loading any datasource (facts: files, datasource files).
struct InvalidDatasourceFile {
    /// The file name, without its folder.
    QString file;
    /// The datasources that the file defines a second time. Empty if the file is unreadable.
    QStringList duplicateDatasourceNames;

    bool operator==(const InvalidDatasourceFile &) const = default;
};

/// The file in which a node stores its ID for the search index (facts: event store, node id).
struct NodeIdFile {
    QString path;
    QByteArray id;

    bool operator==(const NodeIdFile &) const = default;
};

/// The result of inspecting a product pack or installation folder. It is computed once, so that
/// the validation rules can run after every plan change without reading files.
struct PackInspectionResult {
    QString path;
    /// Explains why `path` is not a pack of a supported product. Empty if it is one.
    QString problem;
    bool isUnreadable = false; ///< True if `problem` is an error in opening or reading `path`.
    /// The ID of the matching product profile.
    QString productId;
    /// The paths of the configuration files that a deployment must edit but that do not exist.
    QStringList missingFiles;
    /// The errors of the configuration files that exist, but cannot be read or parsed.
    QList<Error> unreadableFiles;
    QStringList scriptsWithWindowsLineEnds; ///< See findScriptsWithWindowsLineEnds().
    /// The paths of the files in which a setting differs from its original value.
    QStringList editedFiles;
    bool wasDeployed = false; ///< True if a bundle was installed or unzipped in this folder.
    std::optional<NodeIdFile> nodeId;
    /// The process ID in wso2carbon.pid, if the file exists. It is 0 if the content is invalid.
    std::optional<qint64> processId;
    /// True if a server has run in this folder, and has left its log, process ID or node ID.
    bool hasRun = false;
    /// True if the server of this installation folder is running on this computer.
    bool isRunning = false;
    /// The path of hazelcast.xml, the optional configuration file of the clustering library
    /// Hazelcast. Empty if the file does not exist or this product version ignores it.
    QString hazelcastConfigPath;
    /// The datasource files that are invalid or repeat a datasource.
    QList<InvalidDatasourceFile> invalidDatasourceFiles;
    /// The settings that the record stores on database servers lack to survive a restart of the
    /// database.
    PoolSettings missingStorePoolSettings;
    /// The database types for which the server's rdbms-config.xml defines no SQL statement to
    /// insert or merge records. The server cannot store events in such a database.
    QStringList databaseTypesLackingInsertQuery;
    /// The e-mail sender and SMTP host, as in "das@a.example, smtp.a.example". Empty if the sender
    /// is not configured.
    QString mailSenderAndHost;
    /// True if analytics-config.xml enables the static quorum, which is a required minimum number
    /// of cluster members (facts: clustering, split brain).
    bool isQuorumEnabled = false;
    /// True if analytics-config.xml does not enable purging, the scheduled deletion of old events
    /// (facts: event store, purging).
    bool isPurgingOff = false;
    /// True if registry.xml mounts /_system/config from a shared registry.
    bool mountsConfigRegistry = false;
    /// The target path of that mount if the mount is virtual, and otherwise an empty string.
    QString virtualConfigMountTarget;
    /// True if registry.xml uses a single <remoteInstance> element for both shared parts of WSO2's
    /// registry, /_system/config and /_system/governance.
    bool usesOneRemoteInstanceForBothRegistries = false;
    /// The names of the user stores (sources of user accounts, such as LDAP) that differ from the
    /// product's default. See customUserStores().
    QStringList customUserStores;
    /// True if the administrator still has the default password.
    bool hasDefaultAdminPassword = false;
    /// True if the keystore still has the default password.
    bool hasDefaultKeystorePassword = false;
    bool hasSecureVault = false;
    InstalledKeystore keystore;
    /// The relative paths of the JDBC drivers, and of the OSGi bundles that were made from them.
    QStringList driverPaths;
    /// The file names of the jars in the server's folder for JDBC drivers, plus WSO2's SVNKit OSGi
    /// bundle if it is installed. The list is used to detect missing SVN client libraries.
    QStringList installedJarNames;

    bool operator==(const PackInspectionResult &) const = default;
    bool isUsable() const { return problem.isEmpty(); }
};

/// The node from which a new node copies its settings, its key and its jars.
struct CopiedPeer {
    QString id;
    PackInspectionResult files;

    bool operator==(const CopiedPeer &) const = default;
};

/// The results of inspecting the files that a plan refers to: the product pack (the zip from WSO2),
/// the nodes' installation folders, the jars and the keystore.
struct PackInspectionResults {
    std::optional<PackInspectionResult> source;
    /// The inspection results for the nodes, keyed by the inspected path. Each path is a folder: an
    /// installation, or a copy of a node's configuration.
    QHash<QString, PackInspectionResult> homes;
    JarInventory jars{}; ///< The jars on this computer.
    /// The keystore that the plan names, if it was inspected.
    std::optional<KeystoreInspectionResult> keystore = {};
    /// The realFolderPath() of the keystore and of each NodePlan::currentConfigurationPath(), even
    /// if it is missing.
    QHash<QString, QString> realPathByFolder = {};
    /// The peers that a deployment chooses, by the ID of the new node. findCopiedPeers() in
    /// change/knownfiles.h finds them.
    QHash<QString, CopiedPeer> peers = {};
    QList<OtherCluster> otherPlans = {}; ///< The result of readOtherPlans().

    bool operator==(const PackInspectionResults &) const = default;
};

/// Returns the process ID of the server that runs from the installation folder `pack`. Returns 0 if
/// the server is not running.
qint64 serverProcessId(const PackSource &pack, const ProductProfile &profile);

/// Inspects a pack of a known product. It blocks on file access, so avoid it in the GUI thread.
PackInspectionResult inspectPackFiles(const PackSource &pack, const ProductProfile &profile);
/// An overload for a caller that has already read some of the pack's files with `files`.
PackInspectionResult inspectPackFiles(const PackSource &pack, const ProductProfile &profile,
                                      PackFiles &files);

/// Returns the names of the user stores (sources of user accounts, such as LDAP) that an
/// administrator has configured. WSO2's default store, a database, is not included.
///
/// If the primary store is not the default, the list starts with its Java class name. The file
/// names of the secondary stores follow.
QStringList customUserStores(const PackSource &pack, const ProductProfile &profile);

/// Opens the product pack (a zip or a folder) at `path`, detects its product, and inspects it. If
/// the pack could be one of several products, the product with the ID `product` is assumed. Returns
/// std::nullopt if `path` does not exist. Other failures are reported in
/// PackInspectionResult::problem.
std::optional<PackInspectionResult> inspectPackAtPath(const QString &path, const QString &product);

/// Inspects each path in `homes` that is a folder on this computer, such as an installation or a
/// copy of a node's configuration. Returns the results keyed by path.
QHash<QString, PackInspectionResult> inspectInstallationFolders(const QStringList &homes,
                                                                const QString &product);

/// Inspects the product pack at `packPath`, and the folders and copies of the plan's nodes.
PackInspectionResults inspectFilesOfPlan(const ClusterPlan &plan, const QString &packPath);

/// Returns the relative paths of the shell scripts that start a server: the launcher, and the
/// script that it reads (facts: launcher, line ends).
QStringList startScriptPaths(const ProductProfile &profile);

/// Returns those of startScriptPaths() that cannot run, because a command in them ends with a
/// carriage return.
QStringList findScriptsWithWindowsLineEnds(const PackSource &pack, const ProductProfile &profile);

} // namespace das
