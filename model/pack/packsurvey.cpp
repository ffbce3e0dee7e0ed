#include "pack/packsurvey.h"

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

bool holds(const PackSource &pack, const QString &path)
{
    return pack.fileNames(path.section(u'/', 0, -2)).contains(path.section(u'/', -1));
}

/// The bytes of a file that is there and can be read.
std::optional<QByteArray> bytesOf(const PackSource &pack, const QString &path)
{
    const Result<std::optional<PackFile>> file = pack.read(path);
    return file && file->has_value() ? std::optional((*file)->bytes) : std::nullopt;
}

/// "wso2/analytics/wso2carbon.pid": beside the launcher's folder.
QString besideLauncher(const ProductProfile &profile, const QString &name)
{
    const QString folder = profile.launcher.section(u'/', 0, -3);
    return folder.isEmpty() ? name : folder + u'/' + name;
}

QStringList missingFiles(const PackSource &pack, const ProductProfile &profile)
{
    QStringList missing;
    for (const FileTemplate &file : profile.files) {
        if (!file.optional && !missing.contains(file.path) && !holds(pack, file.path))
            missing.append(file.path);
    }
    return missing;
}

/// The server reads every *-datasources.xml, whatever stands before the hyphen.
QList<DataSourcesCopy> copiesOfDataSources(PackFiles &files, const ProductProfile &profile)
{
    QStringList names = files.dataSourceFiles();
    // A copy repeats what the files that the plan changes define.
    std::stable_partition(names.begin(), names.end(), [&](const QString &name) {
        return std::ranges::count(profile.files, profile.configuration + u'/' + name,
                                  &FileTemplate::path) > 0;
    });
    QList<DataSourcesCopy> copies;
    QSet<QString> defined;
    for (const QString &name : std::as_const(names)) {
        const PackElement file = files.xml(name);
        QStringList repeated;
        for (const PackElement &each :
             file.all(u"/datasources-configuration/datasources/datasource"_s)) {
            const QString source = each.value(u"/name"_s).text.trimmed();
            if (defined.contains(source) && !repeated.contains(source))
                repeated.append(source);
            defined.insert(source);
        }
        if (file.document->index.elements().isEmpty() || !repeated.isEmpty())
            copies.append({name.section(u'/', -1), repeated});
    }
    return copies;
}

QStringList sectionsWithoutInsert(PackFiles &files)
{
    QStringList names;
    for (const PackElement &section :
         files.xml(u"analytics/rdbms-config.xml"_s).all(u"/rdbms-configuration/database"_s)) {
        if (!section.value(u"/recordMergeQuery"_s).isThere &&
            !section.value(u"/recordInsertQuery"_s).isThere)
            names.append(section.value(u"@name"_s).text);
    }
    names.removeAll({});
    return names;
}

std::optional<NodeIdFile> nodeIdOf(const PackSource &pack, const ProductProfile &profile)
{
    for (const QString &path : profile.traits.nodeIdFiles) {
        if (const auto id = bytesOf(pack, path))
            return NodeIdFile{path, *id};
    }
    return std::nullopt;
}

/// The sender and the server of output-event-adapters.xml.
QString mailOf(PackFiles &files)
{
    const QString sender = files.value(u"mail.from"_s).text;
    const bool isStock = sender.isEmpty() || sender == "abcd@gmail.com"_L1;
    return isStock ? QString() : sender + u", "_s + files.value(u"mail.host"_s).text;
}

/// What everybody knows who has a pack: the administrator's password and the server's key.
void lookAtSecrets(const PackSource &pack, const ProductProfile &profile, PackFiles &files,
                   PackSurvey &survey)
{
    survey.hasStockAdministrator = files.value(u"admin.password"_s).text == "admin"_L1;
    survey.hasStockKeyPassword = files.value(u"keystore.password"_s).text == "wso2carbon"_L1;
    const QString home = u"${carbon.home}/"_s;
    if (const QString keystore = files.value(u"keystore.location"_s).text;
        keystore.startsWith(home))
        survey.certificate =
            serverCertificate(bytesOf(pack, besideLauncher(profile, keystore.sliced(home.size())))
                                  .value_or(QByteArray()),
                              files.value(u"keystore.alias"_s).text);
}

