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
    JarPlaces places() const;
    void scheduleScanIfChanged();
    void startScan();

    PlanSession &m_session;
    QTimer m_scanDelay;                       ///< Delays the scan until the user pauses typing.
    std::optional<JarPlaces> m_scannedPlaces; ///< The paths of the latest scan.
    /// The plan's product ID at the latest scan. It is used for installation folders whose version
    /// cannot be detected from their files.
    QString m_product;
    QFutureWatcher<PackSurveys> m_watcher; ///< The result does not include the product pack.
    /// Watches the Downloads folder. The first scan creates it, so that the window opens sooner.
    QFileSystemWatcher *m_downloadsWatcher = nullptr;
};

} // namespace das
