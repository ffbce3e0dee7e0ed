#include "base/plan/planjson.h"
#include "cli/frame/commandcontext.h"
#include "support/singleserverfixture.h"
#include "support/testmain.h"

#include <QTest>

using namespace Qt::StringLiterals;

namespace das::tst_usedserver {

using test::BundleScriptFixture;

/// Tests what happens to a single server that has run when its plan changes.
class TestUsedServer : public QObject, private test::SingleServerFixture {
    Q_OBJECT

    void markAsUsed() const
    {
        BundleScriptFixture::createFile(path(u"home/repository/logs/wso2carbon.log"_s), "started");
        BundleScriptFixture::createFile(path(u"home/repository/database/WSO2CARBON_DB.h2.db"_s),
                                        "seven b");
    }

private slots:
    void init() { resetFixture(); }

    void embedded_data_is_named_and_needs_its_own_confirmation()
    {
        markAsUsed();
        const test::CliRun refused = deploy();
        QCOMPARE(refused.exitCode, ExitUsage);
        for (const char *text : {"WSO2CARBON_DB.h2.db", "7 bytes", "until somebody copies it",
                                 "--accept data-left-behind"})
            QVERIFY2(refused.err.contains(text), refused.err.constData());
        QVERIFY(!configuration(u"datasources/master-datasources.xml"_s).contains("a.example"));
        QCOMPARE(deploy({u"--accept"_s, u"data-left-behind"_s}).exitCode, 0);
    }

    void only_another_database_needs_a_confirmation()
    {
        QCOMPARE(deploy().exitCode, 0);
        markAsUsed();
        m_plan.connection().urlOptions += u"&socketTimeout=9000"_s;
        m_plan.connection().host = u"c.example,B.example"_s;
        QCOMPARE(deploy().exitCode, 0);
        m_plan.connection().host = u"a.example"_s;
        QCOMPARE(deploy().exitCode, ExitUsage);
        m_plan.connection().host = u"c.example"_s;
        m_plan.databases.eventStore.name = u"other"_s;
        QCOMPARE(deploy().err.count("whose contents are unknown"), 1);
    }

    void bundle_needs_the_confirmation_too()
    {
        markAsUsed();
        QCOMPARE(run(u"bundle"_s, {u"--out"_s, path(u"out"_s)}).exitCode, 0);
        QCOMPARE(QProcess::execute(u"unzip"_s,
                                   {u"-q"_s, path(u"out/node1.zip"_s), u"-d"_s, path(u"bundle"_s)}),
                 0);
        const QStringList install{path(u"bundle/das-setup/node.sh"_s), u"install"_s};
        QCOMPARE(QProcess::execute(u"sh"_s, install), 2);
        QCOMPARE(
            QProcess::execute(u"sh"_s, install + QStringList{u"--accept"_s, u"data-left-behind"_s}),
            0);
    }

    void new_subversion_url_is_refused_while_a_working_copy_has_the_old_one()
    {
        QCOMPARE(deploy().exitCode, 0);
        QVERIFY(QDir().mkpath(path(u"home/repository/deployment/server/.svn"_s)));
        m_plan.deploymentSync.url += u'/';
        QCOMPARE(deploy().exitCode, 0);
        m_plan.deploymentSync.url += u"moved"_s;
        const test::CliRun refused = deploy();
        QVERIFY((refused.out + refused.err).contains("svn relocate"));
        QVERIFY(!configuration(u"carbon.xml"_s).contains("/moved"));
    }

    void old_host_name_outside_its_setting_is_kept_and_named()
    {
        BundleScriptFixture::createFile(
            path(u"home/repository/conf/carbon.xml"_s),
            configuration(u"carbon.xml"_s)
                .replace(
                    "</Server>",
                    "<HostName>old.example</HostName><Link>https://old.example/</Link></Server>"));
        const test::CliRun deployment = deploy();
        QCOMPARE(deployment.exitCode, 0);
        const QByteArray carbonXml = configuration(u"carbon.xml"_s);
        QVERIFY(carbonXml.contains("<HostName>" + m_plan.nodes[0].hostName.toUtf8() + '<'));
        const qsizetype link = carbonXml.indexOf("https://old.example/");
        QVERIFY(link > 0);
        const QByteArray line = QByteArray::number(carbonXml.first(link).count('\n') + 1);
        const QByteArray output = QByteArray(deployment.out + deployment.err).simplified();
        QVERIFY2(output.contains("the old address old.example (lines: " + line + ')'),
                 output.constData());
    }

    void publishers_get_the_host_name_of_a_standalone_server()
    {
        m_plan.nodes[0].ip = u"127.0.0.1"_s;
        QCOMPARE(run(u"bundle"_s, {u"--out"_s, path(u"out"_s)}).exitCode, 0);
        const QByteArray clients = readFile(path(u"out/cluster/clients.md"_s)).value();
        QVERIFY(clients.contains("tcp://" + m_plan.nodes[0].hostName.toUtf8() + ":7611"));
        QVERIFY(!clients.contains("127.0.0.1"));
    }
};

const test::Registration<TestUsedServer> registration;

} // namespace das::tst_usedserver

#include "tst_usedserver.moc"
