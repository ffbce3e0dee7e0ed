#pragma once

#include "base/plan/clusterplan.h"

namespace das {

/// The value of ClusterSettings::failoverSeconds in a new plan. The cluster removes a member that
/// has not responded for this many seconds. The standby receiver is then active before the
/// publishers turn to it, which they do after 30 seconds (facts: clustering, heartbeat).
inline constexpr int kRecommendedFailoverSeconds = 20;

/// Returns a complete plan with the given deployment pattern and product. The fully distributed
/// plan has the seven nodes of the blog post "DAS fully distributed".
///
/// All addresses and host names are reserved for documentation (RFC 5737, RFC 2606), so that
/// testing or deploying the unchanged plan cannot reach anybody's hosts.
ClusterPlan samplePlan(Pattern pattern, const QString &productId);

} // namespace das
