#include "support/hostscriptfixture.h"

#include "support/exhaustive.h"
#include "support/testmain.h"

#include <QTest>

using namespace Qt::StringLiterals;

namespace das::tst_nodescript {

using test::BundleScriptFixture;
using test::FolderSnapshot;
using test::ScriptRun;

namespace {

constexpr unsigned kDaemonUid = 1; ///< A user that every Debian has.

} // namespace

/// Runs a command of the script, and verifies its exit code.
#define VERIFY_EXIT(expected, ...)                                                                 \
    do {                                                                                           \
        m_lastRun = run(__VA_ARGS__);                                                              \
        QVERIFY2(m_lastRun.exitCode == (expected),                                                 \
                 qPrintable(u"%1: %2"_s.arg(m_lastRun.exitCode).arg(m_lastRun.output)));           \
    } while (false)

/// Tests what the script of a deployment does besides writing files: the product pack, the
/// deployment lock, the hosts file and restarts.
class TestNodeScript : public QObject {
    Q_OBJECT

    std::unique_ptr<BundleScriptFixture> m_fixture;
    ScriptRun m_lastRun;
    QString m_hostsFile;

    /// Runs `command` with the `options`, which are separated by spaces.
    ScriptRun run(const QString &command, const QString &options = {}) const
    {
        QFETCH_GLOBAL(const QStringList, shell);
        return m_fixture->run(shell, command, options.split(u' ', Qt::SkipEmptyParts));
    }

    QByteArray configFileContent() const
    {
        return readFile(m_fixture->home + u'/' + m_fixture->carbonXmlPath).value_or(QByteArray());
    }

    /// Creates a tar archive of the installation folder. Returns the options with which the script
    /// unpacks that archive for the user "daemon".
    QString createPack() const
    {
        const QString pack = m_fixture->folder.filePath(u"pack.tar"_s);
        QProcess::execute(u"tar"_s, {u"-cf"_s, pack, u"-C"_s, m_fixture->home, u"."_s});
        return u"--owner daemon --run 1 --acquire --pack "_s + pack;
    }

    /// Creates a hosts file, and returns the option that makes the script maintain it.
    QString createHostsFile(const QByteArray &content)
    {
        m_hostsFile = m_fixture->folder.filePath(u"hosts"_s);
        BundleScriptFixture::createFile(m_hostsFile, content);
        return u"--hosts-file "_s + m_hostsFile;
    }

    QByteArray hostsFileContent() const { return readFile(m_hostsFile).value(); }

    void useHostName(const QString &name, const QString &address = u"192.0.2.1"_s) const
    {
        m_fixture->plan.hosts = {{name, address}};
        m_fixture->regenerateBundle();
    }

private slots:
    void initTestCase() { BundleScriptFixture::skipUnlessRoot(); }

    void initTestCase_data() { test::addShellRows(); }

    void init()
    {
        m_fixture = std::make_unique<BundleScriptFixture>(QDir::tempPath(), kDaemonUid);
        test::useHostScript(*m_fixture);
    }

    void pack_is_unpacked_into_a_missing_folder_and_removed()
    {
        const QString options = createPack();
        m_fixture->home = m_fixture->folder.filePath(u"new/it's das"_s);
        VERIFY_EXIT(1, u"install"_s, options + u" --check"_s);
        QVERIFY(!QFileInfo::exists(m_fixture->home));
        VERIFY_EXIT(0, u"install"_s, options);
        QCOMPARE(configFileContent(), QByteArray("changed\n"));
        QCOMPARE(QFileInfo(m_fixture->home + u"/bin/version.txt"_s).ownerId(), kDaemonUid);
        VERIFY_EXIT(0, u"stop"_s, u"--undo --to - --run 1"_s);
        QVERIFY2(!QFileInfo::exists(m_fixture->folder.filePath(u"new"_s)),
                 qPrintable(m_lastRun.output));
    }

    void existing_empty_folder_is_used_for_unpacking_and_kept_on_undo()
    {
        const QString options = createPack();
        m_fixture->home = m_fixture->folder.filePath(u"empty"_s);
        QVERIFY(QDir().mkpath(m_fixture->home + u"/lost+found"_s));
        VERIFY_EXIT(0, u"install"_s, options);
        QCOMPARE(configFileContent(), QByteArray("changed\n"));
        VERIFY_EXIT(0, u"stop"_s, u"--undo --to - --run 1"_s);
        QCOMPARE(QDir(m_fixture->home).entryList(QDir::AllEntries | QDir::NoDotAndDotDot),
                 QStringList{u"lost+found"_s});
    }

