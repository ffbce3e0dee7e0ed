#include "export/nodefiles.h"
#include "export/nodescript.h"
#include "pack/packsource.h"
#include "plan/clusterplan.h"
#include "profile/profilecatalog.h"
#include "support/fileio.h"
#include "support/samplehomes.h"
#include "support/standinjava.h"
#include "support/stock.h"
#include "support/systemdcontainer.h"

#include <QDir>
#include <QTest>

#include <sys/stat.h>
#include <unistd.h>

using namespace Qt::StringLiterals;

namespace das {

namespace {

constexpr unsigned kAccount = 1; // daemon, on every Debian
const QString kHome = u"/srv/100% \"das\" $HOME \\it's"_s;

} // namespace

/// "node.sh service" on a machine that a real systemd runs, with a stand-in for Java and so for the
/// server.
class TestService : public QObject {
    Q_OBJECT

    test::SystemdContainer m_machine;
    NodePlan m_node;

    void put(const QString &path, const QByteArray &bytes) const
    {
        const QString file = m_machine.path(path);
        QDir().mkpath(QFileInfo(file).path());
        if (!writeFile(file, bytes, kPublicFileMode | QFile::ExeOwner | QFile::ExeOther))
            qFatal("cannot write %s", qPrintable(file));
    }

    QString service(const QStringList &options, int expected)
    {
        int code = -1;
        const QString said = m_machine.run(QStringList{u"env"_s, u"JAVA_HOME=/srv/jdk"_s, u"sh"_s,
                                                       u"/srv/node.sh"_s, u"service"_s} +
                                               options + QStringList{kHome},
                                           &code);
        if (code != expected)
            QTest::qFail(qPrintable(u"%1: %2"_s.arg(code).arg(said)), __FILE__, __LINE__);
        return said;
    }

    QString property(const QString &name) const
    {
        return m_machine
            .run({u"systemctl"_s, u"show"_s, u"--value"_s, u"--property"_s, name,
                  serviceName(m_node)})
            .trimmed();
    }

    /// The process of the server, once it has begun.
    QString server() const
    {
        return QString::number(test::StandInJava::serverProcessId(m_machine.path(kHome)));
    }

    /// Whether the server has started so often.
    bool hasStarts(int count) const
    {
        return QTest::qWaitFor([&] {
            return readFile(m_machine.path(u"/srv/jdk/starts"_s))
                       .value_or(QByteArray())
                       .count('\n') == count;
        });
    }

private slots:
    void initTestCase()
    {
        if (!m_machine.mountFileSystem()) {
            QVERIFY2(!qEnvironmentVariableIsSet("DAS_REQUIRE_SERVERS"), "root may do this");
            QSKIP("only root may run a systemd of its own");
        }
        const std::unique_ptr<PackSource> pack = samplePack();
        for (const QString &name : samplePackFiles())
            put(kHome + u'/' + name, (*pack->read(name))->bytes);
        put(u"/srv/jdk/bin/java"_s,
            readFile(test::testSourcesFolder() + u"/support/standinjava.py"_s).value());
        put(u"/srv/jdk/members/.keep"_s, {});
        QCOMPARE(
            QProcess::execute(u"chown"_s, {u"-R"_s, QString::number(kAccount),
                                           m_machine.path(kHome), m_machine.path(u"/srv/jdk"_s)}),
            0);
        m_node.id = u"receiver 1%"_s;
        m_node.roles = Role::Receiver;
        const ClusterPlan plan;
        FileSums sums;
        put(u"/srv/node.sh"_s,
            NodeScripts(*profileById(kSamplePackProductId), plan).scriptFor(m_node, {}, sums));
        QVERIFY2(m_machine.boot(), qPrintable(m_machine.path(u"/../console"_s)));
    }

    void no_unit_is_created_if_the_host_already_has_one()
    {
        const QString theirs = u"/etc/systemd/system/analytics.service"_s;
        const QString text =
            u"[Service]\nExecStart=/bin/true\nEnvironment=%1/bin/wso2server.sh\n[Install]\nWantedBy=multi-user.target\n"_s
                .arg(kHome);
        m_machine.run({u"sh"_s, u"-c"_s, u"printf %s \"$1\" >\"$0\""_s, theirs, text});
        service({u"--check"_s}, 1); // it starts nothing yet
        m_machine.run({u"systemctl"_s, u"enable"_s, u"analytics"_s});
        QVERIFY(service({}, 0).contains(theirs + u" starts this server at boot"_s));
        QCOMPARE(property(u"LoadState"_s), u"not-found"_s);
        m_machine.run({u"systemctl"_s, u"disable"_s, u"analytics"_s});
        m_machine.run({u"rm"_s, theirs});
    }

    void no_service_runs_as_root_from_files_of_another_user()
    {
        const auto giveHomeTo = [this](const QString &user) {
            return QProcess::execute(u"chown"_s, {user, m_machine.path(kHome)});
        };
        QCOMPARE(giveHomeTo(u"0"_s), 0);
        const QString output = service({}, 2);
        QCOMPARE(giveHomeTo(QString::number(kAccount)), 0);
        QVERIFY2(output.contains("belongs to another user"_L1), qPrintable(output));
        QCOMPARE(property(u"LoadState"_s), u"not-found"_s);
    }

