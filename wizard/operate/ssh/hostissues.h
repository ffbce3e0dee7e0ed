#pragma once

/// \file
/// Words the results of the host check for the window. The sentences of the command line are not
/// used there, because they name command-line options and plan keys.
#include "base/plan/clusterplan.h"
#include "base/plan/issue.h"

namespace das {

struct RolloutResult;

/// An error or a warning that the host check has found on one host.
struct HostIssue {
    enum class Remedy : quint8 { None, TrustHostKey, UseJdk, EditSetting };

    Severity severity = Severity::Error;
    QString summary;     ///< A few words that fit into a table cell.
    QString detail = {}; ///< Whole sentences that say what was observed and what to do.
    Remedy remedy = Remedy::None;
    /// The fingerprint to trust, the folder of the JDK to use, or the plan key to edit.
    QString remedyValue = {};
    /// True if editing the databases or another service can resolve the issue.
    bool dependsOnServices = false;
};

/// The result of the host check for one node.
struct CheckedHost {
    QString node;
    bool isChecked = false;       ///< False if the run has skipped the host or has ended before it.
    QList<HostIssue> issues = {}; ///< Errors come first.

    bool isReady() const;
};

/// Returns the result for each node in `result`, in the order of `plan`.
QList<CheckedHost> checkedHostsOf(const RolloutResult &result, const ClusterPlan &plan);

} // namespace das
