#pragma once

/// \file
/// Brings what the connection tests have found into the plan. A check lists such values in
/// ProbeFacts::foundValues. The window and `das-setup test --save` enter some of them unasked, and
/// offer all others.

#include "base/plan/issue.h"
#include "setup/services/probe.h"

namespace das {

/// Returns `result`, which has passed, with the servers `found` as the value for `planKey`, unless
/// the plan has them all in `planned`. It becomes a warning if the plan lists only others, because
/// the firewall rules then seem complete.
CheckResult withFoundServers(CheckResult result, const QString &planKey, QStringList found,
                             const QStringList &planned);

/// Returns the found values of `reports` by plan key. They include the URL parameters that require
/// TLS, for each connection whose hosts the nodes' driver has all reached with it.
QVariantMap foundValuesOf(const ClusterPlan &plan, const QList<ProbeReport> &reports);

/// Returns those of `found` that may be entered without a question. They belong into empty fields
/// of a plan for which no zips were created, and which was neither deployed nor imported.
QVariantMap valuesToEnterUnasked(const ClusterPlan &plan, QVariantMap found);

void enterFoundValues(ClusterPlan &plan, const QVariantMap &found);
/// Returns the fix that calls enterFoundValues().
Fix fixThatEnters(const QVariantMap &found);
/// Returns a sentence for each of `found`, such as "HBase master: hbase1:60000."
QString describeFoundValues(const QVariantMap &found);

} // namespace das
