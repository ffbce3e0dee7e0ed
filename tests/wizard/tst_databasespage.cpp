#include "databases/databaseedits.h"
#include "databases/databasemodel.h"
#include "databases/databasespage.h"
#include "plan/planjson.h"
#include "plan/sampleplan.h"
#include "session/startplan.h"
#include "support/pagetest.h"
#include "support/scriptedprobes.h"
#include "widgets/celldelegate.h"
#include "widgets/elidedlabel.h"
#include "widgets/passwordfield.h"
#include "widgets/plantable.h"
#include "widgets/statedelegate.h"

#include <QAbstractItemModelTester>
#include <QAction>
#include <QCheckBox>
#include <QClipboard>
#include <QComboBox>
#include <QJsonArray>
#include <QPlainTextEdit>
#include <QSpinBox>
#include <QTabBar>

using namespace das;
using namespace Qt::StringLiterals;

using Screen = test::ShownPageFixture<DatabasesPage>;
using Column = DatabaseModel::Column;

namespace {

const DatabaseType &typeNamed(QLatin1StringView name)
{
    return *std::ranges::find(databaseTypes(), name, &DatabaseType::name);
}

QAbstractItemModel &tableOf(const Screen &screen)
{
    return *screen.find<PlanTable>("databasesTable")->model();
}

/// The texts of a column of the table; none where it is hidden.
QStringList columnOf(const Screen &screen, Column column)
{
    QStringList texts;
    const QAbstractItemModel &model = tableOf(screen);
    if (screen.find<PlanTable>("databasesTable")->isColumnHidden(column))
        return texts;
    for (int row = 0; row < model.rowCount(); ++row)
        texts.append(model.index(row, column).data().toString());
    return texts;
}

bool set(const Screen &screen, int row, Column column, const QVariant &value)
{
    QAbstractItemModel &model = tableOf(screen);
    return model.setData(model.index(row, column), value);
}

/// The sample with its processed data on a second server.
ClusterPlan planWithTwoServers()
{
    ClusterPlan plan = samplePlan(Pattern::FullyDistributed, u"wso2das-3.0.0"_s);
    DatabaseConnection second;
    second.name = u"reports"_s;
    second.host = u"pg1.orders.example"_s;
    second.user = u"das"_s;
    changeDatabaseType(second, typeNamed("postgresql"_L1));
    plan.connections.append(second);
    plan.databases.processedData.connection = second.name;
    return plan;
}

} // namespace

class TestDatabasesPage : public QObject {
    Q_OBJECT

private slots:
    void typing_changes_the_plan_data();
    void typing_changes_the_plan();
    void typing_is_one_undo_step();
    void port_field_changes_the_plan();
    void changing_the_database_type_sets_its_defaults();
    void oracle_accepts_a_service_or_a_sid();
    void password_is_stored_only_in_the_secrets();
    void password_is_revealed_only_by_the_eye_button();
    void chosen_jar_sets_driver_jar_and_class();
    void cancelled_jar_dialog_changes_nothing();
    void entered_url_is_split_into_fields_data();
    void entered_url_is_split_into_fields();
    void leaving_url_mode_restores_the_fields();
    void table_shows_name_and_server_of_each_database();
    void table_model_stays_consistent_when_the_plan_changes();
    void editing_the_table_changes_the_plan();
    void each_database_can_have_its_own_user();
    void local_registries_can_be_embedded_or_on_a_server();
    void second_connection_has_its_own_fields();
    void databases_of_a_removed_connection_move_to_the_first();
    void removing_the_first_connection_removes_its_password();
    void focus_field_selects_the_tab_widget_and_cell_data();
    void focus_field_selects_the_tab_widget_and_cell();
    void test_result_shows_the_state_of_each_database();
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
    QTest::newRow("no host") << QByteArray("mysqlHostEdit") << QString()
                             << &DatabaseConnection::host;
}

