#include "bundle/nodefiles.h"
#include "bundle/nodescript.h"
#include "pack/packsource.h"
#include "plan/clusterplan.h"
#include "profile/profilecatalog.h"
#include "support/fileio.h"
#include "support/samplehomes.h"
#include "support/scenario.h"
#include "support/standinjava.h"
#include "support/stock.h"
#include "support/systemdcontainer.h"
#include "support/testmain.h"

#include <QDir>
#include <QTest>

#include <sys/stat.h>
#include <unistd.h>

using namespace Qt::StringLiterals;

namespace das::tst_service {

namespace {

constexpr unsigned kOwnerUid = 1; // The user "daemon" exists on every Debian system.
const QString kHomeWithSpecialCharacters = u"/srv/100% \"das\" $HOME \\it's"_s;

} // namespace

/// Tests "node.sh service" in a container that runs a real systemd. A stand-in for Java simulates
/// the server.
class TestService : public QObject {
    Q_OBJECT

    test::SystemdContainer m_container;
    NodePlan m_node;

    void createExecutableFile(const QString &path, const QByteArray &bytes) const
    {
        const QString file = m_container.path(path);
        QDir().mkpath(QFileInfo(file).path());
        if (!writeFile(file, bytes, kPublicFileMode | QFile::ExeOwner | QFile::ExeOther))
            qFatal("cannot write %s", qPrintable(file));
    }

    QString runServiceCommand(const QStringList &options, int expectedExitCode)
    {
        int exitCode = -1;
        const QString output =
            m_container.run(QStringList{u"env"_s, u"JAVA_HOME=/srv/jdk"_s, u"sh"_s,
                                        u"/srv/node.sh"_s, u"service"_s} +
                                options + QStringList{kHomeWithSpecialCharacters},
                            &exitCode);
        if (exitCode != expectedExitCode)
            QTest::qFail(qPrintable(u"%1: %2"_s.arg(exitCode).arg(output)), __FILE__, __LINE__);
        return output;
    }

    QString unitProperty(const QString &name) const
    {
        return m_container
            .run({u"systemctl"_s, u"show"_s, u"--value"_s, u"--property"_s, name,
                  serviceName(m_node)})
            .trimmed();
    }

    /// Returns the process ID of the server, once the server has written its PID file.
    QString serverProcessId() const
    {
        return QString::number(
            test::StandInJava::serverProcessId(m_container.path(kHomeWithSpecialCharacters)));
    }

    /// Waits until the server has started `count` times in total. Returns false on timeout.
    bool waitForStartCount(int count) const
    {
        return QTest::qWaitFor([&] {
            return readFile(m_container.path(u"/srv/jdk/starts"_s))
                       .value_or(QByteArray())
                       .count('\n') == count;
        });
    }

private slots:
    void initTestCase()
    {
        if (!m_container.mountFileSystem()) {
            QVERIFY2(!qEnvironmentVariableIsSet("DAS_REQUIRE_SERVERS"), "root may do this");
            QSKIP("only root may run a systemd of its own");
        }
        const std::unique_ptr<PackSource> pack = samplePack();
        for (const QString &name : samplePackFiles())
            createExecutableFile(kHomeWithSpecialCharacters + u'/' + name,
                                 (*pack->read(name))->bytes);
        createExecutableFile(
            u"/srv/jdk/bin/java"_s,
            readFile(test::testSourcesFolder() + u"/support/standinjava.py"_s).value());
        createExecutableFile(u"/srv/jdk/members/.keep"_s, {});
        QCOMPARE(QProcess::execute(u"chown"_s, {u"-R"_s, QString::number(kOwnerUid),
                                                m_container.path(kHomeWithSpecialCharacters),
                                                m_container.path(u"/srv/jdk"_s)}),
                 0);
        m_node.id = u"receiver 1%"_s;
        m_node.roles = Role::Receiver;
        const ClusterPlan plan;
        // The bundle is the root folder, because the script is in one of its subfolders.
        NodeChanges changes;
        changes.files = {{u"srv/added.txt"_s, {}, "added\n", 0644, true, false, {}}};
        createExecutableFile(u"/srv/added.txt"_s, "added\n");
        createExecutableFile(
            u"/srv/node.sh"_s,
            NodeScripts(*profileById(kSamplePackProductId), plan).bundleScript(m_node, changes));
        QVERIFY2(m_container.boot(), qPrintable(m_container.path(u"/../console"_s)));
    }

