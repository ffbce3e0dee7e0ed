#include "base/plan/planjson.h"
#include "base/plan/sampleplan.h"
#include "base/plan/secrets.h"
#include "base/support/fileio.h"
#include "support/programs.h"
#include "support/testmain.h"

#include <QProcess>
#include <QTcpServer>
#include <QTemporaryDir>
#include <QTest>

#include <fcntl.h>
#include <unistd.h>

#include <array>

using namespace Qt::StringLiterals;

namespace das::tst_program {

namespace {

const QString kProgram = test::cliProgram();

struct ProcessOutput {
    int exitCode = -1;
    QByteArray out;
    QByteArray err;
};

ProcessOutput run(const QString &program, const QStringList &arguments)
{
    QProcess process;
    process.start(program, arguments);
    if (!process.waitForFinished())
        return {};
    return {process.exitCode(), process.readAllStandardOutput(), process.readAllStandardError()};
}

/// Saves a plan whose MySQL server is a closed local port, and returns its path.
QString savePlanWithClosedPort(const QTemporaryDir &folder)
{
    ClusterPlan plan = samplePlan(Pattern::FullyDistributed, u"wso2das-3.0.0"_s);
    plan.connection().host = u"127.0.0.1"_s;
    plan.connection().port = 1;
    const QString file = folder.filePath(u"nobody.dasplan"_s);
    return writeFile(file, planToJson(plan), kPublicFileMode) ? file : QString();
}

} // namespace

/// Runs the built das-setup executable as a separate process, as a user does.
class TestProgram : public QObject {
    Q_OBJECT

private slots:
    void links_neither_qt_gui_nor_qt_sql()
    {
        const ProcessOutput lddOutput = run(u"ldd"_s, {kProgram});
        QCOMPARE(lddOutput.exitCode, 0);
        QVERIFY(lddOutput.out.contains("Qt6Core"));
        for (const char *library : {"Qt6Gui", "Qt6Widgets", "Qt6Sql"})
            QVERIFY2(!lddOutput.out.contains(library), lddOutput.out.constData());
    }

    void sql_helper_reports_a_missing_driver()
    {
        QProcess process;
        process.start(QFileInfo(kProgram).path() + u"/../libexec/das-setup/das-sql"_s, {});
        // Keep standard input open, because the das-sql helper program exits at the end of its
        // input.
        process.write("{\"driver\": \"QNONE\"}\n");
        QVERIFY(process.waitForFinished());
        QCOMPARE(process.readAllStandardOutput(), "{\"noDriver\":true}\n");
    }

    void port_in_use_is_found_behind_a_proxy()
    {
        const QHostAddress address(u"127.0.0.2"_s);
        QTcpServer otherProgram;
        QVERIFY(otherProgram.listen(address));
        ClusterPlan plan = samplePlan(Pattern::MinimumHa, u"wso2das-3.1.0"_s);
        plan.nodes.resize(1);
        plan.nodes[0].ip = address.toString();
        plan.nodes[0].port = otherProgram.serverPort();
        const QTemporaryDir folder;
        const QString planFile = folder.filePath(u"port.dasplan"_s);
        QVERIFY(writeFile(planFile, planToJson(plan), kPublicFileMode));
        const ProcessOutput output = run(u"env"_s, {u"http_proxy=http://127.0.0.1:9"_s, kProgram,
                                                    u"test"_s, planFile, u"--only"_s, u"hosts"_s});
        QVERIFY2(output.exitCode == 1 &&
                     output.out.contains(QByteArray::number(plan.nodes[0].port)),
                 (output.out + output.err).constData());
    }

    void log_names_the_cause_of_a_failed_test_data()
    {
        QTest::addColumn<QStringList>("commandLine");
        QTest::addColumn<bool>("isLogged");
        QTest::newRow("no option") << QStringList{kProgram, u"test"_s} << false;
        QTest::newRow("--verbose") << QStringList{kProgram, u"test"_s, u"--verbose"_s} << true;
        QTest::newRow("--verbose first")
            << QStringList{kProgram, u"--verbose"_s, u"test"_s} << true;
        QTest::newRow("rules") << QStringList{u"QT_LOGGING_RULES=das.*=true"_s, kProgram, u"test"_s}
                               << true;
        QTest::newRow("rules against --verbose")
            << QStringList{u"QT_LOGGING_RULES=das.*=false"_s, kProgram, u"test"_s, u"--verbose"_s}
            << false;
    }
    void log_names_the_cause_of_a_failed_test()
    {
        QFETCH(const QStringList, commandLine);
        QFETCH(const bool, isLogged);
        const QTemporaryDir folder;
        const ProcessOutput output = run(
            u"env"_s, QStringList{u"DAS_SETUP_MYSQL_PASSWORD=secret"_s} + commandLine +
                          QStringList{savePlanWithClosedPort(folder), u"--only"_s, u"databases"_s});
        QCOMPARE(output.exitCode, 1);
        QVERIFY(!output.out.contains("das.network"));
        QCOMPARE(
            output.err.contains("das.network: connect to 127.0.0.1, port 1: Connection refused ("),
            isLogged);
        QCOMPARE(output.err.contains("das.services: test databases 127.0.0.1:1, server: failed: "),
                 isLogged);
    }

