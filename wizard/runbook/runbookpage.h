#pragma once

#include "export/runbooksteps.h"
#include "page/planpage.h"

class QPushButton;
class QVBoxLayout;

namespace das {

class Panel;
class StepRow;

/// From the bundles to a running cluster: the steps of the runbook with their commands, to be
/// ticked off, and the runbook itself, to be copied or saved.
class RunbookPage : public PlanPage {
    Q_OBJECT

public:
    explicit RunbookPage(PlanSession &session);

    StepStatus status() const override;
    QString helpText() const override;

protected:
    void load(const ClusterPlan &plan) override;

private:
    QPushButton *addHeaderButton(const QString &iconName, const QString &text,
                                 const QString &objectName);
    void showSteps(const QList<RunbookStep> &steps);
    void open(qsizetype index);
    void tick(qsizetype index, bool done);
    void remember() const;
    QWidget *nothingYet();
    QString runbookText() const;
    void save();

    QVBoxLayout *m_place;       ///< of what is shown
    QWidget *m_shown = nullptr; ///< the rows, or what is missing
    QList<StepRow *> m_rows;
    QList<RunbookStep> m_steps; ///< that are shown
    QStringList m_ids;          ///< of them
    QStringList m_done;         ///< the ids of those that are ticked off
};

} // namespace das
