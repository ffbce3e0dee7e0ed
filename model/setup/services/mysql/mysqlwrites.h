#pragma once

/// \file
/// Finds out whether the nodes can write to a MySQL server. Even if the user has all privileges, a
/// write can fail because of the binary log, replication or restrictions on tables.

#include "setup/services/mysql/mysqlserver.h"

namespace das {

class MySqlSession;

/// Tests whether the MySQL server accepts a write, and rolls the write back. The test uses the
/// isolation level READ COMMITTED, as WSO2 servers do.
///
/// If the product's tables exist, the write is a DELETE that matches no row, preferably in a table
/// without a primary key. Otherwise it inserts a row into a temporary table without a primary key.
/// Neither leaves anything behind if the connection ends early.
MySqlTestWriteResult performTestWrite(MySqlSession &session, const ProbeInput &input,
                                      const ProbeRun &run, const MySqlServer &server);

/// Returns the reasons why the server refuses or loses writes of the nodes, each with its remedy.
QList<CheckResult> findIssuesThatBlockWrites(const ProbeInput &input, const MySqlServer &server);

/// Returns one SQL statement for each of `server.myIsamTables`, which converts it to InnoDB.
QStringList innoDbConversionStatements(const MySqlServer &server);

} // namespace das
