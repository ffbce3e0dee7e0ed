#pragma once

#include "base/support/literals.h"
#include "setup/services/databases/preparation.h"

namespace das::test {

/// Returns short stand-ins for the product's table scripts, for MySQL and PostgreSQL. They create
/// the tables by which the connection test recognizes each script.
inline TableScriptsByPath standInTableScripts()
{
    const QByteArray server = "CREATE TABLE REG_PATH (ID INTEGER PRIMARY KEY);\n"
                              "CREATE TABLE UM_USER (ID INTEGER PRIMARY KEY);\n";
    const QByteArray metrics = "CREATE TABLE METRIC_GAUGE (ID INTEGER PRIMARY KEY);\n";
    return {{u"dbscripts/mysql.sql"_s, server},
            {u"dbscripts/postgresql.sql"_s, server},
            {u"dbscripts/metrics/mysql.sql"_s, metrics},
            {u"dbscripts/metrics/postgresql.sql"_s, metrics}};
}

} // namespace das::test
