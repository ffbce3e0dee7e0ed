#include "cli/commands.h"

#include "bundle/report.h"
#include "support/text.h"

#include <QDateTime>
#include <QFileInfo>
#include <QLocale>

namespace das {

namespace {

void writeReport(CommandContext &context)
{
    const QString file = context.planFile();
    const std::optional<DeploymentInput> input = loadPlan(file, context);
    if (!input)
        return;
    const QString reportTimestamp =
        QLocale::c().toString(QDateTime::currentDateTime(), u"d MMMM yyyy, HH:mm"_s);
    context.write(
        context.text(u"--out"_s),
        clusterReport(input->profile, input->plan,
                      {QFileInfo(file).completeBaseName(), reportTimestamp,
                       deploymentHistoryHtml(input->plan),
                       topologyState(input->plan, validate(input->plan, input->profile))}));
}

} // namespace

Command reportCommand()
{
    return {
        u"report"_s,
        Text::tr("Creates a report about the cluster"),
        Text::tr("It contains the topology, nodes, databases, services and past deployments, but "
                 "no passwords."),
        {u"das-setup report orders.dasplan --out orders.html"_s},
        {planOption(),
         {u"--out"_s, OptionKind::Required, Text::tr("The HTML file to create"), u"FILE.html"_s,
          Completion::file(u"html"_s)}},
        writeReport};
}

} // namespace das
