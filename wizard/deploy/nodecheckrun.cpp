#include "deploy/nodecheckrun.h"

#include <QtConcurrent>

#include <algorithm>

namespace das {

namespace {

bool isNodeUnreachable(const NodeProgress &node)
{
    return node.hasFailed && node.step == DeploymentStep::Waiting;
}

bool hasFailedReadinessCheck(const NodeProgress &node)
{
    return node.hasFailed && node.step == DeploymentStep::Reached;
}

/// If all failed nodes report the same error, shows that error and its advice in `message`. For
/// example, every host rejects a wrong SSH user name.
DeployMessage withErrorCommonToFailedNodes(DeployMessage message, QList<NodeProgress> nodes)
{
    nodes.removeIf([](const NodeProgress &node) { return !node.hasFailed; });
    const NodeProgress first = nodes.value(0);
    if (std::ranges::count(nodes, first.message, &NodeProgress::message) < nodes.size())
        return message;
    message.headline = first.message;
    message.detail = NodeCheckRun::tr("This affects %n nodes.", nullptr, int(nodes.size()));
    if (!first.remedy.isEmpty())
        message.detail += u' ' + first.remedy + u'.';
    return message;
}

} // namespace

NodeCheckRun::NodeCheckRun(QObject *parent) : QObject(parent)
{
    connect(&m_watcher, &QFutureWatcherBase::finished, this, [this] {
        if (m_watcher.isCanceled())
            return;
        m_isAwaitingResult = false;
        const Result<DeploymentResult> checkResult = m_watcher.result();
        m_failure = checkResult ? QString() : checkResult.error().text();
        if (checkResult) {
            m_nodes = checkResult->nodes;
            m_hostRisks = checkResult->hostRisks;
        }
        emit changed();
    });
}

NodeCheckRun::~NodeCheckRun()
{
    m_watcher.cancel();
    m_watcher.waitForFinished();
}

void NodeCheckRun::update(const DeploymentInput &work, const SshAccess &access)
{
    if (m_plan != work.plan)
        m_skippedNodeIds.clear();
    if (!m_isCheckRequested && m_access == access && m_plan == work.plan)
        return;
    m_access = access;
    m_plan = work.plan;
    m_failure.clear();
    m_hostRisks.clear();
    m_nodes = initialProgress(work.plan);
    m_watcher.cancel(); // Cancel any earlier check.
    m_hasCheckStarted = std::exchange(m_isCheckRequested, false);
    if (!m_hasCheckStarted)
        return;
    m_isAwaitingResult = true;
    m_watcher.setFuture(QtConcurrent::run(
        [work, baseOptions = createDeploymentOptions(DeploymentKind::Check, access)](
            QPromise<Result<DeploymentResult>> &promise) {
            DeploymentOptions options = baseOptions;
            options.stopRequest = [&promise] {
                return promise.isCanceled() ? StopRequest::Now : StopRequest::None;
            };
            promise.addResult(deploy(work, options));
        }));
}

DeploymentOptions NodeCheckRun::createDeploymentOptions(DeploymentKind kind,
                                                        const SshAccess &access) const
{
    DeploymentOptions options{.kind = kind, .access = access, .skippedNodes = m_skippedNodeIds};
    options.signIn.trustHostKeys = [accepted = m_trustedHostKeys](const QList<HostKey> &keys) {
        return std::ranges::all_of(
            keys, [&accepted](const HostKey &key) { return accepted.contains(key.fingerprint); });
    };
    return options;
}

QString NodeCheckRun::reasonNotReady() const
{
    if (!m_hasCheckStarted)
        return tr("Check the nodes to continue");
    if (m_isAwaitingResult)
        return tr("Checking the nodes");
    if (!m_failure.isEmpty())
        return tr("The nodes could not be checked");
    if (hasUnknownHostKeys())
        return tr("Compare and trust the host keys");
    if (countUnreachableNodes() > 0)
        return tr("Cannot sign in to %n nodes", nullptr, countUnreachableNodes());
    return proposedJavaFolders().isEmpty() ? QString() : tr("Choose another Java folder");
}

int NodeCheckRun::countUnreachableNodes() const
{
    return int(std::ranges::count_if(m_nodes, isNodeUnreachable));
}

int NodeCheckRun::countNodesNotReady() const
{
    return int(std::ranges::count_if(m_nodes, hasFailedReadinessCheck));
}

DeployMessage NodeCheckRun::message() const
{
    if (!m_hasCheckStarted)
        return {u"todo"_s, tr("Nodes not checked yet"),
                tr("Checks the requirements and connections of each node. Nothing is changed."),
                tr("Chec&k nodes")};
    if (m_isAwaitingResult)
        return {u"running"_s, tr("Checking %n nodes", nullptr, int(m_nodes.size())),
                tr("Checks the requirements and connections of each node. Nothing is changed.")};
    if (!m_failure.isEmpty())
        return {u"error"_s, tr("The nodes could not be checked"), m_failure, tr("Chec&k again")};
    if (hasUnknownHostKeys())
        return {u"hint"_s,
                tr("%n unknown host keys", nullptr,
                   int(std::ranges::count_if(m_nodes, &NodeProgress::hasNewHostKey))),
                tr("Compare the fingerprints in the table with those of the hosts."), tr("Tr&ust")};
    if (const int count = countUnreachableNodes(); count > 0)
        return withErrorCommonToFailedNodes(
            {u"error"_s, tr("%n nodes cannot be reached", nullptr, count),
             tr("Select a node and press Enter for details."), tr("Chec&k again"),
             count < m_nodes.size() ? tr("Skip th&ose nodes") : QString()},
            m_nodes);
    if (const QMap<QString, QString> proposals = proposedJavaFolders(); !proposals.isEmpty())
        return {u"error"_s,
                tr("%n nodes would start with a Java that does not fit", nullptr,
                   int(proposals.size())),
                tr("A suitable JDK was found on each of their hosts, such as %1.")
                    .arg(proposals.first()),
                tr("Use that JD&K")};
    if (const int count = countNodesNotReady(); count > 0)
        return {u"warning"_s, tr("%n nodes have issues", nullptr, count),
                tr("Select a node and press Enter for details."), tr("Chec&k again")};
    const auto hasWarnings = [](const NodeProgress &node) { return !node.warnings.isEmpty(); };
    if (const auto count = int(std::ranges::count_if(m_nodes, hasWarnings)); count > 0)
        return {u"warning"_s, allNodesReadyMessage().headline,
                tr("%n nodes have warnings.", nullptr, count) + u' ' +
                    tr("Select a node and press Enter for details."),
                tr("Chec&k again")};
    return allNodesReadyMessage();
}

QMap<QString, QString> NodeCheckRun::proposedJavaFolders() const
{
    QMap<QString, QString> folders;
    for (const NodeProgress &node : m_nodes) {
        if (!node.suitableJava.isEmpty())
            folders.insert(node.node, node.suitableJava);
    }
    return folders;
}

DeployMessage NodeCheckRun::allNodesReadyMessage() const
{
    const int groups = m_nodes.isEmpty() ? 0 : m_nodes.last().group;
    return {
        u"ok"_s, tr("%n nodes are ready", nullptr, int(m_nodes.size() - m_skippedNodeIds.size())),
        tr("Servers start in groups. Each group starts when the one before has joined.") + u' ' +
            tr("This takes about %n minutes.", nullptr, groups * kStartMinutesPerServerGroup),
        tr("Chec&k again")};
}

void NodeCheckRun::discardResults()
{
    m_access.reset();
    m_skippedNodeIds.clear();
}

void NodeCheckRun::requestCheck()
{
    m_skippedNodeIds.clear();
    m_isCheckRequested = true;
}

void NodeCheckRun::skipUnreachableNodes()
{
    for (const NodeProgress &node : std::as_const(m_nodes)) {
        if (isNodeUnreachable(node))
            m_skippedNodeIds.append(node.node);
    }
    m_isCheckRequested = true;
}

void NodeCheckRun::trustNewHostKeys()
{
    for (const NodeProgress &node : std::as_const(m_nodes))
        m_trustedHostKeys.append(node.newHostKey);
    m_trustedHostKeys.removeAll(QString());
    m_isCheckRequested = true;
}

} // namespace das
