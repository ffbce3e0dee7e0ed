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
        if (!namesOf(missingJars(plan, packs)).contains(jar.name))
            continue; // An earlier download, such as WSO2's SVNKit bundle, already provides this
                      // jar.
        Result<QString> path = downloadJar(jar, [&] { return interruption.isRequested(); });
        const JarSource manualSource = manualDownloadFor(jar);
        const auto downloaded =
            std::ranges::find(localJars, QString(manualSource.name), &JarSurvey::name);
        if (!path && manualSource.artifact.isEmpty() && downloaded != localJars.end())
            path = downloaded->path;
        if (!path)
            return fail(
                Text::tr("%1. Download it from %2, and enter it in the plan")
                    .arg(Error{path.error().message, manualSource.name}.text(), manualSource.page));
        context.message(*path);
        useJar(plan, *path);
    }
    // Print the connection warnings, because `das-setup check` did not see the downloaded drivers.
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
    const bool isFull = context.flag(u"--full"_s);
    if (const Result<> usable = isFull ? checkIsNoFolder(work->source) : Result<>(); !usable)
        return context.stop(ExitUsage, usable.error());
    const QList<NodeStart> starts = startsOfBundles(*work);
    if (!addPlanSecrets(*work, haveOwnPasswords(starts, *work->profile), context))
        return;
    const std::optional<PackSurveys> packs = surveyPacks(starts, *work, context);
    if (!packs)
        return;
    const Interruption interruption;
    if (context.flag(u"--fetch-jars"_s)) {
        if (const Result<> fetched = fetchJars(work->plan, *packs, interruption, context); !fetched)
            return context.stop(ExitFailure, fetched.error());
    }
    printPackWarnings(*work, *packs, context);
    const auto shouldContinue = [&](int /*done*/) { return !interruption.isRequested(); };
    const Result<WrittenExport> written =
        writeBundles(*work, context.text(u"--out"_s), shouldContinue,
                     isFull ? BundleKind::WholePack : BundleKind::ChangedFiles);
    if (!written && interruption.isRequested())
        return context.stop(ExitFailure, written.error());
    if (!written)
        return context.stop(written.error());
    context.printWritten(written->paths, written->notes);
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
