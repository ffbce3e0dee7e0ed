#include "cluster/clustermonitor.h"

#include "cluster/nodecontrol.h"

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

ClusterMonitor::ClusterMonitor(DeploymentInput work, NodeAccess options)
    : m_work(std::move(work)),
      m_inspector(m_work, std::move(options))
{
}

ClusterDiagnosis ClusterMonitor::refresh()
{
    QStringList nodes;
    for (const NodePlan &node : std::as_const(m_work.plan.nodes))
        nodes.append(node.id);
    m_state.nodes = m_inspector.observe(nodes);
    return diagnose(*m_work.profile, m_work.plan, m_state);
}

} // namespace das
