#include "document/secretvalues.h"

#include <QList>
#include <QRegularExpression>

#include <string_view>

namespace das {

namespace {

/// A regular expression that matches the end of a setting's name if the setting holds a secret: a
/// password, an Amazon or Hadoop key, the Hazelcast licence key or the OpenID key.
const QString kSecretNamePattern =
    u"(?:(?<!salted)password|passwd|passphrase|pass|pwd|secret|token|credentials?|"
    "(?:secret|secret[._-]?access|api|license|associationserver)[._-]?key)"_s;

/// The publicly known default passwords that ship in the product packs.
const QStringList kDefaultPasswords{u"admin"_s,  u"wso2carbon"_s, u"password"_s, u"axis2"_s,
                                    u"tomcat"_s, u"xxxx"_s,       u"changeme"_s};

/// Returns false if the text cannot contain a secret. This quick test lets most long texts skip
/// the regular expressions.
bool mayHoldSecret(QStringView text)
{
    constexpr auto trigramCode = [](std::string_view letters) {
        return quint32(letters[0] << 16 | letters[1] << 8 | letters[2]);
    };
    quint32 lastThreeCharacters = 0; // The last three characters, in lower case.
    for (const QChar c : text) {
        lastThreeCharacters = (lastThreeCharacters << 8 | (c.cell() | 0x20)) & 0xffffff;
        if (lastThreeCharacters == trigramCode("pas") ||
            lastThreeCharacters == trigramCode("pwd") ||
            lastThreeCharacters == trigramCode("sec") ||
            lastThreeCharacters == trigramCode("tok") ||
            lastThreeCharacters == trigramCode("key") || lastThreeCharacters == trigramCode("cre"))
            return true;
    }
    return text.contains(u'@') || text.contains("=["_L1);
}

/// Returns one regular expression for each syntax in which a secret can be written. The capture
/// group "value" is the secret.
QStringList secretRegexStrings()
{
    const QString secretNameCapturePattern = u"(?<name>[\\w:.-]*"_s + kSecretNamePattern + u')';
    const QString elementTextPattern = uR"((?=\s*[^\s<])[^<]+)"_s;
    const QString quotedValuePattern = uR"(\s*=\s*(?<quote>["'])(?<value>[^<]+?)\k<quote>)"_s;
    // Matches the beginning of an XML start tag whose name, key or id attribute indicates a secret,
    // such as <Property name="password">.
    const QString namedPropertyTagPattern =
        uR"(<[\w:.-]+(?=\s[^<>]*(?:name|key|id)\s*=\s*["'](?<name>[^"'<>]*)"_s +
        kSecretNamePattern + uR"()["']))"_s;
    return {
        // Matches element text: <SvnPassword>value</SvnPassword>, with or without attributes.
        u"<(?:!--)?"_s + secretNameCapturePattern +
            uR"((?:\s[^<>]*)?(?<!/)>(?<value><!\[CDATA\[.*?(?:\]\]>|\z)|)"_s + elementTextPattern +
            u')',
        // Matches the text of a named property: <Property name="password">value</Property>
        namedPropertyTagPattern + uR"([^<>]*(?<!/)>(?<value>)"_s + elementTextPattern + u')',
        // Matches a value attribute: <property name="password" value="value"/>
        namedPropertyTagPattern + uR"([^<>]*?\bvalue)"_s + quotedValuePattern,
        // Matches a password attribute: keystorePass="value" or password='value'
        uR"(\b)"_s + secretNameCapturePattern + quotedValuePattern,
        // Matches a parameter: jdbc:...?user=x&password=value or <properties>password=value
        u"[?&;>(,]"_s + secretNameCapturePattern + uR"(=(?<value>[^&;<>"'\s]+))"_s,
        // Matches the password in a URL: http://user:value@host
        uR"(://[^\s/:@"'<>]*:(?<value>[^\s/"'<>]+)@)"_s,
        // Matches the password in an Oracle JDBC URL: jdbc:oracle:thin:user/value@host
        uR"(jdbc:oracle:\w+:[^\s/@"'<>]+/(?<value>[^\s"'<>@]+)@)"_s,
        // Matches a Java system property: -Djavax.net.ssl.keystorePassword=value
        u"-D"_s + secretNameCapturePattern + uR"(=(?<value>[^\s"'<>]+))"_s,
        // Matches an assignment in a properties file or script: some.password = value
        uR"(^[ \t#!]*(?:export[ \t]+)?)"_s + secretNameCapturePattern +
            uR"([ \t]*[=:][ \t]*(?!\S+\.xml//)(?<value>[^\s"'<][^\r\n]*))"_s,
        // Matches a space-separated entry in a Spark configuration file: some.password value
        uR"(^[ \t#!]*(?=[\w-]+\.))"_s + secretNameCapturePattern +
            uR"([ \t]+(?<value>[^\s"'<=:][^\r\n]*))"_s,
        // Matches an entry in Secure Vault's cipher-text.properties: any.alias=[value]
        uR"(^[ \t#!]*(?<name>[\w.-]+)[ \t]*[=:][ \t]*\[(?<value>[^\s"'\]][^\r\n]*)\]\s*?$)"_s,
        // Matches prose in an XML comment: <!-- the old password was value -->. Any following word
        // could be the password, so the rest of the comment is masked.
        uR"(<!--[^<>]*?\b(?:password|passwd|passphrase|pwd)\b\s*(?<value>[^\s<>][^<>]*?))"
        uR"((?=\s*(?:--+>|<|\z)))"_s,
    };
}

