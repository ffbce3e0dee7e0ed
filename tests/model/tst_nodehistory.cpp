#include "cluster/clusterstate.h"

#include "support/testmain.h"

#include <QTest>

namespace das::tst_nodehistory {

namespace {

const NodeIdentity kNodeIdentity{u"das.domain"_s, u"192.0.2.11"_s, u"/opt/das"_s};

const QByteArray kHistoryOutput = "history=own=das.domain\t192.0.2.11\t/opt/das\n"
                                  "history=node=n1\t192.0.2.11\t/opt/das\n"
                                  "history=finished=20260202T100000000Z\n";
/// The first backup has no record, like those that `deploy --local` of version 2.0 made.
const QByteArray kOutputWithTwoBackups =
    "backup=20260101T100005Z-101\nbackup_file=- 11 lib/a b.jar\n"
    "backup=20260202T100005Z-101\nbackup_record=own=das.domain\t192.0.2.11\t/opt/das\n"
    "backup_record=id=20260202T100000000Z\n";

NodeHistory parseHistory(const QByteArray &output, const NodeIdentity &identity = kNodeIdentity)
{
    return readNodeHistory(parseKeyValueOutput(output), identity);
}

} // namespace

class TestNodeHistory : public QObject {
    Q_OBJECT

private slots:
    void each_backup_is_assigned_to_its_deployment()
    {
        const NodeHistory history = parseHistory(kOutputWithTwoBackups + kHistoryOutput);
        QCOMPARE(history.backups.size(), 2);
        QCOMPARE(history.backups[0].deployment, QString());
        QCOMPARE(history.backups[0].files,
                 (QList<BackupFileRecord>{{{}, u"11"_s, u"lib/a b.jar"_s}}));
        QCOMPARE(history.backups[1].deployment, history.lastFinishedDeploymentId);
        QVERIFY(!history.isDamaged);
    }

    void empty_record_counts_as_damaged()
    {
        QVERIFY(parseHistory("backup=20260101T100005Z-101\nbackup_record=\n").isDamaged);
    }

    void copied_folder_has_no_history_of_its_own()
    {
        const NodeHistory history =
            parseHistory(kOutputWithTwoBackups + kHistoryOutput,
                         {u"copy.domain"_s, u"192.0.2.40"_s, u"/opt/das"_s});
        QVERIFY(history.nodes.isEmpty());
        QVERIFY(history.backups.last().belongsToOtherCluster);
    }

    void node_is_recognized_after_changing_its_domain_and_then_its_address()
    {
        const NodeHistory history = parseHistory("history=own=old.domain\t192.0.2.9\t/opt/das\n"
                                                 "history=index=n1\tabc\n"
                                                 "history=own=das.domain\t192.0.2.9\t/opt/das\n");
        QCOMPARE(history.indexIdByNodeName.value(u"n1"_s), u"abc"_s);
    }

    void removed_node_is_no_longer_listed()
    {
        const NodeHistory history =
            parseHistory(kHistoryOutput + "history=own=das.domain\t192.0.2.11\t/opt/das\n"
                                          "history=removed=n1\t192.0.2.11\t/opt/das\n"
                                          "history=finished=20260303T100000000Z\n");
        QVERIFY(history.nodes.isEmpty());
        QCOMPARE(history.removedNodes.value(history.lastFinishedDeploymentId).size(), 1);
    }

    void truncated_status_is_a_failure()
    {
        QVERIFY(
            readNodeState(u"n1"_s, parseKeyValueOutput("server=12:34\n"), kNodeIdentity).failure);
        QVERIFY(readNodeState(u"n1"_s, parseKeyValueOutput("server=12:34\ninstalled=yes\n"),
                              kNodeIdentity)
                    .isRunning());
    }

    void invalid_node_in_a_history_is_never_contacted()
    {
        ClusterState state{{{.node = u"n1"_s}}};
        const KnownNode validNode{u"n2"_s, u"192.0.2.12"_s, u"/opt/das"_s};
        state.nodes[0].history.nodes = {{u"n3"_s, u"-not an address"_s, u"/opt/das"_s}, validNode};
        QCOMPARE(nodesMissingFromPlan({}, state), QList<KnownNode>{validNode});
    }
};

const test::Registration<TestNodeHistory> registration;

} // namespace das::tst_nodehistory

#include "tst_nodehistory.moc"
