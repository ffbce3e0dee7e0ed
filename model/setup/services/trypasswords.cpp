#include "setup/services/trypasswords.h"

#include "base/support/text.h"
#include "setup/services/preparedatabases.h"
#include "setup/services/probecatalog.h"
#include "setup/services/proberunner.h"

#include <algorithm>

namespace das {

namespace {

/// Runs the whole test, because a repository that everyone may read asks for the password only
/// when a commit begins.
QStringList refusalsOfSubversion(const ProbeInput &input, const CancelCheck &isCancelled)
{
    const Service &service = serviceWithId(ServiceId::Subversion);
    QStringList refusals;
    const auto keepRefusal = [&](const ProbeReport &report) {
        if (report.status == State::Error &&
            QList{CheckId::SignIn, CheckId::Reading, CheckId::Committing}.contains(report.check))
            refusals.append(Text::tr("%1: %2").arg(service.title(), report.summary));
    };
    for (const ProbeTask &task : service.tasks(input)) {
        ProbeRun run(task, kDefaultProbeTimeout, keepRefusal, isCancelled);
        task.run(run);
    }
    return refusals;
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
                                 const Readiness &readiness, const CancelCheck &isCancelled)
{
    using enum ServiceId;
    QStringList refusals;
    if (names.contains(kDatabasePasswordName) && !hasTestOfEachServer(readiness, Databases))
        refusals += refusedDatabaseSignIns(input, isCancelled);
    if (names.contains(kSvnPasswordName) && input.secrets.contains(kSvnPasswordName) &&
        !hasTestOfEachServer(readiness, Subversion))
        refusals += refusalsOfSubversion(input, isCancelled);
    return refusals;
}

} // namespace das