/// What wso2carbon.pid says; 0 if that is no number.
std::optional<qint64> processIdOf(const PackSource &pack, const ProductProfile &profile)
{
    const auto text = bytesOf(pack, besideLauncher(profile, u"wso2carbon.pid"_s));
    return text ? std::optional(text->trimmed().toLongLong()) : std::nullopt;
}

} // namespace

qint64 runningServer(const PackSource &pack, const ProductProfile &profile)
{
    return serverOf(pack.describe(besideLauncher(profile, u"wso2carbon.pid"_s)));
}

PackSurvey surveyPack(const PackSource &pack, const ProductProfile &profile)
{
    PackFiles files(pack, profile);
    PackSurvey survey;
    survey.productId = profile.id;
    survey.missing = missingFiles(pack, profile);
    survey.edited = files.edited();
    survey.holdsBundle = holds(pack, u"das-setup/manifest.json"_s);
    survey.nodeId = nodeIdOf(pack, profile);
    survey.processId = processIdOf(pack, profile);
    survey.isRunning = runningServer(pack, profile) != 0;
    const QString hazelcastXml = profile.configuration + u"/etc/hazelcast.xml"_s;
    if (profile.traits.hazelcastXml && holds(pack, hazelcastXml))
        survey.hazelcastXml = hazelcastXml;
    survey.copies = copiesOfDataSources(files, profile);
    survey.withoutInsert = sectionsWithoutInsert(files);
    survey.mail = mailOf(files);
    survey.hasQuorum = files.value(u"quorum.enabled"_s).text == "true"_L1;
    const QString config = files.value(u"registry.config.instance"_s).text;
    survey.hasOneRegistry =
        !config.isEmpty() && config == files.value(u"registry.governance.instance"_s).text;
    lookAtSecrets(pack, profile, files, survey);
    for (const QString &name : pack.fileNames(profile.driverFolder)) {
        if (const DatabaseType *type = databaseTypeOfJar(name))
            survey.drivers.insert(type->name, name);
    }
    // Named as in puppet-das (facts: subversion, client libraries).
    survey.libraries = pack.fileNames(profile.driverFolder);
    survey.libraries.removeIf([](const QString &name) { return !name.endsWith(".jar"_L1); });
    // What the server has made of a plain jar has a name with underscores.
    static const QRegularExpression svnKit(u"\\Asvnkit(?!_.*_1\\.0\\.0\\.jar).*\\.jar\\z"_s,
                                           QRegularExpression::CaseInsensitiveOption);
    if (!pack.fileNames(profile.bundleFolder).filter(svnKit).isEmpty())
        survey.libraries.append(kSvnKit.name);
    return survey;
}

bool isConfigured(const QString &path, const ProductProfile &profile)
{
    const Result<std::unique_ptr<PackSource>> pack = path.isEmpty() ? fail({}) : openPack(path);
    return pack && !PackFiles(**pack, profile).edited().isEmpty();
}

std::optional<PackSurvey> surveyPackAt(const QString &path, const QString &product)
{
    if (path.isEmpty() || !QFileInfo::exists(path))
        return std::nullopt;
    PackSurvey survey;
    const Result<std::unique_ptr<PackSource>> pack = openPack(path);
    if (!pack) {
        survey.problem = pack.error().text();
    } else if (const Result<RecognisedPack> recognised = recognisePack(**pack, product);
               !recognised) {
        survey.problem = recognised.error().text();
    } else if (recognised->profile == nullptr) {
        survey.problem = recognised->reason;
    } else {
        survey = surveyPack(**pack, *recognised->profile);
    }
    survey.path = path;
    return survey;
}

QHash<QString, PackSurvey> surveyHomes(const QStringList &homes, const QString &product)
{
    QHash<QString, PackSurvey> surveys;
    for (const QString &home : homes) {
        if (home.isEmpty() || surveys.contains(home) ||
            !(QFileInfo(home).isDir() || isSnapshotFile(home)))
            continue;
        if (const std::optional<PackSurvey> survey = surveyPackAt(home, product))
            surveys.insert(home, *survey);
    }
    return surveys;
}

} // namespace das
