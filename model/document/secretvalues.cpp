#include "document/secretvalues.h"

#include <QList>
#include <QRegularExpression>

#include <string_view>

namespace das {

namespace {

/// How the names of secrets end in the products' files: passwords, Amazon's and Hadoop's keys,
/// Hazelcast's licence, the key of OpenID.
const QString kSecretName =
    u"(?:(?<!salted)password|passwd|passphrase|pass|pwd|secret|token|credentials?|"
    "(?:secret|secret[._-]?access|api|license|associationserver)[._-]?key)"_s;

/// The values of the packs themselves.
const QStringList kKnownToAll{u"admin"_s,  u"wso2carbon"_s, u"password"_s, u"axis2"_s,
                              u"tomcat"_s, u"xxxx"_s,       u"changeme"_s};

/// Whether a secret can be in the text at all; long ones mostly hold none, and this is quick.
bool mayHoldSecret(QStringView text)
{
    constexpr auto packed = [](std::string_view part) {
        return quint32(part[0] << 16 | part[1] << 8 | part[2]);
    };
    quint32 last = 0; // three letters, in lower case
    for (const QChar c : text) {
        last = (last << 8 | (c.cell() | 0x20)) & 0xffffff;
        if (last == packed("pas") || last == packed("pwd") || last == packed("sec") ||
            last == packed("tok") || last == packed("key") || last == packed("cre"))
            return true;
    }
    return text.contains(u'@') || text.contains("=["_L1);
}

/// What a secret looks like, one kind of notation each; the group "value" is masked.
QStringList notations()
{
    const QString name = u"(?<name>[\\w:.-]*"_s + kSecretName + u')';
    const QString text = uR"((?=\s*[^\s<])[^<]+)"_s;
    const QString quoted = uR"(\s*=\s*(?<quote>["'])(?<value>[^<]+?)\k<quote>)"_s;
    // the tag of <Property name="password">, up to its name
    const QString named = uR"(<[\w:.-]+(?=\s[^<>]*(?:name|key|id)\s*=\s*["'](?<name>[^"'<>]*)"_s +
                          kSecretName + uR"()["']))"_s;
    return {
        // <SvnPassword>value</SvnPassword>, also with attributes
        u"<(?:!--)?"_s + name + uR"((?:\s[^<>]*)?(?<!/)>(?<value><!\[CDATA\[.*?(?:\]\]>|\z)|)"_s +
            text + u')',
        // <Property name="password">value</Property>
        named + uR"([^<>]*(?<!/)>(?<value>)"_s + text + u')',
        // <property name="password" value="value"/>
        named + uR"([^<>]*?\bvalue)"_s + quoted,
        // keystorePass="value", password='value'
        uR"(\b)"_s + name + quoted,
        // jdbc:...?user=x&password=value, &trustStorePassword=value, <properties>password=value
        u"[?&;>(,]"_s + name + uR"(=(?<value>[^&;<>"'\s]+))"_s,
        // http://user:value@host
        uR"(://[^\s/:@"'<>]*:(?<value>[^\s/"'<>]+)@)"_s,
        // jdbc:oracle:thin:user/value@host
        uR"(jdbc:oracle:\w+:[^\s/@"'<>]+/(?<value>[^\s"'<>@]+)@)"_s,
        // -Djavax.net.ssl.keystorePassword=value
        u"-D"_s + name + uR"(=(?<value>[^\s"'<>]+))"_s,
        // some.password = value, in a properties file or a script
        uR"(^[ \t#!]*(?:export[ \t]+)?)"_s + name +
            uR"([ \t]*[=:][ \t]*(?!\S+\.xml//)(?<value>[^\s"'<][^\r\n]*))"_s,
        // some.password value, in one of Spark
        uR"(^[ \t#!]*(?=[\w-]+\.))"_s + name + uR"([ \t]+(?<value>[^\s"'<=:][^\r\n]*))"_s,
        // any.alias=[value], in the file of Secure Vault
        uR"(^[ \t#!]*(?<name>[\w.-]+)[ \t]*[=:][ \t]*\[(?<value>[^\s"'\]][^\r\n]*)\]\s*?$)"_s,
        // <!-- the old password was value -->: which word it is, nobody can tell
        uR"(<!--[^<>]*?\b(?:password|passwd|passphrase|pwd)\b\s*(?<value>[^\s<>][^<>]*?))"
        uR"((?=\s*(?:--+>|<|\z)))"_s,
    };
}

const QList<QRegularExpression> &secretPatterns()
{
    static const QList<QRegularExpression> patterns = [] {
        QList<QRegularExpression> all;
        for (const QString &notation : notations())
            all.append(
                QRegularExpression(notation, QRegularExpression::CaseInsensitiveOption |
                                                 QRegularExpression::MultilineOption |
                                                 QRegularExpression::DotMatchesEverythingOption));
        return all;
    }();
    return patterns;
}

} // namespace

QString withPasswordsMasked(const QString &text)
{
    if (!mayHoldSecret(text))
        return text;
    QString masked = text;
    for (const QRegularExpression &pattern : secretPatterns()) {
        QString result;
        qsizetype copied = 0;
        for (const QRegularExpressionMatch &match : pattern.globalMatch(masked)) {
            const qsizetype breaks = match.capturedView(u"value").count(u'\n');
            result += QStringView(masked).mid(copied, match.capturedStart(u"value") - copied);
            result += kMaskedPassword + QString(breaks, u'\n');
            copied = match.capturedEnd(u"value");
        }
        masked = result + masked.mid(copied);
    }
    return masked;
}

QString withPasswordsMasked(QStringView text, qsizetype begin, qsizetype end)
{
    // What the part begins in is told by the tag before it, or by that round a CDATA section.
    qsizetype tag = begin;
    do
        tag = tag > 0 ? text.lastIndexOf(u'<', tag - 1) : -1;
    while (tag > 0 && text.sliced(tag).startsWith("<![CDATA["_L1));
    const qsizetype from = tag < 0 ? begin : tag;
    const QString masked = withPasswordsMasked(text.sliced(from, end - from).toString());
    qsizetype skipped = 0;
    for (auto breaks = text.sliced(from, begin - from).count(u'\n'); breaks > 0; --breaks)
        skipped = masked.indexOf(u'\n', skipped) + 1;
    return masked.sliced(skipped);
}

bool isSecretName(const QString &name)
{
    static const QRegularExpression secret(u"^[\\w.-]*"_s + kSecretName + u'$',
                                           QRegularExpression::CaseInsensitiveOption);
    return secret.match(name).hasMatch();
}

QStringList secretsIn(const QByteArray &file)
{
    static const QRegularExpression comment(u"<!--.*?-->|^[ \\t]*#[^\\r\\n]*"_s,
                                            QRegularExpression::MultilineOption |
                                                QRegularExpression::DotMatchesEverythingOption);
    const QString text = QString::fromUtf8(file).remove(comment);
    QStringList names;
    for (const QRegularExpression &pattern : secretPatterns()) {
        for (const QRegularExpressionMatch &match : pattern.globalMatch(text)) {
            const QString known = match.captured(u"name");
            const QString name = known.isEmpty() ? u"URL"_s : known;
            if (!kKnownToAll.contains(match.captured(u"value").trimmed()) && !names.contains(name))
                names.append(name);
        }
    }
    return names;
}

} // namespace das
