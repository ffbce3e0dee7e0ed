#include "base/plan/planjson.h"
#include "base/plan/sampleplan.h"
#include "base/support/fileio.h"
#include "frame/steps/stepstatus.h"
#include "setup/output/samplepackzip.h"
#include "support/keyboarduser.h"
#include "support/resultmacros.h"
#include "support/testmain.h"

#include <QApplication>
#include <QDir>
#include <QLabel>
#include <QLineEdit>
#include <QTest>

using namespace Qt::StringLiterals;

namespace das::tst_typedvalues {

namespace {

/// The maximum number of values that a user should have to type to set up a cluster of seven nodes,
/// including the name of the cluster.
constexpr int kMaxValuesUserMustType = 10;

} // namespace

/// Verifies that a first-time user can set up a cluster with the keyboard alone, and has to type
/// only a few values.
class TestTypedValues : public QObject {
    Q_OBJECT

private slots:
    void two_node_cluster_needs_five_typed_values_and_is_saved_automatically()
    {
        test::KeyboardUser keyboardUser;
        test::SimulatedUser &user = keyboardUser.simulatedUser();
        const QString existingClusterFolder = QDir::homePath() + u"/das-setup/Web shop"_s;
        QVERIFY(QDir().mkpath(existingClusterFolder));
        QCOMPARE(user.driver().reason(), u"Enter a name for the cluster"_s);
        keyboardUser.replaceFocusedText(u"Web shop"_s);
        keyboardUser.tabTo(u"sourceEdit"_s);
        keyboardUser.replaceFocusedText(writeSamplePack(user.path(u"packs"_s)).value());
        user.click(u"minimum-haRadio"_s);
        keyboardUser.advanceToPage(u"nodes"_s);
        keyboardUser.replaceFocusedText(u"192.0.2.[21-22]"_s);
        user.press(Qt::Key_Return);
        user.advanceToPage(u"databases"_s);
        keyboardUser.replaceFocusedText(u"db.example.com"_s);
        keyboardUser.tabTo(u"mysqlPasswordEdit"_s);
        keyboardUser.replaceFocusedText(u"secret"_s);
        // The wizard skips the page for the event store.
        user.advanceToPage(u"deployment-synchronizer"_s);
        user.advanceToPage(u"security"_s);
        user.advanceToPage(u"review"_s);
        QTRY_VERIFY2_WITH_TIMEOUT(user.driver().isNextEnabled(), qPrintable(user.driver().reason()),
                                  test::kBackgroundWorkTimeoutMs);
        QCOMPARE(keyboardUser.enteredValueCount(), 5);
        QCOMPARE(user.plan().nodes.last().ip, u"192.0.2.22"_s);
        QCOMPARE(user.plan().cluster.domain, u"web-shop.das.domain"_s);

        const QString folder = existingClusterFolder + u" 2"_s;
        ClusterPlan savedPlan = user.plan();
        QCOMPARE(savedPlan.security.keystore, folder + u"/Web shop 2.jks"_s);
        savedPlan.security.keystore = u"Web shop 2.jks"_s;
        savedPlan.security.adminPasswordExists = savedPlan.security.clusterPasswordExists = true;
        QCOMPARE(readFile(folder + u"/Web shop 2.dasplan"_s).value_or(""), planToJson(savedPlan));
        QCOMPARE(user.driver().find<QLineEdit>(u"writeFolderEdit"_s)->text(),
                 folder + u"/bundles"_s);
        QVERIFY(QDir(existingClusterFolder).isEmpty());
    }

    void creating_bundles_for_seven_nodes_needs_ten_typed_values()
    {
        test::KeyboardUser keyboardUser;
        const Result<QString> pack = writeSamplePack(keyboardUser.simulatedUser().path(u"packs"_s));
        QVERIFY_OK(pack);
        const ClusterPlan referencePlan =
            samplePlan(Pattern::FullyDistributed, kSamplePackProductId);
        test::WizardInputValues inputValues{.pack = *pack};
        for (const NodePlan &node : referencePlan.nodes)
            inputValues.addresses.append(node.ip);
        keyboardUser.planCluster(inputValues);
        if (QTest::currentTestFailed())
            return;
        test::WizardDriver &driver = keyboardUser.simulatedUser().driver();
        QTRY_VERIFY2_WITH_TIMEOUT(driver.isNextEnabled(), qPrintable(driver.reason()),
                                  test::kBackgroundWorkTimeoutMs);
        driver.next();
        const QString bundlesFolder = driver.find<QLineEdit>(u"writeFolderEdit"_s)->text();
        // The error is the driver, which nobody has downloaded.
        QTRY_COMPARE_WITH_TIMEOUT(driver.headline(),
                                  u"The files were written, but 1 error remains"_s,
                                  test::kBackgroundWorkTimeoutMs);
        QCOMPARE(QDir(bundlesFolder).entryList({u"*.zip"_s}).size(), 7);
        QVERIFY2(keyboardUser.enteredValueCount() <= kMaxValuesUserMustType,
                 qPrintable(QString::number(keyboardUser.enteredValueCount())));

        const ClusterPlan &plan = keyboardUser.simulatedUser().plan();
        QCOMPARE(plan.product, kSamplePackProductId);
        QCOMPARE(plan.nodes.size(), referencePlan.nodes.size());
        for (qsizetype i = 0; i < plan.nodes.size(); ++i) {
            const NodePlan &node = plan.nodes[i];
            QCOMPARE(node.id, referencePlan.nodes[i].id);
            QCOMPARE(node.roles, referencePlan.nodes[i].roles);
            QCOMPARE(node.ip, referencePlan.nodes[i].ip);
            QCOMPARE(node.port, referencePlan.nodes[i].port);
            QCOMPARE(node.hostName, node.id);
            QCOMPARE(node.home, u"/opt/wso2das-3.0.0"_s);
        }
        QCOMPARE(plan.eventStore.hbaseMaster, QString());
        QCOMPARE(plan.eventStore.hdfs, referencePlan.eventStore.hdfs);
        QCOMPARE(plan.eventStore.zookeeperQuorum.size(), 3);
        QCOMPARE(plan.deploymentSync.autoCommitNodeId, u"receiver1"_s);
        QCOMPARE(plan.spark.masterCount, referencePlan.spark.masterCount);
        const QList<Issue> issues = driver.session().issues().ofRules();
        QVERIFY2(countIssues(issues).errors == 0, qPrintable(issues.value(0).message));
        driver.wizard().showStartPage();
        QVERIFY(
            driver.find(u"recentPlanButton"_s)->accessibleDescription().contains("Bundles, "_L1));
    }
};

const test::Registration<TestTypedValues, QApplication> registration;

} // namespace das::tst_typedvalues

#include "tst_typedvalues.moc"
