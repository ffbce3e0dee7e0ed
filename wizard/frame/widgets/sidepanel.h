#pragma once

#include <QWidget>

class QMenu;
class QToolButton;

namespace das {

class ChevronButton;
class SecondaryLabel;
class StepList;
class StepModel;

/// The panel at the side of the wizard's window. It shows the plan's name and menu, and the
/// list of steps.
class SidePanel : public QWidget {
    Q_OBJECT

public:
    SidePanel(StepModel &steps, QMenu *planMenu, QWidget *parent = nullptr);

    /// Shows the plan's name and a `subtitle`, such as the product or "Not saved".
    void showPlanName(const QString &name, const QString &subtitle);
    StepList *stepList() const { return m_stepList; }
    /// Returns the panel's focusable widgets in tab order.
    QList<QWidget *> tabStops() const;

signals:
    void stepChosen(const QString &stepId);
    void startPageRequested();
    void helpRequested();

protected:
    void paintEvent(QPaintEvent *event) override;
    void changeEvent(QEvent *event) override;

private:
    QWidget *createHeader(QMenu *planMenu);
    QLayout *createLinks();
    void updatePanelWidth();

    StepModel &m_stepModel;
    ChevronButton *m_planMenuButton = nullptr;
    SecondaryLabel *m_subtitleLabel = nullptr;
    StepList *m_stepList;
    QList<QWidget *> m_links;
};

} // namespace das
