#include "support/exhaustive.h"
#include "support/hostscriptfixture.h"
#include "support/testmain.h"

#include <QTest>

using namespace Qt::StringLiterals;

namespace das::tst_rootguards {

using test::BundleScriptFixture;
using test::ScriptRun;

namespace {

constexpr unsigned kServerUid = 1; ///< The user "daemon", whom every Debian has.
constexpr unsigned kOtherUid = 2;  ///< The user "bin".

} // namespace

/// Tests that the server's user cannot make a deployment use the privileges of root outside the
/// installation folder. All folders are temporary, and "elsewhere" is an empty one of root.
class TestRootGuards : public QObject {
    Q_OBJECT

    std::unique_ptr<BundleScriptFixture> m_fixture;

    QString path(const QString &name) const { return m_fixture->folder.filePath(name); }

    void createFolder(const QString &name, unsigned owner, unsigned mode = 0755) const
    {
        QVERIFY(QDir().mkpath(path(name)));
        QCOMPARE(::chown(qPrintable(path(name)), owner, owner), 0);
        QCOMPARE(::chmod(qPrintable(path(name)), mode), 0);
    }

    ScriptRun run(const QString &command, const QStringList &options = {}) const
    {
        QFETCH_GLOBAL(const QStringList, shell);
        return m_fixture->run(shell, command, options);
    }

    /// Unpacks the product into the folder `name` for the server's user, and installs the files.
    ScriptRun installInto(const QString &name)
    {
        QProcess::execute(u"tar"_s, {u"-cf"_s, path(u"pack"_s), u"-C"_s, m_fixture->home, u"."_s});
        m_fixture->home = path(name);
        return run(u"install"_s, {u"--owner"_s, u"daemon"_s, u"--pack"_s, path(u"pack"_s)});
    }

    bool isEmptyFolderOfRoot(const QString &name) const
    {
        return QFileInfo(path(name)).isDir() && QFileInfo(path(name)).ownerId() == 0 &&
               QDir(path(name)).isEmpty();
    }

private slots:
    void initTestCase() { BundleScriptFixture::skipUnlessRoot(); }

    void initTestCase_data() { test::addShellRows(); }

    void init()
    {
        m_fixture = std::make_unique<BundleScriptFixture>(QDir::tempPath(), kServerUid);
        test::useHostScript(*m_fixture);
        createFolder(u"user"_s, kServerUid);
        createFolder(u"elsewhere"_s, 0);
    }

    void link_of_another_user_does_not_lead_root_into_its_own_folder_data()
    {
        QTest::addColumn<QString>("home");
        QTest::newRow("the link is the installation folder") << u"user/link"_s;
        QTest::newRow("the link is its parent") << u"user/link/das"_s;
        QTest::newRow("a link of root leads to the link") << u"link-of-root"_s;
        QTest::newRow("the link is in a folder that its group can write") << u"shared/link"_s;
    }
    void link_of_another_user_does_not_lead_root_into_its_own_folder()
    {
        QFETCH(const QString, home);
        createFolder(u"shared"_s, 0, 0775);
        QVERIFY(QFile::link(path(u"elsewhere"_s), path(u"user/link"_s)) &&
                QFile::link(path(u"elsewhere"_s), path(u"shared/link"_s)) &&
                QFile::link(u"user/link"_s, path(u"link-of-root"_s)));
        const ScriptRun installation = installInto(home);
        const ScriptRun check = run(u"check"_s, {u"--no-host-check"_s});
        for (const ScriptRun &refused : {installation, check}) {
            QVERIFY2(refused.exitCode == 2, qPrintable(refused.output));
            QVERIFY2(refused.output.contains("another user can change that path"_L1),
                     qPrintable(refused.output));
        }
        QVERIFY(isEmptyFolderOfRoot(u"elsewhere"_s));
    }

    void existing_folder_is_not_given_away_if_another_user_can_change_its_path()
    {
        createFolder(u"user/das"_s, 0);
        const ScriptRun installation = installInto(u"user/das"_s);
        QVERIFY2(installation.exitCode == 2, qPrintable(installation.output));
        QVERIFY(isEmptyFolderOfRoot(u"user/das"_s));
        const ScriptRun check = run(u"check"_s, {u"--no-host-check"_s, u"--owner"_s, u"daemon"_s});
        QVERIFY2(check.output.contains("failed=root does not give"_L1), qPrintable(check.output));
    }

    void folder_of_a_third_user_is_not_given_away_through_a_link()
    {
        createFolder(u"third"_s, kOtherUid);
        QVERIFY(QFile::link(path(u"third"_s), path(u"user/link"_s)));
        QCOMPARE(installInto(u"user/link"_s).exitCode, 2);
        QCOMPARE(QFileInfo(path(u"third"_s)).ownerId(), kOtherUid);
    }

