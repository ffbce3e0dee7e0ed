#include "base/plan/databaseservers.h"
#include "base/plan/hostnames.h"
#include "base/profile/ports.h"
#include "base/support/languages.h"
#include "base/support/text.h"
#include "setup/drawing/topologylayout.h"
#include "setup/drawing/topologysvg.h"
#include "setup/output/bundle.h"
#include "setup/output/clientsteps.h"
#include "setup/output/connections.h"
#include "setup/output/databasescript.h"
#include "setup/output/documenttemplate.h"
#include "setup/output/nodebundles.h"
#include "setup/prerequisites/databasesql.h"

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
FirewallEndpoint firewallEndpointForNodes(const ClusterPlan &plan, const QList<NodePlan> &nodes)
{
    QStringList ids;
    QStringList addresses;
    for (const NodePlan &node : nodes) {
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

/// Returns the firewall rules for the ports on which the nodes listen. For
/// a port that is used only within the cluster, the allowed sources are the nodes that listen on it
/// too. For example, only analyzers connect to Spark's ports (facts: ports, port list). The ports
/// that must stay closed have "KEEP CLOSED" as their source.
QList<FirewallRule> firewallRulesForNodePorts(const ProductProfile &profile,
                                              const ClusterPlan &plan)
{
    QList<EffectivePort> ports;
    QList<QList<NodePlan>> nodesByPort;
    // The nodes that listen on each port. The key is the port's ID instead of its number, because
    // the number depends on each node's port offset.
    QHash<QString, QList<NodePlan>> nodesByPortId;
    for (const NodePlan &node : plan.nodes) {
        for (const EffectivePort &port :
             portsToOpen(profile, plan, node) + portsToKeepClosed(profile, plan, node)) {
            if (!ports.contains(port)) {
                ports.append(port);
                nodesByPort.emplaceBack();
            }
            nodesByPort[ports.indexOf(port)].append(node);
            if (QList<NodePlan> &nodes = nodesByPortId[port.id]; !nodes.endsWith(node))
                nodes.append(node);
        }
    }
    QList<FirewallRule> rules;
    for (qsizetype i = 0; i < ports.size(); ++i) {
        const EffectivePort &port = ports[i];
        FirewallEndpoint from{port.peerKind == "people"_L1 ? u"users"_s : port.peerKind, {}};
        if (port.peerKind == "cluster"_L1)
            from = firewallEndpointForNodes(plan, nodesByPortId[port.id]);
        QString purpose = port.description;
        if (port.peerKind == "closed"_L1 || port.peerKind == "unprotected"_L1) {
            from.name = u"KEEP CLOSED"_s;
            purpose += u": no other host needs it, and it has no sign-in or no encryption"_s;
        }
        if (from.addresses.size() != 1) // Traffic within one host passes no firewall.
            rules.append({.from = from,
                          .to = firewallEndpointForNodes(plan, nodesByPort[i]),
                          .port = QString::number(port.number),
                          .purpose = purpose});
    }
    return rules;
}

QList<FirewallRule> firewallRules(const ProductProfile &profile, const ClusterPlan &plan)
{
    QList<FirewallRule> rules = firewallRulesForNodePorts(profile, plan);
    const FirewallEndpoint allNodesEndpoint = firewallEndpointForNodes(plan, plan.nodes);
    for (const NetworkEndpoint &service : externalServiceEndpoints(profile, plan)) {
        const QString address = listedAddressOrName(plan, service.host);
        if (allNodesEndpoint.addresses == QStringList(address))
            continue;
        const bool isKnown = !service.host.isEmpty() && !service.port.isEmpty();
        rules.append({.from = allNodesEndpoint,
                      .to = {.name = service.host, .addresses = {address}},
                      .port = service.port,
                      .purpose = isKnown
                                     ? service.purpose
                                     : service.purpose + u": NOT KNOWN, ask its administrator"_s});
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

/// Returns the cluster diagram for the exported file topology.svg. Its title does not depend on the
/// name of the plan file.
QByteArray topologyDrawingSvg(const ProductProfile &profile, const ClusterPlan &plan,
                              const TopologyState &state)
{
    return topologySvg(layoutTopology(plan, &profile, state),
                       diagramHeading(clusterDisplayName(plan), plan, &profile, {}));
}

} // namespace

QByteArray portsCsv(const ProductProfile &profile, const ClusterPlan &plan)
{
    QByteArray csv = csvLine(firewallHeadings());
    for (const FirewallRule &rule : firewallRules(profile, plan))
        csv += csvLine(rule.cells());
    return csv;
}

QByteArray changedPortsCsv(const ProductProfile &profile, const ClusterPlan &before,
                           const ClusterPlan &after)
{
    const QList<FirewallRule> oldRules =
        firewallRules(profile, withConnectionsAddedFromJdbcUrls(before));
    const QList<FirewallRule> newRules =
        firewallRules(profile, withConnectionsAddedFromJdbcUrls(after));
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

QByteArray clientsDocument(const ProductProfile &profile, const ClusterPlan &plan)
{
    const EnglishTextScope english;
    QList<ClientStep> ordered = publisherSetupSteps(profile, plan);
    // The last of these steps opens the dashboard, which needs the load balancer.
    const qsizetype position = std::max<qsizetype>(0, ordered.size() - 1);
    ordered =
        ordered.first(position) + loadBalancerSetupSteps(profile, plan) + ordered.sliced(position);
    QVariantList steps;
    for (const ClientStep &step : std::as_const(ordered))
        steps.append(QVariantMap{
            {u"title"_s, step.title}, {u"note"_s, step.note}, {u"text"_s, step.text.trimmed()}});
    if (steps.isEmpty())
        return {};
    return renderDocument(u"clients.md"_s,
                          {{u"cluster"_s, clusterDisplayName(plan)},
                           {u"product"_s, profile.title},
                           {u"hasOwnAdminPassword"_s, plan.security.hasCustomAdminPassword},
                           {u"steps"_s, steps}});
}

QList<BundleFile> clusterWideFiles(const ProductProfile &profile, const ClusterPlan &originalPlan,
                                   const QList<ChangeSet> &changes, const RunbookDetails &details)
{
    const EnglishTextScope englishTextScope;
    const ClusterPlan plan = withConnectionsAddedFromJdbcUrls(originalPlan);
    const TopologyState state = drawingState(profile, originalPlan, details.readiness);
    QList<BundleFile> files{{kRunbookFileName, runbook(profile, originalPlan, changes, details)}};
    for (const DatabaseConnection &connection : plan.connections)
        files.append(
            {creationSqlFileName(plan, connection),
             createDatabasesSql(profile, planForSingleDatabaseServer(plan, connection)).toUtf8()});
    files.append({kDatabaseScriptFileName, databaseCreationScript(profile, plan).toUtf8()});
    if (const QByteArray clients = clientsDocument(profile, plan); !clients.isEmpty())
        files.append({u"clients.md"_s, clients});
    const auto firstNodeWithCertificate = std::ranges::find_if(
        changes, [](const ChangeSet &node) { return !node.certificatePem.isEmpty(); });
    if (firstNodeWithCertificate != changes.end())
        files.append({kCertificateFileName, firstNodeWithCertificate->certificatePem});
    files.append({{u"ports.csv"_s, portsCsv(profile, plan)},
                  {u"topology.svg"_s, topologyDrawingSvg(profile, plan, state)}});
    const RemainingWork work = remainingWork(profile, originalPlan, details);
    if (!work.changedPorts.isEmpty())
        files.append({.path = kChangedPortsFileName, .bytes = work.changedPorts});
    if (const QByteArray script = databaseCopyScript(work.pause.databaseMoves); !script.isEmpty())
        files.append({.path = kCopyScriptFileName, .bytes = script});
    return files;
}

} // namespace das
