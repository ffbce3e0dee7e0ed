#include "setup/change/settingrisks.h"
#include "support/bundlescriptfixture.h"
#include "support/exhaustive.h"
#include "support/resultmacros.h"
#include "support/testmain.h"

#include <QTest>

using namespace Qt::StringLiterals;

namespace das::tst_installjournal {

using test::BundleScriptFixture;
using test::FolderSnapshot;
using test::ScriptRun;

namespace {

constexpr unsigned kOtherUid = 4321;

const QStringList kAcceptRemoval{u"--accept"_s, u"removal"_s};

} // namespace

/// Tests the record and the backups that node.sh writes, and how later commands use them.
class TestInstallJournal : public QObject {
    Q_OBJECT

private slots:
    void initTestCase() { BundleScriptFixture::skipUnlessRoot(); }

    void initTestCase_data() { test::addShellRows(); }

    void init()
    {
        m_fixture = std::make_unique<BundleScriptFixture>();
        m_originalFiles = productFiles();
    }

    void second_bundle_applies_over_the_first_and_each_can_be_rolled_back()
    {
        QCOMPARE(install().exitCode, 0);
        const FolderSnapshot filesAfterFirstInstall = productFiles();
        const QString firstId = m_fixture->bundleId;
        regenerateBundleWithNewConfig();
        const ScriptRun secondRun = install();
        QVERIFY2(secondRun.exitCode == 0, qPrintable(secondRun.output));
        // The first bundle changed the start script, but the second bundle does not. The start
        // script must therefore have its original content again. The jars of the first bundle
        // remain.
        FolderSnapshot expected = filesAfterFirstInstall;
        expected[m_fixture->carbonXmlPath].content = "changed again\n";
        expected[m_fixture->launcher] = m_originalFiles[m_fixture->launcher];
        QCOMPARE(test::firstDifference(productFiles(), expected), QString());
        QCOMPARE(install().exitCode, 0);
        QCOMPARE(backupNames().size(), 2);
        QCOMPARE(undo().exitCode, 0);
        QCOMPARE(test::firstDifference(productFiles(), filesAfterFirstInstall), QString());
        VERIFY_RUN(run(u"undo"_s, {firstId}), 2, "[removal]");
        QCOMPARE(test::firstDifference(productFiles(), filesAfterFirstInstall), QString());
        VERIFY_RUN(run(u"undo"_s, kAcceptRemoval + QStringList{firstId}), 0,
                   "No bundle is installed");
        QCOMPARE(test::firstDifference(productFiles(), m_originalFiles), QString());
    }

    void undo_takes_back_only_the_bundle_that_it_names()
    {
        installChanges(1, 2);
        const QString installedId = m_fixture->bundleId;
        VERIFY_RUN(run(u"undo"_s), 2, u"undo "_s + installedId + u" [usage]"_s);
        m_fixture->regenerateBundle(); // The node misses this bundle.
        VERIFY_RUN(undo(), 0, "nothing was taken back");
        QCOMPARE(carbonXml(), "2");
        VERIFY_RUN(run(u"undo"_s, {installedId}), 0, m_fixture->carbonXmlPath);
        VERIFY_RUN(run(u"undo"_s, kAcceptRemoval + QStringList{installedId}), 0,
                   "nothing was taken back");
        QCOMPARE(carbonXml(), "1");
    }

    void bundle_that_changes_no_file_is_recorded_and_undone()
    {
        installChanges(1, 1);
        const QString firstId = m_fixture->bundleId;
        installChanges(1, 1);
        VERIFY_RUN(run(u"status"_s), 1, m_fixture->bundleId);
        QCOMPARE(undo().exitCode, 0);
        VERIFY_RUN(run(u"status"_s), 1, firstId);
        QCOMPARE(carbonXml(), "1");
    }

    void older_bundle_must_be_accepted()
    {
        m_fixture->bundleCount = 10;
        installChanges(1, 1);
        m_fixture->bundleCount = 5;
        regenerateBundleWithNewConfig();
        verifyInstallMustAccept(u"older-bundle"_s);
    }

