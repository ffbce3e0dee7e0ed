#include "plan/sshvalues.h"
#include "support/text.h"
#include "validate/rules.h"
#include "validate/ruletools.h"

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

/// Reports the settings that SshSession would refuse. The rules for the nodes' addresses are
/// stricter than SshSession, so the addresses are not checked again here.
void checkSshValues(const RuleInput &input, Issues &issues)
{
    for (const InvalidSshValue &value : findInvalidSshValues(input.plan.ssh))
        issues.add(value.planKey, value.message,
                   Text::tr("DAS Setup passes only known characters to ssh, sudo and Ansible."),
                   manualFix(value.remedy));
}

constexpr Rule kSshRules[] = {
    {"ssh.port.range", Severity::Error, checkSshPort, "launcher, ssh settings"},
    {"ssh.name.invalid", Severity::Error, checkSshValues, "launcher, ssh settings"},
};

} // namespace

std::span<const Rule> sshRules()
{
    return kSshRules;
}

} // namespace das
