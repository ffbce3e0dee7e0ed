#pragma once

#include "operate/window/operations.h"
#include "setup/window/setuppages.h"

namespace das::test {

/// The result of testedWindowContents() in the programs that link both halves.
struct WholeWindow : WindowContents {
    explicit WholeWindow(PlanSession &session) : operations(session)
    {
        WindowContents::operator=(operations.addedTo(setupContents()));
    }

    Operations operations;
};

} // namespace das::test
