#include "operate/import/importedhome.h"

#include "base/plan/planjson.h"
#include "base/plan/planvalues.h"
#include "base/plan/sshvalues.h"
#include "base/plan/storedplan.h"
#include "base/support/text.h"
#include "setup/change/planapplier.h"
#include "setup/records/nodeagreement.h"
#include "setup/rules/validate.h"

#include <algorithm>

namespace das {

namespace {

using Homes = QList<const ImportedInstallation *>;

bool haveSamePlan(const ImportedInstallation &one, const ImportedInstallation &other)
{
    return one.storedPlan && other.storedPlan &&
           (one.storedPlan == other.storedPlan ||
            changedSettings(*one.storedPlan, *other.storedPlan).isEmpty());
}

/// Compares the records of the imported nodes, and warns of each that has missed a deployment.
NodeAgreement compareImportedNodes(ImportState &state, const ClusterPlan &plan)
{
    QMap<QString, NodeHistory> histories;
    for (const ImportedInstallation &home : std::as_const(state.homes))
        histories.insert(home.id, home.history);
    NodeAgreement agreement = compareNodeHistories(plan, histories);
    for (const ImportedInstallation &home : std::as_const(state.homes)) {
        if (agreement.missedDeployments.contains(home.id))
            state.addIssue(
                home, {home.path},
                {u"import.missed-deployment"_s,
                 Text::tr("%1: %2").arg(home.id, agreement.missedDeployments[home.id].text()),
                 Text::tr("Its settings and its passwords may be out of date."),
                 Text::tr("Check the imported values, then deploy the plan"), Severity::Warning});
    }
    return agreement;
}

/// Returns true if all `witnesses` have stored the same plan, and no imported node contradicts it.
/// An older plan is no contradiction if several nodes have the newer one.
bool isPlanConfirmed(const ImportState &state, const Homes &witnesses)
{
    const ImportedInstallation &first = *witnesses.first();
    return state.plan.nodes.size() == state.homes.size() &&
           std::ranges::all_of(state.homes, [&](const ImportedInstallation &home) {
               const NodePlan *node = first.storedPlan->node(home.id);
               const bool isOutvoted = witnesses.size() > 1 && !witnesses.contains(&home);
               return node != nullptr && node->endpoint() == home.endpoint &&
                      (isOutvoted || haveSamePlan(first, home));
           });
}

/// Returns true if the files of no witness are known to differ from `plan`.
bool doFilesMatch(const ImportState &state, const Homes &witnesses, const ClusterPlan &plan)
{
    return plan.product == state.plan.product &&
           std::ranges::all_of(witnesses, [&](const ImportedInstallation *home) {
               const Result<ChangeSet> changes =
                   applyPlan(state.profile, plan, *plan.node(home->id), {}, *home->pack);
               return changes && changes->files.isEmpty();
           });
}

Issue jumpHostIssue(const QString &jumpHost)
{
    return {.id = u"import.jump-host"_s,
            .severity = Severity::Hint,
            .where = u"ssh/jumpHost"_s,
            .message = Text::tr("The cluster was deployed through the jump host %1").arg(jumpHost),
            .detail = Text::tr("It is not in the plan, because only the nodes have named it. Use "
                               "it only if you trust that host (ssh/jumpHost in the plan file)."),
            .fix = {Text::tr("Use this jump host"),
                    [jumpHost](ClusterPlan &plan) { plan.ssh.jumpHost = jumpHost; }}};
}

/// Removes from `ssh` what the `witnesses` cannot be trusted with, and reports it.
void removeUntrustedSignIn(ImportState &state, const Homes &witnesses, SshPlan &ssh)
{
    const auto doAllName = [&](auto SshPlan::*setting) {
        return std::ranges::all_of(witnesses, [&](const ImportedInstallation *home) {
            return home->storedPlan && home->storedPlan->ssh.*setting == ssh.*setting;
        });
    };
    const bool isValid = findInvalidSshValues(ssh, {}).isEmpty();
    if (!ssh.jumpHost.isEmpty() && isValid)
        state.issues.append(jumpHostIssue(ssh.jumpHost));
    ssh.jumpHost.clear();
    const bool needsSsh = witnesses.first()->origin() != witnesses.first()->path;
    const bool isUserConfirmed = witnesses.size() > 1 && doAllName(&SshPlan::user);
    if (needsSsh && !isUserConfirmed && !ssh.user.isEmpty() && isValid)
        state.issues.append(
            {.id = u"import.ssh-user"_s,
             .severity = Severity::Hint,
             .where = u"ssh/user"_s,
             .message = Text::tr("According to %1, the cluster was deployed as the SSH user %2")
                            .arg(witnesses.first()->id, ssh.user),
             .detail = Text::tr("It is not in the plan, because no other node confirms it. Use it "
                                "only if that is your user (ssh/user in the plan file)."),
             .fix = {Text::tr("Use this SSH user"),
                     [user = ssh.user](ClusterPlan &plan) { plan.ssh.user = user; }},
             .flags = IssueFlag::UnconfirmedSshUser});
    if (!needsSsh || !isUserConfirmed)
        ssh.user.clear();
    if (!needsSsh || !doAllName(&SshPlan::owner))
        ssh.owner.clear();
    if (!needsSsh || !doAllName(&SshPlan::port))
        ssh.port = 0;
}

/// Makes `plan` the imported plan. It can have more nodes than were read, and another order.
void replacePlan(ImportState &state, const ClusterPlan &plan)
{
    QHash<QString, QString> newNodeKeys;
    for (ImportedInstallation &home : state.homes) {
        const QString oldKey = home.nodePlanKey();
        home.nodeIndex = std::ranges::find(plan.nodes, home.id, &NodePlan::id) - plan.nodes.begin();
        newNodeKeys[oldKey] = home.nodePlanKey();
    }
    const auto renumbered = [&newNodeKeys](const QString &key) -> QString {
        const QString node = key.section(u'/', 0, 1);
        return newNodeKeys.value(node, node) + key.sliced(node.size());
    };
    // The files match the plan, so each member that they list is one of its nodes.
    state.issues.removeIf([](const Issue &issue) { return issue.has(IssueFlag::UnknownMember); });
    for (Issue &issue : state.issues)
        issue.where = renumbered(issue.where);
    const QMap<QString, FileLocation> locations = std::exchange(state.fileLocationByPlanKey, {});
    for (const auto &[key, location] : locations.asKeyValueRange())
        state.fileLocationByPlanKey.insert(renumbered(key), location);
    state.plan = plan;
}

void reportUnconfirmedPlan(ImportState &state, const Homes &witnesses)
{
    QStringList names;
    for (const NodePlan &node : std::as_const(state.plan.nodes)) {
        if (std::ranges::count(witnesses, node.id, &ImportedInstallation::id) == 0)
            names.append(KnownNode{node.id, node.ip, node.home}.displayName());
    }
    QString detail = Text::tr("The plan is the newest one that the other nodes have stored.");
    QStringList values;
    for (const PlanValue &value :
         witnesses.size() == 1 ? allPlanValues(state.plan) : QList<PlanValue>()) {
        if ((value.key.startsWith("hosts/"_L1) || value.key == "cluster/javaHome"_L1) &&
            !value.value.toString().isEmpty())
            values.append(value.key + u'=' + value.value.toString());
    }
    if (!values.isEmpty())
        detail +=
            u' ' +
            Text::tr("No file confirms these values, which a deployment applies to every host: %1")
                .arg(values.join(u", "_s));
    if (!names.isEmpty())
        state.issues.append(
            {.id = u"import.unconfirmed"_s,
             .severity = Severity::Warning,
             .where = u"nodes"_s,
             .message =
                 Text::tr("These nodes could not confirm the plan: %1").arg(names.join(u", "_s)),
             .detail = detail,
             .fix = {Text::tr("Check their addresses. When they respond, open the Review page, or "
                              "run `das-setup diff`")}});
}

/// Gives the imported connections the pool settings that all nodes have stored. The import does not
/// read them from the files, and without them the next deployment would take them back.
void keepStoredPoolSettings(ImportState &state)
{
    for (qsizetype i = 0; i < state.plan.connections.size(); ++i) {
        const auto storedPool = [i](const ImportedInstallation &home) {
            return home.storedPlan ? home.storedPlan->connections.value(i).pool : QVariantMap();
        };
        const QVariantMap pool = storedPool(state.homes.first());
        if (std::ranges::count(state.homes, pool, storedPool) == state.homes.size())
            state.plan.connections[i].pool = pool;
    }
}

/// Returns what `stored` has in the place of `value`, which is a value of `plan`. Nodes are matched
/// by their ID.
QVariant storedValue(const std::optional<ClusterPlan> &stored, const ClusterPlan &plan,
                     const PlanValue &value)
{
    if (!stored)
        return {};
    if (value.key.startsWith("nodes/"_L1)) {
        const NodePlan *node = stored->node(plan.nodes[value.key.section(u'/', 1, 1).toInt()].id);
        return node != nullptr ? value.setting->accessor.read(node) : QVariant();
    }
    return valueAt(*stored, value.key).value_or(PlanValue()).value;
}

/// Gives the imported plan the settings of the hosts, which no file of the product shows, as far as
/// several nodes have stored them and all agree.
void keepStoredHostSettings(ImportState &state)
{
    const std::optional<ClusterPlan> &first = state.homes.first().storedPlan;
    if (!first || state.homes.size() < 2)
        return;
    if (std::ranges::all_of(state.homes, [&first](const ImportedInstallation &home) {
            return home.storedPlan && home.storedPlan->hosts == first->hosts;
        }))
        state.plan.hosts = first->hosts;
    for (const PlanValue &value : allPlanValues(state.plan)) {
        if (value.setting->scope != SettingScope::Hosts || value.setting == &hostAddressSetting())
            continue;
        const QVariant stored = storedValue(first, state.plan, value);
        if (stored.isValid() &&
            std::ranges::all_of(state.homes, [&](const ImportedInstallation &home) {
                return storedValue(home.storedPlan, state.plan, value) == stored;
            }))
            setValueAt(state.plan, value.key, stored);
    }
}

/// Returns the stored plan in `json`. One of an older format gets the guard of the event ports, as
/// it does when its author opens it.
std::optional<ClusterPlan> readPlanToImport(const QByteArray &json)
{
    std::optional<ClusterPlan> plan = readStoredPlan(json);
    if (plan)
        plan->cluster.closesEventPorts = planFromJson(json, {}).value().cluster.closesEventPorts;
    return plan;
}

Issue contradictedPlanIssue(const QString &message)
{
    return {
        .id = u"import.stored-plan"_s,
        .severity = Severity::Hint,
        .where = u"nodes"_s,
        .message = message,
        .detail = Text::tr("The imported plan has the values of the files."),
        .fix = {Text::tr("Review the differences: open the Review page, or run `das-setup diff`")}};
}

/// Enters into a `node` of the stored plan where it was `imported` from, which is null if it was
/// not read.
void noteOrigin(NodePlan &node, const NodePlan *imported)
{
    if (imported == nullptr) {
        node.importedFrom = node.ip + u':' + node.home;
        return;
    }
    // A folder on this computer says nothing about the path on the node's host.
    const bool isLocalFolder = imported->importedFrom == imported->home;
    node.home = isLocalFolder ? node.home : imported->home;
    node.localFolder =
        isLocalFolder && node.home != imported->home ? imported->home : imported->localFolder;
    node.importedFrom = imported->importedFrom;
    node.importedSettings = imported->importedSettings;
}

} // namespace

void readStoredPlans(QList<ImportedInstallation> &homes)
{
    // The nodes of a cluster usually store the same plan, which is parsed only once.
    QHash<QByteArray, std::optional<ClusterPlan>> planByJson;
    for (ImportedInstallation &home : homes) {
        home.history = readHistoryOfFiles(*home.pack, {});
        if (!home.history.bundles.isEmpty())
            home.declaredRoles = home.history.installed().roles;
        const QByteArray json = home.history.installed().plan;
        if (!planByJson.contains(json))
            planByJson.insert(json, readPlanToImport(json));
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
    const auto hasPlan = [](const ImportedInstallation &home) {
        return home.storedPlan.has_value();
    };
    const auto anyHome = std::ranges::find_if(std::as_const(state.homes), hasPlan);
    if (anyHome == state.homes.cend())
        return false;
    const NodeAgreement agreement = compareImportedNodes(state, anyHome->storedPlan.value());
    Homes witnesses;
    for (const ImportedInstallation &home : std::as_const(state.homes)) {
        if (hasPlan(home) && agreement.referenceNodes.contains(home.id))
            witnesses.append(&home);
    }
    ClusterPlan plan = (witnesses.isEmpty() ? *anyHome : *witnesses.first()).storedPlan.value();
    state.plan.name = plan.name;
    keepStoredPoolSettings(state);
    keepStoredHostSettings(state);
    if (!witnesses.isEmpty())
        removeUntrustedSignIn(state, witnesses, plan.ssh);
    if (witnesses.isEmpty() || !agreement.foreignNodes.isEmpty() ||
        !isPlanConfirmed(state, witnesses)) {
        state.issues.append(
            contradictedPlanIssue(Text::tr("The nodes have not all stored the same plan")));
        return false;
    }
    // Only ciphertool.sh turns the vault on, so the stored plan does not show it.
    plan.cluster.usesSecureVault = state.plan.cluster.usesSecureVault;
    // The agreement to plain HTTP is not stored, but the nodes already send the password that way.
    plan.deploymentSync.allowsPlainHttp = usesPlainHttp(plan.deploymentSync);
    // A plan without purging matches any files, but it must not hide that the nodes delete events.
    const bool hidesPurging =
        plan.eventStore.eventRetentionDays == 0 && state.plan.eventStore.eventRetentionDays > 0;
    if (hidesPurging)
        plan.eventStore.eventRetentionDays = state.plan.eventStore.eventRetentionDays;
    for (qsizetype i = 0; i < plan.nodes.size(); ++i) {
        NodePlan &node = plan.nodes[i];
        noteOrigin(node, state.plan.node(node.id));
        if (hidesPurging)
            node.importedSettings += optionalSettingsOfNode(plan, i);
    }
    if (const QList<Issue> issues = validate(plan, &state.profile);
        !issues.isEmpty() && issues.first().severity == Severity::Error) {
        state.issues.append(
            contradictedPlanIssue(Text::tr("The plan that the nodes have stored has an error: %1")
                                      .arg(issues.first().message)));
        return false;
    }
    if (!doFilesMatch(state, witnesses, plan)) {
        state.issues.append(contradictedPlanIssue(
            Text::tr("The files of the nodes do not match the plan that they have stored")));
        return false;
    }
    replacePlan(state, plan);
    reportUnconfirmedPlan(state, witnesses);
    return true;
}

} // namespace das
