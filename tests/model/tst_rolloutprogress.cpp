#include "plan/sampleplan.h"
#include "rollout/rolloutprogress.h"

#include <QTest>

using namespace Qt::StringLiterals;

namespace das {

class TestRolloutProgress : public QObject {
    Q_OBJECT

    static RolloutProgress newProgress()
    {
        return RolloutProgress(samplePlan(Pattern::FullyDistributed, u"wso2das-3.1.0"_s));
    }

private slots:
    void nodes_are_listed_in_start_order()
    {
        const RolloutProgress progress = newProgress();
        QCOMPARE(progress.nodes().size(), 7);
        QCOMPARE(progress.nodes().first().node, u"receiver1"_s);
        QCOMPARE(progress.nodes().first().group, 1);
        QCOMPARE(progress.nodes().last().node, u"dashboard"_s);
        QCOMPARE(progress.nodes().last().group, 4);
    }

    void milestones_advance_the_state_of_a_node()
    {
        RolloutProgress progress = newProgress();
        progress.read(R"({"event": "busy", "host": "receiver1"})");
        QVERIFY(progress.nodes().first().isUnderWay);
        progress.read(R"({"event": "milestone", "host": "receiver1", "milestone": "joined",
                          "said": "WSO2 Carbon started in 49 sec"})");
        progress.read(R"({"event": "play"})");
        const NodeProgress expected{.node = u"receiver1"_s,
                                    .group = 1,
                                    .step = RolloutStep::Joined,
                                    .said = u"started in 49 s"_s};
        QCOMPARE(progress.nodes().first(), expected);
    }

    void host_check_records_host_details_and_new_host_keys()
    {
        RolloutProgress progress = newProgress();
        progress.showNewKey(u"receiver2"_s, u"SHA256:abc"_s);
        progress.read(R"({"event": "milestone", "host": "receiver1", "milestone": "reached",
                          "said": "Debian 12, Java 8, 41 GB free", "log": ["ok Java 1.8.0_402"]})");
        QVERIFY(isNewHost(progress.nodes()[1]));
        QCOMPARE(progress.nodes()[1].newKey, u"SHA256:abc"_s);
        const NodeProgress expected{.node = u"receiver1"_s,
                                    .group = 1,
                                    .step = RolloutStep::Reached,
                                    .said = u"Debian 12, Java 8, 41 GB free"_s,
                                    .log = {u"ok Java 1.8.0_402"_s}};
        QCOMPARE(progress.nodes().first(), expected);
    }

    void unrelated_lines_change_nothing_data()
    {
        QTest::addColumn<QByteArray>("line");
        QTest::newRow("a warning") << QByteArray("[WARNING]: provided hosts list is empty");
        QTest::newRow("no object") << QByteArray("[1]");
        QTest::newRow("another host") << QByteArray(R"({"event": "failed", "host": "x"})");
        QTest::newRow("nothing") << QByteArray();
    }
    void unrelated_lines_change_nothing()
    {
        QFETCH(QByteArray, line);
        RolloutProgress progress = newProgress();
        progress.read(line);
        QCOMPARE(progress.nodes(), newProgress().nodes());
    }

    void failures_have_a_message_and_a_remedy_data()
    {
        QTest::addColumn<QByteArray>("event");
        QTest::addColumn<QString>("said");
        QTest::addColumn<QString>("remedy");
        QTest::newRow("unknown host key")
            << QByteArray(
                   R"("said": "Failed to connect to the host via ssh: Host key verification failed.")")
            << u"Host key verification failed."_s << u"sign in there once"_s;
        QTest::newRow("changed host key")
            << QByteArray(
                   R"("said": "Failed to connect to the host via ssh: @ WARNING: REMOTE HOST)"
                   R"( IDENTIFICATION HAS CHANGED! @\nHost key verification failed.")")
            << u"Host key verification failed."_s << u"ssh-keygen -R"_s;
        QTest::newRow("known error of the log")
            << QByteArray(
                   R"("said": "/x/wso2carbon.log: there is no line", "log": [)"
                   R"("TID: [-1] [] [2026-01-01 10:00:00,000] ERROR {a.B} -  Access denied for user 'x' {a.B}"])")
            << u"Access denied by the database server: wrong user, password or host, or a missing "
               u"Secure "
               "Vault entry"_s
            << u"das-setup probe"_s;
        QTest::newRow("unknown error of the log")
            << QByteArray(
                   R"("said": "/x/wso2carbon.log: there is no line", "log": [)"
                   R"("TID: [-1] [] [2026-01-01 10:00:00,000] ERROR {a.B} -  Never seen {a.B}"])")
            << u"Never seen"_s << QString();
        QTest::newRow("held behind a harmless error")
            << QByteArray(
                   R"("said": "its log does not say", "log": [)"
                   R"("TID: [-1] [] [2026-01-01 10:00:00,000] ERROR {a.B} -  [SCR] Error {a.B}",)"
                   R"("TID: [-1] [] [2026-01-01 10:00:01,000]  INFO {a.ClusterGroupCommunicator})"
                   R"( - Waiting for 2 [ANALYTICS_DATA_PURGING] task executor nodes..."])")
            << u"The server waits for 2 servers of task type ANALYTICS_DATA_PURGING"_s
            << u"restart this one"_s;
    }
    void failures_have_a_message_and_a_remedy()
    {
        QFETCH(QByteArray, event);
        QFETCH(QString, said);
        QFETCH(QString, remedy);
        RolloutProgress progress = newProgress();
        progress.read(R"({"event": "failed", "host": "analyzer2", )" + event + '}');
        const NodeProgress &node = progress.nodes()[3];
        QCOMPARE(node.node, u"analyzer2"_s);
        QVERIFY(node.hasFailed);
        QCOMPARE(node.said, said);
        QVERIFY2(node.remedy.contains(remedy), qPrintable(node.remedy));
        QCOMPARE(node.remedy.isEmpty(), remedy.isEmpty());
    }
};

} // namespace das

QTEST_GUILESS_MAIN(das::TestRolloutProgress)
#include "tst_rolloutprogress.moc"
