#include "setup/output/changedrawing.h"

#include "base/document/secretvalues.h"
#include "base/plan/secrets.h"
#include "base/profile/profilecatalog.h"
#include "setup/drawing/services.h"

#include <algorithm>

namespace das {

namespace {

QStringList serviceBoxIds(const ClusterPlan &plan)
{
    QStringList ids;
    for (const TopologyService &service : topologyServices(plan, profileById(plan.product), {}))
        ids.append(service.boxId);
    if (!plan.cluster.loadBalancerHostName.isEmpty())
        ids.append(kLoadBalancerCardId);
    return ids;
}

/// Returns the ID of the card of the node that `setting` belongs to, or an empty string.
QString nodeBoxIdOf(const SettingChange &setting, const ClusterPlan &plan)
{
    const QString id =
        setting.key.endsWith("/id"_L1) ? setting.after : setting.key.section(u'/', 1, 1);
    return nodeBoxIds(plan).value(std::ranges::find(plan.nodes, id, &NodePlan::id) -
                                  plan.nodes.begin());
}

QString boxIdOfPassword(const QString &name)
{
    if (name == kDatabasePasswordName)
        return kDatabaseCardId;
    return name == kSvnPasswordName ? QString(kSubversionCardId) : QString();
}

} // namespace

TopologyState withChange(TopologyState state, const ClusterChange &change)
{
    if (!change.earlierPlan)
        return state;
    const ClusterPlan &plan = change.plan;
    const QStringList services = serviceBoxIds(plan);
    state.showsChange = true;
    state.removedNodes = change.removedNodes();
    const auto addLine = [&](const QString &boxId, const QString &line) {
        if (!boxId.startsWith("node:"_L1) && !services.contains(boxId))
            return state.clusterChangeLines.append(line);
        state.elements[boxId].change = CardChange::Changed;
        state.elements[boxId].changeLines.append(line);
    };
    for (SettingChange setting : changedSettings(*change.earlierPlan, plan)) {
        setting.before = withPasswordsMasked(setting.before);
        setting.after = withPasswordsMasked(setting.after);
        if (!setting.key.startsWith("nodes/"_L1))
            addLine(boxIdForPlanKey(setting.key, plan), setting.text());
        else if (setting.key.count(u'/') > 1)
            addLine(nodeBoxIdOf(setting, plan), setting.text());
        else if (setting.before.isEmpty())
            state.elements[nodeBoxIdOf(setting, plan)].change = CardChange::New;
    }
    for (const QString &name : change.changedPasswordNames)
        addLine(boxIdOfPassword(name), describePasswordChange(name));
    const QStringList earlierServices = serviceBoxIds(*change.earlierPlan);
    for (const QString &id : services) {
        if (!earlierServices.contains(id))
            state.elements[id].change = CardChange::New;
    }
    return state;
}

} // namespace das
