#pragma once

#include "deploy/deploymenthistory.h"
#include "deploy/deploytarget.h"
#include "page/clustertasks.h"
#include "widgets/rowsmodel.h"

namespace das {

struct DeploymentResult;

/// The Backups tab for nodes that are reached over SSH. It lists the deployments that are in effect
/// on the nodes, as `das-setup undo --list` does, and offers to undo the last one.
class HistoryTarget : public DeployTarget {
    Q_OBJECT

public:
    HistoryTarget(PlanPage &page, PlanSession &session);

    /// Returns true if the plan has what a run needs to sign in to its nodes.
    bool canSignIn() const;
    /// Discards the list, and reads it again if the plan is known to be deployed. For another plan,
    /// the tab signs in only when the user asks for it.
    void reload();

    PlanTable *table() override { return m_table; }
    QString reasonNotReady() const override { return {}; }
    DeployMessage readyMessage() const override { return m_message; }
    void handleFixButtonClick() override;
    void handleSecondaryButtonClick() override { start(); }
    QStringList missingPasswords() const override { return {}; }
    QList<Risk> risks() const override { return {}; }
    bool requiresValidPlan() const override { return false; }
    QString nextButtonText() const override { return tr("&Next"); }
    /// Starts reading the history from the nodes.
    void start() override;
    QString showProgress(int /*completedCount*/) override { return m_message.headline; }
    int count() const override { return int(plan().nodes.size()); }

signals:
    void undoRequested();

private:
    struct Row {
        QString timeAndAuthor;
        QString nodes;
        QString changes;

        bool operator==(const Row &) const = default;
    };

    void finish(const DeploymentResult &result);
    void showHistory(const QList<PastDeployment> &history, const DeployMessage &message);

    RowsModel<Row> *m_model;
    PlanTable *m_table;
    DeployMessage m_message;
    bool m_canUndo = false;
    /// This member is declared last so that its worker thread ends before the others are destroyed.
    ClusterTasks m_tasks;
};

} // namespace das
