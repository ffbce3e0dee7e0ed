#include "base/pack/drivers.h"
#include "base/plan/databases.h"
#include "base/plan/databaseservers.h"
#include "base/plan/planvalues.h"
#include "base/plan/senturls.h"
#include "base/plan/serverlists.h"
#include "base/support/text.h"
#include "setup/rules/rules.h"
#include "setup/rules/ruletools.h"
#include "setup/rules/urlproblems.h"

#include <QRegularExpression>
#include <QSet>

#include <algorithm>
#include <functional>

namespace das {

namespace {

/// The database connection that a rule checks, with the rule's input and the list for its issues.
struct ConnectionRuleContext {
    const RuleInput &input;
    const DatabaseConnection &connection;
    Issues &issues;
    /// The plan key of the complete URL whose parameters `connection` has in place of its own.
    QString urlKey = {};

    JarInfo driver() const { return input.jar(connection.driverJar); }
    void addIssue(QLatin1StringView settingKey, const QString &message, const QString &detail,
                  Fix fix) const
    {
        issues.add(urlKey.isEmpty() ? connectionPlanKey(connection, settingKey) : urlKey, message,
                   detail, std::move(fix));
    }
    /// Returns an automatic correction that modifies this connection by calling `apply`. The
    /// correction does nothing if the connection has been removed from the plan.
    Fix fix(const QString &label, const std::function<void(DatabaseConnection &)> &apply) const
    {
        if (!urlKey.isEmpty())
            return {label, [key = urlKey, apply](ClusterPlan &plan) {
                        const QString url =
                            valueAt(plan, key).value_or(PlanValue()).value.toString();
                        DatabaseConnection changed;
                        changed.urlOptions = url.section(u'?', 1);
                        apply(changed);
                        setValueAt(plan, key, url.section(u'?', 0, 0) + u'?' + changed.urlOptions);
                    }};
        return {label, [name = connection.name, apply](ClusterPlan &plan) {
                    for (DatabaseConnection &changed : plan.connections)
                        if (changed.name == name)
                            apply(changed);
                }};
    }
};

template <void (*check)(const ConnectionRuleContext &context)>
void checkEachConnection(const RuleInput &input, Issues &issues)
{
    for (const DatabaseConnection &connection : input.plan.connections)
        check({input, connection, issues});
}

template <void (*check)(const ConnectionRuleContext &context)>
void checkEachMySqlConnection(const RuleInput &input, Issues &issues)
{
    for (const DatabaseConnection &connection : input.plan.connections)
        if (isMySql(*connection.type) && unsupportedJdbcScheme(input.plan, connection).isEmpty())
            check({input, connection, issues});
}

/// Runs `check` for each list of MySQL's or PostgreSQL's URL parameters that reaches a node: those
/// of the complete URLs, and those of the connections. With `isOnlyForMySql`, it skips other
/// servers.
template <void (*check)(const ConnectionRuleContext &context), bool isOnlyForMySql = true>
void checkEachParameterList(const RuleInput &input, Issues &issues)
{
    (isOnlyForMySql ? checkEachMySqlConnection<check> : checkEachConnection<check>)(input, issues);
    QSet<QString> checkedKeys{QString()};
    for (const WrittenUrl &written : input.urls) {
        const DatabaseType *type = databaseTypeOfUrl(written.url);
        if (checkedKeys.contains(written.urlKey) || type == nullptr ||
            (isOnlyForMySql && !isMySql(*type)))
            continue;
        checkedKeys.insert(written.urlKey);
        DatabaseConnection connection = input.plan.connectionForDatabase(written.database);
        connection.urlOptions = written.url.section(u'?', 1);
        check({input, connection, issues, written.urlKey});
    }
}

/// Returns the plan's shared databases, such as the user database, that use the connection being
/// checked. Databases that the plan does not need are omitted.
QList<Database> sharedDatabasesOnConnection(const ConnectionRuleContext &context)
{
    QList<Database> databases;
    for (const SharedDatabase &sharedDatabase : sharedDatabases()) {
        const Database &database = context.input.plan.databases.*sharedDatabase.member;
        // A standalone server may keep the embedded databases of its product pack.
        const bool isUnused = isStandalone(context.input.plan) && !database.isPlanned();
        if (sharedDatabase.isNeededBy(context.input.plan) && !isUnused &&
            &context.input.plan.connectionForDatabase(database) == &context.connection)
            databases.append(database);
    }
    return databases;
}

/// Returns true if the connection's host name appears in at least one generated JDBC URL. The host
/// name is unused if the user has entered a complete URL for every database.
bool isHostUsedInAnyJdbcUrl(const ConnectionRuleContext &context)
{
    const ClusterPlan &plan = context.input.plan;
    const Database &localRegistryDefaults = plan.databases.local;
    const bool allNodesOverrideJdbcUrl =
        !plan.nodes.isEmpty() &&
        std::ranges::none_of(plan.nodes, &QString::isEmpty, &NodePlan::databaseUrl);
    if (!localRegistryDefaults.isEmbedded && !localRegistryDefaults.connection.isEmpty() &&
        !allNodesOverrideJdbcUrl &&
        &plan.connectionForDatabase(localRegistryDefaults) == &context.connection)
        return true;
    return std::ranges::any_of(sharedDatabasesOnConnection(context), &QString::isEmpty,
                               &Database::url);
}

const QLatin1StringView kMySql5DriverClass{"com.mysql.jdbc.Driver"};
const QLatin1StringView kMySql8DriverClass{"com.mysql.cj.jdbc.Driver"};
const QLatin1StringView kMariaDbDriverClass{"org.mariadb.jdbc.Driver"};

Fix makeDriverClassFix(const ConnectionRuleContext &context, QLatin1StringView driverClass)
{
    return context.fix(
        Text::tr("Use %1").arg(driverClass),
        [driverClass](DatabaseConnection &changed) { changed.driverClass = driverClass; });
}

void checkUnsupportedDatabaseType(const ConnectionRuleContext &context)
{
    if (const QString scheme = unsupportedJdbcScheme(context.input.plan, context.connection);
        !scheme.isEmpty())
        context.addIssue(
            "type"_L1, Text::tr("DAS Setup does not manage %1 databases").arg(scheme), {},
            manualFix(Text::tr("For a new node, create its tables and add the driver by hand")));
}

void checkMissingDatabaseHost(const ConnectionRuleContext &context)
{
    if (context.connection.host.isEmpty() && context.connection.url.isEmpty() &&
        isHostUsedInAnyJdbcUrl(context))
        context.addIssue(
            "host"_L1, Text::tr("The %1 host is missing").arg(context.connection.type->title), {},
            manualFix(Text::tr("Enter the host name or address of the database server")));
}

/// Offers to take a host apart that is a URL or a part of one, if that gives valid hosts.
Fix fixForDatabaseHost(const ConnectionRuleContext &context)
{
    DatabaseConnection corrected = context.connection;
    const Result<UrlWithCredentials> url =
        onlyUrl(findJdbcUrlsInHost(corrected.host, *corrected.type));
    if (!url || !useJdbcUrl(corrected, *url) || !isValidPortNumber(corrected.port) ||
        !std::ranges::all_of(hostsInFailoverOrder(corrected), isHostName, &HostAndPort::name))
        return manualFix(Text::tr("Enter only the host"));
    return context.fix(Text::tr("Use %1").arg(effectiveHost(corrected)),
                       [corrected](DatabaseConnection &changed) { changed = corrected; });
}

void checkInvalidDatabaseHost(const ConnectionRuleContext &context)
{
    const QString host = context.connection.host.trimmed();
    const QList<HostAndPort> hosts = hostsInFailoverOrder(context.connection);
    if (host.isEmpty() || std::ranges::all_of(hosts, isHostName, &HostAndPort::name))
        return;
    context.addIssue("host"_L1, Text::tr("\"%1\" is not a valid host").arg(host),
                     Text::tr("Enter a host name or an IP address, without a port."),
                     fixForDatabaseHost(context));
}

void checkUnusedDatabaseHost(const ConnectionRuleContext &context)
{
    const ClusterPlan &plan = context.input.plan;
    if (context.connection.url.isEmpty() && isHostUsedInAnyJdbcUrl(context))
        return;
    const QString host = readHost(context.connection.host.section(u',', 0, 0)).name;
    QStringList urls;
    for (const Database &database : sharedDatabasesOnConnection(context))
        urls.append(jdbcUrl(plan, database));
    if (!urls.isEmpty() && urls.filter(host, Qt::CaseInsensitive).isEmpty())
        context.addIssue("host"_L1, Text::tr("The host %1 is not used").arg(host),
                         Text::tr("The databases have JDBC URLs of their own."),
                         manualFix(Text::tr("Change the host in those URLs")));
}

/// Reports failover hosts that the JDBC URL would drop. Only MySQL and PostgreSQL URLs accept a
/// list of hosts (facts: databases, several hosts).
void checkIgnoredFailoverHosts(const ConnectionRuleContext &context)
{
    const QList<HostAndPort> hosts = hostsInFailoverOrder(context.connection);
    if (hosts.size() > 1 && context.connection.url.isEmpty() &&
        !context.connection.type->failoverUrlParameter.isEmpty())
        context.addIssue("host"_L1, Text::tr("Only %1 would be used").arg(hosts.first().name), {},
                         manualFix(Text::tr("Enter one host, or a JDBC URL with %1")
                                       .arg(context.connection.type->failoverUrlParameter)));
}

Fix makeUrlParameterFix(const ConnectionRuleContext &context, const QString &parameter)
{
    return context.fix(Text::tr("Set %1 in the JDBC URL").arg(parameter),
                       [parameter](DatabaseConnection &changed) {
                           changed.urlOptions = withUrlOption(changed.urlOptions, parameter);
                       });
}

void checkFailoverParameters(const ConnectionRuleContext &context)
{
    for (const UrlProblem &problem :
         findUrlProblems(context.input.plan, context.connection, context.driver()))
        context.addIssue("urlOptions"_L1, problem.message, {},
                         problem.isInCompleteUrl || problem.parameter.isEmpty()
                             ? manualFix(problem.remedy())
                             : makeUrlParameterFix(context, problem.parameter));
}

/// Only offers socketTimeout, because it also ends every query that takes longer.
void checkSocketTimeout(const ConnectionRuleContext &context)
{
    const QString url = jdbcUrl(context.connection, {});
    if (context.connection.url.isEmpty() && isServerListUrl(url) &&
        !urlParameter(url, u"socketTimeout"_s))
        context.addIssue(
            "urlOptions"_L1,
            Text::tr("Open connections wait many minutes for a host that has fallen silent"),
            Text::tr("A socketTimeout of two minutes ends that wait, but also every query that "
                     "takes longer."),
            makeUrlParameterFix(context, isMySql(*context.connection.type)
                                             ? u"socketTimeout=120000"_s
                                             : u"socketTimeout=120"_s));
}

/// Reports SQL Server URLs without an "encrypt" parameter. From version 10.2 on, Microsoft's driver
/// rejects the server's default self-signed certificate (facts: databases, sql server).
void checkSqlServerEncryption(const ConnectionRuleContext &context)
{
    const auto lacksEncryptParameter = [&context](const Database &database) {
        return !jdbcUrl(context.input.plan, database).contains("encrypt="_L1, Qt::CaseInsensitive);
    };
    if (context.connection.type->name != "sqlserver"_L1 ||
        context.driver().version < QVersionNumber(10, 2) ||
        std::ranges::none_of(sharedDatabasesOnConnection(context), lacksEncryptParameter))
        return;
    context.addIssue("urlOptions"_L1,
                     Text::tr("%1 rejects self-signed certificates").arg(context.driver().name()),
                     {}, manualFix(Text::tr("Add encrypt=true or encrypt=false to the JDBC URL")));
}

void checkDatabasePortRange(const RuleInput &input, Issues &issues)
{
    checkFormsWithFix(input, issues, [&input](const PlanValue &value) {
        const int port = std::ranges::find(input.plan.connections, value.key.section(u'/', 1, 1),
                                           &DatabaseConnection::name)
                             ->type->port;
        return Fix{
            .label = Text::tr("Use %1").arg(port),
            .apply = [key = value.key, port](ClusterPlan &plan) { setValueAt(plan, key, port); }};
    });
}

void checkMissingDatabaseUser(const ConnectionRuleContext &context)
{
    if (context.connection.user.isEmpty() && !context.connection.type->usesUserSchemasAsDatabases &&
        !usesOnlyEmbeddedDatabases(context.input.plan))
        context.addIssue("user"_L1,
                         Text::tr("The %1 user is missing").arg(context.connection.type->title),
                         Text::tr("All datasources sign in as this user."),
                         manualFix(Text::tr("Enter the database user")));
}

/// Reports a user that was copied from a GRANT, such as 'wso2'@'%'. A bare wso2@server is valid,
/// because some providers have such names.
void checkUserIsNoAccount(const ConnectionRuleContext &context)
{
    static const QRegularExpression account(uR"(\A(['"`])([^'"`]+)\1(?:@.+)?\z)"_s);
    const QString user = account.match(context.connection.user).captured(2);
    if (!user.isEmpty())
        context.addIssue("user"_L1,
                         Text::tr("%1 is written as in SQL").arg(context.connection.user), {},
                         context.fix(Text::tr("Use %1").arg(user),
                                     [user](DatabaseConnection &changed) { changed.user = user; }));
}

