#pragma once

#include "page/dialogs.h"

#include <QLockFile>

namespace das {

/// Remembers that a deployment is under way here, so that the next start knows of one whose window
/// ended before it.
class RolloutMarker {
public:
    RolloutMarker();

    void begin(const QString &planFile);
    void end();
    /// Says once what was left running, and what to do; `open` gets the plan's file if that is
    /// wanted.
    static void tellLeftBehind(Dialogs &dialogs, const std::function<void(const QString &)> &open);

private:
    QLockFile m_lock; ///< while the program lives that deploys
};

} // namespace das
