#pragma once

/// \file
/// Gathers what this computer knows for the page of output/reviewpage.h. `das-setup diagram` and
/// the window both export that page with this function.

#include "setup/change/deploymentinput.h"
#include "setup/output/handover.h"

namespace das {

struct ReviewExportRequest {
    /// The plan, whose product must be supported. The export needs no password, pack or key.
    DeploymentInput input;
    /// Without RunbookDetails::changes, the plan is compared with DeploymentInput::previousZip, or
    /// else with the written folders.
    RunbookDetails handover = {};
    QStringList linesOfRun = {}; ///< See ReviewPageDetails::linesOfRun.
};

/// Returns the page. The function blocks on file access. It fails if the previous zip is of no use,
/// or if the plan has an error that blocks PlanUse::Operation, such as a password in a URL.
Result<QByteArray> exportReview(const ReviewExportRequest &request);

} // namespace das
