#pragma once

#include "cluster/livecluster.h"
#include "widgets/issuesview.h"

class QPushButton;

namespace das {

class ElidedLabel;

/// The panel below the diagram on the Cluster page. For a selected node, it shows the node's issues
/// and the buttons that start the server and show its log. If no node is selected, it shows the
/// result of the last test event and the cluster's addresses.
class ClusterPanel : public QWidget {
    Q_OBJECT

public:
    ClusterPanel(PlanSession &session, LiveCluster &cluster);

    /// Shows the node with the ID `node`, or the whole cluster if it is empty.
    void showNode(const QString &node);

signals:
    void nodeCommandRequested(const QString &node, das::DeploymentKind command);
    void goToFieldRequested(const QString &planKey);

private:
    void showClusterOverview();
    void updateCopyPasswordButton();
    void copyEventPublisherSettings();

    PlanSession &m_session;
    LiveCluster &m_cluster;
    QString m_shownNodeId;
    DeploymentKind m_startButtonCommand = DeploymentKind::Start;
    ElidedLabel *m_titleLabel;
    QPushButton *m_showLogButton;
    QPushButton *m_startOrRestartButton;
    QPushButton *m_copyPublisherSettingsButton;
    QPushButton *m_copyPasswordButton;
    IssuesView *m_issuesView;
};

} // namespace das
