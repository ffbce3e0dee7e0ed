#pragma once

/// \file
/// Generates runbook.html, the page for the people who coordinate the work on a cluster. Every
/// export and every written folder has it.

#include "setup/output/handover.h"

namespace das {

inline const QString kRunbookFileName = u"runbook.html"_s;

/// Returns a self-contained HTML page with the change, its steps, the earlier changes, the
/// drawing of the cluster, and the readiness. The page is in English, contains no
/// passwords, and can be printed.
QByteArray runbook(const ProductProfile &profile, const ClusterPlan &plan,
                   const QList<ChangeSet> &changes, const RunbookDetails &details = {});

/// Returns the values for the template of runbook(). Call it within an EnglishTextScope.
QVariantMap runbookValues(const ProductProfile &profile, const ClusterPlan &originalPlan,
                          const QList<ChangeSet> &changes, const RunbookDetails &details);

/// Returns the state for a drawing of `plan`, with its issues and the test results of `readiness`.
TopologyState drawingState(const ProductProfile &profile, const ClusterPlan &plan,
                           const Readiness &readiness);

} // namespace das
