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
    /// Adds the hosts from the clipboard, which may contain lines of a hosts file or a spreadsheet.
    void paste();
    /// Intercepts Paste in the watched text field. If the clipboard contains lines in the format of
    /// /etc/hosts, they are added to the hosts table instead of to the field.
    bool eventFilter(QObject *watched, QEvent *event) override;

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
