#include "product/homewatch.h"

#include "session/plansession.h"

#include <QFileInfo>
#include <QStandardPaths>
#include <QtConcurrentRun>

using namespace std::chrono_literals;

namespace das {

HomeWatch::HomeWatch(PlanSession &session, QObject *parent) : QObject(parent), m_session(session)
{
    m_scanDelay.setSingleShot(true);
    m_scanDelay.setInterval(500ms);
    connect(&m_scanDelay, &QTimer::timeout, this, &HomeWatch::startScan);
    connect(&m_watcher, &QFutureWatcherBase::finished, this, [this] {
        if (!m_watcher.isCanceled())
            m_session.setHomeAndJarSurveys(m_watcher.result().homes, m_watcher.result().jars);
    });
    connect(&session, &PlanSession::planReplaced, this, [this] { m_lastScannedPaths.reset(); });
    connect(&session, &PlanSession::planChanged, this, &HomeWatch::scheduleScanIfChanged);
    scheduleScanIfChanged();
}

JarSearchPaths HomeWatch::pathsToScan() const
{
    const ClusterPlan &plan = m_session.plan();
    JarSearchPaths places{{}, m_session.resolvePath(plan.source), {}};
    for (const QString &jar : jarsOf(plan))
        places.inPlan.insert(jar, m_session.resolvePath(jar));
    for (const NodePlan &node : plan.nodes) {
        if (!node.filesPath().isEmpty())
            places.homes.append(node.filesPath());
    }
    places.homes.sort();
    places.homes.removeDuplicates();
    return places;
}

void HomeWatch::scheduleScanIfChanged()
{
    if (pathsToScan() != m_lastScannedPaths || m_session.plan().product != m_product)
        m_scanDelay.start();
}

void HomeWatch::startScan()
{
    const QString downloads = QStandardPaths::writableLocation(QStandardPaths::DownloadLocation);
    if (m_downloadsWatcher == nullptr && QFileInfo(downloads).isDir()) {
        m_downloadsWatcher = new QFileSystemWatcher({downloads}, this);
        connect(m_downloadsWatcher, &QFileSystemWatcher::directoryChanged, &m_scanDelay,
                qOverload<>(&QTimer::start));
    }
    m_lastScannedPaths = pathsToScan();
    m_product = m_session.plan().product;
    m_watcher.setFuture({}); // Discard the result of an earlier scan that is still running.
    m_watcher.setFuture(QtConcurrent::run([places = *m_lastScannedPaths, product = m_product] {
        return PackSurveys{
            .source = {}, .homes = surveyHomes(places.homes, product), .jars = surveyJars(places)};
    }));
}

} // namespace das
