#pragma once

#include "frame/window/windowcontents.h"
#include "operate/ssh/nodecheck.h"

namespace das {

/// Adds the operation of a cluster to the window, and owns what its pages share. It must outlive
/// the window, and the session must outlive it.
class Operations {
public:
    explicit Operations(PlanSession &session);

    /// Returns `contents` with the import, the host check, the deployment over SSH, and the pages
    /// Cluster and History.
    WindowContents addedTo(WindowContents contents);
    const NodeCheck &nodeCheck() const { return m_nodeCheck; }

private:
    PlanPage *createReviewPage();
    PlanPage *createHistoryPage(SetupWizard &window);

    PlanSession &m_session;
    HostAccess m_hostAccess;
    NodeCheck m_nodeCheck;
};

} // namespace das
