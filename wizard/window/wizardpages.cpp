#include "window/wizardpages.h"

#include "change/computechanges.h"
#include "session/deploymentstate.h"
#include "widgets/controls.h"

#include <QVBoxLayout>

#include <algorithm>

namespace das {

WizardPages::WizardPages(PlanSession &session, const QList<PageEntry> &entries)
    : m_session(session),
      m_pageEntries(entries),
      m_pages(entries.size(), nullptr)
{
    newLayout<QVBoxLayout>(this);
    connect(&m_pageCreationTimer, &QTimer::timeout, this, &WizardPages::createFirstMissingPage);
}

void WizardPages::showPage(int id)
{
    PlanPage *page = ensurePage(id);
    if (m_currentId >= 0)
        m_pages[m_currentId]->hide();
    m_currentId = id;
    page->initializePage();
    page->show();
}

int WizardPages::pageIdForStep(const QString &stepId) const
{
    const auto found = std::ranges::find(m_pageEntries, stepId, &PageEntry::id);
    return found == m_pageEntries.end()
               ? -1
               : static_cast<int>(std::distance(m_pageEntries.begin(), found));
}

PlanPage *WizardPages::ensurePage(int id)
{
    if (m_pages[id] == nullptr) {
        PlanPage *page = m_pageEntries[id].create(m_session);
        page->setObjectName(u"page-"_s + m_pageEntries[id].id);
        m_pages[id] = page;
        page->hide();
        layout()->addWidget(page);
        emit pageCreated(page);
    }
    return m_pages[id];
}

QList<PlanPage *> WizardPages::ensureAllPages()
{
    for (int id = 0; id < m_pages.size(); ++id)
        ensurePage(id);
    return m_pages;
}

QList<Step> WizardPages::steps()
{
    const DeploymentState &deployment = DeploymentState::of(m_session);
    const bool isDeployed = deployment.isKnownAsDeployed();
    QList<Step> steps;
    qsizetype leadingStepCount = 0;
    for (int id = 0; id < m_pageEntries.size(); ++id) {
        const PageEntry &entry = m_pageEntries[id];
        Step step{.id = entry.id,
                  .title = entry.title(),
                  .status = {.state = StepState::NotVisited},
                  .isCurrent = id == m_currentId,
                  .isNumbered = !isDeployed && entry.section != StepSection::Operate};
        if (const PlanPage *page = m_pages[id]) {
            const StepStatus status = page->status();
            step.status = combineStatusWithIssues(
                status, isDeployed || m_session.isStepVisited(entry.id), issuesForStep(id));
            const QList<Issue> missingValueIssues = page->missingValueIssues();
            if (step.status.state == StepState::Complete &&
                countIssues(missingValueIssues).errors > 0)
                step.status = {.summary = tr("Incomplete"), .state = StepState::NotVisited};
            step.isReachable = isPageReachable(id);
            step.hasPendingSettings =
                isDeployed &&
                std::ranges::any_of(
                    deployment.pendingSettings(), [page](const SettingChange &change) {
                        return matchesAnySettingPrefix(change.key, page->settingPathPrefixes());
                    });
        }
        steps.insert(isDeployed && entry.section == StepSection::Operate ? leadingStepCount++
                                                                         : steps.size(),
                     step);
    }
    return steps;
}

QList<Issue> WizardPages::issuesForStep(int id)
{
    return m_pageEntries[id].section == StepSection::Review ? m_session.allIssues()
                                                            : ensurePage(id)->pageIssues();
}

int WizardPages::pageIdForSetting(const QString &settingPath)
{
    const QList<PlanPage *> pages = ensureAllPages();
    const auto page = std::ranges::find_if(pages, [&settingPath](const PlanPage *candidate) {
        return matchesAnySettingPrefix(settingPath, candidate->settingPathPrefixes());
    });
    return page == pages.end() ? -1 : static_cast<int>(std::distance(pages.begin(), page));
}

bool WizardPages::isPageReachable(int id) const
{
    return m_currentId < 0 || m_currentId == id || !m_pages[m_currentId]->blocksNavigation();
}

int WizardPages::adjacentPageId(int id, bool forward)
{
    const int step = forward ? 1 : -1;
    id += step;
    while (id >= 0 && id < m_pages.size() && !isPageNeeded(id))
        id += step;
    return id < m_pages.size() ? id : -1;
}

int WizardPages::reviewPageIdIfSkipAllowed(int id) const
{
    if (id < 0 || m_pageEntries[id].section != StepSection::Plan)
        return -1;
    for (++id; id < m_pages.size() && m_pages[id] != nullptr; ++id) {
        if (m_pageEntries[id].section == StepSection::Review)
            return id;
        const IssueCounts counts =
            countIssues(m_pages[id]->pageIssues() + m_pages[id]->missingValueIssues());
        if (counts.errors + counts.warnings > 0 ||
            !missingRequiredPasswordNames(m_session.plan(), m_session.secrets()).isEmpty())
            break;
    }
    return -1;
}

void WizardPages::createFirstMissingPage()
{
    const auto next = std::ranges::find(m_pages, nullptr);
    if (next != m_pages.end()) {
        ensurePage(static_cast<int>(std::distance(m_pages.begin(), next)));
        return;
    }
    m_pageCreationTimer.stop();
    emit allPagesCreated();
}

} // namespace das
