#include "setup/output/nodebundles.h"
#include "support/editedhomes.h"
#include "support/guideplan.h"
#include "support/resultmacros.h"
#include "support/testmain.h"

#include <QDir>
#include <QTest>

using namespace Qt::StringLiterals;

namespace das::tst_publicname {

using test::InMemoryHomes;

namespace {

const QString kPublicHostName = u"das.example.com"_s;
const QString kCarbonXml = u"repository/conf/carbon.xml"_s;
const QString kTomcatConfig = u"repository/conf/tomcat/catalina-server.xml"_s;
const QString kPortalConfig =
    u"repository/deployment/server/jaggeryapps/portal/configs/designer.json"_s;

/// Adds minimal configuration files for Tomcat and the dashboard portal to every node, because the
/// test pack lacks them.
void addTomcatAndPortalConfigs(InMemoryHomes &homes)
{
    const ProductProfile &profile = *homes.opened.profile;
    for (test::EditedPack *home : std::as_const(homes.edited)) {
        home->files.insert(profile.configuration + u"/tomcat/catalina-server.xml"_s,
                           R"(<Server><Service><Connector port="9763"/>)"
                           R"(<Connector SSLEnabled="true"/></Service></Server>)");
        home->files.insert(
            QDir::cleanPath(u"./%1/%2"_s.arg(profile.analyticsFolder(), kPortalConfig)),
            R"({"host": {"hostname": "localhost", "port": "", "protocol": ""}})");
    }
}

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

    void single_dashboard_node_is_recognised_by_its_proxy_port()
    {
        InMemoryHomes homes(makePlan(Pattern::FullyDistributed));
        addTomcatAndPortalConfigs(homes);
        QCOMPARE(importHomes(homes.opened)->plan.cluster.loadBalancerHostName, QString());
        homes.plan.cluster.loadBalancerHostName = kPublicHostName;
        homes.deploy();
        QCOMPARE(importHomes(homes.opened)->plan.cluster.loadBalancerHostName, kPublicHostName);
        QVERIFY(homes.importAndGetIssues(u"import.balancer"_s).isEmpty());
    }

    void imported_load_balancer_keeps_its_settings_until_the_user_asks()
    {
        InMemoryHomes homes(makePlan(Pattern::MinimumHa));
        addTomcatAndPortalConfigs(homes);
        homes.replaceOnAllNodes(kCarbonXml, u"<HostName>[^<]*"_s,
                                u"<HostName>"_s + kPublicHostName);
        homes.replaceOnAllNodes(kTomcatConfig, u"SSL"_s, uR"(proxyPort="8443" SSL)"_s);
        QCOMPARE(homes.importAndGetIssues(u"import.balancer.proxy-port"_s).size(), 2);
        QCOMPARE(homes.importAndGetIssues(u"import.balancer.portal"_s).size(), 2);
        QVERIFY(homes.importAndGetIssues(u"node.host-name"_s).isEmpty());
        homes.plan = importHomes(homes.opened)->plan;
        QCOMPARE(homes.plan.cluster.loadBalancerHostName, kPublicHostName);
        QCOMPARE(homes.changes(0)->files.size(), 0);

        homes.plan.nodes[0].hostName = u"node1.example.com"_s;
        homes.deploy();
        QVERIFY(homes.bytes(0, kTomcatConfig).contains(R"(proxyPort="443")"));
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
