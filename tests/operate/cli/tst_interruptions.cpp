#include "base/plan/planjson.h"
#include "base/plan/secrets.h"
#include "base/support/fileio.h"
#include "cli/frame/cli.h"
#include "support/clirun.h"
#include "support/exhaustive.h"
#include "support/networksandbox.h"
#include "support/programs.h"
#include "support/resultmacros.h"
#include "support/samplehomes.h"
#include "support/scenario.h"
#include "support/standinjava.h"
#include "support/standinpack.h"
#include "support/testmain.h"

#include <QDir>
#include <QProcess>
#include <QTest>

namespace das::tst_interruptions {

namespace {

/// A fake ssh that runs the remote command on this computer, and lists the commands of node.sh in
/// the file "calls". The file "fault" can have a line "FAULT NUMBER", which interrupts
/// DAS Setup at the call with that number:
/// - "kill" kills it before the call, and "kill-after" before it has read the result.
/// - "ctrl-c" sends it SIGINT.
/// - "lose" makes this call and all later ones time out.
const QByteArray kInterruptingSsh = R"sh(#!/bin/sh
folder=${0%/bin/ssh}
for command; do :; done
case $command in *bash*) exit 255 ;; esac # There are no services that a tunnel could lead to.
case " $* " in *" -- "*) ;; *) exit 0 ;; esac
input=$(mktemp "$folder/input.XXXXXX")
trap 'rm -f "$input"' EXIT
sed '/^exit$/ { n; /^}$/q; }' >"$input" # The shell code ends with these two lines.
exec 9>>"$folder/calls"
flock 9
sed -n "s/^das_main das_as_user [^a-z]*\([a-z]*\).*/\1/p" "$input" >&9
number=$(wc -l <"$folder/calls")
exec 9>&-
read -r fault limit <"$folder/fault"
[ "$number" -ge "$limit" ] || fault=
case $fault in
kill) kill -KILL "$PPID"; exit 255 ;;
ctrl-c) [ "$number" != "$limit" ] || kill -INT "$PPID" ;;
lose) echo "ssh: connect to host port 22: Connection timed out" >&2; exit 255 ;;
esac
"$command" "$input"
status=$?
[ "$fault" != kill-after ] || kill -KILL "$PPID"
exit "$status"
)sh";

} // namespace

/// Interrupts an undo or a restart of two receivers at each of its steps, and repeats the command.
class TestInterruptions : public QObject {
    Q_OBJECT

    test::NetworkSandbox m_network;
    const QByteArray m_searchPath = qgetenv("PATH");
    std::unique_ptr<QTemporaryDir> m_folder;
    std::unique_ptr<test::StandInJava> m_java;
    ClusterPlan m_plan;
    QByteArray m_output; ///< The output of the last command.

    QString path(const QString &name) const { return m_folder->filePath(name); }

    void createFile(const QString &name, const QByteArray &bytes) const
    {
        QVERIFY_OK(writeFile(path(name), bytes, kPublicFileMode | QFile::ExeOwner));
    }

    /// Returns the option that a user needs who cannot close the event ports.
    static QStringList acceptance(const QString &command)
    {
        return command == "stop"_L1 ? QStringList() : QStringList{u"--accept=event-loss"_s};
    }

    /// Runs das-setup with the plan, and returns its exit code, or -1 if it was killed. `fault` is
    /// the line for the fake ssh. Each `computer` has its own memory of earlier runs.
    int run(const QString &command, const QByteArray &fault = "none 0",
            const QString &computer = u"first"_s)
    {
        createFile(u"cluster.dasplan"_s, planToJson(m_plan));
        createFile(u"fault"_s, fault + '\n');
        createFile(u"calls"_s, {});
        qputenv("XDG_DATA_HOME", path(computer).toUtf8());
        QProcess program;
        program.setProcessChannelMode(QProcess::MergedChannels);
        program.start(test::cliProgram(), command.split(u' ') << u"--yes"_s << acceptance(command)
                                                              << path(u"cluster.dasplan"_s));
        program.waitForFinished(-1);
        m_output = fault + '\n' + program.readAll();
        // A command that is already on its way to a host may still be running.
        std::ignore = QTest::qWaitFor(
            [this] { return QDir(m_folder->path()).entryList({u"input.*"_s}).isEmpty(); }, 3000);
        for (const QString &name : QDir(m_folder->path()).entryList({u"input.*"_s}))
            QFile::remove(path(name));
        return program.exitStatus() == QProcess::NormalExit ? program.exitCode() : -1;
    }

    QStringList calls() const
    {
        return QString::fromLatin1(readFile(path(u"calls"_s)).value()).trimmed().split(u'\n');
    }

