#include "support/sshcluster.h"

#include "base/plan/planjson.h"
#include "base/profile/profilecatalog.h"
#include "base/support/fileio.h"
#include "setup/topology/servers.h"
#include "support/clirun.h"
#include "support/networksandbox.h"
#include "support/samplehomes.h"
#include "support/standinpack.h"

#include <QDir>
#include <QFileInfo>
#include <QProcess>

#include <sys/stat.h>

namespace das::test {

using namespace Qt::StringLiterals;

namespace {

QByteArray initialHostsFile()
{
    return readFile(u"/etc/hosts"_s).value();
}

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
    createFile(u"mysql-connector-java-5.1.49.jar"_s, standInJar());
    plan.connection().driverJar = path(u"mysql-connector-java-5.1.49.jar"_s);
    plan.cluster.javaHome = java.home();
    plan.ssh.keyFile = path(u"key"_s);
    plan.ssh.owner = QString::fromLatin1(kServerUserName);
    plan.ssh.installsService = false;
    plan.ssh.timeoutSeconds = 120;
    if (!nodes.isEmpty())
        plan.nodes.removeIf([&](const NodePlan &node) { return !nodes.contains(node.id); });
    createFile(u"cluster.dasplan"_s, planToJson(plan));
    if (runCliCommand({u"sample"_s, u"--out"_s, path(u"sample"_s)}).exitCode != 0)
        qFatal("there is no sample pack");
    QFile::setPermissions(m_folder.path(),
                          kPublicFileMode | QFile::ExeOwner | QFile::ExeGroup | QFile::ExeOther);
    chownToServerUser(path(u"homes"_s));
    SshServer::makeKey(path(u"key"_s));
    for (const NodePlan &node : std::as_const(plan.nodes))
        addHost(node);
    snapshotHomes();
}

void SshCluster::addHost(const NodePlan &node)
{
    createFile(u"hosts/"_s + node.id, initialHostsFile());
    m_nodeAddresses.append(node.ip);
    startServer(servers.emplace_back(), node.id);
}

void SshCluster::startServer(SshServer &server, const QString &nodeId) const
{
    if (!server.startWithHostsFile(path(u"key.pub"_s), path(u"hosts/"_s + nodeId)))
        qFatal("%s", server.output().constData());
}

void SshCluster::enablePreDeploymentChecks()
{
    for (const ExternalServer &endpoint : externalServers(*profileById(plan.product), plan)) {
        const int port = endpoint.port.toInt();
        if (port != plan.connection().port)
            m_fakeServiceListeners.try_emplace(port, Fault::ClosesAtOnce, QByteArray(), port);
    }
    for (const QString &address : std::as_const(m_nodeAddresses)) {
        if (!NetworkSandbox::addLoopbackAddress(address.toLatin1()))
            qFatal("cannot add %s", qPrintable(address));
    }
}

QStringList SshCluster::optionsFor(const QString &command) const
{
    if (!m_fakeServiceListeners.empty())
        return {};
    if (command == "undo"_L1 || command == "restart"_L1) // The plan's services do not exist.
        return {u"--accept=failed-test"_s};
    return command == "deploy"_L1 ? QStringList{u"--skip-host-checks"_s} : QStringList();
}

void SshCluster::useSshConfiguration()
{
    m_sshWrapper.emplace(QStringList{u"-F"_s, path(u"ssh_config"_s)});
    writeSshConfiguration();
}

void SshCluster::writeSshConfiguration() const
{
    QByteArray config =
        "StrictHostKeyChecking accept-new\nUserKnownHostsFile " + path(u"known"_s).toUtf8() + '\n';
    auto server = servers.begin();
    for (const QString &address : m_nodeAddresses)
        config += "Host " + address.toUtf8() + "\n  HostName 127.0.0.1\n  Port " +
                  QByteArray::number((server++)->port()) + '\n';
    createFile(u"ssh_config"_s, config);
}

FolderSnapshot SshCluster::snapshotHome(const NodePlan &node)
{
    FolderSnapshot tree = snapshotTree(node.home);
    tree.removeIf([](const FolderSnapshot::iterator &entry) {
        return entry.key().startsWith(u"repository/logs"_s) || entry.key() == u"wso2carbon.pid"_s;
    });
    const QStringList paths = tree.keys();
    for (auto path = paths.crbegin(); path != paths.crend(); ++path) {
        const auto child = std::as_const(tree).lowerBound(*path + u'/');
        if (S_ISDIR(tree.value(*path).mode) &&
            (child == tree.cend() || !child.key().startsWith(*path + u'/')))
            tree.remove(*path);
    }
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
        if (readFile(path(u"hosts/"_s + node.id)) != initialHostsFile())
            changeDescription += u"hosts file of %1\n"_s.arg(node.id);
    }
    if (QFileInfo(plan.spark.symbolicLink).isSymLink())
        changeDescription += plan.spark.symbolicLink;
    return changeDescription;
}

} // namespace das::test
