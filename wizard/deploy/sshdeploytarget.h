#pragma once

#include "deploy/deployment.h"
#include "deploy/deploytarget.h"

class QCheckBox;

namespace das {

class ClusterRun;
class DiagramView;
class JarDownloadBox;
class NodeCheck;

/// Deploys to the nodes over SSH, as the command line does. As soon as the page shows this method,
/// a dry run checks the hosts and compares them with the plan. The deployment asks again only if it
/// finds something that the dry run has not shown.
class SshDeployTarget : public DeployTarget {
    Q_OBJECT

public:
    SshDeployTarget(PlanPage &page, PlanSession &session, NodeCheck &nodeCheck,
                    const JarDownloadBox &jarDownload);

    /// Discards the dry run, and the user's decisions to skip nodes or checks.
    void reset();

    QWidget *fields() override { return m_fields; }
    QWidget *resultView() override;
    void refresh() override;
    QString reasonNotReady() const override;
    Review review() const override;
    QStringList missingPasswords() const override { return {}; }
    bool requiresOfflineReview() const override { return false; }
    DeployMessage readyMessage() const override;
    void handleFixButtonClick() override;
    void handleSecondaryButtonClick() override;
    QString nextButtonText() const override;
    void start() override;
    void stop() override;
    QString showProgress(int completedCount) override;
    QString stopButtonToolTip() const override;
    QString progressDetail() const override;
    int count() const override;

private:
    void addFields();
    RunRequest createRequest(DeploymentKind kind) const;
    void showNodeProgress();
    void finish(const DeploymentResult &result);

    NodeCheck &m_nodeCheck;
    const JarDownloadBox &m_jarDownload;
    ClusterRun *m_run;
    QWidget *m_fields;
    QCheckBox *m_createDatabasesCheckBox = nullptr;
    QCheckBox *m_closeEventPortsCheckBox = nullptr;
    QCheckBox *m_giveUpCheckBox = nullptr;
    DiagramView *m_progressDiagram;
    QStringList m_skippedNodeIds;
    bool m_skipsHostChecks = false;
    /// The review that the user has confirmed. It also applies when the deployment is resumed.
    Review m_confirmedReview;
    QString m_resumeAtNodeId;                 ///< The node at which a stopped deployment resumes.
    std::optional<NodeProgress> m_failedNode; ///< The node whose log the result offers.
};

} // namespace das
