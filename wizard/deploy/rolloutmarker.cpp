#include "deploy/rolloutmarker.h"

#include "session/deploymentstate.h"

#include <QDir>
#include <QFileInfo>
#include <QSettings>
#include <QStandardPaths>

namespace das {

namespace {

const QString kRolloutUnderWayKey = u"rollout/underWay"_s;

QString lockFile()
{
    return QStandardPaths::writableLocation(QStandardPaths::AppDataLocation) + u"/rollout.lock"_s;
}

} // namespace

RolloutMarker::RolloutMarker() : m_lock(lockFile())
{
    m_lock.setStaleLockTime(0);
}

void RolloutMarker::begin(const QString &planFile)
{
    QDir().mkpath(QFileInfo(lockFile()).path());
    m_lock.tryLock(0);
    QSettings settings;
    settings.setValue(kRolloutUnderWayKey, planFile);
    settings.sync(); // it must be on the disk before the first node is touched
}

void RolloutMarker::end()
{
    QSettings().remove(kRolloutUnderWayKey);
    m_lock.unlock();
}

void RolloutMarker::tellLeftBehind(Dialogs &dialogs,
                                   const std::function<void(const QString &)> &open)
{
    RolloutMarker earlier;
    if (!QSettings().contains(kRolloutUnderWayKey) || !earlier.m_lock.tryLock(0))
        return; // none, or in a window that is there
    const QString planFile = QSettings().value(kRolloutUnderWayKey).toString();
    earlier.end();
    const QString text = DeploymentState::tr("DAS Setup closed during a deployment");
    const QString detail =
        DeploymentState::tr("The current step finishes by itself, which can take some "
                            "minutes. Then deploy again to resume.");
    if (!QFileInfo(planFile).isFile())
        return dialogs.showText(text, detail);
    dialogs.ask(text, detail,
                DeploymentState::tr("&Open %1").arg(QFileInfo(planFile).completeBaseName()),
                DeploymentState::tr("&Later"), [open, planFile](bool isWanted) {
                    if (isWanted)
                        open(planFile);
                });
}

} // namespace das
