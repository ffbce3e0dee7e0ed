#include "setup/window/setuppages.h"
#include "support/testedwindow.h"

namespace das::test {

std::shared_ptr<const WindowContents> testedWindowContents(PlanSession & /*session*/)
{
    return std::make_shared<const WindowContents>(setupContents());
}

} // namespace das::test
