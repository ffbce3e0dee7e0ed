#include "base/pack/packproduct.h"

#include "base/profile/profilecatalog.h"
#include "base/support/text.h"

#include <QFileInfo>
#include <QRegularExpression>
#include <QVersionNumber>

#include <algorithm>

namespace das {

namespace {

const QString kVersionFilePath = u"bin/version.txt"_s;
constexpr auto kEnterpriseIntegratorName = "WSO2 Enterprise Integrator"_L1;

/// The version from which a WSO2 product uses WSO2 Stream Processor for its analytics, instead of
/// DAS. DAS Setup does not support this version or later ones.
struct ProductVersionLimit {
    QLatin1StringView name;
    QVersionNumber firstUnsupportedVersion;
};

const ProductVersionLimit kProductsThatDroppedDas[] = {
    {kEnterpriseIntegratorName, {6, 4}},
    {"WSO2 API Manager Analytics"_L1, {2, 6}},
    {"WSO2 Identity Server Analytics"_L1, {5, 7}}};

QString supportedProductTitles()
{
    QStringList titles;
    for (const ProductProfile &profile : builtInProfiles())
        titles.append(profile.title);
    return titles.join(u", "_s);
}

QVersionNumber parseProductVersion(const QString &versionLine)
{
    const qsizetype lastWordOffset = versionLine.lastIndexOf(u' ') + 1;
    const QStringView lastWord = QStringView(versionLine).mid(lastWordOffset);
    return QVersionNumber::fromString(lastWord.startsWith(u'v') ? lastWord.mid(1) : lastWord);
}

/// Returns a message that explains why the product in `versionLine` is not supported
/// (facts: versions, later products).
QString unsupportedReason(const QString &versionLine)
{
    for (const ProductVersionLimit &product : kProductsThatDroppedDas) {
        if (versionLine.startsWith(product.name) &&
            parseProductVersion(versionLine) >= product.firstUnsupportedVersion)
            return Text::tr(
                       "%1 is not supported: from version %2 on, it is based on Stream Processor")
                .arg(versionLine, product.firstUnsupportedVersion.toString());
    }
    if (versionLine.startsWith("WSO2 Stream Processor"_L1))
        return Text::tr("%1, the successor of Data Analytics Server, is not supported")
            .arg(versionLine);
    const auto isNamedInVersionLine = [&versionLine](const ProductProfile &profile) {
        return versionLine.startsWith(profile.versionLine.section(u" v"_s, 0, 0));
    };
    if (std::ranges::any_of(builtInProfiles(), isNamedInVersionLine))
        return Text::tr("this version of %1 is not supported").arg(versionLine);
    if (versionLine.startsWith("WSO2 IoT"_L1))
        return Text::tr("%1 contains Data Analytics Server, but is not supported yet")
            .arg(versionLine);
    if (versionLine.contains("Analytics"_L1))
        return Text::tr("%1 is not supported").arg(versionLine);
    return Text::tr("\"%1\" does not contain Data Analytics Server").arg(versionLine);
}

/// Returns whether the line from bin/version.txt contains a usable release number. Some releases
/// have an unexpanded "${product.version}" (EI 6.0.0) or "-SNAPSHOT" (IS Analytics 5.3.0) instead.
bool hasReleaseVersion(const QString &versionLine)
{
    return !versionLine.contains("${"_L1) && !versionLine.contains("SNAPSHOT"_L1);
}

/// Returns the version of the pack's OSGi bundle `symbolicName`, or an empty string if the pack
/// lacks it. The version is taken from the file name, as in "org.wso2.carbon.core_4.4.2.jar".
QString osgiBundleVersion(const PackSource &pack, const QString &symbolicName)
{
    const QRegularExpression pattern(u'^' + QRegularExpression::escape(symbolicName) +
                                     u"_(\\d+(?:\\.\\d+)*)[^/]*\\.jar$"_s);
    for (const QString &folder :
         {u"repository/components/plugins"_s, u"wso2/components/plugins"_s}) {
        const QStringList names = pack.fileNames(folder).filter(pattern);
        if (!names.isEmpty())
            return pattern.match(names.first()).captured(1);
    }
    return {};
}

/// Returns the pack's version of the Carbon kernel, the platform on which WSO2 servers are built.
/// Returns an empty string if the version is unknown.
QString kernelVersion(const PackSource &pack)
{
    const QString version = osgiBundleVersion(pack, u"org.wso2.carbon.core"_s);
    const auto line = pack.read(u"bin/wso2carbon-version.txt"_s);
    if (!version.isEmpty() || !line || !*line)
        return version;
    return parseProductVersion(QString::fromUtf8((*line)->bytes.trimmed())).toString();
}

/// Returns the profiles of the supported products that the pack could be. A profile must match the
/// pack's product name and the pack's version of Carbon, WSO2's server platform.
///
/// The product name is looked for in carbon.xml and in `versionLine`, the text of bin/version.txt.
/// One match is enough, because users sometimes change the name in carbon.xml.
QList<const ProductProfile *> matchingProfiles(const PackSource &pack, const QString &versionLine)
{
    const QString carbonKernelVersion = kernelVersion(pack);
    QList<const ProductProfile *> profiles;
    for (const ProductProfile &profile : builtInProfiles()) {
        const auto carbonXmlFile = pack.read(profile.configuration + u"/carbon.xml"_s);
        const QString name = profile.versionLine.section(u" v"_s, 0, 0);
        if (carbonXmlFile && *carbonXmlFile &&
            (versionLine.startsWith(name) ||
             (*carbonXmlFile)->bytes.contains("<Name>" + name.toUtf8())) &&
            (carbonKernelVersion.isEmpty() ||
             profile.carbonKernelVersions.contains(carbonKernelVersion)))
            profiles.append(&profile);
    }
    return profiles;
}

/// Chooses one of the product profiles that match a pack. The candidate with the ID
/// `preferredProfileId` is the first choice. The second choice is a candidate whose ID occurs in
/// `packPath`. Otherwise returns the only candidate, or nullptr if there is not exactly one.
const ProductProfile *chooseProfile(const QList<const ProductProfile *> &candidates,
                                    const QString &preferredProfileId, const QString &packPath)
{
    const auto preferredCandidate =
        std::ranges::find(candidates, preferredProfileId, &ProductProfile::id);
    if (preferredCandidate != candidates.end())
        return *preferredCandidate;
    const auto profileMatchingPackPath =
        std::ranges::find_if(candidates, [&packPath](const ProductProfile *candidate) {
            return packPath.contains(candidate->id);
        });
    if (profileMatchingPackPath != candidates.end())
        return *profileMatchingPackPath;
    return candidates.size() == 1 ? candidates.first() : nullptr;
}

Result<bool> packContains(const PackSource &pack, const QString &path)
{
    return pack.read(path).transform(
        [](const std::optional<PackFile> &file) { return file.has_value(); });
}

/// Returns a message for the user if the pack lacks the analytics server, as some Enterprise
/// Integrator packs do (facts: versions, folders). Returns an empty string if the server is
/// present. Fails if the pack cannot be read.
Result<QString> describeMissingAnalyticsServer(const PackSource &pack,
                                               const ProductProfile &profile)
{
    const QString carbonXmlPath = profile.configuration + u"/carbon.xml"_s;
    const Result<bool> hasCarbonXml = packContains(pack, carbonXmlPath);
    if (!hasCarbonXml)
        return std::unexpected(hasCarbonXml.error());
    if (*hasCarbonXml)
        return QString();
    if (!profile.versionLine.startsWith(kEnterpriseIntegratorName))
        return Text::tr("this pack of %1 does not contain the analytics server: %2 is missing")
            .arg(profile.versionLine, carbonXmlPath);
    const Result<bool> isAnalyticsSubfolderOfPack =
        packContains(pack, u"conf/analytics/analytics-config.xml"_s);
    if (!isAnalyticsSubfolderOfPack)
        return std::unexpected(isAnalyticsSubfolderOfPack.error());
    return *isAnalyticsSubfolderOfPack
               ? Text::tr("choose the top folder of the pack: this is only %2 of %1")
                     .arg(profile.versionLine, QFileInfo(profile.configuration).path())
               : Text::tr("this pack of %1 contains only the integrator: %2 is missing")
                     .arg(profile.versionLine, carbonXmlPath);
}

} // namespace

Result<RecognisedPack> recognisePack(const PackSource &pack, const QString &preferredProfileId)
{
    const Result<std::optional<PackFile>> file = pack.read(kVersionFilePath);
    if (!file)
        return std::unexpected(file.error());
    if (!*file)
        return fail(Text::tr("is missing: choose the folder that contains bin"),
                    pack.describe(kVersionFilePath));
    // Use only the beginning of bin/version.txt. Its first line is quoted in error messages, which
    // must stay short even if the file contains something unexpected.
    constexpr qsizetype kMaxVersionLineLength = 200;
    const QByteArray startOfVersionFile =
        (*file)->bytes.first(qMin((*file)->bytes.size(), kMaxVersionLineLength));
    const QByteArray firstLine =
        startOfVersionFile.first((startOfVersionFile + '\n').indexOf('\n'));
    RecognisedPack recognisedPack{QString::fromUtf8(firstLine).trimmed(), nullptr, {}, {}, {}};

    const auto markAsUnsupported = [&](const QString &reasonForUser) {
        recognisedPack.unsupportedReason = reasonForUser;
        recognisedPack.errorMessage =
            Text::tr("%1. Supported are: %2.").arg(reasonForUser, supportedProductTitles());
        return recognisedPack;
    };
    if (!hasReleaseVersion(recognisedPack.versionLine)) {
        const QList<const ProductProfile *> candidates =
            matchingProfiles(pack, recognisedPack.versionLine);
        recognisedPack.profile =
            chooseProfile(candidates, preferredProfileId, pack.describe(kVersionFilePath));
        if (recognisedPack.profile != nullptr)
            return recognisedPack;
        for (const ProductProfile *candidate : candidates)
            recognisedPack.candidateProductIds.append(candidate->id);
        if (!candidates.isEmpty())
            return markAsUnsupported(Text::tr("the version of this pack is unknown; it may be %1")
                                         .arg(recognisedPack.candidateProductIds.join(u", "_s)));
    }
    const ProductProfile *matchingProfile = profileByVersionLine(recognisedPack.versionLine);
    if (matchingProfile == nullptr)
        return markAsUnsupported(unsupportedReason(recognisedPack.versionLine));
    const Result<QString> missingServerMessage =
        describeMissingAnalyticsServer(pack, *matchingProfile);
    if (!missingServerMessage)
        return std::unexpected(missingServerMessage.error());
    if (!missingServerMessage->isEmpty())
        return markAsUnsupported(*missingServerMessage);
    recognisedPack.profile = matchingProfile;
    return recognisedPack;
}

} // namespace das
