#include "operate/window/operations.h"
#include "setup/window/setuppages.h"
#include "support/testedwindow.h"

namespace das::test {

std::shared_ptr<const WindowContents> testedWindowContents(PlanSession &session)
{
    struct WholeWindow {
        explicit WholeWindow(PlanSession &session) : operations(session) {}

        Operations operations;
        WindowContents contents = operations.addedTo(setupContents());
    };
    const auto window = std::make_shared<WholeWindow>(session);
    return {window, &window->contents};
}

} // namespace das::test
