#pragma once

#include <QtGlobal>

namespace das {

/// The kinds of run that every way to deploy has.
enum class DeploymentKind : quint8 {
    Compare, ///< Finds the changes like DryRun, but checks no host.
    History, ///< Reads the deployments that are in effect. It changes no files.
    DryRun,  ///< Finds out what Deploy would do on each node. It changes nothing.
    Deploy,
    Undo,
};

} // namespace das
