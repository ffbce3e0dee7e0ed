#include "setup/script/nodeclient.h"

#include "base/support/oneline.h"
#include "base/support/text.h"
#include "setup/script/folderscript.h"
#include "setup/script/logging.h"

#include <QScopedValueRollback>

namespace das {

namespace {

/// The time limit of a node.sh command, as a multiple of the configured timeout. The command may
/// have to wait for a restart that stops the server, starts it, and retries the start.
constexpr int kCommandTimeoutMultiplier = 4;
constexpr std::chrono::seconds kExtraTimeForConnecting{120};
constexpr qsizetype kMaxFailureCauseLength = 600;

QString describeOutputForLog(const NodeOutput &output)
{
    const QString cause = output.failure.value_or(NodeFailure()).cause;
    if (output.exitCode < 0)
        return cause;
    const QString code = u"exit code %1"_s.arg(output.exitCode);
    // The exit code 1 is an answer, and no failure. DeploymentRun::fail() logs it if it is one.
    return output.exitCode > kExitCodeHasChanges ? code + u": "_s + cause : code;
}

SentFiles toSentFiles(const NodeOutput &result, const QString &node)
{
    if (result.failure)
        return std::unexpected(*result.failure);
    const Result<QList<HomeInMemory>> homes = parseSentHomes(result.output, node);
    if (!homes)
        return std::unexpected(NodeFailure{homes.error().message});
    if (homes->isEmpty())
        return std::unexpected(NodeFailure{Text::tr("The node has not sent its files")});
    return homes->first();
}

} // namespace

NodeClient::NodeClient(const DeploymentInput &input, CancelCheck isCancelled)
    : m_input(input),
      m_isCancelled(std::move(isCancelled))
{
    for (const NodePlan &node : input.plan.nodes)
        m_nodes.insert(node.id, node);
}

QList<NodeInstallation> NodeClient::readInstallations(const QStringList &nodes)
{
    QList<NodeCommandLine> commands;
    for (const QString &name : nodes)
        commands.append({name, {u"inspect"_s, u"--members"_s}});
    QList<NodeInstallation> installations;
    for (const NodeOutput &result : run(commands))
        installations.append(installationOf(nodes[installations.size()], result.failure,
                                            parseKeyValueOutput(result.output)));
    return installations;
}

QList<SentFiles> NodeClient::readFiles(const QStringList &nodes, const FileSelection &selection)
{
    if (nodes.isEmpty())
        return {};
    const QByteArray script = readScript({*m_input.profile}, selection);
    QList<ScriptCall> commands;
    for (const QString &name : nodes) {
        ScriptCall &command = commands.emplaceBack(scriptOf(name));
        command.script = script;
        command.arguments = {command.arguments.last()};
    }
    QList<SentFiles> files;
    for (const NodeOutput &result : runScripts(commands, QStringList(nodes.size(), u"read"_s)))
        files.append(toSentFiles(result, nodes[files.size()]));
    return files;
}

QList<NodeOutput> NodeClient::run(const QList<NodeCommandLine> &commands)
{
    QList<ScriptCall> calls;
    QStringList names;
    for (const NodeCommandLine &command : commands) {
        const bool isCheck = command.arguments.contains("--check"_L1);
        names.append(command.arguments.first() + (isCheck ? u" --check"_s : QString()));
        ScriptCall &call = calls.emplaceBack(scriptOf(command.node));
        call.arguments = command.arguments + call.arguments;
        if (command.bundle) {
            call.input.append(*command.bundle);
            call.arguments += {u"--files"_s, QString::number(command.bundle->size)};
        }
        if (!command.input.isEmpty())
            call.input.append(InputStream::fromBytes(command.input));
        if (command.pack) {
            call.input.append(*command.pack);
            call.arguments += {u"--pack"_s, u"-"_s};
        }
    }
    return runScripts(calls, names);
}

QList<NodeOutput> NodeClient::runUncancellable(const QList<NodeCommandLine> &commands)
{
    const QScopedValueRollback<CancelCheck> disableCancellation(m_isCancelled,
                                                                [] { return false; });
    return run(commands);
}

ScriptCall NodeClient::scriptOf(const QString &name) const
{
    return {.node = name,
            .script = folderScript(*m_input.profile, m_input.plan, node(name)),
            .arguments = {node(name).folderOnThisComputer()}};
}

QList<NodeOutput> NodeClient::runScripts(QList<ScriptCall> commands, const QStringList &names)
{
    for (ScriptCall &command : commands)
        command.timeout =
            std::chrono::seconds(m_input.plan.ssh.timeoutSeconds) * kCommandTimeoutMultiplier +
            kExtraTimeForConnecting;
    QList<LoggedTask> tasks;
    for (qsizetype i = 0; i < commands.size(); ++i)
        tasks.emplaceBack(lcScript(), u"%1 on %2"_s.arg(names[i], commands[i].node)).logStart();
    QList<NodeOutput> outputs = execute(commands, m_isCancelled);
    for (qsizetype i = 0; i < outputs.size(); ++i)
        tasks[i].logResult(describeOutputForLog(outputs[i]));
    return outputs;
}

QList<NodeOutput> NodeClient::execute(const QList<ScriptCall> &calls,
                                      const CancelCheck &isCancelled)
{
    QList<NodeOutput> outputs;
    for (const ScriptResult &result : runLocalScripts(calls, isCancelled))
        outputs.append(result ? toNodeOutput(*result) : NodeOutput{.failure = result.error()});
    return outputs;
}

NodeOutput NodeClient::toNodeOutput(const ScriptOutput &scriptOutput)
{
    const auto &[exitCode, output, otherErrors, inputError] = scriptOutput;
    NodeOutput result{.exitCode = exitCode, .output = output};
    if (exitCode == 0)
        return result;
    const QList<KeyValueLine> lines = parseKeyValueOutput(output);
    const QStringList failedChecks = valuesForKey(lines, "failed"_L1);
    QString cause = failedChecks.isEmpty() ? valuesForKey(lines, "error"_L1).join(u". "_s)
                                           : failedChecks.first();
    if (failedChecks.size() > 1)
        cause = Text::tr("%1 (and %2 more)").arg(cause).arg(failedChecks.size() - 1);
    if (!inputError.isEmpty())
        cause = inputError;
    if (cause.isEmpty())
        cause = otherErrors.trimmed().section(u'\n', -1);
    if (cause.isEmpty())
        cause = Text::tr("node.sh has ended unexpectedly, with exit code %1").arg(exitCode);
    result.failure = {oneLine(cause.left(kMaxFailureCauseLength))};
    return result;
}

NodeInstallation NodeClient::installationOf(const QString &name,
                                            const std::optional<NodeFailure> &failure,
                                            const QList<KeyValueLine> &lines) const
{
    if (failure)
        return {.node = name, .observedAt = QDateTime::currentDateTimeUtc(), .failure = failure};
    return readInstallation(name, lines,
                            {m_input.plan.cluster.domain, node(name).ip, node(name).home});
}

} // namespace das