const QList<QRegularExpression> &secretPatterns()
{
    static const QList<QRegularExpression> patterns = [] {
        QList<QRegularExpression> compiledPatterns;
        for (const QString &patternText : secretRegexStrings())
            compiledPatterns.append(QRegularExpression(
                patternText, QRegularExpression::CaseInsensitiveOption |
                                 QRegularExpression::MultilineOption |
                                 QRegularExpression::DotMatchesEverythingOption));
        return compiledPatterns;
    }();
    return patterns;
}

} // namespace

QString withPasswordsMasked(const QString &text)
{
    if (!mayHoldSecret(text))
        return text;
    QString maskedText = text;
    for (const QRegularExpression &pattern : secretPatterns()) {
        QString result;
        qsizetype unprocessedTextOffset = 0;
        for (const QRegularExpressionMatch &match : pattern.globalMatch(maskedText)) {
            const qsizetype lineBreakCount = match.capturedView(u"value").count(u'\n');
            result += QStringView(maskedText)
                          .mid(unprocessedTextOffset,
                               match.capturedStart(u"value") - unprocessedTextOffset);
            result += kMaskedPassword + QString(lineBreakCount, u'\n');
            unprocessedTextOffset = match.capturedEnd(u"value");
        }
        maskedText = result + maskedText.mid(unprocessedTextOffset);
    }
    return maskedText;
}

QString withPasswordsMasked(QStringView text, qsizetype begin, qsizetype end)
{
    // `begin` may lie inside a password that spans several lines. Start masking at the preceding
    // XML tag, because the tag's name is what identifies the text as a password.
    qsizetype precedingTagOffset = begin;
    do
        precedingTagOffset =
            precedingTagOffset > 0 ? text.lastIndexOf(u'<', precedingTagOffset - 1) : -1;
    while (precedingTagOffset > 0 && text.sliced(precedingTagOffset).startsWith("<![CDATA["_L1));
    const qsizetype maskingStartOffset = precedingTagOffset < 0 ? begin : precedingTagOffset;
    const QString maskedText =
        withPasswordsMasked(text.sliced(maskingStartOffset, end - maskingStartOffset).toString());
    qsizetype beginInMaskedText = 0;
    for (auto lineBreakCount =
             text.sliced(maskingStartOffset, begin - maskingStartOffset).count(u'\n');
         lineBreakCount > 0; --lineBreakCount)
        beginInMaskedText = maskedText.indexOf(u'\n', beginInMaskedText) + 1;
    return maskedText.sliced(beginInMaskedText);
}

QStringList secretNamesIn(const QByteArray &fileContents)
{
    static const QRegularExpression commentRegex(
        u"<!--.*?-->|^[ \\t]*#[^\\r\\n]*"_s,
        QRegularExpression::MultilineOption | QRegularExpression::DotMatchesEverythingOption);
    const QString text = QString::fromUtf8(fileContents).remove(commentRegex);
    QStringList names;
    for (const QRegularExpression &pattern : secretPatterns()) {
        for (const QRegularExpressionMatch &match : pattern.globalMatch(text)) {
            const QString capturedSettingName = match.captured(u"name");
            const QString name = capturedSettingName.isEmpty() ? u"URL"_s : capturedSettingName;
            if (!kDefaultPasswords.contains(match.captured(u"value").trimmed()) &&
                !names.contains(name))
                names.append(name);
        }
    }
    return names;
}

} // namespace das
