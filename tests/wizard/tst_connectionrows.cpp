#include "connections/connectionrows.h"

#include "support/scriptedprobes.h"
#include "support/testmain.h"

#include <QJsonArray>
#include <QTest>

using namespace Qt::StringLiterals;

namespace das::tst_connectionrows {

using test::FakeCheckResult;
using test::fakeConnectionTest;

namespace {

constexpr auto Passed = ProbeStatus::Passed;
constexpr auto Warned = ProbeStatus::Warned;
constexpr auto Failed = ProbeStatus::Failed;
constexpr auto Skipped = ProbeStatus::Skipped;

ProbeTask fakeMysqlTest(const QList<FakeCheckResult> &checkResults)
{
    return fakeConnectionTest(u"databases"_s, u"192.0.2.53:3306"_s, u"connections/main/host"_s,
                              checkResults);
}

ProbeTask fakeZooKeeperTest(const QString &host, const QList<FakeCheckResult> &checkResults)
{
    return fakeConnectionTest(u"zookeeper"_s, host + u":2181"_s, u"eventStore/zookeeperQuorum"_s,
                              checkResults);
}

ConnectionTest createConnectionTest(const ProbeTask &task, ConnectionTestState state,
                                    const QList<ProbeStatus> &statuses)
{
    ConnectionTest test{task, state, false, {}};
    for (qsizetype i = 0; i < statuses.size(); ++i) {
        ProbeReport report;
        report.probe = task.probe;
        report.check = task.checks[i].id;
        report.title = task.checks[i].title;
        report.target = task.target;
        report.status = statuses[i];
        report.summary = u"found %1"_s.arg(i);
        test.reports.append(report);
    }
    return test;
}

QString formatRow(const ConnectionResultRow &row)
{
    return QStringList{row.icon, row.statusText, row.title, row.text}.join(u'|');
}

} // namespace

class TestConnectionRows : public QObject {
    Q_OBJECT

private slots:
    void each_connection_test_step_has_a_row_with_its_state_data()
    {
        QTest::addColumn<ConnectionTestState>("state");
        QTest::addColumn<QList<ProbeStatus>>("statuses");
        QTest::addColumn<QStringList>("rows");
        QTest::newRow("untested server has no rows")
            << ConnectionTestState::Untested << QList<ProbeStatus>() << QStringList();
        QTest::newRow("running test has passed, running and waiting steps")
            << ConnectionTestState::Running << QList{Passed}
            << QStringList{u"ok|passed|A|found 0"_s, u"running|testing|B|testing"_s,
                           u"todo|waiting|C|waiting"_s};
        QTest::newRow("stopped test marks the remaining steps as not tested")
            << ConnectionTestState::Stopped << QList{Passed}
            << QStringList{u"ok|passed|A|found 0"_s, u"skipped|skipped|B|not tested: stopped"_s,
                           u"skipped|skipped|C|not tested: stopped"_s};
        QTest::newRow("finished test has warned, failed and skipped steps")
            << ConnectionTestState::Done << QList{Warned, Failed, Skipped}
            << QStringList{u"warning|warning|A|found 0"_s, u"error|failed|B|found 1"_s,
                           u"skipped|skipped|C|found 2"_s};
    }
    void each_connection_test_step_has_a_row_with_its_state()
    {
        QFETCH(const ConnectionTestState, state);
        QFETCH(const QList<ProbeStatus>, statuses);
        QStringList lines;
        for (const ConnectionResultRow &row : resultRowPerTestStep({createConnectionTest(
                 fakeMysqlTest({{u"A"_s}, {u"B"_s}, {u"C"_s}}), state, statuses)}))
            lines.append(formatRow(row));
        QTEST(lines, "rows");
    }

