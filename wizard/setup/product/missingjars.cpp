#include "setup/product/missingjars.h"

#include "base/support/text.h"
#include "frame/connections/connectionpanel.h"
#include "frame/page/planpage.h"
#include "frame/session/background.h"
#include "frame/steps/servicestatus.h"

#include <QDesktopServices>
#include <QFileInfo>
#include <QStandardPaths>
#include <QUrl>

namespace das {

namespace {

/// Returns the names of the files that a user would download for `jars`.
QStringList manualDownloadNames(const QList<JarDownloadInfo> &jars)
{
    QStringList names;
    for (const JarDownloadInfo &jar : jars)
        names.append(jarForManualDownload(jar).name);
    names.removeDuplicates();
    return names;
}

bool isJarNeeded(const ClusterPlan &plan, const QString &path)
{
    ClusterPlan withJar = plan;
    addJarToPlan(withJar, path);
    return missingJars(withJar, {}).size() < missingJars(plan, {}).size();
}

} // namespace

MissingJars::MissingJars(PlanPage &page, PlanSession &session, Kind kind)
    : QObject(&page),
      m_page(page),
      m_session(session),
      m_kind(kind)
{
    connect(&m_downloadWatcher, &QFutureWatcherBase::progressValueChanged, this,
            &MissingJars::changed);
    connect(&m_downloadWatcher, &QFutureWatcherBase::finished, this,
            &MissingJars::onDownloadsFinished);
    connect(&session, &PlanSession::planReplaced, this, [this] {
        m_downloadWatcher.cancel();
        m_manualDownloadFileNames.clear();
        m_obstacle.clear();
    });
    connect(&session.issues(), &PlanIssues::changed, this, &MissingJars::addManuallyDownloadedJars,
            Qt::QueuedConnection);
}

MissingJars::~MissingJars()
{
    m_downloadWatcher.cancel();
}

QList<JarDownloadInfo> MissingJars::jarsMissingFrom(const PackInspectionResults &packs) const
{
    QList<JarDownloadInfo> jars = missingJars(m_session.planWithDownloadedJars(), packs);
    jars.removeIf([this](const JarDownloadInfo &jar) {
        return m_kind ==
               (databaseTypeOfJar(jar.name) != nullptr ? Kind::SvnLibraries : Kind::Drivers);
    });
    return jars;
}

/// Returns row() without the box of a warning, or nothing if no jar is missing.
std::optional<CheckRow> MissingJars::rowForServicePage()
{
    CheckRow jars = row(m_session.packs());
    if (isDownloading())
        return jars;
    if (jars.state == State::Passed || !reportsMissingJars(m_session))
        return std::nullopt;
    const QString subject =
        m_kind == Kind::Drivers ? checkTitle(CheckId::Driver) : Text::tr("SVN client libraries");
    jars.title = Text::tr("%1: %2").arg(subject, jars.title);
    jars.icon = stateIconName(State::Warning);
    jars.state = State::NotChecked;
    return jars;
}

void MissingJars::reportIn(ConnectionPanel &panel)
{
    const auto report = [this, &panel] { panel.setJarRow(rowForServicePage()); };
    connect(this, &MissingJars::changed, &panel, report);
    connect(&m_page, &PlanPage::widgetsReloaded, &panel, report);
}

CheckRow MissingJars::row(const PackInspectionResults &packs)
{
    using enum State;
    const QString id = u"jars"_s;
    if (isDownloading())
        return {id,
                Running,
                tr("Downloading the jars: %1 %")
                    .arg(qsizetype(100) * m_downloadWatcher.progressValue() /
                         m_jarsBeingDownloaded.size()),
                {},
                {{tr("Cancel"), u"cancelJarsButton"_s, [this] { m_downloadWatcher.cancel(); }}}};
    m_missingJars = jarsMissingFrom(packs);
    const QStringList names = manualDownloadNames(m_missingJars);
    if (names.isEmpty())
        return {id, Passed, tr("No jar is missing")};

    const bool hasMaven = !QStandardPaths::findExecutable(u"mvn"_s).isEmpty();
    const bool lacksDriver = std::ranges::any_of(
        names, [](const QString &name) { return databaseTypeOfJar(name) != nullptr; });
    CheckRow row{id, Warning, Text::tr("%n jars are missing", nullptr, int(names.size())),
                 lacksDriver ? tr("Without the database driver, the servers do not start.")
                             : tr("Without them, the nodes do not share their applications.")};
    if (hasMaven)
        row.actions.append(
            {tr("Download"), u"downloadJarsButton"_s, [this] { download(m_missingJars); }});
    row.actions.append({tr("Choose files..."), u"chooseJarsButton"_s, [this] { chooseFiles(); }});
    QStringList obstacles{withFullStop(m_obstacle)};
    if (!hasMaven)
        obstacles.append(withFullStop(tr("Maven, which downloads jars, is not installed")));
    if (const QString text = obstacles.join(u' ').trimmed(); !text.isEmpty()) {
        row.detail += u' ' + text + u'\n' + names.join(u'\n');
        row.actions.append(
            {tr("Open download pages"), u"jarPagesButton"_s, [this] { openDownloadPages(); }});
    }
    return row;
}

void MissingJars::download(const QList<JarDownloadInfo> &jars)
{
    if (jars.isEmpty() || isDownloading())
        return;
    m_jarsBeingDownloaded = jars;
    m_obstacle.clear();
    m_downloadWatcher.setFuture(runInBackground([jars](QPromise<Result<QString>> &promise) {
        promise.setProgressRange(0, int(jars.size()));
        const auto reportProgress = [&promise](int count) {
            promise.setProgressValue(count);
            return !promise.isCanceled();
        };
        for (const Result<QString> &path : downloadJars(jars, reportProgress))
            promise.addResult(path);
    }));
    emit changed();
}

void MissingJars::onDownloadsFinished()
{
    const QList<Result<QString>> results = m_downloadWatcher.isCanceled()
                                               ? QList<Result<QString>>()
                                               : m_downloadWatcher.future().results();
    m_jarsBeingDownloaded.clear();
    QStringList paths;
    for (const Result<QString> &path : results) {
        if (path)
            paths.append(*path);
        else
            m_obstacle = path.error().message;
    }
    addJarsToPlan(paths);
    emit changed();
}

void MissingJars::chooseFiles()
{
    const auto addNeededJars = [this](const QStringList &chosenPaths) {
        QStringList paths;
        QStringList otherNames;
        for (const QString &path : chosenPaths) {
            if (isJarNeeded(m_session.plan(), path))
                paths.append(path);
            else
                otherNames.append(QFileInfo(path).fileName());
        }
        m_obstacle =
            otherNames.isEmpty()
                ? QString()
                : tr("These files are none of the missing jars: %1").arg(otherNames.join(u", "_s));
        addJarsToPlan(paths);
        emit changed();
    };
    m_page.dialogs().openFiles(
        tr("Choose %1").arg(manualDownloadNames(m_missingJars).join(u", "_s)),
        tr("Jar files (*.jar)"), u"jars"_s, addNeededJars);
}

void MissingJars::openDownloadPages()
{
    m_manualDownloadFileNames = manualDownloadNames(m_missingJars);
    QStringList pages;
    for (const JarDownloadInfo &jar : std::as_const(m_missingJars))
        pages.append(jarForManualDownload(jar).page);
    pages.removeDuplicates();
    for (const QString &page : std::as_const(pages))
        QDesktopServices::openUrl(QUrl(page));
}

void MissingJars::addJarsToPlan(const QStringList &paths)
{
    m_session.update(tr("addition of jars"), [&paths](ClusterPlan &plan) {
        for (const QString &path : paths)
            addJarToPlan(plan, path);
    });
}

void MissingJars::addManuallyDownloadedJars()
{
    QStringList paths;
    for (const JarInfo &jar : m_session.packs().jars.discoveredJars) {
        if (m_manualDownloadFileNames.removeAll(jar.name()) > 0)
            paths.append(jar.path);
    }
    if (!paths.isEmpty())
        addJarsToPlan(paths);
}

} // namespace das
