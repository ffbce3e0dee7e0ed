#pragma once

#include "export/runbooksteps.h"

namespace das {

/// The file in the cluster's folder that has the certificate for publishers.
inline constexpr QLatin1StringView kCertificateFileName{"certificate.pem"};

/// What those have to be told that send events here, ready to paste (facts: clients, products).
QList<RunbookStep> clientSteps(const ProductProfile &profile, const ClusterPlan &plan);

/// The management console of the first node; empty without nodes (facts: clients, web pages).
QString consoleUrl(const ProductProfile &profile, const ClusterPlan &plan);
/// The dashboards of the first node with that role; empty without one.
QString dashboardUrl(const ProductProfile &profile, const ClusterPlan &plan);

/// Returns the configurations of nginx and HAProxy that publish the dashboards under the plan's
/// public name, or an empty list if the plan has none.
QList<RunbookStep> balancerSteps(const ProductProfile &profile, const ClusterPlan &plan);

} // namespace das
