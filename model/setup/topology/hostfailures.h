#pragma once

/// \file
/// Says which of the cluster's jobs stop if one host fails (facts: clustering, failure of a host).
/// The panel of the tab Network and the export for a review show the result.

#include "base/support/state.h"
#include "setup/topology/servers.h"

namespace das {

/// The worst come first.
enum class Outage : quint8 {
    Receiving,
    Storing,
    Searching,
    PartOfIndex, ///< Searches skip the shards whose copies were all on the host.
    Summaries,
    SparkMaster, ///< Summaries stop if Spark has happened to choose the host for all its masters.
    Dashboards,
    SignIn,
    Results,       ///< The database with the results of Spark is down.
    OtherDatabase, ///< A database is down whose loss stops no job at once.
    HBaseMaster,
    FileSystem,
    Artifacts,
};

/// Returns what stops without `host`, which is one of `hosts`, the result of hostsOfPlan().
QList<Outage> outagesWithout(const PlanHost &host, const QList<PlanHost> &hosts,
                             const ProductProfile &profile, const ClusterPlan &plan);

/// A line of the panel. The texts are translated.
struct HostFailure {
    State state = State::Warning;
    QString subject;    ///< The hosts with what runs on each, or the words for all other hosts.
    QString effect;     ///< Whole sentences.
    QString where = {}; ///< The plan key that names the host.
};

/// Returns a warning for the hosts whose loss stops the same things, with the worst first. The last
/// line sums up the other hosts. It is not green if it rests on something that the plan does not
/// show.
QList<HostFailure> describeHostFailures(const ProductProfile &profile, const ClusterPlan &plan);

} // namespace das
