#include "base/plan/databasetypes.h"

#include "base/plan/clusterplan.h"
#include "base/plan/databaseurls.h"
#include "base/support/oneline.h"
#include "base/support/shellquote.h"

#include <QRegularExpression>

#include <algorithm>

namespace das {

namespace {

QString mySqlClientCommand(const DatabaseConnection &connection, const QString &database,
                           const QString &script, bool disablesStrictMode)
{
    const HostAndPort host = hostsInFailoverOrder(connection).first();
    return u"mysql %1-h %2 -P %3 -u %4 -p %5< %6\n"_s.arg(
        disablesStrictMode ? u"--init-command=\"SET SESSION sql_mode=''\" "_s : QString(),
        shellQuoted(host.name), QString::number(host.port), shellQuoted(connection.user),
        database.isEmpty() ? QString() : shellQuoted(database) + u' ', script);
}

/// Returns the PostgreSQL schema that the connection's URL parameters select, or an empty string if
/// they select none. The name is converted to lower case, as PostgreSQL does with unquoted names.
QString postgreSqlSchemaFromUrlParameters(const DatabaseConnection &connection)
{
    const std::optional<DatabaseUrl> parts = readJdbcUrl(buildMySqlStyleUrl(connection, {}));
    return parts ? parts->schema.toLower() : QString();
}

QString postgreSqlClientCommand(const DatabaseConnection &connection, const QString &database,
                                const QString &script, bool /*disablesStrictMode*/)
{
    const HostAndPort host = hostsInFailoverOrder(connection).first();
    const QString schema =
        database.isEmpty() ? QString() : postgreSqlSchemaFromUrlParameters(connection);
    const QString pgOptionsAssignment =
        schema.isEmpty() ? QString() : u"PGOPTIONS='-c search_path=%1' "_s.arg(schema);
    return pgOptionsAssignment +
           u"psql -h %1 -p %2 -U %3 -d %4 -v ON_ERROR_STOP=1 -f %5\n"_s.arg(
               shellQuoted(host.name), QString::number(host.port), shellQuoted(connection.user),
               shellQuoted(database.isEmpty() ? u"postgres"_s : database), script);
}

/// Returns the shell command that runs `script` with Oracle's SQL*Plus client. WSO2's Oracle
/// scripts end each statement with a slash, which is SQL*Plus syntax.
QString oracleClientCommand(const DatabaseConnection &connection, const QString &user,
                            const QString &script, bool /*disablesStrictMode*/)
{
    const HostAndPort host = hostsInFailoverOrder(connection).first();
    const QString service = connection.service.isEmpty() ? connection.sid : connection.service;
    // Build the address of the database for Oracle's SQL*Plus client. If the plan has only a JDBC
    // URL, use the part after "@", which has the same syntax in JDBC and in SQL*Plus.
    const QString oracleConnectIdentifier =
        service.isEmpty() && !connection.url.isEmpty()
            ? connection.url.section(u'@', 1)
            : u"//%1:%2/%3"_s.arg(host.name, QString::number(host.port), service);
    // WSO2's scripts neither stop at an error nor end SQL*Plus. databases.sh has a function for
    // them.
    if (!user.isEmpty())
        return u"run_sqlplus %1 %2\n"_s.arg(shellQuoted(user + u'@' + oracleConnectIdentifier),
                                            script);
    return u"sqlplus -L %1 @%2\n"_s.arg(shellQuoted(u"system@"_s + oracleConnectIdentifier),
                                        script);
}

QString sqlServerClientCommand(const DatabaseConnection &connection, const QString &database,
                               const QString &script, bool /*disablesStrictMode*/)
{
    const HostAndPort host = hostsInFailoverOrder(connection).first();
    const QString portOrInstance = connection.instance.isEmpty() ? u',' + QString::number(host.port)
                                                                 : u'\\' + connection.instance;
    // sqlcmd 18 verifies the server's certificate by default. It skips that if the nodes do too.
    static const QRegularExpression unverified(
        uR"(;\s*(encrypt=false|trustServerCertificate=true))"_s,
        QRegularExpression::CaseInsensitiveOption);
    return u"sqlcmd -b %1-S %2 -U %3 -d %4 -i %5\n"_s.arg(
        jdbcUrl(connection, database).contains(unverified) ? u"-C "_s : QString(),
        shellQuoted(host.name + portOrInstance), shellQuoted(connection.user),
        shellQuoted(database.isEmpty() ? u"master"_s : database), script);
}

QString mySqlCreationSql(const DatabaseConnection &connection, const QString &database,
                         const QString &characterSet)
{
    return u"CREATE DATABASE IF NOT EXISTS %1%2;\n"_s.arg(
        quotedIdentifier(*connection.type, database),
        characterSet != "utf8"_L1
            ? u" CHARACTER SET %1"_s.arg(characterSet)
            : u" /*!50700 CHARACTER SET utf8 */ /*M!100200 CHARACTER SET utf8 */"_s);
}

/// Returns `text` quoted and escaped as an SQL string literal.
QString quotedSqlString(const QString &text)
{
    return u'\'' + QString(text).replace(u'\'', u"''"_s) + u'\'';
}

/// Returns `text` as a string literal of MySQL, in which a backslash escapes too.
QString quotedMySqlString(const QString &text)
{
    return quotedSqlString(QString(text).replace(u'\\', u"\\\\"_s));
}

/// MySQL has no IF outside of stored programs, so the statements are prepared from strings.
QString mySqlUserCreationSql(const DatabaseConnection &connection, const QString &user,
                             const QStringList &databases)
{
    const QString currentUser = u"SUBSTRING_INDEX(CURRENT_USER(), '@', 1)"_s;
    QString isSkipped = currentUser + u" = "_s + quotedMySqlString(user);
    if (user != connection.user)
        isSkipped +=
            u" OR (%1 = %2\n    AND NOT EXISTS (SELECT 1 FROM information_schema.USER_PRIVILEGES "
            "WHERE PRIVILEGE_TYPE = 'CREATE USER'))"_s.arg(currentUser,
                                                           quotedMySqlString(connection.user));
    const QString execute = u"PREPARE statement FROM @sql; EXECUTE statement;\n"_s;
    QString sql =
        u"-- The user %1. If it does not exist, replace NULL with its password in single quotes.\n"
        "-- The host % admits it from everywhere. Another one must cover all nodes.\n"
        "SET @user = %2, @host = '%', @password = NULL;\n"
        "SET @account = CONCAT(QUOTE(@user), '@', QUOTE(@host));\n"
        "SET @is_skipped = %3;\n"
        "SET @exists = EXISTS (SELECT 1 FROM information_schema.USER_PRIVILEGES\n"
        "    WHERE CAST(GRANTEE AS BINARY) = CAST(CONCAT('''', @user, '''@''', @host, '''') AS "
        "BINARY));\n"
        "SET @sql = CASE WHEN @is_skipped OR @exists THEN 'DO 0'\n"
        "    WHEN @password <> '' THEN CONCAT('CREATE USER ', @account, ' IDENTIFIED BY ', "
        "QUOTE(@password))\n"
        "    ELSE CONCAT('Enter the password of ', @account, ' in this script') END;\n"
        "%4"
        "SET @may_grant = NOT @is_skipped AND (@exists OR @password <> '');\n"_s.arg(
            oneLine(user), quotedMySqlString(user), isSkipped, execute);
    for (const QString &database : databases) {
        const QString grant =
            u"GRANT ALL PRIVILEGES ON %1.* TO "_s.arg(quotedIdentifier(*connection.type, database));
        sql += u"SET @sql = IF(@may_grant, CONCAT(%1, @account), 'DO 0');\n"_s.arg(
                   quotedMySqlString(grant)) +
               execute;
    }
    return sql;
}

/// The user needs no privileges, because it owns its databases. An administrator who is no
/// superuser must be its member to make it the owner (facts: databases, postgresql).
QString postgreSqlUserCreationSql(const DatabaseConnection &connection, const QString &user,
                                  const QStringList & /*databases*/)
{
    return u"-- The user %1. If it does not exist, replace <password> with its password in single "
           u"quotes.\n"
           "SELECT NOT EXISTS (SELECT FROM pg_roles WHERE rolname = %2) AS is_missing \\gset\n"
           "\\if :is_missing\n"
           "CREATE ROLE %3 LOGIN PASSWORD <password>;\n"
           "\\endif\n"
           "-- An administrator who is no superuser becomes a member of the user, to make it the "
           "owner.\n"
           "SELECT rolcreaterole AND NOT (pg_has_role(%2, 'USAGE') AND pg_has_role(%2,\n"
           "    CASE WHEN current_setting('server_version_num')::int >= 160000 THEN 'SET' ELSE "
           "'MEMBER' END))\n"
           "    AS lacks_membership FROM pg_roles WHERE rolname = current_user \\gset\n"
           "\\if :lacks_membership\n"
           "GRANT %3 TO CURRENT_USER;\n"
           "\\endif\n"_s.arg(oneLine(user), quotedSqlString(user),
                             quotedIdentifier(*connection.type, user));
}

/// The login gets its privileges in sqlServerCreationSql().
QString sqlServerUserCreationSql(const DatabaseConnection &connection, const QString &user,
                                 const QStringList & /*databases*/)
{
    const QString statement =
        u"CREATE LOGIN %1 WITH PASSWORD = "_s.arg(quotedIdentifier(*connection.type, user));
    return u"-- The login %1. If it does not exist, replace NULL with its password, as "
           u"N'password'.\n"
           "DECLARE @password nvarchar(128) = NULL;\n"
           "IF SUSER_ID(N%2) IS NULL\n"
           "BEGIN\n"
           "    IF ISNULL(@password, N'') = N''\n"
           "        THROW 50000, 'Enter the password of the login in this script', 1;\n"
           "    DECLARE @sql nvarchar(max) = N%3 + N'N' + QUOTENAME(@password, CHAR(39));\n"
           "    EXEC (@sql);\n"
           "END\n"
           "GO\n"_s.arg(oneLine(user), quotedSqlString(user), quotedSqlString(statement));
}

/// Returns the psql statements that create a PostgreSQL database in UTF8. If the server's default
/// is another encoding, its locale may not allow UTF8, so the database then gets the locale C.
QString postgreSqlCreationSql(const DatabaseConnection &connection, const QString &database,
                              const QString & /*characterSet*/)
{
    const QString statement =
        u"CREATE DATABASE %1 OWNER %2"_s.arg(quotedIdentifier(*connection.type, database),
                                             quotedIdentifier(*connection.type, connection.user));
    QString sql = u"SELECT %1 || COALESCE((SELECT ' TEMPLATE template0 ENCODING ''UTF8'' "
                  u"LC_COLLATE ''C'' LC_CTYPE ''C'''::text FROM pg_database "
                  "WHERE datname = 'template1' AND pg_encoding_to_char(encoding) <> 'UTF8'), '') "
                  "WHERE NOT EXISTS (SELECT FROM pg_database WHERE datname = %2)\\gexec\n"_s.arg(
                      quotedSqlString(statement), quotedSqlString(database));
    if (const QString schema = postgreSqlSchemaFromUrlParameters(connection); !schema.isEmpty())
        sql += u"\\connect %1\nCREATE SCHEMA IF NOT EXISTS %2 AUTHORIZATION %3;\n"_s.arg(
            quotedIdentifier(*connection.type, database), schema,
            quotedIdentifier(*connection.type, connection.user));
    return sql;
}

/// Returns the SQL*Plus statements that create an Oracle user.
///
/// A user name with special characters is quoted and converted to upper case. Oracle treats a
/// quoted name as case-sensitive, but looks for the upper-case name when the user signs in.
QString oracleCreationSql(const DatabaseConnection &connection, const QString &user,
                          const QString & /*characterSet*/)
{
    static const QRegularExpression plainIdentifierPattern(u"\\A[A-Za-z][A-Za-z0-9_$#]*\\z"_s);
    const QString name = plainIdentifierPattern.match(user).hasMatch()
                             ? user
                             : quotedIdentifier(*connection.type, user.toUpper());
    return u"ACCEPT das_password CHAR PROMPT 'Password of %1, unless it exists: ' HIDE\n"
           "DECLARE\n"
           "    user_count NUMBER;\n"
           "BEGIN\n"
           "    SELECT COUNT(*) INTO user_count FROM all_users WHERE username = %3;\n"
           "    IF user_count = 0 THEN\n"
           "        EXECUTE IMMEDIATE q'[CREATE USER %2 IDENTIFIED BY \"&das_password\"\n"
           "            DEFAULT TABLESPACE &das_tablespace QUOTA UNLIMITED ON &das_tablespace]';\n"
           "    END IF;\n"
           "END;\n"
           "/\n"
           "GRANT CREATE SESSION, CREATE TABLE, CREATE SEQUENCE, CREATE TRIGGER TO %2;\n"_s.arg(
               QString(user).remove(u'\''), name, quotedSqlString(user.toUpper()));
}

/// Returns the statements that create a missing SQL Server database (facts: databases, sql server).
/// They enable snapshot isolation, so that the nodes can read without locks while other nodes
/// write. The login is found by its SID, because it is the user dbo of a database that it creates.
QString sqlServerCreationSql(const DatabaseConnection &connection, const QString &database,
                             const QString & /*characterSet*/)
{
    const QString name = quotedIdentifier(*connection.type, database);
    const QString user = quotedIdentifier(*connection.type, connection.user);
    return u"USE master;\n"
           "IF DB_ID(N%1) IS NULL\n"
           "BEGIN\n"
           "    CREATE DATABASE %2 COLLATE Latin1_General_100_CI_AS_SC_UTF8;\n"
           "    ALTER DATABASE %2 SET ALLOW_SNAPSHOT_ISOLATION ON;\n"
           "    ALTER DATABASE %2 SET READ_COMMITTED_SNAPSHOT ON;\n"
           "END\n"
           "GO\n"
           "USE %2;\n"
           "IF NOT EXISTS (SELECT 1 FROM sys.database_principals WHERE sid = SUSER_SID(N%3))\n"
           "BEGIN\n"
           "    CREATE USER %4 FOR LOGIN %4;\n"
           "    ALTER ROLE db_owner ADD MEMBER %4;\n"
           "END\n"
           "GO\n"_s.arg(quotedSqlString(database), name, quotedSqlString(connection.user), user);
}

constexpr StrictModeWorkaround kMySqlStrictModeWorkaround{
    "dbscripts/mysql5.7.sql"_L1, "tables: {newer} on MySQL 5.7 and later, {older} on 5.6"_L1,
    "tables: {older}, on MySQL 5.7 and later with sql_mode=''"_L1};

// The supported database server types (facts: databases, drivers).
//
// The default URL parameters for MySQL have these reasons:
// - useSSL=false: Connector/J 5.1 supports no TLS version that current Java accepts.
// - allowPublicKeyRetrieval=true: signing in to MySQL 8 requires the server's public key.
// - characterEncoding=UTF-8: user names may contain non-Latin letters.
// - sslMode=PREFERRED: Connector/J 8 encrypts if the server offers that, and ignores useSSL.
// - fallbackToSystemKeyStore=false: the server would refuse the node's key as a client certificate.
constexpr std::array kDatabaseTypes{
    DatabaseType{
        "mysql"_L1,
        "MySQL"_L1,
        3306,
        "jdbc:mysql:"_L1,
        "mysql"_L1,
        "max_connections"_L1,
        "MySQL Connector/J"_L1,
        "(com[.])?mysql([.]jdbc|[.]cj|[-_]connector([-_]java|[-_]j)?([-_]commercial)?)?"
        "|mariadb([-_]java[-_]client)?"_L1,
        {"mysql-connector-java-5.1.49.jar"_L1, "mysql:mysql-connector-java:5.1.49"_L1,
         "5bba9ff50e5e637a0996a730619dee19ccae274883a4d28c890d945252bb0e12"_L1,
         "https://downloads.mysql.com/archives/c-j/"_L1},
        {"com.mysql.jdbc.Driver"_L1, "com.mysql.cj.jdbc.Driver"_L1},
        "useSSL=false&allowPublicKeyRetrieval=true&characterEncoding=UTF-8&sslMode=PREFERRED&"
        "fallbackToSystemKeyStore=false"_L1,
        "SELECT 1"_L1,
        {u'`', u'`'},
        {.database = 64, .user = 128, .userOfEveryVersion = 32},
        false,
        &kMySqlStrictModeWorkaround,
        "MYSQL_PWD"_L1,
        "-- Run this as an administrator. Existing users keep their passwords, and existing\n"
        "-- databases are not changed. The tables need these character sets.\n"_L1,
        buildMySqlStyleUrl,
        readMySqlStyleUrl,
        mySqlClientCommand,
        mySqlCreationSql,
        mySqlUserCreationSql,
        false,
        {},
        "failOverReadOnly=false&connectTimeout=3000"_L1},
    // PostgreSQL's connection test query ends with COMMIT, so that idle connections in the pool do
    // not keep a transaction open.
    DatabaseType{"postgresql"_L1,
                 "PostgreSQL"_L1,
                 5432,
                 "jdbc:postgresql:"_L1,
                 "postgresql"_L1,
                 "max_connections"_L1,
                 "PostgreSQL JDBC"_L1,
                 "(org[.])?postgresql([-_.]jdbc[0-9]?)?"_L1,
                 {"postgresql-42.2.29.jar"_L1, "org.postgresql:postgresql:42.2.29"_L1,
                  "4c5d4528527354b2e594f458f0807e710f4d5683491179d2580f3d5ae5e7477c"_L1,
                  "https://jdbc.postgresql.org/download/"_L1},
                 {"org.postgresql.Driver"_L1, "org.postgresql.Driver"_L1},
                 ""_L1,
                 "SELECT 1; COMMIT"_L1,
                 {u'"', u'"'},
                 {.database = 63, .user = 63, .userOfEveryVersion = 63},
                 false,
                 nullptr,
                 "PGPASSWORD"_L1,
                 "-- Run this as an administrator, with psql 10 or later. Existing users keep "
                 "their passwords,\n"
                 "-- and existing databases are not changed.\n"
                 "-- Requires PostgreSQL 9.5 or later; DAS 3.0.x also supports earlier versions.\n"
                 "\\set ON_ERROR_STOP on\n"_L1,
                 buildMySqlStyleUrl,
                 readPostgreSqlUrl,
                 postgreSqlClientCommand,
                 postgreSqlCreationSql,
                 postgreSqlUserCreationSql,
                 true,
                 {},
                 "targetServerType=master&connectTimeout=3"_L1},
    DatabaseType{
        "oracle"_L1,
        "Oracle"_L1,
        1521,
        "jdbc:oracle:"_L1,
        "oracle"_L1,
        "processes"_L1,
        "Oracle JDBC"_L1,
        "ojdbc[0-9]*(dms)?([-_]g)?"_L1,
        {"ojdbc8-19.3.0.0.jar"_L1, "com.oracle.ojdbc:ojdbc8:19.3.0.0"_L1,
         "a66d27a14f3adee484427cc4de008af85a5c3e78e2e3285a4dba1277332978a5"_L1,
         "https://www.oracle.com/database/technologies/appdev/jdbc-downloads.html"_L1},
        {"oracle.jdbc.OracleDriver"_L1, "oracle.jdbc.OracleDriver"_L1},
        ""_L1,
        "SELECT 1 FROM DUAL"_L1,
        {u'"', u'"'},
        {.database = 128, .user = 128, .userOfEveryVersion = 30},
        true,
        nullptr,
        ""_L1,
        "-- One user (schema) for each purpose. SQL*Plus asks for the passwords.\n"
        "-- Existing users keep their passwords and their tablespaces.\n"
        "WHENEVER SQLERROR EXIT FAILURE\n"
        "WHENEVER OSERROR EXIT FAILURE\n"
        "-- SQL*Plus would print the passwords with each statement, unless VERIFY is off.\n"
        "SET VERIFY OFF\n"
        "-- The tablespace of new users.\n"
        "DEFINE das_tablespace = USERS\n"_L1,
        buildOracleUrl,
        readOracleUrl,
        oracleClientCommand,
        oracleCreationSql,
        nullptr,
        false,
        "ADDRESS_LIST"_L1},
    DatabaseType{
        "sqlserver"_L1,
        "SQL Server"_L1,
        1433,
        "jdbc:sqlserver:"_L1,
        "mssql"_L1,
        "user connections"_L1,
        "Microsoft JDBC"_L1,
        "mssql([-_]jdbc)?|sqljdbc[0-9]*"_L1,
        {"mssql-jdbc-12.10.1.jre8.jar"_L1, "com.microsoft.sqlserver:mssql-jdbc:12.10.1.jre8"_L1,
         "30206239623abc8a1df7f3616391cf67371eb58dfc82c0dd40f48655085dc81a"_L1,
         "https://github.com/microsoft/mssql-jdbc/releases"_L1},
        {"com.microsoft.sqlserver.jdbc.SQLServerDriver"_L1,
         "com.microsoft.sqlserver.jdbc.SQLServerDriver"_L1},
        "SendStringParametersAsUnicode=false;encrypt=false"_L1,
        "SELECT 1"_L1,
        {u'[', u']'},
        {.database = 123, .user = 128, .userOfEveryVersion = 128},
        false,
        nullptr,
        "SQLCMDPASSWORD"_L1,
        "-- Run this as an administrator, with sqlcmd. Existing logins keep their passwords, and\n"
        "-- existing databases their settings. The collation for UTF-8 needs SQL Server 2019 or "
        "later.\n"
        "-- Before that, choose a case-insensitive one that has all letters of your users' names.\n"
        ":ON ERROR EXIT\n"_L1,
        buildSqlServerUrl,
        readSqlServerUrl,
        sqlServerClientCommand,
        sqlServerCreationSql,
        sqlServerUserCreationSql,
        false,
        "failoverPartner"_L1},
};

} // namespace

std::span<const DatabaseType> databaseTypes()
{
    return kDatabaseTypes;
}

const DatabaseType &defaultDatabaseType()
{
    return databaseTypes().front();
}

QString driverJarPattern(const DatabaseType &type)
{
    // Only a version may follow, because a deployment deletes such jars. A library such as
    // mysql-connector-mxj is no driver.
    return u"(%1)([-_]bin)?([-_][0-9][^/]*)?[.]jar$"_s.arg(type.driverArtifactPattern);
}

const DatabaseType *databaseTypeOfJar(const QString &name)
{
    static const QList<QRegularExpression> patterns = [] {
        QList<QRegularExpression> expressions;
        for (const DatabaseType &type : kDatabaseTypes)
            expressions.emplaceBack(u"^"_s + driverJarPattern(type),
                                    QRegularExpression::CaseInsensitiveOption);
        return expressions;
    }();
    for (std::size_t i = 0; i < kDatabaseTypes.size(); ++i) {
        if (name.contains(patterns[qsizetype(i)]))
            return &kDatabaseTypes[i];
    }
    return nullptr;
}

const DatabaseType *databaseTypeOfDriverClass(const QString &name)
{
    for (const DatabaseType &type : kDatabaseTypes) {
        if (std::ranges::count(type.driverClassNames, name.trimmed()) > 0)
            return &type;
    }
    return nullptr;
}

bool isMySql(const DatabaseType &type)
{
    return type.name == defaultDatabaseType().name;
}

void changeDatabaseType(DatabaseConnection &connection, const DatabaseType &type)
{
    connection.type = &type;
    connection.port = type.port;
    connection.urlOptions = type.defaultUrlOptions;
    connection.driverClass = type.driverClassNames.front();
    connection.driverJar.clear();
    connection.url.clear();
}

QList<HostAndPort> hostsInFailoverOrder(const DatabaseConnection &connection)
{
    QList<HostAndPort> hosts;
    for (const QString &entry : effectiveHost(connection).split(u','))
        hosts.append(readHost(entry, connection.port));
    return hosts;
}

bool usesNamedInstance(const DatabaseConnection &connection)
{
    return connection.type->name == "sqlserver"_L1 && !connection.instance.isEmpty();
}

QString jdbcUrl(const DatabaseConnection &connection, const QString &database)
{
    return connection.url.isEmpty() ? connection.type->buildUrl(connection, database)
                                    : QString(connection.url).replace(u"{database}"_s, database);
}

QString quotedIdentifier(const DatabaseType &type, const QString &name)
{
    const auto [begin, end] = type.identifierQuotes;
    return begin + QString(name).replace(end, QString(2, end)) + end;
}

} // namespace das
