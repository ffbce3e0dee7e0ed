#include "import/importedhome.h"

#include "change/computechanges.h"
#include "pack/backups.h"
#include "pack/snapshot.h"
#include "plan/sshvalues.h"
#include "plan/storedplan.h"
#include "rules/validate.h"
#include "support/fileio.h"
#include "support/text.h"

#include <QRegularExpression>

#include <algorithm>

namespace das {

namespace {

/// Returns the backups of the installation folder `path` that were not restored, oldest first.
QList<BackupSet> appliedBackups(const QString &path)
{
    QList<BackupSet> backups = listBackups(path).value_or(QList<BackupSet>());
    backups.removeIf([](const BackupSet &backup) { return backup.state != BackupState::Applied; });
    return backups;
}

/// Returns true if every node has stored the same plan, and that plan has exactly these nodes.
bool doAllNodesShareOnePlan(const ImportState &state)
{
    const std::optional<ClusterPlan> &first = state.homes.first().storedPlan;
    return first && first->nodes.size() == state.homes.size() &&
           state.plan.nodes.size() == state.homes.size() &&
           std::ranges::all_of(state.homes, [&first](const ImportedInstallation &home) {
               return home.storedPlan && home.storedNodeIndex == home.nodeIndex &&
                      (first == home.storedPlan ||
                       changedSettings(*first, *home.storedPlan).isEmpty());
           });
}

/// Returns true if `file` changes only in parts of values that a snapshot has masked, such as an
/// unusual URL parameter. It is unknown then whether it changes at all.
bool changesOnlyMaskedText(const FileChange &file)
{
    return !file.changes.isEmpty() && std::ranges::all_of(file.changes, [](const Change &change) {
        const QSet<QString> placeholders = secretPlaceholdersIn(change.before.toUtf8());
        QString pattern = QRegularExpression::escape(change.before);
        for (const QString &placeholder : placeholders)
            pattern.replace(placeholder, u"[^&]+"_s);
        return !placeholders.isEmpty() && change.after.contains(QRegularExpression(
                                              QRegularExpression::anchoredPattern(pattern)));
    });
}

/// Returns true if `plan` has no error, and the files of no node are known to differ from it.
bool doFilesMatch(const ImportState &state, const ClusterPlan &plan)
{
    const QList<Issue> issues = validate(plan, &state.profile);
    return std::ranges::count(issues, Severity::Error, &Issue::severity) == 0 &&
           std::ranges::all_of(state.homes, [&](const ImportedInstallation &home) {
               const Result<NodeChanges> changes =
                   computeChanges(state.profile, plan, plan.nodes[home.nodeIndex], {}, *home.pack);
               return changes && std::ranges::all_of(changes->files, changesOnlyMaskedText);
           });
}

Issue jumpHostIssue(const QString &jumpHost)
{
    return {.id = u"import.jump-host"_s,
            .severity = Severity::Hint,
            .where = u"ssh/jumpHost"_s,
            .message = Text::tr("The cluster was deployed through the jump host %1").arg(jumpHost),
            .detail = Text::tr("It is not in the plan, because only the nodes have named it."),
            .fix = {Text::tr("If you trust that host, enter it as ssh/jumpHost"),
                    [jumpHost](ClusterPlan &plan) { plan.ssh.jumpHost = jumpHost; }}};
}

} // namespace

void readStoredPlans(QList<ImportedInstallation> &homes)
{
    // The nodes of a cluster usually store the same plan, which is parsed only once.
    QHash<QByteArray, std::optional<ClusterPlan>> planByJson;
    for (ImportedInstallation &home : homes) {
        QByteArray json = home.snapshot == nullptr ? QByteArray() : home.snapshot->storedPlan();
        for (const BackupSet &backup : appliedBackups(home.inspection.path)) {
            json = readRegularFile(backup.folder() + u'/' + kStoredPlanFileName).value_or(json);
            home.declaredRoles = backup.roles;
        }
        if (!planByJson.contains(json))
            planByJson.insert(json, readStoredPlan(json));
        const std::optional<ClusterPlan> &plan = planByJson[json];
        if (!plan)
            continue;
        const auto node = std::ranges::find(plan->nodes, home.endpoint, &NodePlan::endpoint);
        if (node == plan->nodes.end())
            continue;
        home.storedPlan = plan;
        home.storedNodeIndex = node - plan->nodes.begin();
        home.declaredRoles = home.declaredRoles.value_or(node->roles);
    }
}

void applyStoredNodeIds(QList<ImportedInstallation> &homes)
{
    QStringList ids;
    for (const ImportedInstallation &home : std::as_const(homes))
        ids.append(home.storedPlan ? toNodeId(home.storedPlan->nodes[home.storedNodeIndex].id)
                                   : QString());
    if (ids.contains(QString()) || QStringList(ids).removeDuplicates() > 0)
        return;
    for (qsizetype i = 0; i < homes.size(); ++i)
        homes[i].id = ids[i];
    std::ranges::stable_sort(homes, {}, &ImportedInstallation::storedNodeIndex);
}

bool adoptStoredPlan(ImportState &state)
{
    const ImportedInstallation &firstHome = state.homes.first();
    if (!firstHome.storedPlan)
        return false;
    ClusterPlan plan = *firstHome.storedPlan;
    state.plan.name = plan.name;
    if (!plan.ssh.jumpHost.isEmpty() && findInvalidSshValues(plan.ssh, {}).isEmpty())
        state.issues.append(jumpHostIssue(plan.ssh.jumpHost));
    plan.ssh.jumpHost.clear();
    if (firstHome.snapshot == nullptr) { // The folders are on this computer, and need no SSH.
        plan.ssh.user.clear();
        plan.ssh.owner.clear();
        plan.ssh.port = 0;
    }
    if (!doAllNodesShareOnePlan(state))
        return false;
    for (qsizetype i = 0; i < plan.nodes.size(); ++i) {
        plan.nodes[i].home = state.plan.nodes[i].home;
        plan.nodes[i].snapshot = state.plan.nodes[i].snapshot;
    }
    // A plan without purging matches any files, but it must not hide that the nodes delete events.
    if (plan.eventStore.eventRetentionDays == 0)
        plan.eventStore.eventRetentionDays = state.plan.eventStore.eventRetentionDays;
    if (plan.product == state.plan.product && doFilesMatch(state, plan)) {
        state.plan = plan;
        // The stored plan has the values that were masked in the files.
        state.issues.removeIf([](const Issue &issue) {
            return !secretPlaceholdersIn(issue.message.toUtf8()).isEmpty();
        });
        return true;
    }
    state.issues.append(
        {.id = u"import.stored-plan"_s,
         .severity = Severity::Hint,
         .where = u"nodes"_s,
         .message = Text::tr("The files of the nodes do not match the plan that they have stored"),
         .detail = Text::tr("The imported plan has the values of the files."),
         .fix = {Text::tr("Review the differences with `das-setup diff`")}});
    return false;
}

} // namespace das
