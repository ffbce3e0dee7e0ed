#include "setup/change/peerfiles.h"

#include "base/document/secretvalues.h"
#include "base/document/sourcetext.h"
#include "base/pack/applications.h"
#include "base/pack/drivers.h"
#include "base/pack/homeinmemory.h"
#include "base/pack/packfiles.h"
#include "base/support/text.h"
#include "setup/change/leftbehind.h"

#include <QDir>
#include <QDirIterator>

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
QStringList artifactPathsToCopy(const ProductProfile &profile, const HomeInMemory &files)
{
    QStringList paths = files.applications.keys();
    paths.removeIf([&profile](const QString &path) {
        return !path.startsWith(artifactFolder(profile) + u'/') || isWebApplication(profile, path);
    });
    return paths;
}

/// Reads the configuration, keystores, jars and applications of an installation folder on this
/// computer into memory. Fails if a file cannot be read.
Result<HomeInMemory> readInstallationFolder(const ProductProfile &profile, const PackSource &home)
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
    HomeInMemory copy;
    copy.home = root.path();
    copy.applications = readArtifactHashes(home, profile).value_or(ArtifactHashes());
    paths += artifactPathsToCopy(profile, copy);
    for (const QString &path : std::as_const(paths)) {
        const Result<std::optional<PackFile>> file = home.read(path);
        if (!file)
            return std::unexpected(file.error());
        if (*file)
            copy.files.insert(path, **file);
    }
    return copy;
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
    QStringList paths;
    for (const QString &jar : files.fileNames(profile.driverFolder))
        paths.append(profile.osgiBundleFolder + u'/' + generatedBundleName(jar));
    for (const QString &name : std::as_const(names))
        paths.append(u"%1/%2_1.0.0.jar"_s.arg(profile.osgiBundleFolder, name));
    return paths;
}

/// Returns `node` with the address and the names that its `files` have. They differ from those of
/// the plan if the same deployment renames the node.
NodePlan withInstalledAddresses(NodePlan node, const HomeInMemory &files,
                                const ProductProfile &profile)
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

/// Returns the addresses and host names that identify `peer`, in the plan or in its `files`. Those
/// that it shares with a load balancer or another node do not, and neither does "localhost".
QStringList ownAddressesOfPeer(const ProductProfile &profile, const ClusterPlan &plan,
                               const NodePlan &peer, const HomeInMemory &files,
                               const NodePlan &node)
{
    const NodePlan installed = withInstalledAddresses(peer, files, profile);
    QStringList addresses{peer.ip,      peer.hostName,      peer.managementHostName,
                          installed.ip, installed.hostName, installed.managementHostName};
    QStringList shared{QString(), u"localhost"_s, plan.cluster.loadBalancerHostName, node.ip};
    for (const NodePlan &other : plan.nodes) {
        if (other.id != peer.id || other.id == node.id)
            shared << other.hostName << other.managementHostName;
    }
    addresses.removeIf([&shared](const QString &address) { return shared.contains(address); });
    addresses.removeDuplicates();
    return addresses;
}

/// Makes the Secure Vault in the copied `files` use the keystore in the folder of `node`. The vault
/// names its keystore by an absolute path (facts: vault, ciphertool.sh).
Result<> moveVaultKeystore(HomeInMemory &files, const ProductProfile &profile, const NodePlan &peer,
                           const NodePlan &node)
{
    const EditRule &setting = *std::ranges::find(profile.settingRules, u"vault.keystore"_s,
                                                 [](const EditRule &rule) { return rule.op.id; });
    const QString keystore = PackFiles(files, profile).value(setting).text;
    if (peer.home.isEmpty() || node.home.isEmpty() || !keystore.startsWith(peer.home + u'/'))
        return {};
    EditOp op = setting.op;
    op.value = node.home + keystore.sliced(peer.home.size());
    QByteArray &bytes = files.files[setting.path].bytes;
    return withEditApplied(setting.kind, bytes, op, files.describe(setting.path))
        .transform([&bytes](const QByteArray &edited) { bytes = edited; });
}

/// Removes from the `files` of `peer` those that `node` does not copy.
void removeUncopiedFiles(HomeInMemory &files, const ProductProfile &profile,
                         const ClusterPlan &plan, const NodePlan &peer, const NodePlan &node)
{
    // Do not copy deployed artifacts if Subversion synchronizes them, because the copies would
    // cause conflicts.
    const QStringList applications = plan.deploymentSync.kind != DeploymentSyncKind::Svn
                                         ? artifactPathsToCopy(profile, files)
                                         : QStringList();
    for (const QString &path : generatedBundlePaths(profile, files)) {
        files.files.remove(path);
        files.listedPaths.removeAll(path);
    }
    for (const QString &path : files.files.keys()) {
        // Copy the start script only if both nodes have the same roles, because the script may
        // contain Java options that select the roles (facts: launcher, flags).
        if ((!isCopiedFromTemplateNode(profile, path) && !applications.contains(path)) ||
            files.files.value(path).bytes.isEmpty() ||
            (path == profile.launcher && peer.roles != node.roles))
            files.files.remove(path);
    }
}

