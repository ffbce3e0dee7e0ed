#pragma once

#include "pack/jardownloads.h"

#include <QFutureWatcher>
#include <QPushButton>

namespace das {

class PlanPage;
class PlanSession;

/// A button that downloads missing jars, such as a JDBC driver. It is hidden if none is missing.
///
/// If the download from the Maven repository fails, the button offers to open the vendor's download
/// page, and adds the jar to the plan when it appears in the Downloads folder.
class JarButton : public QPushButton {
    Q_OBJECT

public:
    JarButton(PlanPage &page, PlanSession &session);
    ~JarButton() override;

private:
    void startOrCancelDownloads();
    void onDownloadsFinished();
    void addJarsToPlan(const QStringList &paths);
    void addManuallyDownloadedJars();
    void refresh();

    PlanPage &m_page;
    PlanSession &m_session;
    /// The jars being downloaded from Maven, in the same order as the results of m_downloadWatcher.
    QList<JarDownloadInfo> m_jarsBeingDownloaded;
    /// The file names of the jars that the user was asked to download in a web browser. Each jar is
    /// added to the plan when it is found on this computer.
    QStringList m_manualDownloadFileNames;
    QFutureWatcher<Result<QString>> m_downloadWatcher;
};

/// Returns the file names of the required jars, such as JDBC drivers, that are still missing.
QStringList missingJarNames(const PlanSession &session);

} // namespace das
