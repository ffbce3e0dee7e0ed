#include "base/plan/planjson.h"
#include "base/support/fileio.h"
#include "cli/frame/cli.h"
#include "support/clirun.h"
#include "support/leakhunt.h"
#include "support/networksandbox.h"
#include "support/programs.h"
#include "support/resultmacros.h"
#include "support/samplehomes.h"
#include "support/scenario.h"
#include "support/serverprocess.h"
#include "support/sshcluster.h"
#include "support/testmain.h"
#include "support/tracedrun.h"

#include <QDir>
#include <QRegularExpression>
#include <QTest>

#include <unistd.h>

using namespace Qt::StringLiterals;

namespace das::tst_remoteleaks {

namespace {

/// Every secret on the nodes contains this text, and nothing else does.
const QByteArray kMarker = "Hush7Zq";
const QString kDatasources = u"repository/conf/datasources/master-datasources.xml"_s;

/// A secret that the plan does not know, and the text in front of which it is inserted. Most of
/// them are next to a line that the deployment changes.
struct PlantedSecret {
    const char *path;
    const char *before;
    const char *text;
};

constexpr PlantedSecret kPlantedSecrets[]{
    {"repository/conf/user-mgt.xml", "<Property name=\"dataSource\">",
     "<Property name=\"ConnectionPassword\">ldap-@@</Property>\n"},
    {"repository/deployment/server/userstores/CORP.xml", "",
     "<UserStoreManager><Property "
     "name=\"url\">jdbc:mysql://das:store-@@@db/corp</Property></UserStoreManager>"},
    {"repository/conf/datasources/master-datasources.xml", "</url>",
     "&amp;trustCertificateKeyStorePassword=trust-@@"},
    {"repository/conf/datasources/metrics-datasources.xml", "</url>", "&amp;password=url-@@"},
    {"repository/conf/carbon.xml", "svn.example.com", "das:svn-url-@@@"},
    {"repository/conf/axis2/axis2.xml", "<parameter name=\"domain\">",
     "<parameter name=\"secretKey\">aws-@@</parameter><!-- The old password was old-@@ -->\n"},
    {"repository/conf/own.properties", "", "door=door-@@\n"},
    {"repository/resources/security/own.jks", "", "private key @@"},
};

} // namespace

/// Over SSH, a node sends its files with their real passwords. This test imports, compares, changes
/// and restores a cluster that was set up by hand, and searches everything that the commands print,
/// pass to other programs or write on this computer for those passwords.
class TestRemoteLeaks : public QObject {
    Q_OBJECT

    test::NetworkSandbox m_network;
    test::SshCluster m_cluster;
    QTemporaryDir m_desk; ///< The home folder, the temporary folder and the plan of the user.
    const QList<QByteArray> m_secrets = test::encodingsOfPasswords({kMarker});
    QByteArray m_output; ///< The output of the most recent das-setup command.

    QString planFile() const { return m_desk.filePath(u"found.dasplan"_s); }
    QByteArray fileOfFirstNode(const QString &path) const
    {
        return readFile(m_cluster.plan.nodes.first().home + u'/' + path).value();
    }

    static void plantSecrets(const NodePlan &node)
    {
        for (const PlantedSecret &secret : kPlantedSecrets) {
            const QFileInfo file(node.home + u'/' + QLatin1StringView(secret.path));
            QByteArray bytes = readFile(file.filePath()).value_or(QByteArray());
            const qsizetype position = bytes.indexOf(secret.before);
            QVERIFY2(position >= 0, secret.path);
            // The secrets differ between the nodes, so that the import has something to report.
            bytes.insert(position,
                         QByteArray(secret.text).replace("@@", kMarker + node.id.toUtf8()));
            QVERIFY(file.dir().mkpath(u"."_s));
            QVERIFY_OK(writeFile(file.filePath(), bytes, kPrivateFileMode));
        }
    }

    void runWithoutLeak(const QStringList &arguments)
    {
        QProcessEnvironment environment = QProcessEnvironment::systemEnvironment();
        for (const auto name : {"HOME"_L1, "TMPDIR"_L1, "XDG_DATA_HOME"_L1, "XDG_CONFIG_HOME"_L1,
                                "XDG_CACHE_HOME"_L1, "XDG_STATE_HOME"_L1})
            environment.insert(name, m_desk.path());
        environment.insert(u"QT_LOGGING_RULES"_s,
                           u"das.*=true"_s); // The whole log is searched too.
        const test::TracedRun run =
            test::runTraced(test::cliProgram(), arguments + QStringList{u"--verbose"_s},
                            environment, m_desk.path());
        m_output = run.out + run.err;
        QVERIFY(run.err.contains("das.support: "));
        QVERIFY2(run.exitCode == ExitDone || run.exitCode == ExitIssuesFound, m_output.constData());
        QVERIFY2(!test::containsPassword(m_output, m_secrets), m_output.constData());
        for (const QByteArray &call : run.execCalls)
            QVERIFY2(!test::containsPassword(call, m_secrets), call.constData());
        // A file that is deleted afterwards counts too, so the calls are searched.
        static const QRegularExpression writesToFile(uR"(\A\d+ +\w+\(\d+</)"_s);
        for (const QByteArray &call : run.writeCalls)
            QVERIFY2(!QString::fromLatin1(call.left(40)).contains(writesToFile) ||
                         !test::containsPassword(call, m_secrets),
                     call.left(300).constData());
        QVERIFY(test::findFilesWithPassword(m_desk.path(), m_secrets).isEmpty());
    }

