#include "base/plan/closestword.h"
#include "base/support/oneline.h"
#include "base/support/text.h"
#include "setup/rules/rules.h"
#include "setup/rules/ruletools.h"

#include <QRegularExpression>

#include <algorithm>

namespace das {

namespace {

/// Returns true for characters that are invisible or alter the display of text, and for the
/// noncharacters U+FFFE and U+FFFF, which XML forbids.
bool isControlCharacter(QChar c)
{
    return isControlOrBidiCharacter(c) || c.unicode() >= 0xfffe;
}

/// Calls `visit(planKey, text)` for every free-text value of the plan, including
/// each item of a list.
void forEachTextSetting(const RuleInput &input, const auto &visitText)
{
    for (const PlanValue &planValue : input.values) {
        if (!planValue.isText())
            continue;
        if (planValue.value.typeId() == QMetaType::QString)
            visitText(planValue.key, planValue.value.toString());
        else
            for (const QString &text : planValue.value.toStringList())
                visitText(planValue.key, text);
    }
}

/// Returns an automatic correction that calls `change` on the value of the setting `planKey`. If
/// the setting is a list of strings, `change` is called on each of them.
Fix makeTextEditingFix(const QString &label, const QString &planKey, void (*change)(QString &text))
{
    return {label, [planKey, change](ClusterPlan &plan) {
                const std::optional<PlanValue> planValueToFix = valueAt(plan, planKey);
                if (!planValueToFix)
                    return;
                QStringList texts = planValueToFix->value.toStringList();
                std::ranges::for_each(texts, change);
                setValueAt(plan, planKey,
                           planValueToFix->value.typeId() == QMetaType::QString
                               ? QVariant(texts.value(0))
                               : texts);
            }};
}

/// Reports values with placeholders. The WSO2 server replaces ${name} with a system property when
/// it reads a configuration file (facts: files, values).
void checkPlaceholdersInValues(const RuleInput &input, Issues &issues)
{
    forEachTextSetting(input, [&](const QString &planKey, const QString &text) {
        if (text.contains("${"_L1))
            issues.add(planKey, Text::tr("\"%1\" contains ${").arg(text),
                       Text::tr("The server replaces ${name} with a system property."),
                       manualFix(Text::tr("Enter the value itself")));
    });
}

void checkControlCharacters(const RuleInput &input, Issues &issues)
{
    forEachTextSetting(input, [&](const QString &planKey, const QString &text) {
        if (std::ranges::any_of(text, isControlCharacter) || !text.isValidUtf16())
            issues.add(
                planKey,
                Text::tr("A value contains a line break, control character or direction mark"),
                Text::tr("It could break a file, or change how the value is displayed."),
                makeTextEditingFix(Text::tr("Remove it"), planKey, [](QString &textToFix) {
                    textToFix.removeIf(isControlCharacter);
                    if (!textToFix.isValidUtf16())
                        textToFix.removeIf([](QChar c) { return c.isSurrogate(); });
                }));
    });
}

/// Matches a format character, such as a zero-width space. Some scripts need the two joiners, so
/// these match only after ASCII or at the start.
const QRegularExpression &invisibleCharacterPattern()
{
    static const QRegularExpression pattern(
        uR"((?![\x{200c}\x{200d}])\p{Cf}|(?<![^\x00-\x7f])[\x{200c}\x{200d}])"_s);
    return pattern;
}

void checkInvisibleCharacters(const RuleInput &input, Issues &issues)
{
    forEachTextSetting(input, [&](const QString &planKey, const QString &text) {
        if (std::ranges::any_of(text, isControlCharacter))
            return;
        const QRegularExpressionMatch match = invisibleCharacterPattern().match(text);
        if (!match.hasMatch())
            return;
        const QString number = QString::number(match.captured().toUcs4().first(), 16).toUpper();
        issues.add(planKey,
                   Text::tr("A value contains the invisible character U+%1")
                       .arg(number.rightJustified(4, u'0')),
                   {}, makeTextEditingFix(Text::tr("Remove it"), planKey, [](QString &textToFix) {
                       while (textToFix.contains(invisibleCharacterPattern()))
                           textToFix.remove(invisibleCharacterPattern());
                   }));
    });
}

/// Reports a password in a URL, wherever that stands. The URL parameters and the repository have
/// their own rules. If `forNodeSettings` is true, only the settings of the nodes are checked, and
/// otherwise all others.
template <bool forNodeSettings>
void checkPasswordsInUrls(const RuleInput &input, Issues &issues)
{
    forEachTextSetting(input, [&](const QString &planKey, const QString &text) {
        if (!text.contains(u':') && !text.contains(u'='))
            return;
        const bool isHost = planKey.startsWith("connections/"_L1) && planKey.endsWith("/host"_L1);
        const auto removePassword = isHost ? +[](QString &url) { url = withoutHostPassword(url); }
                                           : +[](QString &url) { url = withoutUrlPassword(url); };
        QString withoutPassword = text;
        removePassword(withoutPassword);
        if (withoutPassword != text && planKey.startsWith("nodes/"_L1) == forNodeSettings &&
            planKey != "deploymentSync/url"_L1 && !planKey.endsWith("/urlOptions"_L1))
            issues.add(planKey, Text::tr("The URL contains a password"),
                       Text::tr("It would be visible in the plan and in logs."),
                       makeTextEditingFix(Text::tr("Remove it"), planKey, removePassword));
    });
}

void checkJavaHomeIsNoProgram(const RuleInput &input, Issues &issues)
{
    static const QRegularExpression program(uR"((?<=.)/bin/java\z)"_s);
    forEachTextSetting(input, [&](const QString &planKey, const QString &text) {
        if (planKey.endsWith("/javaHome"_L1) && text.contains(program))
            issues.add(planKey, Text::tr("%1 is a program, not the folder of a JDK").arg(text), {},
                       makeTextEditingFix(Text::tr("Use %1").arg(QString(text).remove(program)),
                                          planKey,
                                          [](QString &textToFix) { textToFix.remove(program); }));
    });
}

/// Reports leading or trailing whitespace, which the products do not trim (facts: files, values).
void checkSurroundingWhitespace(const RuleInput &input, Issues &issues)
{
    forEachTextSetting(input, [&](const QString &planKey, const QString &text) {
        if (text.trimmed() != text && std::ranges::none_of(text, isControlCharacter))
            issues.add(planKey, Text::tr("\"%1\" starts or ends with a space").arg(text),
                       Text::tr("The servers treat spaces as part of the value."),
                       makeTextEditingFix(Text::tr("Remove them"), planKey, [](QString &textToFix) {
                           textToFix = textToFix.trimmed();
                       }));
    });
}

/// Returns the first IPv6 address in `text`, which may be an address, a list of hosts or a URL.
/// Returns an empty string if there is none.
QString findIpv6Address(const QString &text)
{
    static const QRegularExpression pattern(
        u"(?:(?:\\A|,)\\s*(?=[\\w:.%]+\\s*(?:,|\\z))|\\[|@|//|host=)"
        "((?=[0-9a-f:.]*::|(?:[0-9a-f]{1,4}:){7})[0-9a-f:.]+)"_s,
        QRegularExpression::CaseInsensitiveOption);
    return text.contains(u':') ? pattern.match(text).captured(1) : QString();
}

/// Reports IPv6 addresses, because the WSO2 products support only IPv4 (facts: launcher, ipv4).
///
/// If `forNodeSettings` is true, only the node settings are checked. If it is false, all other
/// settings are checked.
template <bool forNodeSettings>
void checkIpv6Addresses(const RuleInput &input, Issues &issues)
{
    forEachTextSetting(input, [&](const QString &planKey, const QString &text) {
        // IPv6 is allowed in the SSH settings, which the WSO2 servers never use.
        if (planKey.startsWith("ssh/"_L1))
            return;
        const QString address = findIpv6Address(text);
        if (!address.isEmpty() && planKey.startsWith("nodes/"_L1) == forNodeSettings)
            issues.add(
                planKey,
                Text::tr("%1 is an IPv6 address, but the servers support only IPv4").arg(address),
                Text::tr("Their start script sets -Djava.net.preferIPv4Stack=true."),
                manualFix(Text::tr("Enter the IPv4 address")));
    });
}

/// Reports the unknown keys that resemble a known key, or else the other ones, which may be notes
/// or settings of a later version. This class is a visitor for visitPlanSection().
template <bool findsMistypedKeys>
class UnknownKeyFinder {
public:
    static void check(const QString &path, const auto &section, Issues &issues)
    {
        UnknownKeyFinder finder(path, issues);
        visitPlanSection(finder, section);
        for (const QString &key : section.unknownKeys.keys()) {
            if (const QString similarKey = closestWord(key, finder.m_knownKeys);
                similarKey.isEmpty() != findsMistypedKeys)
                issues.add(
                    path + key, Text::tr("The unknown key \"%1\" is ignored").arg(key),
                    findsMistypedKeys ? Text::tr("Correct it in the plan file.") : QString(),
                    manualFix(findsMistypedKeys
                                  ? Text::tr("Did you mean \"%1\"?").arg(similarKey)
                                  : Text::tr("Remove it from the plan file, unless it is a note")));
        }
    }

