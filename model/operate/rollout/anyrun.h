#pragma once

/// \file
/// Chooses between deployInFolders() and deployOnHosts() for the front ends, until each of them has
/// its two halves.

#include "operate/rollout/deployonhosts.h"

namespace das {

struct AnyRequest {
    DeploymentKind kind = DeploymentKind::Deploy;
    SshAccess access = {};
    bool isLocal = false;
    bool skipsHostChecks = false;
    bool allowsMissingDriver = false;
    bool restoresEditedFiles = false;
    bool restoresReviewedEdits = false;
    bool closesEventPorts = false;
    bool createsDatabases = true;
    bool givesUpFormerNodes = false;
    bool writesInPortions = false;
    QStringList skippedNodes = {};
    QString selectedNode = {};
    QDateTime reindexSince = {};
    Readiness readiness = {};
    QStringList acceptedFailures = {};
};

struct AnyCallbacks : RunCallbacks {
    SignInCallbacks signIn = {};
    std::function<bool(const QStringList &nodes)> confirmSignIn = {};
};

inline bool changesOnlyFiles(const AnyRequest &any)
{
    using enum DeploymentKind;
    return any.isLocal && (any.kind == Compare || any.kind == DryRun || any.kind == Deploy ||
                           any.kind == Undo || any.kind == History);
}

inline Result<RolloutResult> deploy(const DeploymentInput &input, const AnyRequest &any,
                                    const AnyCallbacks &callbacks)
{
    const RunRequest request{
        any.kind,         any.restoresEditedFiles, any.restoresReviewedEdits, any.writesInPortions,
        any.skippedNodes, any.readiness,           any.acceptedFailures};
    if (changesOnlyFiles(any))
        return deployInFolders(input, request, callbacks).map([](const DeploymentResult &result) {
            return RolloutResult{result};
        });
    return deployOnHosts(input, request,
                         {any.access, any.isLocal, any.skipsHostChecks, any.allowsMissingDriver,
                          any.closesEventPorts, any.createsDatabases, any.givesUpFormerNodes,
                          any.selectedNode, any.reindexSince, callbacks.signIn,
                          callbacks.confirmSignIn},
                         callbacks);
}

} // namespace das
