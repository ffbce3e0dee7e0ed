#include "cli/setup/commands.h"

#include "base/support/text.h"
#include "setup/drawing/topologylayout.h"
#include "setup/drawing/topologysvg.h"

#include <QFileInfo>

namespace das {

namespace {

void drawDiagram(CommandContext &context)
{
    if (const QString suffix = QFileInfo(context.text(u"--out"_s)).suffix();
        !suffix.isEmpty() && suffix.compare("svg"_L1, Qt::CaseInsensitive) != 0)
        return context.reportError(
            ExitUsage, {Text::tr("--out: this command cannot create a .%1 file. Use a name that "
                                 "ends in .svg. The window can export PNG too")
                            .arg(suffix)});
    const QString file = context.planFile();
    const std::optional<DeploymentInput> input = loadPlan(file, context);
    if (!input)
        return;
    const TopologyState state = topologyState(input->plan, validate(input->plan, input->profile));
    const QString name = QFileInfo(file).completeBaseName();
    const QByteArray svg = topologySvg(layoutTopology(input->plan, input->profile, state),
                                       diagramHeading(name, input->plan, input->profile, {}));
    context.write(context.text(u"--out"_s), svg);
}

} // namespace

Command diagramCommand()
{
    return {u"diagram"_s,
            Text::tr("Draws the cluster as an SVG file"),
            {},
            {u"das-setup diagram orders.dasplan --out orders.svg"_s},
            {planOption(),
             {u"--out"_s, OptionKind::Required, Text::tr("The SVG file to create"), u"FILE.svg"_s,
              Completion::file(u"svg"_s)}},
            drawDiagram};
}

} // namespace das
