#include "pack/packinspection.h"

#include "pack/packfiles.h"
#include "pack/packproduct.h"
#include "pack/snapshot.h"
#include "profile/profilecatalog.h"
#include "support/process.h"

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

/// Returns the *-datasources.xml files that are invalid or define a datasource a second time. All
/// such files are checked, because the server loads even a user's backup copy.
QList<InvalidDatasourceFile> findInvalidDatasourceFiles(PackFiles &files,
                                                        const ProductProfile &profile)
{
    QStringList names = files.datasourceFiles();
    // Check WSO2's own files first, so that a duplicate datasource is blamed on the file that a
    // user added, such as a backup copy.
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

QStringList findDatabasesWithoutInsertSql(PackFiles &files)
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

/// Returns "SENDER, SMTP HOST" from output-event-adapters.xml, or an empty string if the sender is
/// missing or still the default.
QString mailSenderAndHost(PackFiles &files)
{
    const QString senderAddress = files.value(u"mail.from"_s).text;
    const bool isDefaultSender = senderAddress.isEmpty() || senderAddress == "abcd@gmail.com"_L1;
    return isDefaultSender ? QString() : senderAddress + u", "_s + files.value(u"mail.host"_s).text;
}

/// Records whether the default passwords are still in use, and inspects the keystore.
void inspectCredentials(const PackSource &pack, const ProductProfile &profile, PackFiles &files,
                        PackInspectionResult &survey)
{
    survey.hasDefaultAdminPassword = files.value(u"admin.password"_s).text == "admin"_L1;
    survey.hasDefaultKeystorePassword = files.value(u"keystore.password"_s).text == "wso2carbon"_L1;
    survey.keystore = inspectInstalledKeystore(pack, profile, files);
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
    PackInspectionResult survey;
    survey.productId = profile.id;
    survey.missingFiles = missingFiles(pack, profile);
    survey.editedFiles = files.editedFiles();
    survey.customUserStores = customUserStores(pack, profile);
    survey.containsNodeBundle = containsFile(pack, u"das-setup/manifest.json"_s);
    survey.nodeId = readNodeIdFile(pack, profile);
    survey.processId = readPidFile(pack, profile);
    survey.isRunning = serverProcessId(pack, profile) != 0;
    const QString hazelcastXml = profile.configuration + u"/etc/hazelcast.xml"_s;
    if (profile.traits.readsHazelcastXml && containsFile(pack, hazelcastXml))
        survey.hazelcastXml = hazelcastXml;
    survey.invalidDatasourceFiles = findInvalidDatasourceFiles(files, profile);
    survey.databasesWithoutInsertSql = findDatabasesWithoutInsertSql(files);
    survey.mailSenderAndHost = mailSenderAndHost(files);
    survey.isQuorumEnabled = files.value(u"quorum.enabled"_s).text == "true"_L1;
    survey.isPurgingOff = files.value(u"purging.enabled"_s).text != "true"_L1;
    const QString configRegistryInstanceId = files.value(u"registry.config.instance"_s).text;
    survey.registryMountsShareInstance =
        !configRegistryInstanceId.isEmpty() &&
        configRegistryInstanceId == files.value(u"registry.governance.instance"_s).text;
    inspectCredentials(pack, profile, files, survey);
    for (const QString &name : pack.fileNames(profile.driverFolder)) {
        if (const DatabaseType *type = databaseTypeOfJar(name))
            survey.driverJarByDatabaseType.insert(type->name, name);
    }
    // Collect the names of the installed jars, so that missing Subversion client libraries can be
    // reported (facts: subversion, client libraries).
    survey.installedJarNames = pack.fileNames(profile.driverFolder);
    survey.installedJarNames.removeIf(
        [](const QString &name) { return !name.endsWith(".jar"_L1); });
    // Look for an installed SVNKit OSGi bundle. Ignore svnkit_*_1.0.0.jar, because the server
    // generates that file itself from a jar that is not an OSGi bundle.
    static const QRegularExpression svnKitJarPattern(
        u"\\Asvnkit(?!_.*_1\\.0\\.0\\.jar).*\\.jar\\z"_s,
        QRegularExpression::CaseInsensitiveOption);
    if (!pack.fileNames(profile.osgiBundleFolder).filter(svnKitJarPattern).isEmpty())
        survey.installedJarNames.append(kSvnKitBundleJar.name);
    return survey;
}

QStringList customUserStores(const PackSource &pack, const ProductProfile &profile)
{
    QStringList stores =
        pack.fileNames(pathInServerFolder(profile, u"repository/deployment/server/userstores"_s));
    stores.removeIf([](const QString &name) { return !name.endsWith(".xml"_L1); });
    stores.sort();
    PackFiles files(pack, profile);
    const QString className = files.value(u"users.store"_s).text.trimmed();
    const ConfigElement document = files.xmlDocument(u"user-mgt.xml"_s);
    const QString property = u"/UserManager/Realm/UserStoreManager/Property[@name='%1']"_s;
    if (className != "org.wso2.carbon.user.core.jdbc.JDBCUserStoreManager"_L1 ||
        document.value(property.arg("dataSource"_L1)).exists ||
        document.value(property.arg("url"_L1)).exists)
        stores.prepend(className.section(u'.', -1));
    return stores;
}

bool hasEditedSettings(const QString &path, const ProductProfile &profile)
{
    const Result<std::unique_ptr<PackSource>> pack = path.isEmpty() ? fail({}) : openPack(path);
    return pack && !PackFiles(**pack, profile).editedFiles().isEmpty();
}

std::optional<PackInspectionResult> inspectPackAtPath(const QString &path, const QString &product)
{
    if (path.isEmpty() || !QFileInfo::exists(path))
        return std::nullopt;
    PackInspectionResult survey;
    const Result<std::unique_ptr<PackSource>> pack = openPack(path);
    if (!pack) {
        survey.problem = pack.error().text();
    } else if (const Result<RecognisedPack> recognisedPack = recognisePack(**pack, product);
               !recognisedPack) {
        survey.problem = recognisedPack.error().text();
    } else if (recognisedPack->profile == nullptr) {
        survey.problem = recognisedPack->errorMessage;
    } else {
        survey = inspectPackFiles(**pack, *recognisedPack->profile);
    }
    survey.path = path;
    return survey;
}

QHash<QString, PackInspectionResult> inspectInstallationFolders(const QStringList &homes,
                                                                const QString &product)
{
    QHash<QString, PackInspectionResult> surveys;
    for (const QString &home : homes) {
        if (home.isEmpty() || surveys.contains(home) ||
            !(QFileInfo(home).isDir() || isSnapshotFile(home)))
            continue;
        if (const std::optional<PackInspectionResult> survey = inspectPackAtPath(home, product))
            surveys.insert(home, *survey);
    }
    return surveys;
}

} // namespace das
