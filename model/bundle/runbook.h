#pragma once

/// \file
/// Generates runbook.html, the page for the people who coordinate the work on a cluster. Every
/// export and every written folder has it, and `das-setup report` writes it.

#include "bundle/starthere.h"

namespace das {

inline const QString kRunbookFileName = u"runbook.html"_s;

/// The contents of a runbook that do not come from the plan.
struct RunbookDetails {
    Delivery delivery = Delivery::Bundle;
    Readiness readiness = {};
    QString name = {}; ///< The title. If it is empty, clusterDisplayName() is used.
    /// The time when the page is written without an export. Such a page also lists the deployments
    /// in the folders on this computer, so do not create it in the GUI thread.
    QDateTime reportTime = {};
};

/// Returns a self-contained HTML page with the drawing of the cluster, who gets what in which
/// order, the readiness, and the steps that are still to do. The page is in English, contains no
/// passwords, and can be printed.
///
/// Pass an empty `changes` if the nodes' changes were not computed. For an unknown product, pass
/// nullptr as `profile`; the page then describes the cluster, but lists no steps.
QByteArray runbook(const ProductProfile *profile, const ClusterPlan &plan,
                   const QList<ChangeSet> &changes, const RunbookDetails &details = {});

/// Returns the state for a drawing of `plan`, with its issues and the test results of `readiness`.
TopologyState drawingState(const ProductProfile *profile, const ClusterPlan &plan,
                           const Readiness &readiness);

} // namespace das
