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

/// The results of trying one password at all servers of a service.
struct SignInTrial {
    QList<ReadinessRow> rows;
    QStringList refusals;

    /// Returns the row about the same server as `row`, or nullptr if that was not reached.
    const ReadinessRow *find(const ReadinessRow &row) const
    {
        const auto tried = std::ranges::find_if(rows, [&row](const ReadinessRow &each) {
            return each.service == row.service && each.address == row.address &&
                   each.testedAt.isValid();
        });
        return tried == rows.end() ? nullptr : &*tried;
    }
};

SignInTrial trySignIn(ServiceId id, const ProbeInput &input, const CancelCheck &isCancelled)
{
    const bool isDatabase = id == ServiceId::Databases;
    const TestResult result{.reports = isDatabase ? databaseSignIns(input, isCancelled)
                                                  : subversionSignIn(input, isCancelled),
                            .time = QDateTime::currentDateTimeUtc()};
    SignInTrial trial{.rows = assessReadiness(input, {}, {{id, result}}).rows, .refusals = {}};
    for (const ProbeReport &report : result.reports) {
        if (report.status == State::Error && isDatabase)
            trial.refusals.append(report.summary);
        else if (report.status == State::Error && judgesPassword(report))
            trial.refusals.append(
                Text::tr("%1: %2").arg(serviceWithId(id).title(), report.summary));
    }
    return trial;
}

bool hasTestOfEachServer(const Readiness &readiness, ServiceId id)
{
    return !readiness.rows.isEmpty() &&
           std::ranges::all_of(readiness.rows, [id](const ReadinessRow &row) {
               return !row.isAbout(id) || row.testedAt.isValid();
           });
}

/// Tries the password `name` at the service `id`, unless a test has done so.
QStringList tryPassword(const QString &name, ServiceId id, const PendingPasswords &change,
                        Readiness &readiness, const CancelCheck &isCancelled)
{
    QStringList refusals;
    if (!hasTestOfEachServer(readiness, id)) {
        const SignInTrial trial = trySignIn(id, change.input, isCancelled);
        refusals = trial.refusals;
        for (ReadinessRow &row : readiness.rows) {
            if (const ReadinessRow *tried = trial.find(row);
                tried != nullptr && !row.testedAt.isValid())
                row = *tried;
        }
    }
    const auto mayRefuse = [&name](const ReadinessRow &row) { return row.mayRefuse(name); };
    if (!change.earlierPasswords.contains(name) || std::ranges::none_of(readiness.rows, mayRefuse))
        return refusals;
    ProbeInput earlierInput = change.input;
    earlierInput.secrets.insert(change.earlierPasswords);
    const SignInTrial earlier = trySignIn(id, earlierInput, isCancelled);
    for (ReadinessRow &row : readiness.rows) {
        if (const ReadinessRow *tried = earlier.find(row);
            mayRefuse(row) && tried != nullptr && tried->hasSignedIn())
            row.observation = ReadinessRow::Observation::AwaitsNewPassword;
    }
    return std::ranges::any_of(readiness.rows, mayRefuse) ? refusals : QStringList();
}

} // namespace

QStringList tryChangedPasswords(const PendingPasswords &change, Readiness &readiness,
                                const CancelCheck &isCancelled)
{
    QStringList refusals;
    if (change.names.contains(kDatabasePasswordName))
        refusals += tryPassword(kDatabasePasswordName, ServiceId::Databases, change, readiness,
                                isCancelled);
    if (change.names.contains(kSvnPasswordName) && change.input.secrets.contains(kSvnPasswordName))
        refusals +=
            tryPassword(kSvnPasswordName, ServiceId::Subversion, change, readiness, isCancelled);
    return refusals;
}

PasswordVerdict judgePassword(const QString &name, const ProbeInput &input,
                              const CancelCheck &isCancelled)
{
    const ServiceId id = name == kSvnPasswordName ? ServiceId::Subversion : ServiceId::Databases;
    const SignInTrial trial = trySignIn(id, input, isCancelled);
    return {.isAccepted = Readiness{.rows = trial.rows}.hasSignedIn(id),
            .refusals = trial.refusals};
}

QStringList failuresAgainstChange(const PendingPasswords &change, Readiness &readiness,
                                  const CancelCheck &isCancelled)
{
    Readiness known = readiness;
    const QStringList refusals = tryChangedPasswords(change, readiness, isCancelled);
    for (qsizetype i = 0; i < known.rows.size(); ++i) {
        if (known.rows[i].testedAt.isValid())
            known.rows[i] = readiness.rows[i];
    }
    return known.describeFailedTests() + refusals;
}

} // namespace das
