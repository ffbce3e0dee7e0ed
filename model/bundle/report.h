#pragma once

/// \file
/// Generates the HTML report of a cluster, for `das-setup report`, the wizard and the exports.

#include "drawing/topologydiagram.h"
#include "drawing/topologystate.h"
#include "plan/clusterplan.h"
#include "profile/productprofile.h"

#include <QByteArray>
#include <QString>

namespace das {

/// The contents of a report that do not come from the plan.
struct ReportDetails {
    QString name;                ///< The title. If it is empty, the cluster domain is used.
    QString date;                ///< The date to show. Leave it empty for reproducible output.
    QString pastDeploymentsHtml; ///< The HTML table of past deployments. It may be empty.
    TopologyState state{};       ///< The test results, including the versions of the services.
};

/// Returns an HTML table of past deployments. It covers only nodes whose installation folder is on
/// this computer. The function reads the nodes' backups, so do not call it in the GUI thread.
QString deploymentHistoryHtml(const ClusterPlan &plan);

/// Returns a self-contained HTML page with the cluster's diagram, nodes, databases and services.
/// The page is in English, contains no passwords, and can be printed. `profile` is nullptr for an
/// unknown product.
QByteArray clusterReport(const ProductProfile *profile, const ClusterPlan &plan,
                         const ReportDetails &notes);

} // namespace das
