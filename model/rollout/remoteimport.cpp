#include "rollout/remoteimport.h"

#include "export/nodescripts.h"
#include "home/home.h"
#include "pack/packproduct.h"
#include "profile/profilecatalog.h"
#include "rollout/hostkeys.h"
#include "support/fileio.h"
#include "support/oneline.h"
#include "support/process.h"
#include "support/shellquote.h"
#include "support/text.h"

#include <QDeadlineTimer>
#include <QDir>
#include <QProcess>
#include <QRegularExpression>

#include <algorithm>

namespace das {

namespace {

constexpr std::chrono::minutes kHostBudget{3};
constexpr int kSudoRefused = 6; ///< beside the exit codes of snapshot.sh

/// What a file names as a host goes to ssh only in this form.
const QString kHostPattern = u"[A-Za-z0-9][A-Za-z0-9._-]*"_s;

QRegularExpressionMatch partsOfAddress(const QString &text)
{
    static const QRegularExpression address(
        u"\\A(\\w[\\w.@\\\\-]*)@(%1)(?::(/.*))?\\z"_s.arg(kHostPattern));
    return address.match(text);
}

/// For the shell of the node, on its input: so no process shows the password.
QByteArray commandsFor(const QString &home, const QString &usualHome, const QString &sudoPassword)
{
    const QString script = QString::fromUtf8(snapshotScript(builtInProfiles(), usualHome));
    return uR"(script=%1
password=%2
take() { "$@" sh -c "$script" snapshot.sh %3; }
as_root() { printf '%s\n' "$password" | sudo %4 "$@"; }
out=$(take </dev/null)
code=$?
if [ "$code" = 4 ] && command -v sudo >/dev/null; then
    as_root true || exit %5
    out=$(take as_root)
    code=$?
fi
[ "$code" != 0 ] || printf '%s\n' "$out"
exit "$code"
)"_s.arg(shellQuoted(script), shellQuoted(sudoPassword),
         home.isEmpty() ? QString() : shellQuoted(home),
         sudoPassword.isEmpty() ? u"-n"_s : u"-S -p ''"_s, QString::number(kSudoRefused))
        .toUtf8();
}

/// What axis2.xml of a snapshot says.
struct ClusterPlace {
    QString domain;
    QString host;
    QString port;
    QStringList members;
};

ClusterPlace membershipOf(const Snapshot &snapshot)
{
    const Result<RecognisedPack> recognised = recognisePack(snapshot, {});
    const ProductProfile *profile = !recognised ? nullptr
                                    : recognised->profile != nullptr
                                        ? recognised->profile
                                        : profileById(recognised->candidateProductIds.value(0));
    if (profile == nullptr)
        return {}; // the import will say why
    PackFiles files(snapshot, *profile);
    const Home home = readHome(files, *profile);
    QStringList members = home.isClustered ? home.names.members.keys() : QStringList();
    members.sort();
    return {files.value(u"clustering.domain"_s).text.trimmed(),
            files.value(u"clustering.host"_s).text, files.value(u"clustering.port"_s).text,
            members};
}

/// Leaves out the servers of other clusters on that host. A member may have a wrong address.
void keepMembers(QList<Snapshot> &servers, const QString &host, const QStringList &ports)
{
    const auto isElsewhere = [&host](const Snapshot &server) {
        return membershipOf(server).host != host;
    };
    servers.removeIf(
        [&ports](const Snapshot &server) { return !ports.contains(membershipOf(server).port); });
    if (!std::ranges::all_of(servers, isElsewhere))
        servers.removeIf(isElsewhere);
}

Issue memberNotRead(const QString &host, const QString &reason)
{
    return {.id = u"import.member.unreachable"_s,
            .severity = Severity::Warning,
            .where = u"nodes"_s,
            .message = Text::tr("The member %1 was not imported").arg(host),
            .detail = reason,
            .fix = {Text::tr("Import again, and enter its address too")}};
}

} // namespace

bool isSshAddress(const QString &text)
{
    return partsOfAddress(text).hasMatch();
}

RemoteImport::RemoteImport(const QStringList &addresses, const QString &settings)
    : m_access{.settings = settings}
{
    for (const QString &address : addresses) {
        const QRegularExpressionMatch parts = partsOfAddress(address);
        m_waiting.append({parts.captured(1), parts.captured(2), parts.captured(3)});
    }
    m_user = m_waiting.value(0).user;
}

Result<> RemoteImport::run(const CancelCheck &isCancelled)
{
    if (m_question == Question::HostKeys) {
        for (const QString &subject : std::as_const(m_subjects))
            m_access.acceptedKeys.append(subject.section(u' ', -1));
    }
    ask(Question::None, {});
    if (asksForKeys(isCancelled))
        return {};
    for (; !m_waiting.isEmpty(); m_waiting.removeFirst()) {
        const Host host = m_waiting.first();
        Result<> visited = visit(host, {}, isCancelled);
        if (m_question == Question::SudoPassword && !m_access.sudoPassword.isEmpty()) {
            ask(Question::None, {}); // only a host that asks for it gets it
            visited = visit(host, m_access.sudoPassword, isCancelled);
        }
        if (isCancelled())
            return fail(Text::tr("stopped; nothing was changed"));
        if (m_question == Question::SudoPassword)
            return {};
        if (!visited && host.ports.isEmpty())
            return visited;
        if (!visited)
            m_issues.append(memberNotRead(host.name, visited.error().message));
    }
    findMembers();
    return {};
}

