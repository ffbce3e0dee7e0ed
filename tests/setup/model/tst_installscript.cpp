#include "support/bundlescriptfixture.h"
#include "support/exhaustive.h"
#include "support/filelisting.h"
#include "support/resultmacros.h"
#include "support/serverprocess.h"
#include "support/testmain.h"

#include <QScopeGuard>
#include <QTest>

#include <sched.h>
#include <sys/mount.h>

using namespace Qt::StringLiterals;

namespace das::tst_installscript {

using test::BundleScriptFixture;
using test::fileContent;
using test::fileMode;
using test::fileOwner;
using test::listFiles;
using test::ScriptRun;

/// Tests how node.sh installs and restores files.
class TestInstallScript : public QObject {
    Q_OBJECT

    std::unique_ptr<BundleScriptFixture> m_fixture;

    ScriptRun run(const QString &command, const QStringList &options = {},
                  const QString &path = {}) const
    {
        QFETCH(QStringList, shell);
        return m_fixture->run(shell, command, options, path);
    }
    ScriptRun install() const { return run(u"install"_s); }
    ScriptRun undo(const QStringList &options = {}) const
    {
        return run(u"undo"_s,
                   QStringList{m_fixture->bundleId, u"--accept"_s, u"removal"_s} + options);
    }

private slots:
    void initTestCase() { BundleScriptFixture::skipUnlessRoot(); }

    void init() { m_fixture = std::make_unique<BundleScriptFixture>(); }

    void added_file_gets_the_mode_of_the_record_data() { test::addShellRows(); }
    void added_file_gets_the_mode_of_the_record()
    {
        m_fixture->changes.files.append({.path = u"bin/added.sh"_s,
                                         .before = {},
                                         .after = ":\n",
                                         .mode = 0755,
                                         .isNew = true,
                                         .changes = {}});
        m_fixture->regenerateBundle();
        QCOMPARE(QProcess::execute(u"chmod"_s, {u"-R"_s, u"777"_s, m_fixture->bundle}), 0);
        VERIFY_RUN(install(), 0, "has the bundle");
        QCOMPARE(fileMode(m_fixture->home + u'/' + m_fixture->jar), 0644U);
        QCOMPARE(fileMode(m_fixture->home + u"/bin/added.sh"_s), 0755U);
        QCOMPARE(fileMode(m_fixture->home + u"/START-HERE.txt"_s), 0644U);
        QCOMPARE(fileMode(m_fixture->home + u"/das-setup/node.sh"_s) & 0022U, 0U);
    }

    void full_volume_leaves_all_files_as_they_were_data() { test::addShellRows(); }
    void full_volume_leaves_all_files_as_they_were()
    {
        if (::unshare(CLONE_NEWNS) != 0 ||
            ::mount(nullptr, "/", nullptr, MS_REC | MS_PRIVATE, nullptr) != 0)
            DAS_SKIP_UNPRIVILEGED("this user may not mount a file system");
        const QString volume = m_fixture->home + u"/repository"_s;
        QCOMPARE(::mount("tmpfs", qPrintable(volume), "tmpfs", 0, "size=64k"), 0);
        const auto unmount = qScopeGuard([&volume] { ::umount(qPrintable(volume)); });
        const QString carbonXml = m_fixture->home + u'/' + m_fixture->carbonXmlPath;
        BundleScriptFixture::createFile(carbonXml, "stock\n", 0640);
        BundleScriptFixture::createFile(volume + u"/log"_s, QByteArray(qsizetype(56) * 1024, 'x'));
        m_fixture->chownInstallationFolder(BundleScriptFixture::kInstallationOwnerUid);
        m_fixture->changes.files.first().after = QByteArray(qsizetype(20) * 1024, 'c');
        m_fixture->regenerateBundle();
        const test::FolderSnapshot before =
            BundleScriptFixture::snapshotProductFiles(m_fixture->home);
        VERIFY_RUN(install(), 3, "were restored");
        QVERIFY(BundleScriptFixture::snapshotProductFiles(m_fixture->home) == before);

        QVERIFY(QFile::remove(volume + u"/log"_s));
        VERIFY_RUN(install(), 0, "has the bundle");
        QCOMPARE(fileContent(carbonXml), m_fixture->changes.files.first().after);
        QCOMPARE(fileMode(carbonXml), 0640U);
        QCOMPARE(fileContent(m_fixture->home + u'/' + m_fixture->jar), QByteArray("j\0r", 3));
        VERIFY_RUN(undo(), 0, "written");
        QCOMPARE(QDir(volume + u"/conf"_s).entryList(QDir::Files | QDir::Hidden),
                 QStringList{u"carbon.xml"_s});
        QCOMPARE(fileContent(carbonXml), QByteArray("stock\n"));
    }

