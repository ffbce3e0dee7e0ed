#include "setup/run/findfolders.h"

#include "base/support/fileio.h"
#include "base/support/folderpaths.h"
#include "setup/change/baseline.h"
#include "setup/records/noderecord.h"
#include "setup/records/previoushome.h"

#include <QCollator>
#include <QDir>
#include <QRegularExpression>

#include <algorithm>

namespace das {

namespace {

/// Adds the packs in `folder` to `packs`. A pack that links make visible twice is added once.
void collectUnpackedPacks(const QString &folder, int depth, QStringList &packs)
{
    if (isPackRoot(folder)) {
        if (std::ranges::count(packs, realFolderPath(folder), realFolderPath) == 0)
            packs.append(folder);
    } else if (const QDir parent(folder); depth > 0) {
        for (const QString &name : parent.entryList(QDir::Dirs | QDir::NoDotAndDotDot))
            collectUnpackedPacks(parent.filePath(name), depth - 1, packs);
    }
}

QStringList unpackedPacksBelow(const QString &parent)
{
    constexpr int kMaxDepth = 3;
    QStringList packs;
    collectUnpackedPacks(parent, kMaxDepth, packs);
    QCollator collator(QLocale::English);
    collator.setNumericMode(true);
    std::ranges::sort(packs, collator);
    return packs;
}

std::optional<NodeRecord> recordInFolder(const QString &folder)
{
    return parseNodeRecord(readRegularFile(folder + u'/' + kRecordPath).value_or(QByteArray()));
}

/// Returns true if `path` has the node's ID as a word, as "das-node1/wso2das" has "node1".
bool isNamedAfterNode(const QString &path, const NodePlan &node)
{
    return path.contains(QRegularExpression(
        u"(?<![[:alnum:]])%1(?![[:alnum:]])"_s.arg(QRegularExpression::escape(node.id)),
        QRegularExpression::CaseInsensitiveOption));
}

} // namespace

QHash<QString, QString> findNodeFolders(const DeploymentInput &input, const QString &parent)
{
    const ClusterPlan &plan = input.plan;
    const QDir root = isPackRoot(parent) ? QFileInfo(QDir::cleanPath(parent)).dir() : QDir(parent);
    QStringList packs = unpackedPacksBelow(QDir::cleanPath(parent));
    QHash<QString, QString> folders;
    const auto assign = [&](const auto &fits) {
        for (const NodePlan &node : plan.nodes) {
            for (qsizetype i = 0; i < packs.size() && !folders.contains(node.id); ++i) {
                if (fits(node, packs[i]))
                    folders.insert(node.id, packs.takeAt(i));
            }
        }
    };
    assign([&](const NodePlan &node, const QString &pack) {
        const std::optional<NodeRecord> record = recordInFolder(pack);
        return record ? record->nodeId == node.id &&
                            record->identity.isSameNodeAs({plan.cluster.domain, node.ip, node.home})
                      : isFolderOfNode(pack, *input.profile, plan, node);
    });
    assign([&root](const NodePlan &node, const QString &pack) {
        return root.relativeFilePath(pack).section(u'/', 0, 0) == node.id;
    });
    packs.removeIf([&input](const QString &pack) {
        return recordInFolder(pack) || isCopyOfConfiguration(pack) ||
               !openPackOfProduct(*input.profile, pack);
    });
    // The plan's own pack stays as it is, unless the user has unpacked exactly one for each node.
    if (folders.size() + packs.size() != plan.nodes.size())
        packs.removeIf([&input](const QString &pack) {
            return realFolderPath(pack) == realFolderPath(input.source);
        });
    assign([&root](const NodePlan &node, const QString &pack) {
        return pack == node.home || isNamedAfterNode(root.relativeFilePath(pack), node);
    });
    assign([](const NodePlan &node, const QString & /*pack*/) { return !node.wasImported(); });
    for (const NodePlan &node : plan.nodes)
        folders.insert(node.id, folders.value(node.id, QDir::cleanPath(root.filePath(node.id))));
    return folders;
}

} // namespace das
