#include "plan/planjson.h"
#include "plan/planvalues.h"
#include "plan/sampleplan.h"
#include "profile/profilecatalog.h"
#include "validate/validate.h"

#include <QSet>
#include <QTest>

#include <functional>

using namespace das;
using namespace Qt::StringLiterals;

using Change = std::function<void(ClusterPlan &)>;

namespace {

QList<Issue> issuesOf(const ClusterPlan &plan)
{
    return validate(plan, profileById(plan.product));
}

/// "error node.ip.loopback nodes/0/ip"
QStringList linesOf(const QList<Issue> &issues)
{
    QStringList lines;
    for (const Issue &issue : issues)
        lines.append(severityName(issue.severity) + u' ' + issue.id + u' ' + issue.where);
    return lines;
}

/// A cluster that no rule has anything to say about. Nodes: receivers 0 and 1, analyzers 2 and 3,
/// indexers 4 and 5, dashboards 6 and 7.
ClusterPlan goodPlan()
{
    ClusterPlan plan = samplePlan(Pattern::FullyDistributed, u"wso2das-3.0.0"_s);
    plan.connection().driverJar = u"/srv/mysql-connector-java-5.1.49-bin.jar"_s;
    plan.deploymentSync.clientJars = {u"/srv/svnkit-all-1.8.7.wso2v1.jar"_s,
                                      u"/srv/trilead-ssh2-1.0.0-build215.jar"_s};
    NodePlan dashboard = plan.nodes.last();
    dashboard.id = u"dashboard2"_s;
    dashboard.ip = u"192.0.2.27"_s;
    dashboard.hostName = u"dashboard2.example.com"_s;
    dashboard.database = u"dasdashboard2"_s;
    plan.nodes.append(dashboard);
    return plan;
}

/// Puts the second receiver on the machine of the first, without any collision.
void onOneMachine(ClusterPlan &plan)
{
    plan.nodes[4].ip = plan.nodes[0].ip;
    plan.nodes[4].port = 4001;
    plan.nodes[4].portOffset = 1;
}

ClusterPlan &minimumHa(ClusterPlan &plan)
{
    const DatabaseConnection mysql = plan.connection();
    const QStringList jars = plan.deploymentSync.clientJars;
    plan = samplePlan(Pattern::MinimumHa, plan.product);
    plan.connection().driverJar = mysql.driverJar;
    plan.deploymentSync.clientJars = jars;
    return plan;
}

const QString kSplitBrain = u"hint pattern.minimum-ha.split-brain pattern"_s;

} // namespace

class TestRules : public QObject {
    Q_OBJECT

private slots:
    void fully_qualified_names_need_no_hosts_table()
    {
        ClusterPlan plan = goodPlan();
        plan.eventStore.hbaseMaster = u"hadoop1.example.com:60000"_s;
        QCOMPARE(linesOf(issuesOf(plan)), QStringList());
    }

    void plan_with_a_remark_is_readable_and_keeps_it()
    {
        const QByteArray remark = R"("remark": "The password stays in ${db.password}")";
        const QByteArray json = '{' + remark + ',' + planToJson(goodPlan()).sliced(1);
        const Result<ClusterPlan> plan = planFromJson(json, {});
        QVERIFY(plan.has_value());
        QCOMPARE(linesOf(issuesOf(*plan)), QStringList());
        QVERIFY(planToJson(*plan).contains(remark));
    }

    void ssh_settings_are_valid_and_saved_only_if_set()
    {
        ClusterPlan plan = goodPlan();
        QVERIFY(!planToJson(plan).contains("\"ssh\""));
        plan.ssh = {u"admin"_s, 2222, u"~/my keys/id"_s, u"me@[2001:db8::1]:22"_s, u"wso2"_s, {}};
        QCOMPARE(linesOf(issuesOf(plan)), QStringList());
        QVERIFY(planFromJson(planToJson(plan), {}).value().ssh == plan.ssh);
    }

    void valid_plan_has_no_issues();
    void sample_plans_have_no_errors_data();
    void sample_plans_have_no_errors();
    void each_mistake_is_reported_and_its_fix_resolves_it_data();
    void each_mistake_is_reported_and_its_fix_resolves_it();
    void unsupported_pattern_is_reported();
    void mistyped_ip_address_is_not_accepted_as_a_host_name();
    void home_starting_with_a_tilde_is_not_absolute();
    void every_rule_has_a_test_row();
    void rule_ids_are_unique();
    void committer_sharing_the_id_of_a_receiver_is_not_an_issue();
    void committer_is_not_an_issue_without_receivers();
    void issues_are_sorted_by_severity_then_plan_order();
    void plan_with_an_unknown_product_is_still_checked();
    void nodes_may_share_a_loopback_address_other_than_the_first();
    void empty_plan_reports_missing_values();
    void no_issue_shows_a_password();
    void fixes_separate_the_ports_of_nodes_on_one_host();

private:
    QSet<QString> m_covered;
};

void TestRules::valid_plan_has_no_issues()
{
    QCOMPARE(linesOf(issuesOf(goodPlan())), QStringList());
}

