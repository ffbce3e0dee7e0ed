#include "base/profile/purging.h"
#include "setup/output/runbook.h"
#include "support/guideplan.h"
#include "support/handedits.h"
#include "support/resultmacros.h"
#include "support/testmain.h"

#include <QTest>

using namespace Qt::StringLiterals;

namespace das::tst_purging {

using namespace test;

namespace {

const QString kDasProductId = u"wso2das-3.1.0"_s;
const QString kApiManagerProductId = u"wso2am-analytics-2.1.0"_s;

ClusterPlan twoNodePlan(const QString &product)
{
    return test::samplePlanWithWso2GuideHomes(Pattern::MinimumHa, product);
}

} // namespace

class TestPurging : public QObject {
    Q_OBJECT

private slots:
    void raw_events_are_purged_and_summaries_are_kept_data()
    {
        QTest::addColumn<QStringList>("families");
        QTest::addColumn<QString>("rawTable");
        QTest::addColumn<QString>("keptTable");
        QTest::newRow("API Manager")
            << QStringList{u"wso2am"_s} << u"ORG_WSO2_APIMGT_STATISTICS_PERMINUTEREQUEST"_s
            << u"LOGANALYZER_APIKEY_STATUS"_s;
        QTest::newRow("ESB") << QStringList{u"wso2esb"_s, u"wso2ei"_s}
                             << u"ORG_WSO2_ESB_ANALYTICS_STREAM_EVENT"_s
                             << u"ORG_WSO2_ESB_ANALYTICS_STREAM_STATPERDAY"_s;
        QTest::newRow("Identity Server")
            << QStringList{u"wso2is"_s} << u"ORG_WSO2_IS_ANALYTICS_STREAM_AUTHSTATPERMINUTE"_s
            << u"ORG_WSO2_IS_ANALYTICS_STREAM_AUTHSTATPERMONTH"_s;
    }
    void raw_events_are_purged_and_summaries_are_kept()
    {
        QFETCH(const QStringList, families);
        QFETCH(const QString, rawTable);
        QFETCH(const QString, keptTable);
        for (const ProductProfile &profile : builtInProfiles()) {
            if (!families.contains(profile.id.section(u'-', 0, 0)))
                continue;
            const QRegularExpression purgedTablePattern(
                QRegularExpression::anchoredPattern(plannedPurgedTables(profile).join(u'|')));
            QVERIFY2(rawTable.contains(purgedTablePattern) &&
                         !keptTable.contains(purgedTablePattern),
                     qPrintable(profile.id));
        }
    }

    void original_table_list_is_replaced_and_the_schedule_is_kept()
    {
        InMemoryHomes homes(twoNodePlan(kApiManagerProductId));
        writePurgingSettings(homes, u"false"_s, purgedTablesXml(u".*"_s));
        homes.plan.eventStore.eventRetentionDays = 30;
        homes.deploy();
        const QByteArray file = homes.bytes(1, kAnalyticsConfig);
        QVERIFY2(file.contains("<purging-enable>true<") && file.contains("days>30<") &&
                     file.contains("0 0 3 * * ?") && !file.contains(".*"),
                 file.constData());
        QCOMPARE(file.count("<table>"), 14);
        QCOMPARE(homes.changes(1)->notes, QStringList());
        homes.plan.eventStore.eventRetentionDays = 0;
        QCOMPARE(homes.changes(1)->files.size(), 0);
        QCOMPARE(homes.changes(1)->notes.filter(u"Purging stays on"_s).size(), 1);
    }

    void first_node_with_purging_does_not_wait_for_a_second_one()
    {
        const QString tasksFile = u"repository/conf/etc/tasks-config.xml"_s;
        InMemoryHomes homes(twoNodePlan(kDasProductId));
        QVERIFY(homes.bytes(1, tasksFile).contains("<taskServerCount>2<"));
        homes.plan.eventStore.eventRetentionDays = 30;
        homes.deploy();
        QVERIFY(homes.bytes(1, tasksFile).contains("<taskServerCount>1<"));
    }

    void runbook_says_which_events_are_deleted()
    {
        const auto runbookOf = [](const QString &product) {
            ClusterPlan plan = twoNodePlan(product);
            plan.eventStore.eventRetentionDays = 30;
            return QString::fromUtf8(runbook(*profileById(product), plan, {}));
        };
        QVERIFY(runbookOf(kDasProductId).contains(u"older than 30 days"_s));
        QVERIFY(runbookOf(kDasProductId).contains(u"applies to all tables"_s));
        QVERIFY(runbookOf(kApiManagerProductId).contains(u"applies to these tables: <code>"_s));
    }
};

const test::Registration<TestPurging> registration;

} // namespace das::tst_purging

#include "tst_purging.moc"
