#pragma once

#include "frame/session/connectiontests.h"
#include "setup/drawing/networklayout.h"
#include "setup/output/clusterchange.h"

#include <QWidget>

namespace das {

class DiagramView;
class PlanPage;

/// Shows the drawing of the plan with its issues and the results of the connection tests. A card
/// or a marked value leads to its field.
class PlanDrawing : public QWidget {
    Q_OBJECT

public:
    /// Creates the widget. It uses the containing `page` to navigate to fields.
    PlanDrawing(PlanSession &session, PlanPage &page, DiagramLayout diagramLayout,
                const QString &viewName);

    /// Draws the session's current plan, and marks what `change` alters. The drawing of a change
    /// takes only the height that it needs.
    void reload(const std::optional<ClusterChange> &change);
    DiagramView *view() const { return m_view; }

private:
    void fitHeight();
    QString fieldOfSelectedCard() const;

    PlanSession &m_session;
    PlanPage &m_page;
    ConnectionTests &m_connectionTests;
    DiagramView *m_view;
    bool m_hasFixedHeight = false;
};

} // namespace das
