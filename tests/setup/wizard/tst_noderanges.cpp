#include "base/plan/sampleplan.h"
#include "base/profile/ports.h"
#include "base/profile/profilecatalog.h"
#include "setup/nodes/nodeedits.h"
#include "setup/nodes/rangeexpansion.h"
#include "setup/nodes/suggestions.h"
#include "setup/rules/validate.h"
#include "support/testmain.h"

#include <QTest>

using namespace Qt::StringLiterals;

namespace das::tst_noderanges {

/// Tests the helper functions for adding nodes to a plan: expanding a range of values, incrementing
/// the number in a name, and choosing free ports.
class TestNodeRanges : public QObject {
    Q_OBJECT

private slots:
    void range_expands_to_its_values_data();
    void range_expands_to_its_values();
    void invalid_range_is_refused_data();
    void invalid_range_is_refused();
    void names_addresses_and_folders_are_incremented_data();
    void names_addresses_and_folders_are_incremented();
    void node_id_is_replaced_in_text_data();
    void node_id_is_replaced_in_text();
    void nodes_on_one_host_get_free_ports();
    void suggested_node_is_derived_from_its_neighbour_data();
    void suggested_node_is_derived_from_its_neighbour();
    void analyzers_on_different_hosts_get_the_same_installation_path();
};

void TestNodeRanges::range_expands_to_its_values_data()
{
    QTest::addColumn<QString>("text");
    QTest::addColumn<QStringList>("values");
    QTest::newRow("empty text gives no values") << QString() << QStringList();
    QTest::newRow("text without a range is unchanged") << u"das1"_s << QStringList{u"das1"_s};
    QTest::newRow("numbers within a name")
        << u"das[1-3].example.org"_s
        << QStringList{u"das1.example.org"_s, u"das2.example.org"_s, u"das3.example.org"_s};
    QTest::newRow("numbers of an address")
        << u"192.0.2.[26-27]"_s << QStringList{u"192.0.2.26"_s, u"192.0.2.27"_s};
    QTest::newRow("leading zeros are kept")
        << u"n[08-10]"_s << QStringList{u"n08"_s, u"n09"_s, u"n10"_s};
    QTest::newRow("last range changes fastest")
        << u"r[1-2]n[1-2]"_s << QStringList{u"r1n1"_s, u"r1n2"_s, u"r2n1"_s, u"r2n2"_s};
    QTest::newRow("lists within a bracket")
        << u"10.0.0.[5,8-9]"_s << QStringList{u"10.0.0.5"_s, u"10.0.0.8"_s, u"10.0.0.9"_s};
    QTest::newRow("several patterns")
        << u"a[1-2], b c"_s << QStringList{u"a1"_s, u"a2"_s, u"b"_s, u"c"_s};
    QTest::newRow("spaces within brackets") << u"a[1, 2]"_s << QStringList{u"a1"_s, u"a2"_s};
    QTest::newRow("range of one number") << u"a[7-7]"_s << QStringList{u"a7"_s};
}

void TestNodeRanges::range_expands_to_its_values()
{
    QFETCH(QString, text);
    QFETCH(QStringList, values);
    const auto expandedValues = expandRangePatterns(text);
    QVERIFY(expandedValues.has_value());
    QCOMPARE(*expandedValues, values);
}

void TestNodeRanges::invalid_range_is_refused_data()
{
    QTest::addColumn<QString>("text");
    QTest::newRow("missing closing bracket") << u"das[1-3"_s;
    QTest::newRow("missing opening bracket") << u"das1-3]"_s;
    QTest::newRow("empty bracket") << u"das[]"_s;
    QTest::newRow("range without an end") << u"das[1-]"_s;
    QTest::newRow("letters instead of numbers") << u"das[a-c]"_s;
    QTest::newRow("descending range") << u"das[7-1]"_s;
    QTest::newRow("error in the second pattern") << u"a[1-2] b[x]"_s;
    QTest::newRow("too long a range") << u"n[1-1001]"_s;
    QTest::newRow("too many combinations") << u"n[1-100]x[1-11]"_s;
    QTest::newRow("number too large for an integer") << u"n[1-99999999999]"_s;
}

void TestNodeRanges::invalid_range_is_refused()
{
    QFETCH(QString, text);
    QVERIFY(!expandRangePatterns(text).has_value());
}

void TestNodeRanges::names_addresses_and_folders_are_incremented_data()
{
    QTest::addColumn<QString>("text");
    QTest::addColumn<QString>("next");
    QTest::addColumn<QString>("address");
    QTest::addColumn<QString>("folder");
    const auto addCase = [](const char *name, const QString &text, const QString &next,
                            const QString &address, const QString &folder) {
        QTest::newRow(name) << text << next << address << folder;
    };
    addCase("number at the end", u"das9"_s, u"das10"_s, u"das10"_s, u"das10"_s);
    addCase("zeros are kept", u"das09"_s, u"das10"_s, u"das10"_s, u"das10"_s);
    addCase("first label of a host name", u"das1.wso2.org"_s, u"das2.wso2.org"_s,
            u"das2.wso2.org"_s, u"das1.wso2.org"_s);
    addCase("no number: a second one", u"dashboard"_s, u"dashboard2"_s, u"dashboard2"_s,
            u"dashboard"_s);
    addCase("no number in a host name", u"das.example.org"_s, u"das2.example.org"_s,
            u"das2.example.org"_s, u"das.example.org"_s);
    addCase("address", u"192.0.2.21"_s, u"192.0.2.22"_s, u"192.0.2.22"_s, u"192.0.2.21"_s);
    addCase("address over the edge", u"192.0.2.254"_s, u"192.0.2.255"_s, u"192.0.3.1"_s,
            u"192.0.2.254"_s);
    addCase("a version does not count", u"/opt/wso2das-3.0.0"_s, u"/opt/wso2das-3.0.1"_s,
            u"/opt/wso2das-3.0.1"_s, u"/opt/wso2das-3.0.0"_s);
    addCase("a numbered folder counts", u"/opt/das1"_s, u"/opt/das2"_s, u"/opt/das2"_s,
            u"/opt/das2"_s);
}

void TestNodeRanges::names_addresses_and_folders_are_incremented()
{
    QFETCH(QString, text);
    QTEST(incrementedName(text, 1), "next");
    QTEST(incrementedAddress(text, 1), "address");
    QTEST(incrementedFolder(text, 1), "folder");
    QCOMPARE(incrementedName(text, 0), text);
}

void TestNodeRanges::node_id_is_replaced_in_text_data()
{
    QTest::addColumn<QString>("text");
    QTest::addColumn<QString>("from");
    QTest::addColumn<QString>("to");
    QTest::addColumn<QString>("result");
    QTest::newRow("host name") << u"mgt.das.qa.receiver1"_s << u"receiver1"_s << u"x"_s
                               << u"mgt.das.qa.x"_s;
    QTest::newRow("database") << u"dasreceiver1"_s << u"receiver1"_s << u"receiver2"_s
                              << u"dasreceiver2"_s;
    QTest::newRow("database name omits the hyphen of the ID")
        << u"dasnode1"_s << u"no-de1"_s << u"no-de2"_s << u"dasnode2"_s;
    QTest::newRow("folder") << u"/home/node1/wso2das-3.0.0"_s << u"node1"_s << u"node2"_s
                            << u"/home/node2/wso2das-3.0.0"_s;
    QTest::newRow("node1 does not match node10")
        << u"node10"_s << u"node1"_s << u"node2"_s << QString();
    QTest::newRow("short ID does not match inside a word")
        << u"/data/d"_s << u"a"_s << u"b"_s << QString();
    QTest::newRow("empty node ID") << u"server"_s << QString() << u"b"_s << QString();
}

void TestNodeRanges::node_id_is_replaced_in_text()
{
    QFETCH(QString, text);
    QFETCH(QString, from);
    QFETCH(QString, to);
    QTEST(withNodeIdReplaced(text, from, to), "result");
}

void TestNodeRanges::nodes_on_one_host_get_free_ports()
{
    const ClusterPlan plan = samplePlan(Pattern::FullyDistributed, u"wso2das-3.0.0"_s);
    PortAllocator ports(plan, profileById(plan.product));
    NodePlan node;
    node.roles = Role::Indexer;
    // Put the new node on the host of the node indexer2, so that the default ports are taken.
    node.ip = u"192.0.2.25"_s;
    ports.assignPorts(node);
    QCOMPARE(node.port, 4001);
    QCOMPARE(node.portOffset, 1);
    NodePlan thirdNode = node;
    ports.assignPorts(thirdNode);
    QCOMPARE(thirdNode.port, 4002);
    QCOMPARE(thirdNode.portOffset, 2);
    NodePlan nodeOnNewHost;
    nodeOnNewHost.ip = u"192.0.2.99"_s;
    ports.assignPorts(nodeOnNewHost);
    QCOMPARE(nodeOnNewHost.port, 4000);
    QCOMPARE(nodeOnNewHost.portOffset, 0);

    // validate() must report no issue about the chosen ports.
    ClusterPlan planWithAddedNodes = plan;
    node.id = u"indexer3"_s;
    thirdNode.id = u"indexer4"_s;
    planWithAddedNodes.nodes += {node, thirdNode};
    for (const Issue &issue : validate(planWithAddedNodes, profileById(plan.product)))
        QVERIFY2(!issue.id.contains("port"_L1), qPrintable(issue.message));
}

void TestNodeRanges::analyzers_on_different_hosts_get_the_same_installation_path()
{
    ClusterPlan plan = samplePlan(Pattern::FullyDistributed, u"wso2das-3.0.0"_s);
    plan.nodes.removeAt(3);
    NodePlan &firstAnalyzer = plan.nodes[2];
    firstAnalyzer.home = u"/home/analyzer1/das"_s;
    QCOMPARE(suggestedNode(plan, &firstAnalyzer).home, firstAnalyzer.home);

    NodePlan nodeOnSameHost;
    nodeOnSameHost.id = u"analyzer2"_s;
    nodeOnSameHost.roles = Role::Analyzer;
    nodeOnSameHost.ip = firstAnalyzer.ip;
    deriveNamesFromTemplateNode(plan, firstAnalyzer, nodeOnSameHost);
    QCOMPARE(nodeOnSameHost.home, u"/home/analyzer2/das"_s);
}

void TestNodeRanges::suggested_node_is_derived_from_its_neighbour_data()
{
    QTest::addColumn<int>("neighbour");
    QTest::addColumn<QStringList>("values");
    QTest::newRow("name gets the next free number")
        << 0
        << QStringList{u"receiver3"_s,
                       {},
                       u"receiver3.example.com"_s,
                       u"mgt.receiver3.example.com"_s,
                       u"dasreceiver3"_s,
                       u"/home/receiver3/wso2das-3.0.0"_s};
    QTest::newRow("name without a number gets the number 2")
        << 6
        << QStringList{u"dashboard2"_s,
                       {},
                       u"dashboard2.example.com"_s,
                       u"mgt.dashboard2.example.com"_s,
                       u"dasdashboard2"_s,
                       u"/home/dashboard2/wso2das-3.0.0"_s};
    QTest::newRow("no neighbouring node") << -1 << QStringList{u"node1"_s, {}, {}, {}, {}, {}};
}

void TestNodeRanges::suggested_node_is_derived_from_its_neighbour()
{
    QFETCH(int, neighbour);
    const ClusterPlan plan = samplePlan(Pattern::FullyDistributed, u"wso2das-3.0.0"_s);
    const NodePlan node = suggestedNode(plan, neighbour < 0 ? nullptr : &plan.nodes[neighbour]);
    const QStringList values{node.id,       node.ip,  node.hostName, node.managementHostName,
                             node.database, node.home};
    QTEST(values, "values");
    QCOMPARE(node.roles, neighbour < 0 ? Roles() : plan.nodes[neighbour].roles);
}

const test::Registration<TestNodeRanges> registration;

} // namespace das::tst_noderanges

#include "tst_noderanges.moc"
