#include "setup/review/review.h"

#include "base/plan/databases.h"
#include "base/plan/storedplan.h"
#include "base/profile/purging.h"
#include "base/support/oneline.h"
#include "base/support/text.h"
#include "setup/change/secretchoice.h"
#include "setup/change/settingrisks.h"
#include "setup/output/nodebundles.h"
#include "setup/review/pendingchanges.h"
#include "setup/review/secretdifferences.h"

#include <QDir>
#include <QLocale>

#include <algorithm>

namespace das {

namespace {

/// Returns the server in `place`, if the database has the same name in `otherPlace`. Otherwise
/// returns `place`.
QString serverIfOnlyDifference(const QString &place, const QString &otherPlace)
{
    const QString name = place.section(u'/', 1);
    return !name.isEmpty() && name == otherPlace.section(u'/', 1) ? place.section(u'/', 0, 0)
                                                                  : place;
}

/// Returns a sentence for each database that servers have used and that the plan replaces. Those
/// that only move to another server share one.
QStringList describeReplacedDatabases(const Installations &state, const Comparison &comparison)
{
    QStringList sentences;
    QMap<std::pair<QString, QString>, QStringList> titlesByMove;
    for (const NodeInstallation &node : state.nodes) {
        if (comparison.pending.value(node.node).files.isEmpty())
            continue;
        for (const ReplacedDatabase &database : node.replacedDatabases) {
            const QString title = databaseTitle(database.purpose);
            if (database.byteCount > 0)
                sentences.append(Text::tr("%1: %2 replaces the file %3 on %4, which holds %5.")
                                     .arg(title, database.after, database.before, node.node,
                                          QLocale().formattedDataSize(database.byteCount, 0)));
            else
                titlesByMove[{serverIfOnlyDifference(database.before, database.after),
                              serverIfOnlyDifference(database.after, database.before)}]
                    .append(title);
        }
    }
    for (const auto &[move, titles] : titlesByMove.asKeyValueRange()) {
        titles.removeDuplicates();
        sentences.append(Text::tr("%1: %2 replaces %3, whose contents are unknown.")
                             .arg(titles.join(u", "_s), move.second, move.first));
    }
    sentences.removeDuplicates();
    if (!sentences.isEmpty())
        sentences.append(Text::tr(
            "The old databases stay untouched. Their data is missing until somebody copies it."));
    return sentences;
}

/// Adds Review::replacementWarnings, with their risks.
void addReplacements(Review &review, const Installations &state, const NodeAgreement &agreement,
                     const Comparison &comparison)
{
    const auto warn = [&review](Risk risk, const QString &sentence) {
        review.replacementWarnings.append(sentence);
        if (!review.risks.contains(risk))
            review.risks.append(risk);
    };
    for (const QString &node : agreement.foreignNodes)
        warn(Risk::OtherCluster,
             Text::tr("The folder of %1 belongs to another cluster.").arg(node));
    for (const NodeInstallation &node : state.nodes) {
        if (comparison.pending.contains(node.node) && node.history.isDeployed() &&
            !node.otherNode.isEmpty())
            warn(Risk::OtherNode,
                 Text::tr("The folder of %1 was deployed as %2.").arg(node.node, node.otherNode));
    }
    for (const QString &sentence : describeReplacedDatabases(state, comparison))
        warn(Risk::DataLeftBehind, sentence);
}

/// Adds what changes on a node whose plan is replaced. Nodes can have different plans, for example
/// after a deployment that has failed.
void addSettings(Review &review, const ClusterPlan &before, const ClusterPlan &after)
{
    for (const SettingChange &change : changedSettings(before, after)) {
        if (!review.settings.contains(change))
            review.settings.append(change);
    }
}

void addEffects(Review &review, const SettingEffects &effects)
{
    review.changedPasswordNames += effects.changedPasswordNames;
    review.changedPasswordNames.removeDuplicates();
    review.newRetentionDays = std::max(review.newRetentionDays, effects.newRetentionDays);
}

NodeReview reviewOfNode(const PendingChanges &pending, const NodeInstallation &state)
{
    const ChangeSet &changes = pending.changes;
    NodeReview node{.files = changes.files,
                    .editedPaths = state.editedPaths() + changes.editedPaths,
                    .overwrittenPaths = changes.overwrittenPaths,
                    .startCommand = pending.startCommand,
                    .isNew = changes.isNew,
                    .baseline = pending.baseline,
                    .peerId = changes.peerId,
                    .notes = changes.notes,
                    .refusalReason = changes.refusalReason};
    node.editedPaths.removeDuplicates();
    node.isOutOfStep = pending.missed || pending.cloneOrigin;
    if (pending.missed)
        node.notes.append(pending.missed->text());
    if (pending.changesIndexId())
        node.notes.append(Text::tr("It has the index node ID of %1, and gets its own")
                              .arg(pending.cloneOrigin.value().node));
    node.restartNeed = pending.restartNeed();
    return node;
}

/// Adds the notes and the risks of one node's `changes`.
void addNotesAndRisks(Review &review, const ChangeSet &changes)
{
    if (!changes.keyNote.isEmpty())
        review.notes.append(changes.keyNote);
    if (!changes.peerId.isEmpty() && changes.peerId != changes.nodeId)
        review.notes.append(Text::tr("%1 gets the settings, the passwords, the key and the jars "
                                     "of %2.")
                                .arg(changes.nodeId, changes.peerId));
    if (changes.drivers.mayDowngrade && !review.risks.contains(Risk::OlderDriver))
        review.risks.append(Risk::OlderDriver);
    if (changes.drivers.replacesSharedJar && !review.risks.contains(Risk::SharedDriver))
        review.risks.append(Risk::SharedDriver);
}

/// Adds the risks of the settings that a deployment changes on the node that has `state`.
void addRisksOfDeployment(Review &review, const PendingChanges &pending,
                          const NodeInstallation &state)
{
    const ChangeSet &changes = pending.changes;
    QStringList &covered = review.filesByNode[state.node].coveredRisks;
    // An empty folder has nothing to lose, even if the product pack has a key or a password.
    if (!state.isInstalled) {
        covered = allSettingRisks();
        return;
    }
    // A copy of the configuration does not show whether its node has run.
    covered = findSettingRisks(changes.settings, changes.replacedPaths(),
                               state.hasRun || pending.baseline == BaselineKind::Copy);
    if (covered.contains(kKeyRisk) && !review.risks.contains(Risk::KeyChange))
        review.risks.append(Risk::KeyChange);
    // A deployment has its own checks for the other risks, which know more than a record: the
    // host's time zone, the failover hosts of a database, and the URL of the working copy.
    for (const auto risk :
         {kAdminPasswordRisk, kServicePasswordRisk, kClusterPasswordRisk, kPurgingRisk, kJarRisk}) {
        if (covered.contains(risk))
            review.settingRisks.append(risk);
    }
}

/// Returns a sentence if `node` has had another installation folder on its host. `deployed` is the
/// plan that is in effect, if it is known.
QString describeChangedHome(const NodePlan &node, const NodeInstallation &state,
                            const std::optional<ClusterPlan> &deployed)
{
    const QString text = Text::tr("%1 was installed in %2, but the plan has %3.");
    if (!state.otherHome.isEmpty())
        return text.arg(node.id, state.otherHome, node.folderOnThisComputer());
    QString home;
    if (const NodePlan *before = deployed ? deployed->node(node.id) : nullptr;
        before != nullptr && before->ip == node.ip)
        home = before->home;
    else if (!node.importedFrom.startsWith(u'/') && !state.history.isDeployed())
        home = node.importedFrom.section(u':', 1);
    return home.isEmpty() || node.home.isEmpty() ||
                   QDir::cleanPath(home) == QDir::cleanPath(node.home)
               ? QString()
               : text.arg(node.id, oneLine(home), node.home);
}

QString changedHomeWarning(QStringList sentences)
{
    sentences.removeAll(QString());
    if (!sentences.isEmpty())
        sentences.append(Text::tr(
            "DAS Setup copies nothing from the old folder. The index, the embedded databases, the "
            "applications and your own settings stay there, unless you copy them as the page "
            "\"Update the product pack\" of the guide shows. Never run the servers of both "
            "folders."));
    return sentences.join(u' ');
}

/// Returns translated sentences about what may be lost through `change`. If `isFilesOnly` is true,
/// the sentences also say how the user must restart the servers.
QString describeTimeZoneChange(const TimeZoneChange &change, bool isFilesOnly)
{
    QStringList sentences{
        change.after.isEmpty()
            ? Text::tr("The time zone changes from %1 to that of each host.").arg(change.before)
        : change.before.isEmpty()
            ? Text::tr("The time zone changes from that of each host to %1.").arg(change.after)
            : Text::tr("The time zone changes from %1 to %2.").arg(change.before, change.after),
        Text::tr("The days then begin at another hour, so Spark can overwrite the latest daily and "
                 "monthly sums with wrong ones. An undo does not repair them.")};
    if (isFilesOnly)
        sentences.append(Text::tr("Stop the servers of all nodes before you start any of them."));
    return sentences.join(u' ');
}

void noteWhatIsPurged(Review &review, const ProductProfile &profile)
{
    review.purgesSparkResults = plannedPurgedTables(profile) == kPurgeAllTablesPatterns;
}

/// Returns what the restored `files` of a node mean.
SettingEffects effectsOfRestoring(const QList<FileChange> &files, const ProductProfile &profile)
{
    HomeInMemory current;
    for (const FileChange &file : files) {
        if (!file.isBinary)
            current.files.insert(file.path, {file.before});
    }
    return compareSettings(profile, current, withChanges(current, files));
}

/// Returns the keys of the `settings` that reverse what a deployment in `history` has changed.
QStringList keysThatRevertHistory(const QList<SettingChange> &settings,
                                  const QList<PastDeployment> &history)
{
    QStringList keys;
    for (const PastDeployment &deployment : history) {
        for (const SettingChange &past : deployment.settings) {
            const auto change = std::ranges::find(settings, past.key, &SettingChange::key);
            if (change != settings.end() && change->after == past.before)
                keys.append(past.key);
        }
    }
    keys.removeDuplicates();
    return keys;
}

void noteMissedPasswords(Review &review, const Comparison &comparison)
{
    if (std::ranges::any_of(comparison.pending,
                            [](const PendingChanges &node) { return node.missed.has_value(); }))
        review.notes = QStringList{Text::tr("A node that has missed a deployment keeps its "
                                            "passwords, unless you enter others."),
                                   differingPasswordsAdvice()} +
                       review.notes;
}

/// Without the nodes, a plan that would change nothing on them is no difference.
std::optional<ClusterPlan> storedPlanToCompare(const Review &review, const PendingChanges &pending,
                                               const NodeInstallation &node)
{
    const bool isAffected = !review.isFilesOnly || pending.changesNode() || pending.installsBundle;
    return isAffected ? node.history.storedPlan() : std::nullopt;
}

void noteUnrecordedFiles(Review &review, const NodePlan &planned, const ChangeSet &changes)
{
    if (changes.unrecordedPaths.isEmpty())
        return;
    review.filesByNode[planned.id].notes.append(
        Text::tr("It also gets these files of %1, which no deployment is known to have "
                 "written in this form: %2")
            .arg(changes.peerId, oneLine(changes.unrecordedPaths.join(u", "_s))));
    // The user has chosen a named peer, and controls the folders on this computer.
    review.restsOnOneNode |=
        planned.templateNodeId.isEmpty() && changes.peerId != planned.id && !review.isFilesOnly;
}

} // namespace

QString describeOldState(const ProductProfile &profile, const ClusterPlan &plan)
{
    if (!plan.eventProcessor.persistsState || !profile.traits.supportsHaPersistence ||
        plan.nodesWith(Role::Receiver).size() < 2)
        return {};
    return Text::tr("Persistence is on, so after the restart an execution plan can return to a "
                    "state that was saved long ago.");
}

void addComparison(Review &review, const DeploymentInput &input, const Installations &state,
                   const NodeAgreement &agreement, const Comparison &comparison)
{
    const QList<PastDeployment> history = historyOfPlanNodes(state, input.plan);
    if (!history.isEmpty())
        review.lastDeployment = history.last();
    review.passwords = comparison.passwords;
    if (comparison.needsFirstKeyPair)
        review.notes.append(Text::tr(
            "The cluster gets its first key pair, and the generated passwords that it lacks."));
    review.risks = risksOfPlan(input.plan);
    QList<ClusterPlan> comparedPlans;
    QStringList changedHomes;
    for (const NodePlan &planned : input.plan.nodes) {
        const auto pending = comparison.pending.constFind(planned.id);
        if (pending == comparison.pending.constEnd())
            continue;
        const NodeInstallation &nodeState = *state.find(planned.id);
        NodeReview &node = review.filesByNode[planned.id] = reviewOfNode(*pending, nodeState);
        addNotesAndRisks(review, pending->changes);
        addRisksOfDeployment(review, *pending, nodeState);
        noteUnrecordedFiles(review, planned, pending->changes);
        if (!node.isNew || history.isEmpty() || nodeState.hasRun)
            addEffects(review, pending->changes.effects);
        if (const std::optional<TimeZoneChange> &change = pending->timeZoneChange)
            review.timeZoneWarning = describeTimeZoneChange(*change, review.isFilesOnly);
        if (!node.isNew && !isOnlyDashboard(planned) && node.restartNeed != RestartNeed::None)
            review.eventLossWarning = describeOldState(*input.profile, input.plan);
        const std::optional<ClusterPlan> stored = storedPlanToCompare(review, *pending, nodeState);
        node.hasStoredPlan = stored.has_value();
        changedHomes.append(describeChangedHome(
            planned, nodeState,
            nodeState.history.isDeployed() || history.isEmpty() ? stored : history.last().plan));
        if (stored && !comparedPlans.contains(*stored)) {
            comparedPlans.append(*stored);
            addSettings(review, *stored, input.plan);
        }
    }
    noteMissedPasswords(review, comparison);
    review.changedHomeWarning = changedHomeWarning(changedHomes);
    addReplacements(review, state, agreement, comparison);
    std::ranges::sort(review.risks);
    review.revertedKeys = keysThatRevertHistory(review.settings, history);
    review.notes.removeDuplicates();
    noteWhatIsPurged(review, *input.profile);
}

QList<PastDeployment> historyOfPlanNodes(Installations state, const ClusterPlan &plan)
{
    state.nodes.removeIf(
        [&plan](const NodeInstallation &node) { return plan.node(node.node) == nullptr; });
    return deploymentHistory(state);
}

void addRestoredNode(Review &review, const ProductProfile &profile, const NodeInstallation &state,
                     const QString &restoreTo, const QList<FileChange> &files,
                     const QList<PastDeployment> &history)
{
    if (review.resumesOperation && state.history.lastBackupName() == restoreTo)
        return;
    noteWhatIsPurged(review, profile);
    NodeReview &node = review.filesByNode[state.node];
    node.files = files;
    node.editedPaths = state.editedPaths();
    addEffects(review, effectsOfRestoring(node.files, profile));
    for (const PastDeployment &deployment : history) {
        if (deployment.backups.value(state.node) == state.history.lastBackupName())
            review.lastDeployment = deployment;
    }
    const auto kept = std::ranges::find(state.history.bundles, restoreTo, &InstalledBundle::name);
    if (kept != state.history.bundles.end() && !kept->startCommand.isEmpty() &&
        kept->startCommand != state.history.startCommand())
        node.startCommand = {oneLine(state.history.startCommand()), oneLine(kept->startCommand)};
    const std::optional<ClusterPlan> current = state.history.storedPlan();
    const std::optional<ClusterPlan> previous = state.history.storedPlan(restoreTo);
    if (current && previous)
        addSettings(review, *current, *previous);
    if (previous && state.history.installed().needsRestart() &&
        state.history.installed().roles != Roles(Role::Dashboard))
        review.eventLossWarning = describeOldState(profile, *previous);
    if (const auto change = findTimeZoneChange(profile, node.files, state, previous);
        change && (previous || state.hasRun))
        review.timeZoneWarning = describeTimeZoneChange(*change, review.isFilesOnly);
}

void addRisksOfUndo(Review &review, const NodeInstallation &state, const QString &restoreTo)
{
    QStringList &covered = review.filesByNode[state.node].coveredRisks;
    NodeRecord earlier;
    for (const InstalledBundle &bundle : state.history.bundles) {
        if (bundle.name > restoreTo) {
            QList<RecordedSetting> settings = bundle.settingsAfter(earlier);
            for (RecordedSetting &setting : settings)
                std::swap(setting.before, setting.after);
            covered += findSettingRisks(settings, bundle.changedPaths, state.hasRun);
        }
        earlier = bundle;
    }
    review.settingRisks += covered;
}

} // namespace das