    void bundle_of_another_node_or_cluster_must_be_accepted()
    {
        m_fixture->plan.cluster.domain = u"first.domain"_s;
        installChanges(1, 1);
        m_fixture->node.id = u"other"_s;
        regenerateBundleWithNewConfig();
        verifyInstallMustAccept(u"other-node"_s);
        m_fixture->plan.cluster.domain = u"other.domain"_s;
        regenerateBundleWithNewConfig();
        verifyInstallMustAccept(u"other-node"_s);
    }

    void risky_change_must_be_accepted_data()
    {
        QTest::addColumn<QString>("risk");
        QTest::addColumn<QStringList>("values");
        QTest::addColumn<QString>("marker");
        QTest::addColumn<QString>("askedBy");
        const char *const log = "repository/logs/wso2carbon.log";
        const char *const workingCopy = "repository/deployment/server/.svn/wc.db";
        const char *const neither = "repository/other";
        const auto addRow = [](QLatin1StringView risk, const char *values, const char *marker,
                               const char *askedBy) {
            QTest::addRow("%s, %s, %s", risk.data(), values, marker)
                << QString(risk) << QString::fromLatin1(values).split(u' ')
                << QString::fromLatin1(marker) << QString::fromLatin1(askedBy);
        };
        addRow(kKeyRisk, "first second", neither, "install undo");
        addRow(kKeyRisk, "default first", neither, "undo");
        addRow(kKeyRisk, "default first", log, "install undo");
        addRow(kAdminPasswordRisk, "first second", neither, "install undo");
        addRow(kAdminPasswordRisk, "default first", log, "undo");
        addRow(kServicePasswordRisk, "first second", log, "install undo");
        addRow(kServicePasswordRisk, "first second", neither, "");
        addRow(kServicePasswordRisk, "none first", log, "");
        addRow(kPurgingRisk, "forever 30", log, "install");
        addRow(kPurgingRisk, "9 10", log, "undo");
        addRow(kPurgingRisk, "forever 30", neither, "");
        addRow(kDataLeftBehindRisk, "first second", log, "install undo");
        addRow(kDataLeftBehindRisk, "none first", log, "undo");
        addRow(kDataLeftBehindRisk, "first second", neither, "");
        addRow(kRegistryLossRisk, "virtual replace", log, "install");
        addRow(kRepositoryRisk, "first second", workingCopy, "install undo");
        addRow(kRepositoryRisk, "first none", workingCopy, "");
        addRow(kRepositoryRisk, "first second", log, "");
        addRow(kTimeZoneRisk, "none UTC", log, "install undo");
    }
    void risky_change_must_be_accepted()
    {
        QFETCH(const QString, risk);
        QFETCH(const QStringList, values);
        QFETCH(const QString, marker);
        QFETCH(const QString, askedBy);
        // The script cannot know this setting. Only the record describes it.
        RecordedSetting setting{u"colour"_s, values[0], values[0], u"Colour"_s};
        setting.risk = risk;
        m_fixture->changes.settings = {setting};
        installChanges(1, 1);
        createOwnFile(marker, {});
        // As in a zip from the product pack, the bundle does not know the node's value.
        m_fixture->changes.settings[0].before = kNoSettingValue;
        m_fixture->changes.settings[0].after = setting.after = values[1];
        regenerateBundleWithNewConfig();
        for (const QString &command : {u"install"_s, u"undo"_s}) {
            QStringList options(command == "undo"_L1 ? 1 : 0, m_fixture->bundleId);
            const QString line = u"  Colour: %1 -> %2"_s.arg(setting.before, setting.after);
            const bool asks = askedBy.contains(command);
            if (asks) {
                const FolderSnapshot before = productFiles();
                VERIFY_RUN(run(command, options), 2, u"with: --accept %1 ["_s.arg(risk));
                QCOMPARE(test::firstDifference(productFiles(), before), QString());
                options += {u"--accept"_s, risk};
            }
            VERIFY_RUN(run(command, options), 0, line + (asks ? u"    "_s : u"\n"_s));
            // The review of a run must foresee the question. It does not know the working copy.
            if (asks || risk != kRepositoryRisk)
                QCOMPARE(findSettingRisks({setting}, {}, marker.endsWith(".log"_L1)),
                         QStringList(asks ? 1 : 0, risk));
            std::swap(setting.before, setting.after);
        }
    }

