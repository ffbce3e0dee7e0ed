#pragma once

#include "plan/issue.h"
#include "widgets/panel.h"

#include <optional>

class QPushButton;

namespace das {

class ElidedLabel;
class StateIcon;

/// Shows the selected node or service with its worst issue and its ports. The panel has the same
/// height for every selection, so that the drawing above it does not move between them.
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
