#include "cli/setup/commands.h"

#include "base/support/shellquote.h"
#include "base/support/text.h"
#include "cli/frame/interruption.h"
#include "sandbox/sandbox.h"

#include <QDir>
#include <QThread>

#include <sstream>

namespace das {

namespace {

/// Returns `path` relative to the current folder if it is below that folder.
QString shortSandboxPath(const QString &path)
{
    const QString relativePath = QDir::current().relativeFilePath(path);
    return relativePath.startsWith(".."_L1) ? path : relativePath;
}

/// Runs a das-setup subcommand on the plan file of the sandbox (a trial cluster on this computer).
/// Prints the subcommand's output only if it fails for another reason than `interruption`.
Result<> runSubcommandForSandbox(const Sandbox &sandbox, const QStringList &command,
                                 const Interruption &interruption, const CommandContext &context)
{
    const QStringList files{sandbox.input().planFile, u"--secrets"_s, sandbox.secretsFile()};
    std::istringstream emptyInputStream;
    std::ostringstream output;
    if (runCli(context.commands, QStringList{u"das-setup"_s} + command + files,
               {emptyInputStream, output, output}) == ExitDone)
        return {};
    if (!interruption.isStopRequested())
        context.streams.err << output.str();
    return fail(Text::tr("%1 has failed").arg(u"das-setup "_s + command.first()));
}

void printSandboxSummary(const Sandbox &sandbox, const CommandContext &context)
{
    const ClusterPlan &plan = sandbox.input().plan;
    const auto printRow = [&context](const QString &name, const QString &value) {
        context.print(u"  "_s + name.leftJustified(12) + u' ' + value);
    };
    context.print(Text::tr("The connection tests have passed, and the plan is deployed."));
    printRow(Text::tr("Plan"), shortSandboxPath(sandbox.input().planFile));
    printRow(Text::tr("Passwords"), shortSandboxPath(sandbox.secretsFile()));
    printRow(u"MariaDB"_s, u"%1:%2"_s.arg(plan.connection().host).arg(plan.connection().port));
    printRow(u"Subversion"_s, plan.deploymentSync.url);
    for (const NodePlan &node : plan.nodes)
        printRow(node.id, u"%1 (%2)"_s.arg(shortSandboxPath(node.home),
                                           roleNames(node.roles).join(u", "_s)));
    context.print(sandbox.packContainsServer()
                      ? Text::tr("The nodes have started, and listen on all network interfaces. "
                                 "Sign in as admin, with admin.password from the file above.")
                      : Text::tr("This pack contains no server, so no jars were downloaded and "
                                 "the nodes cannot start. To start them, use --pack with the zip "
                                 "from WSO2."));
}

Result<> waitForInterruption(Sandbox &sandbox, const Interruption &interruption,
                             CommandContext &context)
{
    context.setPlanFile(shortSandboxPath(sandbox.input().planFile));
    context.print(Text::tr("The sandbox runs until you press Ctrl-C. In another terminal, try:"));
    context.print(sandbox.packContainsServer()
                      ? u"  das-setup status"_s
                      : u"  das-setup test"_s +
                            unbreakable(u" --secrets "_s +
                                        shellQuoted(shortSandboxPath(sandbox.secretsFile()))));
    context.streams.out.flush();
    while (!interruption.isStopRequested()) {
        if (const Result<> running = sandbox.checkDatabaseAndSvnRunning(); !running)
            return running;
        QThread::msleep(100);
    }
    return {};
}

void runSandbox(CommandContext &context)
{
    const Interruption interruption;
    const auto reportStep = [&context](const QString &step) { context.printMessage(step); };
    Sandbox sandbox({context.text(u"DIR"_s), context.text(u"--pack"_s), reportStep,
                     [&interruption] { return interruption.isStopRequested(); }});
    const Result<> result =
        sandbox.start()
            .and_then([&] {
                reportStep(Text::tr("Testing the connections..."));
                return runSubcommandForSandbox(sandbox, {u"test"_s, u"--timeout=60"_s},
                                               interruption, context);
            })
            .and_then([&] {
                return runSubcommandForSandbox(sandbox, {u"deploy"_s, u"--local"_s, u"--yes"_s},
                                               interruption, context);
            })
            .and_then(
                [&] { return sandbox.packContainsServer() ? sandbox.startNodes() : Result<>(); })
            .and_then([&] {
                printSandboxSummary(sandbox, context);
                return context.hasFlag(u"--once"_s)
                           ? Result<>()
                           : waitForInterruption(sandbox, interruption, context);
            });
    if (result || interruption.isStopRequested())
        reportStep(Text::tr("Stopping the sandbox..."));
    else
        context.reportError(ExitFailure, result.error());
}

} // namespace

Command sandboxCommand()
{
    return {u"sandbox"_s,
            Text::tr("Runs a small cluster on this computer, to try DAS Setup"),
            Text::tr("It starts MariaDB and Subversion on 127.0.0.1, writes DIR/sandbox.dasplan "
                     "and DIR/secrets.json, creates the databases, and deploys the nodes into DIR. "
                     "All servers stop with Ctrl-C. The same command starts them again."),
            {u"das-setup sandbox trial"_s, u"das-setup sandbox trial --pack wso2das-3.1.0.zip"_s},
            {{u"DIR"_s,
              OptionKind::Required,
              Text::tr("A new folder, or the folder of an earlier sandbox"),
              {},
              Completion::folder()},
             {u"--pack"_s, OptionKind::Text,
              Text::tr("The zip from WSO2. With it, the nodes start too, which needs Maven and "
                       "Java 8. Default: a sample pack without a server"),
              u"ZIP"_s, Completion::file(u"zip"_s)},
             {u"--once"_s, OptionKind::Flag,
              Text::tr("Stops the servers as soon as the sandbox is complete")}},
            runSandbox};
}

} // namespace das
