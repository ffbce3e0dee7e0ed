#pragma once

#include "operate/status/diagnosis.h"

namespace das {

/// Checks a node for closed ports, crashing Spark executors, a full disk, an expiring certificate
/// and manually edited files, and returns the issues found. `log` is the parsed log of the running
/// server.
QList<Issue> findHostIssues(const ProductProfile &profile, const ClusterPlan &plan,
                            const NodeState &state, ServerState serverState, const LogFacts &log);

/// Returns the issue about the last crash of Java on an inspected node, if there was one. It is an
/// error only if the server has not run since.
std::optional<ClusterIssue> findCrashIssue(const NodeState &state);

} // namespace das
