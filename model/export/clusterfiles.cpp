#include "export/bundle.h"
#include "export/connections.h"
#include "export/databasescript.h"
#include "export/databasesql.h"
#include "export/nodefiles.h"
#include "export/report.h"
#include "export/runbook.h"
#include "plan/databaseservers.h"
#include "profile/ports.h"
#include "support/languages.h"
#include "support/text.h"
#include "topology/topologylayout.h"
#include "topology/topologysvg.h"
#include "validate/validate.h"

namespace das {

namespace {

QByteArray csvLine(const QStringList &cells)
{
    QStringList quoted;
    for (QString cell : cells)
        quoted.append(u'"' + cell.replace(u'"', u"\"\""_s) + u'"');
    return quoted.join(u',').toUtf8() + '\n';
}

constexpr qsizetype kMaxPairs = 50; ///< up to so many nodes each pair has a line of its own

/// Nodes talk to each other on the ports that both of them open: HA between its two receivers,
/// Spark between analyzers (facts: ports, port list), Hazelcast between all. These are the
/// addresses of the nodes that open a port, by its id.
using AddressesOfPorts = QMap<QString, QStringList>;

AddressesOfPorts openersOf(const ProductProfile &profile, const ClusterPlan &plan)
{
    AddressesOfPorts openers;
    for (const NodePlan &node : plan.nodes) {
        for (const EffectivePort &port : portsToOpen(profile, plan, node)) {
            if (port.peerKind == u"cluster"_s)
                openers[port.id].append(node.ip);
        }
    }
    for (QStringList &addresses : openers)
        addresses.removeDuplicates();
    return openers;
}

/// Who connects to a port of `node` that these addresses open. Pairs of very many would fill
/// millions of lines.
QStringList sourcesFor(const NodePlan &node, const QStringList &openers)
{
    if (openers.size() > kMaxPairs)
        return {u"all %1 nodes that use it"_s.arg(openers.size())};
    QStringList others = openers;
    others.removeAll(node.ip);
    return others;
}

QByteArray portsOfNode(const AddressesOfPorts &openers, const QList<EffectivePort> &ports,
                       const NodePlan &node)
{
    QByteArray lines;
    for (const EffectivePort &port : ports) {
        const QStringList sources = port.peerKind == u"cluster"_s
                                        ? sourcesFor(node, openers[port.id])
                                        : QStringList(port.peerKind);
        for (const QString &from : sources)
            lines += csvLine({from, node.ip, QString::number(port.number), port.description});
    }
    return lines;
}

/// The firewall list.
QByteArray portsCsv(const ProductProfile &profile, const ClusterPlan &plan)
{
    QByteArray csv = csvLine({u"from"_s, u"to"_s, u"port"_s, u"why"_s});
    const AddressesOfPorts openers = openersOf(profile, plan);
    for (const NodePlan &node : plan.nodes)
        csv += portsOfNode(openers, portsToOpen(profile, plan, node), node);
    for (const Connection &service : servicesOf(profile, plan)) {
        QStringList sources;
        for (const NodePlan &node : plan.nodes)
            sources.append(node.ip);
        sources.removeDuplicates();
        for (const QString &from : sources) {
            if (!service.host.isEmpty() && from != service.host)
                csv += csvLine({from, service.host, service.port, service.why});
        }
    }
    return csv;
}

/// The drawing under the cluster's domain: the same plan gives the same bytes, whatever its file is
/// called. Issues are counted by `das-setup check` alone, which looks at the pack too.
QByteArray drawing(const ProductProfile &profile, const ClusterPlan &plan,
                   const TopologyState &state)
{
    return topologySvg(layoutTopology(plan, &profile, state),
                       svgTitle(plan.cluster.domain, plan, &profile, {}));
}

} // namespace

QList<BundleFile> clusterFolder(const ProductProfile &profile, const ClusterPlan &written,
                                const QList<NodeChanges> &changes)
{
    const EnglishTextScope english;
    const ClusterPlan plan = withConnectionsForUrls(written);
    const TopologyState state = topologyState(plan, validate(written, &profile));
    QList<BundleFile> files{{u"RUNBOOK.md"_s, runbook(profile, plan, changes).toUtf8()}};
    for (const DatabaseConnection &connection : plan.connections)
        files.append(
            {databasesFile(plan, connection),
             createDatabasesSql(profile, planReducedToConnection(plan, connection)).toUtf8()});
    files.append({kDatabasesScript, databasesScript(profile, plan).toUtf8()});
    if (const QString clients = clientNotes(profile, plan); !clients.isEmpty())
        files.append({u"clients.md"_s, clients.toUtf8()});
    files.append({{u"ports.csv"_s, portsCsv(profile, plan)},
                  {u"topology.svg"_s, drawing(profile, plan, state)},
                  {u"report.html"_s, clusterReport(&profile, plan, {{}, {}, {}, state})}});
    return files;
}

} // namespace das
