#include "import/importedhome.h"

#include "change/computechanges.h"
#include "node/nodefiles.h"
#include "pack/snapshot.h"
#include "plan/sshvalues.h"
#include "plan/storedplan.h"
#include "rules/validate.h"
#include "support/text.h"

#include <algorithm>

namespace das {

namespace {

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

/// Returns true if `plan` has no error, and the files of no node are known to differ from it.
bool doFilesMatch(const ImportState &state, const ClusterPlan &plan)
{
    const QList<Issue> issues = validate(plan, &state.profile);
    return std::ranges::count(issues, Severity::Error, &Issue::severity) == 0 &&
           std::ranges::all_of(state.homes, [&](const ImportedInstallation &home) {
               const Result<ChangeSet> changes =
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
        const QList<Backup> backups = readBackups(*home.pack).value_or(QList<Backup>());
        for (const Backup &backup : backups) {
            if (!backup.isRestored() && !backup.isInterrupted)
                home.declaredRoles = backup.roles;
        }
        const QByteArray json = lastStoredPlan(backups);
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
    const bool hidesPurging =
        plan.eventStore.eventRetentionDays == 0 && state.plan.eventStore.eventRetentionDays > 0;
    if (hidesPurging) {
        plan.eventStore.eventRetentionDays = state.plan.eventStore.eventRetentionDays;
        for (qsizetype i = 0; i < plan.nodes.size(); ++i)
            plan.nodes[i].importedSettings = optionalSettingsOfNode(plan, i);
    }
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
