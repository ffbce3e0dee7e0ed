#pragma once

#include <QWidget>

class QPushButton;

namespace das {

class EmptyState;
class HostsModel;
class PlanSession;
class PlanTable;

/// The table of host names with its buttons: add, add what is missing, paste, remove.
class HostsPanel : public QWidget {
    Q_OBJECT

public:
    explicit HostsPanel(PlanSession &session);

    /// Selects the host; false if there is none of that name.
    bool focusHost(const QString &name);
    /// Takes in the lines of a hosts file from the clipboard.
    void paste();
    /// Of a field for host names: the lines of a hosts file that are pasted there are meant for
    /// the table.
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    QWidget *makeHeading();
    QWidget *makeButtons();
    void addHost();
    void addMissing();
    void removeSelected();
    void showRows();

    HostsModel *m_model;
    PlanTable *m_table;
    EmptyState *m_empty;
    QPushButton *m_missing = nullptr;
    QPushButton *m_remove = nullptr;
};

} // namespace das
