#pragma once

#include "setup/services/probe.h"

namespace das {

/// The number of servers that a row names before it only counts the others.
constexpr qsizetype kMaxNamedServers = 3;

/// Returns the failures and warnings among `reports`, with the failures first. Servers that have
/// the same issue share one report. Missing databases are left out if the database user has the
/// privilege to create them.
QList<ProbeReport> mergedProblems(const QList<ProbeReport> &reports);

/// Returns true if `report` is a failure or a warning that mergedProblems() does not leave out.
bool isProblemReport(const ProbeReport &report);
bool offersToCreateDatabases(const ProbeReport &report);
/// Returns the summary of `report`, preceded by its server unless the summary names that.
QString summaryWithServer(const ProbeReport &report);
/// Returns the value of max_connections that `report` recommends, or 0 if it recommends none.
int advisedMaxConnections(const ProbeReport &report);

} // namespace das
