#pragma once

/// \file
/// Describes the configuration of a MySQL or MariaDB server, and declares the checks that the MySQL
/// connection test runs on it. The checks do not use the network.

#include "setup/prerequisites/databasesql.h"
#include "setup/services/databases/databasecheck.h"
#include "setup/services/mysql/mysqlgrants.h"
#include "setup/services/mysql/mysqlgreeting.h"

#include <QMap>

namespace das {

/// The default character set and collation of a MySQL database.
struct MySqlSchema {
    QString characterSet;
    QString collation;
};

/// A column of a table that stores names.
struct MySqlColumn {
    QString name;
    QString collation; ///< Empty for numbers and binary strings.

    bool storesAnyScript() const { return collation.isEmpty() || collation.startsWith("utf8"_L1); }
    /// Returns whether the column stores every name, and treats no two names as equal.
    bool keepsNamesApart() const
    {
        return storesAnyScript() && (collation.isEmpty() || collation.endsWith("_bin"_L1));
    }
};
/// The columns of tables in their order, keyed by table name.
using MySqlColumnsByTable = QMap<QString, QList<MySqlColumn>>;

/// The SQL definition of a primary key column that is added to tables that have none. The column is
/// invisible, so it does not affect the product's queries. MySQL adds the same column itself if
/// sql_generate_invisible_primary_key is on.
inline constexpr QLatin1StringView kInvisiblePrimaryKeySql{
    "my_row_id BIGINT UNSIGNED NOT NULL AUTO_INCREMENT INVISIBLE PRIMARY KEY"};

/// Returns a row whose second column is the TLS version of the session, or is empty without TLS.
inline const QString kTlsVersionQuery = u"SHOW SESSION STATUS LIKE 'Ssl_version'"_s;

/// The result of testing whether the MySQL server accepts writes. The test write is always rolled
/// back. A default-constructed value means that no write was attempted.
struct MySqlTestWriteResult {
    bool wasAccepted = false;
    unsigned errorCode = 0;
    ProbeError fault = {};
};

/// The configuration and contents of a MySQL server, as far as the signed-in user can see them.
struct MySqlServer {
    MySqlVersion version;
    /// The authentication plugin of the signed-in user.
    QString authPlugin;
    /// True if the connection of the test uses TLS.
    bool isEncrypted = false;
    /// True if kTlsVersionQuery describes the client's connection. Behind a proxy, it may not.
    bool tellsTlsVersion = false;
    /// The result of CURRENT_USER(), such as "das@10.%".
    QString account;
    /// The result of SHOW GLOBAL VARIABLES, keyed by lower-case variable name.
    QMap<QString, QString> variables;
    /// The result of SHOW GLOBAL STATUS, keyed by lower-case name. Only "threads_connected", the
    /// number of open connections, is read.
    QMap<QString, QString> status;
    /// The databases that the user can see, keyed by database name.
    QMap<QString, MySqlSchema> schemas;
    /// The table names of the planned databases, keyed by database name.
    QMap<QString, QStringList> tables;
    /// The WSO2 registry and user management tables (REG_* and UM_*) that have no primary key, each
    /// as a quoted "database.table". Normally only the first database with such tables is examined.
    /// If the server uses group replication, all of these databases are examined.
    QStringList tablesWithoutPrimaryKey;
    /// The WSO2 registry and user management tables (REG_* and UM_*) that were found to have a
    /// primary key, each as a quoted "database.table".
    QStringList tablesWithPrimaryKey;
    /// The quoted, qualified names of the MyISAM tables in the databases of the record stores. If
    /// the server cannot replicate such tables, the list covers all planned databases.
    QStringList myIsamTables;
    /// The columns of API Manager's statistics tables.
    MySqlColumnsByTable statisticsColumns;
    /// The columns of the geolocation tables that contain the names of places.
    MySqlColumnsByTable placeColumns;
    /// The row of administratorQuery(). Empty if there is no administrator, or it cannot be read.
    QStringList administrator = {};
    MySqlTestWriteResult testWriteResult;
    /// The maximum size of one character in bytes, keyed by character set name.
    QMap<QString, int> maxBytesPerCharacterByCharset;
    QList<MySqlGrant> grants;
    /// The number of seconds that the server's clock is ahead of this computer's. Negative if it is
    /// behind.
    qint64 clockAheadSeconds = 0;
    /// The value of max_user_connections for the signed-in user. 0 means no limit.
    int maxUserConnections = 0;

    /// Returns whether a server variable is ON or 1. Returns false for an unknown variable.
    bool isVariableOn(const QString &variable) const;
    /// Returns the value of a numeric server variable, or 0 for an unknown variable.
    int number(const QString &variable) const;
    bool hasCaseInsensitiveNames() const { return number(u"lower_case_table_names"_s) != 0; }
    GrantMatchRules grantMatchRules() const;
    /// Returns the database name as the server spells it, which may differ in case from `name`.
    /// Returns an empty string if the user cannot see such a database.
    QString findSchemaName(const QString &name) const;
    /// Returns whether `database` has a table with one of these names, ignoring their case.
    bool hasAnyOfTables(const PlannedDatabase &database, const QStringList &tableNames) const;
    /// Returns whether `database` has its tables of this `kind`, judging by typical ones.
    /// The record stores can always create further tables, so the result is false for them.
    bool hasTables(const PlannedDatabase &database, TableCreationMethod kind) const;
    /// Returns whether an index key may have 3072 bytes (the default since MySQL 5.7 and MariaDB
    /// 10.2) instead of 767 bytes.
    bool supportsLongIndexKeys() const;
    bool refusesZeroDates() const;
    /// Returns whether the tables must be created with WSO2's SQL script for MySQL 5.7, because the
    /// server rejects the date 0000-00-00 that the standard script contains.
    bool needsMySql57TableScript() const;
    bool usesGroupReplication() const;
    /// Returns whether the server is a member of a Galera cluster that does not replicate MyISAM.
    bool isGaleraWithoutMyIsam() const;
    /// Returns whether every table needs a primary key on this server. Group replication requires
    /// one, and so do the settings sql_require_primary_key and innodb_force_primary_key.
    bool requiresPrimaryKeys() const;
    /// Returns whether the server accepts kInvisiblePrimaryKeySql, as MySQL 8.0.23 and MariaDB 10.3
    /// do.
    bool supportsInvisibleColumns() const;
};

/// Checks that each database of the plan exists, or that the user may create it.
CheckResult checkDatabasesExist(const ProbeInput &input, const MySqlServer &server);
/// Checks that the user has the privileges to create and use the tables.
CheckResult checkPrivileges(const ProbeInput &input, const MySqlServer &server);
/// Checks that the product's tables can be created with each database's character set. Multi-byte
/// character sets can make index keys too long (facts: databases, character sets). Also checks that
/// statistics and places can have every name. If the statistics must be converted, the result
/// lists the SQL statements in CheckResult::details, under the key "conversion".
CheckResult checkCharacterSets(const ProbeInput &input, const MySqlServer &server);
/// Checks the server for read-only mode, an unsuitable sql_mode, refused writes, clock
/// skew, incomplete sets of tables and MyISAM tables. The result lists the SQL statements that
/// convert the latter in CheckResult::details, under the key "conversion".
CheckResult checkServerSettings(const ProbeInput &input, const MySqlServer &server);
/// Checks that the server allows as many connections as the connection pools of all nodes may open
/// (facts: databases, connections).
CheckResult checkConnectionLimits(const ProbeInput &input, const MySqlServer &server);

} // namespace das
