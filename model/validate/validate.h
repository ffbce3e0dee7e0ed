#pragma once

#include "pack/packsurvey.h"
#include "plan/clusterplan.h"
#include "plan/issue.h"
#include "profile/productprofile.h"

#include <QList>
#include <QString>
#include <QStringList>

namespace das {

/// Runs every rule over the whole cluster; errors first, then in the order of the plan. Reads no
/// file and no network. `profile` is nullptr where the plan's product is not supported. `packs`:
/// what was found in those packs and homes that are within reach.
QList<Issue> validate(const ClusterPlan &plan, const ProductProfile *profile,
                      const PackSurveys &packs = {});

/// Whether the rule speaks of what lies in a pack or a home.
bool isPackRule(const QString &ruleId);

/// The ids of all rules, in the order in which they run.
QStringList ruleIds();

} // namespace das
