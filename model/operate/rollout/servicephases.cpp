#include "operate/rollout/rolloutphases.h"

#include "base/pack/drivers.h"
#include "operate/status/servicechecks.h"
#include "setup/services/databases/databasehosts.h"
#include "setup/services/jdbc/jdbchelper.h"
#include "setup/services/jdbc/nodesignin.h"
#include "setup/services/preparedatabases.h"
#include "setup/services/trypasswords.h"

#include <algorithm>

namespace das {

namespace {

/// Returns the plan with which the server of `node` will start. A restart and an undo do not
/// install the user's plan, which may name other services.
ClusterPlan planAtNextStart(const Rollout &run, const QString &node)
{
    if (!run.isUndo() && !run.isControllingServers())
        return run.input.plan;
    return run.installed.find(node)
        ->history.storedPlan(run.schedule.restoreTargetOf(node))
        .value_or(run.input.plan);
}

/// Signs in to the database servers if this computer has the password that the nodes keep, and
/// returns the refusals. createDatabases() tests a new password. One that is known to be refused
/// is not tried again, because a server may lock the user.
QStringList refusalsOfKeptPassword(const Rollout &run)
{
    const ProbeInput input{run.input.plan, run.input.profile, run.input.secrets};
    const bool wasRefused =
        std::ranges::count(run.request.readiness.rows, ReadinessRow::Observation::SignInRefused,
                           &ReadinessRow::observation) > 0;
    if (wasRefused || !namesOf(run.comparison.passwords, Password::State::Differing).isEmpty() ||
        replacedPasswordNames(run).contains(kDatabasePasswordName))
        return {};
    return refusalsIn(
        databaseSignIns(input, [&run] { return run.stopRequest() != StopRequest::None; }));
}

/// Returns the nodes that can sign in with the password at hand. In a deployment, these are
/// only the nodes that get that password, because the others keep their own.
QStringList nodesToSignInFrom(Rollout &run)
{
    QStringList nodes = run.nodeIds();
    nodes.removeIf([&run](const QString &node) {
        const NodeProgress &progress = run.progressForNode(node);
        const ChangeSet changes = run.comparison.pending.value(node).changes;
        return progress.hasFailed ||
               (!run.isCheckOnly() && (!changes.isNew || !changes.peerId.isEmpty()));
    });
    return nodes;
}

/// Returns the command that signs in to `server` with the driver that its node will load, for each
/// of `nodes` for which that is possible.
QList<NodeCommandLine> signInCommands(const Rollout &run, const ProbeInput &server,
                                      const QStringList &nodes)
{
    QList<NodeCommandLine> commands;
    QHash<QString, QByteArray> inputByDriver;
    for (const QString &node : nodes) {
        const QStringList &jars = run.installed.find(node)->jarPaths;
        const QString driver =
            loadedDrivers(run.input.plan, *server.plan.connection().type, jars).value(0);
        // Java cannot load the classes of a generated bundle without OSGi.
        if (!inputByDriver.contains(driver) && !isGeneratedBundle(driver))
            inputByDriver.insert(
                driver, nodeSignInInput(server, driver, jars.contains(driver), run.input.source));
        if (const QByteArray input = inputByDriver.value(driver); !input.isEmpty())
            commands.append({.node = node, .arguments = {u"signin"_s}, .input = input});
    }
    return commands;
}

/// Runs the sign-in `commands`, and removes the nodes that succeed from `unproved`. Returns false
/// if one of them is refused.
bool signInFromNodes(Rollout &run, const ProbeInput &server, const QList<NodeCommandLine> &commands,
                     QSet<QString> &unproved)
{
    const QList<NodeOutput> outputs = run.hosts.run(commands);
    bool isAccepted = true;
    for (qsizetype i = 0; i < commands.size(); ++i) {
        const CheckResult result = nodeSignInResult(server, outputs[i].output);
        NodeProgress &progress = run.progressForNode(commands[i].node);
        if (result.status == State::Passed)
            unproved.remove(commands[i].node);
        if (result.status == State::Warning) {
            progress.warnings.append(result.summary);
            run.hostChecks[commands[i].node].messages.append({.text = result.summary});
        } else if (result.status == State::Error) {
            const NodeFailure error{result.summary, result.hint};
            run.fail(commands[i].node, error);
            if (std::ranges::count(parseJdbcReplies(outputs[i].output),
                                   JdbcReply::Kind::PasswordRefused, &JdbcReply::kind) > 0)
                run.databaseRefusals.insert(commands[i].node, error);
            isAccepted = false;
        }
    }
    return isAccepted;
}

/// Signs in to `server` from `nodes`, and returns those that have not proved that they can.
QSet<QString> signInToServer(Rollout &run, const ProbeInput &server, const QStringList &nodes)
{
    QSet<QString> unproved(nodes.begin(), nodes.end());
    const QList<NodeCommandLine> commands = signInCommands(run, server, nodes);
    if (commands.isEmpty() || wouldTestWithholdPassword(server))
        return unproved;
    // One node goes first, so that a wrong password does not get the database user locked.
    if (signInFromNodes(run, server, commands.mid(0, 1), unproved))
        signInFromNodes(run, server, commands.mid(1), unproved);
    return unproved;
}

/// Fails those of `nodes` whose sign-in was refused in an earlier run. Returns false if none was.
bool repeatKnownRefusals(Rollout &run, const QStringList &nodes)
{
    for (const auto &[node, error] : run.options.knownDatabaseRefusals.asKeyValueRange()) {
        if (nodes.contains(node)) {
            run.fail(node, error);
            run.databaseRefusals.insert(node, error);
        }
    }
    return !run.databaseRefusals.isEmpty();
}

} // namespace

Result<> signInToDatabases(Rollout &run)
{
    const QStringList nodes = nodesToSignInFrom(run);
    const QList<ProbeInput> servers =
        splitInputByServer({run.input.plan, run.input.profile, run.input.secrets});
    if (nodes.isEmpty() || servers.isEmpty() || run.options.skipsHostChecks ||
        repeatKnownRefusals(run, nodes) || run.options.withholdsPasswords)
        return {};
    QSet<QString> unproved;
    for (const ProbeInput &server : servers)
        unproved += signInToServer(run, server, nodes);
    for (const QString &node : run.isCheckOnly() ? nodes : QStringList()) {
        if (NodeProgress &progress = run.progressForNode(node); !progress.hasFailed)
            progress.message +=
                u", "_s + (unproved.contains(node) ? Text::tr("sign-in to the database not tested")
                                                   : Text::tr("signs in to the database"));
    }
    return {};
}

Result<> testServices(Rollout &run)
{
    const QStringList nodes = run.nodeIds();
    const auto startingNode = std::ranges::find_if(nodes, [&run](const QString &node) {
        return serverGoalOf(run.schedule, node) == OperationRecord::ServerGoal::Running;
    });
    if (!run.schedule.stopsServers || startingNode == nodes.end() || run.options.skipsHostChecks)
        return {};
    ServiceObserver observer(planAtNextStart(run, *startingNode),
                             [&run] { return run.stopRequest() != StopRequest::None; });
    for (const ClusterIssue &issue :
         findServiceIssues(observer.observe(run.hosts.observingNodes(run.state())))) {
        if (issue.isError())
            run.result.failedTests.append(issue.messageWithNode());
    }
    // A run that creates databases signs in anyway, and the user may have ruled out both.
    if (run.request.kind == DeploymentKind::Deploy && run.options.createsDatabases &&
        !run.createsDatabases)
        run.result.failedTests += refusalsOfKeptPassword(run);
    if (run.request.kind == DeploymentKind::Deploy &&
        replacedPasswordNames(run).contains(kSvnPasswordName) &&
        !run.awaitedPasswords.names.contains(kSvnPasswordName))
        run.result.failedTests += tryChangedPasswords(
            {.names = {kSvnPasswordName},
             .input = {.plan = run.input.plan,
                       .profile = run.input.profile,
                       .secrets = run.input.secrets}},
            run.readiness, [&run] { return run.stopRequest() != StopRequest::None; });
    declineUnlessFailuresAreAccepted(run);
    return {};
}

} // namespace das
