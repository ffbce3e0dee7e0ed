#include "base/pack/jardownloads.h"
#include "base/plan/planjson.h"
#include "base/plan/secretsfile.h"
#include "base/profile/profilecatalog.h"
#include "base/support/fileio.h"
#include "sandbox/sandboxplan.h"
#include "setup/rules/validate.h"
#include "support/clirun.h"
#include "support/networksandbox.h"
#include "support/packzip.h"
#include "support/programs.h"
#include "support/resultmacros.h"
#include "support/serverprocess.h"
#include "support/standinjava.h"
#include "support/testmain.h"

#include <QDir>
#include <QJsonArray>
#include <QJsonDocument>
#include <QScopeGuard>
#include <QTcpServer>

#include <unistd.h>

#include <csignal>

using namespace Qt::StringLiterals;

namespace das::tst_sandbox {

namespace {

constexpr int kSandboxProcessTimeoutMs = 240'000;

QByteArray readFileContent(const QString &path)
{
    return readFile(path).value_or(QByteArray());
}

/// Returns the command lines of all processes that mention `text`.
QList<QByteArray> processCommandLinesContaining(const QString &text)
{
    QList<QByteArray> commandLines;
    for (const QString &process : QDir(u"/proc"_s).entryList({u"[0-9]*"_s}, QDir::Dirs)) {
        const QByteArray commandLine = readFileContent(u"/proc/%1/cmdline"_s.arg(process));
        if (commandLine.contains(text.toUtf8()))
            commandLines.append(commandLine);
    }
    return commandLines;
}

/// Runs `das-setup sandbox` as a process.
class SandboxProcess : public QProcess {
public:
    /// Returns false if the program ends before it prints `text`, by default that it is ready.
    bool startAndWait(const QString &folder, const QByteArray &text = "Ctrl-C")
    {
        setProcessChannelMode(MergedChannels);
        start(test::cliProgram(), {u"sandbox"_s, folder});
        while (!output.contains(text) && waitForReadyRead(kSandboxProcessTimeoutMs))
            output += readAll();
        return output.contains(text);
    }

    QByteArray output;
};

} // namespace

class TestSandbox : public QObject {
    Q_OBJECT

    test::NetworkSandbox m_network;
    QTemporaryDir m_parentFolder;
    QString m_folder = m_parentFolder.filePath(u"sandbox"_s);
    QString m_planFile = m_folder + u"/sandbox.dasplan"_s;
    QString m_secretsFile = m_folder + u"/secrets.json"_s;

    ClusterPlan readPlan() const
    {
        return planFromJson(readFileContent(m_planFile), {}).value_or(ClusterPlan());
    }

private slots:
    void initTestCase()
    {
        DAS_NEEDS_PROGRAM("mariadbd");
        DAS_NEEDS_PROGRAM("svnserve");
    }

    void cleanup() { QVERIFY(QDir(m_folder).removeRecursively()); }

    void sandbox_plan_passes_the_connection_tests_and_deploys()
    {
        SandboxProcess sandbox;
        QVERIFY2(sandbox.startAndWait(m_folder), sandbox.output.constData());
        QVERIFY(sandbox.output.contains("contains no server"));

        const test::CliRun connectionTestRun =
            test::runCliCommand({u"test"_s, m_planFile, u"--secrets"_s, m_secretsFile, u"--json"_s,
                                 u"--timeout=60"_s, u"--only=databases,svn"_s});
        const QJsonArray reports = QJsonDocument::fromJson(connectionTestRun.out).array();
        QVERIFY2(reports.size() > 8, connectionTestRun.err.constData());
        for (const QJsonValue report : reports)
            QVERIFY2(report[u"status"_s] == "passed"_L1 || report[u"status"_s] == "skipped"_L1,
                     connectionTestRun.out.constData());
        const test::CliRun checkRun = test::runCliCommand({u"check"_s, m_planFile});
        QVERIFY2(checkRun.exitCode == 0 && !checkRun.out.contains("warning  "),
                 checkRun.out.constData());
        QVERIFY(readFileContent(m_folder + u"/dashboard/repository/conf/axis2/axis2.xml"_s)
                    .contains("sandbox.domain"));
        QVERIFY(!readFileContent(m_folder +
                                 u"/dashboard/repository/conf/analytics/analytics-config.xml"_s)
                     .contains(">large_dataset_optimized<"));

        QCOMPARE(QFile::permissions(m_secretsFile) & 0x77, QFile::Permissions());
        const QJsonObject secrets =
            QJsonDocument::fromJson(readFileContent(m_secretsFile)).object();
        QCOMPARE(secrets.size(), 3);
        for (const QJsonValue password : secrets) {
            QVERIFY(password.toString().size() > 15);
            QVERIFY(processCommandLinesContaining(password.toString()).isEmpty());
            QVERIFY(!(sandbox.output + readFileContent(m_planFile))
                         .contains(password.toString().toUtf8()));
        }

        const test::CliRun secondSandboxRun =
            test::runCliCommand({u"sandbox"_s, m_folder, u"--once"_s});
        QVERIFY2(secondSandboxRun.exitCode == 3 && secondSandboxRun.err.contains("already running"),
                 secondSandboxRun.err.constData());

        ::kill(pid_t(sandbox.processId()), SIGINT);
        QVERIFY(sandbox.waitForFinished(kSandboxProcessTimeoutMs));
        QCOMPARE(sandbox.exitCode(), 0);
        QCOMPARE(processCommandLinesContaining(m_folder), QList<QByteArray>());
    }

