#include "plan/databases.h"
#include "plan/databaseservers.h"
#include "support/text.h"
#include "validate/rules.h"
#include "validate/ruletools.h"

#include <QRegularExpression>
#include <QSet>

#include <algorithm>
#include <functional>

namespace das {

namespace {

/// One of the plan's connections, as rules look at it.
struct Server {
    const RuleInput &input;
    const DatabaseConnection &connection;
    Issues &issues;

    JarSurvey driver() const { return input.jar(connection.driverJar); }
    void add(QLatin1StringView value, const QString &message, const QString &detail, Fix fix) const
    {
        issues.add(connectionKey(connection, value), message, detail, std::move(fix));
    }
    /// A correction that does nothing once the connection is gone.
    Fix fix(const QString &label, const std::function<void(DatabaseConnection &)> &apply) const
    {
        return {label, [name = connection.name, apply](ClusterPlan &plan) {
                    for (DatabaseConnection &changed : plan.connections)
                        if (changed.name == name)
                            apply(changed);
                }};
    }
};

template <void (*check)(const Server &at)>
void eachConnection(const RuleInput &input, Issues &issues)
{
    for (const DatabaseConnection &connection : input.plan.connections)
        check({input, connection, issues});
}

template <void (*check)(const Server &at)>
void eachMySql(const RuleInput &input, Issues &issues)
{
    for (const DatabaseConnection &connection : input.plan.connections)
        if (isMySql(*connection.type) && unsupportedScheme(input.plan, connection).isEmpty())
            check({input, connection, issues});
}

/// The shared databases that the plan needs on it.
QList<Database> sharedOn(const Server &at)
{
    QList<Database> databases;
    for (const SharedDatabase &shared : sharedDatabases()) {
        const Database &database = at.input.plan.databases.*shared.member;
        if (shared.isNeededBy(at.input.plan) &&
            &at.input.plan.connectionOf(database) == &at.connection)
            databases.append(database);
    }
    return databases;
}

/// Whether a database is on it that gives no URL of its own.
bool needsHost(const Server &at)
{
    const ClusterPlan &plan = at.input.plan;
    const Database &local = plan.databases.local;
    const bool haveOwnUrls =
        !plan.nodes.isEmpty() &&
        std::ranges::none_of(plan.nodes, &QString::isEmpty, &NodePlan::databaseUrl);
    if (!local.isEmbedded && !local.connection.isEmpty() && !haveOwnUrls &&
        &plan.connectionOf(local) == &at.connection)
        return true;
    return std::ranges::any_of(sharedOn(at), &QString::isEmpty, &Database::url);
}

const QLatin1StringView kOldClass{"com.mysql.jdbc.Driver"};
const QLatin1StringView kNewClass{"com.mysql.cj.jdbc.Driver"};
const QLatin1StringView kMariaDbClass{"org.mariadb.jdbc.Driver"};

Fix useClass(const Server &at, QLatin1StringView name)
{
    return at.fix(Text::tr("Use %1").arg(name),
                  [name](DatabaseConnection &changed) { changed.driverClass = name; });
}

void kindUnsupported(const Server &at)
{
    if (const QString scheme = unsupportedScheme(at.input.plan, at.connection); !scheme.isEmpty())
        at.add("type"_L1, Text::tr("DAS Setup does not manage %1 databases").arg(scheme), {},
               byHand(Text::tr("For a new node, create its tables and add the driver by hand")));
}

void hostMissing(const Server &at)
{
    if (at.connection.host.isEmpty() && at.connection.url.isEmpty() && needsHost(at))
        at.add("host"_L1, Text::tr("The %1 host is missing").arg(at.connection.type->title), {},
               byHand(Text::tr("Enter the host name or address of the database server")));
}

void hostInvalid(const Server &at)
{
    const QString host = at.connection.host.trimmed();
    const QList<DatabaseHost> hosts = hostsOf(at.connection);
    if (host.isEmpty() || std::ranges::all_of(hosts, isHostName, &DatabaseHost::name))
        return;
    static const QRegularExpression url(
        u"\\A(?:jdbc:)?(?:\\w+://)?([A-Za-z0-9.-]+)(?::(\\d{1,5}))?(?:/.*)?\\z"_s);
    const QRegularExpressionMatch match = url.match(host);
    Fix fix = byHand(Text::tr("Enter only the host"));
    if (match.hasMatch() && isHostName(match.captured(1))) {
        const QString name = match.captured(1);
        const int port = match.captured(2).toInt();
        fix = at.fix(Text::tr("Use %1").arg(name), [name, port](DatabaseConnection &changed) {
            changed.host = name;
            if (isPort(port))
                changed.port = port;
        });
    }
    at.add("host"_L1, Text::tr("\"%1\" is not a valid host").arg(host),
           Text::tr("Enter a host name or an IP address, without a port."), fix);
}

void hostUnused(const Server &at)
{
    const ClusterPlan &plan = at.input.plan;
    if (at.connection.url.isEmpty() && needsHost(at))
        return;
    const QString host = at.connection.host.section(u',', 0, 0).section(u':', 0, 0).trimmed();
    QStringList urls;
    for (const Database &database : sharedOn(at))
        urls.append(jdbcUrl(plan, database));
    if (!urls.isEmpty() && urls.filter(host).isEmpty())
        at.add("host"_L1, Text::tr("The host %1 is not used").arg(host),
               Text::tr("The databases have JDBC URLs of their own."),
               byHand(Text::tr("Change the host in those URLs")));
}

/// Only the URLs of MySQL and PostgreSQL take a list (facts: databases, several hosts).
void hostsDropped(const Server &at)
{
    const QList<DatabaseHost> hosts = hostsOf(at.connection);
    if (hosts.size() > 1 && at.connection.url.isEmpty() &&
        !at.connection.type->failoverKeyword.isEmpty())
        at.add("host"_L1, Text::tr("Only %1 would be used").arg(hosts.first().name), {},
               byHand(Text::tr("Enter one host, or a JDBC URL with %1")
                          .arg(at.connection.type->failoverKeyword)));
}

/// From 10.2 on, Microsoft's driver refuses the certificate that SQL Server comes with (facts:
/// databases, sql server).
void encryptionUnset(const Server &at)
{
    const auto leavesItOpen = [&at](const Database &database) {
        return !jdbcUrl(at.input.plan, database).contains("encrypt="_L1, Qt::CaseInsensitive);
    };
    if (at.connection.type->name != "sqlserver"_L1 || at.driver().version < QVersionNumber(10, 2) ||
        std::ranges::none_of(sharedOn(at), leavesItOpen))
        return;
    at.add("urlOptions"_L1, Text::tr("%1 rejects self-signed certificates").arg(at.driver().name()),
           {}, byHand(Text::tr("Add encrypt=true or encrypt=false to the JDBC URL")));
}

void hostLoopback(const Server &at)
{
    QSet<QString> machines;
    for (const NodePlan &node : at.input.plan.nodes)
        machines.insert(node.ip.trimmed());
    if (machines.size() > 1 && isLoopback(at.connection.host.trimmed()))
        at.add("host"_L1, Text::tr("%1 is a different host on each node").arg(at.connection.host),
               Text::tr("The nodes run on several hosts and share one %1 server.")
                   .arg(at.connection.type->title),
               byHand(Text::tr("Enter the server's address, as seen from the nodes")));
}

void portRange(const Server &at)
{
    if (!isPort(at.connection.port))
        at.add("port"_L1, Text::tr("%1 is not a valid port").arg(at.connection.port),
               Text::tr("Enter a port from 1 to 65535."),
               at.fix(Text::tr("Use %1").arg(at.connection.type->port),
                      [](DatabaseConnection &changed) { changed.port = changed.type->port; }));
}

void userMissing(const Server &at)
{
    if (at.connection.user.isEmpty() && !at.connection.type->usesUserAsDatabase)
        at.add("user"_L1, Text::tr("The %1 user is missing").arg(at.connection.type->title),
               Text::tr("All datasources sign in as this user."),
               byHand(Text::tr("Enter the database user")));
}

void optionsSecret(const Server &at)
{
    const QStringList options = at.connection.urlOptions.split(u'&');
    if (std::ranges::none_of(options, isPasswordOption))
        return;
    at.add("urlOptions"_L1, Text::tr("The URL parameters contain a password"),
           Text::tr("It would be visible in the plan and in logs."),
           at.fix(Text::tr("Remove it"), [](DatabaseConnection &changed) {
               QStringList kept = changed.urlOptions.split(u'&');
               kept.removeIf(isPasswordOption);
               changed.urlOptions = kept.join(u'&');
           }));
}

void urlSecret(const Server &at)
{
    const ClusterPlan &plan = at.input.plan;
    const QString detail = Text::tr("It would be visible in the plan and in logs.");
    if (withoutUrlPassword(at.connection.url) != at.connection.url)
        at.add("url"_L1, Text::tr("The URL parameters contain a password"), detail,
               at.fix(Text::tr("Remove it"), [](DatabaseConnection &changed) {
                   changed.url = withoutUrlPassword(changed.url);
               }));
    for (const SharedDatabase &shared : sharedDatabases()) {
        const Database &database = plan.databases.*shared.member;
        if (&plan.connectionOf(database) == &at.connection &&
            withoutUrlPassword(database.url) != database.url)
            at.issues.add(u"databases/%1/url"_s.arg(shared.key),
                          Text::tr("The URL parameters contain a password"), detail,
                          {Text::tr("Remove it"), [&shared](ClusterPlan &changed) {
                               QString &url = (changed.databases.*shared.member).url;
                               url = withoutUrlPassword(url);
                           }});
    }
}

void optionsLeading(const Server &at)
{
    const QString options = at.connection.urlOptions.trimmed();
    if (!options.startsWith(u'?') && !options.startsWith(u'&'))
        return;
    at.add("urlOptions"_L1, Text::tr("The URL parameters start with \"%1\"").arg(options.first(1)),
           Text::tr("DAS Setup adds the \"?\" itself."),
           at.fix(Text::tr("Remove it"), [](DatabaseConnection &changed) {
               static const QRegularExpression leading(u"\\A[\\s?&]+"_s);
               changed.urlOptions.remove(leading);
           }));
}

void optionsEscaped(const Server &at)
{
    if (at.connection.urlOptions.contains("&amp;"_L1))
        at.add("urlOptions"_L1, Text::tr("The URL parameters contain \"&amp;\""),
               Text::tr("DAS Setup escapes values itself."),
               at.fix(Text::tr("Use a plain &"), [](DatabaseConnection &changed) {
                   changed.urlOptions.replace("&amp;"_L1, "&"_L1);
               }));
}

void optionsMalformed(const Server &at)
{
    if (at.connection.urlOptions.isEmpty())
        return;
    static const QRegularExpression leading(u"\\A[\\s?&]+"_s);
    QString options = at.connection.urlOptions;
    options.remove(leading).replace("&amp;"_L1, "&"_L1);
    static const QRegularExpression pair(u"\\A[\\w.]+=[^\\s?#&]*\\z"_s);
    for (const QString &option : options.trimmed().split(u'&')) {
        if (isPasswordOption(option) || pair.match(option).hasMatch())
            continue;
        at.add("urlOptions"_L1, Text::tr("\"%1\" is not a URL parameter").arg(option),
               Text::tr("Write parameters as key=value, separated by &."),
               byHand(Text::tr("Correct or remove it")));
    }
}

/// The record stores bind their data without a length, which Connector/J 5.1 cannot rewrite: they
/// fail with a NullPointerException. Of wide records only those above some 30 kB are bound so.
template <bool isWide>
void rewriteBatched(const Server &at)
{
    const QString option = u"rewriteBatchedStatements"_s;
    if (at.input.profile == nullptr || hasWideRecords(*at.input.profile) != isWide ||
        at.driver().isNewConnectorJ() || at.connection.driverClass == kNewClass ||
        urlOption(at.connection.urlOptions, option).toLower() != "true"_L1)
        return;
    at.add("urlOptions"_L1,
           isWide ? Text::tr("With %1 large events are lost").arg(option)
                  : Text::tr("With %1 no event can be stored").arg(option),
           Text::tr("Connector/J 5.1 then fails to store events."),
           at.fix(Text::tr("Remove the parameter"), [option](DatabaseConnection &changed) {
               changed.urlOptions = withoutUrlOption(changed.urlOptions, option);
           }));
}

bool usesMariaDbDriver(const Server &at)
{
    return at.driver().kind == JarKind::MariaDbDriver ||
           at.connection.driverClass.contains("mariadb"_L1, Qt::CaseInsensitive);
}

void driverMariaDb(const Server &at)
{
    const JarSurvey jar = at.driver();
    if (!usesMariaDbDriver(at) || !isUnsupportedMariaDbDriver(jar.version))
        return;
    at.add("driverJar"_L1, Text::tr("%1 is not supported").arg(jar.name()),
           jar.version.majorVersion() >= 4
               ? Text::tr("It requires Java 17. These servers run on Java 7 or 8.")
               : Text::tr("Analytics does not recognize the database through this driver."),
           at.fix(Text::tr("Use MySQL Connector/J, which also supports MariaDB"),
                  [](DatabaseConnection &changed) {
                      changed.driverJar.clear();
                      changed.driverClass = kOldClass;
                  }));
}

void mariaDbOptions(const Server &at)
{
    if (!usesMariaDbDriver(at))
        return;
    const QStringList missing =
        missingMariaDbOptions(at.driver().version, at.connection.urlOptions);
    if (missing.isEmpty())
        return;
    at.add(
        "urlOptions"_L1, Text::tr("MariaDB Connector/J requires URL parameters"),
        Text::tr("Without them, analytics does not recognize the database. MySQL Connector/J also "
                 "supports MariaDB."),
        at.fix(Text::tr("Add %1").arg(missing.join(u'&')), [missing](DatabaseConnection &changed) {
            changed.urlOptions +=
                (changed.urlOptions.isEmpty() ? QString() : u"&"_s) + missing.join(u'&');
        }));
}

/// The kind of server whose driver has the named class; nullptr for one that is not known.
const DatabaseType *typeOfClass(const Server &at)
{
    const QString name = at.connection.driverClass.trimmed();
    for (const DatabaseType &type : databaseTypes())
        if (name == type.driverClasses.front() || name == type.driverClasses.back())
            return &type;
    return nullptr;
}

void classOfOthers(const Server &at)
{
    const DatabaseType &own = *at.connection.type;
    if (const DatabaseType *type = typeOfClass(at); type != nullptr && type != &own)
        at.add("driverClass"_L1,
               Text::tr("%1 is the driver class of %2, not of %3")
                   .arg(at.connection.driverClass, type->title, own.title),
               {}, useClass(at, own.driverClasses.front()));
}

void classUnknown(const Server &at)
{
    const QString name = at.connection.driverClass.trimmed();
    if (name.isEmpty() || typeOfClass(at) != nullptr ||
        name.contains("mariadb"_L1, Qt::CaseInsensitive))
        return;
    at.add("driverClass"_L1, Text::tr("%1 is not a class of Connector/J").arg(name),
           Text::tr("Use %1, or %2 from Connector/J 8 on.").arg(kOldClass, kNewClass),
           useClass(at, at.driver().isNewConnectorJ() ? kNewClass : kOldClass));
}

void classOldName(const Server &at)
{
    if (at.driver().isNewConnectorJ() && at.connection.driverClass == kOldClass)
        at.add("driverClass"_L1,
               Text::tr("The driver class has another name from Connector/J 8 on"),
               Text::tr("Use %1. The old name still works, but logs a warning.").arg(kNewClass),
               useClass(at, kNewClass));
}

void classNotInJar(const Server &at)
{
    const JarSurvey jar = at.driver();
    const QString name = driverClassOf(at.connection, at.connection.url).trimmed();
    const bool isMariaDb = jar.kind == JarKind::MariaDbDriver;
    if ((jar.isOldConnectorJ() && name == kNewClass) ||
        (isMariaDb && name.startsWith("com.mysql."_L1)))
        at.add("driverClass"_L1, Text::tr("%1 does not contain the class %2").arg(jar.name(), name),
               Text::tr("No datasource could connect."),
               useClass(at, isMariaDb ? kMariaDbClass : kOldClass));
}

void jarMissing(const Server &at)
{
    if (connectionsWithoutDriver(at.input.plan).contains(at.connection) && !at.input.knowsJars())
        at.add(
            "driverJar"_L1,
            Text::tr("The %1 driver is missing").arg(at.connection.type->driverName),
            Text::tr(
                "Product packs do not include the %1 driver. Without it, no datasource connects.")
                .arg(at.connection.type->title),
            driverFix(at.input, at.connection));
}

void jarIsNone(const Server &at)
{
    const QString jar = at.connection.driverJar.trimmed();
    if (!jar.isEmpty() && !jar.endsWith(".jar"_L1, Qt::CaseInsensitive))
        at.add(
            "driverJar"_L1, Text::tr("\"%1\" is not a jar file").arg(jar),
            Text::tr("Connector/J is often downloaded as an archive that contains the jar file."),
            byHand(Text::tr("Choose the jar file itself")));
}

void serviceMissing(const Server &at)
{
    if (at.connection.type->usesUserAsDatabase && needsHost(at) &&
        at.connection.service.isEmpty() && at.connection.sid.isEmpty() &&
        at.connection.url.isEmpty())
        at.add("service"_L1,
               Text::tr("The %1 service name is missing").arg(at.connection.type->title),
               Text::tr("The JDBC URL needs a service name or a SID."),
               byHand(Text::tr("Enter the service name or SID")));
}

constexpr Rule kMySqlRules[] = {
    {"mysql.host.missing", Severity::Error, eachConnection<hostMissing>, "databases, jdbc url"},
    {"mysql.host.invalid", Severity::Error, eachConnection<hostInvalid>, "databases, jdbc url"},
    {"mysql.host.loopback", Severity::Error, eachConnection<hostLoopback>, "databases, jdbc url"},
    {"database.host.unused", Severity::Warning, eachConnection<hostUnused>, "databases, jdbc url"},
    {"database.host.several", Severity::Error, eachConnection<hostsDropped>,
     "databases, several hosts"},
    {"database.encryption.unset", Severity::Warning, eachConnection<encryptionUnset>,
     "databases, sql server"},
    {"database.unsupported", Severity::Hint, eachConnection<kindUnsupported>, "databases, servers"},
    {"mysql.port.range", Severity::Error, eachConnection<portRange>, "databases, jdbc url"},
    {"mysql.user.missing", Severity::Error, eachConnection<userMissing>, "databases, sign-in"},
    {"mysql.url-options.secret", Severity::Error, eachConnection<optionsSecret>,
     "databases, sign-in"},
    {"database.url.secret", Severity::Error, eachConnection<urlSecret>, "databases, sign-in"},
    {"mysql.url-options.leading", Severity::Error, eachConnection<optionsLeading>,
     "databases, jdbc url"},
    {"mysql.url-options.escaped", Severity::Error, eachConnection<optionsEscaped>,
     "databases, jdbc url"},
    {"mysql.url-options.malformed", Severity::Error, eachMySql<optionsMalformed>,
     "databases, jdbc url"},
    {"mysql.url-options.rewrite", Severity::Error, eachMySql<rewriteBatched<false>>,
     "databases, batched statements"},
    {"mysql.url-options.rewrite-large", Severity::Warning, eachMySql<rewriteBatched<true>>,
     "databases, batched statements"},
    {"mysql.driver.mariadb", Severity::Error, eachMySql<driverMariaDb>,
     "databases, mariadb driver"},
    {"mysql.driver.mariadb-options", Severity::Warning, eachMySql<mariaDbOptions>,
     "databases, mariadb driver"},
    {"database.driver-class.other", Severity::Error, eachConnection<classOfOthers>,
     "databases, drivers"},
    {"mysql.driver-class.unknown", Severity::Warning, eachMySql<classUnknown>,
     "databases, drivers"},
    {"mysql.driver-class.old-name", Severity::Warning, eachMySql<classOldName>,
     "databases, drivers"},
    {"mysql.driver-class.too-new", Severity::Error, eachMySql<classNotInJar>, "databases, drivers"},
    {"database.service.missing", Severity::Error, eachConnection<serviceMissing>,
     "databases, jdbc url"},
    {"mysql.driver-jar.missing", Severity::Hint, eachConnection<jarMissing>, "databases, drivers"},
    {"mysql.driver-jar.not-a-jar", Severity::Error, eachConnection<jarIsNone>,
     "databases, drivers"},
};

} // namespace

std::span<const Rule> connectionRules()
{
    return kMySqlRules;
}

} // namespace das
