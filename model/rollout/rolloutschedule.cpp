#include "rollout/rolloutschedule.h"

#include "change/computechanges.h"
#include "export/ansiblevars.h"
#include "profile/startline.h"
#include "rollout/leftnodes.h"
#include "support/text.h"

#include <QJsonArray>

#include <algorithm>
#include <numeric>

namespace das {

namespace {

const QString kRemember = u"remember.yml"_s;

/// "password (master-datasources.xml, metrics-datasources.xml), carbon.xml"
QString textOf(const QList<FoundFile> &files)
{
    QStringList texts;
    for (auto file = files.begin(); file != files.end();) {
        const auto end = std::find_if(file, files.end(), [file](const FoundFile &other) {
            return other.names != file->names;
        });
        QStringList paths;
        for (; file != end; ++file)
            paths.append(file->path.section(u'/', -1));
        const QString values = std::prev(end)->names.join(u", "_s);
        texts.append(values.isEmpty() ? paths.join(u", "_s)
                                      : values + u" ("_s + paths.join(u", "_s) + u')');
    }
    return texts.join(u", "_s);
}

QJsonArray jsonOf(const QList<KnownNode> &nodes)
{
    QJsonArray array;
    for (const KnownNode &node : nodes)
        array.append(
            QJsonObject{{u"id"_s, node.id}, {u"address"_s, node.address}, {u"home"_s, node.home}});
    return array;
}

/// Whose parts of the index wait for a node that is set up anew (facts: event store, node id).
QJsonObject inheritedIds(const QList<NodeSurvey> &found)
{
    QJsonObject ids;
    for (const NodeSurvey &node : found) {
        for (auto id = node.indexIds.begin(); id != node.indexIds.end(); ++id)
            ids.insert(id.key(), id.value());
    }
    for (const NodeSurvey &node : found) {
        if (!node.indexId.isEmpty())
            ids.remove(node.id);
    }
    return ids;
}

/// Whether the server has to start again, now that it is to be started with this line.
bool readsFilesAnew(const NodeSurvey &now, const QString &start)
{
    return !now.isRunning || std::ranges::any_of(now.files, &FoundFile::restarts) ||
           (!now.start.isEmpty() && !start.isEmpty() && now.start != start);
}

/// What is to be done with the nodes of the plan, in the order of start.
struct Todo {
    QList<NodePlan> starting;
    QList<NodePlan> restarting;
    QList<NodePlan> writing; ///< their servers need not read the changed files now
    QList<NodePlan> staying;
};

Result<Todo> todoOf(const ClusterPlan &plan, const ProductProfile &profile,
                    const QList<NodeSurvey> &found, const QList<NodePlan> &order)
{
    QHash<QString, QString> startLines;
    for (const NodeChanges &changes : predictStartScriptChanges(profile, plan))
        startLines.insert(changes.nodeId, startCommandLine(profile, *plan.node(changes.nodeId),
                                                           changes.launcherHasRoleFlags));
    Todo todo;
    for (const NodePlan &node : order) {
        const auto now = std::ranges::find(found, node.id, &NodeSurvey::id);
        if (now == found.end() && !found.isEmpty())
            continue; // it waits for another time
        if (now == found.end() || !now->isRunning) {
            todo.starting.append(node);
        } else if (std::ranges::any_of(now->files, &FoundFile::parts)) {
            return fail(Text::tr("%1 would leave the cluster, because its domain or membership "
                                 "settings change. Stop all servers, then deploy again")
                            .arg(node.id));
        } else if (readsFilesAnew(*now, startLines[node.id])) {
            todo.restarting.append(node);
        } else {
            (now->files.isEmpty() ? todo.staying : todo.writing).append(node);
        }
    }
    return todo;
}

/// Whether a deployment of this plan came to its end, and nothing is left to do.
bool isAsPlanned(const ClusterPlan &plan, const Todo &todo, const QList<NodeSurvey> &found)
{
    return todo.starting.isEmpty() && todo.restarting.isEmpty() && todo.writing.isEmpty() &&
           std::ranges::all_of(found, [&plan](const NodeSurvey &node) {
               const NodePlan &own = *plan.node(node.id);
               return node.isPrepared && !node.isOpen &&
                      std::ranges::any_of(node.known, [&own](const KnownNode &known) {
                          return known.id == own.id && known.address == own.ip &&
                                 known.home == own.home;
                      });
           });
}

/// Puts the stages together, and says what each does.
class ScheduleBuilder {
public:
    ScheduleBuilder(const ClusterPlan &plan, const QList<NodeSurvey> &found)
        : m_plan(plan),
          m_ids(inheritedIds(found)),
          m_name(nameOfRollout(found))
    {
        const QStringList hosts = ansibleHosts(plan);
        for (qsizetype i = 0; i < hosts.size(); ++i)
            m_hosts.insert(plan.nodes[i].id, hosts[i]);
        for (const NodeSurvey &node : found)
            m_found.insert(node.id, node);
        for (const QList<NodePlan> &group : startOrder(plan))
            m_order += group;
        for (const NodePlan &node : std::as_const(m_order)) {
            if (m_found[node.id].isRunning)
                m_running.append(node.id);
        }
    }

