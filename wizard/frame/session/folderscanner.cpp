#include "frame/session/folderscanner.h"

#include "base/plan/planpaths.h"
#include "base/support/folderpaths.h"
#include "frame/session/background.h"
#include "frame/session/plansession.h"
#include "frame/session/sessioninput.h"
#include "setup/change/knownfiles.h"

#include <QFileInfo>
#include <QStandardPaths>

using namespace std::chrono_literals;

namespace das {

FolderScanner::FolderScanner(PlanSession &session) : m_session(session)
{
    m_scanDelayTimer.setSingleShot(true);
    m_scanDelayTimer.setInterval(500ms);
    connect(&m_scanDelayTimer, &QTimer::timeout, this, &FolderScanner::startFolderAndJarScan);
    connect(&m_scanWatcher, &QFutureWatcherBase::finished, this, [this] {
        if (!m_scanWatcher.isCanceled())
            m_session.setFolderAndJarScanResults(m_scanWatcher.result());
    });
    connect(&session, &PlanSession::planReplaced, this, [this] { m_lastScannedPaths.reset(); });
    connect(&session, &PlanSession::planChanged, this, &FolderScanner::scheduleFolderScanIfNeeded);
    scheduleFolderScanIfNeeded();
}

JarSearchPaths FolderScanner::pathsToScan() const
{
    const ClusterPlan &plan = m_session.plan();
    JarSearchPaths searchPaths{{}, m_session.resolvePath(plan.source), {}};
    for (const QString &jar : jarPathsInPlan(plan))
        searchPaths.localPathByPlanPath.insert(jar, m_session.resolvePath(jar));
    for (const NodePlan &node : plan.nodes) {
        if (!node.currentConfigurationPath().isEmpty())
            searchPaths.installationFolders.append(node.currentConfigurationPath());
    }
    searchPaths.installationFolders.sort();
    searchPaths.installationFolders.removeDuplicates();
    return searchPaths;
}

void FolderScanner::scheduleFolderScanIfNeeded()
{
    if (pathsToScan() != m_lastScannedPaths || m_session.plan().product != m_lastScannedProductId)
        m_scanDelayTimer.start();
}

void FolderScanner::startFolderAndJarScan()
{
    const QString downloadsFolder =
        QStandardPaths::writableLocation(QStandardPaths::DownloadLocation);
    if (m_downloadsFolderWatcher == nullptr && QFileInfo(downloadsFolder).isDir()) {
        m_downloadsFolderWatcher = new QFileSystemWatcher({downloadsFolder}, this);
        connect(m_downloadsFolderWatcher, &QFileSystemWatcher::directoryChanged, &m_scanDelayTimer,
                qOverload<>(&QTimer::start));
    }
    m_lastScannedPaths = pathsToScan();
    m_lastScannedProductId = m_session.plan().product;
    m_scanWatcher.setFuture({}); // Discard the result of an earlier scan that is still running.
    m_scanWatcher.setFuture(runInBackground(
        [searchPaths = *m_lastScannedPaths, input = deploymentInputFromSession(m_session)] {
            PackInspectionResults results{.source = {},
                                          .homes = inspectInstallationFolders(
                                              searchPaths.installationFolders, input.plan.product),
                                          .jars = scanForJars(searchPaths)};
            for (const QString &folder : searchPaths.installationFolders)
                results.realPathByFolder.insert(
                    folder, realFolderPath(resolvePlanPath(folder, input.planFile)));
            results.peers = findCopiedPeers(input, results.homes);
            return results;
        }));
}

} // namespace das
