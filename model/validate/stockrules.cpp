#include "support/text.h"
#include "validate/rules.h"
#include "validate/ruletools.h"

#include <QLocale>

namespace das {

namespace {

constexpr qint64 kSoonDays = 90;

/// One issue for all homes that are alike in this.
template <typename IsSo>
void addForHomes(const RuleInput &input, Issues &issues, IsSo isSo, const QString &message,
                 const QString &detail, const QString &fix)
{
    QStringList nodes;
    QString where;
    for (qsizetype i = 0; input.profile != nullptr && i < input.plan.nodes.size(); ++i) {
        const auto home = input.packs.homes.constFind(input.plan.nodes[i].filesPath());
        if (home == input.packs.homes.constEnd() || home->productId != input.profile->id ||
            !isSo(*home))
            continue;
        if (nodes.isEmpty())
            where = nodeKey(i, "home"_L1);
        nodes.append(nodeLabel(input.plan, i));
    }
    if (!nodes.isEmpty())
        issues.add(where, message.arg(someOf(nodes)), detail, byHand(fix));
}

void administrator(const RuleInput &input, Issues &issues)
{
    addForHomes(
        input, issues, [](const PackSurvey &home) { return home.hasStockAdministrator; },
        Text::tr("The administrator still has the default password, admin: %1"),
        Text::tr("Anyone could sign in to the management console."),
        Text::tr("Before the first start, change it in AdminUser of user-mgt.xml on all nodes; "
                 "later, also in the console"));
}

QString ownKey()
{
    return Text::tr("Create your own key, as described in RUNBOOK.md");
}

void keystore(const RuleInput &input, Issues &issues)
{
    addForHomes(
        input, issues,
        [](const PackSurvey &home) { return home.certificate && home.certificate->isStock; },
        Text::tr("The server still has the default private key: %1"),
        Text::tr("Anyone with a product pack could decrypt its traffic or impersonate it."),
        ownKey());
}

void keystorePassword(const RuleInput &input, Issues &issues)
{
    addForHomes(
        input, issues,
        [](const PackSurvey &home) {
            const bool isTold = home.certificate && home.certificate->isStock;
            return home.hasStockKeyPassword && !isTold;
        },
        Text::tr("The keystore still has the default password, wso2carbon: %1"),
        Text::tr("Only the file permissions protect the key."), ownKey());
}

void certificate(const RuleInput &input, Issues &issues)
{
    const QDateTime now = QDateTime::currentDateTimeUtc();
    // A new key would lock Secure Vault (facts: vault, new key).
    const QString renewal = Text::tr(
        "Renew the certificate with the same key, as described in section 8 of RUNBOOK.md");
    const auto isOver = [&now](const PackSurvey &home) {
        return home.certificate && home.certificate->end <= now;
    };
    addForHomes(
        input, issues, isOver, Text::tr("The certificate of the server has expired: %1"),
        Text::tr("Browsers show a warning. Clients that trust only its issuer cannot send events."),
        renewal);
    addForHomes(
        input, issues,
        [&](const PackSurvey &home) {
            return home.certificate && !isOver(home) &&
                   home.certificate->end <= now.addDays(kSoonDays);
        },
        Text::tr("The certificate of the server expires within %1 days: %2")
            .arg(QString::number(kSoonDays), u"%1"_s),
        Text::tr("Then browsers show a warning, and clients that trust only its issuer cannot send "
                 "events."),
        renewal);
}

constexpr Rule kStockRules[] = {
    {"pack.administrator", Severity::Hint, administrator, "registry, administrator"},
    {"pack.key", Severity::Hint, keystore, "vault, keystore"},
    {"pack.key-password", Severity::Hint, keystorePassword, "vault, keystore"},
    {"pack.certificate", Severity::Warning, certificate, "vault, keystore"},
};

} // namespace

std::span<const Rule> stockRules()
{
    return kStockRules;
}

} // namespace das
