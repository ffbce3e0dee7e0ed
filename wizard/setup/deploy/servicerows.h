#pragma once

/// \file
/// Words the rows of Readiness that describe a service, for the ReadinessPanel.

#include "frame/widgets/checklist.h"
#include "setup/prerequisites/readiness.h"

namespace das {

class PlanPage;
class PlanSession;
struct ProbeReport;

/// Returns the rows for the database server or the other service that `service` describes. There is
/// at least one, and the first concerns the sign-in or the worst problem. Pass true for
/// `createsDatabases` if the deployment creates the missing databases.
QList<CheckRow> rowsForService(PlanSession &session, PlanPage &page, const Readiness &readiness,
                               const ReadinessRow &service, bool createsDatabases);

/// Returns a row for each failure and warning in `reports`. Its link leads to the tested setting.
QList<CheckRow> rowsForFailedChecks(PlanPage &page, const QList<ProbeReport> &reports);

/// Returns true if a test has signed in to `service` with the passwords of the session.
bool hasSignedIn(PlanSession &session, const ReadinessRow &service);

/// Returns the ID of the panel's row for `issue`. An error of a DeployTarget with the same ID takes
/// the place of that row.
QString issueRowId(const Issue &issue);

/// Returns the link that shows the field for the setting `planKey`.
CheckAction goToFieldAction(PlanPage &page, const QString &planKey);

} // namespace das
