#include "frame/page/interruptionmarker.h"

#include "frame/session/deploymentstate.h"

#include <QDir>
#include <QFileInfo>
#include <QSettings>
#include <QStandardPaths>

namespace das {

namespace {

const QString kDeploymentInProgressKey = u"rollout/underWay"_s;

QString deploymentLockFilePath()
{
    return QStandardPaths::writableLocation(QStandardPaths::AppDataLocation) + u"/rollout.lock"_s;
}

} // namespace

InterruptionMarker::InterruptionMarker() : m_lock(deploymentLockFilePath())
{
    m_lock.setStaleLockTime(0);
}

void InterruptionMarker::begin(const QString &planFile)
{
    QDir().mkpath(QFileInfo(deploymentLockFilePath()).path());
    m_lock.tryLock(0);
    QSettings settings;
    settings.setValue(kDeploymentInProgressKey, planFile);
    settings.sync(); // Save the "in progress" flag now, so that it survives a crash.
}

void InterruptionMarker::end()
{
    QSettings().remove(kDeploymentInProgressKey);
    m_lock.unlock();
}

void InterruptionMarker::reportInterruptedDeployment(
    Dialogs &dialogs, const std::function<void(const QString &)> &open)
{
    InterruptionMarker interruptedDeploymentMarker;
    if (!QSettings().contains(kDeploymentInProgressKey) ||
        !interruptedDeploymentMarker.m_lock.tryLock(0))
        return; // No deployment was interrupted, or another window is still deploying.
    const QString planFile = QSettings().value(kDeploymentInProgressKey).toString();
    interruptedDeploymentMarker.end();
    const QString text = DeploymentState::tr("DAS Setup closed during a deployment");
    const QString detail =
        DeploymentState::tr("The current step finishes by itself, which can take some "
                            "minutes. Then deploy again to resume.");
    if (!QFileInfo(planFile).isFile())
        return dialogs.showText(text, detail);
    dialogs.ask(text, detail,
                DeploymentState::tr("&Open %1").arg(QFileInfo(planFile).completeBaseName()),
                DeploymentState::tr("&Later"), [open, planFile](bool isConfirmed) {
                    if (isConfirmed)
                        open(planFile);
                });
}

} // namespace das
