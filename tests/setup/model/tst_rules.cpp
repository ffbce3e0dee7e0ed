#include "base/pack/jardownloads.h"
#include "base/plan/planjson.h"
#include "base/plan/planvalues.h"
#include "base/plan/sampleplan.h"
#include "base/profile/profilecatalog.h"
#include "setup/rules/validate.h"
#include "support/planmistakes.h"
#include "support/rulerows.h"
#include "support/testmain.h"

#include <QSet>
#include <QTest>

#include <functional>

using namespace Qt::StringLiterals;

namespace das::tst_rules {

using test::Mistake;
using test::mistakes;
using test::PlanMutation;
using test::planWithoutIssues;

namespace {

QList<Issue> validatePlan(const ClusterPlan &plan)
{
    return validate(plan, profileById(plan.product));
}

/// Returns a line such as "error node.ip.loopback nodes/0/ip" for each issue.
QStringList issueLines(const QList<Issue> &issues)
{
    QStringList lines;
    for (const Issue &issue : issues)
        lines.append(severityName(issue.severity) + u' ' + issue.id + u' ' + issue.where);
    return lines;
}

const QString kSplitBrainHint = u"hint pattern.minimum-ha.split-brain pattern"_s;

} // namespace

class TestRules : public QObject {
    Q_OBJECT

private slots:
    void each_profile_has_a_product_family()
    {
        for (const ProductProfile &profile : builtInProfiles())
            QVERIFY2(productFamily(profile.id) != ProductFamily::Unknown, qPrintable(profile.id));
    }

    void fully_qualified_names_need_no_hosts_table()
    {
        ClusterPlan plan = planWithoutIssues();
        plan.eventStore.hbaseMaster = u"hadoop1.example.com:60000"_s;
        QCOMPARE(issueLines(validatePlan(plan)), QStringList());
    }

    void hosts_of_the_quorum_may_have_ports_and_any_case()
    {
        ClusterPlan plan = planWithoutIssues();
        plan.eventStore.zookeeperQuorum = {u"zk1:2182"_s, u"ZK1:2183"_s, u"zk1"_s};
        plan.hosts += {{.name = u"Zk1"_s, .address = u"10.0.0.1"_s},
                       {.name = u"zk1"_s, .address = u"10.0.0.1"_s}};
        QCOMPARE(issueLines(validatePlan(plan)), QStringList());
    }

    void remark_field_survives_loading_and_saving_a_plan()
    {
        const QByteArray remarkJsonField = R"("remark": "The password stays in ${db.password}")";
        const QByteArray json =
            '{' + remarkJsonField + ',' + planToJson(planWithoutIssues()).sliced(1);
        const Result<ClusterPlan> plan = planFromJson(json, {});
        QVERIFY(plan.has_value());
        QCOMPARE(issueLines(validatePlan(*plan)), QStringList{u"hint key.unknown remark"_s});
        QVERIFY(planToJson(*plan).contains(remarkJsonField));
    }

    void ssh_settings_are_valid_and_saved_only_if_set()
    {
        ClusterPlan plan = planWithoutIssues();
        QVERIFY(!planToJson(plan).contains("\"ssh\""));
        plan.ssh = {
            u"admin"_s, 2222, u"~/my keys/id"_s, u"me@[2001:db8::1]:22"_s, u"wso2"_s, false, false,
            90,         {}};
        QCOMPARE(issueLines(validatePlan(plan)), QStringList());
        QVERIFY(planFromJson(planToJson(plan), {}).value().ssh == plan.ssh);
    }

