// Tests clusters whose nodes share a host, and hosts that have a second address.
#include "base/profile/ports.h"
#include "cli/frame/cli.h"
#include "setup/change/planapplier.h"
#include "setup/rules/validate.h"
#include "support/localpair.h"
#include "support/onehost.h"
#include "support/resultmacros.h"
#include "support/testmain.h"
#include "support/valuetable.h"

#include <QTest>

using namespace Qt::StringLiterals;

namespace das::tst_onehost {

using namespace test;

namespace {

QStringList errorsOf(const ClusterPlan &plan)
{
    QStringList errors;
    for (const Issue &issue : validate(plan, profileById(plan.product))) {
        if (issue.severity == Severity::Error)
            errors.append(issue.text());
    }
    return errors;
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
                applyPlan(profile, plan, node,
                          {{kDatabasePasswordName, u"a"_s}, {kSvnPasswordName, u"b"_s}}, pack);
            QVERIFY_OK(changes);
            for (const FileChange &file : changes->files)
                QVERIFY(!file.after.contains(plan.spark.symbolicLink.toUtf8()) ||
                        file.before.contains(plan.spark.symbolicLink.toUtf8()));
            for (const EffectivePort &port : effectivePorts(profile, plan, node)) {
                QVERIFY(!numbers.contains(port.number));
                numbers.insert(port.number);
                if (!port.isMovable)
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
};

const test::Registration<TestOneHost> registration;

} // namespace das::tst_onehost

#include "tst_onehost.moc"
