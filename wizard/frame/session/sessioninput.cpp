#include "frame/session/sessioninput.h"

#include "base/plan/planpaths.h"
#include "frame/session/plansession.h"

namespace das {

DeploymentInput deploymentInputFromSession(const PlanSession &session)
{
    DeploymentInput deploymentInput{session.planWithDownloadedJars(), session.passwords().all(),
                                    session.resolvePath(session.plan().source), session.profile(),
                                    session.filePath()};
    deploymentInput.unsavedPlanId = session.currentPlanId();
    deploymentInput.newPasswordNames = session.passwords().newNames();
    resolvePlanPaths(deploymentInput.plan, session.filePath());
    return deploymentInput;
}

} // namespace das
