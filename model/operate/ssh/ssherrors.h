#pragma once

#include "operate/ssh/hostcommand.h"

namespace das {

/// Translates the error output of ssh or sudo into a cause and a remedy.
/// `user` is the SSH user and may be empty. If the error is not recognized, the kind is Kind::Other
/// and the cause is the last line of `errorOutput`.
TransportError explainSshError(const QString &errorOutput, const QString &user);

} // namespace das
