#include "operate/status/adminaccess.h"

#include "base/plan/hostnames.h"
#include "base/support/oneline.h"
#include "base/support/text.h"
#include "operate/status/diagnosis.h"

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

NodeFailure AdminAccess::accessDeniedFailure() const
{
    return {.cause = Text::tr("Access denied for %1").arg(user),
            .remedy = Text::tr("Check the administrator's password (%1)").arg(kAdminPasswordName),
            .isAccessDenied = true};
}

AdminAccess adminAccessTo(const NodeState &node, const DeploymentInput &input,
                          const QString &password, const CancelCheck &isCancelled)
{
    const ClusterPlan &plan = input.plan;
    const NodePlan &planned = *plan.node(node.node);
    return {.server = {.address = listedAddressOrName(plan, planned.ip),
                       .certificate = node.certificate.value_or(ServerCertificate()).der,
                       .names = {planned.ip, planned.hostName, planned.managementHostName}},
            .ports = effectivePorts(*input.profile, plan, planned),
            .user = node.adminName.isEmpty() ? u"admin"_s : node.adminName,
            .password = password,
            .isCancelled = isCancelled};
}

NodeResult<AdminAccess> findAdminAccess(const ClusterState &state, const DeploymentInput &input,
                                        const CancelCheck &isCancelled)
{
    const QString password = input.secrets.value(kAdminPasswordName);
    if (password.isEmpty())
        return std::unexpected(
            NodeFailure{Text::tr("This computer does not have the administrator's password")});
    for (const NodePlan &planned : input.plan.nodesWith(Role::Dashboard) + input.plan.nodes) {
        const NodeState *node = state.find(planned.id);
        if (node == nullptr || node->isServerSuspended ||
            serverStateOf(*node) != ServerState::Running)
            continue;
        const AdminAccess access = adminAccessTo(*node, input, password, isCancelled);
        if (node->openPorts.value_or(QList<int>()).contains(access.port("https"_L1)))
            return access;
    }
    return std::unexpected(NodeFailure{Text::tr("No running server listens on its HTTPS port")});
}

} // namespace das
