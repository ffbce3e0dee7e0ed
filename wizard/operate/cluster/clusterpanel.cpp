#include "operate/cluster/clusterpanel.h"

#include "frame/look/colours.h"
#include "frame/session/plansession.h"
#include "frame/widgets/controls.h"
#include "frame/widgets/fieldhelp.h"
#include "frame/widgets/logdialog.h"
#include "frame/widgets/pagebody.h"
#include "frame/widgets/screenreader.h"
#include "operate/status/diagnosismarks.h"

#include <QBoxLayout>
#include <QLabel>
#include <QPainter>
#include <QPushButton>
#include <QToolButton>

#include <algorithm>

namespace das {

namespace {

constexpr qreal kDetailsColumnWidthLines = 15;
constexpr qreal kDetailsRowHeightLines = 9.5;

QWidget *newButtonColumn(const QList<QPushButton *> &buttons)
{
    auto *widget = new QWidget;
    auto *column = newLayout<QVBoxLayout>(widget, 1.0 / 4);
    for (QPushButton *button : buttons)
        column->addWidget(button);
    return widget;
}

} // namespace

ClusterPanel::ClusterPanel(PlanSession &session, LiveCluster &cluster)
    : m_session(session),
      m_cluster(cluster),
      m_contentLayout(newLayout<QVBoxLayout>()),
      m_titleLabel(newHeading({}, 1.2)),
      m_detailList(new CheckList(u"clusterDetails"_s, tr("Details")))
{
    const Grid grid(this);
    m_titleLabel->setObjectName(u"clusterDetailsTitle"_s);
    m_titleLabel->setWordWrap(true);
    auto *body = new PageBody;
    body->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Ignored);
    body->contentLayout()->addWidget(m_detailList);
    body->contentLayout()->addStretch();
    QToolButton *overviewButton =
        newToolButton(u"close"_s, tr("Show the whole cluster"), u"clusterOverviewButton"_s);
    m_overviewButton = overviewButton;
    m_nodeButtons = createNodeButtons();
    m_clusterButtons = createClusterButtons();

    auto *column = newLayout<QVBoxLayout>(this, 1.0 / 4);
    column->setContentsMargins(QMargins() + grid.lines(4.0 / 9));
    auto *titleRow = newLayout<QHBoxLayout>();
    titleRow->setContentsMargins(
        marginsMirroredForRtl(grid.lines(2.0 / 3), grid.lines(1.0 / 3), 0, 0));
    titleRow->addWidget(m_titleLabel, 1);
    titleRow->addWidget(overviewButton, 0, Qt::AlignTop);
    column->addLayout(titleRow);
    column->addLayout(m_contentLayout, 1);
    m_contentLayout->addWidget(body, 1);
    m_contentLayout->addWidget(m_nodeButtons, 0, Qt::AlignTop);
    m_contentLayout->addWidget(m_clusterButtons, 0, Qt::AlignTop);

    connect(overviewButton, &QToolButton::clicked, this, &ClusterPanel::overviewRequested);
}

void ClusterPanel::showCard(const QString &cardId)
{
    const ClusterPlan plan = m_cluster.shownPlan();
    const NodePlan node = plan.nodes.value(nodeBoxIds(plan).indexOf(cardId));
    m_shownNodeId = node.id;
    m_overviewButton->setVisible(!cardId.isEmpty());
    updateButtons();
    if (!node.id.isEmpty())
        return showNode(node);
    const QList<CheckRow> services = rowsForServices(cardId, m_cluster.diagnosis(), plan);
    if (services.isEmpty())
        return showClusterOverview();
    m_titleLabel->setText(tr("Servers"));
    showRows(services);
}

void ClusterPanel::setOrientation(Qt::Orientation orientation)
{
    const bool isColumn = orientation == Qt::Vertical;
    const Grid grid(this);
    m_contentLayout->setDirection(isColumn ? QBoxLayout::TopToBottom : QBoxLayout::LeftToRight);
    // The width suits the longest button, so that the drawing does not move with the selection.
    const int width = std::max(grid.lines(kDetailsColumnWidthLines),
                               m_sshSettingsButton->sizeHint().width() + grid.lines());
    setMinimumSize(width, grid.lines(kDetailsRowHeightLines));
    setMaximumWidth(isColumn ? width : QWIDGETSIZE_MAX);
}

void ClusterPanel::paintEvent(QPaintEvent * /*event*/)
{
    QPainter painter(this);
    paintCard(painter, *this, rect(), panelColour(palette()));
}

