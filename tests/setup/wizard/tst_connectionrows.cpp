#include "frame/connections/connectionrows.h"

#include "setup/databases/databasetests.h"
#include "support/scriptedprobes.h"
#include "support/testmain.h"

#include <QTest>

using namespace Qt::StringLiterals;

namespace das::tst_connectionrows {

using test::FakeCheckResult;
using test::fakeConnectionTest;

namespace {

constexpr auto Passed = State::Passed;
constexpr auto Warned = State::Warning;
constexpr auto Failed = State::Error;
constexpr auto Skipped = State::NotChecked;

ProbeTask fakeMysqlTest(const QList<FakeCheckResult> &checkResults)
{
    return fakeConnectionTest(ServiceId::Databases, u"192.0.2.53:3306"_s,
                              u"connections/main/host"_s, checkResults);
}

ProbeTask fakeZooKeeperTest(const QString &host, const QList<FakeCheckResult> &checkResults)
{
    return fakeConnectionTest(ServiceId::ZooKeeper, host + u":2181"_s,
                              u"eventStore/zookeeperQuorum"_s, checkResults);
}

ConnectionTest createConnectionTest(const ProbeTask &task, ConnectionTestState state,
                                    const QList<State> &statuses)
{
    ConnectionTest test{task, state, false, {}};
    for (qsizetype i = 0; i < statuses.size(); ++i) {
        ProbeReport report;
        report.service = task.service;
        report.check = task.checks[i];
        report.target = task.target;
        report.status = statuses[i];
        report.summary = u"found %1"_s.arg(i);
        test.reports.append(report);
    }
    return test;
}

/// Returns the rows for `tests` as "icon|title", first the problems and then the progress.
QStringList formatRows(const QList<ConnectionTest> &tests)
{
    QList<ProbeReport> reports;
    for (const ConnectionTest &test : tests)
        reports += test.reports;
    QList<CheckRow> rows;
    for (const ProbeReport &problem : mergedProblems(reports))
        rows.append(problemRow(problem));
    QStringList lines;
    for (const CheckRow &row : rows + progressRows(tests))
        lines.append(stateIconName(row.state) + u'|' + row.title);
    return lines;
}

} // namespace

class TestConnectionRows : public QObject {
    Q_OBJECT

private slots:
    void single_server_has_rows_for_its_major_checks_and_its_problems_data()
    {
        QTest::addColumn<ConnectionTestState>("state");
        QTest::addColumn<QList<State>>("statuses");
        QTest::addColumn<QStringList>("rows");
        QTest::newRow("untested") << ConnectionTestState::Untested << QList<State>()
                                  << QStringList();
        QTest::newRow("running") << ConnectionTestState::Running << QList{Passed}
                                 << QStringList{u"ok|found 0"_s, u"running|Databases: testing"_s};
        QTest::newRow("stopped") << ConnectionTestState::Stopped << QList{Passed}
                                 << QStringList{u"ok|found 0"_s, u"todo|Databases: not tested"_s};
        QTest::newRow("passed") << ConnectionTestState::Done << QList{Passed, Passed, Passed}
                                << QStringList{u"ok|found 0"_s, u"ok|found 1"_s};
        QTest::newRow("failed") << ConnectionTestState::Done << QList{Warned, Failed, Skipped}
                                << QStringList{u"error|found 1"_s, u"warning|found 0"_s};
    }
    void single_server_has_rows_for_its_major_checks_and_its_problems()
    {
        QFETCH(const ConnectionTestState, state);
        QFETCH(const QList<State>, statuses);
        const ProbeTask task =
            fakeMysqlTest({{CheckId::Server}, {CheckId::SignIn}, {CheckId::Settings}});
        QTEST(formatRows({createConnectionTest(task, state, statuses)}), "rows");
    }

    void servers_with_the_same_result_share_a_row_data()
    {
        QTest::addColumn<int>("failing");
        QTest::addColumn<QStringList>("rows");
        const QString passed = u"ok|ZooKeeper: test passed"_s;
        QTest::newRow("none fails") << 0 << QStringList{passed};
        QTest::newRow("one fails") << 1 << QStringList{u"error|h0:2181: found 0"_s, passed};
        QTest::newRow("all fail")
            << 20 << QStringList{u"error|h0:2181: found 0 (likewise for 19 more servers)"_s};
    }
    void servers_with_the_same_result_share_a_row()
    {
        QFETCH(const int, failing);
        QList<ConnectionTest> tests;
        for (int i = 0; i < 20; ++i)
            tests.append(
                createConnectionTest(fakeZooKeeperTest(u"h%1"_s.arg(i), {{CheckId::Session}}),
                                     ConnectionTestState::Done, {i < failing ? Failed : Passed}));
        QTEST(formatRows(tests), "rows");
    }

    void unencrypted_connection_has_a_hint()
    {
        ConnectionTest test =
            createConnectionTest(fakeMysqlTest({{CheckId::Server}, {CheckId::Tls}}),
                                 ConnectionTestState::Done, {Passed, Skipped});
        QCOMPARE(formatRows({test}), QStringList{u"ok|found 0"_s});
        test.reports[1].facts.isEncrypted = false;
        const QList<CheckRow> rows = progressRows({test});
        QCOMPARE(rows.size(), 2);
        QCOMPARE(rows.last().state, State::Hint);
        QCOMPARE(rows.last().title, u"found 1"_s);
    }

    void issues_with_different_advice_are_not_merged()
    {
        QList<ProbeReport> reports;
        for (const QString &host : {u"zk1"_s, u"zk2"_s, u"zk3"_s})
            reports += createConnectionTest(fakeZooKeeperTest(host, {{CheckId::Session}}),
                                            ConnectionTestState::Done, {Failed})
                           .reports;
        reports[0].hint = reports[2].hint = u"Start it"_s;
        const QList<ProbeReport> problems = mergedProblems(reports);
        QCOMPARE(problems.size(), 2);
        QCOMPARE(problems[0].summary, u"zk1:2181: found 0 (likewise for 1 more server)"_s);
        QCOMPARE(problems[0].hint, u"zk3:2181: found 0\nStart it"_s);
    }

    void databases_that_the_user_can_create_are_not_an_issue()
    {
        ConnectionTest test =
            createConnectionTest(fakeMysqlTest({{CheckId::SignIn}, {CheckId::Databases}}),
                                 ConnectionTestState::Done, {Passed, Warned});
        test.reports[1].facts.fix = SuggestedFix::CreateDatabases;
        QCOMPARE(formatRows({test}),
                 QStringList{u"ok|The user can sign in and create the databases"_s});
        test.reports[1].hint = u"Names are case-sensitive"_s;
        QCOMPARE(mergedProblems(test.reports).size(), 1);
    }

    void creating_a_database_is_not_offered_without_the_privilege()
    {
        ConnectionTest test = createConnectionTest(fakeMysqlTest({{CheckId::Databases}}),
                                                   ConnectionTestState::Done, {Failed});
        test.reports[0].facts.databases =
            DatabaseInventory{.missing = {u"a"_s, u"b"_s}, .notCreatable = {u"b"_s}};
        QCOMPARE(databasesToCreate({test}), QStringList{u"a"_s});
    }
};

const test::Registration<TestConnectionRows> registration;

} // namespace das::tst_connectionrows

#include "tst_connectionrows.moc"
