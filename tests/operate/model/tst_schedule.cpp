#include "operate/rollout/schedule.h"

#include "support/testmain.h"

#include <QTest>

namespace das::tst_schedule {

namespace {

const QString kFirstDeploymentId = u"20260101T100000000Z"_s;
const QString kSecondDeploymentId = u"20260202T100000000Z"_s;
const QString kFullStop = u"stop i1, stop r2, stop r1, start r1, start r1 r2 i1"_s;

/// Returns the schedule as a text such as "lock r1 r2, restart r2". Each comma-separated item is a
/// batch: an action and the nodes that perform it together.
QString describeBatches(const Schedule &schedule)
{
    const QStringList names =
        u"lock install start stop restart rejoin restore remove"_s.split(u' ');
    QStringList batches;
    for (const StepBatch &batch : schedule.batches) {
        QString text = names[qsizetype(batch.first().action.index())];
        for (const NodeStep &step : batch)
            text += u' ' + step.node;
        batches.append(text);
    }
    return batches.join(u", "_s);
}

} // namespace

/// Each test starts with two receivers and an indexer that run after one finished deployment.
class TestSchedule : public QObject {
    Q_OBJECT

    ClusterPlan m_plan;
    ClusterState m_state;
    ScheduleInput m_input;

    void addNode(const QString &id, Role role, const QString &address)
    {
        NodePlan &node = m_plan.nodes.emplaceBack();
        node.id = id;
        node.roles = role;
        node.ip = address;
        node.home = u"/opt/das"_s;
        m_state.nodes.append({{.node = id}, {}});
        m_input.pending.emplaceBack().changes.nodeId = id;
    }

    void changeFileOnAllNodes(const PendingFileChange &file)
    {
        for (PendingChanges &pending : m_input.pending)
            pending.files = {file};
    }

    /// Returns the bundle that a run over SSH has installed as the node's `number`th one.
    static InstalledBundle bundleOf(const QString &deployment, int number, bool wasServerRunning)
    {
        InstalledBundle bundle{{.deployment = deployment, .runId = u"run"_s, .clusterId = u"A"_s},
                               u"100%1-%2"_s.arg(number).arg(deployment)};
        bundle.hasBackup = true;
        bundle.wasServerRunning = wasServerRunning;
        return bundle;
    }

    /// The node's restart is open if `previousServer` is the server that still runs.
    void addBackupOfSecondDeployment(qsizetype node, const QString &previousServer = u"earlier"_s)
    {
        NodeState &state = m_state.nodes[node];
        state.history.bundles.append(bundleOf(kSecondDeploymentId, 2, !previousServer.isEmpty()));
        if (state.isRunning() && previousServer == state.server)
            state.openRestart = RestartNeed::ThisServer;
    }

    KnownNode addFormerNode(const QString &id)
    {
        const KnownNode formerNode{id, u"192.0.2.99"_s, u"/opt/das"_s};
        m_input.formerNodes = {formerNode};
        const NodePlan &member = m_plan.nodes.first();
        m_state.nodes.append(
            {{.node = formerNode.displayName(),
              .history = {.previousNodeIdentities = {{{}, formerNode.address, formerNode.home}}}},
             {}});
        m_state.nodes.last().history.nodes = {formerNode, {member.id, member.ip, member.home}};
        return formerNode;
    }

    /// Adds a shard of the search index to the first node's simulated log. `id` is the index node
    /// ID of the shard's owner. `node` is the owner's position in the node list, or -1 if no node
    /// has that ID. An empty `address` means that the owner has left the cluster.
    void addShardOwner(qsizetype node, const QString &id, const QString &address = u"member"_s)
    {
        if (node >= 0)
            m_state.nodes[node].indexId = id;
        m_state.nodes[0].log->shards.append(QList<ShardOwner>{{id, address}});
    }

    QString inheritedIndexNodeId() const
    {
        return std::get<StartServer>(currentSchedule().batches.last()[0].action).indexId;
    }

    Schedule currentSchedule() const { return schedule(m_plan, m_state, m_input); }

private slots:
    void init()
    {
        m_plan = {};
        m_state = {};
        m_input = {};
        addNode(u"r1"_s, Role::Receiver, u"192.0.2.11"_s);
        addNode(u"r2"_s, Role::Receiver, u"192.0.2.12"_s);
        addNode(u"i1"_s, Role::Indexer, u"192.0.2.13"_s);
        for (NodeState &state : m_state.nodes) {
            state.isInstalled = state.isHostPrepared = state.hasRun = true;
            state.server = u"running"_s;
            state.installationId = u"installation of "_s + state.node;
            state.history = {.bundles = {bundleOf(kFirstDeploymentId, 1, false)},
                             .nodes = {{state.node, m_plan.node(state.node)->ip, u"/opt/das"_s}},
                             .lastFinishedDeploymentId = kFirstDeploymentId};
        }
    }

