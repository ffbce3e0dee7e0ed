#include "cli/setup/commands.h"

#include "base/support/text.h"
#include "cli/setup/keyscommand.h"
#include "cli/setup/secretsource.h"
#include "setup/keys/keypair.h"
#include "setup/keys/plankeystore.h"

#include <QFileInfo>

namespace das {

namespace {

/// Fails if the plan has a validation error in its node list, IP addresses or host names, because
/// the certificate is issued for those addresses and names.
Result<> checkCertificateHostNamesAreValid(const DeploymentInput &input)
{
    static const QStringList planKeysForHostAddresses{u"nodes"_s, u"ip"_s, u"hostName"_s,
                                                      u"managementHostName"_s, u"publicName"_s};
    for (const Issue &issue : validate(input.plan, input.profile)) {
        if (issue.severity == Severity::Error &&
            planKeysForHostAddresses.contains(issue.where.section(u'/', -1)))
            return fail(u"%1: %2"_s.arg(issue.where, issue.text()), input.planFile);
    }
    return {};
}

/// Fails if the key pair cannot be created or renewed. The
/// keystore is not opened, so its password is not needed yet.
Result<> checkKeyPairPrerequisites(const DeploymentInput &input, CertificateRenewal renewal)
{
    const QString &keystore = input.plan.security.keystore;
    if (!hasKeystoreFile(input.plan) && renewal == CertificateRenewal::Renew)
        return fail(Text::tr("The plan has no keystore to renew. Run `das-setup keys` without "
                             "--renew, or enter the nodes' keystore as security/keystore"));
    if (hasKeystoreFile(input.plan) && !QFileInfo::exists(keystore))
        return fail(
            Text::tr(
                "The plan's keystore does not exist. If the cluster is deployed, fetch it with "
                "--from-nodes. Otherwise, set security/keystore to \"new\" to "
                "create a new key pair"),
            keystore);
    if (const Result<> own = checkKeystoreIsNotShared(input.plan, input.planFile);
        !own && renewal == CertificateRenewal::Renew)
        return own;
    return checkCertificateHostNamesAreValid(input);
}

/// Returns the password of the plan's keystore. If the plan has no keystore yet and no password is
/// stored, generates and saves a password.
Result<QString> keystorePassword(ClusterPlan plan, const CommandContext &context)
{
    const QStringList passwordNames{kKeystorePasswordName};
    const QStringList requiredNames = hasKeystoreFile(plan) ? passwordNames : QStringList();
    if (requiredNames.isEmpty())
        // The keystore does not exist yet. Set a placeholder path, so that readSecrets() still
        // looks for a keystore password that was saved earlier.
        plan.security.keystore = kNewKeystorePathPlaceholder;
    return readSecrets(context.text(u"--secrets"_s), requiredNames, plan, context, passwordNames)
        .and_then([&context](const Secrets &secrets) -> Result<QString> {
            if (secrets.contains(kKeystorePasswordName))
                return secrets.value(kKeystorePasswordName);
            return generateAndSavePassword(kKeystorePasswordName, context);
        });
}

void printKeystoreOutcome(const ClusterPlan &planBefore, const KeyPair &keyPair,
                          CertificateRenewal renewal, const CommandContext &context)
{
    if (!hasKeystoreFile(planBefore))
        context.printMessage(
            Text::tr("Created a key pair, and entered its keystore in the plan. "
                     "Keep %1 and %2 private, and back them up.")
                .arg(keyPair.keystore, signingKeyPathForKeystore(keyPair.keystore)));
    else if (keyPair.keystore != planBefore.security.keystore)
        context.printMessage(
            Text::tr("Copied the keystore into the JKS format, and entered the copy in the plan."));
    else if (renewal == CertificateRenewal::Keep)
        context.printMessage(Text::tr("The plan already has a keystore, which is not changed. To "
                                      "renew its certificate, use --renew."));
}

void printRenewalResult(const std::optional<ServerCertificate> &previousCertificate,
                        bool hadSigningKey, const KeyPair &keyPair, const CommandContext &context)
{
    if (!hadSigningKey && keyPair.certificate.isIssuedBySigningKey())
        context.printMessage(
            Text::tr("%1 was missing, so another signing key was created. Back it up, or restore "
                     "the earlier one and renew again, which spares the clients an import.")
                .arg(signingKeyPathForKeystore(keyPair.keystore)));
    context.printMessage(
        Text::tr("Renewed the certificate. The key is the same, so Secure Vault keeps working."));
    context.printMessage(
        isTrustedBy(keyPair.certificate, {KeystoreEntry{{}, false, previousCertificate}})
            ? Text::tr(
                  "WSO2's publishers that trust the previous certificate also accept this one.")
            : Text::tr("Publishers must import the new certificate before you deploy it."));
    context.printMessage(Text::tr("To install it, deploy the plan, or create bundles."));
}

void printKeyPair(const ClusterPlan &plan, const KeyPair &keyPair, const CommandContext &context)
{
    const ServerCertificate &certificate = keyPair.certificate;
    const QString certificateFile = certificatePathForKeystore(keyPair.keystore);
    context.print(Text::tr("Keystore: %1").arg(keyPair.keystore));
    context.print(Text::tr("Certificate: %1").arg(certificateFile));
    context.print(Text::tr("Names: %1").arg(certificate.names.join(u", "_s)));
    context.print(
        Text::tr("Valid until: %1").arg(certificate.expiryTime.date().toString(Qt::ISODate)));
    context.print(Text::tr("Copy the certificate to each publisher, and import it there:"));
    context.print(unbreakable(
        u"  "_s + certificateImportCommand(plan, QFileInfo(certificateFile).fileName())));
    for (const QString &name : certificateNames(plan)) {
        if (!isValidCertificateName(name))
            context.printMessage(Text::tr("The certificate cannot contain %1, because a name in it "
                                          "may only have letters, digits, hyphens and dots.")
                                     .arg(name));
    }
    context.suggestNextCommand(u"check"_s);
}

/// Calls ensureKeyPairExists(), and enters the keystore in the plan file. New files are removed
/// again if that fails.
Result<KeyPair> ensureKeyPairInPlanFile(const DeploymentInput &input, const QString &password,
                                        CertificateRenewal renewal)
{
    Result<KeyPair> keyPair = ensureKeyPairExists(input.plan, input.planFile, password, renewal);
    if (!keyPair)
        return keyPair;
    const QString &keystore = keyPair->keystore;
    const Result<> entered = enterKeystoreInPlanFile(input, keystore);
    if (entered)
        return keyPair;
    for (const QString &path :
         {keystore, certificatePathForKeystore(keystore), signingKeyPathForKeystore(keystore)})
        QFile::remove(path);
    return std::unexpected(entered.error());
}

void runKeys(CommandContext &context)
{
    const std::optional<DeploymentInput> input = loadPlan(context.planFile(), context);
    if (!input)
        return;
    const CertificateRenewal renewal =
        context.hasFlag(u"--renew"_s) ? CertificateRenewal::Renew : CertificateRenewal::Keep;
    const Result<QString> password = checkKeyPairPrerequisites(*input, renewal).and_then([&] {
        return keystorePassword(input->plan, context);
    });
    if (!password)
        return context.reportError(ExitUsage, password.error());
    const std::optional<ServerCertificate> previousCertificate =
        renewal == CertificateRenewal::Renew
            ? readPlanKeystore(input->plan, *password).value_or(PlanKeystore()).certificateToTrust()
            : std::nullopt;
    const bool hadSigningKey =
        QFileInfo::exists(signingKeyPathForKeystore(input->plan.security.keystore));
    const Result<KeyPair> keyPair = ensureKeyPairInPlanFile(*input, *password, renewal);
    if (!keyPair)
        return context.reportError(ExitFailure, keyPair.error());
    printKeystoreOutcome(input->plan, *keyPair, renewal, context);
    DeploymentInput used = *input;
    used.plan.security.keystore = keyPair->keystore;
    used.secrets = {{kKeystorePasswordName, *password}};
    used.newPasswordNames = used.secrets.keys();
    replaceSavedPasswords(used, context);
    if (renewal == CertificateRenewal::Renew)
        printRenewalResult(previousCertificate, hadSigningKey, *keyPair, context);
    printKeyPair(input->plan, *keyPair, context);
}

} // namespace

Result<> createFirstKeyPair(DeploymentInput &input, const CommandContext &context)
{
    if (!selectsAllNodes(input.plan, context))
        return fail(
            Text::tr("Run `das-setup keys` first, and use its files for each node. With "
                     "--node, no key pair is created, because all nodes need the same one"));
    const Result<QString> password = input.secrets.contains(kKeystorePasswordName)
                                         ? input.secrets.value(kKeystorePasswordName)
                                         : generateAndSavePassword(kKeystorePasswordName, context);
    if (!password)
        return std::unexpected(password.error());
    return ensureKeyPairInPlanFile(input, *password, CertificateRenewal::Keep)
        .transform([&](const KeyPair &keyPair) {
            printKeystoreOutcome(input.plan, keyPair, CertificateRenewal::Keep, context);
            input.plan.security.keystore = keyPair.keystore;
            input.secrets.insert(kKeystorePasswordName, *password);
        });
}

Command keysCommand()
{
    return {u"keys"_s,
            Text::tr("Creates the cluster's key pair, or renews its certificate"),
            Text::tr("Creates a keystore, its signing key and the certificate file for clients "
                     "beside the plan, and enters the "
                     "keystore in the plan. The first `bundle` or `deploy` does that too. Without "
                     "a password for it, one is generated. If the "
                     "plan has a keystore, its key is never replaced, but a PKCS12 file is copied "
                     "into the JKS format. That and the renewal of a self-signed certificate need "
                     "Java's keytool."),
            {u"das-setup keys orders.dasplan"_s, u"das-setup keys orders.dasplan --renew"_s},
            {planOption(),
             {u"--renew"_s, OptionKind::Flag,
              Text::tr("Creates a new certificate for the same key, with the names of all nodes")},
             secretsOption()},
            runKeys};
}

} // namespace das
