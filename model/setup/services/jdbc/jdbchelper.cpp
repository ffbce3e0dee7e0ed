#include "setup/services/jdbc/jdbchelper.h"

#include "base/pack/keystoreinspection.h"
#include "base/pack/packfiles.h"
#include "base/support/fileio.h"
#include "base/support/text.h"
#include "setup/services/blocking.h"

#include <QRegularExpression>
#include <QUrl>

namespace das {

namespace {

/// Returns whether the codes of an SQLException say that the user or the password was refused.
bool isRefusedSignIn(const QString &sqlState, int vendorCode)
{
    constexpr int kOracleInvalidPassword = 1017;
    constexpr int kOracleAccountLocked = 28000;
    constexpr int kSqlServerLoginFailed = 18456;
    // The class 28 of the standard SQL states stands for an invalid authorization.
    return sqlState.startsWith("28"_L1) || vendorCode == kSqlServerLoginFailed ||
           vendorCode == kOracleAccountLocked ||
           (vendorCode == kOracleInvalidPassword && sqlState == "72000"_L1);
}

JdbcReply parseJdbcFailure(const QStringList &fields)
{
    using enum JdbcReply::Kind;
    static const QMap<QString, JdbcReply::Kind> kindByName{
        {u"java"_s, NeedsNewerJava},
        {u"unreachable"_s, Unreachable},
        {u"certificate"_s, UntrustedCertificate}};
    // The codes of Oracle and of SQL Server (facts: databases, oracle; databases, sql server).
    static const QMap<int, JdbcReply::Kind> kindByVendorCode{{12505, UnknownService},
                                                             {12514, UnknownService},
                                                             {18487, PasswordExpired},
                                                             {18488, PasswordExpired},
                                                             {28001, PasswordExpired}};
    const QString sqlState = fields.value(2);
    const int code = fields.value(3).toInt();
    return {.kind =
                kindByVendorCode.value(code, isRefusedSignIn(sqlState, code)
                                                 ? PasswordRefused
                                                 : kindByName.value(fields.value(1), OtherFailure)),
            .sqlState = sqlState,
            .message = fields.value(4)};
}

} // namespace

QString jdbcHelperPath()
{
    return helperProgramPath(u"DasSetupJdbc.class"_s);
}

NodeStores readNodeStores(const ProbeInput &server, const QString &path)
{
    NodeStores stores{{}, kDefaultKeystorePassword, {}};
    if (const auto pack = openPack(path); !path.isEmpty() && pack && server.profile != nullptr) {
        PackFiles files(**pack, *server.profile);
        const auto readStore = [&](const QString &settingId) {
            const QString store =
                relativeKeystorePath(*server.profile, files.value(settingId).text);
            return store.isEmpty() ? QByteArray() : bytesOrEmpty(**pack, store);
        };
        stores.keystore = readStore(u"keystore.location"_s);
        stores.truststore = readStore(u"truststore.location"_s);
        // With Secure Vault, the file lacks the password, which may still be the default.
        if (const QString text = files.value(u"keystore.password"_s).text; !text.isEmpty())
            stores.keystorePassword = text.trimmed();
    }
    if (!server.plan.security.keystore.isEmpty()) {
        stores.keystore = readRegularFile(server.plan.security.keystore).value_or(QByteArray());
        stores.keystorePassword = server.secrets.value(kKeystorePasswordName);
    }
    return stores;
}

PlannedDatasource datasourceIn(const ProbeInput &server, const QString &database)
{
    const DatabaseConnection &connection = server.plan.connection();
    return {.purpose = {},
            .database = database,
            .url = jdbcUrl(server.plan, {.connection = connection.name, .name = database}),
            .schema = {},
            .user = connection.user,
            .password = mainDatabasePassword(server)};
}

QString withPlannedAddresses(QString url, const ClusterPlan &plan)
{
    const HostAddresses addresses = plannedHostAddresses(plan);
    for (const auto &[name, address] : addresses.asKeyValueRange()) {
        // A host follows "//", "@" or the comma of a list. A database can have the same name.
        const QRegularExpression host(
            u"(?<=//|[@,])%1(?=[:/,;?\\\\]|$)"_s.arg(QRegularExpression::escape(name.text())),
            QRegularExpression::CaseInsensitiveOption);
        url.replace(host, address);
    }
    return url;
}

QStringList storesNamedIn(const QString &url)
{
    static const QRegularExpression parameter(
        u"[?&;](?:(?:trust|client)CertificateKeyStoreUrl|keyStore|trustStore|serverSslCert"
        "|sslrootcert|sslcert|sslkey)=([^&;]+)"_s,
        QRegularExpression::CaseInsensitiveOption);
    QStringList files;
    for (const QRegularExpressionMatch &match : parameter.globalMatch(url)) {
        const QString value = QUrl::fromPercentEncoding(match.captured(1).toUtf8());
        files.append(value.startsWith("file:"_L1) ? QUrl(value).toLocalFile() : value);
    }
    return files;
}

QByteArray jdbcHelperInput(const DatabaseConnection &server, const QString &keystorePassword,
                           const QString &tlsQuery, const QString &timeZone,
                           const QList<PlannedDatasource> &datasources)
{
    QStringList values{keystorePassword, driverClassForUrl(server, datasources.value(0).url),
                       server.type->validationQuery, tlsQuery, timeZone};
    for (const PlannedDatasource &datasource : datasources)
        values += {datasource.url, datasource.user, datasource.password};
    QByteArray input;
    for (const QString &value : values + QStringList(QString()))
        input += value.toUtf8().toBase64() + '\n';
    return input;
}

std::optional<QString> remedyForReply(const JdbcReply &reply)
{
    constexpr QLatin1StringView kInvalidParameterValueState{"22023"};
    if (reply.kind == JdbcReply::Kind::PasswordExpired)
        return Text::tr("The password has expired. Ask the database administrator for a new one");
    if (reply.kind == JdbcReply::Kind::UnknownService)
        return Text::tr(
            "Check the service name or the SID. `lsnrctl services` lists them on the server");
    if (reply.sqlState == kInvalidParameterValueState && reply.message.contains("TimeZone"_L1))
        return Text::tr("Install tzdata-legacy on the database server, or give the nodes a time "
                        "zone with a current name");
    return std::nullopt;
}

QList<JdbcReply> parseJdbcReplies(const QByteArray &output)
{
    QList<JdbcReply> replies;
    for (const QString &line : QString::fromUtf8(output).split(u'\n')) {
        const QStringList fields = line.split(u'\t');
        if (fields.first() == "ok"_L1)
            replies.append({JdbcReply::Kind::Connected, fields.value(1), fields.value(2),
                            fields.value(3), fields.value(4)});
        else if (fields.first() == "missing"_L1)
            replies.append({JdbcReply::Kind::DatabaseMissing});
        else if (fields.first() == "failed"_L1)
            replies.append(parseJdbcFailure(fields));
    }
    return replies;
}

} // namespace das
