#include "base/plan/settings.h"

#include <algorithm>

namespace das {

namespace {

using enum KeyPresence;
using enum SettingScope;

template <typename Section, typename Value>
const Value &readStructMember(const void *section, Value Section::*member)
{
    return static_cast<const Section *>(section)->*member;
}

template <typename Section, typename Value>
Value &readStructMember(void *section, Value Section::*member)
{
    return static_cast<Section *>(section)->*member;
}

template <typename Section, typename Value>
void assignDefault(void *section, Value Section::*member)
{
    readStructMember(section, member) = Section().*member;
}

template <auto member>
void resetStructMember(void *section)
{
    assignDefault(section, member);
}

template <auto member>
constexpr SettingAccessor kStructMemberAccessor{
    [](const void *section) { return QVariant(readStructMember(section, member)); },
    [](void *section, const QVariant &value) {
        auto &target = readStructMember(section, member);
        target = value.value<std::remove_reference_t<decltype(target)>>();
    },
    resetStructMember<member>};

template <const auto &keywordTable>
QStringList allowedKeywords()
{
    QStringList keywords;
    for (const auto &entry : keywordTable)
        keywords.append(entry.word);
    return keywords;
}

/// Accesses an enum member through its keyword in the plan file, such as "svn". The getter returns
/// an empty string for a value without a keyword. The setter ignores an unknown keyword.
template <auto member, const auto &keywordTable>
constexpr SettingAccessor kEnumKeywordAccessor{
    [](const void *section) {
        for (const auto &entry : keywordTable) {
            if (readStructMember(section, member) == entry.value)
                return QVariant(QString(entry.word));
        }
        return QVariant(QString());
    },
    [](void *section, const QVariant &word) {
        for (const auto &entry : keywordTable) {
            if (word.toString() == entry.word)
                readStructMember(section, member) = entry.value;
        }
    },
    resetStructMember<member>, allowedKeywords<keywordTable>};

constexpr SettingAccessor kNodeRolesAccessor{
    [](const void *node) { return QVariant(roleNames(readStructMember(node, &NodePlan::roles))); },
    [](void *node, const QVariant &names) {
        for (const Role role : allRoles())
            readStructMember(node, &NodePlan::roles)
                .setFlag(role, names.toStringList().contains(roleName(role)));
    },
    resetStructMember<&NodePlan::roles>, allowedKeywords<kRoleKeywords>};

constexpr SettingAccessor kServerTypeAccessor{
    [](const void *connection) {
        return QVariant(QString(readStructMember(connection, &DatabaseConnection::type)->name));
    },
    [](void *connection, const QVariant &name) {
        const auto entry = std::ranges::find(databaseTypes(), name.toString(), &DatabaseType::name);
        if (entry != databaseTypes().end())
            readStructMember(connection, &DatabaseConnection::type) = &*entry;
    },
    resetStructMember<&DatabaseConnection::type>,
    [] {
        QStringList names;
        for (const DatabaseType &type : databaseTypes())
            names.append(type.name);
        return names;
    }};

constexpr TestGroups kAllTests =
    TestGroup::Databases | TestGroup::Hadoop | TestGroup::Subversion | TestGroup::LocalPorts;

// To add a setting to the plan, add a member in clusterplan.h and a row to one of these tables.

constexpr Setting kPlanSettings[]{
    {.key = "name"_L1,
     .accessor = kStructMemberAccessor<&ClusterPlan::name>,
     .presence = OmittedIfDefault,
     .scope = Cluster,
     .label = QT_TRANSLATE_NOOP("das", "Cluster n&ame"),
     .help = QT_TRANSLATE_NOOP(
         "das", "Names the plan file, the folder of the bundles and the cluster domain.")},
    {.key = "product"_L1,
     .accessor = kStructMemberAccessor<&ClusterPlan::product>,
     .scope = Cluster,
     .testedBy = kAllTests,
     .title = QT_TRANSLATE_NOOP("das", "Product")},
    {.key = "pattern"_L1,
     .accessor = kEnumKeywordAccessor<&ClusterPlan::pattern, kPatternKeywords>,
     .scope = Cluster,
     .title = QT_TRANSLATE_NOOP("das", "Deployment pattern")},
    {.key = "source"_L1,
     .accessor = kStructMemberAccessor<&ClusterPlan::source>,
     .presence = Optional,
     .scope = LocalPath},
};

constexpr Setting kConnectionSettings[]{
    {.key = "type"_L1,
     .accessor = kServerTypeAccessor,
     .scope = Cluster,
     .testedBy = TestGroup::Databases,
     .label = QT_TRANSLATE_NOOP("das", "&Server"),
     .help = QT_TRANSLATE_NOOP(
         "das", "The type of database server. It determines the JDBC URL, the driver and the SQL."),
     .title = QT_TRANSLATE_NOOP("das", "Database server")},
    {.key = "host"_L1,
     .accessor = kStructMemberAccessor<&DatabaseConnection::host>,
     .scope = Cluster,
     .testedBy = TestGroup::Databases,
     .label = QT_TRANSLATE_NOOP("das", "&Host"),
     .help = QT_TRANSLATE_NOOP(
         "das", "The host of the database server in every JDBC URL. All nodes must reach it, so do "
                "not enter localhost. Separate several fail-over hosts with commas."),
     .title = QT_TRANSLATE_NOOP("das", "Database host")},
    {.key = "port"_L1,
     .accessor = kStructMemberAccessor<&DatabaseConnection::port>,
     .scope = Cluster,
     .testedBy = TestGroup::Databases,
     .label = QT_TRANSLATE_NOOP("das", "P&ort"),
     .help = QT_TRANSLATE_NOOP("das", "The port of the database server in every JDBC URL."),
     .minimum = 1,
     .title = QT_TRANSLATE_NOOP("das", "Database port")},
    {.key = "user"_L1,
     .accessor = kStructMemberAccessor<&DatabaseConnection::user>,
     .scope = Cluster,
     .testedBy = TestGroup::Databases,
     .label = QT_TRANSLATE_NOOP("das", "&User"),
     .help = QT_TRANSLATE_NOOP("das", "Needs all privileges on these databases, from every node."),
     .title = QT_TRANSLATE_NOOP("das", "Database user")},
    {.key = "urlOptions"_L1,
     .accessor = kStructMemberAccessor<&DatabaseConnection::urlOptions>,
     .presence = Optional,
     .scope = Cluster,
     .testedBy = TestGroup::Databases,
     .title = QT_TRANSLATE_NOOP("das", "URL parameters")},
    // Only some checks depend on the driver, and each of them names it; see tieToDrivers().
    {.key = "driverClass"_L1,
     .accessor = kStructMemberAccessor<&DatabaseConnection::driverClass>,
     .presence = Optional,
     .scope = Cluster,
     .title = QT_TRANSLATE_NOOP("das", "JDBC driver class")},
    {.key = "driverJar"_L1,
     .accessor = kStructMemberAccessor<&DatabaseConnection::driverJar>,
     .presence = Optional,
     .scope = LocalPath},
    {.key = "pool"_L1,
     .accessor = kStructMemberAccessor<&DatabaseConnection::pool>,
     .presence = OmittedIfDefault,
     .scope = Cluster,
     .testedBy = TestGroup::Databases,
     .title = QT_TRANSLATE_NOOP("das", "Pool settings")},
    {.key = "service"_L1,
     .accessor = kStructMemberAccessor<&DatabaseConnection::service>,
     .presence = OmittedIfDefault,
     .scope = Cluster,
     .testedBy = TestGroup::Databases,
     .label = QT_TRANSLATE_NOOP("das", "Ser&vice"),
     .help = QT_TRANSLATE_NOOP("das",
                               "The Oracle service name in every JDBC URL. Enter a SID as :SID."),
     .title = QT_TRANSLATE_NOOP("das", "Oracle service")},
    {.key = "sid"_L1,
     .accessor = kStructMemberAccessor<&DatabaseConnection::sid>,
     .presence = OmittedIfDefault,
     .scope = Cluster,
     .testedBy = TestGroup::Databases,
     .title = QT_TRANSLATE_NOOP("das", "Oracle SID")},
    {.key = "instance"_L1,
     .accessor = kStructMemberAccessor<&DatabaseConnection::instance>,
     .presence = OmittedIfDefault,
     .scope = Cluster,
     .testedBy = TestGroup::Databases,
     .label = QT_TRANSLATE_NOOP("das", "Ins&tance"),
     .help = QT_TRANSLATE_NOOP(
         "das", "A named instance of SQL Server. Leave it empty to connect to the port."),
     .title = QT_TRANSLATE_NOOP("das", "SQL Server instance")},
    {.key = "url"_L1,
     .accessor = kStructMemberAccessor<&DatabaseConnection::url>,
     .presence = OmittedIfDefault,
     .scope = Cluster,
     .testedBy = TestGroup::Databases,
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
     .testedBy = TestGroup::Databases,
     .title = QT_TRANSLATE_NOOP("das", "Embedded database")},
    {.key = "connection"_L1,
     .accessor = kStructMemberAccessor<&Database::connection>,
     .presence = OmittedIfDefault,
     .scope = Cluster,
     .testedBy = TestGroup::Databases,
     .title = QT_TRANSLATE_NOOP("das", "Database server")},
    {.key = "name"_L1,
     .accessor = kStructMemberAccessor<&Database::name>,
     .presence = OmittedIfDefault,
     .scope = Cluster,
     .testedBy = TestGroup::Databases,
     .label = QT_TRANSLATE_NOOP("das", "Data&base"),
     .help =
         QT_TRANSLATE_NOOP("das", "The database of the datasource WSO2_ANALYTICS_EVENT_STORE_DB in "
                                  "analytics-datasources.xml."),
     .title = QT_TRANSLATE_NOOP("das", "Database")},
    {.key = "user"_L1,
     .accessor = kStructMemberAccessor<&Database::user>,
     .presence = OmittedIfDefault,
     .scope = Cluster,
     .testedBy = TestGroup::Databases,
     .title = QT_TRANSLATE_NOOP("das", "Database user")},
    {.key = "schema"_L1,
     .accessor = kStructMemberAccessor<&Database::schema>,
     .presence = OmittedIfDefault,
     .scope = Cluster,
     .testedBy = TestGroup::Databases,
     .title = QT_TRANSLATE_NOOP("das", "Schema")},
    {.key = "url"_L1,
     .accessor = kStructMemberAccessor<&Database::url>,
     .presence = OmittedIfDefault,
     .scope = Cluster,
     .testedBy = TestGroup::Databases,
     .title = QT_TRANSLATE_NOOP("das", "JDBC URL")},
};

constexpr Setting kRegistrySettings[]{
    {.key = "configPath"_L1,
     .accessor = kStructMemberAccessor<&RegistryMountPlan::configPath>,
     .presence = OmittedIfDefault,
     .scope = FilesIfSet,
     .title = QT_TRANSLATE_NOOP("das", "Path of the config registry")},
    {.key = "mount"_L1,
     .accessor = kEnumKeywordAccessor<&RegistryMountPlan::mount, kRegistryMountModeKeywords>,
     .presence = OmittedIfDefault,
     .scope = Cluster,
     .title = QT_TRANSLATE_NOOP("das", "Registry mount")},
};

constexpr Setting kEventStoreSettings[]{
    {.key = "kind"_L1,
     .accessor = kEnumKeywordAccessor<&EventStorePlan::kind, kEventStoreKeywords>,
     .scope = Cluster,
     .testedBy = TestGroup::Databases | TestGroup::Hadoop,
     .title = QT_TRANSLATE_NOOP("das", "Event store")},
    {.key = "hbaseMaster"_L1,
     .accessor = kStructMemberAccessor<&EventStorePlan::hbaseMaster>,
     .presence = RequiredForHBaseOrSvn,
     .scope = Cluster,
     .testedBy = TestGroup::Hadoop,
     .label = QT_TRANSLATE_NOOP("das", "HBase ma&ster"),
     .help = QT_TRANSLATE_NOOP(
         "das", "Sets hbase.master in analytics-datasources.xml: host and port of the master.")},
    {.key = "zookeeperQuorum"_L1,
     .accessor = kStructMemberAccessor<&EventStorePlan::zookeeperQuorum>,
     .presence = RequiredForHBaseOrSvn,
     .scope = Cluster,
     .testedBy = TestGroup::Hadoop,
     .title = QT_TRANSLATE_NOOP("das", "ZooKeeper hosts")},
    {.key = "zookeeperPort"_L1,
     .accessor = kStructMemberAccessor<&EventStorePlan::zookeeperPort>,
     .presence = RequiredForHBaseOrSvn,
     .scope = Cluster,
     .testedBy = TestGroup::Hadoop,
     .label = QT_TRANSLATE_NOOP("das", "P&ort"),
     .help = QT_TRANSLATE_NOOP("das",
                               "The port on all of these hosts, usually 2181. Sets "
                               "hbase.zookeeper.property.clientPort in analytics-datasources.xml."),
     .minimum = 1,
     .title = QT_TRANSLATE_NOOP("das", "ZooKeeper port")},
    {.key = "znodeParent"_L1,
     .accessor = kStructMemberAccessor<&EventStorePlan::znodeParent>,
     .presence = Optional,
     .scope = Cluster,
     .testedBy = TestGroup::Hadoop,
     .title = QT_TRANSLATE_NOOP("das", "ZooKeeper path of HBase")},
    {.key = "hdfs"_L1,
     .accessor = kStructMemberAccessor<&EventStorePlan::hdfs>,
     .presence = Optional,
     .scope = Cluster,
     .testedBy = TestGroup::Hadoop,
     .label = QT_TRANSLATE_NOOP("das", "HDFS NameNod&e"),
     .help = QT_TRANSLATE_NOOP("das", "Sets fs.default.name in analytics-datasources.xml: hdfs://, "
                                      "host and port of the NameNode.")},
    {.key = "nameNodes"_L1,
     .accessor = kStructMemberAccessor<&EventStorePlan::nameNodes>,
     .presence = OmittedIfDefault,
     .scope = Cluster,
     .testedBy = TestGroup::Hadoop,
     .label = QT_TRANSLATE_NOOP("das", "NameNodes for failover"),
     .help = QT_TRANSLATE_NOOP(
         "das", "If HDFS has an active and a standby NameNode, enter both as host:port, separated "
                "by a comma. The nodes then follow a failover.")},
    {.key = "dfsDataDir"_L1,
     .accessor = kStructMemberAccessor<&EventStorePlan::dfsDataDir>,
     .presence = Optional,
     .scope = Cluster,
     .label = QT_TRANSLATE_NOOP("das", "&Data folder"),
     .help = QT_TRANSLATE_NOOP("das", "Sets dfs.data.dir in analytics-datasources.xml. Use the "
                                      "value from Hadoop's own configuration."),
     .title = QT_TRANSLATE_NOOP("das", "HDFS data folder")},
    {.key = "keepDays"_L1,
     .accessor = kStructMemberAccessor<&EventStorePlan::eventRetentionDays>,
     .presence = OmittedIfDefault,
     .scope = FilesIfSet,
     .label = QT_TRANSLATE_NOOP("das", "Days to &keep events"),
     .help = QT_TRANSLATE_NOOP(
         "das", "Turns on purging in analytics-config.xml, which deletes older events at midnight "
                "in the servers' time zone. "
                "If it is not set, the nodes keep the purging settings that they have."),
     .maximum = 36500},
    {.key = "innoDb"_L1,
     .accessor = kStructMemberAccessor<&EventStorePlan::innoDb>,
     .presence = OmittedIfDefault,
     .scope = FilesIfSet,
     .testedBy = TestGroup::Databases,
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
                                      .testedBy = TestGroup::Hadoop};

constexpr Setting kSyncSettings[]{
    {.key = "kind"_L1,
     .accessor = kEnumKeywordAccessor<&DeploymentSyncPlan::kind, kSyncKindKeywords>,
     .scope = Cluster,
     .testedBy = TestGroup::Subversion,
     .title = QT_TRANSLATE_NOOP("das", "Deployment synchronizer")},
    {.key = "url"_L1,
     .accessor = kStructMemberAccessor<&DeploymentSyncPlan::url>,
     .presence = RequiredForHBaseOrSvn,
     .scope = Cluster,
     .testedBy = TestGroup::Subversion,
     .label = QT_TRANSLATE_NOOP("das", "Repository &URL"),
     .help = QT_TRANSLATE_NOOP("das", "Sets SvnUrl in carbon.xml. All nodes must reach this URL."),
     .title = QT_TRANSLATE_NOOP("das", "Subversion URL")},
    {.key = "user"_L1,
     .accessor = kStructMemberAccessor<&DeploymentSyncPlan::user>,
     .presence = RequiredForHBaseOrSvn,
     .scope = Cluster,
     .testedBy = TestGroup::Subversion,
     .label = QT_TRANSLATE_NOOP("das", "Use&r"),
     .help = QT_TRANSLATE_NOOP(
         "das", "Sets SvnUser in carbon.xml. This user needs write access to the repository."),
     .title = QT_TRANSLATE_NOOP("das", "Subversion user")},
    {.key = "appendTenantId"_L1,
     .accessor = kStructMemberAccessor<&DeploymentSyncPlan::appendTenantId>,
     .presence = RequiredForHBaseOrSvn,
     .scope = Cluster,
     .testedBy = TestGroup::Subversion,
     .label = QT_TRANSLATE_NOOP("das", "Append the &tenant ID to the URL"),
     .help = QT_TRANSLATE_NOOP(
         "das",
         "Sets SvnUrlAppendTenantId in carbon.xml. Otherwise all tenants share one folder.")},
    {.key = "autoCommitNode"_L1,
     .accessor = kStructMemberAccessor<&DeploymentSyncPlan::autoCommitNodeId>,
     .presence = RequiredForHBaseOrSvn,
     .scope = Cluster,
     .label = QT_TRANSLATE_NOOP("das", "Committing no&de"),
     .help = QT_TRANSLATE_NOOP("das", "Turns on AutoCommit in carbon.xml of this node only. Deploy "
                                      "artifacts here; other nodes do not commit them.")},
    {.key = "clientJars"_L1,
     .accessor = kStructMemberAccessor<&DeploymentSyncPlan::clientJars>,
     .presence = Optional,
     .scope = LocalPath},
};

constexpr Setting kClusterSettings[]{
    {.key = "domain"_L1,
     .accessor = kStructMemberAccessor<&ClusterSettings::domain>,
     .scope = Cluster,
     .label = QT_TRANSLATE_NOOP("das", "Cluster &domain"),
     .help = QT_TRANSLATE_NOOP(
         "das", "Sets the cluster domain in axis2.xml. Nodes with another domain do not join.")},
    {.key = "wellKnownMembers"_L1,
     .accessor = kEnumKeywordAccessor<&ClusterSettings::wellKnownMembers, kRoleKeywords>,
     .presence = OmittedIfDefault,
     .scope = Cluster,
     .title = QT_TRANSLATE_NOOP("das", "Well-known members")},
    {.key = "membership"_L1,
     .accessor = kEnumKeywordAccessor<&ClusterSettings::membership, kMembershipKeywords>,
     .presence = OmittedIfDefault,
     .scope = Cluster,
     .title = QT_TRANSLATE_NOOP("das", "Membership scheme")},
    {.key = "failoverSeconds"_L1,
     .accessor = kStructMemberAccessor<&ClusterSettings::failoverSeconds>,
     .presence = OmittedIfDefault,
     .scope = FilesIfSet,
     .label = QT_TRANSLATE_NOOP("das", "&Failover time"),
     .help = QT_TRANSLATE_NOOP(
         "das", "Sets the heartbeat timeout in hazelcast.properties, in seconds. Choose more than "
                "the longest pause of Java. With 0, DAS Setup sets no time."),
     .minimum = 0,
     .maximum = 3600,
     .title = QT_TRANSLATE_NOOP("das", "Failover time in seconds")},
    {.key = "timeZone"_L1,
     .accessor = kStructMemberAccessor<&ClusterSettings::timeZone>,
     .presence = OmittedIfDefault,
     .scope = FilesIfSet,
     .label = QT_TRANSLATE_NOOP("das", "Time &zone"),
     .help = QT_TRANSLATE_NOOP(
         "das", "Sets the time zone in wso2server.sh and spark-defaults.conf, such as UTC or "
                "Europe/Berlin. With summer time, one hour a year is missing from the sums. If "
                "you leave it empty, all hosts must have the same time zone.")},
    {.key = "closeEventPorts"_L1,
     .accessor = kStructMemberAccessor<&ClusterSettings::closesEventPorts>,
     .presence = OmittedIfDefault,
     .scope = Hosts,
     .label = QT_TRANSLATE_NOOP("das", "Close the event ports when systemd starts a receiver"),
     .help = QT_TRANSLATE_NOOP("das",
                               "A starting receiver accepts events and loses them. After a reboot "
                               "or a crash, the service then runs a script as root that keeps "
                               "publishers away. This needs nft or iptables on the host.")},
    {.key = "javaHome"_L1,
     .accessor = kStructMemberAccessor<&ClusterSettings::javaHome>,
     .presence = OmittedIfDefault,
     .scope = Hosts,
     .label = QT_TRANSLATE_NOOP("das", "Java folder"),
     .help = QT_TRANSLATE_NOOP("das",
                               "The folder of the JDK on the hosts, which contains bin/java. Leave "
                               "it empty to use the Java of the user who runs the servers.")},
    {.key = "secureVault"_L1,
     .accessor = kStructMemberAccessor<&ClusterSettings::usesSecureVault>,
     .presence = OmittedIfDefault,
     .scope = Cluster,
     .title = QT_TRANSLATE_NOOP("das", "Secure Vault")},
    {.key = "publicName"_L1,
     .accessor = kStructMemberAccessor<&ClusterSettings::loadBalancerHostName>,
     .presence = OmittedIfDefault,
     .scope = FilesIfSet,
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
     .title = QT_TRANSLATE_NOOP("das", "External Spark master")},
    {.key = "masterCount"_L1,
     .accessor = kStructMemberAccessor<&SparkPlan::masterCount>,
     .scope = Cluster,
     .label = QT_TRANSLATE_NOOP("das", "Spark &masters"),
     .help = QT_TRANSLATE_NOOP("das", "Sets carbon.spark.master.count in spark-defaults.conf. "
                                      "Spark starts only when that many analyzers run."),
     .minimum = 1,
     .maximum = 99},
    {.key = "symbolicLink"_L1,
     .accessor = kStructMemberAccessor<&SparkPlan::symbolicLink>,
     .presence = Optional,
     .scope = FilesIfSet,
     .label = QT_TRANSLATE_NOOP("das", "Symbolic &link"),
     .help = QT_TRANSLATE_NOOP(
         "das",
         "Sets carbon.das.symbolic.link in spark-defaults.conf. Spark finds the server's libraries "
         "through this link. Leave it empty if all installation folders have the same path."),
     .title = QT_TRANSLATE_NOOP("das", "Symbolic link for Spark")},
    {.key = "compressionCodec"_L1,
     .accessor = kStructMemberAccessor<&SparkPlan::compressionCodec>,
     .presence = OmittedIfDefault,
     .scope = FilesIfSet,
     .title = QT_TRANSLATE_NOOP("das", "Compression codec of Spark")},
};

constexpr Setting kEventProcessorSettings[]{
    {.key = "persistence"_L1,
     .accessor = kStructMemberAccessor<&EventProcessorPlan::persistsState>,
     .presence = Optional,
     .scope = Cluster,
     .label = QT_TRANSLATE_NOOP("das", "Persist event-processing stat&e"),
     .help = QT_TRANSLATE_NOOP("das", "Sets persistence in event-processor.xml of the receivers. "
                                      "The server never deletes its files in cep_persistence.")},
};

constexpr Setting kSecuritySettings[]{
    {.key = "ownAdminLogin"_L1,
     .accessor = kStructMemberAccessor<&SecurityPlan::hasCustomAdminPassword>,
     .presence = OmittedIfDefault,
     .scope = Cluster,
     .label = QT_TRANSLATE_NOOP("das", "Set the administrator's pass&word"),
     .help = QT_TRANSLATE_NOOP(
         "das", "Otherwise new nodes have the password of the product pack, which is admin.")},
    {.key = "adminLoginExists"_L1,
     .accessor = kStructMemberAccessor<&SecurityPlan::adminPasswordExists>,
     .presence = OmittedIfDefault,
     .scope = Cluster},
    {.key = "keystore"_L1,
     .accessor = kStructMemberAccessor<&SecurityPlan::keystore>,
     .presence = OmittedIfDefault,
     .scope = LocalPath,
     .label = QT_TRANSLATE_NOOP("das", "&Keystore"),
     .help = QT_TRANSLATE_NOOP("das", "The file with the cluster's private key. It replaces "
                                      "wso2carbon.jks on all nodes.")},
};

/// The way to sign in changes nothing on the nodes. An empty title keeps it out of the review.
constexpr Setting kSshSettings[]{
    {.key = "user"_L1,
     .accessor = kStructMemberAccessor<&SshPlan::user>,
     .presence = OmittedIfDefault,
     .scope = Cluster,
     .label = QT_TRANSLATE_NOOP("das", "SSH user"),
     .help = QT_TRANSLATE_NOOP(
         "das",
         "The user who signs in to the hosts. Leave it empty to use your SSH configuration."),
     .title = ""},
    {.key = "port"_L1,
     .accessor = kStructMemberAccessor<&SshPlan::port>,
     .presence = OmittedIfDefault,
     .scope = Cluster,
     .label = QT_TRANSLATE_NOOP("das", "SSH port"),
     .help = QT_TRANSLATE_NOOP(
         "das", "The SSH port of the nodes' hosts. With 0, your SSH configuration applies."),
     .minimum = 0,
     .maximum = 65535,
     .title = ""},
    {.key = "keyFile"_L1,
     .accessor = kStructMemberAccessor<&SshPlan::keyFile>,
     .presence = OmittedIfDefault,
     .scope = LocalPath,
     .label = QT_TRANSLATE_NOOP("das", "Key file"),
     .help = QT_TRANSLATE_NOOP("das",
                               "The path of your private SSH key. It may be relative to the plan "
                               "file. Leave it empty to use your SSH agent and configuration."),
     .title = ""},
    {.key = "jumpHost"_L1,
     .accessor = kStructMemberAccessor<&SshPlan::jumpHost>,
     .presence = OmittedIfDefault,
     .scope = Cluster,
     .label = QT_TRANSLATE_NOOP("das", "Jump host"),
     .help = QT_TRANSLATE_NOOP("das",
                               "The host through which this computer reaches the nodes, such as "
                               "admin@gateway:2222. Leave it empty to use your SSH configuration."),
     .title = ""},
    {.key = "owner"_L1,
     .accessor = kStructMemberAccessor<&SshPlan::owner>,
     .presence = OmittedIfDefault,
     .scope = Cluster,
     .testedBy = TestGroup::Hadoop,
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
     .title = QT_TRANSLATE_NOOP("das", "systemd service")},
    {.key = "manageHostsFile"_L1,
     .accessor = kStructMemberAccessor<&SshPlan::managesHostsFile>,
     .presence = OmittedIfDefault,
     .scope = Hosts,
     .title = QT_TRANSLATE_NOOP("das", "Names in the hosts file")},
    {.key = "timeoutSeconds"_L1,
     .accessor = kStructMemberAccessor<&SshPlan::timeoutSeconds>,
     .presence = OmittedIfDefault,
     .scope = Hosts},
};

constexpr Setting kNodeSettings[]{
    {.key = "id"_L1,
     .accessor = kStructMemberAccessor<&NodePlan::id>,
     .scope = Cluster,
     .testedBy = TestGroup::Databases | TestGroup::LocalPorts,
     .label = QT_TRANSLATE_NOOP("das", "Node"),
     .help = QT_TRANSLATE_NOOP("das",
                               "A short name, such as receiver1. Its bundle has the same name.")},
    {.key = "roles"_L1,
     .accessor = kNodeRolesAccessor,
     .scope = Cluster,
     .testedBy = TestGroup::Databases | TestGroup::LocalPorts,
     .title = QT_TRANSLATE_NOOP("das", "Roles")},
    {.key = "ip"_L1,
     .accessor = kStructMemberAccessor<&NodePlan::ip>,
     .scope = Cluster,
     .testedBy = TestGroup::LocalPorts,
     .label = QT_TRANSLATE_NOOP("das", "Address"),
     .help = QT_TRANSLATE_NOOP("das", "Sets localMemberHost in axis2.xml. All other nodes must "
                                      "reach this address, so do not enter localhost.")},
    {.key = "port"_L1,
     .accessor = kStructMemberAccessor<&NodePlan::port>,
     .scope = Cluster,
     .testedBy = TestGroup::LocalPorts,
     .label = QT_TRANSLATE_NOOP("das", "Cluster port"),
     .help = QT_TRANSLATE_NOOP(
         "das", "Sets localMemberPort in axis2.xml, without the port offset. Open this port "
                "between all nodes. Nodes on one host need different ports.")},
    {.key = "portOffset"_L1,
     .accessor = kStructMemberAccessor<&NodePlan::portOffset>,
     .presence = Optional,
     .scope = Cluster,
     .testedBy = TestGroup::LocalPorts,
     .label = QT_TRANSLATE_NOOP("das", "Port offset"),
     .help = QT_TRANSLATE_NOOP("das", "Sets Offset in carbon.xml, which is added to the server's "
                                      "ports. Nodes on one host need different offsets.")},
    {.key = "heapSize"_L1,
     .accessor = kStructMemberAccessor<&NodePlan::heapSize>,
     .presence = OmittedIfDefault,
     .scope = FilesIfSet,
     .label = QT_TRANSLATE_NOOP("das", "Heap size"),
     .help = QT_TRANSLATE_NOOP("das", "Sets -Xmx in wso2server.sh, such as 4g or 2048m. Leave it "
                                      "empty to keep the size that is there.")},
    {.key = "javaHome"_L1,
     .accessor = kStructMemberAccessor<&NodePlan::javaHome>,
     .presence = OmittedIfDefault,
     .scope = Hosts,
     .title = QT_TRANSLATE_NOOP("das", "Java folder")},
    {.key = "hostName"_L1,
     .accessor = kStructMemberAccessor<&NodePlan::hostName>,
     .scope = FilesIfSet,
     .label = QT_TRANSLATE_NOOP("das", "Host name"),
     .help = QT_TRANSLATE_NOOP("das", "Sets HostName in carbon.xml, which appears in links. Users "
                                      "and clients must resolve it.")},
    {.key = "managementHostName"_L1,
     .accessor = kStructMemberAccessor<&NodePlan::managementHostName>,
     .scope = FilesIfSet,
     .label = QT_TRANSLATE_NOOP("das", "Management host name"),
     .help = QT_TRANSLATE_NOOP(
         "das", "Sets MgtHostName in carbon.xml: the host name of the management console.")},
    {.key = "database"_L1,
     .accessor = kStructMemberAccessor<&NodePlan::database>,
     .presence = Optional,
     .scope = Cluster,
     .testedBy = TestGroup::Databases,
     .label = QT_TRANSLATE_NOOP("das", "Database"),
     .help = QT_TRANSLATE_NOOP(
         "das",
         "The local registry: WSO2_CARBON_DB in master-datasources.xml. Each node needs its own "
         "database. Not used if the Databases page keeps local registries in H2 files.")},
    {.key = "databaseUser"_L1,
     .accessor = kStructMemberAccessor<&NodePlan::databaseUser>,
     .presence = OmittedIfDefault,
     .scope = Cluster,
     .testedBy = TestGroup::Databases,
     .title = QT_TRANSLATE_NOOP("das", "Database user")},
    {.key = "databaseSchema"_L1,
     .accessor = kStructMemberAccessor<&NodePlan::databaseSchema>,
     .presence = OmittedIfDefault,
     .scope = Cluster,
     .testedBy = TestGroup::Databases,
     .title = QT_TRANSLATE_NOOP("das", "Schema")},
    {.key = "databaseUrl"_L1,
     .accessor = kStructMemberAccessor<&NodePlan::databaseUrl>,
     .presence = OmittedIfDefault,
     .scope = Cluster,
     .testedBy = TestGroup::Databases,
     .title = QT_TRANSLATE_NOOP("das", "JDBC URL")},
    {.key = "home"_L1,
     .accessor = kStructMemberAccessor<&NodePlan::home>,
     .scope = Cluster,
     .testedBy = TestGroup::LocalPorts,
     .label = QT_TRANSLATE_NOOP("das", "Installation folder"),
     .help = QT_TRANSLATE_NOOP(
         "das", "The folder on the node that contains the unpacked product pack (DAS_HOME).")},
    {.key = "localFolder"_L1,
     .accessor = kStructMemberAccessor<&NodePlan::localFolder>,
     .presence = OmittedIfDefault,
     .scope = LocalPath},
    {.key = "like"_L1,
     .accessor = kStructMemberAccessor<&NodePlan::templateNodeId>,
     .presence = OmittedIfDefault,
     .scope = ThisComputer,
     .label = QT_TRANSLATE_NOOP("das", "Settings from"),
     .help = QT_TRANSLATE_NOOP(
         "das",
         "For a new or lost node: the node whose configuration, keystores and jars it gets.")},
    {.key = "importedFrom"_L1,
     .accessor = kStructMemberAccessor<&NodePlan::importedFrom>,
     .presence = OmittedIfDefault,
     .scope = ThisComputer},
    {.key = "imported"_L1,
     .accessor = kStructMemberAccessor<&NodePlan::importedSettings>,
     .presence = OmittedIfDefault,
     .scope = ThisComputer},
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

std::span<const Setting> settingDescriptions(const SecurityPlan &)
{
    return kSecuritySettings;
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