    void files_are_installed_with_their_modes_and_owner_data() { test::addShellRows(); }
    void files_are_installed_with_their_modes_and_owner()
    {
        const ScriptRun installRun = install();
        QVERIFY2(installRun.exitCode == 0, qPrintable(installRun.output));
        QCOMPARE(fileContent(m_fixture->home + u'/' + m_fixture->carbonXmlPath),
                 QByteArray("changed\n"));
        QCOMPARE(fileMode(m_fixture->home + u'/' + m_fixture->carbonXmlPath), 0640U);
        QCOMPARE(fileOwner(m_fixture->home + u'/' + m_fixture->carbonXmlPath),
                 BundleScriptFixture::kInstallationOwnerUid);
        QCOMPARE(fileMode(m_fixture->home + u'/' + m_fixture->launcher), 0755U);
        QCOMPARE(fileContent(m_fixture->home + u'/' + m_fixture->jar), QByteArray("j\0r", 3));
        QCOMPARE(fileMode(m_fixture->home + u'/' + m_fixture->jar), 0644U);
        QCOMPARE(fileOwner(m_fixture->home + u'/' + m_fixture->jar),
                 BundleScriptFixture::kInstallationOwnerUid);
        QCOMPARE(fileMode(m_fixture->home + u"/das-setup-backup"_s), 0700U);
        QCOMPARE(fileMode(m_fixture->home + u"/das-setup"_s), 0700U);
        QCOMPARE(
            QDir(m_fixture->home).entryList({u"*das-setup*"_s}, QDir::AllEntries | QDir::Hidden),
            (QStringList{u"das-setup"_s, u"das-setup-backup"_s}));
    }

    void second_install_changes_nothing_data() { test::addShellRows(); }
    void second_install_changes_nothing()
    {
        QCOMPARE(install().exitCode, 0);
        const QStringList before = listFiles(m_fixture->home);
        const ScriptRun second = install();
        QCOMPARE(second.exitCode, 0);
        QVERIFY2(!second.output.contains(u"written"_s), qPrintable(second.output));
        QCOMPARE(listFiles(m_fixture->home), before);
    }

    void edit_between_two_deployments_is_not_mistaken_for_the_original_data()
    {
        test::addShellRows();
    }
    void edit_between_two_deployments_is_not_mistaken_for_the_original()
    {
        const auto installFileChange = [this](const QByteArray &before, const QByteArray &after) {
            m_fixture->changes.files.first().before = before;
            m_fixture->changes.files.first().after = after;
            m_fixture->regenerateBundle();
            return install().exitCode;
        };
        QCOMPARE(install().exitCode, 0);
        BundleScriptFixture::createFile(m_fixture->home + u'/' + m_fixture->carbonXmlPath,
                                        "edited\n");
        QCOMPARE(installFileChange("edited\n", "edited, changed\n"), 0);
        QCOMPARE(installFileChange("stock\n", "changed again\n"), 2);
        QCOMPARE(fileContent(m_fixture->home + u'/' + m_fixture->carbonXmlPath),
                 QByteArray("edited, changed\n"));
    }

