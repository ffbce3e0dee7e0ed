#include "base/plan/planjson.h"
#include "base/plan/sampleplan.h"
#include "base/profile/profilecatalog.h"
#include "base/support/fileio.h"
#include "frame/session/connectiontests.h"
#include "setup/output/bundle.h"
#include "setup/output/firewall.h"
#include "setup/services/foundvalues.h"
#include "support/clirun.h"
#include "support/proberun.h"
#include "support/resultmacros.h"
#include "support/standinhbase.h"
#include "support/testmain.h"
#include "support/wizarddriver.h"

#include <QApplication>
#include <QHostInfo>
#include <QTemporaryDir>
#include <QTest>

using namespace Qt::StringLiterals;

namespace das::tst_foundvalues {

/// Tests how the findings of the connection tests reach the plan, in the window and on the command
/// line. HBase is a stand-in below the znode of Ambari.
class TestFoundValues : public QObject {
    Q_OBJECT

    static QString address(int port) { return u"127.0.0.1:%1"_s.arg(port); }

    bool hasAllValues(const ClusterPlan &plan) const
    {
        const EventStorePlan &store = plan.eventStore;
        return store.znodeParent == m_hbase->znode &&
               store.hbaseMaster == address(m_hbase->master.port()) &&
               store.regionServers == QStringList{address(m_hbase->regionServer.value().port())};
    }
    test::CliRun runTestCommand(const QStringList &options)
    {
        const QString file = m_folder.filePath(u"cluster.dasplan"_s);
        if (!writeFile(file, planToJson(m_plan), kPublicFileMode))
            return {};
        const test::CliRun run =
            test::runCliCommand(QStringList{u"test"_s, file, u"--only"_s, u"hbase"_s} + options);
        m_plan = planFromJson(readFile(file).value(), file).value();
        return run;
    }
    static void openEventStore(test::WizardDriver &window)
    {
        window.session().connectionTests().setTaskFactory(
            [](const ProbeInput &input) { return probeTasks(input, kHadoopServices); });
        window.wizard().goToStep(u"event-store"_s);
        window.session().connectionTests().start();
    }
    static bool shows(test::WizardDriver &window, const QString &objectName)
    {
        return std::ranges::any_of(window.wizard().findChildren<QWidget *>(objectName),
                                   &QWidget::isVisible);
    }

    QTemporaryDir m_folder;
    std::unique_ptr<test::StandInHBase> m_hbase;
    ClusterPlan m_newPlan = samplePlan(Pattern::FullyDistributed, u"wso2das-3.0.0"_s);
    ClusterPlan m_plan;

private slots:
    void initTestCase()
    {
        DAS_NEEDS_ZOOKEEPER();
        m_newPlan.eventStore.hbaseMaster.clear();
        m_newPlan.hosts.clear();
        m_newPlan.security.hasCustomAdminPassword = true;
        m_hbase = std::make_unique<test::StandInHBase>();
        m_hbase->znode = u"/hbase-unsecure"_s;
        QVERIFY(m_hbase->start(m_newPlan));
        for (NodePlan &node : m_newPlan.nodes)
            node.ip = u"127.0.0.2"_s;
        for (int i = 0; i < m_newPlan.nodes.size(); ++i)
            m_newPlan.nodes[i].portOffset = i;
    }
    void init() { m_plan = m_newPlan; }

    void command_prints_found_values_and_enters_them_only_with_save()
    {
        const test::CliRun first = runTestCommand({});
        QVERIFY2(first.out.contains("eventStore/znodeParent") && first.err.contains("--save"),
                 (first.out + first.err).constData());
        QCOMPARE(m_plan.eventStore, m_newPlan.eventStore);

        const test::CliRun saving = runTestCommand({u"--save"_s});
        QVERIFY2(saving.exitCode == 0 && hasAllValues(m_plan), saving.out.constData());
        const QByteArray rules = portsCsv(*profileById(m_plan.product), m_plan);
        QVERIFY(rules.contains(u"\"%1\",\"HBase master\""_s.arg(m_hbase->master.port()).toUtf8()));
        QVERIFY(!rules.contains("16000") && !rules.contains("16020") &&
                !rules.contains("region server: NOT KNOWN"));
        QVERIFY(!runTestCommand({}).out.contains("found"));
    }

