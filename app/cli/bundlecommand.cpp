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
                             const Interruption &interruption, const CommandContext &context)
{
    const QList<JarInfo> jarsOnThisComputer = scanForJars({}).discoveredJars;
    for (const JarSource &jar : missingJars(plan, packs)) {
        // Skip a jar that an earlier download, such as WSO2's SVNKit bundle, already provides.
        if (!jarFileNames(missingJars(plan, packs)).contains(jar.name))
            continue;
        Result<QString> path = downloadJar(jar, [&] { return interruption.isRequested(); });
        const JarSource manualDownload = jarForManualDownload(jar);
        const auto manuallyDownloadedJar =
            std::ranges::find(jarsOnThisComputer, QString(manualDownload.name), &JarInfo::name);
        if (!path && manualDownload.artifact.isEmpty() &&
            manuallyDownloadedJar != jarsOnThisComputer.end())
            path = manuallyDownloadedJar->path;
        if (!path)
            return fail(Text::tr("%1. Download it from %2, and enter it in the plan")
                            .arg(Error{path.error().message, manualDownload.name}.text(),
                                 manualDownload.page));
        context.message(*path);
        addJarToPlan(plan, *path);
    }
    // Validate the plan again and print its database warnings. Some of them depend on the JDBC
    // drivers, so `das-setup check` could not report them before the drivers were downloaded.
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
    if (const Result<> notAFolderResult =
            wantsFullBundles ? checkIsNoFolder(work->source) : Result<>();
        !notAFolderResult)
        return context.stop(ExitUsage, notAFolderResult.error());
    const QList<NodeStart> nodeSources = startsOfBundles(*work);
    if (!loadPlanSecrets(*work, haveOwnPasswords(nodeSources, *work->profile), context))
        return;
    const std::optional<PackSurveys> packs = surveyPacks(nodeSources, *work, context);
    if (!packs)
        return;
    const Interruption interruption;
    if (context.flag(u"--fetch-jars"_s)) {
        if (const Result<> downloadResult =
                downloadMissingJars(work->plan, *packs, interruption, context);
            !downloadResult)
            return context.stop(ExitFailure, downloadResult.error());
    }
    printPackWarnings(*work, *packs, context);
    const auto shouldContinue = [&](int /*doneCount*/) { return !interruption.isRequested(); };
    const Result<WrittenExport> exportResult =
        writeBundles(*work, context.text(u"--out"_s), shouldContinue,
                     wantsFullBundles ? BundleKind::WholePack : BundleKind::ChangedFiles);
    if (!exportResult && interruption.isRequested())
        return context.stop(ExitFailure, exportResult.error());
    if (!exportResult)
        return context.stop(exportResult.error());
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
