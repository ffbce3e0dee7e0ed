#include "base/pack/jardownloads.h"
#include "base/plan/sampleplan.h"
#include "base/profile/profilecatalog.h"
#include "base/support/fileio.h"
#include "setup/output/bundle.h"
#include "setup/services/assessreadiness.h"
#include "support/testmain.h"

#include <QDirIterator>
#include <QJsonDocument>
#include <QStandardPaths>
#include <QTest>

using namespace Qt::StringLiterals;

namespace das::tst_readiness {

namespace {

using Observation = ReadinessRow::Observation;

ProbeReport databaseReport(CheckId check, State status, const ProbeFacts &facts = {})
{
    ProbeReport report;
    report.service = ServiceId::Databases;
    report.target = u"192.0.2.53:3306"_s;
    report.where = u"connections/main/host"_s;
    report.check = check;
    report.status = status;
    report.facts = facts;
    return report;
}

QStringList savedFiles()
{
    QStringList paths;
    QDirIterator files(QStandardPaths::writableLocation(QStandardPaths::GenericDataLocation),
                       QDir::Files, QDirIterator::Subdirectories);
    while (files.hasNext())
        paths.append(files.next());
    return paths;
}

} // namespace

/// Tests how test results become rows. tests/hosts/stranger.py does so with a real server.
class TestReadiness : public QObject {
    Q_OBJECT

    const ProbeInput m_input{samplePlan(Pattern::FullyDistributed, u"wso2das-3.0.0"_s),
                             profileById(u"wso2das-3.0.0"_s),
                             {{kDatabasePasswordName, u"db-secret"_s}}};
    const QList<ProbeReport> m_passedReports{databaseReport(CheckId::SignIn, State::Passed),
                                             databaseReport(CheckId::Databases, State::Passed)};

    Readiness assess(const QList<ProbeReport> &reports) const
    {
        return assessReadiness(
            m_input, {}, {{ServiceId::Databases, {reports, QDateTime::fromSecsSinceEpoch(0)}}});
    }

private slots:
    void nothing_is_ok_before_a_test()
    {
        QStringList rows;
        for (const ReadinessRow &row : assessReadiness(m_input, {}, {}).rows)
            rows.append(row.stateKeyword() + u' ' + row.title());
        QCOMPARE(rows, u"not checked Database server 192.0.2.53:3306,not checked ZooKeeper,not "
                       "checked HBase,not checked HDFS,not checked Subversion,failing Jars,not "
                       "checked Hosts"_s.split(u','));
    }

    void database_row_states_what_the_test_has_found()
    {
        using enum State;
        const auto observationOf = [this](const QList<ProbeReport> &reports) {
            return assess(reports).rows.first().observation;
        };
        const ProbeReport signIn = databaseReport(CheckId::SignIn, Passed);
        QCOMPARE(observationOf(m_passedReports), Observation::Ready);
        QCOMPARE(observationOf({databaseReport(CheckId::Server, Error)}), Observation::TestFailed);
        QCOMPARE(observationOf({databaseReport(CheckId::SignIn, Error)}),
                 Observation::SignInRefused);
        QCOMPARE(observationOf({databaseReport(CheckId::Server, Passed),
                                databaseReport(CheckId::SignIn, NotChecked),
                                databaseReport(CheckId::Databases, NotChecked)}),
                 Observation::NotChecked);
        QCOMPARE(observationOf({signIn, databaseReport(CheckId::Databases, NotChecked),
                                databaseReport(CheckId::Driver, Passed)}),
                 Observation::DatabasesNotChecked);

        const ProbeFacts facts{.databases = DatabaseInventory{
                                   .missing = {u"regdb"_s},
                                   .tableCounts = {{u"userdb"_s, 0},
                                                   {u"metrics"_s, 5},
                                                   {u"analytics_processed_data_store"_s, 0}}}};
        const ReadinessRow row =
            assess({signIn, databaseReport(CheckId::Databases, Warning, facts)}).rows.first();
        QCOMPARE(row.description(), u"These databases are missing, or have no tables: userdb, "
                                    "regdb. Time of the test: 1970-01-01 00:00 UTC."_s);
        QCOMPARE(row.state(), State::Error);
        QCOMPARE(observationOf({signIn, databaseReport(CheckId::Databases, Warning, facts),
                                databaseReport(CheckId::Driver, Error)}),
                 Observation::TestFailed);
    }

