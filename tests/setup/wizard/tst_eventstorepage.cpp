#include "frame/widgets/plantable.h"
#include "setup/eventstore/eventstorepage.h"
#include "setup/eventstore/hadoophosts.h"
#include "setup/eventstore/hostsmodel.h"
#include "setup/rules/initialplan.h"
#include "support/pagetest.h"
#include "support/scriptedprobes.h"
#include "support/testmain.h"

#include <QAbstractItemModelTester>
#include <QApplication>
#include <QClipboard>
#include <QRadioButton>
#include <QSpinBox>
#include <QTableView>

using namespace Qt::StringLiterals;

namespace das::tst_eventstorepage {

using PageFixture = test::ShownPageFixture<EventStorePage>;

class TestEventStorePage : public QObject {
    Q_OBJECT

private slots:
    void visible_fields_depend_on_store_and_product_data();
    void visible_fields_depend_on_store_and_product();
    void choosing_mysql_sets_a_default_database_name();
    void choosing_mysql_keeps_an_existing_database_name();
    void quorum_text_is_split_into_host_names();
    void reload_keeps_the_quorum_text_being_typed();
    void typing_changes_the_plan();
    void error_opens_the_advanced_section();
    void hosts_table_is_hidden_until_a_name_needs_it_data();
    void hosts_table_is_hidden_until_a_name_needs_it();
    void hosts_table_shows_the_services_of_each_host();
    void missing_host_name_or_address_is_reported();
    void hosts_are_edited_in_place();
    void ranges_are_expanded_wherever_hosts_are_listed();
    void add_host_opens_an_empty_row();
    void remove_deletes_the_selected_hosts();
    void table_lists_the_quorum_and_takes_its_addresses();
    void missing_host_names_exclude_ip_addresses();
    void paste_adds_and_updates_hosts();
    void pasted_names_are_shown_in_full();
    void hosts_model_stays_consistent();
    void tab_visits_the_fields_from_top_to_bottom();
    void navigating_to_a_host_setting_selects_its_row();
};

void TestEventStorePage::visible_fields_depend_on_store_and_product_data()
{
    QTest::addColumn<QString>("product");
    QTest::addColumn<bool>("isHBase");
    QTest::addColumn<bool>("showsQuorum");
    QTest::addColumn<bool>("showsHdfs");
    QTest::newRow("DAS 3.0.0 has HDFS") << u"wso2das-3.0.0"_s << true << true << true;
    QTest::newRow("DAS 3.1.0 has no HDFS") << u"wso2das-3.1.0"_s << true << true << false;
    QTest::newRow("HDFS fields are hidden without a product") << QString() << true << true << false;
    QTest::newRow("MySQL store hides the HBase and HDFS fields")
        << u"wso2das-3.0.0"_s << false << false << false;
}

void TestEventStorePage::visible_fields_depend_on_store_and_product()
{
    QFETCH(const QString, product);
    QFETCH(const bool, isHBase);
    QFETCH(const bool, showsQuorum);
    QFETCH(const bool, showsHdfs);
    ClusterPlan plan = samplePlan(Pattern::FullyDistributed, u"wso2das-3.0.0"_s);
    plan.product = product;
    plan.eventStore.kind = isHBase ? EventStoreKind::HBase : EventStoreKind::Database;
    const PageFixture fixture(plan);
    QCOMPARE(fixture.find<QRadioButton>("hbaseRadio")->isChecked(), isHBase);
    QCOMPARE(fixture.find<QRadioButton>("databaseRadio")->isChecked(), !isHBase);
    QCOMPARE(fixture.find<QLineEdit>("zookeeperQuorumEdit")->isVisible(), showsQuorum);
    QCOMPARE(fixture.find<QLineEdit>("hdfsEdit")->isVisible(), showsHdfs);
    QVERIFY(!fixture.find<QLineEdit>("dfsDataDirEdit")->isVisible());
    QCOMPARE(fixture.page->focusField(u"eventStore/hbaseMaster"_s), isHBase);
    QCOMPARE(fixture.find<QLineEdit>("dfsDataDirEdit")->isVisible(), showsHdfs);
    QCOMPARE(fixture.find<QLineEdit>("eventStoreDatabaseEdit")->isVisible(), !isHBase);
}

void TestEventStorePage::choosing_mysql_sets_a_default_database_name()
{
    PageFixture fixture;
    const ClusterPlan planBefore = fixture.session.plan();
    fixture.click("databaseRadio");
    QVERIFY(fixture.session.plan().eventStore.kind == EventStoreKind::Database);
    QCOMPARE(fixture.session.plan().databases.eventStore.name, u"analytics_event_store"_s);
    QCOMPARE(fixture.page->status().summary, u"MySQL"_s);
    fixture.session.undoStack().undo();
    QVERIFY(fixture.session.plan() == planBefore);
    QVERIFY(fixture.find<QRadioButton>("hbaseRadio")->isChecked());
}

void TestEventStorePage::choosing_mysql_keeps_an_existing_database_name()
{
    ClusterPlan plan = samplePlan(Pattern::FullyDistributed, u"wso2das-3.0.0"_s);
    plan.databases.eventStore.name = u"mine"_s;
    const PageFixture fixture(plan);
    fixture.click("databaseRadio");
    QCOMPARE(fixture.session.plan().databases.eventStore.name, u"mine"_s);
}

void TestEventStorePage::quorum_text_is_split_into_host_names()
{
    const PageFixture fixture;
    fixture.fill("zookeeperQuorumEdit", u"zk1,zk2; zk3"_s);
    QCOMPARE(fixture.session.plan().eventStore.zookeeperQuorum,
             QStringList({u"zk1"_s, u"zk2"_s, u"zk3"_s}));
    QCOMPARE(fixture.find<QLineEdit>("zookeeperQuorumEdit")->text(), u"zk1, zk2, zk3"_s);
}

void TestEventStorePage::reload_keeps_the_quorum_text_being_typed()
{
    const PageFixture fixture;
    auto *edit = fixture.find<QLineEdit>("zookeeperQuorumEdit");
    edit->setFocus();
    edit->selectAll();
    QTest::keyClicks(edit, u"zk1, "_s);
    fixture.page->reload();
    QCOMPARE(edit->text(), u"zk1, "_s);
}

void TestEventStorePage::error_opens_the_advanced_section()
{
    ClusterPlan plan = samplePlan(Pattern::FullyDistributed, u"wso2das-3.0.0"_s);
    plan.eventStore.dfsDataDir = u"relative"_s;
    const PageFixture fixture(plan);
    QTRY_VERIFY(fixture.find<QLineEdit>("dfsDataDirEdit")->isVisible());
}

void TestEventStorePage::typing_changes_the_plan()
{
    const PageFixture fixture;
    fixture.click("advancedButton");
    fixture.fill("hbaseMasterEdit", u"master:16000"_s);
    fixture.fill("hdfsEdit", u"hdfs://master:8020"_s);
    fixture.fill("dfsDataDirEdit", u"/data"_s);
    fixture.find<QSpinBox>("zookeeperPortEdit")->setValue(2182);
    const EventStorePlan &store = fixture.session.plan().eventStore;
    QCOMPARE(store.hbaseMaster, u"master:16000"_s);
    QCOMPARE(store.hdfs, u"hdfs://master:8020"_s);
    QCOMPARE(store.dfsDataDir, u"/data"_s);
    QCOMPARE(store.zookeeperPort, 2182);
}

void TestEventStorePage::hosts_table_is_hidden_until_a_name_needs_it_data()
{
    QTest::addColumn<QString>("quorum");
    QTest::addColumn<State>("status");
    QTest::addColumn<bool>("isShown");
    QTest::newRow("name in DNS") << u"zk.example.com"_s << State::Passed << false;
    QTest::newRow("address that is down") << u"192.0.2.9"_s << State::Error << false;
    QTest::newRow("name that leads nowhere") << u"zk.example.com"_s << State::Error << true;
    QTest::newRow("short name") << u"zk"_s << State::Passed << true;
}

void TestEventStorePage::hosts_table_is_hidden_until_a_name_needs_it()
{
    QFETCH(const QString, quorum);
    QFETCH(const State, status);
    ClusterPlan plan = samplePlan(Pattern::FullyDistributed, u"wso2das-3.1.0"_s);
    plan.hosts.clear();
    test::WizardDriver driver(plan);
    ConnectionTests &tests = driver.session().connectionTests();
    tests.setTaskFactory([&](const ProbeInput &) {
        return QList{test::fakeConnectionTest(ServiceId::ZooKeeper, quorum + u":2181"_s,
                                              u"eventStore/zookeeperQuorum"_s,
                                              {{CheckId::Server, status, u"The result"_s}})};
    });
    QVERIFY(driver.wizard().goToStep(u"event-store"_s));
    const QWidget *table = driver.find(u"hostsTable"_s);
    QVERIFY(!table->isVisible());
    driver.fill(u"zookeeperQuorumEdit"_s, quorum); // Leaving the field starts the test.
    driver.waitForDetail(u"The result"_s);
    QTEST(table->isVisible(), "isShown");
    driver.saveScreenshot(u"event-store-"_s + QLatin1StringView(QTest::currentDataTag()));
    driver.click(u"advancedButton"_s);
    QVERIFY(table->isVisible());
}

void TestEventStorePage::hosts_table_shows_the_services_of_each_host()
{
    PageFixture fixture;
    const QAbstractItemModel *model = fixture.find<PlanTable>("hostsTable")->model();
    QCOMPARE(model->rowCount(), 3);
    QCOMPARE(model->index(0, 2).data().toString(), u"ZooKeeper, HBase master, NameNode"_s);
    QCOMPARE(model->index(2, 2).data().toString(), u"ZooKeeper"_s);

    fixture.session.update(u"x"_s, [](ClusterPlan &plan) {
        plan.eventStore.zookeeperQuorum = {plan.hosts[2].address};
        plan.eventStore.regionServers = {plan.hosts[2].name + u":16020"_s};
    });
    QCOMPARE(model->index(1, 0).data().toString(), fixture.session.plan().hosts.last().name);
    QCOMPARE(model->index(1, 2).data().toString(), u"ZooKeeper, Region server"_s);
}

void TestEventStorePage::missing_host_name_or_address_is_reported()
{
    PageFixture fixture;
    fixture.session.update(
        u"x"_s, [](ClusterPlan &plan) { plan.hosts = {{u"master1"_s, QString()}, HostEntry()}; });
    fixture.session.issues().revealMissingValues();
    QStringList messages;
    for (const Issue &issue : fixture.session.issues().ofSettings({u"hosts"_s}))
        messages.append(issue.message);
    QCOMPARE(messages, (QStringList{u"A line under Host names has no name"_s,
                                    u"The address of master1 is missing"_s}));
}

void TestEventStorePage::hosts_are_edited_in_place()
{
    PageFixture fixture;
    QAbstractItemModel *model = fixture.find<PlanTable>("hostsTable")->model();
    QVERIFY(model->setData(model->index(1, 1), u" 10.0.0.1 "_s));
    QVERIFY(model->setData(model->index(1, 0), u"slave"_s));
    QVERIFY(!model->setData(model->index(1, 2), u"x"_s));
    const HostEntry expected{u"slave"_s, u"10.0.0.1"_s};
    QVERIFY(fixture.session.plan().hosts[1] == expected);
    fixture.session.undoStack().undo();
    QCOMPARE(fixture.session.plan().hosts[1].name, u"hbase2.example.com"_s);
}

void TestEventStorePage::ranges_are_expanded_wherever_hosts_are_listed()
{
    PageFixture fixture;
    fixture.session.update({}, [](ClusterPlan &plan) {
        plan.hosts.clear();
        plan.eventStore = {};
    });
    fixture.fill("zookeeperQuorumEdit", u"zk[1,3-4]"_s);
    QCOMPARE(fixture.find<QLineEdit>("zookeeperQuorumEdit")->text(), u"zk1, zk3, zk4"_s);
    QAbstractItemModel *model = fixture.find<PlanTable>("hostsTable")->model();
    QVERIFY(model->setData(model->index(0, HostsModel::AddressColumn), u"192.0.2.[31-34]"_s));
    QCOMPARE(fixture.session.plan().hosts, QList<HostEntry>({{u"zk1"_s, u"192.0.2.31"_s},
                                                             {u"zk3"_s, u"192.0.2.32"_s},
                                                             {u"zk4"_s, u"192.0.2.33"_s},
                                                             {{}, u"192.0.2.34"_s}}));
    fixture.session.undoStack().undo();
    QVERIFY(fixture.session.plan().hosts.isEmpty());

    fixture.click("advancedButton");
    fixture.fill("nameNodesEdit", u"nn[1-2]:8020"_s);
    QCOMPARE(fixture.session.plan().eventStore.nameNodes,
             QStringList({u"nn1:8020"_s, u"nn2:8020"_s}));
}

void TestEventStorePage::add_host_opens_an_empty_row()
{
    const PageFixture fixture;
    fixture.click("addHostButton");
    QCOMPARE(fixture.session.plan().hosts.size(), 4);
    auto *editor = fixture.find<PlanTable>("hostsTable")->findChild<QLineEdit *>();
    QVERIFY(editor != nullptr);
    QTest::keyClicks(editor, u"slave3"_s);
    QTest::keyClick(editor, Qt::Key_Enter);
    QTRY_COMPARE(fixture.session.plan().hosts[3].name, u"slave3"_s);
}

void TestEventStorePage::remove_deletes_the_selected_hosts()
{
    PageFixture fixture;
    auto *table = fixture.find<PlanTable>("hostsTable");
    QVERIFY(!fixture.find<QAbstractButton>("removeHostButton")->isEnabled());
    table->selectRow(1);
    fixture.click("removeHostButton");
    QCOMPARE(fixture.session.plan().hosts.size(), 2);
    QCOMPARE(fixture.session.plan().hosts[1].name, u"hbase3.example.com"_s);
    table->selectAll();
    QTest::keyClick(table, Qt::Key_Delete);
    QVERIFY(fixture.session.plan().hosts.isEmpty());
    fixture.session.undoStack().undo();
    QCOMPARE(fixture.session.plan().hosts.size(), 2);
}

void TestEventStorePage::table_lists_the_quorum_and_takes_its_addresses()
{
    PageFixture fixture;
    QAbstractItemModel *hosts = fixture.find<QTableView>("hostsTable")->model();
    fixture.session.update({}, [](ClusterPlan &plan) {
        plan.hosts.clear();
        plan.eventStore.zookeeperQuorum = {u"zk9"_s};
        plan.eventStore.hbaseMaster = u"zk9:60000"_s;
    });
    QCOMPARE(hosts->index(0, HostsModel::NameColumn).data().toString(), u"zk9"_s);
    QVERIFY(!fixture.find<QAbstractButton>("advancedButton")->isChecked());
    QCOMPARE(fixture.session.issues().ofSettings({u"hosts/zk9"_s}).size(), 1);
    QVERIFY(hosts->setData(hosts->index(0, HostsModel::AddressColumn), u"192.0.2.9"_s));
    QCOMPARE(fixture.session.plan().hosts, QList<HostEntry>({{u"zk9"_s, u"192.0.2.9"_s}}));
    QCOMPARE(fixture.session.issues().ofSettings({u"hosts/zk9"_s}).size(), 0);
}

void TestEventStorePage::missing_host_names_exclude_ip_addresses()
{
    ClusterPlan plan;
    plan.eventStore.zookeeperQuorum = {u"10.0.0.1"_s, u"zk1"_s};
    plan.eventStore.hbaseMaster = u"zk1:60000"_s;
    plan.eventStore.hdfs = u"hdfs://name:9000"_s;
    QCOMPARE(namesMissingFromHostsTable(plan, false), QStringList({u"zk1"_s}));
    QCOMPARE(namesMissingFromHostsTable(plan, true), QStringList({u"zk1"_s, u"name"_s}));
}

void TestEventStorePage::paste_adds_and_updates_hosts()
{
    PageFixture fixture;
    QGuiApplication::clipboard()->setText(u"10.0.0.1 hbase2.example.com\n10.0.0.2\tnew1\n"_s);
    auto *table = fixture.find<PlanTable>("hostsTable");
    QTest::keySequence(table, QKeySequence::Paste);
    QCOMPARE(fixture.session.plan().hosts.size(), 4);
    QCOMPARE(fixture.session.plan().hosts[1].address, u"10.0.0.1"_s);
    QCOMPARE(fixture.session.plan().hosts[3].name, u"new1"_s);
    QCOMPARE(fixture.session.undoStack().count(), 1);
}

void TestEventStorePage::pasted_names_are_shown_in_full()
{
    test::WizardDriver driver(createInitialPlan(Pattern::FullyDistributed, u"wso2das-3.0.0"_s));
    QVERIFY(driver.wizard().goToStep(u"event-store"_s));
    const QString name = u"hadoop-master.site.example.com"_s;
    QGuiApplication::clipboard()->setText(u"10.0.0.1 "_s + name);
    QTest::keySequence(driver.find(u"zookeeperQuorumEdit"_s), QKeySequence::Paste);
    const auto *table = driver.find<PlanTable>(u"hostsTable"_s);
    QTRY_VERIFY(table->isVisible());
    QCOMPARE_GT(table->columnWidth(HostsModel::NameColumn),
                table->fontMetrics().horizontalAdvance(name));
}

void TestEventStorePage::hosts_model_stays_consistent()
{
    PlanSession session;
    HostsModel model(session);
    const QAbstractItemModelTester tester(&model,
                                          QAbstractItemModelTester::FailureReportingMode::QtTest);
    session.start(samplePlan(Pattern::FullyDistributed, u"wso2das-3.0.0"_s));
    model.addOrUpdateHosts({{u"a"_s, {}}, {u"b"_s, {}}});
    QCOMPARE(model.rowCount(), 5);
    model.removeHosts({0, 3});
    QCOMPARE(model.rowCount(), 4); // The quorum still names the first host.
    QCOMPARE(session.plan().hosts[2].name, u"b"_s);
}

void TestEventStorePage::tab_visits_the_fields_from_top_to_bottom()
{
    const PageFixture fixture;
    QStringList names;
    for (const QWidget *tabStop : fixture.page->tabStops())
        if (tabStop->isVisible() && tabStop->isEnabled() && tabStop->focusProxy() == nullptr)
            names.append(tabStop->objectName());
    names.removeAll(QString());
    QCOMPARE(
        names.join(u' '),
        u"hbaseRadio databaseRadio chooseInputButton zookeeperQuorumEdit hdfsEdit keepDaysEdit "
        "advancedButton testConnection addHostButton pasteHostsButton hostsTable"_s);
}

void TestEventStorePage::navigating_to_a_host_setting_selects_its_row()
{
    const PageFixture fixture;
    QVERIFY(fixture.page->focusField(u"hosts/hbase3.example.com"_s));
    QCOMPARE(fixture.find<PlanTable>("hostsTable")->currentIndex().row(), 2);
    QVERIFY(!fixture.page->focusField(u"hosts/unknown"_s));
    QVERIFY(fixture.page->focusField(u"eventStore/hdfs"_s));
}

const test::Registration<TestEventStorePage, QApplication> registration;

} // namespace das::tst_eventstorepage

#include "tst_eventstorepage.moc"
