#pragma once

#include "profile/productfacts.h"

namespace das {

/// Returns the documented product behaviour that explains why the validation rule `ruleId` exists,
/// or nullptr if there is no such rule.
const ProductFact *documentationForRule(const QString &ruleId);

} // namespace das
