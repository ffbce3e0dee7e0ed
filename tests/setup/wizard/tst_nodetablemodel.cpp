#include "base/plan/sampleplan.h"
#include "setup/nodes/nodeedits.h"
#include "setup/nodes/nodetablemodel.h"
#include "support/testmain.h"

#include <QAbstractItemModelTester>
#include <QApplication>
#include <QPersistentModelIndex>
#include <QSignalSpy>
#include <QTest>

using namespace Qt::StringLiterals;

namespace das::tst_nodetablemodel {

class TestNodeTableModel : public QObject {
    Q_OBJECT

private slots:
    void init();
    void model_follows_plan_changes_and_undo_data();
    void model_follows_plan_changes_and_undo();
    void rows_keep_their_identity_when_moved();
    void changing_one_value_emits_data_changed();
    void cells_accept_valid_values_and_reject_others();
    void issues_are_shown_in_their_cells();
    void https_port_is_computed_from_the_port_offset();
    void bulk_edits_fill_and_increment_cells_data();
    void bulk_edits_fill_and_increment_cells();
    void renamed_node_remains_the_svn_committer();

private:
    using Change = PlanSession::PlanEdit;

    std::unique_ptr<PlanSession> m_session;
    std::unique_ptr<NodeTableModel> m_model;
    std::unique_ptr<QAbstractItemModelTester> m_modelTester;
};

void TestNodeTableModel::init()
{
    m_modelTester.reset();
    m_model.reset();
    m_session = std::make_unique<PlanSession>();
    m_session->start(samplePlan(Pattern::FullyDistributed, u"wso2das-3.0.0"_s));
    m_model = std::make_unique<NodeTableModel>(*m_session);
    m_modelTester = std::make_unique<QAbstractItemModelTester>(
        m_model.get(), QAbstractItemModelTester::FailureReportingMode::QtTest);
}

void TestNodeTableModel::model_follows_plan_changes_and_undo_data()
{
    QTest::addColumn<Change>("change");
    const auto addCase = [](const char *name, const Change &change) {
        QTest::newRow(name) << change;
    };
    addCase("a node more", [](ClusterPlan &plan) { addNode(plan, nullptr, 2); });
    addCase("nodes in two places", [](ClusterPlan &plan) {
        addNode(plan, nullptr, 0);
        addNode(plan, nullptr, 5);
    });
    addCase("a node less", [](ClusterPlan &plan) { removeRows(plan, {3}); });
    addCase("gaps", [](ClusterPlan &plan) { removeRows(plan, {0, 2, 3, 6}); });
    addCase("all gone", [](ClusterPlan &plan) { plan.nodes.clear(); });
    addCase("moved down", [](ClusterPlan &plan) { moveRowsOneStep(plan, {0, 1}, 1); });
    addCase("moved far", [](ClusterPlan &plan) { plan.nodes.move(6, 0); });
    addCase("values", [](ClusterPlan &plan) { setCell(plan, 1, NodeColumn::Port, u"4003"_s); });
    addCase("fewer and other nodes", [](ClusterPlan &plan) { plan.nodes = {{}, {}}; });
}

void TestNodeTableModel::model_follows_plan_changes_and_undo()
{
    QFETCH(Change, change);
    const QSignalSpy resetSpy(m_model.get(), &QAbstractItemModel::modelReset);
    m_session->update(u"change"_s, change);
    const auto idsInModel = [this] {
        QStringList ids;
        for (int row = 0; row < m_model->rowCount(); ++row)
            ids.append(m_model->cell(row, NodeColumn::Id).data().toString());
        return ids;
    };
    const auto idsInPlan = [this] {
        QStringList ids;
        for (const NodePlan &node : m_session->plan().nodes)
            ids.append(node.id);
        return ids;
    };
    QCOMPARE(idsInModel(), idsInPlan());
    m_session->undoStack().undo();
    QCOMPARE(idsInModel(), idsInPlan());
    QCOMPARE(m_model->rowCount(), 7);
    QVERIFY(resetSpy.isEmpty());
}

void TestNodeTableModel::rows_keep_their_identity_when_moved()
{
    const QPersistentModelIndex dashboardNodeAddressCell = m_model->cell(6, NodeColumn::Address);
    m_session->update(u"move"_s, [](ClusterPlan &plan) { plan.nodes.move(6, 1); });
    QCOMPARE(dashboardNodeAddressCell.row(), 1);
    QCOMPARE(dashboardNodeAddressCell.data().toString(), u"192.0.2.26"_s);
    m_session->update(u"add"_s, [](ClusterPlan &plan) { addNode(plan, nullptr, 0); });
    QCOMPARE(dashboardNodeAddressCell.row(), 2);
    m_session->update(u"remove"_s, [](ClusterPlan &plan) { removeRows(plan, {2}); });
    QVERIFY(!dashboardNodeAddressCell.isValid());
}

void TestNodeTableModel::changing_one_value_emits_data_changed()
{
    const QSignalSpy dataChangedSpy(m_model.get(), &QAbstractItemModel::dataChanged);
    QVERIFY(m_model->setData(m_model->cell(2, NodeColumn::PortOffset), u"3"_s));
    QVERIFY(!dataChangedSpy.isEmpty());
    QCOMPARE(dataChangedSpy.first().first().toModelIndex().row(), 2);
    QCOMPARE(m_model->cell(2, NodeColumn::PortOffset).data().toString(), u"3"_s);
}

void TestNodeTableModel::cells_accept_valid_values_and_reject_others()
{
    const QModelIndex roleCell = m_model->cell(0, NodeColumn::Analyzer);
    QCOMPARE(roleCell.data(Qt::CheckStateRole).toInt(), int(Qt::Unchecked));
    QVERIFY(m_model->setData(roleCell, Qt::Checked, Qt::CheckStateRole));
    QVERIFY(m_session->plan().nodes[0].roles.testFlag(Role::Analyzer));
    QCOMPARE(roleCell.data(Qt::AccessibleTextRole).toString(), u"Analyzer of receiver1"_s);
    QCOMPARE(m_session->undoStack().undoText(), u"change of receiver1"_s);
    QVERIFY(!m_model->setData(m_model->cell(0, NodeColumn::Port), u"many"_s));
    QVERIFY(!m_model->setData(m_model->cell(0, NodeColumn::HttpsPort), u"1"_s));
    QCOMPARE(m_session->undoStack().count(), 1);
}

void TestNodeTableModel::issues_are_shown_in_their_cells()
{
    const QModelIndex portCell = m_model->cell(1, NodeColumn::Port);
    QVERIFY(!portCell.data(NodeTableModel::SeverityRole).isValid());
    m_session->update(u"change"_s, [](ClusterPlan &plan) { plan.nodes[1].ip = plan.nodes[0].ip; });
    QCOMPARE(portCell.data(NodeTableModel::SeverityRole).toInt(), int(Severity::Error));
    QVERIFY(portCell.data(Qt::AccessibleDescriptionRole).toString().contains("receiver1"_L1));
    QVERIFY(portCell.data(Qt::ToolTipRole).toString().contains("receiver1"_L1));
    QVERIFY(m_model->cell(1, NodeColumn::Address).data(NodeTableModel::SeverityRole).isValid());
    QCOMPARE(m_model->cellForKey(u"nodes/1/port"_s), portCell);
    QCOMPARE(m_model->cellForKey(u"nodes/4"_s), m_model->cell(4, NodeColumn::Id));
    QVERIFY(!m_model->cellForKey(u"nodes"_s).isValid());
    QVERIFY(!m_model->cellForKey(u"nodes/9/port"_s).isValid());
}

void TestNodeTableModel::https_port_is_computed_from_the_port_offset()
{
    const QModelIndex httpsPortCell = m_model->cell(2, NodeColumn::HttpsPort);
    QCOMPARE(httpsPortCell.data().toString(), u"9443"_s);
    QVERIFY(!httpsPortCell.flags().testFlag(Qt::ItemIsEditable));
    m_model->setData(m_model->cell(2, NodeColumn::PortOffset), u"2"_s);
    QCOMPARE(httpsPortCell.data().toString(), u"9445"_s);
}

void TestNodeTableModel::bulk_edits_fill_and_increment_cells_data()
{
    QTest::addColumn<Change>("change");
    QTest::addColumn<NodeColumn>("column");
    QTest::addColumn<QStringList>("texts");
    using enum NodeColumn;
    const QList<int> rows{0, 1, 2};
    const auto addCase = [](const char *name, const Change &change, NodeColumn column,
                            const QStringList &texts) {
        QTest::newRow(name) << change << column << texts;
    };
    const auto typeAndFill = [rows](NodeColumn column, const QString &text) -> Change {
        return [=](ClusterPlan &editedPlan) {
            setCell(editedPlan, 0, column, text);
            fillDown(editedPlan, rows, column, false);
        };
    };
    addCase("filled names count up from a typed one", typeAndFill(Id, u"das1"_s), Id,
            {u"das1"_s, u"das2"_s, u"das3"_s});
    addCase("filled names jump over those of others", typeAndFill(Id, u"indexer0"_s), Id,
            {u"indexer0"_s, u"indexer3"_s, u"indexer4"_s});
    addCase("filled host names follow a typed one", typeAndFill(HostName, u"receiver1.lan"_s),
            HostName, {u"receiver1.lan"_s, u"receiver2.lan"_s, u"analyzer1.lan"_s});
    addCase("filled addresses count up",
            [=](ClusterPlan &editedPlan) { fillDown(editedPlan, rows, Address, false); }, Address,
            {u"192.0.2.205"_s, u"192.0.2.206"_s, u"192.0.2.207"_s});
    addCase("filled ports count up",
            [=](ClusterPlan &editedPlan) { fillDown(editedPlan, rows, Port, false); }, Port,
            {u"4000"_s, u"4001"_s, u"4002"_s});
    addCase("filled folders follow the node",
            [=](ClusterPlan &editedPlan) { fillDown(editedPlan, rows, Home, false); }, Home,
            {u"/home/receiver1/wso2das-3.0.0"_s, u"/home/receiver2/wso2das-3.0.0"_s,
             u"/home/analyzer1/wso2das-3.0.0"_s});
    addCase("copied only",
            [=](ClusterPlan &editedPlan) { fillDown(editedPlan, rows, Address, true); }, Address,
            {u"192.0.2.205"_s, u"192.0.2.205"_s, u"192.0.2.205"_s});
    addCase("roles are copied",
            [=](ClusterPlan &editedPlan) { fillDown(editedPlan, rows, Receiver, false); }, Receiver,
            {u"yes"_s, u"yes"_s, u"yes"_s});
    addCase("copies stand below, on the same machine",
            [](ClusterPlan &editedPlan) { duplicateRows(editedPlan, nullptr, {0}); }, Id,
            {u"receiver1"_s, u"receiver3"_s, u"receiver2"_s});
    addCase("rows at the edge stay",
            [](ClusterPlan &editedPlan) { moveRowsOneStep(editedPlan, {0, 2}, -1); }, Id,
            {u"receiver1"_s, u"analyzer1"_s, u"receiver2"_s});
}

void TestNodeTableModel::bulk_edits_fill_and_increment_cells()
{
    QFETCH(Change, change);
    QFETCH(NodeColumn, column);
    ClusterPlan plan = m_session->plan();
    change(plan);
    QStringList texts;
    for (int addCase = 0; addCase < 3; ++addCase)
        texts.append(cellText(plan.nodes[addCase], column));
    QTEST(texts, "texts");
}

void TestNodeTableModel::renamed_node_remains_the_svn_committer()
{
    QCOMPARE(m_session->plan().deploymentSync.autoCommitNodeId, u"receiver1"_s);
    m_model->setData(m_model->cell(0, NodeColumn::Id), u"front1"_s);
    QCOMPARE(m_session->plan().deploymentSync.autoCommitNodeId, u"front1"_s);
}

const test::Registration<TestNodeTableModel, QApplication> registration;

} // namespace das::tst_nodetablemodel

#include "tst_nodetablemodel.moc"
