#pragma once

#include "change/nodechanges.h"
#include "export/connections.h"
#include "export/filesums.h"
#include "export/nodescript.h"
#include "export/stagedfolder.h"
#include "plan/clusterplan.h"
#include "profile/ports.h"
#include "support/longwork.h"
#include "support/result.h"
#include "work/clusterwork.h"

#include <QByteArray>
#include <QList>
#include <QString>

#include <optional>

namespace das {

/// A file of a bundle or of the cluster folder.
struct BundleFile {
    QString path;
    QByteArray bytes;
    int mode = 0644; ///< Unix permission bits
};

/// Makes what the NODE.zip of one node after the other brings: the changed files
/// and das-setup/. What is the same for several nodes is made once.
class NodeBundles {
public:
    NodeBundles(const ProductProfile &profile, const ClusterPlan &plan);

    /// With a top folder, for the whole pack that has it (empty: its files stand at the top):
    /// nothing is left for scripts to put in place.
    QList<BundleFile> of(const NodePlan &node, const NodeChanges &changes,
                         const std::optional<QString> &topFolder = {});

private:
    const ProductProfile &m_profile;
    const ClusterPlan &m_plan;
    QByteArray m_hosts;
    NodeScripts m_scripts;
    FileSums m_sums;
};

/// Returns the files of a bundle that node.sh installs, at their paths in the bundle.
QList<BundleFile> installedFilesOf(const NodeChanges &changes);

/// The bundle of a single node.
QList<BundleFile> nodeBundle(const ProductProfile &profile, const ClusterPlan &plan,
                             const NodePlan &node, const NodeChanges &changes,
                             const std::optional<QString> &topFolder = {});

/// Everything in DIR/cluster.
QList<BundleFile> clusterFolder(const ProductProfile &profile, const ClusterPlan &plan,
                                const QList<NodeChanges> &changes);

/// What an export wrote.
struct WrittenExport {
    QStringList paths;
    QStringList notes; ///< what the administrator has to know, "NODE: text"
};

/// The notes of all nodes, as WrittenExport has them.
QStringList notesOfNodes(const QList<NodeChanges> &changes);

/// What a NODE.zip holds besides das-setup/.
enum class BundleKind : quint8 { ChangedFiles, WholePack };

/// Writes one NODE.zip (0600) per node and cluster/ into `folder`, which is made if absent. Whole
/// packs need the zip of the source. Everything is
/// written into a hidden folder beside its place first, so that a failure or a stop leaves nothing.
Result<WrittenExport> writeBundles(const ClusterWork &work, const QString &folder,
                                   const Progress &progress = {},
                                   BundleKind kind = BundleKind::ChangedFiles,
                                   OtherPlanFiles otherPlan = OtherPlanFiles::Refuse);

} // namespace das