/// Returns the connection's URL parameters, without the parameters that contain a password.
///
/// SQL Server separates parameters with semicolons, except inside braces, as in "password={a;b}".
QString urlOptionsWithoutPasswords(const DatabaseConnection &connection)
{
    static const QRegularExpression sqlServerOptionPattern(
        uR"((?:=\s*\{(?:[^}]|\}\})*\}|[^;])+)"_s);
    const bool isSqlServer = connection.type->name == "sqlserver"_L1;
    QStringList options = isSqlServer ? QStringList() : connection.urlOptions.split(u'&');
    if (isSqlServer) {
        for (const QRegularExpressionMatch &match :
             sqlServerOptionPattern.globalMatch(connection.urlOptions))
            options.append(match.captured());
    }
    const qsizetype removedCount = options.removeIf(isPasswordOption);
    // A password can still remain if the user typed the wrong separator before it, such as ";" in a
    // MySQL URL. The call to withoutUrlPassword() below removes such a password.
    const QString remainingOptions =
        removedCount == 0 ? connection.urlOptions : options.join(isSqlServer ? u';' : u'&');
    return withoutUrlPassword(u'?' + remainingOptions).mid(1);
}

void checkPasswordInUrlOptions(const ConnectionRuleContext &context)
{
    if (urlOptionsWithoutPasswords(context.connection) == context.connection.urlOptions)
        return;
    context.addIssue("urlOptions"_L1, Text::tr("The URL parameters contain a password"),
                     Text::tr("It would be visible in the plan and in logs."),
                     context.fix(Text::tr("Remove it"), [](DatabaseConnection &changed) {
                         changed.urlOptions = urlOptionsWithoutPasswords(changed);
                     }));
}