void TestRules::sample_plans_have_no_errors_data()
{
    QTest::addColumn<ClusterPlan>("plan");
    for (const ProductProfile &profile : builtInProfiles())
        for (const Pattern pattern : profile.patterns)
            QTest::addRow("%s %s", qPrintable(profile.id), qPrintable(patternName(pattern)))
                << samplePlan(pattern, profile.id);
}

void TestRules::sample_plans_have_no_errors()
{
    QFETCH(ClusterPlan, plan);
    for (const Issue &issue : issuesOf(plan))
        QVERIFY2(issue.severity == Severity::Hint, qPrintable(issue.message));
}

void TestRules::each_mistake_is_reported_and_its_fix_resolves_it_data()
{
    QTest::addColumn<QString>("line");
    QTest::addColumn<Change>("change");

    const auto row = [this](const char *line, const Change &change) {
        const QString text = QString::fromLatin1(line);
        m_covered.insert(text.section(u' ', 1, 1));
        QTest::addRow("%d %s", int(m_covered.size()), line) << text << change;
    };

    row("error product.unsupported product",
        [](ClusterPlan &p) { p.product = u"wso2das-2.0.0"_s; });
    row("hint source.missing source", [](ClusterPlan &p) { p.source.clear(); });
    row("error cluster.nodes.missing nodes", [](ClusterPlan &p) {
        p.nodes.clear();
        p.deploymentSync.kind = SyncKind::None;
    });
    row("hint cluster.standalone nodes", [](ClusterPlan &p) {
        p.nodes = {p.nodes.first()};
        p.pattern = Pattern::Custom;
        p.nodes[0].roles = Role::Receiver | Role::Indexer | Role::Analyzer | Role::Dashboard;
        p.nodes[0].ip = u"127.0.0.1"_s;
        p.spark.masterCount = 1;
    });
    row("warning cluster.member.single nodes", [](ClusterPlan &p) {
        p.nodes = {p.nodes.first()};
        p.pattern = Pattern::Custom;
        p.nodes[0].roles = Role::Receiver | Role::Indexer | Role::Analyzer | Role::Dashboard;
        p.spark.masterCount = 1;
    });
    row("warning cluster.members.single nodes", [](ClusterPlan &p) {
        p.cluster.wellKnownMembers = Role::Dashboard;
        p.nodes.last().roles = Role::Indexer;
        p.pattern = Pattern::Custom;
    });
    row("error cluster.vault.no-tool cluster/secureVault", [](ClusterPlan &p) {
        p.product = u"wso2ei-6.0.0"_s;
        minimumHa(p).cluster.secureVault = true;
    });
    row("error cluster.public-name.invalid cluster/publicName",
        [](ClusterPlan &p) { p.cluster.publicName = u"https://das.example.com/portal"_s; });
    row("warning cluster.public-name.node cluster/publicName", [](ClusterPlan &p) {
        p.cluster.publicName = u"das.example.com"_s;
        p.hosts.append({p.cluster.publicName, p.nodes.last().ip});
    });
    row("hint node.host-name.duplicate nodes/7/hostName",
        [](ClusterPlan &p) { p.nodes[6].hostName = p.nodes[7].hostName = u"das.example.com"_s; });
    row("error purging.days.range eventStore/keepDays",
        [](ClusterPlan &p) { p.eventStore.keepDays = -1; });
    row("warning purging.days.few eventStore/keepDays",
        [](ClusterPlan &p) { p.eventStore.keepDays = 1; });
    row("hint purging.all-tables eventStore/keepDays",
        [](ClusterPlan &p) { p.eventStore.keepDays = 30; });
    row("hint cluster.vault.executors cluster/secureVault",
        [](ClusterPlan &p) { p.cluster.secureVault = true; });
    row("hint cluster.members.many nodes", [](ClusterPlan &p) {
        for (int i = 1; i <= 50; ++i) {
            NodePlan node = p.nodes.last();
            node.id = u"dashboard%1"_s.arg(100 + i);
            node.ip = u"192.168.50.%1"_s.arg(i);
            node.hostName = node.managementHostName = node.id;
            node.database = node.id;
            p.nodes.append(node);
        }
    });
    row("error cluster.role.missing nodes", [](ClusterPlan &p) { p.nodes.remove(6, 2); });
    row("error node.roles.missing nodes/7/roles", [](ClusterPlan &p) {
        p.nodes[7].roles = {};
        p.pattern = Pattern::Custom;
    });
    row("error pattern.fully-distributed.one-role nodes/4/roles",
        [](ClusterPlan &p) { p.nodes[4].roles |= Role::Dashboard; });
    row("hint pattern.fully-distributed.two-each nodes",
        [](ClusterPlan &p) { p.nodes.removeAt(5); });
    row("warning cluster.receiver.single nodes", [](ClusterPlan &p) { p.nodes.removeAt(1); });
    row("warning cluster.receiver.too-many nodes", [](ClusterPlan &p) {
        p.pattern = Pattern::Custom;
        p.nodes[4].roles = Role::Receiver;
    });
    row("warning cluster.indexer.too-many nodes", [](ClusterPlan &p) {
        p.pattern = Pattern::Custom;
        for (qsizetype i = 1; i < p.nodes.size(); ++i)
            p.nodes[i].roles |= Role::Indexer;
    });
    row("error pattern.minimum-ha.nodes pattern", [](ClusterPlan &p) {
        minimumHa(p).nodes.removeAt(1);
        p.spark.masterCount = 1;
    });
    row("error pattern.minimum-ha.roles nodes/1/roles",
        [](ClusterPlan &p) { minimumHa(p).nodes[1].roles = Role::Receiver | Role::Analyzer; });
    row("warning node.offset.below-stock nodes/0/portOffset", [](ClusterPlan &p) {
        p.product = u"wso2ei-6.1.1"_s;
        minimumHa(p).nodes[0].portOffset = 0;
    });
    row("hint pattern.minimum-ha.split-brain pattern", [](ClusterPlan &p) { minimumHa(p); });
    row("error cluster.domain.empty cluster/domain",
        [](ClusterPlan &p) { p.cluster.domain.clear(); });
    row("warning cluster.domain.blanks cluster/domain",
        [](ClusterPlan &p) { p.cluster.domain = u"wso2 qa"_s; });
    row("error cluster.failover.invalid cluster/failoverSeconds",
        [](ClusterPlan &p) { p.cluster.failoverSeconds = -1; });
    row("warning cluster.failover.slow cluster/failoverSeconds",
        [](ClusterPlan &p) { p.cluster.failoverSeconds = 0; });
    row("warning cluster.failover.short cluster/failoverSeconds",
        [](ClusterPlan &p) { p.cluster.failoverSeconds = 3; });

    row("error node.id.invalid nodes/0/id", [](ClusterPlan &p) {
        p.nodes[0].id = u"../receiver1"_s;
        p.deploymentSync.autoCommitNode = u"../receiver1"_s;
    });
    row("error node.id.invalid nodes/1/id", [](ClusterPlan &p) { p.nodes[1].id = u"all"_s; });
    row("error node.id.invalid nodes/1/id", [](ClusterPlan &p) { p.nodes[1].id.clear(); });
    row("error node.id.duplicate nodes/1/id",
        [](ClusterPlan &p) { p.nodes[1].id = u"Receiver1"_s; });
    for (const QString &size : {u"4 GB"_s, u"4096"_s, u"128m"_s})
        row("error node.heap-size.invalid nodes/0/heapSize",
            [size](ClusterPlan &p) { p.nodes[0].heapSize = size; });
    row("error node.ip.missing nodes/0/ip", [](ClusterPlan &p) { p.nodes[0].ip.clear(); });
    row("error node.ip.loopback nodes/0/ip",
        [](ClusterPlan &p) { p.nodes[0].ip = u"127.0.1.1"_s; });
    row("error node.ip.loopback nodes/0/ip",
        [](ClusterPlan &p) { p.nodes[0].ip = u"localhost"_s; });
    row("error node.ip.unusable nodes/0/ip", [](ClusterPlan &p) { p.nodes[0].ip = u"0.0.0.0"_s; });
    row("error node.ip.unusable nodes/0/ip",
        [](ClusterPlan &p) { p.nodes[0].ip = u"224.0.0.1"_s; });
    row("error node.ip.ipv6 nodes/0/ip", [](ClusterPlan &p) { p.nodes[0].ip = u"fe80::1%eth0"_s; });
    row("error node.ip.ipv6 nodes/0/hostName",
        [](ClusterPlan &p) { p.nodes[0].hostName = u"2001:db8::5"_s; });
    const auto ipv6 = [&row](const char *where, const QString &value) {
        row(qPrintable(u"error address.ipv6 "_s + QLatin1StringView(where)),
            [key = QString::fromLatin1(where), value](ClusterPlan &p) {
                const QVariant now = valueAt(p, key)->value;
                setValueAt(p, key,
                           now.typeId() == QMetaType::QString ? QVariant(value)
                                                              : now.toStringList().mid(1) << value);
            });
    };
    ipv6("connections/main/host", u"2001:db8::5"_s);
    ipv6("connections/main/host", u"db1, [2001:db8:0:1:2:3:4:5]:3307"_s);
    ipv6("connections/main/host", u"::1"_s);
    row("error address.ipv6 connections/main/url", [](ClusterPlan &p) {
        p.connection().host.clear();
        p.connection().url = u"jdbc:oracle:thin:@2001:db8::5:1521:das"_s;
    });
    ipv6("databases/users/url", u"jdbc:mysql://[2001:db8::5]/userdb"_s);
    ipv6("eventStore/zookeeperQuorum", u"2001:db8::5"_s);
    ipv6("eventStore/hbaseMaster", u"[2001:db8::5]:60000"_s);
    ipv6("eventStore/hdfs", u"hdfs://[2001:db8::5]:9000"_s);
    ipv6("hosts/hbase1.example.com", u"2001:db8::5"_s);
    ipv6("deploymentSync/url", u"http://[2001:db8::5]/svn/das"_s);
    ipv6("spark/master", u"spark://[2001:db8::5]:7077"_s);
    row("error node.ip.not-ip nodes/0/ip", [](ClusterPlan &p) { p.nodes[0].ip = u"192.0.2"_s; });
    row("error node.ip.not-ip nodes/0/ip",
        [](ClusterPlan &p) { p.nodes[0].ip = u"hbase2.example.com"_s; });
    row("warning node.host-name.missing nodes/0/hostName",
        [](ClusterPlan &p) { p.nodes[0].hostName.clear(); });
    row("warning node.host-name.missing nodes/0/managementHostName",
        [](ClusterPlan &p) { p.nodes[0].managementHostName.clear(); });
    row("error node.host-name.invalid nodes/0/hostName",
        [](ClusterPlan &p) { p.nodes[0].hostName = u"https://das"_s; });
    row("error node.host-name.invalid nodes/0/managementHostName",
        [](ClusterPlan &p) { p.nodes[0].managementHostName = u"mgt_das"_s; });
    row("hint node.host-name.duplicate nodes/1/hostName",
        [](ClusterPlan &p) { p.nodes[1].hostName = p.nodes[0].hostName; });
    row("hint node.home.missing nodes/0/home", [](ClusterPlan &p) { p.nodes[0].home.clear(); });
    row("error node.home.not-absolute nodes/0/home",
        [](ClusterPlan &p) { p.nodes[0].home = u"das/home"_s; });
    row("error node.home.shared nodes/4/home", [](ClusterPlan &p) {
        onOneMachine(p);
        p.nodes[4].home = p.nodes[0].home + u'/';
    });
    row("error node.home.blank nodes/0/home",
        [](ClusterPlan &p) { p.nodes[0].home = u"/home/receiver 1/das"_s; });
    row("error node.database.missing nodes/0/database",
        [](ClusterPlan &p) { p.nodes[0].database.clear(); });
    row("error node.database.invalid nodes/0/database",
        [](ClusterPlan &p) { p.nodes[0].database = u"das receiver"_s; });
    row("error node.database.shared nodes/1/database",
        [](ClusterPlan &p) { p.nodes[1].database = p.nodes[0].database; });
    row("error node.database.of-cluster nodes/1/database",
        [](ClusterPlan &p) { p.nodes[1].database = u"regdb"_s; });

    row("error node.port.range nodes/0/port", [](ClusterPlan &p) { p.nodes[0].port = 70000; });
    row("error cluster.port.shared nodes/4/port", [](ClusterPlan &p) {
        onOneMachine(p);
        p.nodes[4].port = p.nodes[0].port;
    });
    row("error node.offset.range nodes/0/portOffset",
        [](ClusterPlan &p) { p.nodes[0].portOffset = -1; });
    row("error node.offset.range nodes/0/portOffset",
        [](ClusterPlan &p) { p.nodes[0].portOffset = 60000; });
    row("error node.ports.twice nodes/0/port", [](ClusterPlan &p) { p.nodes[0].port = 9443; });
    row("error node.ports.collide nodes/4/portOffset", [](ClusterPlan &p) {
        onOneMachine(p);
        p.nodes[4].portOffset = 0;
    });
    row("error node.ports.collide nodes/4/port", [](ClusterPlan &p) {
        onOneMachine(p);
        p.nodes[4].port = 9443;
    });
    row("error node.ports.collide nodes/0/port", [](ClusterPlan &p) {
        onOneMachine(p);
        p.nodes[0].port = 9444;
    });

    row("error mysql.host.missing connections/own/host", [](ClusterPlan &p) {
        DatabaseConnection own = p.connection();
        own.name = u"own"_s;
        own.host.clear();
        p.connections.append(own);
        p.databases.local.isEmbedded = false;
        p.databases.local.connection = own.name;
    });
    row("error mysql.host.missing connections/main/host",
        [](ClusterPlan &p) { p.connection().host.clear(); });
    row("error mysql.host.invalid connections/main/host",
        [](ClusterPlan &p) { p.connection().host = u"jdbc:mysql://db1:3307/regdb"_s; });
    row("warning database.host.unused connections/main/host", [](ClusterPlan &p) {
        p.connection().url = u"jdbc:mysql:loadbalance://db1,db2/{database}"_s;
    });
    row("error mysql.host.loopback connections/main/host",
        [](ClusterPlan &p) { p.connection().host = u"localhost"_s; });
    row("error mysql.port.range connections/main/port",
        [](ClusterPlan &p) { p.connection().port = 0; });
    row("error mysql.user.missing connections/main/user",
        [](ClusterPlan &p) { p.connection().user.clear(); });
    row("error mysql.url-options.secret connections/main/urlOptions",
        [](ClusterPlan &p) { p.connection().urlOptions = u"useSSL=false&password=x"_s; });
    row("error database.url.secret databases/local/url", [](ClusterPlan &p) {
        p.databases.local.url = jdbcUrl(p.connection(), u"{database}"_s) + u"&password=x"_s;
    });
    row("error mysql.url-options.secret connections/main/urlOptions", [](ClusterPlan &p) {
        changeDatabaseType(p.connection(), *databaseTypeOfUrl(u"jdbc:sqlserver:"_s));
        p.connection().driverJar = u"mssql-jdbc-12.10.1.jre8.jar"_s;
        p.connection().urlOptions += u";password={a;b&c}"_s;
    });
    row("error mysql.url-options.leading connections/main/urlOptions",
        [](ClusterPlan &p) { p.connection().urlOptions = u"?useSSL=false"_s; });
    row("error mysql.url-options.escaped connections/main/urlOptions",
        [](ClusterPlan &p) { p.connection().urlOptions = u"useSSL=false&amp;a=b"_s; });
    row("error mysql.url-options.malformed connections/main/urlOptions",
        [](ClusterPlan &p) { p.connection().urlOptions = u"useSSL"_s; });
    row("error mysql.url-options.rewrite connections/main/urlOptions",
        [](ClusterPlan &p) { p.connection().urlOptions += u"&rewriteBatchedStatements=true"_s; });
    row("warning mysql.url-options.rewrite-large connections/main/urlOptions", [](ClusterPlan &p) {
        p.product = u"wso2ei-6.1.1"_s;
        minimumHa(p);
        p.connection().urlOptions = u"rewriteBatchedStatements=true"_s;
    });
    row("error mysql.driver.mariadb connections/main/driverJar", [](ClusterPlan &p) {
        p.connection().driverClass = u"org.mariadb.jdbc.Driver"_s;
        p.connection().driverJar = u"/srv/mariadb-java-client-4.0.0.jar"_s;
    });
    row("warning mysql.driver.mariadb-options connections/main/urlOptions", [](ClusterPlan &p) {
        p.connection().driverClass = u"org.mariadb.jdbc.Driver"_s;
        p.connection().driverJar = u"/srv/mariadb-java-client-2.7.12.jar"_s;
    });
    row("error database.driver-class.other connections/main/driverClass",
        [](ClusterPlan &p) { p.connection().driverClass = u"org.postgresql.Driver"_s; });
    row("warning mysql.driver-class.unknown connections/main/driverClass",
        [](ClusterPlan &p) { p.connection().driverClass = u"com.mysql.Driver"_s; });
    row("warning mysql.driver-class.old-name connections/main/driverClass",
        [](ClusterPlan &p) { p.connection().driverJar = u"mysql-connector-j-8.0.33.jar"_s; });
    row("error mysql.driver-class.too-new connections/main/driverClass",
        [](ClusterPlan &p) { p.connection().driverClass = u"com.mysql.cj.jdbc.Driver"_s; });
    row("error node.database.secret nodes/1/databaseUrl",
        [](ClusterPlan &p) { p.nodes[1].databaseUrl = u"jdbc:mysql://db2/own?password=s3cret"_s; });
    row("error node.like.unknown nodes/1/like",
        [](ClusterPlan &p) { p.nodes[1].templateNodeId = u"gone"_s; });
    row("warning node.like.missing nodes/1/like", [](ClusterPlan &p) {
        for (NodePlan &node : p.nodes)
            node.snapshot = &node == &p.nodes[1] ? QString() : node.id + u".snapshot"_s;
    });
    row("error database.url.secret databases/users/url", [](ClusterPlan &p) {
        p.databases.users.url = u"jdbc:mysql:loadbalance://a,b/u?password=s3cret"_s;
    });
    const auto onSqlServer = [](ClusterPlan &p) {
        changeDatabaseType(p.connection(), *databaseTypeOfUrl(u"jdbc:sqlserver:"_s));
        p.connection().driverJar = u"/srv/mssql-jdbc-12.10.1.jre8.jar"_s;
    };
    row("error database.host.several connections/main/host", [=](ClusterPlan &p) {
        onSqlServer(p);
        p.connection().host = u"db1,db2"_s;
    });
    row("warning database.encryption.unset connections/main/urlOptions", [=](ClusterPlan &p) {
        onSqlServer(p);
        p.connection().urlOptions.clear();
    });
    row("hint database.unsupported connections/main/type", [](ClusterPlan &p) {
        p.connection().host.clear();
        p.connection().url = u"jdbc:db2://db.example:50000/{database}"_s;
        p.connection().driverClass = u"com.ibm.db2.jcc.DB2Driver"_s;
        p.connection().driverJar.clear();
    });
    row("error database.service.missing connections/main/service", [](ClusterPlan &p) {
        changeDatabaseType(p.connection(),
                           *std::ranges::find(databaseTypes(), "oracle"_L1, &DatabaseType::name));
        p.connection().driverJar = u"/srv/ojdbc8.jar"_s;
    });
    row("hint mysql.driver-jar.missing connections/main/driverJar",
        [](ClusterPlan &p) { p.connection().driverJar.clear(); });
    row("error mysql.driver-jar.not-a-jar connections/main/driverJar",
        [](ClusterPlan &p) { p.connection().driverJar = u"/srv/connector.zip"_s; });
    row("error database.name.missing databases/metrics/name",
        [](ClusterPlan &p) { p.databases.metrics.name.clear(); });
    row("error database.event-store.missing databases/eventStore/name", [](ClusterPlan &p) {
        p.eventStore = {};
        p.eventStore.kind = EventStoreKind::Database;
    });
    row("error database.embedded databases/registry/name",
        [](ClusterPlan &p) { p.databases.registry = {.isEmbedded = true}; });
    row("error database.name.invalid databases/users/name",
        [](ClusterPlan &p) { p.databases.users.name = u"user`db"_s; });
    row("hint database.name.shared databases/registry/name",
        [](ClusterPlan &p) { p.databases.registry.name = p.databases.users.name; });

    const auto ofApiManager = [](ClusterPlan &p) {
        p.product = u"wso2am-analytics-2.1.0"_s;
        minimumHa(p);
    };
    row("error database.name.missing databases/statistics/name", [ofApiManager](ClusterPlan &p) {
        ofApiManager(p);
        p.databases.statistics = {};
    });
    row("hint registry.config-path registry/configPath", [ofApiManager](ClusterPlan &p) {
        ofApiManager(p);
        p.registry.configPath.clear();
    });

    row("error hbase.quorum.empty eventStore/zookeeperQuorum",
        [](ClusterPlan &p) { p.eventStore.zookeeperQuorum.clear(); });
    row("error hbase.quorum.invalid eventStore/zookeeperQuorum",
        [](ClusterPlan &p) { p.eventStore.zookeeperQuorum[1] += u":2181"_s; });
    row("warning hbase.quorum.duplicate eventStore/zookeeperQuorum",
        [](ClusterPlan &p) { p.eventStore.zookeeperQuorum[1] = p.eventStore.zookeeperQuorum[0]; });
    row("hint hbase.quorum.even eventStore/zookeeperQuorum",
        [](ClusterPlan &p) { p.eventStore.zookeeperQuorum.removeLast(); });
    row("error hbase.zookeeper-port.range eventStore/zookeeperPort",
        [](ClusterPlan &p) { p.eventStore.zookeeperPort = 0; });
    row("error hbase.master.format eventStore/hbaseMaster",
        [](ClusterPlan &p) { p.eventStore.hbaseMaster = u"hbase1.example.com"_s; });
    row("error hdfs.missing eventStore/hdfs", [](ClusterPlan &p) { p.eventStore.hdfs.clear(); });
    row("error hdfs.format eventStore/hdfs",
        [](ClusterPlan &p) { p.eventStore.hdfs = u"hbase1.example.com:9000"_s; });
    row("hint hdfs.unused eventStore/hdfs", [](ClusterPlan &p) { p.product = u"wso2das-3.1.0"_s; });
    row("error hdfs.data-dir.not-absolute eventStore/dfsDataDir",
        [](ClusterPlan &p) { p.eventStore.dfsDataDir = u"dfs/data"_s; });
    row("warning hosts.unlisted eventStore/zookeeperQuorum",
        [](ClusterPlan &p) { p.eventStore.zookeeperQuorum.last() = u"hbase3"_s; });
    row("error hosts.name.invalid hosts/a b", [](ClusterPlan &p) {
        p.hosts.append({u"a b"_s, u"10.0.0.1"_s});
    });
    row("error hosts.name.duplicate hosts/hbase1.example.com", [](ClusterPlan &p) {
        p.hosts.append({p.hosts.first().name, u"10.0.0.1"_s});
    });
    row("error hosts.address.invalid hosts/hbase1.example.com",
        [](ClusterPlan &p) { p.hosts.first().address = u"192.0.2"_s; });
    row("error hosts.address.loopback hosts/hbase1.example.com",
        [](ClusterPlan &p) { p.hosts.first().address = u"127.0.0.1"_s; });
    row("warning key.mistyped nodes/1/heapsize",
        [](ClusterPlan &p) { p.nodes[1].unknownKeys.insert(u"heapsize"_s, u"4g"_s); });

    row("hint sync.none deploymentSync/kind",
        [](ClusterPlan &p) { p.deploymentSync.kind = SyncKind::None; });
    row("error sync.url.missing deploymentSync/url",
        [](ClusterPlan &p) { p.deploymentSync.url.clear(); });
    row("error sync.url.no-scheme deploymentSync/url",
        [](ClusterPlan &p) { p.deploymentSync.url = u"svn.example.com/das"_s; });
    row("error sync.url.svn-ssh deploymentSync/url",
        [](ClusterPlan &p) { p.deploymentSync.url = u"svn+ssh://svn.example.com/das"_s; });
    row("error sync.url.scheme deploymentSync/url",
        [](ClusterPlan &p) { p.deploymentSync.url = u"git://svn.example.com/das"_s; });
    row("error sync.url.placeholder deploymentSync/url",
        [](ClusterPlan &p) { p.deploymentSync.url = u"http://xxx.xx.x/svn/das300rc_repo"_s; });
    row("error sync.url.credentials deploymentSync/url",
        [](ClusterPlan &p) { p.deploymentSync.url = u"http://das:x@svn.example.com/das"_s; });
    row("warning sync.user.missing deploymentSync/user",
        [](ClusterPlan &p) { p.deploymentSync.user.clear(); });
    row("error sync.commit-node.missing deploymentSync/autoCommitNode",
        [](ClusterPlan &p) { p.deploymentSync.autoCommitNode.clear(); });
    row("error sync.commit-node.unknown deploymentSync/autoCommitNode",
        [](ClusterPlan &p) { p.deploymentSync.autoCommitNode = u"receiver9"_s; });
    row("warning sync.commit-node.not-a-receiver deploymentSync/autoCommitNode",
        [](ClusterPlan &p) { p.deploymentSync.autoCommitNode = u"indexer1"_s; });
    row("error ssh.port.range ssh/port", [](ClusterPlan &p) { p.ssh.port = 65536; });
    row("error ssh.name.invalid ssh/user",
        [](ClusterPlan &p) { p.ssh.user = u"-oProxyCommand=x"_s; });
    row("error ssh.name.invalid ssh/jumpHost", [](ClusterPlan &p) { p.ssh.jumpHost = u"a b"_s; });
    row("error ssh.name.invalid ssh/owner", [](ClusterPlan &p) { p.ssh.owner = u"{{x}}"_s; });
    row("hint sync.client-jars.missing deploymentSync/clientJars",
        [](ClusterPlan &p) { p.deploymentSync.clientJars.clear(); });
    row("warning sync.client-jars.incomplete deploymentSync/clientJars",
        [](ClusterPlan &p) { p.deploymentSync.clientJars.removeLast(); });

    row("error spark.master-count.too-many spark/masterCount",
        [](ClusterPlan &p) { p.spark.masterCount = 3; });
    row("error spark.master-count.too-few spark/masterCount",
        [](ClusterPlan &p) { p.spark.masterCount = 0; });
    row("hint spark.master-count.single spark/masterCount",
        [](ClusterPlan &p) { p.spark.masterCount = 1; });
    row("error spark.symbolic-link.not-absolute spark/symbolicLink",
        [](ClusterPlan &p) { p.spark.symbolicLink = u"home/link"_s; });
    row("error spark.symbolic-link.missing spark/symbolicLink", [](ClusterPlan &p) {
        p.spark.symbolicLink.clear();
        p.nodes[3].home = u"/srv/das"_s;
    });
    row("hint spark.home.different nodes/2/home",
        [](ClusterPlan &p) { p.nodes[3].home = u"/srv/das"_s; });
    row("error spark.symbolic-link.is-home spark/symbolicLink",
        [](ClusterPlan &p) { p.spark.symbolicLink = p.nodes[0].home; });
    row("warning spark.symbolic-link.shared spark/symbolicLink", [](ClusterPlan &p) {
        p.nodes[3].ip = p.nodes[2].ip;
        p.nodes[3].home = u"/srv/das"_s;
        p.nodes[3].port = 4001;
        p.nodes[3].portOffset = 1;
    });

    row("error text.placeholder cluster/domain",
        [](ClusterPlan &p) { p.cluster.domain = u"${domain}"_s; });
    row("error text.control-character connections/main/user",
        [](ClusterPlan &p) { p.connection().user = u"root\n"_s; });
    row("error text.blanks connections/main/user",
        [](ClusterPlan &p) { p.connection().user = u" root"_s; });
}

