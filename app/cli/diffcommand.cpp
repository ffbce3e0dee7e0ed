#include "cli/commands.h"

#include "apply/homechanges.h"
#include "apply/writtenfiles.h"
#include "change/computechanges.h"
#include "change/linediff.h"
#include "cli/secretsource.h"
#include "support/text.h"

#include <QJsonObject>

namespace das {

namespace {

QJsonObject toJson(const QString &nodeId, const FileChange &file, const FileDiff &diff)
{
    return {{u"node"_s, nodeId},
            {u"path"_s, file.path},
            {u"added"_s, diff.added},
            {u"removed"_s, diff.removed},
            {u"diff"_s, diff.unified}};
}

/// Prints two diffs for each deployed file: what the deployment changed in the original file, and
/// what has been edited since. Only the later edits affect the exit code.
void printDeployedDiffs(const QList<NodePlan> &nodes, CommandContext &context)
{
    const auto printDiffs = [&](const QString &nodeId, const FileChange &file,
                                const DiffSides &sides) {
        const FileDiff diff = diffOf(nodeId, file, Passwords::Masked, sides);
        if (diff.unified.isEmpty())
            return;
        QJsonObject object = toJson(nodeId, file, diff);
        object.insert(u"from"_s, sides.before);
        object.insert(u"to"_s, sides.after);
        context.items.append(object);
        if (!context.wantsJson())
            context.printText(diff.unified);
    };
    for (const NodePlan &node : nodes) {
        const Result<QList<WrittenFile>> files = writtenFiles(node.home);
        if (!files)
            return context.stop(ExitFailure, files.error());
        if (files->isEmpty())
            context.message(Text::tr("%1: not deployed to %2")
                                .arg(node.id, node.home.isEmpty() ? u"-"_s : node.home));
        for (const WrittenFile &file : *files) {
            const QByteArray &written = file.written;
            const auto isBinary = file.stock.contains('\0') || written.contains('\0');
            printDiffs(node.id, {file.path, file.stock, written, {}, file.isNew, isBinary, {}},
                       {u"stock"_s, u"written"_s});
            printDiffs(node.id, {file.path, written, file.current, {}, false, isBinary, {}},
                       {u"written"_s, u"now"_s});
            if (written != file.current)
                context.exitCode = ExitNegative;
        }
    }
    context.endItems();
}

QList<NodePlan> selectedNodes(const ClusterWork &work, const QString &selectedId)
{
    QList<NodePlan> nodes = work.plan.nodes;
    if (!selectedId.isEmpty())
        nodes.removeIf([&selectedId](const NodePlan &node) { return node.id != selectedId; });
    return nodes;
}

void runDiff(CommandContext &context)
{
    std::optional<ClusterWork> work = loadSupportedPlan(context.planFile(), context);
    if (!work)
        return;
    const QString selectedId = context.text(u"--node"_s);
    if (!selectedId.isEmpty() && work->plan.node(selectedId) == nullptr) {
        const QString text = Text::tr("node \"%1\" is not in the plan");
        return context.stop(ExitUsage, {text.arg(selectedId), work->planFile});
    }
    if (context.flag(u"--sides"_s))
        return printDeployedDiffs(selectedNodes(*work, selectedId), context);
    ClusterWork previewWork = *work;
    previewWork.isPreview = true;
    QList<NodeStart> starts = startsAsTheyAre(previewWork);
    if (!selectedId.isEmpty())
        starts.removeIf(
            [&selectedId](const NodeStart &start) { return start.node.id != selectedId; });
    const std::optional<PackSurveys> packs = surveyPacks(starts, *work, context);
    if (!packs)
        return;
    if (!addPlanSecrets(*work, haveOwnPasswords(starts, *work->profile), context))
        return;
    previewWork.secrets = work->secrets;
    const auto printDiffs = [&](const NodeChanges &node, const QList<FileDiff> &diffs) {
        for (qsizetype i = 0; i < diffs.size(); ++i) {
            if (context.wantsJson())
                context.items.append(toJson(node.nodeId, node.files[i], diffs[i]));
            else
                context.printText(diffs[i].unified);
            context.exitCode = ExitNegative;
        }
        for (const QString &note : node.notes)
            context.message(node.nodeId + u": "_s + note);
    };
    const auto newTask = [&printDiffs]() -> NodeTask {
        return [&printDiffs, nodeDiffs = std::make_shared<NodeDiffs>()](
                   int /*index*/, const NodeChanges &node,
                   const CancelCheck & /*isCancelled*/) -> Result<JobEnd> {
            QList<FileDiff> diffs;
            for (const FileChange &file : node.files)
                diffs.append(nodeDiffs->diffFor(node.nodeId, file));
            return [&printDiffs, node, diffs] { printDiffs(node, diffs); };
        };
    };
    if (const Result<> diffResult = forEachNode(previewWork, starts, newTask); !diffResult)
        return context.stop(diffResult.error());
    printPackWarnings(*work, *packs, context);
    context.endItems();
}

} // namespace

Command diffCommand()
{
    return {
        u"diff"_s,
        Text::tr("Shows every line that will change, as a unified diff"),
        Text::tr(
            "Compares the plan with the snapshots, the installation folders on this computer, or "
            "the original files. Exit code 1: there are differences."),
        {u"das-setup diff orders.dasplan --node receiver1"_s,
         u"das-setup diff orders.dasplan --sides"_s},
        {planOption(),
         {u"--node"_s, OptionKind::Text, Text::tr("Only this node"), u"ID"_s, Completion::node()},
         {u"--sides"_s, OptionKind::Flag,
          Text::tr("Shows what the last deployment changed, and what was edited since")},
         secretsOption(),
         jsonOption(u"node, path, added, removed, diff"_s)},
        runDiff};
}

} // namespace das
