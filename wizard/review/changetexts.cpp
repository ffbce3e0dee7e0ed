#include "review/changetexts.h"

#include "support/text.h"

#include <QRegularExpression>

#include <algorithm>

namespace das {

namespace {

constexpr qsizetype kMaxValueLines = 3;

QList<Change> allNodeEdits(const NodePreview &node)
{
    QList<Change> edits;
    for (const FilePreview &file : node.files)
        edits += file.change.changes;
    return edits;
}

bool isFirstConfiguration(const NodePreview &node)
{
    const QList<Change> edits = allNodeEdits(node);
    return node.baseline == Baseline::OriginalFiles ||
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
    const auto canShorten = [&] { return before.size() > 1 && after.size() > 1; };
    while (canShorten() && before.first() == after.first()) {
        before.removeFirst();
        after.removeFirst();
    }
    while (canShorten() && before.last() == after.last()) {
        before.removeLast();
        after.removeLast();
    }
    return Text::tr("%1 → %2").arg(before.join(QString()), after.join(QString()));
}

/// Returns the descriptions of the changes of a node that is already configured.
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
            const QString title = editTitle(edit.editId);
            const QString difference = valueDifferenceText(edit);
            texts.append(difference.isEmpty() ? Text::tr("%1 in %2").arg(title, fileName)
                                              : Text::tr("%1: %2").arg(title, difference));
        }
    }
    texts.removeDuplicates();
    return texts;
}

/// Returns a line for each distinct move between installation folders, with the affected nodes.
QStringList folderMoveTextLines(const ClusterPreview &preview)
{
    QMap<QString, QStringList> nodesByMove;
    for (const NodePreview &node : preview.nodes) {
        if (node.move)
            nodesByMove[node.move->description()].append(node.nodeId);
    }
    QStringList lines;
    for (const auto &[description, nodes] : nodesByMove.asKeyValueRange())
        lines.append(nodes.join(u", "_s) + u": "_s + description);
    if (const qsizetype hiddenCount = lines.size() - kMaxValueLines + 1; hiddenCount > 1)
        return lines.first(kMaxValueLines - 1)
               << Text::tr("%n more changes", nullptr, int(hiddenCount));
    return lines;
}

QString baselineSentence(Baseline baseline)
{
    switch (baseline) {
    case Baseline::Folder:
        return Text::tr("Compared with the installation folders on this computer.");
    case Baseline::Snapshot:
        return Text::tr("Compared with the files that were last read from the nodes.");
    case Baseline::LastDeployment:
        return Text::tr("Compared with the last deployment from this computer.");
    case Baseline::OriginalFiles:
        break;
    }
    return Text::tr("Compared with the original files of the product pack.");
}

} // namespace

QString editTitle(const QString &editId)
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
    if (preview.fileCount() == 0 && preview.movingNodeCount() > 0)
        return Text::tr("%n nodes will move to new folders", nullptr, preview.movingNodeCount());
    if (preview.fileCount() == 0)
        return Text::tr("No pending changes");
    return Text::tr("%1 on %2 will change", "28 files, 7 nodes")
        .arg(Text::tr("%n files", nullptr, preview.fileCount()),
             Text::tr("%n nodes", nullptr, preview.changedNodeCount()));
}

QStringList changedValueLines(const ClusterPreview &preview)
{
    QStringList texts;
    QHash<QString, QStringList> nodesByText;
    for (const NodePreview &node : preview.nodes) {
        if (node.files.isEmpty())
            continue;
        for (const QString &text : isFirstConfiguration(node)
                                       ? QStringList(Text::tr("Complete cluster configuration"))
                                       : describeChanges(node)) {
            if (!nodesByText.contains(text))
                texts.append(text);
            nodesByText[text].append(node.nodeId);
        }
    }
    const qsizetype shownCount = texts.size() > kMaxValueLines ? kMaxValueLines - 1 : texts.size();
    QStringList lines = folderMoveTextLines(preview);
    for (const QString &text : texts.first(shownCount)) {
        const QStringList &nodes = nodesByText[text];
        lines.append(Text::tr("%1 (%2)").arg(
            text,
            nodes.size() == 1 ? nodes.first() : Text::tr("%n nodes", nullptr, int(nodes.size()))));
    }
    if (shownCount < texts.size())
        lines.append(Text::tr("%n more changes", nullptr, int(texts.size() - shownCount)));
    return lines;
}

QString restartSentence(const ClusterPreview &preview)
{
    QList<EditEffect> effects;
    for (const NodePreview &node : preview.nodes) {
        for (const FilePreview &file :
             isFirstConfiguration(node) ? QList<FilePreview>() : node.files) {
            if (file.change.changes.isEmpty())
                effects.append(EditEffect::NeedsRestart);
            for (const Change &edit : file.change.changes)
                effects.append(edit.effect);
        }
    }
    if (effects.contains(EditEffect::SplitsCluster))
        return Text::tr("Running servers must restart, and servers with the old and the new values "
                        "do not form one cluster.");
    if (preview.movingNodeCount() > 0)
        return Text::tr("The server of a node stops while it moves, one node at a time.");
    if (effects.contains(EditEffect::NeedsRestart))
        return Text::tr("Running servers must restart to use the new values.");
    return effects.isEmpty() ? QString() : Text::tr("Running servers need no restart.");
}

QStringList baselineSentences(const ClusterPreview &preview)
{
    QStringList sentences;
    for (const NodePreview &node : preview.nodes)
        sentences.append(baselineSentence(node.baseline));
    sentences.removeDuplicates();
    return sentences;
}

} // namespace das