    void interruption_during_the_connection_tests_is_not_lost()
    {
        SandboxProcess sandbox;
        QVERIFY2(sandbox.startAndWait(m_folder, "Testing the connections"),
                 sandbox.output.constData());
        ::kill(pid_t(sandbox.processId()), SIGINT);
        QVERIFY(sandbox.waitForFinished(kSandboxProcessTimeoutMs));
        QCOMPARE(sandbox.exitCode(), 0);
        QCOMPARE(processCommandLinesContaining(m_folder), QList<QByteArray>());
        // A stopped deployment says that the servers keep running, which is false in a sandbox.
        const QByteArray output = sandbox.readAll();
        QVERIFY2(!output.contains("keep running"), output.constData());
    }

    void rules_are_relaxed_only_for_sample_nodes()
    {
        const ProductProfile *profile = profileById(u"wso2das-3.0.0"_s);
        const auto refusesLoopback = [profile](const ClusterPlan &plan) {
            return std::ranges::count(validate(plan, profile), u"node.ip.loopback"_s, &Issue::id) >
                   0;
        };
        const ClusterPlan sample = sandboxPlan(*profile, kSamplePackFileName, m_folder);
        QVERIFY(!refusesLoopback(sample));
        ClusterPlan withRealPack = sample;
        withRealPack.source = u"wso2das-3.0.0.zip"_s;
        QVERIFY(refusesLoopback(withRealPack));
        ClusterPlan withRealHost = sample;
        withRealHost.nodes[0].ip = u"192.0.2.11"_s;
        QVERIFY(refusesLoopback(withRealHost));
    }

    void servers_end_when_the_program_is_killed()
    {
        SandboxProcess sandbox;
        QVERIFY2(sandbox.startAndWait(m_folder), sandbox.output.constData());
        QCOMPARE(processCommandLinesContaining(m_folder + u"/servers"_s).size(), 2);
        sandbox.kill();
        QVERIFY(sandbox.waitForFinished());
        QTRY_COMPARE_WITH_TIMEOUT(processCommandLinesContaining(m_folder), QList<QByteArray>(),
                                  kSandboxProcessTimeoutMs);
    }

    void restart_keeps_passwords_and_edits_and_avoids_a_taken_port()
    {
        const QStringList command{u"sandbox"_s, m_folder, u"--once"_s};
        QCOMPARE(test::runCliCommand(command).exitCode, 0);
        ClusterPlan editedPlan = readPlan();
        editedPlan.cluster.domain = u"edited.domain"_s;
        QVERIFY_OK(writeFile(m_planFile, planToJson(editedPlan), kPublicFileMode));
        const QByteArray secrets = readFileContent(m_secretsFile);
        QTcpServer portBlockingServer;
        QVERIFY(portBlockingServer.listen(QHostAddress::LocalHost,
                                          quint16(editedPlan.connection().port)));

        const test::CliRun run = test::runCliCommand(command);
        QVERIFY2(run.exitCode == 0, run.err.constData());
        QCOMPARE(readFileContent(m_secretsFile), secrets);
        QCOMPARE(readPlan().cluster.domain, editedPlan.cluster.domain);
        QVERIFY(readPlan().connection().port != editedPlan.connection().port);
        QVERIFY(readFileContent(m_folder +
                                u"/receiver1/repository/conf/datasources/master-datasources.xml"_s)
                    .contains(':' + QByteArray::number(readPlan().connection().port)));

        editedPlan.connection().host = u"192.0.2.53"_s;
        QVERIFY_OK(writeFile(m_planFile, planToJson(editedPlan), kPublicFileMode));
        QVERIFY(test::runCliCommand(command).err.contains("outside the sandbox"));
        QCOMPARE(readPlan(), editedPlan);
    }

    void restart_keeps_a_changed_administrator_password()
    {
        const QStringList command{u"sandbox"_s, m_folder, u"--once"_s};
        QCOMPARE(test::runCliCommand(command).exitCode, 0);
        const QString passed = m_folder + u"/passed.json"_s;
        QVERIFY_OK(writeFile(passed, R"({"admin.password": "Changed-1"})", kPrivateFileMode));
        test::CliRun run = test::runCliCommand(
            {u"deploy"_s, m_planFile, u"--local"_s, u"--yes"_s, u"--secrets"_s, passed});
        QVERIFY2(run.exitCode == 0, run.err.constData());
        run = test::runCliCommand(command);
        QVERIFY2(run.exitCode == 0, run.err.constData());
        for (const QString &file : {secretsFilePathForPlan(m_planFile), m_secretsFile})
            QCOMPARE(readSecretsFile(file).value().value(kAdminPasswordName), u"Changed-1"_s);

        // The window saves a changed password even before the folders are written.
        QVERIFY_OK(saveSecretForPlan(m_planFile, kAdminPasswordName, u"Changed-2"_s));
        run = test::runCliCommand(command);
        QVERIFY2(run.exitCode == 0, run.err.constData());
        QVERIFY(readFile(readPlan().nodes.first().home + u"/repository/conf/user-mgt.xml"_s)
                    ->contains("Changed-2"));
    }

