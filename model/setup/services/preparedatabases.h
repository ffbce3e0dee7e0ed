#pragma once

#include "base/support/progresscallbacks.h"
#include "setup/change/deploymentinput.h"
#include "setup/services/proberunner.h"

namespace das {

/// The changes that prepareDatabases() made on the database servers.
struct PreparedDatabases {
    /// The names of the databases that were created.
    QStringList createdDatabases;
    /// The names of the databases in which tables were created.
    QStringList databasesWithNewTables;
};

/// Returns the database servers whose databases an administrator must create, because DAS Setup
/// cannot do that for their database type. Each entry is a copy of the plan with only one server.
QList<ClusterPlan> serverPlansNeedingAdministrator(const ClusterPlan &plan);

/// Fails if the product pack cannot be read, or if neither it nor an installation folder on this
/// computer contains the scripts that create tables.
Result<> checkTableScripts(const DeploymentInput &input);

/// Creates the plan's missing databases, and creates the product's tables in empty databases. The
/// scripts come from the product pack, or else from an installation folder on this computer. Skips
/// the servers that serverPlansNeedingAdministrator() returns. Fails if the product's zip file
/// cannot be read, a database operation fails or the call is cancelled. `onDatabaseStarted`
/// receives the name of each database before its tables are created. `timeBudget` is the time that
/// each server has for creating its databases.
Result<PreparedDatabases>
prepareDatabases(const DeploymentInput &input, const CancelCheck &isCancelled = {},
                 const std::function<void(const QString &)> &onDatabaseStarted = {},
                 std::chrono::milliseconds timeBudget = kDefaultProbeTimeout);

/// Calls prepareDatabases() for a deployment, and returns a summary for the
/// user. Also fails if an administrator must create some of the databases.
Result<QString> createDatabasesForDeployment(const DeploymentInput &input,
                                             const CancelCheck &isCancelled);

/// Signs in to the database servers with the passwords of a deployment. Fails if a server
/// refuses that. Returns a warning if a server could not be asked, and otherwise an empty string.
Result<QString> testDatabasePasswords(const DeploymentInput &input, const CancelCheck &isCancelled);

/// Signs in to the database servers, and returns the reports of that check. A server that this
/// computer cannot reach, or whose password it lacks, is left out.
QList<ProbeReport> databaseSignIns(const ProbeInput &input, const CancelCheck &isCancelled);
/// Returns a sentence for each refusal among the results of databaseSignIns().
QStringList refusalsIn(const QList<ProbeReport> &signIns);

/// Signs in to the database servers, and saves that as the result of their connection test. Call it
/// after creating databases, which discards the previous result.
void rememberDatabaseSignIn(const ProbeInput &input);

/// Returns true if this computer sees an administrator in the plan's user database, and
/// `input.secrets` does not have that administrator's password.
bool hasOtherAdminPasswordInDatabase(const DeploymentInput &input);

} // namespace das
