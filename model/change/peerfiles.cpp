#include "change/peerfiles.h"

#include "document/secretvalues.h"
#include "pack/applications.h"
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

/// Returns `path` prefixed with the subfolder that contains the analytics server in a product with
/// several servers, such as WSO2 EI. Returns `path` unchanged for other products.
QString pathInAnalyticsServer(const ProductProfile &profile, const QString &path)
{
    return profile.analyticsFolder().isEmpty() ? path : profile.analyticsFolder() + u'/' + path;
}

/// Returns the paths of the deployed artifacts in `files` that are copied to a new node. Web
/// applications are not copied.
QStringList artifactPathsToCopy(const ProductProfile &profile, const Snapshot &files)
{
    QStringList paths = files.applications.value_or(ArtifactHashes()).keys();
    paths.removeIf([&profile](const QString &path) {
        return !path.startsWith(artifactFolder(profile) + u'/') || isWebApplication(profile, path);
    });
    return paths;
}

/// Reads the configuration, keystores, jars and applications of an installation folder on this
/// computer into memory. Passwords are not masked. Fails if a file cannot be read.
Result<Snapshot> readInstallationFolder(const ProductProfile &profile, const PackSource &home)
{
    const QDir root(home.describe({}));
    QStringList paths;
    for (const QString &folder : pathsCopiedFromTemplateNode(profile)) {
        if (QFileInfo(root.filePath(folder)).isFile())
            paths.append(folder);
        QDirIterator files(root.filePath(folder), QDir::Files, QDirIterator::Subdirectories);
        while (files.hasNext())
            paths.append(root.relativeFilePath(files.next()));
    }
    Snapshot snapshot;
    snapshot.applications = readArtifactHashes(home, profile);
    paths += artifactPathsToCopy(profile, snapshot);
    snapshot.host = u"localhost"_s;
    snapshot.home = root.path();
    snapshot.hasSecrets = true;
    for (const QString &path : std::as_const(paths)) {
        const Result<std::optional<PackFile>> file = home.read(path);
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
bool isCopiedFromTemplateNode(const ProductProfile &profile, const QString &path)
{
    const auto isPathInFolder = [&path](const QString &folder) {
        return path == folder || path.startsWith(folder + u'/');
    };
    return std::ranges::any_of(pathsCopiedFromTemplateNode(profile), isPathInFolder) &&
           !profile.traits.indexNodeIdPaths.contains(path) &&
           !path.endsWith("/local-shard-allocation-config.conf"_L1) &&
           !path.contains("/patch0000/"_L1);
}

/// Returns the paths of the OSGi bundles that a server with `files` generates when it starts
/// (facts: files, own files of a node).
QStringList generatedBundlePaths(const ProductProfile &profile, const PackSource &files)
{
    QStringList names{u"org.wso2.carbon.logging.propfile"_s};
    for (const QString &jar : files.fileNames(profile.osgiBundleFolder)) {
        if (jar.endsWith(".config_1.0.0.jar"_L1))
            names.append(jar.section(u'_', 0, -2));
    }
    for (const QString &jar : files.fileNames(profile.driverFolder))
        names.append(jar.section(u'.', 0, -2).replace(u'-', u'_'));
    QStringList paths;
    for (const QString &name : std::as_const(names))
        paths.append(u"%1/%2_1.0.0.jar"_s.arg(profile.osgiBundleFolder, name));
    return paths;
}

/// Replaces the IP address and host names of `templateNode`, the node from which `files` were
/// copied, with those of `node`. The cluster member list in axis2.xml is left unchanged.
void replaceTemplateNodeAddresses(Snapshot &files, const ClusterPlan &plan,
                                  const NodePlan &templateNode, const NodePlan &node)
{
    for (QString NodePlan::*addressMember :
         {&NodePlan::managementHostName, &NodePlan::hostName, &NodePlan::ip}) {
        const auto sharesAddressWithTemplate = [&](const NodePlan &candidateNode) {
            return candidateNode.id != templateNode.id &&
                   candidateNode.*addressMember == templateNode.*addressMember;
        };
        if ((templateNode.*addressMember).isEmpty() ||
            templateNode.*addressMember == "localhost"_L1 ||
            (addressMember != &NodePlan::ip &&
             templateNode.*addressMember == plan.cluster.loadBalancerHostName) ||
            (addressMember != &NodePlan::ip &&
             std::ranges::any_of(plan.nodes, sharesAddressWithTemplate)))
            // Leave this address unchanged in the copied files, because it does not identify a
            // single node. It is empty, "localhost", or a shared host name such as a load
            // balancer's.
            continue;
        const QString oldAddressPattern = addressPattern(templateNode.*addressMember);
        const QString replacementAddress =
            (node.*addressMember).isEmpty() ? node.ip : node.*addressMember;
        for (auto [path, bytes] : files.files.asKeyValueRange()) {
            const QString notInMemberListLookbehind =
                path.endsWith("/axis2.xml"_L1) ? u"(?<!<hostName>)"_s : QString();
            if (isFileWithNodeAddress(path))
                bytes =
                    QString::fromLatin1(bytes)
                        .replace(QRegularExpression(notInMemberListLookbehind + oldAddressPattern),
                                 replacementAddress)
                        .toLatin1();
        }
    }
}

/// Returns `node` with the address and the names that its `files` have. They differ from those of
/// the plan if the same deployment renames the node.
NodePlan withInstalledAddresses(NodePlan node, const Snapshot &files, const ProductProfile &profile)
{
    PackFiles settings(files, profile);
    const auto read = [&settings](const QString &id) {
        const QString text = settings.value(id).text.trimmed();
        return text.startsWith("127."_L1) || text.contains(u'$') ? QString() : text;
    };
    node.ip = read(u"clustering.host"_s);
    node.hostName = read(u"server.hostName"_s);
    node.managementHostName = read(u"server.managementHostName"_s);
    return node;
}

/// Removes from the `files` of `peer` those that `node` does not copy.
void removeUncopiedFiles(Snapshot &files, const ProductProfile &profile, const ClusterPlan &plan,
                         const NodePlan &peer, const NodePlan &node)
{
    // Do not copy deployed artifacts if Subversion synchronizes them, because the copies would
    // cause conflicts.
    const QStringList applications = plan.deploymentSync.kind != DeploymentSyncKind::Svn
                                         ? artifactPathsToCopy(profile, files)
                                         : QStringList();
    for (const QString &path : generatedBundlePaths(profile, files)) {
        files.files.remove(path);
        files.jars.removeAll(path);
    }
    for (const QString &path : files.files.keys()) {
        // Copy the start script only if both nodes have the same roles, because the script may
        // contain Java options that select the roles (facts: launcher, flags).
        if ((!isCopiedFromTemplateNode(profile, path) && !applications.contains(path)) ||
            files.files.value(path).isEmpty() ||
            (path == profile.launcher && peer.roles != node.roles))
            files.files.remove(path);
    }
}

/// Returns true if a setting in the masked file `bytes` is known not to be in `other`.
bool hasLineMissingFrom(const QByteArray &bytes, const QByteArray &other)
{
    return std::ranges::any_of(bytes.split('\n'), [&other](const QByteArray &line) {
        return !other.contains(line.trimmed()) && secretPlaceholdersIn(line).isEmpty();
    });
}

/// Returns the paths of the keystore and truststore that the user must copy to the new node by
/// hand, because they are outside the folders that are copied automatically.
QStringList keystoresToCopyByHand(const ProductProfile &profile, const Snapshot &templateNodeFiles)
{
    PackFiles files(templateNodeFiles, profile);
    QStringList paths{files.value(u"keystore.location"_s).text,
                      files.value(u"truststore.location"_s).text};
    paths.removeIf([&profile](QString path) {
        return path.isEmpty() ||
               isCopiedFromTemplateNode(
                   profile, path.replace(u"${carbon.home}/"_s, pathInAnalyticsServer(profile, {})));
    });
    return paths;
}

/// Returns notes that tell the user which deployed artifacts are not copied from the existing node
/// to the new one.
QStringList uncopiedArtifactNotes(const ProductProfile &profile, const Snapshot &templateNodeFiles,
                                  const PackSource &originalPack, const QString &templateNodeId)
{
    if (!templateNodeFiles.applications)
        return {
            Text::tr("The applications in %1 are not copied, because the snapshot of %2 does not "
                     "list them; create it again")
                .arg(artifactFolder(profile), templateNodeId)};
    QStringList notes;
    for (QString path : templateNodeFiles.applications->keys()) {
        if (isWebApplication(profile, path) &&
            !originalPack.fileNames(path.section(u'/', 0, -2)).contains(path.section(u'/', -1)))
            notes.append(Text::tr("The web application %1 is not copied; copy it from %2")
                             .arg(path.remove(u"/jaggery.conf"_s), templateNodeId));
    }
    return notes;
}

/// Records in `changes` that a file is copied from an existing node to the new node. Does nothing
/// if the file is identical to the product's original file.
Result<> recordCopiedFile(const QString &path, const QByteArray &bytes,
                          const PackSource &originalPack, const QString &templateNodeId,
                          ChangeSet &changes)
{
    const Result<std::optional<PackFile>> originalFile = originalPack.read(path);
    if (!originalFile)
        return tl::unexpected(originalFile.error());
    const PackFile fileBeforeCopy = originalFile->value_or(PackFile());
    if (fileBeforeCopy.bytes == bytes)
        return {};
    auto file = std::ranges::find(changes.files, path, &FileChange::path);
    if (file == changes.files.end())
        file = changes.files.insert(file, {path, {}, bytes, fileBeforeCopy.mode, false, false, {}});
    file->before = fileBeforeCopy.bytes;
    file->isNew = !originalFile->has_value();
    file->isBinary = bytes.contains('\0');
    const bool containsSecrets = path.contains("/security/"_L1) ||
                                 (!file->isBinary && !secretNamesIn(file->after).isEmpty());
    file->mode =
        containsSecrets ? fileBeforeCopy.mode & 0700 : fileBeforeCopy.mode & (file->mode | 0111);
    file->changes.prepend({u"node.like"_s,
                           0,
                           {},
                           path.section(u'/', -1),
                           Text::tr("As on %1").arg(templateNodeId),
                           false});
    if (file->after == file->before)
        changes.files.erase(file);
    return {};
}

} // namespace

bool isFileWithNodeAddress(const QString &path)
{
    static const QStringList filesWithNodeAddress{u"axis2.xml"_s,
                                                  u"carbon.xml"_s,
                                                  u"catalina-server.xml"_s,
                                                  u"data-bridge-config.xml"_s,
                                                  u"designer.json"_s,
                                                  u"event-processor.xml"_s,
                                                  u"hazelcast.properties"_s,
                                                  u"jmx.xml"_s,
                                                  u"metrics.xml"_s,
                                                  u"spark-defaults.conf"_s,
                                                  u"wso2server.sh"_s};
    return filesWithNodeAddress.contains(path.section(u'/', -1));
}

QString addressPattern(const QString &address)
{
    return u"(?<![\\w.-])%1(?![\\w-]|\\.\\w)"_s.arg(QRegularExpression::escape(address));
}

QString userStoreFolder(const ProductProfile &profile)
{
    return pathInAnalyticsServer(profile, u"repository/deployment/server/userstores"_s);
}

QStringList pathsCopiedFromTemplateNode(const ProductProfile &profile)
{
    return {
        profile.configuration,
        pathInAnalyticsServer(profile, u"repository/resources/security"_s),
        userStoreFolder(profile),
        pathInAnalyticsServer(
            profile, u"repository/deployment/server/jaggeryapps/portal/configs/designer.json"_s),
        pathInAnalyticsServer(profile, u"bin/load-spark-env-vars.sh"_s),
        profile.driverFolder,
        profile.osgiBundleFolder,
        QDir::cleanPath(profile.osgiBundleFolder + u"/../patches"_s),
        profile.launcher};
}

Result<Snapshot> filesToCopyFromPeer(const ProductProfile &profile, const ClusterPlan &plan,
                                     const NodePlan &peer, const NodeFiles &peerFiles,
                                     const QList<FileChange> &withdrawn, const NodePlan &node)
{
    Result<Snapshot> files = peerFiles.snapshot() != nullptr
                                 ? *peerFiles.snapshot()
                                 : readInstallationFolder(profile, peerFiles.current());
    if (!files)
        return files;
    const NodePlan installedPeer = withInstalledAddresses(peer, *files, profile);
    for (const FileChange &file : withdrawn)
        files->files[file.path] = file.after;
    removeUncopiedFiles(*files, profile, plan, peer, node);
    replaceTemplateNodeAddresses(*files, plan, peer, node);
    replaceTemplateNodeAddresses(*files, plan, installedPeer, node);
    // Secure Vault names its keystore by an absolute path (facts: vault, ciphertool.sh).
    if (const auto vaultSettings =
            files->files.find(profile.configuration + u"/security/secret-conf.properties"_s);
        vaultSettings != files->files.end() && !peer.home.isEmpty() && !node.home.isEmpty())
        vaultSettings->replace('=' + peer.home.toUtf8() + '/', '=' + node.home.toUtf8() + '/');
    return files;
}

QStringList uncopiedEmptyFileNotes(const ProductProfile &profile, const QString &peerId,
                                   const NodeFiles &peerFiles, const PackSource &originalPack)
{
    QStringList paths;
    if (peerFiles.snapshot() == nullptr) {
        const QDir root(peerFiles.current().describe({}));
        QDirIterator files(root.filePath(profile.configuration), QDir::Files,
                           QDirIterator::Subdirectories);
        while (files.hasNext()) {
            if (const QFileInfo file = files.nextFileInfo(); file.size() == 0)
                paths.append(root.relativeFilePath(file.filePath()));
        }
        paths.sort();
    } else if (!peerFiles.isMasked()) {
        paths = peerFiles.snapshot()->files.keys(QByteArray());
    }
    QStringList notes;
    for (const QString &path : std::as_const(paths)) {
        const std::optional<PackFile> original = originalPack.read(path).value_or(std::nullopt);
        if (path.startsWith(profile.configuration + u'/') &&
            isCopiedFromTemplateNode(profile, path) && (!original || !original->bytes.isEmpty()))
            notes.append(
                Text::tr("The empty file %1 is not copied; copy it from %2").arg(path, peerId));
    }
    return notes;
}

Result<> addCopiedFiles(const ProductProfile &profile, const ClusterPlan &plan,
                        const NodePlan &peer, const Snapshot &files, const PackSource &originalPack,
                        ChangeSet &changes)
{
    changes.peerId = peer.id;
    for (const QString &path : keystoresToCopyByHand(profile, files))
        changes.notes.append(
            Text::tr("The keystore %1 is not copied; copy it from %2").arg(path, peer.id));
    if (plan.deploymentSync.kind != DeploymentSyncKind::Svn)
        changes.notes += uncopiedArtifactNotes(profile, files, originalPack, peer.id);
    if (!files.hasSecrets)
        return {};
    for (const auto &[path, bytes] : files.files.asKeyValueRange()) {
        if (Result<> added = recordCopiedFile(path, bytes, originalPack, peer.id, changes); !added)
            return added;
    }
    return {};
}

QStringList findUnrecordedCopies(const Snapshot &copies, const NodeFiles &peerFiles,
                                 const QStringList &unconfirmedPaths,
                                 const PackSource &originalPack, const ChangeSet &changes)
{
    QStringList paths;
    for (const auto &[path, bytes] : copies.files.asKeyValueRange()) {
        const QByteArray original = bytesOrEmpty(originalPack, path);
        const bool differs = copies.hasSecrets
                                 ? bytes != original
                                 : !bytes.contains('\0') && hasLineMissingFrom(bytes, original);
        if (differs || unconfirmedPaths.contains(path))
            paths.append(path);
    }
    for (const QString &path : copies.hasSecrets ? QStringList() : copies.jars) {
        if (!originalPack.fileNames(path.section(u'/', 0, -2)).contains(path.section(u'/', -1)))
            paths.append(path);
    }
    const QStringList editedPaths = peerFiles.editedPaths() + unconfirmedPaths;
    paths.removeIf([&](const QString &path) {
        const auto hasWritten = [&path](const Backup &backup) {
            return backup.findFile(path) != nullptr;
        };
        const bool isJarOfPlan = path.endsWith(".jar"_L1) && changes.findFile(path) != nullptr;
        return isJarOfPlan || (std::ranges::any_of(peerFiles.backups(), hasWritten) &&
                               !editedPaths.contains(path));
    });
    return paths;
}

QStringList filesWithUnplannedLines(const ProductProfile &profile, const PackSource &files,
                                    const PackSource &original, const QList<FileChange> &planned)
{
    const auto masked = [](const QByteArray &bytes) {
        return withPasswordsMasked(QString::fromLatin1(bytes)).toLatin1();
    };
    QStringList paths;
    for (const FileEditRules &file : profile.files) {
        QByteArray known = masked(bytesOrEmpty(original, file.path));
        for (const FileChange &version : planned)
            known += version.path == file.path ? masked(version.after) : QByteArray();
        const QByteArray bytes = bytesOrEmpty(files, file.path);
        QByteArrayList lines = masked(bytes).split('\n');
        // The lines that a snapshot has masked are unknown, but no longer show that.
        const QByteArrayList sentLines = bytes.split('\n');
        for (qsizetype i = 0; i < std::min(lines.size(), sentLines.size()); ++i) {
            if (!secretPlaceholdersIn(sentLines[i]).isEmpty())
                lines[i].clear();
        }
        if (hasLineMissingFrom(lines.join('\n'), known))
            paths.append(file.path);
    }
    return paths;
}

QStringList filesWithOwnSettings(const ProductProfile &profile, const Snapshot &files,
                                 const PackSource &other)
{
    QStringList paths;
    for (const auto &[path, bytes] : files.files.asKeyValueRange()) {
        if (isCopiedFromTemplateNode(profile, path) && !bytes.contains('\0') &&
            hasLineMissingFrom(bytes, bytesOrEmpty(other, path)))
            paths.append(path);
    }
    return paths;
}

} // namespace das
