#include "cluster/clusterpanel.h"

#include "bundle/clientsteps.h"
#include "cluster/diagnosismarks.h"
#include "drawing/primitives.h"
#include "session/plansession.h"
#include "steps/stepstatus.h"
#include "widgets/controls.h"
#include "widgets/elidedlabel.h"
#include "widgets/fieldhelp.h"
#include "widgets/panel.h"
#include "widgets/passwordfield.h"
#include "widgets/screenreader.h"

#include <QHBoxLayout>
#include <QPushButton>
#include <QVBoxLayout>

#include <algorithm>

namespace das {

namespace {

constexpr qreal kIssueListHeightLines = 4.5;

IssueRow createIssueRow(const QString &icon, const QString &title, const QString &detail = {})
{
    return {.icon = icon,
            .title = title,
            .detail = detail,
            .clipboardText = (title + u' ' + detail).trimmed()};
}

/// Returns a row for `cause`, which has the remedy, and a row for each of its consequences. The
/// rows name their node unless it is `shownNode`.
QList<IssueRow> rowsForCause(const ClusterIssue &cause, const QString &shownNode)
{
    const auto titleOf = [&shownNode](const ClusterIssue &issue) {
        return issue.node == shownNode ? issue.message : issue.messageWithNode();
    };
    QList<IssueRow> rows{toIssueRow(cause)};
    rows.first().title = titleOf(cause);
    for (const ClusterIssue &consequence : distinctConsequences(cause))
        rows.append(createIssueRow(u"hint"_s,
                                   ClusterPanel::tr("Consequence: %1").arg(titleOf(consequence)),
                                   consequence.detail));
    return rows;
}

/// Returns the rows for all causes that affect `node`, including those outside it.
QList<IssueRow> nodeDiagnosisRows(const NodeDiagnosis &node, const ClusterDiagnosis &cluster)
{
    QList<IssueRow> rows;
    for (const ClusterIssue &cause : cluster.causes()) {
        if (cause.node == node.node || (cause.node.isEmpty() && cause.isError()) ||
            std::ranges::count(cause.consequences, node.node, &ClusterIssue::node) > 0)
            rows += rowsForCause(cause, node.node);
    }
    if (node.state == ServerState::Unknown && rows.isEmpty())
        return {createIssueRow(statusMarkIconName(StatusMark::Unknown),
                               ClusterPanel::tr("The state is not known"))};
    const QString details = node.details.join(u" · "_s);
    if (rows.isEmpty())
        rows.append(createIssueRow(statusMarkIconName(diagramStateForDiagnosis(node).mark),
                                   ClusterPanel::tr("No issues were found"), details));
    else if (!details.isEmpty())
        rows.append(createIssueRow(u"hint"_s, ClusterPanel::tr("Details"), details));
    return rows;
}

/// Returns one list row for each step of the test that sends an event through the cluster.
///
/// Steps that have not passed come before those that have. Within each of these two groups, the
/// newest step comes first, and clean-up steps come last.
QList<IssueRow> rowsForTestEventSteps(QList<TestEventStep> eventSteps)
{
    std::ranges::reverse(eventSteps);
    std::ranges::stable_sort(eventSteps, {}, [](const TestEventStep &eventStep) {
        return std::pair(eventStep.outcome == TestEventStepOutcome::Passed,
                         eventStep.kind == TestEventStepKind::CleanUp);
    });
    QList<IssueRow> rows;
    for (const TestEventStep &eventStep : std::as_const(eventSteps)) {
        rows.append(createIssueRow(statusMarkIconName(markForEventStepOutcome(eventStep.outcome)),
                                   u"%1 (%2)"_s.arg(eventStepTitle(eventStep.kind), eventStep.node),
                                   withFixInstructions(eventStep.message, {eventStep.remedy})));
    }
    return rows;
}

QList<IssueRow> rowsForClusterUrls(const ProductProfile &profile, const ClusterPlan &plan)
{
    QStringList lines;
    if (const QString url = dashboardUrl(profile, plan); !url.isEmpty())
        lines.append(ClusterPanel::tr("Dashboard: %1").arg(url));
    lines.append(ClusterPanel::tr("Management console: %1").arg(consoleUrl(profile, plan)));
    lines.append(plan.security.hasCustomAdminPassword
                     ? ClusterPanel::tr("Sign in as the administrator, usually admin. The password "
                                        "is on the Security page.")
                     : ClusterPanel::tr("The default user is admin, with the password admin."));
    return {createIssueRow(u"hint"_s, lines.first(), lines.sliced(1).join(QChar::LineSeparator))};
}

} // namespace

ClusterPanel::ClusterPanel(PlanSession &session, LiveCluster &cluster)
    : m_session(session),
      m_cluster(cluster),
      m_titleLabel(new ElidedLabel(1, ElidedLabel::TextColour::Text, QFont::DemiBold)),
      m_showLogButton(newButton({}, u"showLogButton"_s)),
      m_startOrRestartButton(newButton({}, u"controlServerButton"_s)),
      m_copyPublisherSettingsButton(
          newButton(tr("Copy settings for &publishers"), u"copyPublishersButton"_s)),
      m_copyPasswordButton(newButton(tr("Copy password"), u"copyAdminPasswordButton"_s)),
      m_issuesView(new IssuesView(u"clusterDetails"_s, tr("Details")))
{
    m_titleLabel->setObjectName(u"clusterDetailsTitle"_s);
    m_titleLabel->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
    m_issuesView->setFixedHeight(Grid(this).lines(kIssueListHeightLines));
    auto *column = newLayout<QVBoxLayout>(this, 1.0 / 4);
    auto *titleRow = newLayout<QHBoxLayout>();
    titleRow->addWidget(m_titleLabel, 1);
    for (QPushButton *button : {m_showLogButton, m_startOrRestartButton, m_copyPasswordButton,
                                m_copyPublisherSettingsButton})
        titleRow->addWidget(button);
    column->addLayout(titleRow);
    // Wrap the list in a Panel widget, which gives it the same border as the cluster diagram.
    auto *card = new Panel;
    const int margin = Grid(this).lines(1.0 / 6);
    card->setContentsMargins(margin, margin, margin, margin);
    m_issuesView->setFrameShape(QFrame::NoFrame);
    newLayout<QVBoxLayout>(card)->addWidget(m_issuesView);
    column->addWidget(card);
    connect(m_showLogButton, &QPushButton::clicked, this,
            [this] { m_cluster.readLog(m_shownNodeId); });
    connect(m_startOrRestartButton, &QPushButton::clicked, this,
            [this] { emit nodeCommandRequested(m_shownNodeId, m_startButtonCommand); });
    connect(m_copyPublisherSettingsButton, &QPushButton::clicked, this,
            &ClusterPanel::copyEventPublisherSettings);
    setHelp(*m_copyPasswordButton, tr("Copies the administrator's password to the clipboard."));
    connect(m_copyPasswordButton, &QPushButton::clicked, this,
            [this] { copyPasswordToClipboard(m_session.secrets().value(kAdminPasswordName)); });
    connect(&session, &PlanSession::secretsChanged, this, &ClusterPanel::updateCopyPasswordButton);
    connect(m_issuesView, &IssuesView::chosen, this, &ClusterPanel::goToFieldRequested);
}

void ClusterPanel::showNode(const QString &node)
{
    m_shownNodeId = node;
    m_showLogButton->setVisible(!node.isEmpty());
    m_startOrRestartButton->setVisible(!node.isEmpty());
    m_copyPublisherSettingsButton->setVisible(node.isEmpty());
    updateCopyPasswordButton();
    if (node.isEmpty())
        return showClusterOverview();

    const NodeDiagnosis *found = m_cluster.diagnosis().find(node);
    const NodeDiagnosis diagnosis = found == nullptr ? NodeDiagnosis() : *found;
    const bool hasNodeResponded =
        diagnosis.state != ServerState::Unknown && diagnosis.state != ServerState::Unreachable;
    m_titleLabel->setText(tr("%1 (%2): %3")
                              .arg(node, m_session.plan().node(node)->ip,
                                   diagramStateForDiagnosis(diagnosis).status));
    m_issuesView->setRows(nodeDiagnosisRows(diagnosis, m_cluster.diagnosis()));
    m_startButtonCommand = m_cluster.runningCommands().value(
        node, hasNodeResponded && diagnosis.state != ServerState::Stopped ? DeploymentKind::Restart
                                                                          : DeploymentKind::Start);
    m_startOrRestartButton->setText(
        m_startButtonCommand == DeploymentKind::Start ? tr("&Start") : tr("Re&start..."));
    // A running command holds the lock of all nodes, so no second one can begin.
    m_startOrRestartButton->setEnabled(hasNodeResponded && m_cluster.runningCommands().isEmpty());
    // The button stays enabled while the log is read, so that it keeps the focus.
    m_showLogButton->setText(m_cluster.isReadingLog() ? tr("Reading log...") : tr("Show &log"));
    m_showLogButton->setEnabled(hasNodeResponded);
}

void ClusterPanel::showClusterOverview()
{
    const bool canShowClusterUrls = m_cluster.canConnect();
    QList<IssueRow> rows;
    for (const ClusterIssue &cause : m_cluster.diagnosis().causes()) {
        if (cause.severity != Severity::Hint)
            rows += rowsForCause(cause, {});
    }
    QString title = rows.isEmpty() ? tr("Addresses") : tr("Issues");
    if (const std::optional<TestEventState> &event = m_cluster.latestEventTest()) {
        rows = rowsForTestEventSteps(event->result.eventSteps) + rows;
        title = event->isRunning
                    ? tr("Sending a test event...")
                    : tr("Test event at %1: %2")
                          .arg(event->startedAt.toString(u"HH:mm"_s), event->result.summary);
        if (!event->isRunning && title != m_titleLabel->text())
            announce(*this, title);
    }
    if (canShowClusterUrls)
        rows += rowsForClusterUrls(*m_session.profile(), m_session.plan());
    m_titleLabel->setText(title);
    m_issuesView->setRows(rows);
    m_copyPublisherSettingsButton->setEnabled(canShowClusterUrls);
}

void ClusterPanel::updateCopyPasswordButton()
{
    m_copyPasswordButton->setVisible(m_shownNodeId.isEmpty() &&
                                     m_session.secrets().contains(kAdminPasswordName));
}

void ClusterPanel::copyEventPublisherSettings()
{
    QStringList parts;
    for (const RunbookStep &step : publisherSetupSteps(*m_session.profile(), m_session.plan()))
        parts += {step.title, step.note, step.text};
    copyToClipboardWithFeedback(parts.join(u"\n\n"_s), *m_copyPublisherSettingsButton);
}

} // namespace das