void checkUrlOptionsLeadingSeparator(const ConnectionRuleContext &context)
{
    const QString options = context.connection.urlOptions.trimmed();
    if (!options.startsWith(u'?') && !options.startsWith(u'&'))
        return;
    context.addIssue("urlOptions"_L1,
                     Text::tr("The URL parameters start with \"%1\"").arg(options.first(1)),
                     Text::tr("DAS Setup adds the \"?\" itself."),
                     context.fix(Text::tr("Remove it"), [](DatabaseConnection &changed) {
                         static const QRegularExpression leadingSeparatorsPattern(u"\\A[\\s?&]+"_s);
                         changed.urlOptions.remove(leadingSeparatorsPattern);
                     }));
}

void checkXmlEscapedUrlOptions(const ConnectionRuleContext &context)
{
    if (context.connection.urlOptions.contains("&amp;"_L1))
        context.addIssue("urlOptions"_L1, Text::tr("The URL parameters contain \"&amp;\""),
                         Text::tr("DAS Setup escapes values itself."),
                         context.fix(Text::tr("Use a plain &"), [](DatabaseConnection &changed) {
                             changed.urlOptions.replace("&amp;"_L1, "&"_L1);
                         }));
}

void checkMalformedUrlOptions(const ConnectionRuleContext &context)
{
    if (context.connection.urlOptions.isEmpty())
        return;
    static const QRegularExpression leadingSeparatorsPattern(u"\\A[\\s?&]+"_s);
    QString options = context.connection.urlOptions;
    options.remove(leadingSeparatorsPattern).replace("&amp;"_L1, "&"_L1);
    static const QRegularExpression keyValuePattern(u"\\A[\\w.]+=[^\\s?#&]*\\z"_s);
    // Only sessionVariables has a list of assignments as its value.
    static const QRegularExpression commaBeforeKey(uR"(,(?=[\w.]+=))"_s);
    for (const QString &option : options.trimmed().split(u'&')) {
        if (isPasswordOption(option))
            continue;
        if (keyValuePattern.match(option).hasMatch()) {
            if (option.contains(commaBeforeKey) && !option.startsWith("sessionVariables="_L1))
                context.addIssue(
                    "urlOptions"_L1, Text::tr("A comma does not separate URL parameters"),
                    Text::tr("Write parameters as key=value, separated by &."),
                    context.fix(Text::tr("Use a plain &"), [option](DatabaseConnection &changed) {
                        changed.urlOptions.replace(option,
                                                   QString(option).replace(commaBeforeKey, u"&"_s));
                    }));
            continue;
        }
        context.addIssue("urlOptions"_L1, Text::tr("\"%1\" is not a URL parameter").arg(option),
                         Text::tr("Write parameters as key=value, separated by &."),
                         manualFix(Text::tr("Correct or remove it")));
    }
}