    void check_reports_pending_work_and_changes_nothing_data() { test::addShellRows(); }
    void check_reports_pending_work_and_changes_nothing()
    {
        const auto verifyCheckExitCodes = [this](int ofInstall, int ofUndo) {
            const QStringList before = listFiles(m_fixture->home);
            VERIFY_RUN(run(u"install"_s, {u"--check"_s}), ofInstall, "");
            VERIFY_RUN(undo({u"--check"_s}), ofUndo, "");
            QCOMPARE(listFiles(m_fixture->home), before);
        };
        verifyCheckExitCodes(1, 0);
        QCOMPARE(install().exitCode, 0);
        verifyCheckExitCodes(0, 1);
        BundleScriptFixture::createFile(m_fixture->home + u'/' + m_fixture->carbonXmlPath,
                                        "edited");
        verifyCheckExitCodes(2, 2);
    }

    void undo_restores_bytes_and_modes_data() { test::addShellRows(); }
    void undo_restores_bytes_and_modes()
    {
        QVERIFY(QDir().mkpath(QFileInfo(m_fixture->home + u'/' + m_fixture->jar).path()));
        m_fixture->chownInstallationFolder(BundleScriptFixture::kInstallationOwnerUid);
        const QStringList before = listFiles(m_fixture->home);
        QCOMPARE(install().exitCode, 0);
        const ScriptRun undoRun = undo();
        QVERIFY2(undoRun.exitCode == 0, qPrintable(undoRun.output));
        QCOMPARE(listFiles(m_fixture->home), before);
        QVERIFY(!QFileInfo::exists(m_fixture->home + u'/' + m_fixture->jar));
        QCOMPARE(fileOwner(m_fixture->home + u'/' + m_fixture->carbonXmlPath),
                 BundleScriptFixture::kInstallationOwnerUid);
        const ScriptRun secondUndo = undo();
        QCOMPARE(secondUndo.exitCode, 0);
        QVERIFY2(secondUndo.output.contains(u"No bundle is installed"_s),
                 qPrintable(secondUndo.output));
        QCOMPARE(install().exitCode, 0);
        QCOMPARE(fileContent(m_fixture->home + u'/' + m_fixture->carbonXmlPath),
                 QByteArray("changed\n"));
    }

    void missing_folder_is_created_for_a_new_file_data() { test::addShellRows(); }
    void missing_folder_is_created_for_a_new_file()
    {
        QFETCH(QStringList, shell);
        m_fixture->changes.files.append({u"lib/driver.jar"_s, {}, "jar", 0644, true, true, {}});
        m_fixture->regenerateBundle();
        const QStringList timeoutCommand{u"timeout"_s, u"-s"_s, u"KILL"_s, u"30"_s};
        const ScriptRun installRun = m_fixture->run(timeoutCommand + shell, u"install"_s);
        QVERIFY2(installRun.exitCode == 0, qPrintable(installRun.output));
        QCOMPARE(fileContent(m_fixture->home + u"/lib/driver.jar"_s), QByteArray("jar"));
        QCOMPARE(undo().exitCode, 0);
        QVERIFY(!QFileInfo::exists(m_fixture->home + u"/lib/driver.jar"_s));
    }

    void file_with_a_password_gets_mode_0600_data() { test::addShellRows(); }
    void file_with_a_password_gets_mode_0600()
    {
        m_fixture->changes.files.first().mode = 0600;
        m_fixture->regenerateBundle();
        QVERIFY(QFile::setPermissions(m_fixture->home + u'/' + m_fixture->carbonXmlPath,
                                      kPublicFileMode));
        QCOMPARE(install().exitCode, 0);
        QCOMPARE(fileMode(m_fixture->home + u'/' + m_fixture->carbonXmlPath), 0600U);
        QCOMPARE(fileMode(m_fixture->home + u'/' + m_fixture->launcher), 0755U);
        QCOMPARE(undo().exitCode, 0);
        QCOMPARE(fileMode(m_fixture->home + u'/' + m_fixture->carbonXmlPath), 0644U);
    }