    void deploy()
    {
        QVERIFY2(run(u"deploy --no-databases --skip-host-checks --accept root"_s) == ExitDone,
                 m_output.constData());
    }

    /// Returns the files of the nodes that the tests change.
    QByteArray configuration() const
    {
        QByteArray bytes;
        for (const NodePlan &node : m_plan.nodes) {
            for (const QString &name :
                 {u"axis2/axis2.xml"_s, u"datasources/master-datasources.xml"_s})
                bytes += readFile(node.home + u"/repository/conf/"_s + name).value();
        }
        return bytes;
    }

    /// Returns the numbers of the calls at which to interrupt the last command. A quick run takes
    /// only the last call of every other step from the lock on.
    QList<qsizetype> callsToInterrupt() const
    {
        const QStringList names = calls();
        QList<qsizetype> numbers;
        for (qsizetype i = names.indexOf("lock"_L1); i < names.size(); ++i) {
            if (test::isExhaustiveRun() || (names[i] != names.value(i + 1) &&
                                            names[i] != "inspect"_L1 && names[i] != "close"_L1))
                numbers.append(i + 1);
        }
        for (qsizetype i = 1; !test::isExhaustiveRun() && i < numbers.size(); ++i)
            numbers.removeAt(i);
        return numbers;
    }

private slots:
    void initTestCase() { std::ignore = m_network.enterNamespaces(); }

    void init()
    {
        m_java = std::make_unique<test::StandInJava>();
        m_folder = std::make_unique<QTemporaryDir>();
        m_plan = test::samplePlanWithHomes(m_folder->path(), {u"receiver1"_s, u"receiver2"_s});
        m_plan.spark = {};
        createFile(u"mysql-connector-java-5.1.49.jar"_s, test::standInJar());
        m_plan.connection().driverJar = path(u"mysql-connector-java-5.1.49.jar"_s);
        m_plan.source = u"sample/wso2das-3.0.0-sample.zip"_s;
        QCOMPARE(test::runCliCommand({u"sample"_s, u"--out"_s, path(u"sample"_s)}).exitCode, 0);
        QVERIFY(QDir(m_folder->path()).mkdir(u"bin"_s));
        createFile(u"bin/ssh"_s, kInterruptingSsh);
        m_plan.cluster.javaHome = m_java->home();
        m_plan.ssh.managesHostsFile = false;
        m_plan.ssh.installsService = false;
        m_plan.ssh.timeoutSeconds = 60;
        qputenv("PATH", path(u"bin:"_s).toUtf8() + m_searchPath);
        qputenv(kDatabasePasswordVariable, "mysql-Passw0rd");
        qputenv(kSvnPasswordVariable, "svn-Passw0rd");
        deploy();
    }

    void repeated_undo_ends_with_the_previous_deployment_running_data()
    {
        QTest::addColumn<QByteArray>("fault");
        QTest::addColumn<bool>("stopsAllServers");
        QTest::newRow("killed while all servers restart") << "kill"_ba << true;
        if (!test::isExhaustiveRun())
            return;
        QTest::newRow("killed in a rolling restart") << "kill"_ba << false;
        for (const char *fault : {"kill-after", "lose", "ctrl-c"}) {
            QTest::addRow("%s, rolling", fault) << QByteArray(fault) << false;
            QTest::addRow("%s, together", fault) << QByteArray(fault) << true;
        }
    }
    void repeated_undo_ends_with_the_previous_deployment_running()
    {
        QFETCH(const QByteArray, fault);
        QFETCH(const bool, stopsAllServers);
        const QByteArray previous = configuration();
        const QString undo = stopsAllServers ? u"undo"_s : u"undo --rolling"_s;
        m_plan.connection().user = u"changed"_s;
        DAS_RUN_STEP(deploy());
        QVERIFY2(run(undo) == ExitDone, m_output.constData());
        const qsizetype firstUnlock = calls().indexOf("unlock"_L1) + 1;
        for (const qsizetype number : callsToInterrupt()) {
            DAS_RUN_STEP(deploy());
            QVERIFY(configuration() != previous);
            const int exitCode = run(undo, fault + ' ' + QByteArray::number(number));
            // Only the same computer can know of a kill after all nodes have recorded the end.
            const bool mayHaveEnded = fault == "kill-after" && number >= firstUnlock;
            if (exitCode != ExitDone)
                QVERIFY2(run(undo + u" --take-over"_s, "none 0",
                             mayHaveEnded ? u"first"_s : u"second"_s) == ExitDone,
                         m_output.constData());
            QVERIFY2(configuration() == previous, m_output.constData());
            QCOMPARE(m_java->runningServerCount(), 2);
        }
    }

