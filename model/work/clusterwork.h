#pragma once

#include "change/computechanges.h"
#include "pack/packsource.h"
#include "plan/clusterplan.h"
#include "plan/secrets.h"
#include "profile/productprofile.h"
#include "support/longwork.h"
#include "support/result.h"
#include "work/jobrun.h"

#include <functional>
#include <memory>
#include <optional>

namespace das {

/// What the configuration of a cluster is computed from; by value, so that a worker thread has it.
struct ClusterWork {
    ClusterPlan plan; ///< the paths of its jars and snapshots are absolute
    Secrets secrets;
    QString source; ///< the stock pack, absolute
    const ProductProfile *profile = nullptr;
    QString planFile = {};  ///< empty if the plan was not saved
    bool isPreview = false; ///< nothing is written: no NodeChanges::refusalReason counts
    QString draftId = {};   ///< Identifies a plan that has no file, for as long as it is open.
};

/// Why a pack that can be read is not one of the product; nothing if it is.
Result<std::optional<Error>> refusalOf(const PackSource &pack, const ProductProfile &profile);

/// Opens a pack or a home, and proves that it is of the product.
Result<std::unique_ptr<PackSource>> openPackOf(const ProductProfile &profile, const QString &path);

/// A node, and the pack or home that its files are read from.
struct NodeStart {
    NodePlan node;
    QString path;
};

/// Returns true if `folder` does not exist or contains nothing.
bool isMissingOrEmpty(const QString &folder);

/// Returns true if the node has a local folder that is missing or empty.
bool needsUnpacking(const NodePlan &node);

/// Every node of the plan: from its snapshot, else from the stock pack.
QList<NodeStart> startsOfBundles(const ClusterWork &work);
/// The same, but from its home where that is a folder of this computer, and not as in its snapshot.
/// A node that has yet to move to its `home` gets the folder that it is in as its `localFolder`.
QList<NodeStart> startsAsTheyAre(const ClusterWork &work);

/// Whether somebody else configured the files of all these nodes: then the passwords that nobody
/// gives stay as they are.
bool haveOwnPasswords(const QList<NodeStart> &starts, const ProductProfile &profile);

/// Computes what one node after the other becomes, on one thread. It refers to the work.
class WorkChanges {
public:
    explicit WorkChanges(const ClusterWork &work);

    /// Fails as openPackOf() and NodeChangeCalculator::changesFor() do.
    Result<NodeChanges> of(const NodeStart &start);

private:
    Result<NodeChanges> ofHome(const NodePlan &node);
    Result<NodeChanges> ofPack(const NodeStart &start);
    QString userStoreRefusal(const NodeStart &start);

    const ClusterWork &m_work;
    NodeChangeCalculator m_changes;
    std::unique_ptr<PackSource> m_pack; ///< that m_changes is turned to; null after a home
    QString m_path;                     ///< of that pack
    /// The first node that has custom user stores, or an empty node. It is looked for only once.
    std::optional<NodePlan> m_nodeWithUserStores;
};

/// What is to be done with the changes of the node of that number. It runs beside others; what it
/// returns is called in the order of the nodes.
using NodeTask = std::function<Result<JobEnd>(int index, const NodeChanges &changes,
                                              const CancelCheck &isCancelled)>;

/// Computes what each node becomes and hands it to a task of `newTask`, which makes one for each
/// thread. No node is kept, so memory does not grow with their number. `begin` as for runJobs().
Result<> forEachNode(const ClusterWork &work, const QList<NodeStart> &nodes,
                     const std::function<NodeTask()> &newTask, const Progress &begin = {});

} // namespace das
