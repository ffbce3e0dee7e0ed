#include "deploy/nodecheckrun.h"

#include <QtConcurrent>

#include <algorithm>

namespace das {

namespace {

bool isNotReached(const NodeProgress &node)
{
    return node.hasFailed && node.step == RolloutStep::Waiting;
}

bool isNotReady(const NodeProgress &node)
{
    return node.hasFailed && node.step == RolloutStep::Reached;
}

} // namespace

NodeCheckRun::NodeCheckRun(QObject *parent) : QObject(parent)
{
    connect(&m_watcher, &QFutureWatcherBase::finished, this, [this] {
        if (m_watcher.isCanceled())
            return;
        const Result<RolloutEnd> end = m_watcher.result();
        m_failure = end ? QString() : end.error().text();
        if (end)
            m_nodes = end->nodes;
        emit changed();
    });
}

NodeCheckRun::~NodeCheckRun()
{
    m_watcher.cancel();
    m_watcher.waitForFinished(); // it ends with the step under way
}

void NodeCheckRun::follow(const ClusterWork &work, RolloutAccess access)
{
    if (m_plan != work.plan)
        m_leftOut.clear();
    access.acceptedKeys = m_acceptedKeys;
    access.leftOut = m_leftOut;
    if (!m_isAsked && m_access == access && m_plan == work.plan)
        return;
    m_access = access;
    m_plan = work.plan;
    m_failure.clear();
    m_nodes = RolloutProgress(work.plan).nodes();
    m_watcher.cancel(); // an earlier one
    m_isBegun = std::exchange(m_isAsked, false);
    if (!m_isBegun)
        return;
    m_watcher.setFuture(QtConcurrent::run([work, access](QPromise<Result<RolloutEnd>> &promise) {
        promise.addResult(
            rollout(work, RolloutKind::Look, access,
                    [&promise](const QList<NodeProgress> &) { return !promise.isCanceled(); }));
    }));
}

QString NodeCheckRun::reasonNotReady() const
{
    if (!m_isBegun)
        return tr("Check the nodes to continue");
    if (m_watcher.isRunning())
        return tr("Checking the nodes");
    if (!m_failure.isEmpty())
        return tr("The nodes could not be checked");
    if (hasNewKeys())
        return tr("Compare and trust the host keys");
    return countNotReached() > 0 ? tr("%n nodes cannot be reached", nullptr, countNotReached())
                                 : QString();
}

int NodeCheckRun::countNotReached() const
{
    return int(std::ranges::count_if(m_nodes, isNotReached));
}

int NodeCheckRun::countNotReady() const
{
    return int(std::ranges::count_if(m_nodes, isNotReady));
}

DeployMessage NodeCheckRun::message() const
{
    if (!m_isBegun)
        return {u"todo"_s, tr("The nodes are not checked"),
                tr("Checks the requirements and connections of each node. Nothing is changed."),
                tr("Chec&k nodes")};
    if (m_watcher.isRunning())
        return {u"running"_s, tr("Checking %n nodes", nullptr, int(m_nodes.size())),
                tr("Checks the requirements and connections of each node. Nothing is changed.")};
    if (!m_failure.isEmpty())
        return {u"error"_s, tr("The nodes could not be checked"), m_failure, tr("Chec&k again")};
    if (hasNewKeys())
        return {u"hint"_s,
                tr("%n unknown host keys", nullptr, int(std::ranges::count_if(m_nodes, isNewHost))),
                tr("Compare the fingerprints in the table with those of the hosts."), tr("Tr&ust")};
    if (const int count = countNotReached(); count > 0)
        return {u"error"_s, tr("%n nodes cannot be reached", nullptr, count),
                tr("Select a node and press Enter for details."), tr("Chec&k again"),
                count < m_nodes.size() ? tr("Skip th&ose nodes") : QString()};
    if (const int count = countNotReady(); count > 0)
        return {u"warning"_s, tr("%n nodes have issues", nullptr, count),
                tr("Select a node and press Enter for details."), tr("Chec&k again")};
    return allReady();
}

DeployMessage NodeCheckRun::allReady() const
{
    const int groups = m_nodes.isEmpty() ? 0 : m_nodes.last().group;
    return {u"ok"_s, tr("%n nodes are ready", nullptr, int(m_nodes.size() - m_leftOut.size())),
            tr("Servers start in groups. Each group starts when the one before has joined.") +
                u' ' + tr("This takes about %n minutes.", nullptr, groups * kMinutesPerGroup),
            tr("Chec&k again")};
}

void NodeCheckRun::forget()
{
    m_access.reset();
    m_leftOut.clear();
}

void NodeCheckRun::ask()
{
    m_leftOut.clear();
    m_isAsked = true;
}

void NodeCheckRun::leaveOut()
{
    for (const NodeProgress &node : std::as_const(m_nodes)) {
        if (isNotReached(node))
            m_leftOut.append(node.node);
    }
    m_isAsked = true;
}

void NodeCheckRun::acceptKeys()
{
    for (const NodeProgress &node : std::as_const(m_nodes))
        m_acceptedKeys.append(node.newKey);
    m_acceptedKeys.removeAll(QString());
    m_isAsked = true;
}

} // namespace das
