#include "base/plan/senturls.h"

#include "base/plan/urloptions.h"
#include "base/support/text.h"

#include <QRegularExpression>

namespace das {

namespace {

/// Returns the different URLs that `pattern` finds in `text`, without the quotes or the XML tag
/// around them.
QStringList findUrlsInText(QString text, const QRegularExpression &pattern)
{
    static const QRegularExpression invisibleCharacters(uR"(\p{Cf})"_s);
    static const QRegularExpression lineBreakOfMail(uR"((?<=[?&;]) *\R[> ]*(?=\w+=))"_s);
    static const QString openers = u"\"'`<(\u201c\u2018>"_s;
    static const QString closers = u"\"'`>)\u201d\u2019<"_s;
    text.remove(invisibleCharacters).remove(lineBreakOfMail);
    QStringList urls;
    for (const QRegularExpressionMatch &match : pattern.globalMatch(text)) {
        QString url = match.captured();
        const qsizetype opener =
            match.capturedStart() > 0 ? openers.indexOf(text[match.capturedStart() - 1]) : -1;
        if (const qsizetype end = opener < 0 ? -1 : url.indexOf(closers[opener]); end >= 0)
            url.truncate(end);
        if (url.size() <= kMaxPlanTextLength)
            urls.append(url.trimmed().replace("&amp;"_L1, "&"_L1));
    }
    urls.removeDuplicates();
    return urls;
}

/// Separates the credentials of `url`, and removes the punctuation of a sentence from its end. A
/// password at the end keeps that, because it may be a part of it.
UrlWithCredentials takeUrlApart(const QString &url)
{
    static const QRegularExpression punctuation(uR"([.,;]+\z)"_s);
    UrlWithCredentials sent = separateCredentials(url);
    sent.url.remove(punctuation);
    return sent;
}

/// Adds what the drivers do not need, but readJdbcUrl() does: the place of the database's name.
QString withPlaceForDatabase(QString url)
{
    static const QRegularExpression emptyPort(uR"(//[^/?;]*\K:(?=[/?;]|\z))"_s);
    static const QRegularExpression emptyPath(uR"(//[^/?]*+\K/?(?=\?|\z))"_s);
    static const QRegularExpression databaseParameter(uR"((?i);\s*database(?:name)?\s*=)"_s);
    url.remove(emptyPort);
    if (url.startsWith("jdbc:sqlserver:"_L1))
        return url.contains(databaseParameter) ? url : url + u";databaseName={database}"_s;
    return url.startsWith("jdbc:oracle:"_L1) ? url : url.replace(emptyPath, u"/{database}"_s);
}

/// Returns the sslMode that Connector/J 8 derives from the older parameters in `options`, or an
/// empty string if they do not ask for TLS (facts: databases, encryption).
QString sslModeOfOlderParameters(const QString &options)
{
    const auto is = [&options](const QString &name, QLatin1StringView value) {
        return urlOption(options, name).compare(value, Qt::CaseInsensitive) == 0;
    };
    if (is(u"useSSL"_s, "false"_L1))
        return {};
    if (is(u"verifyServerCertificate"_s, "true"_L1))
        return u"VERIFY_CA"_s;
    if (is(u"requireSSL"_s, "true"_L1))
        return u"REQUIRED"_s;
    return is(u"useSSL"_s, "true"_L1) ? u"PREFERRED"_s : QString();
}

/// Returns the default parameters of the URL's type, followed by those of `url`. A default never
/// turns off the encryption that `url` asks for.
QString withDefaultParameters(const DatabaseUrl &url)
{
    const QChar separator = url.type->name == "sqlserver"_L1 ? u';' : u'&';
    QStringList sent = url.options.split(separator, Qt::SkipEmptyParts);
    if (!url.schema.isEmpty())
        sent.append(u"currentSchema="_s + url.schema);
    QStringList replacedNames;
    for (QString &parameter : sent) {
        parameter = parameter.trimmed();
        replacedNames.append(parameter.section(u'=', 0, 0).toLower());
    }
    if (const QString mode = sslModeOfOlderParameters(url.options);
        isMySql(*url.type) && !mode.isEmpty() && !replacedNames.contains("sslmode"_L1)) {
        sent.append(u"sslMode="_s + mode);
        replacedNames.append(u"sslmode"_s);
    }
    if (replacedNames.contains("sslmode"_L1))
        replacedNames.append(u"usessl"_s);
    if (replacedNames.contains("trustservercertificate"_L1))
        replacedNames.append(u"encrypt"_s);
    QStringList defaults =
        QString(url.type->defaultUrlOptions).split(separator, Qt::SkipEmptyParts);
    defaults.removeIf([&replacedNames](const QString &parameter) {
        return replacedNames.contains(parameter.section(u'=', 0, 0).toLower());
    });
    return (defaults + sent).join(separator);
}

void useServerOfUrl(DatabaseConnection &connection, const DatabaseUrl &url)
{
    connection.host = url.host;
    connection.port = url.port.toInt();
    connection.service = url.service;
    connection.sid = url.sid;
    connection.instance = url.instance;
}

} // namespace

QList<UrlWithCredentials> findJdbcUrls(const QString &text)
{
    // Oracle's descriptors may have several lines, and SQL Server's parameters may have spaces.
    static const QRegularExpression pattern(
        uR"((*UCP)jdbc:oracle:\w+:[^@\s]*@(\((?:[^()]++|(?1))*+\))|)"
        uR"(jdbc:sqlserver:(?:\{[^}\n]*\}|; *(?=\w+=)|\S| (?=[^;:\n]{0,100}; *\w+=))++|)"
        uR"((?:jdbc:\w+:|\b(?:mysql|mariadb|postgres|postgresql)://)\S+)"_s);
    static const QRegularExpression mySqlScheme(uR"(\A(?:jdbc:)?(?:mysql|mariadb):)"_s);
    static const QRegularExpression postgreSqlScheme(uR"(\A(?:jdbc:)?postgres(?:ql)?:)"_s);
    static const QRegularExpression lineBreak(uR"(\s*\n\s*)"_s);
    QList<UrlWithCredentials> urls;
    for (QString url : findUrlsInText(text, pattern))
        urls.append(takeUrlApart(url.remove(lineBreak)
                                     .replace(mySqlScheme, u"jdbc:mysql:"_s)
                                     .replace(postgreSqlScheme, u"jdbc:postgresql:"_s)));
    return urls;
}

QList<UrlWithCredentials> findJdbcUrlsInHost(const QString &text, const DatabaseType &type)
{
    static const QRegularExpression moreThanHostAndPort(uR"([/@?;]|:\z)"_s);
    const QString address = text.trimmed();
    if (address.contains("jdbc:"_L1) || address.contains("://"_L1) ||
        !address.contains(moreThanHostAndPort))
        return findJdbcUrls(text);
    if (!type.usesUserSchemasAsDatabases)
        return findJdbcUrls(type.scheme + u"//"_s + address);
    return findJdbcUrls(
        u"jdbc:oracle:thin:%1%2"_s.arg(address.contains(u'@') ? QString() : u"@"_s, address));
}

QList<UrlWithCredentials> findRepositoryUrls(const QString &text)
{
    static const QRegularExpression pattern(
        uR"((*UCP)(?i)(?<![\w+])(?:https?|svn(?:\+ssh)?)://\S+)"_s);
    QList<UrlWithCredentials> urls;
    for (const QString &url : findUrlsInText(text, pattern))
        urls.append(takeUrlApart(url));
    return urls;
}

Result<UrlWithCredentials> onlyUrl(const QList<UrlWithCredentials> &urls)
{
    if (urls.size() == 1)
        return urls.first();
    return fail(urls.isEmpty() ? Text::tr("The text has no URL for this page.")
                               : Text::tr("The text has several URLs. Copy only one of them."));
}

Result<QString> useJdbcUrl(DatabaseConnection &connection, const UrlWithCredentials &sent)
{
    const QString url = withPlaceForDatabase(sent.url);
    const DatabaseType *type = databaseTypeOfUrl(url);
    if (type == nullptr)
        return fail(Text::tr("DAS Setup does not manage %1 databases")
                        .arg(url.section(u':', 1, 1).toUpper()));
    const std::optional<DatabaseUrl> parts = readJdbcUrl(url);
    const std::optional<UrlTemplate> urlTemplate = url.contains("{database}"_L1)
                                                       ? UrlTemplate{.url = url, .database = {}}
                                                       : readUrlTemplate(url);
    if (!urlTemplate)
        return fail(Text::tr("The URL has no host, or no place for the name of a database"));
    if (type != connection.type)
        changeDatabaseType(connection, *type);
    if (!sent.user.isEmpty() && !type->usesUserSchemasAsDatabases)
        connection.user = sent.user;
    if (parts) {
        useServerOfUrl(connection, *parts);
        connection.url.clear();
        if (!(parts->options + parts->schema).isEmpty())
            connection.urlOptions = withDefaultParameters(*parts);
    } else {
        setUrl(connection, urlTemplate->url);
    }
    return urlTemplate->database;
}

void setUrl(DatabaseConnection &connection, const QString &url)
{
    const DatabaseType *type = databaseTypeOfUrl(url);
    if (type != nullptr && type != connection.type)
        changeDatabaseType(connection, *type);
    connection.url = url;
    const std::optional<DatabaseUrl> parsedUrl = readJdbcUrl(url);
    if (!parsedUrl) {
        // The connection test needs a host, but the URL could not be parsed. Parse it again without
        // its subprotocol, such as "loadbalance:" in jdbc:mysql:loadbalance://db1,db2/.
        static const QRegularExpression subprotocolPattern(u"\\A(jdbc:[a-z]+:)[a-z:+]+(?=//)"_s);
        const std::optional<DatabaseUrl> urlWithoutSubprotocol =
            readJdbcUrl(QString(url).replace(subprotocolPattern, u"\\1"_s));
        connection.host = urlWithoutSubprotocol ? urlWithoutSubprotocol->host : QString();
        connection.port =
            urlWithoutSubprotocol ? urlWithoutSubprotocol->port.toInt() : connection.port;
        return;
    }
    useServerOfUrl(connection, *parsedUrl);
    connection.urlOptions = parsedUrl->options;
    if (connection.type->buildUrl(connection, u"{database}"_s) == url)
        connection.url.clear();
}

} // namespace das
