#pragma once

#include "base/pack/jardownloads.h"
#include "frame/widgets/checklist.h"

#include <QFutureWatcher>

#include <optional>

namespace das {

class ConnectionPanel;
class PlanPage;
class PlanSession;

/// Describes the jars that the nodes would lack, such as a JDBC driver, and adds them to the plan.
///
/// The jars are downloaded with Maven, or chosen by the user. If the user has opened a vendor's
/// download page, its jar is added when it appears in the Downloads folder.
class MissingJars : public QObject {
    Q_OBJECT

public:
    enum class Kind : quint8 { All, Drivers, SvnLibraries };

    MissingJars(PlanPage &page, PlanSession &session, Kind kind = Kind::All);
    ~MissingJars() override;

    /// Returns the row that reports the jars which neither the plan nor `packs` has, with its
    /// buttons. Returns a row that has passed if none is missing.
    CheckRow row(const PackInspectionResults &packs);
    /// Makes `panel` list the missing jars, unless the nodes are deployed and so have theirs.
    void reportIn(ConnectionPanel &panel);
    /// Starts downloading `jars`, and adds them to the plan afterwards.
    void download(const QList<JarDownloadInfo> &jars);
    bool isDownloading() const { return !m_jarsBeingDownloaded.isEmpty(); }

signals:
    void changed();

private:
    QList<JarDownloadInfo> jarsMissingFrom(const PackInspectionResults &packs) const;
    std::optional<CheckRow> rowForServicePage();
    void onDownloadsFinished();
    void chooseFiles();
    void openDownloadPages();
    void addJarsToPlan(const QStringList &paths);
    void addManuallyDownloadedJars();

    PlanPage &m_page;
    PlanSession &m_session;
    Kind m_kind;
    QList<JarDownloadInfo> m_missingJars; ///< The jars that row() has last reported.
    /// The jars being downloaded from Maven, in the same order as the results of m_downloadWatcher.
    QList<JarDownloadInfo> m_jarsBeingDownloaded;
    /// The error message of the last download or choice of files. It is empty after a success.
    QString m_obstacle;
    /// The file names of the jars whose download pages the user has opened.
    QStringList m_manualDownloadFileNames;
    QFutureWatcher<Result<QString>> m_downloadWatcher;
};

} // namespace das