/// Returns true if `bytes` has a line that none of `others` has. Passwords are not compared.
bool hasLineMissingFrom(const QByteArray &bytes, const QByteArrayList &others)
{
    if (others.contains(bytes))
        return false;
    QString known;
    for (const QByteArray &other : others)
        known += withPasswordsMasked(textOfFile(other));
    return std::ranges::any_of(
        withPasswordsMasked(textOfFile(bytes)).split(u'\n'),
        [&known](const QString &line) { return !known.contains(line.trimmed()); });
}

/// Returns the paths of the keystore and truststore that the user must copy to the new node by
/// hand, because they are outside the folders that are copied automatically.
QStringList keystoresToCopyByHand(const ProductProfile &profile,
                                  const HomeInMemory &templateNodeFiles)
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
QStringList uncopiedArtifactNotes(const ProductProfile &profile,
                                  const HomeInMemory &templateNodeFiles,
                                  const PackSource &originalPack, const QString &templateNodeId)
{
    QStringList notes;
    for (QString path : templateNodeFiles.applications.keys()) {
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
                          const PackSource &templateNodeFiles, ChangeSet &changes)
{
    const Result<std::optional<PackFile>> originalFile = originalPack.read(path);
    if (!originalFile)
        return std::unexpected(originalFile.error());
    const PackFile fileBeforeCopy = originalFile->value_or(PackFile());
    if (fileBeforeCopy.bytes == bytes)
        return {};
    auto file = std::ranges::find(changes.files, path, &FileChange::path);
    if (file == changes.files.end())
        file = changes.files.insert(file, {path, {}, bytes, fileBeforeCopy.mode, false, false, {}});
    file->before = fileBeforeCopy.bytes;
    file->isNew = !originalFile->has_value();
    file->isBinary = bytes.contains('\0');
    if (!file->isBinary)
        file->copiedFile = {templateNodeId, bytesOrEmpty(templateNodeFiles, path)};
    const bool containsSecrets = path.contains("/security/"_L1) ||
                                 (!file->isBinary && !secretNamesIn(file->after).isEmpty());
    file->mode =
        containsSecrets ? fileBeforeCopy.mode & 0700 : fileBeforeCopy.mode & (file->mode | 0111);
    file->changes.prepend(
        {u"node.like"_s, 0, {}, path.section(u'/', -1), Text::tr("As on %1").arg(templateNodeId)});
    if (file->after == file->before)
        changes.files.erase(file);
    return {};
}

} // namespace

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

Result<HomeInMemory> filesToCopyFromPeer(const ProductProfile &profile, const ClusterPlan &plan,
                                         const NodePlan &peer, const NodeFiles &peerFiles,
                                         const QList<FileChange> &withdrawn, const NodePlan &node)
{
    Result<HomeInMemory> files = peerFiles.sentFiles() != nullptr
                                     ? *peerFiles.sentFiles()
                                     : readInstallationFolder(profile, peerFiles.current());
    if (!files)
        return files;
    for (const FileChange &file : withdrawn)
        files->files[file.path].bytes = file.after;
    removeUncopiedFiles(*files, profile, plan, peer, node);
    return moveVaultKeystore(*files, profile, peer, node).transform([&files] { return *files; });
}

NodePlan withNamesForCopiedFiles(NodePlan node, const ProductProfile &profile,
                                 const ClusterPlan &plan, const NodePlan &peer,
                                 const HomeInMemory &copies)
{
    const QStringList addresses = ownAddressesOfPeer(profile, plan, peer, copies, node);
    const NodePlan copied = withInstalledAddresses(peer, copies, profile);
    for (QString NodePlan::*name : {&NodePlan::hostName, &NodePlan::managementHostName}) {
        if ((node.*name).isEmpty() && addresses.contains(copied.*name))
            node.*name = node.ip;
    }
    return node;
}

