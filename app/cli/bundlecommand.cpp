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
Result<> downloadMissingJars(ClusterPlan &plan, const PackSurveys &packs,
                             const Interruption &stopSignals, const CommandContext &context)
{
    const QList<JarInfo> jarsOnThisComputer = scanForJars({}).discoveredJars;
    for (const JarSource &jar : missingJars(plan, packs)) {
        // One download can provide several of the missing jars, so skip a jar that is no longer
        // missing.
        if (!jarFileNames(missingJars(plan, packs)).contains(jar.name))
            continue;
        Result<QString> path = downloadJar(jar, [&] { return stopSignals.isStopRequested(); });
        const JarSource manualDownloadSource = jarForManualDownload(jar);
        const auto manuallyDownloadedJar = std::ranges::find(
            jarsOnThisComputer, QString(manualDownloadSource.name), &JarInfo::name);
        if (!path && manualDownloadSource.mavenCoordinates.isEmpty() &&
            manuallyDownloadedJar != jarsOnThisComputer.end())
            path = manuallyDownloadedJar->path;
        if (!path)
            return fail(Text::tr("%1. Download it from %2, and enter it in the plan")
                            .arg(Error{path.error().message, manualDownloadSource.name}.text(),
                                 manualDownloadSource.page));
        context.printMessage(*path);
        addJarToPlan(plan, *path);
    }
    // Validate the plan again and print its warnings about database connections, because some of
    // them can be detected only after the JDBC drivers have been downloaded.
    for (const Issue &issue : validate(plan, nullptr)) {
        if (issue.severity == Severity::Warning && issue.where.startsWith("connections/"_L1))
            context.printMessage(formatIssue(issue));
    }
    return {};
}

void runBundle(CommandContext &context)
{
    std::optional<ClusterWork> work = loadValidPlan(context);
    if (!work)
        return;
    const bool wantsFullBundles = context.hasFlag(u"--full"_s);
    if (const Result<> packIsZipResult =
            wantsFullBundles ? checkIsNoFolder(work->source) : Result<>();
        !packIsZipResult)
        return context.reportError(ExitUsage, packIsZipResult.error());
    const QList<NodeStart> nodeSources = startsOfBundles(*work);
    if (!loadPlanSecrets(*work, haveOwnPasswords(nodeSources, *work->profile), context))
        return;
    const std::optional<PackSurveys> packs = inspectNodeSources(nodeSources, *work, context);
    if (!packs)
        return;
    const Interruption stopSignals;
    if (context.hasFlag(u"--fetch-jars"_s)) {
        if (const Result<> downloadResult =
                downloadMissingJars(work->plan, *packs, stopSignals, context);
            !downloadResult)
            return context.reportError(ExitFailure, downloadResult.error());
    }
    printPackWarnings(*work, *packs, context);
    const auto shouldContinue = [&](int /*doneCount*/) { return !stopSignals.isStopRequested(); };
    const Result<WrittenExport> exportResult =
        writeBundles(*work, context.text(u"--out"_s), shouldContinue,
                     wantsFullBundles ? BundleKind::WholePack : BundleKind::ChangedFiles);
    if (!exportResult && stopSignals.isStopRequested())
        return context.reportError(ExitFailure, exportResult.error());
    if (!exportResult)
        return context.reportError(exportResult.error());
    context.printWrittenPaths(exportResult->paths, exportResult->notes);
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
