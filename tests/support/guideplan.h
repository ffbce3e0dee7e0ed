#pragma once

#include "base/plan/sampleplan.h"

namespace das::test {

/// Returns the sample plan with installation folders as in WSO2's guide: /home/NODE/PRODUCT. When a
/// test imports these folders, each node gets its name from the NODE part of the path.
inline ClusterPlan samplePlanWithWso2GuideHomes(Pattern clusterPattern, const QString &productId)
{
    ClusterPlan plan = samplePlan(clusterPattern, productId);
    for (NodePlan &node : plan.nodes)
        node.home = QStringLiteral("/home/%1/%2").arg(node.id, productId);
    return plan;
}

} // namespace das::test
