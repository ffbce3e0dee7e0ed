#pragma once

#include "plan/issue.h"
#include "topology/topologytable.h"
#include "widgets/panel.h"

#include <optional>

class QPushButton;

namespace das {

class ElidedLabel;
class StateIcon;

/// The selected box, its issue, its effective ports and the ways on; three lines high at all
/// times, so that nothing jumps.
class SelectionPanel : public Panel {
    Q_OBJECT

public:
    explicit SelectionPanel(QWidget *parent = nullptr);

    /// `ports`: and what else there is to say, in sentences. `goToText`: "&Go to node".
    void showBox(const TopologyRow &row, const QString &ports, const QString &goToText,
                 const std::optional<Issue> &issue);
    void showNothing();

signals:
    void fixRequested();
    void goToFieldRequested();

private:
    ElidedLabel *m_name;
    StateIcon *m_icon;
    ElidedLabel *m_issue;
    ElidedLabel *m_ports;
    QPushButton *m_fix;
    QPushButton *m_goTo;
};

} // namespace das
