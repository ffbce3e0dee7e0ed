#include "cluster/clustermonitor.h"

#include "cluster/nodecontrol.h"

#include <QFileInfo>

#include <algorithm>

namespace das {

namespace {

/// If the nodes are installed on this computer, returns `work` with each NodePlan::home set to the
/// node's local installation folder. Otherwise returns `work` unchanged.
DeploymentInput withLocalInstallationFolders(DeploymentInput work, const HostSettings &settings)
{
    if (settings.areNodesInstalledLocally) {
        for (NodePlan &node : work.plan.nodes)
            node.home = node.folderOnThisComputer();
    }
    return work;
}

} // namespace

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

ClusterMonitor::ClusterMonitor(DeploymentInput work, MonitorOptions options)
    : m_work(withLocalInstallationFolders(std::move(work), options.settings)),
      m_options(std::move(options)),
      m_ssh(m_options.access, m_options.signIn),
      m_inspector(m_work, m_options.settings, m_ssh, m_options.isCancelled)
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
