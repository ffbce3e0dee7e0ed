#include "base/plan/databases.h"
#include "base/plan/planvalues.h"
#include "base/plan/storedplan.h"
#include "base/support/text.h"
#include "setup/rules/rules.h"

namespace das {

namespace {

/// Returns the keys that have no effect with the plan's product, or their beginnings.
QStringList keysUnusedByProduct(const ProductProfile &profile)
{
    QStringList keys;
    for (const SharedDatabase &database : sharedDatabases()) {
        if (!database.existsInProduct(profile.id))
            keys.append(u"databases/%1/"_s.arg(database.key));
    }
    return keys;
}

/// Returns the keys that have no effect because of other values of `plan`, or their beginnings. The
/// keys of HDFS and the database host have their own rules.
QStringList keysUnusedByPlan(const ClusterPlan &plan)
{
    QStringList keys;
    if (plan.eventStore.kind == EventStoreKind::HBase)
        keys.append(u"databases/eventStore/"_s);
    else
        keys += {u"eventStore/hbaseMaster"_s,   u"eventStore/backupMasters"_s,
                 u"eventStore/regionServers"_s, u"eventStore/dataNodes"_s,
                 u"eventStore/zookeeper"_s,     u"eventStore/znodeParent"_s};
    if (plan.deploymentSync.kind == DeploymentSyncKind::None)
        keys.append(u"deploymentSync/"_s);
    bool hasMySql = false;
    for (const DatabaseConnection &connection : plan.connections) {
        hasMySql = hasMySql || isMySql(*connection.type);
        if (connection.type->usesUserSchemasAsDatabases)
            keys.append(connectionPlanKey(connection, "urlOptions"_L1));
        else
            keys += {connectionPlanKey(connection, "service"_L1),
                     connectionPlanKey(connection, "sid"_L1)};
        if (connection.type->name != "sqlserver"_L1)
            keys.append(connectionPlanKey(connection, "instance"_L1));
    }
    if (!hasMySql)
        keys.append(u"eventStore/innoDb"_s);
    return keys;
}

/// Adds one issue for all values that begin with one of `prefixes` and differ from their defaults.
/// Their titles replace %1 in `message`, and the detail lists their keys.
void reportValues(ClusterPlan plan, const QStringList &prefixes, const QString &message,
                  Issues &issues)
{
    plan.nodes.clear();
    ClusterPlan defaults;
    defaults.connections.clear();
    for (const DatabaseConnection &connection : std::as_const(plan.connections))
        defaults.connections.emplaceBack().name = connection.name;
    QStringList keys;
    for (const PlanValue &value : allPlanValues(plan)) {
        const auto isPrefix = [&value](const QString &prefix) {
            return value.key.startsWith(prefix);
        };
        if (std::ranges::any_of(prefixes, isPrefix) &&
            value.value != valueAt(defaults, value.key).value_or(value).value)
            keys.append(value.key);
    }
    const auto reset = [keys, defaults](ClusterPlan &changed) {
        for (const PlanValue &value : allPlanValues(defaults)) {
            if (keys.contains(value.key))
                setValueAt(changed, value.key, value.value);
        }
    };
    if (keys.isEmpty())
        return;
    ClusterPlan planAfterReset = plan;
    reset(planAfterReset);
    QStringList titles;
    for (const SettingChange &change : changedSettings(plan, planAfterReset))
        titles.append(u'"' + change.title + u'"');
    const QString messageWithTitles = titles.isEmpty()
                                          ? Text::tr("The plan has a value that it does not use")
                                          : message.arg(titles.join(u", "_s));
    issues.add(keys.first(), messageWithTitles,
               Text::tr("Keys in the plan file: %1").arg(keys.join(u", "_s)),
               {Text::tr("Remove the value"), reset});
}

void checkKeysUnusedByProduct(const RuleInput &input, Issues &issues)
{
    if (input.profile != nullptr)
        reportValues(input.plan, keysUnusedByProduct(*input.profile),
                     Text::tr("This product does not use %1"), issues);
}

void checkKeysUnusedByPlan(const RuleInput &input, Issues &issues)
{
    reportValues(input.plan, keysUnusedByPlan(input.plan),
                 Text::tr("With its other settings, the plan does not use %1"), issues);
}

constexpr Rule kUnusedKeyRules[] = {
    {"key.unsupported", Severity::Warning, checkKeysUnusedByProduct, "files, values"},
    {"key.unused", Severity::Hint, checkKeysUnusedByPlan, "files, values"},
};

} // namespace

std::span<const Rule> unusedKeyRules()
{
    return kUnusedKeyRules;
}

} // namespace das
