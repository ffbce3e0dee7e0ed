#include "bundle/ansible.h"
#include "cli/acceptrisks.h"
#include "cli/commands.h"
#include "cli/fetchjars.h"
#include "cli/printreadiness.h"
#include "support/text.h"

namespace das {

namespace {

void runAnsible(CommandContext &context)
{
    std::optional<DeploymentInput> input = loadValidPlan(context);
    if (!input)
        return;
    if (const Result<> deployable = checkSshDeploymentSupport(input->plan); !deployable)
        return context.reportError(ExitUsage, deployable.error());
    const std::optional<PackInspectionResults> packs =
        inspectBaselines(bundleBaselines(*input), *input, context);
    if (!packs || !fetchMissingJars(*input, context))
        return;
    printPackWarnings(*input, *packs, context);
    if (!acceptRisks(risksOfPlan(input->plan), context))
        return;
    input->newPasswordNames = context.streams.environment.keys();
    input->replacesKey = isRiskAccepted(Risk::KeyChange, context);
    Readiness readiness = readinessOfBundles(*input, *packs);
    const Result<ExportResult> written =
        writeAnsible(*input, context.text(u"--out"_s), {}, ForeignExportPolicy::Refuse, readiness);
    if (!written)
        return context.reportError(ExitFailure, written.error());
    context.printWrittenPaths(written->paths, written->notes);
    printKeptKeyNotice(*input, context);
    // The playbook itself checks the hosts and the connections.
    readiness.rows.removeIf(
        [](const ReadinessRow &row) { return row.subject != ReadinessRow::Subject::Jars; });
    printOpenRows(readiness, context);
}

} // namespace

Command ansibleCommand()
{
    return {
        u"ansible"_s,
        Text::tr("Creates an Ansible playbook that installs and starts the nodes"),
        Text::tr(
            "README.md in the folder lists what to enter and what to run. No password is needed."),
        {u"das-setup ansible orders.dasplan --out playbook"_s},
        {planOption(),
         {u"--out"_s, OptionKind::Required,
          Text::tr("The output folder. It is created if it is missing"), u"DIR"_s,
          Completion::folder()},
         fetchJarsOption(),
         acceptOption(kExportRisks)},
        runAnsible};
}

} // namespace das
