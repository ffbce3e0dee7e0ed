#include "cli/frame/cli.h"
#include "support/localpair.h"
#include "support/resultmacros.h"
#include "support/standinserver.h"
#include "support/testmain.h"
#include "support/treesnapshot.h"

#include <QTest>

#include <sys/stat.h>

using namespace Qt::StringLiterals;

namespace das::tst_newfolders {

/// Verifies the exit code of a command, and that its output contains `text`.
#define VERIFY_RESULT(command, code, text)                                                         \
    do {                                                                                           \
        const test::CliRun result = (command);                                                     \
        const QString output = QString::fromUtf8(result.out + result.err);                         \
        QVERIFY2(result.exitCode == (code) && output.contains(text),                               \
                 qPrintable(u"%1: %2"_s.arg(result.exitCode).arg(output.right(900))));             \
    } while (false)

/// Tests the installation folders that `deploy --local` fills from an unpacked product pack, and
/// that `undo --local` removes again. The folder of node1 is missing, and that of node2 is empty.
class TestNewFolders : public QObject {
    Q_OBJECT

    std::unique_ptr<test::LocalPair> m_pair;

    QString path(const QString &name) const { return m_pair->path(name); }

    void createFile(const QString &name, const QByteArray &content = "content") const
    {
        QVERIFY(QDir().mkpath(QFileInfo(path(name)).path()));
        QVERIFY_OK(writeFile(path(name), content, kPublicFileMode));
    }

    test::CliRun undo(const QStringList &options = {}) const
    {
        return m_pair->run(u"undo"_s,
                           QStringList{u"--local"_s, u"--accept=remove-cluster"_s} + options);
    }

    /// Returns the names of the files and folders in `folder` that match `pattern`.
    QStringList entries(const QString &folder, const QString &pattern = u"*"_s) const
    {
        return QDir(path(folder))
            .entryList({pattern}, QDir::AllEntries | QDir::Hidden | QDir::NoDotAndDotDot);
    }

    /// Verifies that a deployment and its dry run fail with `message`, and change no folder.
    void verifyRefusal(const QString &message, int exitCode) const
    {
        const test::FolderSnapshot pack = test::snapshotTree(path(u"pack"_s));
        VERIFY_RESULT(m_pair->run(u"deploy"_s, {u"--local"_s, u"--dry-run"_s}), exitCode, message);
        VERIFY_RESULT(m_pair->deploy(), exitCode, message);
        QCOMPARE(test::firstDifference(test::snapshotTree(path(u"pack"_s)), pack), QString());
        QVERIFY(!QFileInfo::exists(path(u"node1"_s)) && QDir(path(u"node2"_s)).isEmpty());
    }

private slots:
    void initTestCase() { qputenv("DAS_SETUP_MYSQL_PASSWORD", "db-secret"); }
    void cleanupTestCase() { qunsetenv("DAS_SETUP_MYSQL_PASSWORD"); }

    void init()
    {
        m_pair = std::make_unique<test::LocalPair>();
        for (const NodePlan &node : std::as_const(m_pair->plan.nodes))
            QVERIFY(QDir(node.home).removeRecursively());
        QVERIFY(QDir().mkdir(path(u"node2"_s)));
    }

