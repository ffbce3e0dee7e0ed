#pragma once

/// \file
/// Finds out whether a deployment changes the command that starts a server. That command selects
/// the node's roles, and appears in no diff, so every review names its change.

#include "base/plan/clusterplan.h"
#include "base/profile/productprofile.h"
#include "setup/change/changeset.h"

namespace das {

struct StartCommandChange {
    QString before; ///< Empty if the node was set up by hand, so that its command is unknown.
    QString after;

    /// Returns true if the command is known to differ from the present one.
    bool isCertain() const { return !before.isEmpty(); }
    /// Returns a translated sentence about the change on `node`.
    QString describe(const QString &node) const;
};

/// Returns the change of the start command that `node` gets together with `changes`, if any.
///
/// `recorded` is the command of the node's last deployment, or an empty string. If it is empty and
/// the node `isConfigured` nevertheless, a command that turns a role off counts as a change.
std::optional<StartCommandChange>
findStartCommandChange(const ProductProfile &profile, const NodePlan &node,
                       const ChangeSet &changes, const QString &recorded, bool isConfigured);

} // namespace das