    void bundle_knows_the_earlier_values_of_a_node_without_a_record_or_of_a_fresh_copy()
    {
        QList<RecordedSetting> &settings = m_fixture->changes.settings;
        settings = {{u"colour"_s, u"red"_s, u"green"_s, u"Colour"_s}};
        m_fixture->regenerateBundle();
        VERIFY_RUN(run(u"install"_s, {u"--check"_s}), 1, "Colour: red -> green\n");
        const ScriptRun first = install();
        VERIFY_RUN(first, 0, "its first configuration");
        QVERIFY2(!first.mentions("Colour") && !first.mentions("written"), qPrintable(first.output));
        const QString firstId = m_fixture->bundleId;

        settings = {{u"colour"_s, u"edited"_s, u"blue"_s, u"Colour"_s}};
        m_fixture->changes.followedDeployment = firstId;
        regenerateBundleWithNewConfig();
        VERIFY_RUN(install(), 0, "Colour: edited -> blue\n");
        const QString secondId = m_fixture->bundleId;

        settings = {{u"colour"_s, u"edited"_s, u"edited"_s, u"Colour"_s}}; // The copy is outdated.
        m_fixture->regenerateBundle();
        VERIFY_RUN(install(), 0, "Colour: blue -> edited\n");
        VERIFY_RUN(undo(), 0, "Colour: edited -> blue\n");

        settings = {{u"colour"_s, kNoSettingValue, kNoSettingValue, u"Colour"_s}};
        m_fixture->regenerateBundle();
        VERIFY_RUN(install(), 0, "Colour: blue -> none\n");
        VERIFY_RUN(undo(), 0, "Colour: none -> blue\n");
        VERIFY_RUN(run(u"undo"_s, {secondId}), 0, "Colour: blue -> edited\n");
        VERIFY_RUN(run(u"undo"_s, {firstId}), 2, "Colour: green -> red\n");
    }

    void edited_file_may_have_a_key_that_no_record_shows()
    {
        m_fixture->changes.settings = {{u"key"_s, kDefaultSettingValue, kDefaultSettingValue,
                                        u"Key"_s, RecordedSetting::Kind::Key,
                                        RestartNeed::ThisServer, kKeyRisk,
                                        m_fixture->carbonXmlPath}};
        installChanges(1, 1);
        createOwnFile(m_fixture->carbonXmlPath, "by hand");
        regenerateBundleWithNewConfig();
        VERIFY_RUN(run(u"install"_s, {u"--accept"_s, u"edited-file"_s}), 2,
                   "with: --accept key-change [");
        QCOMPARE(carbonXml(), "by hand");
    }

    void run_passes_on_only_the_risks_that_the_user_has_confirmed()
    {
        RecordedSetting setting{u"key"_s, u"first"_s, u"second"_s, u"Key"_s};
        setting.risk = kKeyRisk;
        m_fixture->changes.settings = {setting};
        m_fixture->isRunByDasSetup = true;
        QCOMPARE(run(u"install"_s, {u"--check"_s}).exitCode, 1);
        VERIFY_RUN(run(u"install"_s, {u"--accept"_s, kPurgingRisk}), 2, "refusal=key-change");
        QCOMPARE(carbonXml(), "stock\n");
        QCOMPARE(run(u"install"_s, {u"--accept"_s, kKeyRisk}).exitCode, 0);
        QCOMPARE(carbonXml(), "changed\n");
    }

    void no_option_replaces_a_file_of_secure_vault_with_a_plain_one()
    {
        installChanges(1, 1);
        createOwnFile(m_fixture->carbonXmlPath, "<password svns:secretAlias=\"x\"/>");
        regenerateBundleWithNewConfig();
        VERIFY_RUN(
            run(u"install"_s, {u"--accept"_s, u"edited-file"_s, u"--accept"_s, u"secure-vault"_s}),
            2, "[secure-vault]");
    }

