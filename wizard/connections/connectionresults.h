#pragma once

#include "connections/connectionrows.h"
#include "widgets/panel.h"

class QGridLayout;
class QPushButton;

namespace das {

class SecondaryLabel;
class StateIcon;

/// Shows connection test results in a grid. Each row has a status icon, a title, the result, a
/// hint and an optional fix button.
class ConnectionResults : public Panel {
    Q_OBJECT

public:
    explicit ConnectionResults(QWidget *parent = nullptr);

    void setRows(const QList<ConnectionResultRow> &rows);

signals:
    /// Emitted when the user clicks the fix button of `row`.
    void fixRequested(const das::ConnectionResultRow &row);

private:
    struct RowWidgets {
        QWidget *iconContainer; ///< The container that gives the icon its margins.
        StateIcon *icon;
        SecondaryLabel *title;
        SecondaryLabel *text;
        SecondaryLabel *hint;
        QPushButton *fixButton;
    };

    void addRow();
    void removeLastRow();
    static void showRow(const RowWidgets &widgets, const ConnectionResultRow &row);

    QGridLayout *m_grid;
    QList<RowWidgets> m_rowWidgets;
    QList<ConnectionResultRow> m_rows;
};

} // namespace das