    void first_deployment_installs_everywhere_and_starts_in_order()
    {
        for (NodeState &state : m_state.nodes)
            state = {{.node = state.node}, {}};
        QCOMPARE(describeBatches(currentSchedule()),
                 u"install r1 r2 i1, start r1, start r1 r2, start i1"_s);
        QVERIFY(std::get<StartServer>(currentSchedule().batches[1][0].action).isFirstClusterMember);
    }

    void nodes_wait_for_the_first_commit_to_subversion()
    {
        m_plan.deploymentSync.kind = DeploymentSyncKind::Svn;
        m_plan.deploymentSync.autoCommitNodeId = u"i1"_s;
        for (NodeState &state : m_state.nodes)
            state.server.clear();
        QCOMPARE(describeBatches(currentSchedule()),
                 u"install r1 r2 i1, start i1, start r1 r2 i1"_s);
        QVERIFY(std::get<StartServer>(currentSchedule().batches[1][0].action).makesFirstCommit);
        m_state.nodes[1].hasSynchronizedArtifacts = true;
        QCOMPARE(describeBatches(currentSchedule()),
                 u"install r1 r2 i1, start r1, start r1 r2 i1"_s);
    }

    void committer_restarts_first_only_while_the_repository_is_empty()
    {
        m_plan.deploymentSync.kind = DeploymentSyncKind::Svn;
        m_plan.deploymentSync.autoCommitNodeId = u"r1"_s;
        changeFileOnAllNodes({u"carbon.xml"_s});
        m_input.isRolling = true;
        m_state.nodes[0].awaitsFirstCommit = true;
        QCOMPARE(describeBatches(currentSchedule()),
                 u"lock r1 r2 i1, restart r1, restart i1, restart r2"_s);
        m_state.nodes[1].hasSynchronizedArtifacts = true;
        QCOMPARE(describeBatches(currentSchedule()),
                 u"lock r1 r2 i1, restart i1, restart r1, restart r2"_s);
    }

    void unchanged_cluster_needs_no_steps() { QVERIFY(currentSchedule().batches.isEmpty()); }

    void node_gets_its_installation_id_without_a_restart()
    {
        m_state.nodes[1].installationId.clear();
        QCOMPARE(describeBatches(currentSchedule()), u"lock r1 r2 i1"_s);
    }

    void unreachable_former_node_stays_on_record_until_it_is_given_up()
    {
        const KnownNode formerNode = addFormerNode(u"old"_s);
        m_state.nodes.last().failure = {u"No route to host"_s};
        QVERIFY(currentSchedule().removedNodes.isEmpty());
        QVERIFY(currentSchedule().batches.isEmpty());
        m_input.givesUpFormerNodes = true;
        QCOMPARE(currentSchedule().removedNodes, QList{formerNode});
        QCOMPARE(describeBatches(currentSchedule()), u"lock r1 r2 i1"_s);
    }

    void change_of_one_node_stops_all_servers_in_reverse_order()
    {
        m_input.pending[2].files = {{u"carbon.xml"_s}};
        const Schedule fullStop = currentSchedule();
        QCOMPARE(describeBatches(fullStop), u"install r1 r2 i1, "_s + kFullStop);
        QVERIFY(fullStop.stopsAllServers);
        QVERIFY(std::get<StartServer>(fullStop.batches[4][0].action).isFirstClusterMember);
        QCOMPARE(std::get<StartServer>(fullStop.batches[5][0].action).partnerIds,
                 QStringList{u"r2"_s});
    }

    void servers_that_start_together_follow_each_other()
    {
        m_input.pending[2].files = {{u"carbon.xml"_s}};
        const StepBatch starts = currentSchedule().batches.last();
        QStringList waits;
        for (const NodeStep &step : starts) {
            const auto &start = std::get<StartServer>(step.action);
            waits.append(start.previousNodeId + u' ' + QString::number(start.latestLaunch.count()));
        }
        QCOMPARE(waits, (QStringList{u" 0"_s, u"r1 60"_s, u"r2 120"_s}));
    }

    void first_receiver_starts_first_even_if_another_server_runs()
    {
        m_state.nodes[0].server.clear();
        m_state.nodes[1].server.clear();
        QCOMPARE(describeBatches(scheduleStart(m_plan, m_state, {u"r1"_s, u"r2"_s})),
                 u"lock r1 r2 i1, start r1, start r1 r2"_s);
    }