QStringList notesAboutMentionsOfPeer(const ProductProfile &profile, const ClusterPlan &plan,
                                     const NodePlan &peer, const NodePlan &node,
                                     const HomeInMemory &copies, const PackSource &planned,
                                     const ChangeSet &changes)
{
    QStringList mentions = ownAddressesOfPeer(profile, plan, peer, copies, node);
    if (!peer.home.isEmpty() && peer.home != node.home)
        mentions.append(peer.home);
    QStringList notes;
    for (const auto &[path, copy] : copies.files.asKeyValueRange()) {
        const FileChange *edited = changes.findFile(path);
        const QByteArray &bytes = edited == nullptr ? copy.bytes : edited->after;
        if (bytes.contains('\0'))
            continue;
        QByteArray explained = bytesOrEmpty(planned, path);
        for (const QString &mention : bytes == explained ? QStringList() : mentions) {
            // The peer belongs in the list of members, even if the plan does not write that list.
            if (path.endsWith("/axis2.xml"_L1))
                explained += "<hostName>" + mention.toUtf8() + "</hostName>";
            if (const QString lines = linesWithAddress(bytes, mention, explained); !lines.isEmpty())
                notes.append(Text::tr("%1 is copied from %2, and still contains %3 (lines: %4); "
                                      "change it there if it means this node")
                                 .arg(path, peer.id, mention, lines));
        }
    }
    return notes;
}

QStringList uncopiedEmptyFileNotes(const ProductProfile &profile, const QString &peerId,
                                   const NodeFiles &peerFiles, const PackSource &originalPack)
{
    QStringList paths;
    if (peerFiles.sentFiles() == nullptr) {
        const QDir root(peerFiles.current().describe({}));
        QDirIterator files(root.filePath(profile.configuration), QDir::Files,
                           QDirIterator::Subdirectories);
        while (files.hasNext()) {
            if (const QFileInfo file = files.nextFileInfo(); file.size() == 0)
                paths.append(root.relativeFilePath(file.filePath()));
        }
        paths.sort();
    } else {
        for (const auto &[path, file] : peerFiles.sentFiles()->files.asKeyValueRange()) {
            if (file.bytes.isEmpty())
                paths.append(path);
        }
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
                        const NodePlan &peer, const NodeFiles &peerFiles, const HomeInMemory &files,
                        const PackSource &originalPack, ChangeSet &changes)
{
    changes.peerId = peer.id;
    for (const QString &path : keystoresToCopyByHand(profile, files))
        changes.notes.append(
            Text::tr("The keystore %1 is not copied; copy it from %2").arg(path, peer.id));
    if (plan.deploymentSync.kind != DeploymentSyncKind::Svn)
        changes.notes += uncopiedArtifactNotes(profile, files, originalPack, peer.id);
    for (const auto &[path, file] : files.files.asKeyValueRange()) {
        if (Result<> added = recordCopiedFile(path, file.bytes, originalPack, peer.id,
                                              peerFiles.current(), changes);
            !added)
            return added;
    }
    return {};
}

QStringList findUnrecordedCopies(const HomeInMemory &copies, const NodeFiles &peerFiles,
                                 const QStringList &unconfirmedPaths,
                                 const PackSource &originalPack, const ChangeSet &changes)
{
    QStringList paths;
    for (const auto &[path, file] : copies.files.asKeyValueRange()) {
        if (file.bytes != bytesOrEmpty(originalPack, path) || unconfirmedPaths.contains(path))
            paths.append(path);
    }
    const QStringList editedPaths = peerFiles.editedPaths() + unconfirmedPaths;
    paths.removeIf([&](const QString &path) {
        const bool isJarOfPlan = path.endsWith(".jar"_L1) && changes.findFile(path) != nullptr;
        return isJarOfPlan ||
               (peerFiles.record().findFile(path) != nullptr && !editedPaths.contains(path));
    });
    return paths;
}

QStringList filesWithUnplannedLines(const ProductProfile &profile, const PackSource &files,
                                    const PackSource &original, const QList<FileChange> &planned)
{
    QStringList paths;
    for (const FileEditRules &file : profile.files) {
        QByteArrayList known{bytesOrEmpty(original, file.path)};
        for (const FileChange &version : planned) {
            if (version.path == file.path)
                known.append(version.after);
        }
        if (hasLineMissingFrom(bytesOrEmpty(files, file.path), known))
            paths.append(file.path);
    }
    return paths;
}

QStringList filesWithOwnSettings(const ProductProfile &profile, const HomeInMemory &files,
                                 const PackSource &other)
{
    QStringList paths;
    for (const auto &[path, file] : files.files.asKeyValueRange()) {
        if (isCopiedFromTemplateNode(profile, path) && !file.bytes.contains('\0') &&
            hasLineMissingFrom(file.bytes, {bytesOrEmpty(other, path)}))
            paths.append(path);
    }
    return paths;
}

} // namespace das
