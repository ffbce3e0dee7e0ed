#include "frame/session/visitedsteps.h"

#include "frame/session/recentplans.h"

namespace das {

void VisitedSteps::start(const QString &planFile, bool isNew, bool isFromWizard)
{
    m_planFile = planFile;
    m_stepIds = isFromWizard ? rememberedVisitedSteps(planFile) : QStringList();
    m_areAllVisited = !isNew && m_stepIds.isEmpty();
}

void VisitedSteps::moveTo(const QString &planFile)
{
    m_planFile = planFile;
    rememberVisitedSteps(m_planFile, m_stepIds);
}

bool VisitedSteps::contains(const QString &stepId) const
{
    return m_areAllVisited || m_stepIds.contains(stepId);
}

void VisitedSteps::add(const QString &stepId)
{
    if (contains(stepId))
        return;
    m_stepIds.append(stepId);
    rememberVisitedSteps(m_planFile, m_stepIds);
    emit changed();
}

} // namespace das
