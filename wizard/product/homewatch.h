#pragma once

#include "pack/packsurvey.h"

#include <QFileSystemWatcher>
#include <QFutureWatcher>
#include <QObject>
#include <QTimer>

#include <optional>

namespace das {

class PlanSession;

/// Scans the plan's local installation folders and the available jars, and passes the results to
/// the session.
///
/// The scan is repeated when the plan's paths or product change, or when the Downloads folder
/// changes. It runs in a worker thread, because a folder may be on a slow disk.
class HomeWatch : public QObject {
    Q_OBJECT

public:
    explicit HomeWatch(PlanSession &session, QObject *parent = nullptr);

private:
    JarSearchPaths pathsToScan() const;
    void scheduleScanIfPlanChanged();
    void startScan();

    PlanSession &m_session;
    QTimer m_scanDelayTimer; ///< Delays the scan until the user pauses typing.
    /// The jar, product pack and installation folder paths that the latest scan examined.
    std::optional<JarSearchPaths> m_lastScannedPaths;
    /// The plan's product ID at the latest scan. It is used for installation folders whose version
    /// cannot be detected from their files.
    QString m_lastScannedProductId;
    /// Delivers the result of the background scan, which covers the installation folders and jars
    /// but not the product pack.
    QFutureWatcher<PackSurveys> m_scanWatcher;
    /// Watches the Downloads folder for new jars. The watcher is not created until the first scan,
    /// so that the window opens sooner.
    QFileSystemWatcher *m_downloadsWatcher = nullptr;
};

} // namespace das
