#include "product/homewatch.h"

#include "session/plansession.h"

#include <QFileInfo>
#include <QStandardPaths>
#include <QtConcurrentRun>

using namespace std::chrono_literals;

namespace das {

HomeWatch::HomeWatch(PlanSession &session, QObject *parent) : QObject(parent), m_session(session)
{
    m_typing.setSingleShot(true);
    m_typing.setInterval(500ms);
    connect(&m_typing, &QTimer::timeout, this, &HomeWatch::lookLater);
    connect(&m_watcher, &QFutureWatcherBase::finished, this, [this] {
        if (!m_watcher.isCanceled())
            m_session.setSurveysAround(m_watcher.result().homes, m_watcher.result().jars);
    });
    connect(&session, &PlanSession::planReplaced, this, [this] { m_wanted.reset(); });
    connect(&session, &PlanSession::planChanged, this, &HomeWatch::follow);
    follow();
}

JarPlaces HomeWatch::places() const
{
    const ClusterPlan &plan = m_session.plan();
    JarPlaces places{{}, m_session.resolved(plan.source), {}};
    for (const QString &jar : jarsOf(plan))
        places.named.insert(jar, m_session.resolved(jar));
    for (const NodePlan &node : plan.nodes) {
        if (!node.filesPath().isEmpty())
            places.homes.append(node.filesPath());
    }
    places.homes.sort();
    places.homes.removeDuplicates();
    return places;
}

void HomeWatch::follow()
{
    if (places() != m_wanted || m_session.plan().product != m_product)
        m_typing.start();
}

void HomeWatch::lookLater()
{
    const QString downloads = QStandardPaths::writableLocation(QStandardPaths::DownloadLocation);
    if (m_downloads == nullptr && QFileInfo(downloads).isDir()) {
        m_downloads = new QFileSystemWatcher({downloads}, this);
        connect(m_downloads, &QFileSystemWatcher::directoryChanged, &m_typing,
                qOverload<>(&QTimer::start));
    }
    m_wanted = places();
    m_product = m_session.plan().product;
    m_watcher.setFuture({}); // what is read of other homes is dropped
    m_watcher.setFuture(QtConcurrent::run([places = *m_wanted, product = m_product] {
        return PackSurveys{
            .source = {}, .homes = surveyHomes(places.homes, product), .jars = surveyJars(places)};
    }));
}

} // namespace das
