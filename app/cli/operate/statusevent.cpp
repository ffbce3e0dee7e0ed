#include "cli/operate/statusevent.h"

#include "base/support/oneline.h"
#include "base/support/text.h"
#include "cli/frame/waitreporter.h"
#include "cli/setup/secretsource.h"

namespace das {

namespace {

constexpr int kEventStepColumnWidth = 15;
constexpr int kDurationColumnWidth = 5;

/// Formats one step of the test event as a table row with its outcome, title, node, duration and
/// message.
Row rowOfEventStep(const TestEventStep &eventStep, qsizetype nodeColumnWidth)
{
    const QString subject = u"%1%2 %3 s"_s.arg(
        (eventStepTitle(eventStep.kind) + u' ').leftJustified(kEventStepColumnWidth),
        eventStep.node.leftJustified(nodeColumnWidth),
        QString::number(double(eventStep.milliseconds) / 1000, 'f', 1)
            .rightJustified(kDurationColumnWidth));
    return {
        eventStepOutcomeName(eventStep.outcome), subject, eventStep.message, {eventStep.remedy}};
}

std::function<void(const TestEventStep &)> eventStepPrinter(const ClusterPlan &plan,
                                                            const CommandContext &context)
{
    qsizetype nodeColumnWidth = 0;
    for (const NodePlan &node : plan.nodes)
        nodeColumnWidth = std::max(nodeColumnWidth, node.id.size());
    return [&context, nodeColumnWidth](const TestEventStep &eventStep) {
        if (eventStep.outcome != TestEventStepOutcome::Running && !context.wantsJson())
            context.printRows({rowOfEventStep(eventStep, nodeColumnWidth)});
        context.streams.out.flush();
    };
}

bool confirmDeployingTestStream(const QString &question, const CommandContext &context)
{
    if (!context.hasFlag(u"--yes"_s) && !context.askYesNo(question)) {
        context.printMessage(Text::tr("No event was sent. Use --yes to deploy the test stream"));
        return false;
    }
    if (context.isInteractive())
        context.printMessage(Text::tr("Waiting for the servers to deploy the test stream, and "
                                      "later to remove it. Each can take a minute"));
    return true;
}

} // namespace

TestEventResult runTestEvent(ClusterMonitor &monitor, const CancelCheck &isCancelled,
                             const CommandContext &context)
{
    const ClusterPlan &plan = monitor.input().plan;
    const auto askPassword = [&context](const QString &user) {
        return promptForPassword(Text::tr("Password of the administrator %1").arg(oneLine(user)),
                                 context);
    };
    WaitReporter waitReporter(context);
    const auto reportStep = [&,
                             print = eventStepPrinter(plan, context)](const TestEventStep &step) {
        print(step);
        waitReporter.setActivity(step.outcome == TestEventStepOutcome::Running
                                     ? Text::tr("%1: %2").arg(step.node, step.message)
                                     : Text::tr("Waiting for the servers"));
    };
    const auto pollAndCheckCancelled = [&] {
        waitReporter.poll();
        return isCancelled();
    };
    const TestEventResult result =
        sendTestEvent(monitor, {.askPassword = askPassword,
                                .confirmDeployment =
                                    [&context](const QString &question) {
                                        return confirmDeployingTestStream(question, context);
                                    },
                                .reportStep = reportStep,
                                .isCancelled = pollAndCheckCancelled});
    if (!context.wantsJson())
        context.print(result.summary);
    return result;
}

QJsonArray testEventStepsToJson(const TestEventResult &result, const QString &node)
{
    QJsonArray eventSteps;
    for (const TestEventStep &eventStep : result.eventSteps) {
        if (eventStep.node == node)
            eventSteps.append(QJsonObject{{u"step"_s, eventStepKindName(eventStep.kind)},
                                          {u"receiver"_s, eventStep.receiver},
                                          {u"outcome"_s, eventStepOutcomeName(eventStep.outcome)},
                                          {u"milliseconds"_s, eventStep.milliseconds},
                                          {u"message"_s, eventStep.message},
                                          {u"remedy"_s, eventStep.remedy}});
    }
    return eventSteps;
}

} // namespace das
