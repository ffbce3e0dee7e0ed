#include "base/plan/sampleplan.h"
#include "base/profile/profilecatalog.h"
#include "setup/drawing/topologylayout.h"
#include "setup/drawing/topologysvg.h"
#include "support/drawnplans.h"
#include "support/testmain.h"

#include <QProcess>
#include <QRegularExpression>
#include <QStandardPaths>
#include <QTest>
#include <QXmlStreamReader>

using namespace Qt::StringLiterals;

namespace das::tst_topologysvg {

namespace {

QByteArray renderSvg(const ClusterPlan &plan, const TopologyState &state, const QString &name)
{
    const ProductProfile *profile = profileById(plan.product);
    return topologySvg(layoutTopology(plan, profile, state),
                       diagramHeading(name, plan, profile, state));
}

QByteArray renderSvg(const ClusterPlan &plan)
{
    return renderSvg(plan, topologyState(plan, {}), u"orders-cluster"_s);
}

ClusterPlan sevenNodePlan()
{
    return samplePlan(Pattern::FullyDistributed, u"wso2das-3.0.0"_s);
}

QString parseError(const QByteArray &svg)
{
    QXmlStreamReader xml(svg);
    while (!xml.atEnd())
        xml.readNext();
    return xml.hasError() ? xml.errorString() : QString();
}

} // namespace

class TestTopologySvg : public QObject {
    Q_OBJECT

private slots:
    void svg_is_well_formed_with_any_text_data()
    {
        QTest::addColumn<QString>("text");
        QTest::newRow("plain") << u"receiver1"_s;
        QTest::newRow("markup is escaped") << u"</text><script>alert(1)</script>&amp;\"'"_s;
        QTest::newRow("end of CDATA") << u"]]>"_s;
        QTest::newRow("control characters") << u"a\u0001b\u0000c\u001bd\u0085e"_s;
        QTest::newRow("noncharacters") << u"a\uffffb\ufffe"_s;
        QTest::newRow("lone surrogate") << QString(QChar(0xd83d)) + u"x"_s;
        QTest::newRow("direction marks") << u"a\u202eb\u2066c"_s;
        QTest::newRow("combining") << u"e\u0301\u0301\u0301"_s.repeated(40);
        QTest::newRow("right to left") << u"\u05e9\u05dc\u05d5\u05dd"_s.repeated(20);
        QTest::newRow("emoji") << u"\U0001F468\u200d\U0001F469\u200d\U0001F467"_s.repeated(20);
    }

    void svg_is_well_formed_with_any_text()
    {
        QFETCH(QString, text);
        ClusterPlan plan = sevenNodePlan();
        plan.cluster.domain = text;
        plan.connection().host = text;
        plan.eventStore.zookeeperQuorum = {text, text};
        plan.deploymentSync.url = "http://"_L1 + text + "/"_L1 + text;
        for (NodePlan &node : plan.nodes) {
            node.id = text;
            node.ip = text;
        }
        TopologyState state = topologyState(
            plan, {{u"x"_s, Severity::Error, u"nodes/1/port"_s, text, text, {text, {}}}});
        const QByteArray svg = renderSvg(plan, state, text);
        QCOMPARE(parseError(svg), QString());
        QVERIFY(!svg.contains("<script"));
        for (const char controlCharacter : {'\x01', '\x1b'})
            QVERIFY(!svg.contains(controlCharacter));
        QVERIFY(!svg.contains(u"\u202e"_s.toUtf8()));

        const QString xmllint = QStandardPaths::findExecutable(u"xmllint"_s);
        if (xmllint.isEmpty())
            return;
        QProcess process;
        process.start(xmllint, {u"--noout"_s, u"--nonet"_s, u"-"_s});
        process.write(svg);
        process.closeWriteChannel();
        QVERIFY(process.waitForFinished());
        QVERIFY2(process.exitCode() == 0, process.readAllStandardError().constData());
    }

    void same_plan_gives_the_same_bytes()
    {
        QCOMPARE(renderSvg(sevenNodePlan()), renderSvg(sevenNodePlan()));
    }

    void spaces_between_the_parts_of_a_line_are_preserved()
    {
        const QStringList lines = QString::fromUtf8(renderSvg(sevenNodePlan())).split(u'\n');
        const QStringList linesWithParts = lines.filter(u"<tspan"_s);
        QVERIFY(!linesWithParts.isEmpty());
        QCOMPARE(linesWithParts.filter(u"xml:space=\"preserve\""_s), linesWithParts);
    }

