#include "verify/verdictchecks.h"

#include "support/text.h"
#include "validate/ruletools.h"

#include <QUrl>

namespace das {

namespace {

bool isHaWorker(const VerdictInput &input)
{
    return das::isHaWorker(input.plan, input.node());
}

bool isAnalyzer(const VerdictInput &input)
{
    return input.node().roles.testFlag(Role::Analyzer);
}

void checkSparkIsClustered(const VerdictInput &input)
{
    if (isAnalyzer(input) && input.facts().sparkStartedInLocalMode.isKnown() &&
        !input.otherNodeIds(isAnalyzer).isEmpty())
        input.addIssue(input.facts().sparkStartedInLocalMode.place,
                       Text::tr("Spark runs only on this node"), compareWithPlanHint());
}

void checkSparkStarted(const VerdictInput &input)
{
    if (!input.isComplete() || !isAnalyzer(input) ||
        input.facts().sparkStartedInLocalMode.isKnown() || input.facts().sparkMaster.isKnown() ||
        input.facts().sparkWorkerStarted.isKnown() || input.facts().sparkClient.isKnown())
        return;
    input.addIssue(
        input.facts().started.place, Text::tr("Spark did not start"),
        Text::tr("Compare its start command with the runbook, and find errors above this line"));
}

/// Reports that Spark cannot run scripts because no analyzer has started the Spark client. Any
/// analyzer may be the one that starts it, so the check needs the logs of all running analyzers.
/// The issue is added only to the first of them.
void checkSparkClientRuns(const VerdictInput &input)
{
    if (!isAnalyzer(input))
        return;
    int sparkMasterCount = 0;
    for (qsizetype other = 0; other < input.nodes.size(); ++other) {
        const VerdictInput analyzer = input.forNode(other);
        if (!isAnalyzer(analyzer) || analyzer.isDown())
            continue;
        if (other < input.index || !analyzer.isComplete() ||
            analyzer.facts().sparkClient.isKnown() ||
            analyzer.facts().sparkStartedInLocalMode.isKnown())
            return;
        sparkMasterCount += analyzer.facts().sparkMaster.isKnown() ? 1 : 0;
    }
    input.addIssue(input.facts().sparkMaster.place,
                   Text::tr("Spark cannot run scripts; %1 of %2 masters are running")
                       .arg(sparkMasterCount)
                       .arg(input.plan.spark.masterCount),
                   Text::tr("Start at least as many analyzers as carbon.spark.master.count"));
}

/// Reports a Spark master with an unplanned address. Spark identifies masters by their addresses,
/// so two Docker hosts with the same address on docker0 count as one master, and the workers never
/// start.
void checkSparkAddress(const VerdictInput &input)
{
    const QString address = QUrl(input.facts().sparkMaster.value).host();
    if (isAnalyzer(input) && isIpv4(address) && isIpv4(input.node().ip) &&
        address != input.node().ip)
        input.addIssue(
            input.facts().sparkMaster.place,
            Text::tr("Spark uses the address %1 instead of %2").arg(address, input.node().ip),
            input.profile.traits.embeddedSparkMasterValue == "carbon"_L1
                ? Text::tr("Restart the node with SPARK_LOCAL_IP=%1 before the start command")
                      .arg(input.node().ip)
                : Text::tr("Remove the network interface that was added last, such as docker0"));
}

void checkSparkOnlyOnAnalyzers(const VerdictInput &input)
{
    if (!isAnalyzer(input) && input.facts().sparkMaster.isKnown())
        input.addIssue(input.facts().sparkMaster.place,
                       Text::tr("A Spark master runs, but the node is not an analyzer"),
                       Text::tr("Restart it with the start command from the runbook"));
}

void checkHaModeIsOn(const VerdictInput &input)
{
    if (input.facts().singleNodeEventProcessing.isKnown() && isHaWorker(input))
        input.addIssue(
            input.facts().singleNodeEventProcessing.place,
            Text::tr("Event processing is not in HA mode: every result is published twice"),
            compareWithPlanHint());
}

void checkHaStarted(const VerdictInput &input)
{
    if (input.isComplete() && !input.facts().haRole.isKnown() &&
        !input.facts().singleNodeEventProcessing.isKnown() && isHaWorker(input))
        input.addIssue(
            input.facts().started.place, Text::tr("Event processing did not start in HA mode"),
            Text::tr("Compare event-processor.xml with the plan (das-setup diff), and find errors "
                     "above this line"));
}

void checkSingleActiveReceiver(const VerdictInput &input)
{
    const auto isActive = [](const VerdictInput &node) {
        return node.facts().haRole.value == "Active"_L1 && node.links.isLive(node.index);
    };
    if (!isActive(input))
        return;
    if (const QStringList others = input.otherNodeIds(isActive); !others.isEmpty())
        input.addIssue(input.facts().haRole.place,
                       Text::tr("%1 is also active: every result is published twice")
                           .arg(others.join(u", "_s)),
                       Text::tr("Compare domain and members, then restart one of them"));
}

/// Reports a high-availability pair of receivers in which neither is active. The issue is added to
/// the first receiver that is not down.
void checkActiveReceiverExists(const VerdictInput &input)
{
    const auto isReceiverUp = [](const VerdictInput &node) {
        return isHaWorker(node) && !node.isDown();
    };
    const auto mayStoreEvents = [&](const VerdictInput &node) {
        return isReceiverUp(node) && storesEvents(node.facts());
    };
    if (isHaWorker(input) && input.firstNode(isReceiverUp) == input.index &&
        !input.anyNode(mayStoreEvents))
        input.addIssue(
            input.facts().haRole.place,
            Text::tr("Events are not stored, because no running receiver is the active one"),
            Text::tr("Compare domain and members, then restart this receiver"));
}

/// Reports a receiver that no longer passes events to its peer although the peer is not known to be
/// down (facts: event processing, lost peer address).
void checkHaPeerConnected(const VerdictInput &input)
{
    const auto isAbsentReceiver = [](const VerdictInput &node) {
        return isHaWorker(node) && (node.isDown() || node.isStarting());
    };
    if (!isHaWorker(input) ||
        input.anyNode(isAbsentReceiver)) // The absent receiver is reported instead.
        return;
    for (const auto &[peer, fact] : input.facts().eventSyncConnections.asKeyValueRange()) {
        if (fact.value == "disconnected"_L1)
            input.addIssue(
                fact.place,
                Text::tr("This receiver no longer passes its events to %1. While it is the "
                         "standby, those events are lost")
                    .arg(peer),
                Text::tr("Start or restart any node. The receivers connect again when a node "
                         "joins the cluster"));
    }
}

void checkStoresStarted(const VerdictInput &input)
{
    if (!input.isComplete() || input.facts().eventStoresStarted.isKnown())
        return;
    const auto isSevereError = [](const LoggedError &error) {
        return error.known->severity == Severity::Error;
    };
    if (std::ranges::none_of(input.facts().errors, isSevereError))
        input.addIssue(input.facts().started.place, Text::tr("The stores may not be running"),
                       Text::tr("Find errors above this line"));
}

void checkRegistryMounted(const VerdictInput &input)
{
    if (input.isComplete() && input.facts().registryStarted.isKnown() &&
        !input.facts().mount.isKnown() && !isStandalone(input.plan))
        input.addIssue(input.facts().registryStarted.place,
                       Text::tr("The shared registry is not mounted"), compareWithPlanHint());
}

bool isCommitter(const VerdictInput &input)
{
    return input.plan.deploymentSync.kind == SyncKind::Svn &&
           input.node().id == input.plan.deploymentSync.autoCommitNode;
}

void checkSingleCommitter(const VerdictInput &input)
{
    if (input.facts().commit.isKnown() && !isCommitter(input))
        input.addIssue(input.facts().commit.place,
                       Text::tr("It commits artifacts, but only %1 may")
                           .arg(input.plan.deploymentSync.kind == SyncKind::Svn
                                    ? input.plan.deploymentSync.autoCommitNode
                                    : Text::tr("the node that commits")),
                       Text::tr("Set AutoCommit to false on this node: das-setup deploy --local"));
}

constexpr Check kRoleChecks[] = {
    {"spark.alone", Severity::Error, checkSparkIsClustered},
    {"spark.missing", Severity::Error, checkSparkStarted},
    {"spark.unusable", Severity::Error, checkSparkClientRuns},
    {"spark.address", Severity::Error, checkSparkAddress},
    {"spark.elsewhere", Severity::Warning, checkSparkOnlyOnAnalyzers},
    {"ha.single", Severity::Error, checkHaModeIsOn},
    {"ha.missing", Severity::Error, checkHaStarted},
    {"ha.two-active", Severity::Error, checkSingleActiveReceiver},
    {"ha.none-stores", Severity::Error, checkActiveReceiverExists},
    {"ha.disconnected", Severity::Warning, checkHaPeerConnected},
    {"store.not-shown", Severity::Warning, checkStoresStarted},
    {"registry.not-mounted", Severity::Warning, checkRegistryMounted},
    {"sync.other-committer", Severity::Error, checkSingleCommitter},
};

} // namespace

std::span<const Check> roleChecks()
{
    return kRoleChecks;
}

} // namespace das
