#include "operate/rollout/passwordpause.h"

#include "base/pack/homeinmemory.h"
#include "base/support/text.h"
#include "setup/change/secretchoice.h"
#include "setup/run/phases.h"
#include "setup/services/trypasswords.h"

#include <algorithm>

namespace das {

namespace {

/// Returns the passwords in one `version` of the files that an undo restores.
Secrets passwordsInRestoredFiles(const Rollout &run, QByteArray FileChange::*version)
{
    Secrets passwords;
    for (const NodePlan &node : run.input.plan.nodes) {
        HomeInMemory home;
        for (const FileChange &file : run.restoredFiles.value(node.id))
            home.files.insert(file.path, {.bytes = file.*version});
        passwords.insert(installedPasswords(run.input, node, home));
    }
    return passwords;
}

QStringList refusalsOf(const Rollout &run, const QStringList &names, const ProbeInput &input)
{
    return refusalsOfPasswords(names, input,
                               [&run] { return run.stopRequest() == StopRequest::Now; });
}

QString describeTask(const Rollout &run)
{
    const Pause pause{.passwordNames = run.awaitedPasswords.names};
    QStringList lines{Text::tr(
        "All servers have stopped. The publishers queue their events until this is done:")};
    for (const PauseTask &task : run.isUndo() ? pause.tasksOfUndo() : pause.tasks())
        lines.append(task.text());
    return lines.join(u'\n');
}

/// Makes sure that the servers take the present passwords again, unless the user gives up.
void awaitPresentPasswords(const Rollout &run)
{
    const AwaitedPasswords &awaited = run.awaitedPasswords;
    for (;;) {
        const QStringList refusals = refusalsOf(run, awaited.names, awaited.present);
        if (refusals.isEmpty() ||
            !run.callbacks.askInPause(
                refusals.join(u'\n'),
                Text::tr(
                    "The nodes need the previous password again. Does the server have it now?")))
            return;
    }
}

} // namespace

bool canAwaitPasswords(const Rollout &run)
{
    const auto usesNewDatabase = [](const PendingChanges &pending) {
        return pending.changes.effects.usesNewDatabase;
    };
    return run.callbacks.askInPause && run.schedule.stopsAllServers &&
           !(run.createsDatabases && std::ranges::any_of(run.comparison.pending, usesNewDatabase));
}

Result<> findAwaitedPasswords(Rollout &run)
{
    if (run.request.kind == DeploymentKind::DryRun || !canAwaitPasswords(run))
        return {};
    AwaitedPasswords &awaited = run.awaitedPasswords;
    awaited.present = awaited.next = {
        .plan = run.input.plan, .profile = run.input.profile, .secrets = run.input.secrets};
    awaited.present.secrets.insert(run.isUndo() ? passwordsInRestoredFiles(run, &FileChange::before)
                                                : replacedPasswords(run));
    if (run.isUndo())
        awaited.next.secrets.insert(passwordsInRestoredFiles(run, &FileChange::after));
    const QStringList changedNames = run.result.review.value_or(Review()).changedPasswordNames;
    for (const QString &name : changedNames) {
        if (!refusalsOf(run, {name}, awaited.next).isEmpty() &&
            refusalsOf(run, {name}, awaited.present).isEmpty())
            awaited.names.append(name);
    }
    run.createsDatabases &= !awaited.names.contains(kDatabasePasswordName);
    return {};
}

void awaitPasswords(Rollout &run)
{
    AwaitedPasswords &awaited = run.awaitedPasswords;
    if (awaited.names.isEmpty())
        return;
    run.showActivity(run.nodeIds(), Text::tr("waits for the password"));
    const QString question =
        run.isUndo() ? Text::tr("Is it done? Otherwise the servers start anyway, and may fail.")
                     : Text::tr("Is it done? Otherwise the nodes start with their previous files.");
    for (QString task = describeTask(run); run.callbacks.askInPause(task, question);) {
        const QStringList refusals = refusalsOf(run, awaited.names, awaited.next);
        if (refusals.isEmpty())
            return awaited.names.clear();
        task = refusals.join(u'\n');
    }
    if (run.isUndo())
        return awaited.names.clear();
    awaitPresentPasswords(run);
    run.fail(run.nodeIds().first(), {Text::tr("The new password was not set on its server")});
}

} // namespace das
