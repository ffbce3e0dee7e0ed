#include "product/packinspection.h"

#include "pack/packproduct.h"
#include "profile/profilecatalog.h"
#include "support/text.h"

#include <QFileInfo>

namespace das {

namespace {

PackInspection failed(PackInspection inspection, const Error &error)
{
    inspection.outcome = PackOutcome::Unreadable;
    inspection.survey.path = inspection.path;
    inspection.survey.problem = error.text();
    inspection.problem = {
        .id = {},
        .message =
            Text::tr("%1 is not a valid product pack").arg(QFileInfo(inspection.path).fileName()),
        .detail = error.text()};
    return inspection;
}

} // namespace

PackInspection inspectPack(const QString &path, const QString &product)
{
    PackInspection inspection;
    inspection.path = path;
    if (!QFileInfo::exists(path)) {
        inspection.problem = {
            .id = {},
            .severity = Severity::Warning,
            .message = Text::tr("%1 does not exist").arg(path),
            .detail = Text::tr(
                "Choose the zip or folder of the product pack. You can continue without it.")};
        return inspection;
    }
    const Result<std::unique_ptr<PackSource>> pack = openPack(path);
    if (!pack)
        return failed(inspection, pack.error());
    const Result<RecognisedPack> recognised = recognisePack(**pack, product);
    if (!recognised)
        return failed(inspection, recognised.error());
    if (recognised->profile == nullptr) {
        inspection.outcome = PackOutcome::NotSupported;
        inspection.survey.path = path;
        inspection.survey.problem = recognised->reason;
        inspection.candidates = recognised->candidates;
        if (!inspection.candidates.isEmpty()) {
            inspection.outcome = PackOutcome::Unclear;
            inspection.problem = {.id = {},
                                  .severity = Severity::Warning,
                                  .message = Text::tr("Which version is this pack?"),
                                  .detail = Text::tr("Its files match several versions.")};
            return inspection;
        }
        inspection.problem = {
            .id = {},
            .message = Text::tr("%1 is not supported").arg(recognised->versionLine),
            .detail = Text::tr("Detected from bin/version.txt. %1.").arg(recognised->cause)};
        return inspection;
    }
    inspection.outcome = PackOutcome::Recognised;
    inspection.productId = recognised->profile->id;
    inspection.survey = surveyPack(**pack, *recognised->profile);
    inspection.survey.path = path;
    return inspection;
}

QString productName(const ProductProfile &profile)
{
    return profile.versionLine.section(u" v"_s, 0, 0);
}

QString productVersion(const ProductProfile &profile)
{
    return profile.versionLine.section(u" v"_s, 1);
}

} // namespace das
