#include "support/sshcluster.h"

#include "export/connections.h"
#include "plan/planjson.h"
#include "profile/profilecatalog.h"
#include "support/clirun.h"
#include "support/fileio.h"
#include "support/networksandbox.h"
#include "support/samplehomes.h"

#include <QDir>
#include <QFileInfo>
#include <QProcess>
#include <QTcpServer>

#include <sys/stat.h>

namespace das::test {

using namespace Qt::StringLiterals;

namespace {

const QByteArray kInitialHostsFile = "127.0.0.1 localhost\n";

} // namespace

void SshCluster::createFile(const QString &name, const QByteArray &bytes) const
{
    QDir().mkpath(QFileInfo(path(name)).path());
    if (!writeFile(path(name), bytes, kPublicFileMode))
        qFatal("cannot write %s", qPrintable(path(name)));
}

void SshCluster::chownToServerUser(const QString &folder)
{
    const QString owner = QString::fromLatin1(kServerUserName);
    if (QProcess::execute(u"chown"_s, {u"-R"_s, owner + u':', folder}) != 0)
        qFatal("cannot give %s away", qPrintable(folder));
}

void SshCluster::start(const QStringList &nodes)
{
    plan = samplePlanWithHomes(m_folder.path());
    plan.source = u"sample/wso2das-3.0.0-sample.zip"_s;
    // Turn the second analyzer (Spark) node into an indexer, so that only one analyzer remains.
    // Every analyzer creates a symbolic link at the same path. Two analyzers on one computer would
    // overwrite each other's link.
    plan.nodes[3].roles = Role::Indexer;
    plan.spark.masterCount = 1;
    plan.spark.symbolicLink = path(u"links/das"_s);
    QDir(m_folder.path()).mkpath(u"links"_s);
    createFile(u"mysql-connector-java-5.1.49.jar"_s, "A deployment requires a JDBC driver.");
    plan.connection().driverJar = path(u"mysql-connector-java-5.1.49.jar"_s);
    if (!nodes.isEmpty())
        plan.nodes.removeIf([&](const NodePlan &node) { return !nodes.contains(node.id); });
    createFile(u"cluster.dasplan"_s, planToJson(plan));
    if (runCliCommand({u"sample"_s, u"--out"_s, path(u"sample"_s)}).exitCode != 0)
        qFatal("there is no sample pack");
    QFile::setPermissions(m_folder.path(),
                          kPublicFileMode | QFile::ExeOwner | QFile::ExeGroup | QFile::ExeOther);
    chownToServerUser(path(u"homes"_s));
    QDir(m_folder.path()).mkdir(u"remote"_s);
    ::chmod(qPrintable(path(u"remote"_s)), 01777);
    SshServer::makeKey(path(u"key"_s));
    for (const NodePlan &node : std::as_const(plan.nodes))
        addHost(node);
    snapshotHomes();
}

void SshCluster::addHost(const NodePlan &node)
{
    createFile(u"hosts/"_s + node.id, kInitialHostsFile);
    m_nodeAddresses.append(node.ip);
    SshServer &server = servers.emplace_back();
    if (!server.start(path(u"key.pub"_s)))
        qFatal("%s", server.output().constData());
}

void SshCluster::enablePreDeploymentChecks()
{
    // The fake services listen on their ports but never call accept(). Every connection therefore
    // stays in the listen backlog, which must be large enough for a whole test.
    constexpr int kListenBacklogSize = 1000;
    for (const NetworkEndpoint &endpoint :
         externalServiceEndpoints(*profileById(plan.product), plan)) {
        const auto service = m_fakeServiceListeners.emplace_back(std::make_shared<QTcpServer>());
        service->setListenBacklogSize(kListenBacklogSize);
        // Two services may share a port. The second listen() then fails, which is harmless.
        service->listen(QHostAddress::AnyIPv4, endpoint.port.toUShort());
    }
    for (const QString &address : std::as_const(m_nodeAddresses)) {
        if (!NetworkSandbox::addLoopbackAddress(address.toLatin1()))
            qFatal("cannot add %s", qPrintable(address));
    }
}

QByteArray SshCluster::settings() const
{
    return "das_user: '" + serverUser +
           "'\nansible_become_method: su\nansible_become_flags: -s /bin/sh"
           "\ndas_service: false\ndas_manage_hosts: true\ndas_check_hosts: " +
           QByteArray(m_fakeServiceListeners.empty() ? "false" : "true") +
           "\ndas_free_megabytes: 1\ndas_timeout: "
           "30\n"
           "das_java_versions: ['1.7', '1.8']\ndas_java_home: " +
           java.home().toUtf8() + "\ndas_hosts_file: " + path(u"hosts"_s).toUtf8() +
           "/{{ inventory_hostname }}\nansible_python_interpreter: /usr/bin/python3"
           "\nansible_ssh_private_key_file: " +
           path(u"key"_s).toUtf8() + "\nansible_remote_tmp: " + path(u"remote"_s).toUtf8() +
           // Keep the SSH control sockets of each test cluster in a separate folder. Otherwise,
           // Ansible could reuse a connection to another test's SSH server.
           "\nansible_control_path_dir: " + path(u"c%1"_s.arg(servers.front().port())).toUtf8() +
           '\n';
}

void SshCluster::writeAnsibleAndSshSettings() const
{
    QByteArray config =
        "StrictHostKeyChecking accept-new\nUserKnownHostsFile " + path(u"known"_s).toUtf8() + '\n';
    auto server = servers.begin();
    for (const QString &address : m_nodeAddresses)
        config += "Host " + address.toUtf8() + "\n  HostName 127.0.0.1\n  Port " +
                  QByteArray::number((server++)->port()) + '\n';
    createFile(u"ssh_config"_s, config);
    createFile(u"settings.yml"_s,
               settings() + "ansible_ssh_common_args: -F " + path(u"ssh_config"_s).toUtf8() + '\n');
}

FolderSnapshot SshCluster::snapshotHome(const NodePlan &node)
{
    FolderSnapshot tree = snapshotTree(node.home);
    tree.removeIf([](const FolderSnapshot::iterator &entry) {
        return entry.key().startsWith(u"repository/logs"_s) || entry.key() == u"wso2carbon.pid"_s;
    });
    return tree;
}

void SshCluster::snapshotHomes()
{
    for (const NodePlan &node : std::as_const(plan.nodes))
        homeSnapshots.insert(node.id, snapshotHome(node));
}

QString SshCluster::changesSinceSnapshot() const
{
    QString changeDescription;
    for (const NodePlan &node : plan.nodes) {
        changeDescription += firstDifference(snapshotHome(node), homeSnapshots[node.id]);
        if (readFile(path(u"hosts/"_s + node.id)) != kInitialHostsFile)
            changeDescription += u"hosts file of %1\n"_s.arg(node.id);
    }
    if (QFileInfo(plan.spark.symbolicLink).isSymLink())
        changeDescription += plan.spark.symbolicLink;
    return changeDescription;
}

} // namespace das::test