    void unpacked_folder_with_new_data_is_renamed_instead_of_removed()
    {
        const QString options = createPack();
        m_fixture->home = m_fixture->folder.filePath(u"das"_s);
        VERIFY_EXIT(0, u"install"_s, options);
        BundleScriptFixture::createFile(m_fixture->home + u"/data"_s, "events");
        VERIFY_EXIT(0, u"stop"_s, u"--undo --to - --run 1"_s);
        QVERIFY(!QFileInfo::exists(m_fixture->home));
        const QString renamedInstallationFolder =
            m_lastRun.output.section(u"kept_folder="_s, 1).trimmed();
        QVERIFY2(QFileInfo::exists(renamedInstallationFolder + u"/data"_s),
                 qPrintable(m_lastRun.output));
    }

    void unpacking_that_lost_its_connection_leaves_a_later_installation_alone()
    {
        const QString options = createPack();
        m_fixture->home = m_fixture->folder.filePath(u"das"_s);
        QProcess stalled;
        stalled.start(u"sh"_s,
                      m_fixture->arguments(u"install"_s, (options + u" --pack -"_s).split(u' ')));
        QTRY_VERIFY_WITH_TIMEOUT(QFileInfo::exists(m_fixture->home + u"/das-setup-state/pack"_s),
                                 60000);
        VERIFY_EXIT(0, u"install"_s, options);
        stalled.closeWriteChannel();
        QVERIFY(stalled.waitForFinished(-1));
        QCOMPARE(stalled.exitCode(), 2);
        QCOMPARE(configFileContent(), QByteArray("changed\n"));
    }

    void repeated_installation_still_reports_the_change_of_its_run()
    {
        for (int attempt = 0; attempt < 2; ++attempt)
            VERIFY_RUN(run(u"install"_s, u"--run 1 --acquire"_s), 0, "changed=yes");
        QCOMPARE(QDir(m_fixture->home + u"/das-setup-backup"_s).entryList({u"1*"_s}).size(), 1);
    }

    void server_with_secure_vault_is_not_stopped_for_a_start_that_must_fail()
    {
        m_fixture->addFakeStartScript();
        const QString passwordFile = m_fixture->home + u"/password-tmp"_s;
        BundleScriptFixture::createFile(passwordFile, "wso2carbon");
        BundleScriptFixture::createFile(
            m_fixture->home + u"/repository/conf/security/secret-conf.properties"_s,
            "carbon.secretProvider=org.wso2.carbon.securevault.DefaultSecretCallbackHandler\n");
        m_fixture->chownInstallationFolder(kDaemonUid);
        VERIFY_EXIT(0, u"start"_s);
        QVERIFY(QFile::remove(passwordFile)); // The real server deletes it.
        VERIFY_EXIT(2, u"restart"_s);
        QVERIFY(m_lastRun.output.contains(passwordFile));
        VERIFY_EXIT(0, u"start"_s);
        VERIFY_EXIT(0, u"stop"_s);
        VERIFY_EXIT(2, u"start"_s);
    }

    void process_that_stays_after_the_shutdown_is_killed_data()
    {
        QTest::addColumn<QString>("command");
        QTest::newRow("stop") << "stop";
        QTest::newRow("start") << "start";
    }

    void process_that_stays_after_the_shutdown_is_killed()
    {
        QFETCH(const QString, command);
        m_fixture->plan.ssh.timeoutSeconds = 4;
        m_fixture->regenerateBundle();
        m_fixture->addFakeStartScript();
        const QString launcher = m_fixture->home + u"/bin/wso2server.sh"_s;
        BundleScriptFixture::createFile(
            launcher, readFile(launcher)->replace("sh -c '", "sh -c 'trap \"\" TERM; "));
        m_fixture->chownInstallationFolder(kDaemonUid);
        VERIFY_EXIT(0, u"start"_s);
        const QString processFile = m_fixture->home + u"/wso2carbon.pid"_s;
        const QString arguments =
            u"/proc/%1/cmdline"_s.arg(readFile(processFile)->trimmed().toInt());
        VERIFY_EXIT(3, u"stop"_s); // A server that is still shutting down is never killed.
        QVERIFY(!readFile(arguments)->isEmpty());

        QFile log(m_fixture->home + u"/repository/logs/wso2carbon.log"_s);
        QVERIFY(log.open(QIODevice::Append) && log.write("Halting JVM\n") > 0 && log.flush());
        VERIFY_EXIT(0, command);
        QVERIFY2(m_lastRun.output.contains("warning=the server had ended its work"_L1),
                 qPrintable(m_lastRun.output));
        QCOMPARE(readFile(arguments).value_or(QByteArray()), QByteArray());
        QCOMPARE(m_lastRun.output.contains("started_in=1"_L1), command == "start"_L1);
    }

