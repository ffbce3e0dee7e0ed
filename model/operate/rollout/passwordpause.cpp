#include "operate/rollout/passwordpause.h"

#include "base/support/text.h"
#include "setup/change/secretchoice.h"
#include "setup/change/settingeffects.h"
#include "setup/run/phases.h"
#include "setup/services/trypasswords.h"

#include <algorithm>

namespace das {

namespace {

/// Reads the passwords that the nodes have before and after an undo. Their own files say which
/// datasource is in use, so the restored ones alone do not tell.
void readPasswordsOfUndo(Rollout &run)
{
    AwaitedPasswords &awaited = run.awaitedPasswords;
    awaited.present.secrets = awaited.next.secrets = {};
    const QStringList nodes = run.nodeIds();
    const QList<SentFiles> homes = run.hosts.readFiles(nodes);
    for (qsizetype i = 0; i < nodes.size(); ++i) {
        if (!homes[i])
            continue;
        const NodePlan &node = *run.input.plan.node(nodes[i]);
        awaited.present.secrets.insert(installedPasswords(run.input, node, *homes[i]));
        awaited.next.secrets.insert(installedPasswords(
            run.input, node, withChanges(*homes[i], run.restoredFiles.value(node.id))));
    }
}

PasswordVerdict verdictOn(const Rollout &run, const QString &name, const ProbeInput &input)
{
    return judgePassword(name, input, [&run] { return run.stopRequest() == StopRequest::Now; });
}

/// Returns the refusals of the awaited passwords, with the values that `input` has for them.
QStringList refusalsOf(const Rollout &run, const ProbeInput &input)
{
    QStringList refusals;
    for (const QString &name : run.awaitedPasswords.names)
        refusals += verdictOn(run, name, input).refusals;
    return refusals;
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
    for (;;) {
        const QStringList refusals = refusalsOf(run, run.awaitedPasswords.present);
        if (refusals.isEmpty() ||
            !run.callbacks.askInPause(
                refusals.join(u'\n'),
                Text::tr(
                    "The nodes need the previous password again. Does the server have it now?")))
            return;
    }
}

} // namespace

QStringList findPasswordsForPause(const Rollout &run, const Review &review)
{
    const auto usesNewDatabase = [](const PendingChanges &pending) {
        return pending.changes.effects.usesNewDatabase;
    };
    if (!run.callbacks.askInPause || !run.schedule.stopsAllServers ||
        (run.createsDatabases && std::ranges::any_of(run.comparison.pending, usesNewDatabase)))
        return {};
    QStringList names = review.changedPasswordNames;
    names.removeIf([](const QString &name) {
        return name != kDatabasePasswordName && name != kSvnPasswordName;
    });
    return names;
}

Result<> findAwaitedPasswords(Rollout &run)
{
    const QStringList names = findPasswordsForPause(run, run.result.review.value_or(Review()));
    if (names.isEmpty() || run.request.kind == DeploymentKind::DryRun)
        return {};
    AwaitedPasswords &awaited = run.awaitedPasswords;
    awaited.present = awaited.next = {
        .plan = run.input.plan, .profile = run.input.profile, .secrets = run.input.secrets};
    if (run.isUndo())
        readPasswordsOfUndo(run);
    else
        awaited.present.secrets.insert(replacedPasswords(run));
    for (const QString &name : names) {
        // A server that cannot be tested may still have the present password.
        if (!verdictOn(run, name, awaited.next).isAccepted &&
            verdictOn(run, name, awaited.present).refusals.isEmpty())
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
        const QStringList refusals = refusalsOf(run, awaited.next);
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