    const QList<NodePlan> &order() const { return m_order; }
    NodeSurvey found(const NodePlan &node) const { return m_found[node.id]; }
    bool isAnyRunning() const { return !m_running.isEmpty(); }

    /// Configures these nodes, and starts those that do not run.
    void start(const QList<NodePlan> &nodes)
    {
        add(kConfigureAndStart);
        for (const NodePlan &node : nodes) {
            m_schedule.stages.last().hosts.append(m_hosts[node.id]);
            m_running.append(node.id);
        }
    }

    /// Nodes of one wave are started in parallel.
    void announce(const QList<NodePlan> &nodes)
    {
        ++m_turn;
        for (const NodePlan &node : nodes)
            say(node.id, m_turn, Text::tr("starts"));
    }

    /// For all nodes.
    void add(const QString &playbook, const QJsonObject &more = {})
    {
        RolloutStage stage{.playbook = playbook, .variables = variables()};
        for (auto entry = more.begin(); entry != more.end(); ++entry)
            stage.variables.insert(entry.key(), entry.value());
        m_schedule.stages.append(stage);
    }

    void takeOut(const QList<KnownNode> &left, const QString &why)
    {
        if (left.isEmpty())
            return;
        m_schedule.stages.append({.playbook = u"leave.yml"_s,
                                  .variables = {{u"das_bundle"_s, m_hosts[m_order.first().id]}},
                                  .left = left});
        ++m_turn;
        for (const KnownNode &node : left)
            say(nameOf(node), m_turn,
                Text::tr("%1: its server stops, and its original files are restored").arg(why));
    }

    /// One after another, the one that started first last.
    void restart(QList<NodePlan> nodes, bool isBack)
    {
        if (nodes.isEmpty())
            return;
        std::ranges::reverse(nodes);
        RolloutStage stage{.playbook = u"change.yml"_s, .variables = variables()};
        QJsonObject standIns;
        for (const NodePlan &node : std::as_const(nodes)) {
            const QString host = m_hosts[node.id];
            stage.hosts.append(host);
            standIns.insert(host, QJsonArray::fromStringList(standInsFor(node)));
            say(node.id, ++m_turn,
                isBack ? Text::tr("restarts with its previous files") : whyRestart(node));
        }
        QJsonArray members; // the log of the first one tells who joins, but for itself
        for (const QString &id : std::as_const(m_running))
            members.append(m_hosts[id]);
        stage.variables.insert(u"das_members"_s, members);
        stage.variables.remove(u"das_witness"_s);
        stage.variables.insert(u"das_order"_s, QJsonArray::fromStringList(stage.hosts));
        stage.variables.insert(u"das_standins"_s, standIns);
        stage.variables.insert(u"das_goes_back"_s, isBack);
        m_schedule.stages.append(stage);
    }

    void say(const QString &node, int turn, const QString &text)
    {
        m_schedule.actions.append({node, turn, text});
    }
    QString hostOf(const NodePlan &node) const { return m_hosts[node.id]; }

