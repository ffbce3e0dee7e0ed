#include "deploymentsync/deploymentsyncpage.h"
#include "plan/planjson.h"
#include "support/pagetest.h"

#include <QCheckBox>
#include <QComboBox>
#include <QListWidget>
#include <QRadioButton>

using namespace das;
using namespace Qt::StringLiterals;

using Screen = test::PageOnScreen<DeploymentSyncPage>;

class TestDeploymentSyncPage : public QObject {
    Q_OBJECT

private slots:
    void chooseNone_HidesWhatSubversionNeeds();
    void chooseSubversion_LetsTheFirstReceiverCommit();
    void typing_ChangesThePlan();
    void password_GoesIntoTheSecretsOnly();
    void committers_ListReceiversFirst();
    void keys_ChooseTheCommitter();
    void jars_AreAddedAndRemoved();
    void jars_AreAddedOnce();
    void tab_VisitsTheFieldsFromTopToBottom();
    void focusWhere_FindsTheField_data();
    void focusWhere_FindsTheField();
};

void TestDeploymentSyncPage::chooseNone_HidesWhatSubversionNeeds()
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

void TestDeploymentSyncPage::chooseSubversion_LetsTheFirstReceiverCommit()
{
    ClusterPlan plan = samplePlan(Pattern::FullyDistributed, u"wso2das-3.0.0"_s);
    plan.deploymentSync = {};
    std::swap(plan.nodes[0], plan.nodes[2]);
    const Screen screen(plan);
    screen.click("svnRadio");
    QCOMPARE(screen.session.plan().deploymentSync.autoCommitNode, u"receiver2"_s);
}

void TestDeploymentSyncPage::typing_ChangesThePlan()
{
    const Screen screen;
    screen.fill("svnUrlEdit", u"https://svn.example.com/x"_s);
    screen.fill("svnUserEdit", u"me"_s);
    QTest::keyClick(screen.find<QCheckBox>("appendTenantIdCheck"), Qt::Key_Space);
    const DeploymentSyncPlan &sync = screen.session.plan().deploymentSync;
    QCOMPARE(sync.url, u"https://svn.example.com/x"_s);
    QCOMPARE(sync.user, u"me"_s);
    QVERIFY(!sync.appendTenantId);
}

void TestDeploymentSyncPage::password_GoesIntoTheSecretsOnly()
{
    const Screen screen;
    screen.fill("svnPasswordEdit", u"s3cret-pw"_s);
    QCOMPARE(screen.session.secrets().value(kSvnPasswordName), u"s3cret-pw"_s);
    QVERIFY(!screen.session.secrets().contains(kDatabasePasswordName));
    QVERIFY(!planToJson(screen.session.plan()).contains("s3cret-pw"));
}

void TestDeploymentSyncPage::committers_ListReceiversFirst()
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

void TestDeploymentSyncPage::keys_ChooseTheCommitter()
{
    const Screen screen;
    QTest::keyClick(screen.find<QComboBox>("committerBox"), Qt::Key_Down);
    QCOMPARE(screen.session.plan().deploymentSync.autoCommitNode, u"receiver2"_s);
}

void TestDeploymentSyncPage::jars_AreAddedAndRemoved()
{
    Screen screen;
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

void TestDeploymentSyncPage::jars_AreAddedOnce()
{
    Screen screen;
    screen.dialogs.path = u"/srv/svnkit.jar"_s;
    screen.click("addClientJarButton");
    screen.click("addClientJarButton");
    QCOMPARE(screen.session.plan().deploymentSync.clientJars.size(), 1);
}

void TestDeploymentSyncPage::tab_VisitsTheFieldsFromTopToBottom()
{
    const Screen screen;
    QStringList names;
    for (const QWidget *stop : screen.page->tabStops())
        if (stop->isVisible() && stop->isEnabled() && stop->focusProxy() == nullptr)
            names.append(stop->objectName());
    names.removeAll(QString());
    QCOMPARE(
        names.join(u' '),
        u"svnRadio noSyncRadio svnUrlEdit appendTenantIdCheck "
        "svnUserEdit svnPasswordEdit clientJarsList addClientJarButton committerBox downloadJarsButton"_s);
}

void TestDeploymentSyncPage::focusWhere_FindsTheField_data()
{
    QTest::addColumn<QString>("where");
    QTest::newRow("url") << u"deploymentSync/url"_s;
    QTest::newRow("user") << u"deploymentSync/user"_s;
    QTest::newRow("jars") << u"deploymentSync/clientJars"_s;
    QTest::newRow("committing node") << u"deploymentSync/autoCommitNode"_s;
    QTest::newRow("kind") << u"deploymentSync/kind"_s;
}

void TestDeploymentSyncPage::focusWhere_FindsTheField()
{
    QFETCH(const QString, where);
    const Screen screen;
    QVERIFY(screen.page->focusField(where));
}

QTEST_MAIN(TestDeploymentSyncPage)

#include "tst_deploymentsyncpage.moc"
