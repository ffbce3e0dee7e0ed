#include "cli/commands.h"

#include "bundle/bundle.h"
#include "bundle/wholepack.h"
#include "change/computechanges.h"
#include "cli/acceptrisks.h"
#include "cli/fetchjars.h"
#include "cli/interruption.h"
#include "cli/secretsource.h"
#include "support/text.h"

#include <QDir>

namespace das {

namespace {

void runBundle(CommandContext &context)
{
    std::optional<DeploymentInput> work = loadValidPlan(context);
    if (!work)
        return;
    if (!acceptRisks(risksOfPlan(work->plan), context))
        return;
    work->replacesKey = isRiskAccepted(Risk::KeyChange, context);
    const bool wantsFullBundles = context.hasFlag(u"--full"_s);
    if (const Result<> packIsZipResult =
            wantsFullBundles ? checkPackIsNotFolder(work->source) : Result<>();
        !packIsZipResult)
        return context.reportError(ExitUsage, packIsZipResult.error());
    const QList<NodeSource> nodeSources = nodeSourcesForBundles(*work);
    if (!loadPlanSecrets(*work, allNodesHavePasswords(nodeSources, *work->profile), context))
        return;
    const std::optional<PackInspectionResults> packs =
        inspectNodeSources(nodeSources, *work, context);
    if (!packs || !fetchMissingJars(*work, context))
        return;
    const Interruption interruption;
    printPackWarnings(*work, *packs, context);
    const auto shouldContinue = [&](int /*doneCount*/) { return !interruption.isStopRequested(); };
    const Result<ExportResult> exportResult =
        writeBundles(*work, context.text(u"--out"_s), shouldContinue,
                     wantsFullBundles ? BundleKind::WholePack : BundleKind::ChangedFiles);
    if (!exportResult && interruption.isStopRequested())
        return context.reportError(ExitFailure, exportResult.error());
    if (!exportResult)
        return context.reportError(exportResult.error());
    context.printWrittenPaths(exportResult->paths, exportResult->notes);
    context.printMessage(
        Text::tr("The bundles are ready. Continue with %1")
            .arg(QDir(context.text(u"--out"_s)).filePath(u"cluster/RUNBOOK.md"_s)));
    printKeptKeyNotice(*work, context);
}

} // namespace

Command bundleCommand()
{
    return {u"bundle"_s,
            Text::tr("Creates a zip for each node, and a folder for the whole cluster"),
            Text::tr("The zips contain passwords. Share them only over a secure channel. Continue "
                     "with cluster/RUNBOOK.md. A node that was deployed before keeps its "
                     "administrator's password unless --secrets or the environment has one, and "
                     "its key and certificate unless --accept key-change is given."),
            {u"das-setup bundle orders.dasplan --out bundles"_s},
            {planOption(),
             {u"--out"_s, OptionKind::Required,
              Text::tr("The output folder. It is created if it is missing"), u"DIR"_s,
              Completion::folder()},
             {u"--full"_s, OptionKind::Flag,
              Text::tr("Includes the whole product pack, which must be a zip")},
             fetchJarsOption(),
             acceptOption(),
             secretsOption()},
            runBundle};
}

} // namespace das
