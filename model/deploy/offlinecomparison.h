#pragma once

/// \file
/// Compares a plan with files on this computer, without contacting any host. The `diff` command and
/// the Review page use it if they do not ask the nodes. deploy/review.h has the observed changes.

#include "change/deploymentinput.h"
#include "deploy/startcommand.h"
#include "node/previoushome.h"
#include "plan/storedplan.h"

namespace das {

/// The files with which a node's planned configuration is compared.
enum class DiffBaseline : quint8 {
    OriginalFiles, ///< The product pack. Nothing is known about the node.
    Folder,        ///< The node's installation folder on this computer.
    Snapshot,      ///< The copy of the node's configuration that an import has saved.
};

/// Returns a translated sentence that says with which files the plan is compared.
QString describeDiffBaseline(DiffBaseline baseline);

/// Computes what a deployment would change, without contacting the hosts. Each node's planned
/// configuration is compared with the newest version of its files that is known on this computer.
class OfflineComparison {
public:
    explicit OfflineComparison(DeploymentInput work);

    /// Limits the comparison to the node with the ID `nodeId`.
    void selectNode(const QString &nodeId);
    /// Limits the comparison to the nodes whose actual files are available on this computer, as an
    /// installation folder or an imported copy. Does nothing if there is no such node.
    void selectNodesWithLocalFiles();
    /// Returns the compared nodes in plan order. Each entry has the path from which the node's
    /// files are read: the product zip, an installation folder or a downloaded copy of its
    /// configuration.
    const QList<NodeSource> &sources() const { return m_nodeSources; }
    /// Returns which files the plan is compared with for the node at `index` in sources().
    DiffBaseline baseline(qsizetype index) const;
    /// Returns translated sentences that say with which files the plan is compared.
    QString describeBaselines() const;
    /// Returns the old and the new installation folder of the node at `index`, or std::nullopt if
    /// the plan does not change that folder.
    std::optional<FolderMove> move(qsizetype index) const;
    /// Returns the settings that differ from the plan that the node at `index` has stored in its
    /// folder or snapshot. The list is empty if it has stored none.
    QList<SettingChange> changedSettingsOfNode(qsizetype index) const;
    /// Returns the change of the start command that the node at `index` gets with `changes`.
    std::optional<StartCommandChange> startCommandChange(qsizetype index,
                                                         const NodeChanges &changes) const;

    /// Computes the file changes that each node still needs, and passes them to `task`. Fails if a
    /// file cannot be read or edited, if `task` fails, or if `progress` cancels the run.
    Result<> run(const NodeTask &task, const ProgressCallback &progress = {}) const;

private:
    DeploymentInput m_work;
    QList<NodeSource> m_nodeSources;
};

} // namespace das