    void database_row_names_a_low_connection_limit()
    {
        const ProbeReport limit = databaseReport(CheckId::Connections, State::Warning,
                                                 {.connections = ConnectionCounts{.advised = 600}});
        const ReadinessRow row = assess(m_passedReports + QList{limit}).rows.first();
        QCOMPARE(row.observation, Observation::ReadyWithWarnings);
        QVERIFY(row.description().contains("set max_connections to 600."_L1));

        const ProbeReport missing =
            databaseReport(CheckId::Databases, State::Warning,
                           {.databases = DatabaseInventory{.missing = {u"regdb"_s}}});
        const QString both =
            assess({m_passedReports.first(), missing, limit}).rows.first().description();
        QVERIFY2(both.contains("regdb. The server allows too few connections"_L1),
                 qPrintable(both));
    }

    void jars_of_a_folder_do_not_count_for_a_bundle_from_the_pack()
    {
        ProbeInput input = m_input;
        input.plan.deploymentSync = {};
        PackInspectionResults packs{PackInspectionResult(), {}};
        for (const NodePlan &node : std::as_const(input.plan.nodes))
            packs.homes[node.home].driverPaths.append(u"lib/mysql-connector-j-8.0.33.jar"_s);
        const auto hasJars = [&input](const PackInspectionResults &known) {
            return assessReadiness(input, known, {}).missingJarNames().isEmpty();
        };
        QVERIFY(hasJars(packs));
        QVERIFY(!hasJars(packsBehindBundles(input.plan, packs)));

        packs.source = packs.homes.value(input.plan.nodes.first().home);
        QVERIFY(hasJars(packsBehindBundles(input.plan, packs)));
        packs.source->wasDeployed = true;
        QVERIFY(!hasJars(packsBehindBundles(input.plan, packs)));
    }

    void facts_are_printed_and_saved_under_their_keys()
    {
        const ProbeFacts facts{
            u"MariaDB"_s,
            u"10.11"_s,
            false,
            DatabaseInventory{{u"a"_s}, {u"b"_s, u"c"_s}, {u"c"_s}, {{u"a"_s, 2}}},
            false,
            ConnectionCounts{151, 500, 3, 600},
            QStringList{u"driver.jar"_s},
            u"a.Driver"_s,
            true,
            {{u"eventStore/znodeParent"_s, u"/hbase-unsecure"_s}},
            SuggestedFix::RunSql};
        const QJsonObject json = QJsonDocument::fromJson(R"({
            "product": "MariaDB", "version": "10.11", "used": false,
            "present": ["a"], "missing": ["b", "c"], "notCreatable": ["c"], "tableCounts": {"a": 2},
            "isAdminPasswordRight": false, "found": {"eventStore/znodeParent": "/hbase-unsecure"},
            "maxConnections": 151, "needed": 500, "others": 3, "advised": 600,
            "judgedDrivers": ["driver.jar"], "driverClass": "a.Driver", "wasDriverRun": true,
            "fix": "run-sql"})")
                                     .object();
        QCOMPARE(probeFactsToJson(facts), json);
        QCOMPARE(probeFactsToJson(probeFactsFromJson(json)), json);
        QCOMPARE(probeFactsToJson(probeFactsFromJson({})), QJsonObject());
    }

    void another_driver_withdraws_only_the_result_of_the_driver()
    {
        PackInspectionResults packs{PackInspectionResult(), {}};
        packs.source->driverPaths.append(u"lib/mysql-connector-java-5.1.34.jar"_s);
        const auto rowAfterTestOf = [&](const QString &jar, State status) {
            const ProbeReport driver =
                databaseReport(CheckId::Driver, status,
                               {.judgedDrivers = QStringList{jar},
                                .judgedDriverClass = m_input.plan.connection().driverClass,
                                .wasDriverRun = status == State::Passed});
            const TestResult result{m_passedReports + QList{driver}, {}};
            return assessReadiness(m_input, packs, {{ServiceId::Databases, result}})
                .rows.constFirst();
        };
        const QString loaded = u"mysql-connector-java-5.1.34.jar"_s;
        QCOMPARE(rowAfterTestOf(loaded, State::Passed).stateKeyword(), u"ok"_s);
        QCOMPARE(rowAfterTestOf(loaded, State::Error).stateKeyword(), u"failing"_s);
        for (const State status : {State::Passed, State::Error}) {
            const ReadinessRow row = rowAfterTestOf(u"mysql-connector-java-5.1.49.jar"_s, status);
            QCOMPARE(row.stateKeyword(), u"warning"_s);
            QCOMPARE(row.description(), u"The password is right, and the databases exist. The "
                                        "nodes' driver was not run."_s);
        }
    }

