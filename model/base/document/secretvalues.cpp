#include "base/document/secretvalues.h"

#include "base/document/sourcetext.h"
#include "base/support/recentresults.h"

#include <QList>
#include <QRegularExpression>

namespace das {

namespace {

/// A regular expression that matches the end of a setting's name if the setting holds a secret: a
/// password, a key of Amazon, Azure or Hadoop, the Hazelcast licence key or the OpenID key. The
/// name may have a suffix, as in "password1" and "PASSWORD_PROD".
const QString kSecretNamePattern =
    uR"((?:(?:(?<!salted)password|passwd|passphrase|pass|pwd?|(?<![a-z])pin|secret|token|)"
    uR"(credentials?|(?:(?:secret|account)(?:[._-]?access)?|api|license|associationserver|)"
    uR"(encryption|symmetric|private)[._-]?key)(?:[._-]?(?:old|new|prod|test|db|\d+))?|)"
    uR"(password(?:\.[\w.]+|For\w+)|azure\.(?:account\.key|sas)\.[\w.-]+|zookeeper\.auth))"_s;

/// A regular expression for the words with which a comment introduces a password.
const QString kPasswordWordPattern =
    uR"(\b(?:passwor[dt]|passwd|passphrase|pwd?|kennwort|senha|contrase\S{1,2}a)\b)"_s;

/// The publicly known default passwords that ship in the product packs.
const QStringList kDefaultPasswords{u"admin"_s,  u"wso2carbon"_s, u"password"_s, u"axis2"_s,
                                    u"tomcat"_s, u"xxxx"_s,       u"changeme"_s};

/// The total size of the texts whose secrets are remembered. It exceeds that of a node's files.
constexpr qsizetype kSecretCacheCapacity = 1 << 20;

/// Returns false if the text cannot contain a secret. This quick test lets most long texts skip
/// the regular expressions.
bool mayHoldSecret(const QString &text)
{
    static const QRegularExpression hint(
        uR"(pas|pw|pin|sec|tok|key|cred|azure|auth|identified|kennwort|senha|contrase|@|=\[| --?[pu])"_s,
        QRegularExpression::CaseInsensitiveOption);
    return text.contains(hint);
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
    const QString nameElementPattern =
        u"<name>\\s*"_s + secretNameCapturePattern + u"\\s*</name>"_s;
    const QString shellWordPattern = uR"((?<value>'[^'\r\n]*'|\\?"[^"\r\n]*"|[^\s"'<>]+))"_s;
    return {
        // Matches element text: <SvnPassword>value</SvnPassword>, with or without attributes.
        u"<(?:!--)?"_s + secretNameCapturePattern +
            uR"((?:\s[^<>]*)?(?<!/)>(?:\s*<!--[^<>]*-->)?)"
            uR"((?<value>\s*<!\[CDATA\[.*?(?:\]\]>|\z)|)"_s +
            elementTextPattern + u')',
        // Matches a property of Hadoop in either order: <name>a.secret</name><value>value</value>
        nameElementPattern +
            uR"(\s*(?:<description>[^<]*</description>\s*)?<value>(?<value>[^<]+))"_s,
        uR"(<value>(?<value>[^<]+)</value>\s*)"_s + nameElementPattern,
        // Matches a member of a JSON object: "password": "value"
        u'"' + secretNameCapturePattern + uR"re("\s*:\s*"(?<value>(?:[^"\\\r\n]|\\.)+))re"_s,
        // Matches the text of a named property: <Property name="password">value</Property>
        namedPropertyTagPattern + uR"([^<>]*(?<!/)>(?<value>)"_s + elementTextPattern + u')',
        // Matches a value attribute: <property name="password" value="value"/>
        namedPropertyTagPattern + uR"([^<>]*?\bvalue)"_s + quotedValuePattern,
        // Matches a password attribute: keystorePass="value" or password='value'
        uR"(\b)"_s + secretNameCapturePattern + quotedValuePattern,
        // Matches a parameter or a shell variable: jdbc:...?user=x&password=value, ${PW:=value}
        uR"((?<![\w:.-])(?!-D))"_s + secretNameCapturePattern +
            uR"(:?=(?!\S+\.xml//|\[)(?<value>\{[^}<]*\}|[^&;<>"'\s]+))"_s,
        // Matches the password in a URL, but not a port before a path: http://user:value@host
        uR"(://[^\s/:@"'<>\[]*:(?!\d+(?:,[^/@]*)?/)(?<value>[^\s"'<>]+)@)"_s,
        // Matches the password in an Oracle JDBC URL: jdbc:oracle:thin:user/value@host
        uR"(jdbc:oracle:\w+:[^\s/@"'<>]+/(?<value>"[^"<]*"|[^\s"'<>]+)@)"_s,
        // Matches a Java system property: -Djavax.net.ssl.keystorePassword=value
        u"-D"_s + secretNameCapturePattern + uR"(=(?!["']))"_s + shellWordPattern,
        // Matches the password options of common programs in a script: mysql -pvalue
        uR"((?<name>-(?:store|key)pass|sshpass -p)[ \t]+)"_s + shellWordPattern,
        uR"(\b(?<name>mysql)[ \t][^\r\n;&|]*?(?<=\s)(?-i)-p)"_s + shellWordPattern,
        uR"(\b(?<name>curl)[ \t][^\r\n;&|]*?(?<=\s)(?:-u|--user)[ \t]+[^\s:]+:)"_s +
            shellWordPattern,
        // Matches an SQL statement or an HTTP header: IDENTIFIED BY value
        uR"(\b(?<name>identified by|set password(?= ')|authorization: *\w+|x-api-key:) *)"_s +
            shellWordPattern,
        // Matches an assignment in a properties file or script: some.password = value
        uR"(^[ \t#!]*(?:export[ \t]+)?)"_s + secretNameCapturePattern +
            uR"([ \t]*[=:][ \t]*(?!\S+\.xml//)(?<value>(?:\\\r?\n|[^\s"'<])[^\r\n]*))"_s,
        // Matches a space-separated entry in a Spark configuration file: some.password value
        uR"(^[ \t#!]*(?=[\w-]+\.))"_s + secretNameCapturePattern +
            uR"([ \t]+(?<value>(?:\\\r?\n|[^\s"'<=:])[^\r\n]*))"_s,
        // Matches an entry in Secure Vault's cipher-text.properties: any.alias=[value]
        uR"(^[ \t#!]*(?<name>[\w.-]+)[ \t]*[=:][ \t]*\[(?<value>[^\s"'\]][^\r\n]*)\]\s*?$)"_s,
        // Matches a private key in the PEM format.
        uR"(-----BEGIN [A-Z ]*(?<name>PRIVATE KEY)-----(?<value>.+?)(?=-----END|\z))"_s,
        // Matches prose in an XML comment: <!-- the old password was value -->. Any following word
        // could be the password, so the rest of the comment is masked.
        uR"(<!--[^<>]*?)"_s + kPasswordWordPattern +
            uR"(\s*(?<value>[^\s<>][^<>]*?)(?=\s*(?:--+>|<|\z)))"_s,
        // Matches a note in the comment of a script: # the old password: value
        uR"(^[ \t]*#[^\r\n]*?)"_s + kPasswordWordPattern +
            uR"([ \t]*:[ \t]*(?<value>\S[^\r\n]*))"_s,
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

