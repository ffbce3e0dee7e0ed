#include "base/plan/secretsfile.h"
#include "base/support/fileio.h"
#include "frame/session/connectiontests.h"
#include "frame/session/generatedpasswords.h"
#include "frame/widgets/pagebody.h"
#include "setup/deploy/readinesspanel.h"
#include "support/clirun.h"
#include "support/pagewalker.h"
#include "support/resultmacros.h"
#include "support/samplekeystores.h"
#include "support/samplereview.h"
#include "support/scriptedprobes.h"
#include "support/testmain.h"
#include "support/timeouts.h"
#include "support/windowtexts.h"
#include "support/wizarddriver.h"

#include <QAbstractButton>
#include <QApplication>
#include <QBoxLayout>
#include <QCheckBox>
#include <QDesktopServices>
#include <QDir>
#include <QLabel>
#include <QLineEdit>
#include <QProcess>
#include <QScrollBar>
#include <QTabBar>

using namespace Qt::StringLiterals;

namespace das::tst_reviewtabs {

namespace {

using test::kBackgroundWorkTimeoutMs;
using test::SampleReview;

const QByteArray kAdminPassword = "Admin-Secret-1";

/// The review of a colleague who was sent only the plan file.
struct ColleagueReview : SampleReview {
    /// Gives the cluster its own password and key, and opens a copy of only the plan file in the
    /// folder "colleague".
    void openAsColleague()
    {
        session.update({}, [this](ClusterPlan &plan) {
            plan.security.hasCustomAdminPassword = true;
            test::addSampleKeystore(plan, folder.path());
        });
        session.passwords().set(kAdminPasswordName, QString::fromLatin1(kAdminPassword));
        session.passwords().set(kKeystorePasswordName,
                                QString::fromLatin1(test::kSampleKeystorePassword));
        QVERIFY_OK(session.save(session.filePath()));
        pack = session.resolvePath(session.plan().source);
        QVERIFY(QDir(folder.path()).mkdir(u"colleague"_s));
        QVERIFY(QFile::copy(session.filePath(), path(u"colleague/sample.dasplan"_s)));
        QVERIFY_OK(session.open(path(u"colleague/sample.dasplan"_s)));
        QVERIFY(driver.wizard().goToStep(u"review"_s));
    }

    void choose(const QString &sentFile)
    {
        driver.dialogs().path = sentFile;
        driver.click(u"chooseSentFilesButton"_s);
    }

    QString writeSecretsOfOtherCluster() const
    {
        const QString file = path(u"other.secrets.json"_s);
        const QByteArray json =
            R"({"admin.password": "Other-Admin", "keystore.password": "Other-Key"})";
        return writeFile(file, json, kPublicFileMode) ? file : QString();
    }

    QByteArray fileInBundle(const QString &name) const
    {
        QProcess unzip;
        unzip.start(u"unzip"_s, {u"-p"_s, path(u"out/receiver1.zip"_s), name});
        return unzip.waitForFinished(kBackgroundWorkTimeoutMs) ? unzip.readAll() : QByteArray();
    }

    QString pack;
};

} // namespace

/// Tests the tabs, the list of what is missing, the panel and the result of the Review page.
class TestReviewTabs : public QObject {
    Q_OBJECT

    QUrl m_openedUrl;

public slots:
    void recordUrl(const QUrl &url) { m_openedUrl = url; }

private slots:
    void missing_password_names_its_user_only_if_the_plan_has_one()
    {
        SampleReview review;
        review.session.update({}, [](ClusterPlan &plan) { plan.deploymentSync.url.clear(); });
        QVERIFY(review.driver.wizard().goToStep(u"review"_s));
        review.driver.waitForDetail(u"For root at 192.0.2.53."_s);
        review.driver.waitForDetail(u"Enter the Subversion password."_s);
        QVERIFY2(!review.driver.detail().contains(u" at ."_s), qPrintable(review.driver.detail()));
    }

