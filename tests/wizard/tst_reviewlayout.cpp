#include "connections/connectiontests.h"
#include "diagram/diagramview.h"
#include "look/desktoplook.h"
#include "page/planpage.h"
#include "support/clirun.h"
#include "support/resultmacros.h"
#include "support/scriptedprobes.h"
#include "support/simulateduser.h"
#include "support/testmain.h"
#include "support/windowtexts.h"
#include "widgets/pagebody.h"

#include <QApplication>
#include <QFontInfo>
#include <QRegularExpression>
#include <QScrollBar>

using namespace Qt::StringLiterals;

namespace das::tst_reviewlayout {

namespace {

QList<ProbeTask> passingConnectionTests(const ProbeInput & /*input*/)
{
    constexpr auto Passed = ProbeStatus::Passed;
    return {
        test::fakeConnectionTest(u"databases"_s, u"192.0.2.53:3306"_s, u"connections/main/host"_s,
                                 {{u"Sign-in"_s, Passed, u"das"_s}, {u"Databases"_s, Passed, {}}}),
        test::fakeConnectionTest(u"zookeeper"_s, u"hbase1.example.com:2181"_s,
                                 u"eventStore/zookeeperQuorum"_s, {{u"Server"_s, Passed, {}}}),
        test::fakeConnectionTest(u"hbase"_s, u"hbase1.example.com:60000"_s,
                                 u"eventStore/hbaseMaster"_s, {{u"Server"_s, Passed, {}}}),
        test::fakeConnectionTest(u"hdfs"_s, u"hbase1.example.com:9000"_s, u"eventStore/hdfs"_s,
                                 {{u"Server"_s, Passed, {}}}),
        test::fakeConnectionTest(u"svn"_s, u"http://svn.example.com/svn"_s, u"deploymentSync/url"_s,
                                 {{u"Sign-in"_s, Passed, {}}})};
}

/// The Review page of the sample plan, on which no connection was tested yet.
struct ReviewOfSample {
    explicit ReviewOfSample(QSize windowSize)
    {
        QCOMPARE(test::runCliCommand({u"sample"_s, u"--out"_s, folder.path()}).exitCode, 0);
        QVERIFY_OK(driver.session().open(folder.filePath(u"sample.dasplan"_s)));
        driver.wizard().resize(windowSize);
        QVERIFY(driver.wizard().goToStep(u"review"_s));
        drawing = driver.find<DiagramView>(u"topologyView"_s);
        QCoreApplication::processEvents();
    }

    void enterPasswordsAndTest()
    {
        driver.session().setSecret(kDatabasePasswordName, u"mysql-pass"_s);
        driver.session().setSecret(kSvnPasswordName, u"svn-pass"_s);
        ConnectionTests::of(driver.session()).setTaskFactory(passingConnectionTests);
        driver.click(u"testAllButton"_s);
        QTRY_VERIFY_WITH_TIMEOUT(driver.isNextEnabled(), test::kBackgroundWorkTimeoutMs);
        QCoreApplication::processEvents();
    }

    /// Returns the places of the parts of the page, in the coordinates of the window.
    QList<QRect> places()
    {
        // Each pass updates one level of nested layouts.
        for (int pass = 0; pass < 8; ++pass)
            QCoreApplication::sendPostedEvents(nullptr, QEvent::LayoutRequest);
        QList<QRect> rects;
        for (const QString &name : {u"topologyView"_s, u"rolloutTargetRadio"_s,
                                    u"homesTargetRadio"_s, u"bundlesTargetRadio"_s}) {
            const QWidget *widget = driver.find(name);
            rects.append({widget->mapTo(&driver.wizard(), QPoint()), widget->size()});
        }
        return rects;
    }

    QTemporaryDir folder;
    test::WizardDriver driver;
    DiagramView *drawing = nullptr;
};

} // namespace

/// Tests the layout and the wording of the Review page, with the application's style.
class TestReviewLayout : public QObject {
    Q_OBJECT

private slots:
    void initTestCase() { applyStyleAndPalette(); }

    void drawing_has_the_normal_text_size_on_a_laptop()
    {
        ReviewOfSample review({1366, 768});
        review.places();
        const QString id = u"node:receiver1"_s;
        const qreal zoom =
            review.drawing->cardRect(id).width() / review.drawing->card(id).rect.width();
        constexpr qreal kSizeOfNamesInDrawing = 13;
        QCOMPARE_GE(qRound(zoom * kSizeOfNamesInDrawing),
                    QFontInfo(QApplication::font()).pixelSize());
    }

    void only_the_drawing_scrolls_in_the_smallest_window_and_nothing_moves()
    {
        ReviewOfSample review({1024, 700});
        const QList<QRect> firstPlaces = review.places();
        review.enterPasswordsAndTest();
        QCOMPARE(review.places(), firstPlaces);
        for (const QString &way : {u"homes"_s, u"bundles"_s}) {
            review.driver.click(way + u"TargetRadio"_s);
            QCOMPARE(review.places(), firstPlaces);
        }
        const auto *body = review.driver.wizard().currentPage()->findChild<PageBody *>(
            {}, Qt::FindDirectChildrenOnly);
        QCOMPARE(body->verticalScrollBar()->maximum(), 0);
    }

    void page_has_few_words_and_none_of_the_command_line()
    {
        ReviewOfSample review({1200, 780});
        review.enterPasswordsAndTest();
        QVERIFY(review.driver.wizard().goToStep(u"security"_s)); // This hides the password fields.
        QVERIFY(review.driver.wizard().goToStep(u"review"_s));
        QTRY_VERIFY_WITH_TIMEOUT(review.driver.isNextEnabled(), test::kBackgroundWorkTimeoutMs);
        review.driver.saveScreenshot(u"review-tested"_s);
        static const QRegularExpression commandLine(uR"(das-setup [a-z]|--[a-z]|plan key)"_s);
        for (const test::WindowText &text : test::visibleTextsInWindow(review.driver.wizard()))
            QVERIFY2(!text.text.contains(commandLine), qPrintable(text.text));
        QCOMPARE_LE(review.driver.detail().simplified().count(u' '), 80);
    }
};

const test::Registration<TestReviewLayout, QApplication> registration;

} // namespace das::tst_reviewlayout

#include "tst_reviewlayout.moc"
