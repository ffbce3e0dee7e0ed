#include "base/plan/planjson.h"
#include "base/plan/sampleplan.h"
#include "base/profile/profilecatalog.h"
#include "base/support/fileio.h"
#include "cli/frame/cli.h"
#include "support/clirun.h"
#include "support/exhaustive.h"
#include "support/packzip.h"
#include "support/resultmacros.h"
#include "support/sanitizers.h"
#include "support/standinpack.h"
#include "support/testmain.h"

#include <QDir>
#include <QDirIterator>
#include <QProcess>
#include <QTemporaryDir>
#include <QTest>

#include <sys/resource.h>

#include <csignal>

using namespace Qt::StringLiterals;

namespace das::tst_fullbundle {

using test::CliRun;
using test::runCliCommand;
using test::StandInPack;

/// Tests `das-setup bundle --full`, which puts the complete product pack into each node bundle.
class TestFullBundle : public QObject {
    Q_OBJECT

private slots:
    void init()
    {
        m_folder = std::make_unique<QTemporaryDir>();
        qputenv("XDG_CACHE_HOME", m_folder->path().toLocal8Bit());
        qputenv("DAS_SETUP_MYSQL_PASSWORD", "db-secret");
        qputenv("DAS_SETUP_SVN_PASSWORD", "svn-secret");
    }

    void cleanup()
    {
        qunsetenv("DAS_SETUP_MYSQL_PASSWORD");
        qunsetenv("DAS_SETUP_SVN_PASSWORD");
    }

    void full_bundles_and_the_cluster_folder_are_written()
    {
        QVERIFY(test::makePackZip(path(u"pack.zip"_s), {u"--odd"_s}));
        const CliRun run = runCliCommand({u"bundle"_s, savePlanWithPackPath(u"pack.zip"_s),
                                          u"--out"_s, path(u"out"_s), u"--full"_s});
        QVERIFY2(run.exitCode == ExitDone, run.err.constData());
        QVERIFY(run.out.contains("/out/node1.zip\n"));
        QVERIFY(run.out.contains("/out/cluster/runbook.html\n"));
        QVERIFY(QFileInfo(path(u"out/node1.zip"_s)).size() > QFileInfo(path(u"pack.zip"_s)).size());
        QVERIFY(!(run.out + run.err).contains("-secret"));
    }

    void unpack_commands_in_the_instructions_work_for_every_product_data()
    {
        QTest::addColumn<QString>("product");
        // The server of Enterprise Integrator is in a subfolder of its pack.
        for (const ProductProfile &profile :
             test::testedProducts({u"wso2das-3.1.0"_s, u"wso2ei-6.1.1"_s}))
            QTest::newRow(qPrintable(profile.id)) << profile.id;
    }

    void unpack_commands_in_the_instructions_work_for_every_product()
    {
        QFETCH(QString, product);
        ClusterPlan plan = samplePlan(profileById(product)->patterns.first(), product);
        QVERIFY_OK(StandInPack(product).writeTo(path(product)));
        QVERIFY(runInFolder(m_folder->path(), u"zip"_s, {u"-qry"_s, u"pack.zip"_s, product}));
        plan.source = u"pack.zip"_s;
        for (NodePlan &node : plan.nodes)
            node.home = path(u"homes'/"_s + node.id);
        plan.nodes.first().home = path(u"one/"_s + product);
        const QString file = path(u"x.dasplan"_s);
        QVERIFY_OK(writeFile(file, planToJson(plan), kPublicFileMode));
        const CliRun run =
            runCliCommand({u"bundle"_s, file, u"--out"_s, path(u"out"_s), u"--full"_s});
        QVERIFY2(run.exitCode == ExitDone, run.err.constData());
        for (const NodePlan &node : plan.nodes) {
            QProcess unzip;
            unzip.start(u"unzip"_s, {u"-p"_s, path(u"out/"_s + node.id + u".zip"_s),
                                     product + u"/START-HERE.txt"_s});
            QVERIFY(unzip.waitForFinished(-1));
            const QString unpackCommands = QString::fromUtf8(unzip.readAllStandardOutput())
                                               .split(u'\n')
                                               .filter(u" -d pack "_s)
                                               .join(u'\n');
            QVERIFY(QDir().mkpath(node.home)); // Root creates the folder in an earlier step.
            QVERIFY(runInFolder(path(u"out"_s), u"sh"_s, {u"-ec"_s, unpackCommands}));
        }
        const CliRun diffAfter = runCliCommand({u"diff"_s, file});
        QCOMPARE(diffAfter.out, QByteArray());
        QCOMPARE(diffAfter.exitCode, int(ExitDone));
    }

