#pragma once

#include "base/plan/clusterplan.h"
#include "base/profile/productprofile.h"

namespace das {

/// Returns databases.sh, which creates all databases of the plan, and their tables from the SQL
/// scripts of a product pack. The script asks once for the password of each database server.
QString databaseCreationScript(const ProductProfile &profile, const ClusterPlan &plan);

} // namespace das
