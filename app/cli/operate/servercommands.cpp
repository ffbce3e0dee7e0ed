#include "cli/operate/commands.h"

#include "base/support/text.h"
#include "cli/frame/acceptrisks.h"
#include "cli/operate/runonhosts.h"
#include "cli/operate/signin.h"
#include "cli/setup/secretsource.h"
#include "operate/status/clustermonitor.h"

namespace das {

namespace {

void controlServers(HostOperation operation, CommandContext &context,
                    const QDateTime &reindexSince = {})
{
    std::optional<DeploymentInput> input = loadPlanToOperate(context);
    if (!input || (operation != HostOperation::Stop && !loadAdminPassword(*input, context)) ||
        !requireKnownNode(*input, context))
        return;
    const Result<SshAccess> access = sshAccessFromPlan(input->plan, context);
    if (!access)
        return context.reportError(ExitUsage, access.error());
    // A folder on this computer can be a copy for another host, and such a copy must not be
    // started.
    const bool isLocal = (isStandalone(input->plan) || areAllNodeAddressesLocal(input->plan)) &&
                         areNodesOnThisComputer(input->plan, *access);
    if (!isLocal && isStandalone(input->plan))
        return context.reportError(ExitUsage, checkSshDeploymentSupport(input->plan).error());
    runOnHosts(*input, operation,
               {.isLocal = isLocal,
                .selectedNode = context.text(u"--node"_s),
                .reindexSince = reindexSince},
               context);
}

void runReindex(CommandContext &context)
{
    const QString text = context.text(u"--since"_s);
    const QDateTime since = QDateTime::fromString(text, Qt::ISODate);
    if (!text.isEmpty() && (!since.isValid() || since > QDateTime::currentDateTime()))
        return context.reportError(
            ExitUsage,
            {Text::tr("--since: %1 is not valid; enter a past time, such as 2026-05-04T11:15")
                 .arg(text)});
    controlServers(HostOperation::Reindex, context, since.toUTC());
}

QList<CommandOption> serverCommandOptions(const QList<CommandOption> &ownOptions)
{
    const QList<CommandOption> options{
        planOption(),
        {u"--node"_s, OptionKind::Text, Text::tr("Only this node"), u"ID"_s, Completion::node()},
        takeOverOption()};
    return options + ownOptions + sshOptions() << secretsOption();
}

} // namespace

Command startCommand()
{
    return {
        u"start"_s,
        Text::tr("Starts the stopped servers in the start order"),
        Text::tr(
            "It changes no files. A host that cannot be reached does not keep the other servers "
            "from starting. Exit code 1: a node failed, or the cluster is not working afterwards."),
        {u"das-setup start orders.dasplan"_s, u"das-setup start orders.dasplan --node receiver2"_s},
        serverCommandOptions({}),
        [](CommandContext &context) { controlServers(HostOperation::Start, context); }};
}

Command stopCommand()
{
    return {
        u"stop"_s,
        Text::tr("Stops the servers in the reverse of the start order"),
        Text::tr("It asks first. Without a terminal, it needs --yes. Exit code 1: a node failed."),
        {u"das-setup stop orders.dasplan"_s},
        serverCommandOptions({skipConfirmationOption()}),
        [](CommandContext &context) { controlServers(HostOperation::Stop, context); }};
}

Command restartCommand()
{
    return {u"restart"_s,
            Text::tr("Stops all servers together, and starts them again"),
            Text::tr("It asks first, and changes no files. The event ports are closed meanwhile. "
                     "With --node or --rolling, a server restarts only while the nodes "
                     "that share its roles are running. Exit code 1: a node failed, or the cluster "
                     "is not working afterwards."),
            {u"das-setup restart orders.dasplan"_s,
             u"das-setup restart orders.dasplan --node indexer1 --yes"_s},
            serverCommandOptions({skipConfirmationOption(),
                                  acceptOption(std::array{Risk::FailedTest, Risk::EventLoss}),
                                  rollingOption()}),
            [](CommandContext &context) { controlServers(HostOperation::Restart, context); }};
}

Command reindexCommand()
{
    return {
        u"reindex"_s,
        Text::tr("Has the events indexed again that searches can miss"),
        Text::tr("Use it when the status warns of a gap in the search index. It needs the "
                 "administrator's password, and all indexers must be running. It waits up to "
                 "three minutes until searches find the events, and fails otherwise."),
        {u"das-setup reindex orders.dasplan"_s},
        QList<CommandOption>{
            planOption(),
            {u"--since"_s, OptionKind::Text,
             Text::tr("Also indexes all events since this local time, such as 2026-05-04T11:15"),
             u"TIME"_s},
            takeOverOption()} +
                sshOptions()
            << secretsOption(),
        runReindex};
}

} // namespace das