void TestRules::each_mistake_is_reported_and_its_fix_resolves_it()
{
    QFETCH(QString, line);
    QFETCH(Change, change);
    ClusterPlan plan = goodPlan();
    change(plan);
    const QList<Issue> issues = issuesOf(plan);
    QStringList lines = linesOf(issues);
    if (plan.pattern == Pattern::MinimumHa && line != kSplitBrain)
        lines.removeAll(kSplitBrain); // such a plan has it always
    QCOMPARE(lines, QStringList{line});

    const auto found = std::ranges::find(issues, line.section(u' ', 1, 1), &Issue::id);
    QVERIFY(!found->message.isEmpty());
    QVERIFY(!found->message.endsWith(u'.'));
    QVERIFY(!found->fix.label.isEmpty());
    if (!found->fix.apply)
        return;
    found->fix.apply(plan);
    QVERIFY2(!linesOf(issuesOf(plan)).contains(line), qPrintable(found->fix.label));
}

/// Every built-in profile comes in every pattern, so this rule needs one of its own.
void TestRules::unsupported_pattern_is_reported()
{
    ProductProfile profile = *profileById(u"wso2das-3.0.0");
    profile.patterns = {Pattern::MinimumHa};
    ClusterPlan plan = goodPlan();
    const QList<Issue> issues = validate(plan, &profile);
    QCOMPARE(linesOf(issues), QStringList{u"error pattern.unsupported pattern"_s});
    issues.first().fix.apply(plan);
    QVERIFY(plan.pattern == Pattern::MinimumHa);
}

