#include "setup/services/foundvalues.h"

#include "base/plan/databases.h"
#include "base/plan/hostnames.h"
#include "base/plan/planvalues.h"
#include "base/plan/storedplan.h"
#include "base/plan/urloptions.h"
#include "base/support/text.h"
#include "setup/rules/ruletools.h"

#include <algorithm>

namespace das {

namespace {

bool isHostEntryKey(const QString &planKey)
{
    return planKey.startsWith("hosts/"_L1);
}

bool isUrlOptionsKey(const QString &planKey)
{
    return planKey.endsWith("/urlOptions"_L1);
}

/// Returns the parameter that makes the driver of `connection` require TLS, if it now only prefers
/// that (facts: databases, encryption).
std::optional<QString> parameterThatRequiresTls(const DatabaseConnection &connection)
{
    const QString &options = connection.urlOptions;
    if (!connection.url.isEmpty())
        return std::nullopt;
    if (isMySql(*connection.type) && urlOption(options, u"sslMode"_s).toUpper() == "PREFERRED"_L1)
        return u"sslMode=REQUIRED"_s;
    const QString mode = urlOption(options, u"sslmode"_s);
    if (connection.type->name == "postgresql"_L1 && urlOption(options, u"ssl"_s).isEmpty() &&
        (mode.isEmpty() || mode == "prefer"_L1))
        return u"sslmode=require"_s;
    return std::nullopt;
}

bool hasDriverEncrypted(const HostAndPort &host, const QList<ProbeReport> &reports)
{
    return std::ranges::any_of(reports, [&host](const ProbeReport &report) {
        return report.check == CheckId::Driver && readHost(report.target) == host &&
               report.facts.wasDriverRun && report.facts.isEncrypted.value_or(false);
    });
}

/// Returns true if the plan shows that no node has its files yet. The first zips or deployment
/// generate a password, whose existence the plan then records.
bool isBeforeFirstFiles(const ClusterPlan &plan)
{
    const SecurityPlan &security = plan.security;
    return (security.hasCustomAdminPassword || security.hasClusterPassword) &&
           !security.adminPasswordExists && !security.clusterPasswordExists &&
           std::ranges::none_of(plan.nodes, &NodePlan::wasImported);
}

} // namespace

CheckResult withFoundServers(CheckResult result, const QString &planKey, QStringList found,
                             const QStringList &planned)
{
    QList<HostAndPort> plannedServers;
    for (const QString &server : planned)
        plannedServers.append(readHost(server));
    found.sort();
    QStringList missing = found;
    missing.removeIf(
        [&](const QString &server) { return plannedServers.contains(readHost(server)); });
    if (missing.isEmpty())
        return result;
    result.facts.foundValues.insert(planKey, found);
    if (!planned.isEmpty()) {
        result.status = State::Warning;
        result.summary =
            Text::tr("The plan lacks these servers: %1").arg(joinFirstFewNames(missing));
        result.hint = Text::tr("The firewall rules come from the plan");
    }
    return result;
}

QVariantMap foundValuesOf(const ClusterPlan &plan, const QList<ProbeReport> &reports)
{
    QVariantMap found;
    for (const ProbeReport &report : reports)
        found.insert(report.facts.foundValues);
    for (const DatabaseConnection &connection : plan.connections) {
        const std::optional<QString> parameter = parameterThatRequiresTls(connection);
        if (parameter && std::ranges::all_of(hostsInFailoverOrder(connection),
                                             [&reports](const HostAndPort &host) {
                                                 return hasDriverEncrypted(host, reports);
                                             }))
            found.insert(connectionPlanKey(connection, "urlOptions"_L1),
                         withUrlOption(connection.urlOptions, *parameter));
    }
    return found;
}

QVariantMap valuesToEnterUnasked(const ClusterPlan &plan, QVariantMap found)
{
    if (!isBeforeFirstFiles(plan))
        return {};
    const ClusterPlan emptyPlan;
    found.removeIf([&](const QVariantMap::iterator &entry) {
        const QString &key = entry.key();
        return isHostEntryKey(key) || isUrlOptionsKey(key) ||
               valueAt(plan, key).value_or(PlanValue()).value !=
                   valueAt(emptyPlan, key).value_or(PlanValue()).value;
    });
    return found;
}

void enterFoundValues(ClusterPlan &plan, const QVariantMap &found)
{
    for (const auto &[key, value] : found.asKeyValueRange()) {
        const QString name = key.section(u'/', 1);
        if (!isHostEntryKey(key))
            setValueAt(plan, key, value);
        else if (const qsizetype index = indexOfHost(plan.hosts, name); index >= 0)
            plan.hosts[index].address = value.toString();
        else
            plan.hosts.append({.name = name, .address = value.toString()});
    }
}

Fix fixThatEnters(const QVariantMap &found)
{
    QString label = Text::tr("Enter in the plan");
    if (found.size() == 1 && isUrlOptionsKey(found.firstKey()))
        label = Text::tr("Require TLS");
    else if (found.size() == 1 && found.first().toStringList().size() == 1)
        label = Text::tr("Use %1").arg(found.first().toStringList().first());
    return {.label = label, .apply = [found](ClusterPlan &plan) { enterFoundValues(plan, found); }};
}

QString describeFoundValues(const QVariantMap &found)
{
    QStringList sentences;
    for (const auto &[key, value] : found.asKeyValueRange()) {
        if (isUrlOptionsKey(key)) {
            sentences.append(
                Text::tr("The driver has used TLS, but would also connect without it."));
            continue;
        }
        const Setting *setting = isHostEntryKey(key) ? nullptr : settingForPlanKey(key);
        QString title = key.section(u'/', 1);
        if (setting != nullptr)
            title = key == "ssh/owner"_L1 ? Text::tr("User who runs the servers")
                                          : settingTitle(*setting);
        sentences.append(Text::tr("%1: %2.").arg(title, joinFirstFewNames(value.toStringList())));
    }
    return sentences.join(u' ');
}

} // namespace das
