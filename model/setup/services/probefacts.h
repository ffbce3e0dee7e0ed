#pragma once

/// \file
/// Declares what a check of a connection test has found out, as far as other code depends on it.

#include <QJsonObject>
#include <QMap>
#include <QStringList>
#include <QVariantMap>

#include <optional>

namespace das {

/// A fix that a connection test offers. The command line prints advice, and the wizard has a
/// button.
enum class SuggestedFix : quint8 {
    None,
    UseInnoDb, ///< Changes the plan so that MySQL stores events in InnoDB instead of MyISAM.
    /// Adds prepareThreshold=0 to the JDBC URLs of a PostgreSQL server. That turns off server-side
    /// prepared statements, which fail behind a connection pooler such as PgBouncer.
    PrepareThreshold,
    /// Sets the URL parameters with which the nodes can encrypt their connections to MySQL.
    Encrypt,
    EncryptWithNewDriver, ///< Does the same, and replaces a driver that is too old for that.
    UseOlderDriver,       ///< Returns to Connector/J 5.1, without encryption.
    CreateTables,         ///< Creates the product's missing tables.
    CreateDatabases,      ///< Creates the missing databases, for which the user has the privileges.
    RunSql, ///< An administrator must create the missing databases with SQL statements.
};

/// The number of tables by the name of the database.
using TableCounts = QMap<QString, int>;

/// Lists which databases of the plan a server has.
struct DatabaseInventory {
    QStringList present = {};
    QStringList missing = {};
    QStringList notCreatable = {}; ///< The missing databases that the user may not create.
    TableCounts tableCounts = {};  ///< Lacks the databases whose tables could not be counted.
};

/// Compares the connections that a database server allows with those that the cluster may open.
struct ConnectionCounts {
    int allowed = 0;
    int needed = 0;
    int usedByOthers = 0;
    int advised = 0; ///< The recommended value of max_connections, or 0 if it is high enough.
};

/// The findings of one check. Each check sets only the members that concern it.
struct ProbeFacts {
    QString product = {}; ///< The name of the server's software, such as "MariaDB".
    QString version = {}; ///< The version as the server reports it, such as "5.7.44-log".
    std::optional<bool> isEncrypted = {};
    std::optional<DatabaseInventory> databases = {};
    /// Set if the user database has an administrator. True if admin.password is its password.
    std::optional<bool> isAdminPasswordRight = {};
    std::optional<ConnectionCounts> connections = {};
    /// The file names of the JDBC drivers on which the result depends, and the driver class.
    std::optional<QStringList> judgedDrivers = {};
    QString judgedDriverClass = {};
    bool wasDriverRun = false; ///< True if the driver of every node has connected.
    /// The values that the check has found and the plan lacks, by their plan keys. Each is a
    /// QString or a QStringList. See foundvalues.h.
    QVariantMap foundValues = {};
    SuggestedFix fix = SuggestedFix::None;
};

/// Returns the members of `facts` that are set, for `das-setup test --json` and for saved results.
QJsonObject probeFactsToJson(const ProbeFacts &facts);
/// Reads a result of probeFactsToJson(). Unknown keys are ignored.
ProbeFacts probeFactsFromJson(const QJsonObject &json);

} // namespace das
