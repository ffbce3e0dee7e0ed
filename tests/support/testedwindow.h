#pragma once

#include "frame/window/windowcontents.h"

#include <memory>

namespace das {
class PlanSession;
} // namespace das

namespace das::test {

/// Returns the contents of the window that this test program tests. The result must outlive the
/// window, and `session` must outlive the result.
///
/// Each program links one definition: setupwindow.cpp has only the half that sets up a cluster, and
/// wholewindow.cpp has the window of das-setup-wizard.
std::shared_ptr<const WindowContents> testedWindowContents(PlanSession &session);

} // namespace das::test