    void bundle_that_is_unzipped_over_the_product_is_a_first_installation()
    {
        unzipOverProduct();
        VERIFY_RUN(run(u"status"_s), 1, m_fixture->bundleId);
        VERIFY_RUN(undo(), 2, "[no-backup]");
        const FolderSnapshot unzippedFiles = productFiles();
        regenerateBundleWithNewConfig();
        VERIFY_RUN(install(), 0, m_fixture->launcher); // This file gets its original back.
        QCOMPARE(productFiles()[m_fixture->launcher], m_originalFiles[m_fixture->launcher]);
        QCOMPARE(undo().exitCode, 0);
        QCOMPARE(test::firstDifference(productFiles(), unzippedFiles), QString());
        QCOMPARE(undoAll().exitCode, 0);
        QCOMPARE(carbonXml(), "stock\n");
        QCOMPARE(productFiles().keys(), m_originalFiles.keys());
    }

    void originals_are_restored_without_any_backup()
    {
        QCOMPARE(install().exitCode, 0);
        installChanges(1, 2);
        QVERIFY(QDir(m_fixture->home + u"/das-setup-backup"_s).removeRecursively());
        VERIFY_RUN(undo(), 2, "[no-backup]");
        VERIFY_RUN(run(u"undo"_s, {u"all"_s}), 2, "[removal]");
        VERIFY_RUN(undoAll(), 0, "No bundle is installed");
        QCOMPARE(test::firstDifference(productFiles(), m_originalFiles), QString());
        QCOMPARE(
            QDir(m_fixture->home).entryList(QDir::AllEntries | QDir::Hidden | QDir::NoDotAndDotDot),
            (QStringList{u"bin"_s, u"repository"_s}));
    }

    void second_bundle_refuses_to_overwrite_edited_files()
    {
        QCOMPARE(install().exitCode, 0);
        for (const QString &path : {m_fixture->carbonXmlPath, m_fixture->launcher}) {
            regenerateBundleWithNewConfig();
            const QByteArray installedContent = readFile(m_fixture->home + u'/' + path).value();
            BundleScriptFixture::createFile(m_fixture->home + u'/' + path, "by hand");
            const FolderSnapshot before = productFiles();
            const ScriptRun refusedRun = install();
            QCOMPARE(refusedRun.exitCode, 2);
            QVERIFY2(refusedRun.output.contains(path + u" was edited"_s),
                     qPrintable(refusedRun.output));
            QCOMPARE(test::firstDifference(productFiles(), before), QString());
            BundleScriptFixture::createFile(m_fixture->home + u'/' + path, installedContent);
        }
    }

    void last_five_installations_can_be_undone_and_the_originals_restored()
    {
        QCOMPARE(install().exitCode, 0);
        const QStringList ids = installChanges(0, 7);
        QCOMPARE(backupNames().size(), 5);
        for (int version = 7; version > 2; --version) {
            QCOMPARE(run(u"undo"_s, {ids.at(version)}).exitCode, 0);
            QCOMPARE(carbonXml(), QByteArray::number(version - 1));
        }
        VERIFY_RUN(run(u"undo"_s, {ids.at(2)}), 2, "[no-backup]");
        QCOMPARE(undoAll().exitCode, 0);
        QCOMPARE(test::firstDifference(productFiles(), m_originalFiles), QString());
    }

    void edit_is_not_mistaken_for_the_original_after_its_backup_is_gone()
    {
        installChanges(1, 1);
        createOwnFile(m_fixture->carbonXmlPath, "edit");
        installChanges(2, 8, "edit");
        regenerateBundleWithNewConfig();
        VERIFY_RUN(install(), 2, "[edited-file]");
    }

    void old_backup_is_kept_if_it_has_an_edit_a_keystore_or_a_foreign_jar_data()
    {
        QTest::addColumn<QString>("path");
        QTest::newRow("edit") << "repository/conf/carbon.xml";
        QTest::newRow("keystore") << "repository/resources/security/wso2carbon.jks";
        QTest::newRow("jar") << "repository/components/lib/mysql-connector-java-5.1.34.jar";
    }
    void old_backup_is_kept_if_it_has_an_edit_a_keystore_or_a_foreign_jar()
    {
        QFETCH(const QString, path);
        installChanges(1, 1);
        createOwnFile(path, "valuable");
        if (path.endsWith(".jks"_L1))
            m_fixture->changes.files.append({path, "valuable", "new key", 0600, false, true, {}});
        else if (path.endsWith(".jar"_L1))
            m_fixture->changes.files.append({path, "valuable", {}, 0644, false, true, {}});
        m_fixture->regenerateBundle();
        VERIFY_RUN(run(u"install"_s, {u"--accept"_s, u"edited-file"_s}), 0, path);
        installChanges(2, 7);
        const QDir backups(m_fixture->home + u"/das-setup-backup"_s);
        const QString kept = backups.entryList({u"kept-1002-*"_s}).value(0);
        QCOMPARE(readFile(backups.filePath(kept + u'/' + path)).value_or(""), "valuable");
    }

