#include "home/previoushome.h"

#include "pack/packfiles.h"
#include "pack/packproduct.h"
#include "support/fileio.h"
#include "support/text.h"

#include <QDir>
#include <QFileInfo>
#include <QSysInfo>

#include <algorithm>

namespace das {

namespace {

const QString kMovedToPath = u"/das-setup-backup/moved-to"_s;

/// Returns true if `folder` is or was the folder of a node, and so is more than an unpacked pack.
bool isUsedHome(const ProductProfile &profile, const QString &folder)
{
    const QStringList signs =
        profile.traits.indexNodeIdPaths +
        QStringList{profile.analyticsFolder() + u"/repository/logs/wso2carbon.log"_s,
                    profile.analyticsFolder() + u"/wso2carbon.pid"_s,
                    u"das-setup-backup/pack-files"_s, u"das-setup-backup/received-files"_s};
    return std::ranges::any_of(
        signs, [&folder](const QString &sign) { return QFileInfo::exists(folder + u'/' + sign); });
}

/// Returns the domain, the cluster port and the address of the server in `folder`. The list is
/// empty if the folder contains another product.
QStringList memberIdentityOf(const ProductProfile &profile, const QString &folder)
{
    const Result<std::unique_ptr<PackSource>> pack = openPack(folder);
    if (!pack)
        return {};
    const Result<RecognisedPack> recognised = recognisePack(**pack, profile.id);
    if (!recognised || recognised->profile == nullptr || recognised->profile->id != profile.id)
        return {};
    PackFiles files(**pack, profile);
    QStringList identity;
    for (const QString &id : {u"clustering.domain"_s, u"clustering.port"_s, u"clustering.host"_s})
        identity.append(files.value(id).text.trimmed());
    return identity;
}

} // namespace

QString FolderMove::description() const
{
    return Text::tr("moves from %1 to %2 with its settings, node ID, index and applications; the "
                    "old folder remains for undo")
        .arg(from, to);
}

QString updateNotesMessage(const QString &file)
{
    return Text::tr("Some files differ between the node and the new pack. Read %1").arg(file);
}

SnapshotOrigin snapshotOriginOf(const QString &path)
{
    constexpr qint64 kHeaderBytes = 8192;
    QFile file(path);
    if (!QFileInfo(path).isFile() || !file.open(QIODevice::ReadOnly))
        return {};
    const QStringList lines = QString::fromUtf8(file.read(kHeaderBytes)).split(u'\n');
    if (!lines.value(1).startsWith("host "_L1) || !lines.value(2).startsWith("home "_L1))
        return {};
    return {lines[1].section(u' ', 1), lines[2].section(u' ', 1)};
}

std::optional<FolderMove> moveSinceSnapshot(const NodePlan &node)
{
    const QString from = snapshotOriginOf(node.snapshot).home;
    if (from.isEmpty() || node.home.isEmpty() || !node.templateNodeId.isEmpty() ||
        QDir::cleanPath(from) == QDir::cleanPath(node.home))
        return std::nullopt;
    return FolderMove{from, node.home};
}

QString successorOfHome(const ProductProfile &profile, const QString &home)
{
    if (!QFileInfo::exists(home + kMovedToPath))
        return {};
    QStringList visited{QFileInfo(home).canonicalFilePath()};
    while (const Result<QByteArray> text = readRegularFile(visited.last() + kMovedToPath)) {
        const QFileInfo next(QString::fromUtf8(*text).section(u'\n', 0, 0));
        // The owner can forge the file, so it never leads to another user.
        if (!next.isAbsolute() || visited.contains(next.filePath()) ||
            next.ownerId() != QFileInfo(home).ownerId() || !isUsedHome(profile, next.filePath()))
            break;
        visited.append(next.filePath());
    }
    return visited.size() > 1 ? visited.last() : QString();
}

PreviousHomeFinder::PreviousHomeFinder(const ProductProfile &profile, const ClusterPlan &plan)
    : m_profile(profile),
      m_plan(plan)
{
}

QString PreviousHomeFinder::previousHomeOf(const NodePlan &node)
{
    if (!node.localFolder.isEmpty() || !node.home.startsWith(u'/'))
        return {};
    const SnapshotOrigin origin = snapshotOriginOf(node.snapshot);
    if (!origin.host.isEmpty() && origin.host != QSysInfo::machineHostName())
        return {};
    if (isUsedHome(m_profile, node.home) || QFileInfo::exists(node.home + kMovedToPath))
        return successorOfHome(m_profile, node.home);
    for (const QString &candidate : candidatesFor(node, origin.home)) {
        if (!isFolderOf(node, candidate))
            continue;
        const QString successor = successorOfHome(m_profile, candidate);
        return successor.isEmpty() ? QFileInfo(candidate).canonicalFilePath() : successor;
    }
    return {};
}

QStringList PreviousHomeFinder::candidatesFor(const NodePlan &node, const QString &snapshotHome)
{
    const auto isUnused = [this](const QString &folder) {
        return folder.isEmpty() || !isUsedHome(m_profile, folder);
    };
    const QDir parent = QFileInfo(QDir::cleanPath(node.home)).dir();
    if (!m_usedFoldersByParent.contains(parent.path())) {
        QStringList &folders = m_usedFoldersByParent[parent.path()];
        for (const QString &name : parent.entryList(QDir::Dirs | QDir::NoDotAndDotDot))
            folders.append(parent.filePath(name));
        folders.removeIf(isUnused);
    }
    QString linked = QFileInfo(m_plan.spark.symbolicLink).symLinkTarget();
    if (const QString suffix = u'/' + m_profile.analyticsFolder(); linked.endsWith(suffix))
        linked.chop(suffix.size());
    QStringList named;
    if (!snapshotHome.isEmpty() && QFileInfo(snapshotHome) != QFileInfo(node.home))
        named.append(snapshotHome);
    if (!isUnused(linked))
        named.append(linked);
    return named + m_usedFoldersByParent[parent.path()];
}

bool PreviousHomeFinder::isFolderOf(const NodePlan &node, const QString &folder)
{
    if (!m_identityByFolder.contains(folder))
        m_identityByFolder.insert(folder, memberIdentityOf(m_profile, folder));
    const QStringList &identity = m_identityByFolder[folder];
    // The address can be a variable that the server gets at its start.
    return !identity.isEmpty() && identity[0] == m_plan.cluster.domain &&
           identity[1] == QString::number(node.port) &&
           (identity[2] == node.ip || identity[2].startsWith(u'$'));
}

} // namespace das
