#pragma once

#include "support/result.h"
#include "work/clusterwork.h"

#include <QFuture>
#include <QList>

namespace das {

class PlanSession;

/// The session's plan and passwords. Paths count from the folder of the plan file.
ClusterWork workOf(const PlanSession &session);

/// A value that an edit gives a file.
struct ChangePreview {
    QString editId;
    int line = 0; ///< in the new file
    bool secret = false;
    QString before; ///< masked where secret
    QString after;  ///< masked where secret
    QString why;
};

/// One file of a node as the review shows it: of the file itself only what differs is kept.
struct FilePreview {
    QString path;
    qint64 size = 0; ///< of the new file
    bool isNew = false;
    bool isBinary = false;
    int added = 0;   ///< lines
    int removed = 0; ///< lines
    QString masked;  ///< the unified diff
    QString shown;   ///< the same with its passwords
    QList<ChangePreview> changes;
};

struct NodePreview {
    QString nodeId;
    QList<FilePreview> files;
};

struct ClusterPreview {
    QList<NodePreview> nodes;
    qsizetype ownFiles = 0;     ///< in das-setup/ of each bundle
    qsizetype clusterFiles = 0; ///< in cluster/
    qsizetype files() const;
    int lines() const; ///< added and removed, of all files
};

/// Computes the preview on a worker thread; the future's progress counts nodes. Cancelling it stops
/// the work before the next node.
QFuture<Result<ClusterPreview>> previewLater(const ClusterWork &input);

} // namespace das
