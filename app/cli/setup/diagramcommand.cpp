#include "cli/setup/commands.h"

#include "base/support/text.h"
#include "cli/setup/printreadiness.h"
#include "setup/drawing/networklayout.h"
#include "setup/drawing/topologysvg.h"
#include "setup/review/reviewexport.h"

#include <QFileInfo>

namespace das {

namespace {

const QMap<QString, DiagramLayout> kLayoutsByView{{u"roles"_s, layoutTopology},
                                                  {u"network"_s, layoutNetwork}};

void writeReviewPage(CommandContext &context)
{
    std::optional<DeploymentInput> input = loadSupportedPlan(context.planFile(), context);
    const std::optional<PackInspectionResults> files =
        input ? requireValidPlan(*input, PlanUse::Operation, context) : std::nullopt;
    if (!input || !files)
        return;
    input->previousZip = context.text(u"--previous"_s);
    const Readiness readiness = rememberedReadiness(*input, *files);
    const Result<QByteArray> page =
        exportReview({.input = *input, .handover = {.readiness = readiness}});
    if (!page)
        return context.reportError(page.error());
    context.write(context.text(u"--out"_s), *page);
}

void writePicture(DiagramLayout layout, CommandContext &context)
{
    const QString file = context.planFile();
    const std::optional<DeploymentInput> input = loadPlan(file, context);
    if (!input)
        return;
    const TopologyState state = topologyState(input->plan, validate(input->plan, input->profile));
    const QString name = QFileInfo(file).completeBaseName();
    const QByteArray svg = topologySvg(layout(input->plan, input->profile, state, {}),
                                       diagramHeading(name, input->plan, input->profile, {}));
    context.write(context.text(u"--out"_s), svg);
}

void drawDiagram(CommandContext &context)
{
    const QString suffix = QFileInfo(context.text(u"--out"_s)).suffix().toLower();
    const DiagramLayout layout = kLayoutsByView.value(context.text(u"--view"_s));
    if (layout == nullptr)
        return context.reportError(ExitUsage, {Text::tr("--view: use roles or network")});
    if (suffix == "html"_L1)
        return writeReviewPage(context);
    if (!suffix.isEmpty() && suffix != "svg"_L1)
        return context.reportError(
            ExitUsage, {Text::tr("--out: this command cannot create a .%1 file. Use a name that "
                                 "ends in .svg or .html. The window can export PNG too")
                            .arg(suffix)});
    if (!context.text(u"--previous"_s).isEmpty())
        return context.reportError(ExitUsage,
                                   {Text::tr("--previous: use a name that ends in .html for --out. "
                                             "Only that page shows a change")});
    writePicture(layout, context);
}

} // namespace

Command diagramCommand()
{
    return {
        u"diagram"_s,
        Text::tr("Draws the cluster as an SVG file, or exports a page for a review"),
        Text::tr("The page has both drawings, the connections, the failures of hosts, the "
                 "protection, the open issues and the change. It needs no password, pack or key, "
                 "and contains none."),
        {u"das-setup diagram orders.dasplan --out orders.svg"_s,
         u"das-setup diagram orders.dasplan --out network.svg --view network"_s,
         u"das-setup diagram orders.dasplan --out review.html"_s},
        {planOption(),
         {u"--out"_s, OptionKind::Required,
          Text::tr("The file to create, whose name ends in .svg or .html"), u"FILE"_s,
          Completion::file(u"svg"_s)},
         {u"--view"_s, OptionKind::Text, Text::tr("The drawing in an SVG file: roles or network"),
          u"VIEW"_s, Completion::oneOf([] { return kLayoutsByView.keys(); }), u"roles"_s},
         {u"--previous"_s, OptionKind::Text,
          Text::tr("Any zip of the last set, so that the page shows the change"), u"ZIP"_s,
          Completion::file(u"zip"_s)}},
        drawDiagram};
}

} // namespace das
