#include "setup/product/packinspection.h"

#include "base/pack/packproduct.h"
#include "base/support/text.h"

#include <QFileInfo>

namespace das {

namespace {

PackInspection unusablePackResult(const QString &path, const QString &reason,
                                  const QString &summary, const QString &advice,
                                  const Issue &problem)
{
    PackInspectionResult inspection;
    inspection.path = path;
    inspection.problem = reason;
    return {.result = inspection,
            .problem = problem,
            .status = {.summary = summary, .state = State::Error},
            .reasonNotReady = advice};
}

PackInspection unreadablePackResult(const QString &path, const Error &error)
{
    return unusablePackResult(
        path, error.text(), Text::tr("Cannot read the pack"), Text::tr("Choose another pack"),
        {.id = {},
         .message = Text::tr("%1 is not a valid product pack").arg(QFileInfo(path).fileName()),
         .detail = error.text()});
}

PackInspection unrecognisedPackResult(const QString &path, const RecognisedPack &pack)
{
    if (pack.candidateProductIds.isEmpty())
        return unusablePackResult(
            path, pack.errorMessage, Text::tr("Pack not supported"),
            Text::tr("Choose a supported pack"),
            {.id = {},
             .message = Text::tr("%1 is not supported").arg(pack.versionLine),
             .detail = Text::tr("Detected from bin/version.txt. %1.").arg(pack.unsupportedReason)});
    PackInspection ambiguousVersionResult =
        unusablePackResult(path, pack.errorMessage, Text::tr("Unknown pack version"),
                           Text::tr("Choose the version of the pack"),
                           {.id = {},
                            .severity = Severity::Warning,
                            .message = Text::tr("Which version is this pack?"),
                            .detail = Text::tr("Its files match several versions.")});
    ambiguousVersionResult.candidateProductIds = pack.candidateProductIds;
    return ambiguousVersionResult;
}

} // namespace

PackInspection inspectPack(const QString &path, const QString &assumedProductId)
{
    if (!QFileInfo::exists(path))
        return {
            .problem =
                {.id = {},
                 .severity = Severity::Warning,
                 .message = Text::tr("%1 does not exist").arg(path),
                 .detail = Text::tr(
                     "Choose the zip or folder of the product pack. You can continue without it.")},
            .status = {.summary = Text::tr("Pack not found"), .state = State::Warning}};
    const Result<std::unique_ptr<PackSource>> pack = openPack(path);
    if (!pack)
        return unreadablePackResult(path, pack.error());
    const Result<RecognisedPack> recognisedPack = recognisePack(**pack, assumedProductId);
    if (!recognisedPack)
        return unreadablePackResult(path, recognisedPack.error());
    if (recognisedPack->profile == nullptr)
        return unrecognisedPackResult(path, *recognisedPack);
    PackInspectionResult inspection = inspectPackFiles(**pack, *recognisedPack->profile);
    inspection.path = path;
    return {recognisedPack->profile, inspection};
}

QString productNameWithoutVersion(const ProductProfile &profile)
{
    return profile.versionLine.section(u" v"_s, 0, 0);
}

QString productVersion(const ProductProfile &profile)
{
    return profile.versionLine.section(u" v"_s, 1);
}

} // namespace das
