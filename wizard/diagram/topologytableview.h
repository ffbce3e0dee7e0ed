#pragma once

#include "topology/topologytable.h"

#include <QTreeView>

class QStandardItem;
class QStandardItemModel;

namespace das {

/// The drawing as a table, with the same selection and the same keys: its rows below their
/// groups, lanes, then services.
class TopologyTableView : public QTreeView {
    Q_OBJECT

public:
    enum Column : quint8 { Name, Address, Ports, ConnectsTo, State, IssueText };

    explicit TopologyTableView(QWidget *parent = nullptr);

    /// Keeps the rows, and with them selection and open groups, where only their values changed.
    void setRows(const QList<TopologyRow> &rows);
    /// The id of the selected box; empty: none.
    QString selectedBox() const;
    void selectBox(const QString &id);

signals:
    void selectedBoxChanged(const QString &id);
    void boxActivated(const QString &id);

protected:
    void keyPressEvent(QKeyEvent *event) override;

private:
    void addRows();
    void fillRows();
    void fitColumns();

    QStandardItemModel *m_model;
    QList<TopologyRow> m_rows;
    QList<QStandardItem *> m_items; ///< the first of each row
    bool m_hasColumnWidths = false;
};

} // namespace das