    void colleague_with_only_the_plan_file_gets_bundles_with_the_clusters_secrets_data()
    {
        QTest::addColumn<bool>("choosesFiles");
        QTest::newRow("files are chosen") << true;
        QTest::newRow("files are copied beside the plan") << false;
    }
    void colleague_with_only_the_plan_file_gets_bundles_with_the_clusters_secrets()
    {
        QFETCH(const bool, choosesFiles);
        ColleagueReview review;
        test::WizardDriver &driver = review.driver;
        review.openAsColleague();
        driver.waitForDetail(
            u"Ask whoever set up sample for cluster.jks and sample.secrets.json"_s);
        QCOMPARE(review.tabs(), u"[Missing: 5], Drawing, Network"_s);
        QTRY_COMPARE(review.problemLines(), QStringList());
        driver.saveScreenshot(u"review-missing"_s);

        // A file from a mail is readable by everybody.
        const QString secrets = review.path(u"sample.secrets.json"_s);
        QVERIFY(QFile::setPermissions(secrets, kPublicFileMode));
        for (const QString &file : {review.pack, secrets, review.path(u"cluster.jks"_s)}) {
            driver.dialogs().path = file;
            if (choosesFiles)
                driver.click(file == review.pack ? u"chooseMissingPackButton"_s
                                                 : u"chooseSentFilesButton"_s);
            else
                QVERIFY(
                    QFile::copy(file, review.path(u"colleague/"_s + QFileInfo(file).fileName())));
        }
        if (!choosesFiles) {
            driver.waitForDetail(u"sample.secrets.json has arrived, but other users can"_s);
            driver.click(u"makeSecretsPrivateButton"_s);
        }
        driver.fill(u"writeDatabasePasswordEdit"_s, u"mysql-pass"_s);
        driver.fill(u"writeSvnPasswordEdit"_s, u"svn-pass"_s);
        driver.fill(u"writeFolderEdit"_s, review.path(u"out"_s));
        QTRY_VERIFY_WITH_TIMEOUT(review.session.packs().source && review.session.packs().keystore &&
                                     review.session.packs().keystore->certificate,
                                 kBackgroundWorkTimeoutMs);
        review.createBundles();
        QVERIFY(review.fileInBundle(u"repository/conf/user-mgt.xml"_s).contains(kAdminPassword));
        QCOMPARE(review.fileInBundle(u"repository/resources/security/wso2carbon.jks"_s),
                 readFile(review.path(u"cluster.jks"_s)).value());
    }

    void wrong_files_are_refused_with_the_reason()
    {
        ColleagueReview review;
        test::WizardDriver &driver = review.driver;
        review.openAsColleague();
        driver.waitForDetail(u"Ask whoever"_s);
        const ClusterPlan plan = review.session.plan();
        driver.dialogs().path = review.path(u"sample.dasplan"_s);
        driver.click(u"chooseSentFilesButton"_s);
        QVERIFY(driver.detail().contains(u"sample.dasplan is neither a keystore nor"_s));
        driver.click(u"chooseMissingPackButton"_s);
        driver.waitForDetail(u"sample.dasplan is not a valid product pack"_s);
        driver.click(u"enterSentPasswordsButton"_s);
        driver.fill(u"writeKeystorePasswordEdit"_s, u"another-password"_s);
        driver.dialogs().path = review.path(u"cluster.jks"_s);
        driver.click(u"chooseSentFilesButton"_s);
        QVERIFY(driver.detail().contains(u"does not open cluster.jks"_s));
        QVERIFY(!QFile::exists(review.path(u"colleague/cluster.jks"_s)));
        QVERIFY(review.session.plan() == plan);
    }

    void chosen_secrets_file_takes_the_place_of_wrong_passwords_data()
    {
        QTest::addColumn<bool>("areTyped");
        QTest::newRow("typed ones") << true;
        QTest::newRow("those of another cluster") << false;
    }
    void chosen_secrets_file_takes_the_place_of_wrong_passwords()
    {
        QFETCH(const bool, areTyped);
        ColleagueReview review;
        test::WizardDriver &driver = review.driver;
        review.openAsColleague();
        driver.waitForDetail(u"Ask whoever"_s);
        if (areTyped) {
            driver.click(u"enterSentPasswordsButton"_s);
            driver.fill(u"writeAdminPasswordEdit"_s, u"Other-Admin"_s);
        } else {
            review.choose(review.writeSecretsOfOtherCluster());
        }
        QCOMPARE(review.session.passwords().all().value(kAdminPasswordName), u"Other-Admin"_s);
        review.choose(review.path(u"sample.secrets.json"_s));
        review.choose(review.path(u"cluster.jks"_s));
        QCOMPARE(review.session.passwords().all().value(kAdminPasswordName).toLatin1(),
                 kAdminPassword);
        QVERIFY(QFile::exists(review.path(u"colleague/cluster.jks"_s)));
        const QString saved = secretsFilePathForPlan(review.session.filePath());
        QCOMPARE(readSecretsFile(saved).value(), review.session.passwords().all());
        QVERIFY(readFile(saved).value().contains("Other-Admin"));
    }