    void killed_deletion_of_a_folder_is_finished_by_the_next_undo()
    {
        // Only root may kill all processes of the script.
        const QString options = createPack() + u" --owner root"_s;
        m_fixture->home = m_fixture->folder.filePath(u"das"_s);
        VERIFY_EXIT(0, u"install"_s, options);
        // This rm deletes a part of the product, and then kills the script.
        const QString rm = m_fixture->folder.filePath(u"shell/rm"_s);
        BundleScriptFixture::createFile(
            rm,
            "#!/bin/dash\ncase $* in */./bin*) /bin/rm -rf \"${3%/*}/bin\"; kill -KILL 0 ;; "
            "esac\nexec /bin/rm \"$@\"\n",
            0755);
        QFETCH_GLOBAL(const QStringList, shell);
        m_fixture->run(shell, u"stop"_s, {u"--undo"_s, u"--to"_s, u"-"_s}, {}, [] { ::setsid(); });
        QVERIFY(QFile::remove(rm));
        QVERIFY(QFileInfo::exists(m_fixture->home + u"/repository"_s));
        VERIFY_EXIT(0, u"stop"_s, u"--undo --to -"_s);
        QCOMPARE(QDir(m_fixture->folder.path()).entryList({u"das"_s, u"das.*"_s}), QStringList());
    }

    void refused_change_of_the_files_does_not_stop_the_server()
    {
        m_fixture->addFakeStartScript();
        m_fixture->chownInstallationFolder(kDaemonUid);
        VERIFY_EXIT(0, u"install"_s);
        VERIFY_EXIT(0, u"start"_s);
        const QString processFile = m_fixture->home + u"/wso2carbon.pid"_s;
        const QString process = u"/proc/"_s + QString::fromLatin1(readFile(processFile)->trimmed());
        const auto verifyRefusals = [&](const QStringList &commands) {
            for (const QString &command : commands) {
                VERIFY_EXIT(2, command.section(u' ', 0, 0), command.section(u' ', 1));
                QVERIFY2(!readFile(process + u"/cmdline"_s).value_or(QByteArray()).isEmpty(),
                         qPrintable(command));
            }
        };
        const QStringList undos{u"restart --undo --to -"_s, u"stop --undo --to -"_s,
                                u"undo --to -"_s};
        const QString carbonXml = m_fixture->home + u'/' + m_fixture->carbonXmlPath;
        BundleScriptFixture::createFile(carbonXml, "edited");
        verifyRefusals(undos + QStringList{u"restart --install"_s, u"install"_s});
        BundleScriptFixture::createFile(carbonXml, "changed\n");
        QVERIFY(QFile::resize(
            m_fixture->home + u"/das-setup-backup/1001-%1/changes.txt"_s.arg(m_fixture->bundleId),
            0));
        verifyRefusals({u"restart --undo --to 0"_s});
        VERIFY_EXIT(0, u"stop"_s);
    }

    void pack_that_is_cut_off_between_two_files_is_refused()
    {
        QVERIFY(QFile::remove(m_fixture->home + u"/bin/version.txt"_s));
        const QString options = createPack();
        m_fixture->home = m_fixture->folder.filePath(u"das"_s);
        VERIFY_EXIT(2, u"install"_s, options);
        QVERIFY(!QFileInfo::exists(m_fixture->home));
    }

    void damaged_pack_leaves_no_folder()
    {
        const QString options = createPack();
        BundleScriptFixture::createFile(m_fixture->folder.filePath(u"pack.tar"_s),
                                        QByteArray(2000, 'x'));
        m_fixture->home = m_fixture->folder.filePath(u"das"_s);
        VERIFY_EXIT(2, u"install"_s, options);
        QVERIFY(!QFileInfo::exists(m_fixture->home));
    }