void TestRules::mistyped_ip_address_is_not_accepted_as_a_host_name()
{
    ClusterPlan plan = goodPlan();
    plan.connection().host = u"192.0.2.530"_s;
    QCOMPARE(linesOf(issuesOf(plan)),
             QStringList{u"error mysql.host.invalid connections/main/host"_s});
    plan = goodPlan();
    plan.hosts.append({u"192.0.2.172"_s, u"192.0.2.167"_s});
    QCOMPARE(linesOf(issuesOf(plan)), QStringList{u"error hosts.name.invalid hosts/192.0.2.172"_s});
}

/// ~ is another folder for each account.
void TestRules::home_starting_with_a_tilde_is_not_absolute()
{
    ClusterPlan plan = goodPlan();
    plan.nodes[0].home = u"~/das"_s;
    const QList<Issue> issues = issuesOf(plan);
    QCOMPARE(linesOf(issues), QStringList{u"error node.home.not-absolute nodes/0/home"_s});
    QVERIFY(!issues.first().fix.apply);
}

void TestRules::every_rule_has_a_test_row()
{
    if (m_covered.isEmpty())
        QSKIP("needs the rows of each_mistake_is_reported_and_its_fix_resolves_it");
    m_covered.insert(u"pattern.unsupported"_s);     // has the test above
    m_covered.insert(u"security.admin-password"_s); // It needs a pack, so tst_packrules has it.
    // What jars hold is a matter of tst_jars.
    m_covered +=
        {u"jar.unreadable"_s, u"mysql.driver-jar.not-a-driver"_s, u"sync.client-jars.no-bundle"_s};
    // The rules about the plan's keystore are tested in tst_keyscommand.
    for (const QString &id : ruleIds())
        QVERIFY2(isPackContentRule(id) || id.startsWith("keystore."_L1) || m_covered.contains(id),
                 qPrintable(id + u" has no row"_s));
}

