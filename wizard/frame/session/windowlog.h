#pragma once

#include "base/support/log.h"

#include <QDir>

namespace das {

DAS_LOGGING_CATEGORY(lcWindow, "window")

/// Returns the folder in which the window keeps the logs of its last starts. It is in the user's
/// state folder, for which QStandardPaths has no name before Qt 6.7.
inline QString windowLogFolder()
{
    const QString state = qEnvironmentVariable("XDG_STATE_HOME");
    return (QDir::isAbsolutePath(state) ? state : QDir::homePath() + u"/.local/state"_s) +
           u"/das-setup"_s;
}

} // namespace das
