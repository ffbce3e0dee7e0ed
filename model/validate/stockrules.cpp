#include "support/text.h"
#include "validate/rules.h"
#include "validate/ruletools.h"

#include <QLocale>

namespace das {

namespace {

/// Adds one issue that lists all nodes whose installation folder satisfies `isAffected`. The node
/// names replace %1 in `message`.
template <typename Predicate>
void addIssueForAffectedNodes(const RuleInput &input, Issues &issues, Predicate isAffected,
                              const QString &message, const QString &detail, const QString &fix)
{
    QStringList nodes;
    QString planKey;
    for (qsizetype i = 0; input.profile != nullptr && i < input.plan.nodes.size(); ++i) {
        const auto home = input.packs.homes.constFind(input.plan.nodes[i].snapshotOrHomePath());
        if (home == input.packs.homes.constEnd() || home->productId != input.profile->id ||
            !isAffected(*home))
            continue;
        if (nodes.isEmpty())
            planKey = nodeKey(i, "home"_L1);
        nodes.append(nodeLabel(input.plan, i));
    }
    if (!nodes.isEmpty())
        issues.add(planKey, message.arg(joinFirstFewNames(nodes)), detail, manualFix(fix));
}

void checkDefaultAdminPassword(const RuleInput &input, Issues &issues)
{
    addIssueForAffectedNodes(
        input, issues, [](const PackSurvey &home) { return home.hasDefaultAdminPassword; },
        Text::tr("The default administrator password, admin, is still used on %1"),
        Text::tr("Anyone could sign in to the management console."),
        Text::tr("Before the first start, change it in AdminUser of user-mgt.xml on all nodes; "
                 "later, also in the console"));
}

QString keyReplacementInstruction()
{
    return Text::tr("Create your own key, as described in RUNBOOK.md");
}

void checkDefaultPrivateKey(const RuleInput &input, Issues &issues)
{
    addIssueForAffectedNodes(
        input, issues,
        [](const PackSurvey &home) { return home.certificate && home.certificate->isWso2Default; },
        Text::tr("The server still has the default private key: %1"),
        Text::tr("Anyone with a product pack could decrypt its traffic or impersonate it."),
        keyReplacementInstruction());
}

void checkDefaultKeystorePassword(const RuleInput &input, Issues &issues)
{
    addIssueForAffectedNodes(
        input, issues,
        [](const PackSurvey &home) {
            const bool hasStockCertificate = home.certificate && home.certificate->isWso2Default;
            return home.hasDefaultKeystorePassword && !hasStockCertificate;
        },
        Text::tr("The default keystore password, wso2carbon, is still used on %1"),
        Text::tr("Only the file permissions protect the key."), keyReplacementInstruction());
}

void checkCertificateExpiry(const RuleInput &input, Issues &issues)
{
    const QDateTime now = QDateTime::currentDateTimeUtc();
    // The renewed certificate must use the same private key. Secure Vault has encrypted the stored
    // passwords for that key and could not decrypt them with a new one (facts: vault, new key).
    const QString renewalInstruction = Text::tr(
        "Renew the certificate with the same key, as described in section 8 of RUNBOOK.md");
    const auto hasExpiredCertificate = [&now](const PackSurvey &home) {
        return home.certificate && home.certificate->expiryTime <= now;
    };
    addIssueForAffectedNodes(
        input, issues, hasExpiredCertificate,
        Text::tr("The certificate of the server has expired: %1"),
        Text::tr("Browsers show a warning. Clients that trust only its issuer cannot send events."),
        renewalInstruction);
    addIssueForAffectedNodes(
        input, issues,
        [&](const PackSurvey &home) {
            return home.certificate && !hasExpiredCertificate(home) &&
                   home.certificate->expiryTime <= now.addDays(kExpiryWarningDays);
        },
        Text::tr("The certificate of the server expires within %1 days: %2")
            .arg(QString::number(kExpiryWarningDays), u"%1"_s),
        Text::tr("Then browsers show a warning, and clients that trust only its issuer cannot send "
                 "events."),
        renewalInstruction);
}

constexpr Rule kInsecureDefaultsRules[] = {
    {"pack.administrator", Severity::Hint, checkDefaultAdminPassword, "registry, administrator"},
    {"pack.key", Severity::Hint, checkDefaultPrivateKey, "vault, keystore"},
    {"pack.key-password", Severity::Hint, checkDefaultKeystorePassword, "vault, keystore"},
    {"pack.certificate", Severity::Warning, checkCertificateExpiry, "vault, keystore"},
};

} // namespace

std::span<const Rule> insecureDefaultsRules()
{
    return kInsecureDefaultsRules;
}

} // namespace das
