#pragma once

/// \file
/// Finds the databases that a change of the plan puts in another place, and writes the script that
/// copies their contents.

#include "base/plan/clusterplan.h"

namespace das {

inline const QString kCopyScriptFileName = u"copy-databases.sh"_s;

/// The place in which a database has its tables, and the user who signs in there.
struct DatabasePlace {
    /// Null for an embedded database, and for a kind of server that DAS Setup does not know.
    const DatabaseType *type = nullptr;
    QString host = {}; ///< The first of the server's hosts.
    int port = 0;
    QString name = {};
    QString schema = {};
    QString user = {};

    /// Returns a text such as "db1:3306/userdb". It has no password.
    QString text() const;
    bool operator==(const DatabasePlace &) const = default;
};

struct DatabaseMove {
    DatabasePlace from;
    DatabasePlace to;
    /// True for the events and the results of Spark, whose tables differ between kinds of servers.
    bool hasRecords = false;
    bool hasScript = false; ///< True if databaseCopyScript() copies it.
};

struct DatabaseChanges {
    QList<DatabaseMove> moves = {};
    /// True if a database keeps its server and its user, who can have only one password there.
    bool keepsAccount = false;
};

DatabaseChanges compareDatabases(const ClusterPlan &before, const ClusterPlan &after);

/// Returns copy-databases.sh for those `moves` that have a script, or else an empty string. The
/// script refuses a target that has rows, and compares the numbers of rows afterwards.
QByteArray databaseCopyScript(const QList<DatabaseMove> &moves);

} // namespace das
