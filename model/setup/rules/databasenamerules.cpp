#include "base/plan/databases.h"
#include "base/plan/databaseurls.h"
#include "base/plan/planvalues.h"
#include "base/support/text.h"
#include "setup/rules/rules.h"
#include "setup/rules/ruletools.h"

#include <QHash>
#include <QSet>

#include <array>

namespace das {

namespace {

Fix makeValueFix(const QString &planKey, const QString &value)
{
    return {.label = Text::tr("Use %1").arg(value),
            .apply = [planKey, value](ClusterPlan &plan) { setValueAt(plan, planKey, value); }};
}

/// Returns the database that the URL names, which need not be the one in the plan.
QString nameInUrl(const WrittenUrl &written)
{
    const QString name = readUrlTemplate(written.url).value_or(UrlTemplate()).database;
    return name.isEmpty() ? written.database.name : name;
}

/// Reports that the local registry `local` is not a database of its own. If a complete URL ignores
/// the name in the plan, the issue is about that URL, unless `reportedUrlKeys` has its key already.
void reportSharedLocalRegistry(const ClusterPlan &plan, const WrittenUrl &local,
                               const QString &message, const QString &detail,
                               QSet<QString> &reportedUrlKeys, Issues &issues)
{
    if (local.urlKey.isEmpty() || nameInUrl(local) == local.database.name)
        return issues.add(
            local.nameKey, message, detail,
            makeValueFix(local.nameKey, suggestLocalDatabaseName(plan, local.nodeIndex)));
    if (reportedUrlKeys.contains(local.urlKey))
        return;
    reportedUrlKeys.insert(local.urlKey);
    const QString label = Text::tr("Write {database} in place of the name in the URL");
    const QString url = valueAt(plan, local.urlKey).value_or(PlanValue()).value.toString();
    const std::optional<UrlTemplate> corrected = readUrlTemplate(url);
    issues.add(local.urlKey, message, detail,
               corrected && !local.database.name.isEmpty()
                   ? Fix{.label = label, .apply = makeValueFix(local.urlKey, corrected->url).apply}
                   : manualFix(label));
}

/// Returns a text that is equal for the same database. A loopback address is another host for each
/// host of the nodes.
QString locationOfLocalRegistry(const ClusterPlan &plan, const WrittenUrl &local)
{
    const bool isOnOwnHost =
        !local.urlKey.isEmpty() &&
        isLoopback(
            hostsInFailoverOrder(connectionForUrl(local.url, DatabaseConnection())).first().name);
    return databaseLocation(plan, local.database) +
           (isOnOwnHost ? plan.nodes[local.nodeIndex].ip : QString());
}

void checkNodesShareLocalRegistry(const RuleInput &input, Issues &issues)
{
    const ClusterPlan &plan = input.plan;
    QHash<QString, qsizetype> nodeIndexByLocation;
    QSet<QString> reportedUrlKeys;
    for (const WrittenUrl &local : input.urls) {
        if (local.nodeIndex < 0)
            continue;
        const QString location = locationOfLocalRegistry(plan, local);
        if (!nodeIndexByLocation.contains(location)) {
            nodeIndexByLocation.insert(location, local.nodeIndex);
            continue;
        }
        reportSharedLocalRegistry(
            plan, local,
            Text::tr("%1 and %2 share the database %3")
                .arg(nodeLabel(plan, nodeIndexByLocation.value(location)),
                     nodeLabel(plan, local.nodeIndex), nameInUrl(local)),
            Text::tr("Each node needs its own database for the local registry."), reportedUrlKeys,
            issues);
    }
}

void checkLocalRegistryInSharedDatabase(const RuleInput &input, Issues &issues)
{
    const ClusterPlan &plan = input.plan;
    if (isStandalone(plan))
        return; // Such a server has one database for its registry and its users by default.
    QSet<QString> sharedLocations;
    QSet<QString> reportedUrlKeys;
    for (const WrittenUrl &written : input.urls) {
        const QString location = databaseLocation(plan, written.database);
        if (written.nodeIndex < 0)
            sharedLocations.insert(location);
        else if (sharedLocations.contains(location))
            reportSharedLocalRegistry(
                plan, written,
                Text::tr("%1 uses the shared database %2 for its local registry")
                    .arg(nodeLabel(plan, written.nodeIndex), nameInUrl(written)),
                Text::tr("Its data would mix with the data that all nodes share."), reportedUrlKeys,
                issues);
    }
}

QString titleOfSharedDatabase(const WrittenUrl &shared)
{
    return databaseTitle(shared.nameKey.section(u'/', 1, 1));
}

/// Reports one database that is used for two kinds of data, such as users and registry. Such a
/// setup works, but WSO2's guides use separate databases (facts: databases, purposes).
void checkOneDatabaseForTwoPurposes(const RuleInput &input, Issues &issues)
{
    QHash<QString, QString> titleByLocation;
    for (const WrittenUrl &shared : input.urls) {
        if (shared.nodeIndex >= 0)
            break;
        const QString location = databaseLocation(input.plan, shared.database);
        if (!titleByLocation.contains(location)) {
            titleByLocation.insert(location, titleOfSharedDatabase(shared));
            continue;
        }
        issues.add(shared.nameKey,
                   Text::tr("%1 and %2 use the same database, %3")
                       .arg(titleByLocation.value(location), titleOfSharedDatabase(shared),
                            nameInUrl(shared)),
                   Text::tr("You cannot back up or move them separately."),
                   manualFix(Text::tr("Use separate databases only for a new cluster")));
    }
}

/// Returns the plan key that names the user of `written`. On Oracle, that may be the database's
/// name.
QString userKeyOf(const ClusterPlan &plan, const WrittenUrl &written)
{
    const Database &database = written.database;
    const DatabaseConnection &connection = plan.connectionForDatabase(database);
    if (database.user.isEmpty())
        return connection.type->usesUserSchemasAsDatabases
                   ? written.nameKey
                   : connectionPlanKey(connection, "user"_L1);
    if (written.nodeIndex < 0)
        return written.nameKey.section(u'/', 0, 1) + u"/user"_s;
    return plan.nodes[written.nodeIndex].databaseUser.isEmpty()
               ? u"databases/local/user"_s
               : nodePlanKey(written.nodeIndex, "databaseUser"_L1);
}

/// Reports the names that every version of their server refuses, or with `isForSomeVersions` those
/// that only some versions refuse.
template <bool isForSomeVersions>
void checkLengthsOfNames(const RuleInput &input, Issues &issues)
{
    QSet<QString> reportedKeys;
    for (const WrittenUrl &written : input.urls) {
        const DatabaseType *type = databaseTypeOfUrl(written.url);
        if (type == nullptr)
            continue;
        const auto report = [&](const QString &planKey, const QString &name, int limit) {
            if (name.toUtf8().size() <= limit || reportedKeys.contains(planKey))
                return;
            reportedKeys.insert(planKey);
            issues.add(planKey,
                       (isForSomeVersions
                            ? Text::tr("The name %1 is too long for some versions of %2")
                            : Text::tr("The name %1 is too long for %2"))
                           .arg(name, type->title),
                       Text::tr("The limit is %1 characters.").arg(limit),
                       planKey == written.nameKey
                           ? makeValueFix(planKey, databaseNameThatFits(name, *type))
                           : manualFix(Text::tr("Enter a shorter name")));
        };
        const NameLimits &limits = type->nameLimits;
        const QString user = effectiveDatabaseUser(input.plan, written.database);
        if (!isForSomeVersions) {
            const QString name = nameInUrl(written);
            report(name == written.database.name ? written.nameKey : written.urlKey, name,
                   limits.database);
            report(userKeyOf(input.plan, written), user, limits.user);
        } else if (user.toUtf8().size() <= limits.user) {
            report(userKeyOf(input.plan, written), user, limits.userOfEveryVersion);
        }
    }
}

constexpr auto kDatabaseNameRules = std::to_array<Rule>({
    {.id = "node.database.shared",
     .severity = Severity::Error,
     .check = checkNodesShareLocalRegistry,
     .documentationSection = "registry, local registry",
     .blockedUses = kBlocksWriting},
    {.id = "node.database.of-cluster",
     .severity = Severity::Error,
     .check = checkLocalRegistryInSharedDatabase,
     .documentationSection = "registry, local registry",
     .blockedUses = kBlocksWriting},
    {.id = "database.name.shared",
     .severity = Severity::Hint,
     .check = checkOneDatabaseForTwoPurposes,
     .documentationSection = "databases, purposes"},
    {.id = "database.name.too-long",
     .severity = Severity::Error,
     .check = checkLengthsOfNames<false>,
     .documentationSection = "databases, lengths of names",
     .blockedUses = kBlocksWriting},
    {.id = "database.name.long",
     .severity = Severity::Warning,
     .check = checkLengthsOfNames<true>,
     .documentationSection = "databases, lengths of names"},
});

} // namespace

std::span<const Rule> databaseNameRules()
{
    return kDatabaseNameRules;
}

} // namespace das
