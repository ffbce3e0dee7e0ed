#include "plan/planjson.h"
#include "plan/sampleplan.h"
#include "plan/secrets.h"
#include "support/fileio.h"

#include <QProcess>
#include <QTemporaryDir>
#include <QTest>

#include <fcntl.h>
#include <unistd.h>

#include <array>

using namespace Qt::StringLiterals;

namespace das {

namespace {

const QString kProgram = QStringLiteral(DAS_SETUP_PROGRAM);

struct Output {
    int exitCode = -1;
    QByteArray out;
    QByteArray err;
};

Output run(const QString &program, const QStringList &arguments)
{
    QProcess process;
    process.start(program, arguments);
    if (!process.waitForFinished())
        return {};
    return {process.exitCode(), process.readAllStandardOutput(), process.readAllStandardError()};
}

/// A plan whose MySQL server is a port where nobody listens.
QString planOfNobodysServer(const QTemporaryDir &folder)
{
    ClusterPlan plan = samplePlan(Pattern::FullyDistributed, u"wso2das-3.0.0"_s);
    plan.connection().host = u"127.0.0.1"_s;
    plan.connection().port = 1;
    const QString file = folder.filePath(u"nobody.dasplan"_s);
    return writeFile(file, planToJson(plan), kPublicFileMode) ? file : QString();
}

} // namespace

/// The built program itself, as a user runs it.
class TestProgram : public QObject {
    Q_OBJECT

private slots:
    void links_neither_qt_gui_nor_qt_sql()
    {
        const Output libraries = run(u"ldd"_s, {kProgram});
        QCOMPARE(libraries.exitCode, 0);
        QVERIFY(libraries.out.contains("Qt6Core"));
        for (const char *other : {"Qt6Gui", "Qt6Widgets", "Qt6Sql"})
            QVERIFY2(!libraries.out.contains(other), libraries.out.constData());
    }

    void sql_helper_reports_a_missing_driver()
    {
        QProcess process;
        process.start(QFileInfo(kProgram).path() + u"/../libexec/das-setup/das-sql"_s, {});
        process.write("{\"driver\": \"QNONE\"}\n"); // the end of its input would end it
        QVERIFY(process.waitForFinished());
        QCOMPARE(process.readAllStandardOutput(), "{\"noDriver\":true}\n");
    }

    void version_and_help_go_to_standard_output()
    {
        const Output version = run(kProgram, {u"--version"_s});
        QCOMPARE(version.exitCode, 0);
        QVERIFY(version.out.startsWith("das-setup "));
        const Output help = run(kProgram, {u"--help"_s});
        QCOMPARE(help.exitCode, 0);
        QVERIFY(help.out.contains("bundle"));
    }

    void unwritable_output_exits_with_3_data()
    {
        QTest::addColumn<QStringList>("arguments");
        for (const QByteArray call :
             {"--help", "--version", "check --help", "products", "products --check --json",
              "sample", "databases PLAN", "check PLAN --json", "diff PLAN"})
            QTest::newRow(call.constData()) << QString::fromLatin1(call).split(u' ');
    }
    void unwritable_output_exits_with_3()
    {
        QFETCH(QStringList, arguments);
        const QTemporaryDir folder;
        QCOMPARE(run(kProgram, {u"sample"_s, u"--out"_s, folder.path()}).exitCode, 0);
        arguments.replaceInStrings(u"PLAN"_s, folder.filePath(u"sample.dasplan"_s));
        std::array<int, 2> pipe{};
        QCOMPARE(::pipe2(pipe.data(), O_CLOEXEC), 0);
        ::close(pipe[0]); // its reader went away
        const int full = ::open("/dev/full", O_WRONLY | O_CLOEXEC);
        for (const int output : {full, pipe[1]}) {
            QProcess process;
            QProcessEnvironment environment = QProcessEnvironment::systemEnvironment();
            environment.insert(QString::fromLatin1(kDatabasePasswordVariable), u"db"_s);
            environment.insert(QString::fromLatin1(kSvnPasswordVariable), u"svn"_s);
            process.setProcessEnvironment(environment);
            process.setChildProcessModifier([output] { ::dup2(output, STDOUT_FILENO); });
            process.start(kProgram, arguments);
            QVERIFY(process.waitForFinished());
            const QByteArray said = process.readAllStandardError();
            QVERIFY2(process.exitStatus() == QProcess::NormalExit && process.exitCode() == 3,
                     said.constData());
            QVERIFY2(said.contains("output is incomplete") == (output == full), said.constData());
        }
        ::close(full);
        ::close(pipe[1]);
    }

    void usage_error_exits_with_2()
    {
        QCOMPARE(run(kProgram, {}).exitCode, 2);
        QCOMPARE(run(kProgram, {u"nonsense"_s}).exitCode, 2);
        QCOMPARE(run(kProgram, {u"bundle"_s, u"a.dasplan"_s}).exitCode, 2);
        QCOMPARE(run(kProgram, {u"check"_s, u"/nonexistent.dasplan"_s}).exitCode, 2);
    }

    void sample_can_be_checked()
    {
        const QTemporaryDir folder;
        QCOMPARE(run(kProgram, {u"sample"_s, u"--out"_s, folder.path()}).exitCode, 0);
        QCOMPARE(run(kProgram, {u"check"_s, folder.filePath(u"sample.dasplan"_s)}).exitCode, 0);
    }

    void creating_databases_needs_a_password_and_a_server()
    {
        const QTemporaryDir folder;
        const QString plan = planOfNobodysServer(folder);
        const Output sql = run(kProgram, {u"databases"_s, plan});
        QCOMPARE(sql.exitCode, 0);
        QVERIFY2(sql.out.contains("CREATE DATABASE"), sql.out.constData());
        const QStringList create{u"databases"_s, plan, u"--create"_s};
        QCOMPARE(run(kProgram, create).exitCode, 2); // a password is missing
        qputenv(kDatabasePasswordVariable, "secret");
        const Output created = run(kProgram, create);
        qunsetenv(kDatabasePasswordVariable);
        QCOMPARE(created.exitCode, 3);
        QVERIFY2(created.err.contains("127.0.0.1:1"), created.err.constData());
    }
};

} // namespace das

QTEST_GUILESS_MAIN(das::TestProgram)
#include "tst_program.moc"
