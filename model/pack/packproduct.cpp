#include "pack/packproduct.h"

#include "profile/profilecatalog.h"
#include "support/text.h"

#include <QFileInfo>
#include <QRegularExpression>
#include <QVersionNumber>

#include <algorithm>

namespace das {

namespace {

const QString kVersionFile = u"bin/version.txt"_s;
constexpr auto kIntegrator = "WSO2 Enterprise Integrator"_L1;

/// Products whose analytics came to be built on Stream Processor.
struct Successor {
    QLatin1StringView name;
    QVersionNumber from;
};

const Successor kSuccessors[] = {{kIntegrator, {6, 4}},
                                 {"WSO2 API Manager Analytics"_L1, {2, 6}},
                                 {"WSO2 Identity Server Analytics"_L1, {5, 7}}};

QString supportedProducts()
{
    QStringList titles;
    for (const ProductProfile &profile : builtInProfiles())
        titles.append(profile.title);
    return titles.join(u", "_s);
}

QVersionNumber versionIn(const QString &versionLine)
{
    const qsizetype last = versionLine.lastIndexOf(u' ') + 1;
    const QStringView word = QStringView(versionLine).mid(last);
    return QVersionNumber::fromString(word.startsWith(u'v') ? word.mid(1) : word);
}

/// Why there is no profile for a product that is near to those that have one (facts: versions,
/// later products).
QString reasonAgainst(const QString &versionLine)
{
    for (const Successor &successor : kSuccessors) {
        if (versionLine.startsWith(successor.name) && versionIn(versionLine) >= successor.from)
            return Text::tr(
                       "%1 is not supported: from version %2 on, it is based on Stream Processor")
                .arg(versionLine, successor.from.toString());
    }
    if (versionLine.startsWith("WSO2 Stream Processor"_L1))
        return Text::tr("%1, the successor of Data Analytics Server, is not supported")
            .arg(versionLine);
    const auto isOfKnownProduct = [&versionLine](const ProductProfile &profile) {
        return versionLine.startsWith(profile.versionLine.section(u" v"_s, 0, 0));
    };
    if (std::ranges::any_of(builtInProfiles(), isOfKnownProduct))
        return Text::tr("this version of %1 is not supported").arg(versionLine);
    if (versionLine.startsWith("WSO2 IoT"_L1))
        return Text::tr("%1 contains Data Analytics Server, but is not supported yet")
            .arg(versionLine);
    if (versionLine.contains("Analytics"_L1))
        return Text::tr("%1 is not supported").arg(versionLine);
    return Text::tr("\"%1\" does not contain Data Analytics Server").arg(versionLine);
}

/// Whether the build filled the line in: EI 6.0.0 came with "${product.name} v${product.version}",
/// IS Analytics 5.3.0 with "v5.3.0-SNAPSHOT".
bool saysItsVersion(const QString &versionLine)
{
    return !versionLine.contains("${"_L1) && !versionLine.contains("SNAPSHOT"_L1);
}

/// The version in the name of an OSGi bundle of the server: "4.4.2" of
/// "org.wso2.carbon.core_4.4.2.jar"; empty if it is not there.
QString bundleVersion(const PackSource &pack, const QString &bundle)
{
    const QRegularExpression pattern(u'^' + QRegularExpression::escape(bundle) +
                                     u"_(\\d+(?:\\.\\d+)*)[^/]*\\.jar$"_s);
    for (const QString &folder :
         {u"repository/components/plugins"_s, u"wso2/components/plugins"_s}) {
        const QStringList names = pack.fileNames(folder).filter(pattern);
        if (!names.isEmpty())
            return pattern.match(names.first()).captured(1);
    }
    return {};
}

/// The version of Carbon's kernel; empty if nothing tells it.
QString kernelOf(const PackSource &pack)
{
    const QString version = bundleVersion(pack, u"org.wso2.carbon.core"_s);
    const auto line = pack.read(u"bin/wso2carbon-version.txt"_s);
    if (!version.isEmpty() || !line || !*line)
        return version;
    return versionIn(QString::fromUtf8((*line)->bytes.trimmed())).toString();
}

/// The profiles that fit a pack whose version line has no release in it. People rename the server
/// in carbon.xml, so the name in that line counts too.
QList<const ProductProfile *> profilesLike(const PackSource &pack, const QString &versionLine)
{
    const QString kernel = kernelOf(pack);
    QList<const ProductProfile *> found;
    for (const ProductProfile &profile : builtInProfiles()) {
        const auto carbonXml = pack.read(profile.configuration + u"/carbon.xml"_s);
        const QString name = profile.versionLine.section(u" v"_s, 0, 0);
        if (carbonXml && *carbonXml &&
            (versionLine.startsWith(name) ||
             (*carbonXml)->bytes.contains("<Name>" + name.toUtf8())) &&
            (kernel.isEmpty() || profile.kernels.contains(kernel)))
            found.append(&profile);
    }
    return found;
}

/// The profile of that version line. What was told is looked at first: reading all profiles takes
/// longer than most verbs.
const ProductProfile *profileOf(const QString &versionLine, const QString &told)
{
    const ProductProfile *likely = profileById(told);
    if (likely != nullptr && likely->versionLine == versionLine)
        return likely;
    const auto found =
        std::ranges::find(builtInProfiles(), versionLine, &ProductProfile::versionLine);
    return found == builtInProfiles().end() ? nullptr : &*found;
}

/// Of those that a pack may be, the one that was told or that its folder is named by.
const ProductProfile *choice(const QList<const ProductProfile *> &candidates, const QString &told,
                             const QString &place)
{
    const auto chosen = std::ranges::find(candidates, told, &ProductProfile::id);
    if (chosen != candidates.end())
        return *chosen;
    const auto named = std::ranges::find_if(
        candidates, [&place](const ProductProfile *any) { return place.contains(any->id); });
    if (named != candidates.end())
        return *named;
    return candidates.size() == 1 ? candidates.first() : nullptr;
}

Result<bool> packHolds(const PackSource &pack, const QString &path)
{
    return pack.read(path).map(
        [](const std::optional<PackFile> &file) { return file.has_value(); });
}

/// Every folder of an Enterprise Integrator has its version line: a pack of the integrator alone,
/// and wso2/analytics itself (facts: versions, folders). Empty if the server is there.
Result<QString> whatIsLacking(const PackSource &pack, const ProductProfile &profile)
{
    const QString carbonXml = profile.configuration + u"/carbon.xml"_s;
    const Result<bool> isThere = packHolds(pack, carbonXml);
    if (!isThere)
        return tl::unexpected(isThere.error());
    if (*isThere)
        return QString();
    if (!profile.versionLine.startsWith(kIntegrator))
        return Text::tr("this pack of %1 does not contain the analytics server: %2 is missing")
            .arg(profile.versionLine, carbonXml);
    const Result<bool> isAnalytics = packHolds(pack, u"conf/analytics/analytics-config.xml"_s);
    if (!isAnalytics)
        return tl::unexpected(isAnalytics.error());
    return *isAnalytics ? Text::tr("choose the top folder of the pack: this is only %2 of %1")
                              .arg(profile.versionLine, QFileInfo(profile.configuration).path())
                        : Text::tr("this pack of %1 contains only the integrator: %2 is missing")
                              .arg(profile.versionLine, carbonXml);
}

} // namespace

Result<RecognisedPack> recognisePack(const PackSource &pack, const QString &told)
{
    const Result<std::optional<PackFile>> file = pack.read(kVersionFile);
    if (!file)
        return tl::unexpected(file.error());
    if (!*file)
        return fail(Text::tr("is missing: choose the folder that contains bin"),
                    pack.describe(kVersionFile));
    constexpr qsizetype kMaxLineLength = 200; // it is repeated in what the user is told
    const QByteArray start = (*file)->bytes.first(qMin((*file)->bytes.size(), kMaxLineLength));
    const QByteArray firstLine = start.first((start + '\n').indexOf('\n'));
    RecognisedPack recognised{QString::fromUtf8(firstLine).trimmed(), nullptr, {}, {}, {}};

    const auto refuse = [&](const QString &cause) {
        recognised.cause = cause;
        recognised.reason = Text::tr("%1. Supported are: %2.").arg(cause, supportedProducts());
        return recognised;
    };
    if (!saysItsVersion(recognised.versionLine)) {
        const QList<const ProductProfile *> candidates = profilesLike(pack, recognised.versionLine);
        recognised.profile = choice(candidates, told, pack.describe(kVersionFile));
        if (recognised.profile != nullptr)
            return recognised;
        for (const ProductProfile *candidate : candidates)
            recognised.candidates.append(candidate->id);
        if (!candidates.isEmpty())
            return refuse(Text::tr("the version of this pack is unknown; it may be %1")
                              .arg(recognised.candidates.join(u", "_s)));
    }
    const ProductProfile *found = profileOf(recognised.versionLine, told);
    if (found == nullptr)
        return refuse(reasonAgainst(recognised.versionLine));
    const Result<QString> lacking = whatIsLacking(pack, *found);
    if (!lacking)
        return tl::unexpected(lacking.error());
    if (!lacking->isEmpty())
        return refuse(*lacking);
    recognised.profile = found;
    return recognised;
}

} // namespace das
