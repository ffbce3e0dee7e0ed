#include "deploy/phases.h"

#include "change/adminpassword.h"
#include "change/fileedits.h"
#include "change/nodepasswords.h"
#include "plan/databases.h"
#include "plan/storedplan.h"
#include "services/preparedatabases.h"
#include "support/text.h"

#include <QFileInfo>
#include <QRegularExpression>

#include <algorithm>

namespace das {

namespace {

/// Returns why the nodes keep their key instead of getting the plan's keystore, or an empty string
/// if there is no such reason.
QString reasonToKeepKey(const DeploymentRun &run)
{
    const ClusterPlan &plan = run.work.plan;
    const auto hasOwnKey = [](const NodeState &node) {
        return node.history.isDeployed() && hasDeployedKeystore(node.history.backups);
    };
    if (std::ranges::none_of(run.state.nodes, hasOwnKey))
        return {};
    if (!hasKeystoreFile(plan))
        return Text::tr("The plan has no keystore, so the nodes keep their key.");
    if (!QFileInfo::exists(plan.security.keystore))
        return Text::tr("The keystore is not on this computer, so the nodes keep their key.");
    const std::optional<ServerCertificate> planned =
        inspectKeystoreFile(plan.security.keystore, {}).certificate;
    const auto hasRenewedCertificate = [&planned](const NodeState &node) {
        return planned && node.certificate && node.certificate->publicKey == planned->publicKey &&
               node.certificate->expiryTime > planned->expiryTime;
    };
    return std::ranges::any_of(run.state.nodes, hasRenewedCertificate)
               ? Text::tr("The nodes keep their certificate, which is newer than the one in the "
                          "plan's keystore.")
               : QString();
}

/// Fetches a copy of the configuration files from each of `nodes`, and stores it in `run.state`.
Result<> takeSnapshots(DeploymentRun &run, const QStringList &nodes, bool withSecrets = false)
{
    const QList<NodeOutput> outputs =
        run.inspector.takeSnapshots(nodes, run.snapshotSalt, withSecrets);
    for (qsizetype i = 0; i < nodes.size(); ++i) {
        if (const std::optional<NodeFailure> &failure = outputs[i].failure) {
            run.fail(nodes[i], *failure);
            continue;
        }
        const Result<QList<Snapshot>> snapshots = readSnapshots(outputs[i].output, nodes[i]);
        if (!snapshots || snapshots->isEmpty())
            return fail(Text::tr("not all nodes returned a snapshot"), nodes[i]);
        NodeState state = *run.state.find(nodes[i]);
        state.snapshot = snapshots->first();
        run.state.update(state);
    }
    return {};
}

/// Returns the existing nodes from which new nodes copy their passwords and keystores. Fails if the
/// user has excluded such an existing node from this deployment.
Result<QStringList> findNodesToCopySecretsFrom(const DeploymentRun &run, const ClusterPlan &sources)
{
    QStringList nodesToCopyFrom;
    for (const NodePlan &node : sources.nodes) {
        if (!node.snapshot.isEmpty() || node.templateNodeId.isEmpty() ||
            run.request.skippedNodes.contains(node.id))
            continue;
        if (run.request.skippedNodes.contains(node.templateNodeId))
            return fail(Text::tr("%1 cannot be skipped: a new node takes its settings")
                            .arg(node.templateNodeId));
        if (!run.work.isPreview && !nodesToCopyFrom.contains(node.templateNodeId))
            nodesToCopyFrom.append(node.templateNodeId);
    }
    return nodesToCopyFrom;
}

/// Returns a copy of `work` in which each node that starts from its own files has a new snapshot.
/// The passwords that are missing so far make no difference for that.
Result<DeploymentInput> chooseSourceFilesForNodes(DeploymentRun &run, const DeploymentInput &work)
{
    DeploymentInput draft = work;
    draft.isPreview = true;
    addPasswordPlaceholders(draft.secrets, draft.plan);
    const auto inputWithSourceFiles = [&] {
        return run.canContinue() ? withSourceFilesForNodes(draft, run.state, run.folder.path())
                                 : draft;
    };
    return nodesNeedingSnapshots(draft, run.state)
        .and_then([&run](const QStringList &nodes) { return takeSnapshots(run, nodes); })
        .and_then(inputWithSourceFiles)
        .and_then([&](const DeploymentInput &sources) {
            return findNodesToCopySecretsFrom(run, sources.plan)
                .and_then([&](const QStringList &nodes) {
                    return nodes.isEmpty() || !run.canContinue()
                               ? Result<DeploymentInput>(sources)
                               : takeSnapshots(run, nodes, true).and_then(inputWithSourceFiles);
                });
        })
        .map([&work](const DeploymentInput &sources) {
            DeploymentInput result = work;
            result.plan = sources.plan;
            return result;
        });
}

/// Asks for the passwords of `request`, and adds them to those of the run.
Result<> requestPasswords(DeploymentRun &run, const PasswordRequest &request)
{
    if (run.callbacks.requestPasswords)
        return run.callbacks.requestPasswords(request).map(
            [&run](const Secrets &secrets) { run.work.secrets.insert(secrets); });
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
    const bool isFirstUse = request.mayGenerateAdminPassword &&
                            run.work.plan.security.hasCustomAdminPassword &&
                            !run.work.newPasswordNames.contains(kAdminPasswordName);
    const bool needsOthers = !(request.requiredNames + request.optionalNames).isEmpty();
    return (needsOthers ? requestPasswords(run, request) : Result<>()).and_then([&]() -> Result<> {
        const bool hasNoEffect = isFirstUse && hasOtherAdminPasswordInDatabase(run.work);
        if (isMissing)
            return requestPasswords(run, {.requiredNames = {kAdminPasswordName},
                                          .mayGenerateAdminPassword = isFirstUse && !hasNoEffect});
        if (hasNoEffect)
            return fail(Text::tr("Enter the administrator's present password (admin.password), or "
                                 "use a new user database. The plan's user database already has "
                                 "an administrator, so the saved password would have no effect"));
        return {};
    });
}

/// Gives `sources` the passwords that the deployment writes, and asks for those that are missing. A
/// preview uses dummy values instead.
Result<> choosePasswords(DeploymentRun &run, DeploymentInput &sources)
{
    const DeploymentPasswords chosen = selectPasswordsForSnapshots(sources);
    PasswordRequest request{.requiredNames = chosen.missing};
    if (chosen.secrets.contains(kDatabasePasswordName))
        request.optionalNames = optionalSecretNames(sources.plan);
    request.optionalNames.removeIf(
        [&chosen](const QString &name) { return chosen.secrets.contains(name); });
    request.mayGenerateAdminPassword =
        std::ranges::none_of(sources.plan.nodes, [&sources](const NodePlan &node) {
            return hasOwnAdminPassword(node.snapshot, *sources.profile);
        });
    sources.secrets = chosen.secrets;
    if (run.work.isPreview && !chosen.missing.isEmpty())
        run.notes.append(Text::tr("The deployment needs these passwords: %1.")
                             .arg(chosen.missing.join(u", "_s)));
    if (run.work.isPreview)
        return {};
    return requestAdminPasswordLast(run, request).map([&] {
        for (const QString &name : request.requiredNames + request.optionalNames) {
            if (run.work.secrets.contains(name))
                sources.secrets[name] = run.work.secrets[name];
        }
    });
}

/// Returns true if `pending` points a datasource to a database with another name.
bool usesNewDatabase(const PendingChanges &pending)
{
    const auto databaseOf = [](const QString &url) {
        return readJdbcUrl(url).value_or(DatabaseUrl()).database;
    };
    const auto changesDatabase = [&databaseOf](const Change &change) {
        return change.editId.endsWith(".url"_L1) &&
               databaseOf(change.before) != databaseOf(change.after);
    };
    return std::ranges::any_of(pending.displayedFiles, [&](const FileChange &file) {
        return std::ranges::any_of(file.changes, changesDatabase);
    });
}

/// Decides whether the run creates databases. If the nodes keep their database password, that is
/// necessary only for a new database, and only then the password is asked for.
Result<> decideOnDatabases(DeploymentRun &run, const DeploymentInput &sources)
{
    const bool hasPassword = sources.secrets.contains(kDatabasePasswordName);
    run.createsDatabases = run.request.createsDatabases && !run.work.isPreview &&
                           (hasPassword || std::ranges::any_of(run.pending, usesNewDatabase));
    PasswordRequest request{.requiredNames = databasePasswordNames(sources.plan)};
    request.requiredNames.removeIf(
        [&run](const QString &name) { return run.work.secrets.contains(name); });
    return !run.createsDatabases || request.requiredNames.isEmpty()
               ? Result<>()
               : requestPasswords(run, request);
}

/// Returns true if `node` has the cluster's ID, and a stored plan with the settings of this one.
bool hasStoredPlan(const DeploymentRun &run, const QString &node)
{
    const NodeHistory &history = run.state.find(node)->history;
    const std::optional<ClusterPlan> plan = history.storedPlan();
    return plan && history.clusterId() == run.clusterId &&
           changedSettings(*plan, run.work.plan).isEmpty();
}

/// Returns the passwords of `sources`, and the parts of its URLs. A snapshot masks a part like a
/// password, unless it knows that the part is harmless.
Secrets valuesThatSnapshotsMask(const DeploymentInput &sources)
{
    static const QRegularExpression parameterSeparator(u"[?&;]"_s);
    QStringList parts = sources.plan.deploymentSync.url.split(u'/');
    for (const DatabaseConnection &connection : sources.plan.connections)
        parts += (connection.url + u'&' + connection.urlOptions).split(parameterSeparator);
    Secrets values = sources.secrets;
    for (const QString &part : std::as_const(parts))
        values.insert(u"url "_s + part, part);
    return values;
}

/// Computes `run.pending`. `deployedFiles` has the current files of the nodes that start from the
/// product pack although they were deployed before.
Result<> findPendingChanges(DeploymentRun &run, const DeploymentInput &sources,
                            const DeployedFilesByNode &deployedFiles)
{
    for (NodeState &node : run.state.nodes) {
        if (node.snapshot)
            node.snapshot = withKnownPasswordsUnmasked(*node.snapshot, run.snapshotSalt,
                                                       valuesThatSnapshotsMask(sources));
    }
    return pendingChanges(sources, run.state).map([&](QList<PendingChanges> allPending) {
        for (PendingChanges &pending : allPending) {
            const QString &node = pending.bundle.nodeId;
            pending.changesStoredPlan = !hasStoredPlan(run, node);
            if (deployedFiles.contains(node) && !pending.bundle.unchangedFiles) {
                pending.displayedFiles =
                    fileChangesSinceDeployment(deployedFiles[node], pending.bundle.files);
                pending.displayedFiles.removeIf([&pending](const FileChange &file) {
                    return std::ranges::count(pending.files, file.path, &PendingFileChange::path) ==
                           0;
                });
            }
            if (const NodePlan &source = *sources.plan.node(node);
                source.snapshot.isEmpty() && !source.templateNodeId.isEmpty())
                run.progressForNode(node).warnings += pending.bundle.notes;
            run.pending.insert(node, pending);
        }
    });
}

/// Tells the user if the nodes keep another administrator's password than this computer remembers.
void noteKeptAdminPassword(DeploymentRun &run, const DeploymentInput &sources)
{
    const QString remembered = run.work.secrets.value(kAdminPasswordName);
    if (remembered.isEmpty() || sources.secrets.contains(kAdminPasswordName))
        return;
    const auto hasOtherPassword = [&](const NodeState &node) {
        if (!node.snapshot)
            return false;
        const Snapshot snapshot = withKnownPasswordsUnmasked(*node.snapshot, run.snapshotSalt,
                                                             {{kAdminPasswordName, remembered}});
        PackFiles files(snapshot, *sources.profile);
        return customAdminPassword(files).value_or(remembered) != remembered;
    };
    if (std::ranges::any_of(run.state.nodes, hasOtherPassword))
        run.notes.append(Text::tr("The nodes keep their administrator's password, which is not the "
                                  "one that this computer remembers."));
}

/// Returns how to get rid of a value that `plan` no longer sets. The files of an imported node are
/// never made from the product pack.
QString adviceOnKeptValues(const ClusterPlan &plan)
{
    if (std::ranges::all_of(plan.nodes, &QString::isEmpty, &NodePlan::snapshot))
        return Text::tr("Only a deployment with the product pack, the keystore and all passwords "
                        "can restore them, and only if no file was edited.");
    return Text::tr("To restore them, undo the deployment that has set them, or edit these files "
                    "on the nodes.");
}

/// Returns the files of `node` that still have values which only an earlier plan has set.
QStringList filesWithValuesOfEarlierPlans(const NodeState &node, const DeploymentInput &work)
{
    QStringList paths;
    for (const Backup &backup : node.history.backups) {
        if (const std::optional<ClusterPlan> plan = node.history.storedPlan(backup.name);
            plan && node.snapshot)
            paths += filesThatKeepWithdrawnSettings(*work.profile, *plan, work.plan, node.node,
                                                    *node.snapshot);
    }
    return paths;
}

/// Tells the user about the values that stay on nodes which start from their own files, and about
/// the new nodes that copy such files.
void noteKeptFiles(DeploymentRun &run, const DeploymentInput &sources)
{
    QStringList fileNames;
    bool lacksStoredPlan = false;
    for (const NodePlan &node : sources.plan.nodes) {
        const NodeState *state = run.state.find(node.id);
        if (state == nullptr || (node.snapshot.isEmpty() && node.templateNodeId.isEmpty()))
            continue;
        if (node.snapshot.isEmpty())
            run.notes.append(Text::tr("%1 gets the settings, the passwords, the key and the jars "
                                      "of %2.")
                                 .arg(node.id, node.templateNodeId));
        else if (state->history.storedPlan())
            fileNames += filesWithValuesOfEarlierPlans(*state, run.work);
        else
            lacksStoredPlan = lacksStoredPlan || state->history.isDeployed();
    }
    for (QString &name : fileNames)
        name = name.section(u'/', -1);
    fileNames.removeDuplicates();
    if (!fileNames.isEmpty())
        run.notes.append(Text::tr("The values that the plan no longer sets stay in effect, at "
                                  "least in these files: %1.")
                             .arg(fileNames.join(u", "_s)) +
                         u' ' + adviceOnKeptValues(run.work.plan));
    if (lacksStoredPlan)
        run.notes.append(Text::tr("The previous deployment has not stored its plan. Values that "
                                  "only that plan has set stay in effect."));
}

} // namespace

Result<> scheduleChanges(DeploymentRun &run)
{
    DeploymentInput work = run.work;
    work.replacesKey = true; // The review asks for that confirmation.
    if (const QString reason = reasonToKeepKey(run); !reason.isEmpty()) {
        run.notes.append(reason);
        work.plan.security.keystore.clear();
    }
    const std::optional<DeployedFilesByNode> deployedFiles =
        reproduceDeployedFiles(work, run.state);
    Result<DeploymentInput> sources = chooseSourceFilesForNodes(
        run, deployedFiles ? work : withDeployedFilesAsSource(work, run.state));
    if (!sources || !run.canContinue())
        return sources.map([](const DeploymentInput &) {});
    noteKeptFiles(run, *sources);
    return choosePasswords(run, *sources)
        .and_then([&] {
            noteKeptAdminPassword(run, *sources);
            return findPendingChanges(run, *sources, deployedFiles.value_or(DeployedFilesByNode()));
        })
        .and_then([&] { return decideOnDatabases(run, *sources); })
        .and_then([&run] {
            return schedule(run.work.plan, run.state,
                            {run.pending.values(), run.formerNodes, run.request.createsDatabases});
        })
        .map([&run](const Schedule &scheduled) { run.schedule = scheduled; });
}

} // namespace das
