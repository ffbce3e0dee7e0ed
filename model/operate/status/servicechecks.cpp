#include "operate/status/servicechecks.h"

#include "base/support/oneline.h"
#include "base/support/text.h"

namespace das {

namespace {

constexpr ClusterFunctions kFunctionsOfEventStore =
    ClusterFunction::Storing | ClusterFunction::Searching | ClusterFunction::Summaries;

ClusterFunctions functionsOfDatabase(const QString &purpose)
{
    using enum ClusterFunction;
    static const QHash<QString, ClusterFunctions> functionsByPurpose{
        {u"users"_s, Receiving | Dashboards},
        {u"registry"_s, Summaries | Dashboards},
        {u"configRegistry"_s, Summaries | Dashboards},
        {u"local"_s, Dashboards},
        {u"eventStore"_s, kFunctionsOfEventStore},
        {u"processedData"_s, Summaries | Dashboards},
        {u"statistics"_s, Summaries},
        {u"geolocation"_s, Summaries}};
    return functionsByPurpose.value(purpose);
}

bool isPartOfHBase(const ServiceState &service)
{
    return service.kind != ServiceKind::Database && service.kind != ServiceKind::Subversion;
}

/// Returns the jobs that may suffer without `service`. HBase goes on for a while without its master
/// and its NameNode.
ClusterFunctions functionsThatUse(const ServiceState &service)
{
    if (isPartOfHBase(service) || service.purposes.contains("eventStore"_L1))
        return functionsThatNeed(service) | kFunctionsOfEventStore;
    // Each search begins with a sign-in.
    return functionsThatNeed(service).setFlag(ClusterFunction::Searching,
                                              service.purposes.contains("users"_L1));
}

ClusterIssue issueAboutService(const ServiceState &service, const QString &id,
                               const QString &message)
{
    return {{.id = id, .message = message, .detail = service.message, .fix = {service.remedy}}, {}};
}

/// Returns the error about `down`, which are servers of the same service.
ClusterIssue outageIssue(const QList<ServiceState> &down, const QList<ServiceState> &services)
{
    constexpr qsizetype kMaxNamedServers = 3;
    const ServiceState &first = down.first();
    QStringList addresses;
    for (const ServiceState &server : down)
        addresses.append(server.address());
    ClusterIssue issue = issueAboutService(
        first, u"service."_s + serviceKindName(first.kind),
        first.host.isEmpty() ? Text::tr("%1 is down").arg(first.title)
                             : Text::tr("%1 is down at %2")
                                   .arg(first.title, joinNamesUpTo(addresses, kMaxNamedServers)));
    const bool isServiceDown = healthWithReplacements(first, services) == ServiceHealth::Down;
    if (isServiceDown)
        issue.failingFunctions = functionsThatNeed(first);
    // A ping does not show whether the next database server of a list accepts writes.
    if (isServiceDown || first.kind == ServiceKind::Database)
        issue.doubtfulFunctions = functionsThatUse(first);
    return issue;
}

} // namespace

ClusterFunctions functionsThatNeed(const ServiceState &service)
{
    if (service.kind == ServiceKind::ZooKeeper || service.kind == ServiceKind::RegionServer)
        return kFunctionsOfEventStore;
    ClusterFunctions functions;
    for (const QString &purpose : service.purposes)
        functions |= functionsOfDatabase(purpose);
    return functions;
}

QList<ClusterIssue> findServiceIssues(const QList<ServiceState> &services)
{
    QList<ClusterIssue> issues;
    QMap<std::pair<ServiceKind, QString>, QList<ServiceState>> downServersByService;
    for (const ServiceState &service : services) {
        if (service.health == ServiceHealth::Down) {
            downServersByService[{service.kind, service.connection}].append(service);
        } else if (service.health == ServiceHealth::Up) {
            for (const QString &node : service.disconnectedNodes) {
                issues.append(
                    issueAboutService(service, u"service.unreachable"_s,
                                      Text::tr("%1 responds to other nodes, but not to this one")
                                          .arg(service.displayName())));
                issues.last().node = node;
                issues.last().doubtfulFunctions = functionsThatUse(service);
            }
        } else if (!service.remedy.isEmpty()) {
            issues.append(issueAboutService(
                service, u"service.unknown"_s,
                Text::tr("It is unknown whether %1 works").arg(service.displayName())));
            issues.last().severity = Severity::Warning;
        }
    }
    for (const QList<ServiceState> &down : std::as_const(downServersByService))
        issues.append(outageIssue(down, services));
    return issues;
}

QList<Recovery> servicesRespondingTo(const QString &node, const QList<ServiceState> &services)
{
    QList<Recovery> responding{Recovery::Database, Recovery::EventStore, Recovery::Hdfs,
                               Recovery::Subversion};
    for (const ServiceState &service : services) {
        const bool responds = service.health == ServiceHealth::Up
                                  ? !service.disconnectedNodes.contains(node)
                                  : healthWithReplacements(service, services) == ServiceHealth::Up;
        if (responds)
            continue;
        if (functionsThatNeed(service).testFlag(ClusterFunction::Storing))
            responding.removeAll(Recovery::EventStore);
        if (service.kind == ServiceKind::Hdfs || service.kind == ServiceKind::DataNode)
            responding.removeAll(Recovery::Hdfs);
        if (service.kind == ServiceKind::Subversion)
            responding.removeAll(Recovery::Subversion);
        if (service.kind == ServiceKind::Database)
            responding.removeAll(Recovery::Database);
    }
    return responding;
}

} // namespace das
