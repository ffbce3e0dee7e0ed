#include "pack/packsurvey.h"

#include "document/planedit.h"
#include "document/xmlindex.h"
#include "document/xmlpath.h"
#include "pack/packproduct.h"
#include "pack/snapshot.h"
#include "pack/stockvalues.h"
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

/// The names of the datasources that a file defines.
Result<QStringList> dataSourcesIn(const QByteArray &bytes, const QString &file)
{
    const Result<SourceText> source = decodeDocument(DocumentKind::Xml, bytes, file);
    if (!source)
        return tl::unexpected(source.error());
    const Result<XmlPath> path =
        parseXmlPath(u"/datasources-configuration/datasources/datasource/name");
    if (!path)
        return tl::unexpected(path.error());
    return XmlIndex::build(*source).map([&path](const XmlIndex &index) {
        QStringList names;
        for (const int id : index.find(*path))
            names.append(index.element(id).text.trimmed());
        return names;
    });
}

/// The server reads every *-datasources.xml, whatever stands before the hyphen.
QList<DataSourcesCopy> copiesOfDataSources(const PackSource &pack, const ProductProfile &profile)
{
    const QString folder = profile.configuration + u"/datasources"_s;
    QStringList names = pack.fileNames(folder).filter(u"-datasources.xml"_s);
    // A copy repeats what the files that the plan changes define.
    std::stable_partition(names.begin(), names.end(), [&](const QString &name) {
        return std::ranges::find(profile.files, folder + u'/' + name, &FileTemplate::path) !=
               profile.files.end();
    });
    QList<DataSourcesCopy> copies;
    QSet<QString> defined;
    for (const QString &name : std::as_const(names)) {
        if (!name.endsWith("-datasources.xml"_L1))
            continue;
        const QString path = folder + u'/' + name;
        const Result<QStringList> found =
            dataSourcesIn(bytesOf(pack, path).value_or(QByteArray()), path);
        QStringList repeated;
        for (const QString &source : found.value_or(QStringList())) {
            if (defined.contains(source) && !repeated.contains(source))
                repeated.append(source);
            defined.insert(source);
        }
        if (!found || !repeated.isEmpty())
            copies.append({name, repeated});
    }
    return copies;
}

QStringList sectionsWithoutInsert(const PackSource &pack, const ProductProfile &profile)
{
    const QString path = profile.configuration + u"/analytics/rdbms-config.xml"_s;
    const Result<SourceText> source =
        decodeDocument(DocumentKind::Xml, bytesOf(pack, path).value_or(QByteArray()), path);
    const Result<XmlIndex> index =
        source.and_then([](const SourceText &text) { return XmlIndex::build(text); });
    if (!index)
        return {};
    const auto find = [&index](const QString &below) {
        return index->find(*parseXmlPath(QString(u"/rdbms-configuration/database"_s + below)));
    };
    QList<int> sections = find({});
    for (const int query : find(u"/recordMergeQuery"_s) + find(u"/recordInsertQuery"_s))
        sections.removeAll(index->element(query).parent);
    QStringList names;
    for (const int section : std::as_const(sections)) {
        if (const XmlAttribute *name = index->element(section).attribute(u"name"_s))
            names.append(name->value);
    }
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

/// What stands at the place that the profile reads by that id; empty where nothing does.
QString valueOf(const PackSource &pack, const ProductProfile &profile, const QString &id)
{
    const ReadTemplate place = profile.reads.value(id);
    const QString path = profile.configuration + u'/' + place.file;
    EditOp op;
    op.at = place.at;
    return decodeDocument(DocumentKind::Xml, bytesOf(pack, path).value_or(QByteArray()), path)
        .and_then(
            [&op](const SourceText &text) { return currentValue(DocumentKind::Xml, text, op); })
        .value_or(QString());
}

/// The sender and the server of output-event-adapters.xml.
QString mailOf(const PackSource &pack, const ProductProfile &profile)
{
    const QString sender = valueOf(pack, profile, u"mail.from"_s);
    const bool isStock = sender.isEmpty() || sender == "abcd@gmail.com"_L1;
    return isStock ? QString() : sender + u", "_s + valueOf(pack, profile, u"mail.host"_s);
}

/// What everybody knows who has a pack: the administrator's password and the server's key.
void lookAtSecrets(const PackSource &pack, const ProductProfile &profile, PackSurvey &survey)
{
    survey.hasStockAdministrator = valueOf(pack, profile, u"admin.password"_s) == "admin"_L1;
    survey.hasStockKeyPassword = valueOf(pack, profile, u"keystore.password"_s) == "wso2carbon"_L1;
    const QString home = u"${carbon.home}/"_s;
    if (const QString keystore = valueOf(pack, profile, u"keystore.location"_s);
        keystore.startsWith(home))
        survey.certificate =
            serverCertificate(bytesOf(pack, besideLauncher(profile, keystore.sliced(home.size())))
                                  .value_or(QByteArray()),
                              valueOf(pack, profile, u"keystore.alias"_s));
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
    PackSurvey survey;
    survey.productId = profile.id;
    survey.missing = missingFiles(pack, profile);
    survey.edited = editedFiles(pack, profile);
    survey.holdsBundle = holds(pack, u"das-setup/manifest.json"_s);
    survey.nodeId = nodeIdOf(pack, profile);
    survey.processId = processIdOf(pack, profile);
    survey.isRunning = runningServer(pack, profile) != 0;
    const QString hazelcastXml = profile.configuration + u"/etc/hazelcast.xml"_s;
    if (profile.traits.hazelcastXml && holds(pack, hazelcastXml))
        survey.hazelcastXml = hazelcastXml;
    survey.copies = copiesOfDataSources(pack, profile);
    survey.withoutInsert = sectionsWithoutInsert(pack, profile);
    survey.mail = mailOf(pack, profile);
    survey.hasQuorum = valueOf(pack, profile, u"quorum.enabled"_s) == "true"_L1;
    const QString config = valueOf(pack, profile, u"registry.config.instance"_s);
    survey.hasOneRegistry =
        !config.isEmpty() && config == valueOf(pack, profile, u"registry.governance.instance"_s);
    lookAtSecrets(pack, profile, survey);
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
