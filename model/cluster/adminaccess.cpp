#include "cluster/adminaccess.h"

#include "support/oneline.h"

#include <algorithm>

namespace das {

int AdminAccess::port(QLatin1StringView portId) const
{
    const auto found = std::ranges::find(ports, QString(portId), &EffectivePort::id);
    return found == ports.end() ? 0 : found->number;
}

ServerConnection AdminAccess::connectionTo(QLatin1StringView portId,
                                           std::chrono::seconds timeLimit) const
{
    return {server, port(portId), isCancelled, timeLimit};
}

QString AdminAccess::redacted(QString text) const
{
    constexpr qsizetype kMaxServerMessageLength = 300;
    if (password != kDefaultAdminPassword)
        text.replace(password, u"***"_s);
    return oneLine(text.left(kMaxServerMessageLength));
}

AdminAccess adminAccessTo(const NodeState &node, const DeploymentInput &input,
                          const QString &password, const CancelCheck &isCancelled)
{
    const ClusterPlan &plan = input.plan;
    const NodePlan &planned = *plan.node(node.node);
    const auto entry = std::ranges::find(plan.hosts, planned.ip, &HostEntry::name);
    return {.server = {.address = entry == plan.hosts.end() ? planned.ip : entry->address,
                       .certificate = node.certificate.value_or(ServerCertificate()).der,
                       .names = {planned.ip, planned.hostName, planned.managementHostName}},
            .ports = effectivePorts(*input.profile, plan, planned),
            .user = node.adminName.isEmpty() ? u"admin"_s : node.adminName,
            .password = password,
            .isCancelled = isCancelled};
}

} // namespace das
