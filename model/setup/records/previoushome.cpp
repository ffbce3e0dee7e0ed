#include "setup/records/previoushome.h"

#include "base/pack/packfiles.h"
#include "base/pack/packproduct.h"
#include "setup/records/noderecord.h"

#include <QDir>
#include <QFileInfo>

#include <algorithm>

namespace das {

namespace {

/// Returns true if a server has run in `folder`. This is has_run of resources/node/run/home.sh.
bool hasServerRunIn(const ProductProfile &profile, const QString &folder)
{
    const QStringList traces =
        profile.traits.indexNodeIdPaths +
        QStringList{profile.analyticsFolder() + u"/repository/logs/wso2carbon.log"_s,
                    profile.analyticsFolder() + u"/wso2carbon.pid"_s};
    return std::ranges::any_of(
        traces, [&folder](const QString &path) { return QFileInfo::exists(folder + u'/' + path); });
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

/// An address that is a variable matches any node, because it is known only when the server starts.
bool isIdentityOf(const QStringList &identity, const ClusterPlan &plan, const NodePlan &node)
{
    return !identity.isEmpty() && identity[0] == plan.cluster.domain &&
           identity[1] == QString::number(node.port) &&
           (identity[2] == node.ip || identity[2].startsWith(u'$'));
}

/// Returns the identity of each server that has run in a folder of `parent`, by that folder.
QMap<QString, QStringList> readUsedFolders(const ProductProfile &profile, const QDir &parent)
{
    QMap<QString, QStringList> identities;
    for (const QString &name : parent.entryList(QDir::Dirs | QDir::NoDotAndDotDot)) {
        if (const QString folder = parent.filePath(name); hasServerRunIn(profile, folder))
            identities.insert(folder, readClusterMemberIdentity(profile, folder));
    }
    return identities;
}

} // namespace

bool isFolderOfNode(const QString &folder, const ProductProfile &profile, const ClusterPlan &plan,
                    const NodePlan &node)
{
    // Every unpacked product pack has the address of a standalone server.
    return !isStandalone(plan) &&
           isIdentityOf(readClusterMemberIdentity(profile, folder), plan, node);
}

QHash<QString, QString> findOtherHomes(const ProductProfile &profile, const ClusterPlan &plan)
{
    QHash<QString, QMap<QString, QStringList>> usedFoldersByParent;
    QHash<QString, QString> otherHomes;
    for (const NodePlan &node : plan.nodes) {
        const QString home = QDir::cleanPath(node.folderOnThisComputer());
        if (!home.startsWith(u'/') ||
            (hasServerRunIn(profile, home) &&
             (QFileInfo::exists(home + u'/' + kBackupFolderName) ||
              isIdentityOf(readClusterMemberIdentity(profile, home), plan, node))))
            continue;
        const QDir parent = QFileInfo(home).dir();
        if (!usedFoldersByParent.contains(parent.path()))
            usedFoldersByParent.insert(parent.path(), readUsedFolders(profile, parent));
        for (const auto &[folder, identity] :
             usedFoldersByParent[parent.path()].asKeyValueRange()) {
            if (isIdentityOf(identity, plan, node))
                otherHomes.insert(node.id, folder);
        }
    }
    return otherHomes;
}

} // namespace das
