#include "product/jardownloadbox.h"

#include "page/planpage.h"
#include "session/deploymentstate.h"

#include <QCheckBox>
#include <QDesktopServices>
#include <QFileInfo>
#include <QSettings>
#include <QUrl>
#include <QtConcurrentRun>

namespace das {

namespace {

/// The choice is remembered, because it depends on the network of this computer.
const QString kDownloadsJarsSettingsKey = u"write/downloadsJars"_s;

/// Returns false for deployed nodes whose services stay of the same kind. They have got their jars
/// in another way.
bool mayNodesLackJars(const DeploymentState &state)
{
    return !state.isKnownAsDeployed() ||
           std::ranges::any_of(state.pendingSettings(), [](const SettingChange &change) {
               return matchesAnySettingPrefix(change.key,
                                              {u"deploymentSync/kind"_s, u"connections/*/type"_s});
           });
}

} // namespace

JarDownloadBox::JarDownloadBox(PlanPage &page, PlanSession &session)
    : WrappingCheckBox({}, u"downloadJarsCheck"_s,
                       tr("Downloads the missing JDBC drivers and SVN client libraries.")),
      m_page(page),
      m_session(session)
{
    setParent(&page);
    connect(this, &QCheckBox::clicked, this, [this](bool isChecked) {
        m_hasUserChosen = true;
        QSettings().setValue(kDownloadsJarsSettingsKey, isChecked);
        m_downloadWatcher.cancel();
    });
    connect(&DeploymentState::of(session), &DeploymentState::changed, this,
            &JarDownloadBox::refresh);
    connect(&m_downloadWatcher, &QFutureWatcherBase::progressValueChanged, this,
            &JarDownloadBox::refresh);
    connect(&m_downloadWatcher, &QFutureWatcherBase::finished, this,
            &JarDownloadBox::onDownloadsFinished);
    connect(&session, &PlanSession::planReplaced, this, [this] {
        m_downloadWatcher.cancel();
        m_manualDownloadFileNames.clear();
        m_hasUserChosen = false;
    });
    for (const auto changed : {&PlanSession::planChanged, &PlanSession::issuesChanged}) {
        connect(&session, changed, this, &JarDownloadBox::refresh);
        connect(&session, changed, this, &JarDownloadBox::addManuallyDownloadedJars,
                Qt::QueuedConnection);
    }
    refresh();
}

JarDownloadBox::~JarDownloadBox()
{
    m_downloadWatcher.cancel();
}

void JarDownloadBox::download()
{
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

void JarDownloadBox::onDownloadsFinished()
{
    const QList<JarDownloadInfo> jars =
        m_downloadWatcher.isCanceled() ? QList<JarDownloadInfo>() : m_jarsBeingDownloaded;
    QStringList paths;
    QStringList failureMessages;
    QStringList downloadPageUrls;
    for (int i = 0; i < jars.size(); ++i) {
        const Result<QString> path = m_downloadWatcher.resultAt(i);
        const JarDownloadInfo jarToDownloadManually = jarForManualDownload(jars[i]);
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
    m_jarsBeingDownloaded.clear();
    refresh();
    emit finished(!paths.isEmpty() && downloadPageUrls.isEmpty());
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
void JarDownloadBox::addJarsToPlan(const QStringList &paths)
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

void JarDownloadBox::addManuallyDownloadedJars()
{
    QStringList paths;
    for (const JarInfo &jar : m_session.packs().jars.discoveredJars) {
        if (m_manualDownloadFileNames.removeAll(jar.name()) > 0)
            paths.append(jar.path);
    }
    if (!paths.isEmpty())
        addJarsToPlan(paths);
}

void JarDownloadBox::refresh()
{
    const bool isRunning = isDownloading();
    const QStringList missingFileNames = missingJarNames(m_session);
    setVisible(isRunning || !missingFileNames.isEmpty());
    setToolTip(missingFileNames.join(u'\n'));
    if (!m_hasUserChosen)
        setChecked(QSettings().value(kDownloadsJarsSettingsKey, true).toBool() &&
                   mayNodesLackJars(DeploymentState::of(m_session)));
    setLabel(isRunning
                 ? tr("Downloading jars: %1 of %2")
                       .arg(m_downloadWatcher.progressValue())
                       .arg(m_jarsBeingDownloaded.size())
                 : tr("Download %n missing jars first", nullptr, int(missingFileNames.size())));
}

QStringList missingJarNames(const PlanSession &session)
{
    return jarFileNames(missingJars(session.plan(), session.packs()));
}

} // namespace das
