#include "plan/sampleplan.h"
#include "profile/profilecatalog.h"
#include "rollout/leftnodes.h"
#include "rollout/rolloutschedule.h"
#include "support/resultmacros.h"

#include <QJsonArray>
#include <QTest>

#include <functional>

using namespace Qt::StringLiterals;

namespace das {

class TestRolloutSchedule : public QObject {
    Q_OBJECT

    ClusterPlan m_plan = samplePlan(Pattern::FullyDistributed, u"wso2das-3.1.0"_s);
    const ProductProfile &m_profile = *profileById(u"wso2das-3.1.0"_s);

    /// All nodes run, and remember each other.
    QList<NodeSurvey> running() const
    {
        QList<KnownNode> known;
        QHash<QString, QString> ids;
        for (const NodePlan &node : m_plan.nodes) {
            known.append({node.id, node.ip, node.home});
            ids.insert(node.id, u"id of "_s + node.id);
        }
        QList<NodeSurvey> found;
        for (const NodePlan &node : m_plan.nodes)
            found.append({.id = node.id,
                          .isRunning = true,
                          .known = known,
                          .indexIds = ids,
                          .indexId = ids[node.id]});
        return found;
    }

    static QStringList playbooks(const RolloutSchedule &schedule)
    {
        QStringList texts;
        for (const RolloutStage &stage : schedule.stages)
            texts.append((stage.playbook + u' ' + stage.hosts.join(u',')).trimmed());
        return texts;
    }

private slots:
    void stopped_cluster_uses_the_normal_playbook()
    {
        QList<NodeSurvey> found = running();
        for (NodeSurvey &node : found)
            node.isRunning = false;
        const Result<RolloutSchedule> schedule = scheduleRollout(m_plan, m_profile, found);
        QVERIFY_OK(schedule);
        QCOMPARE(playbooks(*schedule), QStringList{u"site.yml"_s});
        QVERIFY(schedule->actions.isEmpty());
    }

    void changed_password_of_the_same_user_stops_all_servers_first()
    {
        QList<NodeSurvey> found = running();
        found[2].files = {
            {u"conf/datasources/master-datasources.xml"_s, {u"username"_s, u"password"_s}, true}};
        QVERIFY(!replacesPassword(found));
        found[2].files.first().names.removeFirst();
        QVERIFY(replacesPassword(found));
        const Result<RolloutSchedule> schedule = scheduleFullRestart(m_plan, m_profile, found);
        QVERIFY_OK(schedule);
        QCOMPARE(playbooks(*schedule), (QStringList{u"check.yml"_s, u"stop.yml"_s, u"site.yml"_s}));
        QCOMPARE(schedule->actions.size(), m_plan.nodes.size());
        QVERIFY(changesServers(*schedule));
    }

    void restoring_the_previous_password_needs_a_full_restart()
    {
        QList<NodeSurvey> found = running();
        for (NodeSurvey &node : found) {
            node.files = {{u"conf/datasources/master-datasources.xml"_s, {u"password"_s}, true}};
            node.wasWritten = node.ran = true;
        }
        const RolloutSchedule schedule = scheduleRestore(m_plan, found, true);
        QStringList order;
        for (const RolloutStage &stage : schedule.stages) {
            order.append(stage.playbook);
            QCOMPARE(stage.hosts.size(), m_plan.nodes.size());
        }
        QCOMPARE(order, (QStringList{u"stop.yml"_s, u"restore.yml"_s, u"start.yml"_s}));
    }

    void cluster_that_runs_as_planned_is_left_alone()
    {
        QList<NodeSurvey> found = running();
        const Result<RolloutSchedule> schedule = scheduleRollout(m_plan, m_profile, found);
        QVERIFY_OK(schedule);
        QCOMPARE(playbooks(*schedule), QStringList());
        QCOMPARE(schedule->actions.size(), m_plan.nodes.size());
        for (const auto &spoil : QList<std::function<void(NodeSurvey &)>>{
                 [](NodeSurvey &node) { node.isOpen = true; },
                 [](NodeSurvey &node) { node.isPrepared = false; },
                 [](NodeSurvey &node) { node.known.clear(); }}) {
            found = running();
            spoil(found[3]);
            QCOMPARE(playbooks(*scheduleRollout(m_plan, m_profile, found)),
                     QStringList{u"site.yml"_s});
        }
    }

