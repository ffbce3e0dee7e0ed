#include "setup/change/copiedjars.h"

#include "base/pack/drivers.h"
#include "base/pack/jardownloads.h"
#include "base/pack/packinspection.h"
#include "base/pack/packsource.h"
#include "base/plan/databases.h"
#include "base/support/fileio.h"

namespace das {

namespace {

/// Returns true if `jarPath` is a JDBC driver that DAS Setup has downloaded, and the node already
/// has some version of that driver. The jar then need not be on this computer.
bool isRedundantDownloadedDriver(const QString &jarPath, const ProductProfile &profile,
                                 const PackSource &pack)
{
    const DatabaseType *type = databaseTypeOfJar(jarPath.section(u'/', -1));
    return type != nullptr && isSpareDriver(jarPath) &&
           !driversAmong(jarPathsIn(pack, profile), *type).isEmpty();
}

/// Returns true if the node already has the jar `bytes` at `path`. `jarOnNode` is the file there.
///
/// The files that a node sends over SSH have only the names of the jars, not their contents.
/// So if no file could be read, the name is looked for in the listing of its folder.
bool hasJar(const PackSource &pack, const QString &path, const std::optional<PackFile> &jarOnNode,
            const QByteArray &bytes)
{
    return jarOnNode ? jarOnNode->bytes == bytes
                     : pack.fileNames(path.section(u'/', 0, -2)).contains(path.section(u'/', -1));
}

Error unreadableJarError(const QString &path, const Error &readError)
{
    const JarDownloadInfo *download = downloadNamed(path);
    return download != nullptr ? Error{downloadAdvice(*download)} : readError;
}

} // namespace

Result<QList<FileChange>> jarsToCopy(const ProductProfile &profile,
                                     const TemplateVariables &templateVariables,
                                     const PackSource &pack)
{
    QList<FileChange> files;
    for (const FileCopyRule &copyRule : profile.copyRules) {
        for (const TextMap &jarVariables :
             templateVariables.lists.value(copyRule.forEachListName)) {
            if (isRedundantDownloadedDriver(jarVariables[u"item.path"_s], profile, pack))
                continue;
            const QString path =
                copyRule.destinationFolder + u'/' + jarVariables[u"item.fileName"_s];
            const Result<QByteArray> bytes = readRegularFile(jarVariables[u"item.path"_s]);
            if (!bytes && hasJar(pack, path, std::nullopt, {}))
                continue; // Only the administrator who has deployed the jar needs it.
            if (!bytes)
                return failAtPlanSetting(
                    jarVariables[u"item.where"_s],
                    unreadableJarError(jarVariables[u"item.path"_s], bytes.error()));
            const Result<std::optional<PackFile>> jarOnNode = pack.read(path);
            if (!jarOnNode)
                return std::unexpected(jarOnNode.error());
            if (hasJar(pack, path, *jarOnNode, *bytes))
                continue;
            const Change jarCopyChange{copyRule.id,
                                       0,
                                       {},
                                       jarVariables[u"item.fileName"_s],
                                       translateProfileText(copyRule.reason)};
            files.append({path,
                          jarOnNode->value_or(PackFile()).bytes,
                          *bytes,
                          0644,
                          !jarOnNode->has_value(),
                          true,
                          {jarCopyChange}});
        }
    }
    return files;
}

} // namespace das