    void import_reads_the_secrets_and_keeps_none()
    {
        QStringList arguments{u"import"_s};
        for (const NodePlan &node : std::as_const(m_cluster.plan.nodes))
            arguments.append(u"root@%1:%2"_s.arg(node.ip, node.home));
        DAS_RUN_STEP(runWithoutLeak(arguments + QStringList{u"--json"_s}));
        DAS_RUN_STEP(runWithoutLeak(arguments << u"--out"_s << planFile()));
        QVERIFY2(m_output.contains("secretKey has another value"), m_output.constData());
        QCOMPARE(QDir(m_desk.path()).entryList(QDir::AllEntries | QDir::NoDotAndDotDot),
                 {u"found.dasplan"_s});
    }

    void diff_shows_the_lines_of_the_secrets_with_masks()
    {
        ClusterPlan plan = planFromJson(readFile(planFile()).value(), planFile()).value();
        plan.cluster.domain = u"other.domain"_s;
        plan.cluster.javaHome = m_cluster.plan.cluster.javaHome;
        plan.connection().urlOptions = u"useSSL=true"_s;
        plan.connection().driverJar = m_cluster.plan.connection().driverJar;
        plan.ssh = m_cluster.plan.ssh;
        plan.deploymentSync.url = m_cluster.plan.deploymentSync.url;
        plan.pattern = m_cluster.plan.pattern;
        plan.nodes.first().roles = m_cluster.plan.nodes.first().roles;
        QVERIFY_OK(writeFile(planFile(), planToJson(plan), kPublicFileMode));
        DAS_RUN_STEP(runWithoutLeak({u"diff"_s, planFile(), u"--json"_s}));
        DAS_RUN_STEP(runWithoutLeak({u"diff"_s, planFile()}));
        for (const char *text : {"KeyStorePassword=********", "das:********@"})
            QVERIFY2(m_output.contains(text), m_output.constData());
        // This line is beside a changed one, but the product pack does not have it.
        QVERIFY2(!m_output.contains("secretKey"), m_output.constData());
    }

    void deployment_leaves_the_nodes_their_secrets(const QString &urlOptions)
    {
        ClusterPlan plan = planFromJson(readFile(planFile()).value(), planFile()).value();
        plan.connection().urlOptions = urlOptions;
        QVERIFY_OK(writeFile(planFile(), planToJson(plan), kPublicFileMode));
        qputenv(kSvnPasswordVariable, "for-the-new-url");
        DAS_RUN_STEP(runWithoutLeak(QStringList{u"deploy"_s, planFile(), u"--yes"_s} +
                                    m_cluster.optionsFor(u"deploy"_s)));
        const QByteArray datasources = fileOfFirstNode(kDatasources);
        QVERIFY2(datasources.contains(urlOptions.toUtf8()), m_output.constData());
        QVERIFY(datasources.contains("trust-" + kMarker) && datasources.contains("db-" + kMarker));
    }

private slots:
    void no_secret_of_a_node_is_printed_or_saved()
    {
        DAS_NEEDS_PROGRAM("sshd");
        DAS_NEEDS_PROGRAM("strace");
        if (::geteuid() != 0 || !m_network.enterNamespaces())
            DAS_SKIP_UNPRIVILEGED("only root can start the SSH hosts in a network of their own");
        m_cluster.start({u"receiver1"_s, u"receiver2"_s});
        m_cluster.useSshConfiguration();
        m_cluster.createFile(u"ssh_config"_s,
                             "IdentityFile " + m_cluster.path(u"key"_s).toUtf8() + '\n' +
                                 readFile(m_cluster.path(u"ssh_config"_s)).value());
        ClusterPlan &plan = m_cluster.plan;
        plan.pattern = Pattern::Custom;
        plan.nodes.first().roles |= Role::Analyzer | Role::Indexer | Role::Dashboard;
        plan.security.hasCustomAdminPassword = true;
        test::giveNodesDistinctPorts(plan);
        const QString marker = QString::fromLatin1(kMarker);
        test::configureByHand(plan, {{kDatabasePasswordName, u"db-"_s + marker},
                                     {kSvnPasswordName, u"svn-"_s + marker},
                                     {kAdminPasswordName, u"admin-"_s + marker}});
        for (const NodePlan &node : std::as_const(plan.nodes))
            DAS_RUN_STEP(plantSecrets(node));
        test::SshCluster::chownToServerUser(m_cluster.path(u"homes"_s));

        DAS_RUN_STEP(import_reads_the_secrets_and_keeps_none());
        DAS_RUN_STEP(diff_shows_the_lines_of_the_secrets_with_masks());
        DAS_RUN_STEP(deployment_leaves_the_nodes_their_secrets(u"useSSL=true"_s));
        const QByteArray datasources = fileOfFirstNode(kDatasources);
        DAS_RUN_STEP(deployment_leaves_the_nodes_their_secrets(u"tcpKeepAlive=true"_s));
        DAS_RUN_STEP(runWithoutLeak(QStringList{u"undo"_s, planFile(), u"--yes"_s} +
                                    m_cluster.optionsFor(u"undo"_s)));
        QCOMPARE(fileOfFirstNode(kDatasources), datasources);
    }
};

const test::Registration<TestRemoteLeaks> registration;

} // namespace das::tst_remoteleaks

#include "tst_remoteleaks.moc"
