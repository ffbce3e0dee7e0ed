#pragma once

/// \file
/// Generates RUNBOOK.md and clients.md, which clusterWideFiles() adds to every export.

#include "change/changeset.h"
#include "plan/clusterplan.h"
#include "profile/productprofile.h"

#include <QList>
#include <QString>

namespace das {

/// Returns RUNBOOK.md, which explains how to set up and start the cluster by hand. The text is
/// always English, so that a plan always gives the same file.
QString runbook(const ProductProfile &profile, const ClusterPlan &plan,
                const QList<ChangeSet> &changes);

/// Returns clients.md, which explains how to connect event publishers and a load balancer to the
/// cluster. Returns an empty string if the plan needs neither.
QString clientSetupMarkdown(const ProductProfile &profile, const ClusterPlan &plan);

} // namespace das
