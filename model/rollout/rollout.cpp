#include "rollout/rollout.h"

#include "export/nodefiles.h"
#include "rollout/nodesnapshots.h"
#include "rollout/playbooks.h"
#include "rollout/rolloutrecords.h"
#include "support/text.h"

#include <QJsonArray>
#include <QStandardPaths>

#include <algorithm>

namespace das {

namespace {

/// Whether every server that runs could be changed; says of the others why not.
bool canChange(Playbooks &playbooks)
{
    bool can = true;
    const QList<NodeSurvey> found = playbooks.progress().found();
    for (const NodeSurvey &node : found) {
        if (node.isRunning && !node.objection.isEmpty()) {
            playbooks.progress().refuse(node.id, node.objection);
            can = false;
        }
    }
    return can;
}

/// Of the plan that returns, if it was deployed from here: the homes could say so too, but what
/// they hold is not for root to write into the hosts file.
QJsonArray earlierHostsLines(const ClusterPlan &plan)
{
    const QList<RolloutRecord> records = rolloutRecords(plan);
    return records.size() < 2
               ? QJsonArray()
               : QJsonArray::fromStringList(QString::fromUtf8(hostsLines(records[1].plan))
                                                .split(u'\n', Qt::SkipEmptyParts));
}

/// Where somebody has to agree first, or nothing is to be done; std::nullopt: go on.
std::optional<RolloutEnd> endBefore(Playbooks &playbooks, const RolloutSchedule &schedule,
                                    const RolloutAccess &access, RolloutKind kind)
{
    const bool isBack = kind == RolloutKind::PutBack;
    QString other;
    if (!playbooks.takesPlace(other))
        return playbooks.end(false);
    playbooks.progress().arrange(schedule.actions);
    if (isBack)
        playbooks.progress().goBack();
    else if (schedule.stages.isEmpty())
        playbooks.progress().confirm();
    if (kind == RolloutKind::DryRun)
        return playbooks.end(true);
    const RolloutEnd asks{playbooks.progress().nodes(), false};
    if (!other.isEmpty() && !access.takesOver)
        return RolloutEnd{asks.nodes, false, 0, other};
    const qsizetype leaving = countLeaving(schedule);
    if ((access.pause == RolloutPause::Changes && !isBack && changesServers(schedule)) ||
        (access.pause == RolloutPause::Leaving && leaving != 0))
        return RolloutEnd{asks.nodes, false, leaving};
    return std::nullopt;
}

/// Nodes whose files somebody edited get bundles that keep these edits, and are asked again.
Result<RolloutEnd> survey(Playbooks &playbooks, const ClusterWork &work, bool isBack)
{
    const RolloutStage stage{.playbook = u"survey.yml"_s,
                             .variables = {{u"das_goes_back"_s, isBack}}};
    Result<RolloutEnd> end = playbooks.run(stage, false);
    QStringList edited;
    for (const NodeSurvey &node : playbooks.progress().found()) {
        if (node.isEdited)
            edited.append(node.id);
    }
    if (!end || !end->isDone || edited.isEmpty() || needsSnapshots(work))
        return end;
    return playbooks.writeFromSnapshots(work, edited).and_then([&](bool isWritten) {
        return isWritten ? playbooks.run(stage, false) : playbooks.end(false);
    });
}

/// A failure is none of the deployment: the plan then keeps its older snapshots.
Result<> keepSnapshotsCurrent(Playbooks &playbooks, const ClusterPlan &plan)
{
    if (std::ranges::all_of(plan.nodes, &QString::isEmpty, &NodePlan::snapshot))
        return {};
    return playbooks.takeSnapshots(playbooks.reachedNodes())
        .and_then([&plan](const QString &folder) -> Result<> {
            if (folder.isEmpty())
                return fail(Text::tr("not all nodes returned a snapshot"));
            return renewSnapshots(plan, folder);
        });
}

/// Without a preparation nobody knows whether a new password is valid: servers restart one by one.
Result<RolloutSchedule> scheduleOf(const ClusterWork &work, const QList<NodeSurvey> &found,
                                   bool isBack, bool hasPreparation)
{
    const bool isFullRestart = hasPreparation && replacesPassword(found);
    if (isBack)
        return scheduleRestore(work.plan, found, isFullRestart);
    return isFullRestart ? scheduleFullRestart(work.plan, *work.profile, found)
                         : scheduleRollout(work.plan, *work.profile, found);
}

/// Looks what there is, then does what is left to do.
Result<RolloutEnd> follow(Playbooks &playbooks, const ClusterWork &work, RolloutKind kind,
                          const RolloutAccess &access, const RolloutPreparation &prepare)
{
    const bool isBack = kind == RolloutKind::PutBack;
    Result<RolloutEnd> end = survey(playbooks, work, isBack);
    if (!end || !end->isDone)
        return end;
    // One that cannot be reached is no failure to Ansible where something is to follow always.
    if (std::ranges::any_of(end->nodes, &NodeProgress::hasFailed) || !canChange(playbooks))
        return playbooks.end(false);
    const QList<NodeSurvey> found = playbooks.progress().found();
    const Result<RolloutSchedule> schedule = scheduleOf(work, found, isBack, bool(prepare));
    if (!schedule)
        return tl::unexpected(schedule.error());
    if (const std::optional<RolloutEnd> early = endBefore(playbooks, *schedule, access, kind))
        return *early;
    QJsonArray ready; // holds only until the first stage has changed something
    for (const NodeSurvey &node : found) {
        if (node.isReady)
            ready.append(node.id);
    }
    for (RolloutStage stage : schedule->stages) {
        stage.variables.insert(u"das_ready"_s, std::exchange(ready, {}));
        if (isBack)
            stage.variables.insert(u"das_hosts_lines"_s, earlierHostsLines(work.plan));
        end = playbooks.run(stage, isBack ? RolloutPreparation() : prepare);
        if (!end || !end->isDone)
            return end;
    }
    RolloutEnd done = playbooks.end(true);
    if (schedule->stages.isEmpty())
        return done;
    if (const Result<> renewed = keepSnapshotsCurrent(playbooks, work.plan); !renewed)
        done.warning = Text::tr("The snapshots of the plan were not updated (%1). Import the "
                                "cluster again to update them.")
                           .arg(renewed.error().text());
    return done;
}

} // namespace

Result<QString> findAnsible()
{
    const QString program = QStandardPaths::findExecutable(u"ansible-playbook"_s);
    if (program.isEmpty())
        return fail(Text::tr("Ansible is not installed on this computer; run `sudo apt install "
                             "ansible-core`, or `pipx install ansible-core`"));
    return program;
}

Result<RolloutEnd> rollout(ClusterWork work, RolloutKind kind, const RolloutAccess &access,
                           const ProgressCallback &tell, const RolloutPreparation &prepare)
{
    const Result<QString> program = findAnsible();
    if (!program)
        return tl::unexpected(program.error());
    work.isPreview = kind != RolloutKind::Rollout;
    Playbooks playbooks(work, access, *program, tell);
    const bool hasBundles = kind != RolloutKind::FetchLogs && !needsSnapshots(work);
    if (const Result<> written = playbooks.write(hasBundles ? &work : nullptr); !written)
        return tl::unexpected(written.error());
    if (!playbooks.knowsHosts())
        return playbooks.end(false);
    if (kind == RolloutKind::FetchLogs)
        return playbooks.run(
            {.playbook = u"logs.yml"_s, .variables = {{u"das_logs"_s, access.logFolder}}}, false);
    const Result<bool> isWritten =
        hasBundles || kind == RolloutKind::PutBack
            ? true
            : playbooks.writeFromSnapshots(work, playbooks.reachedNodes());
    if (!isWritten || !*isWritten)
        return isWritten.map([&playbooks](bool) { return playbooks.end(false); });
    if (kind == RolloutKind::Look)
        return playbooks.run({.playbook = u"check.yml"_s}, false);
    Result<RolloutEnd> end = follow(playbooks, work, kind, access, prepare);
    if (end)
        recordRollout(work.plan, kind, end->nodes);
    return end;
}

} // namespace das
