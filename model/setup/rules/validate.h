#pragma once

/// \file
/// Checks a plan against all validation rules. inspection.h reads the files that the rules judge,
/// and decides whether a plan may be written.
#include "base/pack/packinspection.h"
#include "base/plan/clusterplan.h"
#include "base/plan/issue.h"
#include "base/profile/productfacts.h"
#include "base/profile/productprofile.h"

#include <QList>
#include <QString>
#include <QStringList>

namespace das {

/// Runs all rules on the plan. Returns the issues sorted by severity, errors first, and then in the
/// order of the plan file. The function accesses neither files nor the network.
///
/// `profile` is null if the plan's product is not supported. `packs` describes the product pack and
/// those installation folders that could be inspected.
QList<Issue> validate(const ClusterPlan &plan, const ProductProfile *profile,
                      const PackInspectionResults &packs = {});

/// Returns the documentation section that explains the validation rule `ruleId`, or nullptr if
/// there is no such rule.
const ProductFact *documentationForRule(const QString &ruleId);

/// Returns the IDs of all rules, in the order in which they run.
QStringList ruleIds();

} // namespace das