    void command_enters_nothing_after_the_first_zips()
    {
        m_plan.security.adminPasswordExists = true;
        QVERIFY(runTestCommand({u"--save"_s}).out.contains("eventStore/znodeParent"));
        QCOMPARE(m_plan.eventStore, m_newPlan.eventStore);
    }

    void old_guess_is_a_warning_and_is_not_replaced_unasked()
    {
        m_plan.eventStore.hbaseMaster = u"127.0.0.1:16000"_s;
        const test::CliRun run = runTestCommand({u"--save"_s});
        QVERIFY2(run.out.contains("but the plan has 127.0.0.1:16000"), run.out.constData());
        QCOMPARE(m_plan.eventStore.hbaseMaster, u"127.0.0.1:16000"_s);
    }

    void window_enters_found_values_once_and_offers_undo()
    {
        test::WizardDriver window(m_plan);
        openEventStore(window);
        const ConnectionTests &tests = window.session().connectionTests();
        QTRY_VERIFY(hasAllValues(window.session().plan()) &&
                    tests.counts(kHadoopServices).untestedOrFailedCount == 0);
        QTRY_VERIFY(shows(window, u"undoFoundValuesButton"_s));
        window.saveScreenshot(u"found-values-entered"_s);

        window.click(u"undoFoundValuesButton"_s);
        window.session().connectionTests().start();
        QTRY_VERIFY(shows(window, u"connectionFixButton"_s));
        QCOMPARE(window.session().plan().eventStore, m_plan.eventStore);
    }

    void window_only_offers_found_values_after_the_first_zips()
    {
        m_plan.security.adminPasswordExists = true;
        m_plan.eventStore.znodeParent = m_hbase->znode;
        test::WizardDriver window(m_plan);
        openEventStore(window);
        QTRY_VERIFY(shows(window, u"enterFoundValuesButton"_s));
        window.saveScreenshot(u"found-values-offered"_s);
        QCOMPARE(window.session().plan().eventStore, m_plan.eventStore);
        window.click(u"enterFoundValuesButton"_s);
        QVERIFY(hasAllValues(window.session().plan()));
    }

    void name_of_this_computer_does_not_pass_for_nodes_on_other_hosts()
    {
        m_plan.eventStore.zookeeperQuorum = {u"localhost"_s};
        const auto nameStatus = [this] {
            return test::reportForCheck(
                       test::runProbeTask(
                           probeTasks({.plan = m_plan, .secrets = {}}, ServiceId::ZooKeeper)
                               .first()),
                       u"names"_s)
                .status;
        };
        QCOMPARE(nameStatus(), State::NotChecked);
        m_plan.nodes.last().ip = u"203.0.113.7"_s;
        if (QHostInfo::fromName(u"localhost"_s).addresses().isEmpty())
            QSKIP("This computer has no hosts file");
        QCOMPARE(nameStatus(), State::Warning);
    }

    void tls_is_offered_only_if_the_driver_has_used_it_with_every_host()
    {
        DatabaseConnection &connection = m_plan.connection();
        connection.host = u"db1,db2"_s;
        connection.urlOptions = u"sslMode=PREFERRED"_s;
        const auto driverAt = [](const QString &target, bool isEncrypted) {
            ProbeReport report;
            report.check = CheckId::Driver;
            report.target = target;
            report.facts = {.isEncrypted = isEncrypted, .wasDriverRun = true};
            return report;
        };
        const ProbeReport first = driverAt(u"db1:3306"_s, true);
        QCOMPARE(foundValuesOf(m_plan, {first}), QVariantMap());
        QCOMPARE(foundValuesOf(m_plan, {first, driverAt(u"db2:3306"_s, false)}), QVariantMap());
        const QVariantMap found = foundValuesOf(m_plan, {first, driverAt(u"db2:3306"_s, true)});
        QCOMPARE(valuesToEnterUnasked(m_plan, found), QVariantMap());
        fixThatEnters(found).apply(m_plan);
        QCOMPARE(m_plan.connection().urlOptions, u"sslMode=REQUIRED"_s);
    }
};

const test::Registration<TestFoundValues, QApplication> registration;

} // namespace das::tst_foundvalues

#include "tst_foundvalues.moc"
