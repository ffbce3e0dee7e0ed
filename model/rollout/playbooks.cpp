#include "rollout/playbooks.h"

#include "change/computechanges.h"
#include "export/ansible.h"
#include "export/ansiblevars.h"
#include "export/nodefiles.h"
#include "rollout/hostkeys.h"
#include "rollout/nodesnapshots.h"
#include "support/fileio.h"
#include "support/text.h"

#include <QDir>
#include <QFileInfo>
#include <QJsonArray>
#include <QJsonDocument>
#include <QSysInfo>

#include <unistd.h>

#include <algorithm>
#include <atomic>
#include <chrono>
#include <future>

namespace das {

namespace {

constexpr std::chrono::milliseconds kTellAfter{250};
const QString kLeftHosts = u"left.yml"_s;

QStringList argumentsFor(const ClusterWork &work, const RolloutStage &stage,
                         const RolloutAccess &access)
{
    QStringList arguments = stage.playbook.split(u' ');
    if (!stage.hosts.isEmpty())
        arguments.append(u"--limit="_s + stage.hosts.join(u','));
    if (!stage.left.isEmpty())
        arguments += {u"--inventory=inventory.yml"_s, u"--inventory="_s + kLeftHosts};
    if (!access.user.isEmpty())
        arguments.append(u"--user="_s + access.user);
    if (!access.sudoPassword.isEmpty())
        arguments += {u"--become-password-file"_s, u"-"_s};
    QJsonObject variables{
        {u"das_user"_s, access.owner},
        {u"das_check_hosts"_s, !access.ignoresChecks},
        {u"das_pack_zip"_s, QFileInfo(work.source).isFile() ? work.source : QString()},
        {u"das_has_passwords"_s, missingSecrets(work.plan, work.secrets).isEmpty()}};
    for (auto entry = stage.variables.begin(); entry != stage.variables.end(); ++entry)
        variables.insert(entry.key(), entry.value());
    arguments += {u"--extra-vars"_s,
                  QString::fromUtf8(QJsonDocument(variables).toJson(QJsonDocument::Compact))};
    if (!access.settings.isEmpty())
        arguments += {u"--extra-vars"_s, u'@' + QFileInfo(access.settings).absoluteFilePath()};
    return arguments;
}

} // namespace

Playbooks::Playbooks(const ClusterWork &work, const RolloutAccess &access, const QString &program,
                     const ProgressCallback &tell)
    : m_work(work),
      m_access(access),
      m_program(program),
      m_tell(tell),
      m_progress(work.plan)
{
}

Result<> Playbooks::write(const ClusterWork *work)
{
    if (!m_folder.check())
        return m_folder.check();
    const Result<> written =
        work == nullptr ? writePlaybooks(m_work, m_folder.path())
                        : writeAnsible(*work, m_folder.path()).map([](const WrittenExport &) {});
    if (!written)
        return written;
    // The others know them as members all the same.
    if (const Result<> listed = writeFile(m_folder.filePath(u"inventory.yml"_s),
                                          ansibleInventory(reached()), kPublicFileMode);
        !listed)
        return listed;
    return writeFile(m_folder.filePath(u"group_vars/all/vault.yml"_s),
                     ansibleVault(m_work.plan, m_work.secrets), kPrivateFileMode);
}

bool Playbooks::knowsHosts()
{
    const QHash<QString, QString> keys = newHostKeys(reached().nodes, m_access, [this] {
        tell();
        return m_isAskedToStop;
    });
    for (auto key = keys.begin(); key != keys.end(); ++key)
        m_progress.showNewKey(key.key(), key.value());
    tell();
    return keys.isEmpty() && !m_isAskedToStop;
}

bool Playbooks::takesPlace(QString &other)
{
    bool isFree = true;
    const QList<NodeSurvey> found = m_progress.found();
    for (const NodeSurvey &node : found) {
        if (!node.isOpen || node.by.who.isEmpty())
            continue;
        const QString who = Text::tr("%1, since %2").arg(node.by.who, node.by.since);
        m_replaced.append(node.by.folder);
        if (!node.by.who.endsWith(u'@' + QSysInfo::machineHostName())) {
            other = who;
        } else if (isRunUnderWay(node.by.folder)) {
            m_progress.refuse(node.id, Text::tr("Another deployment is running here: %1").arg(who));
            isFree = false;
        }
    }
    return isFree;
}

Result<QString> Playbooks::takeSnapshots(const QStringList &nodes, bool withSecrets)
{
    const QString folder = m_folder.filePath(u"snapshots-%1"_s.arg(++m_snapshotRuns));
    QDir().mkdir(folder);
    RolloutStage stage{
        .playbook = u"snapshot.yml"_s,
        .variables = {{u"das_snapshots"_s, folder}, {u"das_with_secrets"_s, withSecrets}}};
    const QStringList hosts = ansibleHosts(m_work.plan);
    for (qsizetype i = 0; i < hosts.size(); ++i) {
        if (nodes.contains(m_work.plan.nodes[i].id))
            stage.hosts.append(hosts[i]);
    }
    return run(stage, false).map([&folder](const RolloutEnd &end) {
        return end.isDone ? folder : QString();
    });
}

Result<bool> Playbooks::writeFromSnapshots(ClusterWork work, QStringList nodes)
{
    for (NodePlan &node : work.plan.nodes) {
        if (m_access.leftOut.contains(node.id))
            node.templateNodeId.clear(); // its bundle is not used
    }
    for (const bool withSecrets : {false, true}) {
        const Result<QString> folder = takeSnapshots(nodes, withSecrets);
        if (!folder || folder->isEmpty())
            return folder.map([](const QString & /*none*/) { return false; });
        if (const Result<> started = startFromSnapshots(work, nodes, *folder); !started)
            return tl::unexpected(started.error());
        nodes = peersOfNewNodes(work.plan);
        for (const QString &peer : std::as_const(nodes)) {
            if (m_access.leftOut.contains(peer))
                return fail(
                    Text::tr("%1 cannot be skipped: a new node takes its settings").arg(peer));
        }
        if (nodes.isEmpty() || work.isPreview)
            break;
    }
    return write(&work).map([] { return true; });
}

QStringList Playbooks::reachedNodes() const
{
    QStringList ids;
    for (const NodePlan &node : reached().nodes)
        ids.append(node.id);
    return ids;
}

Result<RolloutEnd> Playbooks::run(const RolloutStage &stage, bool changesNodes)
{
    if (const Result<> named = nameLeftHosts(stage.left); !named)
        return tl::unexpected(named.error());
    RolloutStage named = stage;
    named.variables.insert(u"das_by"_s, deployer());
    start(argumentsFor(m_work, named, m_access));
    if (!m_process.waitForStarted())
        return fail(m_process.errorString(), m_program);
    for (bool isRunning = true; isRunning;) {
        isRunning = m_process.state() != QProcess::NotRunning; // what it wrote last comes after
        m_process.waitForReadyRead(int(kTellAfter.count()));
        while (m_process.canReadLine())
            m_progress.read(m_process.readLine());
        tell();
        if (m_isAskedToStop && !changesNodes)
            m_process.terminate();
    }
    m_progress.end();
    tell();
    const bool isDone = m_process.exitStatus() == QProcess::NormalExit && m_process.exitCode() == 0;
    if (!isDone && !m_isAskedToStop &&
        std::ranges::none_of(m_progress.nodes(), &NodeProgress::hasFailed))
        return fail(whyNotRun(), m_program);
    return end(isDone);
}

Result<RolloutEnd> Playbooks::run(RolloutStage stage, const RolloutPreparation &prepare)
{
    // No server stops for a password that the database refuses.
    if (const RolloutEnd signedIn = stage.playbook == kStopAll ? run(prepare) : end(true);
        !signedIn.isDone)
        return signedIn;
    const bool isOfAll = stage.hosts.isEmpty(); // then it remembers the cluster, too
    if (stage.playbook != kConfigureAndStart || (isOfAll && !prepare))
        return run(stage);
    stage.playbook = u"configure.yml"_s;
    const Result<RolloutEnd> configured = run(stage);
    if (!configured || !configured->isDone)
        return configured;
    const RolloutEnd prepared = run(prepare);
    stage.playbook = isOfAll ? u"start.yml remember.yml"_s : u"start.yml"_s;
    return prepared.isDone ? run(stage) : prepared;
}

RolloutEnd Playbooks::run(const RolloutPreparation &prepare)
{
    if (prepare && !m_isAskedToStop) {
        m_progress.showPreparation(Text::tr("creating databases and tables"), true);
        std::atomic_bool isStopped = false;
        auto done = std::async(std::launch::async, prepare, [&] { return isStopped.load(); });
        do {
            tell();
            isStopped = m_isAskedToStop;
        } while (done.wait_for(kTellAfter) != std::future_status::ready);
        const Result<QString> said = done.get();
        if (said || m_isAskedToStop)
            m_progress.showPreparation(said.value_or(QString()), false);
        else
            m_progress.failPreparation(said.error().text());
        tell();
    }
    return end(!m_isAskedToStop &&
               std::ranges::none_of(m_progress.nodes(), &NodeProgress::hasFailed));
}

ClusterPlan Playbooks::reached() const
{
    ClusterPlan plan = m_work.plan;
    plan.nodes.removeIf(
        [this](const NodePlan &node) { return m_access.leftOut.contains(node.id); });
    return plan;
}

Result<> Playbooks::nameLeftHosts(const QList<KnownNode> &left)
{
    QJsonObject hosts;
    for (const KnownNode &node : left) {
        const QString host = u"left_"_s + QString::number(hosts.size() + 1);
        NodePlan named;
        named.id = node.id;
        hosts.insert(host, QJsonObject{{u"ansible_host"_s, node.address},
                                       {u"das_home"_s, node.home},
                                       {u"das_own"_s, QJsonObject{{u"domain"_s, node.domain}}},
                                       {u"das_unit"_s, serviceName(named)}});
        m_progress.follow(host, nameOf(node));
    }
    const QJsonObject inventory{{u"das_left"_s, QJsonObject{{u"hosts"_s, hosts}}}};
    return writeFile(m_folder.filePath(kLeftHosts), QJsonDocument(inventory).toJson(),
                     kPrivateFileMode);
}

QJsonObject Playbooks::deployer() const
{
    return {{u"who"_s, QFileInfo(m_folder.path()).owner() + u'@' + QSysInfo::machineHostName()},
            {u"folder"_s, m_folder.path()},
            {u"since"_s, m_since},
            {u"replaces"_s, QJsonArray::fromStringList(m_replaced)}};
}

void Playbooks::start(const QStringList &arguments)
{
    QProcessEnvironment environment = QProcessEnvironment::systemEnvironment();
    environment.insert(u"ANSIBLE_CONFIG"_s, m_folder.filePath(u"ansible.cfg"_s));
    environment.insert(u"ANSIBLE_STDOUT_CALLBACK"_s, u"das_setup_progress"_s);
    environment.insert(u"ANSIBLE_NOCOLOR"_s, u"1"_s);
    environment.insert(u"DAS_SETUP_STOP"_s, stopFile());
    environment.insert(u"LC_ALL"_s, u"C.UTF-8"_s); // it refuses others
    m_process.setProcessEnvironment(environment);
    m_process.setWorkingDirectory(m_folder.path());
    // Ctrl-C is for us: it would end Ansible, and ssh, in the middle of a step.
    m_process.setChildProcessModifier([] { ::setsid(); });
    m_process.start(m_program, arguments);
    m_process.write(m_access.sudoPassword.toUtf8());
    m_process.closeWriteChannel();
}

void Playbooks::tell()
{
    if (!m_tell(m_progress.nodes()) && !m_isAskedToStop)
        m_isAskedToStop = writeFile(stopFile(), {}, kPrivateFileMode).has_value();
}

QString Playbooks::whyNotRun()
{
    const QString said = QString::fromUtf8(m_process.readAllStandardError()).trimmed();
    const qsizetype error = said.indexOf("ERROR! "_L1);
    const QString reason =
        error < 0 ? said.section(u'\n', -1) : said.mid(error).section(u'\n', 0, 0);
    return reason.isEmpty() ? Text::tr("Ansible ended without a message") : reason;
}

} // namespace das
