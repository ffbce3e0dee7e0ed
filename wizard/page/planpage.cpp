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

PlanPage::PlanPage(PlanSession &session, QString heading, QString subtitle, QStringList prefixes)
    : m_session(session),
      m_heading(std::move(heading)),
      m_subtitle(std::move(subtitle)),
      m_prefixes(std::move(prefixes))
{
    // Below QWizard's frame labels would draw in Text instead of WindowText.
    setBackgroundRole(QPalette::Window);
    setAccessibleName(m_heading);
    buildHeader();
    applyGrid();
    const auto follow = [this] {
        if (isVisible())
            reload();
    };
    connect(&session, &PlanSession::planChanged, this, follow);
    connect(&session, &PlanSession::issuesChanged, this, follow);
}

QList<Issue> PlanPage::ownIssues() const
{
    return m_session.issuesUnder(m_prefixes);
}

QList<Issue> PlanPage::ownMissing() const
{
    QList<Issue> missing = m_session.missing();
    missing.removeIf([this](const Issue &issue) { return !isUnder(issue.where, m_prefixes); });
    return missing;
}

bool PlanPage::isComplete() const
{
    return countIssues(ownIssues() + ownMissing()).errors == 0 && reasonNotReady().isEmpty();
}

void PlanPage::initializePage()
{
    reload();
    m_session.markVisited(objectName().section(u'-', 1));
}

bool PlanPage::focusWhere(const QString &where)
{
    return m_form != nullptr && m_form->focusWhere(where);
}

void PlanPage::focusStart()
{
    const QList<Issue> missing = ownMissing();
    if (!missing.isEmpty() && focusWhere(missing.first().where))
        return;
    const QList<QWidget *> stops = tabStops();
    const auto first = std::ranges::find_if(stops, [](const QWidget *stop) {
        return stop->isVisible() && stop->isEnabled() && stop->focusProxy() == nullptr;
    });
    if (first != stops.end())
        (*first)->setFocus(Qt::OtherFocusReason);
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
    if (m_connection != nullptr && m_connection->isVisibleTo(this))
        m_connection->start();
}

void PlanPage::focusConnections()
{
    if (m_connection == nullptr)
        return;
    if (m_form != nullptr)
        m_form->ensureWidgetVisible(m_connection);
    m_connection->button()->setFocus(Qt::OtherFocusReason);
}

Form *PlanPage::addForm(QVBoxLayout *layout)
{
    m_form = new Form(m_session);
    (layout == nullptr ? m_body : layout)->addWidget(m_form, 1);
    return m_form;
}

ConnectionPanel *PlanPage::addConnectionPanel(const ConnectionPanelSetup &setup)
{
    m_connection = new ConnectionPanel(m_session, setup);
    connect(m_connection, &ConnectionPanel::passwordWanted, this, &PlanPage::focusWhere);
    if (m_form == nullptr) {
        m_body->addWidget(m_connection);
    } else {
        m_form->addGap();
        m_connection->addTo(*m_form);
    }
    return m_connection;
}

IssueStrip *PlanPage::newIssueStrip(const QStringList &prefixes, const QString &objectName)
{
    auto *strip = new IssueStrip(m_session, prefixes, this);
    strip->setObjectName(objectName);
    connect(strip, &IssueStrip::activated, this, &PlanPage::focusWhere);
    connect(strip, &IssueStrip::fixed, this, &PlanPage::focusWhere);
    return strip;
}

void PlanPage::changeEvent(QEvent *event)
{
    QWizardPage::changeEvent(event);
    if (event->type() == QEvent::FontChange || event->type() == QEvent::StyleChange)
        applyGrid();
}

void PlanPage::buildHeader()
{
    auto *page = new QVBoxLayout(this);
    auto *header = new WrappingRow(1);
    m_headerTexts = new QVBoxLayout;
    m_title = newHeading(m_heading, kTitleScale);
    m_headerTexts->addWidget(m_title);
    m_headerTexts->addWidget(new SecondaryLabel(m_subtitle));
    header->addLayout(m_headerTexts, 1);
    m_headerButtons = new QHBoxLayout;
    header->addLayout(m_headerButtons);
    page->addLayout(header);
    auto *body = new PageBody;
    m_body = body->rows();
    page->addWidget(body, 1);
}

void PlanPage::applyGrid()
{
    const Grid grid(this);
    layout()->setContentsMargins(grid.g(1.5), grid.g(1.25), grid.g(1.5), grid.g(1));
    layout()->setSpacing(grid.g(1));
    m_headerTexts->setSpacing(grid.g(1.0 / 6));
    m_headerButtons->setSpacing(grid.g(1.0 / 2));
    m_body->setSpacing(grid.g(1.0 / 2));
    m_title->setFont(scaled(font(), kTitleScale, QFont::DemiBold));
}

} // namespace das