    void unpacked_pack_fills_missing_and_empty_folders_and_stays_unchanged()
    {
        const QByteArray largeContent = QByteArray("0123456").repeated(100'000);
        createFile(u"pack/bin/tool.sh"_s);
        createFile(u"pack/lib/.größe 1.jar"_s, largeContent);
        QCOMPARE(::chmod(qPrintable(path(u"pack/bin/tool.sh"_s)), 0555), 0);
        QVERIFY(QDir().mkpath(path(u"pack/tmp/empty"_s)));
        const test::FolderSnapshot pack = test::snapshotTree(path(u"pack"_s));

        VERIFY_RESULT(m_pair->deploy(), ExitDone, u"2 nodes configured"_s);
        QCOMPARE(test::firstDifference(test::snapshotTree(path(u"pack"_s)), pack), QString());
        QVERIFY(!QFileInfo::exists(path(u"pack/das-setup-backup"_s)));
        for (const NodePlan &node : std::as_const(m_pair->plan.nodes)) {
            const test::FolderSnapshot copy = test::snapshotTree(node.home);
            QCOMPARE(copy[u"bin/tool.sh"_s].mode, S_IFREG | 0755U);
            QCOMPARE(copy[u"lib/.größe 1.jar"_s].mode, S_IFREG | 0644U);
            QVERIFY(copy[u"lib/.größe 1.jar"_s].content == largeContent);
            QVERIFY(QFileInfo(node.home + u"/tmp/empty"_s).isDir());
            QVERIFY(m_pair->file(u"axis2/axis2.xml"_s, node.id)
                        .contains("\"localMemberHost\">" + node.ip.toUtf8() + '<'));
        }
        VERIFY_RESULT(m_pair->deploy(), ExitDone, u"The folders are up to date"_s);
    }

    void result_names_the_runbook_the_start_order_and_what_is_unknown()
    {
        const test::CliRun run = m_pair->deploy();
        const QString runbook = path(u"node1/das-setup/cluster/runbook.html"_s);
        for (const QString &text :
             {u"The runbook is "_s + runbook, u"node1 starts first"_s, path(u"node2\n"_s),
              u"START-HERE.txt in each folder"_s, u"not checked  Database server"_s})
            VERIFY_RESULT(run, ExitDone, text);
        QVERIFY(readFile(runbook)->contains(path(u"node2"_s).toUtf8()));
        QVERIFY(readFile(path(u"node2/START-HERE.txt"_s))->startsWith("node2 of the cluster"));
    }

    void instructions_follow_each_deployment_and_each_undo()
    {
        const QString instructions = path(u"node1/START-HERE.txt"_s);
        VERIFY_RESULT(m_pair->deploy(), ExitDone, u"2 nodes configured"_s);
        const QByteArray firstText = *readFile(instructions);
        createFile(u"node2/START-HERE.txt"_s, "My own notes");
        m_pair->plan.name = u"Orders"_s;
        m_pair->plan.eventStore.eventRetentionDays = 30;
        VERIFY_RESULT(m_pair->deploy(), ExitDone, u"UPDATE.txt has the commands"_s);
        QVERIFY(readFile(instructions)->startsWith("node1 of the cluster Orders\n"));
        VERIFY_RESULT(undo(), ExitDone, u"2 nodes restored"_s);
        QCOMPARE(*readFile(instructions), firstText);
        QCOMPARE(*readFile(path(u"node2/START-HERE.txt"_s)), "My own notes");
    }

    void edited_instructions_and_added_notes_go_into_the_backup()
    {
        VERIFY_RESULT(m_pair->deploy(), ExitDone, u"2 nodes configured"_s);
        const QByteArray edited = *readFile(path(u"node1/START-HERE.txt"_s)) + "Ask Ana.\n";
        createFile(u"node1/START-HERE.txt"_s, edited);
        createFile(u"node1/das-setup/cluster/notes.txt"_s);
        m_pair->plan.eventStore.eventRetentionDays = 30;
        VERIFY_RESULT(m_pair->deploy(), ExitDone, u"2 nodes configured"_s);
        const QString backup =
            path(u"node1/das-setup-backup/"_s + entries(u"node1/das-setup-backup"_s).last());
        QCOMPARE(readFile(backup + u"/START-HERE.txt"_s).value_or(QByteArray()), edited);
        QVERIFY(QFileInfo::exists(backup + u"/das-setup/cluster/notes.txt"_s));
        QVERIFY(readFile(path(u"node1/das-setup/cluster/runbook.html"_s))->contains("30 days"));
    }

    void setting_that_changed_only_another_folder_is_not_listed_again()
    {
        VERIFY_RESULT(m_pair->deploy(), ExitDone, u"2 nodes configured"_s);
        m_pair->plan.nodes.first().portOffset = 3;
        VERIFY_RESULT(m_pair->deploy(), ExitDone, u"Port offset (node1)"_s);
        m_pair->plan.eventStore.eventRetentionDays = 30;
        for (const test::CliRun &run : {m_pair->deploy(), undo()}) {
            VERIFY_RESULT(run, ExitDone, u"Days to keep events"_s);
            QVERIFY2(!run.err.contains("Port offset"), run.err.constData());
        }
    }

    void source_may_be_a_link_or_the_folder_above_the_pack()
    {
        QVERIFY(QDir().mkdir(path(u"download"_s)));
        QVERIFY(QFile::link(path(u"pack"_s), path(u"download/wso2das"_s)));
        m_pair->plan.source = path(u"download"_s);
        VERIFY_RESULT(m_pair->deploy(), ExitDone, u"2 nodes configured"_s);
        QVERIFY(QFileInfo::exists(path(u"node1/bin/version.txt"_s)));
    }

    void backups_of_an_undone_deployment_are_not_copied()
    {
        createFile(u"pack/das-setup-state/installation-id"_s, "of-the-pack\n");
        VERIFY_RESULT(m_pair->deploy(), ExitDone, u"2 nodes configured"_s);
        QVERIFY(!readFile(path(u"node1/das-setup-state/installation-id"_s))->contains("pack"));
    }

    void start_script_with_the_line_ends_of_windows_is_refused_data()
    {
        QTest::addColumn<QString>("script");
        QTest::newRow("launcher") << u"bin/wso2server.sh"_s;
        QTest::newRow("Spark's variables") << u"bin/load-spark-env-vars.sh"_s;
    }

    void start_script_with_the_line_ends_of_windows_is_refused()
    {
        QFETCH(const QString, script);
        QByteArray bytes =
            bytesOrEmpty(test::StandInPack(m_pair->plan.product), u"bin/wso2server.sh"_s);
        createFile(u"pack/"_s + script, bytes.replace("\n", "\r\n"));
        VERIFY_RESULT(m_pair->run(u"check"_s), ExitIssuesFound, u"pack.line-ends"_s);
        for (const test::CliRun &run :
             {m_pair->deploy(), m_pair->run(u"bundle"_s, {u"--out"_s, m_pair->path(u"out"_s)})})
            QVERIFY2(run.exitCode != ExitDone &&
                         QByteArray(run.out + run.err)
                             .simplified()
                             .contains("has the line ends of Windows in " + script.toUtf8()),
                     QByteArray(run.out + run.err).constData());
        QVERIFY(!QFileInfo::exists(m_pair->path(u"node1"_s)));
        QVERIFY(!QFileInfo::exists(m_pair->path(u"out/node1.zip"_s)));
    }

    void used_pack_is_not_copied_data()
    {
        QTest::addColumn<QString>("file");
        QTest::addColumn<QString>("message");
        const QString hasRun = u"A server has run in"_s;
        QTest::newRow("log") << u"repository/logs/wso2carbon.log"_s << hasRun;
        QTest::newRow("process ID") << u"wso2carbon.pid"_s << hasRun;
        QTest::newRow("node ID") << profileById(u"wso2das-3.1.0"_s)->traits.indexNodeIdPaths.first()
                                 << hasRun;
        QTest::newRow("deployed") << u"das-setup/node.sh"_s << u"was deployed as a node"_s;
    }
    void used_pack_is_not_copied()
    {
        QFETCH(const QString, file);
        QFETCH(const QString, message);
        createFile(u"pack/"_s + file);
        verifyRefusal(message, ExitUsage);
    }

    void pack_with_a_link_or_a_pipe_is_not_copied()
    {
        const QString name = path(u"pack/bin/other"_s);
        QVERIFY(QFile::link(u"/etc"_s, name));
        verifyRefusal(name + u": is a symbolic link"_s, ExitFailure);
        QVERIFY(QFile::remove(name) && ::mkfifo(qPrintable(name), 0600) == 0);
        verifyRefusal(name + u": is not a regular file"_s, ExitFailure);
    }

    void pack_is_not_copied_while_a_node_is_in_it()
    {
        QVERIFY(QFile::link(path(u"pack"_s), path(u"link"_s)));
        for (const QString &home : {u"pack"_s, u"pack/nodes/node2"_s, u"link/node2"_s}) {
            m_pair->plan.nodes[1].home = path(home);
            verifyRefusal(path(home) + u" would change the pack"_s, ExitUsage);
        }
        m_pair->plan.nodes[1].home = path(u"pack2"_s);
        VERIFY_RESULT(m_pair->deploy(), ExitDone, u"2 nodes configured"_s);
    }

    void missing_pack_is_named_instead_of_the_missing_folder()
    {
        m_pair->plan.source = path(u"absent"_s);
        verifyRefusal(path(u"absent"_s) + u": does not exist"_s, ExitFailure);
    }

    void undo_removes_a_created_folder_and_empties_one_that_was_empty()
    {
        QVERIFY(QDir().mkdir(path(u"disk"_s)) && QFile::link(path(u"disk"_s), path(u"link"_s)));
        m_pair->plan.nodes[0].home = path(u"link/new/node1"_s);
        VERIFY_RESULT(m_pair->deploy(), ExitDone, u"2 nodes configured"_s);
        const test::CliRun run = undo();
        VERIFY_RESULT(run, ExitDone, path(u"disk/new/node1"_s) + u" was deleted"_s);
        VERIFY_RESULT(run, ExitDone, u"the product pack was deleted from "_s + path(u"node2"_s));
        QVERIFY2(!run.out.contains("carbon.xml") && !run.out.contains("had before stay"),
                 run.out.constData());
        QCOMPARE(entries(u"disk"_s) + entries(u"node2"_s), QStringList());
        QVERIFY(QFileInfo(path(u"node2"_s)).isDir());

        VERIFY_RESULT(undo(), ExitDone, u"Nothing to restore"_s);
        QVERIFY(QDir().rmdir(path(u"node2"_s)));
        VERIFY_RESULT(undo(), ExitDone, u"Nothing to restore"_s);
        VERIFY_RESULT(m_pair->deploy(), ExitDone, u"2 nodes configured"_s);
    }

    void only_the_undo_of_the_first_deployment_removes_the_folder()
    {
        VERIFY_RESULT(m_pair->deploy(), ExitDone, u"2 nodes configured"_s);
        const QByteArray firstContent = m_pair->file(u"axis2/axis2.xml"_s);
        m_pair->plan.cluster.domain = u"changed"_s;
        VERIFY_RESULT(m_pair->deploy(), ExitDone, u"2 nodes configured"_s);
        VERIFY_RESULT(undo(), ExitDone, u"2 nodes restored"_s);
        QVERIFY(m_pair->file(u"axis2/axis2.xml"_s) == firstContent);
        VERIFY_RESULT(undo(), ExitDone, u"2 nodes restored"_s);
        QCOMPARE(entries({}, u"node1*"_s), QStringList());
    }

    void undo_keeps_a_folder_that_the_user_has_unpacked()
    {
        const test::FolderSnapshot before = test::snapshotTree(m_pair->unpack(u"node1"_s));
        VERIFY_RESULT(m_pair->deploy(), ExitDone, u"2 nodes configured"_s);
        VERIFY_RESULT(undo(), ExitDone, u"2 nodes restored"_s);
        QCOMPARE(test::snapshotTree(path(u"node1"_s)).keys(), before.keys());
    }

    void undo_renames_a_folder_with_files_of_the_user()
    {
        VERIFY_RESULT(m_pair->deploy(), ExitDone, u"2 nodes configured"_s);
        createFile(u"node1/notes"_s, "first");
        createFile(u"node2/notes"_s, "second");
        const test::CliRun run = undo();
        const QString first = entries({}, u"node1*"_s).join(u' ');
        const QString second = u"node2/"_s + entries(u"node2"_s).join(u' ');
        VERIFY_RESULT(run, ExitDone, u"its folder is now "_s + path(first) + u':');
        VERIFY_RESULT(run, ExitDone, u"its folder is now "_s + path(second) + u':');
        QCOMPARE(readFile(path(first + u"/notes"_s)).value_or("missing"), "first");
        QCOMPARE(readFile(path(second + u"/notes"_s)).value_or("missing"), "second");
        VERIFY_RESULT(undo(), ExitDone, u"Nothing to restore"_s);
    }

    void undo_keeps_an_edit_that_has_the_old_size_and_time_data()
    {
        QTest::addColumn<bool>("isWrittenByBundle");
        QTest::newRow("a file that no bundle writes") << false;
        QTest::newRow("a file that a later bundle writes") << true;
    }
    void undo_keeps_an_edit_that_has_the_old_size_and_time()
    {
        QFETCH(const bool, isWrittenByBundle);
        const QString name = isWrittenByBundle
                                 ? m_pair->configuration + u"/analytics/analytics-config.xml"_s
                                 : u"readme"_s;
        createFile(u"pack/readme"_s, "<!-- -->\n");
        VERIFY_RESULT(m_pair->deploy(), ExitDone, u"2 nodes configured"_s);
        QFile file(path(u"node1/"_s + name));
        QVERIFY(file.open(QIODevice::ReadWrite | QIODevice::ExistingOnly | QIODevice::Unbuffered));
        const QDateTime time = file.fileTime(QFile::FileModificationTime);
        QVERIFY(file.seek(file.size() - 1) && file.putChar(' '));
        QVERIFY(file.setFileTime(time, QFile::FileModificationTime));
        if (isWrittenByBundle) {
            m_pair->plan.eventStore.eventRetentionDays = 30;
            VERIFY_RESULT(m_pair->run(u"deploy"_s, {u"--local"_s, u"--yes"_s}), ExitDone, name);
            VERIFY_RESULT(undo(), ExitDone, u"2 nodes restored"_s);
        }
        VERIFY_RESULT(undo(), ExitDone, u"its folder is now "_s + path(u"node1."_s));
        QVERIFY(readFile(path(entries({}, u"node1.*"_s).value(0) + u'/' + name))
                    .value_or("")
                    .endsWith(' '));
        QCOMPARE(entries(u"node2"_s), QStringList());
    }

    void forced_undo_keeps_the_edited_files()
    {
        VERIFY_RESULT(m_pair->deploy(), ExitDone, u"2 nodes configured"_s);
        const QString file = m_pair->configuration + u"/carbon.xml"_s;
        createFile(u"node1/"_s + file, "edited");
        VERIFY_RESULT(undo(), ExitIssuesFound, u"carbon.xml was edited"_s);
        QVERIFY(QFileInfo::exists(path(u"node2/"_s + file)));
        const test::CliRun run = undo({u"--force"_s});
        VERIFY_RESULT(run, ExitDone, u"its folder is now "_s + path(u"node1."_s));
        QVERIFY2(run.out.count("can contain passwords") == 1 &&
                     run.out.count("DAS Setup wrote are deleted") == 1,
                 run.out.constData());
        const QString backups = entries({}, u"node1.*"_s).value(0) + u"/das-setup-backup/"_s;
        const QString backup = backups + entries(backups, u"undone-*"_s).value(0);
        QCOMPARE(readFile(path(backup + u'/' + file)).value_or("missing"), "edited");
        QCOMPARE(entries(u"node2"_s), QStringList());
    }

    void undo_changes_nothing_while_a_server_runs_in_a_created_folder()
    {
        VERIFY_RESULT(m_pair->deploy(), ExitDone, u"2 nodes configured"_s);
        const test::StandInServer server(path(u"node1"_s));
        const QByteArray deployed = m_pair->file(u"axis2/axis2.xml"_s, u"node2"_s);
        VERIFY_RESULT(undo(), ExitIssuesFound, u"stop it first, because the undo removes"_s);
        QVERIFY(QFileInfo::exists(path(u"node1/das-setup/node.sh"_s)));
        QVERIFY(m_pair->file(u"axis2/axis2.xml"_s, u"node2"_s) == deployed);
    }
};

const test::Registration<TestNewFolders> registration;

} // namespace das::tst_newfolders

#include "tst_newfolders.moc"
