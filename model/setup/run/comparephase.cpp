#include "setup/run/phases.h"

#include "base/pack/packarchive.h"
#include "base/pack/packinspection.h"
#include "base/support/sha256.h"
#include "base/support/text.h"
#include "setup/change/secretchoice.h"
#include "setup/review/secretdifferences.h"

#include <QFileInfo>

#include <algorithm>

namespace das {

namespace {

Baseline &baselineOf(DeploymentRun &run, const QString &node)
{
    return *std::ranges::find(run.baselines, node,
                              [](const Baseline &baseline) { return baseline.node.id; });
}

/// Returns the translated reason why `node` would keep another keystore than a reference node, or
/// an empty string if it would not.
QString describeMissedKey(const DeploymentRun &run, const QString &node)
{
    const QString keystore = deployedKeystorePaths(*run.input.profile).first();
    const auto getsKeystore = [&](const QString &id) {
        return run.comparison.pending.value(id).changes.findFile(keystore) != nullptr;
    };
    const auto deployedKeystore = [&](const QString &id) {
        const NodeInstallation &state = *run.installed.find(id);
        return state.history.installed().hasKeystore() ? state.fileHashes.value(keystore)
                                                       : QString();
    };
    const auto keepsOtherKey = [&](const QString &id) {
        return !getsKeystore(id) && deployedKeystore(id) != deployedKeystore(node);
    };
    if (getsKeystore(node) || std::ranges::none_of(run.agreement.referenceNodes, keepsOtherKey))
        return {};
    return run.agreement.missedDeployments.value(node).isUndo
               ? Text::tr("%1 has missed the undo of a change of the key or the certificate. Run "
                          "the undo again first")
                     .arg(node)
               : Text::tr("%1 has missed a change of the key or the certificate, and needs the "
                          "keystore. Copy it to this computer, or run `das-setup keys "
                          "--from-nodes`. Then deploy again")
                     .arg(node);
}

/// Adds to the comparison what follows from the records of the nodes. Except in a preview, it fails
/// if a node cannot take its changes.
Result<> finishComparison(DeploymentRun &run)
{
    if (!run.canContinue())
        return {};
    markMissedDeployments(run.comparison, run.agreement);
    const QStringList notes = describeDifferingPasswords(run.input, run.baselines, run.comparison);
    const bool doPasswordsDiffer = !notes.isEmpty();
    run.notes += notes;
    for (const QString &node : run.nodeIds()) {
        PendingChanges &pending = run.comparison.pending[node];
        run.restsOnOneNode |= doPasswordsDiffer && !pending.changes.peerId.isEmpty();
        pending.cloneOrigin =
            findCloneOrigin(*run.input.plan.node(node), run.input.plan, run.installed);
        QString &reason = pending.changes.refusalReason;
        if (reason.isEmpty() && pending.missed)
            reason = describeMissedKey(run, node);
        if (!reason.isEmpty() && !run.input.isPreview)
            return fail(reason);
        if (pending.changes.awaitsKeyPair && !run.input.isPreview)
            return fail(missingKeyPairMessage());
        // Separate runs for single nodes have different IDs, which alone is no difference.
        if (run.request.kind == DeploymentKind::Compare && pending.missed &&
            !pending.missed->isUndo && reason.isEmpty() && !doPasswordsDiffer &&
            !pending.changesNode() && run.hasStoredPlan(node))
            pending.missed.reset();
    }
    return {};
}

/// Fails if an imported node has the original files again, and takes those of no other node. Only a
/// single server can have been imported with those files.
Result<> checkNoConfigurationIsLost(DeploymentRun &run)
{
    const bool isSingleServer =
        std::ranges::count(run.input.plan.nodes, true, &NodePlan::wasImported) == 1;
    for (const QString &id : run.nodeIds()) {
        const Baseline &baseline = baselineOf(run, id);
        const bool isOriginal =
            baseline.kind == BaselineKind::Pack ||
            (baseline.sentFiles &&
             PackFiles(*baseline.sentFiles, *run.input.profile).editedFiles().isEmpty());
        const bool isUsedSingleServer =
            isSingleServer && baseline.sentFiles &&
            inspectPackFiles(*baseline.sentFiles, *run.input.profile).hasRun;
        if (isOriginal && baseline.node.wasImported() && !isUsedSingleServer &&
            run.comparison.pending[id].changes.peerId.isEmpty())
            return fail(Text::tr("%1 has lost its configuration; choose the node whose settings it "
                                 "takes (\"like\")")
                            .arg(id));
    }
    return {};
}

/// Asks for the passwords and the key pair that the preview in `run.comparison` lacks, which turns
/// it into changes that can be installed. That of the administrator comes last, because the others
/// are needed to see whether a generated one would have an effect. Fails if one without an effect
/// was generated earlier, as the window does for a new plan.
Result<> addMissingPasswords(DeploymentRun &run)
{
    const Secrets secretsAtHand = run.input.secrets;
    PasswordRequest request = passwordRequestFor(run.input, run.comparison);
    const bool lacksAdminPassword = request.names.removeOne(kAdminPasswordName);
    Result<> result = requestPasswords(run, request);
    const bool hasNoEffect = result && run.comparison.isFirstAdminPassword &&
                             run.input.plan.security.hasCustomAdminPassword &&
                             !run.input.newPasswordNames.contains(kAdminPasswordName) &&
                             run.hasOtherAdminPassword();
    if (hasNoEffect && !lacksAdminPassword)
        return fail(Text::tr("Enter the administrator's present password (admin.password), or "
                             "use a new user database. The plan's user database already has "
                             "an administrator, so the saved password would have no effect"));
    if (result && lacksAdminPassword)
        result = requestPasswords(
            run, {.names = {kAdminPasswordName},
                  .generatableNames = hasNoEffect ? QStringList() : request.generatableNames});
    const bool createsKeyPair = run.comparison.needsFirstKeyPair && run.callbacks.createKeyPair;
    if (result && createsKeyPair)
        result = run.callbacks.createKeyPair(run.input);
    if (!result || (run.input.secrets == secretsAtHand && !createsKeyPair))
        return result;
    return compareNodes(run, run.nodeIds(), run.comparison);
}

/// Returns true if the inspection of `node` proves that it has the files of `pending`. That is
/// possible only for changes to the product pack, whose contents are known completely.
bool hasPlannedFiles(const NodeInstallation &node, const PendingChanges &pending)
{
    return pending.baseline == BaselineKind::Pack &&
           std::ranges::all_of(pending.changes.files, [&node](const FileChange &file) {
               return node.fileHashes.value(file.path) == sha256HexDigest(file.after);
           });
}

/// Sets PendingChanges::installsBundle.
void decideOnBundles(DeploymentRun &run)
{
    bool isAnyNeeded = false;
    for (const auto &[node, pending] : run.comparison.pending.asKeyValueRange()) {
        pending.installsBundle = pending.changesNode() || pending.missed ||
                                 !run.installed.find(node)->isInstalled || !run.hasStoredPlan(node);
        isAnyNeeded = isAnyNeeded || pending.installsBundle;
    }
    const QString resumed = unfinishedDeployment(run.installed);
    for (const auto &[node, pending] : run.comparison.pending.asKeyValueRange())
        pending.installsBundle |=
            resumed.isEmpty() ? isAnyNeeded
                              : run.installed.find(node)->history.installed().deployment != resumed;
}

} // namespace

void readFilesOfNodes(DeploymentRun &run, const QStringList &nodes, const FileSelection &selection)
{
    const QList<SentFiles> files = run.client().readFiles(nodes, selection);
    for (qsizetype i = 0; i < nodes.size(); ++i) {
        if (!files[i]) {
            run.fail(nodes[i], files[i].error());
            continue;
        }
        Baseline &baseline = baselineOf(run, nodes[i]);
        baseline.kind = BaselineKind::Node;
        baseline.sentFiles = std::make_shared<HomeInMemory>(*files[i]);
    }
}

Result<> compareNodes(DeploymentRun &run, const QStringList &nodes, Comparison &comparison)
{
    QList<Baseline> baselines = run.baselines;
    baselines.removeIf(
        [&nodes](const Baseline &baseline) { return !nodes.contains(baseline.node.id); });
    return compareWithPlan(run.input, baselines, run.baselines, run.installed)
        .transform([&comparison](const Comparison &result) { comparison = result; });
}

Result<> requestPasswords(DeploymentRun &run, const PasswordRequest &request)
{
    if (run.callbacks.requestPasswords)
        return run.callbacks.requestPasswords(request).transform(
            [&](const Secrets &secrets) { addRequestedPasswords(run.input, request, secrets); });
    if (request.names.isEmpty())
        return {};
    return fail(missingPasswordMessage(request.names.first()));
}

Result<> compareFiles(DeploymentRun &run)
{
    markBaselines(run.baselines, run.installed);
    return compareNodes(run, run.nodeIds(), run.comparison).and_then([&run] {
        return checkNoConfigurationIsLost(run);
    });
}

Result<> completeComparison(DeploymentRun &run)
{
    return (run.input.isPreview ? Result<>() : addMissingPasswords(run))
        .and_then([&run] { return finishComparison(run); })
        .transform([&run] { decideOnBundles(run); });
}

Result<> preparePack(DeploymentRun &run, const QStringList &localFolders)
{
    const auto isInstalled = [&run](const QString &node) {
        return run.installed.find(node)->isInstalled;
    };
    if (std::ranges::all_of(run.nodeIds(), isInstalled) || !QFileInfo::exists(run.input.source))
        return {};
    return checkPackFolderCanBeCopied(run.input.source, *run.input.profile, localFolders)
        .and_then([&run] { return packAsTarArchive(run.input.source); })
        .transform([&run](const InputStream &pack) { run.pack = pack; });
}

QStringList chooseNodesToCompareAgain(DeploymentRun &run)
{
    QStringList nodes = run.nodeIds();
    nodes.removeIf([&run](const QString &node) {
        const PendingChanges &pending = run.comparison.pending[node];
        return pending.files.isEmpty() || hasPlannedFiles(*run.installed.find(node), pending);
    });
    for (const QString &id : std::as_const(nodes)) {
        const NodePlan &node = *run.input.plan.node(id);
        baselineOf(run, id) = {node, node.folderOnThisComputer(), BaselineKind::Folder};
    }
    return nodes;
}

void compareFilesAgain(DeploymentRun &run, const QStringList &nodes)
{
    Comparison remaining;
    const Result<> compared = run.result.status == DeploymentResult::Status::Done
                                  ? compareNodes(run, nodes, remaining)
                                  : Result<>();
    if (!compared)
        run.fail(nodes.first(), {compared.error().text()});
    for (const auto &[node, pending] : remaining.pending.asKeyValueRange()) {
        QStringList paths;
        for (const FileChange &file : std::as_const(pending.changes.files))
            paths.append(file.path);
        if (!paths.isEmpty())
            run.fail(
                node,
                {Text::tr("These files still differ from the plan: %1").arg(paths.join(u", "_s)),
                 Text::tr("Find out what has changed them, and deploy again")});
    }
}

} // namespace das
