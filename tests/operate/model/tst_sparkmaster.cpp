#include "base/plan/sampleplan.h"
#include "base/profile/profilecatalog.h"
#include "operate/status/diagnosis.h"
#include "operate/status/sparkmaster.h"
#include "support/logcluster.h"
#include "support/testmain.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QTest>

namespace das::tst_sparkmaster {

using enum SparkMasterState;

namespace {

/// Returns the page of a master, reduced to the members that tell its state.
QByteArray masterPage(const char *status, const QList<const char *> &applicationStates)
{
    QJsonArray applications;
    for (const char *state : applicationStates)
        applications.append(QJsonObject{{u"state"_s, QLatin1StringView(state)}});
    const QJsonObject page{{u"url"_s, u"spark://192.0.2.12:7077"_s},
                           {u"activeapps"_s, applications},
                           {u"status"_s, QLatin1StringView(status)}};
    return "HTTP/1.1 200 OK\r\nContent-Type: text/json;charset=UTF-8\r\n\r\n" +
           QJsonDocument(page).toJson(QJsonDocument::Compact);
}

/// Returns the state of two running analyzers whose masters have reported `first` and `second`.
ClusterState stateOfPair(const ClusterPlan &plan, SparkMasterState first, SparkMasterState second)
{
    test::LogCluster logs(plan);
    logs.startAll();
    logs.replaceInLog(plan.nodes[1].id, "Started Spark CLIENT", "-");
    ClusterState state{{}, QList<ServiceState>()};
    for (const Result<LogFacts> &log : logs.parsedLogs())
        state.nodes.append({{.node = plan.nodes[state.nodes.size()].id,
                             .observedAt = QDateTime::currentDateTimeUtc(),
                             .isInstalled = true,
                             .server = u"1:2"_s},
                            {.log = log,
                             .serverUptimeSeconds = 86400,
                             .sparkMaster = state.nodes.isEmpty() ? first : second}});
    return state;
}

QString verdictOfSummaries(const ClusterPlan &plan, const ClusterState &state)
{
    const ClusterDiagnosis diagnosis = diagnose(*profileById(plan.product), plan, state);
    const auto job = std::ranges::find(diagnosis.verdicts, ClusterFunction::Summaries,
                                       &FunctionVerdict::function);
    return verdictName(job->verdict) + u": "_s + job->reason;
}

} // namespace

class TestSparkMaster : public QObject {
    Q_OBJECT

    ClusterPlan m_plan = samplePlan(Pattern::MinimumHa, u"wso2das-3.1.0"_s);

private slots:
    void page_tells_whether_the_master_has_the_application()
    {
        const auto parse = [](const QByteArray &response) {
            return parseSparkMasterPage(response, u"spark://192.0.2.12:7077"_s);
        };
        QCOMPARE(parse(masterPage("ALIVE", {"RUNNING"})), WithApplication);
        QCOMPARE(parse(masterPage("ALIVE", {})), WithoutApplication);
        QCOMPARE(parse(masterPage("STANDBY", {})), Standby);
        QCOMPARE(parse(masterPage("RECOVERING", {"UNKNOWN"})), Recovering);
        QCOMPARE(parse(masterPage("RECOVERING", {"UNKNOWN", "WAITING"})), WithApplication);
        QCOMPARE(parse(masterPage("ALIVE", {"RUNNING"}).replace("7077", "7078")), Unknown);
        QCOMPARE(parse(masterPage("ALIVE", {}).chopped(1)), Unknown);
        QCOMPARE(parse("HTTP/1.1 404 Not Found\r\n\r\n"), Unknown);
        QCOMPARE(parse({}), Unknown);
    }

    void summaries_are_ok_only_if_a_master_has_the_application_data()
    {
        QTest::addColumn<SparkMasterState>("first");
        QTest::addColumn<SparkMasterState>("second");
        QTest::addColumn<QString>("verdict");
        QTest::newRow("on the leader") << WithApplication << Standby << "ok: Spark's master has";
        QTest::newRow("on its peer") << Unknown << WithApplication << "ok: Spark's master has";
        QTest::newRow("lost") << Standby << WithoutApplication
                              << "failing: node1: Spark's master has no application";
        QTest::newRow("no active master")
            << Standby << Standby << "failing: node1: No Spark master is active";
        QTest::newRow("recovery") << Standby << Recovering << "unknown: A Spark master is taking";
        QTest::newRow("no response") << Standby << Unknown << "unknown: Spark's master could not";
    }

    void summaries_are_ok_only_if_a_master_has_the_application()
    {
        QFETCH(const SparkMasterState, first);
        QFETCH(const SparkMasterState, second);
        QFETCH(const QString, verdict);
        QCOMPARE(
            verdictOfSummaries(m_plan, stateOfPair(m_plan, first, second)).left(verdict.size()),
            verdict);
    }

    void unreachable_analyzer_may_have_the_active_master()
    {
        ClusterState state = stateOfPair(m_plan, Standby, Standby);
        state.nodes[1] = {{.node = state.nodes[1].node, .failure = NodeFailure{u"No route"_s}}, {}};
        QCOMPARE(stateOfSparkMasters(m_plan, state), Unknown);
    }

    void external_spark_is_not_asked()
    {
        ClusterPlan plan = m_plan;
        plan.spark.master = u"spark://spark.example.com:7077"_s;
        QVERIFY(verdictOfSummaries(plan, stateOfPair(plan, Unknown, Unknown))
                    .startsWith("ok: Spark has a leader"_L1));
    }
};

const test::Registration<TestSparkMaster> registration;

} // namespace das::tst_sparkmaster

#include "tst_sparkmaster.moc"
