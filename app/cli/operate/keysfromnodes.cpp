#include "cli/operate/commands.h"

#include "base/plan/secretsfile.h"
#include "base/support/fileio.h"
#include "base/support/text.h"
#include "cli/operate/signin.h"
#include "operate/status/nodekeystore.h"
#include "setup/change/keypair.h"

namespace das {

namespace {

/// Saves the password of the nodes' keystore beside the plan. A different one that is saved there
/// belongs to another keystore, so the file is copied first.
Result<> saveKeystorePassword(const QString &password, const CommandContext &context)
{
    const QString file = secretsFilePathForPlan(context.planFile());
    const auto keepCopy = [&](const QByteArray &bytes) {
        context.printWrittenPaths({file + kBackupCopySuffix});
        return writeFile(file + kBackupCopySuffix, bytes, kPrivateFileMode);
    };
    return readSecretsFileOfPlan(context.planFile())
        .and_then([&](const Secrets &saved) {
            return saved.value(kKeystorePasswordName, password) == password
                       ? Result<>()
                       : readRegularFile(file).and_then(keepCopy);
        })
        .and_then(
            [&] { return saveSecretForPlan(context.planFile(), kKeystorePasswordName, password); });
}

Result<KeyPair> saveKeystore(const DeploymentInput &input, const NodeKeystore &keystore,
                             const CommandContext &context)
{
    const Result<> savedPassword =
        keystore.password.isEmpty() ? Result<>() : saveKeystorePassword(keystore.password, context);
    return savedPassword
        .and_then([&] { return saveKeystoreOfNodes(input.plan, input.planFile, keystore.bytes); })
        .and_then([&input](const KeyPair &keyPair) {
            return enterKeystoreInPlanFile(input, keyPair.keystore).map([&keyPair] {
                return keyPair;
            });
        });
}

void fetchKeystore(CommandContext &context)
{
    if (rejectOptions({u"--renew"_s}, u"--from-nodes"_s, context))
        return;
    const std::optional<DeploymentInput> input = loadValidPlan(context);
    if (!input)
        return;
    const Result<SshAccess> access = sshAccessFromPlan(input->plan, context);
    if (!access)
        return context.reportError(ExitUsage, access.error());
    const Result<NodeKeystore> keystore = readKeystoreFromNodes(
        *input, {.access = *access, .signIn = terminalSignInCallbacks(context)});
    const Result<KeyPair> keyPair = keystore.and_then(
        [&](const NodeKeystore &read) { return saveKeystore(*input, read, context); });
    if (!keyPair)
        return context.reportError(ExitFailure, keyPair.error());
    context.printMessage(Text::tr("Fetched the keystore from %1. Keep it private, and back it up.")
                             .arg(keystore->node));
    context.printMessage(keystore->password.isEmpty()
                             ? Text::tr("Its password could not be read from carbon.xml.")
                             : Text::tr("Its password was saved in %1.")
                                   .arg(secretsFilePathForPlan(input->planFile)));
    context.print(Text::tr("Keystore: %1").arg(keyPair->keystore));
    context.print(Text::tr("Certificate: %1").arg(certificatePathForKeystore(keyPair->keystore)));
}

} // namespace

void extendKeysCommand(Command &command)
{
    const CommandOption fromNodes{
        u"--from-nodes"_s, OptionKind::Flag,
        Text::tr("Fetches the keystore and its password from a node over SSH, and saves both "
                 "beside the plan")};
    command.insertOptionsBefore(u"--secrets"_s, QList{fromNodes} + sshOptions());
    command.run = [createKeyPair = command.run](CommandContext &context) {
        if (context.hasFlag(u"--from-nodes"_s))
            fetchKeystore(context);
        else if (context.givenOptions(sshOptionNames()).isEmpty())
            createKeyPair(context);
        else
            context.reportError(
                ExitUsage,
                {Text::tr("--user, --owner and --new-keys can only be used with --from-nodes")});
    };
}

} // namespace das
