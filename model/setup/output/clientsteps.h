#pragma once

/// \file
/// Generates the settings with which event publishers, browsers and load balancers reach the
/// cluster. clients.md and the wizard show them.

#include "base/plan/clusterplan.h"
#include "base/profile/productprofile.h"

namespace das {

/// One step of connecting a client to the cluster. Its title and its note are translated.
struct ClientStep {
    QString title;
    QString note;
    QString text; ///< Text to copy, such as XML or a URL.
};

/// The file in the cluster's folder that has the certificate for publishers.
inline constexpr QLatin1StringView kCertificateFileName{"certificate.pem"};

/// Returns the settings that the product's event publishers need, ready to paste (facts: clients,
/// products). The list is empty if the plan has no receiver.
QList<ClientStep> publisherSetupSteps(const ProductProfile &profile, const ClusterPlan &plan);

/// Returns the host and port at which the URL of the publishers names the receiver `node`.
QString receiverAddress(const ProductProfile &profile, const ClusterPlan &plan,
                        const NodePlan &node);

/// Returns the URL of the first node's management console, or an empty string if the plan has no
/// nodes (facts: clients, web pages).
QString consoleUrl(const ProductProfile &profile, const ClusterPlan &plan);
/// Returns the URL of the management console of `node`.
QString consoleUrl(const ProductProfile &profile, const ClusterPlan &plan, const NodePlan &node);
/// Returns the URL of the dashboards at the plan's public name, or else on the first dashboard
/// node. Returns an empty string if the plan has neither.
QString dashboardUrl(const ProductProfile &profile, const ClusterPlan &plan);

/// Returns the configurations of nginx and HAProxy that publish the dashboards under the plan's
/// public name, or an empty list if the plan has none.
QList<ClientStep> loadBalancerSetupSteps(const ProductProfile &profile, const ClusterPlan &plan);

} // namespace das