    void change_of_a_dashboard_node_restarts_only_that_node()
    {
        addNode(u"d1"_s, Role::Dashboard, u"192.0.2.14"_s);
        m_state.nodes[3] = m_state.nodes[2];
        m_state.nodes[3].node = u"d1"_s;
        m_input.pending[3].files = {{u"carbon.xml"_s}};
        QCOMPARE(describeBatches(currentSchedule()), u"lock r1 r2 i1 d1, restart d1"_s);
    }

    void restart_is_refused_while_a_node_is_unknown()
    {
        QCOMPARE(
            describeBatches(*scheduleFullStop(m_plan, m_state, {u"r1"_s, u"r2"_s, u"i1"_s}, {})),
            u"lock r1 r2 i1, "_s + kFullStop);
        m_state.nodes.removeAt(1);
        QVERIFY(!scheduleFullStop(m_plan, m_state, {u"r1"_s, u"i1"_s}, {}));
    }

    void rolling_change_restarts_the_first_receiver_before_the_second()
    {
        m_input.isRolling = true;
        changeFileOnAllNodes({u"carbon.xml"_s});
        QCOMPARE(describeBatches(currentSchedule()),
                 u"lock r1 r2 i1, restart i1, restart r1, restart r2"_s);
        const auto first = std::get<RestartServer>(currentSchedule().batches[2][0].action);
        QCOMPARE(first.failoverNodeIds, QStringList{u"r2"_s});
        QVERIFY(first.awaitsTakeover);
        QVERIFY(currentSchedule().plannedActionMessages[0].text.contains(
            "no other node takes over"_L1));
    }

    void new_node_joins_without_a_restart()
    {
        changeFileOnAllNodes({u"axis2.xml"_s, RestartNeed::None});
        addNode(u"i2"_s, Role::Indexer, u"192.0.2.14"_s);
        QCOMPARE(describeBatches(currentSchedule()), u"install r1 r2 i1 i2, start i2"_s);
        QVERIFY(!currentSchedule().stopsServers);
    }

    void replacement_starts_after_its_predecessor_has_stopped_and_inherits_its_index_id()
    {
        m_state.nodes[2] = {{.node = u"i1"_s}, {}};
        m_state.nodes[0].history.indexIdByNodeName = {{u"i1"_s, u"abc"_s}};
        addFormerNode(u"i1"_s);
        QCOMPARE(describeBatches(currentSchedule()),
                 u"lock r1 r2 i1, remove i1 (192.0.2.99), install i1, start i1"_s);
        QCOMPARE(std::get<StartServer>(currentSchedule().batches.last()[0].action).indexId,
                 u"abc"_s);
    }

    void stop_includes_a_crashed_server_that_its_unit_would_restart()
    {
        m_state.nodes[0].server.clear();
        m_state.nodes[2].server.clear();
        m_state.nodes[2].isUnitBusy = true;
        QCOMPARE(describeBatches(scheduleStop(m_plan, m_state, {u"r1"_s, u"r2"_s, u"i1"_s})),
                 u"lock r1 r2 i1, stop i1, stop r2"_s);
    }

    void rolling_change_of_the_first_receiver_restarts_the_second_too()
    {
        m_input.isRolling = true;
        m_input.pending[0].files = {{u"carbon.xml"_s}};
        QCOMPARE(describeBatches(currentSchedule()), u"lock r1 r2 i1, restart r1, restart r2"_s);
        QVERIFY(std::get<RestartServer>(currentSchedule().batches[2][0].action).keepsFiles);
    }

    void new_indexer_takes_over_the_index_id_of_a_removed_node()
    {
        addFormerNode(u"old"_s);
        addShardOwner(3, u"abc"_s);
        addNode(u"i2"_s, Role::Indexer, u"192.0.2.14"_s);
        QCOMPARE(describeBatches(currentSchedule()),
                 u"lock r1 r2 i1 i2, remove old (192.0.2.99), install i2, start i2"_s);
        QVERIFY(!std::get<RemoveNode>(currentSchedule().batches[1][0].action).handsOverIndexShards);
        QCOMPARE(inheritedIndexNodeId(), u"abc"_s);
    }

