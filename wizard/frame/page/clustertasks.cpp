#include "frame/page/clustertasks.h"

#include "frame/page/planpage.h"
#include "frame/session/deploymentstate.h"
#include "frame/session/sessioninput.h"

#include <algorithm>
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
        &m_guiThreadContext,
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
    m_threadPool.start([function, task, input, options = createNodeAccess(*task)] {
        function(*task, input, options);
    });
    return task;
}

void ClusterTasks::cancelAll()
{
    for (const std::weak_ptr<ClusterTask> &weakTask : std::as_const(m_tasks)) {
        if (const std::shared_ptr<ClusterTask> task = weakTask.lock())
            task->cancel();
    }
}

bool ClusterTasks::canConnect() const
{
    const auto isComplete = [](const NodePlan &node) {
        return !node.id.isEmpty() && !node.ip.isEmpty() && !node.home.isEmpty();
    };
    // Refuse to connect while a node's ID, address or folder has a validation error, because these
    // values are passed to ssh and to shell commands.
    const auto isError = [](const Issue &issue) { return issue.severity == Severity::Error; };
    const QList<NodePlan> &nodes = m_session.plan().nodes;
    return !nodes.isEmpty() && std::ranges::all_of(nodes, isComplete) &&
           m_session.profile() != nullptr &&
           std::ranges::none_of(m_session.issuesForSettings({u"nodes/*/id"_s, u"nodes/*/ip"_s,
                                                             u"nodes/*/home"_s, u"ssh"_s}),
                                isError);
}

bool ClusterTasks::areNodesLocal() const
{
    // A local folder does not prove that a node is local, because the folder may be a copy from
    // another host. Such a copy must not be monitored or started, so also check the addresses.
    const ClusterPlan &plan = m_session.plan();
    return areAllNodeAddressesLocal(plan) &&
           areNodesOnThisComputer(plan, m_session.deploymentState().access());
}

Dialogs &ClusterTasks::dialogs() const
{
    return m_page->dialogs();
}

QWidget *ClusterTasks::window() const
{
    return m_page->window();
}

NodeAccess ClusterTasks::createNodeAccess(ClusterTask &task)
{
    NodeAccess options{.access = m_session.deploymentState().access()};
    options.isLocal = areNodesLocal();
    options.isCancelled = [&task] { return task.isCancelled(); };
    options.signIn.trustHostKeys = [this, &task](const QList<HostKey> &keys) {
        return task.ask<bool>(
            [this, keys](const auto &answer) { askToTrustHostKeys(keys, answer); });
    };
    options.signIn.askForPassword = [this, &task](PasswordKind kind, const QString &host) {
        return task.ask<QString>(
            [this, kind, host](const auto &answer) { askForPassword(kind, host, answer); });
    };
    return options;
}

void ClusterTasks::askToTrustHostKeys(const QList<HostKey> &keys,
                                      const std::function<void(bool)> &answer) const
{
    QStringList lines{tr("Compare the fingerprints with those of the hosts."), QString()};
    for (const HostKey &key : keys)
        lines.append(key.host + u"  "_s + key.fingerprint);
    dialogs().confirm(tr("Trust %n unknown host keys?", nullptr, static_cast<int>(keys.size())),
                      lines.join(u'\n'), tr("&Trust"), tr("Cancel"), answer);
}

void ClusterTasks::askForPassword(PasswordKind kind, const QString &host,
                                  const std::function<void(QString)> &answer)
{
    dialogs().askForPassword(passwordQuestion(kind, host), tr("&Sign in"),
                             [this, kind, host, answer](const QString &password) {
                                 m_session.deploymentState().setPassword(kind, host, password);
                                 answer(password);
                             });
}

} // namespace das
