#include "support/wholewindow.h"

#include "support/testedwindow.h"

namespace das::test {

std::shared_ptr<const WindowContents> testedWindowContents(PlanSession &session)
{
    return std::make_shared<WholeWindow>(session);
}

} // namespace das::test
