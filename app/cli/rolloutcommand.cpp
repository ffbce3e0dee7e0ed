#include "cli/commands.h"
#include "cli/interruption.h"
#include "cli/secretsource.h"
#include "export/ansible.h"
#include "probe/preparedatabases.h"
#include "rollout/rollout.h"
#include "support/text.h"

namespace das {

namespace {

/// A node that the last deployment took out, where that one is taken back.
bool staysOut(const NodeProgress &node)
{
    return node.step == RolloutStep::Waiting && node.group == 0 && !node.due.isEmpty();
}

/// "joined", as the lines of the verb begin.
QString stateOf(const NodeProgress &node)
{
    if (node.hasFailed)
        return u"failed"_s;
    switch (node.step) {
    case RolloutStep::Waiting:
        return staysOut(node) ? u"stopped"_s : u"waiting"_s;
    case RolloutStep::Reached:
        return u"reached"_s;
    case RolloutStep::Configured:
        return u"configured"_s;
    case RolloutStep::Started:
        return u"started"_s;
    case RolloutStep::Joined:
        return u"joined"_s;
    case RolloutStep::PutBack:
        return u"restored"_s;
    case RolloutStep::Left:
        break;
    }
    return u"removed"_s;
}

QString lineOf(const NodeProgress &node)
{
    QString line = stateOf(node).leftJustified(12) + node.node;
    if (const QString said =
            node.step > RolloutStep::Reached || node.due.isEmpty() || !node.said.isEmpty()
                ? node.said
                : node.due;
        !said.isEmpty())
        line += u"  "_s + said;
    if (!node.remedy.isEmpty())
        line += u". "_s + node.remedy;
    return line;
}

/// Says on err what is new since it was told last; answers false once Ctrl-C was pressed.
ProgressCallback progressPrinter(const Interruption &interruption, const CommandContext &context)
{
    return [&, told = QHash<QString, QString>(),
            isStopping = false](const QList<NodeProgress> &nodes) mutable {
        for (const NodeProgress &node : nodes) {
            const QString line = lineOf(node);
            const bool isTelling = node.step != RolloutStep::Waiting || !node.due.isEmpty();
            if (isTelling && told.value(node.node) != line)
                context.printMessage(line);
            told.insert(node.node, line);
        }
        if (interruption.isStopRequested() && !std::exchange(isStopping, true))
            context.printMessage(
                Text::tr("Stopping after the current step. Running servers keep running"));
        return !isStopping;
    };
}

RolloutAccess accessOf(const CommandContext &context)
{
    RolloutAccess access{.user = context.text(u"--user"_s),
                         .owner = context.text(u"--owner"_s),
                         .settings = context.text(u"--settings"_s)};
    if (!access.owner.isEmpty())
        access.sudoPassword =
            promptForPassword(Text::tr("Password for sudo on the nodes (may be empty)"), context)
                .value_or(QString());
    return access;
}

/// Shows the keys of hosts that are new, and says whether they are trusted.
bool areKeysAccepted(const QList<NodeProgress> &nodes, const CommandContext &context)
{
    int count = 0;
    for (const NodeProgress &node : nodes) {
        if (node.newKey.isEmpty())
            continue;
        ++count;
        context.printMessage(u"new key     %1  %2"_s.arg(node.node, node.newKey));
    }
    return context.hasFlag(u"--new-keys"_s) ||
           context.askYesNo(Text::tr("%n unknown host keys. Trust them?", nullptr, count));
}

/// Names the nodes that the plan has no more, and asks whether they may be taken out.
bool mayLeave(const RolloutEnd &end, const CommandContext &context)
{
    for (const NodeProgress &node : end.nodes) {
        if (!node.due.isEmpty())
            context.printMessage(lineOf(node));
    }
    return context.askYesNo(
        Text::tr("%n nodes are not in the plan. Stop their servers and restore the original files?",
                 nullptr, int(end.leaving)));
}

RolloutKind kindOf(const CommandContext &context)
{
    if (context.hasFlag(u"--check"_s))
        return RolloutKind::Look;
    if (context.hasFlag(u"--dry-run"_s))
        return RolloutKind::DryRun;
    return context.hasFlag(u"--back"_s) ? RolloutKind::PutBack : RolloutKind::Rollout;
}

/// Runs it, and again once somebody has agreed to what it stopped for. std::nullopt: nobody did.
std::optional<Result<RolloutEnd>> runAsked(const std::function<Result<RolloutEnd>()> &run,
                                           RolloutAccess &access, CommandContext &context)
{
    Result<RolloutEnd> end = run();
    while (end && std::ranges::any_of(end->nodes, isNewHost)) { // a slow one may show up later
        if (!areKeysAccepted(end->nodes, context)) {
            context.reportError(
                ExitIssuesFound,
                {Text::tr("nothing was changed; use --new-keys to trust unknown host keys")});
            return std::nullopt;
        }
        for (const NodeProgress &node : std::as_const(end->nodes))
            access.acceptedKeys.append(node.newKey);
        end = run();
    }
    if (end && !end->other.isEmpty()) {
        if (!context.askYesNo(Text::tr("Another deployment has not finished (%1). Continue anyway?")
                                  .arg(end->other))) {
            context.reportError(ExitUsage,
                                {Text::tr("nothing was changed; --yes answers the question")});
            return std::nullopt;
        }
        access.takesOver = true;
        end = run();
    }
    if (!end || end->leaving == 0)
        return end;
    if (!mayLeave(*end, context)) {
        context.reportError(ExitUsage, {Text::tr("nothing was changed; use --yes to confirm")});
        return std::nullopt;
    }
    access.pause = RolloutPause::None;
    return run();
}

/// A line for each node, and what it lacks.
void printNodes(const QList<NodeProgress> &nodes, RolloutKind kind, const CommandContext &context)
{
    for (const NodeProgress &node : nodes) {
        context.print(lineOf(node));
        if (kind != RolloutKind::Look)
            continue;
        for (const QString &line : node.log) {
            if (!line.startsWith("ok "_L1))
                context.print(u"            "_s + line);
        }
    }
}

void runRollout(CommandContext &context)
{
    std::optional<ClusterWork> work = loadValidPlan(context);
    if (!work)
        return;
    if (const Result<> fits = checkRollout(work->plan); !fits)
        return context.reportError(ExitUsage, fits.error());
    if (const Result<QString> ansible = findAnsible(); !ansible)
        return context.reportError(ExitUsage, ansible.error());
    if (!work->source.isEmpty() && !openProductPack(*work, work->source, context))
        return;
    if (context.hasFlag(u"--back"_s) && context.hasFlag(u"--dry-run"_s))
        return context.reportError(ExitUsage, {Text::tr("--dry-run cannot be used with --back")});
    const RolloutKind kind = kindOf(context);
    const bool needsSecrets = kind == RolloutKind::Rollout || kind == RolloutKind::DryRun;
    if (needsSecrets && !loadPlanSecrets(*work, false, context))
        return;
    if (kind == RolloutKind::PutBack && !context.hasFlag(u"--yes"_s) &&
        !context.askYesNo(
            Text::tr("Restore the files as they were before the last deployment? Servers "
                     "that it started stop; all others restart.")))
        return context.reportError(ExitUsage,
                                   {Text::tr("nothing was changed; use --yes to confirm")});
    RolloutAccess access = accessOf(context);
    if (context.hasFlag(u"--yes"_s)) {
        access.pause = RolloutPause::None;
        access.takesOver = true;
    }
    const Interruption interruption;
    const ProgressCallback tell = progressPrinter(interruption, context);
    const auto run = [&] {
        return rollout(*work, kind, access, tell,
                       context.hasFlag(u"--no-databases"_s) ? RolloutPreparation()
                                                            : databasePreparationStep(*work));
    };
    const std::optional<Result<RolloutEnd>> asked = runAsked(run, access, context);
    if (!asked)
        return;
    const Result<RolloutEnd> &end = *asked;
    if (!end)
        return context.reportError(end.error());
    printNodes(end->nodes, kind, context);
    if (!end->warning.isEmpty())
        context.printMessage(end->warning);
    if (std::ranges::any_of(end->nodes, staysOut))
        context.printMessage(Text::tr(
            "To start the stopped nodes again, run `das-setup rollout` with the previous plan"));
    if (!end->isDone)
        context.exitCode = ExitIssuesFound;
}

} // namespace

CommandOption trustNewHostKeysOption()
{
    return {u"--new-keys"_s, OptionKind::Flag,
            Text::tr("Trusts unknown host keys. A changed host key is always rejected")};
}

CommandOption settingsOption()
{
    return {u"--settings"_s, OptionKind::Text,
            Text::tr("Settings for the playbooks, as in settings.yml of `das-setup ansible`"),
            u"FILE"_s, Completion::file(u"yml"_s)};
}

Command rolloutCommand()
{
    return {
        u"rollout"_s,
        Text::tr("Deploys the plan over SSH and starts the nodes"),
        Text::tr("It checks all nodes first, and configures all of them or none. Missing databases "
                 "and tables are created. Running servers restart one after another, and only if "
                 "their files changed. Ctrl-C stops after the current step; the same command "
                 "resumes from there. Exit code 1: a node failed."),
        {u"das-setup rollout orders.dasplan --user admin --owner wso2 --check"_s,
         u"das-setup rollout orders.dasplan --user admin --owner wso2"_s,
         u"das-setup rollout orders.dasplan --back"_s},
        {planOption(),
         {u"--dry-run"_s, OptionKind::Flag,
          Text::tr("Shows what would be done on each node, and changes nothing")},
         {u"--back"_s, OptionKind::Flag,
          Text::tr("Restores the files as they were before the last deployment")},
         {u"--yes"_s, OptionKind::Flag,
          Text::tr("Skips the confirmation for --back and for removed nodes")},
         {u"--check"_s, OptionKind::Flag,
          Text::tr("Checks the nodes only: Java, disk space, clock, host names, ports, limits and "
                   "connections")},
         {u"--no-databases"_s, OptionKind::Flag, Text::tr("Does not create databases and tables")},
         {u"--user"_s, OptionKind::Text,
          Text::tr("The SSH user. Default: from your SSH configuration"), u"NAME"_s,
          Completion::user()},
         {u"--owner"_s, OptionKind::Text,
          Text::tr(
              "The user that owns the installation folders and runs the servers. Requires sudo. "
              "Default: the owner of each folder, who must be the SSH user unless that is root"),
          u"NAME"_s, Completion::user()},
         trustNewHostKeysOption(),
         settingsOption(),
         secretsOption()},
        runRollout};
}

} // namespace das
