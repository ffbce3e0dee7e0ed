#include "base/plan/urlcredentials.h"

#include "base/support/literals.h"

#include <QRegularExpression>
#include <QUrl>

namespace das {

namespace {

/// A regular expression for the name of a URL parameter whose value is a secret.
const QString kSecretParameterName = uR"([\w.-]*(?:password[\w.-]*|passwd|pwd|secret|token) *)"_s;

/// Matches ":password@" before the host, or Oracle's "/password@". A number after the colon is a
/// port if a path or a parameter follows it.
const QRegularExpression &passwordBeforeHostPattern()
{
    static const QRegularExpression pattern(
        uR"(://[^/:?;\[]*\K:(?!\d+(?:,[^/@]*)?(?:/|[;?] *\w+=))(?:[^/]*|[^?;]*|[^=]*)@|)"
        uR"(\Ajdbc:oracle:\w+:[^/@]*\K/.*@)"_s);
    return pattern;
}

/// Returns a pattern for a parameter with the separator after it, which captures its name and its
/// value. DB2 starts its parameters with a colon, and SQL Server quotes a value with braces. A
/// separator belongs to the value unless a parameter follows, which may be PostgreSQL's bare "ssl".
QRegularExpression urlParameterPattern(const QString &name)
{
    return QRegularExpression(
        uR"((?<=[?&;:]) *(%1)=((?:\{(?:[^}]|\}\})*\}|[^&;]|[&;](?![^&;]*=|amp;|ssl\b|[&;]*\z))*)[&;]?)"_s
            .arg(name),
        QRegularExpression::CaseInsensitiveOption);
}

const QRegularExpression &secretParameterPattern()
{
    static const QRegularExpression pattern = urlParameterPattern(kSecretParameterName);
    return pattern;
}

QString withoutParameters(QString url, const QRegularExpression &parameter)
{
    static const QRegularExpression trailingSeparator(u"[?&;:]\\z"_s);
    return url.contains(parameter) ? url.remove(parameter).remove(trailingSeparator) : url;
}

/// Returns the user or the password that is written as `text` in `url`
/// (facts: databases, sign-in).
QString decodedCredential(const QString &text, const QString &url)
{
    static const QRegularExpression inBraces(uR"(\A *\{(.*)\} *\z)"_s);
    static const QRegularExpression inQuotes(uR"re(\A"(.*)"\z)re"_s);
    static const QRegularExpression plainPercentSign(u"%(?![[:xdigit:]]{2})"_s);
    if (url.startsWith("jdbc:sqlserver:"_L1))
        return text.contains(inBraces) ? inBraces.match(text).captured(1).replace("}}"_L1, "}"_L1)
                                       : text.trimmed();
    if (url.startsWith("jdbc:oracle:"_L1))
        return text.contains(inQuotes) ? inQuotes.match(text).captured(1) : text;
    return text.contains(plainPercentSign) ? text : QUrl::fromPercentEncoding(text.toUtf8());
}

bool hasUrlScheme(const QString &address)
{
    return address.contains("://"_L1) || address.contains("jdbc:"_L1);
}

} // namespace

QString withoutUrlPassword(const QString &url)
{
    // MySQL's host lists have the forms (host=a)(password=b) and (host=a,password=b).
    static const QRegularExpression hostProperty(
        uR"(\(%1=[^(),]*\)|(?<=\()%1=[^(),]*,|,%1=[^(),]*(?=[,)]))"_s.arg(kSecretParameterName),
        QRegularExpression::CaseInsensitiveOption);
    return withoutParameters(
        QString(url).replace(passwordBeforeHostPattern(), u"@"_s).remove(hostProperty),
        secretParameterPattern());
}

QString withoutHostPassword(const QString &address)
{
    return hasUrlScheme(address) ? withoutUrlPassword(address)
                                 : withoutUrlPassword(u"://"_s + address).mid(3);
}

QString withoutUnfinishedPassword(const QString &address)
{
    static const QRegularExpression unfinishedInUrl(
        uR"(://[^/:?;\[]*\K:(?!\d+(?:,[^/@]*)?(?:/|[;?] *\w+=)).*|)"
        uR"(jdbc:oracle:\w+:[^/@]*\K/.*|[(,]%1=[^(),]*\z)"_s.arg(kSecretParameterName),
        QRegularExpression::CaseInsensitiveOption);
    // Without a scheme, a number is far more often a port than a password.
    static const QRegularExpression unfinishedInHost(
        uR"(\A[^/:?;\[]+\K:(?:[^\d:/]|\d+[^\d,/;? ]).*)"_s);
    return withoutHostPassword(address).remove(hasUrlScheme(address) ? unfinishedInUrl
                                                                     : unfinishedInHost);
}

bool isPasswordOption(const QString &option)
{
    static const QRegularExpression name(QRegularExpression::anchoredPattern(kSecretParameterName),
                                         QRegularExpression::CaseInsensitiveOption);
    return option.section(u'=', 0, 0).trimmed().contains(name);
}

UrlWithCredentials separateCredentials(const QString &url)
{
    static const QRegularExpression userBeforeHost(
        uR"((?|(?<=://)([^/?;]*)@|\Ajdbc:oracle:\w+:\K([^@]+)(?=@)))"_s);
    static const QRegularExpression userParameter = urlParameterPattern(u"user(?:name)? *"_s);
    UrlWithCredentials result{.url = withoutUrlPassword(url)};
    if (const QString text = passwordBeforeHostPattern().match(url).captured(); !text.isEmpty())
        result.password = decodedCredential(text.sliced(1).chopped(1), url);
    for (const QRegularExpressionMatch &parameter : secretParameterPattern().globalMatch(url)) {
        const QString name = parameter.captured(1).trimmed();
        if (name.compare("password"_L1, Qt::CaseInsensitive) == 0)
            result.password = decodedCredential(parameter.captured(2), url);
        else
            result.otherSecretNames.append(name);
    }
    const QRegularExpressionMatch user = userParameter.match(result.url);
    result.user = decodedCredential(
        user.hasMatch() ? user.captured(2) : userBeforeHost.match(result.url).captured(1), url);
    result.url = withoutParameters(result.url.remove(userBeforeHost), userParameter);
    return result;
}

} // namespace das
