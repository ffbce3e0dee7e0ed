#include "base/plan/sampleplan.h"
#include "base/support/fileio.h"
#include "frame/page/planpage.h"
#include "frame/session/connectiontests.h"
#include "frame/widgets/checklist.h"
#include "frame/widgets/statedelegate.h"
#include "setup/databases/databasemodel.h"
#include "setup/prerequisites/databasesql.h"
#include "setup/services/probecatalog.h"
#include "support/mariadbserver.h"
#include "support/resultmacros.h"
#include "support/simulateduser.h"
#include "support/standinpack.h"
#include "support/testmain.h"

#include <QApplication>
#include <QCheckBox>
#include <QDir>
#include <QPushButton>

using namespace Qt::StringLiterals;

namespace das::tst_databaseswindow {

/// Operates the Databases page on a real MariaDB server.
class TestDatabasesWindow : public QObject {
    Q_OBJECT

    test::MariaDbServer m_server;
    QTemporaryDir m_packFolder;
    std::unique_ptr<test::SimulatedUser> m_user;

    ConnectionTests &connectionTests() { return m_user->driver().session().connectionTests(); }

    QPushButton *visibleButton(const QString &text)
    {
        for (QPushButton *button : m_user->driver().wizard().findChildren<QPushButton *>()) {
            if (button->isVisible() && button->isEnabled() && button->text().contains(text))
                return button;
        }
        return nullptr;
    }

    void clickWhenShown(const QString &text)
    {
        QTRY_VERIFY_WITH_TIMEOUT(connectionTests().counts().runningCount == 0 &&
                                     visibleButton(text) != nullptr,
                                 test::kBackgroundWorkTimeoutMs);
        m_user->driver().saveScreenshot(u"databases-"_s + text);
        QTest::mouseClick(visibleButton(text), Qt::LeftButton);
    }

    QString stateOfUserDatabase()
    {
        const QModelIndex cell = m_user->driver().wizard().findChild<DatabaseModel *>()->index(
            0, DatabaseModel::StateColumn);
        return cell.data(StateDelegate::IconNameRole).toString() + u": "_s + cell.data().toString();
    }

    bool hasTestPassedAndFoundTables()
    {
        const QList<ProbeReport> reports = connectionTests().reports(ServiceId::Databases);
        return connectionTests().counts(ServiceId::Databases).untestedOrFailedCount == 0 &&
               std::ranges::any_of(reports, [](const ProbeReport &report) {
                   return report.facts.databases &&
                          report.facts.databases->tableCounts.value(u"regdb"_s) == 2;
               });
    }

private slots:
    void initTestCase()
    {
        DAS_NEEDS_PROGRAM("mariadbd");
        QVERIFY2(m_server.start({u"--max-connections=1000"_s}), m_server.output().constData());
        QVERIFY(m_server.execute({u"CREATE USER das@127.0.0.1 IDENTIFIED BY 'secret'"_s,
                                  u"GRANT ALL PRIVILEGES ON *.* TO das@127.0.0.1"_s}));
        QVERIFY_OK(test::StandInPack(u"wso2das-3.1.0"_s).writeTo(m_packFolder.path()));
        QVERIFY(QDir(m_packFolder.path()).mkpath(u"dbscripts/metrics"_s));
        QVERIFY_OK(writeFile(m_packFolder.filePath(u"dbscripts/mysql.sql"_s),
                             "CREATE TABLE REG_PATH (ID INT);\n"
                             "CREATE TABLE UM_USER (ID INT PRIMARY KEY);\n",
                             kPublicFileMode));
        QVERIFY_OK(writeFile(m_packFolder.filePath(u"dbscripts/metrics/mysql.sql"_s),
                             "CREATE TABLE METRIC_GAUGE (ID INT PRIMARY KEY);\n", kPublicFileMode));
    }

    void init()
    {
        ClusterPlan plan = samplePlan(Pattern::MinimumHa, u"wso2das-3.1.0"_s);
        plan.source = m_packFolder.path();
        m_server.configurePlan(plan, u"das"_s);
        for (const PlannedDatabase &database : plannedDatabases(plan))
            QVERIFY(m_server.execute({u"DROP DATABASE IF EXISTS "_s + database.name}));
        m_user = std::make_unique<test::SimulatedUser>(plan);
        connectionTests().setTaskFactory(
            [](const ProbeInput &input) { return probeTasks(input, ServiceId::Databases); });
        m_user->driver().session().passwords().set(kDatabasePasswordName, u"secret"_s);
        m_user->driver().wizard().resize(1024, 700);
        m_user->driver().wizard().goToStep(u"databases"_s);
    }

    void cleanup() { m_user.reset(); }

    void creating_the_databases_also_creates_their_tables()
    {
        clickWhenShown(u"Test connect"_s);
        clickWhenShown(u" databases"_s);
        QTRY_VERIFY_WITH_TIMEOUT(hasTestPassedAndFoundTables(), test::kBackgroundWorkTimeoutMs);
        QCOMPARE(m_server.rows(u"SHOW TABLES FROM metrics"_s),
                 QList<QStringList>{{u"METRIC_GAUGE"_s}});
        QTRY_VERIFY(visibleButton(u" databases"_s) == nullptr);
        m_user->driver().saveScreenshot(u"databases-created"_s);
    }

