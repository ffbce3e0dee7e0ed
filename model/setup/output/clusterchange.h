#pragma once

/// \file
/// Describes what one set of bundles, or one deployment in folders, changes in a cluster. The
/// result, the runbook, UPDATE.txt and the history all name a change from this value. It is saved
/// with the written files, so that its steps stay known after later changes.

#include "base/plan/storedplan.h"

#include <QDateTime>
#include <QJsonObject>

#include <optional>

namespace das {

/// The file of a written folder that has the result of changesToJson().
inline const QString kChangeHistoryPath = u"das-setup/change-history.json"_s;
/// The name of the file with a node's key and certificate.
inline const QString kNodeKeystoreName = u"wso2carbon.jks"_s;

/// The difference from the sender's previous files. A node that has missed those changes more.
struct ClusterChange {
    QString id = {};       ///< The ID of the set of bundles, or of the deployment.
    ClusterPlan plan = {}; ///< The result of planToStore().
    /// The stored plan of the previous files, and their time, if they have one.
    std::optional<ClusterPlan> earlierPlan = {};
    QDateTime earlierTime = {};

    /// These lists have node IDs. A node that a deployment has skipped is in none of them.
    QStringList newNodes = {};
    QStringList installedNodes = {};
    QStringList changedNodes = {}; ///< The installed nodes that get other files or roles.

    /// The names, without their folders, of the files that change on installed nodes.
    QStringList writtenFiles = {};
    QStringList removedFiles = {};
    QStringList changedPasswordNames = {};
    int newRetentionDays = 0; ///< See SettingEffects::newRetentionDays.
    bool needsRestart = true; ///< False if the changed values matter only at a server's start.
    bool changesTimeZone = false;
    bool changesKey = false;       ///< False for a renewed certificate, which has the same key.
    bool keepsCertificate = false; ///< True if a keystore changes, but only in its password.
    bool keepsSigningKey = false;  ///< True if the new certificate has the signer of the old one.
    QStringList confirmedRisks =
        {}; ///< The English text of each risk that the sender has accepted.

    /// The names that the installed nodes are expected to ask for with --accept.
    QStringList risksOnNodes = {};
    QString reason = {}; ///< See DeploymentInput::reason.
    /// True if the cluster exists, but nothing is known about the files that its nodes have.
    bool isUnknown = false;

    /// The saved form of an entry that cannot be read. Only `id` is known of it. It stays in the
    /// list as it is, because another version of DAS Setup may be able to read it.
    std::optional<QJsonValue> unreadableEntry = {};

    bool isFirstInstallation() const { return installedNodes.isEmpty() && !unreadableEntry; }
    bool changesCertificate() const
    {
        return writtenFiles.contains(kNodeKeystoreName) && !keepsCertificate;
    }
    bool needsImportByClients() const { return changesCertificate() && !keepsSigningKey; }
    /// Returns the nodes of `earlierPlan` that have left the cluster.
    QList<NodePlan> removedNodes() const;
    /// Returns a translated line for each thing that changes, such as "Heap size: 2g → 3g". The
    /// lines contain no passwords. A first installation has none.
    QStringList describe() const;
};

/// Returns the change that follows from `plan` alone: its imported nodes change, and the others are
/// new.
ClusterChange changeOfPlanAlone(const ClusterPlan &plan);

/// Returns a translated sentence that says that the password `name` changes.
QString describePasswordChange(const QString &name);

QJsonObject changesToJson(const QList<ClusterChange> &changes);
/// Returns the changes that changesToJson() has saved as `json`, which may be empty. A damaged list
/// becomes one ClusterChange::unreadableEntry.
QList<ClusterChange> changesFromJson(const QByteArray &json);

} // namespace das
