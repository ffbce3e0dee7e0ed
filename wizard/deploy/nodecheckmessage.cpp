#include "deploy/nodecheckmessage.h"
#include "review/nodecheck.h"
#include "support/oneline.h"
#include "support/text.h"

namespace das {

namespace {

QStringList problemsOfNode(const NodeProgress &node)
{
    if (node.hasNewHostKey())
        return {node.newHostKey.isJumpHost
                    ? Text::tr("Jump host %1: %2")
                          .arg(node.newHostKey.host, node.newHostKey.fingerprint)
                    : node.newHostKey.fingerprint};
    QStringList problems;
    if (node.hasFailed)
        problems.append(withFixInstructions(node.message, {node.remedy}));
    for (const QString &detail : node.hasFailed ? node.details : QStringList()) {
        // The host check lists each failure after the keyword "failed".
        if (const QString failure = detail.section(u' ', 1).trimmed();
            !problems.first().contains(failure))
            problems.append(failure);
    }
    return problems + node.warnings;
}

int countNewHostKeys(const QList<NodeProgress> &nodes)
{
    QSet<QString> hosts;
    for (const NodeProgress &node : nodes) {
        if (node.hasNewHostKey())
            hosts.insert(node.newHostKey.host);
    }
    return int(hosts.size());
}

/// Returns a line for each problem, with the nodes that have it.
QString describeProblems(const QList<NodeProgress> &nodes)
{
    constexpr qsizetype kMaxNamedNodes = 7;
    QStringList problems;
    QHash<QString, QStringList> nodesByProblem;
    for (const NodeProgress &node : nodes) {
        for (const QString &problem : problemsOfNode(node)) {
            problems.append(problem);
            nodesByProblem[problem].append(node.node);
        }
    }
    problems.removeDuplicates();
    for (QString &problem : problems)
        problem =
            Text::tr("%1: %2").arg(joinNamesUpTo(nodesByProblem[problem], kMaxNamedNodes), problem);
    return problems.join(u'\n');
}

} // namespace

DeployMessage messageForNodeCheck(const NodeCheck &check)
{
    const QList<NodeProgress> &nodes = check.result().nodes;
    const auto count = [&nodes](const auto &condition) {
        return int(std::ranges::count_if(nodes, condition));
    };
    const QString problems = describeProblems(nodes);
    const QString purpose =
        NodeCheck::tr("Checks the requirements and connections of each node. Nothing is changed.");
    const QString checkAgain = NodeCheck::tr("Chec&k again");
    switch (check.state()) {
    case NodeCheck::State::NotAsked:
        return {u"todo"_s, NodeCheck::tr("Nodes not checked yet"), purpose,
                NodeCheck::tr("Chec&k hosts")};
    case NodeCheck::State::Running:
        return {u"running"_s, NodeCheck::tr("Checking the nodes"), purpose, checkAgain};
    case NodeCheck::State::UnknownHostKeys:
        return {u"hint"_s, NodeCheck::tr("%n unknown host keys", nullptr, countNewHostKeys(nodes)),
                NodeCheck::tr("Compare the fingerprints with those of the hosts.") + u'\n' +
                    problems,
                NodeCheck::tr("T&rust")};
    case NodeCheck::State::Unreachable:
        return {u"error"_s,
                NodeCheck::tr("Cannot sign in to %n nodes", nullptr,
                              count(&NodeProgress::isUnreachable)),
                problems, checkAgain};
    case NodeCheck::State::UnsuitableJava:
        return {u"error"_s,
                NodeCheck::tr("%n nodes would start with a Java that does not fit", nullptr,
                              int(check.proposedJavaFolders().size())),
                NodeCheck::tr("A suitable JDK was found on each of their hosts, such as %1.")
                    .arg(check.proposedJavaFolders().first()),
                NodeCheck::tr("Use that JD&K")};
    case NodeCheck::State::HostErrors:
        return {u"error"_s,
                NodeCheck::tr("%n nodes have issues", nullptr, count(&NodeProgress::hasFailed)),
                problems, checkAgain};
    case NodeCheck::State::FailedLocally:
        return {u"error"_s, NodeCheck::tr("The nodes could not be checked"),
                check.result().outcome.cause, checkAgain};
    case NodeCheck::State::Passed:
        break;
    }
    const int readyCount =
        count([](const NodeProgress &node) { return node.step != DeploymentStep::Waiting; });
    return {problems.isEmpty() ? u"ok"_s : u"warning"_s,
            NodeCheck::tr("%n nodes are ready", nullptr, readyCount), problems, checkAgain};
}

} // namespace das
