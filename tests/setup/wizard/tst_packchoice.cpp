#include "base/pack/jardownloads.h"
#include "base/pack/packsource.h"
#include "base/plan/sampleplan.h"
#include "base/profile/profilecatalog.h"
#include "base/support/fileio.h"
#include "frame/page/planpage.h"
#include "frame/session/background.h"
#include "frame/session/startplan.h"
#include "frame/widgets/checklist.h"
#include "setup/output/samplepackzip.h"
#include "setup/product/packinspection.h"
#include "support/resultmacros.h"
#include "support/testmain.h"
#include "support/wizarddriver.h"

#include <QApplication>
#include <QDir>
#include <QDropEvent>
#include <QFile>
#include <QLabel>
#include <QLineEdit>
#include <QMimeData>
#include <QPushButton>
#include <QTemporaryDir>
#include <QTest>
#include <QThreadPool>

using namespace Qt::StringLiterals;

namespace das::tst_packchoice {

namespace {

ClusterPlan planForProduct(const QString &product, const QString &source = {})
{
    ClusterPlan plan = samplePlan(Pattern::FullyDistributed, product);
    plan.source = source;
    return plan;
}

/// Creates a minimal product pack whose only file, version.txt, contains `versionLine`. Returns its
/// folder.
QString createMinimalPack(const test::TemporarySettings &files, const QString &versionLine)
{
    const QString folder = files.path(u"pack"_s);
    QDir().mkpath(folder + u"/bin"_s);
    const auto written =
        writeFile(folder + u"/bin/version.txt"_s, versionLine.toUtf8(), kPublicFileMode);
    return written ? folder : QString();
}

/// Unpacks the sample pack, adds `extraFiles`, and returns the folder. Returns an empty string on
/// failure.
QString unpackSamplePack(const test::TemporarySettings &files, const QStringList &extraFiles)
{
    const QString folder = files.path(u"sample"_s);
    const std::unique_ptr<PackSource> pack = samplePack();
    for (const QString &path : samplePackFiles()) {
        QDir().mkpath(folder + u'/' + path.section(u'/', 0, -2));
        if (!writeFile(folder + u'/' + path, (*pack->read(path))->bytes, kPublicFileMode))
            return {};
    }
    for (const QString &path : extraFiles) {
        QDir().mkpath(folder + u'/' + path.section(u'/', 0, -2));
        if (!writeFile(folder + u'/' + path, "x", kPublicFileMode))
            return {};
    }
    return folder;
}

/// Returns the line below the path of the pack, such as the detected product, if it is visible.
QString packStatus(test::WizardDriver &driver)
{
    const auto *label = driver.find<QLabel>(u"packStatus"_s);
    return label->isVisible() ? label->text() : QString();
}

/// Returns the title or the detail of each visible issue of the pack.
QStringList packIssueTexts(test::WizardDriver &driver, QString CheckRow::*text)
{
    const auto *list = driver.find<CheckList>(u"packIssues"_s);
    QStringList texts;
    for (const CheckRow &row : list->rows())
        texts.append(row.*text);
    return list->isVisible() ? texts : QStringList();
}

} // namespace

class TestPackChoice : public QObject {
    Q_OBJECT

private slots:
    void choosing_a_pack_sets_source_and_product_in_one_step();
    void typing_a_path_is_one_undo_step();
    void product_zip_can_be_chosen_by_drag_and_drop();
    void plan_file_is_not_taken_as_a_pack();
    void unusable_product_pack_disables_the_next_button_data();
    void unusable_product_pack_disables_the_next_button();
    void pack_without_a_version_asks_for_the_version();
    void missing_pack_is_a_warning();
    void window_can_close_while_a_pack_is_inspected();
    void mismatching_product_pack_offers_to_change_the_version_in_the_plan();
    void traces_of_an_earlier_server_run_are_reported_data();
    void traces_of_an_earlier_server_run_are_reported();
    void jars_that_the_deployment_downloads_are_no_issue();
    void local_installation_folders_are_checked();
    void missing_folders_are_compared_through_links();
    void only_the_last_chosen_product_pack_is_used();
};

void TestPackChoice::choosing_a_pack_sets_source_and_product_in_one_step()
{
    test::WizardDriver driver(planForProduct(u"wso2das-3.1.0"_s));
    const ClusterPlan planBefore = driver.session().plan();
    const Result<QString> zip = writeSamplePack(driver.files().path(u"packs"_s));
    QVERIFY_OK(zip);
    driver.dialogs().path = *zip;
    driver.click(u"chooseZipButton"_s);
    QCOMPARE(driver.wizard().currentPage()->status().state, State::Running);
    QTRY_COMPARE(driver.wizard().currentPage()->status().state, State::Passed);
    QCOMPARE(driver.session().plan().source, *zip);
    QCOMPARE(driver.session().plan().product, kSamplePackProductId);
    QTRY_COMPARE(packStatus(driver), u"WSO2 Data Analytics Server 3.0.0"_s);
    QCOMPARE(driver.session().undoStack().count(), 1);
    driver.session().undoStack().undo();
    QCOMPARE(driver.session().plan(), planBefore);
}

void TestPackChoice::typing_a_path_is_one_undo_step()
{
    test::WizardDriver driver(planForProduct(u"wso2das-3.1.0"_s));
    const QString folder = unpackSamplePack(driver.files(), {});
    driver.fill(u"sourceEdit"_s, folder);
    QTRY_COMPARE(driver.session().plan().product, kSamplePackProductId);
    QCOMPARE(driver.session().plan().source, folder);
    QCOMPARE(driver.session().undoStack().count(), 1);
}

void TestPackChoice::product_zip_can_be_chosen_by_drag_and_drop()
{
    test::WizardDriver driver(planForProduct(u"wso2das-3.1.0"_s));
    const Result<QString> zip = writeSamplePack(driver.files().path(u"packs"_s));
    QVERIFY_OK(zip);
    QMimeData mimeData;
    mimeData.setUrls({QUrl::fromLocalFile(*zip)});
    QDragEnterEvent dragEnterEvent(QPoint(5, 5), Qt::CopyAction, &mimeData, Qt::LeftButton,
                                   Qt::NoModifier);
    QApplication::sendEvent(driver.wizard().page(u"product"_s), &dragEnterEvent);
    QVERIFY(dragEnterEvent.isAccepted());
    QDropEvent dropEvent(QPointF(5, 5), Qt::CopyAction, &mimeData, Qt::LeftButton, Qt::NoModifier);
    QApplication::sendEvent(driver.wizard().page(u"product"_s), &dropEvent);
    QVERIFY(dropEvent.isAccepted());
    QTRY_COMPARE(driver.session().plan().product, kSamplePackProductId);
    QCOMPARE(driver.session().plan().source, *zip);
}

void TestPackChoice::plan_file_is_not_taken_as_a_pack()
{
    test::WizardDriver driver(planForProduct(u"wso2das-3.1.0"_s));
    QMimeData mimeData;
    mimeData.setUrls({QUrl::fromLocalFile(u"/somewhere/orders.dasplan"_s)});
    QDragEnterEvent dragEnterEvent(QPoint(5, 5), Qt::CopyAction, &mimeData, Qt::LeftButton,
                                   Qt::NoModifier);
    QApplication::sendEvent(driver.wizard().page(u"product"_s), &dragEnterEvent);
    QVERIFY(driver.session().plan().source.isEmpty());
    QVERIFY(driver.find<QLineEdit>(u"sourceEdit"_s)->text().isEmpty());
}

void TestPackChoice::unusable_product_pack_disables_the_next_button_data()
{
    QTest::addColumn<QString>("versionLine"); // If empty, the test uses an invalid zip.
    QTest::addColumn<QString>("title");
    QTest::addColumn<QString>("detail");
    QTest::newRow("Enterprise Integrator based on Stream Processor")
        << u"WSO2 Enterprise Integrator v6.4.0"_s
        << u"WSO2 Enterprise Integrator v6.4.0 is not supported"_s << u"Stream Processor"_s;
    QTest::newRow("unsupported product")
        << u"WSO2 API Manager v2.1.0"_s << u"WSO2 API Manager v2.1.0 is not supported"_s
        << u"does not contain"_s;
    QTest::newRow("broken zip") << QString() << u"pack.zip is not a valid product pack"_s
                                << u"cannot be opened as a zip"_s;
}

void TestPackChoice::unusable_product_pack_disables_the_next_button()
{
    QFETCH(const QString, versionLine);
    QFETCH(const QString, title);
    QFETCH(const QString, detail);
    test::WizardDriver driver(planForProduct(u"wso2das-3.0.0"_s));
    QString path = driver.files().path(u"pack.zip"_s);
    if (versionLine.isEmpty())
        QVERIFY_OK(writeFile(path, "PK but no zip", kPublicFileMode));
    else
        path = createMinimalPack(driver.files(), versionLine);
    driver.fill(u"sourceEdit"_s, path);
    QTRY_COMPARE(packIssueTexts(driver, &CheckRow::title), QStringList{title});
    QVERIFY2(packIssueTexts(driver, &CheckRow::detail).join(u' ').contains(detail),
             qPrintable(packIssueTexts(driver, &CheckRow::detail).join(u' ')));
    QVERIFY(!driver.isNextEnabled());
    QVERIFY(!driver.reason().isEmpty());
    QCOMPARE(driver.session().plan().product, u"wso2das-3.0.0"_s);
    QCOMPARE(driver.wizard().page(u"product"_s)->status().state, State::Error);
}

void TestPackChoice::pack_without_a_version_asks_for_the_version()
{
    test::WizardDriver driver(planForProduct(u"wso2das-3.1.0"_s));
    const QString folder = unpackSamplePack(driver.files(), {});
    QVERIFY_OK(writeFile(folder + u"/bin/version.txt"_s, "${product.name} v1", kPublicFileMode));
    driver.fill(u"sourceEdit"_s, folder);
    QTRY_COMPARE(packIssueTexts(driver, &CheckRow::title),
                 QStringList{u"Which version is this pack?"_s});
    QVERIFY(!driver.isNextEnabled());
    driver.click(u"choose-wso2das-3.0.0"_s);
    QTRY_COMPARE(packStatus(driver), u"WSO2 Data Analytics Server 3.0.0"_s);
    QCOMPARE(driver.session().plan().product, u"wso2das-3.0.0"_s);
    QTRY_VERIFY(driver.isNextEnabled());
}

void TestPackChoice::missing_pack_is_a_warning()
{
    test::WizardDriver driver(planForProduct(u"wso2das-3.1.0"_s, u"/nowhere/wso2das-3.1.0.zip"_s));
    QTRY_COMPARE(packIssueTexts(driver, &CheckRow::title),
                 QStringList{u"/nowhere/wso2das-3.1.0.zip does not exist"_s});
    QVERIFY(driver.isNextEnabled());
    QCOMPARE(driver.wizard().page(u"product"_s)->status().state, State::Warning);
}

void TestPackChoice::window_can_close_while_a_pack_is_inspected()
{
    {
        test::WizardDriver driver(planForProduct(u"wso2das-3.0.0"_s, u"/nowhere/pack.zip"_s));
    }
    // The pack is inspected in a background thread. Wait for its result, which arrives after the
    // page has been destroyed.
    QVERIFY(backgroundThreadPool().waitForDone());
    QCoreApplication::processEvents();
}

void TestPackChoice::mismatching_product_pack_offers_to_change_the_version_in_the_plan()
{
    test::WizardDriver driver(planForProduct(u"wso2das-3.1.0"_s));
    const QString folder = unpackSamplePack(driver.files(), {});
    driver.session().start(planForProduct(u"wso2das-3.1.0"_s, folder));
    QTRY_COMPARE(packIssueTexts(driver, &CheckRow::title),
                 QStringList{u"The plan is for WSO2 DAS 3.1.0, but the pack is WSO2 DAS 3.0.0"_s});
    // Opening a plan must not change its product.
    QCOMPARE(driver.session().plan().product, u"wso2das-3.1.0"_s);
    QVERIFY(!driver.isNextEnabled());
    driver.click(u"useProductButton"_s);
    QTRY_COMPARE(driver.session().plan().product, kSamplePackProductId);
    QTRY_VERIFY(driver.isNextEnabled());
    QTRY_VERIFY(packIssueTexts(driver, &CheckRow::title).isEmpty());
}

void TestPackChoice::traces_of_an_earlier_server_run_are_reported_data()
{
    QTest::addColumn<QString>("version");
    QTest::addColumn<QStringList>("files");
    QTest::addColumn<QString>("notice"); // A part of the expected notice; empty for none.
    const QString conf = u"repository/conf/"_s;
    QTest::newRow("unmodified product pack") << u"3.0.0"_s << QStringList() << QString();
    QTest::newRow("leftover node ID file")
        << u"3.1.0"_s << QStringList{conf + u"analytics/my-node-id.dat"_s} << u"my-node-id.dat"_s;
    QTest::newRow("leftover PID file")
        << u"3.0.0"_s << QStringList{u"wso2carbon.pid"_s} << u"wso2carbon.pid"_s;
    QTest::newRow("extra datasource file")
        << u"3.0.0"_s
        << QStringList{conf + u"datasources/old-datasources.xml"_s,
                       conf + u"datasources/notes.txt"_s}
        << u"the server also loads old-datasources.xml"_s;
    QTest::newRow("hazelcast.xml")
        << u"3.1.0"_s << QStringList{conf + u"etc/hazelcast.xml"_s} << u"hazelcast.xml"_s;
    QTest::newRow("3.0.0 does not read hazelcast.xml")
        << u"3.0.0"_s << QStringList{conf + u"etc/hazelcast.xml"_s} << QString();
}

void TestPackChoice::traces_of_an_earlier_server_run_are_reported()
{
    QFETCH(const QString, version);
    QFETCH(QStringList, files);
    QFETCH(const QString, notice);
    test::WizardDriver driver(planForProduct(u"wso2das-"_s + version));
    // The test makes the sample pack (DAS 3.0.0) look like a later version. Add tasks-config.xml,
    // because the later versions have that file.
    const QString tasksFile = u"repository/conf/etc/tasks-config.xml"_s;
    const QString folder = unpackSamplePack(driver.files(), files << tasksFile);
    QVERIFY_OK(writeFile(folder + u'/' + tasksFile, "<tasks-configuration/>", kPublicFileMode));
    QVERIFY_OK(writeFile(folder + u"/bin/version.txt"_s,
                         "WSO2 Data Analytics Server v" + version.toUtf8(), kPublicFileMode));
    driver.fill(u"sourceEdit"_s, folder);
    QTRY_VERIFY(packStatus(driver).startsWith("WSO2"_L1));
    const QStringList noticeTitles = packIssueTexts(driver, &CheckRow::title);
    QCOMPARE_EQ(noticeTitles.size(), notice.isEmpty() ? 0 : 1);
    QVERIFY(driver.isNextEnabled());
    const QList<Issue> pageIssues = driver.wizard().page(u"product"_s)->pageIssues();
    QCOMPARE_EQ(pageIssues.size(), noticeTitles.size());
    if (notice.isEmpty())
        return;
    QVERIFY2(noticeTitles.first().contains(notice), qPrintable(noticeTitles.first()));
    QCOMPARE(pageIssues.first().message, noticeTitles.first());

    // From another page, F8 leads to the warning about the product pack.
    QVERIFY(driver.wizard().goToStep(u"review"_s));
    driver.wizard().goToAdjacentIssue(true);
    QCOMPARE(driver.wizard().currentStepId(), u"product"_s);
}

void TestPackChoice::jars_that_the_deployment_downloads_are_no_issue()
{
    test::WizardDriver driver(planForProduct(u"wso2das-3.0.0"_s));
    driver.fill(u"sourceEdit"_s, unpackSamplePack(driver.files(), {}));
    QTRY_VERIFY(driver.session().packs().source);
    QVERIFY(
        !jarFileNames(missingJars(driver.session().plan(), driver.session().packs())).isEmpty());
    QCOMPARE(driver.session()
                 .issues()
                 .ofSettings({u"connections/main/driverJar"_s, u"deploymentSync/clientJars"_s})
                 .size(),
             0);
}

void TestPackChoice::missing_folders_are_compared_through_links()
{
    const QTemporaryDir folder;
    QVERIFY(QFile::link(folder.path(), folder.filePath(u"link"_s)));
    test::WizardDriver driver(planForProduct(u"wso2das-3.0.0"_s));
    driver.session().update(u"x"_s, [&folder](ClusterPlan &plan) {
        plan.nodes.resize(2);
        plan.nodes[0].localFolder = folder.filePath(u"new"_s);
        plan.nodes[1].localFolder = folder.filePath(u"link/new"_s);
    });
    QTRY_COMPARE(driver.session().issues().ofSettings({u"nodes/1/localFolder"_s}).value(0).id,
                 u"node.folder.shared"_s);
}

void TestPackChoice::local_installation_folders_are_checked()
{
    test::WizardDriver driver(planForProduct(u"wso2das-3.0.0"_s));
    const QString folder =
        unpackSamplePack(driver.files(), {u"repository/conf/datasources/old-datasources.xml"_s});
    driver.session().update(u"x"_s, [&folder](ClusterPlan &plan) {
        NodePlan node;
        node.id = u"receiver1"_s;
        node.home = folder;
        plan.nodes = {node};
    });
    const auto folderIssueRuleIds = [&driver] {
        QStringList ids;
        for (const Issue &issue : driver.session().issues().ofSettings({u"nodes/*/home"_s}))
            ids.append(issue.id);
        return ids;
    };
    QTRY_VERIFY(folderIssueRuleIds().contains(u"pack.datasources"_s));
    driver.session().update(u"x"_s, [](ClusterPlan &plan) { plan.nodes[0].home = u"/nowhere"_s; });
    QTRY_VERIFY(driver.session().packs().homes.isEmpty());
    QCOMPARE(folderIssueRuleIds(), QStringList());
}

void TestPackChoice::only_the_last_chosen_product_pack_is_used()
{
    test::WizardDriver driver(planForProduct(u"wso2das-3.1.0"_s));
    driver.dialogs().path = unpackSamplePack(driver.files(), {});
    driver.click(u"chooseFolderButton"_s);
    driver.dialogs().path = createMinimalPack(driver.files(), u"WSO2 API Manager v2.1.0"_s);
    driver.click(u"chooseFolderButton"_s);
    QTRY_COMPARE(packIssueTexts(driver, &CheckRow::title),
                 QStringList{u"WSO2 API Manager v2.1.0 is not supported"_s});
    QCOMPARE(driver.session().plan().source, driver.dialogs().path);
}

const test::Registration<TestPackChoice, QApplication> registration;

} // namespace das::tst_packchoice

#include "tst_packchoice.moc"
