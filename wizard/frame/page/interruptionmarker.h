#pragma once

#include "frame/page/dialogs.h"

#include <QLockFile>

namespace das {

/// Records that a deployment is in progress, so that the next start of the program can
/// detect that the window closed during it.
class InterruptionMarker {
public:
    InterruptionMarker();

    void begin(const QString &planFile);
    void end();
    /// Tells the user, once, about an interrupted deployment and how to resume it. Calls `open`
    /// with the plan file if the user wants to open that plan.
    static void reportInterruptedDeployment(Dialogs &dialogs,
                                            const std::function<void(const QString &)> &open);

private:
    QLockFile m_lock; ///< Locked while this process is deploying.
};

} // namespace das