    void mode_that_the_administrator_has_made_stricter_stays_data() { test::addShellRows(); }
    void mode_that_the_administrator_has_made_stricter_stays()
    {
        const QString file = m_fixture->home + u'/' + m_fixture->carbonXmlPath;
        QCOMPARE(install().exitCode, 0);
        QCOMPARE(::chmod(qPrintable(file), 0400), 0);
        for (const int mode : {0644, 0600}) {
            m_fixture->changes.files.first().after = QByteArray::number(mode);
            m_fixture->changes.files.first().mode = mode;
            m_fixture->regenerateBundle();
            VERIFY_RUN(install(), 0, m_fixture->carbonXmlPath);
            QCOMPARE(fileMode(file), 0400U);
        }
        VERIFY_RUN(undo(), 0, m_fixture->carbonXmlPath);
        QCOMPARE(fileMode(file), 0400U);
        VERIFY_RUN(run(u"undo"_s, {u"all"_s, u"--accept"_s, u"removal"_s}), 0,
                   m_fixture->carbonXmlPath);
        QCOMPARE(fileMode(file), 0400U);
    }

    void refusal_names_the_file_and_touches_nothing_data()
    {
        QTest::addColumn<QStringList>("shell");
        QTest::addColumn<QString>("path");
        QTest::addColumn<QByteArray>("bytes");
        QTest::addColumn<QString>("part");
        for (const QStringList &shell : test::testedShells()) {
            const QByteArray name = shell.first().toUtf8();
            QTest::addRow("%s: edited file", name.constData())
                << shell << u"home/"_s + m_fixture->carbonXmlPath << QByteArray("edited")
                << u"[edited-file]"_s;
            QTest::addRow("%s: other file where a new one goes", name.constData())
                << shell << u"home/"_s + m_fixture->jar << QByteArray("other")
                << u"[edited-file]"_s;
            QTest::addRow("%s: other version", name.constData())
                << shell << u"home/bin/version.txt"_s
                << QByteArray("WSO2 Data Analytics Server v3.1.0")
                << u"has \"WSO2 Data Analytics Server v3.1.0\". [other-product]"_s;
            QTest::addRow("%s: damaged bundle", name.constData())
                << shell << u"bundle/"_s + m_fixture->carbonXmlPath << QByteArray("x")
                << u"[damaged]"_s;
        }
    }
    void refusal_names_the_file_and_touches_nothing()
    {
        QFETCH(QString, path);
        QFETCH(QByteArray, bytes);
        QFETCH(QString, part);
        const bool isInInstallationFolder = path.startsWith(u"home/"_s);
        const QString file = isInInstallationFolder
                                 ? m_fixture->home + path.mid(4)
                                 : m_fixture->bundle + path.mid(QStringView(u"bundle").size());
        BundleScriptFixture::createFile(file, bytes);
        m_fixture->chownInstallationFolder(BundleScriptFixture::kInstallationOwnerUid);
        const QStringList before = listFiles(m_fixture->home);
        const ScriptRun refusedRun = install();
        QCOMPARE(refusedRun.exitCode, 2);
        QVERIFY2(refusedRun.output.contains(part), qPrintable(refusedRun.output));
        QCOMPARE(listFiles(m_fixture->home), before);
    }

    void home_without_a_version_is_recognised_by_its_files_data() { test::addShellRows(); }
    void home_without_a_version_is_recognised_by_its_files()
    {
        BundleScriptFixture::createFile(m_fixture->home + u"/bin/version.txt"_s,
                                        "${product.name} v${product.version}\n");
        const ScriptRun installRun = install();
        QVERIFY2(installRun.exitCode == 0, qPrintable(installRun.output));
    }

    void unusable_temporary_folder_is_not_called_full_data() { test::addShellRows(); }
    void unusable_temporary_folder_is_not_called_full()
    {
        m_fixture->isRunByDasSetup = true;
        QFETCH(const QStringList, shell);
        const QString owner = QString::number(BundleScriptFixture::kInstallationOwnerUid);
        const QStringList asOwner{
            u"setpriv"_s, u"--reuid="_s + owner, u"--regid="_s + owner, u"--clear-groups"_s,
            u"env"_s,     u"TMPDIR=/usr"_s};
        const ScriptRun refusedRun = m_fixture->run(asOwner + shell, u"install"_s);
        QVERIFY2(refusedRun.exitCode == 2 &&
                     refusedRun.output.contains(u"cannot create files in"_s),
                 qPrintable(refusedRun.output));
    }

