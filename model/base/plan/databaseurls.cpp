#include "base/plan/databaseurls.h"

#include <QRegularExpression>
#include <QUrl>

#include <algorithm>

namespace das {

namespace {

/// Returns the connection's hosts in URL syntax, such as "db1:3306,db2:3307".
QString formatHostList(const DatabaseConnection &connection)
{
    QStringList hosts;
    for (const HostAndPort &host : hostsInFailoverOrder(connection))
        hosts.append(host.text());
    return hosts.join(u',');
}

/// Splits `options`, the parameter part of a JDBC URL, at `separator` and stores the parameters in
/// `urlComponents`. A user parameter is stored separately in DatabaseUrl::user, and the user's
/// password is discarded.
void parseUrlParameters(const QString &options, QChar separator, DatabaseUrl &urlComponents)
{
    static const QRegularExpression userParameterPattern(u"(?i)\\A\\s*user(?:name)?\\s*=(.*)\\z"_s);
    static const QRegularExpression password(u"(?i)\\A\\s*password\\s*="_s);
    QStringList nonCredentialParameters;
    for (const QString &option : options.split(separator, Qt::SkipEmptyParts)) {
        if (const QRegularExpressionMatch match = userParameterPattern.match(option);
            match.hasMatch())
            urlComponents.user = QUrl::fromPercentEncoding(match.captured(1).trimmed().toUtf8());
        else if (isPasswordOption(option))
            urlComponents.urlContainedPassword |= password.match(option).hasMatch();
        else
            nonCredentialParameters.append(option);
    }
    urlComponents.options = nonCredentialParameters.join(separator);
}

/// Extracts the hosts from a JDBC URL of any form as a comma-separated list of
/// "host:port" or "host".
QString commaSeparatedUrlHosts(const QString &url)
{
    static const QRegularExpression address(
        uR"((?i)\(\s*host\s*=\s*([^)\s]+)\s*\)\s*\(\s*port\s*=\s*([0-9]+))"_s);
    static const QRegularExpression hostListInUrlPattern(uR"(//(?:[^/@]*@)?([^/?;\\()@]+))"_s);
    const std::optional<DatabaseUrl> urlComponents = readJdbcUrl(url);
    if (!urlComponents) {
        QStringList hosts;
        for (const QRegularExpressionMatch &match : address.globalMatch(url))
            hosts.append(match.captured(1) + u':' + match.captured(2));
        return hosts.isEmpty() ? hostListInUrlPattern.match(url).captured(1) : hosts.join(u',');
    }
    QStringList hosts = urlComponents->host.split(u',');
    for (QString &host : hosts)
        host += host.contains(u':') ? QString() : u':' + urlComponents->port;
    return hosts.join(u',');
}

} // namespace

QString buildMySqlStyleUrl(const DatabaseConnection &connection, const QString &database)
{
    const QString options =
        connection.urlOptions.isEmpty() ? QString() : u'?' + connection.urlOptions;
    return connection.type->scheme + u"//"_s + formatHostList(connection) + u'/' + database +
           options;
}

std::optional<DatabaseUrl> readMySqlStyleUrl(const QString &url)
{
    static const QRegularExpression urlPattern(
        uR"(\A[a-z:]+//([^/?#@\s]+)/([^/?#@]*)(?:\?(.*))?\z)"_s);
    static const QRegularExpression hostPattern(
        uR"(\A(?:\[([0-9A-Fa-f:.]+)\]|([^:\[\]]+))(?::([0-9]+))?\z)"_s);
    const QRegularExpressionMatch match = urlPattern.match(url);
    DatabaseUrl urlComponents;
    urlComponents.type = databaseTypeOfUrl(url);
    // Reject load-balancing and replication URLs, such as jdbc:mysql:loadbalance://.
    if (!match.hasMatch() || !url.startsWith(urlComponents.type->scheme + u"//"_s))
        return std::nullopt;
    QStringList hosts;
    for (const QString &text : match.captured(1).split(u',')) {
        const QRegularExpressionMatch host = hostPattern.match(text);
        if (!host.hasMatch())
            return std::nullopt;
        const QString port = host.captured(3).isEmpty() ? QString::number(urlComponents.type->port)
                                                        : host.captured(3);
        if (hosts.isEmpty())
            urlComponents.port = port;
        hosts.append(host.captured(1) + host.captured(2) +
                     (port == urlComponents.port ? QString() : u':' + port));
    }
    urlComponents.host = hosts.join(u',');
    urlComponents.database = match.captured(2);
    parseUrlParameters(match.captured(3), u'&', urlComponents);
    return urlComponents;
}

std::optional<DatabaseUrl> readPostgreSqlUrl(const QString &url)
{
    static const QRegularExpression schema(u"(?:\\A|&)currentSchema=(\\w+)(?=&|\\z)"_s);
    std::optional<DatabaseUrl> urlComponents = readMySqlStyleUrl(url);
    if (!urlComponents)
        return std::nullopt;
    if (const QRegularExpressionMatch match = schema.match(urlComponents->options);
        match.hasMatch()) {
        urlComponents->schema = match.captured(1);
        urlComponents->options.remove(match.capturedStart(), match.capturedLength());
        if (urlComponents->options.startsWith(u'&'))
            urlComponents->options.remove(0, 1);
    }
    return urlComponents;
}

std::optional<DatabaseUrl> readOracleUrl(const QString &url)
{
    static const QRegularExpression urlPattern(
        uR"(\Ajdbc:oracle:thin:@(?://)?([^:/@()\s]+):([0-9]+)([:/])([^:/?\s]+)\z)"_s);
    const QRegularExpressionMatch match = urlPattern.match(url);
    if (!match.hasMatch())
        return std::nullopt;
    DatabaseUrl urlComponents;
    urlComponents.type = databaseTypeOfUrl(url);
    urlComponents.host = match.captured(1);
    urlComponents.port = match.captured(2);
    (match.captured(3) == u"/"_s ? urlComponents.service : urlComponents.sid) = match.captured(4);
    return urlComponents;
}

// The SQL Server driver ignores the case of parameter names, and accepts both "database" and
// "databaseName" (facts: databases, jdbc url).
std::optional<DatabaseUrl> readSqlServerUrl(const QString &url)
{
    static const QRegularExpression urlPattern(
        uR"(\Ajdbc:sqlserver://([^:;\\\s]+)(?:\\([^:;]+))?(?::([0-9]+))?;((?:[^{}]|\{database\})+)\z)"_s);
    static const QRegularExpression serverParameterPattern(
        u"(?i)\\A\\s*(?:server(?:name)?|port(?:number)?|instancename)\\s*="_s);
    static const QRegularExpression databaseParameterPattern(
        u"(?i)\\A\\s*database(?:name)?\\s*=(.+)\\z"_s);
    const QRegularExpressionMatch match = urlPattern.match(url);
    QStringList options = match.captured(4).split(u';', Qt::SkipEmptyParts);
    if (!match.hasMatch() || options.indexOf(serverParameterPattern) >= 0)
        return std::nullopt;
    DatabaseUrl urlComponents;
    urlComponents.type = databaseTypeOfUrl(url);
    urlComponents.host = match.captured(1);
    urlComponents.port = match.captured(3);
    // If a SQL Server URL has both an instance name and a port, the JDBC driver ignores the
    // instance name. Do the same here.
    if (urlComponents.port.isEmpty()) {
        urlComponents.port = QString::number(urlComponents.type->port);
        urlComponents.instance = match.captured(2);
    }
    for (const QString &option : std::as_const(options)) {
        if (const QRegularExpressionMatch name = databaseParameterPattern.match(option);
            name.hasMatch())
            urlComponents.database = name.captured(1).trimmed();
    }
    options.removeIf(
        [](const QString &option) { return databaseParameterPattern.match(option).hasMatch(); });
    parseUrlParameters(options.join(u';'), u';', urlComponents);
    return urlComponents.database.isEmpty() ? std::nullopt : std::optional(urlComponents);
}

QString buildOracleUrl(const DatabaseConnection &connection, const QString & /*user*/)
{
    const HostAndPort host = hostsInFailoverOrder(connection).first();
    return u"jdbc:oracle:thin:@%1:%2%3"_s.arg(
        host.name, QString::number(host.port),
        connection.service.isEmpty() ? u':' + connection.sid : u'/' + connection.service);
}

QString buildSqlServerUrl(const DatabaseConnection &connection, const QString &database)
{
    const HostAndPort host = hostsInFailoverOrder(connection).first();
    const QString portOrInstance = connection.instance.isEmpty() ? u':' + QString::number(host.port)
                                                                 : u'\\' + connection.instance;
    const QString options =
        connection.urlOptions.isEmpty() ? QString() : u';' + connection.urlOptions;
    return u"jdbc:sqlserver://"_s + host.name + portOrInstance + u";databaseName="_s + database +
           options;
}

QString effectiveHost(const DatabaseConnection &connection)
{
    return connection.host.isEmpty() && !connection.url.isEmpty()
               ? commaSeparatedUrlHosts(connection.url)
               : connection.host;
}

DatabaseConnection connectionForUrl(const QString &url, const DatabaseConnection &baseConnection)
{
    DatabaseConnection server = baseConnection;
    server.url = url;
    server.host.clear();
    if (const DatabaseType *type = databaseTypeOfUrl(url);
        type != nullptr && type != baseConnection.type) {
        server.type = type;
        server.port = type->port;
    }
    const QList<HostAndPort> hosts = hostsInFailoverOrder(server);
    server.host = hosts.size() == 1 ? hosts.first().name : effectiveHost(server);
    server.port = hosts.first().port;
    const DatabaseUrl urlComponents = readJdbcUrl(url).value_or(DatabaseUrl());
    server.service = urlComponents.service;
    server.sid = urlComponents.sid;
    server.instance = urlComponents.instance;
    return server;
}

bool isSameServer(const DatabaseConnection &connection, const DatabaseConnection &other)
{
    return connection.type == other.type && connection.host == other.host &&
           connection.port == other.port && connection.service == other.service &&
           connection.sid == other.sid && connection.instance == other.instance &&
           (!connection.host.isEmpty() || connection.url == other.url);
}

const DatabaseType *databaseTypeOfUrl(const QString &url)
{
    const auto found = std::ranges::find_if(
        databaseTypes(), [&url](const DatabaseType &type) { return url.startsWith(type.scheme); });
    return found == databaseTypes().end() ? nullptr : &*found;
}

std::optional<DatabaseUrl> readJdbcUrl(const QString &url)
{
    const DatabaseType *type = databaseTypeOfUrl(url);
    return type == nullptr ? std::nullopt : type->readUrl(url);
}

bool isSameUrl(const QString &url, const QString &other)
{
    if (url == other)
        return true;
    std::optional<DatabaseUrl> urlParts = readJdbcUrl(url);
    std::optional<DatabaseUrl> otherUrlParts = readJdbcUrl(other);
    if (!urlParts || !otherUrlParts)
        return false;
    urlParts->user = otherUrlParts->user = QString();
    return urlParts == otherUrlParts;
}

QString effectiveUser(const QString &url, const QString &user)
{
    const std::optional<DatabaseUrl> urlComponents = readJdbcUrl(url);
    const bool usesUserFromUrl =
        urlComponents && !urlComponents->user.isEmpty() &&
        (user.isEmpty() || urlComponents->type->doesUserInUrlTakePrecedence);
    return usesUserFromUrl ? urlComponents->user : user;
}

QString driverClassForUrl(const DatabaseConnection &connection, const QString &url)
{
    const DatabaseType *type = databaseTypeOfUrl(url);
    const bool urlTypeDiffersFromConnection = type != nullptr && type != connection.type;
    if (connection.driverClass.isEmpty() || urlTypeDiffersFromConnection)
        return (urlTypeDiffersFromConnection ? type : connection.type)->driverClassNames.front();
    return connection.driverClass;
}

std::optional<UrlTemplate> readUrlTemplate(const QString &url)
{
    static const QRegularExpression databaseNameInPathPattern(
        uR"(\A[a-z:+]+//[^/?]*/([^/?#;\s]+))"_s);
    static const QRegularExpression parameterPattern(u"(?i);\\s*database(?:name)?\\s*=([^;{}]+)"_s);
    const DatabaseType *type = databaseTypeOfUrl(url);
    if (type == nullptr)
        return std::nullopt;
    if (type->usesUserSchemasAsDatabases)
        return UrlTemplate{url, {}};
    QRegularExpressionMatch match = databaseNameInPathPattern.match(url);
    for (const QRegularExpressionMatch &parameterMatch : parameterPattern.globalMatch(url))
        match = parameterMatch;
    if (!match.hasMatch())
        return std::nullopt;
    return UrlTemplate{
        QString(url).replace(match.capturedStart(1), match.capturedLength(1), u"{database}"_s),
        match.captured(1)};
}

QString withKeystorePasswordsCopied(QString url, const QString &previousUrl)
{
    static const QRegularExpression parameterPattern(
        u"(?<=[?&;])[^?&;=]*((store|ssl|key)password|secret|token)=[^&;]*"_s,
        QRegularExpression::CaseInsensitiveOption);
    const std::optional<DatabaseUrl> urlComponents = readJdbcUrl(url);
    if (!urlComponents || urlComponents->options.isEmpty() ||
        urlComponents->type != databaseTypeOfUrl(previousUrl))
        return url;
    for (const QRegularExpressionMatch &match : parameterPattern.globalMatch(previousUrl))
        url += (url.contains(u'?') ? u'&' : u';') + match.captured();
    return url;
}

bool isEmbeddedUrl(const QString &url)
{
    // Matches the URL of an H2 database that several nodes can share. That is either an H2 server
    // (tcp: or ssl:), or a file with an absolute path and AUTO_SERVER=TRUE. A relative path would
    // be a different file on each node.
    static const QRegularExpression shareableH2UrlPattern(
        u"(?i)\\Ajdbc:h2:(tcp:|ssl:|(file:)?/.*;\\s*AUTO_SERVER=TRUE)"_s);
    return url.startsWith("jdbc:h2:"_L1) && !shareableH2UrlPattern.match(url).hasMatch();
}

} // namespace das
