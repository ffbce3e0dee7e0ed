#include "bundle/samplepackzip.h"
#include "bundle/zipwriter.h"
#include "plan/sampleplan.h"
#include "support/fileio.h"
#include "support/resultmacros.h"
#include "support/testmain.h"
#include "support/wizarddriver.h"

#include <QApplication>
#include <QFileInfo>
#include <QLineEdit>
#include <QTest>

namespace das::tst_jardownloadbox {

class TestJarDownloadBox : public QObject {
    Q_OBJECT

private slots:
    void manually_downloaded_jar_is_used_without_maven()
    {
        qputenv("PATH", "/nowhere");
        ClusterPlan plan = samplePlan(Pattern::MinimumHa, kSamplePackProductId);
        const QTemporaryDir folder;
        plan.source = writeSamplePack(folder.path()).value();
        plan.security = {};
        plan.deploymentSync = {};
        changeDatabaseType(plan.connection(), *databaseTypeOfUrl(u"jdbc:postgresql:"_s));
        test::WizardDriver driver(plan);
        QVERIFY(QDir::home().mkdir(u"Downloads"_s));
        const QString file = driver.files().path(u"saved.dasplan"_s);
        QVERIFY_OK(driver.session().save(file));
        // Reopen the saved plan, so that it no longer counts as new. A new plan would automatically
        // use the jar files that are found on this computer.
        QVERIFY_OK(driver.session().open(file));
        QVERIFY(driver.wizard().goToStep(u"review"_s));
        // Wait until the first search for jars has finished.
        QTRY_VERIFY(!driver.session().packs().jars.jarInfoByPathInPlan.isEmpty());

        driver.dialogs().shouldAcceptQuestions = false;
        QCOMPARE(driver.session().issuesForSettings({u"connections/*/driverJar"_s}).size(), 0);
        driver.session().setSecret(kDatabasePasswordName, u"secret"_s);
        driver.click(u"downloadJarsCheck"_s);
        QTRY_VERIFY2_WITH_TIMEOUT(driver.isNextEnabled(), qPrintable(driver.reason()),
                                  test::kBackgroundWorkTimeoutMs);
        driver.next();
        QTRY_VERIFY(driver.dialogs().shownDialogTexts.join(u' ').contains("Downloads folder"_L1));
        const QString jar = QDir::home().filePath(u"Downloads/postgresql-42.2.29.jar"_s);
        const auto zip = createZipInMemory(
            {{u"META-INF/MANIFEST.MF"_s, "Manifest-Version: 1.0\n"}, {u"org/A.class"_s, "x"}});
        QVERIFY_OK(zip);
        QVERIFY_OK(writeFile(jar, zip->bytes, kPublicFileMode));
        QTRY_COMPARE(driver.session().plan().connection().driverJar, jar);
        QVERIFY(!driver.find(u"downloadJarsCheck"_s)->isVisible());
        QVERIFY(!QFileInfo::exists(driver.find<QLineEdit>(u"writeFolderEdit"_s)->text()));
    }
};

const test::Registration<TestJarDownloadBox, QApplication> registration;

} // namespace das::tst_jardownloadbox

#include "tst_jardownloadbox.moc"
