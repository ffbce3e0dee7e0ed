#include "base/support/fileio.h"
#include "frame/session/connectiontests.h"
#include "setup/diagram/diagramview.h"
#include "support/samplereview.h"
#include "support/scriptedprobes.h"
#include "support/testmain.h"

#include <QApplication>
#include <QDir>
#include <QLabel>
#include <QLineEdit>

namespace das::tst_reviewedchange {

using test::kBackgroundWorkTimeoutMs;
using test::SampleReview;

/// Tests what the Review page shows for a cluster that already has a set of zips.
class TestReviewedChange : public QObject {
    Q_OBJECT

private slots:
    void change_is_drawn_with_its_cost_and_takes_a_reason()
    {
        SampleReview review;
        test::WizardDriver &driver = review.driver;
        driver.usePackThatNeedsNoJars();
        review.openWithPasswords();
        QVERIFY(!driver.find(u"changeCosts"_s)->isVisible());
        review.createBundles();
        review.session.update({}, [](ClusterPlan &plan) {
            plan.connection().host = u"192.0.2.54"_s;
            plan.cluster.failoverSeconds = 30;
            plan.nodes[3].heapSize = u"3g"_s;
            NodePlan &indexer = plan.nodes[5];
            indexer.id = indexer.database = u"indexer3"_s;
            indexer.ip = u"192.0.2.27"_s;
            indexer.hostName.replace(u'2', u'3');
            indexer.managementHostName.replace(u'2', u'3');
            indexer.home.replace("indexer2"_L1, "indexer3"_L1);
        });
        QTRY_VERIFY_WITH_TIMEOUT(driver.find(u"changeCosts"_s)
                                     ->accessibleDescription()
                                     .contains(u"Data must be copied"_s),
                                 kBackgroundWorkTimeoutMs);
        review.waitUntilReady();
        QVERIFY(driver.find(u"changeCosts"_s)
                    ->accessibleDescription()
                    .contains(u"whole cluster pauses"_s));
        const auto *view = driver.find<DiagramView>(u"topologyView"_s);
        QCOMPARE(view->card(u"node:indexer3"_s).label, u"indexer3, New"_s);
        QCOMPARE(view->card(u"removed:indexer2"_s).label, u"indexer2, Removed"_s);
        QCOMPARE(view->card(u"node:analyzer1"_s).label, u"analyzer1"_s);
        QVERIFY(view->card(u"node:analyzer2"_s)
                    .details.contains(u"Heap size (analyzer2): not set → 3g"_s));
        QVERIFY(view->card(kDatabaseCardId)
                    .details.contains(u"Database host: 192.0.2.53 → 192.0.2.54"_s));
        QVERIFY(view->diagram().description.contains(
            u"Whole cluster: Failover time in seconds: 20 → 30"_s));
        const QString losses = driver.find<QLabel>(u"lossText"_s)->text();
        QCOMPARE(losses.count(u" replaces "_s), 1);
        QVERIFY2(losses.contains(u"192.0.2.54:3306 replaces 192.0.2.53:3306"_s),
                 qPrintable(losses));
        driver.fill(u"reasonEdit"_s, u"CHG-1042"_s);
        driver.saveScreenshot(u"review-change"_s);
        review.createBundles();
        QVERIFY(readFile(review.path(u"out/cluster/runbook.html"_s))
                    .value()
                    .contains("Reason: CHG-1042"));
        review.session.update({}, [](ClusterPlan &plan) { plan.nodes.last().heapSize = u"3g"_s; });
        QTRY_VERIFY_WITH_TIMEOUT(driver.find(u"changeCosts"_s)
                                     ->accessibleDescription()
                                     .contains(u"Restart: dashboard"_s),
                                 kBackgroundWorkTimeoutMs);
        QCOMPARE(driver.find<QLineEdit>(u"reasonEdit"_s)->text(), QString());
        driver.wizard().resize(1024, 700);
        driver.saveScreenshot(u"review-small-change"_s);
    }

    void colleague_is_asked_for_a_zip_of_the_last_set()
    {
        SampleReview review;
        test::WizardDriver &driver = review.driver;
        driver.usePackThatNeedsNoJars();
        review.openWithPasswords();
        review.createBundles();
        QVERIFY_OK(review.session.save(review.session.filePath()));
        QVERIFY(QDir().rename(review.path(u"out"_s), review.path(u"sent"_s)));
        QVERIFY_OK(review.session.open(review.session.filePath()));
        review.session.update(
            {}, [](ClusterPlan &plan) { plan.cluster.timeZone = u"Europe/Berlin"_s; });
        review.openWithPasswords();
        driver.waitForDetail(u"Find out what changes"_s);
        QVERIFY2(review.tabs().startsWith(u"[Change], Missing: 1"_s), qPrintable(review.tabs()));
        driver.dialogs().path = review.session.resolvePath(review.session.plan().source);
        driver.click(u"choosePreviousZipButton"_s);
        driver.saveScreenshot(u"review-last-set"_s);
        driver.dialogs().path = review.path(u"sent/indexer1.zip"_s);
        driver.click(u"choosePreviousZipButton"_s);
        driver.waitForDetail(u"Time zone: UTC → Europe/Berlin"_s);
        QCOMPARE(driver.headline(), u"Create 7 bundles with 1 change for sample?"_s);
    }

    void review_has_the_steps_of_the_result()
    {
        SampleReview review;
        test::WizardDriver &driver = review.driver;
        driver.usePackThatNeedsNoJars();
        review.openWithPasswords();
        review.createBundles();
        const auto stepsIn = [&driver](const QString &list) {
            QStringList lines;
            for (const CheckRow &row : driver.find<CheckList>(list)->rows())
                lines.append(row.title + u": "_s + row.detail);
            return lines;
        };
        const auto verifySteps = [&](const QString &text) {
            QTRY_VERIFY_WITH_TIMEOUT(stepsIn(u"plannedSteps"_s).join(u' ').contains(text),
                                     kBackgroundWorkTimeoutMs);
            review.waitUntilReady();
            const QStringList planned = stepsIn(u"plannedSteps"_s);
            QCOMPARE(planned.filter(u"Stop all nodes"_s).size(), 1);
            driver.saveScreenshot(u"review-steps"_s);
            review.createBundles();
            QCOMPARE(stepsIn(u"resultSteps"_s), planned);
        };
        review.session.update({}, [](ClusterPlan &plan) {
            plan.nodes.removeIf([](const NodePlan &node) { return node.id == "indexer2"_L1; });
        });
        verifySteps(u"Stops the server for good"_s);

        review.session.connectionTests().setTaskFactory([](const ProbeInput &) {
            return QList{test::fakeConnectionTest(
                ServiceId::Databases, u"192.0.2.53:3306"_s, {},
                {{},
                 {.id = CheckId::SignIn, .status = State::Error, .summary = u"Access denied"_s}})};
        });
        review.session.update({},
                              [](ClusterPlan &plan) { plan.databases.users.name = u"other"_s; });
        review.session.passwords().set(kDatabasePasswordName, u"next"_s);
        review.session.connectionTests().start(ServiceId::Databases);
        driver.waitForDetail(u"does not take the new password yet"_s);
        QCOMPARE(review.problemLines().filter(u"Access denied"_s), QStringList());
        verifySteps(u"user the new password"_s);
    }
};

const test::Registration<TestReviewedChange, QApplication> registration;

} // namespace das::tst_reviewedchange

#include "tst_reviewedchange.moc"