    void undo_that_has_done_its_work_is_a_success_and_the_next_one_goes_further()
    {
        const QByteArray first = configuration();
        m_plan.connection().user = u"second"_s;
        DAS_RUN_STEP(deploy());
        const QByteArray second = configuration();
        m_plan.connection().user = u"third"_s;
        DAS_RUN_STEP(deploy());
        QCOMPARE(run(u"undo"_s), int(ExitDone));
        const QByteArray lastStart = QByteArray::number(calls().lastIndexOf("start"_L1) + 1);
        const QByteArray firstUnlock = QByteArray::number(calls().indexOf("unlock"_L1) + 1);
        for (const QByteArray &fault :
             QByteArrayList{"lose " + firstUnlock, "kill-after " + firstUnlock}) {
            DAS_RUN_STEP(deploy());
            QVERIFY2(run(u"undo"_s, fault) == (fault.startsWith("lose") ? int(ExitDone) : -1),
                     m_output.constData());
            QVERIFY2(run(u"undo"_s) == ExitDone &&
                         m_output.contains("The interrupted undo is finished"),
                     m_output.constData());
            QCOMPARE(configuration(), second);
        }
        DAS_RUN_STEP(deploy());
        QVERIFY2(run(u"undo"_s, "ctrl-c " + lastStart) == ExitDone, m_output.constData());
        QCOMPARE(configuration(), second);
        QCOMPARE(run(u"undo"_s), int(ExitDone));
        QCOMPARE(configuration(), first);
    }

    void deployment_replaces_an_interrupted_undo_but_a_restart_does_not()
    {
        const QByteArray first = configuration();
        m_plan.connection().user = u"second"_s;
        DAS_RUN_STEP(deploy());
        QCOMPARE(run(u"undo"_s), int(ExitDone));
        const QByteArray fault = "kill " + QByteArray::number(calls().indexOf("unlock"_L1) + 1);
        for (const QString &command :
             {u"restart"_s, u"deploy --no-databases --skip-host-checks --accept root"_s}) {
            DAS_RUN_STEP(deploy());
            QCOMPARE(run(u"undo"_s, fault), -1);
            QVERIFY2(run(command) == ExitDone, m_output.constData());
            QVERIFY2(run(u"undo"_s) == ExitDone, m_output.constData());
            QCOMPARE(configuration(), first);
        }
    }

    void failed_undo_says_how_to_go_on()
    {
        m_plan.connection().user = u"second"_s;
        DAS_RUN_STEP(deploy());
        QCOMPARE(run(u"undo"_s), int(ExitDone));
        const QByteArray fault = "lose " + QByteArray::number(calls().indexOf("stop"_L1) + 1);
        DAS_RUN_STEP(deploy());
        QVERIFY2(run(u"undo"_s, fault) != ExitDone &&
                     m_output.contains("The next undo only finishes this one"),
                 m_output.constData());
    }

    void repeated_restart_starts_each_server_once()
    {
        QCOMPARE(run(u"restart"_s), int(ExitDone));
        const qsizetype lastStop = calls().lastIndexOf("stop"_L1) + 1;
        const qsizetype firstStart = calls().indexOf("start"_L1) + 1;
        for (const qsizetype number : {lastStop, firstStart}) {
            const qsizetype startCount = m_java->startedServerFolders().size();
            QCOMPARE(run(u"restart"_s, "kill-after " + QByteArray::number(number)), -1);
            QVERIFY2(run(u"restart"_s) == ExitDone, m_output.constData());
            QCOMPARE(m_java->startedServerFolders().size(), startCount + 2);
        }
    }

    void repeated_rolling_restart_restarts_each_server_once()
    {
        const QString restart = u"restart --rolling"_s;
        QCOMPARE(run(restart), int(ExitDone));
        const QByteArray number = QByteArray::number(calls().indexOf("restart"_L1) + 1);
        const qsizetype firstCount = m_java->startedServerFolders().size();
        QVERIFY(run(restart, "ctrl-c " + number) != ExitDone);
        QVERIFY2(run(restart) == ExitDone, m_output.constData());
        QCOMPARE(m_java->startedServerFolders().size(), firstCount + 2);
        // Servers that have started for another reason do not make a later restart do nothing.
        QVERIFY(run(restart, "ctrl-c " + number) != ExitDone);
        QCOMPARE(run(u"stop"_s), int(ExitDone));
        DAS_RUN_STEP(deploy());
        const qsizetype startCount = m_java->startedServerFolders().size();
        QCOMPARE(run(restart), int(ExitDone));
        QCOMPARE(m_java->startedServerFolders().size(), startCount + 2);
    }
};

const test::Registration<TestInterruptions> registration;

} // namespace das::tst_interruptions

#include "tst_interruptions.moc"
