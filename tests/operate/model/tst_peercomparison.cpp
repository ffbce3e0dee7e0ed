#include "support/guideplan.h"
#include "support/importablehomes.h"
#include "support/resultmacros.h"
#include "support/testmain.h"

#include <QTest>

using namespace Qt::StringLiterals;

namespace das::tst_peercomparison {

using test::ImportableHomes;

namespace {

const QString kConfFolder = u"repository/conf/"_s;
const QString kSettingDiffersIssueId = u"import.setting.differs"_s;

ClusterPlan makePlan(Pattern pattern, const QString &product = u"wso2das-3.1.0"_s)
{
    return test::samplePlanWithWso2GuideHomes(pattern, product);
}

/// Returns the differences as "LINE MESSAGE", one per line.
QString reportedDifferences(const ImportableHomes &homes)
{
    QStringList lines;
    for (const Issue &issue : homes.importAndGetIssues(kSettingDiffersIssueId))
        lines.append(u"%1 %2"_s.arg(QString::number(issue.place.line), issue.message));
    return lines.join(u'\n');
}

} // namespace

class TestPeerComparison : public QObject {
    Q_OBJECT

private slots:
    void deployed_clusters_have_no_difference()
    {
        for (const ProductProfile &profile : builtInProfiles()) {
            for (const Pattern pattern : profile.patterns) {
                ClusterPlan plan = makePlan(pattern, profile.id);
                plan.nodes[1].portOffset += 2;
                plan.nodes[1].port += 2;
                plan.nodes[1].heapSize = u"6g"_s;
                plan.nodes[1].databaseUser = u"own"_s;
                QCOMPARE(reportedDifferences(ImportableHomes(plan)), QString());
            }
        }
    }

    void files_are_compared_by_their_settings_data()
    {
        QTest::addColumn<QString>("path");
        QTest::addColumn<QByteArray>("first");
        QTest::addColumn<QByteArray>("second");
        QTest::addColumn<QString>("expected");
        const auto addRow = [](const char *name, const QString &path, const QByteArray &first,
                               const QByteArray &second, const char *expected) {
            QTest::newRow(name) << path << first << second << QString::fromUtf8(expected);
        };
        const QString xml = kConfFolder + u"data-bridge/data-bridge-config.xml"_s;
        addRow("number", xml, "<a><threads>10</threads></a>", "<a>\n<threads>20</threads></a>",
               R"(2 node2: threads is "20", but "10" on node1)");
        addRow("attribute", xml, "<a on='true'/>", "<a on='false'/>",
               R"(1 node2: on is "false", but "true" on node1)");
        addRow("text may be secret", xml, "<a><door>Qq</door></a>", "<a><door>Zz</door></a>",
               "1 node2: door has another value than on node1");
        addRow("numeric password", xml, "<a><p name='password'>1</p></a>",
               "<a><p name='password'>2</p></a>",
               "1 node2: p password has another value than on node1");
        addRow("missing element", xml, "<a>\n<b>\n<c>1</c></b></a>", "<a/>",
               "1 node2: b is missing, but node1 has it");
        addRow("additional element", xml, "<a/>", "<a>\n<b>\n<c>1</c></b></a>",
               "2 node2: b is set, but is missing on node1");
        addRow("order, comments and spaces", xml, "<a><p name='b'>1</p><p name='c'>2</p></a>",
               "<a><!-- x --><p name='c'> 2</p>\r\n<p name='b'>1</p></a>", "");
        addRow("each node's own name and address", xml,
               "<a b='https://node1.example.com/x' c='192.0.2.217'/>",
               "<a b='https://node2.example.com/x' c='0.0.0.0'/>", "");
        addRow("malformed file", xml, "<a/>", "<a>", "");
        const QString properties = kConfFolder + u"log4j.properties"_s;
        addRow("property", properties, "# a\nlog.a=INFO", "log.a = DEBUG",
               R"(1 node2: log.a is "DEBUG", but "INFO" on node1)");
        addRow("stray password in a properties file", properties, "a.b=1", "a.b=1\nQq",
               "2 node2: a setting differs from that of node1");
        addRow("portal", u"repository/deployment/server/jaggeryapps/portal/configs/designer.json"_s,
               R"({"a": {"b": 1}})", R"({"a": {"b": 2}})",
               R"(1 node2: a/b is "2", but "1" on node1)");
        addRow("Java option", u"bin/wso2server.sh"_s, "java -Xmx1g -Da.b=1 \\\n# -Dc=1 \\\n Main\n",
               "java -Xmx2g \\\n -Da.b=2 \\\n Main\n",
               R"(2 node2: -Da.b is "2", but "1" on node1)");
    }
    void files_are_compared_by_their_settings()
    {
        QFETCH(const QString, path);
        QFETCH(const QByteArray, first);
        QFETCH(const QByteArray, second);
        QFETCH(const QString, expected);
        ImportableHomes homes(makePlan(Pattern::MinimumHa));
        homes.edited[0]->files.insert(path, first);
        homes.edited[1]->files.insert(path, second);
        QCOMPARE(reportedDifferences(homes), expected);
    }

    void connection_pool_settings_of_the_local_registry_are_compared()
    {
        ImportableHomes homes(makePlan(Pattern::MinimumHa));
        const QString path = kConfFolder + u"datasources/master-datasources.xml"_s;
        homes.edit(1, path, u"<name>WSO2_CARBON_DB"_s, u"<name>LOCAL2"_s);
        homes.edit(1, path, u"<maxActive>50"_s, u"<maxActive>80"_s);
        QCOMPARE(reportedDifferences(homes).section(u' ', 1),
                 uR"(node2: maxActive is "80", but "50" on node1)"_s);
    }

    void only_nodes_with_the_same_role_are_compared()
    {
        ImportableHomes homes(makePlan(Pattern::FullyDistributed));
        homes.edited[0]->files.insert(kConfFolder + u"own.xml"_s, "<a/>");
        QCOMPARE(reportedDifferences(homes),
                 u"0 receiver2: own.xml is missing, but receiver1 has it"_s);
        homes.edited[1]->files.insert(kConfFolder + u"own.xml"_s, "<a/>");
        QCOMPARE(reportedDifferences(homes), QString());
    }

    void many_differences_in_one_file_are_summarized()
    {
        ImportableHomes homes(makePlan(Pattern::MinimumHa));
        for (int i = 0; i < 20; ++i) {
            for (const int node : {0, 1})
                homes.edited[node]->files[kConfFolder + u"own.properties"_s] +=
                    "a." + QByteArray::number(i) + '=' + QByteArray::number(node) + '\n';
        }
        QCOMPARE(homes.importAndGetIssues(kSettingDiffersIssueId).size(), 6);
        QVERIFY(reportedDifferences(homes).endsWith("more settings differ from those of node1"_L1));
    }
};

const test::Registration<TestPeerComparison> registration;

} // namespace das::tst_peercomparison

#include "tst_peercomparison.moc"