    void missing_home_is_refused_data() { test::addShellRows(); }
    void missing_home_is_refused()
    {
        for (const QString &home :
             {m_fixture->folder.filePath(u"none"_s), QString(m_fixture->home + u"/bin"_s)}) {
            m_fixture->home = home;
            VERIFY_RUN(install(), 2, "[no-product]");
        }
    }

    void undo_of_an_edited_file_must_be_accepted_data() { test::addShellRows(); }
    void undo_of_an_edited_file_must_be_accepted()
    {
        QCOMPARE(install().exitCode, 0);
        BundleScriptFixture::createFile(m_fixture->home + u'/' + m_fixture->carbonXmlPath,
                                        "edited");
        const QStringList before = listFiles(m_fixture->home);
        const ScriptRun refusedRun = undo();
        QCOMPARE(refusedRun.exitCode, 2);
        QVERIFY2(refusedRun.output.contains(m_fixture->carbonXmlPath),
                 qPrintable(refusedRun.output));
        QCOMPARE(listFiles(m_fixture->home), before);
        const ScriptRun acceptedRun = undo({u"--accept"_s, u"edited-file"_s});
        QVERIFY2(acceptedRun.exitCode == 0, qPrintable(acceptedRun.output));
        QCOMPARE(fileContent(m_fixture->home + u'/' + m_fixture->carbonXmlPath),
                 QByteArray("stock\n"));
        QCOMPARE(listFiles(m_fixture->home).filter(u"carbon.xml 644 edited"_s).size(), 1);
    }

    void failure_half_way_restores_all_files_data()
    {
        // Only dash is tested, because busybox would use its built-in mv instead of the failing mv
        // that the test puts in PATH.
        QTest::addColumn<QStringList>("shell");
        QTest::newRow("dash") << QStringList{u"/bin/dash"_s};
    }
    void failure_half_way_restores_all_files()
    {
        // This fake mv fails for carbon.xml, which is installed last.
        const QString fakeToolsFolder = m_fixture->folder.filePath(u"tools"_s);
        BundleScriptFixture::createFile(fakeToolsFolder + u"/mv"_s,
                                        "#!/bin/sh\nfor a; do case $a in */new/*.xml) exit 1;; "
                                        "esac; done\nexec /bin/mv \"$@\"\n",
                                        0755);
        QVERIFY(QDir().mkpath(QFileInfo(m_fixture->home + u'/' + m_fixture->jar).path()));
        m_fixture->chownInstallationFolder(BundleScriptFixture::kInstallationOwnerUid);
        const QStringList before = listFiles(m_fixture->home);
        const ScriptRun failedRun =
            run(u"install"_s, {}, fakeToolsFolder + u':' + qEnvironmentVariable("PATH"));
        QCOMPARE(failedRun.exitCode, 3);
        QVERIFY2(failedRun.output.contains(u"were restored"_s), qPrintable(failedRun.output));
        QCOMPARE(listFiles(m_fixture->home), before);
    }

    void symbolic_link_is_needed_only_on_spark_nodes()
    {
        m_fixture->plan.spark.symbolicLink = u"/home/das_symlink"_s;
        for (const Role role : {Role::Analyzer, Role::Receiver}) {
            m_fixture->node.roles = role;
            m_fixture->regenerateBundle();
            QCOMPARE(fileContent(m_fixture->bundle + u'/' + kRecordPath)
                         .contains("\nlink server . /home/das_symlink\n"),
                     role == Role::Analyzer);
        }
    }
};

const test::Registration<TestInstallScript> registration;

} // namespace das::tst_installscript

#include "tst_installscript.moc"
