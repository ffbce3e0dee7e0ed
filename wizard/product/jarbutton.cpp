#include "product/jarbutton.h"

#include "page/planpage.h"

#include <QDesktopServices>
#include <QFileInfo>
#include <QUrl>
#include <QtConcurrentRun>

namespace das {

JarButton::JarButton(PlanPage &page, PlanSession &session)
    : QPushButton(&page),
      m_page(page),
      m_session(session)
{
    setObjectName(u"downloadJarsButton"_s);
    setAutoDefault(false);
    setAccessibleDescription(tr("Downloads the missing JDBC drivers and SVN client libraries."));
    connect(this, &QPushButton::clicked, this, &JarButton::startOrCancelDownloads);
    connect(&m_downloadWatcher, &QFutureWatcherBase::progressValueChanged, this,
            &JarButton::refresh);
    connect(&m_downloadWatcher, &QFutureWatcherBase::finished, this,
            &JarButton::onDownloadsFinished);
    connect(&session, &PlanSession::planReplaced, this, [this] {
        m_downloadWatcher.cancel();
        m_manualDownloadFileNames.clear();
    });
    for (const auto changed : {&PlanSession::planChanged, &PlanSession::issuesChanged}) {
        connect(&session, changed, this, &JarButton::refresh);
        connect(&session, changed, this, &JarButton::addManuallyDownloadedJars,
                Qt::QueuedConnection);
    }
    refresh();
}

JarButton::~JarButton()
{
    m_downloadWatcher.cancel();
}

void JarButton::startOrCancelDownloads()
{
    if (m_downloadWatcher.isRunning())
        return m_downloadWatcher.cancel();
    m_jarsBeingDownloaded = missingJars(m_session.plan(), m_session.packs());
    m_downloadWatcher.setFuture(
        QtConcurrent::run([jars = m_jarsBeingDownloaded](QPromise<Result<QString>> &promise) {
            promise.setProgressRange(0, int(jars.size()));
            const auto reportProgress = [&promise](int count) {
                promise.setProgressValue(count);
                return !promise.isCanceled();
            };
            for (const Result<QString> &path : downloadJars(jars, reportProgress))
                promise.addResult(path);
        }));
    refresh();
}

void JarButton::onDownloadsFinished()
{
    refresh();
    if (m_downloadWatcher.isCanceled())
        return;
    QStringList paths;
    QStringList failureMessages;
    QStringList downloadPageUrls;
    for (int i = 0; i < m_jarsBeingDownloaded.size(); ++i) {
        const Result<QString> path = m_downloadWatcher.resultAt(i);
        const JarDownloadInfo jarToDownloadManually =
            jarForManualDownload(m_jarsBeingDownloaded[i]);
        if (path) {
            paths.append(*path);
        } else if (!downloadPageUrls.contains(jarToDownloadManually.page)) {
            failureMessages.append(Error{path.error().message, jarToDownloadManually.name}.text() +
                                   u'\n' + jarToDownloadManually.page);
            downloadPageUrls.append(jarToDownloadManually.page);
            m_manualDownloadFileNames.append(jarToDownloadManually.name);
        }
    }
    addJarsToPlan(paths);
    if (downloadPageUrls.isEmpty())
        return;
    m_page.dialogs().ask(
        tr("Save these jars in your Downloads folder"), failureMessages.join(u"\n\n"_s),
        tr("&Open in browser"), tr("Cancel"), [downloadPageUrls](bool shouldOpen) {
            for (const QString &page : shouldOpen ? downloadPageUrls : QStringList())
                QDesktopServices::openUrl(QUrl(page));
        });
}

/// Adds the downloaded jars to the plan. A jar is skipped if it is no longer missing, for example
/// because the user added it by hand during the download.
void JarButton::addJarsToPlan(const QStringList &paths)
{
    QStringList missingFileNames;
    for (const JarDownloadInfo &jar : missingJars(m_session.plan(), m_session.packs()))
        missingFileNames += {jar.name, jarForManualDownload(jar).name};
    m_session.update(tr("download of jars"), [&](ClusterPlan &plan) {
        for (const QString &path : paths) {
            if (missingFileNames.contains(QFileInfo(path).fileName()))
                addJarToPlan(plan, path);
        }
    });
}

void JarButton::addManuallyDownloadedJars()
{
    QStringList paths;
    for (const JarInfo &jar : m_session.packs().jars.discoveredJars) {
        if (m_manualDownloadFileNames.removeAll(jar.name()) > 0)
            paths.append(jar.path);
    }
    if (!paths.isEmpty())
        addJarsToPlan(paths);
}

void JarButton::refresh()
{
    const bool isRunning = m_downloadWatcher.isRunning();
    const QStringList missingFileNames = missingJarNames(m_session);
    setVisible(isRunning || !missingFileNames.isEmpty());
    setToolTip(missingFileNames.join(u'\n'));
    setText(isRunning ? tr("Cancel (%1 of %2 done)")
                            .arg(m_downloadWatcher.progressValue())
                            .arg(m_jarsBeingDownloaded.size())
                      : tr("Download"));
}

QStringList missingJarNames(const PlanSession &session)
{
    return jarFileNames(missingJars(session.plan(), session.packs()));
}

} // namespace das
