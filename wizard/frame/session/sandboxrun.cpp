#include "frame/session/sandboxrun.h"

#include "frame/session/plansession.h"
#include "sandbox/sandbox.h"

#include <QThread>
#include <QtConcurrentRun>

namespace das {

SandboxRun::SandboxRun(PlanSession &session) : m_session(session)
{
    m_threadPool.setMaxThreadCount(1);
    connect(&session, &PlanSession::planReplaced, this, [this] {
        if (m_state == State::Open)
            stop();
    });
}

SandboxRun::~SandboxRun()
{
    m_run.cancel();
    m_threadPool.waitForDone();
}

void SandboxRun::start(const QString &folder)
{
    stop();
    setState(State::Starting, tr("Starting the sandbox..."));
    m_run = QtConcurrent::run(&m_threadPool,
                              [this, runId = m_currentRunId, folder](QPromise<void> &promise) {
                                  runInThread(promise, runId, folder);
                              });
}

void SandboxRun::openPlan()
{
    if (m_state != State::Ready)
        return;
    if (const Result<> opened = m_session.open(m_planFile); !opened) {
        stop();
        return setState(State::Failed, opened.error().text());
    }
    Secrets secrets = m_session.passwords().all(); // The user may have added a keystore.
    secrets.insert(m_secrets);
    m_session.passwords().setAll(secrets);
    setState(State::Open);
}

void SandboxRun::stop()
{
    ++m_currentRunId;
    m_run.cancel();
    setState(State::Stopped);
}

/// Starts the trial cluster (sandbox) on this computer, and blocks until `promise` is cancelled or
/// a server fails. Blocking is necessary, because the server processes are terminated when the
/// thread that started them ends.
void SandboxRun::runInThread(QPromise<void> &promise, int runId, const QString &folder)
{
    const auto postToGuiThread = [this, runId](const std::function<void()> &report) {
        QMetaObject::invokeMethod(this, [this, runId, report] {
            if (runId == m_currentRunId)
                report();
        });
    };
    const auto reportStep = [this, &postToGuiThread](const QString &step) {
        postToGuiThread([this, step] { setState(State::Starting, step); });
    };
    Sandbox sandbox({folder, {}, reportStep, [&promise] { return promise.isCanceled(); }});
    if (const Result<> started = sandbox.start(); !started)
        return postToGuiThread(
            [this, reason = started.error().text()] { setState(State::Failed, reason); });
    postToGuiThread([this, input = sandbox.input(), containsServer = sandbox.packContainsServer()] {
        m_planFile = input.planFile;
        m_secrets = input.secrets;
        m_packContainsServer = containsServer;
        setState(State::Ready);
        emit ready();
    });
    while (!promise.isCanceled()) {
        if (const Result<> running = sandbox.checkDatabaseAndSvnRunning(); !running)
            return postToGuiThread(
                [this, reason = running.error().text()] { setState(State::Failed, reason); });
        QThread::msleep(100);
    }
}

void SandboxRun::setState(State state, const QString &message)
{
    m_state = state;
    m_statusMessage = message;
    emit changed();
}

} // namespace das
