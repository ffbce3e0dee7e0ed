#pragma once

#include "steps/stepstatus.h"

#include <QWidget>

class QMenu;
class QToolButton;

namespace das {

class SecondaryLabel;
class StepList;
class StepModel;

/// The panel at the side of the wizard's window. It shows the plan's name and menu, the
/// list of steps and the issue counts.
class SidePanel : public QWidget {
    Q_OBJECT

public:
    SidePanel(StepModel &steps, QMenu *planMenu, QWidget *parent = nullptr);

    /// Shows the plan's name and a `subtitle`, such as "7 nodes" or "Not saved".
    void showPlanName(const QString &name, const QString &subtitle);
    void setIssueCounts(const IssueCounts &counts);
    StepList *stepList() const { return m_stepList; }
    QToolButton *issuesButton() const { return m_issuesButton; }
    /// Returns the panel's focusable widgets in tab order.
    QList<QWidget *> tabStops() const;

signals:
    void stepChosen(const QString &stepId);
    void allIssuesRequested();
    void startPageRequested();
    void helpRequested();

protected:
    void paintEvent(QPaintEvent *event) override;
    void changeEvent(QEvent *event) override;

private:
    QWidget *createHeader(QMenu *planMenu);
    QWidget *createFooter();
    QLayout *createLinks();
    void updateStepListWidth();
    void updatePanelWidth();

    StepModel &m_stepModel;
    QToolButton *m_planMenuButton = nullptr;
    SecondaryLabel *m_subtitleLabel = nullptr;
    StepList *m_stepList;
    QList<QWidget *> m_issueCountIcons;
    /// The three labels that show the number of errors, warnings and hints, in this order.
    QList<SecondaryLabel *> m_issueCountLabels;
    QList<QWidget *> m_links;
    QWidget *m_footer = nullptr;
    int m_stepListWidth = 0; ///< The width in pixels that the longest step title needs.
    QToolButton *m_issuesButton = nullptr;
};

} // namespace das
