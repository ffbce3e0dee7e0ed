#include "support/planmistakes.h"

#include "base/pack/jardownloads.h"
#include "base/plan/planvalues.h"
#include "base/plan/sampleplan.h"
#include "base/profile/profilecatalog.h"

namespace das::test {

namespace {

/// Moves the first indexer to the host of the first receiver, without any port collision.
void putTwoNodesOnOneHost(ClusterPlan &plan)
{
    plan.nodes[4].ip = plan.nodes[0].ip;
    plan.nodes[4].port = 4001;
    plan.nodes[4].portOffset = 1;
}

ClusterPlan &switchToMinimumHa(ClusterPlan &plan)
{
    const DatabaseConnection mysql = plan.connection();
    const QStringList jars = plan.deploymentSync.clientJars;
    plan = samplePlan(Pattern::MinimumHa, plan.product);
    plan.connection().driverJar = mysql.driverJar;
    plan.deploymentSync.clientJars = jars;
    return plan;
}

} // namespace

ClusterPlan planWithoutIssues()
{
    ClusterPlan plan = samplePlan(Pattern::FullyDistributed, u"wso2das-3.0.0"_s);
    plan.connection().driverJar = u"/srv/mysql-connector-java-5.1.49-bin.jar"_s;
    plan.deploymentSync.clientJars = {u"/srv/svnkit-all-1.8.7.wso2v1.jar"_s,
                                      u"/srv/trilead-ssh2-1.0.0-build215.jar"_s};
    NodePlan secondDashboardNode = plan.nodes.last();
    secondDashboardNode.id = u"dashboard2"_s;
    secondDashboardNode.ip = u"192.0.2.27"_s;
    secondDashboardNode.hostName = u"dashboard2.example.com"_s;
    secondDashboardNode.database = u"dasdashboard2"_s;
    plan.nodes.append(secondDashboardNode);
    return plan;
}

QList<Mistake> mistakes()
{
    QList<Mistake> rows;
    const auto addRow = [&rows](const char *line, const PlanMutation &change) {
        rows.append({QString::fromLatin1(line), change});
    };

    addRow("error product.unsupported product",
           [](ClusterPlan &plan) { plan.product = u"wso2das-2.0.0"_s; });
    addRow("warning host.whole-role nodes/1/ip", [](ClusterPlan &plan) {
        plan.nodes[1].ip = plan.nodes[0].ip;
        plan.nodes[1].port = 4001;
        plan.nodes[1].portOffset = 1;
    });
    addRow("hint host.all-nodes nodes/1/ip", [](ClusterPlan &plan) {
        NodePlan &second = switchToMinimumHa(plan).nodes[1];
        second.ip = plan.nodes[0].ip;
        second.port = 4001;
        second.portOffset = 1;
        second.home += u'2';
        plan.spark.symbolicLink.clear();
    });
    addRow("warning host.service connections/main/host",
           [](ClusterPlan &plan) { plan.connection().host = plan.nodes[0].ip; });
    addRow("warning hosts.address.shared hosts/hbase3.example.com",
           [](ClusterPlan &plan) { plan.hosts[2].address = plan.hosts[1].address; });
    addRow("warning node.values.swapped nodes/0/database",
           [](ClusterPlan &plan) { std::swap(plan.nodes[0].database, plan.nodes[1].database); });
    addRow("warning database.name.swapped databases/users/name", [](ClusterPlan &plan) {
        std::swap(plan.databases.users.name, plan.databases.registry.name);
    });
    addRow("hint source.missing source", [](ClusterPlan &plan) { plan.source.clear(); });
    addRow("error cluster.nodes.missing nodes", [](ClusterPlan &plan) {
        plan.nodes.clear();
        plan.deploymentSync = {};
    });
    addRow("hint cluster.standalone nodes", [](ClusterPlan &plan) {
        plan.nodes = {plan.nodes.first()};
        plan.pattern = Pattern::Custom;
        plan.nodes[0].roles = Role::Receiver | Role::Indexer | Role::Analyzer | Role::Dashboard;
        plan.nodes[0].ip = u"127.0.0.1"_s;
        plan.spark.masterCount = 1;
    });
    addRow("warning cluster.member.single nodes", [](ClusterPlan &plan) {
        plan.nodes = {plan.nodes.first()};
        plan.pattern = Pattern::Custom;
        plan.nodes[0].roles = Role::Receiver | Role::Indexer | Role::Analyzer | Role::Dashboard;
        plan.spark.masterCount = 1;
    });
    addRow("warning cluster.members.single nodes", [](ClusterPlan &plan) {
        plan.cluster.wellKnownMembers = Role::Dashboard;
        for (NodePlan &node : plan.nodes)
            node.roles.setFlag(Role::Dashboard, node.id == plan.deploymentSync.autoCommitNodeId);
        plan.nodes.removeIf([](const NodePlan &node) { return !node.roles; });
        plan.pattern = Pattern::Custom;
    });
    addRow("error cluster.public-name.invalid cluster/publicName", [](ClusterPlan &plan) {
        plan.cluster.loadBalancerHostName = u"https://das.example.com/portal"_s;
    });
    addRow("warning cluster.public-name.node cluster/publicName", [](ClusterPlan &plan) {
        plan.cluster.loadBalancerHostName = u"das.example.com"_s;
        plan.hosts.append({plan.cluster.loadBalancerHostName, plan.nodes.last().ip});
    });
    addRow("hint node.host-name.duplicate nodes/7/hostName", [](ClusterPlan &plan) {
        plan.nodes[6].hostName = plan.nodes[7].hostName = u"das.example.com"_s;
    });
    addRow("error purging.days.range eventStore/keepDays",
           [](ClusterPlan &plan) { plan.eventStore.eventRetentionDays = -1; });
    addRow("warning purging.days.few eventStore/keepDays", [](ClusterPlan &plan) {
        plan.eventStore.innoDb = true;
        plan.eventStore.eventRetentionDays = 1;
    });
    addRow("hint purging.all-tables eventStore/keepDays", [](ClusterPlan &plan) {
        plan.eventStore.innoDb = true;
        plan.eventStore.eventRetentionDays = 30;
    });
    addRow("hint cluster.members.many nodes", [](ClusterPlan &plan) {
        for (int i = 1; i <= 50; ++i) {
            NodePlan node = plan.nodes.last();
            node.id = u"dashboard%1"_s.arg(100 + i);
            node.ip = u"192.168.50.%1"_s.arg(i);
            node.hostName = node.managementHostName = node.id;
            node.database = node.id;
            plan.nodes.append(node);
        }
    });
    addRow("error cluster.role.missing nodes", [](ClusterPlan &plan) { plan.nodes.remove(6, 2); });
    addRow("error node.roles.missing nodes/7/roles", [](ClusterPlan &plan) {
        plan.nodes[7].roles = {};
        plan.pattern = Pattern::Custom;
    });
    addRow("error pattern.fully-distributed.one-role nodes/4/roles",
           [](ClusterPlan &plan) { plan.nodes[4].roles |= Role::Dashboard; });
    addRow("hint pattern.fully-distributed.two-each nodes",
           [](ClusterPlan &plan) { plan.nodes.removeAt(5); });
    addRow("warning cluster.receiver.single nodes",
           [](ClusterPlan &plan) { plan.nodes.removeAt(1); });
    addRow("warning cluster.receiver.too-many nodes", [](ClusterPlan &plan) {
        plan.pattern = Pattern::Custom;
        plan.nodes[4].roles = Role::Receiver;
    });
    addRow("warning cluster.receiver.sessions nodes", [](ClusterPlan &plan) {
        plan.product = u"wso2is-analytics-5.3.0"_s;
        switchToMinimumHa(plan).databases.geolocation.name = u"places"_s;
    });
    addRow("warning cluster.indexer.too-many nodes", [](ClusterPlan &plan) {
        plan.pattern = Pattern::Custom;
        for (qsizetype i = 1; i < plan.nodes.size(); ++i)
            plan.nodes[i].roles |= Role::Indexer;
    });
    addRow("error pattern.minimum-ha.nodes pattern", [](ClusterPlan &plan) {
        switchToMinimumHa(plan).nodes.removeAt(1);
        plan.spark.masterCount = 1;
    });
    addRow("error pattern.minimum-ha.roles nodes/1/roles", [](ClusterPlan &plan) {
        switchToMinimumHa(plan).nodes[1].roles = Role::Receiver | Role::Analyzer;
    });
    addRow("warning node.offset.below-stock nodes/0/portOffset", [](ClusterPlan &plan) {
        plan.product = u"wso2ei-6.1.1"_s;
        switchToMinimumHa(plan).nodes[0].portOffset = 0;
    });
    addRow("hint pattern.minimum-ha.split-brain pattern",
           [](ClusterPlan &plan) { switchToMinimumHa(plan); });
    addRow("error cluster.domain.empty cluster/domain",
           [](ClusterPlan &plan) { plan.cluster.domain.clear(); });
    addRow("warning cluster.domain.blanks cluster/domain",
           [](ClusterPlan &plan) { plan.cluster.domain = u"wso2 qa"_s; });
    for (const QString &zone : {u"europe/berlin"_s, u"America/New York"_s, u"Europe/Berln"_s,
                                u"UTC+02:00"_s, u"Europe/Kyiv"_s, u"UTC; reboot"_s})
        addRow("error cluster.time-zone.unknown cluster/timeZone",
               [zone](ClusterPlan &plan) { plan.cluster.timeZone = zone; });
    addRow("error cluster.failover.invalid cluster/failoverSeconds",
           [](ClusterPlan &plan) { plan.cluster.failoverSeconds = -1; });
    addRow("warning database.failover.parameters connections/main/urlOptions",
           [](ClusterPlan &plan) {
               plan.connection().host = u"a.example,b.example"_s;
               plan.connection().urlOptions =
                   u"failOverReadOnly=true&connectTimeout=1&socketTimeout=1"_s;
           });
    addRow("hint database.failover.socket-timeout connections/main/urlOptions",
           [](ClusterPlan &plan) {
               plan.connection().host = u"a.example,b.example"_s;
               plan.connection().urlOptions = u"failOverReadOnly=false&connectTimeout=1"_s;
           });
    addRow("warning key.unsupported databases/geolocation/name",
           [](ClusterPlan &plan) { plan.databases.geolocation.name = u"places"_s; });
    addRow("hint key.unused connections/main/instance",
           [](ClusterPlan &plan) { plan.connection().instance = u"first"_s; });
    addRow("hint key.unknown colour",
           [](ClusterPlan &plan) { plan.unknownKeys.insert(u"colour"_s, 1); });
    addRow("warning cluster.failover.slow cluster/failoverSeconds",
           [](ClusterPlan &plan) { plan.cluster.failoverSeconds = 0; });
    addRow("warning cluster.failover.late cluster/failoverSeconds",
           [](ClusterPlan &plan) { plan.cluster.failoverSeconds = 30; });
    addRow("warning cluster.failover.short cluster/failoverSeconds",
           [](ClusterPlan &plan) { plan.cluster.failoverSeconds = 3; });

    addRow("error node.id.invalid nodes/0/id", [](ClusterPlan &plan) {
        plan.nodes[0].id = u"../receiver1"_s;
        plan.deploymentSync.autoCommitNodeId = u"../receiver1"_s;
    });
    addRow("error node.id.invalid nodes/1/id", [](ClusterPlan &plan) { plan.nodes[1].id.clear(); });
    addRow("error node.id.duplicate nodes/1/id",
           [](ClusterPlan &plan) { plan.nodes[1].id = u"Receiver1"_s; });
    for (const QString &size : {u"4 GB"_s, u"4096"_s, u"128m"_s})
        addRow("error node.heap-size.invalid nodes/0/heapSize",
               [size](ClusterPlan &plan) { plan.nodes[0].heapSize = size; });
    addRow("error node.ip.missing nodes/0/ip", [](ClusterPlan &plan) { plan.nodes[0].ip.clear(); });
    addRow("error node.ip.loopback nodes/0/ip",
           [](ClusterPlan &plan) { plan.nodes[0].ip = u"127.0.1.1"_s; });
    addRow("error node.ip.loopback nodes/0/ip",
           [](ClusterPlan &plan) { plan.nodes[0].ip = u"localhost"_s; });
    addRow("error node.ip.unusable nodes/0/ip",
           [](ClusterPlan &plan) { plan.nodes[0].ip = u"0.0.0.0"_s; });
    addRow("error node.ip.unusable nodes/0/ip",
           [](ClusterPlan &plan) { plan.nodes[0].ip = u"224.0.0.1"_s; });
    addRow("error node.ip.ipv6 nodes/0/ip",
           [](ClusterPlan &plan) { plan.nodes[0].ip = u"fe80::1%eth0"_s; });
    addRow("error node.ip.ipv6 nodes/0/hostName",
           [](ClusterPlan &plan) { plan.nodes[0].hostName = u"2001:db8::5"_s; });
    const auto addIpv6Row = [&addRow](const char *where, const QString &value) {
        addRow(qPrintable(u"error address.ipv6 "_s + QLatin1StringView(where)),
               [key = QString::fromLatin1(where), value](ClusterPlan &plan) {
                   const QVariant oldValue = valueAt(plan, key)->value;
                   setValueAt(plan, key,
                              oldValue.typeId() == QMetaType::QString
                                  ? QVariant(value)
                                  : oldValue.toStringList().mid(1) << value);
               });
    };
    addIpv6Row("connections/main/host", u"2001:db8::5"_s);
    addRow("error address.ipv6 connections/main/host", [](ClusterPlan &plan) {
        plan.connection().host = u"db1, [2001:db8:0:1:2:3:4:5]:3307"_s;
        plan.connection().urlOptions += u"&socketTimeout=120000"_s;
    });
    addIpv6Row("connections/main/host", u"::1"_s);
    addRow("error address.ipv6 connections/main/url", [](ClusterPlan &plan) {
        changeDatabaseType(plan.connection(), *databaseTypeOfUrl(u"jdbc:oracle:"_s));
        plan.connection().driverJar = u"ojdbc8.jar"_s;
        plan.connection().host.clear();
        plan.connection().url = u"jdbc:oracle:thin:@2001:db8::5:1521:das"_s;
    });
    addIpv6Row("databases/users/url", u"jdbc:mysql://[2001:db8::5]/userdb"_s);
    addIpv6Row("eventStore/zookeeperQuorum", u"2001:db8::5"_s);
    addIpv6Row("eventStore/hbaseMaster", u"[2001:db8::5]:60000"_s);
    addIpv6Row("eventStore/hdfs", u"hdfs://[2001:db8::5]:9000"_s);
    addIpv6Row("hosts/hbase1.example.com", u"2001:db8::5"_s);
    addIpv6Row("deploymentSync/url", u"https://[2001:db8::5]/svn/das"_s);
    addIpv6Row("spark/master", u"spark://[2001:db8::5]:7077"_s);
    addRow("error node.ip.not-ip nodes/0/ip",
           [](ClusterPlan &plan) { plan.nodes[0].ip = u"192.0.2"_s; });
    addRow("error node.ip.not-ip nodes/0/ip",
           [](ClusterPlan &plan) { plan.nodes[0].ip = u"hbase2.example.com"_s; });
    addRow("warning node.host-name.missing nodes/0/hostName",
           [](ClusterPlan &plan) { plan.nodes[0].hostName.clear(); });
    addRow("warning node.host-name.missing nodes/0/managementHostName",
           [](ClusterPlan &plan) { plan.nodes[0].managementHostName.clear(); });
    addRow("error node.host-name.invalid nodes/0/hostName",
           [](ClusterPlan &plan) { plan.nodes[0].hostName = u"https://das"_s; });
    addRow("error node.host-name.invalid nodes/0/managementHostName",
           [](ClusterPlan &plan) { plan.nodes[0].managementHostName = u"mgt_das"_s; });
    addRow("warning node.host-name.sample connections/main/host", [](ClusterPlan &plan) {
        for (NodePlan &node : plan.nodes)
            node.ip.replace("192.0.2."_L1, "10.0.0."_L1);
    });
    addRow("hint node.host-name.duplicate nodes/1/hostName",
           [](ClusterPlan &plan) { plan.nodes[1].hostName = plan.nodes[0].hostName; });
    addRow("hint node.home.missing nodes/0/home",
           [](ClusterPlan &plan) { plan.nodes[0].home.clear(); });
    addRow("error node.home.not-absolute nodes/0/home",
           [](ClusterPlan &plan) { plan.nodes[0].home = u"das/home"_s; });
    addRow("error node.host.shared nodes/4/home", [](ClusterPlan &plan) {
        putTwoNodesOnOneHost(plan);
        plan.nodes[4].home = plan.nodes[0].home + u'/';
    });
    addRow("error node.folder.shared nodes/1/localFolder", [](ClusterPlan &plan) {
        plan.nodes[0].localFolder = u"/srv/copies/"_s;
        plan.nodes[1].localFolder = u"/srv/copies/second"_s;
        plan.nodes[2].localFolder = u"/srv/copies2"_s;
    });
    addRow("error node.home.blank nodes/0/home",
           [](ClusterPlan &plan) { plan.nodes[0].home = u"/home/receiver 1/das"_s; });
    addRow("error node.database.missing nodes/0/database",
           [](ClusterPlan &plan) { plan.nodes[0].database.clear(); });
    addRow("error node.database.invalid nodes/0/database",
           [](ClusterPlan &plan) { plan.nodes[0].database = u"das receiver"_s; });
    addRow("error node.database.shared nodes/1/database",
           [](ClusterPlan &plan) { plan.nodes[1].database = plan.nodes[0].database; });
    addRow("error node.database.of-cluster nodes/1/database",
           [](ClusterPlan &plan) { plan.nodes[1].database = u"regdb"_s; });

    addRow("error node.port.range nodes/0/port",
           [](ClusterPlan &plan) { plan.nodes[0].port = 70000; });
    addRow("error node.host.shared nodes/4/port", [](ClusterPlan &plan) {
        putTwoNodesOnOneHost(plan);
        plan.nodes[4].port = plan.nodes[0].port;
    });
    addRow("error node.offset.range nodes/0/portOffset",
           [](ClusterPlan &plan) { plan.nodes[0].portOffset = -1; });
    addRow("error node.offset.range nodes/0/portOffset",
           [](ClusterPlan &plan) { plan.nodes[0].portOffset = 60000; });
    addRow("error node.ports.twice nodes/0/port",
           [](ClusterPlan &plan) { plan.nodes[0].port = 9443; });
    addRow("error node.host.shared nodes/4/portOffset", [](ClusterPlan &plan) {
        putTwoNodesOnOneHost(plan);
        plan.nodes[4].portOffset = 0;
    });
    addRow("error node.host.shared nodes/4/port", [](ClusterPlan &plan) {
        putTwoNodesOnOneHost(plan);
        plan.nodes[4].port = 9443;
    });
    addRow("error node.host.shared nodes/0/port", [](ClusterPlan &plan) {
        putTwoNodesOnOneHost(plan);
        plan.nodes[0].port = 9444;
    });

    addRow("error mysql.host.missing connections/own/host", [](ClusterPlan &plan) {
        DatabaseConnection localRegistryConnection = plan.connection();
        localRegistryConnection.name = u"own"_s;
        localRegistryConnection.host.clear();
        plan.connections.append(localRegistryConnection);
        plan.databases.local.isEmbedded = false;
        plan.databases.local.connection = localRegistryConnection.name;
    });
    addRow("error mysql.host.missing connections/main/host",
           [](ClusterPlan &plan) { plan.connection().host.clear(); });
    addRow("error mysql.host.invalid connections/main/host",
           [](ClusterPlan &plan) { plan.connection().host = u"jdbc:mysql://db1:3307/regdb"_s; });
    addRow("error mysql.host.invalid connections/main/host",
           [](ClusterPlan &plan) { plan.connection().host = u"db1:3306/orders"_s; });
    addRow("error mysql.host.invalid connections/main/host",
           [](ClusterPlan &plan) { plan.connection().host = u"mysql://db1"_s; });
    addRow("error mysql.host.invalid connections/main/host",
           [](ClusterPlan &plan) { plan.connection().host = u"db1:"_s; });
    addRow("error mysql.url-options.malformed connections/main/urlOptions", [](ClusterPlan &plan) {
        plan.connection().urlOptions = u"useSSL=false,characterEncoding=UTF-8"_s;
    });
    addRow("warning database.host.unused connections/main/host",
           [](ClusterPlan &plan) { plan.connection().url = u"jdbc:mysql://db1/{database}"_s; });
    addRow("error database.url.format connections/main/url",
           [](ClusterPlan &plan) { plan.connection().url = u"mysql://192.0.2.53/{database}"_s; });
    addRow("error database.url.format databases/users/url",
           [](ClusterPlan &plan) { plan.databases.users.url = u"jdbc:mysql//db1/users"_s; });
    addRow("error database.url.format databases/local/url",
           [](ClusterPlan &plan) { plan.databases.local.url = u"db1:3306/{database}"_s; });
    addRow("error database.url.format nodes/1/databaseUrl",
           [](ClusterPlan &plan) { plan.nodes[1].databaseUrl = u"jdbc://db1/own"_s; });
    addRow("error address.loopback connections/main/host",
           [](ClusterPlan &plan) { plan.connection().host = u"localhost"_s; });
    addRow("error address.loopback databases/users/url", [](ClusterPlan &plan) {
        plan.databases.users.url = u"jdbc:mysql://127.0.0.1/userdb"_s;
    });
    addRow("error address.loopback eventStore/zookeeperQuorum",
           [](ClusterPlan &plan) { plan.eventStore.zookeeperQuorum = {u"localhost"_s}; });
    addRow("error address.loopback eventStore/hdfs",
           [](ClusterPlan &plan) { plan.eventStore.hdfs = u"hdfs://0.0.0.0:9000"_s; });
    addRow("error address.loopback deploymentSync/url",
           [](ClusterPlan &plan) { plan.deploymentSync.url = u"https://localhost/svn/das"_s; });
    addRow("error hdfs.underscore eventStore/hdfs", [](ClusterPlan &plan) {
        plan.eventStore.hdfs = u"hdfs://hadoop_master:8020"_s;
        plan.hosts.append({.name = u"hadoop_master"_s, .address = u"192.0.2.77"_s});
    });
    addRow("error node.host-name.other-host nodes/1/hostName", [](ClusterPlan &plan) {
        plan.hosts.append({.name = plan.nodes[1].hostName.toUpper(), .address = u"192.0.2.77"_s});
    });
    addRow("error hbase.servers.format eventStore/regionServers",
           [](ClusterPlan &plan) { plan.eventStore.regionServers = {u"hbase1.example.com"_s}; });
    addRow("error hbase.znode.not-absolute eventStore/znodeParent",
           [](ClusterPlan &plan) { plan.eventStore.znodeParent = u"/hbase/"_s; });
    addRow("error node.database.shared databases/local/url", [](ClusterPlan &plan) {
        plan.databases.local.url = jdbcUrl(plan.connection(), u"das"_s);
    });
    addRow("error mysql.url-options.escaped databases/users/url", [](ClusterPlan &plan) {
        plan.databases.users.url = jdbcUrl(plan.connection(), u"userdb"_s) + u"&amp;a=b"_s;
    });
    addRow("error mysql.url-options.rewrite databases/users/url", [](ClusterPlan &plan) {
        plan.connection().driverJar = u"/jars/mysql-connector-java-5.1.49.jar"_s;
        plan.connection().driverClass = u"com.mysql.jdbc.Driver"_s;
        plan.connection().urlOptions = u"useSSL=false"_s;
        plan.databases.users.url =
            jdbcUrl(plan.connection(), u"userdb"_s) + u"&rewriteBatchedStatements=true"_s;
    });
    addRow("error database.name.too-long databases/users/name",
           [](ClusterPlan &plan) { plan.databases.users.name = QString(65, u'a'); });
    addRow("warning database.name.long connections/main/user",
           [](ClusterPlan &plan) { plan.connection().user = QString(33, u'a'); });
    addRow("error mysql.port.range connections/main/port",
           [](ClusterPlan &plan) { plan.connection().port = 0; });
    addRow("error mysql.user.missing connections/main/user",
           [](ClusterPlan &plan) { plan.connection().user.clear(); });
    addRow("error mysql.url-options.secret connections/main/urlOptions",
           [](ClusterPlan &plan) { plan.connection().urlOptions = u"useSSL=false&password=x"_s; });
    addRow("error database.url.secret databases/local/url", [](ClusterPlan &plan) {
        plan.databases.local.url = jdbcUrl(plan.connection(), u"{database}"_s) + u"&password=x"_s;
    });
    addRow("error mysql.url-options.secret connections/main/urlOptions", [](ClusterPlan &plan) {
        changeDatabaseType(plan.connection(), *databaseTypeOfUrl(u"jdbc:sqlserver:"_s));
        plan.connection().driverJar = u"/jars/mssql-jdbc-12.10.1.jre8.jar"_s;
        plan.connection().urlOptions += u";password={a;b&c}"_s;
    });
    addRow("error mysql.url-options.leading connections/main/urlOptions",
           [](ClusterPlan &plan) { plan.connection().urlOptions = u"?useSSL=false"_s; });
    addRow("error mysql.url-options.escaped connections/main/urlOptions",
           [](ClusterPlan &plan) { plan.connection().urlOptions = u"useSSL=false&amp;a=b"_s; });
    addRow("error mysql.url-options.malformed connections/main/urlOptions",
           [](ClusterPlan &plan) { plan.connection().urlOptions = u"useSSL"_s; });
    addRow("error mysql.url-options.rewrite connections/main/urlOptions", [](ClusterPlan &plan) {
        plan.connection().urlOptions += u"&rewriteBatchedStatements=true"_s;
    });
    addRow("warning mysql.url-options.rewrite-large connections/main/urlOptions",
           [](ClusterPlan &plan) {
               plan.product = u"wso2ei-6.1.1"_s;
               switchToMinimumHa(plan);
               plan.connection().urlOptions = u"rewriteBatchedStatements=true"_s;
           });
    addRow("error mysql.driver.mariadb connections/main/driverJar", [](ClusterPlan &plan) {
        plan.connection().driverClass = u"org.mariadb.jdbc.Driver"_s;
        plan.connection().driverJar = u"/srv/mariadb-java-client-4.0.0.jar"_s;
    });
    addRow("warning mysql.driver.mariadb-options connections/main/urlOptions",
           [](ClusterPlan &plan) {
               plan.connection().driverClass = u"org.mariadb.jdbc.Driver"_s;
               plan.connection().driverJar = u"/srv/mariadb-java-client-2.7.12.jar"_s;
           });
    addRow("error database.driver-class.other connections/main/driverClass",
           [](ClusterPlan &plan) { plan.connection().driverClass = u"org.postgresql.Driver"_s; });
    addRow("warning mysql.driver-class.unknown connections/main/driverClass",
           [](ClusterPlan &plan) { plan.connection().driverClass = u"com.mysql.Driver"_s; });
    addRow("warning mysql.driver-class.old-name connections/main/driverClass",
           [](ClusterPlan &plan) {
               plan.connection().driverJar = u"/srv/mysql-connector-j-8.0.33.jar"_s;
           });
    addRow("error mysql.driver-class.too-new connections/main/driverClass", [](ClusterPlan &plan) {
        plan.connection().driverClass = u"com.mysql.cj.jdbc.Driver"_s;
    });
    addRow("error node.database.secret nodes/1/databaseUrl", [](ClusterPlan &plan) {
        plan.nodes[1].databaseUrl = u"jdbc:mysql://db2/own?password=s3cret"_s;
    });
    addRow("error node.like.unknown nodes/1/like",
           [](ClusterPlan &plan) { plan.nodes[1].templateNodeId = u"gone"_s; });
    addRow("warning node.like.missing nodes/1/like", [](ClusterPlan &plan) {
        for (NodePlan &node : plan.nodes)
            node.importedFrom = &node == &plan.nodes[1] ? QString() : node.home;
    });
    addRow("error database.url.secret databases/users/url", [](ClusterPlan &plan) {
        plan.databases.users.url = u"jdbc:mysql:replication://a,b/u?password=s3cret"_s;
    });
    const auto switchToSqlServer = [](ClusterPlan &plan) {
        changeDatabaseType(plan.connection(), *databaseTypeOfUrl(u"jdbc:sqlserver:"_s));
        plan.connection().driverJar = u"/srv/mssql-jdbc-12.10.1.jre8.jar"_s;
    };
    addRow("error database.host.several connections/main/host", [=](ClusterPlan &plan) {
        switchToSqlServer(plan);
        plan.connection().host = u"db1,db2"_s;
    });
    addRow("warning database.encryption.unset connections/main/urlOptions", [=](ClusterPlan &plan) {
        switchToSqlServer(plan);
        plan.connection().urlOptions.clear();
    });
    addRow("hint database.unsupported connections/main/type", [](ClusterPlan &plan) {
        plan.connection().host.clear();
        plan.connection().url = u"jdbc:db2://db.example:50000/{database}"_s;
        plan.connection().driverClass = u"com.ibm.db2.jcc.DB2Driver"_s;
        plan.connection().driverJar.clear();
    });
    addRow("error database.service.missing connections/main/service", [](ClusterPlan &plan) {
        changeDatabaseType(plan.connection(),
                           *std::ranges::find(databaseTypes(), "oracle"_L1, &DatabaseType::name));
        plan.connection().driverJar = u"/srv/ojdbc8.jar"_s;
    });
    addRow("hint mysql.driver-jar.missing connections/main/driverJar",
           [](ClusterPlan &plan) { plan.connection().driverJar.clear(); });
    addRow("error jar.several-drivers connections/second/driverJar", [](ClusterPlan &plan) {
        plan.connections.append(plan.connection());
        plan.connections.last().name = plan.databases.metrics.connection = u"second"_s;
        plan.connections.last().driverJar = u"/srv/mysql-connector-java-5.1.46.jar"_s;
    });
    addRow("error mysql.url-options.ssl-mode connections/main/urlOptions",
           [](ClusterPlan &plan) { plan.connection().urlOptions += u"&sslMode=VERIFY_CA"_s; });
    addRow("warning jar.not-downloaded connections/main/driverJar", chooseConnectorJ8);
    addRow("error mysql.driver-jar.not-a-jar connections/main/driverJar",
           [](ClusterPlan &plan) { plan.connection().driverJar = u"/srv/connector.zip"_s; });
    addRow("error database.name.missing databases/metrics/name",
           [](ClusterPlan &plan) { plan.databases.metrics.name.clear(); });
    addRow("error database.event-store.missing databases/eventStore/name", [](ClusterPlan &plan) {
        plan.eventStore = {};
        plan.eventStore.kind = EventStoreKind::Database;
    });
    addRow("error database.embedded databases/registry/name",
           [](ClusterPlan &plan) { plan.databases.registry = {.isEmbedded = true}; });
    addRow("error database.name.invalid databases/users/name",
           [](ClusterPlan &plan) { plan.databases.users.name = u"user`db"_s; });
    addRow("hint database.name.shared databases/registry/name",
           [](ClusterPlan &plan) { plan.databases.registry.name = plan.databases.users.name; });

    const auto switchToApiManager = [](ClusterPlan &plan) {
        plan.product = u"wso2am-analytics-2.1.0"_s;
        switchToMinimumHa(plan);
    };
    addRow("error database.name.missing databases/statistics/name",
           [switchToApiManager](ClusterPlan &plan) {
               switchToApiManager(plan);
               plan.databases.statistics = {};
           });
    addRow("warning database.geolocation.missing databases/geolocation", [](ClusterPlan &plan) {
        plan.product = u"wso2is-analytics-5.3.0"_s;
        switchToMinimumHa(plan);
    });
    addRow("hint registry.config-path registry/configPath",
           [switchToApiManager](ClusterPlan &plan) {
               switchToApiManager(plan);
               plan.registry.configPath.clear();
           });

    addRow("error hbase.quorum.empty eventStore/zookeeperQuorum",
           [](ClusterPlan &plan) { plan.eventStore.zookeeperQuorum.clear(); });
    addRow("error hbase.quorum.invalid eventStore/zookeeperQuorum",
           [](ClusterPlan &plan) { plan.eventStore.zookeeperQuorum[1] += u":zk"_s; });
    addRow("error hbase.quorum.invalid eventStore/zookeeperQuorum", [](ClusterPlan &plan) {
        plan.eventStore.zookeeperQuorum.last() += u":2181/hbase-unsecure"_s;
        plan.eventStore.znodeParent = u"/other"_s;
    });
    addRow("error hbase.znode.not-absolute eventStore/znodeParent",
           [](ClusterPlan &plan) { plan.eventStore.znodeParent = u"hbase-unsecure"_s; });
    addRow("error hosts.name.duplicate hosts/HBASE1.example.com", [](ClusterPlan &plan) {
        plan.hosts.append({.name = u"HBASE1.example.com"_s, .address = u"10.0.0.1"_s});
    });
    addRow("error database.url.secret connections/main/host",
           [](ClusterPlan &plan) { plan.connection().host = u"root:s3cret@db1"_s; });
    addRow("warning hbase.quorum.duplicate eventStore/zookeeperQuorum", [](ClusterPlan &plan) {
        plan.eventStore.zookeeperQuorum[1] = plan.eventStore.zookeeperQuorum[0];
    });
    addRow("hint hbase.quorum.even eventStore/zookeeperQuorum",
           [](ClusterPlan &plan) { plan.eventStore.zookeeperQuorum.removeLast(); });
    addRow("error hbase.zookeeper-port.range eventStore/zookeeperPort",
           [](ClusterPlan &plan) { plan.eventStore.zookeeperPort = 0; });
    addRow("error hbase.master.format eventStore/hbaseMaster",
           [](ClusterPlan &plan) { plan.eventStore.hbaseMaster = u"hbase1.example.com"_s; });
    addRow("error hdfs.missing eventStore/hdfs",
           [](ClusterPlan &plan) { plan.eventStore.hdfs.clear(); });
    addRow("error hdfs.format eventStore/hdfs",
           [](ClusterPlan &plan) { plan.eventStore.hdfs = u"hbase1.example.com:9000"_s; });
    addRow("error hdfs.name-nodes.format eventStore/nameNodes", [](ClusterPlan &plan) {
        plan.eventStore.hdfs.clear();
        plan.eventStore.nameNodes = {u"a.example:8020"_s, u"b.example"_s};
    });
    addRow("warning hdfs.name-nodes.single eventStore/nameNodes", [](ClusterPlan &plan) {
        plan.eventStore.hdfs.clear();
        plan.eventStore.nameNodes = {u"a.example:8020"_s, u"a.example:8020"_s};
    });
    addRow("hint hdfs.nameservice eventStore/hdfs", [](ClusterPlan &plan) {
        plan.eventStore.nameNodes = {u"a.example:8020"_s, u"b.example:8020"_s};
    });
    addRow("hint hdfs.unused eventStore/dfsDataDir",
           [](ClusterPlan &plan) { plan.product = u"wso2das-3.1.0"_s; });
    addRow("error hdfs.data-dir.not-absolute eventStore/dfsDataDir",
           [](ClusterPlan &plan) { plan.eventStore.dfsDataDir = u"dfs/data"_s; });
    addRow("warning hosts.unlisted hosts/hbase3",
           [](ClusterPlan &plan) { plan.eventStore.zookeeperQuorum.last() = u"hbase3"_s; });
    addRow("error hosts.name.invalid hosts/a b",
           [](ClusterPlan &plan) { plan.hosts.append({u"a b"_s, u"10.0.0.1"_s}); });
    addRow("error hosts.name.duplicate hosts/hbase1.example.com",
           [](ClusterPlan &plan) { plan.hosts.append({plan.hosts.first().name, u"10.0.0.1"_s}); });
    addRow("error hosts.address.invalid hosts/hbase1.example.com",
           [](ClusterPlan &plan) { plan.hosts.first().address = u"192.0.2"_s; });
    addRow("error hosts.address.loopback hosts/hbase1.example.com",
           [](ClusterPlan &plan) { plan.hosts.first().address = u"127.0.0.1"_s; });
    addRow("warning key.mistyped nodes/1/heapsize",
           [](ClusterPlan &plan) { plan.nodes[1].unknownKeys.insert(u"heapsize"_s, u"4g"_s); });

    addRow("hint sync.none deploymentSync/kind",
           [](ClusterPlan &plan) { plan.deploymentSync = {}; });
    addRow("error sync.url.missing deploymentSync/url",
           [](ClusterPlan &plan) { plan.deploymentSync.url.clear(); });
    addRow("error sync.url.no-scheme deploymentSync/url",
           [](ClusterPlan &plan) { plan.deploymentSync.url = u"svn.example.com/das"_s; });
    addRow("error sync.url.svn-ssh deploymentSync/url",
           [](ClusterPlan &plan) { plan.deploymentSync.url = u"svn+ssh://svn.example.com/das"_s; });
    addRow("error sync.url.scheme deploymentSync/url",
           [](ClusterPlan &plan) { plan.deploymentSync.url = u"git://svn.example.com/das"_s; });
    addRow("error sync.url.placeholder deploymentSync/url", [](ClusterPlan &plan) {
        plan.deploymentSync.url = u"https://xxx.xx.x/svn/das300rc_repo"_s;
    });
    addRow("error sync.url.credentials deploymentSync/url", [](ClusterPlan &plan) {
        plan.deploymentSync.url = u"https://das:x@svn.example.com/das"_s;
    });
    addRow("error sync.url.plain-http deploymentSync/url",
           [](ClusterPlan &plan) { plan.deploymentSync.url = u"HTTP://svn.example.com/das"_s; });
    addRow("warning sync.user.missing deploymentSync/user",
           [](ClusterPlan &plan) { plan.deploymentSync.user.clear(); });
    addRow("error sync.commit-node.missing deploymentSync/autoCommitNode",
           [](ClusterPlan &plan) { plan.deploymentSync.autoCommitNodeId.clear(); });
    addRow("error sync.commit-node.unknown deploymentSync/autoCommitNode",
           [](ClusterPlan &plan) { plan.deploymentSync.autoCommitNodeId = u"receiver9"_s; });
    addRow("warning sync.commit-node.not-a-receiver deploymentSync/autoCommitNode",
           [](ClusterPlan &plan) { plan.deploymentSync.autoCommitNodeId = u"indexer1"_s; });
    addRow("warning sync.commit-node.not-well-known cluster/wellKnownMembers",
           [](ClusterPlan &plan) { plan.cluster.wellKnownMembers = Role::Analyzer; });
    addRow("error ssh.port.range ssh/port", [](ClusterPlan &plan) { plan.ssh.port = 65536; });
    addRow("error ssh.timeout.range ssh/timeoutSeconds",
           [](ClusterPlan &plan) { plan.ssh.timeoutSeconds = 0; });
    addRow("error java.home.not-absolute cluster/javaHome",
           [](ClusterPlan &plan) { plan.cluster.javaHome = u"jdk8"_s; });
    addRow("error java.home.not-absolute nodes/1/javaHome",
           [](ClusterPlan &plan) { plan.nodes[1].javaHome = u"jdk8"_s; });
    addRow("error ssh.name.invalid ssh/user",
           [](ClusterPlan &plan) { plan.ssh.user = u"-oProxyCommand=x"_s; });
    addRow("error ssh.name.invalid ssh/jumpHost",
           [](ClusterPlan &plan) { plan.ssh.jumpHost = u"gate+way"_s; });
    addRow("error ssh.name.invalid ssh/owner",
           [](ClusterPlan &plan) { plan.ssh.owner = u"{{x}}"_s; });
    addRow("hint sync.client-jars.missing deploymentSync/clientJars",
           [](ClusterPlan &plan) { plan.deploymentSync.clientJars.clear(); });
    addRow("warning sync.client-jars.incomplete deploymentSync/clientJars",
           [](ClusterPlan &plan) { plan.deploymentSync.clientJars.removeLast(); });

    addRow("error spark.master-count.too-many spark/masterCount",
           [](ClusterPlan &plan) { plan.spark.masterCount = 3; });
    addRow("error spark.master-count.too-few spark/masterCount",
           [](ClusterPlan &plan) { plan.spark.masterCount = 0; });
    addRow("hint spark.master-count.single spark/masterCount",
           [](ClusterPlan &plan) { plan.spark.masterCount = 1; });
    addRow("error spark.codec.unknown spark/compressionCodec",
           [](ClusterPlan &plan) { plan.spark.compressionCodec = u"zstd"_s; });
    addRow("error text.invisible connections/main/user",
           [](ClusterPlan &plan) { plan.connection().user = u"wso2\u200b"_s; });
    addRow("error mysql.user.quoted connections/main/user",
           [](ClusterPlan &plan) { plan.connection().user = u"'wso2'@'%'"_s; });
    addRow("error java-home.program cluster/javaHome",
           [](ClusterPlan &plan) { plan.cluster.javaHome = u"/opt/jdk8/bin/java"_s; });
    addRow("error spark.symbolic-link.not-absolute spark/symbolicLink",
           [](ClusterPlan &plan) { plan.spark.symbolicLink = u"home/link"_s; });
    addRow("error spark.symbolic-link.missing nodes/3/home", [](ClusterPlan &plan) {
        plan.spark.symbolicLink.clear();
        for (NodePlan &node : plan.nodes)
            node.home = u"/opt/das"_s;
        plan.nodes[3].home = u"/opt/dsa"_s;
    });
    addRow("error spark.symbolic-link.missing spark/symbolicLink", [](ClusterPlan &plan) {
        plan.spark.symbolicLink.clear();
        plan.nodes[2].home = u"/srv/first"_s;
        plan.nodes[3].home = u"/srv/das"_s;
    });
    addRow("hint spark.home.different nodes/2/home",
           [](ClusterPlan &plan) { plan.nodes[3].home = u"/srv/das"_s; });
    addRow("error spark.symbolic-link.is-home spark/symbolicLink",
           [](ClusterPlan &plan) { plan.spark.symbolicLink = plan.nodes[0].home; });
    addRow("hint spark.symbolic-link.shared spark/symbolicLink", [](ClusterPlan &plan) {
        plan.nodes[3].ip = plan.nodes[2].ip;
        plan.nodes[3].home = u"/srv/das"_s;
        plan.nodes[3].port = 4001;
        plan.nodes[3].portOffset = 1;
    });

    addRow("error text.placeholder cluster/domain",
           [](ClusterPlan &plan) { plan.cluster.domain = u"${domain}"_s; });
    addRow("error text.control-character connections/main/user",
           [](ClusterPlan &plan) { plan.connection().user = u"root\n"_s; });
    addRow("error text.blanks connections/main/user",
           [](ClusterPlan &plan) { plan.connection().user = u" root"_s; });
    return rows;
}

} // namespace das::test