    void part_of_an_address_before_a_highlight_is_positioned_with_it()
    {
        ClusterPlan plan = sevenNodePlan();
        plan.hosts[1].address = u"192.0.20.168"_s;
        const QString svg = QString::fromUtf8(renderSvg(plan));
        QVERIFY(svg.contains(QRegularExpression(u"<tspan x=[^>]*>192[.]0[.]</tspan>"_s)));
    }

    void title_summarises_the_plan_and_its_issues()
    {
        const ClusterPlan plan = sevenNodePlan();
        const QList<Issue> issues{
            {u"a"_s, Severity::Error, u"nodes/1/port"_s, u"shared"_s, {}, {}},
            {u"b"_s, Severity::Warning, u"spark"_s, u"x"_s, {}, {}},
            {u"b"_s, Severity::Warning, u"connections/main/host"_s, u"y"_s, {}, {}}};
        const QStringList texts =
            test::visibleTexts(renderSvg(plan, topologyState(plan, issues), u"orders-cluster"_s));
        QCOMPARE(texts.value(0), u"orders-cluster"_s);
        QCOMPARE(texts.value(1),
                 u"WSO2 DAS 3.0.0, fully distributed, 7 nodes, 1 error, 2 warnings"_s);
    }

    void export_shows_all_that_was_entered_about_the_services()
    {
        ClusterPlan plan = sevenNodePlan();
        plan.connection().host = u"db1,db2:3307"_s;
        plan.databases.metrics.url = u"jdbc:postgresql://192.0.2.60:5432/metrics"_s;
        plan.eventStore.nameNodes = {u"nn1:8020"_s, u"nn2:9020"_s};
        plan.eventStore.eventRetentionDays = 30;
        plan.deploymentSync.url = u"https://sync:s3cret@svn.example.com:8443/das"_s;
        plan.deploymentSync.user = u"sync"_s;
        plan.cluster.loadBalancerHostName = u"das.example.com"_s;
        const QByteArray svg = renderSvg(plan);
        const QStringList texts = test::visibleTexts(svg);
        for (const char *expected :
             {"root@db1:3306", "root@db2:3307", "root@192.0.2.60:5432 1 database",
              "hbase1.example.com:2181", "hbase2.example.com:2181", "hbase3.example.com:2181",
              "hbase1.example.com:60000", "nn1:8020", "nn2:9020",
              "Events are deleted after 30 days", "https://sync@svn.example.com:8443/das as sync",
              "Commits to SVN", "das.example.com", "Thrift 7611", "HTTPS 9443", "HTTPS 443"})
            QVERIFY2(texts.contains(QLatin1StringView(expected)), expected);
        QVERIFY(!svg.contains("s3cret"));
        QVERIFY(
            test::visibleTexts(renderSvg(sevenNodePlan())).contains("Events are never deleted"_L1));
    }

    void export_explains_each_issue_and_mark_without_tooltips()
    {
        ClusterPlan plan = sevenNodePlan();
        plan.nodes[4].port = 4100;
        const QStringList texts = test::visibleTexts(renderSvg(
            plan,
            topologyState(plan, {{u"a"_s, Severity::Error, u"nodes/1/ip"_s, u"It is taken"_s}}),
            u"orders"_s));
        QCOMPARE(
            texts.last(2),
            (QStringList{
                u"receiver2: It is taken"_s,
                u"indexer1: Cluster port differs. 6 other nodes have 4000. Is this intended?"_s}));
    }

    void line_with_creator_and_date_is_printed_only_when_given()
    {
        const ClusterPlan plan = sevenNodePlan();
        const TopologyDiagram diagram =
            layoutTopology(plan, profileById(plan.product), topologyState(plan, {}));
        DiagramHeading title{u"a"_s, u"b"_s, {}};
        const qsizetype before = test::visibleTexts(topologySvg(diagram, title)).size();
        title.origin = u"Made by DAS Setup, 14 March 2025"_s;
        const QStringList after = test::visibleTexts(topologySvg(diagram, title));
        QCOMPARE(after.size(), before + 1);
        QVERIFY(after.contains(title.origin));
    }

    void icons_take_the_colours_of_the_drawing()
    {
        TopologyState state;
        state.elements[kDatabaseCardId].mark = State::Passed;
        const QByteArray svg = renderSvg(sevenNodePlan(), state, u"a"_s);
        QVERIFY(!svg.contains("currentColor"));
        QVERIFY(svg.contains("M4.7 8.3l2.3 2.3 4.3-4.8")); // The check mark of the icon.
        QVERIFY(svg.contains("fill=\"#1a6b3c\""));
    }
};

const test::Registration<TestTopologySvg> registration;

} // namespace das::tst_topologysvg

#include "tst_topologysvg.moc"