    void secrets_file_that_does_not_open_the_keystore_gives_no_password()
    {
        ColleagueReview review;
        review.openAsColleague();
        review.driver.waitForDetail(u"Ask whoever"_s);
        review.choose(review.path(u"cluster.jks"_s));
        review.choose(review.writeSecretsOfOtherCluster());
        QCOMPARE(review.session.passwords().all(), Secrets());
        review.driver.waitForDetail(u"other.secrets.json does not open cluster.jks"_s);
    }

    void enter_on_a_choice_of_the_review_writes_nothing()
    {
        SampleReview review;
        review.driver.usePackThatNeedsNoJars();
        review.openWithPasswords();
        QWidget *choice = review.driver.find(u"bundlesTargetRadio"_s);
        choice->setFocus();
        QTest::keyClick(choice, Qt::Key_Return);
        QVERIFY(!review.driver.wizard().isNavigationBlocked());
    }

    void page_opens_on_what_is_missing_or_the_drawing_or_the_change()
    {
        SampleReview review;
        test::WizardDriver &driver = review.driver;
        driver.usePackThatNeedsNoJars();
        QVERIFY(driver.wizard().goToStep(u"review"_s));
        QTRY_VERIFY2_WITH_TIMEOUT(review.tabs().startsWith(u"[Missing: 2], Drawing, "_s),
                                  qPrintable(review.tabs()), kBackgroundWorkTimeoutMs);
        QWidget *field = driver.find(u"writeDatabasePasswordEdit"_s);
        QVERIFY(field->hasFocus());
        driver.fill(u"writeSvnPasswordEdit"_s, u"svn-pass"_s);
        field->setFocus();
        QTest::keyClicks(field, u"mysql-pass"_s);
        review.waitUntilReady();
        QVERIFY(field->isVisible()); // The user may still be typing.

        review.openWithPasswords();
        QTRY_VERIFY2(review.tabs().startsWith(u"[Drawing], "_s), qPrintable(review.tabs()));
        QVERIFY(!review.tabs().contains(u"Missing"_s));
        review.createBundles();
        review.session.update({},
                              [](ClusterPlan &plan) { plan.eventStore.eventRetentionDays = 3; });
        QTRY_COMPARE_WITH_TIMEOUT(review.tabs(), u"[Change], Network, 7 changed files"_s,
                                  kBackgroundWorkTimeoutMs);
        driver.wizard().resize(1024, 700);
        for (const ReviewTab tab : {ReviewTab::Change, ReviewTab::Files}) {
            driver.showTab(tab);
            QTRY_VERIFY(test::isWhollyInSight(driver.find(u"lossText"_s)));
        }
        driver.click(u"homesTargetRadio"_s);
        QVERIFY(review.tabs().contains(u"[Folders]"_s));
        QTRY_VERIFY(test::isWhollyInSight(driver.find(u"lossText"_s)));
    }

    void first_password_gets_the_focus_when_it_joins_the_missing_jars()
    {
        SampleReview review;
        QTRY_VERIFY_WITH_TIMEOUT(review.session.packs().source, kBackgroundWorkTimeoutMs);
        QVERIFY(review.driver.wizard().goToStep(u"review"_s));
        review.driver.waitForDetail(u"MySQL password"_s);
        QTRY_VERIFY(review.driver.find(u"writeDatabasePasswordEdit"_s)->hasFocus());
    }

