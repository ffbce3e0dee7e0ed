#include "setup/script/nodeclient.h"

#include "base/profile/startline.h"
#include "base/support/oneline.h"
#include "base/support/shellquote.h"
#include "base/support/text.h"
#include "setup/change/computechanges.h"
#include "setup/script/localtransport.h"

#include <QNetworkInterface>
#include <QScopedValueRollback>

namespace das {

namespace {

/// The time limit of a node.sh command, as a multiple of the configured timeout. The command may
/// have to wait for a restart that stops the server, starts it, and retries the start.
constexpr int kCommandTimeoutMultiplier = 4;
constexpr std::chrono::seconds kExtraTimeForConnecting{120};
constexpr qsizetype kMaxFailureCauseLength = 600;

/// Defines a function that succeeds if the process $1, which is a NodeState::server, still runs,
/// and the log $2 has none of the texts $4 from the byte $3 on.
constexpr QLatin1StringView kUnchangedServerFunction{R"sh(
is_unchanged() {
    server=$1 log=$2 offset=$3 texts=$4
    read -r fields <"/proc/${server%:*}/stat" || return 1
    set -- ${fields##*) }
    case $1:${20} in [RSD]:"${server#*:}") ;; *) return 1 ;; esac
    [ -f "$log" ] && [ -r "$log" ] || return 0
    ! LC_ALL=C tail -c "+$offset" -- "$log" | LC_ALL=C grep -q -a -F -e "$texts"
}
)sh"};

/// Returns true if the node has lately logged an error that a responding service would end.
bool hasLoggedFailedConnection(const NodeState &state)
{
    constexpr qint64 kMaxAgeSeconds = 1800;
    return state.log && std::ranges::any_of(state.log->errors, [&state](const LoggedError &error) {
               return error.kind() == ErrorKind::Connection &&
                      (state.secondsSince(error) <= kMaxAgeSeconds ||
                       state.log->startFailure.isKnown());
           });
}

/// If node.sh has failed without printing a reason, the last line of its error output is the
/// reason.
NodeOutput toNodeOutput(const HostResult &hostResult)
{
    if (!hostResult) {
        using enum SshRefusal::Kind;
        const SshRefusal &refusal = hostResult.error();
        return {.failure = NodeFailure{.cause = refusal.cause,
                                       .remedy = refusal.remedy,
                                       .isUnreachable = true,
                                       .dependsOnSshUser = refusal.kind == AccessDenied ||
                                                           refusal.kind == NeedsSshPassword ||
                                                           refusal.kind == NeedsSudoPassword},
                .wasConnectionLost = refusal.kind == ConnectionLost};
    }
    const auto &[exitCode, output, otherErrors, inputError] = *hostResult;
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

SentFiles toSentFiles(const NodeOutput &result, const QString &node)
{
    if (result.failure)
        return tl::unexpected(*result.failure);
    const Result<QList<HomeInMemory>> homes = parseSentHomes(result.output, node);
    if (!homes)
        return tl::unexpected(NodeFailure{homes.error().message});
    if (homes->isEmpty())
        return tl::unexpected(NodeFailure{Text::tr("The node has not sent its files")});
    return homes->first();
}

std::unique_ptr<Transport> createTransport(const NodeAccess &access)
{
    if (access.isLocal)
        return std::make_unique<LocalTransport>();
    return std::make_unique<SshTransport>(access.access, access.signIn);
}

} // namespace

bool areAllNodeAddressesLocal(const ClusterPlan &plan)
{
    const QList<QHostAddress> localAddresses = QNetworkInterface::allAddresses();
    return std::ranges::all_of(plan.nodes, [&localAddresses](const NodePlan &node) {
        const QHostAddress address(node.ip);
        return address.isLoopback() || localAddresses.contains(address);
    });
}

SshAccess sshAccessFromPlan(const ClusterPlan &plan)
{
    return {.user = plan.ssh.user,
            .port = plan.ssh.port,
            .keyFile = plan.ssh.keyFile,
            .jumpHost = plan.ssh.jumpHost,
            .owner = plan.ssh.owner};
}

NodeClient::NodeClient(const DeploymentInput &input, NodeAccess access)
    : m_input(input),
      m_access(std::move(access)),
      m_transport(createTransport(m_access)),
      m_needs(*input.profile, input.plan),
      m_serviceObserver(input.plan, m_access.isCancelled)
{
    for (const NodePlan &node : input.plan.nodes)
        m_nodes.insert(node.id, node);
    for (const ChangeSet &changes : predictStartScriptChanges(*input.profile, input.plan))
        m_areRolesSetInStartScriptByNode.insert(changes.nodeId, changes.areRolesSetInStartScript);
}

void NodeClient::addFormerNode(const KnownNode &node)
{
    NodePlan &formerNodePlan = m_nodes[node.displayName()];
    formerNodePlan.id = node.id;
    formerNodePlan.ip = node.address;
    formerNodePlan.home = node.home;
}

QList<NodeState> NodeClient::observe(const QStringList &nodes)
{
    return queryNodeStates(nodes, {});
}

bool NodeClient::areServersUnchanged(const ClusterState &state)
{
    static const QString texts =
        (relevantLogSearchTexts() << u"ERROR"_s << u"FATAL"_s << lostEventSearchTexts())
            .join(u'\n');
    if (!std::ranges::all_of(state.nodes, &NodeState::isRunning))
        return false;
    // A new shell first reads the startup files of its user, which can take seconds.
    const QDeadlineTimer deadline(std::chrono::seconds(m_shellByHost.empty() ? 10 : 2));
    QList<LastingShell *> shells;
    for (const NodeState &server : state.nodes) {
        const QString host = node(server.node).ip;
        const QStringList commandLine =
            m_access.isLocal ? QStringList{u"sh"_s} : m_transport->bashCommandLine(host);
        const QString offset = QString::number(m_serverLogByNode[server.node].readByteCount() + 1);
        shells.append(&m_shellByHost.try_emplace(host, commandLine).first->second);
        shells.last()->startCheck(kUnchangedServerFunction +
                                  u"is_unchanged %1 %2 %3 %4"_s.arg(shellQuoted(server.server),
                                                                    shellQuoted(server.logPath),
                                                                    offset, shellQuoted(texts)));
    }
    const bool areUnchanged = std::ranges::all_of(
        shells, [&deadline](LastingShell *shell) { return shell->waitForSuccess(deadline); });
    if (!areUnchanged)
        m_shellByHost.clear();
    return areUnchanged;
}

QList<ObservingNode> NodeClient::observingNodes(const ClusterState &state)
{
    QList<ObservingNode> nodes;
    for (const NodeState &reached : state.nodes) {
        if (!reached.wasInspected() || m_input.plan.node(reached.node) == nullptr)
            continue;
        const QStringList bash = m_transport->bashCommandLine(node(reached.node).ip);
        // A folder on this computer without a server may be meant for another host.
        if (m_access.isLocal ? reached.isRunning() || areAllNodeAddressesLocal(m_input.plan)
                             : !bash.isEmpty())
            nodes.append({reached.node, bash, hasLoggedFailedConnection(reached)});
    }
    // The view of the receiver that stores the events matters most.
    std::ranges::stable_sort(nodes, std::greater{}, [&](const ObservingNode &observer) {
        const NodeState &server = *state.find(observer.id);
        return std::tuple(server.isRunning(), node(observer.id).roles.testFlag(Role::Receiver),
                          server.log && storesEvents(*server.log));
    });
    return nodes;
}

QList<ServiceState> NodeClient::observeServices(const ClusterState &state)
{
    return m_serviceObserver.observe(observingNodes(state));
}

void NodeClient::observeSpark(ClusterState &state)
{
    for (NodeState &server : state.nodes) {
        if (!server.isRunning() || (server.log && server.log->run.isKnown() &&
                                    !server.log->sparkMasterStartedLine.isKnown()))
            continue;
        const QStringList bash = m_transport->bashCommandLine(node(server.node).ip);
        const bool canAsk = server.log && server.log->sparkMasterPagePort != 0 &&
                            (m_access.isLocal || !bash.isEmpty());
        server.sparkMaster = canAsk ? askSparkMaster(*server.log, bash, m_access.isCancelled)
                                    : SparkMasterState::Unknown;
    }
}

QList<NodeState> NodeClient::inspect(const QStringList &nodes)
{
    return queryNodeStates(nodes, {u"--members"_s});
}

QList<NodeState> NodeClient::queryNodeStates(const QStringList &nodes, const QStringList &options)
{
    QList<NodeCommandLine> commands;
    for (const QString &name : nodes) {
        commands.append({name, QStringList{u"inspect"_s} + options});
        if (m_access.scope != HostScope::Files)
            commands.last().arguments << m_serverLogByNode[name].argumentsForNextRead();
    }
    const QList<NodeOutput> commandOutputs = run(commands);
    QList<NodeState> nodeStates;
    for (qsizetype i = 0; i < nodes.size(); ++i)
        nodeStates.append(parseStatusOutput(nodes[i], commandOutputs[i]));
    return nodeStates;
}

NodeState NodeClient::waitUntilJoined(const QString &observerNode, const QStringList &nodes)
{
    QStringList endpoints;
    for (const QString &name : nodes)
        endpoints.append(node(name).endpoint());
    return queryNodeStates({observerNode}, {u"--wait-for"_s, endpoints.join(u' ')}).first();
}

QList<SentFiles> NodeClient::readFiles(const QStringList &nodes, const FileSelection &selection)
{
    if (nodes.isEmpty())
        return {};
    const QByteArray script = readScript({*m_input.profile}, selection);
    QList<HostCommand> commands;
    for (const QString &name : nodes)
        commands.append(hostCommand(name, script, {installationFolder(name)}));
    QList<SentFiles> files;
    for (const NodeOutput &result : runScripts(commands))
        files.append(toSentFiles(result, nodes[files.size()]));
    return files;
}

QList<NodeOutput> NodeClient::run(const QList<NodeCommandLine> &commands)
{
    QList<HostCommand> hostCommands;
    for (const NodeCommandLine &command : commands)
        hostCommands.append(nodeScriptCommand(command));
    return runScripts(hostCommands);
}

QList<NodeOutput> NodeClient::runUncancellable(const QList<NodeCommandLine> &commands)
{
    const QScopedValueRollback<CancelCheck> disableCancellation(m_access.isCancelled,
                                                                [] { return false; });
    return run(commands);
}

QString NodeClient::installationFolder(const QString &name) const
{
    return m_access.isLocal ? node(name).folderOnThisComputer() : node(name).home;
}

/// Returns the arguments that every command of node.sh needs. The last one is the installation
/// folder.
QStringList NodeClient::commonArguments(const QString &name) const
{
    QStringList arguments{u"--for-deployment"_s};
    if (!m_access.isLocal && !m_access.access.owner.isEmpty())
        arguments += {u"--owner"_s, m_access.access.owner};
    if (m_access.scope == HostScope::Files)
        arguments.append(u"--files-only"_s);
    if (m_access.closesEventPorts)
        arguments.append(u"--close-event-ports"_s);
    const SshPlan &ssh = m_input.plan.ssh;
    if (m_access.scope == HostScope::Host && ssh.managesHostsFile)
        arguments += {u"--hosts-file"_s, u"/etc/hosts"_s};
    if (m_access.scope == HostScope::Host && ssh.installsService)
        arguments.append(u"--service"_s);
    return arguments << installationFolder(name);
}

HostCommand NodeClient::nodeScriptCommand(const NodeCommandLine &command)
{
    const QString &name = command.node;
    const QStringList arguments = command.arguments + commonArguments(name);
    const QString startCommand = startCommandLine(*m_input.profile, node(name),
                                                  m_areRolesSetInStartScriptByNode.value(name));
    HostCommand result =
        hostCommand(name, operateScript(m_needs, node(name), startCommand), arguments);
    if (!command.bundle.isEmpty()) {
        result.input.append(InputStream::fromBytes(command.bundle));
        result.arguments += {u"--files"_s, QString::number(command.bundle.size())};
    }
    if (!command.input.isEmpty())
        result.input.append(InputStream::fromBytes(command.input));
    if (command.pack) {
        result.input.append(*command.pack);
        result.arguments += {u"--pack"_s, u"-"_s};
    }
    return result;
}

HostCommand NodeClient::hostCommand(const QString &name, const QByteArray &text,
                                    const QStringList &arguments) const
{
    return {.host = node(name).ip,
            .script = text,
            .arguments = arguments,
            .privilege = m_access.access.owner.isEmpty() ? HostCommand::Privilege::SshUser
                                                         : HostCommand::Privilege::Root,
            .timeout =
                std::chrono::seconds(m_input.plan.ssh.timeoutSeconds) * kCommandTimeoutMultiplier +
                kExtraTimeForConnecting};
}

QList<NodeOutput> NodeClient::runScripts(const QList<HostCommand> &commands)
{
    m_shellByHost.clear(); // A hardened host allows only a few sessions on one connection.
    QList<NodeOutput> outputs;
    for (const HostResult &result : m_transport->run(commands, m_access.isCancelled))
        outputs.append(toNodeOutput(result));
    return outputs;
}

NodeState NodeClient::parseStatusOutput(const QString &name, const NodeOutput &result)
{
    if (result.failure)
        return {
            .node = name, .observedAt = QDateTime::currentDateTimeUtc(), .failure = result.failure};
    const NodePlan nodePlan = node(name);
    const QList<KeyValueLine> lines = parseKeyValueOutput(result.output);
    NodeState state =
        readNodeState(name, lines, {m_input.plan.cluster.domain, nodePlan.ip, nodePlan.home});
    // Any action in the planned folder could start a second server of the node.
    if (!state.otherHome.isEmpty() && m_access.scope != HostScope::Files &&
        m_input.plan.node(name) != nullptr)
        state.failure = {
            Text::tr("The node is in %1, but the plan has %2").arg(state.otherHome, nodePlan.home),
            Text::tr("Enter its current folder in the plan, or follow the page "
                     "\"Update the product pack\" of the guide")};
    if (!state.failure) {
        m_serverLogByNode[name].read(lines);
        state.log = m_serverLogByNode[name].facts();
    }
    return state;
}

} // namespace das
