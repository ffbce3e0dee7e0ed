#include "cli/operate/signin.h"

#include "base/support/text.h"
#include "cli/setup/secretsource.h"
#include "operate/status/hostclient.h"

namespace das {

CommandOption trustNewHostKeysOption()
{
    return {u"--new-keys"_s, OptionKind::Flag,
            Text::tr("Trusts unknown host keys. A changed host key is always rejected")};
}

QList<CommandOption> sshOptions()
{
    return {{u"--user"_s, OptionKind::Text,
             Text::tr("The SSH user. Default: from the plan, or from your SSH configuration"),
             u"NAME"_s, Completion::user()},
            {u"--owner"_s, OptionKind::Text,
             Text::tr("The user that owns the installation folders and runs the servers. Requires "
                      "sudo. Default: the owner of each folder, who must be the SSH user unless "
                      "that is root"),
             u"NAME"_s, Completion::user()},
            trustNewHostKeysOption()};
}

QStringList sshOptionNames()
{
    return {u"--user"_s, u"--owner"_s, u"--new-keys"_s};
}

bool rejectOptionsForSsh(const QStringList &options, CommandContext &context)
{
    const QStringList given = context.givenOptions(options);
    if (!given.isEmpty())
        context.reportError(ExitUsage,
                            {Text::tr("Remove %1, because SSH is not used").arg(given.first())});
    return !given.isEmpty();
}

Result<SshAccess> sshAccessFromPlan(const ClusterPlan &plan, const CommandContext &context)
{
    ClusterPlan planWithSshOverrides = plan;
    if (const QString user = context.text(u"--user"_s); !user.isEmpty())
        planWithSshOverrides.ssh.user = user;
    if (const QString owner = context.text(u"--owner"_s); !owner.isEmpty())
        planWithSshOverrides.ssh.owner = owner;
    return readSshPassword(planWithSshOverrides, context)
        .transform([&planWithSshOverrides](const QString &password) {
            SshAccess access = sshAccessFromPlan(planWithSshOverrides);
            access.password = password;
            return access;
        });
}

SignInCallbacks terminalSignInCallbacks(const CommandContext &context)
{
    const auto trustHostKeys = [&context](const QList<HostKey> &keys) {
        for (const HostKey &key : keys)
            context.printMessageRows({{u"new key"_s, key.host, key.fingerprint}});
        if (context.hasFlag(u"--new-keys"_s) ||
            context.askYesNo(
                Text::tr("%n unknown host keys. Trust them?", nullptr, int(keys.size()))))
            return true;
        context.printMessage(
            Text::tr("nothing was changed; use --new-keys to trust unknown host keys"));
        return false;
    };
    const auto askForPassword = [&context](PasswordKind kind, const QString &host) {
        return promptForPassword(passwordQuestion(kind, host), context).value_or(QString());
    };
    return {trustHostKeys, askForPassword};
}

} // namespace das
