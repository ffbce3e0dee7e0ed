#pragma once

/// \file
/// Sums up how a cluster is protected. The panel of the tab Network and the export for a review
/// show the result. It needs no password, and contains none.

#include "base/pack/keystoreinspection.h"
#include "base/plan/issue.h"
#include "setup/topology/connections.h"

namespace das {

/// The texts are translated.
struct ProtectionRow {
    State state = State::Warning;
    QString title;
    QString detail = {};
    /// The improvement, if the user can make one. Without Fix::apply, it is made at `where`.
    Fix fix = {};
    QString where = {};
};

/// Returns rows for the key, the administrator's password, each of `connections` that is not known
/// to be encrypted, and the places of the passwords. `keystore` is the plan's, if it was inspected.
QList<ProtectionRow> describeProtection(const ClusterPlan &plan,
                                        const QList<Connection> &connections,
                                        const std::optional<KeystoreInspectionResult> &keystore,
                                        const QDateTime &now);

} // namespace das
