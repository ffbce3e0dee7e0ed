#include "cli/commands.h"

#include "change/computechanges.h"
#include "cli/interruption.h"
#include "cli/secretsource.h"
#include "export/bundle.h"
#include "export/wholepack.h"
#include "pack/jardownloads.h"
#include "support/text.h"

namespace das {

namespace {

/// Downloads the missing jars and adds them to `plan`, without changing the plan file. Fails if a
/// jar can neither be downloaded nor found on this computer.
Result<> fetchJars(ClusterPlan &plan, const PackSurveys &packs, const Interruption &interruption,
                   const CommandContext &context)
{
    const QList<JarSurvey> localJars = surveyJars({}).discovered;
    for (const JarSource &jar : missingJars(plan, packs)) {
        // Skip a jar that an earlier download, such as WSO2's SVNKit bundle, already provides.
        if (!namesOf(missingJars(plan, packs)).contains(jar.name))
            continue;
        Result<QString> path = downloadJar(jar, [&] { return interruption.isRequested(); });
        const JarSource manualSource = manualDownloadFor(jar);
        const auto localJar =
            std::ranges::find(localJars, QString(manualSource.name), &JarSurvey::name);
        if (!path && manualSource.artifact.isEmpty() && localJar != localJars.end())
            path = localJar->path;
        if (!path)
            return fail(
                Text::tr("%1. Download it from %2, and enter it in the plan")
                    .arg(Error{path.error().message, manualSource.name}.text(), manualSource.page));
        context.message(*path);
        useJar(plan, *path);
    }
    // Warn about problems with the database connections now. `das-setup check` could not report
    // those that depend on the JDBC drivers, which have only just been downloaded.
    for (const Issue &issue : validate(plan, nullptr)) {
        if (issue.severity == Severity::Warning && issue.where.startsWith("connections/"_L1))
            context.message(formatIssue(issue));
    }
    return {};
}

void runBundle(CommandContext &context)
{
    std::optional<ClusterWork> work = loadValidPlan(context);
    if (!work)
        return;
    const bool wantsFullBundles = context.flag(u"--full"_s);
    if (const Result<> sourceCheck = wantsFullBundles ? checkIsNoFolder(work->source) : Result<>();
        !sourceCheck)
        return context.stop(ExitUsage, sourceCheck.error());
    const QList<NodeStart> nodeSources = startsOfBundles(*work);
    if (!addPlanSecrets(*work, haveOwnPasswords(nodeSources, *work->profile), context))
        return;
    const std::optional<PackSurveys> packs = surveyPacks(nodeSources, *work, context);
    if (!packs)
        return;
    const Interruption interruption;
    if (context.flag(u"--fetch-jars"_s)) {
        if (const Result<> fetchResult = fetchJars(work->plan, *packs, interruption, context);
            !fetchResult)
            return context.stop(ExitFailure, fetchResult.error());
    }
    printPackWarnings(*work, *packs, context);
    const auto shouldContinue = [&](int /*done*/) { return !interruption.isRequested(); };
    const Result<WrittenExport> exportResult =
        writeBundles(*work, context.text(u"--out"_s), shouldContinue,
                     wantsFullBundles ? BundleKind::WholePack : BundleKind::ChangedFiles);
    if (!exportResult && interruption.isRequested())
        return context.stop(ExitFailure, exportResult.error());
    if (!exportResult)
        return context.stop(exportResult.error());
    context.printWritten(exportResult->paths, exportResult->notes);
}

} // namespace

Command bundleCommand()
{
    return {u"bundle"_s,
            Text::tr("Creates a zip for each node, and a folder for the whole cluster"),
            Text::tr("The zips contain passwords. Share them only over a secure channel. Continue "
                     "with cluster/RUNBOOK.md."),
            {u"das-setup bundle orders.dasplan --out bundles"_s},
            {planOption(),
             {u"--out"_s, OptionKind::Required,
              Text::tr("The output folder. It is created if it is missing"), u"DIR"_s,
              Completion::folder()},
             {u"--full"_s, OptionKind::Flag,
              Text::tr("Includes the whole product pack, which must be a zip")},
             {u"--fetch-jars"_s, OptionKind::Flag,
              Text::tr("Downloads missing jars with Maven and includes them")},
             secretsOption()},
            runBundle};
}

} // namespace das
