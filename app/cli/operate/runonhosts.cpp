#include "cli/operate/runonhosts.h"

#include "base/support/text.h"
#include "cli/frame/acceptrisks.h"
#include "cli/operate/signin.h"
#include "cli/operate/statusreport.h"
#include "cli/setup/secretsource.h"
#include "operate/rollout/formernodes.h"
#include "setup/output/clientsteps.h"

namespace das {

namespace {

bool confirmSignIn(const QStringList &nodes, DeploymentKind kind, CommandContext &context)
{
    if (context.hasFlag(u"--yes"_s))
        return true;
    if (kind != DeploymentKind::Deploy)
        return false;
    context.printMessage(formerNodesText(nodes));
    return confirm(Text::tr("Sign in there, to see whether a node must be removed?"), context);
}

/// Prints the URLs of the management console and the dashboards, and suggests the test event.
void printNextSteps(const DeploymentInput &input, const CommandContext &context)
{
    context.print(Text::tr("Management console: %1").arg(consoleUrl(*input.profile, input.plan)));
    if (const QString url = dashboardUrl(*input.profile, input.plan); !url.isEmpty())
        context.print(Text::tr("Dashboards: %1").arg(url));
    context.print(Text::tr("To check that events arrive, run: das-setup status --event"));
}

/// Enters the values of --user and --owner in the plan file if it has none, so that later commands
/// and other administrators need no options.
void saveSignInOptions(const DeploymentInput &input, const CommandContext &context)
{
    SshPlan ssh = input.plan.ssh;
    if (ssh.user.isEmpty())
        ssh.user = context.text(u"--user"_s);
    if (ssh.owner.isEmpty())
        ssh.owner = context.text(u"--owner"_s);
    if (ssh == input.plan.ssh)
        return;
    const Result<> saved = updatePlanFile(input.planFile, [&ssh](ClusterPlan &plan) {
        plan.ssh.user = ssh.user;
        plan.ssh.owner = ssh.owner;
    });
    context.printMessage(
        saved ? Text::tr("The options --user and --owner were saved in %1, so later commands do "
                         "not need them.")
                    .arg(input.planFile)
              : Text::tr("The options --user and --owner were not saved in the plan: %1")
                    .arg(saved.error().text()));
}

/// Adds the SSH settings and the flags of the command line to `input` and `options`. Reports an
/// error and returns false if those settings are not valid.
bool applyCommandLine(DeploymentInput &input, RolloutOptions &options, CommandContext &context)
{
    if (!options.isLocal) {
        const Result<SshAccess> access = sshAccessFromPlan(input.plan, context);
        if (!access) {
            context.reportError(ExitUsage, access.error());
            return false;
        }
        options.access = *access;
        input.plan.ssh.user = access->user; // The nodes store these two with the plan.
        input.plan.ssh.owner = access->owner;
    }
    options.skipsHostChecks = context.hasFlag(u"--skip-host-checks"_s);
    options.givesUpFormerNodes = context.hasFlag(u"--give-up"_s);
    options.isRolling = context.hasFlag(u"--rolling"_s);
    options.createsDatabases = !context.hasFlag(u"--no-databases"_s);
    options.waitsForCopies = !acceptedRisks(context).contains(Risk::DataLeftBehind);
    options.signIn = terminalSignInCallbacks(context);
    return true;
}

/// Returns `callbacks` with a report of the review that also names the options which help with it.
RunCallbacks callbacksWithHints(RunCallbacks callbacks, const CommandContext &context)
{
    callbacks.reportReview = [&context,
                              printReview = callbacks.reportReview](const Review &review) {
        printReview(review);
        if (review.hasUnreachableFormerNodes && !context.hasFlag(u"--give-up"_s))
            context.printMessage(Text::tr("If a host is gone for good, use --give-up."));
    };
    return callbacks;
}

QList<Row> causeRows(const RolloutResult &result)
{
    // The lines of the nodes and of their issues already contain the cause of an error.
    if (result.status == DeploymentResult::Status::Failed)
        return {};
    return formatCauses(result.diagnosis, ReportLength::Short);
}

} // namespace

CommandOption rollingOption()
{
    return {u"--rolling"_s, OptionKind::Flag,
            Text::tr("Restarts one server at a time, for a cluster that cannot pause. This can "
                     "damage Spark and the search index")};
}

std::optional<RolloutResult> askHosts(DeploymentInput input, DeploymentKind kind,
                                      RolloutOptions options, CommandContext &context,
                                      const std::function<void(const Review &)> &showReview)
{
    if (!applyCommandLine(input, options, context))
        return std::nullopt;
    options.confirmSignIn = [&](const QStringList &nodes) {
        return confirmSignIn(nodes, kind, context);
    };

    using enum DeploymentKind;
    TerminalRun run(context, {.isOffline = options.isLocal,
                              .printsStates = kind != Compare && kind != History});
    RunCallbacks callbacks = callbacksWithHints(run.callbacks(input), context);
    if (showReview)
        callbacks.reportReview = showReview;
    const Result<RolloutResult> result = deployOnHosts(input, {.kind = kind}, options, callbacks);
    if (!result)
        context.reportError(result.error());
    return result ? std::optional(*result) : std::nullopt;
}

void runOnHosts(const DeploymentInput &input, DeploymentKind kind, const RolloutOptions &options,
                CommandContext &context)
{
    const std::optional<RolloutResult> result = askHosts(input, kind, options, context);
    if (!result)
        return;
    if (hasDeployedNodes(*result, kind)) {
        saveSignInOptions(input, context);
        recordPasswordsOfRun(input, *result, context);
    }
    const ResultDetails details{.isPreview = kind == DeploymentKind::DryRun,
                                .causes = causeRows(*result)};
    if (printResult(*result, details, context) && result->outcome.isComplete() &&
        kind == DeploymentKind::Deploy)
        printNextSteps(input, context);
}

void runOnHosts(DeploymentInput input, HostOperation operation, RolloutOptions options,
                CommandContext &context)
{
    if (!applyCommandLine(input, options, context))
        return;
    // The warnings are the result of a check, so they are printed at its end.
    const bool isCheck = operation == HostOperation::Check;
    const TerminalRunStyle style{.isOffline = options.isLocal,
                                 .printsWarnings = !isCheck,
                                 .printsStates = operation != HostOperation::Reindex};
    const Result<RolloutResult> result =
        operateHosts(input, operation, options,
                     callbacksWithHints(TerminalRun(context, style).callbacks(input), context));
    if (!result)
        return context.reportError(result.error());
    printResult(*result,
                {.isPreview = isCheck, .listsWarnings = isCheck, .causes = causeRows(*result)},
                context);
}

} // namespace das
