#include "deploymentsync/deploymentsyncpage.h"
#include "plan/planjson.h"
#include "support/pagetest.h"

#include <QCheckBox>
#include <QComboBox>
#include <QListWidget>
#include <QRadioButton>

using namespace das;
using namespace Qt::StringLiterals;

using Screen = test::ShownPageFixture<DeploymentSyncPage>;

class TestDeploymentSyncPage : public QObject {
    Q_OBJECT

private slots:
    void choosing_none_hides_the_subversion_fields();
    void choosing_subversion_makes_the_first_receiver_commit();
    void typing_changes_the_plan();
    void password_is_stored_only_in_the_secrets();
    void committer_list_has_receivers_first();
    void arrow_keys_choose_the_committer();
    void jars_are_added_and_removed();
    void same_jar_is_added_only_once();
    void tab_visits_the_fields_from_top_to_bottom();
    void focus_field_finds_each_field_data();
    void focus_field_finds_each_field();
};

void TestDeploymentSyncPage::choosing_none_hides_the_subversion_fields()
{
    Screen screen;
    QVERIFY(screen.find<QRadioButton>("svnRadio")->isChecked());
    screen.click("noSyncRadio");
    QVERIFY(screen.session.plan().deploymentSync.kind == SyncKind::None);
    QVERIFY(!screen.find<QLineEdit>("svnUrlEdit")->isVisible());
    QVERIFY(!screen.find<QComboBox>("committerBox")->isVisible());
    QCOMPARE(screen.page->status().summary, u"None"_s);
    screen.session.undoStack().undo();
    QVERIFY(screen.find<QRadioButton>("svnRadio")->isChecked());
    QVERIFY(screen.find<QLineEdit>("svnUrlEdit")->isVisible());
}

void TestDeploymentSyncPage::choosing_subversion_makes_the_first_receiver_commit()
{
    ClusterPlan plan = samplePlan(Pattern::FullyDistributed, u"wso2das-3.0.0"_s);
    plan.deploymentSync = {};
    std::swap(plan.nodes[0], plan.nodes[2]);
    const Screen screen(plan);
    screen.click("svnRadio");
    QCOMPARE(screen.session.plan().deploymentSync.autoCommitNode, u"receiver2"_s);
}

void TestDeploymentSyncPage::typing_changes_the_plan()
{
    const Screen screen;
    screen.fill("svnUrlEdit", u"https://svn.example.com/x"_s);
    screen.fill("svnUserEdit", u"me"_s);
    screen.click("advancedButton");
    QTest::keyClick(screen.find<QCheckBox>("appendTenantIdCheck"), Qt::Key_Space);
    const DeploymentSyncPlan &sync = screen.session.plan().deploymentSync;
    QCOMPARE(sync.url, u"https://svn.example.com/x"_s);
    QCOMPARE(sync.user, u"me"_s);
    QVERIFY(!sync.appendTenantId);
}

void TestDeploymentSyncPage::password_is_stored_only_in_the_secrets()
{
    const Screen screen;
    screen.fill("svnPasswordEdit", u"s3cret-pw"_s);
    QCOMPARE(screen.session.secrets().value(kSvnPasswordName), u"s3cret-pw"_s);
    QVERIFY(!screen.session.secrets().contains(kDatabasePasswordName));
    QVERIFY(!planToJson(screen.session.plan()).contains("s3cret-pw"));
}

void TestDeploymentSyncPage::committer_list_has_receivers_first()
{
    ClusterPlan plan = samplePlan(Pattern::FullyDistributed, u"wso2das-3.0.0"_s);
    std::ranges::reverse(plan.nodes);
    const Screen screen(plan);
    const auto *box = screen.find<QComboBox>("committerBox");
    QCOMPARE(box->count(), 7);
    QCOMPARE(box->itemText(0), u"receiver2"_s);
    QCOMPARE(box->itemText(1), u"receiver1"_s);
    QCOMPARE(box->itemText(2), u"dashboard"_s);
    QCOMPARE(box->currentText(), u"receiver1"_s);
}

void TestDeploymentSyncPage::arrow_keys_choose_the_committer()
{
    const Screen screen;
    QTest::keyClick(screen.find<QComboBox>("committerBox"), Qt::Key_Down);
    QCOMPARE(screen.session.plan().deploymentSync.autoCommitNode, u"receiver2"_s);
}

void TestDeploymentSyncPage::jars_are_added_and_removed()
{
    Screen screen;
    screen.click("advancedButton");
    screen.dialogs.path = u"/srv/svnkit.jar"_s;
    screen.click("addClientJarButton");
    screen.dialogs.path = u"/srv/trilead.jar"_s;
    screen.click("addClientJarButton");
    QCOMPARE(screen.session.plan().deploymentSync.clientJars,
             QStringList({u"/srv/svnkit.jar"_s, u"/srv/trilead.jar"_s}));
    auto *list = screen.find<QListWidget>("clientJarsList");
    QCOMPARE(list->count(), 2);
    QVERIFY(!screen.find<QAbstractButton>("removeClientJarButton")->isEnabled());
    list->setCurrentRow(0);
    screen.click("removeClientJarButton");
    QCOMPARE(screen.session.plan().deploymentSync.clientJars, QStringList{u"/srv/trilead.jar"_s});
    QCOMPARE(list->count(), 1);
}

void TestDeploymentSyncPage::same_jar_is_added_only_once()
{
    Screen screen;
    screen.click("advancedButton");
    screen.dialogs.path = u"/srv/svnkit.jar"_s;
    screen.click("addClientJarButton");
    screen.click("addClientJarButton");
    QCOMPARE(screen.session.plan().deploymentSync.clientJars.size(), 1);
}

void TestDeploymentSyncPage::tab_visits_the_fields_from_top_to_bottom()
{
    const Screen screen;
    QStringList names;
    for (const QWidget *stop : screen.page->tabStops())
        if (stop->isVisible() && stop->isEnabled() && stop->focusProxy() == nullptr)
            names.append(stop->objectName());
    names.removeAll(QString());
    QCOMPARE(names.join(u' '), u"svnRadio noSyncRadio svnUrlEdit "
                               "svnUserEdit svnPasswordEdit committerBox advancedButton"_s);
}

void TestDeploymentSyncPage::focus_field_finds_each_field_data()
{
    QTest::addColumn<QString>("where");
    QTest::newRow("url") << u"deploymentSync/url"_s;
    QTest::newRow("user") << u"deploymentSync/user"_s;
    QTest::newRow("jars") << u"deploymentSync/clientJars"_s;
    QTest::newRow("committing node") << u"deploymentSync/autoCommitNode"_s;
    QTest::newRow("kind") << u"deploymentSync/kind"_s;
}

void TestDeploymentSyncPage::focus_field_finds_each_field()
{
    QFETCH(const QString, where);
    const Screen screen;
    QVERIFY(screen.page->focusField(where));
}

QTEST_MAIN(TestDeploymentSyncPage)

#include "tst_deploymentsyncpage.moc"