    RolloutSchedule take()
    {
        std::ranges::stable_sort(m_schedule.actions, {}, &NodeAction::turn);
        return std::move(m_schedule);
    }

private:
    QJsonObject variables() const
    {
        QJsonObject variables{{u"das_known_ids"_s, m_ids}, {u"das_rollout"_s, m_name}};
        if (!m_running.isEmpty())
            variables.insert(u"das_witness"_s, m_hosts[m_running.first()]);
        return variables;
    }

    /// Hosts that do its work meanwhile: one for each of its roles that others have.
    QStringList standInsFor(const NodePlan &node) const
    {
        QStringList hosts;
        for (const Role role : rolesAsList(node.roles)) {
            for (const NodePlan &other : m_plan.nodesWith(role)) {
                if (other.id != node.id && m_running.contains(other.id)) {
                    hosts.append(m_hosts[other.id]);
                    break;
                }
            }
        }
        hosts.removeDuplicates();
        return hosts;
    }

    QString whyRestart(const NodePlan &node) const
    {
        QList<FoundFile> files = m_found[node.id].files;
        files.removeIf([](const FoundFile &file) { return !file.restarts; });
        const QString why = files.isEmpty()
                                ? Text::tr("restarts, because its start command changes")
                                : Text::tr("restarts: %1").arg(textOf(files));
        const bool isAlone = std::ranges::any_of(allRoles(), [&](Role role) {
            return node.roles.testFlag(role) && m_plan.nodesWith(role).size() == 1;
        });
        return isAlone ? Text::tr("%1; no other node takes over meanwhile").arg(why) : why;
    }

