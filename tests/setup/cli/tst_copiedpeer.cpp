#include "cli/frame/cli.h"
#include "support/localpair.h"
#include "support/resultmacros.h"
#include "support/testmain.h"

#include <QTest>

using namespace Qt::StringLiterals;

namespace das::tst_copiedpeer {

/// Tests what happens to the files that the new node2 copies from node1.
class TestCopiedPeer : public QObject {
    Q_OBJECT

    std::unique_ptr<test::LocalPair> m_pair;

    /// Deploys both nodes, and gives node2 a new folder with the original files.
    void deployAndReplaceSecondNode()
    {
        const test::CliRun deployment = m_pair->deploy();
        QVERIFY2(deployment.exitCode == ExitDone, deployment.err.constData());
        QVERIFY(QDir(m_pair->path(u"node2"_s)).removeRecursively());
        m_pair->unpack(u"node2"_s);
    }

    void writeFileOfPeer(const QString &path, const QByteArray &bytes) const
    {
        const QFileInfo file(m_pair->path(u"node1/"_s + path));
        QVERIFY(file.dir().mkpath(u"."_s));
        QVERIFY_OK(writeFile(file.filePath(), bytes, kPublicFileMode));
    }

    /// Returns the output of the deployment on one line, or an empty array if it fails.
    QByteArray deploy() const
    {
        const test::CliRun run = m_pair->run(u"deploy"_s, {u"--local"_s, u"--yes"_s});
        return run.exitCode == ExitDone ? QByteArray(run.out + run.err).simplified() : QByteArray();
    }

private slots:
    void init()
    {
        qputenv(kDatabasePasswordVariable, "db-secret");
        m_pair = std::make_unique<test::LocalPair>();
    }

    void host_name_that_is_a_word_changes_only_in_its_setting()
    {
        m_pair->plan.nodes[0].hostName = m_pair->plan.nodes[0].managementHostName = u"HA"_s;
        m_pair->plan.nodes[1].hostName = m_pair->plan.nodes[1].managementHostName = u"standby"_s;
        QVERIFY(!deploy().isEmpty());
        const QStringList names{u"carbon.xml"_s, u"axis2/axis2.xml"_s, u"event-processor.xml"_s};
        QByteArrayList filesFromPack;
        for (const QString &name : names)
            filesFromPack.append(m_pair->file(name, u"node2"_s));

        deployAndReplaceSecondNode();
        const QByteArray output = deploy();
        QVERIFY2(output.contains("node2 gets the settings") && !output.contains("still contains"),
                 output.constData());
        for (qsizetype i = 0; i < names.size(); ++i)
            QCOMPARE(m_pair->file(names[i], u"node2"_s), filesFromPack[i]);
    }

    void other_mention_of_the_peer_is_kept_and_named_with_its_line()
    {
        deployAndReplaceSecondNode();
        const QByteArray jmxXml = "<JMX>\n<HostName>192.0.2.217</HostName>\n<!-- 192.0.2.2170 -->\n"
                                  "<Url>//192.0.2.217:1</Url>\n</JMX>\n";
        writeFileOfPeer(u"repository/conf/etc/jmx.xml"_s, jmxXml);
        const QByteArray output = deploy();
        QVERIFY2(output.contains(
                     "jmx.xml is copied from node1, and still contains 192.0.2.217 (lines: 2, 4)"),
                 output.constData());
        QCOMPARE(m_pair->file(u"etc/jmx.xml"_s, u"node2"_s), jmxXml);
    }

    void diff_names_the_copied_files_and_shows_only_their_edited_lines()
    {
        deployAndReplaceSecondNode();
        const QString publisher = u"repository/deployment/server/eventpublishers/hook.xml"_s;
        writeFileOfPeer(publisher, "<to>https://hooks.example/not-for-the-screen</to>\n");
        QByteArray axis2Xml = m_pair->file(u"axis2/axis2.xml"_s);
        const qsizetype address = axis2Xml.indexOf("\"localMemberHost\">192.0.2.217<");
        axis2Xml.insert(axis2Xml.indexOf('\n', address) + 1, "<!-- old: not-for-the-screen -->\n");
        writeFileOfPeer(u"repository/conf/axis2/axis2.xml"_s, axis2Xml);

        const QByteArray printedDiff = m_pair->run(u"diff"_s).out;
        QVERIFY(!deploy().isEmpty());
        QVERIFY(QFileInfo::exists(m_pair->path(u"node2/"_s + publisher)));
        const QByteArray diffOfBundle =
            readFile(m_pair->path(u"node2/das-setup/changes.diff"_s)).value();
        for (const QByteArray &diff : {printedDiff, diffOfBundle})
            QVERIFY2(diff.contains("Copied from node1: node2/" + publisher.toUtf8()) &&
                         diff.contains("\"localMemberHost\">192.0.2.218<") &&
                         !diff.contains("not-for-the-screen"),
                     diff.constData());
    }

    void node_without_a_host_name_does_not_get_that_of_its_peer()
    {
        for (NodePlan &node : m_pair->plan.nodes)
            node.hostName = node.managementHostName = QString();
        deployAndReplaceSecondNode();
        writeFileOfPeer(u"repository/conf/carbon.xml"_s,
                        m_pair->file(u"carbon.xml"_s)
                            .replace("</Server>", "<HostName>one.example</HostName></Server>"));
        QVERIFY(!deploy().isEmpty());
        QVERIFY(
            m_pair->file(u"carbon.xml"_s, u"node2"_s).contains("<HostName>192.0.2.218</HostName>"));
    }
};

const test::Registration<TestCopiedPeer> registration;

} // namespace das::tst_copiedpeer

#include "tst_copiedpeer.moc"
