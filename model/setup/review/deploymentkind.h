#pragma once

#include <QtGlobal>

namespace das {

/// The kinds of run.
enum class DeploymentKind : quint8 {
    Check,   ///< Checks that all nodes can be reached and are ready. It changes nothing.
    Compare, ///< Finds the changes like DryRun, but checks no host.
    History, ///< Reads the deployments that are in effect. It changes nothing.
    DryRun,  ///< Finds out what Deploy would do on each node. It changes nothing.
    Deploy,
    Undo,
    Start,
    Stop,
    Restart, ///< Restarts the servers one at a time, and changes no files.
    Reindex, ///< Has the events indexed again that the search index may lack.
};

} // namespace das
