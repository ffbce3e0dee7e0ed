#include "base/profile/mysqlstores.h"

#include "base/plan/databases.h"
#include "base/plan/databaseservers.h"

#include <algorithm>

namespace das {

namespace {

bool isMySqlRecordStore(const ClusterPlan &plan, const SharedDatabase &shared)
{
    return shared.tables == TableCreationMethod::CreatedAtRuntime && shared.isNeededBy(plan) &&
           isMySql(databaseTypeOf(plan, plan.databases.*shared.member));
}

} // namespace

bool hasRecordStoreOnMySql(const ClusterPlan &plan)
{
    return std::ranges::any_of(sharedDatabases(), [&plan](const SharedDatabase &shared) {
        return isMySqlRecordStore(plan, shared);
    });
}

bool hasMyIsamStoreByDefault(const ProductProfile &profile, const ClusterPlan &plan)
{
    return std::ranges::any_of(sharedDatabases(), [&](const SharedDatabase &shared) {
        const Database &database = plan.databases.*shared.member;
        return (shared.isEventStoreDatabase || !profile.traits.hasWriteOptimizedStore) &&
               isMySqlRecordStore(plan, shared) && database.isPlanned() &&
               unsupportedJdbcScheme(plan, plan.connectionForDatabase(database)).isEmpty();
    });
}

} // namespace das
