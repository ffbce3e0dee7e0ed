#pragma once

#include "plan/sampleplan.h"

namespace das::test {

/// Returns the sample plan with the installation folders of WSO2's guide, /home/NODE/PRODUCT. An
/// import takes the names of the nodes from these paths.
inline ClusterPlan guidePlan(Pattern pattern, const QString &productId)
{
    ClusterPlan plan = samplePlan(pattern, productId);
    for (NodePlan &node : plan.nodes)
        node.home = QStringLiteral("/home/%1/%2").arg(node.id, productId);
    return plan;
}

} // namespace das::test