/// Reports the URL parameter rewriteBatchedStatements=true, because MySQL Connector/J 5.1 then
/// fails to store events.
///
/// WSO2 DAS loses all events. Products with wide event tables, such as API Manager Analytics, lose
/// only events above about 30 kB. `forWideEventTables` selects which of the two cases is checked.
template <bool forWideEventTables>
void checkRewriteBatchedStatements(const ConnectionRuleContext &context)
{
    const QString option = u"rewriteBatchedStatements"_s;
    if (context.input.profile == nullptr ||
        hasWideEventTables(*context.input.profile) != forWideEventTables ||
        context.driver().isConnectorJ8OrLater() ||
        context.connection.driverClass == kMySql8DriverClass ||
        urlOption(context.connection.urlOptions, option).toLower() != "true"_L1)
        return;
    context.addIssue(
        "urlOptions"_L1,
        forWideEventTables ? Text::tr("With %1 large events are lost").arg(option)
                           : Text::tr("With %1 no event can be stored").arg(option),
        Text::tr("Connector/J 5.1 then fails to store events."),
        context.fix(Text::tr("Remove the parameter"), [option](DatabaseConnection &changed) {
            changed.urlOptions = withoutUrlOption(changed.urlOptions, option);
        }));
}

bool usesMariaDbDriver(const ConnectionRuleContext &context)
{
    return context.driver().kind == JarKind::MariaDbDriver ||
           context.connection.driverClass.contains("mariadb"_L1, Qt::CaseInsensitive);
}

