#include "base/pack/keytool.h"
#include "base/plan/sparklinks.h"
#include "base/support/text.h"
#include "setup/keys/keypair.h"
#include "setup/rules/rules.h"
#include "setup/rules/ruletools.h"

#include <algorithm>

namespace das {

namespace {

const QString kKeystoreSettingKey = u"security/keystore"_s;

using KeystoreProblems = QList<KeystoreProblem>;
/// A function that checks a keystore for one kind of problem.
using KeystoreProblemFinder =
    KeystoreProblems (*)(const RuleInput &input, const KeystoreInspectionResult &inspectedKeystore);

QString defaultPrivateKeyWarning()
{
    return Text::tr(
        "Anyone with a product pack could decrypt the traffic or impersonate a server.");
}

KeystoreProblems findKeystoreStartupProblems(const RuleInput & /*input*/,
                                             const KeystoreInspectionResult &inspectedKeystore)
{
    return inspectedKeystore.isMissing ? KeystoreProblems()
                                       : findKeystoreProblems(inspectedKeystore);
}

/// An administrator needs no keystore to change nodes that have their key already.
KeystoreProblems findMissingKeystore(const RuleInput & /*input*/,
                                     const KeystoreInspectionResult &inspectedKeystore)
{
    if (!inspectedKeystore.isMissing)
        return {};
    return {
        {Text::tr("The keystore is not on this computer"),
         Text::tr(
             "Deployed nodes keep their key. A first deployment and node bundles need the file."),
         Text::tr("Copy the keystore to this computer, or run `das-setup keys --from-nodes`")}};
}

KeystoreProblems findKeystoreFormatProblems(const RuleInput & /*input*/,
                                            const KeystoreInspectionResult &inspectedKeystore)
{
    if (!inspectedKeystore.isPkcs12)
        return {};
    return {{Text::tr("The keystore is in the PKCS12 format, which older versions of Java reject"),
             Text::tr("Java 8u192 reports \"Invalid keystore format\" for the files of current "
                      "tools. DAS Setup also cannot read the certificate of a running node."),
             Text::tr("With the keystore in the plan, click Convert to JKS on the Security page, "
                      "or run `das-setup keys`")}};
}

KeystoreProblems findCertificateExpiryProblems(const RuleInput & /*input*/,
                                               const KeystoreInspectionResult &inspectedKeystore)
{
    const QDateTime now = QDateTime::currentDateTimeUtc();
    if (!inspectedKeystore.certificate ||
        inspectedKeystore.certificate->expiryTime > now.addDays(kExpiryWarningDays))
        return {};
    const QDateTime &expiryTime = inspectedKeystore.certificate->expiryTime;
    const QString message = expiryTime <= now ? Text::tr("The certificate has expired on %1")
                                              : Text::tr("The certificate expires on %1");
    return {{message.arg(expiryTime.date().toString(Qt::ISODate)),
             Text::tr("Browsers warn about an expired certificate, and clients that trust only its "
                      "issuer cannot send events."),
             certificateRenewalAdvice(inspectedKeystore.certificate.value())}};
}

KeystoreProblems findMissingHostNameProblems(const RuleInput &input,
                                             const KeystoreInspectionResult &inspectedKeystore)
{
    const QStringList names =
        inspectedKeystore.certificate
            ? hostNamesMissingFromCertificate(*inspectedKeystore.certificate, input.plan)
            : QStringList();
    if (names.isEmpty())
        return {};
    return {{Text::tr("The certificate lacks these names: %1").arg(joinFirstFewNames(names)),
             Text::tr("HTTPS clients refuse a server whose certificate lacks its name. Dashboards "
                      "stay empty without the name by which the server calls itself."),
             certificateRenewalAdvice(inspectedKeystore.certificate.value())}};
}

KeystoreProblems findSkippedKeystoreChecks(const RuleInput & /*input*/,
                                           const KeystoreInspectionResult &inspectedKeystore)
{
    if (inspectedKeystore.keyHasKeystorePassword ||
        !findKeystoreProblems(inspectedKeystore).isEmpty())
        return {};
    const Result<QString> keytool = findKeytool();
    return {{inspectedKeystore.certificate
                 ? Text::tr("The password of the key is not tested")
                 : Text::tr("The contents of the keystore are not checked"),
             Text::tr("This needs the keystore password."),
             keytool || !inspectedKeystore.isPkcs12
                 ? Text::tr("Enter the keystore password, which is called %1 in a secrets file")
                       .arg(kKeystorePasswordName)
                 : keytool.error().message}};
}

template <KeystoreProblemFinder findProblems>
void checkKeystoreOfPlan(const RuleInput &input, Issues &issues)
{
    if (!hasKeystoreFile(input.plan) || !input.packs.keystore)
        return;
    const QString file =
        Text::tr("The file is %1.").arg(input.plan.security.keystore.section(u'/', -1));
    for (const KeystoreProblem &problem : findProblems(input, *input.packs.keystore))
        issues.add(kKeystoreSettingKey, problem.message,
                   (file + u' ' + problem.consequence).trimmed(), manualFix(problem.fix));
}

/// Runs `findProblems` on each node's installation folder, and adds one issue per keystore problem,
/// listing the affected nodes. Does nothing if the plan names a keystore, because that keystore
/// will replace those of the nodes.
void addKeystoreIssuesForNodes(
    const RuleInput &input, Issues &issues,
    const std::function<KeystoreProblems(const PackInspectionResult &)> &findProblems)
{
    if (!input.plan.security.keystore.isEmpty())
        return;
    struct ProblemWithAffectedNodes {
        KeystoreProblem problem;
        qsizetype firstNodeIndex = 0;
        QStringList nodes = {};
    };
    QList<ProblemWithAffectedNodes> problemsWithNodes;
    for (qsizetype i = 0; i < input.plan.nodes.size(); ++i) {
        const PackInspectionResult *home = input.homeWithProduct(input.plan.nodes[i]);
        for (const KeystoreProblem &problem :
             home == nullptr ? KeystoreProblems() : findProblems(*home)) {
            auto matchingProblem = std::ranges::find_if(
                problemsWithNodes, [&problem](const ProblemWithAffectedNodes &candidate) {
                    return candidate.problem.message == problem.message;
                });
            if (matchingProblem == problemsWithNodes.end())
                matchingProblem = problemsWithNodes.insert(matchingProblem, {problem, i});
            matchingProblem->nodes.append(nodeLabel(input.plan, i));
        }
    }
    for (const auto &[problem, firstNodeIndex, nodes] : std::as_const(problemsWithNodes))
        issues.add(nodePlanKey(firstNodeIndex, "home"_L1),
                   Text::tr("%1 (on %2)").arg(problem.message, joinFirstFewNames(nodes)),
                   problem.consequence, manualFix(problem.fix));
}

void checkInstalledKeystores(const RuleInput &input, Issues &issues)
{
    addKeystoreIssuesForNodes(input, issues, [&input](const PackInspectionResult &home) {
        const InstalledKeystore &keystore = home.keystore;
        KeystoreProblems defects = findKeystoreProblems(keystore.inspection) +
                                   findKeystoreFormatProblems(input, keystore.inspection);
        if (keystore.inspection.isPkcs12 && !keystore.inspection.keyAliases && defects.size() == 1)
            defects.append({Text::tr("The contents of the keystore are not checked"),
                            Text::tr("Its password is in Secure Vault, or has stayed on the node."),
                            Text::tr("Read its expiry date on the node with keytool -list -v")});
        if (!keystore.configFilesWithDifferentKeystore.isEmpty())
            defects.append(
                {Text::tr("These files name another keystore than carbon.xml: %1")
                     .arg(keystore.configFilesWithDifferentKeystore.join(u", "_s)),
                 Text::tr("HTTPS or the receivers present the certificate of that keystore, which "
                          "may be WSO2's default one."),
                 Text::tr("Enter your keystore in the plan, so that all files name it")});
        if (keystore.isCertificateMissingFromTruststore)
            defects.append(
                {Text::tr("The truststore lacks the server's own certificate"),
                 Text::tr("The server refuses TLS connections to itself and to the other nodes."),
                 Text::tr("Enter your keystore in the plan, or import its certificate with keytool "
                          "-importcert")});
        return defects;
    });
}

void checkInstalledCertificates(const RuleInput &input, Issues &issues)
{
    addKeystoreIssuesForNodes(input, issues, [&input](const PackInspectionResult &home) {
        return findCertificateExpiryProblems(input, home.keystore.inspection);
    });
}

bool hasDefaultPrivateKey(const KeystoreInspectionResult &inspectedKeystore)
{
    return inspectedKeystore.certificate && inspectedKeystore.certificate->isWso2Default;
}

/// Returns true if a node will get the keystore of the product pack.
bool installsKeystoreOfPack(const RuleInput &input)
{
    const auto startsFromPack = [&input](const NodePlan &node) {
        return input.homeWithProduct(node) == nullptr && !node.wasImported() &&
               node.templateNodeId.isEmpty();
    };
    return input.plan.security.keystore.isEmpty() && input.packs.source &&
           input.packs.source->isUsable() && std::ranges::any_of(input.plan.nodes, startsFromPack);
}

/// Returns true if a node will be installed from a product pack that has no keystore of the user.
bool installsDefaultPrivateKey(const RuleInput &input)
{
    if (!installsKeystoreOfPack(input))
        return false;
    const KeystoreInspectionResult &inspection = input.packs.source.value().keystore.inspection;
    return inspection == KeystoreInspectionResult() || hasDefaultPrivateKey(inspection);
}

void checkDefaultPrivateKey(const RuleInput &input, Issues &issues)
{
    const QString message = Text::tr("The nodes will have WSO2's default private key");
    if (installsDefaultPrivateKey(input))
        issues.add(kKeystoreSettingKey, message, defaultPrivateKeyWarning(),
                   manualFix(keyPairCreationAdvice()));
    if (hasKeystoreFile(input.plan) &&
        hasDefaultPrivateKey(input.packs.keystore.value_or(KeystoreInspectionResult())))
        issues.add(
            kKeystoreSettingKey, message, defaultPrivateKeyWarning(),
            manualFix(Text::tr("Remove this keystore from the plan, and create a key pair")));
    addKeystoreIssuesForNodes(input, issues, [](const PackInspectionResult &home) {
        if (!hasDefaultPrivateKey(home.keystore.inspection))
            return KeystoreProblems();
        return KeystoreProblems{{Text::tr("The server still has WSO2's default private key"),
                                 defaultPrivateKeyWarning(), keyPairCreationAdvice()}};
    });
}

KeystoreProblems findUnknownKeyWithWso2Subject(const RuleInput & /*input*/,
                                               const KeystoreInspectionResult &inspectedKeystore)
{
    const std::optional<ServerCertificate> &certificate = inspectedKeystore.certificate;
    if (!certificate || certificate->isWso2Default || !certificate->hasWso2Subject())
        return {};
    return {
        {Text::tr("The private key may be one that WSO2 has published"),
         Text::tr("Its certificate has WSO2's subject, but the key is none of the known default "
                  "keys. DAS Setup protects it as your own."),
         Text::tr("If you have not created this key yourself, give the cluster a new key pair")}};
}

void checkUnknownKeysWithWso2Subject(const RuleInput &input, Issues &issues)
{
    checkKeystoreOfPlan<findUnknownKeyWithWso2Subject>(input, issues);
    if (installsKeystoreOfPack(input)) {
        for (const KeystoreProblem &problem :
             findUnknownKeyWithWso2Subject(input, input.packs.source.value().keystore.inspection))
            issues.add(u"source"_s, problem.message, problem.consequence, manualFix(problem.fix));
    }
    addKeystoreIssuesForNodes(input, issues, [&input](const PackInspectionResult &home) {
        return findUnknownKeyWithWso2Subject(input, home.keystore.inspection);
    });
}

void checkDefaultKeystorePassword(const RuleInput &input, Issues &issues)
{
    addKeystoreIssuesForNodes(input, issues, [](const PackInspectionResult &home) {
        if (!home.hasDefaultKeystorePassword || hasDefaultPrivateKey(home.keystore.inspection))
            return KeystoreProblems();
        return KeystoreProblems{
            {Text::tr("The keystore still has the default password, wso2carbon"),
             Text::tr("Only the file permissions protect the key."), keyPairCreationAdvice()}};
    });
}

/// A keystore in the plan replaces those of the nodes, so only a plan without one is checked.
void checkKeysOfAnalyzers(const RuleInput &input, Issues &issues)
{
    if (input.profile == nullptr || !input.profile->traits.executorsNeedSameKey ||
        !input.plan.security.keystore.isEmpty())
        return;
    QMap<QByteArray, QString> nodeByPublicKey;
    for (const NodePlan &node : input.plan.nodes) {
        const PackInspectionResult *home = input.homeWithProduct(node);
        if (runsSparkWorker(input.plan, node) && home != nullptr &&
            home->keystore.inspection.certificate)
            nodeByPublicKey.insert(home->keystore.inspection.certificate->publicKey, node.id);
    }
    if (nodeByPublicKey.size() < 2)
        return;
    QStringList nodes = nodeByPublicKey.values();
    nodes.sort();
    issues.add(
        kKeystoreSettingKey,
        Text::tr("These analyzers have different private keys: %1").arg(joinFirstFewNames(nodes)),
        Text::tr("Spark's executors on one analyzer cannot read the datasources that "
                 "another one sends them, so scripts fail."),
        manualFix(Text::tr("Enter one keystore in the plan, which all nodes then get")));
}

constexpr Rule kKeystoreRules[] = {
    {"keystore.unusable", Severity::Error, checkKeystoreOfPlan<findKeystoreStartupProblems>,
     "vault, own keystore", kBlocksWriting},
    {"keystore.missing", Severity::Warning, checkKeystoreOfPlan<findMissingKeystore>,
     "vault, own keystore", kBlocksNothing, IssueFlag::MissingKeystore},
    {"keystore.format", Severity::Warning, checkKeystoreOfPlan<findKeystoreFormatProblems>,
     "vault, own keystore"},
    {"keystore.expiry", Severity::Warning, checkKeystoreOfPlan<findCertificateExpiryProblems>,
     "vault, keystore"},
    {"keystore.names", Severity::Warning, checkKeystoreOfPlan<findMissingHostNameProblems>,
     "vault, certificate names"},
    {"keystore.untested", Severity::Hint, checkKeystoreOfPlan<findSkippedKeystoreChecks>,
     "vault, own keystore"},
    {"pack.key", Severity::Warning, checkDefaultPrivateKey, "vault, keystore", kBlocksNothing,
     IssueFlag::AboutFiles | IssueFlag::PublishedKey | IssueFlag::OnlyForStartedServers},
    {"pack.key-subject", Severity::Warning, checkUnknownKeysWithWso2Subject,
     "vault, original certificates", kBlocksNothing, IssueFlag::AboutFiles},
    {"pack.key-password", Severity::Hint, checkDefaultKeystorePassword, "vault, keystore",
     kBlocksNothing, IssueFlag::AboutFiles | IssueFlag::PublishedKey},
    {"pack.analyzer-keys", Severity::Error, checkKeysOfAnalyzers, "spark, shared key",
     kBlocksOffline, IssueFlag::AboutFiles},
    {"pack.keystore", Severity::Warning, checkInstalledKeystores, "vault, own keystore",
     kBlocksNothing, IssueFlag::AboutFiles},
    {"pack.certificate", Severity::Warning, checkInstalledCertificates, "vault, keystore",
     kBlocksNothing, IssueFlag::AboutFiles},
};

} // namespace

std::span<const Rule> keystoreRules()
{
    return kKeystoreRules;
}

} // namespace das
