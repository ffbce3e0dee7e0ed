#pragma once

/// \file
/// Compares the nodes with the plan. A run over SSH, a run in folders and the offline review all
/// use this comparison, and differ only in their baselines.

#include "setup/change/changecalculator.h"
#include "setup/change/timezonesettings.h"
#include "setup/review/clones.h"
#include "setup/review/review.h"
#include "setup/script/nodeinstallation.h"

namespace das {

/// A file on a node that a deployment will change.
struct PendingFileChange {
    QString path;
    RestartNeed restartNeed = RestartNeed::ThisServer;
    /// True if the change sets a new database password, but keeps the database user and URL.
    bool replacesPassword = false;
};

/// The difference between the plan and the observed state of one node.
struct PendingChanges {
    ChangeSet changes;
    QList<PendingFileChange> files = {};
    std::optional<StartCommandChange> startCommand = {};
    /// True if the node gets a bundle. If any node needs one, every node of the run records it.
    bool installsBundle = false;
    BaselineKind baseline = BaselineKind::Pack;
    /// Set if the node has missed a deployment. It then records this one even without a change.
    std::optional<MissedDeployment> missed = {};
    std::optional<CloneOrigin> cloneOrigin = {}; ///< Set if the node gets IDs of its own.
    /// Set if the node may have run, and gets another time zone.
    std::optional<TimeZoneChange> timeZoneChange = {};

    /// Returns the restart that the files, the time zone, the start command and the IDs need.
    RestartNeed restartNeed() const;
    bool changesStartCommand() const { return startCommand && startCommand->isCertain(); }
    bool changesIndexId() const { return cloneOrigin && !cloneOrigin->sharedIndexId.isEmpty(); }
    /// Returns true if a file, the start command or an ID changes.
    bool changesNode() const { return !files.isEmpty() || changesStartCommand() || cloneOrigin; }
};

/// Returns how `files` change the time zone of the node that has `state`. `nextPlan` is the plan
/// that the node has afterwards, if it is known. Returns std::nullopt if the zone stays, which
/// includes a new setting for the zone that the node is known to have already. A change needs a
/// warning, and all servers must stop together (facts: time zones, daily sums).
std::optional<TimeZoneChange> findTimeZoneChange(const ProductProfile &profile,
                                                 const QList<FileChange> &files,
                                                 const NodeInstallation &state,
                                                 const std::optional<ClusterPlan> &nextPlan);

/// Returns what `changes` mean for the node of `baseline`, which is in `state`.
PendingChanges pendingChangesOf(const DeploymentInput &input, const Baseline &baseline,
                                const ChangeSet &changes, const NodeInstallation &state);

/// The result of comparing nodes with the plan.
struct Comparison {
    QHash<QString, PendingChanges> pending = {}; ///< The pending changes, by node ID.
    Passwords passwords = {};                    ///< The passwords of all nodes.
    /// True if no node has an administrator's password of its own, so that a new one would work.
    bool isFirstAdminPassword = false;
    bool isFirstClusterPassword = false; ///< True if no node is known to have a cluster password.
    /// True if a node awaits the plan's key pair, and no deployment has given any node one.
    bool needsFirstKeyPair = false;
};

/// The passwords that a comparison has found to be missing.
struct PasswordRequest {
    QStringList names = {};
    /// True if the database password is written, so that those of further database users can be
    /// entered too.
    bool offersFurtherUsers = false;
    /// Those of the administrator's password and the cluster password that may be generated,
    /// because neither the plan nor a node shows that the cluster has them.
    QStringList generatableNames = {};
};

/// Returns the passwords to ask for before the changes of `comparison` can be written.
PasswordRequest passwordRequestFor(const DeploymentInput &input, const Comparison &comparison);

/// Adds the user's answer to `request` to the passwords of `input`. A password that was not missing
/// counts as a new one, because the user could have kept the present one.
void addRequestedPasswords(DeploymentInput &input, const PasswordRequest &request,
                           const Secrets &answer);

/// Sets Baseline::belongsToOtherCluster and Baseline::unconfirmedPaths from the records in `state`.
void markBaselines(QList<Baseline> &baselines, const Installations &state);

/// Sets PendingChanges::missed for the configured nodes that `agreement` names.
void markMissedDeployments(Comparison &comparison, const NodeAgreement &agreement);

/// Compares the node of each of `baselines` with the plan. `state` must have these nodes, and
/// `known` is described at ChangeCalculator. The result is a preview, in which a node can have
/// missing passwords or a refusal reason. Fails if the changes cannot be computed, or if `progress`
/// cancels.
Result<Comparison> compareWithPlan(DeploymentInput input, const QList<Baseline> &baselines,
                                   const QList<Baseline> &known, const Installations &state,
                                   const ProgressCallback &progress = {});

} // namespace das
