#include "base/plan/planjson.h"
#include "base/plan/planvalues.h"
#include "base/plan/sampleplan.h"
#include "base/support/fileio.h"
#include "cli/frame/cli.h"
#include "setup/rules/initialplan.h"
#include "support/clirun.h"
#include "support/localpair.h"
#include "support/testmain.h"

#include <QDir>
#include <QFile>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QTemporaryDir>
#include <QTest>

using namespace Qt::StringLiterals;

namespace das::tst_checkcommand {

namespace {

using Run = test::CliRun;

Run run(const QStringList &arguments)
{
    return test::runCliCommand(arguments);
}

} // namespace

class TestCheckCommand : public QObject {
    Q_OBJECT

private slots:
    void sample_command_prints_the_default_plan();
    void sample_command_accepts_pattern_and_product_options();
    void invalid_sample_option_is_a_usage_error_data();
    void invalid_sample_option_is_a_usage_error();
    void products_are_listed();
    void products_are_listed_as_json();
    void sample_plan_has_no_errors();
    void plan_with_an_error_exits_with_1();
    void issues_are_printed_as_json();
    void reason_of_an_unusable_pack_is_printed();
    void each_broken_file_is_an_error();
    void start_script_without_java_is_an_error();
    void overlapping_folders_are_refused_before_they_exist();
    void each_issue_stays_on_one_line();
    void driver_of_each_connection_is_checked();
    void unreadable_plan_is_a_usage_error();
    void missing_pack_is_a_warning();
    void mistyped_keys_in_the_plan_file_are_reported();
    void explain_command_describes_every_validation_rule();

private:
    QString savePlan(const ClusterPlan &plan);

