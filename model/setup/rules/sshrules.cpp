#include "base/plan/sshvalues.h"
#include "base/support/text.h"
#include "setup/rules/rules.h"
#include "setup/rules/ruletools.h"

namespace das {

namespace {

void checkSshPort(const RuleInput &input, Issues &issues)
{
    const int port = input.plan.ssh.port;
    if (port < 0 || port > 65535)
        issues.add(u"ssh/port"_s, Text::tr("%1 is not a valid SSH port").arg(port),
                   Text::tr("A port is a number from 1 to 65535."),
                   {Text::tr("Use the port from your SSH configuration"),
                    [](ClusterPlan &plan) { plan.ssh.port = 0; }});
}

/// Reports the settings that SshTransport would refuse. The rules for the nodes' addresses are
/// stricter than SshTransport, so the addresses are not checked again here.
void checkSshValues(const RuleInput &input, Issues &issues)
{
    for (const InvalidSshValue &value : findInvalidSshValues(input.plan.ssh))
        issues.add(value.planKey, value.message,
                   Text::tr("DAS Setup passes only known characters to ssh and sudo."),
                   manualFix(value.remedy));
}

void checkTimeout(const RuleInput &input, Issues &issues)
{
    constexpr int kSecondsPerDay = 86400;
    const int seconds = input.plan.ssh.timeoutSeconds;
    if (seconds < 1 || seconds > kSecondsPerDay)
        issues.add(u"ssh/timeoutSeconds"_s, Text::tr("%1 is not a valid time limit").arg(seconds),
                   Text::tr("The time limit is a number of seconds from 1 to 86400."),
                   {Text::tr("Use the default time limit"),
                    [](ClusterPlan &plan) { plan.ssh.timeoutSeconds = SshPlan().timeoutSeconds; }});
}

constexpr Rule kSshRules[] = {
    {"ssh.port.range", Severity::Error, checkSshPort, "launcher, ssh settings", kBlocksAll},
    {"ssh.name.invalid", Severity::Error, checkSshValues, "launcher, ssh settings", kBlocksAll},
    {"ssh.timeout.range", Severity::Error, checkTimeout, "launcher, ssh settings", kBlocksAll},
};

} // namespace

std::span<const Rule> sshRules()
{
    return kSshRules;
}

} // namespace das