    void users_among_statistics_are_reported_on_mysql()
    {
        const QString line = u"warning database.statistics.users databases/statistics/name"_s;
        ClusterPlan plan = samplePlan(Pattern::MinimumHa, u"wso2am-analytics-2.2.0"_s);
        plan.databases.statistics.name = plan.databases.processedData.name;
        QVERIFY(!issueLines(validatePlan(plan)).contains(line));
        plan.databases.statistics.name = plan.databases.users.name;
        QVERIFY(issueLines(validatePlan(plan)).contains(line));
        changeDatabaseType(plan.connection(), *databaseTypeOfUrl(u"jdbc:postgresql:"_s));
        QVERIFY(!issueLines(validatePlan(plan)).contains(line));
    }

    void only_malformed_jdbc_urls_are_refused()
    {
        const auto isRefused = [](const char *url, const QString &driverClass = {}) {
            ClusterPlan plan = planWithoutIssues();
            plan.connection().driverClass = driverClass;
            plan.databases.users.url = QString::fromLatin1(url);
            return std::ranges::count(validatePlan(plan), u"database.url.format"_s, &Issue::id) > 0;
        };
        for (const char *url : {"jdbc:mysql:",
                                "jdbc:mysql:/db/a",
                                "jdbc:mysql:db:3306/a",
                                "jdbc:mysql://db:3306",
                                "jdbc:mysql://db/?useSSL=false",
                                "jdbc:mysql://db:33o6/a",
                                "jdbc:postgresql:/db/a",
                                "jdbc:postgresql:db:5432/a",
                                "jdbc:postgresql://db:99999/a",
                                "sqlserver://db;database=a",
                                "jdbc:sqlserver:db;database=a",
                                "jdbc:oracle:thin:db:1521/a",
                                "jdbc:oracle://db/a",
                                "jdbc:mysql://db/a;useSSL=false",
                                "jdbc:mysql://db/a&useSSL=false",
                                "jdbc:msql://db/a",
                                "jdbc:jdbc:mysql://db/a",
                                "jdbc:mariadb://db/a",
                                "jdbc:postgres://db/a",
                                "jdbc:postgresql://db:5432",
                                "jdbc:postgresql://db:5432:a",
                                "jdbc:sqlserver://db:1433/a"})
            QVERIFY2(isRefused(url), url);
        for (const char *url :
             {"jdbc:mysql://[::1]:3306/a", "jdbc:mysql:loadbalance://a:1,b:2/a",
              "jdbc:mysql+srv://db/a", "jdbc:mysql://address=(host=a)(port=1)/a",
              "jdbc:postgresql:a", "jdbc:postgresql://db/", "jdbc:sqlserver://;serverName=db",
              "jdbc:sqlserver://db\\i;database=a", "jdbc:oracle:thin:@PROD",
              "jdbc:oracle:thin:@//db:1521/a",
              "jdbc:oracle:oci:@(DESCRIPTION=(ADDRESS=(HOST=a)(PORT=1)))"})
            QVERIFY2(!isRefused(url), url);
        QVERIFY(!isRefused("jdbc:mariadb://db/a", u"org.mariadb.jdbc.Driver"_s));
        QVERIFY(!isRefused("jdbc:db2://db:50000/a", u"com.ibm.db2.jcc.DB2Driver"_s));
    }

    void only_errors_block_and_no_new_one_blocks_an_operation()
    {
        int operationBlockerCount = 0;
        for (const QString &id : ruleIds()) {
            const Rule &rule = *findRule(id);
            QVERIFY2((rule.severity == Severity::Error) == bool(rule.blockedUses), rule.id);
            operationBlockerCount += rule.blockedUses.testFlag(PlanUse::Operation) ? 1 : 0;
        }
        QCOMPARE_LE(operationBlockerCount, 87); // Release 1.0.0 has these rules already.
    }

