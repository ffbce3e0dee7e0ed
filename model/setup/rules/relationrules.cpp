#include "base/support/text.h"
#include "setup/rules/rules.h"
#include "setup/rules/ruletools.h"

#include <algorithm>
#include <array>

namespace das {

namespace {

/// Returns the hosts, or none for a trial, whose nodes are all on one machine. It also returns none
/// while the address of a node is invalid, which another rule reports.
QList<PlanHost> hostsUnlessTrial(const RuleInput &input)
{
    const QList<PlanHost> &hosts = input.hosts;
    const bool isTrial = hosts.size() < 2 || hosts[1].nodeIndexes.isEmpty();
    return !isTrial && std::ranges::all_of(input.plan.nodes, isIpv4, &NodePlan::ip)
               ? hosts
               : QList<PlanHost>();
}

QStringList nodeLabels(const ClusterPlan &plan, const QList<qsizetype> &indexes)
{
    QStringList labels;
    for (const qsizetype i : indexes)
        labels.append(nodeLabel(plan, i));
    return labels;
}

void checkAllNodesOnOneHost(const RuleInput &input, Issues &issues)
{
    const ClusterPlan &plan = input.plan;
    const PlanHost host = input.hosts.value(0);
    if (plan.nodes.size() > 1 && host.nodeIndexes.size() == plan.nodes.size() &&
        !isLoopback(host.identity))
        issues.add(nodePlanKey(1, "ip"_L1), Text::tr("All nodes run on %1").arg(host.identity),
                   Text::tr("That suits a trial. The whole cluster stops with this host."),
                   manualFix(Text::tr("For production, give each node its own host")));
}

void checkRolesOnOneHost(const RuleInput &input, Issues &issues)
{
    const ClusterPlan &plan = input.plan;
    for (const PlanHost &host : hostsUnlessTrial(input)) {
        for (const Role role : host.nodeIndexes.size() > 1 ? allRoles() : QList<Role>()) {
            QList<qsizetype> peers = host.nodeIndexes;
            peers.removeIf([&](qsizetype i) { return !plan.nodes[i].roles.testFlag(role); });
            if (peers.size() < 2 || peers.size() < plan.nodesWith(role).size())
                continue;
            issues.add(
                nodePlanKey(peers.last(), "ip"_L1),
                Text::tr("%1 share one host").arg(joinFirstFewNames(nodeLabels(plan, peers))),
                Text::tr("No other node has their role, so none can take over if %1 fails.")
                    .arg(host.identity),
                manualFix(Text::tr("Give %1 another host").arg(nodeLabel(plan, peers.last()))));
            break;
        }
    }
}

void checkServicesOnHostsOfNodes(const RuleInput &input, Issues &issues)
{
    for (const PlanHost &host : hostsUnlessTrial(input)) {
        QStringList reportedKeys;
        for (const ExternalServer &server :
             host.nodeIndexes.isEmpty() ? QList<ExternalServer>() : host.servers) {
            const bool hasOnlyLocalRegistries =
                server.kind == ExternalServer::Kind::Database &&
                std::ranges::none_of(server.databases, &ServedDatabase::shared);
            // The rule cluster.public-name.node judges the load balancer.
            if (server.kind == ExternalServer::Kind::LoadBalancer || hasOnlyLocalRegistries ||
                reportedKeys.contains(server.where))
                continue;
            reportedKeys.append(server.where);
            issues.add(
                server.where,
                Text::tr("%1 is on the host of %2")
                    .arg(server.purpose,
                         joinFirstFewNames(nodeLabels(input.plan, host.nodeIndexes))),
                Text::tr("If %1 fails, the other nodes lose this server too.").arg(host.identity),
                manualFix(Text::tr("Check the address, or give the server its own host")));
        }
    }
}

/// Returns true if the plan shows that two names of one host are aliases. Either one is the short
/// form of the other, or they are those of different services.
bool areAliases(const QString &name, const QString &other, const QList<ExternalServer> &servers)
{
    if (QString(name + u'.').startsWith(other + u'.', Qt::CaseInsensitive) ||
        other.startsWith(name + u'.', Qt::CaseInsensitive))
        return true;
    const auto serversNamed = [&servers](const HostName &host) {
        QList<ExternalServer> named = servers;
        named.removeIf([&host](const ExternalServer &server) { return host != server.host; });
        return named;
    };
    const QList<ExternalServer> own = serversNamed(name);
    const QList<ExternalServer> others = serversNamed(other);
    if (!std::ranges::all_of(own + others, &ExternalServer::isOfHadoop))
        return true;
    return !own.isEmpty() && !others.isEmpty() &&
           std::ranges::find_first_of(own, others, &ExternalServer::isPeerOf) == own.end();
}

void reportSharedAddress(const QString &where, const QString &first, const QString &second,
                         IssueFlags flags, Issues &issues)
{
    issues.add(where, Text::tr("%1 and %2 have the same address").arg(first, second),
               Text::tr("If they are two hosts, the nodes never reach one of them. Otherwise both "
                        "stop together."),
               manualFix(Text::tr("Check the address of %1").arg(second)), flags);
}

/// Reports the entries of the table of hosts that lead to `host`, and returns true if there are
/// any.
bool reportHadoopNamesOfHost(const ClusterPlan &plan, const PlanHost &host, Issues &issues)
{
    bool hasReported = false;
    QStringList names;
    for (const HostEntry &entry : plan.hosts) {
        if (entry.address != host.identity || isIpv4(entry.name))
            continue;
        const auto other = std::ranges::find_if(names, [&](const QString &name) {
            return !areAliases(entry.name, name, host.servers);
        });
        if (other != names.end()) {
            reportSharedAddress(u"hosts/"_s + entry.name, *other, entry.name,
                                IssueFlag::AboutHadoopHost, issues);
            hasReported = true;
        }
        names.append(entry.name);
    }
    return hasReported;
}

void checkNamesWithOneAddress(const RuleInput &input, Issues &issues)
{
    const bool usesHadoop = input.plan.eventStore.kind == EventStoreKind::HBase;
    for (const PlanHost &host : hostsUnlessTrial(input)) {
        if (usesHadoop && host.nodeIndexes.isEmpty() &&
            reportHadoopNamesOfHost(input.plan, host, issues))
            continue;
        const auto twice = std::ranges::adjacent_find(
            host.servers, [](const ExternalServer &server, const ExternalServer &next) {
                return server.isPeerOf(next) && server.port == next.port &&
                       HostName(server.host) != next.host;
            });
        if (twice != host.servers.end())
            reportSharedAddress(twice->where, twice->host, std::next(twice)->host, {}, issues);
    }
}

/// Returns true if `value` contains `name`, and not merely a name with a longer number.
bool containsName(const QString &value, const QString &name)
{
    const qsizetype position =
        name.isEmpty() ? -1 : value.lastIndexOf(name, -1, Qt::CaseInsensitive);
    const qsizetype end = position + name.size();
    return position >= 0 && (end == value.size() || !value[end].isDigit());
}

/// A value of a node or a database, with the word that such a value usually contains.
struct NamedValue {
    QString where;
    QString owner;
    QString usualWord;
    QString value;
};

/// Reports each two `values` that contain each other's word, and not their own.
void reportSwappedValues(QList<NamedValue> values, Issues &issues)
{
    values.removeIf([](const NamedValue &each) {
        return each.value.isEmpty() || containsName(each.value, each.usualWord);
    });
    for (auto first = values.cbegin(); first != values.cend(); ++first) {
        const auto second =
            std::find_if(first + 1, values.cend(), [&first](const NamedValue &other) {
                return containsName(first->value, other.usualWord) &&
                       containsName(other.value, first->usualWord);
            });
        if (second != values.cend())
            issues.add(
                first->where,
                Text::tr("%1 and %2 seem to have swapped a value").arg(first->owner, second->owner),
                Text::tr("%1 has %2, and %3 has %4.")
                    .arg(first->owner, first->value, second->owner, second->value),
                manualFix(Text::tr("Check both values")));
    }
}

void checkSwappedValuesOfNodes(const RuleInput &input, Issues &issues)
{
    struct NodeText {
        QLatin1StringView key;
        QString NodePlan::*member;
    };
    for (const auto &[key, member] :
         {NodeText{.key = "hostName"_L1, .member = &NodePlan::hostName},
          NodeText{.key = "managementHostName"_L1, .member = &NodePlan::managementHostName},
          NodeText{.key = "database"_L1, .member = &NodePlan::database},
          NodeText{.key = "home"_L1, .member = &NodePlan::home}}) {
        QList<NamedValue> values;
        for (const NodePlan &node : input.plan.nodes)
            values.append({.where = nodePlanKey(values.size(), key),
                           .owner = node.id,
                           .usualWord = node.id,
                           .value = node.*member});
        reportSwappedValues(values, issues);
    }
}

void checkSwappedDatabases(const RuleInput &input, Issues &issues)
{
    QList<NamedValue> values;
    for (const SharedDatabase &shared : sharedDatabases()) {
        if (shared.isNeededBy(input.plan))
            values.append({.where = shared.planKeyOfDatabaseName(),
                           .owner = databaseTitle(shared.key),
                           .usualWord = shared.defaultDatabaseName,
                           .value = (input.plan.databases.*shared.member).name});
    }
    reportSwappedValues(values, issues);
}

constexpr const char *kHostFailureFacts = "clustering, failure of a host";

constexpr auto kRelationRules = std::to_array<Rule>({
    {.id = "host.all-nodes",
     .severity = Severity::Hint,
     .check = checkAllNodesOnOneHost,
     .documentationSection = kHostFailureFacts},
    {.id = "host.whole-role",
     .severity = Severity::Warning,
     .check = checkRolesOnOneHost,
     .documentationSection = kHostFailureFacts},
    {.id = "host.service",
     .severity = Severity::Warning,
     .check = checkServicesOnHostsOfNodes,
     .documentationSection = kHostFailureFacts},
    {.id = "hosts.address.shared",
     .severity = Severity::Warning,
     .check = checkNamesWithOneAddress,
     .documentationSection = kHostFailureFacts},
    {.id = "node.values.swapped",
     .severity = Severity::Warning,
     .check = checkSwappedValuesOfNodes,
     .documentationSection = "clustering, host names"},
    {.id = "database.name.swapped",
     .severity = Severity::Warning,
     .check = checkSwappedDatabases,
     .documentationSection = "databases, purposes"},
});

} // namespace

std::span<const Rule> relationRules()
{
    return kRelationRules;
}

} // namespace das
