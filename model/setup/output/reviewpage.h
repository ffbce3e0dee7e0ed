#pragma once

/// \file
/// Generates the page that a security reviewer or a change board gets before any zip exists. It has
/// the template of the runbook.

#include "base/pack/keystoreinspection.h"
#include "base/plan/issue.h"
#include "setup/output/handover.h"

namespace das {

/// The contents of the page that do not come from the plan. The texts are English.
struct ReviewPageDetails {
    QString author;
    QDateTime time;
    RunbookDetails handover = {};
    /// The review of a run over SSH, which takes the place of the steps of `handover`.
    QStringList linesOfRun = {};
    QStringList unknowns = {}; ///< Sentences about what could not be compared or checked.
    QList<Issue> issues = {};
    std::optional<KeystoreInspectionResult> keystore = {};
};

/// Returns a self-contained HTML page in English, which contains no password.
QByteArray reviewPage(const ProductProfile &profile, const ClusterPlan &plan,
                      const ReviewPageDetails &details);

} // namespace das
