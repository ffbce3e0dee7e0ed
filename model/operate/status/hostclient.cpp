#include "operate/status/hostclient.h"

#include "base/profile/startline.h"
#include "base/support/shellquote.h"
#include "base/support/text.h"
#include "operate/status/hostscript.h"
#include "setup/change/planapplier.h"

#include <QNetworkInterface>

namespace das {

namespace {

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

NodeOutput outputOfTransportError(const TransportError &error)
{
    using enum TransportError::Kind;
    return {.failure = NodeFailure{.cause = error.cause,
                                   .remedy = error.remedy,
                                   .isUnreachable = true,
                                   .dependsOnSshUser = error.kind == AccessDenied ||
                                                       error.kind == NeedsSshPassword ||
                                                       error.kind == NeedsSudoPassword},
            .wasConnectionLost = error.kind == ConnectionLost};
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

HostClient::HostClient(const DeploymentInput &input, NodeAccess access)
    : NodeClient(input, access.isCancelled),
      m_access(std::move(access)),
      m_needs(*input.profile, input.plan),
      m_serviceObserver(input.plan, m_access.isCancelled)
{
    if (!m_access.isLocal)
        m_ssh.emplace(m_access.access, m_access.signIn);
    for (const NodePlan &node : input.plan.nodes)
        m_areRolesSetInStartScriptByNode.insert(
            node.id, setsRolesInStartScript(*input.profile, input.plan, node));
}

void HostClient::addFormerNode(const KnownNode &node)
{
    NodePlan &formerNodePlan = m_nodes[node.displayName()];
    formerNodePlan.id = node.id;
    formerNodePlan.ip = node.address;
    formerNodePlan.home = node.home;
}

QList<NodeState> HostClient::observe(const QStringList &nodes)
{
    return queryNodeStates(nodes, {});
}

bool HostClient::areServersUnchanged(const ClusterState &state)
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
            m_access.isLocal ? QStringList{u"sh"_s} : bashCommandLine(server.node);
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

QList<ObservingNode> HostClient::observingNodes(const ClusterState &state)
{
    QList<ObservingNode> nodes;
    for (const NodeState &reached : state.nodes) {
        if (!reached.wasInspected() || m_input.plan.node(reached.node) == nullptr)
            continue;
        const QStringList bash = bashCommandLine(reached.node);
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

QList<ServiceState> HostClient::observeServices(const ClusterState &state)
{
    return m_serviceObserver.observe(observingNodes(state));
}

void HostClient::observeSpark(ClusterState &state)
{
    for (NodeState &server : state.nodes) {
        if (!server.isRunning() || (server.log && server.log->run.isKnown() &&
                                    !server.log->sparkMasterStartedLine.isKnown()))
            continue;
        const QStringList bash = bashCommandLine(server.node);
        const bool canAsk = server.log && server.log->sparkMasterPagePort != 0 &&
                            (m_access.isLocal || !bash.isEmpty());
        server.sparkMaster = canAsk ? askSparkMaster(*server.log, bash, m_access.isCancelled)
                                    : SparkMasterState::Unknown;
    }
}

QList<NodeState> HostClient::inspect(const QStringList &nodes)
{
    return queryNodeStates(nodes, {u"--members"_s});
}

QList<NodeState> HostClient::queryNodeStates(const QStringList &nodes, const QStringList &options)
{
    QList<NodeCommandLine> commands;
    for (const QString &name : nodes)
        commands.append({name, QStringList{u"inspect"_s} + options +
                                   m_serverLogByNode[name].argumentsForNextRead()});
    const QList<NodeOutput> commandOutputs = run(commands);
    QList<NodeState> nodeStates;
    for (qsizetype i = 0; i < nodes.size(); ++i)
        nodeStates.append(stateOf(nodes[i], commandOutputs[i]));
    return nodeStates;
}

NodeState HostClient::waitUntilJoined(const QString &observerNode, const QStringList &nodes)
{
    QStringList endpoints;
    for (const QString &name : nodes)
        endpoints.append(node(name).endpoint());
    return queryNodeStates({observerNode}, {u"--wait-for"_s, endpoints.join(u' ')}).first();
}

HostClient::PreparedCommand HostClient::prepare(const QString &name, const QString &command,
                                                std::chrono::seconds timeout)
{
    ScriptCall call = scriptOf(name);
    call.arguments.prepend(command);
    call.timeout = timeout;
    if (!m_ssh)
        return [this, call](const CancelCheck &isCancelled) {
            return NodeClient::execute({call}, isCancelled).first();
        };
    return [send = m_ssh->prepare(hostCommandOf(call))](const CancelCheck &isCancelled) {
        const HostResult result = send(isCancelled);
        return result ? toNodeOutput(*result) : outputOfTransportError(result.error());
    };
}

ScriptCall HostClient::scriptOf(const QString &name) const
{
    const SshPlan &ssh = m_input.plan.ssh;
    const QString &owner = m_access.access.owner;
    QStringList arguments;
    if (!m_access.isLocal && !owner.isEmpty())
        arguments += {u"--owner"_s, owner};
    if (m_access.managesHost && ssh.managesHostsFile)
        arguments += {u"--hosts-file"_s, u"/etc/hosts"_s};
    if (m_access.managesHost && ssh.installsService)
        arguments.append(u"--service"_s);
    arguments.append(m_access.isLocal ? node(name).folderOnThisComputer() : node(name).home);
    const QString startCommand = startCommandLine(*m_input.profile, node(name),
                                                  m_areRolesSetInStartScriptByNode.value(name));
    return {.node = name,
            .script =
                hostScript(m_needs, node(name), startCommand, m_otherEventPortsByNode.value(name)),
            .arguments = arguments};
}

QList<NodeOutput> HostClient::execute(const QList<ScriptCall> &calls,
                                      const CancelCheck &isCancelled)
{
    m_shellByHost.clear(); // A hardened host allows only a few sessions on one connection.
    if (!m_ssh)
        return NodeClient::execute(calls, isCancelled);
    QList<HostCommand> commands;
    for (const ScriptCall &call : calls)
        commands.append(hostCommandOf(call));
    QList<NodeOutput> outputs;
    for (const HostResult &result : m_ssh->run(commands, isCancelled))
        outputs.append(result ? toNodeOutput(*result) : outputOfTransportError(result.error()));
    return outputs;
}

HostCommand HostClient::hostCommandOf(const ScriptCall &call) const
{
    using enum HostCommand::Privilege;
    return {.host = node(call.node).ip,
            .script = call.script,
            .arguments = call.arguments,
            .privilege = m_access.access.owner.isEmpty() ? SshUser : Root,
            .timeout = call.timeout,
            .input = call.input};
}

QStringList HostClient::bashCommandLine(const QString &name)
{
    return m_ssh ? m_ssh->bashCommandLine(node(name).ip) : QStringList();
}

NodeState HostClient::stateOf(const QString &name, const NodeOutput &result)
{
    const QList<KeyValueLine> lines = parseKeyValueOutput(result.output);
    const NodeInstallation installation = installationOf(name, result.failure, lines);
    if (installation.failure)
        return {installation, {}};
    NodeState state{installation, readObservation(lines)};
    // Any action in the planned folder could start a second server of the node.
    if (!state.otherHome.isEmpty() && m_input.plan.node(name) != nullptr) {
        state.failure = {Text::tr("The node is in %1, but the plan has %2")
                             .arg(state.otherHome, node(name).home),
                         Text::tr("Enter its current folder in the plan, or follow the page "
                                  "\"Update the product pack\" of the guide")};
        return state;
    }
    m_serverLogByNode[name].read(lines);
    state.log = m_serverLogByNode[name].facts();
    return state;
}

} // namespace das
