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

/// Below the home, for a path below the folder of the analytics server.
QString inServer(const ProductProfile &profile, const QString &path)
{
    return profile.analyticsFolder().isEmpty() ? path : profile.analyticsFolder() + u'/' + path;
}

/// A pack with the files of a peer laid over it.
class PeerView final : public PackSource {
public:
    PeerView(const Snapshot &peer, const PackSource &stock) : m_peer(peer), m_stock(stock) {}

    Result<std::optional<PackFile>> read(const QString &path) const override
    {
        return ownerOf(path).read(path);
    }
    QStringList fileNames(const QString &folder) const override
    {
        QStringList names = m_stock.fileNames(folder) + m_peer.fileNames(folder);
        names.removeDuplicates();
        return names;
    }
    QString describe(const QString &path) const override { return ownerOf(path).describe(path); }

private:
    const PackSource &ownerOf(const QString &path) const
    {
        return m_peer.files.contains(path) ? m_peer : m_stock;
    }

    const Snapshot &m_peer;
    const PackSource &m_stock;
};

/// What snapshot.sh --with-secrets would print of a home on this computer.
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

/// Nothing else of a snapshot, nor what a server writes for itself (facts: files, own files of a
/// node).
bool isForOthers(const ProductProfile &profile, const QString &path)
{
    const auto holdsIt = [&path](const QString &folder) {
        return path == folder || path.startsWith(folder + u'/');
    };
    return std::ranges::any_of(peerPaths(profile), holdsIt) &&
           !profile.traits.nodeIdFiles.contains(path) &&
           !path.endsWith("/local-shard-allocation-config.conf"_L1) &&
           !path.contains("/patch0000/"_L1);
}

void giveOwnAddresses(Snapshot &files, const ClusterPlan &plan, const NodePlan &peer,
                      const NodePlan &node)
{
    for (QString NodePlan::*address :
         {&NodePlan::managementHostName, &NodePlan::hostName, &NodePlan::ip}) {
        const auto isOfAnother = [&](const NodePlan &other) {
            return other.id != peer.id && other.*address == peer.*address;
        };
        if ((peer.*address).isEmpty() || peer.*address == "localhost"_L1 ||
            (address != &NodePlan::ip && std::ranges::any_of(plan.nodes, isOfAnother)))
            continue; // such as that of a load balancer
        const QString word = addressPattern(peer.*address);
        const QString own = (node.*address).isEmpty() ? node.ip : node.*address;
        for (auto [path, bytes] : files.files.asKeyValueRange()) {
            const QString noMember =
                path.endsWith("/axis2.xml"_L1) ? u"(?<!<hostName>)"_s : QString();
            if (holdsOwnAddress(path))
                bytes = QString::fromLatin1(bytes)
                            .replace(QRegularExpression(noMember + word), own)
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
        // A launcher may carry the flags of its roles (facts: launcher, flags).
        if (!isForOthers(profile, path) || files->files.value(path).isEmpty() ||
            (path == profile.launcher && peer.roles != node.roles))
            files->files.remove(path);
    }
    return files;
}

/// The keystores that the peer uses, and has where a new node takes nothing from.
QStringList keystoresElsewhere(const ProductProfile &profile, const Snapshot &peer)
{
    PackFiles files(peer, profile);
    QStringList paths{files.value(u"keystore.location"_s).text,
                      files.value(u"truststore.location"_s).text};
    paths.removeIf([&profile](QString path) {
        return path.isEmpty() ||
               isForOthers(profile, path.replace(u"${carbon.home}/"_s, inServer(profile, {})));
    });
    return paths;
}

/// Adds a file of the peer to `changes`, as a change of the stock file.
Result<> takeOver(const QString &path, const QByteArray &bytes, const PackSource &stock,
                  const QString &peer, NodeChanges &changes)
{
    const Result<std::optional<PackFile>> present = stock.read(path);
    if (!present)
        return tl::unexpected(present.error());
    const PackFile before = present->value_or(PackFile());
    if (before.bytes == bytes)
        return {};
    auto file = std::ranges::find(changes.files, path, &FileChange::path);
    if (file == changes.files.end())
        file = changes.files.insert(file, {path, {}, bytes, before.mode, false, false, {}});
    file->before = before.bytes;
    file->isNew = !present->has_value();
    file->isBinary = bytes.contains('\0');
    const bool isPrivate = path.contains("/security/"_L1) ||
                           (!file->isBinary && !secretNamesIn(file->after).isEmpty());
    file->mode = isPrivate ? before.mode & 0700 : before.mode & (file->mode | 0111);
    file->changes.prepend(
        {u"node.like"_s, 0, {}, path.section(u'/', -1), Text::tr("As on %1").arg(peer), false});
    if (file->after == file->before)
        changes.files.erase(file);
    return {};
}

} // namespace

bool holdsOwnAddress(const QString &path)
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
    return inServer(profile, u"repository/deployment/server/userstores"_s);
}

QStringList peerPaths(const ProductProfile &profile)
{
    return {profile.configuration,
            inServer(profile, u"repository/resources/security"_s),
            userStoreFolder(profile),
            inServer(profile, u"bin/load-spark-env-vars.sh"_s),
            profile.driverFolder,
            profile.bundleFolder,
            QDir::cleanPath(profile.bundleFolder + u"/../patches"_s),
            profile.launcher};
}

Result<NodeChanges> changesLikePeer(const ProductProfile &profile, const ClusterPlan &plan,
                                    const NodePlan &node, const Secrets &secrets,
                                    const PackSource &stock)
{
    const NodePlan *peer = node.like.isEmpty() ? &node : plan.node(node.like);
    if (peer == nullptr)
        return fail(Text::tr("node \"%1\" is not in the plan").arg(node.like));
    Result<Snapshot> files = filesOfPeer(profile, *peer, node);
    if (!files)
        return tl::unexpected(files.error());
    giveOwnAddresses(*files, plan, *peer, node);
    NodePlan itself = node;
    itself.like.clear();
    Result<NodeChanges> changes =
        computeChanges(profile, plan, itself, secrets, PeerView(*files, stock));
    if (!changes)
        return changes;
    for (const auto &[path, bytes] : files->files.asKeyValueRange()) {
        if (const Result<> taken = takeOver(path, bytes, stock, peer->id, *changes); !taken)
            return tl::unexpected(taken.error());
    }
    if (peer->roles != node.roles)
        changes->notes.append(Text::tr("%1 is not copied, because %2 has other roles")
                                  .arg(profile.launcher, peer->id));
    for (const QString &path : keystoresElsewhere(profile, *files))
        changes->notes.append(
            Text::tr("The keystore %1 is not copied; copy it from %2").arg(path, peer->id));
    if (!files->hasSecrets)
        changes->objection =
            Text::tr("%1 needs the passwords and keystores of %2; deploy over SSH, or create its "
                     "snapshot with snapshot.sh --with-secrets")
                .arg(node.id, peer->id);
    return changes;
}

} // namespace das
