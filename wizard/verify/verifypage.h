#pragma once

#include "page/planpage.h"

class QPushButton;

namespace das {

class CausesView;
class ClusterLogs;
class ElidedLabel;
class EmptyState;
struct LogRow;
template <typename Row>
class RowsModel;
class LogsSummary;
class PlanTable;

/// Whether the started nodes form one cluster, and what else their logs show. It follows the logs
/// while it is on screen.
class VerifyPage : public PlanPage {
    Q_OBJECT

public:
    explicit VerifyPage(PlanSession &session);
    ~VerifyPage() override;

    StepStatus status() const override;
    QString helpText() const override;
    bool goToNextItem(bool forward) override;

    ClusterLogs &logs() const { return *m_logs; }

protected:
    void load(const ClusterPlan &plan) override;
    void showEvent(QShowEvent *event) override;
    void hideEvent(QHideEvent *event) override;
    void dragEnterEvent(QDragEnterEvent *event) override;
    void dropEvent(QDropEvent *event) override;

private:
    void addTable();
    void addLogChoice();
    void refresh();
    void refreshSummary();
    void refreshLogChoice();

    /// Empty: none.
    QString selectedNode() const;
    void select(const QString &node);
    void chooseLog();
    void forgetLog();
    void takeLogs(const QStringList &files, const QString &node);
    void saveReport();

    StepStatus m_status; ///< that was told last
    ClusterLogs *m_logs;
    RowsModel<LogRow> *m_model;
    LogsSummary *m_summary;
    CausesView *m_causes;
    PlanTable *m_table = nullptr;
    EmptyState *m_noNodes = nullptr;
    ElidedLabel *m_log = nullptr;
    QPushButton *m_copy = nullptr;
    QPushButton *m_save = nullptr;
    QPushButton *m_choose = nullptr;
    QPushButton *m_forget = nullptr;
    QWidget *m_access = nullptr; ///< to the cluster, once it runs
};

} // namespace das