void TestDatabasesPage::typing_changes_the_plan()
{
    QFETCH(const QByteArray, field);
    QFETCH(const QString, text);
    QFETCH(QString DatabaseConnection::*const, value);
    const Screen screen;
    screen.fill(field.constData(), text);
    QCOMPARE(screen.session.plan().connection().*value, text);
}

void TestDatabasesPage::typing_is_one_undo_step()
{
    Screen screen;
    const ClusterPlan before = screen.session.plan();
    screen.fill("mysqlHostEdit", u"10.0.0.9"_s);
    QCOMPARE(screen.session.undoStack().count(), 1);
    screen.session.undoStack().undo();
    QVERIFY(screen.session.plan() == before);
    QCOMPARE(screen.find<QLineEdit>("mysqlHostEdit")->text(), before.connection().host);
}

void TestDatabasesPage::port_field_changes_the_plan()
{
    const Screen screen;
    screen.find<QSpinBox>("mysqlPortEdit")->setValue(3307);
    QCOMPARE(screen.session.plan().connection().port, 3307);
}

void TestDatabasesPage::changing_the_database_type_sets_its_defaults()
{
    Screen screen;
    auto *box = screen.find<QComboBox>("databaseTypeBox");
    const auto *service = screen.find<QLineEdit>("databaseServiceEdit");
    QCOMPARE(box->currentText(), u"MySQL or MariaDB"_s);
    QVERIFY(!service->isVisible() && screen.find<QLineEdit>("mysqlUserEdit")->isVisible());
    const ClusterPlan before = screen.session.plan();
    QTest::keyClicks(box, u"Oracle"_s);
    const DatabaseConnection &connection = screen.session.plan().connection();
    QCOMPARE(connection.type->title, "Oracle"_L1);
    QCOMPARE(connection.port, 1521);
    QCOMPARE(connection.driverClass, u"oracle.jdbc.OracleDriver"_s);
    QCOMPARE(connection.host, before.connection().host);
    QVERIFY(service->isVisible() && !screen.find<QLineEdit>("mysqlUserEdit")->isVisible());
    QVERIFY(screen.find<QLineEdit>("accountsPasswordEdit")->isVisible());
    QCOMPARE(columnOf(screen, Column::UserColumn).first(4),
             (QStringList{u"DAS_USERS"_s, u"DAS_REGISTRY"_s, u"DAS_METRICS"_s,
                          u"DAS_PROCESSED_DATA"_s}));
    QCOMPARE(columnOf(screen, Column::NameColumn), QStringList());
    QCOMPARE(screen.session.undoStack().count(), 1);
    screen.session.undoStack().undo();
    QVERIFY(screen.session.plan() == before);
    QCOMPARE(box->currentText(), u"MySQL or MariaDB"_s);
}

void TestDatabasesPage::oracle_accepts_a_service_or_a_sid()
{
    ClusterPlan plan = samplePlan(Pattern::FullyDistributed, u"wso2das-3.0.0"_s);
    changeConnectionType(plan, u"main"_s, typeNamed("oracle"_L1));
    const Screen screen(plan);
    screen.fill("databaseServiceEdit", u"pdb1"_s);
    QCOMPARE(screen.session.plan().connection().service, u"pdb1"_s);
    screen.fill("databaseServiceEdit", u":ORCL"_s);
    QCOMPARE(screen.session.plan().connection().sid, u"ORCL"_s);
    QCOMPARE(screen.session.plan().connection().service, QString());
    QCOMPARE(screen.find<ElidedLabel>("databaseUrlLabel")->text(),
             u"jdbc:oracle:thin:@192.0.2.53:1521:ORCL"_s);
}

void TestDatabasesPage::password_is_stored_only_in_the_secrets()
{
    const Screen screen;
    screen.fill("mysqlPasswordEdit", u"s3cret-pw"_s);
    QCOMPARE(screen.session.secrets(), (Secrets{{kDatabasePasswordName, u"s3cret-pw"_s}}));
    QVERIFY(!planToJson(screen.session.plan()).contains("s3cret-pw"));
    QVERIFY(!screen.session.isModified());
    screen.fill("mysqlPasswordEdit", {});
    QVERIFY(screen.session.secrets().isEmpty());
}

