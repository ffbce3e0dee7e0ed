#pragma once

/// \file
/// Chooses the files to which the plan is applied for each node. The ways to deploy differ only in
/// this choice. change/changecalculator.h does the rest.

#include "change/deploymentinput.h"
#include "node/nodefiles.h"

namespace das {

enum class BaselineKind : quint8 {
    Pack,     ///< The product pack. Nothing is known about the node, or it has the same files.
    Folder,   ///< The node's installation folder on this computer.
    Snapshot, ///< The copy of the node's configuration that an import has saved.
    Node,     ///< The files that the node has just sent.
};

/// A node of the plan, and the files from which its changes start.
struct Baseline {
    NodePlan node;
    QString path; ///< The path of the pack, the folder or the saved snapshot.
    BaselineKind kind = BaselineKind::Pack;
    std::shared_ptr<const Snapshot> sentFiles = {}; ///< The files of BaselineKind::Node.
    /// `sentFiles` with real passwords and keys. It is set only if a new node copies this node.
    std::shared_ptr<const Snapshot> sentFilesWithSecrets = {};
    /// True if the files were deployed for another cluster, whose passwords the node must not keep.
    bool belongsToOtherCluster = false;
    bool isForBundle = false;
    /// True if the hashes that the node has sent show that its files are not those of the pack.
    bool differsFromPack = false;
    /// The paths of the deployed files that differ from the node's own record, and of the jars and
    /// keystores that no other deployed node has in this form.
    QStringList unconfirmedPaths = {};
};

/// Returns a translated sentence that says with which files a plan was compared.
QString describeBaseline(BaselineKind kind);

/// Returns the baselines of bundles: a node's snapshot if it has one, and otherwise the pack.
QList<Baseline> bundleBaselines(const DeploymentInput &input);

/// Returns the newest files of each node that are known on this computer. These are those of its
/// installation folder, its snapshot or the product pack. A snapshot takes precedence over
/// NodePlan::home, unless that folder was deployed to after the snapshot was taken.
QList<Baseline> knownBaselines(const DeploymentInput &input);

/// Returns the baselines of a deployment into folders: a node's folder on this computer, or the
/// product zip if that folder is still missing or empty.
QList<Baseline> folderBaselines(const DeploymentInput &input);

/// Opens the files of `baseline`. A folder may have only some of a node's files. Fails if they
/// cannot be read, belong to another product, or are a folder of a node on another host.
Result<NodeFiles> openBaseline(const Baseline &baseline, const ProductProfile &profile);

/// Returns the error to show if `pack` does not contain the product of `profile`, or nullopt if it
/// does. Fails if the pack cannot be read.
Result<std::optional<Error>> findProductMismatch(const PackSource &pack,
                                                 const ProductProfile &profile);

/// Opens a product pack, snapshot or installation folder. Fails if it cannot be read or does not
/// contain the product of `profile`.
Result<std::unique_ptr<PackSource>> openPackOfProduct(const ProductProfile &profile,
                                                      const QString &path);

/// Returns true if a node had the settings of the product pack until its first deployment, or
/// still has them. Otherwise it was configured by hand, and its bundle copies its files.
bool wasSetUpFromPack(const NodeFiles &files, const ProductProfile &profile);

/// Returns true if `folder` does not exist or contains no complete product and no files of the
/// user.
bool isMissingOrEmpty(const QString &folder);

/// Returns true if `node.localFolder` names a missing or empty folder. A deployment must then
/// unpack the product pack into that folder.
bool needsUnpacking(const NodePlan &node);

} // namespace das