    void damaged_backup_is_not_restored()
    {
        installChanges(1, 2);
        const FolderSnapshot before = productFiles();
        const QString backup = u"das-setup-backup/"_s + backupNames().last();
        createOwnFile(backup + u'/' + m_fixture->carbonXmlPath, {});
        VERIFY_RUN(undo(), 3, "a file is damaged");
        createOwnFile(backup + u"/changes.txt"_s, {});
        VERIFY_RUN(undo(), 2, "[damaged]");
        QCOMPARE(test::firstDifference(productFiles(), before), QString());
        QCOMPARE(backupNames().size(), 2);
    }

    void lock_refuses_a_second_run_unless_its_owner_has_exited()
    {
        QCOMPARE(install().exitCode, 0);
        const FolderSnapshot before = productFiles();
        regenerateBundleWithNewConfig();
        const QByteArray startTime = readFile(u"/proc/self/stat"_s)->split(' ').at(21);
        const QString lock = u".das-setup-lock.%1:"_s.arg(::getpid());
        createOwnFile(lock + QString::fromLatin1(startTime), {});
        for (const QString &command : {u"install"_s, u"undo"_s, u"start"_s})
            VERIFY_RUN(run(command), 2, u"Process %1 is working"_s.arg(::getpid()));
        QCOMPARE(test::firstDifference(productFiles(), before), QString());

        // With another start time, the lock is that of an earlier process with the same number.
        QVERIFY(QDir(m_fixture->home).rename(lock + QString::fromLatin1(startTime), lock + u'1'));
        QCOMPARE(install().exitCode, 0);
        QVERIFY(!QDir(m_fixture->home).exists(lock + u'1'));
    }

    void closed_output_pipe_does_not_interrupt_install()
    {
        QFETCH_GLOBAL(QStringList, shell);
        QProcess pipe;
        pipe.setChildProcessModifier(
            [] { BundleScriptFixture::becomeUser(BundleScriptFixture::kInstallationOwnerUid); });
        pipe.start(u"bash"_s,
                   QStringList{u"-c"_s, u"\"$@\" | true; exit ${PIPESTATUS[0]}"_s, u"-"_s} + shell +
                       m_fixture->arguments(u"install"_s));
        QVERIFY(pipe.waitForFinished());
        QCOMPARE(pipe.exitCode(), 0);
        QCOMPARE(run(u"install"_s, {u"--check"_s}).exitCode, 0);
        QCOMPARE(undo(kAcceptRemoval).exitCode, 0);
        QCOMPARE(test::firstDifference(productFiles(), m_originalFiles), QString());
    }

    void owner_can_roll_back_what_root_applied()
    {
        m_fixture->isRunByDasSetup = true;
        VERIFY_RUN(install(), 0, "changed=yes");
        m_fixture->isRunByDasSetup = false;
        VERIFY_RUN(undo(kAcceptRemoval), 0, "No bundle is installed");
        QCOMPARE(test::firstDifference(productFiles(), m_originalFiles), QString());

        QCOMPARE(install().exitCode, 0);
        QCOMPARE(::chown(qPrintable(m_fixture->home + u"/das-setup-backup"_s), 0, 0), 0);
        VERIFY_RUN(undo(kAcceptRemoval), 2, "cannot be opened");
    }

    void user_other_than_the_owner_is_refused()
    {
        QCOMPARE(::chmod(qPrintable(m_fixture->home), 0777), 0);
        for (const unsigned user : {0U, kOtherUid}) {
            QCOMPARE(::chown(qPrintable(m_fixture->bundle), user, user), 0);
            for (const char *command : {"check", "install", "undo", "start", "stop", "status"})
                VERIFY_RUN(run(QString::fromLatin1(command)), 2, "[other-user]");
        }
        m_fixture->isRunByDasSetup = true;
        VERIFY_RUN(run(u"install"_s, {}, [] { BundleScriptFixture::becomeUser(kOtherUid); }), 2,
                   "belongs to 1234");
        QCOMPARE(
            QDir(m_fixture->home).entryList({u"*das-setup*"_s}, QDir::AllEntries | QDir::Hidden),
            QStringList());
    }

