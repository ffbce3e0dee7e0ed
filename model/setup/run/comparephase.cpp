#include "setup/run/phases.h"

#include "base/pack/packinspection.h"
#include "base/plan/databases.h"
#include "base/plan/storedplan.h"
#include "base/support/sha256.h"
#include "base/support/text.h"
#include "setup/change/knownfiles.h"
#include "setup/review/secretdifferences.h"
#include "setup/services/preparedatabases.h"

#include <QFileInfo>

#include <algorithm>

namespace das {

namespace {

Baseline &baselineOf(DeploymentRun &run, const QString &node)
{
    return *std::ranges::find(run.baselines, node,
                              [](const Baseline &baseline) { return baseline.node.id; });
}

/// Asks each of `nodes` for its files, and makes them its baseline.
void readFilesOfNodes(DeploymentRun &run, const QStringList &nodes,
                      const FileSelection &selection = {})
{
    const QList<SentFiles> files = run.nodeClient.readFiles(nodes, selection);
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

/// Returns true if each file that a plan can change on the node is that of `pack`.
bool hasFilesOfPack(const NodeState &node, const PackSource &pack)
{
    for (const auto &[path, hash] : node.fileHashes.asKeyValueRange()) {
        const std::optional<PackFile> file = pack.read(path).value_or(std::nullopt);
        if (hash != (file ? sha256HexDigest(file->bytes) : QString()))
            return false;
    }
    return node.history.bundles.isEmpty();
}

/// Sets the baselines of a run over SSH. A node that is known to have the files of the product pack
/// need not send them.
Result<> readBaselinesFromNodes(DeploymentRun &run)
{
    const ClusterPlan &plan = run.input.plan;
    const Result<std::unique_ptr<PackSource>> pack = openPack(run.input.source);
    QStringList nodesToRead;
    for (const QString &id : run.nodeIds()) {
        const NodePlan &node = *plan.node(id);
        const NodeState &state = *run.state.find(id);
        if (run.skippedNodes.contains(node.templateNodeId) && !state.history.isDeployed())
            return fail(Text::tr("%1 cannot be skipped: a new node takes its settings")
                            .arg(node.templateNodeId));
        if (!state.isInstalled && !QFileInfo::exists(run.input.source))
            return fail(describeMissingPack(run.input, id));
        const bool isPeer = std::ranges::count(plan.nodes, id, &NodePlan::templateNodeId) > 0;
        const bool differsFromPack = state.isInstalled && pack && !hasFilesOfPack(state, **pack);
        if (differsFromPack || (state.isInstalled && (!pack || isPeer || node.wasImported())))
            nodesToRead.append(id);
        run.baselines.append(
            {.node = node, .path = run.input.source, .differsFromPack = differsFromPack});
        if (state.isInstalled)
            run.baselines.last().listedJars = state.jarPaths;
    }
    readFilesOfNodes(run, nodesToRead);
    return {};
}

/// Compares `nodes` with the plan, and stores the result in `comparison`.
Result<> compareNodes(DeploymentRun &run, const QStringList &nodes, Comparison &comparison)
{
    QList<Baseline> baselines = run.baselines;
    baselines.removeIf(
        [&nodes](const Baseline &baseline) { return !nodes.contains(baseline.node.id); });
    return compareWithPlan(run.input, baselines, run.baselines, run.state)
        .map([&comparison](const Comparison &result) { comparison = result; });
}

/// Returns true if `node` has the cluster's ID, and a stored plan with the settings of this one.
/// The plan of an imported folder was read from its files, so any stored plan will do there.
bool hasStoredPlan(const DeploymentRun &run, const QString &node)
{
    const NodeHistory &history = run.state.find(node)->history;
    const std::optional<ClusterPlan> plan = history.storedPlan();
    if (plan && run.isFilesOnly() && !run.input.plan.node(node)->importedFrom.isEmpty())
        return true;
    return plan && (run.isFilesOnly() || history.clusterId() == run.agreement.clusterId) &&
           changedSettings(*plan, run.input.plan).isEmpty();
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
            findCloneOrigin(*run.input.plan.node(node), run.input.plan, run.state);
        QString &reason = pending.changes.refusalReason;
        if (reason.isEmpty() && pending.missed)
            reason = describeMissedKey(run, node);
        if (!reason.isEmpty() && !run.input.isPreview)
            return fail(reason);
        // Separate runs for single nodes have different IDs, which alone is no difference.
        if (run.request.kind == DeploymentKind::Compare && pending.missed &&
            !pending.missed->isUndo && reason.isEmpty() && !doPasswordsDiffer &&
            !pending.changesNode() && hasStoredPlan(run, node))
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

/// Asks for the passwords of `request`, and adds them to those of the run.
Result<> requestPasswords(DeploymentRun &run, const PasswordRequest &request)
{
    if (request.requiredNames.isEmpty() && request.optionalNames.isEmpty())
        return {};
    if (run.callbacks.requestPasswords)
        return run.callbacks.requestPasswords(request).map(
            [&](const Secrets &secrets) { addRequestedPasswords(run.input, request, secrets); });
    if (request.requiredNames.isEmpty())
        return {};
    return fail(Text::tr("%1 is missing; use --secrets FILE").arg(request.requiredNames.first()));
}

/// Asks for the passwords of `request`. That of the administrator comes last, because the others
/// are needed to see whether a generated one would have an effect. Fails if one without an effect
/// was generated earlier, as the window does for a new plan.
Result<> requestAdminPasswordLast(DeploymentRun &run, PasswordRequest request)
{
    const bool isMissing = request.requiredNames.removeOne(kAdminPasswordName);
    const bool isFirstUse = run.comparison.isFirstAdminPassword &&
                            run.input.plan.security.hasCustomAdminPassword &&
                            !run.input.newPasswordNames.contains(kAdminPasswordName);
    return requestPasswords(run, request).and_then([&]() -> Result<> {
        const bool hasNoEffect =
            isFirstUse && !run.isFilesOnly() && hasOtherAdminPasswordInDatabase(run.input);
        if (isMissing)
            return requestPasswords(run, {.requiredNames = {kAdminPasswordName},
                                          .mayGenerateAdminPassword =
                                              request.mayGenerateAdminPassword && !hasNoEffect});
        if (hasNoEffect)
            return fail(Text::tr("Enter the administrator's present password (admin.password), or "
                                 "use a new user database. The plan's user database already has "
                                 "an administrator, so the saved password would have no effect"));
        return {};
    });
}

/// Reads all files of the peers that new nodes copy over SSH, and compares the nodes again.
Result<> addFilesOfPeers(DeploymentRun &run)
{
    QStringList peers;
    for (const PendingChanges &pending : std::as_const(run.comparison.pending)) {
        if (!pending.changes.peerId.isEmpty())
            peers.append(pending.changes.peerId);
    }
    peers.removeDuplicates();
    readFilesOfNodes(run, peers, {.isForNewNode = true});
    return peers.isEmpty() || !run.canContinue() ? Result<>()
                                                 : compareNodes(run, run.nodeIds(), run.comparison);
}

/// Asks for the passwords that the preview in `run.comparison` lacks, which turns it into changes
/// that can be installed.
Result<> addMissingPasswords(DeploymentRun &run)
{
    const Secrets secretsAtHand = run.input.secrets;
    return requestAdminPasswordLast(run, passwordRequestFor(run.input, run.comparison))
        .and_then([&] {
            return run.input.secrets == secretsAtHand
                       ? Result<>()
                       : compareNodes(run, run.nodeIds(), run.comparison);
        });
}

/// Decides whether the run creates databases. If the nodes keep their database password, it is
/// asked for only for a new database.
Result<> decideOnDatabases(DeploymentRun &run)
{
    const SecretChoice &passwords = run.comparison.passwords;
    const auto usesNewDatabase = [](const PendingChanges &pending) {
        return pending.changes.effects.usesNewDatabase;
    };
    const auto isStopped = [&run](const QString &node) {
        return !run.state.find(node)->isRunning();
    };
    const bool canPrepareStart =
        std::ranges::any_of(run.nodeIds(), isStopped) && !mayBeImported(run.input.plan) &&
        QFileInfo::exists(run.input.source) && run.input.secrets.contains(kDatabasePasswordName) &&
        !passwords.differingNames.contains(kDatabasePasswordName);
    run.createsDatabases =
        run.request.createsDatabases &&
        (canPrepareStart || passwords.writtenNames.contains(kDatabasePasswordName) ||
         std::ranges::any_of(run.comparison.pending, usesNewDatabase));
    PasswordRequest request{.requiredNames = databasePasswordNames(run.input.plan)};
    request.requiredNames.removeIf(
        [&run](const QString &name) { return run.input.secrets.contains(name); });
    return run.createsDatabases ? requestPasswords(run, request) : Result<>();
}

/// Returns true if the inspection of `node` proves that it has the files of `pending`. That is
/// possible only for changes to the product pack, whose contents are known completely.
bool hasPlannedFiles(const NodeState &node, const PendingChanges &pending)
{
    return pending.baseline == BaselineKind::Pack &&
           std::ranges::all_of(pending.changes.files, [&node](const FileChange &file) {
               return node.fileHashes.value(file.path) == sha256HexDigest(file.after);
           });
}

} // namespace

Result<> compareFiles(DeploymentRun &run)
{
    if (run.isFilesOnly())
        run.baselines = folderBaselines(run.input);
    else if (Result<> read = readBaselinesFromNodes(run); !read || !run.canContinue())
        return read;
    markBaselines(run.baselines, run.state);
    return compareNodes(run, run.nodeIds(), run.comparison)
        .and_then([&run] { return checkNoConfigurationIsLost(run); })
        .and_then([&run] { return run.isFilesOnly() ? Result<>() : addFilesOfPeers(run); })
        .and_then([&run] {
            return run.input.isPreview || !run.canContinue() ? Result<>()
                                                             : addMissingPasswords(run);
        })
        .and_then([&run] { return finishComparison(run); });
}

QHash<QString, CopiedPeer> findPeersOfRun(DeploymentRun &run)
{
    if (run.request.isLocal)
        return findCopiedPeers(run.input, folderBaselines(run.input));
    if (!readBaselinesFromNodes(run))
        return {};
    return ChangeCalculator(run.input, run.baselines).copiedPeers(run.baselines);
}

void decideOnBundles(DeploymentRun &run)
{
    bool isAnyNeeded = false;
    for (const auto &[node, pending] : run.comparison.pending.asKeyValueRange()) {
        pending.installsBundle = pending.changesNode() || pending.missed ||
                                 !run.state.find(node)->isInstalled || !hasStoredPlan(run, node);
        isAnyNeeded = isAnyNeeded || pending.installsBundle;
    }
    const QString resumed = unfinishedDeployment(run.state);
    for (const auto &[node, pending] : run.comparison.pending.asKeyValueRange())
        pending.installsBundle |=
            resumed.isEmpty() ? isAnyNeeded
                              : run.state.find(node)->history.installed().deployment != resumed;
}

Result<> scheduleChanges(DeploymentRun &run)
{
    decideOnBundles(run);
    return (run.input.isPreview ? Result<>() : decideOnDatabases(run)).map([&run] {
        run.schedule = schedule(run.input.plan, run.state,
                                {run.comparison.pending.values(), run.formerNodes,
                                 run.request.createsDatabases, run.request.givesUpFormerNodes});
    });
}

Result<> compareFilesAgain(DeploymentRun &run)
{
    QStringList nodes = run.nodeIds();
    nodes.removeIf([&run](const QString &node) {
        const PendingChanges &pending = run.comparison.pending[node];
        return pending.files.isEmpty() || hasPlannedFiles(*run.state.find(node), pending);
    });
    for (const QString &id : std::as_const(nodes)) {
        const NodePlan &node = *run.input.plan.node(id);
        baselineOf(run, id) = {node, node.folderOnThisComputer(), BaselineKind::Folder};
    }
    Comparison remaining;
    if (!run.isFilesOnly())
        readFilesOfNodes(run, nodes);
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
    return {};
}

} // namespace das
