#include "cluster/eventhop.h"

#include "support/literals.h"
#include "support/text.h"

#include <algorithm>

namespace das {

namespace {

QString describeFailedEventStep(const EventHop &hop)
{
    if (hop.outcome == HopOutcome::NotReadBack)
        return Text::tr("The test event could not be read back at the step \"%1\" on %2")
            .arg(hopTitle(hop.kind), hop.node);
    if (hop.outcome == HopOutcome::Skipped)
        return Text::tr("The test is incomplete, because the step \"%1\" on %2 was skipped")
            .arg(hopTitle(hop.kind), hop.node);
    if (hop.kind == HopKind::CleanUp)
        return Text::tr("The test stream could not be removed from %1").arg(hop.node);
    return Text::tr("The test event stopped at the step \"%1\" on %2")
        .arg(hopTitle(hop.kind), hop.node);
}

} // namespace

QString hopKindName(HopKind kind)
{
    switch (kind) {
    case HopKind::SignIn:
        return u"sign-in"_s;
    case HopKind::DeployStream:
        return u"deploy-stream"_s;
    case HopKind::Send:
        return u"send"_s;
    case HopKind::Store:
        return u"store"_s;
    case HopKind::Index:
        return u"index"_s;
    case HopKind::CleanUp:
        return u"clean-up"_s;
    }
    return {};
}

QString hopOutcomeName(HopOutcome outcome)
{
    switch (outcome) {
    case HopOutcome::Running:
        return u"running"_s;
    case HopOutcome::Passed:
        return u"passed"_s;
    case HopOutcome::Failed:
        return u"failed"_s;
    case HopOutcome::NotReadBack:
        return u"not-read-back"_s;
    case HopOutcome::Skipped:
        return u"skipped"_s;
    }
    return {};
}

QString hopTitle(HopKind kind)
{
    switch (kind) {
    case HopKind::SignIn:
        return Text::tr("Sign in");
    case HopKind::DeployStream:
        return Text::tr("Deploy stream");
    case HopKind::Send:
        return Text::tr("Send");
    case HopKind::Store:
        return Text::tr("Store");
    case HopKind::Index:
        return Text::tr("Index");
    case HopKind::CleanUp:
        return Text::tr("Clean up");
    }
    return {};
}

TestEventResult summarizeTestEvent(const QList<EventHop> &hops, bool wasCancelled)
{
    // Summarize by the first failed step if there is one, because it is the cause of any skipped
    // steps.
    for (const HopOutcome outcome : {HopOutcome::Failed, HopOutcome::NotReadBack}) {
        if (const auto hop = std::ranges::find(hops, outcome, &EventHop::outcome);
            hop != hops.end())
            return {hops, false, describeFailedEventStep(*hop)};
    }
    if (wasCancelled)
        return {hops, false, Text::tr("The test was cancelled")};
    if (const auto hop = std::ranges::find(hops, HopOutcome::Skipped, &EventHop::outcome);
        hop != hops.end())
        return {hops, false, describeFailedEventStep(*hop)};
    if (hops.isEmpty())
        return {hops, false, Text::tr("No test event was sent, because no node is a receiver")};
    const bool wasIndexSearched =
        std::ranges::find(hops, HopKind::Index, &EventHop::kind) != hops.end();
    return {hops, true,
            wasIndexSearched ? Text::tr("The test event of each receiver was stored and indexed")
                             : Text::tr("The test event of each receiver was stored")};
}

} // namespace das
