#include "base/plan/planjson.h"
#include "base/plan/sampleplan.h"
#include "frame/session/startplan.h"
#include "frame/widgets/celldelegate.h"
#include "frame/widgets/elidedlabel.h"
#include "frame/widgets/passwordfield.h"
#include "frame/widgets/plantable.h"
#include "frame/widgets/statedelegate.h"
#include "setup/databases/databaseedits.h"
#include "setup/databases/databasemodel.h"
#include "setup/databases/databasespage.h"
#include "setup/rules/initialplan.h"
#include "support/pagetest.h"
#include "support/scriptedprobes.h"
#include "support/testmain.h"

#include <QAbstractItemModelTester>
#include <QAction>
#include <QApplication>
#include <QCheckBox>
#include <QClipboard>
#include <QComboBox>
#include <QLabel>
#include <QPlainTextEdit>
#include <QSpinBox>
#include <QTabBar>

using namespace Qt::StringLiterals;

namespace das::tst_databasespage {

using PageFixture = test::ShownPageFixture<DatabasesPage>;
using Column = DatabaseModel::Column;

namespace {

const DatabaseType &databaseTypeByName(QLatin1StringView name)
{
    return *std::ranges::find(databaseTypes(), name, &DatabaseType::name);
}

QAbstractItemModel &databasesModel(const PageFixture &fixture)
{
    return *fixture.find<PlanTable>("databasesTable")->model();
}

/// Returns the cell texts of a column of the databases table, or an empty list if the column is
/// hidden.
QStringList columnTexts(const PageFixture &fixture, Column column)
{
    QStringList texts;
    const QAbstractItemModel &model = databasesModel(fixture);
    if (fixture.find<PlanTable>("databasesTable")->isColumnHidden(column))
        return texts;
    for (int row = 0; row < model.rowCount(); ++row)
        texts.append(model.index(row, column).data().toString());
    return texts;
}

bool setCell(const PageFixture &fixture, int row, Column column, const QVariant &value)
{
    QAbstractItemModel &model = databasesModel(fixture);
    return model.setData(model.index(row, column), value);
}

/// Returns the sample plan with the processed data store on a second database server.
ClusterPlan planWithTwoServers()
{
    ClusterPlan plan = samplePlan(Pattern::FullyDistributed, u"wso2das-3.0.0"_s);
    DatabaseConnection secondConnection;
    secondConnection.name = u"reports"_s;
    secondConnection.host = u"pg1.orders.example"_s;
    secondConnection.user = u"das"_s;
    changeDatabaseType(secondConnection, databaseTypeByName("postgresql"_L1));
    plan.connections.append(secondConnection);
    plan.databases.processedData.connection = secondConnection.name;
    return plan;
}

} // namespace

class TestDatabasesPage : public QObject {
    Q_OBJECT

private slots:
    void typing_changes_the_plan_data();
    void typing_changes_the_plan();
    void typing_is_one_undo_step();
    void range_of_hosts_becomes_a_failover_list();
    void port_field_changes_the_plan();
    void changing_the_database_type_sets_its_defaults();
    void oracle_accepts_a_service_or_a_sid();
    void password_is_stored_in_the_secrets_not_in_the_plan();
    void password_is_revealed_only_by_the_eye_button();
    void chosen_jar_sets_driver_jar_and_class();
    void cancelled_jar_dialog_changes_nothing();
    void entered_url_is_split_into_fields_data();
    void entered_url_is_split_into_fields();
    void leaving_url_mode_restores_the_host_and_port_fields();
    void table_is_one_line_until_it_is_needed();
    void table_shows_name_and_server_of_each_database();
    void table_model_stays_consistent_when_the_plan_changes();
    void editing_the_table_changes_the_plan();
    void each_database_can_have_its_own_user();
    void local_registries_can_be_embedded_or_on_a_server();
    void second_connection_has_its_own_fields();
    void databases_of_a_removed_connection_move_to_the_first();
    void removing_the_first_connection_removes_its_password();
    void navigating_to_a_setting_selects_its_tab_and_field_data();
    void navigating_to_a_setting_selects_its_tab_and_field();
    void test_result_shows_the_state_of_each_database();
    void hint_names_the_script_for_tables_that_the_page_cannot_create();
    void failed_test_leaves_the_databases_untested();
    void connection_without_a_host_is_incomplete();
    void empty_host_is_not_an_error_until_it_was_edited();
    void host_field_has_the_initial_focus();
    void sql_contains_every_database_and_can_be_copied();
    void sql_is_empty_and_not_copyable_without_a_product();
};

void TestDatabasesPage::typing_changes_the_plan_data()
{
    QTest::addColumn<QByteArray>("field");
    QTest::addColumn<QString>("text");
    QTest::addColumn<QString DatabaseConnection::*>("value");
    QTest::newRow("host") << QByteArray("mysqlHostEdit") << u"10.0.0.9"_s
                          << &DatabaseConnection::host;
    QTest::newRow("user") << QByteArray("mysqlUserEdit") << u"das"_s << &DatabaseConnection::user;
    QTest::newRow("empty host") << QByteArray("mysqlHostEdit") << QString()
                                << &DatabaseConnection::host;
}

void TestDatabasesPage::typing_changes_the_plan()
{
    QFETCH(const QByteArray, field);
    QFETCH(const QString, text);
    QFETCH(QString DatabaseConnection::*const, value);
    const PageFixture fixture;
    fixture.fill(field.constData(), text);
    QCOMPARE(fixture.session.plan().connection().*value, text);
}

void TestDatabasesPage::typing_is_one_undo_step()
{
    PageFixture fixture;
    const ClusterPlan planBefore = fixture.session.plan();
    fixture.fill("mysqlHostEdit", u"10.0.0.9"_s);
    QCOMPARE(fixture.session.undoStack().count(), 1);
    fixture.session.undoStack().undo();
    QVERIFY(fixture.session.plan() == planBefore);
    QCOMPARE(fixture.find<QLineEdit>("mysqlHostEdit")->text(), planBefore.connection().host);
}

void TestDatabasesPage::range_of_hosts_becomes_a_failover_list()
{
    const PageFixture fixture;
    fixture.fill("mysqlHostEdit", u"db[1-2]"_s);
    QCOMPARE(fixture.session.plan().connection().host, u"db1,db2"_s);
    fixture.fill("mysqlHostEdit", u"[2001:db8::1]"_s);
    QCOMPARE(fixture.session.plan().connection().host, u"[2001:db8::1]"_s);
}

void TestDatabasesPage::port_field_changes_the_plan()
{
    const PageFixture fixture;
    fixture.find<QSpinBox>("mysqlPortEdit")->setValue(3307);
    QCOMPARE(fixture.session.plan().connection().port, 3307);
}

void TestDatabasesPage::changing_the_database_type_sets_its_defaults()
{
    PageFixture fixture;
    auto *box = fixture.find<QComboBox>("databaseTypeBox");
    const auto *service = fixture.find<QLineEdit>("databaseServiceEdit");
    QCOMPARE(box->currentText(), u"MySQL or MariaDB"_s);
    QVERIFY(!service->isVisible() && fixture.find<QLineEdit>("mysqlUserEdit")->isVisible());
    const ClusterPlan planBefore = fixture.session.plan();
    QTest::keyClicks(box, u"Oracle"_s);
    const DatabaseConnection &connection = fixture.session.plan().connection();
    QCOMPARE(connection.type->title, "Oracle"_L1);
    QCOMPARE(connection.port, 1521);
    QCOMPARE(connection.driverClass, u"oracle.jdbc.OracleDriver"_s);
    QCOMPARE(connection.host, planBefore.connection().host);
    QVERIFY(service->isVisible() && !fixture.find<QLineEdit>("mysqlUserEdit")->isVisible());
    QVERIFY(fixture.find<QLineEdit>("accountsPasswordEdit")->isVisible());
    QCOMPARE(columnTexts(fixture, Column::UserColumn).first(4),
             (QStringList{u"DAS_USERS"_s, u"DAS_REGISTRY"_s, u"DAS_METRICS"_s,
                          u"DAS_PROCESSED_DATA"_s}));
    QCOMPARE(columnTexts(fixture, Column::NameColumn), QStringList());
    QCOMPARE(fixture.session.undoStack().count(), 1);
    fixture.session.undoStack().undo();
    QVERIFY(fixture.session.plan() == planBefore);
    QCOMPARE(box->currentText(), u"MySQL or MariaDB"_s);
}

void TestDatabasesPage::oracle_accepts_a_service_or_a_sid()
{
    ClusterPlan plan = samplePlan(Pattern::FullyDistributed, u"wso2das-3.0.0"_s);
    changeConnectionType(plan, u"main"_s, databaseTypeByName("oracle"_L1));
    const PageFixture fixture(plan);
    fixture.fill("databaseServiceEdit", u"pdb1"_s);
    QCOMPARE(fixture.session.plan().connection().service, u"pdb1"_s);
    fixture.fill("databaseServiceEdit", u":ORCL"_s);
    QCOMPARE(fixture.session.plan().connection().sid, u"ORCL"_s);
    QCOMPARE(fixture.session.plan().connection().service, QString());
    QCOMPARE(fixture.find<ElidedLabel>("databaseUrlLabel")->text(),
             u"jdbc:oracle:thin:@192.0.2.53:1521:ORCL"_s);
}

void TestDatabasesPage::password_is_stored_in_the_secrets_not_in_the_plan()
{
    const PageFixture fixture;
    fixture.fill("mysqlPasswordEdit", u"s3cret-pw"_s);
    QCOMPARE(fixture.session.passwords().all(), (Secrets{{kDatabasePasswordName, u"s3cret-pw"_s}}));
    QVERIFY(!planToJson(fixture.session.plan()).contains("s3cret-pw"));
    QVERIFY(!fixture.session.isModified());
    fixture.fill("mysqlPasswordEdit", {});
    QVERIFY(fixture.session.passwords().all().isEmpty());
}

void TestDatabasesPage::password_is_revealed_only_by_the_eye_button()
{
    const PageFixture fixture;
    auto *password = fixture.find<PasswordField>("mysqlPasswordEdit");
    QCOMPARE(password->echoMode(), QLineEdit::Password);
    fixture.find<QAction>("mysqlPasswordEditEye")->trigger();
    QCOMPARE(password->echoMode(), QLineEdit::Normal);
    fixture.page->hide();
    QCOMPARE(password->echoMode(), QLineEdit::Password);
}

void TestDatabasesPage::chosen_jar_sets_driver_jar_and_class()
{
    PageFixture fixture;
    fixture.dialogs.path = u"/srv/jars/mysql-connector-java-8.0.33.jar"_s;
    fixture.click("advancedButton");
    fixture.click("mysqlDriverJarButton");
    QCOMPARE(fixture.session.plan().connection().driverJar, fixture.dialogs.path);
    QCOMPARE(fixture.session.plan().connection().driverClass, u"com.mysql.cj.jdbc.Driver"_s);
    QCOMPARE(fixture.find<ElidedLabel>("databaseDriverLabel")->text(),
             u"Driver: mysql-connector-java-8.0.33.jar"_s);
}

void TestDatabasesPage::cancelled_jar_dialog_changes_nothing()
{
    const PageFixture fixture;
    fixture.click("advancedButton");
    fixture.click("mysqlDriverJarButton");
    QCOMPARE(fixture.dialogs.shownDialogTexts.size(), 1);
    QVERIFY(!fixture.session.isModified());
}

void TestDatabasesPage::entered_url_is_split_into_fields_data()
{
    QTest::addColumn<QString>("url");
    QTest::addColumn<QString>("type");
    QTest::addColumn<QString>("host");
    QTest::addColumn<QString>("options");
    QTest::addColumn<QString>("kept");
    QTest::newRow("several hosts")
        << u"jdbc:mysql://db1:3306,db2:3306/{database}?autoReconnect=true"_s << u"mysql"_s
        << u"db1,db2"_s << u"autoReconnect=true"_s << QString();
    QTest::newRow("URL without a port") << u"jdbc:mysql://db1/userdb?useSSL=false"_s << u"mysql"_s
                                        << u"db1"_s << u"useSSL=false"_s << QString();
    QTest::newRow("URL with a password") << u"jdbc:mysql://db1/{database}?password=s3cret"_s
                                         << u"mysql"_s << u"db1"_s << QString() << QString();
    QTest::newRow("URL of another database type")
        << u"jdbc:postgresql://pg1:5432/{database}"_s << u"postgresql"_s << u"pg1"_s << QString()
        << QString();
    const QString loadBalancedUrl = u"jdbc:mysql:loadbalance://db1,db2/{database}"_s;
    QTest::newRow("URL that the fields cannot represent")
        << loadBalancedUrl << u"mysql"_s << u"db1,db2"_s
        << QString(defaultDatabaseType().defaultUrlOptions) << loadBalancedUrl;
}

void TestDatabasesPage::entered_url_is_split_into_fields()
{
    QFETCH(const QString, url);
    PageFixture fixture;
    const ClusterPlan planBefore = fixture.session.plan();
    QCOMPARE(fixture.find<ElidedLabel>("databaseUrlLabel")->text(),
             u"jdbc:mysql://192.0.2.53:3306/<database>?"_s + planBefore.connection().urlOptions);
    fixture.click("advancedButton");
    fixture.click("editUrlButton");
    QVERIFY(!fixture.find<QLineEdit>("mysqlHostEdit")->isVisible());
    fixture.fill("databaseUrlEdit", url);
    const DatabaseConnection &connection = fixture.session.plan().connection();
    QTEST(QString(connection.type->name), "type");
    QTEST(connection.host, "host");
    QTEST(connection.urlOptions, "options");
    QTEST(connection.url, "kept");
    QVERIFY(fixture.find<QLineEdit>("databaseUrlEdit")->isVisible());
    QCOMPARE(fixture.session.undoStack().count(), 1);
    fixture.session.undoStack().undo();
    QVERIFY(fixture.session.plan() == planBefore);
}

void TestDatabasesPage::leaving_url_mode_restores_the_host_and_port_fields()
{
    const PageFixture fixture;
    fixture.click("advancedButton");
    fixture.click("editUrlButton");
    QVERIFY(!fixture.session.isModified());
    fixture.click("leaveUrlButton");
    QVERIFY(fixture.find<QLineEdit>("mysqlHostEdit")->isVisible());
    QVERIFY(!fixture.session.isModified());
}

void TestDatabasesPage::table_is_one_line_until_it_is_needed()
{
    const PageFixture fixture;
    const auto *table = fixture.find<PlanTable>("databasesTable");
    QVERIFY(!table->isVisible());
    QCOMPARE(fixture.find<QLabel>("databasesHeading")->text(), u"11 databases"_s);
    QVERIFY(fixture.find<ElidedLabel>("databasesHintLabel")->text().contains(u"regdb"_s));
    fixture.click("showDatabasesButton");
    QVERIFY(table->isVisible());
    fixture.click("showDatabasesButton");
    QVERIFY(!table->isVisible());
    fixture.click("advancedButton");
    fixture.click("accountsCheck");
    QVERIFY(table->isVisible());
}

void TestDatabasesPage::table_shows_name_and_server_of_each_database()
{
    PageFixture fixture;
    QCOMPARE(columnTexts(fixture, Column::NameColumn),
             (QStringList{u"userdb"_s, u"regdb"_s, u"metrics"_s,
                          u"analytics_processed_data_store"_s, u"MySQL on 192.0.2.53"_s}));
    QCOMPARE(columnTexts(fixture, Column::ConnectionColumn), QStringList());
    QCOMPARE(columnTexts(fixture, Column::PasswordColumn), QStringList());
    fixture.session.update(u"x"_s, [](ClusterPlan &plan) {
        plan.eventStore.kind = EventStoreKind::Database;
        plan.databases.eventStore.name = u"events"_s;
    });
    QCOMPARE(columnTexts(fixture, Column::NameColumn).value(4), u"events"_s);
    fixture.session.start(planWithTwoServers());
    QCOMPARE(
        columnTexts(fixture, Column::ConnectionColumn),
        (QStringList{u"MySQL on 192.0.2.53"_s, u"MySQL on 192.0.2.53"_s, u"MySQL on 192.0.2.53"_s,
                     u"PostgreSQL on pg1"_s, u"MySQL on 192.0.2.53"_s}));
}

void TestDatabasesPage::table_model_stays_consistent_when_the_plan_changes()
{
    PlanSession session;
    DatabaseModel model(session);
    const QAbstractItemModelTester tester(&model,
                                          QAbstractItemModelTester::FailureReportingMode::QtTest);
    session.start(samplePlan(Pattern::FullyDistributed, u"wso2das-3.0.0"_s));
    QCOMPARE(model.rowCount(), 5);
    session.start(samplePlan(Pattern::MinimumHa, u"wso2das-3.1.0"_s));
    QCOMPARE(model.rowCount(), 6);
    session.start({});
    QCOMPARE(model.rowCount(), 5);
}

void TestDatabasesPage::editing_the_table_changes_the_plan()
{
    PageFixture fixture;
    QVERIFY(setCell(fixture, 1, Column::NameColumn, u" registry "_s));
    QVERIFY(!setCell(fixture, 1, Column::PurposeColumn, u"x"_s));
    QVERIFY(!setCell(fixture, 1, Column::StateColumn, u"x"_s));
    QCOMPARE(fixture.session.plan().databases.registry.name, u"registry"_s);
    QCOMPARE(fixture.session.undoStack().undoText(), u"change of a database name"_s);
    fixture.session.undoStack().undo();
    QCOMPARE(fixture.session.plan().databases.registry.name, u"regdb"_s);
}

void TestDatabasesPage::each_database_can_have_its_own_user()
{
    PageFixture fixture;
    const ClusterPlan planBefore = fixture.session.plan();
    fixture.click("advancedButton");
    fixture.click("accountsCheck");
    QCOMPARE(columnTexts(fixture, Column::UserColumn).first(2),
             (QStringList{u"das_users"_s, u"das_registry"_s}));
    QCOMPARE(columnTexts(fixture, Column::PasswordColumn).first(2),
             (QStringList{u"same as above"_s, u"same as above"_s}));
    QVERIFY(setCell(fixture, 0, Column::UserColumn, u"people"_s));
    QVERIFY(setCell(fixture, 0, Column::PasswordColumn, u"s3cret"_s));
    QCOMPARE(fixture.session.plan().databases.users.user, u"people"_s);
    QCOMPARE(fixture.session.passwords().all().value(u"databases.users.password"_s), u"s3cret"_s);
    for (const int role : {int(Qt::DisplayRole), int(Qt::EditRole)})
        QVERIFY(!databasesModel(fixture)
                     .index(0, Column::PasswordColumn)
                     .data(role)
                     .toString()
                     .contains(u"s3cret"_s));
    QVERIFY(setCell(fixture, 0, Column::PasswordColumn, QString()));
    QVERIFY(fixture.session.passwords().all().isEmpty());
    fixture.click("accountsCheck");
    QVERIFY(fixture.session.plan() == planBefore);
}

void TestDatabasesPage::local_registries_can_be_embedded_or_on_a_server()
{
    ClusterPlan plan = samplePlan(Pattern::FullyDistributed, u"wso2das-3.0.0"_s);
    for (NodePlan &node : plan.nodes)
        node.database.clear();
    plan.databases.local = {.isEmbedded = true}; // New plans use embedded local registries.
    PageFixture fixture(plan);
    const QModelIndex cell = databasesModel(fixture).index(4, Column::NameColumn);
    QCOMPARE(cell.data().toString(), u"H2 file on each node"_s);
    QCOMPARE(cell.siblingAtColumn(Column::StateColumn).data().toString(), u"Needs no setup"_s);
    QCOMPARE(cell.data(CellDelegate::ChoicesRole).toStringList(),
             (QStringList{u"MySQL on 192.0.2.53"_s, u"H2 file on each node"_s}));
    QVERIFY(setCell(fixture, 4, Column::NameColumn, 0));
    QVERIFY(!fixture.session.plan().databases.local.isEmbedded);
    QCOMPARE(fixture.session.plan().nodes[6].database, u"dasdashboard"_s);
    QVERIFY(fixture.find<QLabel>("localDatabasesLabel")->text().contains(u"dasreceiver1"_s));
    QVERIFY(setCell(fixture, 4, Column::NameColumn, 1));
    QVERIFY(fixture.session.plan().databases.local.isEmbedded);
    fixture.session.undoStack().undo();
    fixture.session.undoStack().undo();
    QVERIFY(fixture.session.plan() == plan);
}

void TestDatabasesPage::second_connection_has_its_own_fields()
{
    PageFixture fixture;
    const auto *tabs = fixture.find<QTabBar>("connectionTabs");
    const ClusterPlan planBefore = fixture.session.plan();
    QVERIFY(!tabs->isVisible());
    fixture.fill("mysqlPasswordEdit", u"first"_s);
    fixture.click("advancedButton");
    fixture.click("addConnectionButton");
    QVERIFY(tabs->isVisible());
    QCOMPARE(tabs->currentIndex(), 1);
    QCOMPARE(fixture.find<QLineEdit>("mysqlHostEdit")->text(), QString());
    QCOMPARE(fixture.find<QLineEdit>("mysqlPasswordEdit")->text(), QString());
    fixture.fill("mysqlHostEdit", u"db2"_s);
    fixture.fill("mysqlPasswordEdit", u"second"_s);
    fixture.find<QSpinBox>("mysqlPortEdit")->setValue(3307);
    const DatabaseConnection &addedConnection = fixture.session.plan().connections[1];
    QCOMPARE(addedConnection.host, u"db2"_s);
    QCOMPARE(addedConnection.port, 3307);
    QVERIFY(fixture.session.plan().connections[0] == planBefore.connection());
    QCOMPARE(fixture.session.passwords().all(),
             (Secrets{{kDatabasePasswordName, u"first"_s},
                      {u"connections.%1.password"_s.arg(addedConnection.name), u"second"_s}}));
    QCOMPARE(tabs->tabText(1), u"MySQL on db2"_s);
    QVERIFY(setCell(fixture, 3, Column::ConnectionColumn, 1));
    QCOMPARE(fixture.session.plan().databases.processedData.connection, addedConnection.name);
}

void TestDatabasesPage::databases_of_a_removed_connection_move_to_the_first()
{
    PageFixture fixture(planWithTwoServers());
    fixture.find<QTabBar>("connectionTabs")->setCurrentIndex(1);
    QCOMPARE(fixture.find<QLineEdit>("mysqlHostEdit")->text(), u"pg1.orders.example"_s);
    fixture.click("advancedButton");
    fixture.click("removeConnectionButton");
    QCOMPARE(fixture.session.plan().connections.size(), 1);
    QCOMPARE(fixture.session.plan().databases.processedData.connection, u"main"_s);
    QVERIFY(!fixture.find<QTabBar>("connectionTabs")->isVisible());
    QCOMPARE(fixture.session.undoStack().count(), 1);
    fixture.session.undoStack().undo();
    QVERIFY(fixture.session.plan() == planWithTwoServers());
}

void TestDatabasesPage::removing_the_first_connection_removes_its_password()
{
    PageFixture fixture(planWithTwoServers());
    const Secrets passwordsOfBothConnections{{kDatabasePasswordName, u"first"_s},
                                             {u"connections.reports.password"_s, u"second"_s}};
    fixture.session.passwords().setAll(passwordsOfBothConnections);
    fixture.click("advancedButton");
    fixture.click("removeConnectionButton");
    QCOMPARE(fixture.session.plan().connection().name, u"reports"_s);
    QCOMPARE(fixture.find<QLineEdit>("mysqlPasswordEdit")->text(), u"second"_s);
    QCOMPARE(fixture.session.passwords().all().value(kDatabasePasswordName), u"second"_s);
    fixture.session.undoStack().undo();
    QCOMPARE(fixture.session.passwords().all(), passwordsOfBothConnections);
}

void TestDatabasesPage::navigating_to_a_setting_selects_its_tab_and_field_data()
{
    QTest::addColumn<QString>("where");
    QTest::addColumn<QString>("widget");
    QTest::addColumn<int>("tab");
    QTest::addColumn<int>("row");
    const auto addCase = [](const char *where, const char *widget, int tab, int row = -1) {
        QTest::newRow(where) << QString::fromLatin1(where) << QString::fromLatin1(widget) << tab
                             << row;
    };
    addCase("connections/main/host", "mysqlHostEdit", 0);
    addCase("connections/reports/port", "mysqlPortEdit", 1);
    addCase("connections/*/password", "mysqlPasswordEdit", 0);
    addCase("connections/reports/password", "mysqlPasswordEdit", 1);
    addCase("connections/main/urlOptions", "editUrlButton", 0);
    addCase("connections/reports/driverClass", "driverClassEdit", 1);
    addCase("databases/metrics/name", "databasesTable", 1, 2);
}

void TestDatabasesPage::navigating_to_a_setting_selects_its_tab_and_field()
{
    QFETCH(const QString, where);
    QFETCH(const int, row);
    const PageFixture fixture(planWithTwoServers());
    QApplication::setActiveWindow(fixture.page.get());
    auto *tabs = fixture.find<QTabBar>("connectionTabs");
    tabs->setCurrentIndex(1);
    QVERIFY(fixture.page->focusField(where));
    QTEST(QApplication::focusWidget()->objectName(), "widget");
    QTEST(tabs->currentIndex(), "tab");
    if (row >= 0)
        QCOMPARE(fixture.find<PlanTable>("databasesTable")->currentIndex().row(), row);
}

void TestDatabasesPage::test_result_shows_the_state_of_each_database()
{
    PageFixture fixture;
    const ProbeFacts facts{
        .databases = DatabaseInventory{.present = {u"userdb"_s, u"regdb"_s},
                                       .missing = {u"metrics"_s},
                                       .tableCounts = {{u"userdb"_s, 40}, {u"regdb"_s, 0}}}};
    ConnectionTests &tests = fixture.session.connectionTests();
    tests.setTaskFactory([facts](const ProbeInput &) {
        return QList<ProbeTask>{test::fakeConnectionTest(
            ServiceId::Databases, u"192.0.2.53:3306"_s, u"connections/main/host"_s,
            {{CheckId::Databases, State::Warning, u"1 is missing"_s, {}, facts}})};
    });
    QVERIFY(!fixture.find<QAbstractButton>("createDatabasesButton")->isEnabled());
    QCOMPARE(columnTexts(fixture, Column::StateColumn).first(), u"Not tested"_s);
    fixture.session.passwords().setAll({{kDatabasePasswordName, u"s3cret"_s}});
    tests.start();
    QTRY_COMPARE(tests.counts().runningCount, 0);
    QTRY_COMPARE(columnTexts(fixture, Column::StateColumn).first(3),
                 (QStringList{u"Exists, with 40 tables"_s, u"Tables are missing"_s,
                              u"Does not exist yet"_s}));
    QCOMPARE(
        databasesModel(fixture).index(0, Column::StateColumn).data(StateDelegate::IconNameRole),
        u"ok"_s);
    QVERIFY(fixture.find<QAbstractButton>("createDatabasesButton")->isEnabled());
    QCOMPARE(fixture.find<QAbstractButton>("createDatabasesButton")->text(),
             u"&Create 1 database"_s);
    fixture.fill("mysqlHostEdit", u"db2"_s);
    QTRY_COMPARE(columnTexts(fixture, Column::StateColumn).first(), u"Not tested"_s);
}

void TestDatabasesPage::hint_names_the_script_for_tables_that_the_page_cannot_create()
{
    ClusterPlan plan = samplePlan(Pattern::FullyDistributed, u"wso2das-3.0.0"_s);
    changeConnectionType(plan, u"main"_s, databaseTypeByName("sqlserver"_L1));
    PageFixture fixture(plan);
    const ProbeFacts facts{.databases = DatabaseInventory{.tableCounts = {{u"regdb"_s, 0}}}};
    ConnectionTests &tests = fixture.session.connectionTests();
    tests.setTaskFactory([facts](const ProbeInput &) {
        return QList<ProbeTask>{test::fakeConnectionTest(
            ServiceId::Databases, u"192.0.2.53:1433"_s, u"connections/main/host"_s,
            {{CheckId::Databases, State::Passed, u"All exist"_s, {}, facts}})};
    });
    fixture.session.passwords().setAll({{kDatabasePasswordName, u"s3cret"_s}});
    tests.start();
    QTRY_COMPARE(fixture.find<ElidedLabel>("databasesHintLabel")->text(),
                 u"Create the tables with databases.sh from the bundles."_s);
    QVERIFY(!fixture.find<QAbstractButton>("createDatabasesButton")->isEnabled());
}

void TestDatabasesPage::failed_test_leaves_the_databases_untested()
{
    PageFixture fixture;
    ConnectionTests &tests = fixture.session.connectionTests();
    tests.setTaskFactory([](const ProbeInput &) {
        return QList<ProbeTask>{test::fakeConnectionTest(
            ServiceId::Databases, u"10.20.0.10:3306"_s, u"connections/main/host"_s,
            {{CheckId::Server, State::Error}, {CheckId::Databases, State::NotChecked}})};
    });
    fixture.session.passwords().setAll({{kDatabasePasswordName, u"s3cret"_s}});
    tests.start();
    QTRY_COMPARE(tests.counts().runningCount, 0);
    QTRY_COMPARE(countIssues(fixture.page->pageIssues()).errors, 1);
    QTRY_COMPARE(columnTexts(fixture, Column::StateColumn).first(), u"Not tested"_s);

    // Another JDBC driver does not change what the test has found about the server.
    fixture.dialogs.path = u"/srv/mysql-connector-java-5.1.49-bin.jar"_s;
    fixture.click("advancedButton");
    fixture.click("mysqlDriverJarButton");
    QVERIFY(!tests.counts().isStale);

    // Another port makes the failed test outdated, so its error disappears. The page must still
    // count as incomplete until a new test passes.
    fixture.session.update(u"port"_s, [](ClusterPlan &plan) { ++plan.connection().port; });
    QVERIFY(tests.counts().isStale);
    QTRY_COMPARE(fixture.page->status().state, State::NotChecked);
}

void TestDatabasesPage::connection_without_a_host_is_incomplete()
{
    const PageFixture fixture;
    QCOMPARE(fixture.page->status().summary, u"Not tested"_s);
    fixture.click("advancedButton");
    fixture.click("addConnectionButton");
    QCOMPARE(fixture.page->status().summary, u"The MySQL host is missing"_s);
    QCOMPARE(fixture.page->status().state, State::NotChecked);
    fixture.fill("mysqlHostEdit", u"db2"_s);
    QCOMPARE(fixture.page->status().summary, u"Not tested"_s);
}

void TestDatabasesPage::empty_host_is_not_an_error_until_it_was_edited()
{
    ClusterPlan plan = samplePlan(Pattern::FullyDistributed, u"wso2das-3.0.0"_s);
    plan.connection().host.clear();
    PageFixture fixture(plan);
    QVERIFY(!fixture.page->isComplete());
    QCOMPARE(countIssues(fixture.page->missingValueIssues()).errors, 1);
    QCOMPARE(countIssues(fixture.page->pageIssues()).errors, 0);
    fixture.fill("mysqlHostEdit", u"db"_s);
    QVERIFY(fixture.page->isComplete());
    fixture.fill("mysqlHostEdit", {});
    QVERIFY(!fixture.page->isComplete());
    QCOMPARE(countIssues(fixture.page->pageIssues()).errors, 1);
}

void TestDatabasesPage::host_field_has_the_initial_focus()
{
    test::WizardDriver driver(createInitialPlan(Pattern::FullyDistributed, kDefaultProductId));
    QApplication::setActiveWindow(&driver.wizard());
    QVERIFY(driver.wizard().goToStep(u"databases"_s));
    QTRY_COMPARE(QApplication::focusWidget(), driver.find(u"mysqlHostEdit"_s));
    QTest::keyClick(QApplication::focusWidget(), Qt::Key_Backtab);
    QVERIFY(driver.wizard().page(u"databases"_s)->isAncestorOf(QApplication::focusWidget()));
}

void TestDatabasesPage::sql_contains_every_database_and_can_be_copied()
{
    PageFixture fixture;
    fixture.fill("mysqlPasswordEdit", u"s3cret-pw"_s);
    fixture.click("showSqlButton");
    QVERIFY(fixture.find<QWidget>("sqlPopover")->isVisible());
    const QString sql = fixture.find<QPlainTextEdit>("databasesSqlText")->toPlainText();
    QCOMPARE(sql.count(u"CREATE DATABASE"_s), 11);
    QVERIFY(!sql.contains(u"s3cret-pw"_s));
    fixture.click("copySqlButton");
    QCOMPARE(QGuiApplication::clipboard()->text(), sql);
}

void TestDatabasesPage::sql_is_empty_and_not_copyable_without_a_product()
{
    ClusterPlan plan = samplePlan(Pattern::FullyDistributed, u"wso2das-3.0.0"_s);
    plan.product.clear();
    PageFixture fixture(plan);
    fixture.click("showSqlButton");
    QCOMPARE(fixture.find<QPlainTextEdit>("databasesSqlText")->toPlainText(), QString());
    QVERIFY(!fixture.find<QAbstractButton>("copySqlButton")->isEnabled());
}

const test::Registration<TestDatabasesPage, QApplication> registration;

} // namespace das::tst_databasespage

#include "tst_databasespage.moc"
