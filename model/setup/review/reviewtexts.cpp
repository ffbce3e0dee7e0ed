#include "setup/review/review.h"

#include "base/plan/secrets.h"
#include "base/support/text.h"
#include "setup/change/settingrisks.h"
#include "setup/output/clusterchange.h"
#include "setup/output/linediff.h"

#include <algorithm>

namespace das {

namespace {

QString describePurging(const Review &review)
{
    if (review.newRetentionDays == 0)
        return {};
    QStringList sentences{Text::tr("Events older than %n days will be deleted every day.", nullptr,
                                   review.newRetentionDays)};
    if (review.purgesSparkResults)
        sentences.append(Text::tr("That includes the results of your Spark scripts, unless "
                                  "analytics-config.xml has its own list of tables."));
    sentences.append(Text::tr("An undo does not bring them back."));
    return sentences.join(u' ');
}

/// Returns what must be done about another key, if the nodes get one (facts: vault, new key).
QString describeKeyChange(const Review &review)
{
    // An undo has Risk::KeyChange also for a certificate that was only renewed.
    if (review.kind == DeploymentKind::Undo ? !review.settingRisks.contains(kKeyRisk)
                                            : !review.risks.contains(Risk::KeyChange))
        return {};
    return Text::tr("The nodes get another key. All publishers must trust its certificate before "
                    "any node restarts, or they send no events. Passwords that the servers have "
                    "encrypted with the present key must be entered again. The page \"The "
                    "cluster's key pair\" of the guide has the steps.");
}

/// Returns what an undo may lose where a deployment has a Risk or a refusal.
QStringList describeLossesOfUndo(const Review &review)
{
    QStringList sentences;
    if (review.settingRisks.contains(kDataLeftBehindRisk))
        sentences.append(Text::tr("The servers return to their earlier databases, and no longer "
                                  "show what they have stored since. DAS Setup copies no data."));
    if (review.settingRisks.contains(kRegistryLossRisk))
        sentences.append(Text::tr("The earlier registry mounts delete the dashboards and settings "
                                  "in the local registries."));
    if (review.settingRisks.contains(kRepositoryRisk))
        sentences.append(Text::tr("The Subversion URL changes, but a server keeps the URL of its "
                                  "working copy until you run \"svn relocate\" there."));
    return sentences;
}

/// Returns the questions for Review::settingRisks. The key and the time zone have their own.
QStringList questionsAboutSettings(const Review &review, const QList<Risk> &accepted)
{
    using enum Risk;
    QStringList questions;
    for (const Risk risk : {Purging, AdminPassword, ServicePassword, ClusterPassword, OtherJar,
                            DataLeftBehind, RegistryLoss, OtherRepository}) {
        if (review.settingRisks.contains(riskTexts(risk).name) && !accepted.contains(risk))
            questions.append(riskTexts(risk).question);
    }
    return questions;
}

QStringList describeLastDeployment(const Review &review)
{
    if (!review.lastDeployment)
        return {};
    return {(review.kind == DeploymentKind::Undo ? Text::tr("This undoes the deployment of %1.")
                                                 : Text::tr("Last deployment: %1."))
                .arg(review.lastDeployment->timeAndAuthor())};
}

/// Returns a numbered line for each node whose server the run starts or stops, followed by a line
/// for each other node that has a planned action.
QStringList describeActions(const Review &review)
{
    QStringList numberedLines;
    QStringList otherLines;
    for (const NodeProgress &node : review.isFilesOnly ? QList<NodeProgress>() : review.nodes) {
        if (node.plannedAction.isEmpty())
            continue;
        const QString line = node.node + u"  "_s + node.plannedAction;
        if (node.group == 0)
            otherLines.append(line);
        else
            numberedLines.append(u"%1. %2"_s.arg(QString::number(node.group), line));
    }
    return numberedLines + otherLines;
}

QStringList describeEditedFiles(const Review &review)
{
    QStringList lines;
    for (const auto &[node, files] : review.filesByNode.asKeyValueRange()) {
        if (!files.editedPaths.isEmpty())
            lines.append(Text::tr("Edited on %1 since the last deployment: %2")
                             .arg(node, files.editedPaths.join(u", "_s)));
    }
    return lines;
}

/// Returns a sentence for each optional setting that has left the plan, with the value that the
/// nodes get in its place.
QStringList describeRestoredValues(const Review &review)
{
    QStringList lines;
    for (const NodeReview &node : review.filesByNode) {
        for (const FileChange &file : node.files) {
            const QString fileName = file.path.section(u'/', -1);
            for (const Change &change : file.changes) {
                if (!change.isWithdrawal || !change.edit.unsetValue)
                    continue;
                const QString name = entryName(change.edit);
                lines.append(
                    change.after.isEmpty()
                        ? Text::tr("%1 in %2 is no longer set.").arg(name, fileName)
                        : Text::tr("%1 in %2 returns to %3.").arg(name, fileName, change.after));
            }
        }
    }
    lines.removeDuplicates();
    return lines;
}

QStringList describePasswordsAtHand(const Passwords &passwords)
{
    QStringList lines;
    if (const QStringList names = namesOf(passwords, Password::State::Missing); !names.isEmpty())
        lines.append(
            Text::tr("The deployment needs these passwords: %1.").arg(names.join(u", "_s)));
    for (const QString &name : namesOf(passwords, Password::State::Differing)) {
        if (name == kAdminPasswordName)
            lines.append(Text::tr("The nodes have another administrator's password than this "
                                  "computer, and keep theirs."));
        else if (name == kClusterPasswordName)
            lines.append(Text::tr(
                "The nodes have another cluster password than this computer, and keep theirs."));
        else if (name == kSvnPasswordName)
            lines.append(Text::tr(
                "The nodes have another Subversion password than this computer, and keep theirs."));
        else
            lines.append(Text::tr(
                "The nodes have another database password than this computer, and keep theirs."));
    }
    lines.removeDuplicates();
    return lines;
}

/// Returns the remarks on single nodes. Nodes with the same remark share a line.
QStringList describeNodeNotes(const Review &review)
{
    QStringList refusals;
    QStringList notes;
    QHash<QString, QStringList> nodesByNote;
    for (const auto &[id, node] : review.filesByNode.asKeyValueRange()) {
        QStringList ownNotes = node.notes;
        ownNotes.removeDuplicates();
        for (const QString &note : std::as_const(ownNotes))
            nodesByNote[note].append(id);
        notes += ownNotes;
        if (!node.refusalReason.isEmpty())
            refusals.append(node.refusalReason);
    }
    notes.removeDuplicates();
    refusals.removeDuplicates();
    for (QString &note : notes)
        note = Text::tr("%1: %2").arg(nodesByNote[note].join(u", "_s), note);
    return refusals + notes;
}

bool changesEditedFile(const NodeReview &node)
{
    return std::ranges::any_of(node.files, [&node](const FileChange &file) {
        return node.editedPaths.contains(file.path) || node.overwrittenPaths.contains(file.path);
    });
}

QString questionOfDeployment(const Review &review)
{
    QStringList questions;
    if (review.removedNodeCount > 0)
        questions.append(
            Text::tr("%n nodes are not in the plan. Stop their servers and restore the "
                     "original files?",
                     nullptr, review.removedNodeCount));
    if (review.stopsAllServers)
        questions.append(Text::tr("Deploy these changes, stop all servers, and start them again?"));
    if (!questions.isEmpty())
        return questions.join(u' ');
    if (review.stopsServers)
        return Text::tr("Deploy these changes, and restart the servers one after another?");
    const bool replacesOtherWork = !review.revertedKeys.isEmpty() ||
                                   !review.changedPasswordNames.isEmpty() ||
                                   std::ranges::any_of(review.filesByNode, changesEditedFile);
    return replacesOtherWork ? Text::tr("Deploy these changes?") : QString();
}

/// Returns the question about the run as a whole, or an empty string if it needs none.
QString questionOfRun(const Review &review, const QList<Risk> &accepted)
{
    QStringList questions;
    if (review.restsOnOneNode)
        questions.append(
            Text::tr("Only one node confirms what is copied from it. Copy it anyway?"));
    if (!review.changedHomeWarning.isEmpty())
        questions.append(Text::tr("Deploy to the new installation folders?"));
    if (!review.timeZoneWarning.isEmpty() && !accepted.contains(Risk::TimeZone) &&
        (review.isFilesOnly || review.kind != DeploymentKind::Undo))
        questions.append(riskTexts(Risk::TimeZone).question);
    if (!accepted.contains(Risk::EditedFile) &&
        !std::ranges::all_of(review.filesByNode, &QStringList::isEmpty,
                             &NodeReview::overwrittenPaths))
        questions.append(riskTexts(Risk::EditedFile).question);
    if (!review.tasksBeforeRun.isEmpty() && review.kind != DeploymentKind::Undo)
        questions.append(Text::tr("Are the publishers paused?"));
    if (!questions.isEmpty() && review.stopsServers)
        questions.append(questionOfDeployment(review));
    if (!questions.isEmpty())
        return questions.join(u' ');
    if (review.isFilesOnly)
        return review.unmanagedServers.isEmpty() || review.kind == DeploymentKind::Undo
                   ? QString()
                   : Text::tr("Deploy anyway?");
    if (review.kind == DeploymentKind::Undo)
        return review.resumesOperation ? Text::tr("Finish the interrupted undo?")
                                       : Text::tr("Undo this deployment?");
    return questionOfDeployment(review);
}

bool hasNoFurtherLosses(const Review &review, const Review &shown)
{
    return std::ranges::all_of(review.losses(), [known = shown.losses()](const QString &loss) {
        return known.contains(loss);
    });
}

bool changesFilesAsShown(const Review &review, const Review &shown)
{
    const auto isSameChange = [](const FileChange &change, const FileChange &other) {
        return change.path == other.path && change.before == other.before &&
               change.after == other.after;
    };
    return std::ranges::all_of(review.nodes, [&](const NodeProgress &node) {
        return shown.filesByNode.contains(node.node) &&
               std::ranges::equal(review.filesByNode.value(node.node).files,
                                  shown.filesByNode[node.node].files, isSameChange);
    });
}

} // namespace

QString StartCommandChange::describe(const QString &node) const
{
    return isCertain() ? Text::tr(R"(The start command of %1 changes from "%2" to "%3".)")
                             .arg(node, before, after)
                       : Text::tr("%1 gets the start command \"%2\", which limits its roles. Its "
                                  "present command is unknown.")
                             .arg(node, after);
}

bool Review::hasChanges() const
{
    const auto changesOtherwise = [](const NodeReview &node) {
        return node.changesStartCommand() || node.isOutOfStep;
    };
    return !settings.isEmpty() || changedFileCount() > 0 || removedNodeCount > 0 ||
           std::ranges::any_of(filesByNode, changesOtherwise);
}

int Review::changedFileCount() const
{
    qsizetype count = 0;
    for (const NodeReview &node : filesByNode)
        count += node.files.size();
    return int(count);
}

bool Review::hasRefusedNodes() const
{
    return !std::ranges::all_of(filesByNode, &QString::isEmpty, &NodeReview::refusalReason);
}

QString Review::describeBaselines() const
{
    const bool differs = hasChanges() || leavesFilesInPack;
    if (earlierBundles && !earlierBundles->author.isEmpty())
        return (differs ? Text::tr("Compared with the folders that were written on %1.")
                        : Text::tr("Nothing differs from the folders that were written on %1."))
            .arg(earlierBundles->time.toLocalTime().toString(u"yyyy-MM-dd HH:mm"_s));
    if (earlierBundles)
        return (differs ? Text::tr("Compared with the bundles of %1. A node that has not "
                                   "installed those also gets their changes.")
                        : Text::tr("Nothing differs from the bundles of %1."))
            .arg(earlierBundles->time.toLocalTime().toString(u"yyyy-MM-dd HH:mm"_s));
    QStringList sentences;
    // Over SSH, the pack is the baseline only of a node that was seen to have its files.
    for (const NodeReview &node : filesByNode)
        sentences.append(describeBaseline(isFilesOnly ? node.baseline : BaselineKind::Node));
    sentences.removeDuplicates();
    return sentences.join(u' ');
}

QStringList Review::describeOverwrittenEdits() const
{
    QStringList lines;
    for (const auto &[node, files] : filesByNode.asKeyValueRange()) {
        if (!files.overwrittenPaths.isEmpty())
            lines.append(Text::tr("The plan overwrites values that were edited on %1, in: %2")
                             .arg(node, files.overwrittenPaths.join(u", "_s)));
        else if (kind == DeploymentKind::Undo && changesEditedFile(files))
            lines.append(Text::tr("The undo replaces files that were edited on %1. The edited "
                                  "versions are kept in das-setup-backup.")
                             .arg(node));
    }
    return lines;
}

QStringList Review::describeChangesBesidesSettings() const
{
    QStringList lines;
    for (const auto &[node, changes] : filesByNode.asKeyValueRange()) {
        if (changes.startCommand)
            lines.append(changes.startCommand->describe(node));
    }
    for (const QString &name : changedPasswordNames)
        lines.append(describePasswordChange(name));
    return lines;
}

QStringList Review::describeTasks() const
{
    QStringList lines;
    for (const QString &task : tasksBeforeRun)
        lines.append(Text::tr("Before you confirm. %1").arg(task));
    for (const QString &task : tasksInPause)
        lines.append(Text::tr("In the pause. %1").arg(task));
    return lines;
}

QStringList Review::losses() const
{
    QStringList paragraphs{describePurging(*this), describeKeyChange(*this),
                           eventLossWarning,       changedHomeWarning,
                           timeZoneWarning,        replacementWarnings.join(u' ')};
    paragraphs.removeAll(QString());
    return paragraphs + describeLossesOfUndo(*this) + describeOverwrittenEdits();
}

QStringList Review::remarks() const
{
    QStringList lines;
    if (resumesOperation && kind == DeploymentKind::Undo)
        lines.append(Text::tr("An undo was interrupted. This run only finishes it."));
    return lines + describeRestoredValues(*this) + notes + describeNodeNotes(*this) +
           describeEditedFiles(*this);
}

QStringList Review::summary() const
{
    QStringList lines = describeLastDeployment(*this);
    if (!revertedKeys.isEmpty())
        lines.append(Text::tr("This plan lacks a change that a deployment has made. If that is not "
                              "intended, get the current plan, or import it from the nodes."));
    for (const SettingChange &setting : settings)
        lines.append(setting.text());
    lines += describeChangesBesidesSettings() + remarks() + describePasswordsAtHand(passwords) +
             describeActions(*this) + describeTasks() + laterSteps;
    for (const QString &loss : losses())
        lines.append(Text::tr("What may be lost: %1").arg(loss));
    return lines;
}

QString Review::question(const QList<Risk> &accepted) const
{
    if (ownQuestion)
        return *ownQuestion;
    QStringList questions = questionsAboutSettings(*this, accepted)
                            << questionOfRun(*this, accepted);
    questions.removeAll(QString());
    return questions.join(u' ');
}

QString Review::consent() const
{
    QStringList sentences;
    if (removedNodeCount > 0)
        sentences.append(Text::tr("Stop and remove %n nodes.", nullptr, removedNodeCount));
    if (std::ranges::any_of(filesByNode, changesEditedFile))
        sentences.append(Text::tr("Change files that were edited on the nodes."));
    if (!unmanagedServers.isEmpty())
        sentences.append(Text::tr("Change the files of running servers, which then use old and new "
                                  "values at once: %1.")
                             .arg(unmanagedServers.join(u", "_s)));
    if (!tasksBeforeRun.isEmpty())
        sentences.append(Text::tr("The publishers are paused."));
    if (restsOnOneNode)
        sentences.append(Text::tr("Copy what only one node confirms."));
    return sentences.join(u' ');
}

bool Review::isCoveredBy(const Review &shown) const
{
    if (isFilesOnly) // The user has seen a review that was made without a run.
        return changesFilesAsShown(*this, shown) && hasNoFurtherLosses(*this, shown) &&
               consent() == shown.consent();

    const auto visibleText = [](const Review &review) {
        QStringList lines = review.summary() + QStringList(review.question());
        for (const NodeProgress &node : review.nodes) {
            lines += {node.node, node.plannedAction};
            // Only a deployment reads all files of the peer that a new node copies.
            const NodeReview changes = review.filesByNode.value(node.node);
            for (const FileChange &file :
                 changes.peerId.isEmpty() ? changes.files : QList<FileChange>())
                lines.append(unifiedDiff(node.node, file, PasswordVisibility::Masked).unified);
        }
        return lines;
    };
    // A note may have gone since, such as that about a password which is still to be entered.
    Review confirmed = shown;
    confirmed.notes.removeIf([this](const QString &note) { return !notes.contains(note); });
    confirmed.passwords = passwords;
    confirmed.tasksInPause = tasksInPause; // Only a run that can ask the user has them.
    confirmed.laterSteps = laterSteps; // Only a password that was entered since can change them.
    return visibleText(*this) == visibleText(confirmed);
}

} // namespace das
