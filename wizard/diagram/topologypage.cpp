#include "diagram/topologypage.h"

#include "connections/connectionstatus.h"
#include "diagram/plandrawing.h"

#include <QVBoxLayout>

namespace das {

TopologyPage::TopologyPage(PlanSession &session)
    : PlanPage(session, u"topology"_s, tr("Review the cluster before you deploy it.")),
      m_drawing(new PlanDrawing(session, *this))
{
    body()->addWidget(m_drawing, 1);
}

StepStatus TopologyPage::status() const
{
    const auto nodes = static_cast<int>(plan().nodes.size());
    const auto services =
        static_cast<int>(topologyServices(plan(), session().profile(), {}).size());
    return statusWithPendingTests({.summary = tr("%n nodes", nullptr, nodes) + u", "_s +
                                              tr("%n services", nullptr, services)},
                                  ConnectionTests::of(session()).counts());
}

QString TopologyPage::helpText() const
{
    return tr("The drawing shows the plan, and its arrows show the flow of events. Select a card "
              "with the mouse or the arrow keys to see its issues. To change its values, press "
              "Enter or double-click. Test all tests the connections to all services and changes "
              "nothing. Export creates an SVG or PNG picture, or an HTML report.");
}

void TopologyPage::testConnections()
{
    m_drawing->testConnections();
}

void TopologyPage::focusConnectionTestButton()
{
    m_drawing->focusTestButton();
}

void TopologyPage::load(const ClusterPlan & /*plan*/)
{
    m_drawing->reload();
}

} // namespace das
