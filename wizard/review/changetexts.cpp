#include "review/changetexts.h"

#include "support/text.h"

#include <QRegularExpression>

#include <algorithm>

namespace das {

namespace {

QList<Change> settingChangesInAllFiles(const NodePreview &node)
{
    QList<Change> edits;
    for (const FilePreview &file : node.files)
        edits += file.change.changes;
    return edits;
}

bool isConfiguredForFirstTime(const NodePreview &node)
{
    const QList<Change> edits = settingChangesInAllFiles(node);
    return node.baseline == DiffBaseline::OriginalFiles ||
           std::ranges::find(edits, u"clustering.enable"_s, &Change::editId) != edits.end();
}

/// Returns "old → new" with only the part of the values that differs, such as the host of a URL.
/// Returns an empty string if a value is missing, secret or an XML fragment.
QString valueDifferenceText(const Change &edit)
{
    const auto isSingleLineText = [](const QString &value) {
        return !value.isEmpty() && !value.contains(u'<') && !value.contains(u'\n');
    };
    if (edit.secret || !isSingleLineText(edit.before) || !isSingleLineText(edit.after))
        return {};
    static const QRegularExpression urlDelimiterPattern(u"(?<=[/:?&;@])|(?=[/:?&;@])"_s);
    QStringList before = edit.before.split(urlDelimiterPattern, Qt::SkipEmptyParts);
    QStringList after = edit.after.split(urlDelimiterPattern, Qt::SkipEmptyParts);
    const auto bothValuesHaveSeveralParts = [&] { return before.size() > 1 && after.size() > 1; };
    while (bothValuesHaveSeveralParts() && before.first() == after.first()) {
        before.removeFirst();
        after.removeFirst();
    }
    while (bothValuesHaveSeveralParts() && before.last() == after.last()) {
        before.removeLast();
        after.removeLast();
    }
    return Text::tr("%1 → %2").arg(before.join(QString()), after.join(QString()));
}

/// Returns a short text for each value or file that will change on `node`, such as "carbon.xml: 0 →
/// 1". It serves for nodes whose changes do not follow from a stored plan.
QStringList describeChanges(const NodePreview &node)
{
    QStringList texts;
    for (const FilePreview &file : node.files) {
        const QString fileName = file.change.path.section(u'/', -1);
        if (file.change.isBinary || file.change.changes.isEmpty()) {
            texts.append(fileName);
            continue;
        }
        for (const Change &edit : file.change.changes) {
            const QString difference = valueDifferenceText(edit);
            texts.append(difference.isEmpty() ? fileName
                                              : Text::tr("%1: %2").arg(fileName, difference));
        }
    }
    texts.removeDuplicates();
    return texts;
}

/// Returns lines of text about the nodes whose installation folder will change, such as "das1,
/// das2: moves from /opt/a to /opt/b". Nodes with the same old and new folder share a line.
QStringList describeInstallationFolderMoves(const ClusterPreview &preview)
{
    QMap<QString, QStringList> nodeIdsByFolderMoveText;
    for (const NodePreview &node : preview.nodes) {
        if (node.move)
            nodeIdsByFolderMoveText[node.move->description()].append(node.nodeId);
    }
    QStringList lines;
    for (const auto &[description, nodes] : nodeIdsByFolderMoveText.asKeyValueRange())
        lines.append(nodes.join(u", "_s) + u": "_s + description);
    return lines;
}

/// Returns a line for each value in describeChanges(), with the nodes on which it changes.
QStringList describeChangesWithoutStoredPlan(const ClusterPreview &preview)
{
    QStringList texts;
    QHash<QString, QStringList> nodeIdsByText;
    for (const NodePreview &node : preview.nodes) {
        if (node.files.isEmpty() || !node.settings.isEmpty())
            continue;
        for (const QString &text : isConfiguredForFirstTime(node)
                                       ? QStringList(Text::tr("Complete cluster configuration"))
                                       : describeChanges(node)) {
            if (!nodeIdsByText.contains(text))
                texts.append(text);
            nodeIdsByText[text].append(node.nodeId);
        }
    }
    for (QString &text : texts) {
        const QStringList nodes = nodeIdsByText.value(text);
        text = Text::tr("%1 (%2)").arg(
            text,
            nodes.size() == 1 ? nodes.first() : Text::tr("%n nodes", nullptr, int(nodes.size())));
    }
    return texts;
}

} // namespace

QString pendingChangesHeadline(const ClusterPreview &preview)
{
    if (preview.fileCount() == 0 && preview.relocatedNodeCount() > 0)
        return Text::tr("%n nodes will move to new folders", nullptr, preview.relocatedNodeCount());
    if (preview.fileCount() == 0)
        return preview.hasChanges() ? Text::tr("Only start commands will change")
                                    : Text::tr("No pending changes");
    return Text::tr("%1 on %2 will change", "28 files, 7 nodes")
        .arg(Text::tr("%n files", nullptr, preview.fileCount()),
             Text::tr("%n nodes", nullptr, preview.changedNodeCount()));
}

QStringList changedSettingSummaryLines(const ClusterPreview &preview)
{
    QStringList lines = describeInstallationFolderMoves(preview);
    for (const NodePreview &node : preview.nodes) {
        for (const SettingChange &setting :
             node.files.isEmpty() ? QList<SettingChange>() : node.settings)
            lines.append(setting.text());
        if (node.startCommand)
            lines.append(node.startCommand->describe(node.nodeId));
    }
    lines.removeDuplicates();
    return lines + describeChangesWithoutStoredPlan(preview);
}

QString restartRequirementText(const ClusterPreview &preview)
{
    QList<EditEffect> effects;
    for (const NodePreview &node : preview.nodes) {
        if (node.changesStartCommand())
            effects.append(EditEffect::NeedsRestart);
        for (const FilePreview &file :
             isConfiguredForFirstTime(node) ? QList<FilePreview>() : node.files) {
            if (file.change.changes.isEmpty())
                effects.append(EditEffect::NeedsRestart);
            for (const Change &edit : file.change.changes)
                effects.append(edit.effect);
        }
    }
    if (effects.contains(EditEffect::SplitsCluster))
        return Text::tr("Running servers must restart, and servers with the old and the new values "
                        "do not form one cluster.");
    if (preview.relocatedNodeCount() > 0)
        return Text::tr("The server of a node stops while it moves, one node at a time.");
    if (effects.contains(EditEffect::NeedsRestart))
        return Text::tr("Running servers must restart to use the new values.");
    return effects.isEmpty() ? QString() : Text::tr("Running servers need no restart.");
}

QStringList describeDiffBaselines(const ClusterPreview &preview)
{
    QStringList sentences;
    for (const NodePreview &node : preview.nodes)
        sentences.append(describeDiffBaseline(node.baseline));
    sentences.removeDuplicates();
    return sentences;
}

} // namespace das
