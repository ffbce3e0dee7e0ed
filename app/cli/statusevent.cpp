#include "cli/statusevent.h"

#include "cli/secretsource.h"
#include "support/oneline.h"
#include "support/text.h"

namespace das {

namespace {

constexpr int kEventStepColumnWidth = 15;
constexpr int kDurationColumnWidth = 5;

/// Returns a line such as "passed  Store  dashboard  0.6 s  The event store has the event".
QString formatEventStepLine(const EventHop &hop, qsizetype nodeColumnWidth)
{
    const QString line =
        u"%1%2%3 %4 s  %5"_s.arg(hopOutcomeName(hop.outcome).leftJustified(kEventStepColumnWidth),
                                 (hopTitle(hop.kind) + u' ').leftJustified(kEventStepColumnWidth),
                                 hop.node.leftJustified(nodeColumnWidth),
                                 QString::number(double(hop.milliseconds) / 1000, 'f', 1)
                                     .rightJustified(kDurationColumnWidth),
                                 hop.message);
    return hop.remedy.isEmpty() ? line : line + u". "_s + hop.remedy;
}

std::function<void(const EventHop &)> hopPrinter(const ClusterPlan &plan,
                                                 const CommandContext &context)
{
    qsizetype nodeColumnWidth = 0;
    for (const NodePlan &node : plan.nodes)
        nodeColumnWidth = std::max(nodeColumnWidth, node.id.size());
    return [&context, nodeColumnWidth](const EventHop &hop) {
        if (hop.outcome != HopOutcome::Running && !context.wantsJson())
            context.print(formatEventStepLine(hop, nodeColumnWidth));
        context.streams.out.flush();
    };
}

bool confirmTestStream(const QString &question, const CommandContext &context)
{
    if (!context.hasFlag(u"--yes"_s) && !context.askYesNo(question)) {
        context.printMessage(Text::tr("No event was sent. Use --yes to deploy the test stream"));
        return false;
    }
    if (context.isAtTerminal())
        context.printMessage(Text::tr("Waiting for the servers to deploy the test stream, and "
                                      "later to remove it. Each can take a minute"));
    return true;
}

} // namespace

Result<TestEventResult> runTestEvent(ClusterMonitor &monitor, const CancelCheck &isCancelled,
                                     const CommandContext &context)
{
    const ClusterPlan &plan = monitor.work().plan;
    const Result<Secrets> secrets =
        readSecrets(context.text(u"--secrets"_s), {}, plan, context, {kAdminPasswordName});
    if (!secrets)
        return tl::unexpected(secrets.error());
    const auto askPassword = [&context](const QString &user) {
        return promptForPassword(Text::tr("Password of the administrator %1").arg(oneLine(user)),
                                 context);
    };
    const TestEventResult result = sendTestEvent(
        monitor,
        {.password = secrets->value(kAdminPasswordName),
         .askPassword = askPassword,
         .confirmDeployment =
             [&context](const QString &question) { return confirmTestStream(question, context); },
         .reportHop = hopPrinter(plan, context),
         .isCancelled = isCancelled});
    if (!context.wantsJson())
        context.print(result.summary);
    return result;
}

QJsonArray eventHopsToJson(const TestEventResult &result, const QString &node)
{
    QJsonArray hops;
    for (const EventHop &hop : result.hops) {
        if (hop.node == node)
            hops.append(QJsonObject{{u"step"_s, hopKindName(hop.kind)},
                                    {u"receiver"_s, hop.receiver},
                                    {u"outcome"_s, hopOutcomeName(hop.outcome)},
                                    {u"milliseconds"_s, hop.milliseconds},
                                    {u"message"_s, hop.message},
                                    {u"remedy"_s, hop.remedy}});
    }
    return hops;
}

} // namespace das
