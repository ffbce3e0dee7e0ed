#include "base/plan/planjson.h"
#include "setup/deploymentsync/deploymentsyncpage.h"
#include "support/pagetest.h"
#include "support/testmain.h"

#include <QApplication>
#include <QCheckBox>
#include <QComboBox>
#include <QPlainTextEdit>
#include <QRadioButton>

using namespace Qt::StringLiterals;

namespace das::tst_deploymentsyncpage {

using PageFixture = test::ShownPageFixture<DeploymentSyncPage>;

class TestDeploymentSyncPage : public QObject {
    Q_OBJECT

private slots:
    void choosing_none_hides_the_subversion_fields();
    void choosing_subversion_focuses_the_url();
    void first_receiver_node_is_the_default_svn_committer();
    void typing_changes_the_plan();
    void password_is_stored_only_in_the_secrets();
    void svn_committer_list_starts_with_the_receiver_nodes();
    void arrow_keys_choose_the_node_that_commits_to_svn();
    void jars_are_added_and_removed();
    void same_jar_is_added_only_once();
    void tab_visits_the_fields_from_top_to_bottom();
    void navigating_to_a_setting_focuses_its_field_data();
    void navigating_to_a_setting_focuses_its_field();
};

void TestDeploymentSyncPage::choosing_none_hides_the_subversion_fields()
{
    PageFixture fixture;
    QVERIFY(fixture.find<QRadioButton>("svnRadio")->isChecked());
    fixture.click("noSyncRadio");
    QVERIFY(fixture.session.plan().deploymentSync.kind == DeploymentSyncKind::None);
    QVERIFY(!fixture.find<QLineEdit>("svnUrlEdit")->isVisible());
    QVERIFY(!fixture.find<QComboBox>("committerBox")->isVisible());
    QTRY_VERIFY(!fixture.find<QWidget>("testConnection")->isVisible());
    QCOMPARE(fixture.page->status().summary, u"None"_s);
    fixture.session.undoStack().undo();
    QVERIFY(fixture.find<QRadioButton>("svnRadio")->isChecked());
    QVERIFY(fixture.find<QLineEdit>("svnUrlEdit")->isVisible());
}

void TestDeploymentSyncPage::choosing_subversion_focuses_the_url()
{
    const PageFixture fixture;
    fixture.click("noSyncRadio");
    fixture.click("svnRadio");
    QCOMPARE(fixture.page->focusWidget(), fixture.find<QWidget>("svnUrlEdit"));
}

void TestDeploymentSyncPage::first_receiver_node_is_the_default_svn_committer()
{
    ClusterPlan plan = samplePlan(Pattern::FullyDistributed, u"wso2das-3.0.0"_s);
    plan.deploymentSync = {};
    std::swap(plan.nodes[0], plan.nodes[2]);
    const PageFixture fixture(plan);
    fixture.click("svnRadio");
    QCOMPARE(fixture.session.plan().deploymentSync.autoCommitNodeId, u"receiver2"_s);
}

void TestDeploymentSyncPage::typing_changes_the_plan()
{
    const PageFixture fixture;
    fixture.fill("svnUrlEdit", u"https://svn.example.com/x"_s);
    fixture.fill("svnUserEdit", u"me"_s);
    fixture.click("advancedButton");
    QTest::keyClick(fixture.find<QCheckBox>("appendTenantIdCheck"), Qt::Key_Space);
    const DeploymentSyncPlan &syncPlan = fixture.session.plan().deploymentSync;
    QCOMPARE(syncPlan.url, u"https://svn.example.com/x"_s);
    QCOMPARE(syncPlan.user, u"me"_s);
    QVERIFY(!syncPlan.appendTenantId);
}

void TestDeploymentSyncPage::password_is_stored_only_in_the_secrets()
{
    const PageFixture fixture;
    fixture.fill("svnPasswordEdit", u"s3cret-pw"_s);
    QCOMPARE(fixture.session.passwords().all().value(kSvnPasswordName), u"s3cret-pw"_s);
    QVERIFY(!fixture.session.passwords().all().contains(kDatabasePasswordName));
    QVERIFY(!planToJson(fixture.session.plan()).contains("s3cret-pw"));
}

void TestDeploymentSyncPage::svn_committer_list_starts_with_the_receiver_nodes()
{
    ClusterPlan plan = samplePlan(Pattern::FullyDistributed, u"wso2das-3.0.0"_s);
    std::ranges::reverse(plan.nodes);
    const PageFixture fixture(plan);
    const auto *box = fixture.find<QComboBox>("committerBox");
    QCOMPARE(box->count(), 7);
    QCOMPARE(box->itemText(0), u"receiver2"_s);
    QCOMPARE(box->itemText(1), u"receiver1"_s);
    QCOMPARE(box->itemText(2), u"dashboard"_s);
    QCOMPARE(box->currentText(), u"receiver1"_s);
}

void TestDeploymentSyncPage::arrow_keys_choose_the_node_that_commits_to_svn()
{
    const PageFixture fixture;
    QTest::keyClick(fixture.find<QComboBox>("committerBox"), Qt::Key_Down);
    QCOMPARE(fixture.session.plan().deploymentSync.autoCommitNodeId, u"receiver2"_s);
}

void TestDeploymentSyncPage::jars_are_added_and_removed()
{
    PageFixture fixture;
    fixture.click("advancedButton");
    fixture.dialogs.path = u"/srv/svnkit.jar"_s;
    fixture.click("addClientJarButton");
    fixture.dialogs.path = u"/srv/trilead.jar"_s;
    fixture.click("addClientJarButton");
    QCOMPARE(fixture.session.plan().deploymentSync.clientJars,
             QStringList({u"/srv/svnkit.jar"_s, u"/srv/trilead.jar"_s}));
    auto *list = fixture.find<QPlainTextEdit>("clientJarsList");
    QCOMPARE(list->toPlainText(), u"/srv/svnkit.jar\n/srv/trilead.jar"_s);
    list->selectAll();
    QTest::keyClicks(list, u"/my jars/a.jar\r/b.jar\r"_s);
    QCOMPARE(fixture.session.plan().deploymentSync.clientJars,
             QStringList({u"/my jars/a.jar"_s, u"/b.jar"_s}));
}

void TestDeploymentSyncPage::same_jar_is_added_only_once()
{
    PageFixture fixture;
    fixture.click("advancedButton");
    fixture.dialogs.path = u"/srv/svnkit.jar"_s;
    fixture.click("addClientJarButton");
    fixture.click("addClientJarButton");
    QCOMPARE(fixture.session.plan().deploymentSync.clientJars.size(), 1);
}

void TestDeploymentSyncPage::tab_visits_the_fields_from_top_to_bottom()
{
    const PageFixture fixture;
    QStringList names;
    for (const QWidget *tabStop : fixture.page->tabStops())
        if (tabStop->isVisible() && tabStop->isEnabled() && tabStop->focusProxy() == nullptr)
            names.append(tabStop->objectName());
    names.removeAll(QString());
    QCOMPARE(names.join(u' '),
             u"svnRadio noSyncRadio svnUrlEdit "
             "svnUserEdit svnPasswordEdit committerBox advancedButton testConnection"_s);
}

void TestDeploymentSyncPage::navigating_to_a_setting_focuses_its_field_data()
{
    QTest::addColumn<QString>("where");
    QTest::newRow("url") << u"deploymentSync/url"_s;
    QTest::newRow("user") << u"deploymentSync/user"_s;
    QTest::newRow("SVN client libraries") << u"deploymentSync/clientJars"_s;
    QTest::newRow("committing node") << u"deploymentSync/autoCommitNode"_s;
    QTest::newRow("synchronization method") << u"deploymentSync/kind"_s;
}

void TestDeploymentSyncPage::navigating_to_a_setting_focuses_its_field()
{
    QFETCH(const QString, where);
    const PageFixture fixture;
    QVERIFY(fixture.page->focusField(where));
}

const test::Registration<TestDeploymentSyncPage, QApplication> registration;

} // namespace das::tst_deploymentsyncpage

#include "tst_deploymentsyncpage.moc"
