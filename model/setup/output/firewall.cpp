#include "setup/output/firewall.h"

#include "base/plan/hostnames.h"
#include "base/support/languages.h"
#include "setup/drawing/networkcards.h"

namespace das {

namespace {

QByteArray csvLine(const QStringList &cells)
{
    QStringList quoted;
    for (QString cell : cells)
        quoted.append(u'"' + cell.replace(u'"', u"\"\""_s) + u'"');
    return quoted.join(u',').toUtf8() + '\n';
}

/// The source or the destination of a firewall rule.
struct FirewallEndpoint {
    QString name;
    QStringList addresses;
};

/// Returns the label and the addresses of `nodes` for a firewall rule. The label is "all nodes", a
/// role followed by "nodes", or a list of node IDs.
FirewallEndpoint firewallEndpointForNodes(const ClusterPlan &plan, const QList<qsizetype> &indexes)
{
    QList<NodePlan> nodes;
    QStringList ids;
    QStringList addresses;
    for (const qsizetype i : indexes) {
        const NodePlan &node = nodes.emplaceBack(plan.nodes[i]);
        ids.append(node.id);
        addresses.append(node.ip);
    }
    addresses.removeDuplicates();
    if (nodes.size() == plan.nodes.size())
        return {u"all nodes"_s, addresses};
    for (const Role role : allRoles()) {
        if (plan.nodesWith(role) == nodes)
            return {roleName(role) + u" nodes"_s, addresses};
    }
    return {ids.join(u' '), addresses};
}

struct FirewallRule {
    FirewallEndpoint from;
    FirewallEndpoint to;
    QString port;
    QString purpose;
    Encryption encryption = Encryption::NotKnown;

    QStringList cells() const
    {
        return {
            from.name, to.name, port, purpose, from.addresses.join(u' '), to.addresses.join(u' ')};
    }
    /// Returns the addresses of `from`, or else its name, such as "clients".
    QStringList sources() const
    {
        return from.addresses.isEmpty() ? QStringList(from.name) : from.addresses;
    }
};

QStringList firewallHeadings()
{
    return {u"from"_s, u"to"_s, u"port"_s, u"why"_s, u"from addresses"_s, u"to addresses"_s};
}

FirewallEndpoint sourceOfRule(const ClusterPlan &plan, const Connection &connection)
{
    switch (connection.source) {
    case Connection::Source::Publishers:
        return {.name = u"clients"_s, .addresses = {}};
    case Connection::Source::Users:
        return {.name = u"users"_s, .addresses = {}};
    case Connection::Source::Nobody:
        return {.name = u"KEEP CLOSED"_s, .addresses = {}};
    case Connection::Source::Nodes:
        break;
    }
    return firewallEndpointForNodes(plan, connection.fromNodes);
}

QList<FirewallRule> firewallRules(const ClusterPlan &plan, const QList<Connection> &connections)
{
    QList<FirewallRule> rules;
    for (const Connection &connection : connections) {
        const std::optional<ExternalServer> &server = connection.server;
        FirewallRule rule{
            .from = sourceOfRule(plan, connection),
            .to = server ? FirewallEndpoint{.name = server->host,
                                            .addresses = {listedAddressOrName(plan, server->host)}}
                         : firewallEndpointForNodes(plan, connection.toNodes),
            .port = connection.port(),
            .purpose = connection.purpose(),
            .encryption = connection.encryption};
        if (connection.source == Connection::Source::Nobody)
            rule.purpose += u": no other host needs it, and it has no sign-in or no encryption"_s;
        if (server && (server->host.isEmpty() || server->port.isEmpty()))
            rule.purpose += u": NOT KNOWN, ask its administrator"_s;
        if (rule.from.addresses.size() != 1 || rule.from.addresses != rule.to.addresses)
            rules.append(rule);
    }
    return rules;
}

/// Returns the part of `whole` that has only `addresses`.
FirewallEndpoint partOfEndpoint(const FirewallEndpoint &whole, const QStringList &addresses)
{
    if (whole.addresses.isEmpty() || addresses == whole.addresses)
        return whole;
    return {.name = addresses.join(u' '), .addresses = addresses};
}

/// Returns the parts of `rule` that allow a connection which none of `others` allows. So a host
/// that keeps its port is neither added nor removed.
QList<FirewallRule> partsNotCovered(const FirewallRule &rule, const QList<FirewallRule> &others)
{
    QMap<QStringList, QStringList> targetsBySources;
    for (const QString &target : rule.to.addresses) {
        QStringList sources = rule.sources();
        for (const FirewallRule &other : others) {
            if (other.port == rule.port && other.to.addresses.contains(target))
                sources.removeIf([covered = other.sources()](const QString &source) {
                    return covered.contains(source);
                });
        }
        if (!sources.isEmpty())
            targetsBySources[sources].append(target);
    }
    QList<FirewallRule> parts;
    for (const auto &[sources, targets] : targetsBySources.asKeyValueRange())
        parts.append({.from = partOfEndpoint(rule.from, sources),
                      .to = partOfEndpoint(rule.to, targets),
                      .port = rule.port,
                      .purpose = rule.purpose});
    return parts;
}

} // namespace

QList<QStringList> firewallTable(const ClusterPlan &plan, const QList<Connection> &connections)
{
    const EnglishTextScope english;
    QList<QStringList> rows;
    for (const FirewallRule &rule : firewallRules(plan, connections))
        rows.append(rule.cells() << encryptionText(rule.encryption));
    return rows;
}

QByteArray portsCsv(const ProductProfile &profile, const ClusterPlan &plan,
                    const TopologyState &state)
{
    QByteArray csv = csvLine(firewallHeadings() << u"encryption"_s);
    for (const QStringList &cells : firewallTable(plan, testedConnections(profile, plan, state)))
        csv += csvLine(cells);
    return csv;
}

QByteArray changedPortsCsv(const ProductProfile &profile, const ClusterPlan &before,
                           const ClusterPlan &after)
{
    const QList<FirewallRule> oldRules = firewallRules(before, connectionsOfPlan(profile, before));
    const QList<FirewallRule> newRules = firewallRules(after, connectionsOfPlan(profile, after));
    QByteArray rows;
    for (const FirewallRule &rule : newRules) {
        for (const FirewallRule &part : partsNotCovered(rule, oldRules))
            rows += csvLine(part.cells() << u"add"_s);
    }
    for (const FirewallRule &rule : oldRules) {
        for (const FirewallRule &part : partsNotCovered(rule, newRules))
            rows += csvLine(part.cells() << u"remove"_s);
    }
    return rows.isEmpty() ? rows : csvLine(firewallHeadings() << u"change"_s) + rows;
}

} // namespace das
