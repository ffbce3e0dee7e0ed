#include "verify/verdictchecks.h"

#include "support/text.h"
#include "validate/ruletools.h"

#include <QUrl>

namespace das {

namespace {

bool isHaWorker(const VerdictInput &c)
{
    return das::isHaWorker(c.plan, c.node());
}

bool isAnalyzer(const VerdictInput &c)
{
    return c.node().roles.testFlag(Role::Analyzer);
}

void sparkLocal(const VerdictInput &c)
{
    if (isAnalyzer(c) && c.facts().sparkLocal.isKnown() && !c.others(isAnalyzer).isEmpty())
        c.add(c.facts().sparkLocal.place, Text::tr("Spark runs only on this node"), diffHint());
}

void sparkMissing(const VerdictInput &c)
{
    if (!c.isComplete() || !isAnalyzer(c) || c.facts().sparkLocal.isKnown() ||
        c.facts().sparkMaster.isKnown() || c.facts().sparkWorker.isKnown() ||
        c.facts().sparkClient.isKnown())
        return;
    c.add(c.facts().started.place, Text::tr("Spark did not start"),
          Text::tr("Compare its start command with the runbook, and find errors above this line"));
}

/// Only the leader runs Spark's client, so this needs the logs of all analyzers that are not down.
/// The issue is reported on the first of them.
void sparkUnusable(const VerdictInput &c)
{
    if (!isAnalyzer(c))
        return;
    int masters = 0;
    for (qsizetype other = 0; other < c.nodes.size(); ++other) {
        const VerdictInput analyzer = c.at(other);
        if (!isAnalyzer(analyzer) || analyzer.isDown())
            continue;
        if (other < c.index || !analyzer.isComplete() || analyzer.facts().sparkClient.isKnown() ||
            analyzer.facts().sparkLocal.isKnown())
            return;
        masters += analyzer.facts().sparkMaster.isKnown() ? 1 : 0;
    }
    c.add(c.facts().sparkMaster.place,
          Text::tr("Spark cannot run scripts; %1 of %2 masters are running")
              .arg(masters)
              .arg(c.plan.spark.masterCount),
          Text::tr("Start at least as many analyzers as carbon.spark.master.count"));
}

/// Spark identifies masters by their addresses. Two Docker hosts with the same address on docker0
/// count as one master, and then the workers never start.
void sparkAddress(const VerdictInput &c)
{
    const QString address = QUrl(c.facts().sparkMaster.value).host();
    if (isAnalyzer(c) && isIpv4(address) && isIpv4(c.node().ip) && address != c.node().ip)
        c.add(c.facts().sparkMaster.place,
              Text::tr("Spark uses the address %1 instead of %2").arg(address, c.node().ip),
              c.profile.traits.embeddedSparkMasterValue == "carbon"_L1
                  ? Text::tr("Restart the node with SPARK_LOCAL_IP=%1 before the start command")
                        .arg(c.node().ip)
                  : Text::tr("Remove the network interface that was added last, such as docker0"));
}

void sparkElsewhere(const VerdictInput &c)
{
    if (!isAnalyzer(c) && c.facts().sparkMaster.isKnown())
        c.add(c.facts().sparkMaster.place,
              Text::tr("A Spark master runs, but the node is not an analyzer"),
              Text::tr("Restart it with the start command from the runbook"));
}

void haSingle(const VerdictInput &c)
{
    if (c.facts().haSingle.isKnown() && isHaWorker(c))
        c.add(c.facts().haSingle.place,
              Text::tr("Event processing is not in HA mode: every result is published twice"),
              diffHint());
}

void haMissing(const VerdictInput &c)
{
    if (c.isComplete() && !c.facts().haRole.isKnown() && !c.facts().haSingle.isKnown() &&
        isHaWorker(c))
        c.add(
            c.facts().started.place, Text::tr("Event processing did not start in HA mode"),
            Text::tr("Compare event-processor.xml with the plan (das-setup diff), and find errors "
                     "above this line"));
}

void haTwoActive(const VerdictInput &c)
{
    const auto isActive = [](const VerdictInput &of) {
        return of.facts().haRole.value == "Active"_L1 && of.links.isLive(of.index);
    };
    if (!isActive(c))
        return;
    if (const QStringList others = c.others(isActive); !others.isEmpty())
        c.add(c.facts().haRole.place,
              Text::tr("%1 is also active: every result is published twice")
                  .arg(others.join(u", "_s)),
              Text::tr("Compare domain and members, then restart one of them"));
}

/// Reports a pair without an active receiver, on the first receiver that is not down.
void haNoneStores(const VerdictInput &c)
{
    const auto isReceiverUp = [](const VerdictInput &node) {
        return isHaWorker(node) && !node.isDown();
    };
    const auto mayStore = [&](const VerdictInput &node) {
        return isReceiverUp(node) && storesEvents(node.facts());
    };
    if (isHaWorker(c) && c.firstNode(isReceiverUp) == c.index && !c.anyNode(mayStore))
        c.add(c.facts().haRole.place,
              Text::tr("Events are not stored, because no running receiver is the active one"),
              Text::tr("Compare domain and members, then restart this receiver"));
}

/// Reports a receiver that no longer passes events to its peer although the peer is not known to be
/// down (facts: event processing, lost peer address).
void haDisconnected(const VerdictInput &c)
{
    const auto isAway = [](const VerdictInput &node) {
        return isHaWorker(node) && (node.isDown() || node.isStarting());
    };
    if (!isHaWorker(c) || c.anyNode(isAway)) // The absent receiver is reported instead.
        return;
    for (const auto &[peer, fact] : c.facts().haPeers.asKeyValueRange()) {
        if (fact.value == "disconnected"_L1)
            c.add(fact.place,
                  Text::tr("This receiver no longer passes its events to %1. While it is the "
                           "standby, those events are lost")
                      .arg(peer),
                  Text::tr("Start or restart any node. The receivers connect again when a node "
                           "joins the cluster"));
    }
}

void storesNotUp(const VerdictInput &c)
{
    if (!c.isComplete() || c.facts().storesUp.isKnown())
        return;
    const auto isReason = [](const LoggedError &error) {
        return error.known->severity == Severity::Error;
    };
    if (std::ranges::none_of(c.facts().errors, isReason))
        c.add(c.facts().started.place, Text::tr("The stores may not be running"),
              Text::tr("Find errors above this line"));
}

void registryNotMounted(const VerdictInput &c)
{
    if (c.isComplete() && c.facts().registryUp.isKnown() && !c.facts().mount.isKnown() &&
        !isStandalone(c.plan))
        c.add(c.facts().registryUp.place, Text::tr("The shared registry is not mounted"),
              diffHint());
}

bool isCommitter(const VerdictInput &c)
{
    return c.plan.deploymentSync.kind == SyncKind::Svn &&
           c.node().id == c.plan.deploymentSync.autoCommitNode;
}

void otherCommitter(const VerdictInput &c)
{
    if (c.facts().commit.isKnown() && !isCommitter(c))
        c.add(c.facts().commit.place,
              Text::tr("It commits artifacts, but only %1 may")
                  .arg(c.plan.deploymentSync.kind == SyncKind::Svn
                           ? c.plan.deploymentSync.autoCommitNode
                           : Text::tr("the node that commits")),
              Text::tr("Set AutoCommit to false on this node: das-setup deploy --local"));
}

constexpr Check kRoleChecks[] = {
    {"spark.alone", Severity::Error, sparkLocal},
    {"spark.missing", Severity::Error, sparkMissing},
    {"spark.unusable", Severity::Error, sparkUnusable},
    {"spark.address", Severity::Error, sparkAddress},
    {"spark.elsewhere", Severity::Warning, sparkElsewhere},
    {"ha.single", Severity::Error, haSingle},
    {"ha.missing", Severity::Error, haMissing},
    {"ha.two-active", Severity::Error, haTwoActive},
    {"ha.none-stores", Severity::Error, haNoneStores},
    {"ha.disconnected", Severity::Warning, haDisconnected},
    {"store.not-shown", Severity::Warning, storesNotUp},
    {"registry.not-mounted", Severity::Warning, registryNotMounted},
    {"sync.other-committer", Severity::Error, otherCommitter},
};

} // namespace

std::span<const Check> roleChecks()
{
    return kRoleChecks;
}

} // namespace das
