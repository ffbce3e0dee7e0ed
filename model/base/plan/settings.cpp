#include "base/plan/settings.h"

#include "base/plan/sampleplan.h"
#include "base/plan/settingaccessors.h"
#include "base/plan/timezones.h"

namespace das {

namespace {

using enum InCopy;
using enum KeyPresence;
using enum SettingScope;

using Form = SettingForm::Kind;

constexpr SettingForm textWithLeadingSlash(const char *example)
{
    return {.kind = Form::Text,
            .isValidText = [](const QString &text) { return text.startsWith(u'/'); },
            .example = example};
}

// To add a setting to the plan, add a member in clusterplan.h and a row to one of these tables, or
// to those of databasesettings.cpp, hostsettings.cpp or securitysettings.cpp.

constexpr Setting kPlanSettings[]{
    {.key = "name"_L1,
     .accessor = kStructMemberAccessor<&ClusterPlan::name>,
     .presence = OmittedIfDefault,
     .scope = Cluster,
     .inCopy = Renamed,
     .meaning = "the name of the cluster",
     .label = QT_TRANSLATE_NOOP("das", "Cluster n&ame"),
     .help = QT_TRANSLATE_NOOP(
         "das", "Names the plan file, the folder of the bundles and the cluster domain.")},
    {.key = "product"_L1,
     .accessor = kStructMemberAccessor<&ClusterPlan::product>,
     .scope = Cluster,
     .inCopy = Kept,
     .testedBy = kAllServices,
     .meaning = "[a supported product](limits.md#products), such as `wso2das-3.1.0`",
     .title = QT_TRANSLATE_NOOP("das", "Product")},
    {.key = "pattern"_L1,
     .accessor = kEnumKeywordAccessor<&ClusterPlan::pattern, kPatternKeywords>,
     .scope = Cluster,
     .inCopy = Kept,
     .meaning = "`fully-distributed` (each role on its own nodes), `minimum-ha` (two nodes that "
                "each do everything) or `custom` (any mix of roles)",
     .title = QT_TRANSLATE_NOOP("das", "Deployment pattern")},
    {.key = "source"_L1,
     .accessor = kStructMemberAccessor<&ClusterPlan::source>,
     .presence = Optional,
     .scope = LocalPath,
     .inCopy = Kept,
     .meaning = "the product pack, a zip or a folder"},
};

constexpr Setting kRegistrySettings[]{
    {.key = "configPath"_L1,
     .accessor = kStructMemberAccessor<&RegistryMountPlan::configPath>,
     .presence = OmittedIfDefault,
     .scope = FilesIfSet,
     .inCopy = Kept,
     .meaning = "the path that `/_system/config` is mounted to. Nodes that have run follow a "
                "change only with the mount `replace`",
     .form = textWithLeadingSlash("/_system/config"),
     .title = QT_TRANSLATE_NOOP("das", "Path of the config registry")},
    {.key = "mount"_L1,
     .accessor = kEnumKeywordAccessor<&RegistryMountPlan::mount, kRegistryMountModeKeywords>,
     .presence = OmittedIfDefault,
     .scope = Cluster,
     .inCopy = Reset,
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
     .inCopy = Kept,
     .testedBy = kHadoopServices | ServiceId::Databases,
     .meaning = "where events are stored: `hbase` or `database`. The keys from here to "
                "`dfsDataDir` apply only to `hbase`",
     .title = QT_TRANSLATE_NOOP("das", "Event store")},
    {.key = "hbaseMaster"_L1,
     .accessor = kStructMemberAccessor<&EventStorePlan::hbaseMaster>,
     .presence = Optional,
     .scope = Cluster,
     .inCopy = Kept,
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
     .inCopy = Kept,
     .testedBy = ServiceId::HBase,
     .meaning = "list of the other HBase masters, each as `HOST:PORT`",
     .label = QT_TRANSLATE_NOOP("das", "Backup masters"),
     .help = kFoundServersHelp},
    {.key = "regionServers"_L1,
     .accessor = kStructMemberAccessor<&EventStorePlan::regionServers>,
     .presence = OmittedIfDefault,
     .scope = Hosts,
     .inCopy = Kept,
     .testedBy = ServiceId::HBase,
     .meaning = "list of HBase's region servers, each as `HOST:PORT`",
     .label = QT_TRANSLATE_NOOP("das", "Region servers"),
     .help = kFoundServersHelp},
    {.key = "dataNodes"_L1,
     .accessor = kStructMemberAccessor<&EventStorePlan::dataNodes>,
     .presence = OmittedIfDefault,
     .scope = Hosts,
     .inCopy = Kept,
     .testedBy = ServiceId::Hdfs,
     .meaning = "list of the DataNodes of HDFS, each as `HOST:PORT`, for DAS 3.0.0",
     .label = QT_TRANSLATE_NOOP("das", "DataNodes"),
     .help = kFoundServersHelp},
    {.key = "zookeeperQuorum"_L1,
     .accessor = kStructMemberAccessor<&EventStorePlan::zookeeperQuorum>,
     .presence = RequiredForHBaseOrSvn,
     .scope = Cluster,
     .inCopy = Kept,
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
     .inCopy = Kept,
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
     .inCopy = Kept,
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
     .inCopy = Kept,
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
     .inCopy = Kept,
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
     .inCopy = Kept,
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
     .inCopy = Kept,
     .meaning = "for both kinds, [the number of days to keep events](changes.md#delete-old-events)",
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
     .inCopy = Kept,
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
                                      .inCopy = Kept,
                                      .testedBy = kHadoopServices,
                                      .meaning = "the IP address of the host NAME, for a name that "
                                                 "the nodes must resolve and that is not in DNS"};

constexpr Setting kSyncSettings[]{
    {.key = "kind"_L1,
     .accessor = kEnumKeywordAccessor<&DeploymentSyncPlan::kind, kSyncKindKeywords>,
     .scope = Cluster,
     .inCopy = Kept,
     .testedBy = ServiceId::Subversion,
     .meaning = "how artifacts get to all nodes: `svn` (through a Subversion repository) or "
                "`none`. The next six keys apply only to `svn`",
     .title = QT_TRANSLATE_NOOP("das", "Deployment synchronizer")},
    {.key = "url"_L1,
     .accessor = kStructMemberAccessor<&DeploymentSyncPlan::url>,
     .presence = RequiredForHBaseOrSvn,
     .scope = Cluster,
     .inCopy = Renamed,
     .testedBy = ServiceId::Subversion,
     .meaning = "the URL of the Subversion repository",
     .label = QT_TRANSLATE_NOOP("das", "Repository &URL"),
     .help = QT_TRANSLATE_NOOP("das", "Sets SvnUrl in carbon.xml. All nodes must reach this URL."),
     .title = QT_TRANSLATE_NOOP("das", "Subversion URL")},
    {.key = "user"_L1,
     .accessor = kStructMemberAccessor<&DeploymentSyncPlan::user>,
     .presence = RequiredForHBaseOrSvn,
     .scope = Cluster,
     .inCopy = Kept,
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
     .inCopy = Kept,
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
     .inCopy = Kept,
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
     .inCopy = Kept,
     .meaning = "the `id` of the one node that commits artifacts to the repository",
     .label = QT_TRANSLATE_NOOP("das", "Committing no&de"),
     .help = QT_TRANSLATE_NOOP("das", "Turns on AutoCommit in carbon.xml of this node only. Deploy "
                                      "artifacts here; other nodes do not commit them.")},
    {.key = "clientJars"_L1,
     .accessor = kStructMemberAccessor<&DeploymentSyncPlan::clientJars>,
     .presence = Optional,
     .scope = LocalPath,
     .inCopy = Kept,
     .meaning = "list of the SVN client libraries. They are copied to each node"},
};

constexpr Setting kClusterSettings[]{
    {.key = "domain"_L1,
     .accessor = kStructMemberAccessor<&ClusterSettings::domain>,
     .scope = Cluster,
     .inCopy = Renamed,
     .meaning = "the cluster domain. Only nodes with the same domain form a cluster",
     .label = QT_TRANSLATE_NOOP("das", "Cluster &domain"),
     .help = QT_TRANSLATE_NOOP(
         "das", "Sets the cluster domain in axis2.xml. Nodes with another domain do not join.")},
    {.key = "wellKnownMembers"_L1,
     .accessor = kEnumKeywordAccessor<&ClusterSettings::wellKnownMembers, kRoleKeywords>,
     .presence = OmittedIfDefault,
     .scope = Cluster,
     .inCopy = Kept,
     .meaning = "`receiver`, `indexer`, `analyzer` or `dashboard`. The nodes then list only the "
                "nodes with this role as cluster members, instead of all nodes",
     .title = QT_TRANSLATE_NOOP("das", "Well-known members")},
    {.key = "membership"_L1,
     .accessor = kEnumKeywordAccessor<&ClusterSettings::membership, kMembershipKeywords>,
     .presence = OmittedIfDefault,
     .scope = Cluster,
     .inCopy = Reset,
     .meaning = "`wka` (the nodes find each other through a list of well-known addresses), or "
                "`keep` to leave the membership scheme of the nodes as it is",
     .title = QT_TRANSLATE_NOOP("das", "Membership scheme")},
    {.key = "failoverSeconds"_L1,
     .accessor = kStructMemberAccessor<&ClusterSettings::failoverSeconds>,
     .presence = OmittedIfDefault,
     .defaultValue = fixedDefault<kRecommendedFailoverSeconds>,
     .scope = FilesIfSet,
     .inCopy = Kept,
     .meaning =
         "the seconds after which [the other nodes take over](../facts/clustering.md#heartbeat) "
         "from a host that no longer responds. The default is `20`, which [has a "
         "price](limits.md#what-is-lost-when-something-fails). With `null`, the product "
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
     .inCopy = Kept,
     .testedBy = ServiceId::Databases,
     .meaning =
         "[the time zone](changes.md#change-the-time-zone) of all servers and of "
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
     .inCopy = Reset,
     .meaning = "`true` lets the systemd unit [keep publishers "
                "away](restarts.md#close-the-event-ports) from a receiver that it starts "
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
     .inCopy = Kept,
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
     .inCopy = Reset,
     .meaning = "`true` says that the nodes already have [Secure "
                "Vault](security.md#secure-vault). `import` sets it",
     .title = QT_TRANSLATE_NOOP("das", "Secure Vault")},
    {.key = "exists"_L1,
     .accessor = kStructMemberAccessor<&ClusterSettings::exists>,
     .presence = OmittedIfDefault,
     .scope = ThisComputer,
     .inCopy = Reset,
     .meaning = "DAS Setup enters `true` after the first bundles or deployment. Later bundles then "
                "have the steps of "
                "[a change](changes.md#bundles-from-a-colleagues-plan)"},
    {.key = "publicName"_L1,
     .accessor = kStructMemberAccessor<&ClusterSettings::loadBalancerHostName>,
     .presence = OmittedIfDefault,
     .scope = FilesIfSet,
     .inCopy = Reset,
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
     .inCopy = Kept,
     .meaning = "`spark://HOST:PORT` of an external Spark, `yarn-client` or `mesos`",
     .form = {.kind = Form::Text,
              .isValidText = isExternalSparkUrl,
              .example = "spark://host:port"},
     .title = QT_TRANSLATE_NOOP("das", "External Spark master")},
    {.key = "masterCount"_L1,
     .accessor = kStructMemberAccessor<&SparkPlan::masterCount>,
     .scope = Cluster,
     .inCopy = Kept,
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
     .inCopy = Kept,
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
     .inCopy = Kept,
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
     .inCopy = Kept,
     .meaning =
         "`true` [saves the state of execution plans](../facts/event-processing.md#saved-state). "
         "The default is `false`",
     .label = QT_TRANSLATE_NOOP("das", "Persist event-processing stat&e"),
     .help = QT_TRANSLATE_NOOP("das", "Sets persistence in event-processor.xml of the receivers. "
                                      "The server never deletes its files in cep_persistence.")},
};

} // namespace

std::span<const Setting> settingDescriptions(const ClusterPlan &)
{
    return kPlanSettings;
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

const Setting &hostAddressSetting()
{
    return kHostAddressSetting;
}

} // namespace das
