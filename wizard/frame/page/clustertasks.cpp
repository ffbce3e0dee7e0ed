#include "frame/page/clustertasks.h"

#include "frame/page/planpage.h"
#include "frame/session/sessioninput.h"

#include <limits>

namespace das {

void ClusterTask::cancel()
{
    m_isCancelled = true;
    m_cancelSemaphore.release();
}

void ClusterTask::sleepUnlessCancelled(std::chrono::milliseconds duration)
{
    m_cancelSemaphore.tryAcquire(1, static_cast<int>(duration.count()));
}

void ClusterTask::postToGuiThread(const std::function<void()> &function)
{
    QMetaObject::invokeMethod(
        &m_owner,
        [task = shared_from_this(), function] {
            if (!task->isCancelled())
                function();
        },
        Qt::QueuedConnection);
}

ClusterTasks::ClusterTasks(PlanSession &session, const PlanPage *page)
    : m_session(session),
      m_page(page)
{
    // Do not limit the number of threads. A task that starts a server may wait for another server
    // to start. If the task for that other server were stuck in the queue, both would wait.
    m_threadPool.setMaxThreadCount(std::numeric_limits<int>::max());
}

ClusterTasks::~ClusterTasks()
{
    cancelAll();
    m_threadPool.waitForDone();
}

std::shared_ptr<ClusterTask> ClusterTasks::start(const Function &function)
{
    auto task = std::make_shared<ClusterTask>(*this);
    m_tasks.removeIf([](const std::weak_ptr<ClusterTask> &other) { return other.expired(); });
    m_tasks.append(task);
    DeploymentInput input = deploymentInputFromSession(m_session);
    // A task that writes files brings its own input, with the other passwords.
    input.secrets.removeIf(
        [](Secrets::iterator secret) { return secret.key() != kAdminPasswordName; });
    m_threadPool.start([function, task, input] { function(*task, input); });
    return task;
}

void ClusterTasks::cancelAll()
{
    for (const std::weak_ptr<ClusterTask> &weakTask : std::as_const(m_tasks)) {
        if (const std::shared_ptr<ClusterTask> task = weakTask.lock())
            task->cancel();
    }
}

Dialogs &ClusterTasks::dialogs() const
{
    return m_page->dialogs();
}

} // namespace das
