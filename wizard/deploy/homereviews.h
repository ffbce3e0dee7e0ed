#pragma once

#include "deploy/localdeployment.h"
#include "page/dialogs.h"
#include "review/changesjob.h"

#include <QFuture>
#include <QList>

#include <optional>

namespace das {

/// The state of a node's folder on this computer, and the changes to write there.
struct FolderInspection {
    HomeChanges changes;
    bool exists = false;         ///< True if the folder exists and was compared with the plan.
    bool needsUnpacking = false; ///< True if the product pack must be unpacked there first.
    QString previousHome = {};   ///< The folder from which the node moves here, if any.
    bool isInterrupted = false;  ///< True if an earlier deployment was interrupted there.
    std::optional<Error> problem = {}; ///< The reason why the folder cannot be changed.
    qint64 serverPid = 0; ///< The process ID of a server that runs in the folder, or 0.

    bool isChosen() const { return exists || needsUnpacking; }
    bool isWritable() const { return isChosen() && !isInterrupted && !problem; }
};

/// Inspects the installation folder of each node in a worker thread, and pairs it with its planned
/// file changes from `preview`. If `preview` is an error, all folders are reported as not writable.
/// The future can be cancelled.
QFuture<QList<FolderInspection>> inspectNodeFoldersAsync(const DeploymentInput &work,
                                                         const Result<ClusterPreview> &preview);

/// Assigns each node a subfolder of `parent` as its installation folder on this computer.
///
/// For the node "indexer1" with the installation path /opt/das, the function looks for an existing
/// installation in "indexer1" and then in "indexer1/das". It also tries "das" if no other node's
/// path ends in that name. If it finds no installation, it assigns "indexer1".
void assignLocalFolders(ClusterPlan &plan, const QString &parent);

/// The installation folder of a node on this computer.
struct NodeFolder {
    QString nodeId;
    QString path;
};

/// Checks whether servers are running in `folders`, because one may have been started since the
/// review. If so, asks the user whether to continue, and passes the decision to `answer`. If not,
/// calls `answer` with true immediately.
void confirmIfServersRunning(const QList<NodeFolder> &folders, const ProductProfile *profile,
                             Dialogs &dialogs, const std::function<void(bool)> &answer);

} // namespace das
