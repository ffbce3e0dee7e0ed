#pragma once

/// \file
/// Computes the changes of each node from the plan, its baseline and the passwords at hand. Every
/// way to deploy, and every preview, gets its changes from here.
///
/// A configured node starts from its current files. The settings that have left the plan are taken
/// back, and then the plan's edits are applied, so that nothing else changes. A new node starts
/// from the files of a configured peer if there is one, and otherwise from its own original files.
/// In each case, a PlanApplier then makes the edits.

#include "base/pack/packfiles.h"
#include "base/pack/packinspection.h"
#include "base/support/progresscallbacks.h"
#include "setup/change/baseline.h"
#include "setup/change/planapplier.h"
#include "setup/change/secretchoice.h"

namespace das {

/// Computes the changes for one node after another, and reuses an opened pack between them. Use
/// each instance from one thread.
class ChangeCalculator {
public:
    /// `known` has the newest known files of the plan's nodes, among which peers are looked for.
    /// `input` must outlive the instance.
    ChangeCalculator(const DeploymentInput &input, QList<Baseline> known);
    explicit ChangeCalculator(const DeploymentInput &input)
        : ChangeCalculator(input, knownBaselines(input))
    {
    }

    /// Returns the changes for one node. Fails if its files cannot be opened or belong to another
    /// product, if the node would lack the Secure Vault of the plan or of its peers, or if
    /// PlanApplier::apply() fails. Except in a preview, it also fails
    /// if a password is missing or the changes have a refusal reason.
    Result<ChangeSet> changesFor(const Baseline &baseline);

    /// Returns the peers that the new nodes among `baselines` copy, by the ID of the new node. A
    /// node whose changes cannot be computed has none.
    QHash<QString, CopiedPeer> copiedPeers(const QList<Baseline> &baselines);

    /// Returns true if the files of a node that belongs to the cluster satisfy `hasSetting`.
    bool hasAnyMember(bool (*hasSetting)(PackFiles &files));

private:
    /// A node that is known to be a member of the cluster.
    struct Member {
        Baseline baseline;
        NodeFiles files;
        bool isConfigured = true;
        /// True if its files were those of the product pack before its first deployment.
        bool wasSetUpFromPack = false;
        bool hasMissedDeployment = false;
    };

    const QList<Member> &members();
    bool isManaged(const NodeFiles &files);
    const Member *findPeer(const NodePlan &node);
    Result<NodeFiles> openPack(bool isForBundle);
    QByteArray bytesInPack(const QString &path);
    Result<ChangeSet> uncheckedChangesFor(const Baseline &baseline);
    void addRecord(const Baseline &baseline, const NodeFiles &files, ChangeSet &changes);
    Result<ChangeSet> changesOfConfiguredNode(const Baseline &baseline, const NodeFiles &files);
    Result<ChangeSet> changesOfNewNode(const Baseline &baseline, const NodeFiles &files);
    Result<ChangeSet> changesOfNewNodeFromOriginals(const Baseline &baseline,
                                                    const NodeFiles &files, const Member *peer);
    bool canCopyUnasked(const Baseline &baseline, const Member &peer) const;
    bool replacesEditedFile(const Baseline &baseline, const ChangeSet &changes, const Member &peer);
    Result<ChangeSet> changesOfNewNodeFromPeer(const NodePlan &node, const NodeFiles &files,
                                               const Member &peer);
    QList<FileChange> changesWithoutPeer(const NodePlan &node, const NodeFiles &original,
                                         const PackSource &files, bool keepsKey);
    void noteDifferencesFromPeer(const NodeFiles &original, const Member &peer, ChangeSet &changes);

    const DeploymentInput &m_input;
    const ProductProfile &m_profile;
    QList<Baseline> m_known;
    std::optional<QList<Member>> m_members;
    std::optional<NodeFiles> m_pack;
    std::optional<PlanApplier> m_packApplier;
    QList<RecordedSetting> m_settingsOfPack;
    std::optional<std::shared_ptr<const PackSource>> m_packForDiffs; ///< Null if there is none.
    QHash<QString, QByteArray> m_bytesInPackByPath;
};

/// Returns the error for a new node that cannot be deployed without the product pack.
QString describeMissingPack(const DeploymentInput &input, const QString &nodeId);

/// Processes the file changes of the node at `index`. An error makes forEachNode() fail.
using NodeTask = std::function<Result<>(int index, const ChangeSet &changes)>;

/// Computes the changes of one node after another, and passes them to `task`. The changes are not
/// kept, so memory use does not grow with the number of nodes. Fails with the first error, or if
/// `progress` cancels the run.
///
/// `progress` receives the index of each node before it is processed.
Result<> forEachNode(ChangeCalculator &calculator, const QList<Baseline> &baselines,
                     const NodeTask &task, const ProgressCallback &progress = {});

} // namespace das
