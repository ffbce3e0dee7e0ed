#include "support/oneline.h"
#include "support/text.h"
#include "validate/rules.h"
#include "validate/ruletools.h"

#include <QRegularExpression>

#include <algorithm>

namespace das {

namespace {

/// What does not show, or has no place in XML (the last two code units are no characters).
bool isControl(QChar c)
{
    return changesDisplay(c) || c.unicode() >= 0xfffe;
}

/// Calls `visit(where, text)` for every text of the plan.
void visitTexts(const RuleInput &input, const auto &visit)
{
    for (const PlanValue &each : input.values) {
        if (!each.isText())
            continue;
        if (each.value.typeId() == QMetaType::QString)
            visit(each.key, each.value.toString());
        else
            for (const QString &text : each.value.toStringList())
                visit(each.key, text);
    }
}

/// A fix of the text or the texts at `where`.
Fix textFix(const QString &label, const QString &where, void (*change)(QString &text))
{
    return {label, [where, change](ClusterPlan &plan) {
                const std::optional<PlanValue> found = valueAt(plan, where);
                if (!found)
                    return;
                QStringList texts = found->value.toStringList();
                std::ranges::for_each(texts, change);
                setValueAt(plan, where,
                           found->value.typeId() == QMetaType::QString ? QVariant(texts.value(0))
                                                                       : texts);
            }};
}

/// Carbon replaces ${name} by a system property when it reads the file (facts: files, values).
void placeholder(const RuleInput &input, Issues &issues)
{
    visitTexts(input, [&](const QString &where, const QString &text) {
        if (text.contains("${"_L1))
            issues.add(where, Text::tr("\"%1\" contains ${").arg(text),
                       Text::tr("The server replaces ${name} with a system property."),
                       byHand(Text::tr("Enter the value itself")));
        if (text.contains("@das-setup:"_L1)) // export/ansiblebundle
            issues.add(where, Text::tr("\"%1\" contains @das-setup:").arg(text),
                       Text::tr("Ansible replaces it with a password."),
                       byHand(Text::tr("Enter another value")));
    });
}

void controlCharacter(const RuleInput &input, Issues &issues)
{
    visitTexts(input, [&](const QString &where, const QString &text) {
        if (std::ranges::any_of(text, isControl) || !text.isValidUtf16())
            issues.add(
                where,
                Text::tr("A value contains a line break, control character or direction mark"),
                Text::tr("It could break a file, or change how the value is displayed."),
                textFix(Text::tr("Remove it"), where, [](QString &changed) {
                    changed.removeIf(isControl);
                    if (!changed.isValidUtf16())
                        changed.removeIf([](QChar c) { return c.isSurrogate(); });
                }));
    });
}

/// Values are not trimmed by the products (facts: files, values).
void outerBlanks(const RuleInput &input, Issues &issues)
{
    visitTexts(input, [&](const QString &where, const QString &text) {
        if (text.trimmed() != text && std::ranges::none_of(text, isControl))
            issues.add(where, Text::tr("\"%1\" starts or ends with a space").arg(text),
                       Text::tr("The servers treat spaces as part of the value."),
                       textFix(Text::tr("Remove them"), where,
                               [](QString &changed) { changed = changed.trimmed(); }));
    });
}

/// The IPv6 address in a text that is one or names hosts, as URLs do; empty if none is there.
QString ipv6In(const QString &text)
{
    static const QRegularExpression pattern(
        u"(?:(?:\\A|,)\\s*(?=[\\w:.%]+\\s*(?:,|\\z))|\\[|@|//|host=)"
        "((?=[0-9a-f:.]*::|(?:[0-9a-f]{1,4}:){7})[0-9a-f:.]+)"_s,
        QRegularExpression::CaseInsensitiveOption);
    return text.contains(u':') ? pattern.match(text).captured(1) : QString();
}

/// (facts: launcher, ipv4).
template <bool ofNodes>
void ipv6Address(const RuleInput &input, Issues &issues)
{
    visitTexts(input, [&](const QString &where, const QString &text) {
        const QString address = ipv6In(text);
        if (!address.isEmpty() && where.startsWith("nodes/"_L1) == ofNodes)
            issues.add(
                where,
                Text::tr("%1 is an IPv6 address, but the servers support only IPv4").arg(address),
                Text::tr("Their start script sets -Djava.net.preferIPv4Stack=true."),
                byHand(Text::tr("Enter the IPv4 address")));
    });
}

constexpr Rule kTextRules[] = {
    {"text.placeholder", Severity::Error, placeholder, "files, values"},
    {"text.control-character", Severity::Error, controlCharacter, "files, values"},
    {"text.blanks", Severity::Error, outerBlanks, "files, values"},
    {"address.ipv6", Severity::Error, ipv6Address<false>, "launcher, ipv4"},
    {"node.ip.ipv6", Severity::Error, ipv6Address<true>, "launcher, ipv4"},
};

} // namespace

std::span<const Rule> textRules()
{
    return kTextRules;
}

} // namespace das
