#include "setup/deploy/reviewarea.h"

#include "base/support/languages.h"
#include "frame/session/connectiontests.h"
#include "frame/session/sessioninput.h"
#include "frame/widgets/controls.h"
#include "frame/widgets/screenreader.h"
#include "setup/changes/changetexts.h"
#include "setup/changes/reviewview.h"
#include "setup/deploy/costview.h"
#include "setup/deploy/deploypage.h"
#include "setup/deploy/deployrisks.h"
#include "setup/deploy/missingview.h"
#include "setup/deploy/networkpanel.h"
#include "setup/deploy/readinesspanel.h"
#include "setup/diagram/diagramview.h"
#include "setup/diagram/exportlinks.h"
#include "setup/diagram/plandrawing.h"

#include <QBoxLayout>

#include <algorithm>

namespace das {

namespace {

QWidget *inScrollArea(QWidget *content)
{
    auto *area = new PageBody;
    area->contentLayout()->addWidget(content);
    area->contentLayout()->addStretch();
    return area;
}

QList<CheckRow> rowsForSteps(const ClusterPlan &plan, const std::optional<RemainingWork> &work)
{
    QList<CheckRow> rows;
    for (const HandoverStep &step : work ? handoverSteps(plan, *work) : QList<HandoverStep>())
        rows.append(
            {.id = u"plannedStep%1"_s.arg(rows.size()), .title = step.title, .detail = step.task});
    return rows;
}

ReviewExportRequest reviewToExport(const PlanSession &session, const DeployTarget &target)
{
    ReviewExportRequest request{.input = deploymentInputFromSession(session)};
    if (const Review *review = target.comparison().review) {
        const EnglishTextScope english;
        request.handover = target.plannedHandover().value_or(RunbookDetails());
        if (!review->isFilesOnly)
            request.linesOfRun = review->summary();
    }
    request.handover.readiness = target.readiness();
    return request;
}

} // namespace

ReviewArea::ReviewArea(PlanSession &session, PlanPage &page, QWidget *folderTable)
    : m_session(session),
      m_page(page),
      m_view(new ReviewView(session, page)),
      m_missing(new MissingView(session, page)),
      m_details(new CheckList(u"reviewDetails"_s, tr("Details"))),
      m_panel(new ReadinessPanel(session, page, *m_missing)),
      m_network(new PlanDrawing(session, page, layoutNetwork, u"networkView"_s)),
      m_networkPanel(new NetworkPanel(session, page)),
      m_exportLinks(new ExportLinks(session, page)),
      m_consentList(new CheckList(u"runConsents"_s, tr("Confirmations"))),
      m_consents(new DeployRisks(*m_consentList)),
      m_notice(new CheckList(u"reviewNotice"_s, tr("Notice")))
{
    ReviewTabs &tabs = m_view->tabs();
    tabs.setContent(ReviewTab::Missing, m_missing);
    tabs.setContent(ReviewTab::Network, m_network);
    m_network->view()->setAccessibleName(tr("Drawing of the network"));
    tabs.setContent(ReviewTab::Folders, inScrollArea(folderTable));
    tabs.setContent(ReviewTab::Details, inScrollArea(m_details));
    // The titles span the panel too, so they fit into a small window and never move.
    auto *rows = newLayout<QVBoxLayout>(this, 2.0 / 3);
    rows->addWidget(tabs.bar());
    auto *columns = newLayout<QHBoxLayout>(nullptr, 2.0 / 3);
    rows->addLayout(columns, 1);
    auto *mainColumn = newLayout<QVBoxLayout>();
    columns->addLayout(mainColumn, 1);
    mainColumn->addWidget(m_view, 1);
    mainColumn->addWidget(m_consentList);
    mainColumn->addWidget(m_notice);
    columns->addWidget(m_panel);
    columns->addWidget(m_networkPanel);
    m_networkPanel->setFixedWidth(m_panel->width());
    m_networkPanel->hide();
    showNotice({});
    connect(&tabs, &ReviewTabs::chosen, this, &ReviewArea::changed);
    connect(m_missing, &MissingView::changed, this, &ReviewArea::changed);
    connect(m_consents, &DeployRisks::changed, this, &ReviewArea::changed);
    connect(m_panel, &ReadinessPanel::changed, this, &ReviewArea::changed);
    connect(m_panel, &ReadinessPanel::testRequested, this, &ReviewArea::testRequested);
    connect(m_panel, &ReadinessPanel::detailsRequested, this, [this] {
        m_view->tabs().choose(ReviewTab::Details);
        m_details->setFocus();
    });
    connect(m_panel, &ReadinessPanel::passwordRequested, this, [this](const QString &name) {
        m_view->tabs().choose(ReviewTab::Missing);
        m_missing->passwordField(name)->setFocus();
    });
}

void ReviewArea::reset()
{
    showConsents(m_consents->rowsFor({}));
    showNotice({});
    m_missing->reset();
    m_panel->reset();
    m_panel->costs().hide();
    m_view->reset();
}

void ReviewArea::refresh(DeployTarget &target)
{
    const ComparisonState comparison = target.comparison();
    const std::optional<RemainingWork> work = target.plannedWork();
    m_view->refresh(comparison, {.text = target.nextStepText(),
                                 .rows = rowsForSteps(m_session.plan(), work),
                                 .isUnknown = target.lacksLastSet()});
    // The last costs stay during a comparison, so that the reason's field keeps its place.
    if (comparison.review != nullptr)
        m_panel->costs().refresh(work, *comparison.review);
    if (comparison.review != nullptr || !comparison.isRunning)
        m_panel->costs().setVisible(comparison.review != nullptr && m_view->describesChange());
    m_missing->refresh(target);
    m_panel->refresh(target, !m_view->describesChange());
    m_details->setRows(m_panel->detailedRows());
    showConsents(m_consents->rowsFor(target.isAlreadyDeployed() ? Review() : target.review()));
    offerTabs(target);
    const ReviewTab tab = m_view->tabs().current();
    const bool showsNetwork = tab == ReviewTab::Network;
    if (showsNetwork) {
        m_network->reload(std::nullopt);
        m_networkPanel->refresh();
    }
    m_panel->setVisible(!showsNetwork && tab != ReviewTab::Files); // A diff needs the room.
    m_networkPanel->setVisible(showsNetwork);
    m_exportLinks->setDiagramLayout(showsNetwork ? layoutNetwork : layoutTopology);
    m_exportLinks->setReviewSource([this, &target] { return reviewToExport(m_session, target); });
}

void ReviewArea::offerTabs(const DeployTarget &target)
{
    QMap<ReviewTab, QString> titles = m_view->tabTitles();
    if (const int count = m_missing->count(); count > 0 || m_missing->isInUse())
        titles.insert(ReviewTab::Missing, tr("Missing: %1").arg(count));
    if (m_session.profile() != nullptr)
        titles.insert(ReviewTab::Network, tr("Network"));
    if (target.hasTable())
        titles.insert(ReviewTab::Folders, tr("Folders"));
    if (!m_details->rows().isEmpty())
        titles.insert(ReviewTab::Details, m_details->accessibleName());
    ReviewTab openingTab = titles.firstKey();
    if (m_missing->preventsDeployment() || m_missing->isInUse())
        openingTab = ReviewTab::Missing;
    else if (hasBlockingDetails(target))
        openingTab = ReviewTab::Details;
    ReviewTabs &tabs = m_view->tabs();
    const ReviewTab previousTab = tabs.current();
    tabs.offer(titles, openingTab);
    // The fields appear only when the comparison has ended, which can be long after their tab.
    if (tabs.current() == ReviewTab::Missing &&
        (m_page.window()->focusWidget() == &m_page ||
         (tabs.hasFocus() && previousTab != ReviewTab::Missing)))
        m_missing->focusFirstEmptyField();
}

bool ReviewArea::hasBlockingDetails(const DeployTarget &target) const
{
    return std::ranges::count(m_details->rows(), State::Error, &CheckRow::state) > 0 &&
           !target.reasonNotReady().isEmpty();
}

void ReviewArea::showConsents(const QList<CheckRow> &rows)
{
    m_consentList->setRows(rows);
    m_consentList->setVisible(!rows.isEmpty());
}

void ReviewArea::showQuestion(const RunQuestion &question)
{
    reset(); // What the user has confirmed so far applied to another review.
    m_view->showQuestion(question);
    m_panel->hide();
    m_networkPanel->hide();
    showConsents(m_consents->rowsFor(question.review));
}

void ReviewArea::showNotice(const QString &text)
{
    m_notice->setRows({{u"notice"_s, State::Hint, text}});
    m_notice->setVisible(!text.isEmpty());
    if (!text.isEmpty())
        announce(*m_notice, text);
}

void ReviewArea::showObstacle(const DeployTarget &target)
{
    ReviewTabs &tabs = m_view->tabs();
    if (hasBlockingDetails(target)) {
        tabs.choose(ReviewTab::Details);
    } else if (target.hasTable() && !target.reasonNotReady().isEmpty() &&
               m_missing->fileRequest().isEmpty()) {
        tabs.choose(ReviewTab::Folders);
    } else if (m_missing->preventsDeployment()) {
        tabs.choose(ReviewTab::Missing);
        m_missing->focusFirstEmptyField();
    } else if (!m_consentList->rows().isEmpty()) {
        m_consentList->setFocus();
    }
}

QString ReviewArea::reasonNotReady() const
{
    if (m_missing->isDownloading())
        return tr("Downloading the jars...");
    return m_session.connectionTests().counts().runningCount > 0 ? tr("Testing the connections...")
                                                                 : missingConfirmation();
}

QString ReviewArea::missingConfirmation() const
{
    return m_consents->reasonNotReady();
}

bool ReviewArea::predictsFailure() const
{
    return !m_panel->failedTests().isEmpty() ||
           (m_missing->lacksDriver() && !m_missing->preventsDeployment());
}

StepStatus ReviewArea::status(const DeployTarget &target) const
{
    if (target.comparison().isRunning)
        return {.summary = tr("Comparing"), .state = State::Running};
    StepStatus status{.state = State::NotChecked};
    const Review *review = target.comparison().review;
    if (review != nullptr && review->changedFileCount() > 0)
        status.summary =
            DeployPage::tr("%n files will change", nullptr, review->changedFileCount());
    else if (review != nullptr && review->hasChanges())
        status.summary = tr("Pending changes");
    else if (review != nullptr && review->filesByNode.size() >= m_session.plan().nodes.size())
        status = {.summary = pendingChangesHeadline(*review)};
    status = statusWithProblems(status, m_panel->rows());
    if (const int count = m_missing->count(); count > 0 && status.state != State::Error)
        status.summary = tr("%n things are missing", nullptr, count);
    else if (const QString counts = m_panel->problemCountText(); !counts.isEmpty())
        status.summary = counts;
    return status;
}

} // namespace das
