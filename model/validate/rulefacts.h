#pragma once

#include "profile/productfacts.h"

namespace das {

/// Returns the product fact that justifies the rule `ruleId`, or nullptr if there is no such rule.
const ProductFact *factForRule(const QString &ruleId);

} // namespace das
