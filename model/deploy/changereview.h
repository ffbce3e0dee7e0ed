#pragma once

/// \file
/// Computes the changes that a deployment would make, without contacting any host. The `diff`
/// command and the Review page both show this list.

#include "deploy/deploymentrecords.h"
#include "home/previoushome.h"
#include "work/deploymentinput.h"

namespace das {

/// The files with which a node's planned configuration is compared.
enum class Baseline : quint8 {
    OriginalFiles,  ///< The product pack. Nothing is known about the node.
    Folder,         ///< The node's installation folder on this computer.
    Snapshot,       ///< The copy of the node's configuration that an import has saved.
    LastDeployment, ///< The result of the last deployment over SSH that this computer recorded.
};

/// Compares a plan with the most recent files that this computer has of each node.
class ChangeReview {
public:
    /// `replacedPasswords` names the passwords of `work` that the nodes do not have yet. Only
    /// Baseline::LastDeployment needs this, because deployment records contain no passwords.
    explicit ChangeReview(DeploymentInput work, const QStringList &replacedPasswords = {});

    /// Limits the review to the node with the ID `nodeId`.
    void selectNode(const QString &nodeId);
    /// Limits the review to the nodes that have a folder or a snapshot, if there are any.
    void selectNodesWithOwnFiles();
    /// Returns the reviewed nodes in plan order, each with the path of its pack, folder or
    /// snapshot.
    const QList<NodeSource> &sources() const { return m_sources; }
    /// Returns the baseline of the node at `index` in sources().
    Baseline baseline(qsizetype index) const;
    /// Returns the move of the node at `index`, if its baseline is from another installation
    /// folder.
    std::optional<FolderMove> move(qsizetype index) const;

    /// Passes the pending changes of each node to a task, as forEachNode() does.
    /// FileChange::changes lists only the values that differ from the baseline. Fails if a file
    /// cannot be read or edited.
    Result<> run(const std::function<NodeTask()> &newTask, const Progress &progress = {}) const;

private:
    const DeploymentRecord *lastDeploymentOf(const NodePlan &node) const;
    NodeChanges pendingSubset(const NodeChanges &changes, qsizetype index) const;

    DeploymentInput m_work;
    Secrets m_previousSecrets;
    QList<NodeSource> m_sources;
    QList<DeploymentRecord> m_records;
};

} // namespace das
