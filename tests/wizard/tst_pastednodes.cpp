#include "nodes/nodepaste.h"
#include "plan/sampleplan.h"
#include "profile/profilecatalog.h"
#include "support/testmain.h"

#include <QTest>

using namespace Qt::StringLiterals;

namespace das::tst_pastednodes {

/// Tests how rows that are pasted from a spreadsheet become nodes.
class TestPastedNodes : public QObject {
    Q_OBJECT

private slots:
    void init();
    void clipboard_text_is_split_into_cells_data();
    void clipboard_text_is_split_into_cells();
    void column_meanings_are_detected_data();
    void column_meanings_are_detected();
    void pasted_addresses_without_names_update_the_nodes_in_order();
    void rows_update_the_nodes_with_the_same_name();
    void new_node_derives_its_values_from_its_name_and_other_nodes();
    void existing_names_can_be_pasted_as_new_nodes();
    void nodes_on_one_host_get_distinct_ports();
    void invalid_row_is_skipped_with_a_reason_data();
    void invalid_row_is_skipped_with_a_reason();

private:
    QList<PastedNode> pasteRows(const QString &text, bool updatesExistingNodes = true)
    {
        PastedTable pastedTable = detectPastedColumns(m_plan, parseClipboardCells(text));
        pastedTable.updatesExistingNodes = pastedTable.updatesExistingNodes && updatesExistingNodes;
        const QList<PastedNode> nodes =
            convertRowsToNodes(m_plan, profileById(m_plan.product), pastedTable);
        applyPastedNodes(m_plan, nodes);
        return nodes;
    }

