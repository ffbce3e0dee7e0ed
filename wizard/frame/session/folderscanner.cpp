#include "frame/session/folderscanner.h"

#include "frame/session/background.h"
#include "frame/session/plansession.h"
#include "frame/session/sessioninput.h"
#include "setup/rules/inspection.h"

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
            m_session.inspectedFiles().setFoldersAndJars(m_scanWatcher.result());
    });
    connect(&session, &PlanSession::planReplaced, this, [this] { m_lastScannedPaths.reset(); });
    connect(&session, &PlanSession::fileStateChanged, this,
            &FolderScanner::scheduleFolderScanIfNeeded);
    connect(&session, &PlanSession::planChanged, this, &FolderScanner::scheduleFolderScanIfNeeded);
    scheduleFolderScanIfNeeded();
}

JarSearchPaths FolderScanner::pathsToScan() const
{
    return folderAndJarPaths(m_session.plan(), m_session.filePath());
}

void FolderScanner::scheduleFolderScanIfNeeded()
{
    if (pathsToScan() != m_lastScannedPaths || m_session.plan().product != m_lastScannedProductId ||
        m_session.filePath() != m_lastScannedPlanFile)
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
    m_lastScannedPlanFile = m_session.filePath();
    m_scanWatcher.setFuture({}); // Discard the result of an earlier scan that is still running.
    m_scanWatcher.setFuture(runInBackground(inspectFoldersAndJars, *m_lastScannedPaths,
                                            deploymentInputFromSession(m_session)));
}

} // namespace das
