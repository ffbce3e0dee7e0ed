#include "cluster/nodecontrol.h"

#include "support/text.h"

#include <QNetworkInterface>

#include <algorithm>

namespace das {

namespace {

tl::unexpected<Error> nodeFailureToError(const NodeFailure &failure)
{
    return fail(failure.remedy.isEmpty() ? failure.cause
                                         : failure.cause + u". "_s + failure.remedy);
}

} // namespace

bool areAllNodeAddressesLocal(const ClusterPlan &plan)
{
    const QList<QHostAddress> localAddresses = QNetworkInterface::allAddresses();
    return std::ranges::all_of(plan.nodes, [&localAddresses](const NodePlan &node) {
        const QHostAddress address(node.ip);
        return address.isLoopback() || localAddresses.contains(address);
    });
}

Result<> controlServer(const DeploymentInput &work, NodeAccess options, const QString &node,
                       ServerControlCommand command)
{
    ClusterMonitor monitor(work, std::move(options));
    const NodeState state = monitor.inspector().inspect({node}).first();
    if (state.failure)
        return nodeFailureToError(*state.failure);
    if (state.lock)
        return fail(Text::tr("A deployment to this node has not finished (%1). Wait until it ends, "
                             "or deploy again")
                        .arg(state.lock->holder));
    const QString name = command == ServerControlCommand::Start ? u"start"_s : u"restart"_s;
    if (const NodeOutput result = monitor.inspector().run({{node, {name}}}).first(); result.failure)
        return nodeFailureToError(*result.failure);
    return {};
}

Result<QString> readServerLog(const DeploymentInput &work, const NodeAccess &options,
                              const QString &node, int maxLines)
{
    constexpr qsizetype kMaxLineLength = 2000;
    ClusterMonitor monitor(work, options);
    const NodeOutput result = monitor.inspector().run({{node, {u"log"_s}}}).first();
    if (result.failure)
        return nodeFailureToError(*result.failure);
    const QByteArrayList lines = result.output.trimmed().split('\n');
    QStringList lastLines;
    for (const QByteArray &line : lines.last(std::min<qsizetype>(maxLines, lines.size())))
        lastLines.append(QString::fromUtf8(line.left(kMaxLineLength)));
    return lastLines.join(u'\n');
}

} // namespace das
