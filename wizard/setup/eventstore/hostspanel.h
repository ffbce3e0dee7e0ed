#pragma once

#include <QWidget>

class QPushButton;

namespace das {

class HostsModel;
class PlanSession;
class PlanTable;

/// Shows the table of host names with buttons to add, paste and remove hosts.
class HostsPanel : public QWidget {
    Q_OBJECT

public:
    explicit HostsPanel(PlanSession &session);

    /// Focuses the address cell of the host `name`. Returns false if the table has no such host.
    bool focusHost(const QString &name);
    HostsModel &model() const { return *m_model; }
    PlanTable &table() const { return *m_table; }

signals:
    void pasteRequested();

private:
    QWidget *createHeadingRow();
    void addHost();
    void removeSelectedHosts();
    void updateControls();

    HostsModel *m_model;
    PlanTable *m_table;
    QPushButton *m_removeButton = nullptr;
};

} // namespace das