void checkMariaDbDriverVersion(const ConnectionRuleContext &context)
{
    const JarInfo jar = context.driver();
    if (!usesMariaDbDriver(context) || !isUnsupportedMariaDbDriver(jar.version))
        return;
    context.addIssue(
        "driverJar"_L1, Text::tr("%1 is not supported").arg(jar.name()),
        jar.version.majorVersion() >= 4
            ? Text::tr("It requires Java 17. These servers run on Java 7 or 8.")
            : Text::tr("Analytics does not recognize the database through this driver."),
        context.fix(Text::tr("Use MySQL Connector/J, which also supports MariaDB"),
                    [](DatabaseConnection &changed) {
                        changed.driverJar.clear();
                        changed.driverClass = kMySql5DriverClass;
                    }));
}

void checkMariaDbUrlOptions(const ConnectionRuleContext &context)
{
    if (!usesMariaDbDriver(context) ||
        (context.urlKey.isEmpty() && !context.connection.url.isEmpty()))
        return;
    const QStringList missingUrlParameters =
        missingMariaDbOptions(context.driver().version, context.connection.urlOptions);
    if (missingUrlParameters.isEmpty())
        return;
    context.addIssue(
        "urlOptions"_L1, Text::tr("MariaDB Connector/J requires URL parameters"),
        Text::tr("Without them, analytics does not recognize the database. MySQL Connector/J also "
                 "supports MariaDB."),
        context.fix(Text::tr("Add %1").arg(missingUrlParameters.join(u'&')),
                    [missingUrlParameters](DatabaseConnection &changed) {
                        changed.urlOptions += (changed.urlOptions.isEmpty() ? QString() : u"&"_s) +
                                              missingUrlParameters.join(u'&');
                    }));
}