void TestRules::rule_ids_are_unique()
{
    QStringList ids = ruleIds();
    QCOMPARE(ids.removeDuplicates(), 0);
}

/// Its correction would have changed nothing.
void TestRules::committer_sharing_the_id_of_a_receiver_is_not_an_issue()
{
    ClusterPlan plan = goodPlan();
    plan.nodes[2].id = plan.nodes[0].id;
    plan.nodes.move(2, 0);
    plan.deploymentSync.autoCommitNode = plan.nodes[0].id;
    QVERIFY(!plan.nodes[0].roles.testFlag(Role::Receiver));
    QVERIFY(linesOf(issuesOf(plan)).filter(u"sync.commit-node"_s).isEmpty());
}

void TestRules::committer_is_not_an_issue_without_receivers()
{
    ClusterPlan plan = goodPlan();
    for (NodePlan &node : plan.nodes)
        node.roles.setFlag(Role::Receiver, false);
    QVERIFY(linesOf(issuesOf(plan)).filter(u"sync.commit-node"_s).isEmpty());
}

void TestRules::issues_are_sorted_by_severity_then_plan_order()
{
    ClusterPlan plan = goodPlan();
    plan.source.clear();
    plan.nodes[1].ip.clear();
    plan.nodes[0].hostName.clear();
    plan.connection().user.clear();
    plan.deploymentSync.user.clear();
    QCOMPARE(linesOf(issuesOf(plan)),
             (QStringList{u"error mysql.user.missing connections/main/user"_s,
                          u"error node.ip.missing nodes/1/ip"_s,
                          u"warning sync.user.missing deploymentSync/user"_s,
                          u"warning node.host-name.missing nodes/0/hostName"_s,
                          u"hint source.missing source"_s}));
}

