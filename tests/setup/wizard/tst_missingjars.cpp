#include "base/pack/jardownloads.h"
#include "base/plan/sampleplan.h"
#include "base/support/fileio.h"
#include "frame/widgets/checklist.h"
#include "setup/output/samplepackzip.h"
#include "setup/output/zipwriter.h"
#include "support/resultmacros.h"
#include "support/testmain.h"
#include "support/wizarddriver.h"

#include <QApplication>
#include <QDesktopServices>
#include <QDir>
#include <QTest>

namespace das::tst_missingjars {

namespace {

/// A wizard with a plan that lacks the driver for PostgreSQL, on a computer without Maven.
struct WizardWithoutDriver {
    WizardWithoutDriver()
    {
        qputenv("PATH", "/nowhere");
        ClusterPlan plan = samplePlan(Pattern::MinimumHa, kSamplePackProductId);
        plan.source = writeSamplePack(folder.path()).value();
        plan.security = {};
        plan.deploymentSync = {};
        changeDatabaseType(plan.connection(), *databaseTypeOfUrl(u"jdbc:postgresql:"_s));
        QVERIFY(QDir::home().mkdir(u"Downloads"_s));
        // An opened plan does not use the jars that are found on this computer by itself.
        driver.session().start(plan, true);
        QVERIFY_OK(driver.session().save(folder.filePath(u"saved.dasplan"_s)));
        QVERIFY_OK(driver.session().open(folder.filePath(u"saved.dasplan"_s)));
    }

    static void writeJar(const QString &path)
    {
        const auto zip = createZipInMemory(
            {{u"META-INF/MANIFEST.MF"_s, "Manifest-Version: 1.0\n"}, {u"org/A.class"_s, "x"}});
        QVERIFY_OK(zip);
        QVERIFY_OK(writeFile(path, *zip, kPublicFileMode));
    }

    /// Installs a stand-in for Maven that runs the shell commands `script`.
    void installMaven(const QByteArray &script) const
    {
        QVERIFY_OK(writeFile(folder.filePath(u"mvn"_s), "#!/bin/sh\n" + script,
                             kPublicFileMode | QFile::ExeOwner));
        qputenv("PATH", QFile::encodeName(folder.path()));
    }

    QTemporaryDir folder;
    test::WizardDriver driver;
};

} // namespace

class TestMissingJars : public QObject {
    Q_OBJECT

    QUrl m_urlInBrowser;

public slots:
    void recordUrl(const QUrl &url) { m_urlInBrowser = url; }

private slots:
    void chosen_file_resolves_the_warning_data()
    {
        QTest::addColumn<QString>("step");
        QTest::newRow("Databases") << u"databases"_s;
        QTest::newRow("Review") << u"review"_s;
    }
    void chosen_file_resolves_the_warning()
    {
        QFETCH(const QString, step);
        WizardWithoutDriver window;
        test::WizardDriver &driver = window.driver;
        QVERIFY(driver.wizard().goToStep(step));
        const QString consequence =
            step == "review"_L1 ? u"Without the database driver"_s : u"1 jar is missing"_s;
        driver.waitForDetail(consequence);
        QVERIFY(driver.detail().contains(u"Maven, which downloads jars, is not installed"_s));
        QCOMPARE(driver.wizard().findChild<QWidget *>(u"downloadJarsButton"_s), nullptr);
        driver.saveScreenshot(u"jars-without-maven-"_s + step);

        const ClusterPlan planWithoutJar = driver.session().plan();
        driver.dialogs().path = window.folder.filePath(u"unrelated.jar"_s);
        driver.click(u"chooseJarsButton"_s);
        QVERIFY(driver.session().plan() == planWithoutJar);
        QVERIFY(driver.detail().contains(u"none of the missing jars: unrelated.jar"_s));

        driver.dialogs().path = window.folder.filePath(u"postgresql-42.2.29.jar"_s);
        WizardWithoutDriver::writeJar(driver.dialogs().path);
        driver.click(u"chooseJarsButton"_s);
        QCOMPARE(driver.session().plan().connection().driverJar, driver.dialogs().path);
        QVERIFY(!driver.detail().contains(consequence));
    }

    void row_of_the_driver_offers_a_jar_that_is_on_this_computer()
    {
        WizardWithoutDriver window;
        test::WizardDriver &driver = window.driver;
        const QString jar = QDir::home().filePath(u"Downloads/postgresql-42.2.29.jar"_s);
        WizardWithoutDriver::writeJar(jar);
        QVERIFY(driver.wizard().goToStep(u"databases"_s));
        const auto *list = driver.find<CheckList>(u"testConnection"_s);
        QTRY_VERIFY(list->findChild<QWidget *>(u"fixIssueButton"_s) != nullptr);
        QCOMPARE(list->rows().first().title, u"Driver: 1 jar is missing"_s);
        QCOMPARE(std::ranges::count_if(list->rows(), &CheckRow::isProblem), 0);
        driver.click(u"fixIssueButton"_s);
        QCOMPARE(driver.session().plan().connection().driverJar, jar);
    }