void checkDriverMatchesDatabaseType(const ConnectionRuleContext &context)
{
    const DatabaseType &databaseType = *context.connection.type;
    // The user may have selected MySQL, for example, but entered PostgreSQL URLs. DAS Setup then
    // ignores the configured driver class and uses the default class for the URLs, so there is
    // nothing to check.
    if (requiredJdbcDriverType(context.input.plan, context.connection) != &databaseType)
        return;
    if (const DatabaseType *type = databaseTypeOfDriverClass(context.connection.driverClass);
        type != nullptr && type != &databaseType)
        context.addIssue("driverClass"_L1,
                         Text::tr("%1 is the driver class of %2, not of %3")
                             .arg(context.connection.driverClass, type->title, databaseType.title),
                         {}, makeDriverClassFix(context, databaseType.driverClassNames.front()));
}

void checkUnknownDriverClass(const ConnectionRuleContext &context)
{
    const QString name = context.connection.driverClass.trimmed();
    if (name.isEmpty() || databaseTypeOfDriverClass(context.connection.driverClass) != nullptr ||
        requiredJdbcDriverType(context.input.plan, context.connection) != context.connection.type ||
        name.contains("mariadb"_L1, Qt::CaseInsensitive))
        return;
    context.addIssue("driverClass"_L1, Text::tr("%1 is not a class of Connector/J").arg(name),
                     Text::tr("Use %1, or %2 from Connector/J 8 on.")
                         .arg(kMySql5DriverClass, kMySql8DriverClass),
                     makeDriverClassFix(context, context.driver().isConnectorJ8OrLater()
                                                     ? kMySql8DriverClass
                                                     : kMySql5DriverClass));
}

void checkDeprecatedDriverClass(const ConnectionRuleContext &context)
{
    if (context.driver().isConnectorJ8OrLater() &&
        context.connection.driverClass == kMySql5DriverClass)
        context.addIssue("driverClass"_L1,
                         Text::tr("The driver class has another name from Connector/J 8 on"),
                         Text::tr("Use %1. The old name still works, but logs a warning.")
                             .arg(kMySql8DriverClass),
                         makeDriverClassFix(context, kMySql8DriverClass));
}

void checkDriverClassIsInJar(const ConnectionRuleContext &context)
{
    const auto &[input, connection, issues, urlKey] = context;
    const QString name = driverClassForUrl(connection, connection.url).trimmed();
    for (const NodeDriver &driver : driversOfNodes(input.plan, *connection.type, input.packs)) {
        const JarInfo jar = input.jar(driver.path);
        const bool isMariaDb = jar.kind == JarKind::MariaDbDriver;
        if ((jar.isConnectorJBefore8() && name == kMySql8DriverClass) ||
            (isMariaDb && name.startsWith("com.mysql."_L1)))
            return context.addIssue(
                "driverClass"_L1,
                Text::tr("%1 does not contain the class %2").arg(jar.name(), name),
                Text::tr("No datasource could connect."),
                makeDriverClassFix(context, isMariaDb ? kMariaDbDriverClass : kMySql5DriverClass));
    }
}

void checkMissingDriverJar(const ConnectionRuleContext &context)
{
    if (context.input.areInstalledJarsKnown())
        return;
    for (const DatabaseConnection &connection : connectionsWithoutDriver(context.input.plan)) {
        if (connection.name == context.connection.name)
            context.addIssue(
                "driverJar"_L1,
                Text::tr("The plan does not include the %1 driver")
                    .arg(connection.type->driverDisplayName),
                Text::tr("Product packs do not include the %1 driver. Without it, no datasource "
                         "connects.")
                    .arg(connection.type->title),
                missingDriverFix(context.input, connection));
    }
}

void checkDriverFileExtension(const ConnectionRuleContext &context)
{
    const QString jar = context.connection.driverJar.trimmed();
    if (!jar.isEmpty() && !jar.endsWith(".jar"_L1, Qt::CaseInsensitive))
        context.addIssue(
            "driverJar"_L1, Text::tr("\"%1\" is not a jar file").arg(jar),
            Text::tr("Connector/J is often downloaded as an archive that contains the jar file."),
            manualFix(Text::tr("Choose the jar file itself")));
}

void checkMissingOracleService(const ConnectionRuleContext &context)
{
    if (context.connection.type->usesUserSchemasAsDatabases && isHostUsedInAnyJdbcUrl(context) &&
        context.connection.service.isEmpty() && context.connection.sid.isEmpty() &&
        context.connection.url.isEmpty())
        context.addIssue(
            "service"_L1,
            Text::tr("The %1 service name is missing").arg(context.connection.type->title),
            Text::tr("The JDBC URL needs a service name or a SID."),
            manualFix(Text::tr("Enter the service name or SID")));
}

