#pragma once

#include "base/profile/startline.h"
#include "operate/status/hostscript.h"
#include "support/bundlescriptfixture.h"

namespace das::test {

/// Makes `fixture` run the script that DAS Setup sends to a host.
inline void useHostScript(BundleScriptFixture &fixture)
{
    fixture.isRunByDasSetup = true;
    fixture.makeScript = [](const NodeNeeds &needs, const NodePlan &node) {
        return hostScript(needs, node, startCommandLine(needs.profile(), node, false));
    };
}

} // namespace das::test