void TestDatabasesPage::password_is_revealed_only_by_the_eye_button()
{
    const Screen screen;
    auto *password = screen.find<PasswordField>("mysqlPasswordEdit");
    QCOMPARE(password->echoMode(), QLineEdit::Password);
    screen.find<QAction>("mysqlPasswordEditEye")->trigger();
    QCOMPARE(password->echoMode(), QLineEdit::Normal);
    screen.page->hide();
    QCOMPARE(password->echoMode(), QLineEdit::Password);
}

void TestDatabasesPage::chosen_jar_sets_driver_jar_and_class()
{
    Screen screen;
    screen.dialogs.path = u"/srv/jars/mysql-connector-java-8.0.33.jar"_s;
    screen.click("mysqlDriverJarButton");
    QCOMPARE(screen.session.plan().connection().driverJar, screen.dialogs.path);
    QCOMPARE(screen.session.plan().connection().driverClass, u"com.mysql.cj.jdbc.Driver"_s);
    QCOMPARE(screen.find<ElidedLabel>("databaseDriverLabel")->text(),
             u"Driver: mysql-connector-java-8.0.33.jar"_s);
}

void TestDatabasesPage::cancelled_jar_dialog_changes_nothing()
{
    const Screen screen;
    screen.click("mysqlDriverJarButton");
    QCOMPARE(screen.dialogs.shownTexts.size(), 1);
    QVERIFY(!screen.session.isModified());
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
    QTest::newRow("without a port") << u"jdbc:mysql://db1/userdb?useSSL=false"_s << u"mysql"_s
                                    << u"db1"_s << u"useSSL=false"_s << QString();
    QTest::newRow("with a password") << u"jdbc:mysql://db1/{database}?password=s3cret"_s
                                     << u"mysql"_s << u"db1"_s << QString() << QString();
    QTest::newRow("of another kind") << u"jdbc:postgresql://pg1:5432/{database}"_s
                                     << u"postgresql"_s << u"pg1"_s << QString() << QString();
    const QString balanced = u"jdbc:mysql:loadbalance://db1,db2/{database}"_s;
    QTest::newRow("that no fields hold") << balanced << u"mysql"_s << u"db1,db2"_s
                                         << u"useSSL=false&allowPublicKeyRetrieval=true&"
                                            "characterEncoding=UTF-8"_s
                                         << balanced;
}

void TestDatabasesPage::entered_url_is_split_into_fields()
{
    QFETCH(const QString, url);
    Screen screen;
    const ClusterPlan before = screen.session.plan();
    QCOMPARE(screen.find<ElidedLabel>("databaseUrlLabel")->text(),
             u"jdbc:mysql://192.0.2.53:3306/<database>?"_s + before.connection().urlOptions);
    screen.click("editUrlButton");
    QVERIFY(!screen.find<QLineEdit>("mysqlHostEdit")->isVisible());
    screen.fill("databaseUrlEdit", url);
    const DatabaseConnection &connection = screen.session.plan().connection();
    QTEST(QString(connection.type->name), "type");
    QTEST(connection.host, "host");
    QTEST(connection.urlOptions, "options");
    QTEST(connection.url, "kept");
    QVERIFY(screen.find<QLineEdit>("databaseUrlEdit")->isVisible());
    QCOMPARE(screen.session.undoStack().count(), 1);
    screen.session.undoStack().undo();
    QVERIFY(screen.session.plan() == before);
}

void TestDatabasesPage::leaving_url_mode_restores_the_fields()
{
    const Screen screen;
    screen.click("editUrlButton");
    QVERIFY(!screen.session.isModified());
    screen.click("leaveUrlButton");
    QVERIFY(screen.find<QLineEdit>("mysqlHostEdit")->isVisible());
    QVERIFY(!screen.session.isModified());
}

