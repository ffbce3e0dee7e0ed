#include "cluster/clustermonitor.h"

#include "support/text.h"

#include <QFileInfo>

#include <algorithm>

namespace das {

bool areNodesOnThisComputer(const ClusterPlan &plan, const SshAccess &access)
{
    const auto hasSeparateLocalFolder = [](const NodePlan &node) {
        return node.folderOnThisComputer() != node.home;
    };
    if (std::ranges::any_of(plan.nodes, hasSeparateLocalFolder) && !areAllNodeAddressesLocal(plan))
        return false;
    QSet<QString> folders;
    for (const NodePlan &node : plan.nodes)
        folders.insert(QFileInfo(node.folderOnThisComputer()).canonicalFilePath());
    // The nodes count as local only if each has its own existing folder on this computer. If two
    // nodes have the same path, they are evidently meant for different hosts.
    return access == SshAccess() && !folders.contains(QString()) &&
           folders.size() == plan.nodes.size();
}

ClusterMonitor::ClusterMonitor(DeploymentInput input, NodeAccess options)
    : m_input(std::move(input)),
      m_nodeClient(m_input, std::move(options))
{
}

ClusterDiagnosis ClusterMonitor::refresh()
{
    observeNodes();
    observeServices();
    return diagnoseState();
}

ClusterDiagnosis ClusterMonitor::poll()
{
    if (m_nextNodeObservation.hasExpired() || !m_nodeClient.areServersUnchanged(m_state)) {
        observeNodes();
    } else {
        for (NodeState &node : m_state.nodes)
            node.observedAt = QDateTime::currentDateTimeUtc();
    }
    if (m_nextServiceObservation.hasExpired())
        observeServices();
    const ClusterDiagnosis diagnosis = diagnoseState();
    // The error of a node can end without a new line in its log.
    constexpr std::chrono::seconds kIntervalDuringError{15};
    if (!std::ranges::all_of(diagnosis.nodes, &NodeDiagnosis::isWorking))
        m_nextNodeObservation =
            std::min(m_nextNodeObservation, QDeadlineTimer(kIntervalDuringError));
    return diagnosis;
}

QList<ClusterPlan> ClusterMonitor::storedPlans()
{
    QStringList changedNodes;
    for (const NodeState &node : std::as_const(m_state.nodes)) {
        if (node.wasInspected() &&
            node.history.lastBackupName() != m_historiesWithPlans[node.node].lastBackupName())
            changedNodes.append(node.node);
    }
    if (!changedNodes.isEmpty()) {
        for (const NodeState &node : m_nodeClient.inspect(changedNodes)) {
            if (node.wasInspected())
                m_historiesWithPlans.insert(node.node, node.history);
        }
        m_nextNodeObservation = {}; // The inspection has read log lines that m_state lacks.
    }
    QList<ClusterPlan> plans;
    for (const NodeHistory &history : std::as_const(m_historiesWithPlans)) {
        const std::optional<ClusterPlan> plan = history.storedPlan();
        if (plan && !plans.contains(*plan))
            plans.append(*plan);
    }
    return plans;
}

/// Diagnoses the observed state. A deployment stops and starts servers on purpose, so the first
/// advice for a locked node is to wait. diagnose() cannot give that advice, because a deployment
/// calls it while it holds the locks itself.
ClusterDiagnosis ClusterMonitor::diagnoseState() const
{
    ClusterDiagnosis diagnosis = diagnose(*m_input.profile, m_input.plan, m_state);
    for (NodeDiagnosis &node : diagnosis.nodes) {
        const std::optional<DeploymentLock> &lock = m_state.find(node.node)->lock;
        for (ClusterIssue &issue : node.issues) {
            if (lock && (issue.isError() || issue.id == "start.unfinished"_L1))
                issue.fix.label =
                    Text::tr("Wait for the deployment that has locked the node (%1), or run it "
                             "again if it was interrupted. If the issue remains: %2")
                        .arg(lock->holder, issue.fix.label);
        }
    }
    return diagnosis;
}

void ClusterMonitor::observeNodes()
{
    constexpr std::chrono::seconds kInterval{60};
    QStringList nodes;
    for (const NodePlan &node : std::as_const(m_input.plan.nodes))
        nodes.append(node.id);
    m_state.nodes = m_nodeClient.observe(nodes);
    m_nextNodeObservation.setRemainingTime(kInterval);
}

void ClusterMonitor::observeServices()
{
    constexpr std::chrono::seconds kInterval{5};
    m_state.services = m_nodeClient.observeServices(m_state);
    m_nextServiceObservation.setRemainingTime(kInterval);
}

Result<QString> readServerLog(NodeClient &nodeClient, const QString &node, int maxLines)
{
    constexpr qsizetype kMaxLineLength = 2000;
    const NodeOutput result = nodeClient.run({{node, {u"log"_s}}}).first();
    if (result.failure)
        return fail(result.failure->remedy.isEmpty()
                        ? result.failure->cause
                        : result.failure->cause + u". "_s + result.failure->remedy);
    const QByteArrayList lines = result.output.trimmed().split('\n');
    QStringList lastLines;
    for (const QByteArray &line : lines.last(std::min<qsizetype>(maxLines, lines.size())))
        lastLines.append(QString::fromUtf8(line.left(kMaxLineLength)));
    return lastLines.join(u'\n');
}

} // namespace das
