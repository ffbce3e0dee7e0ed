#include "frame/session/fixinwindow.h"

#include "base/plan/clusterplan.h"
#include "base/support/text.h"

namespace das {

Fix fixInWindow(const Issue &issue)
{
    if (issue.has(IssueFlag::PublishedKey))
        return {Text::tr("Give the cluster its own key pair"),
                [](ClusterPlan &plan) { plan.security.keystore = kNewKeystorePathPlaceholder; }};
    return issue.fix;
}

} // namespace das