    void unit_is_created_runs_the_server_and_is_removed()
    {
        DAS_RUN_STEP(no_unit_is_created_if_the_host_already_has_one());
        DAS_RUN_STEP(no_service_runs_as_root_from_files_of_another_user());
        DAS_RUN_STEP(unit_passes_systemd_verification());
        DAS_RUN_STEP(server_runs_as_the_owner_of_its_home());
        DAS_RUN_STEP(server_is_restarted_when_it_requests_a_restart());
        DAS_RUN_STEP(server_starts_after_a_reboot());
        DAS_RUN_STEP(stop_waits_for_the_server());
        DAS_RUN_STEP(stop_by_the_launcher_is_not_a_failure());
        DAS_RUN_STEP(start_outside_a_deployment_uses_the_service());
        DAS_RUN_STEP(systemd_unit_is_updated_when_the_installation_folder_changes());
        DAS_RUN_STEP(remove_option_deletes_all_unit_files());
    }

private:
    // The steps of the scenario, in order.

    void no_unit_is_created_if_the_host_already_has_one()
    {
        const QString existingUnitFile = u"/etc/systemd/system/analytics.service"_s;
        const QString unitText =
            u"[Service]\nExecStart=/bin/true\nEnvironment=%1/bin/wso2server.sh\n[Install]\nWantedBy=multi-user.target\n"_s
                .arg(kHomeWithSpecialCharacters);
        m_container.run(
            {u"sh"_s, u"-c"_s, u"printf %s \"$1\" >\"$0\""_s, existingUnitFile, unitText});
        // The existing unit is not enabled yet, so it does not start the server at boot.
        runServiceCommand({u"--check"_s}, 1);
        m_container.run({u"systemctl"_s, u"enable"_s, u"analytics"_s});
        QVERIFY(
            runServiceCommand({}, 0).contains(existingUnitFile + u" starts this server at boot"_s));
        QCOMPARE(unitProperty(u"LoadState"_s), u"not-found"_s);
        m_container.run({u"systemctl"_s, u"disable"_s, u"analytics"_s});
        m_container.run({u"rm"_s, existingUnitFile});
    }

    void no_service_runs_as_root_from_files_of_another_user()
    {
        const auto chownHomeTo = [this](const QString &user) {
            return QProcess::execute(u"chown"_s,
                                     {user, m_container.path(kHomeWithSpecialCharacters)});
        };
        QCOMPARE(chownHomeTo(u"0"_s), 0);
        const QString output = runServiceCommand({}, 2);
        QCOMPARE(chownHomeTo(QString::number(kOwnerUid)), 0);
        QVERIFY2(output.contains("belongs to another user"_L1), qPrintable(output));
        QCOMPARE(unitProperty(u"LoadState"_s), u"not-found"_s);
    }

    void unit_passes_systemd_verification()
    {
        runServiceCommand({u"--check"_s}, 1);
        QVERIFY(runServiceCommand({}, 0).contains("systemctl start das-receiver_1_"_L1));
        QVERIFY(runServiceCommand({}, 0).contains("nothing to do"_L1));
        int exitCode = -1;
        const QString systemdAnalyzeOutput = m_container.run(
            {u"systemd-analyze"_s, u"verify"_s, serviceName(m_node) + u".service"_s}, &exitCode);
        QCOMPARE(systemdAnalyzeOutput, QString());
        QCOMPARE(exitCode, 0);
        QVERIFY(unitProperty(u"Description"_s).startsWith("receiver 1% ("_L1));
    }

    void server_runs_as_the_owner_of_its_home()
    {
        QCOMPARE(m_container.run({u"systemctl"_s, u"start"_s, serviceName(m_node)}), QString());
        QVERIFY2(waitForStartCount(1),
                 qPrintable(m_container.run({u"journalctl"_s, u"--no-pager"_s})));
        const QString procFolder = u"/proc/"_s + serverProcessId();
        const QString processDetails =
            m_container.run({u"cat"_s, procFolder + u"/environ"_s, procFolder + u"/limits"_s,
                             procFolder + u"/status"_s});
        QVERIFY2(processDetails.contains("JAVA_HOME=/srv/jdk"_L1), qPrintable(processDetails));
        static const QRegularExpression limitsAndUserPattern(
            u"Max processes +20000 +20000 .*Uid:\t1\t"_s,
            QRegularExpression::DotMatchesEverythingOption);
        QVERIFY2(processDetails.contains(limitsAndUserPattern), qPrintable(processDetails));
        // Read the open-file limit from the systemd unit instead of from the process, because the
        // container may cap the limit of the process.
        QCOMPARE(unitProperty(u"LimitNOFILE"_s), u"65535"_s);
        const QString arguments = m_container.run(
            {u"xargs"_s, u"-0"_s, u"-a"_s, procFolder + u"/cmdline"_s, u"printf"_s, u"%s\\n"_s});
        QVERIFY2(arguments.contains(u"-Dcarbon.home="_s + kHomeWithSpecialCharacters + u'\n'),
                 qPrintable(arguments));
        QVERIFY(arguments.contains("\n-DdisableIndexing=true"_L1));
    }