    ClusterPlan m_plan;
};

void TestPastedNodes::init()
{
    m_plan = samplePlan(Pattern::FullyDistributed, u"wso2das-3.0.0"_s);
}

void TestPastedNodes::clipboard_text_is_split_into_cells_data()
{
    QTest::addColumn<QString>("text");
    QTest::addColumn<QList<QStringList>>("cells");
    using Cells = QList<QStringList>;
    QTest::newRow("tabs") << u"a\tb\nc\td\n"_s << Cells{{u"a"_s, u"b"_s}, {u"c"_s, u"d"_s}};
    QTest::newRow("Windows line ends")
        << u"a\tb\r\nc\td\r\n"_s << Cells{{u"a"_s, u"b"_s}, {u"c"_s, u"d"_s}};
    QTest::newRow("commas") << u"a, b\nc,d"_s << Cells{{u"a"_s, u"b"_s}, {u"c"_s, u"d"_s}};
    QTest::newRow("comma is kept in tab-separated text")
        << u"a,b\tc"_s << Cells{{u"a,b"_s, u"c"_s}};
    QTest::newRow("quoted comma") << u"\"a,b\",c"_s << Cells{{u"a,b"_s, u"c"_s}};
    QTest::newRow("doubled quote") << u"\"a \"\"b\"\"\",c"_s << Cells{{u"a \"b\""_s, u"c"_s}};
    QTest::newRow("line end in quotes") << u"\"a\nb\",c"_s << Cells{{u"a\nb"_s, u"c"_s}};
    QTest::newRow("empty lines are left out") << u"\na\n\n\t\n"_s << Cells{{u"a"_s}};
    QTest::newRow("empty cells stay") << u"a\t\tb"_s << Cells{{u"a"_s, {}, u"b"_s}};
    QTest::newRow("empty text") << QString() << Cells();
}

void TestPastedNodes::clipboard_text_is_split_into_cells()
{
    QFETCH(QString, text);
    QTEST(parseClipboardCells(text), "cells");
}

void TestPastedNodes::column_meanings_are_detected_data()
{
    QTest::addColumn<QString>("text");
    QTest::addColumn<QStringList>("goals");
    QTest::newRow("header row") << u"Name\trole\tIP\track\nr3\treceiver\t10.0.0.1\tA12"_s
                                << QStringList{u"Node"_s, u"Roles"_s, u"Address"_s, u"Skip"_s};
    QTest::newRow("name and address")
        << u"edge1, 10.0.0.1\nedge2, 10.0.0.2"_s << QStringList{u"Node"_s, u"Address"_s};
    QTest::newRow("address and name")
        << u"10.0.0.1, edge1"_s << QStringList{u"Address"_s, u"Node"_s};
    QTest::newRow("addresses") << u"10.0.0.1\n10.0.0.2"_s << QStringList{u"Address"_s};
    QTest::newRow("host names") << u"a.example\nb.example"_s << QStringList{u"Address"_s};
    QTest::newRow("short host names") << u"das-a\ndas-b"_s << QStringList{u"Address"_s};
    QTest::newRow("yes/no role columns, port and port offset")
        << u"i3,no,yes,no,no,10.0.0.1,4000,0"_s
        << QStringList{u"Node"_s,      u"Receiver"_s, u"Analyzer"_s,     u"Indexer"_s,
                       u"Dashboard"_s, u"Address"_s,  u"Cluster port"_s, u"Port offset"_s};
    QTest::newRow("header row with alternative column titles")
        << u"Name\tIP address\tOffset\tHome\nn1\t10.0.0.1\t1\t/opt/das"_s
        << QStringList{u"Node"_s, u"Address"_s, u"Port offset"_s, u"Installation folder"_s};
    QTest::newRow("roles, address and installation folder")
        << u"receiver+indexer\t10.0.0.1\t/opt/das"_s
        << QStringList{u"Roles"_s, u"Address"_s, u"Installation folder"_s};
}

void TestPastedNodes::column_meanings_are_detected()
{
    QFETCH(const QString, text);
    QStringList columnMappings;
    for (const PastedColumnMapping &mapping :
         detectPastedColumns(m_plan, parseClipboardCells(text)).columnMappings)
        columnMappings.append(columnMappingTitle(mapping));
    QTEST(columnMappings, "goals");
}

void TestPastedNodes::pasted_addresses_without_names_update_the_nodes_in_order()
{
    const ClusterPlan planBefore = m_plan;
    for (qsizetype i = 2; i < m_plan.nodes.size(); ++i)
        m_plan.nodes[i].ip.clear();
    pasteRows(u"10.0.0.1\n10.0.0.2\n10.0.0.3\n10.0.0.4\n10.0.0.5"_s);
    QCOMPARE(m_plan.nodes.size(), 7);
    QCOMPARE(m_plan.nodes[1].ip, planBefore.nodes[1].ip);
    QCOMPARE(m_plan.nodes[2].ip, u"10.0.0.1"_s);
    QCOMPARE(m_plan.nodes[6].ip, u"10.0.0.5"_s);
    QCOMPARE(m_plan.nodes[6].id, u"dashboard"_s);
}

void TestPastedNodes::rows_update_the_nodes_with_the_same_name()
{
    const QList<PastedNode> nodes = pasteRows(u"Name\tIP\nanalyzer2\t10.0.0.1\nDashboard\t\n"_s);
    QCOMPARE(nodes.size(), 2);
    QCOMPARE(m_plan.nodes.size(), 7);
    QCOMPARE(m_plan.nodes[3].ip, u"10.0.0.1"_s);
    const ClusterPlan sample = samplePlan(Pattern::FullyDistributed, u"wso2das-3.0.0"_s);
    QCOMPARE(m_plan.nodes[6], sample.nodes[6]); // An empty cell keeps the existing value.
}

void TestPastedNodes::new_node_derives_its_values_from_its_name_and_other_nodes()
{
    pasteRows(u"edge1,yes,no,no,no,10.0.0.1\nindexer3,,,,,10.0.0.2"_s);
    QCOMPARE(m_plan.nodes.size(), 9);
    NodePlan pastedReceiverNode = m_plan.nodes[7];
    QCOMPARE(pastedReceiverNode.roles, Roles(Role::Receiver));
    QCOMPARE(pastedReceiverNode.hostName, u"edge1.example.com"_s);
    QCOMPARE(pastedReceiverNode.database, u"dasedge1"_s);
    QCOMPARE(pastedReceiverNode.home, u"/home/edge1/wso2das-3.0.0"_s);
    // The pasted row for indexer3 has no roles, so the node inherits the role of the similarly
    // named nodes indexer1 and indexer2.
    QCOMPARE(m_plan.nodes[8].roles, Roles(Role::Indexer));
    // Give two nodes the host names srv17 and srv18, which are unrelated to their node names. The
    // pasted node edge2 must then get the host name "edge2", not "srv19".
    m_plan.nodes[1].hostName = u"srv17.example"_s;
    m_plan.nodes[7].hostName = u"srv18.example"_s;
    pasteRows(u"edge2\treceiver\t10.0.0.3"_s);
    QCOMPARE(m_plan.nodes[9].hostName, u"edge2"_s);
}

void TestPastedNodes::existing_names_can_be_pasted_as_new_nodes()
{
    pasteRows(u"receiver1\treceiver\t10.0.0.1"_s, false);
    QCOMPARE(m_plan.nodes.size(), 8);
    QCOMPARE(m_plan.nodes[7].id, u"receiver3"_s);
    QCOMPARE(m_plan.nodes[0].ip, u"192.0.2.205"_s);
}

void TestPastedNodes::nodes_on_one_host_get_distinct_ports()
{
    for (NodePlan &node : m_plan.nodes)
        node.ip.clear();
    pasteRows(u"10.0.0.1\n10.0.0.2\n10.0.0.3\n10.0.0.4\n10.0.0.5\n10.0.0.5\n10.0.0.6"_s);
    QCOMPARE(m_plan.nodes[4].port, 4000);
    QCOMPARE(m_plan.nodes[5].port, 4001);
    QCOMPARE(m_plan.nodes[5].portOffset, 1);
    QCOMPARE(m_plan.nodes[6].port, 4000);
}

void TestPastedNodes::invalid_row_is_skipped_with_a_reason_data()
{
    QTest::addColumn<QString>("text");
    QTest::addColumn<QString>("problem");
    QTest::newRow("port is not a number")
        << u"Node\tCluster port\nreceiver1\tmany"_s << u"not a number"_s;
    QTest::newRow("role column is neither yes nor no")
        << u"Node\tReceiver\nreceiver1\tmaybe"_s << u"yes or no"_s;
    QTest::newRow("unknown role") << u"Node\tRole\nreceiver1\tmanager"_s << u"is not a role"_s;
    QTest::newRow("duplicate node name")
        << u"Node\tAddress\nreceiver1\t10.0.0.1\nreceiver1\t10.0.0.2"_s << u"Duplicate name"_s;
}

void TestPastedNodes::invalid_row_is_skipped_with_a_reason()
{
    QFETCH(const QString, text);
    QFETCH(const QString, problem);
    const ClusterPlan planBefore = m_plan;
    const QList<PastedNode> nodes = pasteRows(text);
    QVERIFY2(nodes.last().skipReason.contains(problem), qPrintable(nodes.last().skipReason));
    QCOMPARE(m_plan.nodes.size(), 7);
    QVERIFY(m_plan.nodes[0].ip != u"10.0.0.2"_s);
    if (nodes.size() == 1)
        QCOMPARE(m_plan, planBefore);
}

const test::Registration<TestPastedNodes> registration;

} // namespace das::tst_pastednodes

#include "tst_pastednodes.moc"
