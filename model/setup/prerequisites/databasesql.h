#pragma once

/// \file
/// Lists the databases that a plan needs, and generates the SQL and the shell commands that create
/// them. The exports, the connection tests and the creation of databases use these functions.

#include "base/plan/databases.h"
#include "base/profile/productprofile.h"

#include <QList>
#include <QString>

namespace das {

/// A database that must exist before the cluster starts. It can serve several purposes.
struct PlannedDatabase {
    QString name;
    QString purpose; ///< An English description, such as "local registry of receiver1".
    /// The kinds of tables that the purposes of the database need, each of them once.
    QList<TableCreationMethod> tableKinds;
    QString user = {};   ///< The database user with which the nodes connect.
    QString schema = {}; ///< The schema that contains the tables. Only PostgreSQL uses it.

    bool has(TableCreationMethod tables) const { return tableKinds.contains(tables); }
};

/// Returns every database that the plan needs: first the local registries, then the shared
/// databases. Each combination of name and schema appears once.
QList<PlannedDatabase> plannedDatabases(const ClusterPlan &plan);

/// Returns the path of the SQL script that creates the tables, relative to the folder of the
/// analytics server. Returns an empty string if there is no such script. Set `isStrict` for a MySQL
/// server in strict mode (see StrictModeWorkaround).
QString tableCreationScriptPath(const DatabaseType &type, const ProductProfile &profile,
                                TableCreationMethod tables, bool isStrict);

/// Splits `text`, the contents of the table script at the path `script`, into statements as the
/// WSO2 servers do (carbon-kernel v4.4.2 DatabaseCreator.executeSQLScript).
QStringList splitSqlStatements(const ProductProfile &profile, const QString &script,
                               const QByteArray &text);

/// Returns an English note on how the tables are created, or an empty string if a script of the
/// product pack creates them.
QString tableCreationNote(TableCreationMethod tables);

/// Returns the MySQL character set that suits all purposes of a new database (facts: databases,
/// shared databases). `allowsLongKeys` is true if the server allows index keys of 3072 bytes.
QString mySqlCharacterSetForDatabase(const ProductProfile &profile, const PlannedDatabase &database,
                                     bool allowsLongKeys);

/// Returns the number of databases that each node uses: its local registry and the shared ones.
int databaseCountPerNode(const ClusterPlan &plan);

/// Returns the number of connection pools that each node opens to the plan's databases.
int connectionPoolCount(const ProductProfile *profile, const ClusterPlan &plan);

/// Returns the SQL that creates the database users, their privileges and the databases. It contains
/// no password. A comment on each database says how its tables are created.
QString createDatabasesSql(const ProductProfile &profile, const ClusterPlan &plan);

/// Returns the name of the exported SQL file that creates the databases of `connection`.
QString creationSqlFileName(const ClusterPlan &plan, const DatabaseConnection &connection);
/// A wildcard pattern that matches the names of all exported SQL files that create databases.
inline const QString kCreationSqlFilePattern = u"create-databases*.sql"_s;
/// The name of the exported script that runs these files, and then creates the tables.
inline const QString kDatabaseScriptFileName = u"databases.sh"_s;

/// Returns the shell command that runs `sqlFile`, a file with the result of createDatabasesSql().
QString createDatabasesCommand(const ClusterPlan &plan, const QString &sqlFile);

/// Returns the commands of databases.sh that create all tables. They must be run in the
/// analytics server's folder, on any one node. Set `isStrict` for a MySQL server in strict mode
/// (see StrictModeWorkaround).
QString createTablesCommands(const ProductProfile &profile, const ClusterPlan &plan, bool isStrict);

} // namespace das
