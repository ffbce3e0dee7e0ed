#pragma once

#include "base/pack/packinspection.h"

#include <QFileSystemWatcher>
#include <QFutureWatcher>
#include <QObject>
#include <QTimer>

#include <optional>

namespace das {

class PlanSession;

/// Inspects the nodes' installation folders on this computer, searches for jars, such as JDBC
/// drivers, and reads the plans of other clusters. The session uses the results to validate the
/// plan.
///
/// The scan is repeated when the plan's paths or product change, or when the Downloads folder
/// changes. It runs in a worker thread, because a folder may be on a slow disk.
class FolderScanner : public QObject {
    Q_OBJECT

public:
    explicit FolderScanner(PlanSession &session);

    /// Scans now, even if the plan has not changed.
    void startFolderAndJarScan();

private:
    JarSearchPaths pathsToScan() const;
    void scheduleFolderScanIfNeeded();

    PlanSession &m_session;
    QTimer m_scanDelayTimer; ///< Delays the scan until the user pauses typing.
    /// The paths that were scanned last. They are kept to detect when a new scan is needed.
    std::optional<JarSearchPaths> m_lastScannedPaths;
    /// The plan's product ID at the time of the last scan. A different ID triggers a new scan.
    QString m_lastScannedProductId;
    QString m_lastScannedPlanFile; ///< The other plans are those beside this file.
    /// Delivers the result of the background scan of the installation folders and jars.
    QFutureWatcher<PackInspectionResults> m_scanWatcher;
    /// Watches the Downloads folder for new jars. The watcher is not created until the first scan,
    /// so that the window opens sooner.
    QFileSystemWatcher *m_downloadsFolderWatcher = nullptr;
};

} // namespace das
