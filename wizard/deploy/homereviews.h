#pragma once

#include "apply/applyhomes.h"
#include "page/dialogs.h"
#include "review/changesjob.h"

#include <QFuture>
#include <QList>

#include <optional>

namespace das {

/// What writing into one home would do, and what stands in the way.
struct HomeReview {
    HomeChanges changes;
    bool isHere = false;          ///< the home is a folder of this machine
    bool isInterrupted = false;   ///< an earlier run was interrupted here
    std::optional<Error> problem; ///< it is here and cannot be written
    qint64 server = 0;            ///< the process of a server that runs there; 0: none

    bool isWritable() const { return isHere && !isInterrupted && !problem; }
};

/// Looks through the homes of all nodes, in their order. The future can be cancelled.
QFuture<QList<HomeReview>> reviewHomesLater(const ClusterWork &input);

/// The installation folder of a node on this computer.
struct NodeFolder {
    QString nodeId;
    QString path;
};

/// Asks the user whether to continue if servers are running in `folders`, and passes the decision
/// to `answer`. A server may have been started since the folders were reviewed. If no server is
/// running, `answer` is called with true at once.
void askAboutServers(const QList<NodeFolder> &folders, const ProductProfile *profile,
                     Dialogs &dialogs, const std::function<void(bool)> &answer);

} // namespace das
