#include "deploy/phases.h"

#include "services/databases/databasehosts.h"
#include "services/jdbc/jdbcclient.h"
#include "support/text.h"

namespace das {

namespace {

/// Returns the checked nodes that can sign in with the password at hand. In a deployment, these are
/// only the nodes that get that password, because the others keep their own.
QStringList nodesToSignInFrom(DeploymentRun &run)
{
    QStringList nodes = run.nodeIds();
    nodes.removeIf([&run](const QString &node) {
        const NodeProgress &progress = run.progressForNode(node);
        const ChangeSet changes = run.comparison.pending.value(node).changes;
        return !progress.isHostChecked || progress.hasFailed ||
               (!run.isCheckOnly() && (!changes.isNew || !changes.peerId.isEmpty()));
    });
    return nodes;
}

/// Signs in to `server` from each of `nodes`, and removes those that succeed from `unproved`.
/// Returns false if one of them is refused.
bool signInFromNodes(DeploymentRun &run, const ProbeInput &server, const QByteArray &input,
                     const QStringList &nodes, QSet<QString> &unproved)
{
    QList<NodeCommandLine> commands;
    for (const QString &node : nodes)
        commands.append({.node = node, .arguments = {u"signin"_s}, .input = input});
    const QList<NodeOutput> outputs = run.nodeClient.run(commands);
    bool isAccepted = true;
    for (qsizetype i = 0; i < nodes.size(); ++i) {
        const CheckResult result = nodeSignInResult(server, outputs[i].output);
        NodeProgress &progress = run.progressForNode(nodes[i]);
        if (result.status == ProbeStatus::Passed)
            unproved.remove(nodes[i]);
        if (result.status == ProbeStatus::Warned) {
            progress.warnings.append(result.summary);
            progress.checkMessages.append({.text = result.summary});
        } else if (result.status == ProbeStatus::Failed) {
            run.fail(nodes[i], {result.summary, result.hint});
            isAccepted = false;
        }
    }
    return isAccepted;
}

/// Signs in to `server` from `nodes`, and returns those that have not proved that they can.
QSet<QString> signInToServer(DeploymentRun &run, const ProbeInput &server, const QStringList &nodes)
{
    QSet<QString> unproved(nodes.begin(), nodes.end());
    const QByteArray input = nodeSignInInput(server);
    // One node goes first, so that a wrong password does not get the database user locked.
    if (!input.isEmpty() && signInFromNodes(run, server, input, nodes.mid(0, 1), unproved))
        signInFromNodes(run, server, input, nodes.mid(1), unproved);
    return unproved;
}

} // namespace

Result<> signInToDatabases(DeploymentRun &run)
{
    const QStringList nodes = nodesToSignInFrom(run);
    const QList<ProbeInput> servers =
        splitInputByServer({run.input.plan, run.input.profile, run.input.secrets});
    if (nodes.isEmpty() || servers.isEmpty() || run.request.skipsHostChecks)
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

} // namespace das