    void visitSettings(const auto &section)
    {
        for (const Setting &setting : settingDescriptions(section))
            m_knownKeys.append(setting.key);
    }
    void visitObject(QLatin1StringView key, const auto &section, KeyPresence /*presence*/ = {})
    {
        m_knownKeys.append(key);
        check(m_path + key + u'/', section, m_issues);
    }
    void visitNamedObjects(QLatin1StringView key, const auto &sections)
    {
        for (const auto &section : sections)
            check(m_path + key + u'/' + section.name + u'/', section, m_issues);
    }
    void visitList(QLatin1StringView key, const auto &sections)
    {
        for (qsizetype i = 0; i < sections.size(); ++i)
            check(m_path + key + u"/%1/"_s.arg(i), sections[i], m_issues);
    }
    void visitHostEntries(QLatin1StringView key, const auto & /*entries*/)
    {
        m_knownKeys.append(key);
    }

private:
    UnknownKeyFinder(QString path, Issues &issues) : m_path(std::move(path)), m_issues(issues) {}

    /// The path of the visited JSON object with a trailing slash. Empty for the plan itself.
    QString m_path;
    Issues &m_issues;
    QStringList m_knownKeys;
};

template <bool findsMistypedKeys>
void checkUnknownPlanKeys(const RuleInput &input, Issues &issues)
{
    UnknownKeyFinder<findsMistypedKeys>::check({}, input.plan, issues);
}

constexpr Rule kTextRules[] = {
    {"key.mistyped", Severity::Warning, checkUnknownPlanKeys<true>, "files, values"},
    {"key.unknown", Severity::Hint, checkUnknownPlanKeys<false>, "files, values"},
    {"text.placeholder", Severity::Error, checkPlaceholdersInValues, "files, values", kBlocksAll},
    {"text.control-character", Severity::Error, checkControlCharacters, "files, values",
     kBlocksAll},
    {"text.invisible", Severity::Error, checkInvisibleCharacters, "files, values", kBlocksWriting,
     IssueFlag::ExplainsOthers},
    {"database.url.secret", Severity::Error, checkPasswordsInUrls<false>, "databases, sign-in",
     kBlocksAll, IssueFlag::ExplainsOthers},
    {"node.database.secret", Severity::Error, checkPasswordsInUrls<true>, "databases, sign-in",
     kBlocksAll, IssueFlag::ExplainsOthers},
    {"java-home.program", Severity::Error, checkJavaHomeIsNoProgram, "files, values",
     kBlocksWriting},
    {"text.blanks", Severity::Error, checkSurroundingWhitespace, "files, values", kBlocksAll},
    {"address.ipv6", Severity::Error, checkIpv6Addresses<false>, "launcher, ipv4", kBlocksAll,
     IssueFlag::ExplainsOthers},
    {"node.ip.ipv6", Severity::Error, checkIpv6Addresses<true>, "launcher, ipv4", kBlocksAll,
     IssueFlag::ExplainsOthers},
};

} // namespace

std::span<const Rule> textRules()
{
    return kTextRules;
}

} // namespace das
