#pragma once

#include "cli/commandcontext.h"
#include "cluster/testevent.h"

namespace das {

/// Sends the test event for `status --event`, and asks its questions on the terminal. Without
/// --json, it prints each step when it ends, and then the summary. Fails if the secrets file cannot
/// be used.
Result<TestEventResult> runTestEvent(ClusterMonitor &monitor, const CancelCheck &isCancelled,
                                     const CommandContext &context);

/// Returns the steps of the test event that ran on `node`, for the output of --json.
QJsonArray testEventStepsToJson(const TestEventResult &result, const QString &node);

} // namespace das