void TestRules::plan_with_an_unknown_product_is_still_checked()
{
    ClusterPlan plan = goodPlan();
    plan.product = u"other"_s;
    plan.nodes[0].ip = u"127.0.0.1"_s;
    plan.nodes[4].port = 0;
    QCOMPARE(linesOf(issuesOf(plan)), (QStringList{u"error product.unsupported product"_s,
                                                   u"error node.ip.loopback nodes/0/ip"_s,
                                                   u"error node.port.range nodes/4/port"_s}));
}

void TestRules::nodes_may_share_a_loopback_address_other_than_the_first()
{
    const auto isRejected = [](const QString &first, const QString &others) {
        ClusterPlan plan = goodPlan();
        for (NodePlan &node : plan.nodes)
            node.ip = others;
        plan.nodes[0].ip = first;
        return linesOf(issuesOf(plan)).contains(u"error node.ip.loopback nodes/0/ip"_s);
    };
    QVERIFY(!isRejected(u"127.0.0.2"_s, u"127.0.0.2"_s));
    QVERIFY(isRejected(u"127.0.0.1"_s, u"127.0.0.1"_s));
    QVERIFY(isRejected(u"127.0.0.2"_s, u"192.0.2.1"_s));
}

void TestRules::empty_plan_reports_missing_values()
{
    const QStringList lines = linesOf(issuesOf({}));
    QVERIFY(lines.contains(u"error cluster.nodes.missing nodes"_s));
    QVERIFY(lines.contains(u"error mysql.host.missing connections/main/host"_s));
}