    void new_indexer_takes_over_only_an_unused_index_id()
    {
        addNode(u"i2"_s, Role::Indexer, u"192.0.2.14"_s);
        addShardOwner(2, u"dropped-out"_s, {});
        addShardOwner(-1, u"unknown-member"_s);
        QCOMPARE(inheritedIndexNodeId(), QString());
        addShardOwner(-1, u"lost"_s, {});
        QCOMPARE(inheritedIndexNodeId(), u"lost"_s);
        // A new indexer may take over an index node ID only if no server uses it. If the state of
        // one node is unknown, that node might use the ID, so the indexer must not get it.
        m_state.nodes.removeAt(2);
        QCOMPARE(inheritedIndexNodeId(), QString());
    }

    void removed_node_releases_its_shards_if_it_has_any()
    {
        addFormerNode(u"old"_s);
        m_state.nodes[3].indexId = u"abc"_s;
        QVERIFY(!std::get<RemoveNode>(currentSchedule().batches[1][0].action).handsOverIndexShards);
        addShardOwner(3, u"abc"_s);
        QVERIFY(std::get<RemoveNode>(currentSchedule().batches[1][0].action).handsOverIndexShards);
    }

    void two_nodes_never_get_the_same_index_id()
    {
        addShardOwner(2, u"abc"_s);
        addNode(u"old"_s, Role::Indexer, u"192.0.2.99"_s);
        m_state.nodes[0].history.indexIdByNodeName = {{u"old"_s, u"abc"_s}};
        QCOMPARE(inheritedIndexNodeId(), QString());

        // The node returns with its old ID, which i1 has inherited.
        m_state.nodes[3].indexId = u"abc"_s;
        QCOMPARE(findCloneOrigin(m_plan.nodes[3], m_plan, m_state).value().sharedIndexId, u"abc"_s);
        QVERIFY(!findCloneOrigin(m_plan.nodes[2], m_plan, m_state));
    }

    void running_clone_restarts_with_its_own_index_id()
    {
        m_state.nodes[1].indexId = m_state.nodes[2].indexId = u"abc"_s;
        // Another node's claim to have the same ID takes nothing away.
        QVERIFY(!findCloneOrigin(m_plan.nodes[1], m_plan, m_state));
        QVERIFY(!findCloneOrigin(m_plan.nodes[2], m_plan, m_state));

        m_state.nodes[2].history.bundles.first().nodeId = u"r2"_s;
        QVERIFY(!findCloneOrigin(m_plan.nodes[1], m_plan, m_state));
        m_input.pending[2].cloneOrigin = findCloneOrigin(m_plan.nodes[2], m_plan, m_state);
        QCOMPARE(describeBatches(currentSchedule()), u"install r1 r2 i1, "_s + kFullStop);
    }

    void indexer_releases_former_ids_only_if_a_shard_has_no_other_owner()
    {
        m_state.nodes[2].indexId = u"own"_s;
        m_state.nodes[0].log->shards = {{{u"own"_s, u"member"_s}, {u"a"_s, {}}}};
        QVERIFY(currentSchedule().batches.isEmpty());
        m_state.nodes[0].log->shards.append({{u"a"_s, {}}, {u"b"_s, {}}});
        QCOMPARE(describeBatches(currentSchedule()), u"lock r1 r2 i1, restart i1"_s);
        QCOMPARE(std::get<RestartServer>(currentSchedule().batches[1][0].action).releasedIndexIds,
                 QStringList({u"a"_s, u"b"_s}));
        QCOMPARE(std::ranges::count(currentSchedule().plannedActionMessages, u"i1"_s,
                                    &PlannedActionMessage::node),
                 1);
    }

    void undo_releases_shards_unless_it_removes_the_whole_cluster()
    {
        const auto handsOverIndexShards = [this] {
            const Schedule undo = scheduleUndo(m_plan, m_state, false);
            return std::get<RemoveNode>(undo.batches.last().last().action).handsOverIndexShards;
        };
        addShardOwner(2, u"abc"_s);
        QVERIFY(!handsOverIndexShards());
        m_state.nodes[2].history.bundles.clear();
        addBackupOfSecondDeployment(2, {});
        QVERIFY(handsOverIndexShards());
    }

    void former_node_of_another_cluster_is_left_alone()
    {
        addFormerNode(u"i2"_s);
        m_state.nodes.last().history = {};
        QCOMPARE(describeBatches(currentSchedule()), u"lock r1 r2 i1"_s);
    }

    void new_database_password_cannot_be_rolling()
    {
        m_input.isRolling = true;
        changeFileOnAllNodes({u"master-datasources.xml"_s, RestartNeed::ThisServer, true});
        QCOMPARE(describeBatches(currentSchedule()), u"install r1 r2 i1, "_s + kFullStop);
    }

