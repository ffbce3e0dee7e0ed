#include "export/samplepackzip.h"
#include "plan/planjson.h"
#include "plan/sampleplan.h"
#include "steps/stepstatus.h"
#include "support/fileio.h"
#include "support/keyboarduser.h"
#include "support/resultmacros.h"

#include <QDir>
#include <QLabel>
#include <QLineEdit>
#include <QTest>

using namespace Qt::StringLiterals;

namespace das {

namespace {

/// The number of values that a user types for seven nodes, including the name of the cluster.
constexpr int kMaxTyped = 10;

} // namespace

/// Counts the values that a new user types, using only the keyboard.
class TestTypedValues : public QObject {
    Q_OBJECT

private slots:
    void pair_needs_five_typed_values_and_saves_itself()
    {
        test::KeyboardUser typist;
        test::SimulatedUser &user = typist.simulatedUser();
        const QString otherCluster = QDir::homePath() + u"/das-setup/Web shop"_s;
        QVERIFY(QDir().mkpath(otherCluster));
        QCOMPARE(user.driver().reason(), u"Enter a name for the cluster"_s);
        typist.replaceFocusedText(u"Web shop"_s);
        typist.tabTo(u"sourceEdit"_s);
        typist.replaceFocusedText(writeSamplePack(user.path(u"packs"_s)).value());
        user.click(u"minimum-haRadio"_s);
        typist.advanceToPage(u"nodes"_s);
        typist.replaceFocusedText(u"192.0.2.[21-22]"_s);
        user.press(Qt::Key_Return);
        user.advanceToPage(u"databases"_s);
        typist.replaceFocusedText(u"db.example.com"_s);
        typist.tabTo(u"mysqlPasswordEdit"_s);
        typist.replaceFocusedText(u"secret"_s);
        user.advanceToPage(u"review"_s); // The event store and the synchronizer are skipped.
        user.advanceToPage(u"write"_s);
        QTRY_VERIFY2_WITH_TIMEOUT(user.driver().isNextEnabled(), qPrintable(user.driver().reason()),
                                  test::kBackgroundWorkTimeoutMs);
        QCOMPARE(typist.enteredValueCount(), 5);
        QCOMPARE(user.plan().nodes.last().ip, u"192.0.2.22"_s);
        QCOMPARE(user.plan().cluster.domain, u"web-shop.das.domain"_s);

        const QString folder = otherCluster + u" 2"_s;
        ClusterPlan saved = user.plan();
        QCOMPARE(saved.security.keystore, folder + u"/Web shop 2.jks"_s);
        saved.security.keystore = u"Web shop 2.jks"_s;
        QCOMPARE(readFile(folder + u"/Web shop 2.dasplan"_s).value_or(""), planToJson(saved));
        QCOMPARE(user.driver().find<QLineEdit>(u"writeFolderEdit"_s)->text(),
                 folder + u"/bundles"_s);
        QVERIFY(QDir(otherCluster).isEmpty());
    }

    void seven_nodes_reach_their_bundles_with_ten_typed_values()
    {
        test::KeyboardUser typist;
        const Result<QString> pack = writeSamplePack(typist.simulatedUser().path(u"packs"_s));
        QVERIFY_OK(pack);
        const ClusterPlan guide = samplePlan(Pattern::FullyDistributed, kSamplePackProductId);
        test::WizardInputValues notes{.pack = *pack};
        for (const NodePlan &node : guide.nodes)
            notes.addresses.append(node.ip);
        typist.planCluster(notes);
        if (QTest::currentTestFailed())
            return;
        test::WizardDriver &driver = typist.simulatedUser().driver();
        QTRY_VERIFY2_WITH_TIMEOUT(driver.isNextEnabled(), qPrintable(driver.reason()),
                                  test::kBackgroundWorkTimeoutMs);
        driver.next();
        const QString bundles = driver.find<QLineEdit>(u"writeFolderEdit"_s)->text();
        QTRY_COMPARE_WITH_TIMEOUT(driver.find<QLabel>(u"writeHeadline"_s)->text(),
                                  u"7 bundles created"_s, test::kBackgroundWorkTimeoutMs);
        QCOMPARE(QDir(bundles).entryList({u"*.zip"_s}).size(), 7);
        QVERIFY2(typist.enteredValueCount() <= kMaxTyped,
                 qPrintable(QString::number(typist.enteredValueCount())));

        const ClusterPlan &plan = typist.simulatedUser().plan();
        QCOMPARE(plan.product, kSamplePackProductId);
        QCOMPARE(plan.nodes.size(), guide.nodes.size());
        for (qsizetype i = 0; i < plan.nodes.size(); ++i) {
            const NodePlan &node = plan.nodes[i];
            QCOMPARE(node.id, guide.nodes[i].id);
            QCOMPARE(node.roles, guide.nodes[i].roles);
            QCOMPARE(node.ip, guide.nodes[i].ip);
            QCOMPARE(node.port, guide.nodes[i].port);
            QCOMPARE(node.hostName, node.id);
            QCOMPARE(node.home, u"/opt/wso2das-3.0.0"_s);
        }
        QCOMPARE(plan.eventStore.hbaseMaster, guide.eventStore.hbaseMaster);
        QCOMPARE(plan.eventStore.hdfs, guide.eventStore.hdfs);
        QCOMPARE(plan.eventStore.zookeeperQuorum.size(), 3);
        QCOMPARE(plan.deploymentSync.autoCommitNode, u"receiver1"_s);
        QCOMPARE(plan.spark.masterCount, guide.spark.masterCount);
        const QList<Issue> issues = driver.session().issues();
        QVERIFY2(countIssues(issues).errors == 0, qPrintable(issues.value(0).message));
    }
};

} // namespace das

QTEST_MAIN(das::TestTypedValues)
#include "tst_typedvalues.moc"
