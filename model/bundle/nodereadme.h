#pragma once

#include "change/changeset.h"
#include "plan/clusterplan.h"
#include "profile/productprofile.h"

#include <QString>

#include <optional>

namespace das {

/// Returns das-setup/README.md for `node`. The text is short and self-contained, because the node's
/// administrator gets only the bundle. It is always English, so that bundles are reproducible.
///
/// `hosts` contains the lines for /etc/hosts. Pass `topFolder`, the top-level folder of the product
/// pack's zip (possibly empty), only if the bundle contains the whole product.
QString nodeReadme(const ProductProfile &profile, const ClusterPlan &plan, const NodePlan &node,
                   const ChangeSet &changes, const QByteArray &hosts,
                   const std::optional<QString> &topFolder = {});

} // namespace das
