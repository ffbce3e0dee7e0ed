#include "base/plan/settings.h"

#include "base/plan/settingaccessors.h"
#include "base/plan/timezones.h"

namespace das {

namespace {

using enum KeyPresence;
using enum SettingScope;

using Form = SettingForm::Kind;

constexpr SettingForm portNumber(const char *ruleId)
{
    return {.kind = Form::Number,
            .ruleId = ruleId,
            .minimum = 1,
            .problem = QT_TRANSLATE_NOOP("das", "%1 is not a valid port"),
            .reason = QT_TRANSLATE_NOOP("das", "Enter a port from 1 to 65535.")};
}

constexpr SettingForm textWithLeadingSlash(const char *example)
{
    return {.kind = Form::Text,
            .isValidText = [](const QString &text) { return text.startsWith(u'/'); },
            .example = example};
}

constexpr SettingForm kJavaFolder{
    .kind = Form::FullPath,
    .ruleId = "java.home.not-absolute",
    .problem = QT_TRANSLATE_NOOP("das", "The Java folder \"%1\" is not a full path"),
    .reason = QT_TRANSLATE_NOOP("das", "The server is started from another folder.")};

QVariant defaultUrlOptions(const void *connection)
{
    return QString(readStructMember(connection, &DatabaseConnection::type)->defaultUrlOptions);
}

QVariant defaultDriverClass(const void *connection)
{
    return QString(
        readStructMember(connection, &DatabaseConnection::type)->driverClassNames.front());
}

// To add a setting to the plan, add a member in clusterplan.h and a row to one of these tables.

constexpr Setting kPlanSettings[]{
    {.key = "name"_L1,
     .accessor = kStructMemberAccessor<&ClusterPlan::name>,
     .presence = OmittedIfDefault,
     .scope = Cluster,
     .meaning = "the name of the cluster",
     .label = QT_TRANSLATE_NOOP("das", "Cluster n&ame"),
     .help = QT_TRANSLATE_NOOP(
         "das", "Names the plan file, the folder of the bundles and the cluster domain.")},
    {.key = "product"_L1,
     .accessor = kStructMemberAccessor<&ClusterPlan::product>,
     .scope = Cluster,
     .testedBy = kAllServices,
     .meaning = "[a supported product](supported.md), such as `wso2das-3.1.0`",
     .title = QT_TRANSLATE_NOOP("das", "Product")},
    {.key = "pattern"_L1,
     .accessor = kEnumKeywordAccessor<&ClusterPlan::pattern, kPatternKeywords>,
     .scope = Cluster,
     .meaning = "`fully-distributed` (each role on its own nodes), `minimum-ha` (two nodes that "
                "each do everything) or `custom` (any mix of roles)",
     .title = QT_TRANSLATE_NOOP("das", "Deployment pattern")},
    {.key = "source"_L1,
     .accessor = kStructMemberAccessor<&ClusterPlan::source>,
     .presence = Optional,
     .scope = LocalPath,
     .meaning = "the product pack, a zip or a folder"},
};

constexpr Setting kConnectionSettings[]{
    {.key = "type"_L1,
     .accessor = kServerTypeAccessor,
     .scope = Cluster,
     .testedBy = ServiceId::Databases,
     .meaning = "`mysql` (MariaDB too), `postgresql`, `oracle` or `sqlserver`",
     .label = QT_TRANSLATE_NOOP("das", "&Server"),
     .help = QT_TRANSLATE_NOOP(
         "das", "The type of database server. It determines the JDBC URL, the driver and the SQL."),
     .title = QT_TRANSLATE_NOOP("das", "Database server")},
    {.key = "host"_L1,
     .accessor = kStructMemberAccessor<&DatabaseConnection::host>,
     .scope = Cluster,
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
     .testedBy = ServiceId::Databases,
     .meaning = "the port of the database server",
     .label = QT_TRANSLATE_NOOP("das", "P&ort"),
     .help = QT_TRANSLATE_NOOP("das", "The port of the database server in every JDBC URL."),
     .form = portNumber("mysql.port.range"),
     .title = QT_TRANSLATE_NOOP("das", "Database port")},
    {.key = "user"_L1,
     .accessor = kStructMemberAccessor<&DatabaseConnection::user>,
     .scope = Cluster,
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
     .meaning = "the JDBC driver's class. For MySQL, the default is `com.mysql.jdbc.Driver`",
     .label = QT_TRANSLATE_NOOP("das", "Driver class"),
     .help =
         QT_TRANSLATE_NOOP("das", "Sets driverClassName in every datasource of this connection."),
     .title = QT_TRANSLATE_NOOP("das", "JDBC driver class")},
    {.key = "driverJar"_L1,
     .accessor = kStructMemberAccessor<&DatabaseConnection::driverJar>,
     .presence = Optional,
     .scope = LocalPath,
     .meaning = "the driver's jar. It is copied to each node, and [replaces the node's "
                "driver](services.md#replace-the-jdbc-driver). The name "
                "`mysql-connector-j-8.0.33.jar` alone stands for that download"},
    {.key = "pool"_L1,
     .accessor = kStructMemberAccessor<&DatabaseConnection::pool>,
     .presence = OmittedIfDefault,
     .scope = Cluster,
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
     .testedBy = ServiceId::Databases,
     .meaning = "Oracle's SID, instead of the service",
     .title = QT_TRANSLATE_NOOP("das", "Oracle SID")},
    {.key = "instance"_L1,
     .accessor = kStructMemberAccessor<&DatabaseConnection::instance>,
     .presence = OmittedIfDefault,
     .scope = Cluster,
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
     .testedBy = ServiceId::Databases,
     .meaning = "`h2` keeps the embedded H2 database of the product pack",
     .title = QT_TRANSLATE_NOOP("das", "Embedded database")},
    {.key = "connection"_L1,
     .accessor = kStructMemberAccessor<&Database::connection>,
     .presence = OmittedIfDefault,
     .scope = Cluster,
     .testedBy = ServiceId::Databases,
     .meaning =
         "a NAME from `connections`. Without this key, the database is on the first connection",
     .title = QT_TRANSLATE_NOOP("das", "Database server")},
    {.key = "name"_L1,
     .accessor = kStructMemberAccessor<&Database::name>,
     .presence = OmittedIfDefault,
     .scope = Cluster,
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
     .testedBy = ServiceId::Databases,
     .meaning = "a database user that replaces the connection's user for this database",
     .title = QT_TRANSLATE_NOOP("das", "Database user")},
    {.key = "schema"_L1,
     .accessor = kStructMemberAccessor<&Database::schema>,
     .presence = OmittedIfDefault,
     .scope = Cluster,
     .testedBy = ServiceId::Databases,
     .meaning = "the schema with the tables, on PostgreSQL",
     .title = QT_TRANSLATE_NOOP("das", "Schema")},
    {.key = "url"_L1,
     .accessor = kStructMemberAccessor<&Database::url>,
     .presence = OmittedIfDefault,
     .scope = Cluster,
     .testedBy = ServiceId::Databases,
     .meaning = "the complete JDBC URL of this database",
     .title = QT_TRANSLATE_NOOP("das", "JDBC URL")},
};

constexpr Setting kRegistrySettings[]{
    {.key = "configPath"_L1,
     .accessor = kStructMemberAccessor<&RegistryMountPlan::configPath>,
     .presence = OmittedIfDefault,
     .scope = FilesIfSet,
     .meaning = "the path that `/_system/config` is mounted to. Nodes that have run follow a "
                "change only with the mount `replace`",
     .form = textWithLeadingSlash("/_system/config"),
     .title = QT_TRANSLATE_NOOP("das", "Path of the config registry")},
    {.key = "mount"_L1,
     .accessor = kEnumKeywordAccessor<&RegistryMountPlan::mount, kRegistryMountModeKeywords>,
     .presence = OmittedIfDefault,
     .scope = Cluster,
     .meaning = "`virtual` hides what a node has in [its local "
                "registry](../facts/registry.md#shared-registry), and `replace` deletes it, which "
                "you must confirm. Without this key, new mounts are `virtual`, and those of an "
                "imported cluster are kept",
     .label = QT_TRANSLATE_NOOP("das", "Registry mount"),
     .help = QT_TRANSLATE_NOOP("das", "Decides what happens to the dashboards and settings that a "
                                      "node has in its local registry.")},
};

constexpr const char *kFoundServersHelp =
    QT_TRANSLATE_NOOP("das", "The connection test finds these servers. The firewall rules and the "
                             "host check use them, and no file of the product.");

constexpr Setting kEventStoreSettings[]{
    {.key = "kind"_L1,
     .accessor = kEnumKeywordAccessor<&EventStorePlan::kind, kEventStoreKeywords>,
     .scope = Cluster,
     .testedBy = kHadoopServices | ServiceId::Databases,
     .meaning = "where events are stored: `hbase` or `database`. The keys from here to "
                "`dfsDataDir` apply only to `hbase`",
     .title = QT_TRANSLATE_NOOP("das", "Event store")},
    {.key = "hbaseMaster"_L1,
     .accessor = kStructMemberAccessor<&EventStorePlan::hbaseMaster>,
     .presence = Optional,
     .scope = Cluster,
     .testedBy = ServiceId::HBase,
     .meaning = "`HOST:PORT` of the HBase master. `das-setup test --save` enters it, and the next "
                "three keys",
     .label = QT_TRANSLATE_NOOP("das", "HBase ma&ster"),
     .help = QT_TRANSLATE_NOOP(
         "das", "Sets hbase.master in analytics-datasources.xml: host and port of the master.")},
    {.key = "backupMasters"_L1,
     .accessor = kStructMemberAccessor<&EventStorePlan::backupMasters>,
     .presence = OmittedIfDefault,
     .scope = Hosts,
     .testedBy = ServiceId::HBase,
     .meaning = "list of the other HBase masters, each as `HOST:PORT`",
     .label = QT_TRANSLATE_NOOP("das", "Backup masters"),
     .help = kFoundServersHelp},
    {.key = "regionServers"_L1,
     .accessor = kStructMemberAccessor<&EventStorePlan::regionServers>,
     .presence = OmittedIfDefault,
     .scope = Hosts,
     .testedBy = ServiceId::HBase,
     .meaning = "list of HBase's region servers, each as `HOST:PORT`",
     .label = QT_TRANSLATE_NOOP("das", "Region servers"),
     .help = kFoundServersHelp},
    {.key = "dataNodes"_L1,
     .accessor = kStructMemberAccessor<&EventStorePlan::dataNodes>,
     .presence = OmittedIfDefault,
     .scope = Hosts,
     .testedBy = ServiceId::Hdfs,
     .meaning = "list of the DataNodes of HDFS, each as `HOST:PORT`, for DAS 3.0.0",
     .label = QT_TRANSLATE_NOOP("das", "DataNodes"),
     .help = kFoundServersHelp},
    {.key = "zookeeperQuorum"_L1,
     .accessor = kStructMemberAccessor<&EventStorePlan::zookeeperQuorum>,
     .presence = RequiredForHBaseOrSvn,
     .scope = Cluster,
     .testedBy = kHadoopServices,
     .meaning = "list of the ZooKeeper hosts, each as `HOST` or `HOST:PORT`. The last may end in "
                "the path of `znodeParent`",
     .label = QT_TRANSLATE_NOOP("das", "&ZooKeeper quorum"),
     .help = QT_TRANSLATE_NOOP("das", "Sets hbase.zookeeper.quorum in analytics-datasources.xml. "
                                      "Separate the hosts with commas. Each may have a port."),
     .title = QT_TRANSLATE_NOOP("das", "ZooKeeper hosts")},
    {.key = "zookeeperPort"_L1,
     .accessor = kStructMemberAccessor<&EventStorePlan::zookeeperPort>,
     .presence = Optional,
     .scope = Cluster,
     .testedBy = kHadoopServices,
     .meaning = "the port of the ZooKeeper hosts that have none. The default is `2181`",
     .label = QT_TRANSLATE_NOOP("das", "P&ort"),
     .help = QT_TRANSLATE_NOOP("das",
                               "The port on all of these hosts, usually 2181. Sets "
                               "hbase.zookeeper.property.clientPort in analytics-datasources.xml."),
     .form = portNumber("hbase.zookeeper-port.range"),
     .title = QT_TRANSLATE_NOOP("das", "ZooKeeper port")},
    {.key = "znodeParent"_L1,
     .accessor = kStructMemberAccessor<&EventStorePlan::znodeParent>,
     .presence = Optional,
     .scope = Cluster,
     .testedBy = kHadoopServices,
     .meaning = "where HBase keeps its state in ZooKeeper. The default is `/hbase`",
     .label = QT_TRANSLATE_NOOP("das", "ZooKeeper path"),
     .help = QT_TRANSLATE_NOOP("das", "Where HBase keeps its state in ZooKeeper, usually /hbase. "
                                      "Sets zookeeper.znode.parent in analytics-datasources.xml."),
     .form = {.kind = Form::Text,
              .isValidText = [](const QString &text) { return !text.isEmpty(); },
              .example = "/hbase"},
     .title = QT_TRANSLATE_NOOP("das", "ZooKeeper path of HBase")},
    {.key = "hdfs"_L1,
     .accessor = kStructMemberAccessor<&EventStorePlan::hdfs>,
     .presence = Optional,
     .scope = Cluster,
     .testedBy = kHadoopServices,
     .meaning =
         "`hdfs://HOST:PORT`. DAS 3.0.0 needs it. With later versions, only `status` uses it",
     .label = QT_TRANSLATE_NOOP("das", "HDFS NameNod&e"),
     .help = QT_TRANSLATE_NOOP("das", "Sets fs.default.name in analytics-datasources.xml: hdfs://, "
                                      "host and port of the NameNode.")},
    {.key = "nameNodes"_L1,
     .accessor = kStructMemberAccessor<&EventStorePlan::nameNodes>,
     .presence = OmittedIfDefault,
     .scope = Cluster,
     .testedBy = kHadoopServices,
     .meaning =
         "the active and the standby NameNode, as a list of `HOST:PORT`. The nodes then [follow a "
         "failover](../facts/event-store.md#hdfs). `hdfs` can name their nameservice",
     .label = QT_TRANSLATE_NOOP("das", "NameNodes for failover"),
     .help = QT_TRANSLATE_NOOP(
         "das", "If HDFS has an active and a standby NameNode, enter both as host:port, separated "
                "by a comma. The nodes then follow a failover.")},
    {.key = "dfsDataDir"_L1,
     .accessor = kStructMemberAccessor<&EventStorePlan::dfsDataDir>,
     .presence = Optional,
     .scope = Cluster,
     .meaning = "HDFS's data folder, for DAS 3.0.0",
     .label = QT_TRANSLATE_NOOP("das", "&Data folder"),
     .help = QT_TRANSLATE_NOOP("das", "Sets dfs.data.dir in analytics-datasources.xml. Use the "
                                      "value from Hadoop's own configuration."),
     .form = {.kind = Form::FullPath, .ruleId = "hdfs.data-dir.not-absolute"},
     .title = QT_TRANSLATE_NOOP("das", "HDFS data folder")},
    {.key = "keepDays"_L1,
     .accessor = kStructMemberAccessor<&EventStorePlan::eventRetentionDays>,
     .presence = OmittedIfDefault,
     .scope = FilesIfSet,
     .meaning =
         "for both kinds, [the number of days to keep events](later-changes.md#delete-old-events)",
     .label = QT_TRANSLATE_NOOP("das", "Days to &keep events"),
     .help = QT_TRANSLATE_NOOP(
         "das", "Turns on purging in analytics-config.xml, which deletes older events at midnight "
                "in the servers' time zone. "
                "If it is not set, the nodes keep the purging settings that they have."),
     .form = {.kind = Form::Number,
              .ruleId = "purging.days.range",
              .maximum = 36500,
              .allowsHigherValues = true,
              .problem = QT_TRANSLATE_NOOP("das", "%1 is not a valid number of days"),
              .reason = QT_TRANSLATE_NOOP("das", "The servers would delete all events."),
              .remedy = QT_TRANSLATE_NOOP("das", "Keep all events")}},
    {.key = "innoDb"_L1,
     .accessor = kStructMemberAccessor<&EventStorePlan::innoDb>,
     .presence = OmittedIfDefault,
     .defaultValue = fixedDefault<true>,
     .scope = FilesIfSet,
     .testedBy = ServiceId::Databases,
     .meaning = "for both kinds, `true` lets the stores create InnoDB tables on MySQL [where they "
                "would use MyISAM](troubleshooting.md#purging-or-a-script-hangs-on-mysql). The "
                "default is `true`",
     .label = QT_TRANSLATE_NOOP("das", "Use InnoDB instead of M&yISAM"),
     .help = QT_TRANSLATE_NOOP("das", "Sets the category of the stores in analytics-config.xml. On "
                                      "MyISAM, purging and Spark scripts can hang, and many MySQL "
                                      "services refuse it. Existing tables stay unchanged.")},
};

/// ZooKeeper, HBase and HDFS can redirect a client to any host, so their tests depend on all
/// entries.
constexpr Setting kHostAddressSetting{.key = {},
                                      .accessor = kStructMemberAccessor<&HostEntry::address>,
                                      .scope = Hosts,
                                      .testedBy = kHadoopServices,
                                      .meaning = "the IP address of the host NAME, for a name that "
                                                 "the nodes must resolve and that is not in DNS"};

constexpr Setting kSyncSettings[]{
    {.key = "kind"_L1,
     .accessor = kEnumKeywordAccessor<&DeploymentSyncPlan::kind, kSyncKindKeywords>,
     .scope = Cluster,
     .testedBy = ServiceId::Subversion,
     .meaning = "how artifacts get to all nodes: `svn` (through a Subversion repository) or "
                "`none`. The next six keys apply only to `svn`",
     .title = QT_TRANSLATE_NOOP("das", "Deployment synchronizer")},
    {.key = "url"_L1,
     .accessor = kStructMemberAccessor<&DeploymentSyncPlan::url>,
     .presence = RequiredForHBaseOrSvn,
     .scope = Cluster,
     .testedBy = ServiceId::Subversion,
     .meaning = "the URL of the Subversion repository",
     .label = QT_TRANSLATE_NOOP("das", "Repository &URL"),
     .help = QT_TRANSLATE_NOOP("das", "Sets SvnUrl in carbon.xml. All nodes must reach this URL."),
     .title = QT_TRANSLATE_NOOP("das", "Subversion URL")},
    {.key = "user"_L1,
     .accessor = kStructMemberAccessor<&DeploymentSyncPlan::user>,
     .presence = RequiredForHBaseOrSvn,
     .scope = Cluster,
     .testedBy = ServiceId::Subversion,
     .meaning = "the Subversion user",
     .label = QT_TRANSLATE_NOOP("das", "Use&r"),
     .help = QT_TRANSLATE_NOOP(
         "das", "Sets SvnUser in carbon.xml. This user needs write access to the repository."),
     .title = QT_TRANSLATE_NOOP("das", "Subversion user")},
    {.key = "allowPlainHttp"_L1,
     .accessor = kStructMemberAccessor<&DeploymentSyncPlan::allowsPlainHttp>,
     .presence = OmittedIfDefault,
     .scope = ThisComputer,
     .testedBy = ServiceId::Subversion,
     .meaning = "`true` agrees that the password goes to an `http://` URL without encryption",
     .label = QT_TRANSLATE_NOOP("das", "Send the password without encryption"),
     .help = QT_TRANSLATE_NOOP(
         "das", "With an http:// URL, anybody on the network can read the password."),
     .title = ""},
    {.key = "appendTenantId"_L1,
     .accessor = kStructMemberAccessor<&DeploymentSyncPlan::appendTenantId>,
     .presence = RequiredForHBaseOrSvn,
     .scope = Cluster,
     .testedBy = ServiceId::Subversion,
     .meaning = "`true` gives each tenant its own folder in the repository",
     .label = QT_TRANSLATE_NOOP("das", "Append the &tenant ID to the URL"),
     .help = QT_TRANSLATE_NOOP(
         "das",
         "Sets SvnUrlAppendTenantId in carbon.xml. Otherwise all tenants share one folder.")},
    {.key = "autoCommitNode"_L1,
     .accessor = kStructMemberAccessor<&DeploymentSyncPlan::autoCommitNodeId>,
     .presence = RequiredForHBaseOrSvn,
     .scope = Cluster,
     .meaning = "the `id` of the one node that commits artifacts to the repository",
     .label = QT_TRANSLATE_NOOP("das", "Committing no&de"),
     .help = QT_TRANSLATE_NOOP("das", "Turns on AutoCommit in carbon.xml of this node only. Deploy "
                                      "artifacts here; other nodes do not commit them.")},
    {.key = "clientJars"_L1,
     .accessor = kStructMemberAccessor<&DeploymentSyncPlan::clientJars>,
     .presence = Optional,
     .scope = LocalPath,
     .meaning = "list of the SVN client libraries. They are copied to each node"},
};

constexpr Setting kClusterSettings[]{
    {.key = "domain"_L1,
     .accessor = kStructMemberAccessor<&ClusterSettings::domain>,
     .scope = Cluster,
     .meaning = "the cluster domain. Only nodes with the same domain form a cluster",
     .label = QT_TRANSLATE_NOOP("das", "Cluster &domain"),
     .help = QT_TRANSLATE_NOOP(
         "das", "Sets the cluster domain in axis2.xml. Nodes with another domain do not join.")},
    {.key = "wellKnownMembers"_L1,
     .accessor = kEnumKeywordAccessor<&ClusterSettings::wellKnownMembers, kRoleKeywords>,
     .presence = OmittedIfDefault,
     .scope = Cluster,
     .meaning = "`receiver`, `indexer`, `analyzer` or `dashboard`. The nodes then list only the "
                "nodes with this role as cluster members, instead of all nodes",
     .title = QT_TRANSLATE_NOOP("das", "Well-known members")},
    {.key = "membership"_L1,
     .accessor = kEnumKeywordAccessor<&ClusterSettings::membership, kMembershipKeywords>,
     .presence = OmittedIfDefault,
     .scope = Cluster,
     .meaning = "`wka` (the nodes find each other through a list of well-known addresses), or "
                "`keep` to leave the membership scheme of the nodes as it is",
     .title = QT_TRANSLATE_NOOP("das", "Membership scheme")},
    {.key = "failoverSeconds"_L1,
     .accessor = kStructMemberAccessor<&ClusterSettings::failoverSeconds>,
     .presence = OmittedIfDefault,
     .defaultValue = fixedDefault<kRecommendedFailoverSeconds>,
     .scope = FilesIfSet,
     .meaning =
         "the seconds after which [the other nodes take over](../facts/clustering.md#heartbeat) "
         "from a host that no longer responds. The default is `20`, which [has a "
         "price](supported.md#what-is-lost-when-something-fails). With `null`, the product "
         "waits ten minutes. A number also turns on the receivers' [start "
         "delay](../facts/event-processing.md#start-delay)",
     .label = QT_TRANSLATE_NOOP("das", "&Failover time"),
     .help = QT_TRANSLATE_NOOP(
         "das", "Sets the heartbeat timeout in hazelcast.properties, in seconds. Choose more than "
                "the longest pause of Java. With 0, DAS Setup sets no time."),
     .form = {.kind = Form::Number,
              .ruleId = "cluster.failover.invalid",
              .maximum = 3600,
              .allowsHigherValues = true,
              .problem = QT_TRANSLATE_NOOP("das", "%1 is not a valid failover time")},
     .title = QT_TRANSLATE_NOOP("das", "Failover time in seconds")},
    {.key = "timeZone"_L1,
     .accessor = kStructMemberAccessor<&ClusterSettings::timeZone>,
     .presence = OmittedIfDefault,
     .defaultValue = fixedDefaultText<kRecommendedTimeZone>,
     .scope = FilesIfSet,
     .testedBy = ServiceId::Databases,
     .meaning =
         "[the time zone](later-changes.md#change-the-time-zone) of all servers and of "
         "Spark's executors, such as `Europe/Berlin`. The default is `UTC`. With `null`, all "
         "hosts must have the same zone",
     .label = QT_TRANSLATE_NOOP("das", "Time &zone"),
     .help = QT_TRANSLATE_NOOP(
         "das", "Sets the time zone in wso2server.sh and spark-defaults.conf, such as UTC or "
                "Europe/Berlin. With summer time, one hour a year is missing from the sums. If "
                "you leave it empty, all hosts must have the same time zone."),
     .legend = QT_TRANSLATE_NOOP("das", "Time zone %1")},
    {.key = "closeEventPorts"_L1,
     .accessor = kStructMemberAccessor<&ClusterSettings::closesEventPorts>,
     .presence = OmittedIfDefault,
     .defaultValue = fixedDefault<true>,
     .scope = Hosts,
     .meaning = "`true` lets the systemd unit [keep publishers "
                "away](change-cluster.md#close-the-event-ports) from a receiver that it starts "
                "after a reboot or a crash. The default is `true`",
     .label = QT_TRANSLATE_NOOP("das", "Close the event ports when systemd starts a receiver"),
     .help = QT_TRANSLATE_NOOP("das",
                               "A starting receiver accepts events and loses them. After a reboot "
                               "or a crash, the service then runs a script as root that keeps "
                               "publishers away. This needs nft or iptables on the host.")},
    {.key = "javaHome"_L1,
     .accessor = kStructMemberAccessor<&ClusterSettings::javaHome>,
     .presence = OmittedIfDefault,
     .scope = Hosts,
     .meaning = "the folder of the JDK on the hosts. Without it, each server uses the Java of its "
                "user. A change applies at the next restart",
     .label = QT_TRANSLATE_NOOP("das", "Java folder"),
     .help = QT_TRANSLATE_NOOP("das",
                               "The folder of the JDK on the hosts, which contains bin/java. Leave "
                               "it empty to use the Java of the user who runs the servers."),
     .form = kJavaFolder},
    {.key = "secureVault"_L1,
     .accessor = kStructMemberAccessor<&ClusterSettings::usesSecureVault>,
     .presence = OmittedIfDefault,
     .scope = Cluster,
     .meaning = "`true` says that the nodes already have [Secure "
                "Vault](passwords.md#secure-vault). `import` sets it",
     .title = QT_TRANSLATE_NOOP("das", "Secure Vault")},
    {.key = "exists"_L1,
     .accessor = kStructMemberAccessor<&ClusterSettings::exists>,
     .presence = OmittedIfDefault,
     .scope = ThisComputer,
     .meaning = "DAS Setup enters `true` after the first bundles or deployment. Later bundles then "
                "have the steps of "
                "[a change](later-changes.md#bundles-from-a-colleagues-plan). Remove the key if "
                "you copy the plan for a new cluster"},
    {.key = "publicName"_L1,
     .accessor = kStructMemberAccessor<&ClusterSettings::loadBalancerHostName>,
     .presence = OmittedIfDefault,
     .scope = FilesIfSet,
     .meaning = "the host name of [a load balancer](services.md#a-load-balancer) in front of the "
                "dashboards",
     .label = QT_TRANSLATE_NOOP("das", "P&ublic name"),
     .help = QT_TRANSLATE_NOOP(
         "das", "The host name of a load balancer in front of the dashboards. Leave it empty if "
                "dashboard users connect to the nodes directly.")},
};

constexpr Setting kSparkSettings[]{
    {.key = "master"_L1,
     .accessor = kStructMemberAccessor<&SparkPlan::master>,
     .presence = OmittedIfDefault,
     .scope = Cluster,
     .meaning = "`spark://HOST:PORT` of an external Spark, `yarn-client` or `mesos`",
     .form = {.kind = Form::Text,
              .isValidText = isExternalSparkUrl,
              .example = "spark://host:port"},
     .title = QT_TRANSLATE_NOOP("das", "External Spark master")},
    {.key = "masterCount"_L1,
     .accessor = kStructMemberAccessor<&SparkPlan::masterCount>,
     .scope = Cluster,
     .meaning = "number of Spark masters. One is active, the others are on standby",
     .label = QT_TRANSLATE_NOOP("das", "Spark &masters"),
     .help = QT_TRANSLATE_NOOP("das", "Sets carbon.spark.master.count in spark-defaults.conf. "
                                      "Spark starts only when that many analyzers run."),
     .form = {.kind = Form::Number,
              .ruleId = "spark.master-count.too-few",
              .minimum = 1,
              .maximum = 99,
              .allowsHigherValues = true,
              .problem = QT_TRANSLATE_NOOP("das", "Spark needs at least one master")}},
    {.key = "symbolicLink"_L1,
     .accessor = kStructMemberAccessor<&SparkPlan::symbolicLink>,
     .presence = Optional,
     .scope = FilesIfSet,
     .meaning = "a link to the installation folder, with the same path on every analyzer. It is "
                "not used if two analyzers share a host",
     .label = QT_TRANSLATE_NOOP("das", "Symbolic &link"),
     .help = QT_TRANSLATE_NOOP(
         "das",
         "Sets carbon.das.symbolic.link in spark-defaults.conf. Spark finds the server's libraries "
         "through this link. Leave it empty if all installation folders have the same path."),
     .form = {.kind = Form::FullPath,
              .ruleId = "spark.symbolic-link.not-absolute",
              .reason =
                  QT_TRANSLATE_NOOP("das", "The link must have the same path on every analyzer.")},
     .title = QT_TRANSLATE_NOOP("das", "Symbolic link for Spark")},
    {.key = "compressionCodec"_L1,
     .accessor = kStructMemberAccessor<&SparkPlan::compressionCodec>,
     .presence = OmittedIfDefault,
     .defaultValue = fixedDefaultText<kRecommendedSparkCodec>,
     .scope = FilesIfSet,
     .meaning = "`lzf`, `lz4` or `snappy`. The default is `lzf`, because [Spark's default fails if "
                "`/tmp` has `noexec`](../facts/spark.md#compression). With `null`, the "
                "analyzers keep their codec",
     .title = QT_TRANSLATE_NOOP("das", "Compression codec of Spark")},
};

constexpr Setting kEventProcessorSettings[]{
    {.key = "persistence"_L1,
     .accessor = kStructMemberAccessor<&EventProcessorPlan::persistsState>,
     .presence = Optional,
     .defaultValue = fixedDefault<false>,
     .scope = Cluster,
     .meaning =
         "`true` [saves the state of execution plans](../facts/event-processing.md#saved-state). "
         "The default is `false`",
     .label = QT_TRANSLATE_NOOP("das", "Persist event-processing stat&e"),
     .help = QT_TRANSLATE_NOOP("das", "Sets persistence in event-processor.xml of the receivers. "
                                      "The server never deletes its files in cep_persistence.")},
};

/// The way to sign in changes nothing on the nodes. An empty title keeps it out of the review.
constexpr Setting kSshSettings[]{
    {.key = "user"_L1,
     .accessor = kStructMemberAccessor<&SshPlan::user>,
     .presence = OmittedIfDefault,
     .scope = Cluster,
     .meaning = "the SSH user on the nodes' hosts. Your SSH configuration decides each `ssh` "
                "setting that the plan omits",
     .label = QT_TRANSLATE_NOOP("das", "SSH user"),
     .help = QT_TRANSLATE_NOOP(
         "das",
         "The user who signs in to the hosts. Leave it empty to use your SSH configuration."),
     .title = ""},
    {.key = "port"_L1,
     .accessor = kStructMemberAccessor<&SshPlan::port>,
     .presence = OmittedIfDefault,
     .scope = Cluster,
     .meaning = "the SSH port of the hosts",
     .label = QT_TRANSLATE_NOOP("das", "SSH port"),
     .help = QT_TRANSLATE_NOOP(
         "das", "The SSH port of the nodes' hosts. With 0, your SSH configuration applies."),
     .form = {.kind = Form::Number,
              .ruleId = "ssh.port.range",
              .problem = QT_TRANSLATE_NOOP("das", "%1 is not a valid SSH port"),
              .reason = QT_TRANSLATE_NOOP("das", "A port is a number from 1 to 65535."),
              .remedy = QT_TRANSLATE_NOOP("das", "Use the port from your SSH configuration")},
     .title = ""},
    {.key = "keyFile"_L1,
     .accessor = kStructMemberAccessor<&SshPlan::keyFile>,
     .presence = OmittedIfDefault,
     .scope = LocalPath,
     .meaning = "the private key",
     .label = QT_TRANSLATE_NOOP("das", "Key file"),
     .help = QT_TRANSLATE_NOOP("das",
                               "The path of your private SSH key. It may be relative to the plan "
                               "file. Leave it empty to use your SSH agent and configuration."),
     .title = ""},
    {.key = "jumpHost"_L1,
     .accessor = kStructMemberAccessor<&SshPlan::jumpHost>,
     .presence = OmittedIfDefault,
     .scope = Cluster,
     .meaning = "the jump host as `[USER@]HOST[:PORT]`, or several with commas between them",
     .label = QT_TRANSLATE_NOOP("das", "Jump host"),
     .help = QT_TRANSLATE_NOOP("das",
                               "The host through which this computer reaches the nodes, such as "
                               "admin@gateway:2222. Leave it empty to use your SSH configuration."),
     .title = ""},
    {.key = "owner"_L1,
     .accessor = kStructMemberAccessor<&SshPlan::owner>,
     .presence = OmittedIfDefault,
     .scope = Cluster,
     .testedBy = kHadoopServices,
     .meaning = "the user who owns the installation folders and runs the servers, if that is not "
                "the SSH user",
     .label = QT_TRANSLATE_NOOP("das", "Run servers as"),
     .help = QT_TRANSLATE_NOOP(
         "das", "The user who owns the installation folders and runs the servers. DAS Setup "
                "changes to this user with sudo. Leave it empty if the SSH user owns the folders "
                "or is root: each server then runs as the owner of its folder."),
     .title = ""},
    {.key = "service"_L1,
     .accessor = kStructMemberAccessor<&SshPlan::installsService>,
     .presence = OmittedIfDefault,
     .scope = Hosts,
     .meaning = "`false` keeps a deployment from making the servers systemd services. The default "
                "is `true`",
     .title = QT_TRANSLATE_NOOP("das", "systemd service")},
    {.key = "manageHostsFile"_L1,
     .accessor = kStructMemberAccessor<&SshPlan::managesHostsFile>,
     .presence = OmittedIfDefault,
     .scope = Hosts,
     .meaning = "`false` leaves `/etc/hosts` unchanged. The names of the plan must then be in DNS. "
                "The default is `true`",
     .title = QT_TRANSLATE_NOOP("das", "Names in the hosts file")},
    {.key = "timeoutSeconds"_L1,
     .accessor = kStructMemberAccessor<&SshPlan::timeoutSeconds>,
     .presence = OmittedIfDefault,
     .scope = Hosts,
     .meaning = "the seconds that a server may take to start, to join the cluster or to stop. The "
                "default is `600`",
     .form = {.kind = Form::Number,
              .ruleId = "ssh.timeout.range",
              .minimum = 1,
              .maximum = 86400,
              .problem = QT_TRANSLATE_NOOP("das", "%1 is not a valid time limit"),
              .reason = QT_TRANSLATE_NOOP("das",
                                          "The time limit is a number of seconds from 1 to 86400."),
              .remedy = QT_TRANSLATE_NOOP("das", "Use the default time limit")}},
};

constexpr Setting kNodeSettings[]{
    {.key = "id"_L1,
     .accessor = kStructMemberAccessor<&NodePlan::id>,
     .scope = Cluster,
     .testedBy = ServiceId::Databases | ServiceId::Hosts,
     .meaning = "the node's name in the plan",
     .label = QT_TRANSLATE_NOOP("das", "Node"),
     .help = QT_TRANSLATE_NOOP("das",
                               "A short name, such as receiver1. Its bundle has the same name.")},
    {.key = "roles"_L1,
     .accessor = kNodeRolesAccessor,
     .scope = Cluster,
     .testedBy = ServiceId::Databases | ServiceId::Hosts,
     .meaning = "list of `receiver`, `indexer`, `analyzer`, `dashboard`",
     .title = QT_TRANSLATE_NOOP("das", "Roles")},
    {.key = "ip"_L1,
     .accessor = kStructMemberAccessor<&NodePlan::ip>,
     .scope = Cluster,
     .testedBy = ServiceId::Hosts,
     .meaning = "the IP address at which the other nodes reach this node",
     .label = QT_TRANSLATE_NOOP("das", "Address"),
     .help = QT_TRANSLATE_NOOP("das", "Sets localMemberHost in axis2.xml. All other nodes must "
                                      "reach this address, so do not enter localhost.")},
    {.key = "port"_L1,
     .accessor = kStructMemberAccessor<&NodePlan::port>,
     .presence = Optional,
     .scope = Cluster,
     .testedBy = ServiceId::Hosts,
     .meaning = "the cluster port, on which the nodes connect to each other. The port offset is "
                "not added to it. The default is `4000`",
     .label = QT_TRANSLATE_NOOP("das", "Cluster port"),
     .help = QT_TRANSLATE_NOOP(
         "das", "Sets localMemberPort in axis2.xml, without the port offset. Open this port "
                "between all nodes. Nodes on one host need different ports."),
     .form = portNumber("node.port.range")},
    {.key = "portOffset"_L1,
     .accessor = kStructMemberAccessor<&NodePlan::portOffset>,
     .presence = Optional,
     .scope = Cluster,
     .testedBy = ServiceId::Hosts,
     .meaning = "a number that is added to the server's other ports",
     .label = QT_TRANSLATE_NOOP("das", "Port offset"),
     .help = QT_TRANSLATE_NOOP("das", "Sets Offset in carbon.xml, which is added to the server's "
                                      "ports. Nodes on one host need different offsets.")},
    {.key = "heapSize"_L1,
     .accessor = kStructMemberAccessor<&NodePlan::heapSize>,
     .presence = OmittedIfDefault,
     .scope = FilesIfSet,
     .meaning = "the most memory that the server may use, such as `4g` or `2048m`",
     .label = QT_TRANSLATE_NOOP("das", "Heap size"),
     .help = QT_TRANSLATE_NOOP("das", "Sets -Xmx in wso2server.sh, such as 4g or 2048m. Leave it "
                                      "empty to keep the size that is there.")},
    {.key = "javaHome"_L1,
     .accessor = kStructMemberAccessor<&NodePlan::javaHome>,
     .presence = OmittedIfDefault,
     .scope = Hosts,
     .meaning = "the folder of the JDK on this node's host, if it differs from `cluster/javaHome`",
     .form = kJavaFolder,
     .title = QT_TRANSLATE_NOOP("das", "Java folder")},
    {.key = "hostName"_L1,
     .accessor = kStructMemberAccessor<&NodePlan::hostName>,
     .scope = FilesIfSet,
     .meaning = "the host name under which users reach the node",
     .label = QT_TRANSLATE_NOOP("das", "Host name"),
     .help = QT_TRANSLATE_NOOP("das", "Sets HostName in carbon.xml, which appears in links. Users "
                                      "and clients must resolve it.")},
    {.key = "managementHostName"_L1,
     .accessor = kStructMemberAccessor<&NodePlan::managementHostName>,
     .scope = FilesIfSet,
     .meaning = "the host name of the management console",
     .label = QT_TRANSLATE_NOOP("das", "Management host name"),
     .help = QT_TRANSLATE_NOOP(
         "das", "Sets MgtHostName in carbon.xml: the host name of the management console.")},
    {.key = "database"_L1,
     .accessor = kStructMemberAccessor<&NodePlan::database>,
     .presence = Optional,
     .scope = Cluster,
     .testedBy = ServiceId::Databases,
     .meaning = "the name of the database for the node's local registry",
     .label = QT_TRANSLATE_NOOP("das", "Database"),
     .help = QT_TRANSLATE_NOOP(
         "das",
         "The local registry: WSO2_CARBON_DB in master-datasources.xml. Each node needs its own "
         "database. Not used if the Databases page keeps local registries in H2 files.")},
    {.key = "databaseUser"_L1,
     .accessor = kStructMemberAccessor<&NodePlan::databaseUser>,
     .presence = OmittedIfDefault,
     .scope = Cluster,
     .testedBy = ServiceId::Databases,
     .meaning = "the user of that database, if it differs from the user of `databases/local`",
     .title = QT_TRANSLATE_NOOP("das", "Database user")},
    {.key = "databaseSchema"_L1,
     .accessor = kStructMemberAccessor<&NodePlan::databaseSchema>,
     .presence = OmittedIfDefault,
     .scope = Cluster,
     .testedBy = ServiceId::Databases,
     .meaning = "the schema in that database, on PostgreSQL",
     .title = QT_TRANSLATE_NOOP("das", "Schema")},
    {.key = "databaseUrl"_L1,
     .accessor = kStructMemberAccessor<&NodePlan::databaseUrl>,
     .presence = OmittedIfDefault,
     .scope = Cluster,
     .testedBy = ServiceId::Databases,
     .meaning = "the complete JDBC URL of that database",
     .title = QT_TRANSLATE_NOOP("das", "JDBC URL")},
    {.key = "home"_L1,
     .accessor = kStructMemberAccessor<&NodePlan::home>,
     .scope = Cluster,
     .testedBy = ServiceId::Hosts,
     .meaning = "the installation folder. For Enterprise Integrator, this is the top folder of the "
                "pack. Give all analyzers [the same one](../facts/spark.md#different-folders). If "
                "you change it, the node [takes nothing "
                "along](update-pack.md#if-you-change-the-installation-folder-in-the-plan)",
     .label = QT_TRANSLATE_NOOP("das", "Installation folder"),
     .help = QT_TRANSLATE_NOOP(
         "das", "The folder on the node that contains the unpacked product pack (DAS_HOME)."),
     .form = {.kind = Form::FullPath,
              .ruleId = "node.home.not-absolute",
              .problem =
                  QT_TRANSLATE_NOOP("das", "The installation folder \"%1\" is not a full path"),
              .reason =
                  QT_TRANSLATE_NOOP("das", "Scripts and the symbolic link need the full path.")}},
    {.key = "localFolder"_L1,
     .accessor = kStructMemberAccessor<&NodePlan::localFolder>,
     .presence = OmittedIfDefault,
     .scope = LocalPath,
     .meaning =
         "the folder on this computer that `deploy --local` configures, if that is not `home`"},
    {.key = "like"_L1,
     .accessor = kStructMemberAccessor<&NodePlan::templateNodeId>,
     .presence = OmittedIfDefault,
     .scope = ThisComputer,
     .meaning =
         "the `id` of the node that a [new node](existing-cluster.md#add-or-replace-a-node) copies",
     .label = QT_TRANSLATE_NOOP("das", "Settings from"),
     .help = QT_TRANSLATE_NOOP(
         "das",
         "For a new or lost node: the node whose configuration, keystores and jars it gets.")},
    {.key = "importedFrom"_L1,
     .accessor = kStructMemberAccessor<&NodePlan::importedFrom>,
     .presence = OmittedIfDefault,
     .scope = ThisComputer,
     .meaning = "`import` enters the folder, or `HOST:FOLDER`, from which the node was imported. "
                "Its changes start from [its own files](existing-cluster.md#without-ssh), and "
                "never from the product pack"},
    {.key = "imported"_L1,
     .accessor = kStructMemberAccessor<&NodePlan::importedSettings>,
     .presence = OmittedIfDefault,
     .scope = ThisComputer,
     .meaning = "`import` enters the optional settings that the node had, and what it keeps in the "
                "HA mode. Leave it as it is"},
};

} // namespace

std::span<const Setting> settingDescriptions(const ClusterPlan &)
{
    return kPlanSettings;
}

std::span<const Setting> settingDescriptions(const DatabaseConnection &)
{
    return kConnectionSettings;
}

std::span<const Setting> settingDescriptions(const Database &)
{
    return kDatabaseSettings;
}

std::span<const Setting> settingDescriptions(const RegistryMountPlan &)
{
    return kRegistrySettings;
}

std::span<const Setting> settingDescriptions(const EventStorePlan &)
{
    return kEventStoreSettings;
}

std::span<const Setting> settingDescriptions(const DeploymentSyncPlan &)
{
    return kSyncSettings;
}

std::span<const Setting> settingDescriptions(const ClusterSettings &)
{
    return kClusterSettings;
}

std::span<const Setting> settingDescriptions(const SparkPlan &)
{
    return kSparkSettings;
}

std::span<const Setting> settingDescriptions(const EventProcessorPlan &)
{
    return kEventProcessorSettings;
}

std::span<const Setting> settingDescriptions(const SshPlan &)
{
    return kSshSettings;
}

std::span<const Setting> settingDescriptions(const NodePlan &)
{
    return kNodeSettings;
}

const Setting &hostAddressSetting()
{
    return kHostAddressSetting;
}

} // namespace das