constexpr Rule kConnectionRules[] = {
    {"mysql.host.missing", Severity::Error, checkEachConnection<checkMissingDatabaseHost>,
     "databases, jdbc url", kBlocksAll},
    {"mysql.host.invalid", Severity::Error, checkEachConnection<checkInvalidDatabaseHost>,
     "databases, jdbc url", kBlocksAll},
    {"database.host.unused", Severity::Warning, checkEachConnection<checkUnusedDatabaseHost>,
     "databases, jdbc url"},
    {"database.host.several", Severity::Error, checkEachConnection<checkIgnoredFailoverHosts>,
     "databases, several hosts", kBlocksAll},
    {"database.failover.parameters", Severity::Warning,
     checkEachConnection<checkFailoverParameters>, "databases, several hosts"},
    {"database.failover.socket-timeout", Severity::Hint, checkEachConnection<checkSocketTimeout>,
     "databases, several hosts"},
    {"database.encryption.unset", Severity::Warning, checkEachConnection<checkSqlServerEncryption>,
     "databases, sql server"},
    {"database.unsupported", Severity::Hint, checkEachConnection<checkUnsupportedDatabaseType>,
     "databases, servers"},
    {"mysql.port.range", Severity::Error, checkDatabasePortRange, "databases, jdbc url",
     kBlocksAll},
    {"mysql.user.missing", Severity::Error, checkEachConnection<checkMissingDatabaseUser>,
     "databases, sign-in", kBlocksAll},
    {"mysql.user.quoted", Severity::Error, checkEachMySqlConnection<checkUserIsNoAccount>,
     "databases, sign-in", kBlocksWriting},
    {"mysql.url-options.secret", Severity::Error, checkEachConnection<checkPasswordInUrlOptions>,
     "databases, sign-in", kBlocksAll, IssueFlag::ExplainsOthers},
    {"mysql.url-options.leading", Severity::Error,
     checkEachConnection<checkUrlOptionsLeadingSeparator>, "databases, jdbc url", kBlocksAll},
    {"mysql.url-options.escaped", Severity::Error,
     checkEachParameterList<checkXmlEscapedUrlOptions, false>, "databases, jdbc url",
     kBlocksWriting},
    {"mysql.url-options.malformed", Severity::Error,
     checkEachParameterList<checkMalformedUrlOptions>, "databases, jdbc url", kBlocksWriting},
    {"mysql.url-options.rewrite", Severity::Error,
     checkEachParameterList<checkRewriteBatchedStatements<false>>, "databases, batched statements",
     kBlocksWriting},
    {"mysql.url-options.rewrite-large", Severity::Warning,
     checkEachParameterList<checkRewriteBatchedStatements<true>>, "databases, batched statements"},
    {"mysql.driver.mariadb", Severity::Error, checkEachMySqlConnection<checkMariaDbDriverVersion>,
     "databases, mariadb driver", kBlocksWriting},
    {"mysql.driver.mariadb-options", Severity::Warning,
     checkEachParameterList<checkMariaDbUrlOptions>, "databases, mariadb driver"},
    {"database.driver-class.other", Severity::Error,
     checkEachConnection<checkDriverMatchesDatabaseType>, "databases, drivers", kBlocksAll},
    {"mysql.driver-class.unknown", Severity::Warning,
     checkEachMySqlConnection<checkUnknownDriverClass>, "databases, drivers"},
    {"mysql.driver-class.old-name", Severity::Warning,
     checkEachMySqlConnection<checkDeprecatedDriverClass>, "databases, drivers"},
    {"mysql.driver-class.too-new", Severity::Error,
     checkEachMySqlConnection<checkDriverClassIsInJar>, "databases, drivers", kBlocksWriting},
    {"database.service.missing", Severity::Error, checkEachConnection<checkMissingOracleService>,
     "databases, jdbc url", kBlocksAll},
    {"mysql.driver-jar.missing", Severity::Hint, checkEachConnection<checkMissingDriverJar>,
     "databases, drivers", kBlocksNothing, IssueFlag::MissingJar},
    {"mysql.driver-jar.not-a-jar", Severity::Error, checkEachConnection<checkDriverFileExtension>,
     "databases, drivers", kBlocksAll},
};

} // namespace

std::span<const Rule> connectionRules()
{
    return kConnectionRules;
}

} // namespace das
