#include "change/peerfiles.h"

#include "change/computechanges.h"
#include "document/secretvalues.h"
#include "pack/packfiles.h"
#include "pack/snapshot.h"
#include "support/fileio.h"
#include "support/text.h"

#include <QDir>
#include <QDirIterator>
#include <QRegularExpression>

#include <algorithm>

namespace das {

namespace {

/// Prefixes `path` with the subfolder that contains the analytics server, if the product has such a
/// subfolder. The result is relative to the installation folder.
QString pathInAnalyticsServer(const ProductProfile &profile, const QString &path)
{
    return profile.analyticsFolder().isEmpty() ? path : profile.analyticsFolder() + u'/' + path;
}

/// A view of a product pack in which the files copied from an existing node (the peer) override the
/// original files.
class PeerOverlayPack final : public PackSource {
public:
    PeerOverlayPack(const Snapshot &peer, const PackSource &stock)
        : m_peerFiles(peer),
          m_originalPack(stock)
    {
    }

    Result<std::optional<PackFile>> read(const QString &path) const override
    {
        return sourceOfFile(path).read(path);
    }
    QStringList fileNames(const QString &folder) const override
    {
        QStringList names = m_originalPack.fileNames(folder) + m_peerFiles.fileNames(folder);
        names.removeDuplicates();
        return names;
    }
    QString describe(const QString &path) const override
    {
        return sourceOfFile(path).describe(path);
    }

private:
    const PackSource &sourceOfFile(const QString &path) const
    {
        return m_peerFiles.files.contains(path) ? m_peerFiles : m_originalPack;
    }

