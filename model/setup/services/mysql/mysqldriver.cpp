#include "setup/services/mysql/mysqldriver.h"

#include "base/pack/jars.h"
#include "base/plan/urloptions.h"
#include "base/support/text.h"
#include "setup/services/mysql/mysqltls.h"

namespace das {

namespace {

/// Returns the failure for a driver that cannot connect to any MySQL 8. The rule also covers the
/// jars that must not run on this computer, such as those in a copy of a node.
std::optional<CheckResult> findDriverTooOld(const JarInfo &jar, const MySqlServer &server)
{
    const QVersionNumber oldestWorking(5, 1, 46);
    if (!server.version.isMySqlAtLeast(8, 0) || !jar.isConnectorJBefore8() ||
        jar.version >= oldestWorking)
        return std::nullopt;
    return CheckResult{State::Error,
                       Text::tr("%1 is too old for %2").arg(jar.name(), server.version.text()),
                       Text::tr("Use Connector/J %1 or newer").arg(oldestWorking.toString())};
}

/// Returns a warning if the driver may reject the time zone of the database host in another season
/// (facts: databases, time zone).
std::optional<CheckResult> findTimeZoneRisk(const JarInfo &jar, const QString &urlOptions,
                                            const MySqlServer &server)
{
    if (!jar.isConnectorJ8OrLater() || jar.version >= QVersionNumber(8, 0, 23) ||
        !urlOption(urlOptions, u"serverTimezone"_s).isEmpty() ||
        server.variables.value(u"time_zone"_s) != "SYSTEM"_L1 ||
        server.variables.value(u"system_time_zone"_s) == "UTC"_L1)
        return std::nullopt;
    return CheckResult{
        State::Warning,
        Text::tr("%1 rejects some time zones of the database host, such as daylight saving time")
            .arg(jar.name()),
        Text::tr("Use Connector/J 8.0.23 or newer, or add that host's time zone to the JDBC URL, "
                 "as in serverTimezone=Europe/Berlin")};
}

/// Returns a warning if the driver signs in only while MySQL has the password cached, and so fails
/// after the next restart of MySQL (facts: databases, encryption).
std::optional<CheckResult> findPublicKeyRisk(const QString &urlOptions, const MySqlServer &server,
                                             bool isEncrypted)
{
    const bool needsPublicKey = server.authPlugin == "caching_sha2_password"_L1 ||
                                server.authPlugin == "sha256_password"_L1;
    if (isEncrypted || !needsPublicKey ||
        urlOption(urlOptions, u"allowPublicKeyRetrieval"_s).toLower() == "true"_L1)
        return std::nullopt;
    return CheckResult{
        State::Warning,
        Text::tr("The driver rejects %1 without encryption until another client has signed in")
            .arg(server.authPlugin),
        Text::tr("Add allowPublicKeyRetrieval=true to the JDBC URL")};
}

/// Returns the failure for a driver that connects, but gives the server a name for which analytics
/// has no settings (facts: databases, mariadb driver).
std::optional<CheckResult> findUnknownProductName(const JarInfo &jar, const JdbcReply &reply)
{
    if (reply.kind != JdbcReply::Kind::Connected || reply.product == "MySQL"_L1)
        return std::nullopt;
    return CheckResult{
        State::Error,
        Text::tr("%1 does not report the database as MySQL, so analytics will not recognize it")
            .arg(jar.name()),
        Text::tr("Add useMysqlMetadata=true to the JDBC URL, or use MySQL Connector/J")};
}

/// Returns true if `reply` is what happens when a server refuses the node's key, or when driver and
/// server share no TLS version. The class 08 of SQL states stands for a broken connection.
bool isBrokenHandshake(const JdbcReply &reply, const MySqlServer &server)
{
    return server.isEncrypted && reply.kind == JdbcReply::Kind::OtherFailure &&
           reply.sqlState.startsWith("08"_L1);
}

} // namespace

DriverTest testMySqlDriver(const ProbeRun &run, const ProbeInput &input, const MySqlServer &server)
{
    const DatabaseConnection &mysql = input.plan.connection();
    const JarInfo jar = identifyJar(mysql.driverJar);
    if (const std::optional<CheckResult> failure = findDriverTooOld(jar, server))
        return {*failure};

    DriverTestOptions options{.standardDatabase = u"information_schema"_s,
                              .tlsMode = mySqlTlsModeOfServer(input),
                              .tlsQuery = server.tellsTlsVersion ? kTlsVersionQuery : QString()};
    for (const PlannedDatasource &datasource : plannedDatasources(input)) {
        if (server.findSchemaName(datasource.database).isEmpty())
            options.missingDatabases.append(datasource.database);
    }
    DriverTest test = testWithJdbcDriver(run, input, options);
    CheckResult &result = test.result;
    if (const auto failure = test.reply ? findUnknownProductName(jar, *test.reply) : std::nullopt)
        return {*failure, test.reply};
    if (result.status == State::Passed && server.tellsTlsVersion)
        result.facts.isEncrypted = !test.reply.value().tlsVersion.isEmpty();

    std::optional<CheckResult> risk = findTimeZoneRisk(jar, mysql.urlOptions, server);
    if (result.status == State::Error) {
        constexpr QLatin1StringView kInvalidAttributeState{"01S00"};
        if (test.reply && test.reply->kind == JdbcReply::Kind::OtherFailure &&
            jar.isConnectorJ8OrLater() && offerOlderDriver(result, input, server.version))
            return test;
        if (test.reply && isBrokenHandshake(*test.reply, server))
            offerWorkingEncryption(result, input);
        else if (risk && test.reply && test.reply->sqlState == kInvalidAttributeState)
            result.hint = risk->hint;
        return test;
    }
    if (!risk)
        risk = findPublicKeyRisk(mysql.urlOptions, server,
                                 result.facts.isEncrypted.value_or(server.isEncrypted));
    if (risk)
        result = {risk->status, risk->summary, risk->hint, result.details, result.facts};
    return test;
}

} // namespace das