    void version_and_help_go_to_standard_output()
    {
        const ProcessOutput version = run(kProgram, {u"--version"_s});
        QCOMPARE(version.exitCode, 0);
        QVERIFY(version.out.startsWith("das-setup "));
        const ProcessOutput help = run(kProgram, {u"--help"_s});
        QCOMPARE(help.exitCode, 0);
        QVERIFY(help.out.contains("bundle"));
    }

    void unwritable_output_exits_with_3_data()
    {
        QTest::addColumn<QStringList>("arguments");
        for (const QByteArray commandLine :
             {"--help", "--version", "check --help", "products", "products --check --json",
              "sample", "databases PLAN", "check PLAN --json", "diff PLAN"})
            QTest::newRow(commandLine.constData()) << QString::fromLatin1(commandLine).split(u' ');
    }
    void unwritable_output_exits_with_3()
    {
        QFETCH(QStringList, arguments);
        const QTemporaryDir folder;
        QCOMPARE(run(kProgram, {u"sample"_s, u"--out"_s, folder.path()}).exitCode, 0);
        arguments.replaceInStrings(u"PLAN"_s, folder.filePath(u"sample.dasplan"_s));
        std::array<int, 2> pipe{};
        QCOMPARE(::pipe2(pipe.data(), O_CLOEXEC), 0);
        ::close(pipe[0]); // Without a reader, writing to the pipe fails.
        const int fullDevice = ::open("/dev/full", O_WRONLY | O_CLOEXEC);
        for (const int output : {fullDevice, pipe[1]}) {
            QProcess process;
            QProcessEnvironment environment = QProcessEnvironment::systemEnvironment();
            environment.insert(QString::fromLatin1(kDatabasePasswordVariable), u"db"_s);
            environment.insert(QString::fromLatin1(kSvnPasswordVariable), u"svn"_s);
            process.setProcessEnvironment(environment);
            process.setChildProcessModifier([output] { ::dup2(output, STDOUT_FILENO); });
            process.start(kProgram, arguments);
            QVERIFY(process.waitForFinished());
            const QByteArray errorOutput = process.readAllStandardError();
            QVERIFY2(process.exitStatus() == QProcess::NormalExit && process.exitCode() == 3,
                     errorOutput.constData());
            QVERIFY2(errorOutput.contains("output is incomplete") == (output == fullDevice),
                     errorOutput.constData());
        }
        ::close(fullDevice);
        ::close(pipe[1]);
    }

    void usage_error_exits_with_2()
    {
        QCOMPARE(run(kProgram, {}).exitCode, 2);
        QCOMPARE(run(kProgram, {u"nonsense"_s}).exitCode, 2);
        QCOMPARE(run(kProgram, {u"bundle"_s, u"a.dasplan"_s}).exitCode, 2);
        QCOMPARE(run(kProgram, {u"check"_s, u"/nonexistent.dasplan"_s}).exitCode, 2);
    }

    void sample_plan_passes_the_check_command()
    {
        const QTemporaryDir folder;
        QCOMPARE(run(kProgram, {u"sample"_s, u"--out"_s, folder.path()}).exitCode, 0);
        QCOMPARE(run(kProgram, {u"check"_s, folder.filePath(u"sample.dasplan"_s)}).exitCode, 0);
    }

    void creating_databases_needs_a_password_and_a_server()
    {
        const QTemporaryDir folder;
        const QString plan = savePlanWithClosedPort(folder);
        const ProcessOutput sql = run(kProgram, {u"databases"_s, plan});
        QCOMPARE(sql.exitCode, 0);
        QVERIFY2(sql.out.contains("CREATE DATABASE"), sql.out.constData());
        const QStringList createDatabasesArguments{u"databases"_s, plan, u"--create"_s};
        QCOMPARE(run(kProgram, createDatabasesArguments).exitCode,
                 2); // The database password is missing.
        qputenv(kDatabasePasswordVariable, "secret");
        const ProcessOutput createDatabasesRun = run(kProgram, createDatabasesArguments);
        qunsetenv(kDatabasePasswordVariable);
        QCOMPARE(createDatabasesRun.exitCode, 3);
        QVERIFY2(createDatabasesRun.err.contains("127.0.0.1:1"),
                 createDatabasesRun.err.constData());
    }
};

const test::Registration<TestProgram> registration;

} // namespace das::tst_program

#include "tst_program.moc"