    void interrupted_bundle_command_leaves_no_output_files()
    {
        QVERIFY(test::makePackZip(path(u"pack.zip"_s), {u"--megabytes"_s, u"300"_s}));
        QProcess program;
        program.start(QStringLiteral(DAS_SETUP_PROGRAM),
                      {u"bundle"_s, savePlanWithPackPath(u"pack.zip"_s), u"--out"_s, path(u"out"_s),
                       u"--full"_s});
        const auto hasStartedWritingBundles = [this] {
            return QDirIterator(path(u"out"_s), {u"*.zip"_s}, QDir::Files | QDir::Hidden,
                                QDirIterator::Subdirectories)
                .hasNext();
        };
        while (!hasStartedWritingBundles() && program.state() != QProcess::NotRunning)
            QTest::qWait(1);
        QCOMPARE(::kill(pid_t(program.processId()), SIGINT), 0);
        QVERIFY(program.waitForFinished(-1));
        QCOMPARE(program.exitStatus(), QProcess::NormalExit);
        QCOMPARE(program.exitCode(), int(ExitFailure));
        QVERIFY(program.readAllStandardError().contains("stopped; nothing was changed"));
        QVERIFY(!QFileInfo::exists(path(u"out"_s)));
    }

    void unzipped_product_pack_is_a_usage_error()
    {
        QVERIFY(QDir(m_folder->path()).mkdir(u"pack"_s));
        // With --full, the product pack must be a zip, not a folder. Unset the password to prove
        // that the command checks this before it needs a password.
        qunsetenv("DAS_SETUP_MYSQL_PASSWORD");
        const CliRun run = runCliCommand({u"bundle"_s, savePlanWithPackPath(u"pack"_s), u"--out"_s,
                                          path(u"out"_s), u"--full"_s});
        QCOMPARE(run.exitCode, int(ExitUsage));
        QVERIFY2(run.err.contains("pack: is a folder, but whole packs need a zip"),
                 run.err.constData());
        QVERIFY(!QFileInfo::exists(path(u"out"_s)));
    }

    void error_names_the_unreadable_zip()
    {
        QVERIFY_OK(writeFile(path(u"pack.zip"_s), "PK", kPublicFileMode));
        const CliRun run = runCliCommand({u"bundle"_s, savePlanWithPackPath(u"pack.zip"_s),
                                          u"--out"_s, path(u"out"_s), u"--full"_s});
        QCOMPARE(run.exitCode, int(ExitFailure));
        QVERIFY2(run.err.contains("pack.zip: cannot be opened as a zip"), run.err.constData());
        QVERIFY(!QFileInfo::exists(path(u"out"_s)));
    }

    void memory_use_stays_low_for_a_large_product_pack()
    {
        QVERIFY(test::makePackZip(path(u"pack.zip"_s), {u"--megabytes"_s, u"300"_s}));
        QProcess program;
        program.start(QStringLiteral(DAS_SETUP_PROGRAM),
                      {u"bundle"_s, savePlanWithPackPath(u"pack.zip"_s), u"--out"_s, path(u"out"_s),
                       u"--full"_s});
        QVERIFY(program.waitForFinished(120'000));
        QVERIFY2(program.exitCode() == 0, program.readAllStandardError().constData());
        rusage childUsage{}; // ru_maxrss is the peak memory of the largest child process, in KiB.
        QCOMPARE(::getrusage(RUSAGE_CHILDREN, &childUsage), 0);
#if !DAS_HAS_SANITIZER
        // The limit is a third of the pack, and leaves room for the larger coverage build.
        QVERIFY2(childUsage.ru_maxrss < 100L * 1024,
                 qPrintable(u"%1 KiB"_s.arg(childUsage.ru_maxrss)));
#endif
        QVERIFY(QFileInfo(path(u"out/node2.zip"_s)).size() > 300'000'000);
    }

private:
    QString path(const QString &name) const
    {
        return m_folder->filePath(name);
    }

    static bool runInFolder(const QString &folder, const QString &program,
                            const QStringList &arguments)
    {
        QProcess process;
        process.setWorkingDirectory(folder);
        process.setProcessChannelMode(QProcess::ForwardedErrorChannel);
        process.start(program, arguments);
        return process.waitForFinished(-1) && process.exitCode() == 0;
    }

    /// Saves a plan with two nodes and the product pack `source`. Returns its path, or an empty
    /// string on failure.
    QString savePlanWithPackPath(const QString &source) const
    {
        ClusterPlan plan = samplePlan(Pattern::MinimumHa, u"wso2das-3.0.0"_s);
        plan.source = source;
        const QString file = path(u"x.dasplan"_s);
        return writeFile(file, planToJson(plan), kPublicFileMode) ? file : QString();
    }

    std::unique_ptr<QTemporaryDir> m_folder;
};

const test::Registration<TestFullBundle> registration;

} // namespace das::tst_fullbundle

#include "tst_fullbundle.moc"