void TestDatabasesPage::table_shows_name_and_server_of_each_database()
{
    Screen screen;
    QCOMPARE(columnOf(screen, Column::NameColumn),
             (QStringList{u"userdb"_s, u"regdb"_s, u"metrics"_s,
                          u"analytics_processed_data_store"_s, u"MySQL on 192.0.2.53"_s}));
    QCOMPARE(columnOf(screen, Column::ConnectionColumn), QStringList());
    QCOMPARE(columnOf(screen, Column::PasswordColumn), QStringList());
    screen.session.update(u"x"_s, [](ClusterPlan &plan) {
        plan.eventStore.kind = EventStoreKind::Database;
        plan.databases.eventStore.name = u"events"_s;
    });
    QCOMPARE(columnOf(screen, Column::NameColumn).value(4), u"events"_s);
    screen.session.start(planWithTwoServers());
    QCOMPARE(
        columnOf(screen, Column::ConnectionColumn),
        (QStringList{u"MySQL on 192.0.2.53"_s, u"MySQL on 192.0.2.53"_s, u"MySQL on 192.0.2.53"_s,
                     u"PostgreSQL on pg1"_s, u"MySQL on 192.0.2.53"_s}));
    QCOMPARE(screen.page->status().summary, u"MySQL and PostgreSQL"_s);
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
    Screen screen;
    QVERIFY(set(screen, 1, Column::NameColumn, u" registry "_s));
    QVERIFY(!set(screen, 1, Column::PurposeColumn, u"x"_s));
    QVERIFY(!set(screen, 1, Column::StateColumn, u"x"_s));
    QCOMPARE(screen.session.plan().databases.registry.name, u"registry"_s);
    QCOMPARE(screen.session.undoStack().undoText(), u"change of a database name"_s);
    screen.session.undoStack().undo();
    QCOMPARE(screen.session.plan().databases.registry.name, u"regdb"_s);
}

void TestDatabasesPage::each_database_can_have_its_own_user()
{
    Screen screen;
    const ClusterPlan before = screen.session.plan();
    screen.click("accountsCheck");
    QCOMPARE(columnOf(screen, Column::UserColumn).first(2),
             (QStringList{u"das_users"_s, u"das_registry"_s}));
    QCOMPARE(columnOf(screen, Column::PasswordColumn).first(2),
             (QStringList{u"same as above"_s, u"same as above"_s}));
    QVERIFY(set(screen, 0, Column::UserColumn, u"people"_s));
    QVERIFY(set(screen, 0, Column::PasswordColumn, u"s3cret"_s));
    QCOMPARE(screen.session.plan().databases.users.user, u"people"_s);
    QCOMPARE(screen.session.secrets().value(u"databases.users.password"_s), u"s3cret"_s);
    for (const int role : {int(Qt::DisplayRole), int(Qt::EditRole)})
        QVERIFY(!tableOf(screen)
                     .index(0, Column::PasswordColumn)
                     .data(role)
                     .toString()
                     .contains(u"s3cret"_s));
    QVERIFY(set(screen, 0, Column::PasswordColumn, QString()));
    QVERIFY(screen.session.secrets().isEmpty());
    screen.click("accountsCheck");
    QVERIFY(screen.session.plan() == before);
}

void TestDatabasesPage::local_registries_can_be_embedded_or_on_a_server()
{
    ClusterPlan plan = samplePlan(Pattern::FullyDistributed, u"wso2das-3.0.0"_s);
    for (NodePlan &node : plan.nodes)
        node.database.clear();
    plan.databases.local = {.isEmbedded = true}; // as new plans have it
    Screen screen(plan);
    const QModelIndex cell = tableOf(screen).index(4, Column::NameColumn);
    QCOMPARE(cell.data().toString(), u"H2 file on each node"_s);
    QCOMPARE(cell.siblingAtColumn(Column::StateColumn).data().toString(), u"no setup needed"_s);
    QCOMPARE(cell.data(CellDelegate::ChoicesRole).toStringList(),
             (QStringList{u"MySQL on 192.0.2.53"_s, u"H2 file on each node"_s}));
    QVERIFY(set(screen, 4, Column::NameColumn, 0));
    QVERIFY(!screen.session.plan().databases.local.isEmbedded);
    QCOMPARE(screen.session.plan().nodes[6].database, u"dasdashboard"_s);
    QVERIFY(screen.find<QLabel>("localDatabasesLabel")->text().contains(u"dasreceiver1"_s));
    QVERIFY(set(screen, 4, Column::NameColumn, 1));
    QVERIFY(screen.session.plan().databases.local.isEmbedded);
    screen.session.undoStack().undo();
    screen.session.undoStack().undo();
    QVERIFY(screen.session.plan() == plan);
}

