#include "support/editedhomes.h"
#include "support/guideplan.h"
#include "support/resultmacros.h"
#include "support/testmain.h"

#include <QTest>

#include <algorithm>

namespace das::tst_changinghomes {

using test::InMemoryHomes;

namespace {

const QString kMasterDatasources = u"repository/conf/datasources/master-datasources.xml"_s;
const QString kMetricsDatasources = u"repository/conf/datasources/metrics-datasources.xml"_s;
const QString kUserMgtXml = u"repository/conf/user-mgt.xml"_s;
const QString kOldServerUrl = u"jdbc:mysql://192.0.2.53:3306/reports"_s;

InMemoryHomes twoNodeHomes()
{
    return InMemoryHomes(
        test::samplePlanWithWso2GuideHomes(Pattern::MinimumHa, u"wso2das-3.1.0"_s));
}

} // namespace

/// Tests changing the plan of a cluster whose files were edited by hand. DAS Setup must either
/// apply the change to the files, or tell the user about it in ChangeSet::notes.
class TestChangingHomes : public QObject {
    Q_OBJECT

private slots:
    void presenter_node_stays_in_ha_mode()
    {
        InMemoryHomes homes(
            test::samplePlanWithWso2GuideHomes(Pattern::FullyDistributed, u"wso2das-3.1.0"_s));
        const QString file = u"repository/conf/event-processor.xml"_s;
        const qsizetype node = homes.plan.nodes.size() - 1;
        homes.edit(
            node, file, u"<mode name=\"HA\" enable=\"false\">"_s,
            u"<mode name=\"HA\" enable=\"true\"><nodeType><worker enable=\"false\"/></nodeType>"_s);
        const Result<ChangeSet> changes = homes.changes(node);
        QVERIFY_OK(changes);
        QCOMPARE(std::ranges::count(changes->files, file, &FileChange::path), 0);
    }

    void heap_size_is_refused_if_the_minimum_heap_is_not_a_number()
    {
        InMemoryHomes homes = twoNodeHomes();
        homes.replaceOnAllNodes(homes.profile->launcher, u"-Xms\\w+"_s, u"-Xms$HEAP"_s);
        homes.plan.nodes[0].heapSize = u"2g"_s;
        QVERIFY_ERROR(homes.changes(0), u"-Xms is not a number"_s);
    }

    void datasource_left_on_the_old_server_is_reported()
    {
        InMemoryHomes homes = twoNodeHomes();
        homes.replaceOnAllNodes(
            kMasterDatasources, u"</datasources>"_s,
            u"<datasource><name>REPORTS</name><definition><configuration><url>%1</url>"
            "<username>root</username></configuration></definition></datasource></datasources>"_s
                .arg(kOldServerUrl));
        const auto notes = [&homes] { return homes.changes(0).value().notes.filter(u"REPORTS"_s); };
        QCOMPARE(notes().size(), 0);
        homes.plan.connection().host = u"192.0.2.60"_s;
        QCOMPARE(notes().size(), 1);
    }

    void user_store_left_on_the_old_server_is_reported()
    {
        InMemoryHomes homes = twoNodeHomes();
        homes.replaceOnAllNodes(kUserMgtXml, u"</Realm>"_s,
                                u"<Property name='url'>%1</Property></Realm>"_s.arg(kOldServerUrl));
        QCOMPARE(homes.changes(0).value().notes, QStringList());
        homes.plan.connection().host = u"192.0.2.60"_s;
        QCOMPARE(homes.changes(0).value().notes.filter(kUserMgtXml).size(), 1);
    }

    void leftover_old_address_is_reported()
    {
        InMemoryHomes homes = twoNodeHomes();
        const QString launcher = homes.profile->launcher;
        const QString oldAddress = std::exchange(homes.plan.nodes[0].ip, u"192.0.2.60"_s);
        QCOMPARE(homes.changes(0).value().notes, QStringList());
        homes.edit(0, launcher, u"\n"_s, u"\nexport SPARK_LOCAL_IP=%1\n"_s.arg(oldAddress));
        QCOMPARE(homes.changes(0).value().notes.filter(launcher).filter(oldAddress).size(), 1);
    }

    void password_in_a_url_is_not_lost()
    {
        InMemoryHomes homes = twoNodeHomes();
        homes.replaceOnAllNodes(kMetricsDatasources, u"</url>"_s, u"&amp;password=only</url>"_s);
        QCOMPARE(homes.changes(0, {}).value().files.size(), 0);
        homes.plan.databases.metrics.name = u"other"_s;
        QVERIFY_ERROR(homes.changes(0, {}), u"databases.metrics.password is missing"_s);
    }

    void password_from_a_system_property_is_kept()
    {
        InMemoryHomes homes = twoNodeHomes();
        homes.replaceOnAllNodes(kMetricsDatasources, u"db-secret"_s, u"${db.password}"_s);
        const Result<ChangeSet> changes = homes.changes(0);
        QVERIFY_OK(changes);
        QCOMPARE(changes->files.size(), 0);
        QCOMPARE(changes->notes.filter(u"${db.password}"_s).size(), 1);
    }

    void registry_and_users_sharing_a_datasource_need_the_same_database()
    {
        InMemoryHomes homes = twoNodeHomes();
        homes.replaceOnAllNodes(kUserMgtXml, u"jdbc/WSO2_DAS_UM"_s, u"jdbc/WSO2_DAS_REG"_s);
        QVERIFY_ERROR(homes.changes(0), u"share the datasource WSO2_DAS_REG"_s);
        homes.plan.databases.users.name = homes.plan.databases.registry.name;
        QCOMPARE(homes.changes(0).value().files.size(), 0);
    }
};

const test::Registration<TestChangingHomes> registration;

} // namespace das::tst_changinghomes

#include "tst_changinghomes.moc"