    void nodes_of_a_product_pack_stop_with_the_sandbox()
    {
        // The servers open their ports, which other tests must find free.
        if (!m_network.enterNamespaces())
            DAS_SKIP_UNPRIVILEGED("this user may not create a network namespace");
        const QString pack = m_parentFolder.filePath(u"server.zip"_s);
        QVERIFY(test::makePackZip(pack, {u"--scripts"_s, u"--server"_s}));
        const test::StandInJava java;
        const auto restoreJava =
            qScopeGuard([home = qgetenv("JAVA_HOME")] { qputenv("JAVA_HOME", home); });
        qputenv("JAVA_HOME", java.home().toUtf8());
        const test::CliRun run =
            test::runCliCommand({u"sandbox"_s, m_folder, u"--pack"_s, pack, u"--once"_s});
        QVERIFY2(run.exitCode == 0, run.err.constData());
        QCOMPARE(java.startedServerFolders().size(), 2);
        QVERIFY2(java.runningServerCount() == 0,
                 readFileContent(m_folder + u"/servers/stop.log"_s).constData());
    }

    void failed_start_names_the_node_the_reason_and_the_logs()
    {
        const QString pack = m_parentFolder.filePath(u"pack.zip"_s);
        QVERIFY(test::makePackZip(pack, {u"--scripts"_s, u"--server"_s}));
        // As a server, this Java stops MariaDB, and then fails with a stack trace.
        const QString folder = m_parentFolder.filePath(u"failing"_s);
        const QString javaHome = m_parentFolder.filePath(u"jdk"_s);
        QVERIFY(QDir().mkpath(javaHome + u"/bin"_s));
        const QString script = uR"(#!/bin/sh
[ "$1" != -version ] || { echo 'openjdk version "1.8.0_402"' >&2 && exit; }
case $* in *DasSetupJdbc*) exit 1 ;; esac
pid_file=$(find '%1' -path '*/mariadb/*.pid')
read -r pid <"$pid_file" && kill -s KILL "$pid"
mkdir -p repository/logs
printf 'Starting WSO2 Carbon...\n1\n2\n... 121 more\n' >repository/logs/wso2carbon.log
)"_s.arg(folder);
        QVERIFY_OK(writeFile(javaHome + u"/bin/java"_s, script.toUtf8(),
                             kPublicFileMode | QFile::ExeOwner));
        const auto restoreJava =
            qScopeGuard([home = qgetenv("JAVA_HOME")] { qputenv("JAVA_HOME", home); });
        qputenv("JAVA_HOME", javaHome.toUtf8());
        const test::CliRun run =
            test::runCliCommand({u"sandbox"_s, folder, u"--pack"_s, pack, u"--once"_s});
        QCOMPARE(run.exitCode, 3);
        QVERIFY2(run.err.contains("node1 did not start: the server has ended") &&
                     run.err.contains("node1/repository/logs/wso2carbon.log") &&
                     run.err.contains("MariaDB has ended") && !run.err.contains("121 more"),
                 run.err.constData());
    }

    void folder_with_other_files_is_left_alone()
    {
        const QTemporaryDir folder;
        QVERIFY_OK(writeFile(folder.filePath(u"secrets.json"_s), "mine", kPrivateFileMode));
        const test::CliRun run = test::runCliCommand({u"sandbox"_s, folder.path(), u"--once"_s});
        QVERIFY2(run.exitCode == 3 && run.err.contains("is not empty"), run.err.constData());
        QCOMPARE(QDir(folder.path()).entryList(QDir::AllEntries | QDir::NoDotAndDotDot),
                 QStringList{u"secrets.json"_s});
    }

    void path_with_a_space_is_rejected_before_a_server_starts()
    {
        const test::CliRun run =
            test::runCliCommand({u"sandbox"_s, m_parentFolder.filePath(u"a b"_s)});
        QVERIFY2(run.exitCode == 3 && run.err.contains("has a space"), run.err.constData());
        QVERIFY(!run.err.contains("MariaDB"));
    }

    void missing_program_is_reported_with_its_package()
    {
        const QTemporaryDir folder;
        const auto restorePath = qScopeGuard([path = qgetenv("PATH")] { qputenv("PATH", path); });
        qputenv("PATH", folder.path().toUtf8());
        const test::CliRun run = test::runCliCommand({u"sandbox"_s, folder.filePath(u"new"_s)});
        QCOMPARE(run.exitCode, 3);
        QVERIFY2(run.err.contains("svnserve") && run.err.contains("apt install") &&
                     run.err.contains("subversion"),
                 run.err.constData());
        QVERIFY(QDir(folder.path()).isEmpty());
    }
};

const test::Registration<TestSandbox> registration;

} // namespace das::tst_sandbox

#include "tst_sandbox.moc"
