#include "topology/topologytable.h"

#include "support/text.h"
#include "topology/lanes.h"
#include "topology/services.h"

#include <algorithm>

namespace das {

namespace {

QString wordFor(const ElementState &state, bool isService)
{
    if (!state.reachable)
        return Text::tr("cannot be reached");
    switch (state.mark) {
    case Mark::None:
        return isService ? QString() : Text::tr("ok");
    case Mark::Untested:
        return Text::tr("not tested");
    case Mark::Passed:
        return Text::tr("passed");
    case Mark::Warning:
        return Text::tr("warning");
    case Mark::Error:
        break;
    }
    return Text::tr("error");
}

QString groupTitle(const QString &title, qsizetype count)
{
    return u"%1 (%2)"_s.arg(title, QString::number(count));
}

/// The numbers that others connect to; the node's own and the unused ones are left out.
QString portNumbers(const NodePlan &node, const QList<EffectivePort> &ports)
{
    QStringList numbers;
    for (const EffectivePort &port : ports)
        if (port.peerKind != "local"_L1 && port.peerKind != "none"_L1)
            numbers.append(QString::number(port.number));
    return numbers.isEmpty() ? QString::number(node.port) : numbers.join(", "_L1);
}

QString namesOf(const QList<TopologyService> &services)
{
    return services.size() == 1 ? services.first().title
                                : Text::tr("all %1 services").arg(QString::number(services.size()));
}

/// The members of a quorum with their state, since the drawing shows them as chips.
QString chipsText(const TopologyService &service)
{
    QStringList members;
    for (const ServiceChip &chip : service.chips)
        members.append(u"%1: %2"_s.arg(chip.label, wordFor({chip.mark, true, {}, {}}, true)));
    return members.join(", "_L1);
}

QString joined(QStringList sentences)
{
    sentences.removeAll(QString());
    return sentences.join("; "_L1);
}

} // namespace

QList<TopologyRow> topologyTable(const ClusterPlan &plan, const ProductProfile *profile,
                                 const TopologyState &state)
{
    const QList<TopologyLane> lanes = topologyLanes(plan, profile, state);
    const QList<TopologyService> services = topologyServices(plan, profile, state);
    const QString connects = namesOf(services);
    QList<TopologyRow> rows;
    for (const TopologyLane &lane : lanes) {
        const QString group = groupTitle(lane.title, lane.cards.size());
        for (const NodeCard &card : lane.cards) {
            const QString note = card.commits ? Text::tr("commits to Subversion") : QString();
            rows.append({group, card.boxId, card.where, card.node.id, card.node.ip,
                         portNumbers(card.node, card.ports), connects, card.state.mark,
                         wordFor(card.state, false), joined({card.state.issue, note})});
        }
    }
    const QString group = groupTitle(Text::tr("Services"), services.size());
    for (const TopologyService &service : services)
        rows.append({group, service.boxId, service.where, service.title, service.host, service.link,
                     Text::tr("all nodes"), service.state.mark, wordFor(service.state, true),
                     joined({service.state.issue, service.detail, chipsText(service)})});
    return rows;
}

} // namespace das
