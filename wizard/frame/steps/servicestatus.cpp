#include "frame/steps/servicestatus.h"

#include "base/plan/databaseservers.h"
#include "base/support/text.h"
#include "frame/session/connectiontests.h"
#include "frame/session/deploymentstate.h"
#include "frame/session/plansession.h"
#include "setup/services/hostaddress.h"
#include "setup/services/probestate.h"

#include <algorithm>

namespace das {

namespace {

/// Returns a number that is the higher, the more `state` needs the user's attention.
qsizetype urgencyOfState(State state)
{
    using enum State;
    return QList{Passed, NotChecked, Running, Warning, Error}.indexOf(state);
}

QString unpreparedDatabasesText(qsizetype count)
{
    return Text::tr("%n databases are not ready", nullptr, int(count));
}

/// Returns the connection of `plan` to the database server that `server` describes.
DatabaseConnection connectionToServer(const ClusterPlan &plan, const ReadinessRow &server)
{
    const QList<DatabaseConnection> connections =
        withConnectionsAddedFromJdbcUrls(plan).connections;
    for (const DatabaseConnection &connection : connections) {
        const HostAndPort host = hostsInFailoverOrder(connection).value(0);
        if (formatHostAndPort(host.name, host.port) == server.address.section(u", "_s, 0, 0))
            return connection;
    }
    return plan.connection();
}

StepStatus statusOfService(const ReadinessRow &service, const ConnectionTestCounts &counts,
                           qsizetype missingJarCount)
{
    using enum ReadinessRow::Observation;
    if (service.observation == DatabasesMissing)
        return {unpreparedDatabasesText(service.names.size()), State::Warning};
    if (service.observation == AwaitsNewPassword)
        return {Text::tr("Gets the new password later"), State::NotChecked};
    if (service.state() == State::Error)
        return {.state = State::Error};
    if (missingJarCount > 0)
        return {Text::tr("%n jars are missing", nullptr, int(missingJarCount)), State::Warning};
    if (service.observation == ReadyWithWarnings)
        return {.state = State::Warning};
    if (counts.runningCount > 0 && !counts.isStale)
        return {Text::tr("Testing"), State::Running};
    if (service.observation == NotChecked)
        return {Text::tr("Not tested"), State::NotChecked};
    if (service.observation != Ready || service.isDriverUntested)
        return {Text::tr("Partly tested"), State::NotChecked};
    return {};
}

} // namespace

bool reportsMissingJars(const PlanSession &session)
{
    const PackInspectionResults &packs = session.packs();
    return !session.deploymentState().isKnownAsDeployed() &&
           (packs.source || !packs.homes.isEmpty());
}

QList<ServiceStatus> serviceStatuses(const PlanSession &session, ServiceIds ids)
{
    const ConnectionTests &tests = session.connectionTests();
    Readiness readiness = tests.readiness(session.packs(), ids);
    readiness.expectRefusals(session.passwords().newNames());
    const QStringList missingJars =
        reportsMissingJars(session) ? readiness.missingJarNames() : QStringList();
    QList<ServiceStatus> services;
    for (const ReadinessRow &row : readiness.rows) {
        if (!row.isAbout(ids) || row.service->cardId.isEmpty())
            continue;
        QString cardId = row.service->cardId;
        qsizetype jarCount = 0;
        if (row.isAbout(ServiceId::Databases)) {
            const DatabaseConnection connection = connectionToServer(session.plan(), row);
            cardId = databaseCardId(session.plan(), connection.name);
            jarCount = std::ranges::count(missingJars, connection.type, databaseTypeOfJar);
        } else if (row.isAbout(ServiceId::Subversion)) {
            jarCount = std::ranges::count(missingJars, nullptr, databaseTypeOfJar);
        }
        services.append(
            {row, cardId, statusOfService(row, tests.counts(row.service->id), jarCount)});
    }
    return services;
}

int unpreparedDatabaseCount(const QList<ServiceStatus> &services)
{
    qsizetype count = 0;
    for (const ServiceStatus &service : services)
        count += service.readiness.names.size();
    return int(count);
}

StepStatus statusWithServices(const StepStatus &pageStatus, const QList<ServiceStatus> &services)
{
    const auto worst = std::ranges::max_element(services, {}, [](const ServiceStatus &service) {
        return urgencyOfState(service.status.state);
    });
    if (worst == services.end() || worst->status.state == State::Passed)
        return pageStatus;
    if (const int count = unpreparedDatabaseCount(services); count > 0)
        return {unpreparedDatabasesText(count), worst->status.state};
    return worst->status;
}

TopologyState drawingStateOfSession(const PlanSession &session)
{
    const ClusterPlan &plan = session.plan();
    TopologyState state = applyProbeReports(
        topologyState(plan, session.issues().ofRules() + session.issues().ofImport()), plan,
        session.connectionTests().reports());
    const QList<ServiceStatus> services = serviceStatuses(session);
    for (const ServiceStatus &service : services) {
        DiagramElementState &card = state.elements[service.cardId];
        const State mark = service.status.state;
        if (service.readiness.observation == ReadinessRow::Observation::AwaitsNewPassword)
            card.issue.clear(); // The refusal is expected.
        else if (card.mark >= State::Warning && card.mark > mark)
            continue; // The card shows an issue that is worse.
        card.mark = mark;
        if (mark < State::Warning)
            card.status = service.status.summary;
        else if (!service.status.summary.isEmpty())
            card.issue = service.status.summary;
    }
    return state;
}

} // namespace das
