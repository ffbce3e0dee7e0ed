#include "base/plan/planjson.h"
#include "base/plan/secretsfile.h"
#include "base/support/fileio.h"
#include "frame/session/planrecovery.h"
#include "frame/session/recentplans.h"
#include "keyring/keyringkeys.h"
#include "setup/output/bundle.h"
#include "setup/review/reviewedchange.h"
#include "support/clirun.h"
#include "support/resultmacros.h"
#include "support/stock.h"
#include "support/testmain.h"
#include "support/wizarddriver.h"

#include <QApplication>
#include <QProcess>
#include <QSettings>
#include <QStandardPaths>

namespace das::tst_storeddata {

namespace {

/// The path that the plan had when the data was stored.
const QString kStoredPlanFile = u"/srv/orders/orders.dasplan"_s;

#define VERIFY_STORED_RUN(run, code, text)                                                         \
    do {                                                                                           \
        const test::CliRun verifiedRun = (run);                                                    \
        const QByteArray output = verifiedRun.out + verifiedRun.err;                               \
        QVERIFY2(verifiedRun.exitCode == (code) && output.contains(text), output.constData());     \
    } while (false)

} // namespace

/// Opens what the releases have stored. tests/data/stored/README.md describes the data. A function
/// has that of 1.0.0, unless it unpacks another release.
class TestStoredData : public QObject {
    Q_OBJECT

    QString path(const QString &name) const { return m_folder->filePath(name); }
    QString planFile() const { return path(u"orders.dasplan"_s); }
    ClusterPlan plan() const { return planFromJson(readFile(planFile()).value(), {}).value(); }

    test::CliRun shell(const QString &script) const
    {
        QProcess process;
        process.setWorkingDirectory(m_folder->path());
        process.start(u"sh"_s, {u"-ec"_s, script});
        process.waitForFinished(-1);
        return {.exitCode = process.exitCode(),
                .out = process.readAllStandardOutput(),
                .err = process.readAllStandardError()};
    }
    test::CliRun run(const QString &command, const QStringList &options = {}) const
    {
        return test::runCliCommand(QStringList{command, planFile()} + options);
    }
    test::CliRun bundle() const { return run(u"bundle"_s, {u"--out"_s, path(u"bundles"_s)}); }
    QList<ClusterChange> sets() const
    {
        return readBundleSets({.plan = plan(), .secrets = {}, .source = {}, .planFile = planFile()},
                              path(u"bundles"_s));
    }

    /// Refuses the safe values that a plan of format 2 gets, so that they change no node.
    void keepServersOpen() const
    {
        VERIFY_STORED_RUN(
            shell(
                uR"(sed -i '/"closeSparkPage"/d; s/"security": {/&\n"closeSparkPage": false, "closeUnusedServers": false,/' orders.dasplan)"_s),
            0, "");
        VERIFY_STORED_RUN(
            shell(
                uR"(sed -i '/"closeEventPorts"/d; s/"cluster": {/&\n"closeEventPorts": false,/' orders.dasplan)"_s),
            0, "");
    }
    void enlargeHeap() const
    {
        keepServersOpen();
        VERIFY_STORED_RUN(shell(uR"(sed -i 's/"2g"/"3g"/' orders.dasplan)"_s), 0, "");
    }
    /// Creates the next set, and unzips the bundle of node1 into "new".
    void unzipNextBundle() const
    {
        VERIFY_STORED_RUN(bundle(), 0, "");
        VERIFY_STORED_RUN(shell(u"unzip -q bundles/node1.zip -d new"_s), 0, "");
    }
    /// Returns the lines in which the bundle in "new" names the settings that it changes on node1.
    QByteArray namedSettings() const
    {
        return shell(
                   u"sh new/das-setup/node.sh install --check --home folders/node1 2>/dev/null | grep '^  .*: '"_s)
            .out;
    }

    void unpack(const QString &release)
    {
        m_folder = std::make_unique<QTemporaryDir>();
        const QString archive =
            test::testSourcesFolder() + u"/data/stored/%1.tar.gz"_s.arg(release);
        QCOMPARE(QProcess::execute(u"tar"_s, {u"-C"_s, m_folder->path(), u"--no-same-owner"_s,
                                              u"-xzpf"_s, archive}),
                 0);
    }

