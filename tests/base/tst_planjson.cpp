#include "base/plan/planjson.h"

#include "base/plan/databases.h"
#include "base/plan/sampleplan.h"
#include "base/support/fileio.h"
#include "support/guideplan.h"
#include "support/resultmacros.h"
#include "support/stock.h"
#include "support/testmain.h"

#include <QJsonArray>
#include <QJsonDocument>

using namespace Qt::StringLiterals;

namespace das::tst_planjson {

namespace {

/// Returns the sample plan in version 1 of the file format, which must still be read and checked.
QByteArray sampleJson()
{
    static const Result<QByteArray> json =
        readFile(test::testSourcesFolder() + u"/data/plans/version1.dasplan"_s);
    return json.value();
}

QByteArray sampleJsonWith(const QByteArray &before, const QByteArray &after)
{
    QByteArray json = sampleJson();
    const qsizetype position = json.indexOf(before);
    if (position < 0)
        qFatal("the sample has no %s", before.constData());
    return json.replace(position, before.size(), after);
}

/// Returns the sample plan's JSON without the first line that contains `start`.
QByteArray sampleJsonWithout(const QByteArray &start)
{
    const QByteArray json = sampleJson();
    const qsizetype position = json.indexOf(start);
    if (position < 0)
        qFatal("the sample has no %s", start.constData());
    const qsizetype begin = json.lastIndexOf('\n', position) + 1;
    return json.left(begin) + json.mid(json.indexOf('\n', position) + 1);
}

} // namespace

class TestPlanJson : public QObject {
    Q_OBJECT

private slots:
    void plan_round_trips_through_json_data();
    void plan_round_trips_through_json();
    void keys_are_written_in_a_fixed_order();
    void version_1_plan_gets_one_connection_named_mysql();
    void version_2_plan_with_every_key_is_read_whole();
    void event_store_may_be_called_mysql_in_versions_1_and_2();
    void invalid_version_2_content_is_refused_data();
    void invalid_version_2_content_is_refused();
    void unknown_keys_are_kept_at_every_level();
    void invalid_plan_is_refused_with_its_line_data();
    void invalid_plan_is_refused_with_its_line();
    void optional_keys_may_be_absent_data();
    void optional_keys_may_be_absent();
    void duplicate_host_names_round_trip();
    void byte_order_mark_is_accepted();
};

void TestPlanJson::plan_round_trips_through_json_data()
{
    QTest::addColumn<ClusterPlan>("plan");
    for (const Pattern pattern : {Pattern::FullyDistributed, Pattern::MinimumHa, Pattern::Custom})
        for (const QString &product : {u"wso2das-3.0.0"_s, u"wso2das-3.1.0"_s, u"wso2ei-6.1.1"_s})
            QTest::addRow("%s %s", qPrintable(patternName(pattern)), qPrintable(product))
                << samplePlan(pattern, product);
    QTest::newRow("empty plan") << ClusterPlan{};

    ClusterPlan unusualPlan = samplePlan(Pattern::Custom, u"wso2das-3.1.0"_s);
    unusualPlan.connection().host = u"\"\\/\t\u00e9\U0001F600\u2028"_s;
    unusualPlan.connection().port = -1;
    unusualPlan.deploymentSync.clientJars = {u"a.jar"_s, u"b.jar"_s};
    unusualPlan.deploymentSync.appendTenantId = false;
    QTest::newRow("quotes, control and astral characters") << unusualPlan;
}

void TestPlanJson::plan_round_trips_through_json()
{
    QFETCH(ClusterPlan, plan);
    const QByteArray json = planToJson(plan);
    const Result<ClusterPlan> parsed = planFromJson(json, u"x.dasplan"_s);
    QVERIFY_OK(parsed);
    QVERIFY(*parsed == plan);
    QCOMPARE(planToJson(*parsed), json);
    QVERIFY(json.endsWith("}\n"));
}

void TestPlanJson::keys_are_written_in_a_fixed_order()
{
    const QByteArrayList keys = {"format",
                                 "version",
                                 "product",
                                 "pattern",
                                 "source",
                                 "connections",
                                 "main",
                                 "type",
                                 "host",
                                 "port",
                                 "user",
                                 "urlOptions",
                                 "driverClass",
                                 "driverJar",
                                 "databases",
                                 "users",
                                 "connection",
                                 "name",
                                 "registry",
                                 "metrics",
                                 "processedData",
                                 "local",
                                 "eventStore",
                                 "kind",
                                 "hbaseMaster",
                                 "zookeeperQuorum",
                                 "zookeeperPort",
                                 "znodeParent",
                                 "hdfs",
                                 "dfsDataDir",
                                 "hosts",
                                 "deploymentSync",
                                 "kind",
                                 "url",
                                 "user",
                                 "appendTenantId",
                                 "autoCommitNode",
                                 "clientJars",
                                 "cluster",
                                 "domain",
                                 "spark",
                                 "masterCount",
                                 "symbolicLink",
                                 "nodes",
                                 "id",
                                 "roles",
                                 "ip",
                                 "port",
                                 "portOffset",
                                 "hostName",
                                 "managementHostName",
                                 "database",
                                 "home"};
    const QByteArray json = planToJson(samplePlan(Pattern::FullyDistributed, u"wso2das-3.0.0"_s));
    qsizetype position = 0;
    for (const QByteArray &key : keys) {
        position = json.indexOf("  \"" + key + "\": ", position);
        QVERIFY2(position >= 0, key.constData());
        ++position;
    }
}

void TestPlanJson::version_1_plan_gets_one_connection_named_mysql()
{
    ClusterPlan plan =
        test::samplePlanWithWso2GuideHomes(Pattern::FullyDistributed, u"wso2das-3.0.0"_s);
    plan.cluster.failoverSeconds = 0;
    plan.eventProcessor.persistsState = true;
    plan.connection().name = u"mysql"_s;
    plan.connection().urlOptions.clear();
    plan.deploymentSync.url.replace("https:"_L1, "http:"_L1);
    plan.deploymentSync.allowsPlainHttp = plan.cluster.closesEventPorts = true;
    plan.security.closesSparkPage = plan.security.closesUnusedServers = true;
    for (const SharedDatabase &shared : sharedDatabases())
        if (shared.isNeededBy(plan))
            (plan.databases.*shared.member).connection = u"mysql"_s;
    plan.databases.local.connection = u"mysql"_s;
    const Result<ClusterPlan> parsed = planFromJson(sampleJson(), u"x.dasplan"_s);
    QVERIFY_OK(parsed);
    QCOMPARE(planToJson(*parsed), planToJson(plan));
    QVERIFY(*parsed == plan);
}

void TestPlanJson::version_2_plan_with_every_key_is_read_whole()
{
    const QByteArray json =
        readFile(test::testSourcesFolder() + u"/data/plans/version2.dasplan"_s).value();
    const Result<ClusterPlan> plan = planFromJson(json, u"x.dasplan"_s);
    QVERIFY_OK(plan);
    // Format 3 adds keys to these objects, and keeps all others as they are.
    QJsonObject expected = QJsonDocument::fromJson(json).object();
    const auto add = [&expected](const QString &section, const QVariantMap &members) {
        QVariantMap values = expected[section].toObject().toVariantMap();
        values.insert(members);
        expected[section] = QJsonObject::fromVariantMap(values);
    };
    expected[u"version"_s] = 3;
    add(u"cluster"_s, {{u"exists"_s, true}});
    add(u"deploymentSync"_s, {{u"allowPlainHttp"_s, true}});
    add(u"security"_s, {{u"ownClusterLogin"_s, false},
                        {u"closeSparkPage"_s, false}, // The plan has an imported node.
                        {u"closeUnusedServers"_s, false},
                        {u"closeJmx"_s, false},
                        {u"closePlainHttp"_s, false},
                        {u"privateFiles"_s, false}});
    QCOMPARE(QJsonDocument::fromJson(planToJson(*plan)).object(), expected);
}

void TestPlanJson::event_store_may_be_called_mysql_in_versions_1_and_2()
{
    const QByteArray version2 =
        readFile(test::testSourcesFolder() + u"/data/plans/version2.dasplan"_s).value();
    for (QByteArray json : {sampleJson(), version2}) {
        const Result<ClusterPlan> plan = planFromJson(json.replace("\"hbase\"", "\"mysql\""), {});
        QVERIFY_OK(plan);
        QCOMPARE(plan->eventStore.kind, EventStoreKind::Database);
    }
}

void TestPlanJson::invalid_version_2_content_is_refused_data()
{
    QTest::addColumn<QByteArray>("before");
    QTest::addColumn<QByteArray>("after");
    QTest::addColumn<QString>("error");
    const auto addRow = [](const char *name, const char *before, const char *after,
                           const QString &error) {
        QTest::newRow(name) << QByteArray(before) << QByteArray(after) << error;
    };
    addRow("no connection", "\"main\": {", "\"main\": {}, \"rest\": {",
           u"connections/main/type: is missing"_s);
    addRow("unsupported database type", "\"type\": \"mysql\"", "\"type\": \"db2\"",
           u"9: connections/main/type: \"db2\" is not valid; use \"mysql\""_s);
    addRow("port as text", "3306", "\"3306\"",
           u"11: connections/main/port: must be a whole number"_s);
    addRow("database as text", "\"local\": {", "\"local\": \"x\", \"rest\": {",
           u"databases/local: must be a JSON object: {...}"_s);
    addRow("unsupported embedded database", "\"name\": \"userdb\"", "\"type\": \"derby\"",
           u"21: databases/users/type: \"derby\" is not valid; use \"h2\""_s);
    addRow("external master", "\"masterCount\"", "\"master\": \"http://x\", \"masterCount\"",
           u"spark/master: \"http://x\" is not valid; use \"spark://host:port\""_s);
    addRow("pool setting mistyped", "\"driverJar\"", "\"pool\": {\"maxactive\": 80}, \"driverJar\"",
           u"connections/main/pool/maxactive: unknown key. Did you mean \"maxActive\"?"_s);
    addRow("pool setting of another type", "\"driverJar\"",
           "\"pool\": {\"maxAge\": \"1h\"}, \"driverJar\"",
           u"connections/main/pool/maxAge: must be a whole number"_s);
    addRow("pool without connections", "\"driverJar\"",
           "\"pool\": {\"maxActive\": 0}, \"driverJar\"",
           u"connections/main/pool/maxActive: is out of range"_s);
    addRow("pool setting with a placeholder", "\"driverJar\"",
           "\"pool\": {\"validationQuery\": \"${x}\"}, \"driverJar\"",
           u"connections/main/pool/validationQuery: must be one line of text without ${"_s);
    addRow("empty znode", "\"/hbase\"", "\"\"",
           u"eventStore/znodeParent: \"\" is not valid; use \"/hbase\""_s);
    addRow("unknown connection", "\"connection\": \"main\"", "\"connection\": \"x\"",
           u"20: databases/users/connection: \"x\" is not valid; use main"_s);
    addRow("password", "\"name\": \"userdb\"", "\"password\": \"s3cret\"",
           u"21: databases/users/password: a plan cannot contain a password"_s);
    addRow("unknown membership scheme", "\"domain\":", "\"membership\": \"aws\", \"domain\":",
           u"cluster/membership: \"aws\" is not valid; use \"wka\" or \"keep\""_s);
}

void TestPlanJson::invalid_version_2_content_is_refused()
{
    QFETCH(QByteArray, before);
    QFETCH(QByteArray, after);
    QFETCH(QString, error);
    QByteArray json = planToJson(samplePlan(Pattern::FullyDistributed, u"wso2das-3.0.0"_s));
    const qsizetype position = json.indexOf(before);
    QVERIFY(position >= 0);
    const Result<ClusterPlan> parsed =
        planFromJson(json.replace(position, before.size(), after), u"x.dasplan"_s);
    QVERIFY_ERROR(parsed, error);
    QVERIFY(!parsed.error().message.contains("s3cret"_L1));
}

void TestPlanJson::unknown_keys_are_kept_at_every_level()
{
    const QJsonObject unknownJsonFields{{u"note"_s, u"keep me"_s},
                                        {u"many"_s, QJsonArray{1, 0.1, true, QJsonValue::Null}},
                                        {u"big"_s, Q_INT64_C(9007199254740993)},
                                        {u"inner"_s, QJsonObject{{u"a"_s, 1}}}};
    ClusterPlan plan = samplePlan(Pattern::MinimumHa, u"wso2das-3.1.0"_s);
    for (QJsonObject *unknownKeys :
         {&plan.unknownKeys, &plan.connection().unknownKeys, &plan.databases.unknownKeys,
          &plan.eventStore.unknownKeys, &plan.deploymentSync.unknownKeys, &plan.cluster.unknownKeys,
          &plan.spark.unknownKeys, &plan.nodes[0].unknownKeys, &plan.nodes[1].unknownKeys})
        *unknownKeys = unknownJsonFields;
    plan.cluster.wellKnownMembers = Role::Receiver;
    plan.cluster.usesSecureVault = true;
    plan.cluster.loadBalancerHostName = u"das.example.com"_s;
    plan.cluster.timeZone = u"Europe/Berlin"_s;
    const QByteArray json = planToJson(plan);
    const Result<ClusterPlan> parsed = planFromJson(json, u"x.dasplan"_s);
    QVERIFY_OK(parsed);
    QVERIFY(*parsed == plan);
    QCOMPARE(json.count("9007199254740993"), 9);
    QVERIFY(json.lastIndexOf("\"note\"") > json.lastIndexOf("\"home\""));
}

void TestPlanJson::invalid_plan_is_refused_with_its_line_data()
{
    QTest::addColumn<QByteArray>("json");
    QTest::addColumn<QString>("error");

    const auto addRow = [](const char *name, const QByteArray &json, const QString &error) {
        QTest::newRow(name) << json << u"x.dasplan:"_s + error;
    };
    addRow("no JSON", "port = 4000", u"1: not valid JSON: "_s);
    addRow("empty file", "", u"1: not valid JSON: "_s);
    addRow("comma missing", sampleJsonWith("\"version\": 1,", "\"version\": 1"),
           u"4: not valid JSON: "_s);
    addRow("text after the end", sampleJson() + "\n{}",
           u"not valid JSON: "_s.prepend(QString::number(sampleJson().count('\n') + 2) + u": "_s));
    addRow("NUL byte", QByteArray("{\n\0}", 4), u"2: not valid JSON: it contains a NUL byte"_s);
    addRow("not UTF-8", sampleJsonWith("192.0.2.53", "\xff"),
           u"8: not valid JSON: save the file as UTF-8"_s);
    addRow("too deep", QByteArray(100, '['), u"1: not valid JSON: nested too deeply"_s);
    addRow("too long", '"' + QByteArray(100 * 1024 * 1024, 'x') + '"', u"1: is longer than 2 MB"_s);
    addRow("too large a number", sampleJsonWith("3306", "1e999"),
           u"9: not valid JSON: Number too big"_s);
    addRow("many zeros after the decimal point",
           sampleJsonWith("3306", "0." + QByteArray(800, '0')),
           u"9: mysql/port: must be a whole number"_s);
    addRow("number with an exponent", sampleJsonWith("3306", "3306e0"),
           u"9: mysql/port: must be a whole number"_s);
    addRow("no number", sampleJsonWith("3306", "NaN"), u"9: not valid JSON: "_s);
    addRow("infinity", sampleJsonWith("3306", "-Infinity"), u"9: not valid JSON: "_s);
    addRow("beyond 64 bits", sampleJsonWith("3306", "99999999999999999999"),
           u"9: mysql/port: must be a whole number"_s);
    addRow("lone surrogate", sampleJsonWith("192.0.2.53", "\\ud800"), u"8: not valid JSON: "_s);
    addRow("lone surrogate in UTF-8", sampleJsonWith("192.0.2.53", "\xed\xa0\x80"),
           u"8: not valid JSON: "_s);
    addRow("comment", "// a plan\n" + sampleJson(), u"1: not valid JSON: remove the comment"_s);
    addRow("last comma", "{\"a\": [1,\n]}", u"2: not valid JSON: remove the comma before ]"_s);
    addRow("curly quotation marks", "{\n\"a\": “b”}", u"2: not valid JSON: replace “ with"_s);
    addRow("extra comma", sampleJsonWith("\"version\": 1,", "\"version\": 1,,"),
           u"3: not valid JSON: "_s);
    addRow("version as a fraction", sampleJsonWith("\"version\": 1,", "\"version\": 1.0,"),
           u"3: version: must be a whole number"_s);
    addRow("a million levels", QByteArray("{\"a\":").repeated(350'000),
           u"1: not valid JSON: nested too deeply"_s);
    addRow("too many nodes",
           sampleJsonWith("\"nodes\": [", "\"nodes\": [\n" + QByteArray("{},\n").repeated(6000)),
           u"5054: nodes: a cluster can have at most 5000 nodes"_s);
    addRow("a list", "[\n]", u"1: must be a JSON object: {...}"_s);
    addRow("key twice",
           sampleJsonWith("\"source\": \"wso2das-3.0.0.zip\",",
                          "\"source\": \"\",\n\"source\": \"\","),
           u"7: source: duplicate key"_s);
    addRow("unknown key twice",
           sampleJsonWith("\"version\": 1,", "\"version\": 1, \"x\": {\"a\":1,\n\"a\":2},"),
           u"4: x/a: duplicate key"_s);
    addRow("format missing", sampleJsonWithout("\"format\""), u"1: format: is missing"_s);
    addRow("other format", sampleJsonWith("das-setup-plan", "ova"),
           u"2: format: \"ova\" is not valid; use \"das-setup-plan\""_s);
    addRow("later version", sampleJsonWith("\"version\": 1,", "\"version\": 4,"),
           u"3: version: 4 is not supported; this program supports versions up to 3"_s);
    addRow("version as text", sampleJsonWith("\"version\": 1,", "\"version\": \"1\","),
           u"3: version: must be a whole number"_s);
    addRow("version missing", sampleJsonWithout("\"version\""), u"1: version: is missing"_s);
    addRow("pattern unknown", sampleJsonWith("\"fully-distributed\"", "\"big\""),
           u"5: pattern: \"big\" is not valid; use \"fully-distributed\""_s);
    addRow("role unknown",
           sampleJsonWith("\"domain\":", "\"wellKnownMembers\": \"x\", \"domain\":"),
           u"44: cluster/wellKnownMembers: \"x\" is not valid"_s);
    addRow("text as number", sampleJsonWith("\"192.0.2.53\"", "10"),
           u"8: mysql/host: must be text in quotes"_s);
    addRow("number as text", sampleJsonWith("3306", "\"3306\""),
           u"9: mysql/port: must be a whole number"_s);
    addRow("number with a fraction", sampleJsonWith("3306", "3306.5"),
           u"9: mysql/port: must be a whole number"_s);
    addRow("number out of range", sampleJsonWith("3306", "3000000000"),
           u"9: mysql/port: is out of range"_s);
    addRow("null", sampleJsonWith("3306", "null"), u"9: mysql/port: must be a whole number"_s);
    addRow("object as text", sampleJsonWith("\"cluster\": {", "\"cluster\": \"x\", \"rest\": {"),
           u": cluster: must be a JSON object: {...}"_s.prepend(QString::number(
               sampleJson().left(sampleJson().indexOf("\"cluster\"")).count('\n') + 1)));
    addRow("event store unknown", sampleJsonWith("\"hbase\"", "\"cassandra\""),
           u"23: eventStore/kind: \"cassandra\" is not valid; use \"hbase\" or \"database\""_s);
    addRow(
        "quorum as text",
        sampleJsonWith("[\"hbase1.example.com\", \"hbase2.example.com\", \"hbase3.example.com\"]",
                       "\"a,b\""),
        u"25: eventStore/zookeeperQuorum: must be a list [...]"_s);
    addRow("quorum with a number", sampleJsonWith("\"hbase2.example.com\", ", "7, "),
           u"25: eventStore/zookeeperQuorum/1: must be text in quotes"_s);
    addRow("address as number", sampleJsonWith("\"192.0.2.167\"", "1"),
           u"31: hosts/hbase1.example.com: must be text in quotes"_s);
    addRow("synchronizer unknown", sampleJsonWith("\"svn\"", "\"git\""),
           u"36: deploymentSync/kind: \"git\" is not valid; use \"svn\" or \"none\""_s);
    addRow("flag as text",
           sampleJsonWith("\"appendTenantId\": true", "\"appendTenantId\": \"yes\""),
           u"39: deploymentSync/appendTenantId: must be true or false"_s);
    addRow("jar as number", sampleJsonWith("\"clientJars\": []", "\"clientJars\": [1]"),
           u"41: deploymentSync/clientJars/0: must be text in quotes"_s);
    addRow("nodes as object", sampleJsonWith("\"nodes\": [", "\"nodes\": {}, \"rest\": ["),
           u"53: nodes: must be a list [...]"_s);
    addRow("node as text", sampleJsonWith("\"nodes\": [", "\"nodes\": [ \"x\", "),
           u"53: nodes/0: must be a JSON object: {...}"_s);
    addRow("role unknown", sampleJsonWith("[\"receiver\"]", "[\"receiver\", \"worker\"]"),
           u"56: nodes/0/roles/1: must be \"receiver\", \"indexer\""_s);
    addRow("port of a node as text", sampleJsonWith("\"port\": 4000", "\"port\": \"4000\""),
           u"58: nodes/0/port: must be a whole number"_s);
    addRow(
        "password",
        sampleJsonWith("\"user\": \"root\",", "\"user\": \"root\", \"password\": \"s3cret\","),
        u"10: mysql/password: a plan cannot contain a password; remove it, and enter it in the window, or use --secrets"_s);
    addRow("password of a node",
           sampleJsonWith("\"portOffset\": 0,", "\"portOffset\": 0, \"svnPassword\": \"s3cret\","),
           u"59: nodes/0/svnPassword: a plan cannot contain a password"_s);
    for (const char *key : {"product", "pattern", "host", "user", "users", "registry", "metrics",
                            "processedData", "url", "appendTenantId", "autoCommitNode",
                            "masterCount", "id", "roles", "ip", "hostName", "managementHostName"})
        QTest::addRow("%s missing", key) << sampleJsonWithout(QByteArray("\"") + key + "\":")
                                         << QLatin1StringView(key) + u": is missing"_s;
}

void TestPlanJson::invalid_plan_is_refused_with_its_line()
{
    QFETCH(QByteArray, json);
    QFETCH(QString, error);
    const Result<ClusterPlan> parsed = planFromJson(json, u"x.dasplan"_s);
    QVERIFY_ERROR(parsed, error);
    QVERIFY(!parsed.error().message.contains("s3cret"_L1));
    QVERIFY(parsed.error().line > 0);
}

void TestPlanJson::optional_keys_may_be_absent_data()
{
    QTest::addColumn<QByteArray>("json");
    QTest::newRow("source") << sampleJsonWithout("\"source\"");
    QTest::newRow("urlOptions") << sampleJsonWithout("\"urlOptions\"");
    QTest::newRow("driverJar") << sampleJsonWithout("\"driverJar\"");
    QTest::newRow("hdfs") << sampleJsonWithout("\"hdfs\"");
    QTest::newRow("symbolicLink") << sampleJsonWithout("\"masterCount\"")
                                         .replace("\"symbolicLink\": \"/home/das_symlink\"",
                                                  "\"masterCount\": 2");
    QTest::newRow("portOffset") << sampleJsonWithout("\"portOffset\"");
    QTest::newRow("clientJars") << sampleJsonWith("\"receiver1\",\n    \"clientJars\": []",
                                                  "\"receiver1\"");
    QTest::newRow("event store database with hbase")
        << sampleJsonWith("\"analytics_processed_data_store\",\n      \"eventStore\": \"\"",
                          "\"analytics_processed_data_store\"");
}

void TestPlanJson::optional_keys_may_be_absent()
{
    QFETCH(QByteArray, json);
    QVERIFY(json != sampleJson());
    QVERIFY_OK(planFromJson(json, u"x.dasplan"_s));
}

void TestPlanJson::duplicate_host_names_round_trip()
{
    ClusterPlan plan = samplePlan(Pattern::FullyDistributed, u"wso2das-3.0.0"_s);
    plan.hosts = {{u"a"_s, u"10.0.0.1"_s}, {u"a"_s, u"10.0.0.2"_s}, {u"password"_s, QString()}};
    const Result<ClusterPlan> parsed = planFromJson(planToJson(plan), u"x.dasplan"_s);
    QVERIFY_OK(parsed);
    QVERIFY(parsed->hosts == plan.hosts);
}

void TestPlanJson::byte_order_mark_is_accepted()
{
    QVERIFY_OK(planFromJson("\xEF\xBB\xBF" + sampleJson(), u"x.dasplan"_s));
    QVERIFY_ERROR(planFromJson("\xEF\xBB\xBF[\n}", u"x.dasplan"_s), u"x.dasplan:2: "_s);
}

const test::Registration<TestPlanJson> registration;

} // namespace das::tst_planjson

#include "tst_planjson.moc"
