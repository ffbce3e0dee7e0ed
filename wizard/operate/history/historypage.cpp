#include "operate/history/historypage.h"

#include "frame/session/deploymentstate.h"
#include "frame/session/recentplans.h"
#include "frame/widgets/controls.h"
#include "frame/widgets/secondarylabel.h"
#include "operate/steps/operatesteps.h"
#include "setup/output/bundle.h"
#include "setup/records/noderecord.h"
#include "setup/review/interactiverun.h"

#include <QBoxLayout>
#include <QFileInfo>
#include <QHideEvent>
#include <QPushButton>

#include <algorithm>
#include <map>

namespace das {

namespace {

QWidget *newDeploymentCard(const QString &title, const QStringList &lines)
{
    auto *card = new Panel;
    card->setObjectName(u"pastDeployment"_s);
    auto *column = newLayout<QVBoxLayout>(card, 1.0 / 6);
    QLabel *heading = newHeading(title);
    heading->setWordWrap(true);
    column->addWidget(heading);
    column->addWidget(new SecondaryLabel(lines.join(u'\n')));
    return card;
}

QStringList describeBundleSet(const ClusterChange &set)
{
    if (set.isFirstInstallation())
        return {HistoryPage::tr("The first installation of: %1").arg(set.newNodes.join(u", "_s))};
    return set.describe() + specialSteps(set);
}

/// Returns the further lines for the newest `set`, which was created in `folder`.
QStringList describeNewestBundleSet(const ClusterChange &set, const QString &folder)
{
    QStringList lines{HistoryPage::tr("They were created in %1.").arg(folder)};
    if (!set.isFirstInstallation())
        lines.append(HistoryPage::tr("To take them back, run this in the folder of each node, and "
                                     "restart as UPDATE.txt describes: %1")
                         .arg(u"sh das-setup/node.sh undo "_s + set.id));
    return lines;
}

DeployMessage messageForHistory(const DeploymentResult &result, bool isOfFolders)
{
    if (!result.outcome.isComplete())
        return messageForOutcome(result.outcome);
    if (result.hasInterruptedUndo)
        return {u"warning"_s, HistoryPage::tr("The last undo is not finished"), result.warning};
    const auto count = int(std::ranges::count(result.history, true, &PastDeployment::hasBackups));
    if (!result.history.isEmpty() && count == 0)
        return {u"warning"_s, HistoryPage::tr("The last deployment has no backup"),
                HistoryPage::tr("To return to earlier settings, deploy an earlier plan.")};
    return {{},
            count == 0 ? HistoryPage::tr("No deployment to undo")
                       : HistoryPage::tr("%n deployments can be undone", nullptr, count),
            isOfFolders ? HistoryPage::tr(
                              "The list was read from the installation folders on this computer.")
                        : HistoryPage::tr("The list was read from the nodes.")};
}

/// Returns true if the last deployment into `folders` is known to be newer than that on `nodes`.
bool hasNewerDeployment(const DeploymentResult &folders, const DeploymentResult &nodes)
{
    return nodes.outcome.isComplete() && !nodes.hasInterruptedUndo && !folders.history.isEmpty() &&
           (nodes.history.isEmpty() || folders.history.last().time > nodes.history.last().time);
}

} // namespace

HistoryPage::HistoryPage(PlanSession &session, HostAccess &access)
    : PlanPage(session, kHistoryStep.title(),
               tr("The deployments that are in effect and the sets of bundles, newest first."), {}),
      m_access(access),
      m_panel(new DeployPanel),
      m_undoButton(newButton(tr("&Undo last deployment..."), u"undoDeploymentButton"_s)),
      m_tasks(session, this)
{
    headerButtonLayout()->addWidget(m_undoButton, 0, Qt::AlignTop);
    body()->addWidget(m_panel);
    body()->addStretch(1);
    connect(m_undoButton, &QPushButton::clicked, this, [this] {
        emit undoRequested(m_isNewestInFolders ? requestForFolders(DeploymentKind::Undo)
                                               : RunRequest{.kind = DeploymentKind::Undo},
                           m_isNewestInFolders);
    });
    connect(m_panel, &DeployPanel::fixButtonClicked, this, [this, &session] {
        readHistories(!m_isNewestInFolders || session.deploymentState().isKnownAsDeployed());
    });
}

QString HistoryPage::helpText() const
{
    return tr("Each node keeps the backups of its last five deployments. An undo shows what it "
              "will do, and asks first. Repeat it to undo earlier deployments.");
}

void HistoryPage::load(const ClusterPlan &plan)
{
    if (std::exchange(m_listedPlan, plan) != plan)
        readHistories(session().deploymentState().isKnownAsDeployed() &&
                      reasonNotToAskNodes().isEmpty());
}

void HistoryPage::hideEvent(QHideEvent *event)
{
    PlanPage::hideEvent(event);
    if (event->spontaneous())
        return;
    m_tasks.cancelAll();
    m_listedPlan.reset();
}

RunRequest HistoryPage::requestForFolders(DeploymentKind kind) const
{
    RunRequest request{.kind = kind, .restoresReviewedEdits = true};
    for (const NodePlan &node : plan().nodes) {
        if (!QFileInfo(node.folderOnThisComputer()).isDir())
            request.skippedNodes.append(node.id);
    }
    return request;
}

QString HistoryPage::reasonNotToAskNodes() const
{
    if (!m_access.canConnect())
        return tr("Enter the address and folder of each node first.");
    const Result<> supported = checkSshDeploymentSupport(plan());
    return supported ? QString() : supported.error().text();
}

void HistoryPage::readHistories(bool asksNodes)
{
    m_tasks.cancelAll();
    if (session().profile() == nullptr)
        return showHistories({});
    m_tasks.start([this, asksNodes, bundleFolder = rememberedBundleFolder(session()),
                   folders = requestForFolders(DeploymentKind::History),
                   readNodes = m_access.runOnHosts({.kind = DeploymentKind::History})](
                      ClusterTask &task, const DeploymentInput &input) {
        Histories histories;
        histories.bundleSets = readBundleSets(input, bundleFolder);
        if (asksNodes)
            histories.ofNodes = readNodes(task, input, {});
        if (folders.skippedNodes.size() < input.plan.nodes.size())
            histories.ofFolders = runInFolders(folders)(task, input, {});
        task.postToGuiThread([this, histories] { showHistories(histories); });
    });
    showCards({});
    m_undoButton->setEnabled(false);
    m_panel->showMessage({u"running"_s, tr("Reading the backups")});
}

void HistoryPage::showHistories(const Histories &histories)
{
    showCards(histories);
    const std::optional<DeploymentResult> &nodes = histories.ofNodes;
    if (nodes)
        m_access.forgetPasswordsIfUnreachable(*nodes);
    if (nodes && !nodes->history.isEmpty())
        session().deploymentState().setLastDeployment(nodes->history.last());
    m_isNewestInFolders =
        histories.ofFolders && (!nodes || hasNewerDeployment(*histories.ofFolders, *nodes));
    const std::optional<DeploymentResult> &newest =
        m_isNewestInFolders ? histories.ofFolders : nodes;
    m_undoButton->setEnabled(newest && newest->outcome.isComplete() &&
                             (!newest->history.isEmpty() || newest->hasInterruptedUndo));
    DeployMessage message{u"todo"_s, tr("The nodes were not asked yet"), reasonNotToAskNodes()};
    if (newest) {
        message = messageForHistory(*newest, m_isNewestInFolders);
        message.fixButtonText = tr("Re&fresh");
    } else if (message.detail.isEmpty()) {
        message.detail = tr(
            "Each node keeps the backups of its last five deployments. Reading the list connects "
            "over SSH and changes nothing.");
        message.fixButtonText = tr("S&ign in to the nodes");
    }
    m_panel->showMessage(message);
}

void HistoryPage::showCards(const Histories &histories)
{
    std::multimap<QDateTime, QWidget *> cards;
    const auto addCards = [&cards](const QList<PastDeployment> &history, const QString &placeText) {
        const auto listed = cards; // The folders may be those of the nodes.
        for (const PastDeployment &deployment : history) {
            if (!listed.contains(deployment.time))
                cards.emplace(deployment.time,
                              newDeploymentCard(deployment.timeAndAuthor(),
                                                deployment.describeChanges() << placeText.arg(
                                                    deployment.backups.keys().join(u", "_s))));
        }
    };
    if (histories.ofNodes)
        addCards(histories.ofNodes->history, tr("Nodes: %1"));
    if (histories.ofFolders)
        addCards(histories.ofFolders->history, tr("Folders on this computer: %1"));
    const auto installed = cards;
    for (const ClusterChange &set : histories.bundleSets) {
        const QDateTime time = timeOfDeploymentId(set.id);
        QStringList lines = describeBundleSet(set);
        if (&set == &histories.bundleSets.last())
            lines += describeNewestBundleSet(set, rememberedBundleFolder(session()));
        if (!installed.contains(time))
            lines.append(tr("No node was seen to have installed them."));
        cards.emplace(
            time, newDeploymentCard(
                      tr("Bundles of %1").arg(time.toLocalTime().toString(u"yyyy-MM-dd HH:mm"_s)),
                      lines));
    }
    delete std::exchange(m_list, new QWidget);
    auto *column = newLayout<QVBoxLayout>(m_list);
    for (const auto &[time, card] : cards)
        column->insertWidget(0, card);
    body()->insertWidget(body()->count() - 1, m_list);
    m_list->show();
}

} // namespace das
