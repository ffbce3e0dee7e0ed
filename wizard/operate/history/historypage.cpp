#include "operate/history/historypage.h"

#include "frame/session/deploymentstate.h"
#include "frame/session/recentplans.h"
#include "frame/widgets/controls.h"
#include "operate/steps/operatesteps.h"
#include "setup/changes/interactiverun.h"
#include "setup/output/bundle.h"
#include "setup/records/noderecord.h"

#include <QBoxLayout>
#include <QFileInfo>
#include <QHideEvent>
#include <QPushButton>

#include <algorithm>
#include <map>

namespace das {

namespace {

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
    if (!set.isFirstInstallation() && !set.unreadableEntry)
        lines.append(HistoryPage::tr("To take them back, run this in the folder of each node, and "
                                     "restart as das-setup-backup/UNDO.txt then describes: %1")
                         .arg(u"sh das-setup/node.sh undo "_s + set.id));
    return lines;
}

CheckRow rowForRunOutcome(const QString &id, const Outcome &outcome)
{
    CheckRow row{id, State::Warning, outcome.headline, outcomeText(outcome)};
    if (outcome.severity == Outcome::Severity::Success)
        row.state = State::Passed;
    else if (outcome.severity == Outcome::Severity::Error)
        row.state = State::Error;
    return row;
}

/// Returns the row of each deployment by its time. `placeText` has a placeholder for its nodes.
QMap<QDateTime, CheckRow> rowsForDeployments(const QList<PastDeployment> &history,
                                             const QString &placeText, const QString &icon)
{
    QMap<QDateTime, CheckRow> rows;
    for (const PastDeployment &deployment : history) {
        QStringList lines = deployment.describeChanges();
        lines.append(placeText.arg(deployment.backups.keys().join(u", "_s)));
        rows.insert(deployment.time, {.id = {},
                                      .title = deployment.timeAndAuthor(),
                                      .detail = lines.join(u'\n'),
                                      .icon = icon});
    }
    return rows;
}

CheckRow rowForBundleSet(const ClusterChange &set, const QStringList &lines)
{
    const QDateTime time = timeOfDeploymentId(set.id).toLocalTime();
    return {.id = {},
            .title = HistoryPage::tr("Bundles of %1").arg(time.toString(u"yyyy-MM-dd HH:mm"_s)),
            .detail = lines.join(u'\n'),
            .icon = u"package"_s};
}

/// Returns true if the last deployment into `folders` is known to be newer than that on `nodes`.
bool hasNewerDeployment(const DeploymentResult &folders, const DeploymentResult &nodes)
{
    return nodes.outcome.isComplete() && !nodes.hasInterruptedUndo && !folders.history.isEmpty() &&
           (nodes.history.isEmpty() || folders.history.last().time > nodes.history.last().time);
}

} // namespace

HistoryPage::HistoryPage(PlanSession &session, HostAccess &access)
    : PlanPage(session, kHistoryStep.title(), {}, {}),
      m_access(access),
      m_readButton(newLinkButton(tr("Re&fresh"), u"readHistoryButton"_s)),
      m_noticeList(new CheckList(u"historyNotices"_s, tr("Details"), CheckList::Appearance::Wide)),
      m_list(new CheckList(u"historyList"_s, kHistoryStep.title(), CheckList::Appearance::Framed)),
      m_tasks(session, this)
{
    headerButtonLayout()->addWidget(m_readButton, 0, Qt::AlignTop);
    body()->addWidget(m_noticeList);
    body()->addWidget(m_list);
    body()->addStretch(1);
    connect(m_readButton, &QPushButton::clicked, this, [this, &session] {
        readHistories(!m_isNewestInFolders || session.deploymentState().isKnownAsDeployed());
    });
}

QString HistoryPage::helpText() const
{
    return tr("Each node keeps the backups of its last five deployments. An undo shows what it "
              "will do, and asks first. Repeat it to undo earlier deployments.");
}

void HistoryPage::showUndoResult(const Outcome &outcome)
{
    m_undoResult = {rowForRunOutcome(u"undone"_s, outcome)};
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
    m_undoResult.clear();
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
    setHeader(heading(), {});
    showLists({{u"reading"_s, State::Running, tr("Reading the backups")}}, {});
}

