#include "operate/ssh/checkednodespage.h"

#include "frame/look/icons.h"
#include "frame/widgets/controls.h"
#include "frame/widgets/form.h"
#include "frame/widgets/secondarylabel.h"
#include "operate/ssh/accesspanel.h"
#include "operate/ssh/nodecheck.h"
#include "setup/nodes/nodetablemodel.h"

#include <QBoxLayout>

namespace das {

CheckedNodesPage::CheckedNodesPage(PlanSession &session, NodeCheck &hostCheck)
    : NodesPage(session),
      m_hostCheck(hostCheck),
      m_accessPanel(new AccessPanel(session, *this, hostCheck))
{
    auto *heading = newLayout<QHBoxLayout>();
    heading->setContentsMargins(0, Grid(this).lines(1.0 / 3), 0, 0);
    heading->addWidget(newHeading(tr("Access"), 1.2));
    heading->addWidget(
        new SecondaryLabel(tr("Bundles and folders on this computer need none of these settings.")),
        1);
    addSection(heading, m_accessPanel);
    hostCheck.setPage(*this);
    connect(&hostCheck, &NodeCheck::changed, this, [this] {
        showHostStates();
        emit statusChanged();
    });
}

StepStatus CheckedNodesPage::status() const
{
    const StepStatus status = NodesPage::status();
    const auto hostCount = [this](Severity severity) {
        return int(std::ranges::count_if(m_hostCheck.hosts(), [severity](const CheckedHost &host) {
            return !host.issues.isEmpty() && host.issues.first().severity == severity;
        }));
    };
    if (const int errorCount = hostCount(Severity::Error); errorCount > 0)
        return {tr("%n hosts are not ready", nullptr, errorCount), StepState::Error,
                status.subject};
    if (const int warningCount = hostCount(Severity::Warning); warningCount > 0)
        return {tr("%n hosts have warnings", nullptr, warningCount), StepState::Warning,
                status.subject};
    return status;
}

QString CheckedNodesPage::helpText() const
{
    return NodesPage::helpText() + u"\n\n"_s +
           tr("Check hosts signs in over SSH and checks Java, folders, ports and connections. It "
              "changes nothing.");
}

void CheckedNodesPage::testConnections()
{
    m_hostCheck.checkHosts();
}

bool CheckedNodesPage::focusField(const QString &planKey)
{
    return m_accessPanel->form().focusField(planKey) || NodesPage::focusField(planKey);
}

void CheckedNodesPage::load(const ClusterPlan &plan)
{
    NodesPage::load(plan);
    m_accessPanel->load();
    showHostStates();
}

void CheckedNodesPage::showHostStates()
{
    QHash<QString, StateText> states;
    if (m_hostCheck.state() == NodeCheck::State::Running) {
        for (const NodePlan &node : plan().nodes)
            states.insert(node.id, {u"running"_s, tr("Checking...")});
    }
    for (const CheckedHost &host : m_hostCheck.hosts()) {
        if (!host.issues.isEmpty())
            states.insert(host.node, {severityIconName(host.issues.first().severity),
                                      host.issues.first().summary});
        else if (host.isChecked)
            states.insert(host.node, {u"ok"_s, tr("Ready")});
    }
    tableModel().setHostStates(states);
}

} // namespace das