    void unzipped_file_with_a_password_gets_mode_0600()
    {
        m_fixture->changes.files.first().mode = 0600;
        m_fixture->regenerateBundle();
        unzipOverProduct();
        // Some programs for unzipping lose the modes.
        QCOMPARE(::chmod(qPrintable(m_fixture->home + u'/' + m_fixture->carbonXmlPath), 0644), 0);
        QCOMPARE(install().exitCode, 0);
        QCOMPARE(productFiles()[m_fixture->carbonXmlPath].mode & 0777U, 0600U);
    }

private:
    ScriptRun run(const QString &command, const QStringList &options = {},
                  const std::function<void()> &prepare = {}) const
    {
        QFETCH_GLOBAL(QStringList, shell);
        return m_fixture->run(shell, command, options, {}, prepare);
    }
    ScriptRun install() const { return run(u"install"_s); }
    ScriptRun undo(const QStringList &options = {}) const
    {
        return run(u"undo"_s, QStringList{m_fixture->bundleId} + options);
    }
    ScriptRun undoAll() const { return run(u"undo"_s, QStringList{u"all"_s} + kAcceptRemoval); }
    QByteArray carbonXml() const { return productFiles().value(m_fixture->carbonXmlPath).content; }
    FolderSnapshot productFiles() const
    {
        return BundleScriptFixture::snapshotProductFiles(m_fixture->home);
    }

    void createOwnFile(const QString &path, const QByteArray &bytes) const
    {
        BundleScriptFixture::createFile(m_fixture->home + u'/' + path, bytes);
        m_fixture->chownInstallationFolder(BundleScriptFixture::kInstallationOwnerUid);
    }

    void unzipOverProduct() const
    {
        QCOMPARE(
            QProcess::execute(u"cp"_s, {u"-a"_s, m_fixture->bundle + u"/."_s, m_fixture->home}), 0);
    }

    /// Verifies that the bundle is refused without a change, unless `refusal` is accepted.
    void verifyInstallMustAccept(const QString &refusal) const
    {
        const FolderSnapshot before = test::snapshotTree(m_fixture->home);
        VERIFY_RUN(run(u"install"_s, kAcceptRemoval), 2, u'[' + refusal + u']');
        QCOMPARE(test::firstDifference(test::snapshotTree(m_fixture->home), before), QString());
        VERIFY_RUN(run(u"install"_s, {u"--accept"_s, refusal}), 0, m_fixture->bundleId);
    }

    void regenerateBundleWithNewConfig() const
    {
        m_fixture->changes.files = {
            {m_fixture->carbonXmlPath, "stock\n", "changed again\n", 0644, false, false, {}}};
        m_fixture->regenerateBundle();
    }

    /// Installs bundles that replace `original` in carbon.xml with each number up to `last`.
    /// Returns their IDs.
    QStringList installChanges(int first, int last, const QByteArray &original = "stock\n") const
    {
        QStringList ids;
        for (int version = first; version <= last; ++version) {
            m_fixture->changes.files.first().before = original;
            m_fixture->changes.files.first().after = QByteArray::number(version);
            m_fixture->regenerateBundle();
            const ScriptRun installation = install();
            if (installation.exitCode != 0)
                QTest::qFail(qPrintable(installation.output), __FILE__, __LINE__);
            ids.append(m_fixture->bundleId);
        }
        return ids;
    }

    QStringList backupNames() const
    {
        return QDir(m_fixture->home + u"/das-setup-backup"_s)
            .entryList(QDir::Dirs | QDir::NoDotAndDotDot, QDir::Name);
    }

    std::unique_ptr<BundleScriptFixture> m_fixture;
    FolderSnapshot m_originalFiles;
};

const test::Registration<TestInstallJournal> registration;

} // namespace das::tst_installjournal

#include "tst_installjournal.moc"
