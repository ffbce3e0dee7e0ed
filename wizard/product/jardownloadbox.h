#pragma once

#include "pack/jardownloads.h"
#include "widgets/wrappingcheckbox.h"

#include <QFutureWatcher>
#include <QPushButton>

namespace das {

class PlanPage;
class PlanSession;

/// The check box that makes a deployment download the missing jars first, such as a JDBC driver.
/// Clearing it cancels a download. It is hidden if none is missing.
///
/// If the download from the Maven repository fails, a dialog offers to open the vendor's download
/// page, and adds the jar to the plan when it appears in the Downloads folder.
class JarDownloadBox : public WrappingCheckBox {
    Q_OBJECT

public:
    JarDownloadBox(PlanPage &page, PlanSession &session);
    ~JarDownloadBox() override;

    /// Returns true if jars are missing, and the user wants them downloaded.
    bool isDownloadDue() const { return !isHidden() && isChecked(); }
    bool isDownloading() const { return !m_jarsBeingDownloaded.isEmpty(); }
    void download();

signals:
    /// Emitted when a download has ended. `hasAllJars` is true if the plan now has all of them.
    void finished(bool hasAllJars);

private:
    void onDownloadsFinished();
    void addJarsToPlan(const QStringList &paths);
    void addManuallyDownloadedJars();
    void refresh();

    PlanPage &m_page;
    PlanSession &m_session;
    bool m_hasUserChosen = false;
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
