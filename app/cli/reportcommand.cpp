#include "cli/commands.h"

#include "bundle/bundle.h"
#include "cli/printreadiness.h"
#include "cli/secretsource.h"
#include "support/text.h"

namespace das {

namespace {

void writeReport(CommandContext &context)
{
    if (rejectOtherFileEnding({u"html"_s, u"htm"_s}, Text::tr("Use a name that ends in .html"),
                              context))
        return;
    std::optional<DeploymentInput> input = loadPlan(context.planFile(), context);
    // The passwords are needed only to recognize the results that were obtained with them.
    if (!input || !loadStoredSecrets(*input, context))
        return;
    QStringList homes;
    for (const NodePlan &node : std::as_const(input->plan.nodes))
        homes.append(node.currentConfigurationPath());
    PackInspectionResults packs{inspectPackAtPath(input->source, input->plan.product),
                                inspectInstallationFolders(homes, input->plan.product)};
    packs.homes.removeIf([](auto home) { return !home->isUsable(); });
    const RunbookDetails details{
        .readiness = rememberedReadiness(*input, packsBehindReport(input->plan, packs)),
        .reportTime = QDateTime::currentDateTime()};
    context.write(context.text(u"--out"_s), runbook(input->profile, input->plan, {}, details));
}

} // namespace

Command reportCommand()
{
    return {u"report"_s,
            Text::tr("Creates the runbook, a page about the cluster for the browser"),
            Text::tr("It contains the drawing, who gets what in which order, the steps that are "
                     "still to do, and the nodes, databases, services and past deployments. It "
                     "contains no passwords."),
            {u"das-setup report orders.dasplan --out orders.html"_s},
            {planOption(),
             {u"--out"_s, OptionKind::Required, Text::tr("The HTML file to create"), u"FILE.html"_s,
              Completion::file(u"html"_s)}},
            writeReport};
}

} // namespace das
