#pragma once

/// \file
/// Creates the node bundles, one zip for each node, and the folder cluster/ with the runbook. It is
/// the last phase of createBundles(), in run/bundlerun.h.

#include "base/pack/packinspection.h"
#include "base/plan/clusterplan.h"
#include "base/profile/ports.h"
#include "base/support/progresscallbacks.h"
#include "base/support/result.h"
#include "setup/change/changeset.h"
#include "setup/change/deploymentinput.h"
#include "setup/output/recordtext.h"
#include "setup/output/runbook.h"
#include "setup/output/stagedfolder.h"

#include <QByteArray>
#include <QList>
#include <QString>

#include <optional>

namespace das {

/// A file of a bundle or of the cluster folder.
struct BundleFile {
    QString path;
    QByteArray bytes;
    int mode = 0644; ///< The Unix permission bits.
};

/// Generates the contents of the bundles of one plan: the instructions, the edited files and the
/// folder das-setup/. Data that several nodes share is computed once. The object refers to the
/// profile and the plan, which must outlive it.
class NodeBundles {
public:
    /// UPDATE.txt has the last of `changes` and its steps, if that is known.
    NodeBundles(const ProductProfile &profile, const ClusterPlan &plan,
                const QList<ClusterChange> &changes = {}, const Readiness &readiness = {});

    /// Returns the files of the bundle for `node`. `changes` must come from a ChangeCalculator.
    /// `furtherFiles` are added, and are installed like the other documents.
    QList<BundleFile> filesForNode(const NodePlan &node, const ChangeSet &changes,
                                   const BundleStamp &stamp, Delivery delivery = Delivery::Bundle,
                                   const QList<BundleFile> &furtherFiles = {}) const;

private:
    NodeNeeds m_needs;
    QByteArray m_storedPlan; ///< The JSON of planToStore().
    std::optional<ClusterChange> m_change;
    Pause m_pause;
};

/// Returns node.sh and its parts, which are the same in every bundle.
const QList<BundleFile> &nodeScriptFiles();

/// The path of the file with the checksums of all other files of a bundle.
inline const QString kChecksumsPath = u"das-setup/SHA256SUMS"_s;

/// Returns the files of an export's folder cluster/, such as the runbook and the SQL scripts.
QList<BundleFile> clusterWideFiles(const ProductProfile &profile, const ClusterPlan &plan,
                                   const QList<ChangeSet> &changes,
                                   const RunbookDetails &details = {});

/// Returns clients.md, which explains how to connect event publishers and a load balancer to the
/// cluster. It is empty if the plan needs neither.
QByteArray clientsDocument(const ProductProfile &profile, const ClusterPlan &plan);

/// Returns `packs` without the installation folders from which no bundle of `plan` starts. Their
/// jars do not reach a node that is installed from the product pack. Neither do those of a pack
/// that is a written folder, because the bundles start from its originals.
PackInspectionResults packsBehindBundles(const ClusterPlan &plan, PackInspectionResults packs);

/// Writes a NODE.zip with mode 0600 for each node, and the folder cluster/, into `folder`. Creates
/// `folder` if necessary. The files are staged in a hidden folder first, so a failed or cancelled
/// export leaves nothing behind. The runbook shows `details`, whose present change gets the ID
/// of the set. Returns the paths of the written files.
///
/// Fails if a node's changes cannot be computed, if a node's name is not a unique and valid file
/// name, if `folder` cannot be written or belongs to another plan, or if `progress` cancels the
/// export.
Result<QStringList> writeBundles(const DeploymentInput &input, const QString &folder,
                                 const ProgressCallback &progress = {},
                                 const RunbookDetails &details = {});

/// Returns the change of each set of bundles that was created in `folder`, oldest first. The list
/// is empty if the folder belongs to another plan than that of `input`.
QList<ClusterChange> readBundleSets(const DeploymentInput &input, const QString &folder);

} // namespace das