    void security_is_not_complete_without_its_password()
    {
        SampleReview review;
        const PlanPage *page = review.driver.wizard().page(u"security"_s);
        QCOMPARE(page->status().state, State::Passed);
        QVERIFY(QFile::remove(secretsFilePathForPlan(review.session.filePath())));
        QVERIFY_OK(review.session.open(review.session.filePath()));
        QCOMPARE(page->status().state, State::NotChecked);
        QVERIFY(review.driver.wizard().goToStep(u"review"_s));
        review.driver.waitForDetail(u"Enter or generate the administrator password"_s);
        review.session.generatedPasswords().generate(kAdminPasswordName);
        QCOMPARE(page->status().state, State::Passed);
        review.driver.waitForDetail(u"The administrator password is saved in"_s);
    }

    void new_folders_list_the_same_missing_things_as_bundles()
    {
        ColleagueReview review;
        review.session.update({}, [&review](ClusterPlan &plan) {
            for (NodePlan &node : plan.nodes)
                node.localFolder = review.path(node.id);
        });
        review.openAsColleague();
        review.driver.waitForDetail(u"Ask whoever"_s);
        QTRY_COMPARE(review.tabs(), u"[Missing: 5], Drawing, Network, Folders"_s);
        QTRY_COMPARE(review.problemLines(), QStringList());
    }

    void review_names_as_many_changes_as_the_result()
    {
        SampleReview review;
        review.driver.usePackThatNeedsNoJars();
        review.openWithPasswords();
        review.createBundles();
        review.session.passwords().set(kKeystorePasswordName,
                                       QString::fromLatin1(test::kSampleKeystorePassword));
        review.session.update({}, [&review](ClusterPlan &plan) {
            plan.cluster.timeZone = u"Europe/Berlin"_s;
            test::addSampleKeystore(plan, review.folder.path());
        });
        review.driver.waitForDetail(u"The certificate of the nodes changes."_s);
        const auto count = review.driver.find<CheckList>(u"reviewChanges"_s)->rows().size();
        QCOMPARE(review.driver.headline(),
                 u"Create 7 bundles with %1 changes for sample?"_s.arg(count));
        for (QCheckBox *consent : review.driver.find(u"runConsents"_s)->findChildren<QCheckBox *>())
            consent->setChecked(true);
        review.createBundles();
        QCOMPARE(review.driver.headline(), u"7 bundles with %1 changes"_s.arg(count));
    }

    void footer_leads_to_what_it_asks_for()
    {
        SampleReview review;
        QVERIFY(review.driver.wizard().goToStep(u"review"_s));
        QTRY_COMPARE_WITH_TIMEOUT(review.driver.reason(), u"Enter the MySQL password"_s,
                                  kBackgroundWorkTimeoutMs);
        review.driver.showTab(ReviewTab::Drawing);
        review.driver.click(u"nextReason"_s);
        const QWidget *field = review.driver.find(u"writeDatabasePasswordEdit"_s);
        QVERIFY(field->isVisible() && field->hasFocus());
    }

    void bundles_without_a_driver_need_anyway_and_are_not_called_ready()
    {
        SampleReview review;
        test::WizardDriver &driver = review.driver;
        review.openWithPasswords();
        QTRY_COMPARE(driver.find<QAbstractButton>(u"nextButton"_s)->text(),
                     u"&Create 7 bundles anyway"_s);
        driver.dialogs().shouldAcceptQuestions = false;
        driver.next();
        QCOMPARE(driver.dialogs().confirmationQuestions,
                 QStringList(u"Continue without the database driver?"_s));
        QVERIFY(!driver.wizard().isNavigationBlocked());
        driver.dialogs().shouldAcceptQuestions = true;
        review.createBundles();
        QCOMPARE(driver.headline(), u"The files were written, but 1 error remains"_s);
        QVERIFY(driver.detail().contains(u"Error: The database driver is missing"_s));
        QVERIFY(driver.detail().contains(u"they are missing: mysql"_s));
        // The result is narrower than its page, and longer.
        driver.wizard().resize(1900, 600);
        test::settleLayouts();
        for (const QLabel *label : driver.find(u"resultSteps"_s)->findChildren<QLabel *>())
            QTRY_VERIFY2(label->isHidden() ||
                             label->height() >= label->heightForWidth(label->width()),
                         qPrintable(label->text()));
    }