    void ordinary_folders_get_their_owner_data()
    {
        QTest::addColumn<QString>("home");
        QTest::newRow("new, in the user's folder") << u"user/new/das"_s;
        QTest::newRow("new, in a third user's folder") << u"third/das"_s;
        QTest::newRow("new, in a folder that its group can write") << u"shared/das"_s;
        QTest::newRow("new, behind a link of root") << u"link-of-root/das"_s;
        QTest::newRow("empty, behind a link of root") << u"link-of-root"_s;
        QTest::newRow("the user's own, behind the user's link") << u"user/current"_s;
    }
    void ordinary_folders_get_their_owner()
    {
        QFETCH(const QString, home);
        createFolder(u"third"_s, kOtherUid);
        createFolder(u"shared"_s, 0, 0775);
        createFolder(u"user/empty"_s, kServerUid);
        QVERIFY(QFile::link(u"elsewhere"_s, path(u"link-of-root"_s)) &&
                QFile::link(u"empty"_s, path(u"user/current"_s)));
        const ScriptRun installation = installInto(home);
        QVERIFY2(installation.exitCode == 0, qPrintable(installation.output));
        QCOMPARE(QFileInfo(path(home)).ownerId(), kServerUid);
        QCOMPARE(QFileInfo(path(home + u"/bin/version.txt"_s)).ownerId(), kServerUid);
    }

    void link_for_spark_is_not_created_behind_a_link_of_another_user()
    {
        QVERIFY(QFile::link(path(u"elsewhere"_s), path(u"user/link"_s)));
        m_fixture->plan.spark.symbolicLink = path(u"user/link/spark"_s);
        m_fixture->regenerateBundle();
        const ScriptRun installation = run(u"install"_s);
        QVERIFY2(installation.exitCode == 2, qPrintable(installation.output));
        QVERIFY(isEmptyFolderOfRoot(u"elsewhere"_s));
    }

    void undo_removes_no_folder_that_the_user_has_only_listed()
    {
        QCOMPARE(run(u"install"_s).exitCode, 0);
        createFolder(u"public"_s, 0, 01777);
        QVERIFY(QFile::link(m_fixture->home, path(u"public/link"_s)));
        BundleScriptFixture::createFile(
            m_fixture->home + u"/das-setup-state/links"_s,
            QFile::encodeName(u"1001 %1/link\n1001 %1\n"_s.arg(path(u"public"_s))));
        m_fixture->chownInstallationFolder(kServerUid);
        QCOMPARE(run(u"undo"_s, {u"--to"_s, u"-"_s}).exitCode, 0);
        QVERIFY(isEmptyFolderOfRoot(u"public"_s));
    }

    void size_of_the_log_counts_only_if_it_is_a_number()
    {
        m_fixture->addFakeStartScript();
        m_fixture->chownInstallationFolder(kServerUid);
        BundleScriptFixture::createFile(
            path(u"shell/stat"_s),
            "#!/bin/dash\n"
            "case $* in *wso2carbon.log) echo '9 + 990' && exit ;; esac\n"
            "exec /usr/bin/stat \"$@\"\n",
            0755);
        m_fixture->plan.ssh.timeoutSeconds = 5;
        m_fixture->regenerateBundle();
        const ScriptRun start = run(u"start"_s);
        run(u"stop"_s);
        QVERIFY2(start.exitCode == 0 && !start.output.contains("990"_L1), qPrintable(start.output));
    }

    void unit_contains_no_control_character()
    {
        m_fixture->editScript = [](const QByteArray &script) {
            return "is_library=1\n" + script +
                   "read_command_line read_host_flag read_host_value \"$@\"; find_home; "
                   "read_start_command ''\njava_home='/two\rwords'; print_unit "
                   "das.service\n";
        };
        VERIFY_RUN(run(u"start"_s), 0, "/two words\"");
    }

    void path_with_a_line_break_does_not_reach_the_hosts_file()
    {
        QVERIFY(QDir().rename(m_fixture->home, path(u"user/two\nlines"_s)) &&
                QFile::link(path(u"user/two\nlines"_s), m_fixture->home));
        m_fixture->plan.hosts = {{u"db.example"_s, u"192.0.2.1"_s}};
        m_fixture->regenerateBundle();
        BundleScriptFixture::createFile(path(u"hosts"_s), "127.0.0.1 localhost\n");
        const ScriptRun installation = run(u"install"_s, {u"--hosts-file"_s, path(u"hosts"_s)});
        QVERIFY2(installation.output.contains("line break"_L1), qPrintable(installation.output));
        QCOMPARE(readFile(path(u"hosts"_s)).value(), "127.0.0.1 localhost\n");
    }
};

const test::Registration<TestRootGuards> registration;

} // namespace das::tst_rootguards

#include "tst_rootguards.moc"
