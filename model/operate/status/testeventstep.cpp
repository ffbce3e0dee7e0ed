#include "operate/status/testeventstep.h"

#include "base/support/text.h"

#include <algorithm>

namespace das {

namespace {

QString describeFailedEventStep(const TestEventStep &eventStep)
{
    if (eventStep.outcome == TestEventStepOutcome::NotReadBack)
        return Text::tr("The test event could not be read back at the step \"%1\" on %2")
            .arg(eventStepTitle(eventStep.kind), eventStep.node);
    if (eventStep.outcome == TestEventStepOutcome::Skipped)
        return Text::tr("The test is incomplete, because the step \"%1\" on %2 was skipped")
            .arg(eventStepTitle(eventStep.kind), eventStep.node);
    if (eventStep.kind == TestEventStepKind::Services)
        return Text::tr("No test event was sent: %1").arg(eventStep.message);
    if (eventStep.kind == TestEventStepKind::Store)
        return Text::tr("The test event that was sent to %1 was not stored")
            .arg(eventStep.receiver);
    if (eventStep.kind == TestEventStepKind::CleanUp)
        return Text::tr("The test stream could not be removed from %1").arg(eventStep.node);
    return Text::tr("The test event stopped at the step \"%1\" on %2")
        .arg(eventStepTitle(eventStep.kind), eventStep.node);
}

} // namespace

QString eventStepKindName(TestEventStepKind kind)
{
    static const QStringList names{u"services"_s, u"sign-in"_s, u"deploy-stream"_s, u"send"_s,
                                   u"store"_s,    u"index"_s,   u"query"_s,         u"clean-up"_s};
    return names[qsizetype(kind)];
}

QString eventStepOutcomeName(TestEventStepOutcome outcome)
{
    static const QStringList names{u"running"_s, u"passed"_s, u"failed"_s, u"not-read-back"_s,
                                   u"skipped"_s};
    return names[qsizetype(outcome)];
}

QString eventStepTitle(TestEventStepKind kind)
{
    switch (kind) {
    case TestEventStepKind::Services:
        return Text::tr("Services");
    case TestEventStepKind::SignIn:
        return Text::tr("Sign in");
    case TestEventStepKind::DeployStream:
        return Text::tr("Deploy stream");
    case TestEventStepKind::Send:
        return Text::tr("Send");
    case TestEventStepKind::Store:
        return Text::tr("Store");
    case TestEventStepKind::Index:
        return Text::tr("Index");
    case TestEventStepKind::Query:
        return Text::tr("Spark query");
    case TestEventStepKind::CleanUp:
        return Text::tr("Clean up");
    }
    return {};
}

TestEventResult summarizeTestEvent(const QList<TestEventStep> &eventSteps, bool wasCancelled)
{
    // Summarize by the first failed step if there is one, because it is the cause of any skipped
    // steps.
    for (const TestEventStepOutcome outcome :
         {TestEventStepOutcome::Failed, TestEventStepOutcome::NotReadBack}) {
        if (const auto eventStep = std::ranges::find(eventSteps, outcome, &TestEventStep::outcome);
            eventStep != eventSteps.end())
            return {eventSteps, false, describeFailedEventStep(*eventStep)};
    }
    if (wasCancelled)
        return {eventSteps, false, Text::tr("The test was cancelled")};
    if (const auto eventStep =
            std::ranges::find(eventSteps, TestEventStepOutcome::Skipped, &TestEventStep::outcome);
        eventStep != eventSteps.end())
        return {eventSteps, false, describeFailedEventStep(*eventStep)};
    if (eventSteps.isEmpty())
        return {eventSteps, false,
                Text::tr("No test event was sent, because no node is a receiver")};
    const bool wasIndexSearched =
        std::ranges::contains(eventSteps, TestEventStepKind::Index, &TestEventStep::kind);
    return {eventSteps, true,
            wasIndexSearched ? Text::tr("The test event of each receiver was stored and indexed")
                             : Text::tr("The test event of each receiver was stored")};
}

} // namespace das
