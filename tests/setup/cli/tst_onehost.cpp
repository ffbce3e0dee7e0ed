// Tests clusters whose nodes share a host, and hosts that have a second address.
#include "base/profile/ports.h"
#include "cli/frame/cli.h"
#include "setup/change/computechanges.h"
#include "setup/rules/validate.h"
#include "support/localpair.h"
#include "support/resultmacros.h"
#include "support/testmain.h"
#include "support/valuetable.h"

#include <QTest>

using namespace Qt::StringLiterals;

namespace das::tst_onehost {

namespace {

const QString kEventProcessorXml = u"event-processor.xml"_s;

/// Gives all nodes the first address, and counts their ports and port offsets up, as the guide
/// does.
void putOnOneHost(ClusterPlan &plan)
{
    const NodePlan first = plan.nodes.first();
    for (int i = 0; i < plan.nodes.size(); ++i) {
        plan.nodes[i].ip = first.ip;
        plan.nodes[i].port = first.port + i;
        plan.nodes[i].portOffset = first.portOffset + i;
    }
}

QStringList errorsOf(const ClusterPlan &plan)
{
    QStringList errors;
    for (const Issue &issue : validate(plan, profileById(plan.product))) {
        if (issue.severity == Severity::Error)
            errors.append(issue.text());
    }
    return errors;
}

/// Returns a value of the HA mode, such as "eventSync/port", from the text of event-processor.xml.
QString haValue(const QByteArray &xml, const QString &path)
{
    return test::settingValuesInFile(kEventProcessorXml, xml,
                                     u"/eventProcessorConfiguration/mode[@name='HA']/"_s + path)
        .value_or(QStringList())
        .value(0);
}

} // namespace

class TestOneHost : public QObject {
    Q_OBJECT

private slots:
    void initTestCase() { qputenv("DAS_SETUP_MYSQL_PASSWORD", "db-secret"); }

    void every_node_gets_the_listed_ports_and_no_link_data()
    {
        QTest::addColumn<ClusterPlan>("plan");
        for (const ProductProfile &profile : builtInProfiles()) {
            for (const Pattern pattern : profile.patterns)
                QTest::addRow("%s, %d", qPrintable(profile.id), int(pattern))
                    << samplePlan(pattern, profile.id);
        }
    }

    void every_node_gets_the_listed_ports_and_no_link()
    {
        QFETCH(ClusterPlan, plan);
        const ProductProfile &profile = *profileById(plan.product);
        putOnOneHost(plan);
        for (NodePlan &node : plan.nodes)
            node.home = u"/opt/"_s + node.id;
        QCOMPARE(errorsOf(plan), QStringList());
        const test::StandInPack pack(plan.product);
        QSet<int> numbers;
        for (const NodePlan &node : std::as_const(plan.nodes)) {
            const Result<ChangeSet> changes =
                computeChanges(profile, plan, node,
                               {{kDatabasePasswordName, u"a"_s}, {kSvnPasswordName, u"b"_s}}, pack);
            QVERIFY_OK(changes);
            for (const FileChange &file : changes->files)
                QVERIFY(!file.after.contains(plan.spark.symbolicLink.toUtf8()) ||
                        file.before.contains(plan.spark.symbolicLink.toUtf8()));
            for (const EffectivePort &port : effectivePorts(profile, plan, node)) {
                QVERIFY(!numbers.contains(port.number));
                numbers.insert(port.number);
                if (!port.isMovable())
                    continue;
                const FileChange *file =
                    changes->findFile(profile.configuration + u'/' + kEventProcessorXml);
                QCOMPARE(haValue(file->after, port.id.mid(3) + u"/port"_s).toInt() +
                             (profile.traits.portOffsetShiftsHaPorts ? node.portOffset : 0),
                         port.number);
            }
        }
    }

    void shared_address_is_one_issue_with_one_fix_data()
    {
        every_node_gets_the_listed_ports_and_no_link_data();
    }

    void shared_address_is_one_issue_with_one_fix()
    {
        QFETCH(ClusterPlan, plan);
        plan.spark.symbolicLink.clear();
        for (NodePlan &node : plan.nodes)
            node.home = u"/opt/das"_s;
        QList<ClusterPlan> plans(plan.nodes.size(), plan);
        for (qsizetype i = 1; i < plan.nodes.size(); ++i)
            plans[0].nodes[i].ip = plans[i].nodes[i].ip = plan.nodes[0].ip;
        plans[0].nodes.last().home = u"/opt/das/inner"_s;
        for (ClusterPlan &shared : plans) {
            QCOMPARE(errorsOf(shared).size(), 1);
            const Issue issue = validate(shared, profileById(plan.product)).first();
            QVERIFY(issue.detail.contains("mistyped"_L1));
            issue.fix.apply(shared);
            QCOMPARE(errorsOf(shared), QStringList());
        }
    }

