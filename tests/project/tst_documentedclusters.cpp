#include "base/pack/jars.h"
#include "base/plan/planjson.h"
#include "base/profile/profilecatalog.h"
#include "cli/frame/cli.h"
#include "support/documents.h"
#include "support/exhaustive.h"
#include "support/mariadbserver.h"
#include "support/networksandbox.h"
#include "support/programs.h"
#include "support/resultmacros.h"
#include "support/scenario.h"
#include "support/standinhbase.h"
#include "support/standinjava.h"
#include "support/standinpack.h"
#include "support/svnservers.h"
#include "support/tablescripts.h"
#include "support/testmain.h"

#include <QProcess>
#include <QTemporaryDir>
#include <QTest>

#include <list>

namespace das::tst_documentedclusters {

using namespace test;

namespace {

const QString kDriver = u"mysql-connector-j-8.0.33.jar"_s;
const QString kPassword = u"service-Passw0rd"_s;

/// Creates the site's network. The address of the sample plan's database server stands for all
/// services, and leads to the test's servers, which listen on 127.0.0.1.
const QString kServicesAddress = u"192.0.2.53"_s;
const QString kCreateNetwork = uR"(
ip link add name site up type bridge
ip address add 192.0.2.1/24 dev site
echo 1 >/proc/sys/net/ipv4/conf/site/route_localnet
for hook in prerouting output; do
    nft "add table ip site; add chain ip site $hook { type nat hook $hook priority -100; }"
    nft add rule ip site $hook ip daddr 192.0.2.53 dnat to 127.0.0.1
done
ip address add 192.0.2.53/24 dev site)"_s;

/// The names that DNS has, on this computer and on the hosts.
const QByteArray kKnownNames = "127.0.0.1 localhost\n192.0.2.53 svn.test\n";

/// Sets a host up in new namespaces, and keeps them until the standard input ends. The arguments
/// are the host's folder, its name, its address, and the process ID of the test.
const QString kBootHost = uR"(
mkdir "$1/opt" "$1/root"
chown nobody "$1/work"
mount --bind "$1/hosts" /etc/hosts
mount --bind "$1/opt" /opt
mount --bind "$1/root" ~root
hostname "$2"
ip link set lo up
ip link add name eth0 up type veth peer name "$2" netns "$4"
ip address add "$3/24" dev eth0
nsenter --target "$4" --net ip link set dev "$2" up master site
echo ready
read -r line)"_s;

/// The host of one node, with its own network, /opt and /etc/hosts.
struct Host {
    QString node;
    QString folder;
    QProcess namespaces;
    QProcess shell;       ///< Runs the commands of the administrator.
    QString instructions; ///< The text of the node's START-HERE.txt.
};

enum class User : quint8 { Root, Owner };

/// Returns the commands of the numbered steps of START-HERE.txt that `user` follows.
QString commandsOfSteps(const QString &instructions, User user)
{
    const QString stepPattern = u"^\\d\\. [A-Z ]+, AS %1(\\n(?:\\n| .*\\n)*)"_s.arg(
        user == User::Root ? "ROOT"_L1 : "THE OWNER"_L1);
    const QString steps = allCaptures(instructions, stepPattern).join(u'\n');
    return allCaptures(steps, u"(?<=\\n\\n)((?:    .*\\n)+)"_s).join(QString());
}

/// Returns the line of `text` that sets the variables for the later commands.
QString variablesIn(const QString &text)
{
    return allCaptures(text, u"^ *(JDK=.*\\n)"_s).value(0);
}

/// Waits until `process` has ended with `exitCode`, and stores what it has printed in `output`.
void finish(QProcess &process, QString *output = nullptr, int exitCode = 0)
{
    process.waitForFinished(-1);
    const QByteArray printed = process.readAll();
    if (process.exitStatus() != QProcess::NormalExit || process.exitCode() != exitCode) {
        qWarning("%s", qPrintable(process.arguments().last()));
        qWarning("%s", printed.right(1900).constData());
        QFAIL(qPrintable(u"The exit code is %1."_s.arg(process.exitCode())));
    }
    if (output != nullptr)
        *output = QString::fromUtf8(printed);
}

/// Everything that a reader has before the first command: this computer, the services and Java.
struct Site {
    QTemporaryDir folder;
    MariaDbServer database{3306};
    SvnServers subversion{kPassword};
    StandInHBase hadoop;
    std::list<Host> hosts;
    StandInJava java; // Its destructor ends the servers, which keep the hosts' namespaces alive.
};

} // namespace

