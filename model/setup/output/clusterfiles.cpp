#include "base/plan/databaseservers.h"
#include "base/support/languages.h"
#include "base/support/text.h"
#include "setup/drawing/topologylayout.h"
#include "setup/drawing/topologysvg.h"
#include "setup/output/bundle.h"
#include "setup/output/clientsteps.h"
#include "setup/output/databasescript.h"
#include "setup/output/documenttemplate.h"
#include "setup/output/firewall.h"
#include "setup/output/nodebundles.h"
#include "setup/prerequisites/databasesql.h"

namespace das {

namespace {

/// Returns the cluster diagram for the exported file topology.svg. Its title does not depend on the
/// name of the plan file.
QByteArray topologyDrawingSvg(const ProductProfile &profile, const ClusterPlan &plan,
                              const TopologyState &state)
{
    return topologySvg(layoutTopology(plan, &profile, state),
                       diagramHeading(clusterDisplayName(plan), plan, &profile, {}));
}

} // namespace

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
    files.append({{u"ports.csv"_s, portsCsv(profile, originalPlan, state)},
                  {u"topology.svg"_s, topologyDrawingSvg(profile, plan, state)}});
    const RemainingWork work = remainingWork(profile, originalPlan, details);
    if (!work.changedPorts.isEmpty())
        files.append({.path = kChangedPortsFileName, .bytes = work.changedPorts});
    if (const QByteArray script = databaseCopyScript(work.pause.databaseMoves); !script.isEmpty())
        files.append({.path = kCopyScriptFileName, .bytes = script});
    return files;
}

} // namespace das