void TestDatabasesPage::second_connection_has_its_own_fields()
{
    Screen screen;
    const auto *tabs = screen.find<QTabBar>("connectionTabs");
    const ClusterPlan before = screen.session.plan();
    QVERIFY(!tabs->isVisible());
    screen.fill("mysqlPasswordEdit", u"first"_s);
    screen.click("addConnectionButton");
    QVERIFY(tabs->isVisible());
    QCOMPARE(tabs->currentIndex(), 1);
    QCOMPARE(screen.find<QLineEdit>("mysqlHostEdit")->text(), QString());
    QCOMPARE(screen.find<QLineEdit>("mysqlPasswordEdit")->text(), QString());
    screen.fill("mysqlHostEdit", u"db2"_s);
    screen.fill("mysqlPasswordEdit", u"second"_s);
    screen.find<QSpinBox>("mysqlPortEdit")->setValue(3307);
    const DatabaseConnection &added = screen.session.plan().connections[1];
    QCOMPARE(added.host, u"db2"_s);
    QCOMPARE(added.port, 3307);
    QVERIFY(screen.session.plan().connections[0] == before.connection());
    QCOMPARE(screen.session.secrets(),
             (Secrets{{kDatabasePasswordName, u"first"_s},
                      {u"connections.%1.password"_s.arg(added.name), u"second"_s}}));
    QCOMPARE(tabs->tabText(1), u"MySQL on db2"_s);
    QVERIFY(set(screen, 3, Column::ConnectionColumn, 1));
    QCOMPARE(screen.session.plan().databases.processedData.connection, added.name);
}

void TestDatabasesPage::databases_of_a_removed_connection_move_to_the_first()
{
    Screen screen(planWithTwoServers());
    screen.find<QTabBar>("connectionTabs")->setCurrentIndex(1);
    QCOMPARE(screen.find<QLineEdit>("mysqlHostEdit")->text(), u"pg1.orders.example"_s);
    screen.click("removeConnectionButton");
    QCOMPARE(screen.session.plan().connections.size(), 1);
    QCOMPARE(screen.session.plan().databases.processedData.connection, u"main"_s);
    QVERIFY(!screen.find<QTabBar>("connectionTabs")->isVisible());
    QCOMPARE(screen.session.undoStack().count(), 1);
    screen.session.undoStack().undo();
    QVERIFY(screen.session.plan() == planWithTwoServers());
}

void TestDatabasesPage::removing_the_first_connection_removes_its_password()
{
    Screen screen(planWithTwoServers());
    const Secrets both{{kDatabasePasswordName, u"first"_s},
                       {u"connections.reports.password"_s, u"second"_s}};
    screen.session.setSecrets(both);
    screen.click("removeConnectionButton");
    QCOMPARE(screen.session.plan().connection().name, u"reports"_s);
    QCOMPARE(screen.find<QLineEdit>("mysqlPasswordEdit")->text(), u"second"_s);
    QCOMPARE(screen.session.secrets().value(kDatabasePasswordName), u"second"_s);
    screen.session.undoStack().undo();
    QCOMPARE(screen.session.secrets(), both);
}

