#pragma once

#include "plan/sampleplan.h"

namespace das::test {

/// Returns the sample plan with installation folders as in WSO2's guide: /home/NODE/PRODUCT. Import
/// tests need these paths, because importing a cluster derives the node names from them.
inline ClusterPlan samplePlanWithGuidePaths(Pattern pattern, const QString &productId)
{
    ClusterPlan plan = samplePlan(pattern, productId);
    for (NodePlan &node : plan.nodes)
        node.home = QStringLiteral("/home/%1/%2").arg(node.id, productId);
    return plan;
}

} // namespace das::test
