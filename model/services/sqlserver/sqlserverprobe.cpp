#include "services/databases/databaseclient.h"
#include "services/databases/databasehosts.h"
#include "services/jdbc/jdbcclient.h"
#include "services/sql/sqlclient.h"
#include "support/text.h"

#include <QRegularExpression>
#include <QSettings>

#include <algorithm>

// This connection test follows the SQL Server manuals. It was tested with FreeTDS and a stand-in
// server, but not with a real SQL Server.
namespace das {

namespace {

/// Returns the name of the installed ODBC driver (Microsoft's, or else FreeTDS), or an empty string
/// if neither is installed.
QString findOdbcDriverName()
{
    const QStringList names = QSettings(u"/etc/odbcinst.ini"_s, QSettings::IniFormat).childGroups();
    for (const QLatin1StringView namePart : {"for SQL Server"_L1, "FreeTDS"_L1}) {
        for (const QString &name : names) {
            if (name.contains(namePart))
                return name;
        }
    }
    return {};
}

/// Returns whether a driver may verify the server's certificate for this JDBC URL. Microsoft's
/// driver does so by default from version 10.2 on (facts: databases, server certificate).
bool sqlServerUrlDemandsVerification(const QString &url)
{
    const auto parameter = [&url](const QString &name) {
        const QRegularExpression pattern(uR"((?i).*;\s*%1\s*=([^;]*))"_s.arg(name));
        return pattern.match(url).captured(1).trimmed().toLower();
    };
    if (url.startsWith("jdbc:jtds:"_L1))
        return parameter(u"ssl"_s) == "authenticate"_L1;
    const QString encrypt = parameter(u"encrypt"_s);
    if (encrypt == "false"_L1 || encrypt == "no"_L1 || encrypt == "optional"_L1)
        return false;
    return encrypt == "strict"_L1 || parameter(u"trustServerCertificate"_s) != "true"_L1;
}

/// Returns true if the ODBC drivers would disagree about the values of `datasource`, so that one of
/// them would send a wrong password (facts: databases, odbc connection strings).
bool hasClosingBrace(const PlannedDatasource &datasource)
{
    return QString(datasource.database + datasource.user + datasource.password).contains(u'}');
}

/// Returns an ODBC connection string. It always requires TLS, but accepts any certificate. FreeTDS
/// needs the semicolon after the last value (facts: databases, odbc connection strings).
QString odbcConnectionString(const QString &driver, const QString &address, int port,
                             const PlannedDatasource &datasource)
{
    const QString odbcAddressTemplate =
        driver == "FreeTDS"_L1 ? u"SERVER=%1;PORT=%2;TDS_Version=7.4;Encryption=require;"_s
                               : u"SERVER=%1,%2;Encrypt=yes;TrustServerCertificate=yes;"_s;
    return u"DRIVER={%1};%2DATABASE={%3};UID={%4};PWD={%5};"_s.arg(
        driver, odbcAddressTemplate.arg(address, QString::number(port)), datasource.database,
        datasource.user, datasource.password);
}

/// Connects to the database of each datasource and runs `query` there. Fails if the helper program
/// das-sql fails.
Result<SqlReply> queryDatasources(const ProbeRun &run, const QString &address, int port,
                                  const QList<PlannedDatasource> &datasources, const QString &query)
{
    SqlRequest request{u"QODBC"_s, address, port, {}, {}};
    for (const PlannedDatasource &datasource : datasources)
        request.sessions.append(
            {odbcConnectionString(findOdbcDriverName(), address, port, datasource),
             {},
             {},
             {query}});
    return runSqlSessions(run, request);
}

/// Returns the user-facing description of an ODBC session that failed or timed out.
ProbeError describeOdbcSessionError(const ProbeRun &run, const SignInContext &signInContext,
                                    const SqlSessionResult &sessionResult)
{
    const QString serverMessage = run.redacted(sessionResult.error);
    if (serverMessage.isEmpty())
        return serverTooSlowError(signInContext.target, run);
    return {formatDatabaseErrorText(QT_TRANSLATE_NOOP("das", "Response of %2: %3"), serverMessage,
                                    signInContext),
            Text::tr("Check the error log of the server")};
}

/// Returns the user-facing description of a failed sign-in to the database master. For any other
/// database, error 18456 can also mean that the user may not open it (facts: databases, sql server
/// logins).
ProbeError describeSignInError(const ProbeRun &run, const SignInContext &signInContext,
                               const SqlSessionResult &sessionResult)
{
    const QString serverMessage = run.redacted(sessionResult.error);
    if (!sessionResult.code.contains("18456"_L1) && !serverMessage.contains("Login failed"_L1))
        return describeOdbcSessionError(run, signInContext, sessionResult);
    return {formatDatabaseErrorText(
                QT_TRANSLATE_NOOP("das", "Access denied for %1 on %2: wrong user or password"),
                serverMessage, signInContext),
            Text::tr("Check both, and whether the server allows SQL Server authentication")};
}

/// Returns an error if the datasource's user cannot create tables. Returns an empty ProbeError if
/// the user has sufficient privileges.
ProbeError findCreateTablePrivilegeError(const ProbeRun &run, const QString &target,
                                         const PlannedDatasource &datasource,
                                         const SqlSessionResult &sessionResult)
{
    if (sessionResult.rowsPerStatement.isEmpty())
        return describeOdbcSessionError(run, {datasource.user, target}, sessionResult);
    if (sessionResult.rowsPerStatement.first().value(0).value(0) == "1"_L1)
        return {};
    return {Text::tr("%1 cannot create tables in %2").arg(datasource.user, datasource.database),
            Text::tr("Add this user to db_owner there")};
}

/// Checks that the databases exist and that their users may create tables, and reports both results
/// to `run`. Returns the names of the missing databases.
QStringList reportDatabasesAndPrivileges(ProbeRun &run, const ProbeInput &input,
                                         const QString &address,
                                         const QStringList &existingDatabaseNames)
{
    DatabasesFoundOnServer serverDatabases;
    serverDatabases.names = existingDatabaseNames;
    serverDatabases.fixHint =
        Text::tr("Ask an administrator to run the SQL that creates the databases");
    QList<PlannedDatasource> datasources = plannedDatasources(input);
    datasources.removeIf([&existingDatabaseNames](const PlannedDatasource &datasource) {
        return !existingDatabaseNames.contains(datasource.database);
    });
    const int port = input.plan.connection().port;
    const auto reply =
        queryDatasources(run, address, port, datasources,
                         u"SELECT HAS_PERMS_BY_NAME(DB_NAME(), 'DATABASE', 'CREATE TABLE'), "
                         "(SELECT COUNT(*) FROM sys.tables)"_s);
    ProbeError fault{reply ? QString() : reply.error().text(), {}};
    for (qsizetype i = 0; reply && i < datasources.size(); ++i) {
        const SqlSessionResult &sessionResult = reply->sessionResults[i];
        if (!sessionResult.rowsPerStatement.isEmpty())
            serverDatabases.tableCounts.insert(
                datasources[i].database,
                sessionResult.rowsPerStatement.first().value(0).value(1).toInt());
        if (fault.summary.isEmpty())
            fault = findCreateTablePrivilegeError(run, databaseHostAndPort(input.plan.connection()),
                                                  datasources[i], sessionResult);
    }
    const CheckResult databasesResult = checkDatabasesExist(input, serverDatabases);
    reportResult(run, u"databases"_s, databasesResult);
    const QStringList missingNames = databasesResult.facts[u"missing"_s].toVariant().toStringList();
    if (!fault.summary.isEmpty())
        run.report(u"rights"_s, ProbeStatus::Failed, fault.summary, fault.hint);
    else if (!missingNames.isEmpty())
        run.report(u"rights"_s, ProbeStatus::Skipped, Text::tr("Requires the databases"));
    else
        run.report(u"rights"_s, ProbeStatus::Passed,
                   Text::tr("The users can create tables in every database"));
    return missingNames;
}

/// Signs in through ODBC and returns the names of the planned databases that do not exist. Returns
/// std::nullopt if the sign-in fails. If no ODBC driver is available, if it cannot be given the
/// values, or if a JDBC URL demands a verified certificate, reports a warning and returns an empty
/// list.
std::optional<QStringList> testWithOdbc(ProbeRun &run, const ProbeInput &input,
                                        const QString &address)
{
    const DatabaseConnection &server = input.plan.connection();
    if (sqlServerUrlDemandsVerification(jdbcUrl(server, u"master"_s)) ||
        std::ranges::any_of(plannedDatasources(input), sqlServerUrlDemandsVerification,
                            &PlannedDatasource::url)) {
        run.report(kSignInCheckId, ProbeStatus::Warned,
                   Text::tr("This check did not send the password, because it cannot verify the "
                            "server's certificate, and the JDBC URL does not turn that off"),
                   Text::tr("The check Driver verifies the certificate and signs in. It requires "
                            "Java on this computer, and the JDBC driver in the plan"));
        return QStringList();
    }
    const PlannedDatasource master{{}, u"master"_s, {},
                                   {}, server.user, mainDatabasePassword(input)};
    if (hasClosingBrace(master) ||
        std::ranges::any_of(plannedDatasources(input), hasClosingBrace)) {
        run.report(
            kSignInCheckId, ProbeStatus::Warned, Text::tr("User and databases were not tested"),
            Text::tr(
                "ODBC drivers can misread a closing brace in a name or a password. The check "
                "Driver signs in if this computer has Java, and the plan has the JDBC driver"));
        return QStringList();
    }
    const auto reply =
        queryDatasources(run, address, server.port, {master}, u"SELECT name FROM sys.databases"_s);
    if (!reply || !reply->hasDriver || findOdbcDriverName().isEmpty()) {
        run.report(
            kSignInCheckId, ProbeStatus::Warned, Text::tr("User and databases were not tested"),
            reply ? Text::tr("Install FreeTDS and the Qt SQL driver QODBC (on Debian: tdsodbc and "
                             "libqt6sql6-odbc). The portable download cannot use them, and signs "
                             "in only with Java and the JDBC driver of the plan")
                  : reply.error().text());
        return QStringList();
    }
    const SqlSessionResult &sessionResult = reply->sessionResults.first();
    if (sessionResult.rowsPerStatement.isEmpty()) {
        const ProbeError fault =
            describeSignInError(run, {server.user, databaseHostAndPort(server)}, sessionResult);
        run.report(kSignInCheckId, ProbeStatus::Failed, fault.summary, fault.hint);
        return std::nullopt;
    }
    run.report(kSignInCheckId, ProbeStatus::Passed, Text::tr("%1 signed in").arg(server.user));
    QStringList existingDatabaseNames;
    for (const QStringList &row : sessionResult.rowsPerStatement.first())
        existingDatabaseNames.append(row.value(0));
    return reportDatabasesAndPrivileges(run, input, address, existingDatabaseNames);
}

void testSqlServer(ProbeRun &run, const ProbeInput &input)
{
    const std::optional<QString> address = checkServerReachable(run, input.plan.connection());
    if (!address)
        return;
    const std::optional<QStringList> missingDatabaseNames = testWithOdbc(run, input, *address);
    if (!missingDatabaseNames)
        return run.skipRemainingChecks(Text::tr("Requires the sign-in"));
    if (const auto driver = testWithJdbcDriver(run, input, *missingDatabaseNames))
        reportResult(run, u"driver"_s, *driver);
    run.skipRemainingChecks(Text::tr("Requires Java, and the JDBC driver in the plan"));
}

} // namespace

DatabaseClient sqlServerClient()
{
    return {{u"server"_s, kSignInCheckId, u"databases"_s, u"rights"_s, u"driver"_s},
            testSqlServer,
            nullptr};
}

} // namespace das
