#pragma once

#include "setup/change/deploymentinput.h"

#include <QObject>
#include <QSemaphore>
#include <QThreadPool>

#include <atomic>
#include <future>
#include <memory>

namespace das {

class ClusterTasks;
class Dialogs;
class PlanPage;
class PlanSession;

/// The handle of one background task that contacts the nodes. The task's worker thread uses it to
/// call the GUI thread and to detect cancellation. All functions are thread-safe.
class ClusterTask : public std::enable_shared_from_this<ClusterTask> {
public:
    explicit ClusterTask(ClusterTasks &owner) : m_owner(owner) {}

    /// Returns the owner of the task, whose functions must be called in the GUI thread.
    ClusterTasks &owner() const { return m_owner; }

    void cancel();
    bool isCancelled() const { return m_isCancelled; }
    /// Blocks for `duration`, or until the task is cancelled.
    void sleepUnlessCancelled(std::chrono::milliseconds duration);

    /// Calls `function` in the GUI thread, unless the task has been cancelled by then.
    void postToGuiThread(const std::function<void()> &function);

    /// Lets the worker thread ask the user something. Calls `question` in the GUI thread with a
    /// callback for the answer, and blocks until the answer arrives. Returns a default-constructed
    /// answer if the task is cancelled.
    template <typename Answer>
    Answer ask(const std::function<void(const std::function<void(Answer)> &)> &question)
    {
        const auto promise = std::make_shared<std::promise<Answer>>();
        std::future<Answer> answer = promise->get_future();
        postToGuiThread([question, promise] {
            question([promise](Answer value) { promise->set_value(std::move(value)); });
        });
        while (answer.wait_for(std::chrono::milliseconds(100)) != std::future_status::ready) {
            if (isCancelled())
                return {};
        }
        return answer.get();
    }

private:
    ClusterTasks &m_owner;
    std::atomic_bool m_isCancelled = false;
    QSemaphore m_cancelSemaphore;
};

/// Runs functions that contact the nodes, each in a thread of its own.
class ClusterTasks : public QObject {
    Q_OBJECT

public:
    using Function = std::function<void(ClusterTask &task, const DeploymentInput &input)>;

    /// `page` may be nullptr if setPage() is called before start().
    ClusterTasks(PlanSession &session, const PlanPage *page);
    /// Cancels all tasks and waits for their threads.
    ~ClusterTasks() override;

    /// Runs `function` in a new worker thread, with the session's current plan. The input has only
    /// the administrator's password. The plan's product must be one that DAS Setup supports.
    std::shared_ptr<ClusterTask> start(const Function &function);
    void cancelAll();
    /// Sets the page whose dialogs show the questions of the tasks.
    void setPage(const PlanPage &page) { m_page = &page; }
    Dialogs &dialogs() const;
    PlanSession &session() const { return m_session; }

private:
    PlanSession &m_session;
    const PlanPage *m_page;
    QList<std::weak_ptr<ClusterTask>> m_tasks;
    QThreadPool m_threadPool;
};

} // namespace das