    void change_that_splits_a_running_cluster_cannot_be_rolling()
    {
        m_input.isRolling = true;
        changeFileOnAllNodes({u"axis2.xml"_s, RestartNeed::AllServersTogether});
        QCOMPARE(describeBatches(currentSchedule()), u"install r1 r2 i1, "_s + kFullStop);
    }

    void resumed_deployment_restarts_a_server_that_still_runs_with_old_files()
    {
        addBackupOfSecondDeployment(1, u"running"_s);
        QCOMPARE(describeBatches(currentSchedule()), u"install r1 r2 i1, "_s + kFullStop);
        QCOMPARE(currentSchedule().deployment, kSecondDeploymentId);
    }

    void new_deployment_sorts_last_even_if_the_clock_is_behind()
    {
        m_state.nodes[0].history.lastFinishedDeploymentId = u"29990101T100000000Z"_s;
        QVERIFY(currentSchedule().deployment > m_state.nodes[0].history.lastFinishedDeploymentId);
    }

    void undo_restores_only_the_nodes_of_the_last_deployment()
    {
        addBackupOfSecondDeployment(1);
        QCOMPARE(
            describeBatches(scheduleUndo(m_plan, m_state, false)),
            u"lock r1 r2 i1, stop i1, stop r2, stop r1, restore r2, start r1, start r1 r2 i1"_s);
        const Schedule undo = scheduleUndo(m_plan, m_state, true);
        QCOMPARE(describeBatches(undo), u"lock r1 r2 i1, restart r2"_s);
        QCOMPARE(backupNameToRestoreTo(undo.batches[1][0].action), u"1001-"_s + kFirstDeploymentId);
    }

    void undo_does_not_start_a_server_that_would_wait_for_a_stopped_one()
    {
        for (const qsizetype node : {0, 1})
            addBackupOfSecondDeployment(node);
        m_state.nodes[0].server.clear();
        QCOMPARE(describeBatches(scheduleUndo(m_plan, m_state, true)),
                 u"lock r1 r2 i1, restart r1, restart r2"_s);
        for (NodeState &node : m_state.nodes)
            node.server.clear();
        QCOMPARE(describeBatches(scheduleUndo(m_plan, m_state, false)),
                 u"lock r1 r2 i1, restore r1 r2, start r1, start r1 r2"_s);
    }

    void undo_does_not_wait_for_a_server_whose_partners_stay_stopped()
    {
        addBackupOfSecondDeployment(0);
        for (NodeState &node : m_state.nodes)
            node.server.clear();
        const Schedule undo = scheduleUndo(m_plan, m_state, false);
        QCOMPARE(describeBatches(undo), u"lock r1 r2 i1, restore r1, start r1"_s);
        QVERIFY(std::get<StartServer>(undo.batches.last()[0].action).isFirstClusterMember);
    }

    void interrupted_undo_starts_a_node_that_it_has_only_stopped()
    {
        m_state.nodes[2].server.clear();
        OperationRecords interrupted;
        interrupted[u"i1"_s].serverGoal = OperationRecord::ServerGoal::Running;
        QCOMPARE(describeBatches(scheduleUndo(m_plan, m_state, false, interrupted)),
                 u"lock r1 r2 i1, start i1"_s);
    }

    void undo_of_the_first_deployment_removes_all_nodes()
    {
        QCOMPARE(describeBatches(scheduleUndo(m_plan, m_state, false)),
                 u"lock r1 r2 i1, remove r1 r2 i1"_s);
    }

    void undo_of_a_password_change_restarts_the_nodes_together()
    {
        for (const qsizetype node : {0, 1}) {
            addBackupOfSecondDeployment(node);
            m_state.nodes[node].history.lastDeploymentChangedPassword = true;
        }
        QCOMPARE(
            describeBatches(scheduleUndo(m_plan, m_state, true)),
            u"lock r1 r2 i1, stop i1, stop r2, stop r1, restore r1 r2, start r1, start r1 r2 i1"_s);
    }

    void later_zip_is_undone_only_on_the_nodes_that_have_it()
    {
        InstalledBundle zip = bundleOf(u"20260303T100000000Z"_s, 2, false);
        zip.runId.clear();
        zip.clusterId.clear();
        m_state.nodes[2].history.bundles.append(zip);
        QCOMPARE(describeBatches(scheduleUndo(m_plan, m_state, true)),
                 u"lock r1 r2 i1, restart i1"_s);
    }
};

const test::Registration<TestSchedule> registration;

} // namespace das::tst_schedule

#include "tst_schedule.moc"