    QTemporaryDir m_folder;
};

QString TestCheckCommand::savePlan(const ClusterPlan &plan)
{
    QFile file(m_folder.filePath(u"x.dasplan"_s));
    if (!file.open(QIODevice::WriteOnly))
        qFatal("no temporary folder");
    file.write(planToJson(plan));
    return file.fileName();
}

void TestCheckCommand::sample_command_prints_the_default_plan()
{
    const Run result = run({u"sample"_s});
    QCOMPARE(result.exitCode, int(ExitDone));
    const ClusterPlan plan = planFromJson(result.out, {}).value();
    const ClusterPlan initial = createInitialPlan(Pattern::FullyDistributed, u"wso2das-3.1.0"_s);
    for (const PlanValue &value : allPlanValues(initial)) {
        if (!valueToText(value.value).isEmpty())
            QCOMPARE(value.key + valueToText(valueAt(plan, value.key)->value),
                     value.key + valueToText(value.value));
    }
    QCOMPARE(result.err, QByteArray());
}

void TestCheckCommand::sample_command_accepts_pattern_and_product_options()
{
    const Run result = run({u"sample"_s, u"--pattern"_s, u"minimum-ha"_s, u"--product"_s,
                            u"wso2ei-6.1.1"_s, u"--name"_s, u"Orders"_s});
    QCOMPARE(result.exitCode, int(ExitDone));
    const ClusterPlan plan = planFromJson(result.out, {}).value();
    QCOMPARE(plan.product, u"wso2ei-6.1.1"_s);
    QCOMPARE(plan.nodes.size(), 2);
    QVERIFY(plan.eventStore.innoDb);
    QCOMPARE(plan.cluster.domain, u"orders.das.domain"_s);
    QCOMPARE(plan.databases.users.name, u"orders_userdb"_s);
    QCOMPARE(plan.nodes.first().home, u"/opt/wso2ei-6.1.1"_s);
    QVERIFY(!result.out.contains("example.com"));

    const auto planNamed = [](const QString &name) {
        return planFromJson(run({u"sample"_s, u"--name"_s, name}).out, {}).value();
    };
    const ClusterPlan one = planNamed(u"заказы prod"_s);
    const ClusterPlan other = planNamed(u"склад prod"_s);
    QVERIFY(one.cluster.domain != other.cluster.domain);
    QVERIFY(one.databases.users.name != other.databases.users.name);
}

void TestCheckCommand::invalid_sample_option_is_a_usage_error_data()
{
    QTest::addColumn<QStringList>("arguments");
    QTest::newRow("unknown pattern") << QStringList{u"--pattern"_s, u"big"_s};
    QTest::newRow("unknown product") << QStringList{u"--product"_s, u"wso2das-9"_s};
    QTest::newRow("unknown option") << QStringList{u"--colour"_s};
}

void TestCheckCommand::invalid_sample_option_is_a_usage_error()
{
    QFETCH(QStringList, arguments);
    const Run result = run(QStringList{u"sample"_s} + arguments);
    QCOMPARE(result.exitCode, int(ExitUsage));
    QCOMPARE(result.out, QByteArray());
    QVERIFY(result.err.contains(arguments.first().toUtf8()));
}

void TestCheckCommand::products_are_listed()
{
    const Run result = run({u"products"_s, u"--check"_s});
    QCOMPARE(result.exitCode, int(ExitDone));
    QVERIFY(result.out.contains("wso2das-3.0.0\tWSO2 DAS 3.0.0\n"));
}

void TestCheckCommand::products_are_listed_as_json()
{
    const Run result = run({u"products"_s, u"--json"_s});
    QCOMPARE(result.exitCode, int(ExitDone));
    const QJsonArray array = QJsonDocument::fromJson(result.out).array();
    QStringList ids;
    for (const QJsonValue &product : array)
        ids.append(product.toObject().value("id"_L1).toString());
    QVERIFY(ids.contains(u"wso2das-3.0.0"_s));
}

void TestCheckCommand::sample_plan_has_no_errors()
{
    const Run result =
        run({u"check"_s, savePlan(samplePlan(Pattern::FullyDistributed, u"wso2das-3.0.0"_s))});
    QCOMPARE(result.exitCode, int(ExitDone));
    QVERIFY(!result.out.contains("pattern.fully-distributed.two-each"));
    QVERIFY(result.err.contains("errors: 0"));
}

void TestCheckCommand::plan_with_an_error_exits_with_1()
{
    ClusterPlan plan = samplePlan(Pattern::FullyDistributed, u"wso2das-3.0.0"_s);
    plan.nodes[4].ip = plan.nodes[0].ip;
    plan.nodes[4].portOffset = 1;
    const Run result = run({u"check"_s, savePlan(plan)});
    QCOMPARE(result.exitCode, int(ExitIssuesFound));
    QVERIFY2(result.out.contains("error        nodes/4/port: Nodes on 192.0.2.205 have the same "
                                 "ports or folders: receiver1, indexer1 [node.host.shared]\n"
                                 "             If an address is mistyped, correct it. To share the "
                                 "host, the nodes need these values: indexer1 (port 4001).\n"
                                 "             Use separate ports and folders\n"),
             result.out.constData());
}

void TestCheckCommand::issues_are_printed_as_json()
{
    ClusterPlan plan = samplePlan(Pattern::FullyDistributed, u"wso2das-3.0.0"_s);
    plan.connection().port = 0;
    const Run result = run({u"check"_s, u"--json"_s, savePlan(plan)});
    QCOMPARE(result.exitCode, int(ExitIssuesFound));
    const QJsonObject firstIssue = QJsonDocument::fromJson(result.out).array().first().toObject();
    QCOMPARE(firstIssue, (QJsonObject{{u"rule"_s, u"mysql.port.range"_s},
                                      {u"severity"_s, u"error"_s},
                                      {u"where"_s, u"connections/main/port"_s},
                                      {u"message"_s, u"0 is not a valid port"_s},
                                      {u"detail"_s, u"Enter a port from 1 to 65535."_s},
                                      {u"fix"_s, u"Use 3306"_s}}));
}

void TestCheckCommand::reason_of_an_unusable_pack_is_printed()
{
    ClusterPlan plan = samplePlan(Pattern::MinimumHa, u"wso2is-analytics-5.6.0"_s);
    plan.source = m_folder.filePath(u"later"_s);
    QVERIFY(QDir().mkpath(plan.source + u"/bin"_s));
    QVERIFY(writeFile(plan.source + u"/bin/version.txt"_s, "WSO2 Identity Server Analytics v5.8.0",
                      kPublicFileMode));
    QVERIFY(run({u"check"_s, savePlan(plan)}).out.contains("Stream Processor"));
    QVERIFY(run({u"check"_s, u"--json"_s, savePlan(plan)}).out.contains("Stream Processor"));
}

void TestCheckCommand::each_broken_file_is_an_error()
{
    const test::LocalPair pair;
    pair.addLaunchers();
    QCOMPARE(pair.run(u"check"_s).exitCode, int(ExitDone));
    QMap<QString, DocumentKind> kindByPath;
    for (const FileEditRules &file : profileById(pair.plan.product)->files)
        kindByPath.insert(file.path, file.kind);
    for (const QString &folder : {u"pack/"_s, u"node2/"_s}) {
        for (const auto &[name, kind] : kindByPath.asKeyValueRange()) {
            const QString path = pair.path(folder + name);
            const Result<QByteArray> bytes = readFile(path);
            const bool hasSyntax = kind == DocumentKind::Xml || kind == DocumentKind::Json;
            QVERIFY(QDir().mkpath(QFileInfo(path).path()));
            QVERIFY(writeFile(path, hasSyntax ? "<cut>"_ba : "a\0b"_ba, kPublicFileMode));
            const Run result = pair.run(u"check"_s);
            QVERIFY2(result.exitCode == ExitIssuesFound && result.out.contains(path.toUtf8()),
                     qPrintable(path + QString::fromUtf8(result.out)));
            QVERIFY(bytes ? writeFile(path, *bytes, kPublicFileMode).has_value()
                          : QFile::remove(path));
        }
    }
}

void TestCheckCommand::start_script_without_java_is_an_error()
{
    test::LocalPair pair;
    pair.addLaunchers();
    pair.plan.nodes[1].heapSize = u"4g"_s;
    QVERIFY(writeFile(pair.path(u"pack/bin/wso2server.sh"_s), "#!/bin/sh\n", kPublicFileMode));
    const Run result = pair.run(u"check"_s);
    QCOMPARE(result.exitCode, int(ExitIssuesFound));
    QVERIFY2(result.out.contains("the java command"), result.out.constData());
}

void TestCheckCommand::overlapping_folders_are_refused_before_they_exist()
{
    test::LocalPair pair;
    QVERIFY(QDir().mkpath(pair.path(u"real"_s)));
    QVERIFY(QFile::link(u"real"_s, pair.path(u"link"_s)));
    QVERIFY(QFile::link(u"real/new"_s, pair.path(u"dangling"_s)));
    pair.plan.nodes[0].localFolder = u"real/new"_s;
    for (const QString &folder : {u"link/new"_s, u"link/new/inner"_s, u"link"_s, u"dangling"_s}) {
        pair.plan.nodes[1].localFolder = folder;
        QVERIFY2(pair.run(u"check"_s).out.contains("[node.folder.shared]"), qPrintable(folder));
        const Run deployment = pair.deploy();
        QVERIFY2(deployment.exitCode != ExitDone && deployment.err.contains("node1 and node2"),
                 deployment.err.constData());
        QVERIFY(QDir(pair.path(u"real"_s)).isEmpty());
    }
}

void TestCheckCommand::each_issue_stays_on_one_line()
{
    ClusterPlan plan = samplePlan(Pattern::FullyDistributed, u"wso2das-3.0.0"_s);
    plan.hosts.append({u"a\nb\x1b[31m"_s, u"10.0.0.1"_s});
    const Run result = run({u"check"_s, savePlan(plan)});
    QCOMPARE(result.exitCode, int(ExitIssuesFound));
    QVERIFY(result.out.startsWith("error        hosts/a b [31m: "));
}

void TestCheckCommand::driver_of_each_connection_is_checked()
{
    ClusterPlan plan = samplePlan(Pattern::FullyDistributed, u"wso2das-3.0.0"_s);
    plan.connections.append(plan.connection());
    plan.connections.last().name = u"second"_s;
    plan.connections.last().driverJar = u"/nowhere/driver.jar"_s;
    QVERIFY(run({u"check"_s, savePlan(plan)})
                .out.contains("warning      connections/second/driverJar: "));
}

void TestCheckCommand::unreadable_plan_is_a_usage_error()
{
    QCOMPARE(run({u"check"_s}).exitCode, int(ExitUsage));
    const Run missingFileRun = run({u"check"_s, u"/nowhere/x.dasplan"_s});
    QCOMPARE(missingFileRun.exitCode, int(ExitUsage));
    QVERIFY(missingFileRun.err.contains("/nowhere/x.dasplan"));

    QFile file(m_folder.filePath(u"bad.dasplan"_s));
    QVERIFY(file.open(QIODevice::WriteOnly));
    file.write("{\n\"format\": 1 }");
    file.close();
    const Run invalidFileRun = run({u"check"_s, file.fileName()});
    QCOMPARE(invalidFileRun.exitCode, int(ExitUsage));
    QVERIFY(invalidFileRun.err.contains("bad.dasplan:2: format: must be text in quotes"));
    QCOMPARE(invalidFileRun.out, QByteArray());
}

void TestCheckCommand::missing_pack_is_a_warning()
{
    QCOMPARE(run({u"sample"_s, u"--out"_s, m_folder.path()}).exitCode, int(ExitDone));
    const QString plan = m_folder.filePath(u"sample.dasplan"_s);
    const Run runWithPack = run({u"check"_s, plan});
    QVERIFY(!runWithPack.out.contains("source.missing"));
    QVERIFY(runWithPack.err.endsWith("Next: das-setup test " + plan.toUtf8() + '\n'));
    QVERIFY(QFile::remove(m_folder.filePath(u"wso2das-3.0.0-sample.zip"_s)));
    const Run runWithoutPack = run({u"check"_s, plan});
    QVERIFY2(runWithoutPack.out.startsWith("warning      source: "),
             runWithoutPack.out.constData());
    QVERIFY(!runWithoutPack.err.contains("Next:"));
}

void TestCheckCommand::mistyped_keys_in_the_plan_file_are_reported()
{
    const auto checkOutputAfterEditingPlan = [this](const QByteArray &text,
                                                    const QByteArray &replacement) {
        const QString path = m_folder.filePath(u"mistyped.dasplan"_s);
        QByteArray json = planToJson(samplePlan(Pattern::MinimumHa, u"wso2das-3.1.0"_s));
        if (!writeFile(path, json.replace(text, replacement), kPublicFileMode))
            return QByteArray();
        const Run result = run({u"check"_s, path});
        return QByteArray(result.out + result.err);
    };
    QVERIFY(checkOutputAfterEditingPlan(R"("host":)", R"("hostname":)")
                .contains(R"(connections/main/hostname: unknown key. Did you mean "host"?)"));
    QVERIFY(
        checkOutputAfterEditingPlan(R"("portOffset":)", R"("heapsize": "4g", "portOffset":)")
            .contains(
                R"(nodes/0/heapsize, nodes/1/heapsize: The unknown key "heapsize" is ignored [key.mistyped])"
                "\n             Correct it in the plan file."
                "\n             Did you mean \"heapSize\"?"));
    QVERIFY(
        checkOutputAfterEditingPlan(R"("id": "node1",)", "").contains("nodes/0/id: is missing"));
}

void TestCheckCommand::explain_command_describes_every_validation_rule()
{
    const Run listAllRulesRun = run({u"explain"_s});
    QCOMPARE(listAllRulesRun.exitCode, int(ExitDone));
    QVERIFY(listAllRulesRun.out.contains("\ncluster.receiver.too-many\tTwo receivers\n"));
    const Run explainOneRuleRun = run({u"explain"_s, u"cluster.receiver.too-many"_s});
    QCOMPARE(explainOneRuleRun.exitCode, int(ExitDone));
    QVERIFY2(explainOneRuleRun.out.startsWith(
                 "Two receivers\n\nThe high availability (HA) mode has one active"),
             explainOneRuleRun.out.constData());
    const Run json = run({u"explain"_s, u"--json"_s});
    QCOMPARE(QJsonDocument::fromJson(json.out).array().size(), listAllRulesRun.out.count('\n'));
    const Run explainUnknownRuleRun = run({u"explain"_s, u"receiver"_s});
    QCOMPARE(explainUnknownRuleRun.exitCode, int(ExitUsage));
    QVERIFY(explainUnknownRuleRun.err.contains("das-setup explain"));
}

const test::Registration<TestCheckCommand> registration;

} // namespace das::tst_checkcommand

#include "tst_checkcommand.moc"
