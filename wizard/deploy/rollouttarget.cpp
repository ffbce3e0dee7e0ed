#include "deploy/rollouttarget.h"

#include "deploy/nodecheckrun.h"
#include "deploy/rolloutmodel.h"
#include "export/ansible.h"
#include "probe/preparedatabases.h"
#include "review/changesjob.h"
#include "review/plannedchanges.h"
#include "widgets/plantable.h"

#include <QtConcurrent>

#include <algorithm>

namespace das {

namespace {

DeployMessage withWarning(DeployMessage message, const QString &warning)
{
    if (!warning.isEmpty()) {
        message.icon = u"warning"_s;
        message.detail += u' ' + warning;
    }
    return message;
}

} // namespace

RolloutTarget::RolloutTarget(PlanPage &page, PlanSession &session)
    : DeployTarget(page, session,
                   {u"rollout"_s, tr("Over SSH"),
                    tr("Copies the files, starts the servers in order, and waits until they join "
                       "the cluster.")}),
      m_model(new RolloutModel(this)),
      m_look(new NodeCheckRun(this)),
      m_fields(new RolloutFields(DeploymentState::of(session).access())),
      m_table(newReadOnlyTable(m_model, u"rolloutTable"_s, tr("Nodes"), {6, 14, 9, 9, 9, 9, 20},
                               RolloutModel::TextColumn))
{
    connect(m_table, &QAbstractItemView::activated, this,
            [this](const QModelIndex &index) { showLog(index.row()); });
    connect(m_fields, &RolloutFields::edited, this, &DeployTarget::changed);
    connect(m_look, &NodeCheckRun::changed, this, &DeployTarget::changed);
    connect(&m_watcher, &QFutureWatcherBase::resultReadyAt, this, [this](int index) {
        if (const Result<RolloutEnd> now = m_watcher.resultAt(index); now)
            show(now->nodes);
    });
    connect(&m_watcher, &QFutureWatcherBase::finished, this, &RolloutTarget::finish);
}

RolloutTarget::~RolloutTarget()
{
    DeployTarget::stop();
    m_watcher.waitForFinished(); // Ansible ends with what it has begun
}

void RolloutTarget::refresh()
{
    m_goesOnFrom.clear();
    m_canPutBack = false;
    m_isTold = false;
    m_takesOver = false;
    m_removedNodeCount = 0;
    if (canLook())
        m_look->follow(workOf(session()), m_fields->access());
    m_model->setRows(canLook() ? m_look->nodes() : RolloutProgress(plan()).nodes());
}

bool RolloutTarget::canLook() const
{
    return !plan().nodes.isEmpty() && (!plan().source.isEmpty() || !needsProductPack(plan())) &&
           checkRollout(plan()) && findAnsible() && countIssues(session().issues()).errors == 0;
}

QString RolloutTarget::reasonNotReady() const
{
    if (plan().nodes.isEmpty())
        return tr("Add nodes to the plan");
    if (plan().source.isEmpty() && needsProductPack(plan()))
        return tr("Choose a product pack");
    if (!checkRollout(plan()))
        return isStandalone(plan()) ? tr("This plan cannot be deployed over SSH")
                                    : tr("Not available with Secure Vault");
    return findAnsible() ? m_look->reasonNotReady() : tr("Install Ansible on this computer");
}

DeployMessage RolloutTarget::ready() const
{
    if (const Result<> fits = checkRollout(plan()); !fits)
        return {u"error"_s, tr("This plan cannot be deployed over SSH"), fits.error().text()};
    if (const Result<QString> ansible = findAnsible(); !ansible)
        return {u"error"_s, tr("Ansible is not installed on this computer"), ansible.error().text(),
                tr("Chec&k again")};
    if (!canLook())
        return {{}, tr("%n nodes will be configured and started", nullptr, count())};
    return m_look->message();
}

void RolloutTarget::remedy()
{
    if (!findAnsible())
        return emit changed();
    if (m_canPutBack)
        return askToPutBack();
    if (m_look->hasNewKeys()) {
        m_look->acceptKeys();
    } else if (canLook()) {
        m_look->ask();
    }
    emit outdated();
}

void RolloutTarget::alternative()
{
    const auto failed = std::ranges::find_if(m_model->rows(), &NodeProgress::hasFailed);
    if (m_canPutBack && failed != m_model->rows().end())
        return showLog(int(failed - m_model->rows().begin()));
    m_look->leaveOut();
    emit outdated();
}

void RolloutTarget::showLog(int row)
{
    const NodeProgress &node = m_model->rows()[row];
    if (const QString details = RolloutModel::detailsOf(node); !details.isEmpty())
        page().dialogs().showText(node.node, details);
}

void RolloutTarget::confirm(const std::function<void(bool)> &answer)
{
    if (m_takesOver)
        return page().dialogs().confirm(
            tr("Replace the unfinished deployment?"),
            tr("Continue only if nobody else is deploying to these nodes now."),
            tr("&Replace deployment"), tr("Cancel"), answer);
    if (m_removedNodeCount > 0)
        return page().dialogs().confirm(
            tr("Remove %n nodes from the cluster?", nullptr, m_removedNodeCount),
            tr("The servers of nodes that are not in the plan are stopped, and their original "
               "files are restored."),
            tr("&Remove nodes"), tr("Cancel"), answer);
    const int count = m_look->countNotReady();
    if (count == 0 || !m_goesOnFrom.isEmpty())
        return answer(true);
    page().dialogs().confirm(tr("%n nodes have issues. Deploy anyway?", nullptr, count),
                             tr("Servers may fail to start or to join."), tr("&Deploy"),
                             tr("Cancel"), answer);
}

void RolloutTarget::putBack(const ClusterPlan &plan)
{
    m_toPutBack = plan;
    askToPutBack();
}

void RolloutTarget::askToPutBack()
{
    const auto nodes = static_cast<int>(m_toPutBack.value_or(plan()).nodes.size());
    page().dialogs().confirm(
        tr("Restore %n nodes?", nullptr, nodes),
        tr("Restores the previous files. Servers that ran before are restarted, "
           "the others are stopped. If a file was edited later, nothing changes."),
        tr("&Restore"), tr("Cancel"), [this](bool isWanted) {
            if (!isWanted || m_watcher.isRunning())
                return m_toPutBack.reset();
            m_kind = RolloutKind::PutBack;
            emit startRequested();
        });
}

QString RolloutTarget::action() const
{
    if (m_isTold && m_goesOnFrom.isEmpty())
        return tr("&Change %n nodes", nullptr, changing());
    return m_goesOnFrom.isEmpty() ? tr("&Deploy to %n nodes", nullptr, count())
                                  : tr("&Resume from %1").arg(m_goesOnFrom);
}

void RolloutTarget::start()
{
    m_fields->setEnabled(false);
    m_underWay.begin(session().filePath());
    RolloutAccess access = m_fields->access();
    access.acceptedKeys = m_look->acceptedKeys();
    access.leftOut = m_look->leftOut();
    DeploymentState::of(session()).saveAccess(access);
    access.ignoresChecks = m_look->countNotReady() > 0; // confirm() has asked
    access.pause = m_isTold ? RolloutPause::None : RolloutPause::Changes;
    access.takesOver = std::exchange(m_takesOver, false);
    ClusterWork work = workOf(session());
    const std::optional<ClusterPlan> earlier = std::exchange(m_toPutBack, std::nullopt);
    if (m_kind == RolloutKind::PutBack)
        work.plan = earlier.value_or(work.plan);
    m_watcher.setFuture(
        QtConcurrent::run([work, kind = m_kind, access, makesDatabases = m_fields->makesDatabases(),
                           isStopped = newStopCheck()](QPromise<Result<RolloutEnd>> &promise) {
            QList<NodeProgress> last;
            const auto tell = [&](const QList<NodeProgress> &nodes) {
                if (std::exchange(last, nodes) != nodes)
                    promise.addResult(RolloutEnd{nodes, false});
                return !isStopped();
            };
            promise.addResult(
                rollout(work, kind, access, tell,
                        makesDatabases ? databasePreparationStep(work) : RolloutPreparation()));
        }));
}

void RolloutTarget::stop()
{
    DeployTarget::stop();
    show(m_model->rows()); // says so at once
}

QString RolloutTarget::showProgress(int /*done*/)
{
    if (isStopAsked())
        return tr("Stopping after the current step");
    if (m_kind == RolloutKind::PutBack)
        return tr("Stopping the servers and restoring the files");
    const QList<NodeProgress> &nodes = m_model->rows();
    const auto isStarting = [](const NodeProgress &node) {
        return node.isUnderWay && node.step >= RolloutStep::Configured;
    };
    const auto starting = std::ranges::find_if(nodes, isStarting);
    if (starting == nodes.end())
        return tr("Configuring the nodes");
    if (isRunningCluster())
        return tr("Changing %1: %2 of %3")
            .arg(starting->node)
            .arg(starting->group)
            .arg(nodes.last().group);
    return tr("Starting group %1 of %2").arg(starting->group).arg(nodes.last().group);
}

QString RolloutTarget::stopText() const
{
    QSet<int> groups;
    for (const NodeProgress &node : m_model->rows()) {
        if (node.group > 0 && node.step < RolloutStep::Joined)
            groups.insert(node.group);
    }
    const QString stop = tr("Stops after the current step. Running servers keep running.");
    return groups.isEmpty() || isStopAsked() || m_kind == RolloutKind::PutBack
               ? stop
               : tr("About %n minutes left.", nullptr, int(groups.size()) * kMinutesPerGroup) +
                     u'\n' + stop;
}

int RolloutTarget::count() const
{
    return int(plan().nodes.size() - m_look->leftOut().size());
}

void RolloutTarget::show(const QList<NodeProgress> &nodes)
{
    m_model->setRows(nodes);
    emit progressed(
        countAt(m_kind == RolloutKind::PutBack ? RolloutStep::PutBack : RolloutStep::Joined));
}

void RolloutTarget::finish()
{
    m_fields->setEnabled(true);
    m_underWay.end();
    DeploymentState::of(session()).reload();
    const Result<RolloutEnd> end = m_watcher.resultAt(m_watcher.future().resultCount() - 1);
    const RolloutKind kind = std::exchange(m_kind, RolloutKind::Rollout);
    m_goesOnFrom.clear();
    m_removedNodeCount = end ? int(end->leaving) : 0;
    if (!end)
        return emit finished(DeployPhase::Failed,
                             {u"error"_s, tr("Deployment not started"), end.error().text()});
    m_canPutBack =
        kind == RolloutKind::PutBack ? !end->isDone : countAt(RolloutStep::Configured) > 0;
    if (end->isDone && kind == RolloutKind::PutBack) {
        m_look->forget();
        return emit finished(DeployPhase::Stopped, withWarning(putBack(), end->warning));
    }
    if (end->isDone) {
        m_isTold = false;
        return emit finished(DeployPhase::Written, withWarning(rolledOut(), end->warning));
    }
    m_takesOver = !end->other.isEmpty();
    if (m_takesOver)
        return emit finished(DeployPhase::Stopped, taken(end->other));
    const auto failedNode = std::ranges::find_if(end->nodes, &NodeProgress::hasFailed);
    if (kind == RolloutKind::Rollout && failedNode == end->nodes.end() && isRunningCluster() &&
        !isStopAsked() && !std::exchange(m_isTold, true))
        return emit finished(DeployPhase::Stopped, told());
    const auto isBehind = [this](const NodeProgress &node) {
        return node.group > 0 && node.step < RolloutStep::Joined &&
               !m_look->leftOut().contains(node.node);
    };
    if (const auto next = std::ranges::find_if(end->nodes, isBehind);
        next != end->nodes.end() && kind == RolloutKind::Rollout)
        m_goesOnFrom = next->node;
    if (failedNode == end->nodes.end())
        return emit finished(DeployPhase::Stopped, stopped());
    emit finished(DeployPhase::Failed, failed(*failedNode));
}

/// What is due where servers run, before it is begun.
DeployMessage RolloutTarget::told() const
{
    return {u"hint"_s, tr("%n nodes will change, one after another", nullptr, changing()),
            tr("The table shows the order. Each node joins before the next one stops.")};
}

DeployMessage RolloutTarget::taken(const QString &other) const
{
    return {u"warning"_s, tr("Another deployment has not finished: %1").arg(other),
            tr("Nothing was changed. If someone is deploying now, wait. Otherwise, this deployment "
               "can replace it."),
            afterwards()};
}

DeployMessage RolloutTarget::rolledOut() const
{
    return {u"ok"_s, tr("%n nodes have joined the cluster", nullptr, count()),
            tr("A backup is kept on each node."), tr("Restore all no&des...")};
}

DeployMessage RolloutTarget::putBack() const
{
    return {u"ok"_s, tr("%n nodes restored", nullptr, countAt(RolloutStep::PutBack)),
            isRunningCluster() ? tr("Servers that ran before are running again.")
                               : tr("Their servers are stopped.")};
}

DeployMessage RolloutTarget::stopped() const
{
    return {u"hint"_s, tr("Stopped: %n nodes are running", nullptr, countAt(RolloutStep::Started)),
            tr("They keep running. You can resume the deployment at any time."), afterwards()};
}

DeployMessage RolloutTarget::failed(const NodeProgress &node) const
{
    const QString others =
        isRunningCluster() ? tr("The other nodes keep running.")
                           : tr("%n nodes keep running.", nullptr, countAt(RolloutStep::Joined));
    return {u"error"_s, tr("%1: %2").arg(node.node, node.said),
            node.remedy.isEmpty() ? others : node.remedy + u". "_s + others, afterwards(),
            m_canPutBack && !node.log.isEmpty() ? tr("S&how log") : QString()};
}

/// What remedy() does once a run has ended early.
QString RolloutTarget::afterwards() const
{
    return m_canPutBack ? tr("Restore all no&des...") : tr("Chec&k again");
}

bool RolloutTarget::isRunningCluster() const
{
    return std::ranges::any_of(m_model->rows(),
                               [](const NodeProgress &node) { return !node.due.isEmpty(); });
}

int RolloutTarget::changing() const
{
    return int(std::ranges::count_if(m_model->rows(), [](const NodeProgress &node) {
        return !node.due.isEmpty() && node.group > 0;
    }));
}

int RolloutTarget::countAt(RolloutStep step) const
{
    return int(std::ranges::count_if(
        m_model->rows(), [step](const NodeProgress &node) { return node.step >= step; }));
}

} // namespace das
