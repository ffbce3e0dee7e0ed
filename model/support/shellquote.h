#pragma once

#include <QString>

namespace das {

/// Returns `text` as one POSIX shell word. It is single-quoted only if it is empty or contains
/// characters that may be special to the shell.
QString shellQuoted(const QString &text);

} // namespace das
