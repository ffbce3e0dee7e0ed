#include "setup/changes/changetexts.h"

#include "base/support/text.h"
#include "setup/review/reviewedchange.h"

#include <QRegularExpression>

#include <algorithm>

namespace das {

namespace {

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
QStringList describeChanges(const NodeReview &node)
{
    QStringList texts;
    for (const FileChange &file : node.files) {
        const QString fileName = file.path.section(u'/', -1);
        if (file.isBinary || file.changes.isEmpty()) {
            texts.append(fileName);
            continue;
        }
        for (const Change &edit : file.changes) {
            const QString difference = valueDifferenceText(edit);
            texts.append(difference.isEmpty() ? fileName
                                              : Text::tr("%1: %2").arg(fileName, difference));
        }
    }
    texts.removeDuplicates();
    return texts;
}

} // namespace

QString pendingChangesHeadline(const Review &review)
{
    const auto changedNodeCount = int(std::ranges::count_if(
        review.filesByNode, [](const NodeReview &node) { return !node.files.isEmpty(); }));
    if (changedNodeCount > 0)
        return Text::tr("%1 on %2 will change", "28 files, 7 nodes")
            .arg(Text::tr("%n files", nullptr, review.changedFileCount()),
                 Text::tr("%n nodes", nullptr, changedNodeCount));
    if (std::ranges::any_of(review.filesByNode, &NodeReview::changesStartCommand))
        return Text::tr("Only start commands will change");
    return review.hasChanges() || review.stopsServers ? Text::tr("The plan differs from the nodes")
                                                      : Text::tr("No pending changes");
}

QStringList describeChangesWithoutStoredPlan(const Review &review)
{
    if (review.kind ==
        DeploymentKind::Undo) // An undo restores whole files, and knows no single edits.
        return review.settings.isEmpty() && review.changedFileCount() > 0
                   ? QStringList(pendingChangesHeadline(review))
                   : QStringList();
    QStringList texts;
    QHash<QString, QStringList> nodeIdsByText;
    for (const auto &[id, node] : review.filesByNode.asKeyValueRange()) {
        if (node.files.isEmpty() ||
            (node.hasStoredPlan && review.settings.size() + review.changedPasswordNames.size() > 0))
            continue;
        for (const QString &text : node.isNew
                                       ? QStringList(Text::tr("Complete cluster configuration"))
                                       : describeChanges(node)) {
            if (!nodeIdsByText.contains(text))
                texts.append(text);
            nodeIdsByText[text].append(id);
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

QStringList describeChangedJarsAndKey(const Review &review, const ClusterPlan &plan)
{
    if (review.kind == DeploymentKind::Undo ||
        (review.settings.isEmpty() && review.changedPasswordNames.isEmpty()))
        return {};
    ClusterChange change = changeOfReview(review, plan);
    change.earlierPlan = change.plan;
    change.changedPasswordNames.clear();
    for (QStringList *names : {&change.writtenFiles, &change.removedFiles})
        names->removeIf([](const QString &name) {
            return name != kNodeKeystoreName && !name.endsWith(".jar"_L1);
        });
    return change.describe();
}

int countNamedChanges(const Review &review, const ClusterPlan &plan)
{
    return int(review.settings.size() + review.changedPasswordNames.size() +
               describeChangedJarsAndKey(review, plan).size());
}

QString restartRequirementText(const Review &review)
{
    std::optional<RestartNeed> need;
    if (review.kind == DeploymentKind::Undo && review.isFilesOnly && review.changedFileCount() > 0)
        need = RestartNeed::ThisServer;
    for (const NodeReview &node : review.filesByNode) {
        if (review.kind != DeploymentKind::Undo &&
            (node.changesStartCommand() || (!node.isNew && !node.files.isEmpty())))
            need = std::max(need.value_or(RestartNeed::None), node.restartNeed);
    }
    if (need == RestartNeed::AllServersTogether)
        return Text::tr("Running servers must restart, and servers with the old and the new values "
                        "do not form one cluster.");
    if (need == RestartNeed::ThisServer)
        return Text::tr("Running servers must restart to use the new values.");
    return need ? Text::tr("Running servers need no restart.") : QString();
}

} // namespace das
