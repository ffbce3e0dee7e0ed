#include "setup/review/bundlereview.h"

#include "base/pack/laterfiles.h"
#include "base/pack/packinspection.h"
#include "base/support/fileio.h"
#include "base/support/languages.h"
#include "base/support/oneline.h"
#include "base/support/sha256.h"
#include "base/support/text.h"
#include "setup/change/nodesettings.h"
#include "setup/change/secretchoice.h"
#include "setup/change/settingeffects.h"
#include "setup/change/settingrisks.h"
#include "setup/output/bundle.h"
#include "setup/output/clientsteps.h"
#include "setup/output/stagedfolder.h"
#include "setup/review/earlierbundles.h"
#include "setup/review/offlinereview.h"
#include "setup/review/reviewedchange.h"
#include "setup/rules/ruletools.h"

#include <QFileInfo>

#include <algorithm>

namespace das {

namespace {

/// Returns the edits of `file` whose values are known to differ between its two versions.
QList<Change> editsThatDiffer(const FileChange &file, const ProductProfile &profile)
{
    const auto rules = std::ranges::find(profile.files, file.path, &FileEditRules::path);
    if (rules == profile.files.end())
        return file.changes;
    const Result<SourceText> before = decodeDocument(rules->kind, file.before, file.path);
    const Result<SourceText> after = decodeDocument(rules->kind, file.after, file.path);
    QList<Change> edits;
    for (Change change : before &&after ? file.changes : QList<Change>()) {
        using enum EditVerb;
        if (!QList{Set, Uncomment, JavaOption}.contains(change.edit.verb) ||
            change.edit.location.isEmpty() ||
            currentValue(rules->kind, *before, change.edit).value_or(QString()) ==
                currentValue(rules->kind, *after, change.edit).value_or(QString()))
            continue;
        change.before.clear(); // That is the value of the product pack.
        edits.append(change);
    }
    return edits;
}

/// Returns the files in which a bundle of `changes` differs from `zip`, which has `record`. Returns
/// std::nullopt if one of them is damaged in `zip`.
std::optional<QList<FileChange>> filesThatDiffer(const ChangeSet &changes, const PackSource &zip,
                                                 const NodeRecord &record,
                                                 const ProductProfile &profile)
{
    QMap<QString, BundledFile> nextFiles;
    for (const RecordedFile &file : record.files) // A file that a bundle lacks is restored.
        nextFiles[file.path] = {{.path = file.path, .installed = file.original},
                                PackFile{bytesOrEmpty(zip, kOriginalsFolder + u'/' + file.path)}};
    for (const BundledFile &file : changes.bundledFiles)
        nextFiles[file.record.path] = file;
    QList<FileChange> files;
    for (const auto &[path, next] : nextFiles.asKeyValueRange()) {
        const RecordedFile *earlier = record.findFile(path);
        const FileChange *planned = changes.findFile(path);
        if (earlier == nullptr && planned != nullptr)
            files.append(*planned);
        if (earlier == nullptr || earlier->installed == next.record.installed)
            continue;
        FileChange file = planned != nullptr ? *planned : FileChange();
        file.path = path;
        file.before = bytesOrEmpty(zip, path);
        file.after = next.contents.value_or(PackFile()).bytes;
        file.isNew = earlier->installed.isEmpty();
        file.isBinary = file.isBinary || file.before.contains('\0');
        if (!file.isNew && sha256HexDigest(file.before) != earlier->installed)
            return std::nullopt;
        file.changes = editsThatDiffer(file, profile);
        files.append(file);
    }
    return files;
}

/// Returns the restart that the changed `settings` need. If none changes, a file may differ in
/// anything. node.sh decides in the same way.
RestartNeed restartNeedOfSettings(QList<RecordedSetting> settings)
{
    settings.removeIf([](const RecordedSetting &each) { return each.before == each.after; });
    return settings.isEmpty()
               ? RestartNeed::ThisServer
               : std::ranges::max(settings, {}, &RecordedSetting::restartNeed).restartNeed;
}

/// Returns the settings of `changes` with the values that `record` has.
QList<RecordedSetting> settingsSince(const NodeRecord &record, const ChangeSet &changes,
                                     const ClusterPlan &plan)
{
    return withEarlierValues(withSlowHashes(changes.settings, plan.cluster.domain),
                             record.settings);
}

/// Turns `pending` into the difference from the earlier bundle of `node`, and returns the state of
/// the node with that bundle. Without a readable one, `pending` keeps its files.
NodeInstallation compareWithEarlierBundle(PendingChanges &pending, const NodePlan &node,
                                          const DeploymentInput &input,
                                          const EarlierBundles &earlier)
{
    const std::shared_ptr<const PackSource> zip = earlier.zipByNode.value(node.id);
    NodeInstallation state = zip ? *earlier.state.find(node.id) : NodeInstallation{.node = node.id};
    const InstalledBundle record = state.history.installed();
    ChangeSet changes = pending.changes;
    const auto files = zip ? filesThatDiffer(changes, *zip, record, *input.profile) : std::nullopt;
    if (files) {
        changes.files = *files;
        changes.isNew = false;
        changes.effects = compareSettings(*input.profile, *zip, withChanges(*zip, *files));
        pending = pendingChangesOf(input, {node, {}, pending.baseline}, changes, state);
        const RestartNeed need = restartNeedOfSettings(settingsSince(record, changes, input.plan));
        for (PendingFileChange &file : pending.files)
            file.restartNeed = need;
    } else if (findSameNode(earlier.newest.value().plan.value(), node) != nullptr) {
        pending.changes.notes.append(Text::tr(
            "Its earlier bundle is missing or damaged, so all its files count as changed"));
    }
    pending.installsBundle = true;
    if (zip)
        state.replacedDatabases =
            findReplacedDatabases(withEarlierValues(changes.settings, record.settings));
    return state;
}

/// Returns `whole`, the review for nodes without the `earlier` bundles, with only the settings,
/// files and possible losses that differ from those bundles.
Review reviewAsChange(OfflineReview whole, const DeploymentInput &input,
                      const EarlierBundles &earlier)
{
    Installations state;
    for (const NodePlan &node : input.plan.nodes)
        state.nodes.append(
            compareWithEarlierBundle(whole.comparison.pending[node.id], node, input, earlier));
    Review review = whole.review;
    review.settings.clear();
    review.changedPasswordNames.clear();
    review.newRetentionDays = 0;
    review.eventLossWarning.clear();
    review.timeZoneWarning.clear();
    review.replacementWarnings.clear();
    addComparison(review, input, state, {}, whole.comparison);
    review.earlierBundles = earlier.newest;
    review.lastDeployment = whole.review.lastDeployment;
    review.revertedKeys = whole.review.revertedKeys;
    review.risks = whole.review.risks;
    review.notes.removeDuplicates();
    if (review.changedHomeWarning.isEmpty())
        review.changedHomeWarning = whole.review.changedHomeWarning;
    return review;
}

Secrets passwordsOfEarlierBundles(const DeploymentInput &input, const EarlierBundles &earlier)
{
    const QString node = earlier.newest.value().backups.firstKey();
    return installedPasswords(input, *input.plan.node(node), **earlier.zipByNode.constFind(node));
}

/// Returns `input` with the values that the `earlier` bundles have for the passwords `names`.
DeploymentInput withEarlierPasswords(DeploymentInput input, const QStringList &names,
                                     const EarlierBundles &earlier)
{
    Secrets passwords = passwordsOfEarlierBundles(input, earlier);
    passwords.removeIf(
        [&names](Secrets::iterator password) { return !names.contains(password.key()); });
    input.secrets.insert(passwords);
    return input;
}

/// The settings of a bundle, with the values that its node is known to have before.
struct SettingsOnNode {
    QList<RecordedSetting> settings = {};
    bool mayHaveRun = true; ///< False only for an unused folder on this computer.
};

/// Compares the settings of `changes` with the files of `baseline`, or else with the `earlier`
/// bundle of its node. The result has no settings if neither is known.
SettingsOnNode compareWithNode(const DeploymentInput &input, const Baseline &baseline,
                               const ChangeSet &changes, const EarlierBundles &earlier)
{
    const ProductProfile &profile = *input.profile;
    const Result<NodeFiles> files =
        baseline.kind == BaselineKind::Pack ? fail({}) : openBaseline(baseline, profile);
    if (files)
        return {withEarlierValues(changes.settings, readNodeSettings(profile, files->current())),
                baseline.kind == BaselineKind::Copy ||
                    inspectPackFiles(files->current(), profile).hasRun};
    const NodeInstallation *state = earlier.state.find(baseline.node.id);
    if (state == nullptr)
        return {};
    const InstalledBundle record = state->history.installed();
    return {withEarlierValues(withSlowHashes(changes.settings, record.identity.domain),
                              record.settings)};
}

/// Returns the value of BundleReview::secretWarnings.
QStringList describeReplacedSecrets(const DeploymentInput &input, const Comparison &comparison,
                                    const EarlierBundles &earlier)
{
    const QMap<QString, QString> textByName{
        {kAdminPasswordRisk,
         Text::tr("These bundles have another administrator's password than the files or the "
                  "earlier bundles of: %1. If you intend that, tell their administrators to "
                  "install with --accept password-change. Otherwise, create the bundles again with "
                  "the cluster's password.")},
        {kKeyRisk,
         Text::tr(
             "These bundles have another key or signer than the files or the earlier bundles of: "
             "%1. If "
             "you intend that, tell their administrators to install with --accept key-change. "
             "Otherwise, create the bundles again with the cluster's keystore and signing key.")},
        {kClusterPasswordRisk,
         Text::tr("These bundles have another cluster password than the files or the earlier "
                  "bundles of: %1. If you intend that, tell their administrators to install with "
                  "--accept cluster-password. Otherwise, create the bundles again with the "
                  "cluster's password.")},
        {kServicePasswordRisk,
         Text::tr("These bundles have another database or Subversion password than the files or "
                  "the earlier bundles of: %1. If you intend that, tell their administrators to "
                  "install with --accept service-password. Otherwise, create the bundles again "
                  "with the current password.")}};
    QMap<QString, QStringList> nodesByText;
    for (const Baseline &baseline : knownBaselines(input)) {
        const QString &node = baseline.node.id;
        const ChangeSet changes = comparison.pending[node].changes;
        const auto [settings, mayHaveRun] = compareWithNode(input, baseline, changes, earlier);
        for (const QString &risk : findSettingRisks(settings, {}, mayHaveRun)) {
            if (textByName.contains(risk))
                nodesByText[textByName[risk]].append(node);
        }
        // A folder that has never run does not ask about these passwords.
        if (!mayHaveRun && changes.isNew &&
            findSettingRisks(settings, {}, true).contains(kServicePasswordRisk))
            nodesByText[Text::tr("These bundles have another database or Subversion password "
                                 "than the folders of: %1.")]
                .append(node);
    }
    QStringList warnings;
    for (const auto &[text, nodes] : nodesByText.asKeyValueRange()) {
        nodes.removeDuplicates();
        warnings.append(text.arg(nodes.join(u", "_s)));
    }
    return warnings;
}

/// Returns true if `folder` has another certificate than the bundles of `comparison`, or none.
bool hasOtherCertificate(const QString &folder, const Comparison &comparison)
{
    const QByteArray earlier =
        readRegularFile(folder + u"/cluster/"_s + kCertificateFileName).value_or(QByteArray());
    return std::ranges::any_of(comparison.pending, [&earlier](const PendingChanges &node) {
        return !node.changes.certificatePem.isEmpty() && node.changes.certificatePem != earlier;
    });
}

/// Returns the value of ClusterChange::risksOnNodes, for nodes that run with the `earlier` bundles.
QStringList findRisksOnNodes(const OfflineReview &planned, const ClusterPlan &plan,
                             const EarlierBundles &earlier)
{
    QStringList names;
    for (const NodeInstallation &node : earlier.state.nodes) {
        const InstalledBundle record = node.history.installed();
        if (record.nodeId != node.node || record.identity.domain != plan.cluster.domain)
            names.append(riskTexts(Risk::OtherNode).name);
        ChangeSet changes = planned.comparison.pending[node.node].changes;
        changes.files = planned.review.filesByNode[node.node].files;
        QList<RecordedSetting> settings = settingsSince(record, changes, plan);
        // A password stays if its file does, even if its hash has another salt.
        settings.removeIf([&changes](const RecordedSetting &setting) {
            return setting.kind == RecordedSetting::Kind::Password && !setting.file.isEmpty() &&
                   changes.findFile(setting.file) == nullptr;
        });
        names += findSettingRisks(settings, changes.replacedPaths(), true);
    }
    names.removeDuplicates();
    return names;
}

/// Returns the user's own files in an unpacked product pack that no bundle carries, and that the
/// bundles in `folder` have not named yet.
QStringList findFilesLeftInPack(const DeploymentInput &input, const Comparison &comparison,
                                const QString &folder)
{
    const Result<std::unique_ptr<PackSource>> pack =
        QFileInfo(input.source).isDir() ? openPack(input.source) : fail({});
    // In a node's folder, it is the deployment or the server that has changed the files.
    if (!pack || !bytesOrEmpty(**pack, kRecordPath).isEmpty())
        return {};
    QStringList paths = findFilesAddedToPack(
        (*pack)->describe({}).chopped(1), folder.isEmpty() ? QDateTime() : lastExportTime(folder));
    paths.removeIf([&comparison](const QString &path) {
        return std::ranges::any_of(comparison.pending, [&path](const PendingChanges &node) {
            return node.changes.findFile(path) != nullptr;
        });
    });
    return paths;
}

/// Returns the value of BundleReview::changes for the bundles of `input` in `folder`.
QList<ClusterChange> changesWithNewSet(const OfflineReview &planned, const DeploymentInput &input,
                                       const EarlierBundles &earlier, const QString &folder)
{
    const ClusterPlan &plan = input.plan;
    const Review &review = planned.review;
    const bool isLastChangeKnown =
        !earlier.changes.isEmpty() && !earlier.changes.last().unreadableEntry;
    if (review.earlierBundles && !review.hasChanges() && isLastChangeKnown &&
        (input.previousZip.isEmpty() ||
         earlier.changes.last().id == earlier.state.nodes.first().history.installed().deployment))
        return earlier.changes;
    ClusterChange change = changeOfReview(review, plan);
    if (review.earlierBundles)
        change.risksOnNodes = findRisksOnNodes(planned, plan, earlier);
    if (const auto &last = review.earlierBundles ? review.earlierBundles : review.lastDeployment) {
        change.earlierPlan = last->plan;
        change.earlierTime = last->time;
    } else if (isLastChangeKnown) {
        // The zips have gone, so the review has compared with the product pack.
        change.earlierPlan = earlier.changes.last().plan;
        change.earlierTime = timeOfDeploymentId(earlier.changes.last().id);
        change.changedPasswordNames.clear();
        if (hasOtherCertificate(folder, planned.comparison))
            change.writtenFiles.append(kNodeKeystoreName);
    } else if (plan.cluster.exists && std::ranges::none_of(plan.nodes, &NodePlan::wasImported)) {
        change.isUnknown = change.isFirstInstallation();
        change.changedPasswordNames.clear();
    }
    // A node is not new merely because it was renamed, or because its earlier zip is missing.
    for (const NodePlan &node : plan.nodes) {
        if ((node.wasImported() || change.isUnknown ||
             (change.earlierPlan && findSameNode(*change.earlierPlan, node) != nullptr)) &&
            change.newNodes.removeOne(node.id)) {
            change.installedNodes.append(node.id);
            change.changedNodes.append(node.id);
            change.needsRestart = true;
        }
    }
    return earlier.changes + QList{change};
}

} // namespace

RunbookDetails BundleReview::runbookDetails(const Readiness &readiness,
                                            bool acceptsFailedTest) const
{
    RunbookDetails details{.readiness = readiness, .changes = changes};
    if (acceptsFailedTest && !changes.isEmpty()) {
        const EnglishTextScope english;
        QStringList &risks = details.changes.last().confirmedRisks;
        risks.append(riskTexts(Risk::FailedTest).consent);
        risks.removeDuplicates();
    }
    return details;
}

Result<BundleReview> reviewBundles(const DeploymentInput &input, const QString &folder,
                                   const ProgressCallback &progress)
{
    const QList<Baseline> baselines = bundleBaselines(input);
    const Result<EarlierBundles> found = readEarlierBundles(input, folder);
    if (!found)
        return std::unexpected(found.error());
    const EarlierBundles &earlier = *found;
    return reviewOffline(input, baselines, progress).transform([&](OfflineReview whole) {
        const Passwords passwords = whole.review.passwords;
        const QStringList missingNames = namesOf(passwords, Password::State::Missing);
        BundleReview result{whole.review, passwordRequestFor(input, whole.comparison)};
        result.needsFirstKeyPair = whole.comparison.needsFirstKeyPair;
        const QStringList leftPaths = findFilesLeftInPack(input, whole.comparison, folder);
        if (missingNames.isEmpty())
            result.secretWarnings = describeReplacedSecrets(input, whole.comparison, earlier);
        // Copies of the nodes' files tell more than the bundles that were installed in them.
        const std::optional<PastDeployment> installed = whole.review.lastDeployment;
        if (earlier.newest && (!installed || installed->time < earlier.newest->time)) {
            // A password that is still to be entered is not a change.
            if (!missingNames.isEmpty())
                whole = reviewOffline(withEarlierPasswords(input, missingNames, earlier), baselines,
                                      progress)
                            .value_or(whole);
            result.review = reviewAsChange(whole, input, earlier);
            result.review.passwords = passwords;
            result.review.changedPasswordNames.removeIf(
                [&](const QString &name) { return missingNames.contains(name); });
            if (!result.review.changedPasswordNames.isEmpty())
                result.earlierPasswords = passwordsOfEarlierBundles(input, earlier);
        }
        if (std::ranges::any_of(earlier.changes, [](const ClusterChange &change) {
                return change.unreadableEntry.has_value();
            }))
            result.review.notes.append(Text::tr("An entry in the list of earlier sets cannot be "
                                                "read. The runbook names it, but not its steps."));
        result.review.leavesFilesInPack = !leftPaths.isEmpty();
        if (!leftPaths.isEmpty())
            result.review.notes.append(Text::tr("No bundle carries these files, which were added "
                                                "to the unpacked product pack or edited there: %1. "
                                                "Give them to the nodes' administrators yourself.")
                                           .arg(oneLine(joinFirstFewNames(leftPaths))));
        // node.sh asks the node's administrator about the other risks.
        result.review.risks.removeIf(
            [](Risk risk) { return std::ranges::count(kExportRisks, risk) == 0; });
        result.changes =
            changesWithNewSet({result.review, whole.comparison}, input, earlier, folder);
        return result;
    });
}

} // namespace das
