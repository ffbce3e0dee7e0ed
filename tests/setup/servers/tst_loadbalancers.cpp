#include "base/plan/sampleplan.h"
#include "base/profile/profilecatalog.h"
#include "base/support/fileio.h"
#include "setup/output/bundle.h"
#include "setup/output/clientsteps.h"
#include "support/faultserver.h"
#include "support/resultmacros.h"
#include "support/serverprocess.h"
#include "support/testmain.h"

#include <QProcess>
#include <QRegularExpression>
#include <QTest>

using namespace Qt::StringLiterals;

namespace das::tst_loadbalancers {

namespace {

/// A minimal nginx.conf that runs nginx as a single process and needs no root privileges. %1 is the
/// content of the "http" block, and FOLDER is a placeholder for the working folder.
const QString kNginxTemplate =
    u"daemon off;\nmaster_process off;\nerror_log stderr;\npid FOLDER/pid;\nevents {}\n"
    "http {\naccess_log off;\nclient_body_temp_path FOLDER;\nproxy_temp_path FOLDER;\n"
    "fastcgi_temp_path FOLDER;\nuwsgi_temp_path FOLDER;\nscgi_temp_path FOLDER;\n%1}\n"_s;

/// Requests `path` over HTTPS from a port of this computer, and returns the status code.
int statusOfRequest(int port, const QByteArray &path, const QString &clientAddress)
{
    const QByteArray response = test::runProgram(
        u"openssl"_s,
        {u"s_client"_s, u"-quiet"_s, u"-ignore_unexpected_eof"_s, u"-bind"_s,
         clientAddress + u":0"_s, u"-connect"_s, u"127.0.0.1:%1"_s.arg(port)},
        "GET " + path + " HTTP/1.1\r\nHost: das.example.com\r\nConnection: close\r\n\r\n");
    return response.split(' ').value(1).toInt();
}

} // namespace

/// Runs nginx and HAProxy with the configurations that clients.md proposes.
class TestLoadBalancers : public QObject {
    Q_OBJECT

private slots:
    void load_balancers_publish_only_the_dashboards_data()
    {
        QTest::addColumn<QString>("firstWord");
        QTest::addColumn<QString>("frame");
        QTest::addColumn<QStringList>("command");
        QTest::addColumn<bool>("isImpostor");
        for (const bool isImpostor : {false, true}) {
            const char *node = isImpostor ? "node with another key" : "own node";
            QTest::addRow("nginx, %s", node) << u"upstream "_s << kNginxTemplate
                                             << QStringList{u"nginx"_s, u"-c"_s} << isImpostor;
            QTest::addRow("HAProxy, %s", node)
                << u"frontend "_s << u"%1"_s << QStringList{u"haproxy"_s, u"-f"_s} << isImpostor;
        }
    }
    void load_balancers_publish_only_the_dashboards()
    {
        QFETCH(const QString, firstWord);
        QFETCH(const QString, frame);
        QFETCH(const QStringList, command);
        QFETCH(const bool, isImpostor);
        DAS_NEEDS_PROGRAM("nginx");
        DAS_NEEDS_PROGRAM("haproxy");
        DAS_NEEDS_PROGRAM("openssl");
        test::ServerProcess node;
        test::ServerProcess balancer;
        const QString name = balancer.path(u"das.example.com"_s);
        const QString trustedName = balancer.path(u"das-nodes"_s);
        for (const QString &file : {name, trustedName})
            QCOMPARE(QProcess::execute(u"openssl"_s,
                                       {u"req"_s, u"-x509"_s, u"-newkey"_s, u"ec"_s, u"-pkeyopt"_s,
                                        u"ec_paramgen_curve:P-256"_s, u"-nodes"_s, u"-subj"_s,
                                        u"/CN=das.example.com"_s, u"-keyout"_s, file + u".key"_s,
                                        u"-out"_s, file + u".pem"_s}),
                     0);
        const QByteArray key = *readFile(name + u".key"_s);
        QVERIFY_OK(
            writeFile(name + u".pem"_s, key + *readFile(name + u".pem"_s), kPrivateFileMode));

        // A second nginx simulates the servers behind the load balancer. It responds to every path
        // with status 200.
        const int nodePort = test::findFreePort();
        node.writeFile(u"lines"_s,
                       kNginxTemplate
                           .arg(u"server { listen %1 ssl; ssl_certificate %2.pem; "
                                "ssl_certificate_key %2.key; return 200; }\n"_s.arg(
                                    QString::number(nodePort), isImpostor ? name : trustedName))
                           .replace(u"FOLDER"_s, node.folder())
                           .toUtf8());
        QVERIFY2(
            node.start(test::findProgram(u"nginx"_s), {u"-c"_s, node.path(u"lines"_s)}, nodePort),
            node.output().constData());

        ClusterPlan plan = samplePlan(Pattern::MinimumHa, u"wso2das-3.1.0"_s);
        plan.cluster.loadBalancerHostName = u"das.example.com"_s;
        plan.security.keystore = u"cluster.jks"_s;
        plan.nodes[0].ip = u"127.0.0.2"_s;
        plan.nodes[1].ip = u"127.0.0.3"_s;
        plan.nodes[0].portOffset = plan.nodes[1].portOffset = nodePort - 9443;
        const int port = test::findFreePort();
        QString lines = QString::fromUtf8(clientsDocument(*profileById(plan.product), plan));
        lines = lines.sliced(lines.indexOf(u'\n' + firstWord) + 1);
        lines.truncate(lines.indexOf("```"_L1));
        lines.replace(QRegularExpression(u"/etc/(nginx|haproxy)"_s), balancer.folder())
            .replace(QRegularExpression(u"\\b443 ssl"_s), u"%1 ssl"_s.arg(port));
        lines.remove(u"# For the management console, add: "_s)
            .replace(u"ADMINISTRATOR_IP"_s, u"127.0.0.9"_s);
        balancer.writeFile(u"lines"_s,
                           frame.arg(lines).replace(u"FOLDER"_s, balancer.folder()).toUtf8());
        QVERIFY2(balancer.start(test::findProgram(command.first()),
                                {command.last(), balancer.path(u"lines"_s)}, port),
                 balancer.output().constData());

        if (isImpostor) {
            QCOMPARE_GE(statusOfRequest(port, "/portal", u"127.0.0.1"_s), 502);
            return;
        }
        for (const char *path : {"/portal", "/portal/dashboards/orders", "/outputui/orders/1.0.0",
                                 "/shindig/gadgets/concat?1=../a.js"})
            QCOMPARE(statusOfRequest(port, path, u"127.0.0.1"_s), 200);
        QCOMPARE(statusOfRequest(port, "/", u"127.0.0.1"_s), 302);
        for (const char *path : {"/carbon", "/carbon/admin/login.jsp", "/portal/../carbon/",
                                 "/portal/a..b", "/portals", "/services/AuthenticationAdmin"})
            QVERIFY2(statusOfRequest(port, path, u"127.0.0.1"_s) == 403, path);
        QCOMPARE(statusOfRequest(port, "/services/AuthenticationAdmin", plan.nodes[1].ip), 200);
        QCOMPARE(statusOfRequest(port, "/services/UserAdmin", plan.nodes[1].ip), 403);
        QCOMPARE(statusOfRequest(port, "/carbon/admin/login.jsp", u"127.0.0.9"_s), 200);
        QVERIFY2(!balancer.output().contains("WARNING"), balancer.output().constData());
    }
};

const test::Registration<TestLoadBalancers> registration;

} // namespace das::tst_loadbalancers

#include "tst_loadbalancers.moc"
