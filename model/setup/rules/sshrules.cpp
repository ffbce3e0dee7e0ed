#include "base/plan/sshvalues.h"
#include "base/support/text.h"
#include "setup/rules/rules.h"
#include "setup/rules/ruletools.h"

namespace das {

namespace {

/// Reports the settings that SshTransport would refuse. The rules for the nodes' addresses are
/// stricter than SshTransport, so the addresses are not checked again here.
void checkSshValues(const RuleInput &input, Issues &issues)
{
    for (const InvalidSshValue &value : findInvalidSshValues(input.plan.ssh))
        issues.add(value.planKey, value.message,
                   Text::tr("DAS Setup passes only known characters to ssh and sudo."),
                   manualFix(value.remedy));
}

constexpr Rule kSshRules[] = {
    {"ssh.port.range", Severity::Error, checkForms, "launcher, ssh settings", kBlocksAll},
    {"ssh.name.invalid", Severity::Error, checkSshValues, "launcher, ssh settings", kBlocksAll},
    {"ssh.timeout.range", Severity::Error, checkForms, "launcher, ssh settings", kBlocksAll},
};

} // namespace

std::span<const Rule> sshRules()
{
    return kSshRules;
}

} // namespace das
