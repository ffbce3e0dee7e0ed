#include "base/plan/sampleplan.h"
#include "base/profile/profilecatalog.h"
#include "setup/output/bundle.h"
#include "setup/output/clientsteps.h"
#include "support/resultmacros.h"
#include "support/testmain.h"

#include <QRegularExpression>
#include <QTest>

using namespace Qt::StringLiterals;

namespace das::tst_clientsteps {

namespace {

QStringList clientStepTexts(const ClusterPlan &plan)
{
    QStringList texts;
    for (const ClientStep &step : publisherSetupSteps(*profileById(plan.product), plan))
        texts.append(step.text);
    return texts;
}

ClusterPlan twoNodePlan(const QString &product)
{
    ClusterPlan plan = samplePlan(Pattern::MinimumHa, product);
    plan.nodes[0].ip = u"10.0.0.1"_s;
    plan.nodes[1].ip = u"10.0.0.2"_s;
    return plan;
}

} // namespace

/// Tests the runbook steps that configure each client product to publish to the cluster
/// (facts: clients, products).
class TestClientSteps : public QObject {
    Q_OBJECT

private slots:
    void web_urls_follow_role_and_port_offset()
    {
        ClusterPlan plan = samplePlan(Pattern::FullyDistributed, u"wso2das-3.1.0"_s);
        plan.nodes.last().portOffset = 2;
        const ProductProfile &profile = *profileById(plan.product);
        QCOMPARE(consoleUrl(profile, plan), u"https://%1:9443/carbon"_s.arg(plan.nodes.first().ip));
        QCOMPARE(dashboardUrl(profile, plan),
                 u"https://%1:9445/portal"_s.arg(plan.nodes.last().ip));
    }

    void enterprise_integrator_setup_steps_contain_the_receiver_url()
    {
        const ClusterPlan plan = samplePlan(Pattern::MinimumHa, u"wso2ei-6.1.1"_s);
        QString joinedStepTexts;
        for (const ClientStep &step : publisherSetupSteps(*profileById(plan.product), plan))
            joinedStepTexts += step.note + step.text;
        QVERIFY(joinedStepTexts.contains("MessageFlowStatisticsPublisher.xml"_L1));
        QVERIFY(joinedStepTexts.contains(" conf/synapse.properties"_L1));
        QVERIFY(
            joinedStepTexts.contains(u"\"receiverURL\">{tcp://%1:7612|"_s.arg(plan.nodes[0].ip)));
    }

    void every_client_product_gets_its_configuration_lines_data()
    {
        QTest::addColumn<QString>("family");
        QTest::addColumn<QStringList>("lines");
        const QString receiver =
            u"<property name=\"receiverURL\">{tcp://10.0.0.1:7612|tcp://10.0.0.2:7612}</property>"_s;
        QTest::newRow("API Manager")
            << u"wso2am-"_s
            << QStringList{
                   u"<Enabled>true</Enabled>"_s,
                   u"<DASServerURL>{tcp://10.0.0.1:7612|tcp://10.0.0.2:7612}</DASServerURL>"_s,
                   u"<DASAuthServerURL>{ssl://10.0.0.1:7712|ssl://10.0.0.2:7712}</DASAuthServerURL>"_s,
                   u"<DASPassword>ENTER-THE-PASSWORD</DASPassword>"_s,
                   u"<DASRestApiURL>https://10.0.0.1:9444</DASRestApiURL>"_s,
                   u"<name>jdbc/WSO2AM_STATS_DB</name>"_s,
                   u"<url>jdbc:mysql://192.0.2.53:3306/statdb?useSSL=false&amp;"
                   "allowPublicKeyRetrieval=true&amp;characterEncoding=UTF-8&amp;"
                   "sslMode=PREFERRED&amp;fallbackToSystemKeyStore=false</url>"_s,
                   u"<username>root</username>"_s,
                   u"<password>ENTER-THE-PASSWORD</password>"_s};
        QTest::newRow("Identity Server")
            << u"wso2is-"_s
            << QStringList{
                   receiver, u"impl.DASLoginDataPublisherImpl\" orderId=\"10\" enable=\"true\"/>"_s,
                   u"impl.DASSessionDataPublisherImpl\" orderId=\"11\" enable=\"true\"/>"_s};
        QTest::newRow("ESB") << u"wso2esb-"_s
                             << QStringList{receiver, u"mediation.flow.statistics.enable=true"_s};
        QTest::newRow("any publisher")
            << u"wso2das-"_s
            << QStringList{
                   u"thrift  {tcp://10.0.0.1:7611|tcp://10.0.0.2:7611}"_s,
                   u"binary  {tcp://10.0.0.1:9611|tcp://10.0.0.2:9611}"_s,
               };
        QTest::newRow("log of API Manager")
            << u"wso2am-"_s
            << QStringList{
                   u"log4j.appender.DAS_AGENT.url={tcp://10.0.0.1:7612|tcp://10.0.0.2:7612}\n"_s,
                   u"log4j.appender.DAS_AGENT.password=ENTER-THE-PASSWORD\n"_s};
        const QStringList tracing{u"mediation.flow.statistics.tracer.collect.payloads=true\n"_s,
                                  u"mediation.flow.statistics.tracer.collect.properties=true\n"_s};
        QTest::newRow("messages of the ESB") << u"wso2esb-"_s << tracing;
        QTest::newRow("messages of the integrator") << u"wso2ei-"_s << tracing;
    }
    void every_client_product_gets_its_configuration_lines()
    {
        QFETCH(const QString, family);
        QFETCH(const QStringList, lines);
        int productCount = 0;
        for (const ProductProfile &profile : builtInProfiles()) {
            if (!profile.id.startsWith(family))
                continue;
            ++productCount;
            const ClusterPlan plan = twoNodePlan(profile.id);
            const QString joinedStepTexts = clientStepTexts(plan).join(QString());
            const QString notes = QString::fromUtf8(clientsDocument(profile, plan));
            for (const QString &line : lines) {
                QVERIFY2(joinedStepTexts.contains(line),
                         qPrintable(line + u" is not in\n"_s + joinedStepTexts));
                QVERIFY2(notes.contains(line), qPrintable(line));
            }
            // All receiver URLs must be in one pair of braces. With "{a},{b}", a client would send
            // each event to both receivers, and it would be counted twice.
            QVERIFY(!joinedStepTexts.contains("},{"_L1) && !joinedStepTexts.contains(u"},\n"_s));
        }
        QVERIFY(productCount > 0);
    }

