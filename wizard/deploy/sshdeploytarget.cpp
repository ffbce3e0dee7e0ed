#include "deploy/sshdeploytarget.h"

#include "bundle/ansible.h"
#include "cluster/diagnosismarks.h"
#include "deploy/clusterrun.h"
#include "deploy/progressmarks.h"
#include "diagram/diagramview.h"
#include "drawing/topologylayout.h"
#include "pack/jardownloads.h"
#include "plan/planvalues.h"
#include "product/jardownloadbox.h"
#include "review/hostcheckrows.h"
#include "review/nodecheck.h"
#include "session/clusterkeys.h"
#include "session/deploymentstate.h"
#include "support/text.h"
#include "widgets/controls.h"
#include "widgets/textviewer.h"
#include "widgets/wrappingcheckbox.h"

#include <QBoxLayout>
#include <QCheckBox>
#include <QPushButton>
#include <QTextBrowser>

#include <algorithm>

namespace das {

SshDeployTarget::SshDeployTarget(PlanPage &page, PlanSession &session, NodeCheck &nodeCheck,
                                 const JarDownloadBox &jarDownload)
    : DeployTarget(
          page, session,
          {u"rollout"_s, tr("Over SSH"), tr("Configures the nodes and starts their servers.")}),
      m_nodeCheck(nodeCheck),
      m_jarDownload(jarDownload),
      m_run(new ClusterRun(session, page)),
      m_fields(new QWidget),
      m_progressDiagram(new DiagramView)
{
    m_progressDiagram->setObjectName(u"sshDeployView"_s);
    addFields();
    connect(&nodeCheck, &NodeCheck::changed, this, &DeployTarget::changed);
    connect(&session, &PlanSession::planChanged, this, [this] {
        if (!m_jarDownload.isDownloading()) // New jars do not revoke what the user has confirmed.
            reset();
    });
    // This connection is queued, because the result of the dry run can itself clear the box.
    connect(
        &jarDownload, &QCheckBox::toggled, this,
        [this] {
            if (m_jarDownload.isVisible())
                m_nodeCheck.invalidate();
        },
        Qt::QueuedConnection);
    connect(m_run, &ClusterRun::progressChanged, this, &SshDeployTarget::showNodeProgress);
    connect(m_run, &ClusterRun::finished, this, &SshDeployTarget::finish);
}

void SshDeployTarget::addFields()
{
    m_createDatabasesCheckBox =
        new WrappingCheckBox(tr("Create d&atabases and tables"), u"sshDeployDatabasesCheck"_s,
                             tr("Creates missing databases and tables before the first "
                                "start. This computer must reach the database server."));
    m_createDatabasesCheckBox->setChecked(true);
    const Setting &closing = *valueAt(plan(), u"cluster/closeEventPorts"_s).value().setting;
    m_closeEventPortsCheckBox = new WrappingCheckBox(
        Text::tr(closing.label), u"sshDeployEventPortsCheck"_s, Text::tr(closing.help));
    connect(m_closeEventPortsCheckBox, &QCheckBox::clicked, this, [this](bool isChecked) {
        session().update(tr("change of the event ports"), [isChecked](ClusterPlan &changed) {
            changed.cluster.closesEventPorts = isChecked;
        });
    });
    m_giveUpCheckBox = new WrappingCheckBox(tr("Give up the removed nodes that cannot be reached"),
                                            u"sshDeployGiveUpCheck"_s,
                                            tr("Select this if their hosts are gone for good. "
                                               "Otherwise, each deployment tries to remove them."));
    auto *column = newLayout<QVBoxLayout>(m_fields);
    column->addWidget(m_createDatabasesCheckBox);
    column->addWidget(m_closeEventPortsCheckBox);
    column->addWidget(m_giveUpCheckBox);
    m_closeEventPortsCheckBox->hide();
    m_giveUpCheckBox->hide();
    QPushButton *settingsButton = newLinkButton(tr("Change SSH settings"), u"sshSettingsButton"_s);
    connect(settingsButton, &QPushButton::clicked, this,
            [this] { emit page().goToFieldRequested(u"ssh/user"_s); });
    column->addWidget(settingsButton, 0, Qt::AlignLeading);
    for (const QCheckBox *option :
         {m_createDatabasesCheckBox, m_closeEventPortsCheckBox, m_giveUpCheckBox})
        connect(option, &QCheckBox::clicked, &m_nodeCheck, &NodeCheck::invalidate);
    connect(&session(), &PlanSession::planReplaced, this, [this] {
        m_createDatabasesCheckBox->setChecked(true);
        m_giveUpCheckBox->setChecked(false);
    });
}

void SshDeployTarget::reset()
{
    m_skippedNodeIds.clear();
    m_skipsHostChecks = false;
    m_nodeCheck.invalidate();
}

QWidget *SshDeployTarget::resultView()
{
    return m_progressDiagram;
}

void SshDeployTarget::refresh()
{
    m_resumeAtNodeId.clear();
    m_failedNode.reset();
    m_closeEventPortsCheckBox->setChecked(plan().cluster.closesEventPorts);
    if (m_nodeCheck.state() > NodeCheck::State::Running) {
        const Review shown = review();
        m_closeEventPortsCheckBox->setVisible(shown.startsReceiver);
        m_giveUpCheckBox->setVisible(shown.hasUnreachableFormerNodes);
        if (!shown.hasUnreachableFormerNodes)
            m_giveUpCheckBox->setChecked(false);
    }
    if (m_nodeCheck.needsDryRun() && m_nodeCheck.canConnect() &&
        checkSshDeploymentSupport(plan()) && countIssues(session().issues()).errors == 0 &&
        ClusterKeys::of(session()).reasonNotReady().isEmpty())
        m_nodeCheck.start(createRequest(DeploymentKind::DryRun));
}

QString SshDeployTarget::reasonNotReady() const
{
    if (!m_resumeAtNodeId.isEmpty() || m_nodeCheck.state() == NodeCheck::State::Passed)
        return {};
    return readyMessage().headline;
}

Review SshDeployTarget::review() const
{
    return m_nodeCheck.result().review.value_or(DeployTarget::review());
}

DeployMessage SshDeployTarget::readyMessage() const
{
    const QString impossible = tr("This plan cannot be deployed over SSH");
    if (const Result<> supported = checkSshDeploymentSupport(plan()); !supported)
        return {u"error"_s, impossible, supported.error().text()};
    if (hasOnlySampleNodes(plan()))
        return {u"hint"_s, impossible, tr("The sample pack contains no server to start.")};
    if (!m_nodeCheck.canConnect())
        return {u"hint"_s, impossible, tr("Enter the address and folder of each node first.")};

    const QList<CheckRow> rows = hostCheckRows(m_nodeCheck, page());
    DeployMessage message{checkIconName(rows.first().state), rows.first().title,
                          rows.first().detail, tr("Chec&k again")};
    for (const CheckRow &row : rows.sliced(1))
        message.detail = (message.detail + u'\n' + row.title + u'\n' + row.detail).trimmed();
    if (m_nodeCheck.state() == NodeCheck::State::UnknownHostKeys ||
        m_nodeCheck.state() == NodeCheck::State::UnsuitableJava)
        message.fixButtonText = rows.first().actions.value(0, {tr("Chec&k again"), {}, {}}).text;
    const NodeCheck::State state = m_nodeCheck.state();
    if (state == NodeCheck::State::Unreachable &&
        std::ranges::count_if(m_nodeCheck.result().nodes, &NodeProgress::isUnreachable) < count())
        message.secondaryButtonText = tr("Skip th&ose nodes");
    if (state == NodeCheck::State::HostErrors && !m_skipsHostChecks)
        message.secondaryButtonText = tr("Skip the host check");
    if (state == NodeCheck::State::Passed && m_skipsHostChecks)
        return {u"warning"_s, tr("The host check is skipped"),
                tr("Servers may fail to start or to join."), message.fixButtonText};
    return message;
}

void SshDeployTarget::handleFixButtonClick()
{
    m_skippedNodeIds.clear();
    m_skipsHostChecks = false;
    if (m_nodeCheck.state() == NodeCheck::State::UnknownHostKeys)
        m_nodeCheck.applyRemedyAndCheckAgain(HostIssue::Remedy::TrustHostKey);
    else if (m_nodeCheck.state() == NodeCheck::State::UnsuitableJava)
        m_nodeCheck.applyRemedyAndCheckAgain(HostIssue::Remedy::UseJdk);
    else
        m_nodeCheck.invalidate();
    emit deploymentResultOutdated();
}

void SshDeployTarget::handleSecondaryButtonClick()
{
    if (m_failedNode)
        return openTextViewer(page().window(), m_failedNode->node)
            ->setPlainText(m_failedNode->details.join(u'\n'));
    m_skipsHostChecks = m_nodeCheck.state() == NodeCheck::State::HostErrors;
    for (const NodeProgress &node : m_nodeCheck.result().nodes) {
        if (node.isUnreachable())
            m_skippedNodeIds.append(node.node);
    }
    m_nodeCheck.invalidate();
}

QString SshDeployTarget::nextButtonText() const
{
    return m_resumeAtNodeId.isEmpty() ? tr("&Deploy to %n nodes", nullptr, count())
                                      : tr("&Resume from %1").arg(m_resumeAtNodeId);
}

RunRequest SshDeployTarget::createRequest(DeploymentKind kind) const
{
    return {.kind = kind,
            .skipsHostChecks = m_skipsHostChecks,
            .allowsMissingDriver = kind == DeploymentKind::DryRun && m_jarDownload.isDownloadDue(),
            .createsDatabases = m_createDatabasesCheckBox->isChecked(),
            .givesUpFormerNodes = m_giveUpCheckBox->isChecked(),
            .skippedNodes = m_skippedNodeIds};
}

void SshDeployTarget::start()
{
    if (std::exchange(m_resumeAtNodeId, {}).isEmpty())
        m_confirmedReview = review();
    m_failedNode.reset();
    m_run->start(createRequest(DeploymentKind::Deploy), m_confirmedReview.risks, m_confirmedReview);
}

void SshDeployTarget::stop()
{
    m_run->stop();
}

QString SshDeployTarget::showProgress(int /*completedCount*/)
{
    return m_run->headline();
}

QString SshDeployTarget::stopButtonToolTip() const
{
    return tr("Stops after the current step. Running servers keep running.");
}

QString SshDeployTarget::progressDetail() const
{
    // One server needs a minute, but those of a group do not all start at once.
    constexpr int kMinutesPerGroup = 3;
    QSet<int> groups;
    for (const NodeProgress &node : m_run->nodes()) {
        if (node.group > 0 && node.step < DeploymentStep::Joined)
            groups.insert(node.group);
    }
    return groups.isEmpty() || m_run->isStopping()
               ? QString()
               : tr("About %n minutes left.", nullptr, int(groups.size()) * kMinutesPerGroup);
}

int SshDeployTarget::count() const
{
    return int(plan().nodes.size() - m_skippedNodeIds.size());
}

void SshDeployTarget::showNodeProgress()
{
    m_progressDiagram->setDiagram(layoutTopology(plan(), session().profile(),
                                                 topologyStateForProgress(plan(), m_run->nodes())));
    emit progressChanged(
        int(std::ranges::count(m_run->nodes(), DeploymentStep::Joined, &NodeProgress::step)));
}

void SshDeployTarget::finish(const DeploymentResult &result)
{
    using enum DeploymentResult::Status;
    DeploymentState &state = DeploymentState::of(session());
    DeployMessage message = messageForOutcome(result.outcome);
    if (result.status == NotWorking || result.outcome.isComplete()) {
        state.setStoredPlans({plan()});
        m_progressDiagram->setDiagram(layoutTopology(
            plan(), session().profile(), topologyStateForDiagnosis(plan(), result.diagnosis, {})));
        if (result.status != NotWorking)
            message.detail =
                (message.detail + u'\n' + tr("Next, send a test event on the Cluster page."))
                    .trimmed();
        return emit finished(DeployPhase::Written, message);
    }

    for (const NodeProgress &node : result.nodes) {
        if (node.step >= DeploymentStep::Configured)
            state.markAsDeployed();
        if (node.hasFailed && !node.details.isEmpty() && !m_failedNode)
            m_failedNode = node;
        if (result.status != Declined && node.group > 0 && node.step < DeploymentStep::Joined &&
            !m_skippedNodeIds.contains(node.node) && m_resumeAtNodeId.isEmpty())
            m_resumeAtNodeId = node.node;
    }
    message.fixButtonText = tr("Chec&k again");
    if (m_failedNode)
        message.secondaryButtonText = tr("Show lo&g");
    emit finished(result.status == Failed ? DeployPhase::Failed : DeployPhase::Stopped, message);
}

} // namespace das
