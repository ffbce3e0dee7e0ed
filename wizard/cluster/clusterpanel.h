#pragma once

#include "cluster/livecluster.h"
#include "widgets/issuesview.h"

class QPushButton;

namespace das {

class ElidedLabel;

/// The panel below the drawing of the Cluster page. It shows the issues of the selected node with
/// its commands. If no node is selected, it shows the last test event and the cluster's addresses.
class ClusterPanel : public QWidget {
    Q_OBJECT

public:
    ClusterPanel(PlanSession &session, LiveCluster &cluster);

    /// Shows the node with the ID `node`, or the whole cluster if it is empty.
    void showNode(const QString &node);

signals:
    void controlRequested(const QString &node, das::NodeControl command);
    void goToFieldRequested(const QString &planKey);

private:
    void showCluster();
    void updatePasswordButton();
    void copyPublisherSettings();

    PlanSession &m_session;
    LiveCluster &m_cluster;
    QString m_node;
    NodeControl m_offeredCommand = NodeControl::Start;
    ElidedLabel *m_title;
    QPushButton *m_showLogButton;
    QPushButton *m_controlButton;
    QPushButton *m_copySettingsButton;
    QPushButton *m_copyPasswordButton;
    IssuesView *m_issuesView;
};

} // namespace das
