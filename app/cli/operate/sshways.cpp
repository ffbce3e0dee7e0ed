// Gives the commands `keys`, `deploy`, `diff` and `undo` their options and their ways over SSH.
#include "cli/operate/commands.h"

#include "base/plan/secretsfile.h"
#include "base/support/fileio.h"
#include "base/support/text.h"
#include "cli/operate/runonhosts.h"
#include "cli/operate/signin.h"
#include "cli/setup/secretsource.h"
#include "cli/setup/sharedsteps.h"
#include "operate/status/hostclient.h"
#include "operate/status/nodekeystore.h"
#include "setup/keys/keypair.h"

namespace das {

namespace {

/// Returns the options for hosts that `deploy` and `undo` have in common.
QList<CommandOption> rolloutOptions()
{
    const CommandOption noDatabases{u"--no-databases"_s, OptionKind::Flag,
                                    Text::tr("Does not create databases and tables")};
    return QList{rollingOption(), noDatabases} + sshOptions();
}

/// The names of those of rolloutOptions() that do not concern SSH.
const QStringList kRolloutFlags{u"--rolling"_s, u"--no-databases"_s};

bool requireSshSupport(const ClusterPlan &plan, CommandContext &context)
{
    const Result<> supported = checkSshDeploymentSupport(plan);
    if (!supported)
        context.reportError(ExitUsage, supported.error());
    return supported.has_value();
}

/// Reports an option of `deploy` that contradicts another one. Returns true if it did.
bool rejectDeployOptions(CommandContext &context)
{
    const bool isLocal = context.hasFlag(u"--local"_s);
    const bool isCheck = context.hasFlag(u"--check"_s);
    QStringList optionsForHosts = kRolloutFlags + sshOptionNames() << u"--give-up"_s;
    if (!isCheck)
        optionsForHosts.append(u"--skip-host-checks"_s);
    if ((isLocal && rejectOptions(optionsForHosts, u"--local"_s, context)) ||
        (isCheck && rejectOptions({u"--node"_s, u"--dry-run"_s}, u"--check"_s, context)))
        return true;
    if (!isLocal && !context.text(u"--node"_s).isEmpty())
        context.reportError(ExitUsage, {Text::tr("--node can only be used with --local")});
    return context.exitCode != ExitDone;
}

QList<Baseline> baselinesForHosts(const DeploymentInput &input)
{
    return input.source.isEmpty() ? knownBaselines(input) : bundleBaselines(input);
}

/// Loads the plan with its stored passwords. The run asks for the others that it needs.
std::optional<DeploymentInput> loadInputForHosts(bool isLocal, CommandContext &context)
{
    const std::optional<WritablePlan> plan =
        isLocal ? loadPlanToWrite(PlanUse::Folders, folderBaselines, context)
                : loadPlanToWrite(PlanUse::Hosts, baselinesForHosts, context);
    if (!plan || (!isLocal && !requireSshSupport(plan->input.plan, context)))
        return std::nullopt;
    return plan->input;
}

void deployOrCheckHosts(CommandContext &context)
{
    const bool isLocal = context.hasFlag(u"--local"_s);
    if (context.hasFlag(u"--check"_s)) {
        const QStringList optionsForChanges{u"--yes"_s, u"--accept"_s, u"--take-over"_s,
                                            u"--give-up"_s};
        if (rejectOptions(optionsForChanges + kRolloutFlags, u"--check"_s, context))
            return;
        if (const std::optional<DeploymentInput> input = loadInputForHosts(isLocal, context))
            runOnHosts(*input, HostOperation::Check, {.isLocal = isLocal}, context);
        return;
    }
    const std::optional<DeploymentKind> kind = deploymentOrDryRun(context);
    if (!kind)
        return;
    if (const std::optional<DeploymentInput> input = loadInputForHosts(isLocal, context))
        runOnHosts(*input, *kind, {.isLocal = isLocal}, context);
}

bool shouldAskNodes(const ClusterPlan &plan, const CommandContext &context)
{
    SshAccess access = sshAccessFromPlan(plan);
    // Before the first deployment, the owner may come from the test of HDFS, and not from SSH.
    if (!plan.eventStore.dataNodes.isEmpty() && !plan.security.clusterPasswordExists &&
        !plan.security.adminPasswordExists)
        access.owner.clear();
    const bool canSignIn = access != SshAccess() ||
                           !(context.text(u"--user"_s) + context.text(u"--owner"_s)).isEmpty();
    return canSignIn && !context.hasFlag(u"--offline"_s) && checkSshDeploymentSupport(plan);
}

void diffInEitherWay(CommandContext &context)
{
    const std::optional<DeploymentInput> input = loadPlanToCompare(context);
    if (!input)
        return;
    if (!shouldAskNodes(input->plan, context)) {
        if (!rejectOptionsForSsh(sshOptionNames(), context))
            compareOnThisComputer(*input, context);
        return;
    }
    if (!requireValidPlan(*input, PlanUse::Operation, context))
        return;
    const auto printReview = [&](const Review &review) {
        printDiffs(review, input->plan, u"deploy"_s, context);
    };
    if (const auto result = askHosts(*input, DeploymentKind::Compare, {}, context, printReview))
        reportFailedComparison(*result, context);
}

QJsonObject deploymentToJson(const PastDeployment &deployment)
{
    QJsonArray settings;
    for (const SettingChange &change : deployment.settings)
        settings.append(QJsonObject{
            {u"key"_s, change.key}, {u"before"_s, change.before}, {u"after"_s, change.after}});
    return {{u"time"_s, deployment.time.toString(Qt::ISODate)},
            {u"user"_s, deployment.author},
            {u"nodes"_s, QJsonArray::fromStringList(deployment.backups.keys())},
            {u"reason"_s, deployment.reason},
            {u"hasBackups"_s, deployment.hasBackups},
            {u"settings"_s, settings}};
}

/// Prints the deployments that are in effect, starting with the one that the next undo reverts.
void printHistory(const DeploymentInput &input, CommandContext &context)
{
    const std::optional<RolloutResult> result =
        askHosts(input, DeploymentKind::History, {}, context);
    if (!result)
        return;
    QList<PastDeployment> newestFirst = result->history;
    std::ranges::reverse(newestFirst);
    for (const PastDeployment &deployment : std::as_const(newestFirst)) {
        context.printListItem(deployment.timeAndAuthor() + u"  "_s +
                                  deployment.backups.keys().join(u", "_s),
                              deploymentToJson(deployment));
        for (const QString &line :
             context.wantsJson() ? QStringList() : deployment.describeChanges())
            context.print(unbreakable(u"    "_s + line));
    }
    context.printJsonItems();
    if (result->hasInterruptedUndo)
        context.printMessage(result->warning);
    if (!reportFailedNodes(*result, context) && result->history.isEmpty() &&
        !result->hasInterruptedUndo)
        context.printMessage(Text::tr("No deployment to undo"));
}

void undoOverSsh(CommandContext &context)
{
    if (rejectOptions({u"--force"_s, u"--remove-restored"_s}, u"SSH"_s, context))
        return;
    std::optional<DeploymentInput> input = loadPlanToOperate(context);
    if (!input || !requireSshSupport(input->plan, context))
        return;
    if (context.hasFlag(u"--list"_s))
        return printHistory(*input, context);
    if (loadAdminPassword(*input, context))
        runOnHosts(*input, DeploymentKind::Undo, {}, context);
}

void undoInEitherWay(CommandContext &context)
{
    if (!checkUndoOptions(kRolloutFlags, context))
        return;
    const bool hasPlan = namesPlanFile(context);
    if (hasPlan && !context.hasFlag(u"--local"_s))
        return undoOverSsh(context);
    if (!rejectOptions(kRolloutFlags + sshOptionNames() << u"--secrets"_s,
                       hasPlan ? u"--local"_s : u"FOLDER"_s, context))
        undoInFolders(context);
}

Result<KeyPair> saveKeystore(const DeploymentInput &input, const NodeKeystore &keystore,
                             const CommandContext &context)
{
    const Result<> savedPassword =
        keystore.password.isEmpty()
            ? Result<>()
            : saveSecretForPlan(context.planFile(), kKeystorePasswordName, keystore.password);
    return savedPassword
        .and_then([&] {
            return keystore.clusterPassword.isEmpty()
                       ? Result<>()
                       : saveSecretForPlan(context.planFile(), kClusterPasswordName,
                                           keystore.clusterPassword);
        })
        .and_then([&] { return saveKeystoreOfNodes(input.plan, input.planFile, keystore.bytes); })
        .and_then([&input](const KeyPair &keyPair) {
            return enterKeystoreInPlanFile(input, keyPair.keystore).transform([&keyPair] {
                return keyPair;
            });
        });
}

void fetchKeystore(CommandContext &context)
{
    if (rejectOptions({u"--renew"_s}, u"--from-nodes"_s, context))
        return;
    const std::optional<DeploymentInput> input = loadPlanToOperate(context);
    if (!input)
        return;
    const Result<SshAccess> access = sshAccessFromPlan(input->plan, context);
    if (!access)
        return context.reportError(ExitUsage, access.error());
    const Result<NodeKeystore> keystore = readKeystoreFromNodes(
        *input, {.access = *access, .signIn = terminalSignInCallbacks(context)});
    const Result<KeyPair> keyPair = keystore.and_then(
        [&](const NodeKeystore &read) { return saveKeystore(*input, read, context); });
    if (!keyPair)
        return context.reportError(ExitFailure, keyPair.error());
    context.printMessage(Text::tr("Fetched the keystore from %1. Keep it private, and back it up.")
                             .arg(keystore->node));
    context.printMessage(keystore->password.isEmpty()
                             ? Text::tr("Its password could not be read from carbon.xml.")
                             : Text::tr("Its password was saved in %1.")
                                   .arg(secretsFilePathForPlan(input->planFile)));
    if (!keystore->clusterPassword.isEmpty())
        context.printMessage(Text::tr("The cluster password was saved in %1.")
                                 .arg(secretsFilePathForPlan(input->planFile)));
    context.print(Text::tr("Keystore: %1").arg(keyPair->keystore));
    context.print(Text::tr("Certificate: %1").arg(certificatePathForKeystore(keyPair->keystore)));
}

void extendKeysCommand(Command &command)
{
    const CommandOption fromNodes{u"--from-nodes"_s, OptionKind::Flag,
                                  Text::tr("Fetches the keystore, its password and the cluster "
                                           "password from a node over SSH, and saves them "
                                           "beside the plan")};
    command.insertOptionsBefore(u"--secrets"_s, QList{fromNodes} + sshOptions());
    command.run = [createKeyPair = command.run](CommandContext &context) {
        if (context.hasFlag(u"--from-nodes"_s))
            fetchKeystore(context);
        else if (context.givenOptions(sshOptionNames()).isEmpty())
            createKeyPair(context);
        else
            context.reportError(
                ExitUsage,
                {Text::tr("--user, --owner and --new-keys can only be used with --from-nodes")});
    };
}

void extendDeployCommand(Command &command)
{
    command.insertOptionsBefore(
        u"--dry-run"_s,
        {{u"--check"_s, OptionKind::Flag,
          Text::tr("Checks the nodes only: Java, disk space, clock, host names, ports, limits and "
                   "connections. With --local, it checks this computer")}});
    command.insertOptionsBefore(
        u"--accept"_s,
        {{u"--skip-host-checks"_s, OptionKind::Flag,
          Text::tr(
              "Checks only Java and the installation folder of each host, and tests no service "
              "before a restart")},
         {u"--give-up"_s, OptionKind::Flag,
          Text::tr("Gives up the nodes that are no longer in the plan and cannot be reached. "
                   "Otherwise, each deployment tries to remove them")}});
    command.insertOptionsBefore(u"--secrets"_s, rolloutOptions());
    command.run = [deployLocally = command.run](CommandContext &context) {
        if (rejectDeployOptions(context))
            return;
        if (context.hasFlag(u"--local"_s) && !context.hasFlag(u"--check"_s))
            deployLocally(context);
        else
            deployOrCheckHosts(context);
    };
}

void extendDiffCommand(Command &command)
{
    command.insertOptionsBefore(u"--secrets"_s, sshOptions());
    command.run = diffInEitherWay;
}

void extendUndoCommand(Command &command)
{
    command.options << rolloutOptions() << secretsOption();
    command.run = undoInEitherWay;
}

} // namespace

void addSshWays(QList<Command> &commands)
{
    const auto commandNamed = [&commands](const QString &name) -> Command & {
        return *std::ranges::find(commands, name, &Command::name);
    };
    extendKeysCommand(commandNamed(u"keys"_s));
    extendDiffCommand(commandNamed(u"diff"_s));
    extendDeployCommand(commandNamed(u"deploy"_s));
    extendUndoCommand(commandNamed(u"undo"_s));
}

} // namespace das