    void valid_plan_has_no_issues();
    void sample_plans_have_no_errors_data();
    void sample_plans_have_no_errors();
    void each_mistake_is_reported_and_its_fix_resolves_it_data();
    void each_mistake_is_reported_and_its_fix_resolves_it();
    void unsupported_pattern_is_reported();
    void mistyped_ip_address_is_not_accepted_as_a_host_name();
    void home_starting_with_a_tilde_is_not_absolute();
    void windows_path_on_a_node_is_an_error();
    void every_rule_has_a_test_row();
    void rule_ids_are_unique();
    void svn_commit_node_with_the_id_of_a_receiver_is_accepted();
    void any_svn_commit_node_is_accepted_if_there_are_no_receivers();
    void issues_are_sorted_by_severity_then_plan_order();
    void plan_with_an_unknown_product_is_still_checked();
    void nodes_may_share_a_loopback_address_other_than_127_0_0_1();
    void empty_plan_reports_missing_values();
    void no_issue_shows_a_password();
    void fixes_separate_the_ports_of_nodes_on_one_host();
};

void TestRules::valid_plan_has_no_issues()
{
    QCOMPARE(issueLines(validatePlan(planWithoutIssues())), QStringList());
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
    if (plan.product.startsWith("wso2is-analytics-"_L1))
        plan.databases.geolocation.name = u"places"_s;
    for (const Issue &issue : validatePlan(plan))
        QVERIFY2(issue.severity == Severity::Hint || issue.id == "cluster.receiver.sessions"_L1,
                 qPrintable(issue.message));
}

void TestRules::each_mistake_is_reported_and_its_fix_resolves_it_data()
{
    QTest::addColumn<QString>("line");
    QTest::addColumn<PlanMutation>("change");
    int number = 0;
    for (const Mistake &mistake : mistakes())
        QTest::addRow("%d %s", ++number, qPrintable(mistake.issueLine))
            << mistake.issueLine << mistake.change;
}

void TestRules::each_mistake_is_reported_and_its_fix_resolves_it()
{
    QFETCH(QString, line);
    QFETCH(PlanMutation, change);
    ClusterPlan plan = planWithoutIssues();
    change(plan);
    const QList<Issue> issues = validatePlan(plan);
    QStringList lines = issueLines(issues);
    if (plan.pattern == Pattern::MinimumHa && line != kSplitBrainHint)
        lines.removeAll(kSplitBrainHint);               // Every two-node cluster gets this hint.
    lines.removeAll(u"hint pack.unseen nodes"_s);       // Every imported cluster gets this one.
    if (!line.contains("cluster.receiver.sessions"_L1)) // Every pair of IS Analytics gets this one.
        lines.removeAll(u"warning cluster.receiver.sessions nodes"_s);
    // To provoke the hint about the link, that row puts both analyzers on one host.
    if (line.contains("spark.symbolic-link.shared"_L1))
        lines.removeAll(u"warning host.whole-role nodes/3/ip"_s);
    QCOMPARE(lines, QStringList{line});

    const auto issue = std::ranges::find(issues, line.section(u' ', 1, 1), &Issue::id);
    QVERIFY(!issue->message.isEmpty());
    QVERIFY(!issue->message.endsWith(u'.'));
    QVERIFY(!issue->fix.label.isEmpty());
    if (!issue->fix.apply)
        return;
    issue->fix.apply(plan);
    QVERIFY2(!issueLines(validatePlan(plan)).contains(line), qPrintable(issue->fix.label));
}

/// A plan must not use a cluster layout that its product does not support. To provoke that error,
/// the test removes the plan's layout from a copy of the product profile.
void TestRules::unsupported_pattern_is_reported()
{
    ProductProfile profile = *profileById(u"wso2das-3.0.0");
    profile.patterns = {Pattern::MinimumHa};
    ClusterPlan plan = planWithoutIssues();
    const QList<Issue> issues = validate(plan, &profile);
    QCOMPARE(issueLines(issues), QStringList{u"error pattern.unsupported pattern"_s});
    issues.first().fix.apply(plan);
    QVERIFY(plan.pattern == Pattern::MinimumHa);
}

void TestRules::mistyped_ip_address_is_not_accepted_as_a_host_name()
{
    ClusterPlan plan = planWithoutIssues();
    plan.connection().host = u"192.0.2.530"_s;
    QCOMPARE(issueLines(validatePlan(plan)),
             QStringList{u"error mysql.host.invalid connections/main/host"_s});
    plan = planWithoutIssues();
    plan.hosts.append({u"192.0.2.172"_s, u"192.0.2.167"_s});
    QCOMPARE(issueLines(validatePlan(plan)),
             QStringList{u"error hosts.name.invalid hosts/192.0.2.172"_s});
}

/// The shell expands ~ to a different folder for each user.
void TestRules::home_starting_with_a_tilde_is_not_absolute()
{
    ClusterPlan plan = planWithoutIssues();
    plan.nodes[0].home = u"~/das"_s;
    const QList<Issue> issues = validatePlan(plan);
    QCOMPARE(issueLines(issues), QStringList{u"error node.home.not-absolute nodes/0/home"_s});
    QVERIFY(!issues.first().fix.apply);
}

void TestRules::windows_path_on_a_node_is_an_error()
{
    for (const QString &key : {u"nodes/0/home"_s, u"nodes/0/javaHome"_s, u"cluster/javaHome"_s,
                               u"spark/symbolicLink"_s, u"eventStore/dfsDataDir"_s}) {
        for (const QString &path : {uR"(C:\wso2\das)"_s, u"d:/das"_s, uR"(\\server\das)"_s}) {
            ClusterPlan plan = planWithoutIssues();
            setValueAt(plan, key, path);
            const Issue issue = validatePlan(plan).value(0);
            QCOMPARE(issue.where, key);
            QVERIFY(issue.id.endsWith(".not-absolute"_L1));
            QVERIFY(!issue.fix.apply);
        }
    }
}

void TestRules::every_rule_has_a_test_row()
{
    QSet<QString> testedRuleIds;
    for (const Mistake &mistake : mistakes())
        testedRuleIds.insert(mistake.issueLine.section(u' ', 1, 1));
    // unsupported_pattern_is_reported() tests this rule.
    testedRuleIds.insert(u"pattern.unsupported"_s);
    // These rules never come alone. tst_innodb and users_among_statistics_are_reported_on_mysql()
    // test them.
    testedRuleIds += {u"purging.myisam"_s, u"database.statistics.users"_s};
    // These rules need a pack, so tst_packrules and tst_safedefaults test them.
    testedRuleIds += {u"security.admin-password"_s, u"security.safe-values"_s};
    // The rules about the content of jars are tested in tst_jars.
    testedRuleIds += {u"jar.unreadable"_s, u"jar.damaged"_s, u"mysql.driver-jar.not-a-driver"_s,
                      u"sync.client-jars.no-bundle"_s};
    // Each setting with a form names another rule so far.
    testedRuleIds.insert(u"setting.invalid"_s);
    // The rules about the plan's keystore are tested in tst_keyscommand.
    for (const QString &id : ruleIds())
        QVERIFY2(test::isPackContentRule(id) || id.startsWith("keystore."_L1) ||
                     testedRuleIds.contains(id),
                 qPrintable(id + u" has no row"_s));
}

void TestRules::rule_ids_are_unique()
{
    QStringList ids = ruleIds();
    QCOMPARE(ids.removeDuplicates(), 0);
}

/// Validation normally suggests a receiver as the node that commits to Subversion. In this plan,
/// the committing node is an analyzer with the same ID as a receiver. The suggestion would set the
/// same ID again, so it must not appear.
void TestRules::svn_commit_node_with_the_id_of_a_receiver_is_accepted()
{
    ClusterPlan plan = planWithoutIssues();
    plan.nodes[2].id = plan.nodes[0].id;
    plan.nodes.move(2, 0);
    plan.deploymentSync.autoCommitNodeId = plan.nodes[0].id;
    QVERIFY(!plan.nodes[0].roles.testFlag(Role::Receiver));
    QVERIFY(issueLines(validatePlan(plan)).filter(u"sync.commit-node"_s).isEmpty());
}

void TestRules::any_svn_commit_node_is_accepted_if_there_are_no_receivers()
{
    ClusterPlan plan = planWithoutIssues();
    for (NodePlan &node : plan.nodes)
        node.roles.setFlag(Role::Receiver, false);
    QVERIFY(issueLines(validatePlan(plan)).filter(u"sync.commit-node"_s).isEmpty());
}

void TestRules::issues_are_sorted_by_severity_then_plan_order()
{
    ClusterPlan plan = planWithoutIssues();
    plan.source.clear();
    plan.nodes[1].ip.clear();
    plan.nodes[0].hostName.clear();
    plan.connection().user.clear();
    plan.deploymentSync.user.clear();
    QCOMPARE(issueLines(validatePlan(plan)),
             (QStringList{u"error mysql.user.missing connections/main/user"_s,
                          u"error node.ip.missing nodes/1/ip"_s,
                          u"warning sync.user.missing deploymentSync/user"_s,
                          u"warning node.host-name.missing nodes/0/hostName"_s,
                          u"hint source.missing source"_s}));
}

void TestRules::plan_with_an_unknown_product_is_still_checked()
{
    ClusterPlan plan = planWithoutIssues();
    plan.product = u"other"_s;
    plan.nodes[0].ip = u"127.0.0.1"_s;
    plan.nodes[4].port = 0;
    QCOMPARE(
        issueLines(validatePlan(plan)),
        (QStringList{u"error product.unsupported product"_s, u"error node.ip.loopback nodes/0/ip"_s,
                     u"error node.port.range nodes/4/port"_s}));
}

void TestRules::nodes_may_share_a_loopback_address_other_than_127_0_0_1()
{
    const auto hasLoopbackError = [](const QString &firstAddress, const QString &otherAddress) {
        ClusterPlan plan = planWithoutIssues();
        for (NodePlan &node : plan.nodes)
            node.ip = otherAddress;
        plan.nodes[0].ip = firstAddress;
        return issueLines(validatePlan(plan)).contains(u"error node.ip.loopback nodes/0/ip"_s);
    };
    QVERIFY(!hasLoopbackError(u"127.0.0.2"_s, u"127.0.0.2"_s));
    QVERIFY(hasLoopbackError(u"127.0.0.1"_s, u"127.0.0.1"_s));
    QVERIFY(hasLoopbackError(u"127.0.0.2"_s, u"192.0.2.1"_s));
}

void TestRules::empty_plan_reports_missing_values()
{
    const QStringList lines = issueLines(validatePlan({}));
    QVERIFY(lines.contains(u"error cluster.nodes.missing nodes"_s));
    QVERIFY(lines.contains(u"error mysql.host.missing connections/main/host"_s));
}

void TestRules::no_issue_shows_a_password()
{
    ClusterPlan plan = planWithoutIssues();
    plan.connection().urlOptions = u"?password=s3cret&amp;bad"_s;
    plan.deploymentSync.url = u"git://das:s3cret@svn"_s;
    const QList<Issue> issues = validatePlan(plan);
    QCOMPARE(issues.size(), 2); // The other issues of these values could repeat the password.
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
    // Each fix changes one node. Applying the fixes one by one must remove all errors.
    for (int step = 0; step < 20; ++step) {
        const QList<Issue> issues = validatePlan(plan);
        if (issues.isEmpty() || issues.first().severity != Severity::Error)
            break;
        QVERIFY2(issues.first().fix.apply, qPrintable(issues.first().message));
        issues.first().fix.apply(plan);
    }
    for (const Issue &issue : validatePlan(plan))
        QVERIFY2(issue.severity != Severity::Error, qPrintable(issue.message));
    QCOMPARE(plan.nodes[0].portOffset, 0);
}

const test::Registration<TestRules> registration;

} // namespace das::tst_rules

#include "tst_rules.moc"