    void only_nodes_that_read_a_changed_file_restart()
    {
        QList<NodeSurvey> found = running();
        found[0].files = {{u"repository/conf/carbon.xml"_s, {u"Offset"_s}, true, false}};
        found[2].files = found[0].files;
        found[4].files = {{u"repository/conf/axis2/axis2.xml"_s, {u"port"_s}, false, false}};
        const Result<RolloutSchedule> schedule = scheduleRollout(m_plan, m_profile, found);
        QVERIFY_OK(schedule);
        QCOMPARE(playbooks(*schedule), (QStringList{u"change.yml analyzer1,receiver1"_s,
                                                    u"site.yml indexer1"_s, u"remember.yml"_s}));
        QCOMPARE(schedule->actions.last(),
                 (NodeAction{u"receiver1"_s, 2, u"restarts: Offset (carbon.xml)"_s}));
        const QJsonObject standIns =
            schedule->stages.first().variables[u"das_standins"_s].toObject();
        QCOMPARE(standIns[u"receiver1"_s].toArray(), QJsonArray{u"receiver2"_s});
    }

    void node_with_changed_roles_restarts_although_no_file_changes()
    {
        QList<NodeSurvey> found = running();
        found[5].start = u"sh bin/wso2server.sh -receiverNode start"_s;
        found[4].start = u"sh bin/wso2server.sh -indexerNode start"_s;
        const Result<RolloutSchedule> schedule = scheduleRollout(m_plan, m_profile, found);
        QVERIFY_OK(schedule);
        QCOMPARE(playbooks(*schedule), (QStringList{u"change.yml indexer2"_s, u"remember.yml"_s}));
    }

    void replaced_node_stops_before_its_replacement_starts_with_its_id()
    {
        QList<NodeSurvey> found = running();
        m_plan.nodes[5].ip = u"192.0.2.99"_s;
        found[5] = {.id = u"indexer2"_s};
        const Result<RolloutSchedule> schedule = scheduleRollout(m_plan, m_profile, found);
        m_plan.nodes[5].ip = u"192.0.2.25"_s;
        QVERIFY_OK(schedule);
        QCOMPARE(playbooks(*schedule),
                 (QStringList{u"leave.yml"_s, u"site.yml indexer2"_s, u"remember.yml"_s}));
        QCOMPARE(schedule->stages[0].left.first().address, u"192.0.2.25"_s);
        QCOMPARE(schedule->stages[1].variables[u"das_known_ids"_s].toObject(),
                 (QJsonObject{{u"indexer2"_s, u"id of indexer2"_s}}));
    }

    void new_committing_node_comes_last()
    {
        QList<NodeSurvey> found = running();
        found[0].isRunning = false;
        found[1].files = {{u"repository/conf/carbon.xml"_s, {u"AutoCommit"_s}, true, false}};
        const Result<RolloutSchedule> schedule = scheduleRollout(m_plan, m_profile, found);
        QVERIFY_OK(schedule);
        QCOMPARE(m_plan.deploymentSync.autoCommitNode, u"receiver1"_s);
        QCOMPARE(playbooks(*schedule), (QStringList{u"change.yml receiver2"_s,
                                                    u"site.yml receiver1"_s, u"remember.yml"_s}));
    }

    void changed_cluster_domain_is_refused_while_servers_run()
    {
        QList<NodeSurvey> found = running();
        found[3].files = {{u"repository/conf/axis2/axis2.xml"_s, {u"domain"_s}, true, true}};
        const Result<RolloutSchedule> schedule = scheduleRollout(m_plan, m_profile, found);
        QVERIFY(!schedule);
        QVERIFY2(schedule.error().message.contains(u"Stop all servers"_s),
                 qPrintable(schedule.error().message));
    }

