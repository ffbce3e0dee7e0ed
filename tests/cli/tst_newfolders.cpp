#include "cli/cli.h"
#include "support/localpair.h"
#include "support/resultmacros.h"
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

/// Tests the installation folders that `deploy --local` fills from an unpacked product pack. The
/// folder of node1 is missing, and that of node2 is empty.
class TestNewFolders : public QObject {
    Q_OBJECT

    std::unique_ptr<test::LocalPair> m_pair;

    QString path(const QString &name) const { return m_pair->path(name); }

    void createFile(const QString &name, const QByteArray &content = "content") const
    {
        QVERIFY(QDir().mkpath(QFileInfo(path(name)).path()));
        QVERIFY_OK(writeFile(path(name), content, kPublicFileMode));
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
        createFile(u"pack/das-setup-backup/installation-id"_s, "of-the-pack\n");
        VERIFY_RESULT(m_pair->deploy(), ExitDone, u"2 nodes configured"_s);
        QVERIFY(!readFile(path(u"node1/das-setup-backup/installation-id"_s))->contains("pack"));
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
};

const test::Registration<TestNewFolders> registration;

} // namespace das::tst_newfolders

#include "tst_newfolders.moc"
