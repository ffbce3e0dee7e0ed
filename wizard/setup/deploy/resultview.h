#pragma once

#include <QWidget>

class QLabel;
class QPushButton;

namespace das {

class CheckList;
class PlanSession;
struct DeployResult;

/// Shows the end of a deployment: what is still missing, the next steps, and what the user keeps.
class ResultView : public QWidget {
    Q_OBJECT

public:
    explicit ResultView(PlanSession &session);

    void showResult(const DeployResult &result);

private:
    QWidget *createKeepSection();
    void showWhatToKeep();

    PlanSession &m_session;
    CheckList *m_problems;
    CheckList *m_changes;
    QLabel *m_stepsHeading;
    CheckList *m_steps;
    QLabel *m_keepLabel;
    QPushButton *m_copyPasswordButton;
    QWidget *m_keepSection;
};

} // namespace das