void TestRules::no_issue_shows_a_password()
{
    ClusterPlan plan = goodPlan();
    plan.connection().urlOptions = u"?password=s3cret&amp;bad"_s;
    plan.deploymentSync.url = u"git://das:s3cret@svn"_s;
    const QList<Issue> issues = issuesOf(plan);
    QVERIFY(issues.size() >= 4);
    for (const Issue &issue : issues)
        QVERIFY(!(issue.message + issue.detail + issue.fix.label).contains("s3cret"_L1));
}

void TestRules::fixes_separate_the_ports_of_nodes_on_one_host()
{
    ClusterPlan plan = samplePlan(Pattern::Custom, u"wso2das-3.1.0"_s);
    for (NodePlan &node : plan.nodes) {
        node.ip = u"192.0.2.21"_s;
        node.home = u"/opt/"_s + node.id;
    }
    // Each fix is offered for one node; taken one by one they lead to a cluster without errors.
    for (int step = 0; step < 20; ++step) {
        const QList<Issue> issues = issuesOf(plan);
        if (issues.isEmpty() || issues.first().severity != Severity::Error)
            break;
        QVERIFY2(issues.first().fix.apply, qPrintable(issues.first().message));
        issues.first().fix.apply(plan);
    }
    for (const Issue &issue : issuesOf(plan))
        QVERIFY2(issue.severity != Severity::Error, qPrintable(issue.message));
    QCOMPARE(plan.nodes[0].portOffset, 0);
}

QTEST_GUILESS_MAIN(TestRules)
#include "tst_rules.moc"
