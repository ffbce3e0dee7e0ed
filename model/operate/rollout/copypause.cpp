#include "operate/rollout/copypause.h"

#include "base/support/fileio.h"
#include "base/support/text.h"
#include "setup/review/reviewedchange.h"

#include <QTemporaryDir>

#include <algorithm>

namespace das {

namespace {

/// Returns what the change of `review` demands, apart from its passwords. For an undo, that change
/// is the deployment which is taken back.
Pause movesOfReview(const Rollout &run, const Review &review)
{
    const std::optional<ClusterPlan> deployed =
        review.lastDeployment ? review.lastDeployment->plan : std::nullopt;
    if (!deployed)
        return {};
    ClusterChange change = changeOfReview(review, run.isUndo() ? *deployed : run.input.plan);
    change.changedPasswordNames.clear();
    change.earlierPlan = deployed;
    if (run.isUndo()) {
        const QString node = change.installedNodes.value(0);
        const NodeInstallation *state = run.installed.find(node);
        change.earlierPlan = state == nullptr
                                 ? std::nullopt
                                 : state->history.storedPlan(run.schedule.restoreTargetOf(node));
    }
    return pauseOfChange(*run.input.profile, {change}, {});
}

} // namespace

void planPauseForMoves(Rollout &run, Review &review)
{
    if (run.isControllingServers() || !run.schedule.stopsServers)
        return;
    Pause pause = movesOfReview(run, review);
    if (run.isUndo()) {
        review.tasksBeforeRun =
            describeTasks(Pause{.movesReceivers = pause.movesReceivers}.tasksOfUndo());
        return;
    }
    if (pause.pausesPublishers() && !run.input.plan.nodesWith(Role::Receiver).isEmpty())
        review.tasksBeforeRun = {pause.taskOfPublishers().text()};
    if (run.options.waitsForCopies && run.callbacks.askInPause && run.schedule.stopsAllServers &&
        !pause.tasks().isEmpty()) {
        review.tasksInPause += describeTasks(pause.tasks());
        run.awaitedCopies = std::move(pause);
    }
}

void awaitCopies(Rollout &run)
{
    const std::optional<Pause> pause = std::exchange(run.awaitedCopies, std::nullopt);
    if (!pause)
        return;
    const QString firstNode = run.nodeIds().first();
    QStringList lines = describeTasks(pause->tasks());
    const QTemporaryDir folder;
    if (const QByteArray script = databaseCopyScript(pause->databaseMoves); !script.isEmpty()) {
        if (!folder.isValid())
            return run.fail(firstNode, {.cause = folder.errorString()});
        const QString path = folder.filePath(kCopyScriptFileName);
        if (const Result<> written = writeFile(path, script, kPublicFileMode); !written)
            return run.fail(firstNode, {.cause = written.error().text()});
        lines.append(Text::tr("Until you answer, the script is on this computer: %1").arg(path));
    }
    run.showActivity(run.nodeIds(), Text::tr("waits for the copy"));
    if (!run.callbacks.askInPause(
            lines.join(u'\n'),
            Text::tr("Is it done? Otherwise the nodes start with their previous files.")))
        run.fail(firstNode, {.cause = Text::tr("The copy of the data was not confirmed")});
}

} // namespace das