    std::unique_ptr<QTemporaryDir> m_folder;
    std::unique_ptr<test::TemporarySettings> m_settings;

private slots:
    void init()
    {
        qputenv("DAS_SETUP_MYSQL_PASSWORD", "database-one");
        qputenv("DAS_SETUP_SVN_PASSWORD", "subversion-one");
        m_settings = std::make_unique<test::TemporarySettings>();
        unpack(u"1.0.0"_s);
    }

    void passwords_and_key_open()
    {
        const Result<Secrets> secrets = readSecretsFileOfPlan(planFile());
        QVERIFY_OK(secrets);
        QCOMPARE(secrets->value(kAdminPasswordName), u"administrator-two"_s);
        const KeystoreInspectionResult keystore =
            inspectKeystoreFile(path(u"orders.jks"_s), secrets->value(kKeystorePasswordName));
        QVERIFY2(keystore.keyHasKeystorePassword.value_or(false), qPrintable(keystore.problem));
        VERIFY_STORED_RUN(run(u"check"_s), 0, "errors: 0");

        QVERIFY_OK(saveSecretForPlan(planFile(), kAdminPasswordName, u"three"_s));
        QCOMPARE(readFile(secretsFilePathForPlan(planFile())).value().count("\"date\""), 2);
    }

    void keyring_entries_keep_their_names()
    {
        ClusterPlan stored = plan();
        stored.ssh.user = u"admin"_s;
        QString entries;
        for (const QString &name :
             QStringList{kDatabasePasswordName, kSvnPasswordName, kSshPasswordName})
            entries += u"%1\t%2\n"_s.arg(name, keyringKey(stored, name));
        entries += u"%1\t%2\n"_s.arg(kAdminPasswordName,
                                     generatedPasswordKey(planFile(), kAdminPasswordName));
        QCOMPARE(
            entries.replace(QFileInfo(planFile()).canonicalFilePath(), kStoredPlanFile).toUtf8(),
            readFile(path(u"keyring-entries.txt"_s)).value());
    }

    void migrated_plan_only_closes_what_nobody_uses()
    {
        const QByteArray storedPlan = readFile(planFile()).value();
        unzipNextBundle();
        QCOMPARE(namedSettings(), "  Page of Spark's application: not recorded -> off\n"
                                  "  REST server of Spark: not recorded -> off\n"
                                  "  HTTP interface of Hazelcast: not recorded -> off\n"_ba);
        VERIFY_STORED_RUN(shell(u"sh new/das-setup/node.sh install --home folders/node1"_s), 0,
                          "uses the change from its next start");
        VERIFY_STORED_RUN(
            shell(u"cmp orders.jks folders/node1/repository/resources/security/wso2carbon.jks"_s),
            0, "");
        QCOMPARE(readFile(planFile()).value(), storedPlan);
        VERIFY_STORED_RUN(run(u"check"_s), 0, "security.safe-values");
    }

    void self_signed_certificate_is_renewed_without_a_signing_key()
    {
        VERIFY_STORED_RUN(run(u"keys"_s, {u"--renew"_s}), 0, "also accept this one");
        QVERIFY(!QFileInfo::exists(path(u"orders-signing.key"_s)));
        VERIFY_STORED_RUN(run(u"deploy"_s, {u"--local"_s, u"--yes"_s}), 0, "");
    }

    void next_set_is_compared_with_the_zips_and_joins_their_list()
    {
        enlargeHeap();
        VERIFY_STORED_RUN(bundle(), 0, "Changed files of node1: wso2server.sh\n");
        const QList<ClusterChange> changes = sets();
        QCOMPARE(changes.size(), 3);
        QVERIFY(changes[0].isFirstInstallation());
        QVERIFY(changes[1].describe().contains(u"The administrator's password changes."_s));
        QCOMPARE(changes[2].describe(),
                 QStringList({u"Heap size (node1): 2g → 3g"_s, u"Heap size (node2): 2g → 3g"_s}));
    }

    void unreadable_entry_of_the_list_is_named_and_kept_data()
    {
        QTest::addColumn<QString>("damage");
        QTest::addColumn<int>("count");
        QTest::newRow("the first plan") << u"s/das-setup-plan/mangled/"_s << 3;
        QTest::newRow("all plans") << u"s/das-setup-plan/mangled/g"_s << 3;
        QTest::newRow("the list") << u"s/^#note /&mangled/"_s << 2;
    }
    void unreadable_entry_of_the_list_is_named_and_kept()
    {
        QFETCH(const QString, damage);
        QFETCH(const int, count);
        VERIFY_STORED_RUN(shell(u"sed -i '%1' bundles/.das-setup-files"_s.arg(damage)), 0, "");
        enlargeHeap();
        VERIFY_STORED_RUN(bundle(), 0, "list of earlier sets cannot be read");
        QCOMPARE(sets().size(), count);
        QVERIFY(readFile(path(u"bundles/.das-setup-files"_s)).value().contains("mangled"));
        QVERIFY(readFile(path(u"bundles/cluster/runbook.html"_s))
                    .value()
                    .contains("This entry cannot be read"));
    }

