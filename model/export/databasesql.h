#pragma once

#include "plan/databases.h"
#include "profile/productprofile.h"

#include <QList>
#include <QString>

namespace das {

/// A database of the plan.
struct PlannedDatabase {
    QString name;
    QString purpose; ///< "local registry of receiver1"
    TableCreationMethod tables = TableCreationMethod::ServerScript;
    QString user = {};   ///< the account that opens it
    QString schema = {}; ///< PostgreSQL: where its tables lie
};

/// Every database that the plan needs, each name and schema once: the nodes' own first, then the
/// shared ones.
QList<PlannedDatabase> plannedDatabases(const ClusterPlan &plan);

/// The script that makes the tables, below the folder of the analytics server; for
/// StrictModeWorkaround or for others. Empty where the server makes them.
QString tableScript(const DatabaseType &type, const ProductProfile &profile,
                    TableCreationMethod tables, bool isStrict);

/// The statements of such a script, divided as the servers themselves do it (carbon-kernel v4.4.2
/// DatabaseCreator.executeSQLScript).
QStringList statementsOf(const ProductProfile &profile, const QString &script,
                         const QByteArray &text);

/// How the tables come to be where no script makes them; empty where one does.
QString tableMaker(TableCreationMethod tables);

/// utf8 for what holds names, where the script of the version and the server's index keys let it;
/// else latin1, in which alone the tables of the stores can be made in every version.
QString characterSetOf(const ProductProfile &profile, TableCreationMethod tables,
                       bool takesLongKeys);

/// What each datasource may open: maxActive, of the stock ones and of those that are added.
inline constexpr int kConnectionsPerPool = 50;

/// How many databases of the plan each node opens: its own, and those that all share.
int databasesOfNode(const ClusterPlan &plan);

/// How many datasources of each node open connections to them.
int connectionPools(const ProductProfile *profile, const ClusterPlan &plan);

/// The statements that make the databases, with a word on each about who makes its tables.
QString createDatabasesSql(const ProductProfile &profile, const ClusterPlan &plan);

/// The file of a bundle that holds the statements for one server.
QString databasesFile(const ClusterPlan &plan, const DatabaseConnection &connection);
/// All that this gives, for any plan.
inline const QString kDatabasesFiles = u"create-databases*.sql"_s;

/// The command that runs `sqlFile` with createDatabasesSql() in it.
QString createDatabasesCommand(const ClusterPlan &plan, const QString &sqlFile);

/// The commands that make all tables by hand, one a line, to be run in the folder of the analytics
/// server of any node; for StrictModeWorkaround or for others.
QString tableCommands(const ProductProfile &profile, const ClusterPlan &plan, bool isStrict);

/// The same for a server of any version: where these take others, each under its name.
QString tableCommands(const ProductProfile &profile, const ClusterPlan &plan);

} // namespace das