QStringList searchSecretNames(const QByteArray &fileContents)
{
    static const QRegularExpression commentRegex(
        u"<!--.*?-->|^[ \\t]*#[^\\r\\n]*"_s,
        QRegularExpression::MultilineOption | QRegularExpression::DotMatchesEverythingOption);
    const QString text = textOfFile(fileContents).remove(commentRegex);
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

QString maskSecrets(const QString &text)
{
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

} // namespace

QString withPasswordsMasked(const QString &text)
{
    static RecentResults<QString, QString> maskedTexts(kSecretCacheCapacity);
    return mayHoldSecret(text) ? maskedTexts.resultFor(text, maskSecrets) : text;
}

QString withPasswordsMasked(QStringView text, qsizetype begin, qsizetype end)
{
    // The name that identifies a text as a password can lie outside the range, and a password can
    // span several lines. The previous line and the tags on both sides of the range are therefore
    // masked with it.
    constexpr int kSurroundingTagCount = 6;
    qsizetype from = begin > 0 ? text.first(begin - 1).lastIndexOf(u'\n') + 1 : 0;
    qsizetype to = end;
    for (int i = 0; i < kSurroundingTagCount; ++i) {
        if (const qsizetype tag = text.first(from).lastIndexOf(u'<'); tag >= 0)
            from = tag;
        if (const qsizetype tagEnd = text.indexOf(u'>', to); tagEnd >= 0)
            to = tagEnd + 1;
    }
    const qsizetype firstLine = text.sliced(from, begin - from).count(u'\n');
    const QStringView range = text.sliced(begin, end - begin);
    const bool endsWithLineBreak = range.endsWith(u'\n');
    const QStringList lines = withPasswordsMasked(text.sliced(from, to - from).toString())
                                  .split(u'\n')
                                  .mid(firstLine, range.count(u'\n') + (endsWithLineBreak ? 0 : 1));
    return lines.join(u'\n') + (endsWithLineBreak ? u"\n"_s : QString());
}

QStringList secretNamesIn(const QByteArray &fileContents)
{
    static RecentResults<QByteArray, QStringList> names(kSecretCacheCapacity);
    return names.resultFor(fileContents, searchSecretNames);
}

} // namespace das
