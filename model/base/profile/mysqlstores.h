#pragma once

/// \file
/// Determines where EventStorePlan::innoDb applies (facts: databases, kinds of table).

#include "base/plan/clusterplan.h"
#include "base/profile/productprofile.h"

namespace das {

/// Returns true if the events or the processed data of `plan` are in MySQL or MariaDB.
bool hasRecordStoreOnMySql(const ClusterPlan &plan);

/// Returns true if a record store of `plan` creates MyISAM tables unless the plan asks for InnoDB.
/// That applies to all stores of DAS 3.0.x, and to one of the event stores of later versions.
bool hasMyIsamStoreByDefault(const ProductProfile &profile, const ClusterPlan &plan);

} // namespace das
