#pragma once

#include "setup/nodes/nodespage.h"

namespace das {

class AccessPanel;
class NodeCheck;

/// The Nodes page with the settings for SSH, and with the results of the host check.
class CheckedNodesPage : public NodesPage {
    Q_OBJECT

public:
    CheckedNodesPage(PlanSession &session, NodeCheck &hostCheck);

    const NodeCheck &hostCheck() const { return m_hostCheck; }
    StepStatus status() const override;
    QString helpText() const override;
    void testConnections() override;
    bool focusField(const QString &planKey) override;

protected:
    void load(const ClusterPlan &plan) override;

private:
    void showHostStates();

    NodeCheck &m_hostCheck;
    AccessPanel *m_accessPanel;
};

} // namespace das