    void moved_ports_are_imported_and_return_on_separate_hosts()
    {
        test::LocalPair pair(u"wso2das-3.0.0"_s);
        const ClusterPlan onTwoHosts = pair.plan;
        putOnOneHost(pair.plan);
        QCOMPARE(pair.deploy().exitCode, int(ExitDone));
        QCOMPARE(haValue(pair.file(kEventProcessorXml, u"node2"_s), u"eventSync/port"_s),
                 u"11225"_s);
        QCOMPARE(pair.import().exitCode, int(ExitDone));
        QCOMPARE(pair.run(u"diff"_s).exitCode, int(ExitDone));
        pair.plan = onTwoHosts;
        pair.plan.spark.symbolicLink = pair.path(u"link"_s);
        const test::CliRun deployment = pair.deploy();
        QVERIFY2(deployment.exitCode == ExitDone, deployment.err.constData());
        QCOMPARE(haValue(pair.file(kEventProcessorXml, u"node2"_s), u"eventSync/port"_s),
                 u"11224"_s);
    }

    void imported_ports_stay_unless_they_collide()
    {
        test::LocalPair pair(u"wso2das-3.0.0"_s);
        putOnOneHost(pair.plan);
        pair.simulateManualSetup();
        pair.edit(kEventProcessorXml, u">1000([56])<"_s, u">2000\\1<"_s);
        QCOMPARE(pair.import().exitCode, int(ExitDone));
        QCOMPARE(pair.run(u"diff"_s).exitCode, int(ExitDone));
        QCOMPARE(std::ranges::count(
                     effectivePorts(*profileById(pair.plan.product), pair.plan, pair.plan.nodes[1]),
                     20006, &EffectivePort::number),
                 1);
        pair.edit(kEventProcessorXml, u">1122[45]<"_s, u">11224<"_s);
        QVERIFY(
            pair.import().err.contains(R"(node2 has "11224", but needs "11225" [import.ha.port])"));
    }

    void imported_second_address_stays_until_the_plan_has_a_new_one()
    {
        test::LocalPair pair;
        pair.simulateManualSetup();
        pair.edit(u"axis2/axis2.xml"_s, u">192\\.0\\.2\\."_s, u">203.0.113."_s);
        pair.edit(kEventProcessorXml, u"<presentation>\\s*<hostName>[^<]*"_s,
                  u"<presentation><hostName>0.0.0.0"_s);
        const test::CliRun imported = pair.import();
        QVERIFY2(imported.exitCode == ExitDone &&
                     imported.err.contains("[import.ha.second-address]"),
                 imported.err.constData());
        QCOMPARE(pair.deploy().exitCode, int(ExitDone));
        for (const QString &part : {u"eventSync"_s, u"management"_s, u"presentation"_s})
            QCOMPARE(haValue(pair.file(kEventProcessorXml), part + u"/hostName"_s),
                     u"192.0.2.217"_s);
        QVERIFY(!readFile(pair.path(u"node1/das-setup/node.txt"_s))
                     .value()
                     .contains("SPARK_LOCAL_IP="));
        const test::CliRun hostCheck = pair.run(u"deploy"_s, {u"--local"_s, u"--check"_s});
        QVERIFY(
            !QByteArray(hostCheck.out + hostCheck.err).contains("does not have the address 203."));
        QVERIFY(!readFile(pair.path(u"node1/das-setup/node.txt"_s))
                     .value()
                     .contains("203.0.113.218 11224"));

        QCOMPARE(pair.import().exitCode, int(ExitDone)); // The nodes now have a stored plan.
        QCOMPARE(pair.run(u"diff"_s).exitCode, int(ExitDone));
        QVERIFY(QDir(pair.path(u"node2"_s)).removeRecursively());
        pair.plan.source = pair.path(u"pack"_s);
        QCOMPARE(pair.deploy().exitCode, int(ExitDone));
        QCOMPARE(haValue(pair.file(kEventProcessorXml, u"node2"_s), u"eventSync/hostName"_s),
                 u"192.0.2.218"_s);
        pair.plan.nodes[0].ip = u"203.0.113.9"_s;
        QCOMPARE(pair.deploy().exitCode, int(ExitDone));
        QCOMPARE(haValue(pair.file(kEventProcessorXml), u"eventSync/hostName"_s), u"203.0.113.9"_s);
        QCOMPARE(haValue(pair.file(kEventProcessorXml, u"node2"_s), u"eventSync/hostName"_s),
                 u"192.0.2.218"_s);
    }

    void address_that_cannot_be_the_nodes_own_is_an_error()
    {
        test::LocalPair pair;
        pair.simulateManualSetup();
        for (const QString &address :
             {u"0.0.0.0"_s, u"127.0.0.1"_s, u"localhost"_s, u"10.0.0.1"_s, u"192.0.2.217"_s}) {
            pair.edit(kEventProcessorXml, u"<eventSync>\\s*<hostName>[^<]*"_s,
                      u"<eventSync><hostName>"_s + address);
            QVERIFY2(pair.import().err.contains(R"(but needs "192.0.2.218")"), qPrintable(address));
        }
    }
};

const test::Registration<TestOneHost> registration;

} // namespace das::tst_onehost

#include "tst_onehost.moc"
