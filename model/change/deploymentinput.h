#pragma once

/// \file
/// Connects a plan to the files of its nodes: chooses the product pack, snapshot or installation
/// folder from which each node is read, and computes the node's changes from it. The command line
/// and the wizard use it for previews, bundles and deployments.

#include "change/computechanges.h"
#include "pack/packsource.h"
#include "plan/clusterplan.h"
#include "plan/secrets.h"
#include "profile/productprofile.h"
#include "support/progresscallbacks.h"
#include "support/result.h"

#include <functional>
#include <memory>
#include <optional>

namespace das {

/// Everything from which the configuration of a cluster's nodes is computed. The struct holds
/// copies, so it can be passed to a worker thread.
struct DeploymentInput {
    ClusterPlan plan; ///< The plan, with absolute paths of jars and snapshots.
    Secrets secrets;
    QString source; ///< The absolute path of the product pack.
    const ProductProfile *profile = nullptr;
    QString planFile = {}; ///< The path of the plan file. Empty if the plan is not saved.
    /// True if the changes are only displayed and not deployed. They are then returned even for a
    /// node that a deployment would refuse.
    bool isPreview = false;
    /// A temporary ID that identifies the plan while it is unsaved and so has no file path.
    QString unsavedPlanId = {};
    /// The names of those `secrets` that the user wants to give to nodes that have another password
    /// already. The other ones are only remembered, and may be out of date.
    QStringList newPasswordNames = {};
    /// True if the user wants bundles to replace the key of a node that has its own. A deployment
    /// asks the nodes instead, and reports Risk::KeyChange.
    bool replacesKey = false;
};

/// Returns the error to show if `pack` does not contain the product of `profile`, or nullopt if it
/// does. Fails if the pack cannot be read.
Result<std::optional<Error>> findProductMismatch(const PackSource &pack,
                                                 const ProductProfile &profile);

/// Opens a product pack, snapshot or installation folder. Fails if it cannot be read or does not
/// contain the product of `profile`.
Result<std::unique_ptr<PackSource>> openPackOfProduct(const ProductProfile &profile,
                                                      const QString &path);

/// A node and the path of the product pack, snapshot or installation folder from which its current
/// files are read.
struct NodeSource {
    NodePlan node;
    QString path;
};

/// Returns true if `folder` does not exist or contains no complete product and no files of the
/// user.
bool isMissingOrEmpty(const QString &folder);

/// Returns true if `node.localFolder` names a missing or empty folder. A deployment must then
/// unpack the product pack into that folder.
bool needsUnpacking(const NodePlan &node);

/// Returns the source from which each node's bundle is computed: the node's snapshot if it has one,
/// and otherwise the product pack.
QList<NodeSource> nodeSourcesForBundles(const DeploymentInput &input);
/// Returns where to read each node's current files. This is the node's installation folder if it is
/// on this computer. Otherwise it is the node's snapshot (a saved copy of its configuration) or the
/// product pack. A snapshot takes precedence over NodePlan::home, unless that folder was deployed
/// to after the snapshot was taken.
///
/// During a product update, a node may still be in its old installation folder. In the result,
/// NodePlan::localFolder is then set to the old folder.
QList<NodeSource> currentNodeSources(const DeploymentInput &input);

/// Returns true if all nodes already contain their passwords, so that the user need not enter them.
///
/// A node is assumed to have its passwords if somebody configured it without DAS Setup. Two
/// conditions must hold for that. The node's settings differ from the product's defaults. The
/// settings come from a snapshot, or from a folder that DAS Setup has never deployed to.
bool allNodesHavePasswords(const QList<NodeSource> &nodeSources, const ProductProfile &profile);

/// Computes the file changes for one node after another, and reuses an opened pack between them.
/// Use each instance from one thread. The constructor's argument must outlive the instance.
class DeploymentChangeCalculator {
public:
    explicit DeploymentChangeCalculator(const DeploymentInput &input);

    /// Returns the file changes for one node. Fails if its files cannot be opened or belong to
    /// another product, or if NodeChangeCalculator::changesFor() fails. Except in a preview, it
    /// also fails if the changes have a refusal reason.
    Result<NodeChanges> changesFor(const NodeSource &nodeSource);

private:
    Result<NodeChanges> changesForInstallationFolder(const NodePlan &node);
    Result<NodeChanges> changesForPack(const NodeSource &nodeSource);
    QString userStoreMismatchReason(const NodeSource &nodeSource);

    const DeploymentInput &m_input;
    NodeChangeCalculator m_nodeChangeCalculator;
    /// Caches the most recently opened product pack or snapshot, so that the next node can reuse
    /// it.
    std::unique_ptr<PackSource> m_pack;
    QString m_packPath; ///< The path of the most recently opened product pack or snapshot.
    /// Caches the first node that has a custom user store, such as LDAP. It holds a
    /// default-constructed NodePlan if the search found no such node.
    std::optional<NodePlan> m_firstNodeWithCustomUserStore;
};

/// Processes the file changes of the node at `index`. An error makes forEachNode() fail. A task
/// that takes long should poll `isCancelled`.
using NodeTask =
    std::function<Result<>(int index, const NodeChanges &changes, const CancelCheck &isCancelled)>;

/// Computes the changes of one node after another, and passes them to `task`. The changes are not
/// kept, so memory use does not grow with the number of nodes. Fails with the first error, or if
/// `progress` cancels the run.
///
/// `progress` receives the index of each node before it is processed, and again whenever `task`
/// polls for cancellation. It is not called again after it has returned false.
Result<> forEachNode(const DeploymentInput &input, const QList<NodeSource> &nodes,
                     const NodeTask &task, const ProgressCallback &progress = {});

/// Returns true if the bundles of `input` leave deployed nodes their key and their certificate,
/// although the plan has a keystore.
bool doBundlesKeepKey(const DeploymentInput &input);

} // namespace das
