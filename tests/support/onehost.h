#pragma once

/// \file
/// Helps to test clusters whose nodes share a host.
#include "base/plan/clusterplan.h"
#include "support/valuetable.h"

namespace das::test {

inline const QString kEventProcessorXml = u"event-processor.xml"_s;

/// Gives all nodes the first address, and counts their ports and port offsets up, as the guide
/// does.
inline void putOnOneHost(ClusterPlan &plan)
{
    const NodePlan first = plan.nodes.first();
    for (int i = 0; i < plan.nodes.size(); ++i) {
        plan.nodes[i].ip = first.ip;
        plan.nodes[i].port = first.port + i;
        plan.nodes[i].portOffset = first.portOffset + i;
    }
}

/// Returns a value of the HA mode, such as "eventSync/port", from the text of event-processor.xml.
inline QString haValue(const QByteArray &xml, const QString &path)
{
    return settingValuesInFile(kEventProcessorXml, xml,
                               u"/eventProcessorConfiguration/mode[@name='HA']/"_s + path)
        .value_or(QStringList())
        .value(0);
}

} // namespace das::test
