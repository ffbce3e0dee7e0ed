#include "setup/services/trypasswords.h"

#include "base/support/text.h"
#include "setup/services/assessreadiness.h"
#include "setup/services/preparedatabases.h"
#include "setup/services/probecatalog.h"
#include "setup/services/proberunner.h"

#include <algorithm>

namespace das {

namespace {

bool judgesPassword(const ProbeReport &report)
{
    return report.status != State::NotChecked &&
           QList{CheckId::SignIn, CheckId::Reading, CheckId::Committing}.contains(report.check);
}

/// Runs the whole test, because a repository that everyone may read asks for the password only
/// when a commit begins. Returns no report if the test has not come as far as the password.
QList<ProbeReport> subversionSignIn(const ProbeInput &input, const CancelCheck &isCancelled)
{
    QList<ProbeReport> reports;
    const auto keep = [&reports](const ProbeReport &report) { reports.append(report); };
    for (const ProbeTask &task : serviceWithId(ServiceId::Subversion).tasks(input)) {
        ProbeRun run(task, kDefaultProbeTimeout, keep, isCancelled);
        task.run(run);
    }
    return std::ranges::any_of(reports, judgesPassword) ? reports : QList<ProbeReport>();
}

/// Replaces each row of `readiness` that rests on no test, if `results` say something about it.
void addResults(Readiness &readiness, const ProbeInput &input, const TestResults &results)
{
    const QList<ReadinessRow> triedRows = assessReadiness(input, {}, results).rows;
    for (const ReadinessRow &tried : triedRows) {
        for (ReadinessRow &row : readiness.rows) {
            if (row.service == tried.service && row.address == tried.address &&
                tried.testedAt.isValid() && !row.testedAt.isValid())
                row = tried;
        }
    }
}

bool hasTestOfEachServer(const Readiness &readiness, ServiceId id)
{
    return !readiness.rows.isEmpty() &&
           std::ranges::all_of(readiness.rows, [id](const ReadinessRow &row) {
               return !row.isAbout(id) || row.testedAt.isValid();
           });
}

} // namespace

QStringList tryUntestedPasswords(const QStringList &names, const ProbeInput &input,
                                 Readiness &readiness, const CancelCheck &isCancelled)
{
    using enum ServiceId;
    const QDateTime now = QDateTime::currentDateTimeUtc();
    TestResults results;
    if (names.contains(kDatabasePasswordName) && !hasTestOfEachServer(readiness, Databases))
        results[Databases] = {.reports = databaseSignIns(input, isCancelled), .time = now};
    if (names.contains(kSvnPasswordName) && input.secrets.contains(kSvnPasswordName) &&
        !hasTestOfEachServer(readiness, Subversion))
        results[Subversion] = {.reports = subversionSignIn(input, isCancelled), .time = now};
    if (results.isEmpty())
        return {};
    addResults(readiness, input, results);

    QStringList refusals = refusalsIn(results[Databases].reports);
    for (const ProbeReport &report : std::as_const(results[Subversion].reports)) {
        if (report.status == State::Error && judgesPassword(report))
            refusals.append(
                Text::tr("%1: %2").arg(serviceWithId(Subversion).title(), report.summary));
    }
    return refusals;
}

} // namespace das