/// Runs the commands of the README's first cluster and of the walk-through, as the text has
/// them. MariaDB, its driver, Subversion and ZooKeeper are real. The product pack, the servers,
/// HBase and HDFS are stand-ins, so the commands that send the first event are left out.
class TestDocumentedClusters : public QObject {
    Q_OBJECT

    NetworkSandbox m_network;
    std::optional<Site> m_site;
    ClusterPlan m_plan;

    QString path(const QString &name) const { return m_site->folder.filePath(name); }

    void runOnThisComputer(const QString &commands, int exitCode = 0) const
    {
        QProcess shell;
        shell.setProcessChannelMode(QProcess::MergedChannels);
        shell.setStandardInputFile(QProcess::nullDevice());
        shell.setWorkingDirectory(m_site->folder.path());
        shell.start(u"sh"_s, {u"-ec"_s, commands});
        finish(shell, nullptr, exitCode);
    }

    void startServices()
    {
        DAS_RUN_STEP(runOnThisComputer(u"chmod 755 ."_s + kCreateNetwork));
        QVERIFY2(m_site->database.start({u"--max-connections=5000"_s}),
                 m_site->database.output().constData());
        QVERIFY(m_site->database.execute(
            {u"GRANT ALL ON *.* TO wso2@'%' IDENTIFIED BY '"_s + kPassword + u'\''}));
        QVERIFY2(m_site->subversion.start(), m_site->subversion.output().constData());
    }

    /// Writes the plan's product pack. It has the SVN client libraries, but no JDBC driver.
    void writePack() const
    {
        const ProductProfile &profile = *profileById(m_plan.product);
        const QString top = path(m_plan.product) + u'/';
        const QString server = profile.launcher.chopped("bin/wso2server.sh"_L1.size());
        QVERIFY_OK(StandInPack(m_plan.product).writeTo(top));
        const TableScriptsByPath scripts = standInTableScripts();
        QMap<QString, QByteArray> files{
            {server + u"dbscripts/mysql5.7.sql"_s, scripts.value(u"dbscripts/mysql.sql"_s)},
            {server + u"repository/deployment/server/eventstreams/orders_1.0.0.json"_s, "{}"},
            {server + u"repository/components/plugins/wso2.synchronizer.subversion_1.jar"_s, {}},
            {profile.driverFolder + u'/' + kTrileadSshJar.name, {}},
            {profile.osgiBundleFolder + u'/' + kSvnKitBundleJar.name, {}}};
        for (const auto &[name, script] : scripts.asKeyValueRange())
            files.insert(server + name, script);
        for (const auto &[name, bytes] : files.asKeyValueRange()) {
            QDir().mkpath(QFileInfo(top + name).path());
            QVERIFY_OK(writeFile(top + name, bytes, kPublicFileMode));
        }
        runOnThisComputer(u"zip -qrm %1 %2"_s.arg(m_plan.source, m_plan.product));
    }

    /// Replaces the examples of the sample plan that do not suit the site, as the reader is told
    /// to.
    void completePlan()
    {
        const QString file = path(u"orders.dasplan"_s);
        const Result<ClusterPlan> sample = planFromJson(readFile(file).value_or(""), file);
        QVERIFY_OK(sample);
        m_plan = *sample;
        m_plan.deploymentSync.kind = DeploymentSyncKind::Svn;
        m_plan.deploymentSync.url = m_site->subversion.svnUrl(u"repo/das"_s);
        m_plan.deploymentSync.user = u"writer"_s;
        m_plan.deploymentSync.autoCommitNodeId = m_plan.nodes.first().id;
        if (EventStorePlan &store = m_plan.eventStore; store.kind == EventStoreKind::HBase) {
            QVERIFY(m_site->hadoop.start(m_plan));
            const QString host = u"hadoop.test"_s;
            m_plan.hosts = {{host, kServicesAddress}};
            store.zookeeperQuorum = {host};
            store.hbaseMaster = u"%1:%2"_s.arg(host).arg(m_site->hadoop.master.port());
            store.hdfs.replace(u"127.0.0.1"_s, host);
        }
        QVERIFY_OK(writeFile(file, planToJson(m_plan), kPublicFileMode));
        writePack();
    }

