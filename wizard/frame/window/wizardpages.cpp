#include "frame/window/wizardpages.h"

#include "frame/session/deploymentstate.h"
#include "frame/session/recentplans.h"
#include "frame/widgets/controls.h"
#include "frame/window/setupwizard.h"
#include "setup/change/nodefiles.h"

#include <QFileInfo>
#include <QVBoxLayout>

#include <algorithm>

namespace das {

namespace {

/// Returns true if a node has a written folder or a bundle on this computer.
bool hasWrittenFiles(const PlanSession &session)
{
    const QString bundleFolder = rememberedBundleFolder(session);
    return std::ranges::any_of(session.plan().nodes, [&bundleFolder](const NodePlan &node) {
        return QFileInfo::exists(node.folderOnThisComputer() + u'/' + kRecordPath) ||
               QFileInfo::exists(bundleFolder + u'/' + node.id + u".zip"_s);
    });
}

} // namespace

WizardPages::WizardPages(SetupWizard &window, const QList<PageEntry> &entries)
    : m_window(window),
      m_session(window.session()),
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
        PlanPage *page = m_pageEntries[id].create(m_window);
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
    const bool isDeployed = m_session.deploymentState().isKnownAsDeployed();
    const auto stepsOfSection = [this, isDeployed](StepSection section) {
        QList<Step> steps;
        for (int id = 0; id < m_pageEntries.size(); ++id) {
            if (m_pageEntries[id].section == section)
                steps.append(stepForPage(id, isDeployed));
        }
        return steps;
    };
    const StepSection currentSection =
        m_currentId < 0 ? StepSection::Plan : m_pageEntries[m_currentId].section;
    QList<Step> settings = stepsOfSection(StepSection::Plan);
    QList<Step> operation = stepsOfSection(StepSection::Operate);
    if (!isDeployed || operation.isEmpty()) {
        const bool listsOperation =
            currentSection == StepSection::Operate || hasWrittenFiles(m_session);
        return settings + stepsOfSection(StepSection::Review) +
               (listsOperation ? operation : QList<Step>());
    }
    operation.first().isCurrent |= currentSection == StepSection::Review;
    settings.first().heading = tr("Settings");
    return operation + settings;
}

Step WizardPages::stepForPage(int id, bool isDeployed)
{
    const PageEntry &entry = m_pageEntries[id];
    Step step{.id = entry.id,
              .title = entry.title(),
              .status = {.state = State::NotChecked},
              .isCurrent = id == m_currentId,
              .icon = isDeployed || entry.section == StepSection::Operate ? entry.icon : QString()};
    const PlanPage *page = m_pages[id];
    if (page == nullptr)
        return step;
    const StepStatus pageStatus = page->status();
    const QList<Issue> issues = issuesForStep(id);
    // Review shows the problems of all steps, also of those that the user has jumped over.
    const State stateIfVisited = combineStatusWithIssues(pageStatus, true, issues).state;
    const bool isShownByReview =
        m_session.visitedSteps().contains(u"review"_s) &&
        (stateIfVisited == State::Warning || stateIfVisited == State::Error);
    step.status = combineStatusWithIssues(
        pageStatus, isDeployed || isShownByReview || m_session.visitedSteps().contains(entry.id),
        issues);
    if (step.status.state == State::Passed && countIssues(page->missingValueIssues()).errors > 0)
        step.status = {.summary = tr("Incomplete"), .state = State::NotChecked};
    step.isReachable = isPageReachable(id);
    step.hasPendingSettings =
        isDeployed &&
        std::ranges::any_of(
            m_session.deploymentState().pendingSettings(), [page](const SettingChange &change) {
                return matchesAnySettingPrefix(change.key, page->settingPathPrefixes());
            });
    return step;
}

QList<Issue> WizardPages::issuesForStep(int id)
{
    const PlanPage *page = ensurePage(id);
    const QList<Issue> planIssues = m_session.issues().ofSettings(page->settingPathPrefixes());
    return countIssues(planIssues).errors > 0 ? planIssues : page->pageIssues();
}

int WizardPages::pageIdForSetting(const QString &settingPath)
{
    if (matchesAnySettingPrefix(settingPath, {u"nodes/*/localFolder"_s}))
        return pageIdForStep(u"review"_s);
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

int WizardPages::nextPageId(int id)
{
    const int nextId = adjacentPageId(id, true);
    if (nextId < 0 || m_pageEntries[nextId].id != "event-store"_L1)
        return nextId;
    const ClusterPlan &plan = m_session.plan();
    const IssueCounts counts =
        countIssues(m_pages[nextId]->pageIssues() + m_pages[nextId]->missingValueIssues());
    const bool hasNothingToAsk = plan.pattern == Pattern::MinimumHa &&
                                 plan.eventStore.kind == EventStoreKind::Database &&
                                 counts.errors + counts.warnings == 0;
    return hasNothingToAsk ? adjacentPageId(nextId, true) : nextId;
}

int WizardPages::firstUnfinishedPageId()
{
    const auto isVisited = [this](const PageEntry &entry) {
        return m_session.visitedSteps().contains(entry.id);
    };
    int id = 0;
    for (; m_pageEntries[id].section == StepSection::Plan; ++id) {
        const PlanPage *page = ensurePage(id);
        if (page->blockingErrorCount() + countIssues(page->missingValueIssues()).errors > 0 ||
            std::ranges::none_of(m_pageEntries.sliced(id + 1), isVisited))
            break;
    }
    return id;
}

QString WizardPages::adjacentIssueKey(bool forward)
{
    QList<Issue> issues = m_pages[m_currentId]->pageIssues();
    if (issues.isEmpty()) {
        for (const PlanPage *page : ensureAllPages())
            issues.append(page->pageIssues());
    }
    const qsizetype count = issues.size();
    if (count == 0)
        return {};
    const auto previous = std::ranges::find(issues, m_lastIssueMessage, &Issue::message);
    qsizetype index = forward ? 0 : count - 1;
    if (previous != issues.end())
        index = (previous - issues.begin() + (forward ? 1 : count - 1)) % count;
    m_lastIssueMessage = issues[index].message;
    return issues[index].where;
}

void WizardPages::createFirstMissingPage()
{
    if (const qsizetype id = m_pages.indexOf(nullptr); id >= 0) {
        ensurePage(int(id));
        return;
    }
    m_pageCreationTimer.stop();
    emit allPagesCreated();
}

} // namespace das
