#pragma once

#include <QString>

namespace das {

/// Quotes `text` so that a POSIX shell treats it as one literal argument. Returns `text` unchanged
/// if it is not empty and contains no characters that may be special to the shell.
QString shellQuoted(const QString &text);

} // namespace das
