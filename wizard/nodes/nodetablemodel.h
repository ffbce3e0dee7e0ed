#pragma once

#include "nodes/nodecolumns.h"
#include "session/plansession.h"

#include <QAbstractTableModel>
#include <QHash>

namespace das {

/// A table model with one row for each node of the plan being edited. It also provides the
/// validation issue of each cell.
///
/// When the plan changes, the model emits the most specific change signals possible instead of
/// resetting, so that views keep their selection and current cell.
class NodeTableModel : public QAbstractTableModel {
    Q_OBJECT

public:
    /// The item data role for the Severity of a cell's issue, as an int. The value is an invalid
    /// QVariant if the cell has no issue.
    static constexpr int SeverityRole = Qt::UserRole + 1;

    explicit NodeTableModel(PlanSession &session, QObject *parent = nullptr);

    int rowCount(const QModelIndex &parent = {}) const override;
    int columnCount(const QModelIndex &parent = {}) const override;
    QVariant data(const QModelIndex &index, int role = Qt::DisplayRole) const override;
    bool setData(const QModelIndex &index, const QVariant &value, int role = Qt::EditRole) override;
    QVariant headerData(int section, Qt::Orientation orientation,
                        int role = Qt::DisplayRole) const override;
    Qt::ItemFlags flags(const QModelIndex &index) const override;

    QModelIndex cell(int row, NodeColumn column) const;
    static NodeColumn columnAt(int column) { return static_cast<NodeColumn>(column); }
    /// Returns the cell that shows the setting at the path `planKey`, such as "nodes/1/port".
    /// Returns the node's ID cell if no column shows that setting, or an invalid index if there is
    /// no such node.
    QModelIndex cellForKey(const QString &planKey) const;
    /// Returns the highest severity among the cells of `columnSet`, or std::nullopt if none has an
    /// issue.
    std::optional<Severity> worstSeverityIn(NodeColumnSet columnSet) const;

    /// Updates the model from the session's current plan and issues.
    void syncWithSession();

private:
    void updateRowsToMatch(const QList<NodePlan> &nodes);
    void insertRowsToMatch(const QList<NodePlan> &nodes);
    void removeRowsToMatch(const QList<NodePlan> &nodes);
    void reorderRowsToMatch(const QList<NodePlan> &nodes);
    void updateChangedRows(const QList<NodePlan> &nodes);
    void reloadCellIssues();
    const Issue *issueAt(const QModelIndex &index) const;
    QVariant displayTextAt(const QModelIndex &index) const;
    bool holdsDerivedValue(const QModelIndex &index) const;
    QVariant accessibleText(const QModelIndex &index) const;
    QString httpsPortText(int row) const;

    PlanSession &m_session;
    QList<NodePlan> m_nodes;
    /// The most severe issue of each cell, keyed by row * kNodeColumnCount + column.
    QHash<int, Issue> m_issueByCellNumber;
    /// The text of the HTTPS column, keyed by row. syncWithSession() clears this cache.
    mutable QHash<int, QString> m_httpsPortByRow;
};

} // namespace das