    void deployment_lock_admits_one_run_at_a_time()
    {
        VERIFY_EXIT(0, u"lock"_s, u"--run first --by alice --acquire"_s);
        VERIFY_EXIT(2, u"install"_s, u"--run second --by bob --acquire"_s);
        QVERIFY2(m_lastRun.output.contains("(alice)"_L1), qPrintable(m_lastRun.output));
        VERIFY_EXIT(2, u"lock"_s, u"--run second --acquire --take-over third"_s);
        VERIFY_EXIT(0, u"lock"_s, u"--run second --by bob --acquire --take-over first"_s);

        VERIFY_EXIT(2, u"install"_s, u"--run first"_s);
        VERIFY_EXIT(2, u"stop"_s, u"--run first"_s);
        QCOMPARE(configFileContent(), QByteArray("stock\n"));
        VERIFY_EXIT(0, u"unlock"_s, u"--run first"_s);
        VERIFY_EXIT(0, u"inspect"_s);
        QVERIFY2(m_lastRun.output.contains("lock=second bob\n"_L1), qPrintable(m_lastRun.output));

        VERIFY_EXIT(0, u"install"_s, u"--run second --seen-record -"_s);
        VERIFY_EXIT(0, u"unlock"_s, u"--run second --finished --deployment d1"_s);
        QVERIFY(
            readFile(m_fixture->home + u"/das-setup-state/history"_s)->contains("finished=d1\n"));
        VERIFY_EXIT(2, u"lock"_s, u"--run third --acquire --seen-record -"_s);
        VERIFY_EXIT(0, u"lock"_s, u"--run third --acquire"_s);
    }

    void hosts_block_is_added_replaced_and_removed()
    {
        const QByteArray original = "127.0.0.1 localhost\n";
        const QString option = createHostsFile(original);
        for (const QString &address : {u"192.0.2.1"_s, u"192.0.2.2"_s}) {
            useHostName(u"db.example.com"_s, address);
            VERIFY_EXIT(0, u"install"_s, option);
            const QByteArray lines = hostsFileContent();
            QVERIFY2(lines.startsWith(original + "# BEGIN das-setup "), lines.constData());
            QVERIFY(lines.contains('\n' + address.toUtf8() + " db.example.com\n"));
            QCOMPARE(lines.count("db.example.com"), 1);
        }
        const QByteArray linesBeforeRepetition = hostsFileContent();
        VERIFY_EXIT(0, u"install"_s, option);
        QCOMPARE(hostsFileContent(), linesBeforeRepetition);
        VERIFY_EXIT(0, u"stop"_s, option + u" --undo --to -"_s);
        QCOMPARE(hostsFileContent(), original);
    }

    void two_clusters_with_one_domain_have_their_own_hosts_blocks()
    {
        const QString option = createHostsFile({});
        useHostName(u"db.example.com"_s);
        VERIFY_EXIT(0, u"install"_s, option);
        const QByteArray linesOfFirstCluster = hostsFileContent();

        const std::unique_ptr<BundleScriptFixture> firstCluster = std::move(m_fixture);
        init();
        useHostName(u"other.example.com"_s);
        VERIFY_EXIT(0, u"install"_s, option);
        const QByteArray lines = hostsFileContent();
        QVERIFY2(lines.startsWith(linesOfFirstCluster) && lines.contains("other.example.com"),
                 lines.constData());
        VERIFY_EXIT(0, u"stop"_s, option + u" --undo --to -"_s);
        QCOMPARE(hostsFileContent(), linesOfFirstCluster);
    }

    void spark_link_of_another_cluster_is_not_replaced()
    {
        const BundleScriptFixture otherCluster;
        const QString link = m_fixture->folder.filePath(u"link"_s);
        QVERIFY(QFile::link(otherCluster.home, link));
        m_fixture->plan.spark.symbolicLink = link;
        m_fixture->regenerateBundle();
        VERIFY_EXIT(2, u"install"_s);
        QVERIFY2(m_lastRun.output.contains("leads to another server"_L1),
                 qPrintable(m_lastRun.output));
        QCOMPARE(QFileInfo(link).symLinkTarget(), otherCluster.home);
    }

