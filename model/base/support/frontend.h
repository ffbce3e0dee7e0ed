#pragma once

/// \file
/// Chooses between the two wordings of a remedy that differs between the command line and the
/// window. Like the language, the choice applies to the whole process.

#include <QString>

namespace das {

/// Makes remedyText() return the wording for the window from now on.
void useRemediesOfWindow();

/// Returns `forCommandLine`, which may name a command, an option or a plan key. In the window, it
/// returns `forWindow` instead. This function is thread-safe.
QString remedyText(const QString &forCommandLine, const QString &forWindow);

} // namespace das