    void restore_touches_only_nodes_of_the_last_deployment()
    {
        QList<NodeSurvey> found = running();
        for (NodeSurvey &node : found)
            node.wasWritten = node.ran = true;
        found[1].isOpen = true;
        found[1].files = {{u"repository/conf/carbon.xml"_s, {u"Offset"_s}, true, false}};
        found[2].isOpen = true;
        found[6].isOpen = true;
        found[6].ran = false;
        QCOMPARE(playbooks(scheduleRestore(m_plan, found)),
                 (QStringList{u"change.yml receiver2"_s, u"restore.yml analyzer1"_s,
                              u"rollback.yml dashboard"_s}));
    }

    void restore_lists_removed_nodes_that_stay_removed()
    {
        QList<NodeSurvey> found = running();
        const KnownNode gone{u"old"_s, u"192.0.2.9"_s, u"/srv/das"_s};
        for (NodeSurvey &node : found)
            node.left = {gone};
        const QList<NodeAction> actions = scheduleRestore(m_plan, found).actions;
        QCOMPARE(std::ranges::count(actions, u"old (192.0.2.9)"_s, &NodeAction::node), 1);
        found[3].isOpen = true; // a later one has begun, which took nobody out
        found[3].left.clear();
        QCOMPARE(scheduleRestore(m_plan, found).actions.size(), m_plan.nodes.size());
    }

    void renamed_home_does_not_count_as_a_removed_node()
    {
        QList<NodeSurvey> found = running();
        found[2].wrote = {{}, m_plan.nodes[2].ip, u"/opt/before"_s, {}};
        found[0].known.append({u"analyzer1"_s, m_plan.nodes[2].ip, u"/opt/before"_s});
        QCOMPARE(leftNodes(m_plan, found), QList<KnownNode>());
        found[0].known.append({u"analyzer1"_s, u"192.0.2.9"_s, u"/opt/before"_s});
        QCOMPARE(leftNodes(m_plan, found).size(), 1);
    }

    /// Whoever may write into a home does not choose which hosts are signed in to, or how.
    void invalid_nodes_in_the_history_do_not_count_as_removed_nodes_data()
    {
        QTest::addColumn<QString>("address");
        QTest::addColumn<QString>("home");
        const QString home = u"/opt/das"_s;
        QTest::newRow("option of ssh") << u"-oProxyCommand=id"_s << home;
        QTest::newRow("this computer") << u"127.0.0.1"_s << home;
        QTest::newRow("all addresses") << u"0.0.0.0"_s << home;
        QTest::newRow("several words") << u"a -b"_s << home;
        QTest::newRow("no address") << QString() << home;
        QTest::newRow("no whole path") << u"192.0.2.9"_s << u"das"_s;
    }
    void invalid_nodes_in_the_history_do_not_count_as_removed_nodes()
    {
        QFETCH(const QString, address);
        QFETCH(const QString, home);
        QList<NodeSurvey> found = running();
        found[0].known.append({u"x"_s, address, home});
        QCOMPARE(leftNodes(m_plan, found), QList<KnownNode>());
    }

    /// They go to Ansible, which would carry a template out.
    void templates_in_the_history_of_a_home_are_dropped()
    {
        const QJsonObject bad{
            {u"id"_s, u"x"_s}, {u"address"_s, u"{{ 1 }}"_s}, {u"home"_s, u"/x"_s}};
        const NodeSurvey found = nodeSurvey(
            u"receiver1"_s,
            {{u"memory"_s, QJsonObject{{u"nodes"_s, QJsonArray{bad}},
                                       {u"ids"_s, QJsonObject{{u"x"_s, u"{{ 1 }}"_s}}}}}});
        QCOMPARE(found, (NodeSurvey{.id = u"receiver1"_s}));
    }
};

} // namespace das

QTEST_GUILESS_MAIN(das::TestRolloutSchedule)
#include "tst_rolloutschedule.moc"
