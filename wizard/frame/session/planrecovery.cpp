#include "frame/session/planrecovery.h"

#include "base/plan/planjson.h"
#include "base/support/fileio.h"
#include "frame/session/plansession.h"
#include "frame/session/windowlog.h"

#include <QCoreApplication>
#include <QDir>
#include <QFile>
#include <QJsonDocument>
#include <QJsonObject>
#include <QStandardPaths>

using namespace std::chrono_literals;

namespace das {

namespace {

std::optional<RecoveredPlan> readRecoveryFile(const QString &path)
{
    const Result<QByteArray> bytes = readFile(path);
    if (!bytes)
        return std::nullopt;
    const QJsonObject object = QJsonDocument::fromJson(*bytes).object();
    const Result<ClusterPlan> plan = planFromJson(object[u"plan"_s].toString().toUtf8(), path);
    if (!plan)
        return std::nullopt;
    return RecoveredPlan{.plan = *plan,
                         .filePath = object[u"file"_s].toString(),
                         .recoveryFilePath = path,
                         .shouldRecomputeDefaults = object[u"follows"_s].toBool()};
}

} // namespace

PlanRecovery::PlanRecovery(PlanSession &session, const QString &folder)
    : m_session(session),
      m_recoveryFolder(folder.isEmpty()
                           ? QStandardPaths::writableLocation(QStandardPaths::AppDataLocation)
                           : folder),
      m_recoveryFileLock(recoveryFilePath() + u".lock"_s)
{
    m_recoveryFileLock.setStaleLockTime(0);
    m_autosaveTimer.setSingleShot(true);
    m_autosaveTimer.setInterval(1s);
    connect(&m_autosaveTimer, &QTimer::timeout, this, &PlanRecovery::autosaveNow);
    connect(&session, &PlanSession::planChanged, this, &PlanRecovery::scheduleAutosave);
    connect(&session, &PlanSession::fileStateChanged, this, &PlanRecovery::scheduleAutosave);
}

PlanRecovery::~PlanRecovery()
{
    QFile::remove(recoveryFilePath());
}

std::optional<RecoveredPlan> PlanRecovery::findPlanLeftByCrash() const
{
    const QDir folder(m_recoveryFolder);
    const QStringList names = folder.entryList({u"recovery-*.json"_s}, QDir::Files, QDir::Time);
    for (const QString &name : names) {
        const QString path = folder.filePath(name);
        if (path == recoveryFilePath())
            continue;
        QLockFile lock(path + u".lock"_s);
        lock.setStaleLockTime(0);
        if (!lock.tryLock(0))
            continue; // The program that owns this recovery file is still running.
        if (std::optional<RecoveredPlan> recoveredPlan = readRecoveryFile(path))
            return recoveredPlan;
    }
    return std::nullopt;
}

void PlanRecovery::discard(const RecoveredPlan &recoveredPlan)
{
    QFile::remove(recoveredPlan.recoveryFilePath);
}

void PlanRecovery::autosaveNow()
{
    m_autosaveTimer.stop();
    if (!m_session.isModified()) {
        QFile::remove(recoveryFilePath());
        return;
    }
    const QJsonObject object{
        {u"file"_s, m_session.filePath()},
        {u"plan"_s, QString::fromUtf8(planToJson(m_session.plan()))},
        {u"follows"_s, m_session.shouldRecomputeDefaults()},
    };
    if (!m_recoveryFileLock.isLocked()) {
        QDir().mkpath(m_recoveryFolder);
        m_recoveryFileLock.tryLock(0);
    }
    // A failed autosave is only logged, so that it does not interrupt the user.
    const Result<> writeResult = writeFile(
        recoveryFilePath(), QJsonDocument(object).toJson(QJsonDocument::Compact), kPrivateFileMode);
    if (!writeResult)
        qCWarning(lcWindow).noquote() << writeResult.error().text();
}

void PlanRecovery::scheduleAutosave()
{
    if (!m_session.isModified())
        autosaveNow();
    else if (!m_autosaveTimer.isActive())
        m_autosaveTimer.start();
}

QString PlanRecovery::recoveryFilePath() const
{
    return m_recoveryFolder + u"/recovery-%1.json"_s.arg(QCoreApplication::applicationPid());
}

} // namespace das
