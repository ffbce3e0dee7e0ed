#pragma once

#include "frame/widgets/checklist.h"

namespace das {

class CauseList;
class PlanPage;
class PlanSession;
struct ProtectionRow;

/// The panel beside the tab Network. It says what stops if one host fails, and how the cluster is
/// protected.
class NetworkPanel : public QWidget {
    Q_OBJECT

public:
    /// Uses the containing `page` to lead to fields.
    NetworkPanel(PlanSession &session, PlanPage &page);

    /// Shows the session's current plan.
    void refresh();

protected:
    void paintEvent(QPaintEvent *event) override;

private:
    CheckRow rowOfProtection(const ProtectionRow &protection, const QString &id);

    PlanSession &m_session;
    PlanPage &m_page;
    CauseList *m_failures;
    CauseList *m_protection;
};

} // namespace das
