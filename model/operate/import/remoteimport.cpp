#include "operate/import/remoteimport.h"

#include "base/pack/home.h"
#include "base/pack/packproduct.h"
#include "base/plan/storedplan.h"
#include "base/profile/profilecatalog.h"
#include "base/support/oneline.h"
#include "base/support/text.h"
#include "setup/records/noderecord.h"
#include "setup/script/readscript.h"
#include "setup/script/scriptcall.h"

#include <QRegularExpression>

#include <algorithm>

namespace das {

namespace {

/// The maximum number of additional hosts that an import over SSH signs in to. These hosts come
/// from the member lists in the nodes' files, which may be damaged or malicious.
constexpr int kMaxDiscoveredHosts = 100;

/// The regular expression for a valid host name. Names that are read from a node's configuration
/// must match it before they are passed to ssh.
const QString kHostPattern = u"[A-Za-z0-9][A-Za-z0-9._-]*"_s;

QRegularExpressionMatch matchSshAddress(const QString &text)
{
    static const QRegularExpression address(
        u"\\A(\\w[\\w.@\\\\-]*)@(%1)(?::(/.*))?\\z"_s.arg(kHostPattern));
    return address.match(text);
}

/// A node's clustering settings, as read from its axis2.xml.
struct ClusterMembership {
    QString domain;
    QString host;
    QString port;
    QStringList members;
};

ClusterMembership readClusterMembership(const HomeInMemory &sentHome)
{
    const Result<RecognisedPack> recognised = recognisePack(sentHome, {});
    const ProductProfile *profile = !recognised ? nullptr
                                    : recognised->profile != nullptr
                                        ? recognised->profile
                                        : profileById(recognised->candidateProductIds.value(0));
    if (profile == nullptr)
        return {}; // The product is unknown. The import reports this later.
    PackFiles files(sentHome, *profile);
    const Home home = readHome(files, *profile);
    QStringList members = home.isClustered ? home.names.members.keys() : QStringList();
    // The stored plan also has the nodes that are not well-known members.
    for (const NodePlan &node :
         readStoredPlan(bytesOrEmpty(sentHome, kStoredPlanPath)).value_or(ClusterPlan()).nodes)
        members.append(node.endpoint());
    members.sort();
    return {files.value(u"clustering.domain"_s).text.trimmed(),
            files.value(u"clustering.host"_s).text, files.value(u"clustering.port"_s).text,
            members};
}

/// Removes the servers that belong to another cluster from `servers`, which were all found on
/// `host`. A server is removed if its Hazelcast port is not in `ports`. If some of the remaining
/// servers have `host` as their cluster address, only those are kept.
void removeServersOfOtherClusters(QList<HomeInMemory> &servers, const QString &host,
                                  const QStringList &ports)
{
    const auto hasOtherMemberHost = [&host](const HomeInMemory &server) {
        return readClusterMembership(server).host != host;
    };
    servers.removeIf([&ports](const HomeInMemory &server) {
        return !ports.contains(readClusterMembership(server).port);
    });
    if (!std::ranges::all_of(servers, hasOtherMemberHost))
        servers.removeIf(hasOtherMemberHost);
}

/// Enters in `ssh` the user who has signed in. If all folders belong to one other user, that is the
/// owner. Root needs no owner, so a stored one then stays.
void enterSignIn(SshPlan &ssh, const QString &user, const QList<HomeInMemory> &homes)
{
    const QString owner = homes.first().owner;
    const bool haveOneOwner =
        std::ranges::count(homes, owner, &HomeInMemory::owner) == homes.size();
    ssh.user = user;
    ssh.port = 0; // The import has worked with the user's SSH configuration.
    if (user != "root"_L1 && haveOneOwner)
        ssh.owner = owner == user ? QString() : owner;
}

Issue unreachableMemberIssue(const QString &host, const QString &reason)
{
    return {.id = u"import.member.unreachable"_s,
            .severity = Severity::Warning,
            .where = u"nodes"_s,
            .message = Text::tr("The files of the member %1 were not read").arg(host),
            .detail = reason,
            .fix = {Text::tr("Import again, and enter its address too")}};
}

/// Returns whether the command failed only because the user must first accept a host key or enter a
/// password.
bool needsHostKeyOrPassword(const HostResult &result)
{
    using enum TransportError::Kind;
    return !result &&
           (result.error().kind == UnknownHostKey || result.error().kind == NeedsSshPassword ||
            result.error().kind == NeedsSudoPassword);
}

} // namespace

bool isSshAddress(const QString &text)
{
    return matchSshAddress(text).hasMatch();
}

RemoteImport::RemoteImport(const QStringList &addresses, SshAccess access)
    : m_sshAccess(std::move(access))
{
    for (const QString &address : addresses) {
        const QRegularExpressionMatch parts = matchSshAddress(address);
        m_hostsToRead.append({parts.captured(1), parts.captured(2), parts.captured(3)});
    }
    m_user = m_hostsToRead.value(0).user;
}

Result<> RemoteImport::run(const CancelCheck &isCancelled)
{
    if (m_pendingQuestion == Question::HostKeys)
        m_trustedKeys += m_hostsAwaitingAnswer;
    setPendingQuestion(Question::None, {});
    const QList<HostResult> results = readHosts(isCancelled);
    if (isCancelled())
        return fail(Text::tr("stopped; nothing was changed"));
    const QList<Host> hosts = std::exchange(m_hostsToRead, {});
    for (qsizetype i = 0; i < hosts.size(); ++i) {
        const Host &host = hosts[i];
        if (m_pendingQuestion != Question::None && needsHostKeyOrPassword(results[i])) {
            m_hostsToRead.append(host);
            continue;
        }
        Result<> added = addHomes(host, results[i]);
        if (!added && host.ports.isEmpty())
            return added;
        if (!added)
            m_issues.append(unreachableMemberIssue(host.name, added.error().message));
    }
    if (m_pendingQuestion == Question::None)
        discoverClusterMembers();
    return {};
}

void RemoteImport::setPassword(const QString &password)
{
    m_sshAccess.setPassword(m_passwordKind, m_hostsAwaitingAnswer.value(0), password);
}

void RemoteImport::decline()
{
    const qsizetype skippedCount = m_hostsToRead.removeIf([this](const Host &host) {
        return std::ranges::any_of(m_hostsAwaitingAnswer, [&host](const QString &subject) {
            return subject.section(u' ', 0, 0) == host.name;
        });
    });
    if (skippedCount == 0) // The question was about the jump host, which all hosts wait for.
        m_hostsToRead.clear();
    setPendingQuestion(Question::None, {});
}

Result<ImportedCluster> RemoteImport::import(const QString &product, const QStringList &paths) const
{
    if (m_homes.isEmpty())
        return fail(Text::tr("no node was imported"));
    const auto opened = openInstallations(paths, product, m_homes);
    Result<ImportedCluster> cluster =
        opened ? importHomes(*opened) : std::unexpected(opened.error().error);
    if (cluster) {
        enterSignIn(cluster->plan.ssh, m_user, m_homes);
        // The user has just signed in, which is better evidence than a stored plan.
        cluster->issues.removeIf(
            [](const Issue &issue) { return issue.has(IssueFlag::UnconfirmedSshUser); });
        cluster->issues = m_issues + cluster->issues;
        std::ranges::stable_sort(cluster->issues, std::ranges::greater{}, &Issue::severity);
    }
    return cluster;
}

QList<HostResult> RemoteImport::readHosts(const CancelCheck &isCancelled)
{
    if (m_hostsToRead.isEmpty())
        return {};
    const QByteArray script = readScript(builtInProfiles(), {.usualHome = m_homes.value(0).home});
    QList<HostCommand> commands;
    for (const Host &host : std::as_const(m_hostsToRead)) {
        commands.append({.host = host.name,
                         .script = script,
                         .arguments = host.home.isEmpty() ? QStringList() : QStringList(host.home),
                         .privilege = HostCommand::Privilege::RootIfDenied,
                         .user = host.user});
    }
    // This thread cannot ask the user, so it records the SSH session's password prompt and declines
    // it. The caller asks the user and then calls run() again.
    const auto deferPasswordPrompt = [this](PasswordKind kind, const QString &host) {
        if (m_pendingQuestion == Question::None) {
            setPendingQuestion(Question::Password, {host});
            m_passwordKind = kind;
        }
        return QString();
    };
    SshTransport session(m_sshAccess,
                         {[this](const QList<HostKey> &keys) { return trustKeysOrAskUser(keys); },
                          deferPasswordPrompt});
    return session.run(commands, isCancelled);
}

bool RemoteImport::trustKeysOrAskUser(const QList<HostKey> &keys)
{
    QStringList hostsAwaitingAnswer;
    for (const HostKey &key : keys) {
        const QString subject = key.host + u"  "_s + key.fingerprint;
        if (!m_trustedKeys.contains(subject))
            hostsAwaitingAnswer.append(subject);
    }
    hostsAwaitingAnswer.sort();
    if (!hostsAwaitingAnswer.isEmpty())
        setPendingQuestion(Question::HostKeys, hostsAwaitingAnswer);
    return hostsAwaitingAnswer.isEmpty();
}

Result<> RemoteImport::addHomes(const Host &host, const HostResult &result)
{
    if (!result)
        return fail(result.error().text(), host.name);
    if (result->exitCode != 0)
        return fail(lastErrorLine(result->errors).remove(u"node.sh: "_s), host.name);
    Result<QList<HomeInMemory>> sentHomes = parseSentHomes(result->output, host.name);
    if (!sentHomes)
        return std::unexpected(sentHomes.error());
    if (!host.ports.isEmpty())
        removeServersOfOtherClusters(*sentHomes, host.name, host.ports);
    QStringList clusterDomains;
    QStringList addresses;
    for (const HomeInMemory &sentHome : std::as_const(*sentHomes)) {
        const ClusterMembership membership = readClusterMembership(sentHome);
        if (!clusterDomains.contains(membership.domain))
            clusterDomains.append(membership.domain);
        addresses.append(u"%1@%2:%3"_s.arg(host.user, host.name, sentHome.home));
        m_discoveredMemberAddresses << membership.host + u':' + membership.port
                                    << host.name + u':' + membership.port;
        // The user may have entered the same host under two names.
        const auto isSameHome = [&sentHome](const HomeInMemory &other) {
            return other.hostName == sentHome.hostName && other.home == sentHome.home &&
                   other.files == sentHome.files;
        };
        if (std::ranges::none_of(m_homes, isSameHome))
            m_homes.append(sentHome);
    }
    if (host.ports.isEmpty() && clusterDomains.size() > 1)
        return fail(Text::tr("runs servers of several clusters; enter one of them: %1")
                        .arg(addresses.join(u", "_s)),
                    host.name);
    return clusterDomains.isEmpty()
               ? fail(Text::tr("no server of this cluster was found"), host.name)
               : Result<>();
}

void RemoteImport::discoverClusterMembers()
{
    static const QRegularExpression endpoint(
        u"\\A(?!127\\.|localhost:)(%1):(\\d+)\\z"_s.arg(kHostPattern));
    QStringList names;
    QStringList skippedMemberHosts;
    for (const HomeInMemory &sentHome : std::as_const(m_homes)) {
        for (const QString &member : readClusterMembership(sentHome).members) {
            const QRegularExpressionMatch parts = endpoint.match(member);
            if (!parts.hasMatch() || m_discoveredMemberAddresses.contains(member))
                continue;
            m_discoveredMemberAddresses.insert(member);
            if (!names.contains(parts.captured(1))) {
                if (m_discoveredHostCount == kMaxDiscoveredHosts) {
                    skippedMemberHosts.append(parts.captured(1));
                    continue;
                }
                ++m_discoveredHostCount;
                names.append(parts.captured(1));
                m_hostsToRead.append({m_user, names.last()});
            }
            m_hostsToRead[names.indexOf(parts.captured(1))].ports.append(parts.captured(2));
        }
    }
    if (!skippedMemberHosts.isEmpty())
        m_issues.append(unreachableMemberIssue(
            joinNamesUpTo(skippedMemberHosts, 1),
            Text::tr("An import signs in to at most %1 members").arg(kMaxDiscoveredHosts)));
    if (!names.isEmpty())
        setPendingQuestion(Question::Members, names);
}

void RemoteImport::setPendingQuestion(Question question, const QStringList &hostsAwaitingAnswer)
{
    m_pendingQuestion = question;
    m_hostsAwaitingAnswer = hostsAwaitingAnswer;
}

} // namespace das