    void rows_of_a_stale_test_are_marked_outdated()
    {
        ConnectionTest test = createConnectionTest(fakeMysqlTest({{u"A"_s}, {u"Connections"_s}}),
                                                   ConnectionTestState::Done, {Passed, Failed});
        test.reports[1].facts = {{u"advised"_s, 2200}};
        QCOMPARE(resultRowPerTestStep({test})[1].fixButtonText, u"Copy setting"_s);
        test.isStale = true;
        for (const ConnectionResultRow &row :
             resultRowPerTestStep({test}) + rowsGroupedByServer({test}, 5)) {
            QCOMPARE(row.icon, row.title == "A"_L1 ? u"todo"_s : u"warning"_s);
            QCOMPARE(row.statusText, u"test outdated"_s);
            QVERIFY(row.isOutdated);
            QVERIFY(row.fixButtonText.isEmpty());
        }
    }

    void tested_server_gets_a_row_for_each_warning_and_failure()
    {
        const ProbeTask task = fakeZooKeeperTest(u"zk1"_s, {{u"A"_s}, {u"B"_s}, {u"C"_s}});
        const auto formattedRowsForTestState = [&task](ConnectionTestState state,
                                                       const QList<ProbeStatus> &statuses) {
            QStringList formattedRows;
            for (const ConnectionResultRow &row :
                 rowsGroupedByServer({createConnectionTest(task, state, statuses)}, 9))
                formattedRows.append(formatRow(row));
            return formattedRows;
        };
        QCOMPARE(formattedRowsForTestState(ConnectionTestState::Done, {Passed, Passed, Skipped}),
                 QStringList{u"ok|passed|ZooKeeper|zk1:2181: found 0; found 1"_s});
        QCOMPARE(formattedRowsForTestState(ConnectionTestState::Done, {Passed, Warned, Failed}),
                 (QStringList{u"warning|warning|ZooKeeper|zk1:2181: found 1"_s,
                              u"error|failed|ZooKeeper|zk1:2181: found 2"_s}));
        QCOMPARE(formattedRowsForTestState(ConnectionTestState::Running, {Passed}),
                 QStringList{u"running|testing|ZooKeeper|zk1:2181, testing"_s});
    }

    void results_of_many_servers_collapse_into_summary_rows_data()
    {
        QTest::addColumn<int>("failing");
        QTest::addColumn<QStringList>("texts");
        QTest::newRow("passed servers collapse into one row") << 0 << QStringList{u"20 passed"_s};
        QTest::newRow("a few problems keep their own rows")
            << 2 << QStringList{u"h0:2181: found 0"_s, u"h1:2181: found 0"_s, u"18 passed"_s};
        QTest::newRow("excess problems collapse into one row")
            << 19
            << QStringList{u"h0:2181: found 0"_s, u"h1:2181: found 0"_s, u"17 similar"_s,
                           u"1 passed"_s};
        QTest::newRow("all servers have problems")
            << 20
            << QStringList{u"h0:2181: found 0"_s, u"h1:2181: found 0"_s, u"h2:2181: found 0"_s,
                           u"17 similar"_s};
    }
    void results_of_many_servers_collapse_into_summary_rows()
    {
        QFETCH(const int, failing);
        QList<ConnectionTest> tests;
        for (int i = 0; i < 20; ++i)
            tests.append(createConnectionTest(fakeZooKeeperTest(u"h%1"_s.arg(i), {{u"A"_s}}),
                                              ConnectionTestState::Done,
                                              {i < failing ? Failed : Passed}));
        QStringList texts;
        for (const ConnectionResultRow &row : rowsGroupedByServer(tests, 4))
            texts.append(row.text);
        QTEST(texts, "texts");
    }

    void creating_a_database_is_not_offered_without_the_privilege()
    {
        ConnectionTest test = createConnectionTest(fakeMysqlTest({{u"Databases"_s}}),
                                                   ConnectionTestState::Done, {Failed});
        test.reports[0].facts = {{u"missing"_s, QJsonArray{u"a"_s, u"b"_s}},
                                 {u"notCreatable"_s, QJsonArray{u"b"_s}}};
        QCOMPARE(resultRowPerTestStep({test})[0].databases, QStringList{u"a"_s});
        test.reports[0].facts[u"notCreatable"_s] = QJsonArray{u"a"_s, u"b"_s};
        QVERIFY(resultRowPerTestStep({test})[0].fixButtonText.isEmpty());
    }
};

const test::Registration<TestConnectionRows> registration;

} // namespace das::tst_connectionrows

#include "tst_connectionrows.moc"
