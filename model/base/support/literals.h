#pragma once

#include <QString>

namespace das {

/// Makes the string literal operators u"..."_s and "..."_L1 available in the whole namespace.
using namespace Qt::StringLiterals;

} // namespace das
