#pragma once

#include "cli/frame/commandcontext.h"
#include "operate/status/testevent.h"

namespace das {

/// Sends a test event through the cluster for `das-setup status --event`. Prompts on the terminal
/// for a confirmation or password if needed. Unless --json was given, prints the result of each
/// step and a summary.
TestEventResult runTestEvent(ClusterMonitor &monitor, const CancelCheck &isCancelled,
                             const CommandContext &context);

/// Returns the steps of the test event that ran on `node`, for the output of --json.
QJsonArray testEventStepsToJson(const TestEventResult &result, const QString &node);

} // namespace das