    void unit_passes_systemd_verification()
    {
        service({u"--check"_s}, 1);
        QVERIFY(service({}, 0).contains("systemctl start das-receiver_1_"_L1));
        QVERIFY(service({}, 0).contains("nothing to do"_L1));
        int code = -1;
        const QString verified = m_machine.run(
            {u"systemd-analyze"_s, u"verify"_s, serviceName(m_node) + u".service"_s}, &code);
        QCOMPARE(verified, QString());
        QCOMPARE(code, 0);
        QVERIFY(property(u"Description"_s).startsWith("receiver 1% ("_L1));
    }

    void server_runs_as_the_owner_of_its_home()
    {
        QCOMPARE(m_machine.run({u"systemctl"_s, u"start"_s, serviceName(m_node)}), QString());
        QVERIFY2(hasStarts(1), qPrintable(m_machine.run({u"journalctl"_s, u"--no-pager"_s})));
        const QString process = u"/proc/"_s + server();
        const QString seen = m_machine.run(
            {u"cat"_s, process + u"/environ"_s, process + u"/limits"_s, process + u"/status"_s});
        QVERIFY2(seen.contains("JAVA_HOME=/srv/jdk"_L1), qPrintable(seen));
        static const QRegularExpression limits(u"Max processes +20000 +20000 .*Uid:\t1\t"_s,
                                               QRegularExpression::DotMatchesEverythingOption);
        QVERIFY2(seen.contains(limits), qPrintable(seen));
        QCOMPARE(property(u"LimitNOFILE"_s), u"65535"_s); // as far as this machine lets root go
        const QString arguments = m_machine.run(
            {u"xargs"_s, u"-0"_s, u"-a"_s, process + u"/cmdline"_s, u"printf"_s, u"%s\\n"_s});
        QVERIFY2(arguments.contains(u"-Dcarbon.home="_s + kHome + u'\n'), qPrintable(arguments));
        QVERIFY(arguments.contains("\n-DdisableIndexing=true"_L1));
    }

    void server_is_restarted_when_it_requests_a_restart()
    {
        m_machine.run({u"kill"_s, u"-USR1"_s, server()});
        QVERIFY(hasStarts(2));
        QCOMPARE(property(u"ActiveState"_s), u"active"_s);
        QCOMPARE(property(u"NRestarts"_s), u"0"_s);
    }

    void server_starts_after_a_reboot()
    {
        m_machine.powerOff();
        QVERIFY(m_machine.boot());
        QVERIFY(hasStarts(3));
        QCOMPARE(property(u"ActiveState"_s), u"active"_s);
    }

    void stop_waits_for_the_server()
    {
        m_machine.run({u"systemctl"_s, u"stop"_s, serviceName(m_node)});
        QCOMPARE(property(u"ActiveState"_s), u"inactive"_s);
        QCOMPARE(property(u"Result"_s), u"success"_s);
        QCOMPARE(m_machine.run({u"pgrep"_s, u"-f"_s, u"carbon.home"_s}), QString());
    }

    void stop_by_the_launcher_is_not_a_failure()
    {
        m_machine.run({u"systemctl"_s, u"start"_s, serviceName(m_node)});
        QVERIFY(hasStarts(4));
        m_machine.run({u"kill"_s, server()});
        QTRY_COMPARE(property(u"ActiveState"_s), u"inactive"_s);
    }

    void start_outside_a_deployment_uses_the_service()
    {
        const QString output =
            m_machine.run({u"env"_s, u"JAVA_HOME=/srv/jdk"_s, u"sh"_s, u"/srv/node.sh"_s,
                           u"start"_s, u"--porcelain"_s, kHome});
        QVERIFY2(property(u"ActiveState"_s) == u"active"_s, qPrintable(output));
        m_machine.run({u"systemctl"_s, u"stop"_s, serviceName(m_node)});
    }

    void unit_follows_a_node_that_moves()
    {
        const QString next = u"/srv/updated"_s;
        const QString unit =
            m_machine.path(u"/etc/systemd/system/%1.service"_s.arg(serviceName(m_node)));
        const QByteArray before = readFile(unit).value();
        m_machine.run({u"cp"_s, u"-a"_s, kHome, next});
        put(next + u"/das-setup-backup/moved-to"_s, kHome.toUtf8() + '\n');
        m_machine.run({u"chown"_s, u"-R"_s, QString::number(kAccount), next});
        const QString output = m_machine.run({u"sh"_s, u"/srv/node.sh"_s, u"move"_s, next});
        QVERIFY2(property(u"ExecStart"_s).contains(next + u"/bin/wso2server.sh -"_s),
                 qPrintable(output));
        m_machine.run({u"sh"_s, u"/srv/node.sh"_s, u"undo"_s, next});
        QCOMPARE(readFile(unit).value(), before);
    }

    void remove_leaves_nothing()
    {
        service({u"--check"_s, u"--remove"_s}, 1);
        service({u"--remove"_s}, 0);
        service({u"--check"_s, u"--remove"_s}, 0);
        QCOMPARE(
            QDir(m_machine.path(u"/etc/systemd/system"_s)).entryList(QDir::Files | QDir::System),
            QStringList());
    }
};

} // namespace das

QTEST_GUILESS_MAIN(das::TestService)
#include "tst_service.moc"