QWidget *ClusterPanel::createNodeButtons()
{
    const auto newCommandButton = [this](HostOperation kind, const QString &text,
                                         const QString &name) {
        QPushButton *button = newButton(text, name);
        connect(button, &QPushButton::clicked, this,
                [this, kind] { emit commandRequested({kind, m_shownNodeId}); });
        return button;
    };
    m_startButton = newCommandButton(HostOperation::Start, tr("&Start"), u"startServerButton"_s);
    m_restartButton =
        newCommandButton(HostOperation::Restart, tr("Re&start..."), u"restartServerButton"_s);
    m_stopButton = newCommandButton(HostOperation::Stop, tr("St&op..."), u"stopServerButton"_s);
    m_showLogButton = newButton(tr("Show &log"), u"showLogButton"_s);
    connect(m_showLogButton, &QPushButton::clicked, this, &ClusterPanel::openLog);
    return newButtonColumn({m_showLogButton, m_startButton, m_restartButton, m_stopButton});
}

QWidget *ClusterPanel::createClusterButtons()
{
    m_signInButton = newButton(tr("S&ign in to the nodes"), u"signInAgainButton"_s);
    connect(m_signInButton, &QPushButton::clicked, this, [this] {
        focusDetailList(); // The button is about to disappear.
        m_cluster.checkStatusNow();
    });
    m_sshSettingsButton = newButton(tr("Change SS&H settings"), u"sshSettingsButton"_s);
    connect(m_sshSettingsButton, &QPushButton::clicked, this,
            [this] { emit goToFieldRequested(u"ssh/user"_s); });
    m_reindexButton = newButton(tr("I&ndex again"), u"reindexButton"_s);
    setHelp(*m_reindexButton, tr("Has the events indexed again that searches can miss."));
    connect(m_reindexButton, &QPushButton::clicked, this, [this] {
        focusDetailList(); // The button is about to be disabled.
        emit commandRequested({HostOperation::Reindex});
    });
    return newButtonColumn({m_reindexButton, m_sshSettingsButton, m_signInButton});
}

void ClusterPanel::showNode(const NodePlan &node)
{
    const NodeDiagnosis *found = m_cluster.diagnosis().find(node.id);
    const NodeDiagnosis diagnosis = found == nullptr ? NodeDiagnosis() : *found;
    m_titleLabel->setText(
        tr("%1 (%2): %3").arg(node.id, node.ip, diagramStateForDiagnosis(diagnosis).status));
    showRows(rowsForNode(diagnosis, m_cluster.diagnosis(), fieldOpener()));
    for (QPushButton *button : {m_startButton, m_restartButton, m_stopButton}) {
        button->setVisible((button == m_startButton) == (diagnosis.state == ServerState::Stopped));
        button->setEnabled(!m_cluster.runningCommand());
    }
}

void ClusterPanel::showClusterOverview()
{
    QList<CheckRow> rows = rowsForCluster(m_cluster.diagnosis(), fieldOpener());
    QString title = rows.isEmpty() ? tr("Overview") : tr("Issues");
    if (const std::optional<TestEventState> &event = m_cluster.latestEventTest()) {
        rows = rowsForTestEventSteps(event->result.eventSteps) + rows;
        title = event->isRunning
                    ? tr("Sending a test event...")
                    : tr("Test event at %1: %2")
                          .arg(event->startedAt.toString(u"HH:mm"_s), event->result.summary);
        if (!event->isRunning && title != m_titleLabel->text())
            announce(*this, title);
    }
    if (m_cluster.diagnosis().count(Severity::Error) == 0)
        rows +=
            rowsForAddresses(*m_session.profile(), m_cluster.shownPlan(), m_session, *m_detailList);
    rows += rowsForTables(m_cluster.diagnosis());
    m_titleLabel->setText(title);
    showRows(rows);
}

void ClusterPanel::showRows(const QList<CheckRow> &rows)
{
    m_detailList->setRows(withIdsByPosition(rows));
}

FieldOpener ClusterPanel::fieldOpener()
{
    return [this](const QString &planKey) { emit goToFieldRequested(planKey); };
}

void ClusterPanel::focusDetailList()
{
    m_detailList->setFocus();
    scrollIntoView(*m_detailList, m_detailList->rect());
}

void ClusterPanel::updateButtons()
{
    const ClusterDiagnosis &diagnosis = m_cluster.diagnosis();
    const NodeDiagnosis *node = diagnosis.find(m_shownNodeId);
    const bool showsObservedNode = node != nullptr && node->isObserved();
    m_nodeButtons->setVisible(showsObservedNode);
    m_clusterButtons->setVisible(!showsObservedNode);
    const bool lacksAccess = !std::ranges::all_of(diagnosis.nodes, &NodeDiagnosis::isObserved);
    m_signInButton->setVisible(lacksAccess);
    m_sshSettingsButton->setVisible(lacksAccess);
    m_reindexButton->setVisible(!diagnosis.indexGaps.isEmpty());
    m_reindexButton->setEnabled(!m_cluster.runningCommand());
}

void ClusterPanel::openLog()
{
    delete window()->findChild<LogDialog *>();
    auto *dialog = new LogDialog(m_shownNodeId, window());
    m_cluster.followLog(m_shownNodeId, *dialog);
    dialog->show();
}

} // namespace das
