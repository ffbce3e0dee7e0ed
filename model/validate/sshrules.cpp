#include "support/oneline.h"
#include "support/text.h"
#include "validate/rules.h"
#include "validate/ruletools.h"

#include <algorithm>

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

/// Returns true if `name` is safe to pass to ssh, sudo and Ansible. An unsafe name could be read as
/// a command-line option, as several arguments, or as an Ansible template expression.
bool isSafeSshArgument(const QString &name)
{
    return !name.startsWith(u'-') && std::ranges::none_of(name, [](QChar c) {
        return c.isSpace() || isControlOrBidiCharacter(c) || c == u'{' || c == u'}';
    });
}

void checkSshUserAndHostNames(const RuleInput &input, Issues &issues)
{
    const auto reportIfUnsafe = [&issues](const QString &planKey, const QString &name) {
        if (!isSafeSshArgument(name))
            issues.add(
                planKey, Text::tr("\"%1\" is not a valid name for SSH").arg(oneLine(name)),
                Text::tr("It could be mistaken for an option or an Ansible template."),
                manualFix(Text::tr("Enter a name without spaces, braces or a leading hyphen")));
    };
    reportIfUnsafe(u"ssh/user"_s, input.plan.ssh.user);
    reportIfUnsafe(u"ssh/jumpHost"_s, input.plan.ssh.jumpHost);
    reportIfUnsafe(u"ssh/owner"_s, input.plan.ssh.owner);
}

constexpr Rule kSshRules[] = {
    {"ssh.port.range", Severity::Error, checkSshPort, "launcher, ssh settings"},
    {"ssh.name.invalid", Severity::Error, checkSshUserAndHostNames, "launcher, ssh settings"},
};

} // namespace

std::span<const Rule> sshRules()
{
    return kSshRules;
}

} // namespace das