    const ClusterPlan &m_plan;
    QJsonObject m_ids;
    QString m_name; ///< of the deployment
    QHash<QString, QString> m_hosts;
    QHash<QString, NodeSurvey> m_found;
    QList<NodePlan> m_order; ///< of start
    QStringList m_running;
    RolloutSchedule m_schedule;
    int m_turn = 0;
};

} // namespace

bool changesServers(const RolloutSchedule &schedule)
{
    return std::ranges::any_of(schedule.stages, [](const RolloutStage &stage) {
        return stage.playbook == "change.yml"_L1 || stage.playbook == "leave.yml"_L1 ||
               stage.playbook == kStopAll;
    });
}

qsizetype countLeaving(const RolloutSchedule &schedule)
{
    return std::accumulate(
        schedule.stages.begin(), schedule.stages.end(), qsizetype(0),
        [](qsizetype count, const RolloutStage &stage) { return count + stage.left.size(); });
}

QString nameOf(const KnownNode &left)
{
    return u"%1 (%2)"_s.arg(left.id, left.address);
}

Result<RolloutSchedule> scheduleRollout(const ClusterPlan &plan, const ProductProfile &profile,
                                        const QList<NodeSurvey> &found)
{
    ScheduleBuilder schedule(plan, found);
    QList<KnownNode> left = leftNodes(plan, found);
    const QJsonObject gone{{u"das_gone"_s, jsonOf(left)}};
    const Result<Todo> todo = todoOf(plan, profile, found, schedule.order());
    if (!todo)
        return tl::unexpected(todo.error());
    for (const NodePlan &node : todo->staying)
        schedule.say(node.id, 0, Text::tr("keeps running unchanged"));
    for (const NodePlan &node : todo->writing)
        schedule.say(node.id, 0,
                     Text::tr("keeps running, and reads %1 at its next start")
                         .arg(textOf(schedule.found(node).files)));
    if (left.isEmpty() && isAsPlanned(plan, *todo, found))
        return schedule.take();
    if (left.isEmpty() && todo->restarting.isEmpty()) {
        if (schedule.isAnyRunning())
            schedule.announce(todo->starting);
        schedule.add(kConfigureAndStart, gone);
        return schedule.take();
    }
    // New ones first: they can do the work of those that stop. Of those in the place of another,
    // the old one first: they are one and the same to the index. The one that commits to Subversion
    // last: until then another one does.
    QList<NodePlan> last;
    for (const NodePlan &node : todo->starting) {
        const auto isSame = [&node](const KnownNode &one) { return one.id == node.id; };
        const auto old = std::ranges::find_if(left, isSame);
        if (old != left.end()) {
            schedule.takeOut({*old}, Text::tr("is replaced"));
            left.erase(old);
        } else if (node.id == plan.deploymentSync.autoCommitNode || !schedule.isAnyRunning()) {
            last.append(node);
            continue;
        }
        schedule.announce({node});
        schedule.start({node});
    }
    schedule.takeOut(left, Text::tr("is no longer in the plan"));
    schedule.restart(todo->restarting, false);
    schedule.announce(last);
    if (const QList<NodePlan> others = todo->writing + last; !others.isEmpty())
        schedule.start(others);
    schedule.add(kRemember, gone);
    return schedule.take();
}

bool replacesPassword(const QList<NodeSurvey> &found)
{
    const auto hasOnlyNewPassword = [](const FoundFile &file) {
        return file.path.endsWith("-datasources.xml"_L1) && file.names.contains("password"_L1) &&
               !file.names.contains("username"_L1) && !file.names.contains("url"_L1);
    };
    return std::ranges::any_of(found, [&](const NodeSurvey &node) {
        return node.isRunning && std::ranges::any_of(node.files, hasOnlyNewPassword);
    });
}

Result<RolloutSchedule> scheduleFullRestart(const ClusterPlan &plan, const ProductProfile &profile,
                                            QList<NodeSurvey> found)
{
    QList<NodeAction> restarts;
    for (NodeSurvey &node : found) {
        if (std::exchange(node.isRunning, false))
            restarts.append({node.id, 1,
                             Text::tr("restarts together with all others, because the database "
                                      "password changes")});
    }
    return scheduleRollout(plan, profile, found).map([&restarts](RolloutSchedule schedule) {
        schedule.actions.removeIf([&restarts](const NodeAction &action) {
            return std::ranges::find(restarts, action.node, &NodeAction::node) != restarts.end();
        });
        schedule.actions = restarts + schedule.actions;
        // With the name of the deployment each node remembers that its server ran.
        const RolloutStage stop{.playbook = kStopAll,
                                .variables = schedule.stages.first().variables};
        schedule.stages = QList<RolloutStage>{{u"check.yml"_s}, stop} + schedule.stages;
        return schedule;
    });
}

RolloutSchedule scheduleRestore(const ClusterPlan &plan, const QList<NodeSurvey> &found,
                                bool isFullRestart)
{
    ScheduleBuilder schedule(plan, found);
    const QList<NodeSurvey> changed = changedLast(found);
    QList<NodePlan> restarting;
    RolloutStage writing{.playbook = u"restore.yml"_s};
    RolloutStage stopping{.playbook = u"rollback.yml"_s};
    RolloutStage starting{.playbook = u"start.yml"_s};
    for (const NodePlan &node : schedule.order()) {
        const NodeSurvey now = schedule.found(node);
        if (!found.isEmpty() && (!changed.contains(now) || !now.wasWritten)) {
            schedule.say(node.id, 0, Text::tr("does not change"));
        } else if (!now.ran) {
            stopping.hosts.append(schedule.hostOf(node));
        } else if (isFullRestart) {
            writing.hosts.append(schedule.hostOf(node));
            starting.hosts.append(schedule.hostOf(node));
            schedule.say(node.id, 1,
                         Text::tr("restarts together with all others; the database must accept the "
                                  "previous password"));
        } else if (readsFilesAnew(now, now.earlierStart)) {
            restarting.append(node);
        } else {
            writing.hosts.append(schedule.hostOf(node));
            schedule.say(node.id, 0, Text::tr("keeps running with its previous files"));
        }
    }
    QStringList left;
    for (const NodeSurvey &node : changed) {
        for (const KnownNode &one : node.left)
            left.append(nameOf(one));
    }
    left.removeDuplicates();
    for (const QString &node : std::as_const(left))
        schedule.say(node, 0,
                     Text::tr("was removed by the last deployment and stays stopped: deploy a plan "
                              "that contains it to add it again"));
    schedule.restart(restarting, true);
    RolloutSchedule way = schedule.take();
    const RolloutStage stop{.playbook = kStopAll, .hosts = starting.hosts};
    starting.variables = {{u"das_witness"_s, starting.hosts.value(0)}};
    for (const RolloutStage &stage : {stop, writing, stopping, starting}) {
        if (!stage.hosts.isEmpty())
            way.stages.append(stage);
    }
    return way;
}

} // namespace das
