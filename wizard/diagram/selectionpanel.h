#pragma once

#include "plan/issue.h"
#include "widgets/panel.h"

#include <optional>

class QPushButton;

namespace das {

class ElidedLabel;
class StateIcon;

/// Shows the ports and the most severe issue of the node or service that is selected in the cluster
/// diagram. The panel's height is the same for every selection, so that the diagram does not move
/// when the selection changes.
class SelectionPanel : public Panel {
    Q_OBJECT

public:
    explicit SelectionPanel(QWidget *parent = nullptr);

    void showSelectedCard(const QString &title, const QString &details,
                          const QString &goToFieldText, const std::optional<Issue> &issue);

signals:
    void fixRequested();
    void goToFieldRequested();

private:
    ElidedLabel *m_nameLabel;
    StateIcon *m_icon;
    ElidedLabel *m_issueLabel;
    ElidedLabel *m_ports;
    QPushButton *m_fixButton;
    QPushButton *m_goToFieldButton;
};

} // namespace das
