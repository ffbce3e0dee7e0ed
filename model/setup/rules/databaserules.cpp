#include "base/plan/databases.h"
#include "base/plan/databaseservers.h"
#include "base/support/text.h"
#include "setup/rules/rules.h"
#include "setup/rules/ruletools.h"
#include "setup/rules/urlproblems.h"

#include <algorithm>

namespace das {

namespace {

Fix makeDefaultDatabaseNameFix(const SharedDatabase &database)
{
    return {Text::tr("Use %1").arg(database.defaultDatabaseName), [&database](ClusterPlan &plan) {
                (plan.databases.*database.member).name = database.defaultDatabaseName;
            }};
}

/// Runs `check` only for a cluster, because a standalone server may keep its embedded databases.
template <void (*check)(const RuleInput &input, Issues &issues)>
void runCheckIfClustered(const RuleInput &input, Issues &issues)
{
    if (!isStandalone(input.plan))
        check(input, issues);
}

void checkMissingDatabaseNames(const RuleInput &input, Issues &issues)
{
    for (const SharedDatabase &database : sharedDatabases())
        if (!database.isEventStoreDatabase && database.isNeededBy(input.plan) &&
            !(input.plan.databases.*database.member).isPlanned())
            issues.add(database.planKeyOfDatabaseName(),
                       Text::tr("The name of the database \"%1\" is missing")
                           .arg(Text::tr(database.title)),
                       (database.tables == TableCreationMethod::ScheduledSparkScripts
                            ? Text::tr("API Manager and all nodes share it, so it must be on %1.")
                            : Text::tr("All nodes share it, so it must be on %1."))
                           .arg(input.plan.connection().type->title),
                       makeDefaultDatabaseNameFix(database));
}

void checkMissingEventStoreDatabase(const RuleInput &input, Issues &issues)
{
    for (const SharedDatabase &database : sharedDatabases())
        if (database.isEventStoreDatabase && database.isNeededBy(input.plan) &&
            !(input.plan.databases.*database.member).isPlanned())
            issues.add(
                database.planKeyOfDatabaseName(),
                Text::tr("The database of the event store is missing"),
                Text::tr("By default, it is a file on each node that other nodes cannot read."),
                makeDefaultDatabaseNameFix(database));
}

void checkInvalidDatabaseNames(const RuleInput &input, Issues &issues)
{
    for (const SharedDatabase &database : sharedDatabases()) {
        const QString name = (input.plan.databases.*database.member).name;
        if (!database.isNeededBy(input.plan) || name.isEmpty() ||
            isValidDatabaseName(name.trimmed()))
            continue;
        issues.add(database.planKeyOfDatabaseName(),
                   Text::tr("\"%1\" is not a valid database name").arg(name),
                   Text::tr("Use only letters, digits, underscores, hyphens and $."),
                   makeDefaultDatabaseNameFix(database));
    }
}

void checkMalformedJdbcUrls(const RuleInput &input, Issues &issues)
{
    for (const MalformedUrl &url : findMalformedUrls(input.plan))
        issues.add(url.planKey, url.message, Text::tr("The nodes could not use the database."),
                   manualFix(url.remedy));
}

void checkSharedDatabasesNotEmbedded(const RuleInput &input, Issues &issues)
{
    for (const SharedDatabase &database : sharedDatabases())
        if ((input.plan.databases.*database.member).isEmbedded &&
            database.existsInProduct(input.plan.product) && !database.mayUseEmbeddedH2Database)
            issues.add(database.planKeyOfDatabaseName(),
                       Text::tr("The database \"%1\" is a separate file on each node")
                           .arg(Text::tr(database.title)),
                       Text::tr("Other nodes cannot read it."),
                       {Text::tr("Move it to the database server"), [&database](ClusterPlan &plan) {
                            plan.databases.*
                                database.member = {.name = database.defaultDatabaseName};
                        }});
}

/// Reports users in the MySQL database of the statistics, which has the character set binary.
void checkUsersInStatisticsDatabase(const RuleInput &input, Issues &issues)
{
    const ClusterPlan &plan = input.plan;
    const SharedDatabase &statistics =
        *std::ranges::find(sharedDatabases(), &Databases::statistics, &SharedDatabase::member);
    if (statistics.isNeededBy(plan) && plan.databases.statistics.isPlanned() &&
        isMySql(databaseTypeOf(plan, plan.databases.statistics)) &&
        isSameUrl(jdbcUrl(plan, plan.databases.statistics), jdbcUrl(plan, plan.databases.users)))
        issues.add(
            statistics.planKeyOfDatabaseName(),
            Text::tr("User names become case-sensitive in the database of the statistics"),
            Text::tr("The statistics need the character set binary. In user tables that are "
                     "created with it, a search that ignores case misses names with capitals."),
            manualFix(Text::tr("Use separate databases only for a new cluster")));
}

/// Reports IS Analytics without a geolocation database. Its own script needs one for each sign-in.
void checkMissingGeolocationDatabase(const RuleInput &input, Issues &issues)
{
    const SharedDatabase &places =
        *std::ranges::find(sharedDatabases(), &Databases::geolocation, &SharedDatabase::member);
    if (input.profile == nullptr || !input.profile->traits.locatesSignIns ||
        places.isNeededBy(input.plan))
        return;
    issues.add(
        u"databases/geolocation"_s, Text::tr("The dashboards will show no countries"),
        Text::tr(
            "In a cluster, Spark cannot read the geolocation file of the product pack. "
            "It needs a shared database, which you fill as the troubleshooting guide describes."),
        {Text::tr("Add a geolocation database"), [&places](ClusterPlan &plan) {
             plan.databases.geolocation = {
                 .name = databaseNameThatFits(
                     databaseNameInCluster(plan.name, places.defaultDatabaseName),
                     *plan.connection().type)};
         }});
}

void checkMissingConfigRegistryPath(const RuleInput &input, Issues &issues)
{
    const QString defaultRegistryPath = defaultConfigRegistryPath(input.plan.product);
    if (!defaultRegistryPath.isEmpty() && input.plan.registry.configPath.isEmpty())
        issues.add(
            u"registry/configPath"_s,
            Text::tr("The config registry of the nodes is mounted at /_system/config"),
            Text::tr("The product that sends the events uses the same path. They would "
                     "overwrite each other's data."),
            {Text::tr("Use %1").arg(defaultRegistryPath), [defaultRegistryPath](ClusterPlan &plan) {
                 plan.registry.configPath = defaultRegistryPath;
             }});
}

constexpr Rule kDatabaseRules[] = {
    {"database.name.missing", Severity::Error, runCheckIfClustered<checkMissingDatabaseNames>,
     "databases, purposes", kBlocksAll},
    {"database.event-store.missing", Severity::Error,
     runCheckIfClustered<checkMissingEventStoreDatabase>, "databases, purposes", kBlocksAll},
    {"database.embedded", Severity::Error, runCheckIfClustered<checkSharedDatabasesNotEmbedded>,
     "databases, purposes", kBlocksAll},
    {"database.name.invalid", Severity::Error, checkInvalidDatabaseNames, "databases, jdbc url",
     kBlocksAll},
    {"database.url.format", Severity::Error, checkMalformedJdbcUrls, "databases, jdbc url",
     kBlocksAll},
    {"database.statistics.users", Severity::Warning, checkUsersInStatisticsDatabase,
     "databases, shared databases"},
    {"database.geolocation.missing", Severity::Warning,
     runCheckIfClustered<checkMissingGeolocationDatabase>, "clients, places"},
    {"registry.config-path", Severity::Hint, checkMissingConfigRegistryPath,
     "registry, config registry"},
};

} // namespace

std::span<const Rule> databaseRules()
{
    return kDatabaseRules;
}

} // namespace das