    /// Creates a host for each node, and copies its bundle and the product pack there.
    void createHosts()
    {
        for (const NodePlan &node : std::as_const(m_plan.nodes)) {
            Host &host = m_site->hosts.emplace_back();
            host.node = node.id;
            host.folder = path(u"hosts/"_s + node.id);
            DAS_RUN_STEP(
                runOnThisComputer(u"install -D -o nobody -t hosts/%1/work bundles/%1.zip %2"_s.arg(
                    node.id, m_plan.source)));
            QVERIFY_OK(writeFile(host.folder + u"/hosts"_s, kKnownNames, kPublicFileMode));
            host.namespaces.setProcessChannelMode(QProcess::MergedChannels);
            host.namespaces.start(u"unshare"_s,
                                  {u"--net"_s, u"--mount"_s, u"--uts"_s, u"sh"_s, u"-ec"_s,
                                   kBootHost, u"boot"_s, host.folder, node.id, node.ip,
                                   QString::number(QCoreApplication::applicationPid())});
            host.namespaces.waitForReadyRead(-1);
            QCOMPARE(host.namespaces.readAll(), "ready\n");
        }
    }

    /// Starts `commands` on `host`, with the site's own values for JDK and OWNER.
    void startOnHost(Host &host, User user, QString commands) const
    {
        commands.replace(QRegularExpression(u"\\bJDK=\\S+"_s), u"JDK="_s + m_site->java.home())
            .replace(QRegularExpression(u"\\bOWNER=\\S+"_s), u"OWNER=nobody"_s);
        QStringList arguments{u"--target"_s, QString::number(host.namespaces.processId()),
                              u"--net"_s, u"--mount"_s, u"--uts"_s};
        if (user == User::Owner)
            arguments += u"setpriv --reuid nobody --regid nogroup --clear-groups"_s.split(u' ');
        arguments += {u"sh"_s, u"-ec"_s, u"cd \"%1/work\"\n"_s.arg(host.folder) + commands};
        host.shell.setProcessChannelMode(QProcess::MergedChannels);
        host.shell.setStandardInputFile(QProcess::nullDevice());
        host.shell.start(u"nsenter"_s, arguments);
    }

    /// Runs commands on one host after another, in the order of the plan.
    void runOnAllHosts(User user, const std::function<QString(const Host &)> &commandsFor)
    {
        for (Host &host : m_site->hosts) {
            startOnHost(host, user, commandsFor(host));
            DAS_RUN_STEP(finish(host.shell));
        }
    }

    void followInstructions(User user)
    {
        runOnAllHosts(user, [user](const Host &host) -> QString {
            return variablesIn(host.instructions) + commandsOfSteps(host.instructions, user);
        });
    }

    /// The documents show the commands of the first node. This returns those of `host`.
    QString withOwnZip(QString commands, const Host &host) const
    {
        return commands.replace(m_plan.nodes.first().id + u".zip"_s, host.node + u".zip"_s);
    }

    void readInstructions(const QString &command)
    {
        for (Host &host : m_site->hosts) {
            startOnHost(host, User::Owner, withOwnZip(command, host));
            DAS_RUN_STEP(finish(host.shell, &host.instructions));
        }
    }

    void runSetupCommands(const QString &block)
    {
        for (const QString &line : block.split(u'\n', Qt::SkipEmptyParts)) {
            const bool findsDifferences = line.startsWith("das-setup diff"_L1);
            DAS_RUN_STEP(runOnThisComputer(line, findsDifferences ? ExitIssuesFound : ExitDone));
            if (line.startsWith("das-setup sample"_L1))
                DAS_RUN_STEP(completePlan());
        }
    }

    void follow(const QString &text)
    {
        const QStringList blocks = allCaptures(text, u"^```sh\\n((?s:.*?))^```"_s);
        for (const QString &block : blocks) {
            if (block.startsWith("das-setup "_L1)) {
                DAS_RUN_STEP(runSetupCommands(block));
            } else if (block.contains("START-HERE.txt"_L1)) {
                DAS_RUN_STEP(createHosts());
                DAS_RUN_STEP(readInstructions(block));
                DAS_RUN_STEP(followInstructions(User::Root));
            } else if (block.contains("unzip "_L1) || block.contains("node.sh"_L1)) {
                DAS_RUN_STEP(runOnAllHosts(User::Owner, [&](const Host &host) -> QString {
                    return variablesIn(text) + withOwnZip(block, host);
                }));
            }
        }
        // The README leaves the remaining commands to START-HERE.txt.
        if (blocks.filter(u"node.sh"_s).isEmpty())
            DAS_RUN_STEP(followInstructions(User::Owner));
    }