    void download_of_the_driver_keeps_a_refused_password()
    {
        ProbeInput input = m_input;
        input.plan.connection().driverJar.clear();
        rememberTestResults(input, {databaseReport(CheckId::SignIn, State::Error, {})});
        addJarToPlan(input.plan, u"/jars/mysql-connector-j-8.0.33.jar"_s);
        QCOMPARE(assessReadiness(input, {}, rememberedTestResults(input)).rows.first().observation,
                 Observation::SignInRefused);
    }

    void service_whose_sign_in_was_skipped_is_not_tested()
    {
        for (const State status : {State::Passed, State::Warning}) {
            TestResults results;
            for (const ServiceId probe : {ServiceId::Databases, ServiceId::Subversion}) {
                results[probe].reports = {databaseReport(CheckId::Server, status, {}),
                                          databaseReport(CheckId::SignIn, State::NotChecked, {})};
                for (ProbeReport &report : results[probe].reports)
                    report.service = probe;
            }
            const Readiness readiness = assessReadiness(m_input, {}, results);
            QCOMPARE(std::ranges::count_if(
                         readiness.rows,
                         [](const ReadinessRow &row) {
                             return row.description() ==
                                    "The connection and its password were not tested."_L1;
                         }),
                     2);
            for (const DiagramElementState &element : readiness.drawing.elements)
                QVERIFY(element.mark != State::Passed);
        }
    }

    void jars_that_a_node_copies_are_not_missing()
    {
        ProbeInput input = m_input;
        input.plan.deploymentSync = {};
        PackInspectionResults packs{PackInspectionResult(), {}};
        for (NodePlan &node : input.plan.nodes) {
            node.importedSettings = {u"hostName=das.example.com"_s};
            packs.homes[node.home].editedFiles = {u"repository/conf/carbon.xml"_s};
            packs.homes[node.home].driverPaths.append(u"lib/mysql-connector-j-8.0.33.jar"_s);
        }
        const auto hasJars = [&input](const PackInspectionResults &known) {
            return assessReadiness(input, known, {}).missingJarNames().isEmpty();
        };
        QVERIFY(hasJars(packsBehindBundles(input.plan, packs)));

        NodePlan &replaced = input.plan.nodes.first();
        packs.homes[replaced.home] = {};
        QVERIFY(!hasJars(packs));
        replaced.templateNodeId = input.plan.nodes.last().id;
        QVERIFY(hasJars(packs));
    }

    void passed_test_does_not_count_for_nodes_with_another_password()
    {
        Readiness readiness = assess(m_passedReports);
        readiness.distrustPasswords({kSvnPasswordName});
        QVERIFY(readiness.isReady(ServiceId::Databases));
        readiness.distrustPasswords({kDatabasePasswordName});
        QCOMPARE(readiness.rows.first().state(), State::NotChecked);
    }

    void result_is_remembered_only_for_the_tested_values()
    {
        rememberTestResults(m_input, m_passedReports);
        const auto isReady = [](const ProbeInput &input) {
            return assessReadiness(input, {}, rememberedTestResults(input))
                .isReady(ServiceId::Databases);
        };
        ProbeInput changed = m_input;
        changed.plan.cluster.domain = u"other"_s;
        QVERIFY(isReady(changed));
        changed.secrets[kDatabasePasswordName] = u"mistyped"_s;
        QVERIFY(!isReady(changed));
        changed.secrets.clear();
        QVERIFY(!isReady(changed));
        changed = m_input;
        changed.plan.connection().user = u"other"_s;
        QVERIFY(!isReady(changed));
        forgetTestResult(ServiceId::Databases, m_input);
        QVERIFY(!isReady(m_input));
    }

    void remembered_result_is_private_and_expires()
    {
        rememberTestResults(m_input, m_passedReports);
        QCOMPARE(savedFiles().size(), 1);
        QFile file(savedFiles().first());
        QVERIFY(!(file.permissions() & (QFile::ReadGroup | QFile::ReadOther)));
        QVERIFY(file.open(QIODevice::ReadWrite));
        QVERIFY(!file.readAll().contains("db-secret"));
        QCOMPARE(rememberedTestResults(m_input).size(), 1);
        QVERIFY(file.setFileTime(QDateTime::currentDateTime().addDays(-2),
                                 QFile::FileModificationTime));
        QCOMPARE(rememberedTestResults(m_input).size(), 0);
    }
};

const test::Registration<TestReadiness> registration;

} // namespace das::tst_readiness

#include "tst_readiness.moc"
