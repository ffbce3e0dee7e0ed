#include "product/jarbutton.h"

#include "look/icons.h"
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
    connect(this, &QPushButton::clicked, this, &JarButton::startOrCancel);
    connect(&m_watcher, &QFutureWatcherBase::resultReadyAt, this, &JarButton::refresh);
    connect(&m_watcher, &QFutureWatcherBase::finished, this, &JarButton::finish);
    connect(&session, &PlanSession::planReplaced, this, [this] {
        m_watcher.cancel();
        m_awaited.clear();
    });
    for (const auto changed : {&PlanSession::planChanged, &PlanSession::issuesChanged}) {
        connect(&session, changed, this, &JarButton::refresh);
        connect(&session, changed, this, &JarButton::takeArrived, Qt::QueuedConnection);
    }
    refresh();
}

JarButton::~JarButton()
{
    m_watcher.cancel();
}

void JarButton::startOrCancel()
{
    if (m_watcher.isRunning())
        return m_watcher.cancel();
    m_asked = missingJars(m_session.plan(), m_session.packs());
    m_watcher.setFuture(QtConcurrent::run([jars = m_asked](QPromise<Result<QString>> &promise) {
        for (const JarSource &jar : jars) {
            if (!promise.isCanceled())
                promise.addResult(downloadJar(jar, [&promise] { return promise.isCanceled(); }));
        }
    }));
    refresh();
}

void JarButton::finish()
{
    refresh();
    if (m_watcher.isCanceled())
        return;
    QStringList paths;
    QStringList reasons;
    QStringList pages;
    for (int i = 0; i < m_asked.size(); ++i) {
        const Result<QString> path = m_watcher.resultAt(i);
        const JarSource byHand = withoutMaven(m_asked[i]);
        if (path) {
            paths.append(*path);
        } else if (!pages.contains(byHand.page)) {
            reasons.append(Error{path.error().message, byHand.name}.text() + u'\n' + byHand.page);
            pages.append(byHand.page);
            m_awaited.append(byHand.name);
        }
    }
    use(paths);
    if (pages.isEmpty())
        return;
    m_page.dialogs().ask(tr("Save these jars in your Downloads folder"), reasons.join(u"\n\n"_s),
                         tr("&Open in browser"), tr("Cancel"), [pages](bool isWanted) {
                             for (const QString &page : isWanted ? pages : QStringList())
                                 QDesktopServices::openUrl(QUrl(page));
                         });
}

/// The plan may have got one of them meanwhile.
void JarButton::use(const QStringList &paths)
{
    QStringList missing;
    for (const JarSource &jar : missingJars(m_session.plan(), m_session.packs()))
        missing += {jar.name, withoutMaven(jar).name};
    m_session.update(tr("download of jars"), [&](ClusterPlan &plan) {
        for (const QString &path : paths) {
            if (missing.contains(QFileInfo(path).fileName()))
                useJar(plan, path);
        }
    });
}

void JarButton::takeArrived()
{
    QStringList paths;
    for (const JarSurvey &jar : m_session.packs().jars.around) {
        if (m_awaited.removeAll(jar.name()) > 0)
            paths.append(jar.path);
    }
    if (!paths.isEmpty())
        use(paths);
}

void JarButton::refresh()
{
    const bool isRunning = m_watcher.isRunning();
    const QStringList missing = missingJarNames(m_session);
    setVisible(isRunning || !missing.isEmpty());
    setToolTip(missing.join(u'\n'));
    setIcon(das::icon(isRunning ? u"running"_s : u"down"_s));
    setText(
        isRunning
            ? tr("Cancel (%1 of %2 done)").arg(m_watcher.future().resultCount()).arg(m_asked.size())
            : tr("Download jars"));
}

QStringList missingJarNames(const PlanSession &session)
{
    return namesOf(missingJars(session.plan(), session.packs()));
}

} // namespace das
