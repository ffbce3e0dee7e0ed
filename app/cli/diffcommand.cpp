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

/// What was written into the homes, and what became of it. Somebody's edit is the difference that
/// counts.
void showSides(const QList<NodePlan> &nodes, CommandContext &context)
{
    const auto show = [&](const QString &nodeId, const FileChange &file, const DiffSides &sides) {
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
            show(node.id, {file.path, file.stock, written, {}, file.isNew, isBinary, {}},
                 {u"stock"_s, u"written"_s});
            show(node.id, {file.path, written, file.now, {}, false, isBinary, {}},
                 {u"written"_s, u"now"_s});
            if (written != file.now)
                context.exitCode = ExitNo;
        }
    }
    context.endItems();
}

QList<NodePlan> nodesNamed(const ClusterWork &work, const QString &only)
{
    QList<NodePlan> nodes = work.plan.nodes;
    if (!only.isEmpty())
        nodes.removeIf([&only](const NodePlan &node) { return node.id != only; });
    return nodes;
}

void runDiff(CommandContext &context)
{
    std::optional<ClusterWork> work = loadKnownPlan(context.planFile(), context);
    if (!work)
        return;
    const QString only = context.text(u"--node"_s);
    if (!only.isEmpty() && work->plan.node(only) == nullptr) {
        const QString text = Text::tr("node \"%1\" is not in the plan");
        return context.stop(ExitUsage, {text.arg(only), work->planFile});
    }
    if (context.flag(u"--sides"_s))
        return showSides(nodesNamed(*work, only), context);
    ClusterWork preview = *work;
    preview.isPreview = true;
    QList<NodeStart> starts = startsAsTheyAre(preview);
    if (!only.isEmpty())
        starts.removeIf([&only](const NodeStart &start) { return start.node.id != only; });
    const std::optional<PackSurveys> packs = surveyPacks(starts, *work, context);
    if (!packs)
        return;
    if (!addPlanSecrets(*work, haveOwnPasswords(starts, *work->profile), context))
        return;
    preview.secrets = work->secrets;
    const auto show = [&](const NodeChanges &node, const QList<FileDiff> &diffs) {
        for (qsizetype i = 0; i < diffs.size(); ++i) {
            if (context.wantsJson())
                context.items.append(toJson(node.nodeId, node.files[i], diffs[i]));
            else
                context.printText(diffs[i].unified);
            context.exitCode = ExitNo;
        }
        for (const QString &note : node.notes)
            context.message(node.nodeId + u": "_s + note);
    };
    const auto newTask = [&show]() -> NodeTask {
        return [&show, compared = std::make_shared<NodeDiffs>()](
                   int /*index*/, const NodeChanges &node,
                   const CancelCheck & /*isCancelled*/) -> Result<JobEnd> {
            QList<FileDiff> diffs;
            for (const FileChange &file : node.files)
                diffs.append(compared->diffFor(node.nodeId, file));
            return [&show, node, diffs] { show(node, diffs); };
        };
    };
    if (const Result<> done = forEachNode(preview, starts, newTask); !done)
        return context.stop(done.error());
    warnOfPacks(*work, *packs, context);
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
