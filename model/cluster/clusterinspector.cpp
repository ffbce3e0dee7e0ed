#include "cluster/clusterinspector.h"

#include "export/ansiblevars.h"
#include "support/oneline.h"
#include "support/process.h"
#include "support/text.h"

#include <QProcess>
#include <QRegularExpression>
#include <QScopedValueRollback>

namespace das {

namespace {

/// The time limit of a node.sh command, as a multiple of the configured timeout. The command may
/// have to wait for a restart that stops the server, starts it, and retries the start.
constexpr int kCommandTimeoutMultiplier = 4;
constexpr std::chrono::seconds kExtraTimeForConnecting{120};
constexpr qsizetype kMaxFailureCauseLength = 600;

} // namespace

NodeOutput runOnThisComputer(const HostCommand &command, const CancelCheck &isCancelled)
{
    QProcess shell;
    shell.start(u"sh"_s,
                QStringList{u"-c"_s, uR"(das_script=$(cat); eval "$das_script")"_s, u"node.sh"_s} +
                    command.arguments);
    shell.write(command.script);
    shell.closeWriteChannel();
    waitForExitOrCancel(shell, isCancelled);
    if (shell.error() == QProcess::FailedToStart || shell.exitStatus() != QProcess::NormalExit)
        return {.failure = NodeFailure{shell.errorString()}};
    return parseNodeOutput(shell.exitCode(), shell.readAllStandardOutput(),
                           QString::fromUtf8(shell.readAllStandardError()));
}

SshAccess sshAccessFromPlan(const ClusterPlan &plan)
{
    return {.user = plan.ssh.user,
            .port = plan.ssh.port,
            .keyFile = plan.ssh.keyFile,
            .jumpHost = plan.ssh.jumpHost,
            .owner = plan.ssh.owner};
}

NodeOutput parseNodeOutput(int exitCode, const QByteArray &output, const QString &otherErrors)
{
    NodeOutput result{.exitCode = exitCode, .output = output};
    if (exitCode == 0)
        return result;
    const QList<KeyValueLine> lines = parseKeyValueOutput(output);
    const QStringList failedChecks = valuesForKey(lines, "failed"_L1);
    QString cause = failedChecks.isEmpty() ? valuesForKey(lines, "error"_L1).join(u". "_s)
                                           : failedChecks.first();
    if (failedChecks.size() > 1)
        cause = Text::tr("%1 (and %2 more)").arg(cause).arg(failedChecks.size() - 1);
    if (cause.isEmpty())
        cause = otherErrors.trimmed().section(u'\n', -1);
    if (cause.isEmpty())
        cause = Text::tr("node.sh has ended unexpectedly, with exit code %1").arg(exitCode);
    result.failure = {oneLine(cause.left(kMaxFailureCauseLength))};
    return result;
}

ClusterInspector::ClusterInspector(const DeploymentInput &work, const HostSettings &settings,
                                   SshTransport &ssh, CancelCheck isCancelled)
    : m_work(work),
      m_settings(settings),
      m_ssh(ssh),
      m_isCancelled(std::move(isCancelled)),
      m_scripts(*work.profile, work.plan)
{
    const QStringList ansibleHostNames = inventoryHostNames(work.plan);
    for (qsizetype i = 0; i < ansibleHostNames.size(); ++i) {
        m_nodes.insert(work.plan.nodes[i].id, work.plan.nodes[i]);
        m_ansibleHostNameByNode.insert(work.plan.nodes[i].id, ansibleHostNames[i]);
    }
    for (const NodeChanges &changes : predictStartScriptChanges(*work.profile, work.plan))
        m_predictedStartScriptChangesByNode.insert(changes.nodeId, changes);
}

void ClusterInspector::addFormerNode(const KnownNode &node)
{
    NodePlan &formerNodePlan = m_nodes[node.displayName()];
    formerNodePlan.id = node.id;
    formerNodePlan.ip = node.address;
    formerNodePlan.home = node.home;
    m_ansibleHostNameByNode.insert(node.displayName(), node.id);
}

QList<NodeState> ClusterInspector::observe(const QStringList &nodes)
{
    return queryNodeStates(nodes, {});
}

QList<NodeState> ClusterInspector::inspect(const QStringList &nodes)
{
    return queryNodeStates(nodes, {u"--members"_s});
}

QList<NodeState> ClusterInspector::queryNodeStates(const QStringList &nodes,
                                                   const QStringList &options)
{
    QList<NodeCommandLine> commands;
    for (const QString &name : nodes)
        commands.append({name, QStringList{u"status"_s} + options +
                                   m_serverLogByNode[name].argumentsForNextRead()});
    const QList<NodeOutput> commandOutputs = run(commands);
    QList<NodeState> nodeStates;
    for (qsizetype i = 0; i < nodes.size(); ++i)
        nodeStates.append(parseStatusOutput(nodes[i], commandOutputs[i]));
    return nodeStates;
}

NodeState ClusterInspector::waitUntilJoined(const QString &observerNode, const QStringList &nodes)
{
    QStringList endpoints;
    for (const QString &name : nodes)
        endpoints.append(node(name).endpoint());
    return queryNodeStates({observerNode}, {u"--wait-for"_s, endpoints.join(u' ')}).first();
}

QList<NodeOutput> ClusterInspector::takeSnapshots(const QStringList &nodes, const QByteArray &salt,
                                                  bool includeSecrets)
{
    const QByteArray text = "digest_salt=" + salt + '\n' + snapshotScript({*m_work.profile});
    QList<HostCommand> commands;
    for (const QString &name : nodes) {
        QStringList arguments{m_currentFolderByNode.value(name, node(name).home)};
        if (includeSecrets)
            arguments.prepend(u"--with-secrets"_s);
        commands.append(remoteCommand(name, text, arguments));
    }
    return runScripts(commands);
}

QList<NodeOutput> ClusterInspector::run(const QList<NodeCommandLine> &commands)
{
    QList<HostCommand> remoteCommands;
    for (const auto &[name, arguments] : commands)
        remoteCommands.append(remoteCommand(name, script(name),
                                            arguments + commonArguments(name) << u"--porcelain"_s));
    return runScripts(remoteCommands);
}

QList<NodeOutput> ClusterInspector::runUncancellable(const QList<NodeCommandLine> &commands)
{
    const QScopedValueRollback<CancelCheck> disableCancellation(m_isCancelled,
                                                                [] { return false; });
    return run(commands);
}

QStringList ClusterInspector::commonArguments(const QString &name) const
{
    static const QRegularExpression hostNamePlaceholderPattern(u"{{ *inventory_hostname *}}"_s);
    QStringList arguments{u"--for-deployment"_s, u"--timeout"_s,
                          QString::number(m_settings.timeoutSeconds)};
    const auto addIfSet = [&arguments](const QString &option, const QString &value) {
        if (!value.isEmpty())
            arguments += {option, value};
    };
    addIfSet(u"--owner"_s, m_ssh.access().owner);
    addIfSet(u"--from"_s, m_previousFolderByNode.value(name));
    addIfSet(u"--java-home"_s, m_settings.javaHome);
    addIfSet(u"--java-versions"_s, m_settings.acceptedJavaVersions.join(u' '));
    // --hosts-file lets node.sh edit the hosts file, such as /etc/hosts. Omit it for a node that
    // was removed from the plan, because another node on the same host may still need the entries.
    if (m_work.plan.node(name) != nullptr)
        addIfSet(u"--hosts-file"_s,
                 QString(m_settings.hostsFile)
                     .replace(hostNamePlaceholderPattern, m_ansibleHostNameByNode[name]));
    if (m_settings.installsService)
        arguments.append(u"--service"_s);
    return arguments << node(name).home;
}

QByteArray ClusterInspector::script(const QString &name, const NodeChanges &changes)
{
    return m_scripts.scriptFor(node(name), changes, m_fileHashCache);
}

QByteArray ClusterInspector::script(const QString &name)
{
    QByteArray &cachedScript = m_scriptCache[name];
    if (cachedScript.isEmpty())
        cachedScript = m_scripts.scriptWithoutInstallOrSnapshot(
            node(name), m_predictedStartScriptChangesByNode.value(name));
    return cachedScript;
}

HostCommand ClusterInspector::remoteCommand(const QString &name, const QByteArray &text,
                                            const QStringList &arguments) const
{
    return {.host = node(name).ip,
            .script = text,
            .arguments = arguments,
            .privilege = m_ssh.access().owner.isEmpty() ? HostCommand::Privilege::SshUser
                                                        : HostCommand::Privilege::Root,
            .timeout = std::chrono::seconds(m_settings.timeoutSeconds) * kCommandTimeoutMultiplier +
                       kExtraTimeForConnecting};
}

QList<NodeOutput> ClusterInspector::runScripts(const QList<HostCommand> &commands)
{
    QList<NodeOutput> outputs;
    if (m_settings.areNodesInstalledLocally) {
        for (const HostCommand &command : commands)
            outputs.append(runOnThisComputer(command, m_isCancelled));
        return outputs;
    }
    for (const HostResult &result : m_ssh.run(commands, m_isCancelled)) {
        if (result)
            outputs.append(parseNodeOutput(result->exitCode, result->output, result->errors));
        else
            outputs.append(
                {.failure = NodeFailure{result.error().cause, result.error().remedy, true}});
    }
    return outputs;
}

NodeState ClusterInspector::parseStatusOutput(const QString &name, const NodeOutput &result)
{
    if (result.failure)
        return {
            .node = name, .observedAt = QDateTime::currentDateTimeUtc(), .failure = result.failure};
    const NodePlan nodePlan = node(name);
    const QList<KeyValueLine> lines = parseKeyValueOutput(result.output);
    NodeState state =
        readNodeState(name, lines, {m_work.plan.cluster.domain, nodePlan.ip, nodePlan.home});
    if (!state.failure) {
        m_currentFolderByNode[name] =
            state.currentHome.isEmpty() ? nodePlan.home : state.currentHome;
        m_serverLogByNode[name].read(lines);
        state.log = m_serverLogByNode[name].facts();
    }
    return state;
}

} // namespace das
