#include "rollout/hostkeys.h"

#include "support/process.h"

#include <yaml-cpp/yaml.h>

#include <QCryptographicHash>
#include <QDir>
#include <QFile>
#include <QFileInfo>
#include <QMap>
#include <QProcess>

#include <algorithm>

namespace das {

namespace {

/// In the order in which SSH prefers them.
const QStringList kKeyKinds{u"ssh-ed25519"_s, u"ecdsa-sha2-nistp256"_s, u"ssh-rsa"_s};

/// A host as SSH of this computer reaches it.
struct SshHost {
    QString node;
    QString address;
    QString port;
    QString name;           ///< in known_hosts
    QStringList knownFiles; ///< new ones go into the first
};

/// Empty where it fails.
QByteArray outputOf(const QString &program, const QStringList &arguments,
                    const CancelCheck &isCancelled)
{
    QProcess process;
    process.start(program, arguments, QIODevice::ReadOnly);
    waitForExitOrCancel(process, isCancelled);
    return process.exitStatus() == QProcess::NormalExit ? process.readAllStandardOutput()
                                                        : QByteArray();
}

/// std::nullopt where SSH asks nobody about keys, or reaches the host on a way that only it knows.
std::optional<SshHost> sshHostOf(const NodePlan &node, const QStringList &arguments,
                                 const CancelCheck &isCancelled)
{
    QHash<QString, QString> settings;
    const QByteArray said =
        outputOf(u"ssh"_s, QStringList{u"-G"_s} + arguments + QStringList{node.ip}, isCancelled);
    for (const QString &line : QString::fromUtf8(said).split(u'\n', Qt::SkipEmptyParts)) {
        if (const QString key = line.section(u' ', 0, 0); !settings.contains(key))
            settings.insert(key, line.section(u' ', 1));
    }
    static const QStringList careless{u"false"_s, u"no"_s, u"off"_s, u"accept-new"_s};
    const QString none = u"none"_s;
    if (said.isEmpty() || careless.contains(settings[u"stricthostkeychecking"_s]) ||
        settings.value(u"proxycommand"_s, none) != none ||
        settings.value(u"proxyjump"_s, none) != none)
        return std::nullopt;
    SshHost host{
        node.id, settings[u"hostname"_s], settings[u"port"_s], settings[u"hostkeyalias"_s], {}};
    if (host.name.isEmpty())
        host.name = host.port == "22"_L1 ? host.address : u"[%1]:%2"_s.arg(host.address, host.port);
    const QString files =
        settings[u"userknownhostsfile"_s] + u' ' + settings[u"globalknownhostsfile"_s];
    for (const QString &file : files.split(u' ', Qt::SkipEmptyParts))
        host.knownFiles.append(file.startsWith("~/"_L1) ? QDir::homePath() + file.sliced(1) : file);
    return host;
}

bool isKnownToSsh(const SshHost &host, const CancelCheck &isCancelled)
{
    return std::ranges::any_of(host.knownFiles, [&](const QString &file) {
        return QFileInfo(file).isFile() &&
               !outputOf(u"ssh-keygen"_s, {u"-F"_s, host.name, u"-f"_s, file}, isCancelled)
                    .isEmpty();
    });
}

/// "KIND KEY", the one that SSH prefers; empty where the host did not answer.
QString keyOf(const SshHost &host, const QByteArray &scanned)
{
    const QString name =
        host.port == "22"_L1 ? host.address : u"[%1]:%2"_s.arg(host.address, host.port);
    QString best;
    qsizetype rank = kKeyKinds.size();
    for (const QString &line : QString::fromUtf8(scanned).split(u'\n')) {
        const qsizetype kind = kKeyKinds.indexOf(line.section(u' ', 1, 1));
        if (line.section(u' ', 0, 0) != name || kind < 0 || kind >= rank)
            continue;
        rank = kind;
        best = line.section(u' ', 1, 2);
    }
    return best;
}

/// As ssh-keygen -l shows it.
QString fingerprintOf(const QString &key)
{
    const QByteArray hash = QCryptographicHash::hash(
        QByteArray::fromBase64(key.section(u' ', 1).toLatin1()), QCryptographicHash::Sha256);
    return u"SHA256:"_s + QString::fromLatin1(hash.toBase64(QByteArray::OmitTrailingEquals));
}

void writeDown(const SshHost &host, const QString &key)
{
    const QFileInfo info(host.knownFiles.value(0));
    if (!info.dir().exists())
        QDir().mkdir(info.path(), QFile::ReadOwner | QFile::WriteOwner | QFile::ExeOwner);
    QFile file(info.filePath());
    if (file.open(QIODevice::Append, QFile::ReadOwner | QFile::WriteOwner))
        file.write((host.name + u' ' + key + u'\n').toUtf8());
}

} // namespace

std::optional<QStringList> sshArguments(const QString &settings)
{
    QStringList arguments;
    if (settings.isEmpty())
        return arguments;
    try {
        const YAML::Node values = YAML::LoadFile(QFile::encodeName(settings).toStdString());
        const auto textOf = [&values](const char *name) {
            return values[name] ? QString::fromStdString(values[name].as<std::string>())
                                : QString();
        };
        if (const QString port = textOf("ansible_port"); !port.isEmpty())
            arguments += {u"-p"_s, port};
        if (const QString key = textOf("ansible_ssh_private_key_file"); !key.isEmpty())
            arguments += {u"-i"_s, key};
        for (const char *name : {"ansible_ssh_common_args", "ansible_ssh_extra_args"})
            arguments += QProcess::splitCommand(textOf(name));
    } catch (const YAML::Exception &) {
        return std::nullopt; // Ansible will complain of it
    }
    const bool isTemplate = arguments.join(u' ').contains("{{"_L1);
    return isTemplate ? std::nullopt : std::optional(arguments);
}

QHash<QString, QString> newHostKeys(const QList<NodePlan> &nodes, const RolloutAccess &access,
                                    const CancelCheck &isCancelled)
{
    QHash<QString, QString> keys;
    const std::optional<QStringList> arguments = sshArguments(access.settings);
    if (!arguments)
        return keys;
    QMap<QString, QList<SshHost>> strangers; // by port, since each scan has one
    for (const NodePlan &node : nodes) {
        const std::optional<SshHost> host = sshHostOf(node, *arguments, isCancelled);
        if (host && !isKnownToSsh(*host, isCancelled))
            strangers[host->port].append(*host);
    }
    for (auto [port, hosts] : strangers.asKeyValueRange()) {
        QStringList scan{u"-T"_s, u"10"_s, u"-t"_s, u"ed25519,ecdsa,rsa"_s, u"-p"_s, port};
        for (const SshHost &host : hosts)
            scan.append(host.address);
        const QByteArray scanned = outputOf(u"ssh-keyscan"_s, scan, isCancelled);
        for (const SshHost &host : hosts) {
            const QString key = keyOf(host, scanned);
            if (key.isEmpty())
                continue; // SSH will say why
            if (const QString fingerprint = fingerprintOf(key);
                !access.acceptedKeys.contains(fingerprint))
                keys.insert(host.node, fingerprint);
            else if (!isKnownToSsh(host, isCancelled)) // two nodes may share a host
                writeDown(host, key);
        }
    }
    return keys;
}

} // namespace das
