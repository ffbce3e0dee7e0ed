#include "setup/deploy/servicerows.h"

#include "base/support/text.h"
#include "frame/connections/connectionrows.h"
#include "frame/page/planpage.h"

namespace das {

namespace {

QList<ProbeReport> reportsOfService(PlanSession &session, const ReadinessRow &service)
{
    QList<ProbeReport> reports = session.connectionTests().reports(service.service->id);
    const QStringList addresses = service.address.split(u", "_s, Qt::SkipEmptyParts);
    reports.removeIf([&addresses](const ProbeReport &report) {
        return !addresses.isEmpty() && !addresses.contains(report.target);
    });
    return reports;
}

/// Returns a name such as "MariaDB". One of several database servers is named by its address.
QString serviceName(const ClusterPlan &plan, const Readiness &readiness,
                    const ReadinessRow &service)
{
    if (!service.isAbout(ServiceId::Databases) ||
        std::ranges::count(readiness.rows, service.service, &ReadinessRow::service) > 1)
        return service.title();
    const QString product = readiness.drawing.elements.value(kDatabaseCardId).product;
    return product.isEmpty() ? QString(plan.connection().type->title) : product;
}

CheckAction goToServiceAction(PlanPage &page, const ReadinessRow &service)
{
    const QString step = service.service->stepId;
    return {Text::tr("Go to %1").arg(stepTitle(step)), u"goToServiceButton"_s,
            [&page, step] { emit page.stepRequested(step); }, true};
}

CheckRow rowForMissingDatabases(int count, bool createsDatabases)
{
    if (createsDatabases)
        return {.id = {},
                .state = State::Hint,
                .title = Text::tr("The deployment prepares %n databases", nullptr, count)};
    return {.id = {},
            .state = State::Warning,
            .title = Text::tr("%n databases are not ready", nullptr, count),
            .detail = Text::tr("The servers do not start without them and their tables.")};
}

/// Returns the row that states the observation of `service`. It has no ID.
CheckRow rowForObservation(const ReadinessRow &service, const QString &name)
{
    using enum ReadinessRow::Observation;
    const QString accepted = Text::tr("%1 accepts the password").arg(name);
    switch (service.observation) {
    case Ready:
    case ReadyWithWarnings:
        if (service.isDriverUntested)
            return {{},
                    State::NotChecked,
                    Text::tr("%1 was not tested with the nodes' driver").arg(name),
                    withFullStop(accepted)};
        if (service.isAbout(ServiceId::Databases))
            return {{}, State::Passed, accepted, Text::tr("All databases exist.")};
        return {{},
                State::Passed,
                service.passwordNames.isEmpty() ? Text::tr("%1 responds").arg(name) : accepted};
    case DatabasesMissing:
        return {{}, State::Passed, accepted};
    case DatabasesNotChecked:
    case OnlySignedIn:
        return {{},
                State::NotChecked,
                Text::tr("The databases of %1 were not checked").arg(name),
                withFullStop(accepted)};
    case AwaitsNewPassword:
        return {.id = {},
                .state = State::NotChecked,
                .title = Text::tr("%1 does not take the new password yet").arg(name),
                .detail = Text::tr("Have it changed there only when all nodes have stopped.")};
    case SignInRefused:
    case TestFailed:
        return {{}, State::Error, Text::tr("The test of %1 failed").arg(name)};
    case NotChecked:
    case OtherPassword:
    case JarsMissing:
        break;
    }
    return {{}, State::NotChecked, Text::tr("%1 was not tested").arg(name)};
}

} // namespace

QString issueRowId(const Issue &issue)
{
    return u"issue:"_s + issue.message;
}

CheckAction goToFieldAction(PlanPage &page, const QString &planKey)
{
    return {Text::tr("Go to field"), u"goToCauseButton"_s,
            [&page, planKey] { emit page.goToFieldRequested(planKey); }, true};
}

QList<CheckRow> rowsForFailedChecks(PlanPage &page, const QList<ProbeReport> &reports)
{
    QList<CheckRow> rows;
    for (const ProbeReport &problem : mergedProblems(reports)) {
        CheckRow row = problemRow(problem);
        row.id = u"test:"_s + row.title;
        row.actions = {goToFieldAction(page, problem.where)};
        // The action names the page, because the remedy can also be a setting of the server.
        if (const QString step = stepForPlanKey(problem.where); !step.isEmpty())
            row.actions.first().text = Text::tr("Go to %1").arg(stepTitle(step));
        rows.append(row);
    }
    return rows;
}

bool hasSignedIn(PlanSession &session, const ReadinessRow &service)
{
    return service.observation != ReadinessRow::Observation::SignInRefused &&
           std::ranges::any_of(reportsOfService(session, service), [](const ProbeReport &report) {
               return report.check == CheckId::SignIn && report.status != State::Error &&
                      report.status != State::NotChecked;
           });
}

QList<CheckRow> rowsForService(PlanSession &session, PlanPage &page, const Readiness &readiness,
                               const ReadinessRow &service, bool createsDatabases)
{
    const QString id = u"service:"_s + service.service->name + service.address;
    const QString name = serviceName(session.plan(), readiness, service);
    if (session.connectionTests().counts(service.service->id).runningCount > 0)
        return {{.id = id,
                 .state = State::Running,
                 .title = Text::tr("Testing %1...").arg(name),
                 .isOfService = true}};

    const bool lacksDatabases = service.observation == ReadinessRow::Observation::DatabasesMissing;
    QList<ProbeReport> reports = reportsOfService(session, service);
    if (service.observation == ReadinessRow::Observation::AwaitsNewPassword)
        reports.clear();
    reports.removeIf([lacksDatabases](const ProbeReport &report) {
        return lacksDatabases && report.check == CheckId::Databases;
    });
    QList<CheckRow> rows = rowsForFailedChecks(page, reports);
    for (CheckRow &row : rows) {
        row.id.prepend(id);
        row.title = Text::tr("%1: %2").arg(name, row.title);
    }
    // A service with a problem does not also count among those that respond.
    if (const CheckRow observed = rowForObservation(service, name);
        rows.isEmpty() || (rows.first().state != State::Error && observed.state != State::Passed))
        rows.prepend(observed);
    if (lacksDatabases) {
        if (!createsDatabases && rows.first().state == State::Passed)
            rows.removeFirst();
        rows.append(rowForMissingDatabases(int(service.names.size()), createsDatabases));
        rows.last().id = u"databases:"_s + service.address;
    }
    rows.first().id = id;
    rows.first().isOfService = true;
    for (CheckRow &row : rows) {
        if (row.actions.isEmpty())
            row.actions = {goToServiceAction(page, service)};
    }
    return rows;
}

} // namespace das
