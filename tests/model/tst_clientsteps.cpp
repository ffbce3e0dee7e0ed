#include "export/clientsteps.h"
#include "export/runbook.h"
#include "plan/sampleplan.h"
#include "profile/profilecatalog.h"
#include "support/fileio.h"
#include "support/resultmacros.h"
#include "support/serverprocess.h"

#include <QProcess>
#include <QRegularExpression>
#include <QTemporaryDir>
#include <QTest>

using namespace Qt::StringLiterals;

namespace das {

namespace {

QStringList textsFor(const ClusterPlan &plan)
{
    QStringList texts;
    for (const RunbookStep &step : clientSteps(*profileById(plan.product), plan))
        texts.append(step.text);
    return texts;
}

ClusterPlan pairOf(const QString &product)
{
    ClusterPlan plan = samplePlan(Pattern::MinimumHa, product);
    plan.nodes[0].ip = u"10.0.0.1"_s;
    plan.nodes[1].ip = u"10.0.0.2"_s;
    return plan;
}

} // namespace

/// What each client has to be told (facts: clients, products).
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

    void integrator_steps_contain_the_receiver_url()
    {
        const ClusterPlan plan = samplePlan(Pattern::MinimumHa, u"wso2ei-6.1.1"_s);
        QString all;
        for (const RunbookStep &step : clientSteps(*profileById(plan.product), plan))
            all += step.note + step.text;
        QVERIFY(all.contains("MessageFlowStatisticsPublisher.xml"_L1));
        QVERIFY(all.contains(" conf/synapse.properties"_L1));
        QVERIFY(all.contains(u"\"receiverURL\">{tcp://%1:7612|"_s.arg(plan.nodes[0].ip)));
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
                   u"<DASUsername>${admin.username}</DASUsername>"_s,
                   u"<DASRestApiURL>https://10.0.0.1:9444</DASRestApiURL>"_s,
                   u"<name>jdbc/WSO2AM_STATS_DB</name>"_s,
                   u"<url>jdbc:mysql://192.0.2.53:3306/statdb?useSSL=false&amp;"
                   "allowPublicKeyRetrieval=true&amp;characterEncoding=UTF-8</url>"_s,
                   u"<username>root</username>"_s,
                   u"<password>PASSWORD</password>"_s};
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
                   u"thrift  {tcp://10.0.0.1:7611,tcp://10.0.0.2:7611}"_s,
                   u"binary  {tcp://10.0.0.1:9611,tcp://10.0.0.2:9611}"_s,
                   u"thrift  {tcp://10.0.0.1:7611|tcp://10.0.0.2:7611}"_s,
                   u"binary  {tcp://10.0.0.1:9611|tcp://10.0.0.2:9611}"_s,
               };
        QTest::newRow("integrator")
            << u"wso2ei-"_s << QStringList{u"thrift  {tcp://10.0.0.1:7612,tcp://10.0.0.2:7612}"_s};
    }
    void every_client_product_gets_its_configuration_lines()
    {
        QFETCH(const QString, family);
        QFETCH(const QStringList, lines);
        int products = 0;
        for (const ProductProfile &profile : builtInProfiles()) {
            if (!profile.id.startsWith(family))
                continue;
            ++products;
            const ClusterPlan plan = pairOf(profile.id);
            const QString all = textsFor(plan).join(QString());
            const QString notes = clientNotes(profile, plan);
            for (const QString &line : lines) {
                QVERIFY2(all.contains(line), qPrintable(line + u" is not in\n"_s + all));
                QVERIFY2(notes.contains(line), qPrintable(line));
            }
            // Two groups would count every request twice.
            QVERIFY(!all.contains("},{"_L1) && !all.contains(u"},\n"_s));
        }
        QVERIFY(products > 0);
    }

    void load_balancer_configuration_lists_the_dashboard_nodes()
    {
        ClusterPlan plan = pairOf(u"wso2ei-6.1.1"_s);
        plan.nodes[0].hostName = plan.nodes[1].hostName = u"das.example.com"_s;
        const ProductProfile &profile = *profileById(plan.product);
        const QString notes = clientNotes(profile, plan);
        for (const QString &line :
             {u"\n    server 10.0.0.1:9444;\n    server 10.0.0.2:9444;\n"_s,
              u"\n    server_name das.example.com;\n"_s,
              u"\n    server dashboard2 10.0.0.2:9444 check ssl verify none cookie dashboard2\n"_s})
            QVERIFY2(notes.contains(line), qPrintable(line));
        plan.nodes[1].hostName = u"other.example.com"_s;
        QVERIFY(clientNotes(profile, plan).contains("server_name NAME;"_L1));
        for (NodePlan &node : plan.nodes)
            node.roles.setFlag(Role::Dashboard, false);
        QVERIFY(!clientNotes(profile, plan).contains("nginx"_L1));
    }

    void load_balancers_accept_the_generated_configuration_data()
    {
        QTest::addColumn<QString>("first");
        QTest::addColumn<QByteArray>("frame");
        QTest::addColumn<QStringList>("command");
        QTest::newRow("nginx") << u"upstream "_s << "events {}\npid FOLDER/pid;\nhttp {\n%1}\n"_ba
                               << QStringList{u"nginx"_s, u"-t"_s, u"-q"_s, u"-c"_s};
        QTest::newRow("HAProxy") << u"frontend "_s << "%1"_ba
                                 << QStringList{u"haproxy"_s, u"-c"_s, u"-f"_s};
    }
    void load_balancers_accept_the_generated_configuration()
    {
        QFETCH(const QString, first);
        QFETCH(const QByteArray, frame);
        QFETCH(const QStringList, command);
        const QString program = test::findProgram(command.first());
        if (program.isEmpty())
            DAS_SKIP_MISSING_DEPENDENCY("the balancer is not installed");
        const QTemporaryDir folder;
        const QString name = folder.filePath(u"das.example.com"_s);
        DAS_NEEDS_PROGRAM("openssl");
        QCOMPARE(QProcess::execute(u"openssl"_s,
                                   {u"req"_s, u"-x509"_s, u"-newkey"_s, u"ec"_s, u"-pkeyopt"_s,
                                    u"ec_paramgen_curve:P-256"_s, u"-nodes"_s, u"-subj"_s,
                                    u"/CN=das.example.com"_s, u"-keyout"_s, name + u".key"_s,
                                    u"-out"_s, name + u".pem"_s}),
                 0);
        const QByteArray key = *readFile(name + u".key"_s);
        QVERIFY_OK(
            writeFile(name + u".pem"_s, key + *readFile(name + u".pem"_s), kPrivateFileMode));

        ClusterPlan plan = pairOf(u"wso2ei-6.1.1"_s);
        plan.nodes[0].hostName = plan.nodes[1].hostName = u"das.example.com"_s;
        const QString notes = clientNotes(*profileById(plan.product), plan);
        static const QRegularExpression place(u"/etc/(nginx|haproxy)"_s);
        QString lines = notes.sliced(notes.indexOf(u"\n"_s + first) + 1);
        lines = lines.first(lines.indexOf("```"_L1)).replace(place, folder.path());
        const QString file = folder.filePath(u"lines"_s);
        const QString all =
            QString::fromLatin1(frame).replace(u"FOLDER"_s, folder.path()).arg(lines);
        QVERIFY_OK(writeFile(file, all.toUtf8(), kPrivateFileMode));
        QProcess balancer;
        balancer.setProcessChannelMode(QProcess::MergedChannels);
        balancer.start(program, command.sliced(1) + QStringList(file));
        QVERIFY(balancer.waitForFinished());
        const QByteArray said = balancer.readAll();
        QVERIFY2(balancer.exitCode() == 0 && !said.contains("WARNING"), said.constData());
    }

    void receiver_urls_follow_each_port_offset()
    {
        ClusterPlan plan = pairOf(u"wso2is-analytics-5.5.0"_s);
        plan.nodes[1].portOffset = 3;
        QVERIFY(textsFor(plan).first().contains("{tcp://10.0.0.1:7612|tcp://10.0.0.2:7614}"_L1));
    }

    void client_steps_list_only_receiver_nodes()
    {
        ClusterPlan plan = samplePlan(Pattern::Custom, u"wso2am-analytics-2.1.0"_s);
        const QString receivers = u"{tcp://%1:7612|tcp://%2:7612}"_s;
        QVERIFY(textsFor(plan).first().contains(receivers.arg(plan.nodes[0].ip, plan.nodes[1].ip)));
        const qsizetype steps = textsFor(plan).size();
        plan.databases.statistics = {};
        QCOMPARE(textsFor(plan).size(), steps - 1); // there is no database to name
        for (NodePlan &node : plan.nodes)
            node.roles.setFlag(Role::Receiver, false);
        QCOMPARE(textsFor(plan), QStringList());
    }
};

} // namespace das

QTEST_GUILESS_MAIN(das::TestClientSteps)
#include "tst_clientsteps.moc"