void TestDatabasesPage::focus_field_selects_the_tab_widget_and_cell_data()
{
    QTest::addColumn<QString>("where");
    QTest::addColumn<QString>("widget");
    QTest::addColumn<int>("tab");
    QTest::addColumn<int>("row");
    const auto add = [](const char *where, const char *widget, int tab, int row = -1) {
        QTest::newRow(where) << QString::fromLatin1(where) << QString::fromLatin1(widget) << tab
                             << row;
    };
    add("connections/main/host", "mysqlHostEdit", 0);
    add("connections/reports/port", "mysqlPortEdit", 1);
    add("connections/*/password", "mysqlPasswordEdit", 0);
    add("connections/reports/password", "mysqlPasswordEdit", 1);
    add("connections/main/urlOptions", "editUrlButton", 0);
    add("connections/reports/driverClass", "mysqlDriverJarButton", 1);
    add("databases/metrics/name", "databasesTable", 1, 2);
}

void TestDatabasesPage::focus_field_selects_the_tab_widget_and_cell()
{
    QFETCH(const QString, where);
    QFETCH(const int, row);
    const Screen screen(planWithTwoServers());
    QApplication::setActiveWindow(screen.page.get());
    auto *tabs = screen.find<QTabBar>("connectionTabs");
    tabs->setCurrentIndex(1);
    QVERIFY(screen.page->focusField(where));
    QTEST(QApplication::focusWidget()->objectName(), "widget");
    QTEST(tabs->currentIndex(), "tab");
    if (row >= 0)
        QCOMPARE(screen.find<PlanTable>("databasesTable")->currentIndex().row(), row);
}

void TestDatabasesPage::test_result_shows_the_state_of_each_database()
{
    Screen screen;
    const QJsonObject found{{u"present"_s, QJsonArray{u"userdb"_s, u"regdb"_s}},
                            {u"missing"_s, QJsonArray{u"metrics"_s}},
                            {u"notCreatable"_s, QJsonArray()},
                            {u"tableCounts"_s, QJsonObject{{u"userdb"_s, 40}, {u"regdb"_s, 0}}}};
    ConnectionTests &tests = ConnectionTests::of(screen.session);
    tests.setTaskFactory([found](const ProbeInput &) {
        return QList<ProbeTask>{test::fakeProbeTask(
            kDatabaseProbeName, u"192.0.2.53:3306"_s, u"connections/main/host"_s,
            {{u"Databases"_s, ProbeStatus::Warned, u"1 is missing"_s, {}, found}})};
    });
    QVERIFY(!screen.find<QAbstractButton>("createDatabasesButton")->isVisible());
    QCOMPARE(columnOf(screen, Column::StateColumn).first(), u"not tested"_s);
    screen.session.setSecrets({{kDatabasePasswordName, u"s3cret"_s}});
    tests.start();
    QTRY_COMPARE(tests.counts().runningCount, 0);
    QTRY_COMPARE(columnOf(screen, Column::StateColumn).first(3),
                 (QStringList{u"40 tables"_s, u"empty"_s, u"missing"_s}));
    QCOMPARE(tableOf(screen).index(0, Column::StateColumn).data(StateDelegate::IconNameRole),
             u"ok"_s);
    QVERIFY(screen.find<QAbstractButton>("createDatabasesButton")->isVisible());
    QCOMPARE(screen.find<QAbstractButton>("createDatabasesButton")->text(),
             u"&Create 1 database..."_s);
    screen.fill("mysqlHostEdit", u"db2"_s);
    QTRY_COMPARE(columnOf(screen, Column::StateColumn).first(), u"test outdated"_s);
}

