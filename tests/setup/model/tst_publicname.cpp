#include "setup/output/nodebundles.h"
#include "support/guideplan.h"
#include "support/handedits.h"
#include "support/resultmacros.h"
#include "support/testmain.h"

#include <QTest>

using namespace Qt::StringLiterals;

namespace das::tst_publicname {

using namespace test;

namespace {

const QString kPublicHostName = u"das.example.com"_s;
ClusterPlan makePlan(Pattern pattern, const QString &product = u"wso2das-3.1.0"_s)
{
    return test::samplePlanWithWso2GuideHomes(pattern, product);
}

} // namespace

class TestPublicName : public QObject {
    Q_OBJECT

private slots:
    void public_name_sets_host_names_port_and_portal_address_in_every_product()
    {
        for (const ProductProfile &profile : builtInProfiles()) {
            InMemoryHomes homes(makePlan(Pattern::MinimumHa, profile.id));
            addTomcatAndPortalConfigs(homes);
            homes.plan.cluster.loadBalancerHostName = kPublicHostName;
            const Result<ChangeSet> changes = homes.changes(1);
            QVERIFY_OK(changes);
            QByteArray text;
            for (const FileChange &file : changes->files)
                text += file.after;
            QVERIFY(text.contains("<HostName>das.example.com<"));
            QVERIFY(text.contains("<MgtHostName>das.example.com<"));
            QVERIFY(
                text.contains(R"(port="9763"/><Connector SSLEnabled="true" proxyPort="443"/>)"));
            QCOMPARE(text.contains(R"("das.example.com", "port": "443", "protocol": "https")"),
                     !profile.id.startsWith("wso2das-3.0"_L1));
        }
    }

    void non_dashboard_nodes_get_the_portal_address_only_if_they_sync_artifacts()
    {
        InMemoryHomes homes(makePlan(Pattern::FullyDistributed));
        addTomcatAndPortalConfigs(homes);
        homes.plan.cluster.loadBalancerHostName = kPublicHostName;
        const QList<FileChange> files = homes.changes(0).value().files;
        QCOMPARE(files.size(), 1);
        QCOMPARE(files.first().path, kPortalConfig);
        homes.plan.deploymentSync.kind = DeploymentSyncKind::None;
        homes.deploy();
        QVERIFY(homes.bytes(0, kPortalConfig).contains("localhost"));
        QVERIFY(homes.bytes(6, kPortalConfig).contains("das.example.com"));
    }

    void hosts_file_never_maps_the_name_of_a_load_balancer_to_a_node()
    {
        ClusterPlan plan = makePlan(Pattern::MinimumHa);
        plan.nodes[0].hostName = kPublicHostName;
        QVERIFY(hostsFileLines(plan).contains("das.example.com"));
        plan.nodes[1].managementHostName = kPublicHostName.toUpper();
        QVERIFY(!hostsFileLines(plan).toLower().contains("das.example.com"));
        plan.nodes[1].managementHostName.clear();
        plan.cluster.loadBalancerHostName = kPublicHostName;
        QVERIFY(!hostsFileLines(plan).contains("das.example.com"));
        QVERIFY(hostsFileLines(plan).contains(plan.nodes[1].hostName.toUtf8()));
    }

    void removing_the_public_name_notes_the_remaining_proxy_port()
    {
        InMemoryHomes homes(makePlan(Pattern::MinimumHa));
        addTomcatAndPortalConfigs(homes);
        homes.plan.cluster.loadBalancerHostName = kPublicHostName;
        homes.deploy();
        QCOMPARE(homes.changes(0)->notes, QStringList());
        homes.plan.cluster.loadBalancerHostName.clear();
        QCOMPARE(homes.changes(0)->notes.filter(u"proxyPort"_s).size(), 1);
    }
};

const test::Registration<TestPublicName> registration;

} // namespace das::tst_publicname

#include "tst_publicname.moc"
