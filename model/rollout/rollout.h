#pragma once

#include "rollout/rolloutprogress.h"
#include "support/longwork.h"
#include "work/clusterwork.h"

#include <functional>

namespace das {

enum class RolloutKind : quint8 {
    Look,    ///< whether all nodes can be reached and are ready, as each sees it; changes nothing
    Rollout, ///< configures all nodes or none, then starts them in their order; where servers run,
             ///< scheduleRollout() says how
    DryRun,  ///< what Rollout would do with each node; changes nothing
    FetchLogs, ///< copies what the servers wrote since their start; changes nothing
    PutBack,   ///< restores every file that the last deployment replaced: scheduleRestore()
};

/// Where a deployment ends as a dry run does, for somebody to agree.
enum class RolloutPause : quint8 {
    None,
    Leaving, ///< before nodes are stopped that the plan has no more
    Changes  ///< before any server that runs is
};

/// How this computer signs in to the nodes, and what the servers run as.
struct RolloutAccess {
    QString user = {};         ///< empty: as the SSH configuration has it
    QString owner = {};        ///< of the homes and servers, reached by sudo; empty: folder's owner
    QString sudoPassword = {}; ///< empty: sudo asks for none
    QString settings = {}; ///< a file as settings.yml of writeAnsible(), which wins; may be empty
    /// Fingerprints of new hosts (NodeProgress::newKey) that the user has seen and accepted.
    QStringList acceptedKeys = {};
    bool ignoresChecks = false; ///< also deploys to nodes that are not ready
    QStringList leftOut = {};   ///< ids of nodes that wait for another time
    RolloutPause pause = RolloutPause::Leaving;
    bool takesOver =
        false; ///< goes on in the place of a run on another computer that has not ended
    QString logFolder = {}; ///< for FetchLogs: it gets a folder for each of ansibleHosts()

    bool operator==(const RolloutAccess &) const = default;
};

/// What came of a run.
struct RolloutEnd {
    QList<NodeProgress> nodes; ///< in the order of start
    bool isDone = false;       ///< of all nodes
    qsizetype leaving = 0;     ///< nodes that wait for somebody to agree that they are taken out
    QString other = {};        ///< who began a deployment elsewhere, and may still be at it
    QString warning = {};      ///< A problem for the user that did not make the deployment fail.
};

/// Told the nodes at each change, and now and then; false ends the run after the step under way: no
/// home is half written, and no start abandoned.
using ProgressCallback = std::function<bool(const QList<NodeProgress> &)>;

/// What is done from here once all nodes are configured, and before any starts. Returns what it
/// did, in words; ends soon after its argument, which it may ask in any thread, says true.
using RolloutPreparation = std::function<Result<QString>(const CancelCheck &isCancelled)>;

/// The program that does the work, or how to install it.
Result<QString> findAnsible();

/// Runs the playbooks of writeAnsible() by Ansible, which has to be there. They and the passwords
/// lie in a folder that only the user may enter, and only as long as it takes. Running it again
/// goes on where an earlier run ended.
/// Where a home is missing, the zip of the pack is unpacked there; where it was edited, it is
/// changed from a snapshot, and those of the plan are renewed. If SSH of this computer does not
/// know some of the hosts yet, nothing is begun, and these nodes have a newKey.
Result<RolloutEnd> rollout(ClusterWork work, RolloutKind kind, const RolloutAccess &access,
                           const ProgressCallback &tell, const RolloutPreparation &prepare = {});

} // namespace das