    void click_right_after_typing_the_password_creates_the_databases()
    {
        m_user->driver().session().passwords().setAll({});
        m_user->click(u"mysqlPasswordEdit"_s);
        m_user->type(u"secret"_s);
        m_user->click(u"createDatabasesButton"_s);
        QTRY_VERIFY(hasTestPassedAndFoundTables());
    }

    void empty_databases_are_not_green_and_can_get_their_tables()
    {
        for (const PlannedDatabase &database : plannedDatabases(m_user->plan()))
            QVERIFY(m_server.execute({u"CREATE DATABASE "_s + database.name}));
        clickWhenShown(u"Test connect"_s);
        QTRY_COMPARE_WITH_TIMEOUT(stateOfUserDatabase(), u"todo: Tables are missing"_s,
                                  test::kBackgroundWorkTimeoutMs);
        clickWhenShown(u"Create tables"_s);
        QTRY_COMPARE_WITH_TIMEOUT(stateOfUserDatabase(), u"ok: Exists, with 2 tables"_s,
                                  test::kBackgroundWorkTimeoutMs);
        QTRY_VERIFY(visibleButton(u"Create tables"_s) == nullptr);
    }

    void plan_without_a_pack_gets_the_tables_from_an_installation_folder()
    {
        m_user->driver().session().update(u"folders"_s, [this](ClusterPlan &plan) {
            plan.source.clear();
            plan.nodes.last().localFolder = m_packFolder.path();
        });
        for (const PlannedDatabase &database : plannedDatabases(m_user->plan()))
            QVERIFY(m_server.execute({u"CREATE DATABASE "_s + database.name}));
        clickWhenShown(u"Test connect"_s);
        clickWhenShown(u"Create tables"_s);
        QTRY_VERIFY_WITH_TIMEOUT(hasTestPassedAndFoundTables(), test::kBackgroundWorkTimeoutMs);
    }

    void unusable_pack_is_named_as_the_reason_for_missing_tables_data()
    {
        QTest::addColumn<QString>("pathInPack");
        QTest::addColumn<QString>("reason");
        QTest::newRow("no scripts") << QString() << u"has no scripts"_s;
        QTest::newRow("moved away") << u"moved.zip"_s << u"moved.zip: does not exist"_s;
    }

    void unusable_pack_is_named_as_the_reason_for_missing_tables()
    {
        QFETCH(const QString, pathInPack);
        QFETCH(const QString, reason);
        const QTemporaryDir pack;
        QVERIFY_OK(test::StandInPack(u"wso2das-3.1.0"_s).writeTo(pack.path()));
        m_user->driver().session().update(
            u"pack"_s, [&](ClusterPlan &plan) { plan.source = pack.filePath(pathInPack); });
        clickWhenShown(u"Test connect"_s);
        clickWhenShown(u" databases"_s);
        clickWhenShown(u"Create tables"_s);
        const auto *panel =
            m_user->driver().wizard().page(u"databases"_s)->findChild<CheckList *>();
        QTRY_VERIFY_WITH_TIMEOUT(panel->rows().value(0).detail.contains(reason),
                                 test::kBackgroundWorkTimeoutMs);
    }

    void mistyped_password_is_refused_when_the_user_leaves_its_field()
    {
        QApplication::setActiveWindow(&m_user->driver().wizard());
        m_user->driver().fill(u"mysqlPasswordEdit"_s, u"mistyped"_s);
        QTRY_COMPARE_WITH_TIMEOUT(connectionTests().counts().failedCount, 1,
                                  test::kBackgroundWorkTimeoutMs);
        QTRY_VERIFY(visibleButton(u"Test aga"_s) != nullptr);
        m_user->driver().saveScreenshot(u"databases-refused"_s);
        m_user->driver().fill(u"mysqlPasswordEdit"_s, u"secret"_s);
        QTRY_COMPARE_WITH_TIMEOUT(connectionTests().counts().untestedOrFailedCount, 0,
                                  test::kBackgroundWorkTimeoutMs);
    }

    void connection_test_passes_after_the_offered_fixes_are_applied()
    {
        QVERIFY(m_server.execute(
            {u"SET GLOBAL innodb_force_primary_key = ON, enforce_storage_engine = InnoDB"_s}));
        const auto resetServer = qScopeGuard([this] {
            QVERIFY(m_server.execute(
                {u"SET GLOBAL innodb_force_primary_key = OFF, enforce_storage_engine = NULL"_s}));
        });
        clickWhenShown(u"Test connect"_s);
        clickWhenShown(u"Use InnoDB"_s);
        QVERIFY(m_user->plan().eventStore.innoDb);
        clickWhenShown(u"Create tables"_s);
        QTRY_VERIFY_WITH_TIMEOUT(hasTestPassedAndFoundTables(), test::kBackgroundWorkTimeoutMs);

        m_user->click(u"advancedButton"_s);
        QVERIFY(m_user->driver().find<QCheckBox>(u"innoDbCheck"_s)->isChecked());
        m_user->driver().saveScreenshot(u"databases-innodb"_s);
    }
};

const test::Registration<TestDatabasesWindow, QApplication> registration;

} // namespace das::tst_databaseswindow

#include "tst_databaseswindow.moc"