    void copy_of_the_script_works_without_the_bundle()
    {
        const FolderSnapshot before = BundleScriptFixture::snapshotProductFiles(m_fixture->home);
        VERIFY_EXIT(0, u"install"_s);
        QVERIFY(QDir(m_fixture->bundle).removeRecursively());
        m_fixture->bundle = m_fixture->home;
        m_fixture->isRunByDasSetup = false;
        VERIFY_RUN(run(u"status"_s), 1, "is stopped");
        VERIFY_EXIT(0, u"install"_s);
        QCOMPARE(configFileContent(), QByteArray("changed\n"));
        VERIFY_EXIT(0, u"undo"_s, m_fixture->bundleId + u" --accept removal"_s);
        QCOMPARE(test::firstDifference(BundleScriptFixture::snapshotProductFiles(m_fixture->home),
                                       before),
                 QString());
        QVERIFY(!QFileInfo::exists(m_fixture->script()));
    }

    void other_file_in_the_folder_of_the_record_is_back_after_an_undo()
    {
        BundleScriptFixture::createFile(m_fixture->home + u"/das-setup/mine.sh"_s, "true\n");
        m_fixture->chownInstallationFolder(kDaemonUid);
        VERIFY_EXIT(0, u"install"_s);
        VERIFY_EXIT(0, u"undo"_s, u"--to -"_s);
        QVERIFY(QFileInfo::exists(m_fixture->home + u"/das-setup/mine.sh"_s));
    }

    void copy_of_the_script_acts_on_the_folder_that_it_lies_in()
    {
        m_fixture->node.home = u"/another/folder"_s;
        m_fixture->isRunByDasSetup = false;
        m_fixture->chownInstallationFolder(0);
        m_fixture->regenerateBundle();
        VERIFY_EXIT(0, u"install"_s);
        QCOMPARE(QProcess::execute(u"sh"_s, {m_fixture->home + u"/das-setup/node.sh"_s, u"undo"_s,
                                             u"all"_s, u"--accept"_s, u"removal"_s}),
                 0);
        QCOMPARE(configFileContent(), QByteArray("stock\n"));
    }

    void script_of_a_bundle_lacks_the_commands_of_a_deployment()
    {
        m_fixture->isRunByDasSetup = false;
        for (const QString &command :
             {u"lock"_s, u"inspect"_s, u"stream"_s, u"close"_s, u"restart"_s})
            VERIFY_EXIT(2, command);
    }

    void change_that_is_cut_off_is_refused()
    {
        m_fixture->editScript = [](const QByteArray &script) {
            return "set -- \"$@\" --files 9000000\n" + script;
        };
        VERIFY_EXIT(2, u"install"_s);
        QVERIFY2(m_lastRun.output.contains("have not arrived"_L1), qPrintable(m_lastRun.output));
        QCOMPARE(configFileContent(), QByteArray("stock\n"));
    }

    void restart_restores_the_old_files_if_the_server_fails_with_the_new_ones()
    {
        m_fixture->addFakeStartScript();
        const QString launcher = m_fixture->home + u"/bin/wso2server.sh"_s;
        BundleScriptFixture::createFile(launcher, "! grep changed repository/conf/* || exit 1\n" +
                                                      readFile(launcher).value_or(QByteArray()));
        m_fixture->chownInstallationFolder(kDaemonUid);
        VERIFY_EXIT(0, u"start"_s);
        VERIFY_EXIT(1, u"restart"_s, u"--install"_s);
        QCOMPARE(configFileContent(), QByteArray("stock\n"));

        m_fixture->changes.files.first().after = "better\n";
        m_fixture->regenerateBundle();
        VERIFY_EXIT(0, u"restart"_s, u"--install --job 1"_s);
        QCOMPARE(configFileContent(), QByteArray("better\n"));
        const QByteArray pidBeforeRepeatedRestart =
            readFile(m_fixture->home + u"/wso2carbon.pid"_s).value_or(QByteArray());
        // Repeating a restart with the same job ID must not restart the server again.
        VERIFY_EXIT(0, u"restart"_s, u"--install --job 1"_s);
        QCOMPARE(readFile(m_fixture->home + u"/wso2carbon.pid"_s).value_or(QByteArray()),
                 pidBeforeRepeatedRestart);
        VERIFY_EXIT(0, u"restart"_s, u"--undo --to -"_s);
        QCOMPARE(configFileContent(), QByteArray("stock\n"));
    }
};

const test::Registration<TestNodeScript> registration;

} // namespace das::tst_nodescript

#include "tst_nodescript.moc"
