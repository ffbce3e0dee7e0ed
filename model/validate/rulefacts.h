#pragma once

#include "profile/productfacts.h"

namespace das {

/// Why a rule is there; nullptr if there is no rule of that id.
const ProductFact *factBehind(const QString &ruleId);

} // namespace das
