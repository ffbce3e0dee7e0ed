#pragma once

#include "change/nodechanges.h"
#include "plan/clusterplan.h"
#include "profile/productprofile.h"

#include <QString>

#include <optional>

namespace das {

/// Returns das-setup/README.md for `node`. It fits one screen and refers to no other document,
/// because the node's administrator gets only the bundle.
///
/// `hosts` is the result of hostsLines(). `topFolder` is set for a whole pack, and is empty if the
/// pack's files are at the top of the zip. The text is always English, so that a plan always gives
/// the same bundle.
QString nodeReadme(const ProductProfile &profile, const ClusterPlan &plan, const NodePlan &node,
                   const NodeChanges &changes, const QByteArray &hosts,
                   const std::optional<QString> &topFolder = {});

} // namespace das