    void integrator_gets_only_its_own_recipe_with_the_cost_of_tracing()
    {
        const ClusterPlan plan = twoNodePlan(u"wso2ei-6.1.1"_s);
        const QList<ClientStep> steps = publisherSetupSteps(*profileById(plan.product), plan);
        QStringList titles;
        for (const ClientStep &step : steps)
            titles.append(step.title);
        QCOMPARE(titles,
                 QStringList({u"Send events from the ESB"_s, u"Collect statistics in the ESB"_s,
                              u"Optional: list single messages"_s, u"Check the result"_s}));
        for (const QString &words : {u"Enable Tracing"_s, u"more space"_s, u"passwords"_s})
            QVERIFY2(steps[2].note.contains(words), qPrintable(words));
    }

    void last_step_says_where_to_see_the_result()
    {
        const QString dashboards = u"https://10.0.0.1:9444/portal/dashboards/"_s;
        const QMap<QString, QString> urlsByFamily{
            {u"wso2das"_s, u"https://10.0.0.1:9443/carbon\nhttps://10.0.0.1:9443/portal"_s},
            {u"wso2ei"_s, dashboards + u"ei-analytics"_s},
            {u"wso2esb"_s, dashboards + u"esb-analytics"_s},
            {u"wso2is"_s, dashboards + u"IsAnalytics-AuthenticationData"_s},
            {u"wso2am"_s, u"https://ENTER-THE-API-MANAGER-HOST:9443/publisher"_s}};
        for (const ProductProfile &profile : builtInProfiles())
            QCOMPARE(clientStepTexts(twoNodePlan(profile.id)).last(),
                     QString(urlsByFamily.value(profile.id.section(u'-', 0, 0)) + u'\n'));

        ClusterPlan plan = twoNodePlan(u"wso2ei-6.1.1"_s);
        for (NodePlan &node : plan.nodes)
            node.roles.setFlag(Role::Dashboard, false);
        QVERIFY(clientStepTexts(plan).filter(u"/dashboards/"_s).isEmpty());
        plan.cluster.loadBalancerHostName = u"das.example.com"_s;
        QCOMPARE(clientStepTexts(plan).last(),
                 u"https://das.example.com/portal/dashboards/ei-analytics\n"_s);
    }

    void load_balancer_configuration_lists_the_dashboard_nodes()
    {
        ClusterPlan plan = twoNodePlan(u"wso2ei-6.1.1"_s);
        const ProductProfile &profile = *profileById(plan.product);
        QVERIFY(!QString::fromUtf8(clientsDocument(profile, plan)).contains("nginx"_L1));
        plan.cluster.loadBalancerHostName = u"das.example.com"_s;
        QCOMPARE(dashboardUrl(profile, plan), u"https://das.example.com/portal"_s);
        QCOMPARE(consoleUrl(profile, plan), u"https://10.0.0.1:9444/carbon/admin/login.jsp"_s);
        const QString notes = QString::fromUtf8(clientsDocument(profile, plan));
        for (const QString &line :
             {u"\n    server 10.0.0.1:9444;\n    server 10.0.0.2:9444;\n"_s,
              u"\n    server_name das.example.com;\n"_s,
              u"\n    server dashboard2 10.0.0.2:9444 check cookie dashboard2\n"_s})
            QVERIFY2(notes.contains(line), qPrintable(line));
        for (NodePlan &node : plan.nodes)
            node.roles.setFlag(Role::Dashboard, false);
        QVERIFY(!QString::fromUtf8(clientsDocument(profile, plan)).contains("nginx"_L1));
    }

    void receiver_urls_follow_each_port_offset()
    {
        ClusterPlan plan = twoNodePlan(u"wso2is-analytics-5.5.0"_s);
        plan.nodes[1].portOffset = 3;
        QVERIFY(
            clientStepTexts(plan).first().contains("{tcp://10.0.0.1:7612|tcp://10.0.0.2:7614}"_L1));
    }

    void client_steps_list_only_receiver_nodes()
    {
        ClusterPlan plan = samplePlan(Pattern::Custom, u"wso2am-analytics-2.1.0"_s);
        const QString receivers = u"{tcp://%1:7612|tcp://%2:7612}"_s;
        QVERIFY(clientStepTexts(plan).first().contains(
            receivers.arg(plan.nodes[0].ip, plan.nodes[1].ip)));
        const qsizetype stepCount = clientStepTexts(plan).size();
        plan.databases.statistics = {};
        // Without a statistics database in the plan, the runbook has one step fewer.
        QCOMPARE(clientStepTexts(plan).size(), stepCount - 1);
        for (NodePlan &node : plan.nodes)
            node.roles.setFlag(Role::Receiver, false);
        QCOMPARE(clientStepTexts(plan), QStringList());
    }
};

const test::Registration<TestClientSteps> registration;

} // namespace das::tst_clientsteps

#include "tst_clientsteps.moc"
