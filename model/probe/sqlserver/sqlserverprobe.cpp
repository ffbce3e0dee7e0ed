#include "probe/databases/databaseclient.h"
#include "probe/databases/databaseplaces.h"
#include "probe/jdbc/jdbcclient.h"
#include "probe/sql/sqlclient.h"
#include "support/text.h"

#include <QSettings>

// Made from the manuals, and tried with servers that fail: none of Microsoft's was at hand.
namespace das {

namespace {

/// That of Microsoft, or FreeTDS; empty where none is installed.
QString odbcDriver()
{
    const QStringList names = QSettings(u"/etc/odbcinst.ini"_s, QSettings::IniFormat).childGroups();
    for (const QLatin1StringView mark : {"for SQL Server"_L1, "FreeTDS"_L1}) {
        for (const QString &name : names) {
            if (name.contains(mark))
                return name;
        }
    }
    return {};
}

/// Always encrypted: the sign-in shows the password otherwise.
QString connectionText(const QString &driver, const QString &address, int port,
                       const DatabasePlace &place)
{
    // In braces a value may hold all but their end, which is doubled.
    const auto braced = [](const QString &value) {
        return u'{' + QString(value).replace(u'}', u"}}"_s) + u'}';
    };
    const QString form = driver == "FreeTDS"_L1
                             ? u"SERVER=%1;PORT=%2;TDS_Version=7.4;Encryption=require;"_s
                             : u"SERVER=%1,%2;Encrypt=yes;TrustServerCertificate=yes;"_s;
    return u"DRIVER="_s + braced(driver) + u';' + form.arg(address, QString::number(port)) +
           u"DATABASE="_s + braced(place.database) + u";UID="_s + braced(place.user) + u";PWD="_s +
           braced(place.password);
}

/// Asks the same in each of these places.
Result<SqlReply> ask(const ProbeRun &run, const QString &address, int port,
                     const QList<DatabasePlace> &places, const QString &question)
{
    SqlRequest request{u"QODBC"_s, address, port, {}, {}};
    for (const DatabasePlace &place : places)
        request.sessions.append(
            {connectionText(odbcDriver(), address, port, place), {}, {}, {question}});
    return askBySql(run, request);
}

/// Why a session came to nothing.
ProbeFault faultOf(const ProbeRun &run, const DatabaseCaller &caller, const SqlAnswer &answer)
{
    const QString said = run.quoted(answer.error);
    if (said.isEmpty())
        return slowServerFault(caller.target, run);
    if (answer.code.contains("18456"_L1) || said.contains("Login failed"_L1))
        return {faultText(
                    QT_TRANSLATE_NOOP("das", "Access denied for %1 on %2: wrong user or password"),
                    said, caller),
                Text::tr("Check both, and whether the server allows SQL Server authentication")};
    return {faultText(QT_TRANSLATE_NOOP("das", "Response of %2: %3"), said, caller),
            Text::tr("Check the error log of the server")};
}

/// What keeps an account from its tables; an empty summary where nothing does.
ProbeFault faultOf(const ProbeRun &run, const QString &target, const DatabasePlace &place,
                   const SqlAnswer &answer)
{
    if (answer.results.isEmpty())
        return faultOf(run, {place.user, target}, answer);
    if (answer.results.first().value(0).value(0) == "1"_L1)
        return {};
    return {Text::tr("%1 cannot create tables in %2").arg(place.user, place.database),
            Text::tr("Add this user to db_owner there")};
}

/// The names of those that are missing.
QStringList reportPlaces(ProbeRun &run, const ProbeInput &input, const QString &address,
                         const QStringList &names)
{
    FoundDatabases found;
    found.names = names;
    found.remedy = Text::tr("Ask an administrator to run the SQL of das-setup databases");
    QList<DatabasePlace> places = databasePlaces(input);
    places.removeIf(
        [&names](const DatabasePlace &place) { return !names.contains(place.database); });
    const int port = input.plan.connection().port;
    const auto reply = ask(run, address, port, places,
                           u"SELECT HAS_PERMS_BY_NAME(DB_NAME(), 'DATABASE', 'CREATE TABLE'), "
                           "(SELECT COUNT(*) FROM sys.tables)"_s);
    ProbeFault fault{reply ? QString() : reply.error().text(), {}};
    for (qsizetype i = 0; reply && i < places.size(); ++i) {
        const SqlAnswer &answer = reply->answers[i];
        if (!answer.results.isEmpty())
            found.tableCounts.insert(places[i].database,
                                     answer.results.first().value(0).value(1).toInt());
        if (fault.summary.isEmpty())
            fault = faultOf(run, databaseTarget(input.plan.connection()), places[i], answer);
    }
    const CheckResult databases = databasesVerdict(input, found);
    report(run, u"databases"_s, databases);
    if (fault.summary.isEmpty())
        run.report(u"rights"_s, ProbeStatus::Passed,
                   Text::tr("The users can create tables in every database"));
    else
        run.report(u"rights"_s, ProbeStatus::Failed, fault.summary, fault.hint);
    return databases.facts[u"missing"_s].toVariant().toStringList();
}

/// The databases that are missing, as far as that was to be seen; nothing where the sign-in failed.
std::optional<QStringList> testByOdbc(ProbeRun &run, const ProbeInput &input,
                                      const QString &address)
{
    const DatabaseConnection &server = input.plan.connection();
    const auto reply =
        ask(run, address, server.port, {{{}, u"master"_s, {}, {}, server.user, passwordOf(input)}},
            u"SELECT name FROM sys.databases"_s);
    if (!reply || !reply->hasDriver || odbcDriver().isEmpty()) {
        run.report(kSignIn, ProbeStatus::Warned, Text::tr("User and databases were not tested"),
                   reply ? Text::tr("Install the packages %1, and test again")
                               .arg("libqt6sql6-odbc, tdsodbc"_L1)
                         : reply.error().text());
        return QStringList();
    }
    const SqlAnswer &answer = reply->answers.first();
    if (answer.results.isEmpty()) {
        const ProbeFault fault = faultOf(run, {server.user, databaseTarget(server)}, answer);
        run.report(kSignIn, ProbeStatus::Failed, fault.summary, fault.hint);
        return std::nullopt;
    }
    run.report(kSignIn, ProbeStatus::Passed, Text::tr("%1 signed in").arg(server.user));
    QStringList names;
    for (const QStringList &row : answer.results.first())
        names.append(row.value(0));
    return reportPlaces(run, input, address, names);
}

void testSqlServer(ProbeRun &run, const ProbeInput &input)
{
    const std::optional<QString> address = reachServer(run, input.plan.connection());
    if (!address)
        return;
    const std::optional<QStringList> missing = testByOdbc(run, input, *address);
    if (!missing)
        return run.skipRest(Text::tr("Requires the sign-in"));
    if (const auto driver = jdbcVerdict(run, input, *missing))
        report(run, u"driver"_s, *driver);
    run.skipRest(Text::tr("Requires Java, and the JDBC driver in the plan"));
}

} // namespace

DatabaseClient sqlServerClient()
{
    return {
        {u"server"_s, kSignIn, u"databases"_s, u"rights"_s, u"driver"_s}, testSqlServer, nullptr};
}

} // namespace das