void HistoryPage::showHistories(const Histories &histories)
{
    const std::optional<DeploymentResult> &nodes = histories.ofNodes;
    if (nodes)
        m_access.forgetPasswordsIfUnreachable(*nodes);
    if (nodes && !nodes->history.isEmpty())
        session().deploymentState().setLastDeployment(nodes->history.last());
    m_isNewestInFolders =
        histories.ofFolders && (!nodes || hasNewerDeployment(*histories.ofFolders, *nodes));
    const std::optional<DeploymentResult> &newest =
        m_isNewestInFolders ? histories.ofFolders : nodes;
    const bool canUndo = newest && newest->outcome.isComplete() && !newest->hasInterruptedUndo &&
                         !newest->history.isEmpty();
    const QList<CheckRow> rows =
        rowsForHistories(histories, canUndo ? newest->history.last().time : QDateTime());
    showSource(newest.has_value());
    showLists(noticesFor(newest, rows.isEmpty()), rows);
}

/// Says where the list comes from, and offers to read it again.
void HistoryPage::showSource(bool wasRead)
{
    m_readButton->setText(wasRead ? tr("Re&fresh") : tr("S&ign in to the nodes"));
    m_readButton->setVisible(wasRead || reasonNotToAskNodes().isEmpty());
    if (!wasRead)
        setHeader(heading(), tr("The nodes were not asked, so only sets of bundles are listed."));
    else if (m_isNewestInFolders)
        setHeader(heading(),
                  tr("The list was read from the installation folders on this computer."));
    else
        setHeader(heading(), tr("The list was read from the nodes."));
}

QList<CheckRow> HistoryPage::noticesFor(const std::optional<DeploymentResult> &newest,
                                        bool isListEmpty)
{
    using enum State;
    if (newest && !newest->outcome.isComplete())
        return {rowForRunOutcome(u"failure"_s, newest->outcome)};
    if (newest && newest->hasInterruptedUndo)
        return {{u"interrupted"_s,
                 Warning,
                 tr("The last undo is not finished"),
                 newest->warning,
                 {undoAction()}}};
    if (!isListEmpty)
        return {};
    if (newest)
        return {{u"empty"_s, Hint, tr("No deployment to undo")}};
    return {{u"empty"_s, Hint, tr("No bundles were found"), reasonNotToAskNodes()}};
}

void HistoryPage::showLists(const QList<CheckRow> &notices, const QList<CheckRow> &rows)
{
    m_noticeList->setRows(m_undoResult + notices);
    m_noticeList->setVisible(!m_noticeList->rows().isEmpty());
    m_list->setRows(rows);
    m_list->setVisible(!rows.isEmpty());
}

/// Returns a row for each deployment and each set of bundles, newest first. The deployment that has
/// begun at `timeToUndo` gets the button for the undo.
QList<CheckRow> HistoryPage::rowsForHistories(const Histories &histories,
                                              const QDateTime &timeToUndo)
{
    // The folders may be those of the nodes, whose row then replaces theirs.
    QMap<QDateTime, CheckRow> deployments;
    if (histories.ofFolders)
        deployments = rowsForDeployments(histories.ofFolders->history,
                                         tr("Folders on this computer: %1"), u"folder"_s);
    if (histories.ofNodes)
        deployments.insert(
            rowsForDeployments(histories.ofNodes->history, tr("Nodes: %1"), u"server"_s));
    if (timeToUndo.isValid())
        deployments[timeToUndo].actions = {undoAction()};

    std::multimap<QDateTime, CheckRow> rowsByTime;
    for (const ClusterChange &set : histories.bundleSets) {
        const QDateTime time = timeOfDeploymentId(set.id);
        QStringList lines = describeReason(set.reason) + describeBundleSet(set);
        if (&set == &histories.bundleSets.last())
            lines += describeNewestBundleSet(set, rememberedBundleFolder(session()));
        if (histories.ofNodes && !deployments.contains(time))
            lines.append(tr("No node was seen to have installed them."));
        rowsByTime.emplace(time, rowForBundleSet(set, lines));
    }
    for (const auto &[time, row] : deployments.asKeyValueRange())
        rowsByTime.emplace(time, row);
    QList<CheckRow> rows;
    for (const auto &[time, row] : rowsByTime) {
        rows.prepend(row);
        rows.first().id = u"historyRow%1"_s.arg(rows.size());
    }
    return rows;
}

CheckAction HistoryPage::undoAction()
{
    return {tr("&Undo..."), u"undoDeploymentButton"_s, [this] {
                emit undoRequested(m_isNewestInFolders ? requestForFolders(DeploymentKind::Undo)
                                                       : RunRequest{.kind = DeploymentKind::Undo},
                                   m_isNewestInFolders);
            }};
}

} // namespace das