    const Snapshot &m_peerFiles;
    const PackSource &m_originalPack;
};

/// Reads the files that a new node copies (see peerPaths()), including their passwords, from an
/// installation folder on this computer. Fails if a file cannot be read.
Result<Snapshot> snapshotOfFolder(const ProductProfile &profile, const QString &home)
{
    const Result<std::unique_ptr<PackSource>> pack = openPack(home);
    if (!pack)
        return tl::unexpected(pack.error());
    const QDir root((*pack)->describe({}));
    QStringList paths;
    for (const QString &folder : peerPaths(profile)) {
        if (QFileInfo(root.filePath(folder)).isFile())
            paths.append(folder);
        QDirIterator files(root.filePath(folder), QDir::Files, QDirIterator::Subdirectories);
        while (files.hasNext())
            paths.append(root.relativeFilePath(files.next()));
    }
    Snapshot snapshot;
    snapshot.host = u"localhost"_s;
    snapshot.home = root.path();
    snapshot.hasSecrets = true;
    for (const QString &path : std::as_const(paths)) {
        const Result<std::optional<PackFile>> file = (*pack)->read(path);
        if (!file)
            return tl::unexpected(file.error());
        if (*file)
            snapshot.files.insert(path, (*file)->bytes);
    }
    return snapshot;
}

/// Returns true if a new node should copy this file from the existing node that serves as its
/// template. Files that each server generates for itself are excluded
/// (facts: files, own files of a node).
bool isCopiedFromPeer(const ProductProfile &profile, const QString &path)
{
    const auto containsPath = [&path](const QString &folder) {
        return path == folder || path.startsWith(folder + u'/');
    };
    return std::ranges::any_of(peerPaths(profile), containsPath) &&
           !profile.traits.nodeIdFiles.contains(path) &&
           !path.endsWith("/local-shard-allocation-config.conf"_L1) &&
           !path.contains("/patch0000/"_L1);
}

/// Replaces the IP address and host names of `peer`, the node from which `files` were copied, with
/// those of `node`. The cluster member list in axis2.xml is left unchanged.
void replacePeerAddresses(Snapshot &files, const ClusterPlan &plan, const NodePlan &peer,
                          const NodePlan &node)
{
    for (QString NodePlan::*address :
         {&NodePlan::managementHostName, &NodePlan::hostName, &NodePlan::ip}) {
        const auto sharesAddress = [&](const NodePlan &other) {
            return other.id != peer.id && other.*address == peer.*address;
        };
        if ((peer.*address).isEmpty() || peer.*address == "localhost"_L1 ||
            (address != &NodePlan::ip && std::ranges::any_of(plan.nodes, sharesAddress)))
            // A host name that several nodes share may belong to a load balancer, so it is kept.
            continue;
        const QString peerAddressPattern = addressPattern(peer.*address);
        const QString newAddress = (node.*address).isEmpty() ? node.ip : node.*address;
        for (auto [path, bytes] : files.files.asKeyValueRange()) {
            const QString memberListLookbehind =
                path.endsWith("/axis2.xml"_L1) ? u"(?<!<hostName>)"_s : QString();
            if (isFileWithNodeAddress(path))
                bytes = QString::fromLatin1(bytes)
                            .replace(QRegularExpression(memberListLookbehind + peerAddressPattern),
                                     newAddress)
                            .toLatin1();
        }
    }
}

Result<Snapshot> filesOfPeer(const ProductProfile &profile, const NodePlan &peer,
                             const NodePlan &node)
{
    if (peer.snapshot.isEmpty() && !QFileInfo(peer.home).isDir())
        return fail(Text::tr("%1 takes the settings of %2, whose files are not on this computer; "
                             "deploy over SSH, or enter a snapshot of %2")
                        .arg(node.id, peer.id));
    Result<Snapshot> files = peer.snapshot.isEmpty() ? snapshotOfFolder(profile, peer.home)
                                                     : openSnapshot(peer.snapshot);
    for (const QString &path : files ? files->files.keys() : QStringList()) {
        // The start script is copied only between nodes with the same roles, because it may contain
        // the flags that select the roles (facts: launcher, flags).
        if (!isCopiedFromPeer(profile, path) || files->files.value(path).isEmpty() ||
            (path == profile.launcher && peer.roles != node.roles))
            files->files.remove(path);
    }
    return files;
}

/// Returns the paths of the keystore and truststore of the template node `peer` that lie outside
/// the copied folders. The user must copy those files by hand.
QStringList uncopiedKeystores(const ProductProfile &profile, const Snapshot &peer)
{
    PackFiles files(peer, profile);
    QStringList paths{files.value(u"keystore.location"_s).text,
                      files.value(u"truststore.location"_s).text};
    paths.removeIf([&profile](QString path) {
        return path.isEmpty() ||
               isCopiedFromPeer(
                   profile, path.replace(u"${carbon.home}/"_s, pathInAnalyticsServer(profile, {})));
    });
    return paths;
}

/// Adds a file that is copied from the template node `peer` to `changes`, unless the file equals
/// the original in the product pack.
Result<> addPeerFile(const QString &path, const QByteArray &bytes, const PackSource &stock,
                     const QString &peer, NodeChanges &changes)
{
    const Result<std::optional<PackFile>> stockFile = stock.read(path);
    if (!stockFile)
        return tl::unexpected(stockFile.error());
    const PackFile before = stockFile->value_or(PackFile());
    if (before.bytes == bytes)
        return {};
    auto file = std::ranges::find(changes.files, path, &FileChange::path);
    if (file == changes.files.end())
        file = changes.files.insert(file, {path, {}, bytes, before.mode, false, false, {}});
    file->before = before.bytes;
    file->isNew = !stockFile->has_value();
    file->isBinary = bytes.contains('\0');
    const bool containsSecrets = path.contains("/security/"_L1) ||
                                 (!file->isBinary && !secretNamesIn(file->after).isEmpty());
    file->mode = containsSecrets ? before.mode & 0700 : before.mode & (file->mode | 0111);
    file->changes.prepend(
        {u"node.like"_s, 0, {}, path.section(u'/', -1), Text::tr("As on %1").arg(peer), false});
    if (file->after == file->before)
        changes.files.erase(file);
    return {};
}

} // namespace

bool isFileWithNodeAddress(const QString &path)
{
    static const QStringList names{u"axis2.xml"_s,
                                   u"carbon.xml"_s,
                                   u"catalina-server.xml"_s,
                                   u"data-bridge-config.xml"_s,
                                   u"event-processor.xml"_s,
                                   u"hazelcast.properties"_s,
                                   u"jmx.xml"_s,
                                   u"metrics.xml"_s,
                                   u"spark-defaults.conf"_s,
                                   u"wso2server.sh"_s};
    return names.contains(path.section(u'/', -1));
}

QString addressPattern(const QString &address)
{
    return u"(?<![\\w.-])%1(?![\\w-]|\\.\\w)"_s.arg(QRegularExpression::escape(address));
}

QString userStoreFolder(const ProductProfile &profile)
{
    return pathInAnalyticsServer(profile, u"repository/deployment/server/userstores"_s);
}

QStringList peerPaths(const ProductProfile &profile)
{
    return {profile.configuration,
            pathInAnalyticsServer(profile, u"repository/resources/security"_s),
            userStoreFolder(profile),
            pathInAnalyticsServer(profile, u"bin/load-spark-env-vars.sh"_s),
            profile.driverFolder,
            profile.bundleFolder,
            QDir::cleanPath(profile.bundleFolder + u"/../patches"_s),
            profile.launcher};
}

Result<NodeChanges> changesLikePeer(const ProductProfile &profile, const ClusterPlan &plan,
                                    const NodePlan &node, const Secrets &secrets,
                                    const PackSource &stock)
{
    const NodePlan *peer = node.templateNodeId.isEmpty() ? &node : plan.node(node.templateNodeId);
    if (peer == nullptr)
        return fail(Text::tr("node \"%1\" is not in the plan").arg(node.templateNodeId));
    Result<Snapshot> files = filesOfPeer(profile, *peer, node);
    if (!files)
        return tl::unexpected(files.error());
    replacePeerAddresses(*files, plan, *peer, node);
    NodePlan nodeWithoutPeer = node;
    nodeWithoutPeer.templateNodeId.clear();
    Result<NodeChanges> changes =
        computeChanges(profile, plan, nodeWithoutPeer, secrets, PeerOverlayPack(*files, stock));
    if (!changes)
        return changes;
    for (const auto &[path, bytes] : files->files.asKeyValueRange()) {
        if (const Result<> addResult = addPeerFile(path, bytes, stock, peer->id, *changes);
            !addResult)
            return tl::unexpected(addResult.error());
    }
    if (peer->roles != node.roles)
        changes->notes.append(Text::tr("%1 is not copied, because %2 has other roles")
                                  .arg(profile.launcher, peer->id));
    for (const QString &path : uncopiedKeystores(profile, *files))
        changes->notes.append(
            Text::tr("The keystore %1 is not copied; copy it from %2").arg(path, peer->id));
    if (!files->hasSecrets)
        changes->refusalReason =
            Text::tr("%1 needs the passwords and keystores of %2; deploy over SSH, or create its "
                     "snapshot with snapshot.sh --with-secrets")
                .arg(node.id, peer->id);
    return changes;
}

} // namespace das