    void server_is_restarted_when_it_requests_a_restart()
    {
        m_container.run({u"kill"_s, u"-USR1"_s, serverProcessId()});
        QVERIFY(waitForStartCount(2));
        QCOMPARE(unitProperty(u"ActiveState"_s), u"active"_s);
        QCOMPARE(unitProperty(u"NRestarts"_s), u"0"_s);
    }

    void server_starts_after_a_reboot()
    {
        m_container.powerOff();
        QVERIFY(m_container.boot());
        QVERIFY(waitForStartCount(3));
        QCOMPARE(unitProperty(u"ActiveState"_s), u"active"_s);
    }

    void stop_waits_for_the_server()
    {
        m_container.run({u"systemctl"_s, u"stop"_s, serviceName(m_node)});
        QCOMPARE(unitProperty(u"ActiveState"_s), u"inactive"_s);
        QCOMPARE(unitProperty(u"Result"_s), u"success"_s);
        QCOMPARE(m_container.run({u"pgrep"_s, u"-f"_s, u"carbon.home"_s}), QString());
    }

    void stop_by_the_launcher_is_not_a_failure()
    {
        m_container.run({u"systemctl"_s, u"start"_s, serviceName(m_node)});
        QVERIFY(waitForStartCount(4));
        m_container.run({u"kill"_s, serverProcessId()});
        QTRY_COMPARE(unitProperty(u"ActiveState"_s), u"inactive"_s);
    }

    void start_outside_a_deployment_uses_the_service()
    {
        const QString output =
            m_container.run({u"env"_s, u"JAVA_HOME=/srv/jdk"_s, u"sh"_s, u"/srv/node.sh"_s,
                             u"start"_s, u"--porcelain"_s, kHomeWithSpecialCharacters});
        QVERIFY2(unitProperty(u"ActiveState"_s) == u"active"_s, qPrintable(output));
        m_container.run({u"systemctl"_s, u"stop"_s, serviceName(m_node)});
    }

    void systemd_unit_is_updated_when_the_installation_folder_changes()
    {
        const QString newHome = u"/srv/updated"_s;
        const QString unitFile =
            m_container.path(u"/etc/systemd/system/%1.service"_s.arg(serviceName(m_node)));
        const QByteArray originalUnit = readFile(unitFile).value();
        m_container.run({u"cp"_s, u"-a"_s, kHomeWithSpecialCharacters, newHome});
        createExecutableFile(newHome + u"/das-setup-backup/moved-to"_s,
                             kHomeWithSpecialCharacters.toUtf8() + '\n');
        m_container.run({u"chown"_s, u"-R"_s, QString::number(kOwnerUid), newHome});
        const QString output = m_container.run(
            {u"sh"_s, u"/srv/node.sh"_s, u"install"_s, u"--no-host-check"_s, newHome});
        QVERIFY2(unitProperty(u"ExecStart"_s).contains(newHome + u"/bin/wso2server.sh -"_s),
                 qPrintable(output));
        for (int i = 0; i < 2; ++i) // The first undo removes the file, and the second moves back.
            m_container.run({u"sh"_s, u"/srv/node.sh"_s, u"undo"_s, newHome});
        QCOMPARE(readFile(unitFile).value(), originalUnit);
    }

    void remove_option_deletes_all_unit_files()
    {
        runServiceCommand({u"--check"_s, u"--remove"_s}, 1);
        runServiceCommand({u"--remove"_s}, 0);
        runServiceCommand({u"--check"_s, u"--remove"_s}, 0);
        QCOMPARE(
            QDir(m_container.path(u"/etc/systemd/system"_s)).entryList(QDir::Files | QDir::System),
            QStringList());
    }
};

const test::Registration<TestService> registration;

} // namespace das::tst_service

#include "tst_service.moc"