    void one_cause_is_one_line_that_leads_to_its_field()
    {
        SampleReview review;
        const QString host = u"salve2"_s;
        review.session.update(
            {}, [&host](ClusterPlan &plan) { plan.eventStore.zookeeperQuorum.last() = host; });
        QCOMPARE(std::ranges::count(review.session.issues().ofRules(), u"hosts/"_s + host,
                                    &Issue::where),
                 1);
        review.session.connectionTests().setTaskFactory([&host](const ProbeInput &) {
            const QString key = u"eventStore/zookeeperQuorum"_s;
            return QList{test::fakeConnectionTest(ServiceId::ZooKeeper, u"first:2181"_s, key, {{}}),
                         test::fakeConnectionTest(ServiceId::ZooKeeper, host + u":2181"_s, key,
                                                  {{CheckId::Server, State::Error,
                                                    u"This computer cannot resolve "_s + host}})};
        });
        review.openWithPasswords();
        QTRY_COMPARE(review.problemLines().filter(host),
                     QStringList(u"ZooKeeper: This computer cannot resolve salve2"_s));
        QVERIFY(std::ranges::none_of(
            review.driver.find(u"readiness"_s)->findChildren<QLineEdit *>(), &QWidget::isVisible));
        review.driver.click(u"goToCauseButton"_s);
        QCOMPARE(review.driver.step(), u"event-store"_s);
    }

    void mistake_in_every_node_is_one_line()
    {
        SampleReview review;
        review.session.update({}, [](ClusterPlan &plan) {
            for (NodePlan &node : plan.nodes)
                node.heapSize = u"much"_s;
        });
        QVERIFY(review.driver.wizard().goToStep(u"review"_s));
        QCOMPARE(review.problemLines().filter(u"much"_s).size(), 1);
        QVERIFY(review.problemLines().first().endsWith(u"(and 6 more)"_s));
    }

    void result_has_one_row_with_the_start_order_and_shows_its_files()
    {
        ColleagueReview review;
        test::WizardDriver &driver = review.driver;
        driver.usePackThatNeedsNoJars();
        review.openWithPasswords();
        review.createBundles();
        const auto *steps = driver.find<CheckList>(u"resultSteps"_s);
        QCOMPARE(std::ranges::count(steps->rows(), true, &CheckRow::hasChipsBelow), 1);
        QString order;
        for (const Chip &chip :
             std::ranges::find(steps->rows(), true, &CheckRow::hasChipsBelow)->chips)
            order += (chip.followsArrow ? u'>' : u' ') + chip.text;
        QCOMPARE(order, u" receiver1>receiver2>analyzer1 analyzer2>indexer1 indexer2>dashboard"_s);
        driver.saveScreenshot(u"result-first"_s);

        auto *ports = steps->findChild<QWidget *>(u"step0"_s)->findChild<ChipRow *>();
        QDesktopServices::setUrlHandler(u"file"_s, this, "recordUrl");
        QTest::mouseClick(ports, Qt::LeftButton, {}, {10, ports->height() / 2});
        QDesktopServices::unsetUrlHandler(u"file"_s);
        QCOMPARE(m_openedUrl.toLocalFile(), review.path(u"out/cluster/ports.csv"_s));

        review.session.update(
            {}, [](ClusterPlan &plan) { plan.cluster.timeZone = u"Europe/Berlin"_s; });
        review.createBundles();
        QCOMPARE(driver.headline(), u"7 bundles with 1 change"_s);
        QVERIFY(driver.detail().contains(u"UPDATE.txt in each zip"_s));
        QVERIFY(!driver.detail().contains(u"START-HERE.txt"_s));
        driver.saveScreenshot(u"result-change"_s);
        driver.click(u"unfoldStepsButton0"_s);
        QVERIFY(driver.detail().contains(u"START-HERE.txt in each zip"_s));
        driver.click(u"unfoldStepsButton1"_s);
        QVERIFY(driver.detail().contains(u"TO TAKE THE CHANGE BACK"_s));
        QVERIFY(review.fileInBundle(u"UPDATE.txt"_s).contains("TO TAKE THE CHANGE BACK"));
    }
};

const test::Registration<TestReviewTabs, QApplication> registration;

} // namespace das::tst_reviewtabs

#include "tst_reviewtabs.moc"