void RemoteImport::decline()
{
    m_waiting.removeIf([this](const Host &host) {
        return std::ranges::any_of(m_subjects, [&host](const QString &subject) {
            return subject.section(u' ', 0, 0) == host.name;
        });
    });
    ask(Question::None, {});
}

Result<ImportedCluster> RemoteImport::import(const QString &folder, const QString &product,
                                             const QStringList &paths) const
{
    if (m_snapshots.isEmpty())
        return fail(Text::tr("no node was imported"));
    QDir().mkpath(folder); // where that fails, writing fails and says why
    QStringList files;
    for (const Snapshot &snapshot : m_snapshots) {
        files.append(
            QDir(folder).absoluteFilePath(QString::number(files.size() + 1) + kSnapshotSuffix));
        if (const Result<> written = writeFile(files.last(), snapshot.bytes, kPrivateFileMode);
            !written)
            return tl::unexpected(written.error());
    }
    const auto opened = openHomes(files + paths, product);
    Result<ImportedCluster> cluster =
        opened ? importHomes(*opened) : tl::unexpected(opened.error().error);
    if (cluster) {
        cluster->issues = m_issues + cluster->issues;
        std::ranges::stable_sort(cluster->issues, std::ranges::greater{}, &Issue::severity);
    }
    return cluster;
}

bool RemoteImport::asksForKeys(const CancelCheck &isCancelled)
{
    QList<NodePlan> hosts;
    for (const Host &host : std::as_const(m_waiting)) {
        NodePlan &node = hosts.emplaceBack();
        node.id = node.ip = host.name;
    }
    QStringList subjects;
    const QHash<QString, QString> keys = newHostKeys(hosts, m_access, isCancelled);
    for (const auto &[host, fingerprint] : keys.asKeyValueRange())
        subjects.append(host + u"  "_s + fingerprint);
    subjects.sort();
    if (!subjects.isEmpty())
        ask(Question::HostKeys, subjects);
    return !subjects.isEmpty();
}

Result<> RemoteImport::visit(const Host &host, const QString &sudoPassword,
                             const CancelCheck &isCancelled)
{
    QProcess ssh;
    ssh.start(u"ssh"_s, sshArguments(m_access.settings).value_or(QStringList()) +
                            QStringList{u"-T"_s, u"-oBatchMode=yes"_s, u"-oConnectTimeout=15"_s,
                                        u"-l"_s, host.user, host.name, u"sh"_s});
    if (!ssh.waitForStarted())
        return fail(ssh.errorString(), u"ssh"_s);
    ssh.write(commandsFor(host.home, m_snapshots.value(0).home, sudoPassword));
    ssh.closeWriteChannel();
    const QDeadlineTimer deadline(kHostBudget);
    waitForExitOrCancel(ssh, [&] {
        return isCancelled() || deadline.hasExpired() || ssh.bytesAvailable() >= kMaxFileSizeBytes;
    });
    if (ssh.exitStatus() != QProcess::NormalExit)
        return fail(Text::tr("sent no snapshot in time"), host.name);
    const QString said = QString::fromUtf8(ssh.readAllStandardError()).trimmed();
    if (ssh.exitCode() == kSudoRefused && sudoPassword.isEmpty())
        ask(Question::SudoPassword, {host.name});
    if (ssh.exitCode() != 0)
        return fail(oneLine(said.section(u'\n', -1)).remove(u"snapshot.sh: "_s), host.name);
    Result<QList<Snapshot>> found = readSnapshots(ssh.readAllStandardOutput(), host.name);
    if (!found)
        return tl::unexpected(found.error());
    if (!host.ports.isEmpty())
        keepMembers(*found, host.name, host.ports);
    QStringList domains;
    QStringList addresses;
    for (const Snapshot &snapshot : std::as_const(*found)) {
        const ClusterPlace membership = membershipOf(snapshot);
        if (!domains.contains(membership.domain))
            domains.append(membership.domain);
        addresses.append(u"%1@%2:%3"_s.arg(host.user, host.name, snapshot.home));
        m_seen += {membership.host + u':' + membership.port, host.name + u':' + membership.port};
        if (std::ranges::find(m_snapshots, snapshot.bytes, &Snapshot::bytes) == m_snapshots.end())
            m_snapshots.append(snapshot);
    }
    if (host.ports.isEmpty() && domains.size() > 1)
        return fail(Text::tr("runs servers of several clusters; enter one of them: %1")
                        .arg(addresses.join(u", "_s)),
                    host.name);
    return domains.isEmpty() ? fail(Text::tr("no server of this cluster was found"), host.name)
                             : Result<>();
}

void RemoteImport::findMembers()
{
    static const QRegularExpression endpoint(
        u"\\A(?!127\\.|localhost:)(%1):(\\d+)\\z"_s.arg(kHostPattern));
    QStringList names;
    for (const Snapshot &snapshot : std::as_const(m_snapshots)) {
        for (const QString &member : membershipOf(snapshot).members) {
            const QRegularExpressionMatch parts = endpoint.match(member);
            if (!parts.hasMatch() || m_seen.contains(member))
                continue;
            m_seen.append(member);
            if (!names.contains(parts.captured(1))) {
                names.append(parts.captured(1));
                m_waiting.append({m_user, names.last()});
            }
            m_waiting[names.indexOf(parts.captured(1))].ports.append(parts.captured(2));
        }
    }
    if (!names.isEmpty())
        ask(Question::Members, names);
}

void RemoteImport::ask(Question question, const QStringList &subjects)
{
    m_question = question;
    m_subjects = subjects;
}

} // namespace das
