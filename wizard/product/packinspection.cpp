#include "product/packinspection.h"

#include "pack/packproduct.h"
#include "profile/profilecatalog.h"

#include <QCoreApplication>
#include <QFileInfo>
#include <QLocale>
#include <QSet>

namespace das {

namespace {

struct PackInspectionTexts {
    Q_DECLARE_TR_FUNCTIONS(das::PackInspection)
};

PackFact contents(const PackSource &pack, const QString &path)
{
    const QFileInfo file(path);
    QString found =
        file.isDir() ? PackInspectionTexts::tr("unpacked folder")
                     : PackInspectionTexts::tr("zip, %1").arg(
                           QLocale().formattedDataSize(file.size(), 0, QLocale::DataSizeSIFormat));
    const QString kernel = bundleVersion(pack, u"org.wso2.carbon.core"_s);
    const QString analytics = bundleVersion(pack, u"org.wso2.carbon.analytics.dataservice.core"_s);
    if (!kernel.isEmpty() && !analytics.isEmpty())
        found += PackInspectionTexts::tr("; kernel %1, analytics %2").arg(kernel, analytics);
    return {PackInspectionTexts::tr("Contents"), found};
}

QList<PackFact> jarFacts(const PackSurvey &survey)
{
    const QString svnClient = survey.svnKit + u", "_s + survey.trilead;
    return {{PackInspectionTexts::tr("MySQL driver"),
             !survey.drivers.contains(defaultDatabaseType().name)
                 ? PackInspectionTexts::tr("not included; choose it on the Databases page")
                 : survey.drivers.value(defaultDatabaseType().name)},
            {PackInspectionTexts::tr("SVN client libraries"),
             survey.svnKit.isEmpty() || survey.trilead.isEmpty()
                 ? PackInspectionTexts::tr(
                       "not included; choose them on the Deployment synchronizer page")
                 : svnClient}};
}

/// How many files the profile may change.
qsizetype changedFiles(const ProductProfile &profile)
{
    QSet<QString> paths;
    for (const FileTemplate &file : profile.files)
        paths.insert(file.path);
    return paths.size();
}

void describe(const PackSource &pack, const RecognisedPack &recognised, PackInspection &inspection)
{
    const ProductProfile &profile = *recognised.profile;
    inspection.survey = surveyPack(pack, profile);
    inspection.survey.path = inspection.path;
    inspection.facts = {
        {PackInspectionTexts::tr("Detected from"),
         recognised.versionLine == profile.versionLine
             ? u"bin/version.txt"_s
             : PackInspectionTexts::tr("its other files (bin/version.txt contains no version)")},
        contents(pack, inspection.path),
        {PackInspectionTexts::tr("Files changed per node"),
         PackInspectionTexts::tr("up to %1").arg(changedFiles(profile))}};
    inspection.facts += jarFacts(inspection.survey);
}

PackInspection failed(PackInspection inspection, const Error &error)
{
    inspection.outcome = PackOutcome::Unreadable;
    inspection.survey.path = inspection.path;
    inspection.survey.problem = error.text();
    inspection.problem = {.id = {},
                          .message = PackInspectionTexts::tr("%1 is not a valid product pack")
                                         .arg(QFileInfo(inspection.path).fileName()),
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
            .message = PackInspectionTexts::tr("%1 does not exist").arg(path),
            .detail = PackInspectionTexts::tr(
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
                                  .message = PackInspectionTexts::tr("Which version is this pack?"),
                                  .detail =
                                      PackInspectionTexts::tr("Its files match several versions.")};
            return inspection;
        }
        inspection.problem = {
            .id = {},
            .message = PackInspectionTexts::tr("%1 is not supported").arg(recognised->versionLine),
            .detail = PackInspectionTexts::tr("Detected from bin/version.txt. %1.")
                          .arg(recognised->cause)};
        return inspection;
    }
    inspection.outcome = PackOutcome::Recognised;
    inspection.productId = recognised->profile->id;
    describe(**pack, *recognised, inspection);
    return inspection;
}

QStringList versionNotes(const ProductProfile &profile)
{
    const ProductTraits &traits = profile.traits;
    QStringList notes;
    notes.append(
        traits.analyticsFileSystem
            ? PackInspectionTexts::tr("Events are stored in HBase or MySQL, index files in HDFS.")
            : PackInspectionTexts::tr(
                  "Events are stored in HBase or MySQL. Index files stay on the indexers."));
    notes.append(
        traits.haPortsFollowOffset
            ? PackInspectionTexts::tr("Receivers process events in HA mode. Ports 11224 and 10005 "
                                      "follow the port offset.")
            : PackInspectionTexts::tr("Receivers process events in HA mode. The port offset does "
                                      "not apply to the three HA ports."));
    if (traits.taskServerCount)
        notes.append(PackInspectionTexts::tr(
            "Nodes of one role start together, because scheduled tasks wait for all of them."));
    if (!traits.strictScript)
        notes.append(PackInspectionTexts::tr(
            "MySQL 5.7 and 8 need an additional step, described in the runbook."));
    return notes;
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