    void folders_are_up_to_date_and_each_deployment_can_be_undone()
    {
        keepServersOpen();
        VERIFY_STORED_RUN(run(u"diff"_s), 0, "files to change: 0");
        QCOMPARE(readChangesOfFolder(path(u"folders/node1"_s)).size(), 2);
        enlargeHeap();
        const QStringList options{u"--local"_s, u"--yes"_s};
        VERIFY_STORED_RUN(run(u"deploy"_s, options), 0, "2g → 3g");
        QCOMPARE(readChangesOfFolder(path(u"folders/node1"_s)).size(), 3);
        for (const char *heap : {"-Xmx2g", "-Xmx1024m"}) {
            VERIFY_STORED_RUN(run(u"undo"_s, options), 0, "");
            VERIFY_STORED_RUN(shell(u"cat folders/node1/bin/wso2server.sh"_s), 0, heap);
        }
        VERIFY_STORED_RUN(run(u"undo"_s, options + QStringList{u"--accept"_s, u"remove-cluster"_s}),
                          0, "");
        QVERIFY(!QFileInfo::exists(path(u"folders/node1/das-setup/node.txt"_s)));
    }

    void record_of_a_later_format_is_not_called_damaged()
    {
        VERIFY_STORED_RUN(
            shell(u"sed -i 's/^format 1/format 99/' folders/node1/das-setup/node.txt"_s), 0, "");
        const test::CliRun diff = run(u"diff"_s);
        QVERIFY2(diff.exitCode != 0 && diff.err.contains("written by a newer DAS Setup"),
                 diff.err.constData());
    }

    void node_names_only_what_changes_data()
    {
        QTest::addColumn<QString>("editOfRecord");
        QTest::addColumn<QByteArray>("lines");
        QTest::newRow("format 1") << u"/^setting spark.symbolicLink/d"_s
                                  << "  Symbolic link for Spark: none -> /opt/link\n"_ba;
        QTest::newRow("a later setting")
            << u"/^setting spark.symbolicLink/d; s/^format 1/format 2/"_s
            << "  Symbolic link for Spark: not recorded -> /opt/link\n"_ba;
    }
    void node_names_only_what_changes()
    {
        QFETCH(const QString, editOfRecord);
        QFETCH(const QByteArray, lines);
        VERIFY_STORED_RUN(
            shell(u"sed -i '%1' folders/node1/das-setup/node.txt"_s.arg(editOfRecord)), 0, "");
        keepServersOpen();
        ClusterPlan changed = plan();
        changed.spark.symbolicLink = u"/opt/link"_s;
        QVERIFY_OK(writeFile(planFile(), planToJson(changed), kPublicFileMode));
        unzipNextBundle();
        QCOMPARE(namedSettings(), lines);
    }

    void record_without_settings_says_nothing_about_them()
    {
        VERIFY_STORED_RUN(shell(u"sed -i '/^setting /d' folders/node1/das-setup/node.txt"_s), 0,
                          "");
        enlargeHeap();
        unzipNextBundle();
        const QByteArray lines = namedSettings();
        QVERIFY2(lines.contains("Heap size: not recorded -> 3g\n") && !lines.contains("none") &&
                     !lines.contains("Cluster domain"),
                 lines.constData());
    }

    void stored_zip_takes_back_a_newer_one()
    {
        VERIFY_STORED_RUN(shell(u"unzip -q bundles/node1.zip -d old"_s), 0, "");
        enlargeHeap();
        unzipNextBundle();
        const QString install =
            u"sh %1/das-setup/node.sh install --home folders/node1 --accept older-bundle"_s;
        VERIFY_STORED_RUN(shell(install.arg(u"new"_s)), 0, "node1:\n  Heap size: 2g -> 3g\nnode1");
        VERIFY_STORED_RUN(shell(install.arg(u"old"_s)), 0, "node1:\n  Heap size: 3g -> 2g\nnode1");
    }

