#include "frame/session/sessioninput.h"

#include "base/plan/planpaths.h"
#include "frame/session/deploymentstate.h"
#include "frame/session/plansession.h"
#include "frame/session/recentplans.h"

namespace das {

DeploymentInput deploymentInputFromSession(const PlanSession &session)
{
    DeploymentInput deploymentInput{session.planWithDownloadedJars(), session.passwords().all(),
                                    session.resolvePath(session.plan().source), session.profile(),
                                    session.filePath()};
    deploymentInput.unsavedPlanId = session.currentPlanId();
    deploymentInput.newPasswordNames = session.passwords().newNames();
    DeploymentState &state = session.deploymentState();
    deploymentInput.plan.cluster.exists |= state.wasUsed();
    deploymentInput.reason = state.nextChange().reason.simplified();
    deploymentInput.previousZip = state.nextChange().previousZip;
    deploymentInput.knownPlanFiles = recentPlanPaths();
    resolvePlanPaths(deploymentInput.plan, session.filePath());
    return deploymentInput;
}

} // namespace das
