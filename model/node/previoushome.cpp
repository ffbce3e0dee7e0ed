#include "node/previoushome.h"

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

const QString kRedirectMarkerPath = u"/das-setup-backup/moved-to"_s;

/// Returns true if a server has run in `folder` or was deployed there, so that it is not just an
/// unpacked product pack.
bool isUsedInstallationFolder(const ProductProfile &profile, const QString &folder)
{
    const QStringList filesIndicatingUse =
        profile.traits.indexNodeIdPaths +
        QStringList{profile.analyticsFolder() + u"/repository/logs/wso2carbon.log"_s,
                    profile.analyticsFolder() + u"/wso2carbon.pid"_s,
                    u"das-setup-backup/pack-files"_s, u"das-setup-backup/received-files"_s};
    return std::ranges::any_of(filesIndicatingUse, [&folder](const QString &markerFile) {
        return QFileInfo::exists(folder + u'/' + markerFile);
    });
}

/// Returns the three values that identify the server in `folder` as a cluster member: its domain,
/// its cluster port and its address. The list is empty if the folder contains another product.
QStringList readClusterMemberIdentity(const ProductProfile &profile, const QString &folder)
{
    const Result<std::unique_ptr<PackSource>> pack = openPack(folder);
    if (!pack)
        return {};
    const Result<RecognisedPack> recognisedPack = recognisePack(**pack, profile.id);
    if (!recognisedPack || recognisedPack->profile == nullptr ||
        recognisedPack->profile->id != profile.id)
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

QString readUpdateNotesHint(const QString &file)
{
    return Text::tr("Some files differ between the node and the new pack. Read %1").arg(file);
}

SnapshotOrigin readSnapshotOrigin(const QString &path)
{
    constexpr qint64 kMaxSnapshotHeaderBytes = 8192;
    QFile file(path);
    if (!QFileInfo(path).isFile() || !file.open(QIODevice::ReadOnly))
        return {};
    const QStringList lines = QString::fromUtf8(file.read(kMaxSnapshotHeaderBytes)).split(u'\n');
    if (!lines.value(1).startsWith("host "_L1) || !lines.value(2).startsWith("home "_L1))
        return {};
    return {lines[1].section(u' ', 1), lines[2].section(u' ', 1)};
}

std::optional<FolderMove> plannedFolderMove(const NodePlan &node)
{
    const QString from = readSnapshotOrigin(node.snapshot).home;
    if (from.isEmpty() || node.home.isEmpty() || !node.templateNodeId.isEmpty() ||
        QDir::cleanPath(from) == QDir::cleanPath(node.home))
        return std::nullopt;
    return FolderMove{from, node.home};
}

QString findRelocatedInstallation(const ProductProfile &profile, const QString &home)
{
    if (!QFileInfo::exists(home + kRedirectMarkerPath))
        return {};
    QStringList visitedFolders{QFileInfo(home).canonicalFilePath()};
    while (const Result<QByteArray> text =
               readRegularFile(visitedFolders.last() + kRedirectMarkerPath)) {
        const QFileInfo redirectTarget(QString::fromUtf8(*text).section(u'\n', 0, 0));
        // After a product update, a marker file in the old installation folder names the new
        // folder. Accept the new folder only if both have the same owner, so that a forged marker
        // cannot redirect DAS Setup to another user's files.
        if (!redirectTarget.isAbsolute() || visitedFolders.contains(redirectTarget.filePath()) ||
            redirectTarget.ownerId() != QFileInfo(home).ownerId() ||
            !isUsedInstallationFolder(profile, redirectTarget.filePath()))
            break;
        visitedFolders.append(redirectTarget.filePath());
    }
    return visitedFolders.size() > 1 ? visitedFolders.last() : QString();
}

PreviousInstallationFinder::PreviousInstallationFinder(const ProductProfile &profile,
                                                       const ClusterPlan &plan)
    : m_profile(profile),
      m_plan(plan)
{
}

QString PreviousInstallationFinder::previousInstallationFolderOf(const NodePlan &node)
{
    if (!node.localFolder.isEmpty() || !node.home.startsWith(u'/'))
        return {};
    const SnapshotOrigin origin = readSnapshotOrigin(node.snapshot);
    if (!origin.host.isEmpty() && origin.host != QSysInfo::machineHostName())
        return {};
    if (isUsedInstallationFolder(m_profile, node.home) ||
        QFileInfo::exists(node.home + kRedirectMarkerPath))
        return findRelocatedInstallation(m_profile, node.home);
    for (const QString &candidate : candidateFoldersFor(node, origin.home)) {
        if (!isInstallationOfNode(node, candidate))
            continue;
        const QString folderMovedTo = findRelocatedInstallation(m_profile, candidate);
        return folderMovedTo.isEmpty() ? QFileInfo(candidate).canonicalFilePath() : folderMovedTo;
    }
    return {};
}

QStringList PreviousInstallationFinder::candidateFoldersFor(const NodePlan &node,
                                                            const QString &snapshotHome)
{
    const auto isUnsetOrUnusedFolder = [this](const QString &folder) {
        return folder.isEmpty() || !isUsedInstallationFolder(m_profile, folder);
    };
    const QDir parent = QFileInfo(QDir::cleanPath(node.home)).dir();
    if (!m_installationsByParentFolder.contains(parent.path())) {
        QStringList &folders = m_installationsByParentFolder[parent.path()];
        for (const QString &name : parent.entryList(QDir::Dirs | QDir::NoDotAndDotDot))
            folders.append(parent.filePath(name));
        folders.removeIf(isUnsetOrUnusedFolder);
    }
    QString sparkLinkTarget = QFileInfo(m_plan.spark.symbolicLink).symLinkTarget();
    if (const QString suffix = u'/' + m_profile.analyticsFolder(); sparkLinkTarget.endsWith(suffix))
        sparkLinkTarget.chop(suffix.size());
    QStringList preferredCandidateFolders;
    if (!snapshotHome.isEmpty() && QFileInfo(snapshotHome) != QFileInfo(node.home))
        preferredCandidateFolders.append(snapshotHome);
    if (!isUnsetOrUnusedFolder(sparkLinkTarget))
        preferredCandidateFolders.append(sparkLinkTarget);
    return preferredCandidateFolders + m_installationsByParentFolder[parent.path()];
}

bool PreviousInstallationFinder::isInstallationOfNode(const NodePlan &node, const QString &folder)
{
    if (!m_clusterMemberIdentityByFolder.contains(folder))
        m_clusterMemberIdentityByFolder.insert(folder,
                                               readClusterMemberIdentity(m_profile, folder));
    const QStringList &identity = m_clusterMemberIdentityByFolder[folder];
    // The folder belongs to the node if its cluster domain, port and address match the plan. An
    // address that is a ${variable} matches any node, because it is only known at startup.
    return !identity.isEmpty() && identity[0] == m_plan.cluster.domain &&
           identity[1] == QString::number(node.port) &&
           (identity[2] == node.ip || identity[2].startsWith(u'$'));
}

} // namespace das
