// The rows of the objects "connections" and "databases" in a plan file.
#include "base/plan/settingaccessors.h"
#include "base/plan/settings.h"

namespace das {

namespace {

using enum InCopy;
using enum KeyPresence;
using enum SettingScope;

QVariant defaultUrlOptions(const void *connection)
{
    return QString(readStructMember(connection, &DatabaseConnection::type)->defaultUrlOptions);
}

QVariant defaultDriverClass(const void *connection)
{
    return QString(
        readStructMember(connection, &DatabaseConnection::type)->driverClassNames.front());
}

constexpr Setting kConnectionSettings[]{
    {.key = "type"_L1,
     .accessor = kServerTypeAccessor,
     .scope = Cluster,
     .inCopy = Kept,
     .testedBy = ServiceId::Databases,
     .meaning = "`mysql` (MariaDB too), `postgresql`, `oracle` or `sqlserver`",
     .label = QT_TRANSLATE_NOOP("das", "&Server"),
     .help = QT_TRANSLATE_NOOP(
         "das", "The type of database server. It determines the JDBC URL, the driver and the SQL."),
     .title = QT_TRANSLATE_NOOP("das", "Database server")},
    {.key = "host"_L1,
     .accessor = kStructMemberAccessor<&DatabaseConnection::host>,
     .scope = Cluster,
     .inCopy = Kept,
     .testedBy = ServiceId::Databases,
     .meaning =
         "the database server. For MySQL and PostgreSQL also several, for failover: `db1,db2:3307`",
     .label = QT_TRANSLATE_NOOP("das", "&Host"),
     .help = QT_TRANSLATE_NOOP(
         "das", "The host of the database server in every JDBC URL. All nodes must reach it, so do "
                "not enter localhost. Separate several fail-over hosts with commas."),
     .title = QT_TRANSLATE_NOOP("das", "Database host")},
    {.key = "port"_L1,
     .accessor = kStructMemberAccessor<&DatabaseConnection::port>,
     .scope = Cluster,
     .inCopy = Kept,
     .testedBy = ServiceId::Databases,
     .meaning = "the port of the database server",
     .label = QT_TRANSLATE_NOOP("das", "P&ort"),
     .help = QT_TRANSLATE_NOOP("das", "The port of the database server in every JDBC URL."),
     .form = portNumber("mysql.port.range"),
     .title = QT_TRANSLATE_NOOP("das", "Database port")},
    {.key = "user"_L1,
     .accessor = kStructMemberAccessor<&DatabaseConnection::user>,
     .scope = Cluster,
     .inCopy = Kept,
     .testedBy = ServiceId::Databases,
     .meaning = "the database user",
     .label = QT_TRANSLATE_NOOP("das", "&User"),
     .help = QT_TRANSLATE_NOOP("das", "Needs all privileges on these databases, from every node."),
     .title = QT_TRANSLATE_NOOP("das", "Database user")},
    {.key = "urlOptions"_L1,
     .accessor = kStructMemberAccessor<&DatabaseConnection::urlOptions>,
     .presence = Optional,
     .defaultValue = defaultUrlOptions,
     .scope = Cluster,
     .inCopy = Kept,
     .testedBy = ServiceId::Databases,
     .meaning = "URL parameters of the JDBC URL. The default depends on the type. For MySQL, it "
                "[encrypts where the server and the driver can](../facts/databases.md#encryption)",
     .title = QT_TRANSLATE_NOOP("das", "URL parameters")},
    // Only some checks depend on the driver, and each of them names it; see tieToDrivers().
    {.key = "driverClass"_L1,
     .accessor = kStructMemberAccessor<&DatabaseConnection::driverClass>,
     .presence = Optional,
     .defaultValue = defaultDriverClass,
     .scope = Cluster,
     .inCopy = Kept,
     .meaning = "the JDBC driver's class. For MySQL, the default is `com.mysql.jdbc.Driver`",
     .label = QT_TRANSLATE_NOOP("das", "Driver class"),
     .help =
         QT_TRANSLATE_NOOP("das", "Sets driverClassName in every datasource of this connection."),
     .title = QT_TRANSLATE_NOOP("das", "JDBC driver class")},
    {.key = "driverJar"_L1,
     .accessor = kStructMemberAccessor<&DatabaseConnection::driverJar>,
     .presence = Optional,
     .scope = LocalPath,
     .inCopy = Kept,
     .meaning = "the driver's jar. It is copied to each node, and [replaces the node's "
                "driver](services.md#replace-the-jdbc-driver). A jar that DAS Setup downloads is "
                "named without a folder"},
    {.key = "pool"_L1,
     .accessor = kStructMemberAccessor<&DatabaseConnection::pool>,
     .presence = OmittedIfDefault,
     .scope = Cluster,
     .inCopy = Kept,
     .testedBy = ServiceId::Databases,
     .meaning = "[pool settings](../facts/databases.md#pool-settings) for all datasources of this "
                "connection, such as `{ \"maxActive\": 80, \"maxAge\": 600000 }`. They override "
                "those of DAS Setup",
     .label = QT_TRANSLATE_NOOP("das", "Pool settings"),
     .help = QT_TRANSLATE_NOOP("das", "Sets these elements in every datasource of this connection. "
                                      "Enter each as name=value, separated by commas.")},
    {.key = "service"_L1,
     .accessor = kStructMemberAccessor<&DatabaseConnection::service>,
     .presence = OmittedIfDefault,
     .scope = Cluster,
     .inCopy = Kept,
     .testedBy = ServiceId::Databases,
     .meaning = "Oracle's service name",
     .label = QT_TRANSLATE_NOOP("das", "Ser&vice"),
     .help = QT_TRANSLATE_NOOP("das",
                               "The Oracle service name in every JDBC URL. Enter a SID as :SID."),
     .title = QT_TRANSLATE_NOOP("das", "Oracle service")},
    {.key = "sid"_L1,
     .accessor = kStructMemberAccessor<&DatabaseConnection::sid>,
     .presence = OmittedIfDefault,
     .scope = Cluster,
     .inCopy = Kept,
     .testedBy = ServiceId::Databases,
     .meaning = "Oracle's SID, instead of the service",
     .title = QT_TRANSLATE_NOOP("das", "Oracle SID")},
    {.key = "instance"_L1,
     .accessor = kStructMemberAccessor<&DatabaseConnection::instance>,
     .presence = OmittedIfDefault,
     .scope = Cluster,
     .inCopy = Kept,
     .testedBy = ServiceId::Databases,
     .meaning = "SQL Server's instance, instead of the port",
     .label = QT_TRANSLATE_NOOP("das", "Ins&tance"),
     .help = QT_TRANSLATE_NOOP(
         "das", "A named instance of SQL Server. Leave it empty to connect to the port."),
     .title = QT_TRANSLATE_NOOP("das", "SQL Server instance")},
    {.key = "url"_L1,
     .accessor = kStructMemberAccessor<&DatabaseConnection::url>,
     .presence = OmittedIfDefault,
     .scope = Cluster,
     .inCopy = Kept,
     .testedBy = ServiceId::Databases,
     .meaning = "a complete JDBC URL, which overrides the keys above. `{database}` in it is "
                "replaced by the name of each database",
     .label = QT_TRANSLATE_NOOP("das", "UR&L"),
     .help = QT_TRANSLATE_NOOP("das", "The JDBC URL of every datasource, with its URL parameters. "
                                      "Do not enter a password in it."),
     .title = QT_TRANSLATE_NOOP("das", "JDBC URL")},
};

constexpr std::array kEmbeddedDatabaseKeywords{Keyword{true, "h2"_L1}};
constexpr Setting kDatabaseSettings[]{
    {.key = "type"_L1,
     .accessor = kEnumKeywordAccessor<&Database::isEmbedded, kEmbeddedDatabaseKeywords>,
     .presence = OmittedIfDefault,
     .scope = Cluster,
     .inCopy = Kept,
     .testedBy = ServiceId::Databases,
     .meaning = "`h2` keeps the embedded H2 database of the product pack",
     .title = QT_TRANSLATE_NOOP("das", "Embedded database")},
    {.key = "connection"_L1,
     .accessor = kStructMemberAccessor<&Database::connection>,
     .presence = OmittedIfDefault,
     .scope = Cluster,
     .inCopy = Kept,
     .testedBy = ServiceId::Databases,
     .meaning =
         "a NAME from `connections`. Without this key, the database is on the first connection",
     .title = QT_TRANSLATE_NOOP("das", "Database server")},
    {.key = "name"_L1,
     .accessor = kStructMemberAccessor<&Database::name>,
     .presence = OmittedIfDefault,
     .scope = Cluster,
     .inCopy = Renamed,
     .testedBy = ServiceId::Databases,
     .meaning = "the name of the database. On Oracle, its user (schema)",
     .label = QT_TRANSLATE_NOOP("das", "Data&base"),
     .help =
         QT_TRANSLATE_NOOP("das", "The database of the datasource WSO2_ANALYTICS_EVENT_STORE_DB in "
                                  "analytics-datasources.xml."),
     .title = QT_TRANSLATE_NOOP("das", "Database")},
    {.key = "user"_L1,
     .accessor = kStructMemberAccessor<&Database::user>,
     .presence = OmittedIfDefault,
     .scope = Cluster,
     .inCopy = Kept,
     .testedBy = ServiceId::Databases,
     .meaning = "a database user that replaces the connection's user for this database",
     .title = QT_TRANSLATE_NOOP("das", "Database user")},
    {.key = "schema"_L1,
     .accessor = kStructMemberAccessor<&Database::schema>,
     .presence = OmittedIfDefault,
     .scope = Cluster,
     .inCopy = Kept,
     .testedBy = ServiceId::Databases,
     .meaning = "the schema with the tables, on PostgreSQL",
     .title = QT_TRANSLATE_NOOP("das", "Schema")},
    {.key = "url"_L1,
     .accessor = kStructMemberAccessor<&Database::url>,
     .presence = OmittedIfDefault,
     .scope = Cluster,
     .inCopy = Renamed,
     .testedBy = ServiceId::Databases,
     .meaning = "the complete JDBC URL of this database",
     .title = QT_TRANSLATE_NOOP("das", "JDBC URL")},
};

} // namespace

std::span<const Setting> settingDescriptions(const DatabaseConnection &)
{
    return kConnectionSettings;
}

std::span<const Setting> settingDescriptions(const Database &)
{
    return kDatabaseSettings;
}

} // namespace das