    void interrupted_installation_is_finished()
    {
        enlargeHeap();
        unzipNextBundle();
        VERIFY_STORED_RUN(shell(u"sh new/das-setup/node.sh install --home interrupted"_s), 0,
                          "Heap size: 2g -> 3g");
        QVERIFY(!QFileInfo::exists(path(u"interrupted/das-setup-work"_s)));
        VERIFY_STORED_RUN(shell(u"diff -r interrupted/repository folders/node1/repository"_s), 0,
                          "");
    }

    void zips_of_1_1_0_take_a_change()
    {
        unpack(u"1.1.0"_s);
        VERIFY_STORED_RUN(run(u"check"_s), 0, "errors: 0");
        VERIFY_STORED_RUN(shell(uR"(sed -i 's/"2g"/"3g"/' orders.dasplan)"_s), 0, "");
        VERIFY_STORED_RUN(bundle(), 0, "Changed files of node1: wso2server.sh\n");
        QCOMPARE(sets().size(), 3);
        QVERIFY(readFile(path(u"bundles/cluster/runbook.html"_s)).value().contains("CHG-1"));
        VERIFY_STORED_RUN(shell(u"unzip -q bundles/node1.zip -d new"_s), 0, "");
        QCOMPARE(namedSettings(), "  Heap size (node1): 2g -> 3g\n"_ba);
    }

    void folders_of_1_1_0_take_a_renewed_certificate_and_an_undo()
    {
        unpack(u"1.1.0"_s);
        VERIFY_STORED_RUN(run(u"diff"_s), 0, "files to change: 0");
        const QByteArray signingKey = readFile(path(u"orders-signing.key"_s)).value();
        VERIFY_STORED_RUN(run(u"keys"_s, {u"--renew"_s}), 0, "Renewed the certificate");
        QCOMPARE(readFile(path(u"orders-signing.key"_s)).value(), signingKey);
        const QStringList options{u"--local"_s, u"--yes"_s};
        VERIFY_STORED_RUN(run(u"deploy"_s, options), 0, "wso2carbon.jks");
        VERIFY_STORED_RUN(run(u"undo"_s, options + QStringList{u"--accept"_s, u"key-change"_s}), 0,
                          "");
        VERIFY_STORED_RUN(run(u"undo"_s, options), 0, "");
        VERIFY_STORED_RUN(shell(u"cat folders/node1/bin/wso2server.sh"_s), 0, "-Xmx1024m");
    }

    void window_finds_its_settings()
    {
        // The settings name the plan by its path.
        const QSettings stored(path(u"home/.config/das-setup/das-setup-wizard.conf"_s),
                               QSettings::IniFormat);
        for (const QString &key : stored.allKeys()) {
            const QVariantMap byPlan = stored.value(key).toMap();
            QSettings().setValue(
                key, byPlan.isEmpty() ? QVariant(stored.value(key).toStringList().replaceInStrings(
                                            kStoredPlanFile, planFile()))
                                      : QVariantMap{{planFile(), byPlan.value(kStoredPlanFile)}});
        }
        QCOMPARE(recentPlanPaths(), QStringList(planFile()));
        QCOMPARE(rememberedLastOutput(planFile()), PlanOutput::Folders);
        QVERIFY(describeRecentPlan(planFile(), QDateTime::currentDateTime())
                    .state.startsWith("The cluster had warnings"_L1));
        PlanSession session;
        QVERIFY_OK(session.open(planFile()));
        QVERIFY(session.shouldRecomputeDefaults());
        QVERIFY(session.visitedSteps().contains(u"nodes"_s) &&
                !session.visitedSteps().contains(u"review"_s));
        QCOMPARE(rememberedBundleFolder(session), u"/srv/orders/bundles"_s);
    }

    void window_recovers_its_draft()
    {
        PlanSession session;
        const PlanRecovery recovery(session,
                                    path(u"home/.local/share/das-setup/das-setup-wizard"_s));
        const RecoveredPlan draft = recovery.findPlanLeftByCrash().value_or(RecoveredPlan());
        QCOMPARE(draft.filePath, kStoredPlanFile);
        QCOMPARE(draft.plan.nodes.value(0).heapSize, u"6g"_s);
        QVERIFY(draft.plan.connections == plan().connections);
    }
};

const test::Registration<TestStoredData, QApplication> registration;

} // namespace das::tst_storeddata

#include "tst_storeddata.moc"
