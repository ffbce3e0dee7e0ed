#include "page/planpage.h"

#include "connections/connectionpanel.h"
#include "steps/stepnames.h"
#include "widgets/controls.h"
#include "widgets/form.h"
#include "widgets/issuestrip.h"
#include "widgets/pagebody.h"
#include "widgets/secondarylabel.h"
#include "widgets/wrappingrow.h"

#include <QEvent>
#include <QHBoxLayout>
#include <QPushButton>
#include <QVBoxLayout>

#include <algorithm>

namespace das {

namespace {

constexpr qreal kTitleScale = 1.5;

} // namespace

PlanPage::PlanPage(PlanSession &session, const QString &stepId, const QString &subtitle)
    : PlanPage(session, stepTitle(stepId), subtitle, stepKeys(stepId))
{
}

PlanPage::PlanPage(PlanSession &session, QString heading, QString subtitle, QStringList keyPrefixes)
    : m_session(session),
      m_heading(std::move(heading)),
      m_subtitle(std::move(subtitle)),
      m_keyPrefixes(std::move(keyPrefixes))
{
    // Labels would otherwise inherit QWizard's Base background and use the Text colour instead of
    // WindowText.
    setBackgroundRole(QPalette::Window);
    setAccessibleName(m_heading);
    buildHeader();
    updateMetrics();
    const auto reloadIfVisible = [this] {
        if (isVisible())
            reload();
    };
    connect(&session, &PlanSession::planChanged, this, reloadIfVisible);
    connect(&session, &PlanSession::issuesChanged, this, reloadIfVisible);
}

QList<Issue> PlanPage::pageIssues() const
{
    return m_session.issuesUnder(m_keyPrefixes);
}

QList<Issue> PlanPage::missingValueIssues() const
{
    QList<Issue> missing = m_session.missingValueIssues();
    missing.removeIf(
        [this](const Issue &issue) { return !matchesAnyKeyPrefix(issue.where, m_keyPrefixes); });
    return missing;
}

bool PlanPage::isComplete() const
{
    return countIssues(pageIssues() + missingValueIssues()).errors == 0 &&
           reasonNotReady().isEmpty();
}

void PlanPage::initializePage()
{
    reload();
    m_session.markVisited(objectName().section(u'-', 1));
}

bool PlanPage::focusField(const QString &planKey)
{
    return m_form != nullptr && m_form->focusField(planKey);
}

void PlanPage::focusInitialField()
{
    const QList<Issue> missing = missingValueIssues();
    if (!missing.isEmpty() && focusField(missing.first().where))
        return;
    const QList<QWidget *> candidates = tabStops();
    const auto firstStop = std::ranges::find_if(candidates, [](const QWidget *widget) {
        return widget->isVisible() && widget->isEnabled() && widget->focusProxy() == nullptr;
    });
    if (firstStop != candidates.end())
        (*firstStop)->setFocus(Qt::OtherFocusReason);
}

QList<QWidget *> PlanPage::tabStops() const
{
    return tabStopsIn(*this);
}

void PlanPage::reload()
{
    load(m_session.plan());
    emit reloaded();
}

Dialogs &PlanPage::dialogs() const
{
    Q_ASSERT(m_dialogs != nullptr);
    return *m_dialogs;
}

void PlanPage::testConnections()
{
    if (m_connectionPanel != nullptr && m_connectionPanel->isVisibleTo(this))
        m_connectionPanel->start();
}

void PlanPage::focusConnectionTest()
{
    if (m_connectionPanel == nullptr)
        return;
    if (m_form != nullptr)
        m_form->ensureWidgetVisible(m_connectionPanel);
    m_connectionPanel->button()->setFocus(Qt::OtherFocusReason);
}

Form *PlanPage::addForm(QVBoxLayout *layout)
{
    m_form = new Form(m_session);
    (layout == nullptr ? m_body : layout)->addWidget(m_form, 1);
    return m_form;
}

ConnectionPanel *PlanPage::addConnectionPanel(const ConnectionPanelSetup &setup)
{
    m_connectionPanel = new ConnectionPanel(m_session, setup);
    connect(m_connectionPanel, &ConnectionPanel::passwordRequired, this, &PlanPage::focusField);
    if (m_form == nullptr) {
        m_body->addWidget(m_connectionPanel);
    } else {
        m_form->addGap();
        m_connectionPanel->addTo(*m_form);
    }
    return m_connectionPanel;
}

IssueStrip *PlanPage::newIssueStrip(const QStringList &keyPrefixes, const QString &objectName)
{
    auto *strip = new IssueStrip(m_session, keyPrefixes, this);
    strip->setObjectName(objectName);
    connect(strip, &IssueStrip::activated, this, &PlanPage::focusField);
    connect(strip, &IssueStrip::fixed, this, &PlanPage::focusField);
    return strip;
}

void PlanPage::changeEvent(QEvent *event)
{
    QWizardPage::changeEvent(event);
    if (event->type() == QEvent::FontChange || event->type() == QEvent::StyleChange)
        updateMetrics();
}

void PlanPage::buildHeader()
{
    auto *page = new QVBoxLayout(this);
    auto *header = new WrappingRow(1);
    m_headerTextLayout = new QVBoxLayout;
    m_titleLabel = newHeading(m_heading, kTitleScale);
    m_headerTextLayout->addWidget(m_titleLabel);
    m_headerTextLayout->addWidget(new SecondaryLabel(m_subtitle));
    header->addLayout(m_headerTextLayout, 1);
    m_headerButtons = new QHBoxLayout;
    header->addLayout(m_headerButtons);
    page->addLayout(header);
    auto *body = new PageBody;
    m_body = body->contentLayout();
    page->addWidget(body, 1);
}

void PlanPage::updateMetrics()
{
    const Grid grid(this);
    layout()->setContentsMargins(grid.lines(1.5), grid.lines(1.25), grid.lines(1.5), grid.lines(1));
    layout()->setSpacing(grid.lines(1));
    m_headerTextLayout->setSpacing(grid.lines(1.0 / 6));
    m_headerButtons->setSpacing(grid.lines(1.0 / 2));
    m_body->setSpacing(grid.lines(1.0 / 2));
    m_titleLabel->setFont(scaledFont(font(), kTitleScale, QFont::DemiBold));
}

} // namespace das
