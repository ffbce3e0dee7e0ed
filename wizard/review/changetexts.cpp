#include "review/changetexts.h"

#include "support/text.h"

#include <QRegularExpression>

#include <algorithm>

namespace das {

namespace {

constexpr qsizetype kMaxChangeSummaryLines = 3;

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

/// Returns a short text for each setting or file that will change on `node`, such as "JDBC URL: db1
/// → db2".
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
            const QString title = changedSettingTitle(edit.editId);
            const QString difference = valueDifferenceText(edit);
            texts.append(difference.isEmpty() ? Text::tr("%1 in %2").arg(title, fileName)
                                              : Text::tr("%1: %2").arg(title, difference));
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
    if (const qsizetype hiddenCount = lines.size() - kMaxChangeSummaryLines + 1; hiddenCount > 1)
        return lines.first(kMaxChangeSummaryLines - 1)
               << Text::tr("%n more changes", nullptr, int(hiddenCount));
    return lines;
}

} // namespace

QString changedSettingTitle(const QString &editId)
{
    if (editId.endsWith("Db.url"_L1))
        return Text::tr("JDBC URL");
    QString name;
    for (const QChar c : editId.section(u'.', -1)) {
        if (c.isUpper() && !name.isEmpty() && name.back().isLower())
            name += u' ';
        name += name.isEmpty() ? c.toUpper() : c.toLower();
    }
    return name == "Url"_L1 ? u"URL"_s : name;
}

QString pendingChangesHeadline(const ClusterPreview &preview)
{
    if (preview.fileCount() == 0 && preview.relocatedNodeCount() > 0)
        return Text::tr("%n nodes will move to new folders", nullptr, preview.relocatedNodeCount());
    if (preview.fileCount() == 0)
        return Text::tr("No pending changes");
    return Text::tr("%1 on %2 will change", "28 files, 7 nodes")
        .arg(Text::tr("%n files", nullptr, preview.fileCount()),
             Text::tr("%n nodes", nullptr, preview.changedNodeCount()));
}

QStringList changedSettingSummaryLines(const ClusterPreview &preview)
{
    QStringList texts;
    QHash<QString, QStringList> nodeIdsByChangeDescription;
    for (const NodePreview &node : preview.nodes) {
        if (node.files.isEmpty())
            continue;
        for (const QString &text : isConfiguredForFirstTime(node)
                                       ? QStringList(Text::tr("Complete cluster configuration"))
                                       : describeChanges(node)) {
            if (!nodeIdsByChangeDescription.contains(text))
                texts.append(text);
            nodeIdsByChangeDescription[text].append(node.nodeId);
        }
    }
    const qsizetype shownDescriptionCount =
        texts.size() > kMaxChangeSummaryLines ? kMaxChangeSummaryLines - 1 : texts.size();
    QStringList lines = describeInstallationFolderMoves(preview);
    for (const QString &text : texts.first(shownDescriptionCount)) {
        const QStringList &nodes = nodeIdsByChangeDescription[text];
        lines.append(Text::tr("%1 (%2)").arg(
            text,
            nodes.size() == 1 ? nodes.first() : Text::tr("%n nodes", nullptr, int(nodes.size()))));
    }
    if (shownDescriptionCount < texts.size())
        lines.append(
            Text::tr("%n more changes", nullptr, int(texts.size() - shownDescriptionCount)));
    return lines;
}

QString restartRequirementText(const ClusterPreview &preview)
{
    QList<EditEffect> effects;
    for (const NodePreview &node : preview.nodes) {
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