void TestDatabasesPage::failed_test_leaves_the_databases_untested()
{
    Screen screen;
    ConnectionTests &tests = ConnectionTests::of(screen.session);
    tests.setTaskFactory([](const ProbeInput &) {
        return QList<ProbeTask>{test::fakeProbeTask(
            kDatabaseProbeName, u"10.20.0.10:3306"_s, u"connections/main/host"_s,
            {{u"Reachable"_s, ProbeStatus::Failed}, {u"Databases"_s, ProbeStatus::Skipped}})};
    });
    screen.session.setSecrets({{kDatabasePasswordName, u"s3cret"_s}});
    tests.start();
    QTRY_COMPARE(tests.counts().runningCount, 0);
    QTRY_COMPARE(countIssues(screen.page->pageIssues()).errors, 1);
    QTRY_COMPARE(columnOf(screen, Column::StateColumn).first(), u"not tested"_s);

    // A change proves nothing.
    screen.dialogs.path = u"/srv/mysql-connector-java-5.1.49-bin.jar"_s;
    screen.click("mysqlDriverJarButton");
    QVERIFY(tests.counts().isStale);
    QCOMPARE(screen.page->status().state, StepState::NotVisited);
}

void TestDatabasesPage::connection_without_a_host_is_incomplete()
{
    const Screen screen;
    QCOMPARE(screen.page->status().state, StepState::Complete);
    screen.click("addConnectionButton");
    QCOMPARE(screen.page->status().summary, u"The MySQL host is missing"_s);
    QCOMPARE(screen.page->status().state, StepState::NotVisited);
    screen.fill("mysqlHostEdit", u"db2"_s);
    QCOMPARE(screen.page->status().state, StepState::Complete);
}

void TestDatabasesPage::empty_host_is_not_an_error_until_it_was_edited()
{
    ClusterPlan plan = samplePlan(Pattern::FullyDistributed, u"wso2das-3.0.0"_s);
    plan.connection().host.clear();
    Screen screen(plan);
    QVERIFY(!screen.page->isComplete());
    QCOMPARE(countIssues(screen.page->missingValueIssues()).errors, 1);
    QCOMPARE(countIssues(screen.page->pageIssues()).errors, 0);
    screen.fill("mysqlHostEdit", u"db"_s);
    QVERIFY(screen.page->isComplete());
    screen.fill("mysqlHostEdit", {});
    QVERIFY(!screen.page->isComplete());
    QCOMPARE(countIssues(screen.page->pageIssues()).errors, 1);
}

void TestDatabasesPage::host_field_has_the_initial_focus()
{
    test::WizardDriver driver(createInitialPlan(Pattern::FullyDistributed, defaultProductId()));
    QApplication::setActiveWindow(&driver.wizard());
    QVERIFY(driver.wizard().goToStep(u"databases"_s));
    QTRY_COMPARE(QApplication::focusWidget(), driver.find(u"mysqlHostEdit"_s));
    QTest::keyClick(QApplication::focusWidget(), Qt::Key_Backtab);
    QVERIFY(driver.wizard().page(u"databases"_s)->isAncestorOf(QApplication::focusWidget()));
}

void TestDatabasesPage::sql_contains_every_database_and_can_be_copied()
{
    Screen screen;
    screen.fill("mysqlPasswordEdit", u"s3cret-pw"_s);
    screen.click("showSqlButton");
    QVERIFY(screen.find<QWidget>("sqlPopover")->isVisible());
    const QString sql = screen.find<QPlainTextEdit>("databasesSqlText")->toPlainText();
    QCOMPARE(sql.count(u"CREATE DATABASE"_s), 11);
    QVERIFY(!sql.contains(u"s3cret-pw"_s));
    screen.click("copySqlButton");
    QCOMPARE(QGuiApplication::clipboard()->text(), sql);
}

void TestDatabasesPage::sql_is_empty_and_not_copyable_without_a_product()
{
    ClusterPlan plan = samplePlan(Pattern::FullyDistributed, u"wso2das-3.0.0"_s);
    plan.product.clear();
    Screen screen(plan);
    screen.click("showSqlButton");
    QCOMPARE(screen.find<QPlainTextEdit>("databasesSqlText")->toPlainText(), QString());
    QVERIFY(!screen.find<QAbstractButton>("copySqlButton")->isEnabled());
}

QTEST_MAIN(TestDatabasesPage)

#include "tst_databasespage.moc"
