#include "operate/status/clusterstate.h"

#include "support/testmain.h"

#include <QTest>

namespace das::tst_nodehistory {

namespace {

const NodeIdentity kNodeIdentity{u"das.domain"_s, u"192.0.2.11"_s, u"/opt/das"_s};

const QByteArray kHistoryOutput = "memory=das-setup-state/history\n"
                                  "line=own=das.domain\t192.0.2.11\t/opt/das\n"
                                  "line=node=n1\t192.0.2.11\t/opt/das\n"
                                  "line=finished=B\n";

/// Returns the output of "inspect" for the record of the bundle `id` in `folder`.
QByteArray recordOutput(const QByteArray &folder, const QByteArray &id)
{
    return "memory=" + folder + "das-setup/node.txt\nline=format 1\nline=bundle " + id +
           "\nline=domain das.domain\nline=address 192.0.2.11\nline=home /opt/das\n";
}

/// The bundle A was unzipped, so only B has a backup.
const QByteArray kOutputWithTwoBundles =
    recordOutput("", "B") + recordOutput("das-setup-backup/1001-B/", "A") +
    "memory=das-setup-backup/1001-B/changes.txt\n"
    "line=known bundle 644 - 11 lib/a b.jar\nline=known bundle copied 22 33 das-setup/node.txt\n";

NodeHistory parseHistory(const QByteArray &output, const NodeIdentity &identity = kNodeIdentity)
{
    return readInstallation(u"n1"_s, parseKeyValueOutput(output + "installed=yes\n"), identity)
        .history;
}

} // namespace

class TestNodeHistory : public QObject {
    Q_OBJECT

private slots:
    void earlier_bundles_are_found_through_the_backups()
    {
        const NodeHistory history = parseHistory(kOutputWithTwoBundles + kHistoryOutput);
        QCOMPARE(history.bundles.size(), 2);
        QCOMPARE(history.bundles[0].name, u"0-A"_s);
        QVERIFY(!history.bundles[0].hasBackup);
        QCOMPARE(history.bundles[1].name, u"1001-B"_s);
        QCOMPARE(history.bundles[1].changedPaths, QStringList{u"lib/a b.jar"_s});
        QCOMPARE(history.bundles[1].deployment, history.lastFinishedDeploymentId);
        QVERIFY(!history.isDamaged);
    }

    void backup_of_another_bundle_is_ignored()
    {
        const NodeHistory history = parseHistory(kOutputWithTwoBundles + recordOutput("", "C"));
        QCOMPARE(history.bundles.size(), 1);
        QCOMPARE(history.lastBackupName(), u"0-C"_s);
    }

    void record_without_its_format_counts_as_damaged()
    {
        QVERIFY(parseHistory("memory=das-setup/node.txt\nline=bundle A\n").isDamaged);
    }

    void copied_folder_has_no_history_of_its_own()
    {
        const NodeHistory history =
            parseHistory(kOutputWithTwoBundles + kHistoryOutput,
                         {u"copy.domain"_s, u"192.0.2.40"_s, u"/opt/das"_s});
        QVERIFY(history.nodes.isEmpty());
        QVERIFY(history.bundles.last().belongsToOtherCluster);
    }

    void node_is_recognized_after_changing_its_domain_and_then_its_address()
    {
        const NodeHistory history = parseHistory("memory=das-setup-state/history\n"
                                                 "line=own=old.domain\t192.0.2.9\t/opt/das\n"
                                                 "line=index=n1\tabc\n"
                                                 "line=own=das.domain\t192.0.2.9\t/opt/das\n");
        QCOMPARE(history.indexIdByNodeName.value(u"n1"_s), u"abc"_s);
    }

    void removed_node_is_no_longer_listed()
    {
        const NodeHistory history =
            parseHistory(kHistoryOutput + "line=own=das.domain\t192.0.2.11\t/opt/das\n"
                                          "line=removed=n1\t192.0.2.11\t/opt/das\n"
                                          "line=finished=C\n");
        QVERIFY(history.nodes.isEmpty());
        QCOMPARE(history.removedNodes.value(history.lastFinishedDeploymentId).size(), 1);
    }

    void truncated_status_is_a_failure()
    {
        QVERIFY(readInstallation(u"n1"_s, parseKeyValueOutput("server=12:34\n"), kNodeIdentity)
                    .failure);
        QVERIFY(readInstallation(u"n1"_s, parseKeyValueOutput("server=12:34\ninstalled=yes\n"),
                                 kNodeIdentity)
                    .isRunning());
    }

    void invalid_node_in_a_history_is_never_contacted()
    {
        ClusterState state;
        state.update({{.node = u"n1"_s}, {}});
        const KnownNode validNode{u"n2"_s, u"192.0.2.12"_s, u"/opt/das"_s};
        state.nodes[0].history.nodes = {{u"n3"_s, u"-not an address"_s, u"/opt/das"_s}, validNode};
        QCOMPARE(nodesMissingFromPlan({}, state), QList<KnownNode>{validNode});
    }
};

const test::Registration<TestNodeHistory> registration;

} // namespace das::tst_nodehistory

#include "tst_nodehistory.moc"
