#pragma once

#include "frame/widgets/panel.h"

class QLabel;
class QPushButton;

namespace das {

class CheckList;
class Form;
class NodeCheck;
class PlanPage;
class PlanSession;

/// The card on the Nodes page that has the settings for signing in to the hosts. The results of the
/// host check are below them.
class AccessPanel : public Panel {
    Q_OBJECT

public:
    AccessPanel(PlanSession &session, PlanPage &page, NodeCheck &hostCheck);

    Form &form() const { return *m_form; }
    /// Updates the fields from the session's plan, and the results from the host check.
    void load();

protected:
    /// Makes Enter check the hosts, instead of leaving the page.
    void keyPressEvent(QKeyEvent *event) override;
    void paintEvent(QPaintEvent *event) override;

private:
    void addFields();
    void showResults();

    PlanPage &m_page;
    NodeCheck &m_hostCheck;
    Form *m_form;
    QPushButton *m_checkButton = nullptr;
    QWidget *m_results;
    CheckList *m_list;
    QLabel *m_timeLabel;
};

} // namespace das