    void failed_download_gives_the_reason_and_offers_the_download_page()
    {
        WizardWithoutDriver window;
        window.installMaven(
            "echo '[ERROR] transfer failed for https://repository.example'; exit 1");
        test::WizardDriver &driver = window.driver;
        QVERIFY(driver.wizard().goToStep(u"databases"_s));
        driver.waitForDetail(u"Driver: 1 jar is missing"_s);
        driver.click(u"downloadJarsButton"_s);
        driver.waitForDetail(u"transfer failed for https://repository.example"_s);
        QVERIFY(driver.find(u"jarPagesButton"_s)->isVisible());
        QCOMPARE(driver.session().plan().connection().driverJar, QString());
    }

    void jar_of_another_computer_is_downloaded_again()
    {
        WizardWithoutDriver window;
        window.installMaven("echo '[ERROR] the download was tried'; exit 1");
        test::WizardDriver &driver = window.driver;
        driver.session().update({}, [](ClusterPlan &plan) {
            plan.connection().driverJar = u"/home/author/postgresql-42.2.29.jar"_s;
        });
        QVERIFY(driver.wizard().goToStep(u"review"_s));
        driver.waitForDetail(u"This computer cannot read postgresql-42.2.29.jar"_s);
        driver.click(u"replaceJarsButton"_s);
        driver.waitForDetail(u"the download was tried"_s);
    }

    void downloaded_jar_is_saved_by_its_name()
    {
        WizardWithoutDriver window;
        PlanSession &session = window.driver.session();
        session.update({}, [](ClusterPlan &plan) {
            addJarToPlan(plan, jarDownloadFolder() + u"/postgresql-42.2.29.jar"_s);
        });
        QVERIFY_OK(session.save(session.filePath()));
        QVERIFY(readFile(session.filePath())
                    .value()
                    .contains(R"("driverJar": "postgresql-42.2.29.jar")"));
        QVERIFY_OK(session.open(session.filePath()));
        QVERIFY(window.driver.wizard().goToStep(u"review"_s));
        window.driver.waitForDetail(u"Without the database driver"_s);
        QVERIFY(!window.driver.detail().contains(u"cannot read"_s));
    }

    void cancelled_download_can_be_started_again()
    {
        WizardWithoutDriver window;
        window.installMaven("read -r never");
        test::WizardDriver &driver = window.driver;
        QVERIFY(driver.wizard().goToStep(u"databases"_s));
        driver.waitForDetail(u"Driver: 1 jar is missing"_s);
        const QString detailBeforeDownload = driver.detail();
        driver.click(u"downloadJarsButton"_s);
        driver.waitForDetail(u"Downloading the jars: 0 %"_s);
        driver.click(u"cancelJarsButton"_s);
        QTRY_COMPARE(driver.detail(), detailBeforeDownload);
        QVERIFY(driver.find(u"downloadJarsButton"_s)->isVisible());
    }

    void connector_j_8_gets_its_own_driver_class()
    {
        ClusterPlan plan = samplePlan(Pattern::MinimumHa, kSamplePackProductId);
        addJarToPlan(plan, u"/jars/mysql-connector-java-8.0.28.jar"_s);
        QCOMPARE(plan.connection().driverClass, u"com.mysql.cj.jdbc.Driver"_s);
    }

    void jar_from_an_opened_download_page_is_used()
    {
        WizardWithoutDriver window;
        test::WizardDriver &driver = window.driver;
        QVERIFY(driver.wizard().goToStep(u"review"_s));
        // Wait until the first search for jars has finished.
        QTRY_VERIFY(!driver.session().packs().jars.jarInfoByPathInPlan.isEmpty());
        QDesktopServices::setUrlHandler(u"https"_s, this, "recordUrl");
        driver.click(u"jarPagesButton"_s);
        QDesktopServices::unsetUrlHandler(u"https"_s);
        QVERIFY(m_urlInBrowser.host().contains("postgresql"_L1));

        const QString jar = QDir::home().filePath(u"Downloads/postgresql-42.2.29.jar"_s);
        WizardWithoutDriver::writeJar(jar);
        QTRY_COMPARE(driver.session().plan().connection().driverJar, jar);
        QVERIFY(!driver.detail().contains(u"Without the database driver"_s));
    }
};

const test::Registration<TestMissingJars, QApplication> registration;

} // namespace das::tst_missingjars

#include "tst_missingjars.moc"
