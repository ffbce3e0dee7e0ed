#pragma once

#include "base/plan/clusterplan.h"
#include "base/profile/productprofile.h"

#include <QRandomGenerator>

namespace das::test {

/// Returns a random, realistic plan for `profile`. The plans vary in database types, URL forms,
/// users, schemas, connections and node roles, and use only settings that the product supports.
ClusterPlan randomPlan(const ProductProfile &profile, QRandomGenerator &random);

} // namespace das::test