    void verifyCluster()
    {
        QTEST(m_site->java.runningServerCount(), "nodeCount");
        QCOMPARE(m_site->database.rows(u"SHOW TABLES FROM orders_userdb LIKE 'UM_USER'"_s).size(),
                 1);
        const QString server = m_plan.nodes.first().home + u'/' +
                               profileById(m_plan.product)->launcher.section(u'/', 0, -3);
        for (const Host &host : m_site->hosts) {
            const QString repository = host.folder + server + u"/repository/"_s;
            QVERIFY2(QFileInfo::exists(repository + u"deployment/server/.svn"_s),
                     qPrintable(host.node));
            if (&host == &m_site->hosts.front())
                QCOMPARE(readFile(repository + u"logs/wso2carbon.log"_s)->count("Member joined"),
                         m_plan.nodes.size() - 1);
        }
    }

private slots:
    void initTestCase()
    {
        DAS_NEEDS_PROGRAM("mariadbd");
        DAS_NEEDS_PROGRAM("svnserve");
        DAS_NEEDS_PROGRAM("apache2");
        DAS_NEEDS_PROGRAM("ip");
        DAS_NEEDS_PROGRAM("nft");
        DAS_NEEDS_PROGRAM("zip");
        DAS_NEEDS_ZOOKEEPER();
        if (!m_network.enterNamespaces())
            DAS_SKIP_UNPRIVILEGED("no network of its own may be made here");
        m_network.writeHostsFile(kKnownNames);
        // The test has no network, so --fetch-jars must find the driver among earlier downloads.
        QDir().mkpath(jarDownloadFolder());
        if (!QFile::copy(qEnvironmentVariable("DAS_SETUP_DRIVERS") + u'/' + kDriver,
                         jarDownloadFolder() + u'/' + kDriver))
            DAS_SKIP_MISSING_DEPENDENCY(
                "DAS_SETUP_DRIVERS does not name the folder of the drivers");
        const QString programFolder = QFileInfo(test::cliProgram()).path();
        qputenv("PATH", QFile::encodeName(programFolder) + ':' + qgetenv("PATH") + ":/usr/sbin");
        qputenv(kDatabasePasswordVariable, kPassword.toUtf8());
        qputenv(kSvnPasswordVariable, kPassword.toUtf8());
    }

    void cleanup()
    {
        if (!m_site)
            return;
        for (Host &host : m_site->hosts) {
            host.namespaces.closeWriteChannel();
            host.namespaces.waitForFinished(-1);
        }
        m_site.reset();
    }

    void commands_lead_to_a_running_cluster_data()
    {
        QTest::addColumn<QString>("text");
        QTest::addColumn<int>("nodeCount");
        QTest::newRow("README") << readDocument(u"README.md"_s)
                                       .section(u"\n## Your first cluster\n"_s, 1)
                                       .section(u"\n## "_s, 0, 0)
                                << 7;
        if (!test::isExhaustiveRun())
            return;
        QString walkThrough = readDocument(u"resources/guide/first-cluster.md"_s)
                                  .section(u"\n## Store the first event"_s, 0, 0);
        QTest::newRow("seven nodes") << walkThrough << 7;
        const QString optionsOfPair =
            allCaptures(walkThrough, u"For the pair, pass `([^`]*)`"_s).value(0);
        QTest::newRow("pair") << walkThrough
                                     .replace(
                                         u"--product wso2das-3.0.0 --pattern fully-distributed"_s,
                                         optionsOfPair)
                                     .replace(u"wso2das-3.0.0"_s, u"wso2ei-6.1.1"_s)
                                     .replace(u"receiver1.zip"_s, u"node1.zip"_s)
                              << 2;
    }

    void commands_lead_to_a_running_cluster()
    {
        QFETCH(const QString, text);
        QVERIFY(text.contains("START-HERE.txt\n```"_L1));
        QVERIFY(enterOwnNetwork());
        m_site.emplace();
        DAS_RUN_STEP(startServices());
        DAS_RUN_STEP(follow(text));
        DAS_RUN_STEP(verifyCluster());
    }
};

const Registration<TestDocumentedClusters> registration;

} // namespace das::tst_documentedclusters

#include "tst_documentedclusters.moc"
