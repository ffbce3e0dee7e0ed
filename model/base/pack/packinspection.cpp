#include "base/pack/packinspection.h"

#include "base/pack/drivers.h"
#include "base/pack/home.h"
#include "base/pack/packfiles.h"
#include "base/pack/packproduct.h"
#include "base/pack/vaultinspection.h"
#include "base/support/process.h"

#include <QFileInfo>
#include <QRegularExpression>
#include <QSet>

#include <algorithm>
#include <memory>

namespace das {

namespace {

bool containsFile(const PackSource &pack, const QString &path)
{
    return pack.fileNames(path.section(u'/', 0, -2)).contains(path.section(u'/', -1));
}

/// Returns the content of a file, or std::nullopt if it is missing or unreadable.
std::optional<QByteArray> readPackFile(const PackSource &pack, const QString &path)
{
    const Result<std::optional<PackFile>> file = pack.read(path);
    return file && file->has_value() ? std::optional((*file)->bytes) : std::nullopt;
}

/// Returns the path of `name` in the analytics server's own folder, relative to the pack's root.
/// In Enterprise Integrator, for example, "wso2carbon.pid" gives "wso2/analytics/wso2carbon.pid".
QString pathInServerFolder(const ProductProfile &profile, const QString &name)
{
    const QString folder = profile.launcher.section(u'/', 0, -3);
    return folder.isEmpty() ? name : folder + u'/' + name;
}

QStringList missingFiles(const PackSource &pack, const ProductProfile &profile)
{
    QStringList missingPaths;
    for (const FileEditRules &file : profile.files) {
        if (!file.optional && !missingPaths.contains(file.path) && !containsFile(pack, file.path))
            missingPaths.append(file.path);
    }
    return missingPaths;
}

/// Returns an error for each file that a deployment may edit or must read, and cannot parse.
QList<Error> findUnreadableFiles(const PackSource &pack, const ProductProfile &profile,
                                 PackFiles &files)
{
    QMap<QString, DocumentKind> kindByPath;
    for (const FileEditRules &file : profile.files)
        kindByPath.insert(file.path, file.kind);
    for (const EditRule &rule : profile.settingRules) {
        if (!rule.isOptional)
            kindByPath.insert(rule.path, rule.kind);
    }
    QList<Error> errors;
    for (const auto &[path, kind] : kindByPath.asKeyValueRange()) {
        if (!files.document(path, kind, true).source.text().isEmpty())
            continue;
        PackFiles reader(pack, profile); // `files` keeps only its first error.
        reader.document(path, kind);
        if (reader.error())
            errors.append(*reader.error());
    }
    return errors;
}

/// Returns the *-datasources.xml files that are invalid or define a datasource a second time. The
/// server loads every file with such a name, so even a backup copy that a user has left is checked.
QList<InvalidDatasourceFile> findInvalidDatasourceFiles(PackFiles &files,
                                                        const ProductProfile &profile)
{
    QStringList names = files.datasourceFiles();
    // If two files define the same datasource, the one that is read later is reported. Read WSO2's
    // own files first, so that the report names the file that a user has added.
    std::stable_partition(names.begin(), names.end(), [&](const QString &name) {
        return std::ranges::count(profile.files, profile.configuration + u'/' + name,
                                  &FileEditRules::path) > 0;
    });
    QList<InvalidDatasourceFile> invalidDatasourceFiles;
    QSet<QString> seenDatasourceNames;
    for (const QString &name : std::as_const(names)) {
        const ConfigElement file = files.xmlDocument(name);
        QStringList duplicateDatasourceNames;
        for (const ConfigElement &datasource :
             file.findAll(u"/datasources-configuration/datasources/datasource"_s)) {
            const QString datasourceName = datasource.value(u"/name"_s).text.trimmed();
            if (seenDatasourceNames.contains(datasourceName) &&
                !duplicateDatasourceNames.contains(datasourceName))
                duplicateDatasourceNames.append(datasourceName);
            seenDatasourceNames.insert(datasourceName);
        }
        if (file.document->index.elements().isEmpty() || !duplicateDatasourceNames.isEmpty())
            invalidDatasourceFiles.append({name.section(u'/', -1), duplicateDatasourceNames});
    }
    return invalidDatasourceFiles;
}

QStringList findDatabaseTypesLackingInsertQuery(PackFiles &files)
{
    QStringList names;
    for (const ConfigElement &databaseElement : files.xmlDocument(u"analytics/rdbms-config.xml"_s)
                                                    .findAll(u"/rdbms-configuration/database"_s)) {
        if (!databaseElement.value(u"/recordMergeQuery"_s).exists &&
            !databaseElement.value(u"/recordInsertQuery"_s).exists)
            names.append(databaseElement.value(u"@name"_s).text);
    }
    names.removeAll({});
    return names;
}

std::optional<NodeIdFile> readNodeIdFile(const PackSource &pack, const ProductProfile &profile)
{
    for (const QString &path : profile.traits.indexNodeIdPaths) {
        if (const auto id = readPackFile(pack, path))
            return NodeIdFile{path, *id};
    }
    return std::nullopt;
}

/// Returns the e-mail sender address and the SMTP host from output-event-adapters.xml, separated by
/// a comma. Returns an empty string if the sender is missing or still WSO2's example address.
QString mailSenderAndHost(PackFiles &files)
{
    const QString senderAddress = files.value(u"mail.from"_s).text;
    const bool isDefaultSender = senderAddress.isEmpty() || senderAddress == "abcd@gmail.com"_L1;
    return isDefaultSender ? QString() : senderAddress + u", "_s + files.value(u"mail.host"_s).text;
}

/// Records whether the default passwords are still in use, and inspects the keystore.
void inspectCredentials(const PackSource &pack, const ProductProfile &profile, PackFiles &files,
                        PackInspectionResult &inspection)
{
    inspection.hasDefaultAdminPassword = files.value(u"admin.password"_s).text == "admin"_L1;
    inspection.hasDefaultKeystorePassword =
        files.value(u"keystore.password"_s).text == "wso2carbon"_L1;
    inspection.keystore = inspectInstalledKeystore(pack, profile, files);
}

PoolSettings findMissingStorePoolSettings(PackFiles &files)
{
    PoolSettings missing;
    for (const ConfigElement &datasource :
         files.xmlDocument(u"datasources/analytics-datasources.xml"_s)
             .findAll(u"/datasources-configuration/datasources/datasource"_s)) {
        const DatabaseType *type =
            databaseTypeOfUrl(datasource.value(u"/definition/configuration/url"_s).text.trimmed());
        PoolSettings current = readPoolSettings(datasource);
        // Unlike a deployment, the warning also questions the administrator's own values.
        if (current[u"testOnBorrow"_s] != "true"_L1)
            current.remove(u"testOnBorrow"_s);
        if (current[u"validationInterval"_s] != "0"_L1)
            current.remove(u"validationInterval"_s);
        if (type != nullptr)
            missing.insert(missingPoolSettings(current, type->validationQuery));
    }
    return missing;
}

/// Returns the process ID in wso2carbon.pid, 0 if it is not a number, or std::nullopt if the file
/// cannot be read.
std::optional<qint64> readPidFile(const PackSource &pack, const ProductProfile &profile)
{
    const auto text = readPackFile(pack, pathInServerFolder(profile, u"wso2carbon.pid"_s));
    return text ? std::optional(text->trimmed().toLongLong()) : std::nullopt;
}

} // namespace

qint64 serverProcessId(const PackSource &pack, const ProductProfile &profile)
{
    return readServerPid(pack.describe(pathInServerFolder(profile, u"wso2carbon.pid"_s)));
}

PackInspectionResult inspectPackFiles(const PackSource &pack, const ProductProfile &profile)
{
    PackFiles files(pack, profile);
    return inspectPackFiles(pack, profile, files);
}

PackInspectionResult inspectPackFiles(const PackSource &pack, const ProductProfile &profile,
                                      PackFiles &files)
{
    PackInspectionResult inspection;
    inspection.productId = profile.id;
    inspection.missingFiles = missingFiles(pack, profile);
    inspection.unreadableFiles = findUnreadableFiles(pack, profile, files);
    inspection.scriptsWithWindowsLineEnds = findScriptsWithWindowsLineEnds(pack, profile);
    inspection.editedFiles = files.editedFiles();
    inspection.customUserStores = customUserStores(pack, profile);
    inspection.nodeId = readNodeIdFile(pack, profile);
    inspection.processId = readPidFile(pack, profile);
    inspection.wasDeployed = pack.fileNames(u"das-setup"_s).contains(u"node.sh"_s);
    inspection.hasRun =
        inspection.nodeId || inspection.processId ||
        containsFile(pack, pathInServerFolder(profile, u"repository/logs/wso2carbon.log"_s));
    inspection.isRunning = serverProcessId(pack, profile) != 0;
    const QString hazelcastConfigPath = profile.configuration + u"/etc/hazelcast.xml"_s;
    if (profile.traits.readsHazelcastXml && containsFile(pack, hazelcastConfigPath))
        inspection.hazelcastConfigPath = hazelcastConfigPath;
    inspection.invalidDatasourceFiles = findInvalidDatasourceFiles(files, profile);
    // A file that the product needs must be repaired, whereas an added one can be removed.
    for (const Error &error : std::as_const(inspection.unreadableFiles))
        inspection.invalidDatasourceFiles.removeIf([&error](const InvalidDatasourceFile &invalid) {
            return error.file.endsWith(u'/' + invalid.file);
        });
    inspection.databaseTypesLackingInsertQuery = findDatabaseTypesLackingInsertQuery(files);
    inspection.mailSenderAndHost = mailSenderAndHost(files);
    inspection.isQuorumEnabled = files.value(u"quorum.enabled"_s).text == "true"_L1;
    inspection.missingStorePoolSettings = findMissingStorePoolSettings(files);
    inspection.isPurgingOff = files.value(u"purging.enabled"_s).text != "true"_L1;
    const QString configRegistryInstanceId = files.value(u"registry.config.instance"_s).text;
    inspection.mountsConfigRegistry = !configRegistryInstanceId.isEmpty();
    if (files.value(u"registry.mount.config.kind"_s).text == "virtual"_L1)
        inspection.virtualConfigMountTarget = files.value(u"registry.mount.config.target"_s).text;
    inspection.usesOneRemoteInstanceForBothRegistries =
        inspection.mountsConfigRegistry &&
        configRegistryInstanceId == files.value(u"registry.governance.instance"_s).text;
    inspectCredentials(pack, profile, files, inspection);
    inspection.hasSecureVault = hasSecureVault(profile, files);
    const QStringList jars = jarPathsIn(pack, profile);
    for (const DatabaseType &type : databaseTypes())
        inspection.driverPaths += driversAmong(jars, type);
    // Collect the names of the installed jars, so that missing Subversion client libraries can be
    // reported (facts: subversion, client libraries).
    inspection.installedJarNames = pack.fileNames(profile.driverFolder);
    inspection.installedJarNames.removeIf(
        [](const QString &name) { return !name.endsWith(".jar"_L1); });
    // Check whether the Subversion library SVNKit is installed as an OSGi bundle. A file named
    // svnkit_*_1.0.0.jar does not count, because it is only a copy that the server has generated
    // from a plain jar.
    static const QRegularExpression svnKitJarPattern(
        u"\\Asvnkit(?!_.*_1\\.0\\.0\\.jar).*\\.jar\\z"_s,
        QRegularExpression::CaseInsensitiveOption);
    if (!pack.fileNames(profile.osgiBundleFolder).filter(svnKitJarPattern).isEmpty())
        inspection.installedJarNames.append(kSvnKitBundleJar.name);
    return inspection;
}

QStringList startScriptPaths(const ProductProfile &profile)
{
    return {profile.launcher, pathInServerFolder(profile, u"bin/load-spark-env-vars.sh"_s)};
}

QStringList findScriptsWithWindowsLineEnds(const PackSource &pack, const ProductProfile &profile)
{
    const auto isDamagedLine = [](const QByteArray &line) {
        return line.endsWith('\r') && !line.trimmed().startsWith('#');
    };
    QStringList paths;
    for (const QString &path : startScriptPaths(profile)) {
        const QByteArray script = bytesOrEmpty(pack, path);
        if (script.contains('\r') && std::ranges::any_of(script.split('\n'), isDamagedLine))
            paths.append(path);
    }
    return paths;
}

QStringList customUserStores(const PackSource &pack, const ProductProfile &profile)
{
    QStringList userStoreNames =
        pack.fileNames(pathInServerFolder(profile, u"repository/deployment/server/userstores"_s));
    userStoreNames.removeIf([](const QString &name) { return !name.endsWith(".xml"_L1); });
    userStoreNames.sort();
    PackFiles files(pack, profile);
    const QString userStoreClassName = files.value(u"users.store"_s).text.trimmed();
    const ConfigElement document = files.xmlDocument(u"user-mgt.xml"_s);
    const QString property = u"/UserManager/Realm/UserStoreManager/Property[@name='%1']"_s;
    if (userStoreClassName != "org.wso2.carbon.user.core.jdbc.JDBCUserStoreManager"_L1 ||
        document.value(property.arg("dataSource"_L1)).exists ||
        document.value(property.arg("url"_L1)).exists)
        userStoreNames.prepend(userStoreClassName.section(u'.', -1));
    return userStoreNames;
}

std::optional<PackInspectionResult> inspectPackAtPath(const QString &path, const QString &product)
{
    if (path.isEmpty() || !QFileInfo::exists(path))
        return std::nullopt;
    PackInspectionResult inspection;
    const Result<std::unique_ptr<PackSource>> pack = openPack(path);
    if (!pack) {
        inspection.problem = pack.error().text();
        inspection.isUnreadable = true;
    } else if (const Result<RecognisedPack> recognisedPack = recognisePack(**pack, product);
               !recognisedPack) {
        inspection.problem = recognisedPack.error().text();
        inspection.isUnreadable = true;
    } else if (recognisedPack->profile == nullptr) {
        inspection.problem = recognisedPack->errorMessage;
    } else {
        inspection = inspectPackFiles(**pack, *recognisedPack->profile);
    }
    inspection.path = path;
    return inspection;
}

QHash<QString, PackInspectionResult> inspectInstallationFolders(const QStringList &homes,
                                                                const QString &product)
{
    QHash<QString, PackInspectionResult> inspectionsByPath;
    for (const QString &home : homes) {
        if (home.isEmpty() || inspectionsByPath.contains(home) || !QFileInfo(home).isDir())
            continue;
        if (const std::optional<PackInspectionResult> inspection = inspectPackAtPath(home, product))
            inspectionsByPath.insert(home, *inspection);
    }
    return inspectionsByPath;
}

PackInspectionResults inspectFilesOfPlan(const ClusterPlan &plan, const QString &packPath)
{
    QStringList folders;
    for (const NodePlan &node : plan.nodes)
        folders.append(node.currentConfigurationPath());
    return {inspectPackAtPath(packPath, plan.product),
            inspectInstallationFolders(folders, plan.product)};
}

} // namespace das
