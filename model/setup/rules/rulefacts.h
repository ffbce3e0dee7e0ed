#pragma once

#include "base/profile/productfacts.h"

namespace das {

/// Returns the documentation section that explains the validation rule `ruleId`, or nullptr if
/// there is no such rule.
const ProductFact *documentationForRule(const QString &ruleId);

} // namespace das
