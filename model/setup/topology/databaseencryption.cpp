#include "setup/topology/databaseencryption.h"

#include "base/pack/jardownloads.h"
#include "base/pack/jars.h"
#include "base/plan/tlspolicy.h"
#include "base/plan/urloptions.h"

#include <algorithm>

namespace das {

namespace {

bool isPostgres(const DatabaseType &type)
{
    return type.name == "postgresql"_L1;
}

Encryption encryptionOfPolicy(TlsPolicy policy)
{
    if (policy == TlsPolicy::EncryptIfOffered)
        return Encryption::NotKnown;
    return policy == TlsPolicy::AlwaysEncrypt ? Encryption::Encrypted : Encryption::NotEncrypted;
}

Encryption encryptionOfMySql(const QString &options, const JarInfo &driver)
{
    const Encryption ofNewDriver = encryptionOfPolicy(mySqlTlsPolicy(options));
    const Encryption ofOldDriver =
        encryptionOfPolicy(mySqlTlsPolicy(withoutUrlOption(options, u"sslMode"_s)));
    if (driver.ignoresSslMode())
        return ofOldDriver;
    return driver.isConnectorJ8OrLater() || ofNewDriver == ofOldDriver ? ofNewDriver
                                                                       : Encryption::NotKnown;
}

/// Returns those of `options` that have one of `names`. The drivers of MySQL and PostgreSQL ignore
/// a name in another case.
QString optionsSpelledAs(const QString &options, const QStringList &names)
{
    QStringList kept = options.split(u'&');
    kept.removeIf(
        [&names](const QString &option) { return !names.contains(option.section(u'=', 0, 0)); });
    return kept.join(u'&');
}

Encryption encryptionOfUrl(const QString &jdbcUrl, const JarInfo &driver)
{
    const std::optional<DatabaseUrl> url = readJdbcUrl(jdbcUrl);
    if (!url)
        return Encryption::NotKnown;
    if (isMySql(*url->type))
        return encryptionOfMySql(
            optionsSpelledAs(url->options, {u"sslMode"_s, u"useSSL"_s, u"requireSSL"_s,
                                            u"verifyServerCertificate"_s}),
            driver);
    if (isPostgres(*url->type))
        return encryptionOfPolicy(
            postgresTlsPolicy(optionsSpelledAs(url->options, {u"sslmode"_s, u"ssl"_s})));
    // Without this parameter of SQL Server's driver, the server or the driver's version decides.
    const QString encrypt =
        urlOption(QString(url->options).replace(u';', u'&'), u"encrypt"_s).toLower();
    return url->type->name == "sqlserver"_L1 && (encrypt == "true"_L1 || encrypt == "strict"_L1)
               ? Encryption::Encrypted
               : Encryption::NotKnown;
}

void demandTls(ClusterPlan &plan, const QString &name)
{
    const auto connection = std::ranges::find(plan.connections, name, &DatabaseConnection::name);
    if (connection == plan.connections.end())
        return;
    QString &options = connection->urlOptions;
    if (isPostgres(*connection->type)) {
        options = withUrlOption(options, u"sslmode=require"_s);
        return;
    }
    options =
        withUrlOption(withUrlOption(withoutUrlOption(options, u"useSSL"_s), u"sslMode=REQUIRED"_s),
                      kNoClientCertificate);
    if (!identifyJarByFileName(connection->driverJar).isConnectorJ8OrLater())
        chooseConnectorJ8(plan);
}

} // namespace

Encryption encryptionOfDatabases(const QList<ServedDatabase> &databases, const QString &driverJar)
{
    const JarInfo driver = identifyJarByFileName(driverJar);
    QList<Encryption> found;
    for (const ServedDatabase &database : databases)
        found.append(encryptionOfUrl(database.url, driver));
    if (found.contains(Encryption::NotEncrypted))
        return Encryption::NotEncrypted;
    return found.isEmpty() || found.contains(Encryption::NotKnown) ? Encryption::NotKnown
                                                                   : Encryption::Encrypted;
}

std::function<void(ClusterPlan &)> changeThatDemandsTls(const ClusterPlan &plan,
                                                        const ExternalServer &server)
{
    const auto own =
        std::ranges::find(plan.connections, server.connection, &DatabaseConnection::name);
    if (own == plan.connections.end() || !(isMySql(*own->type) || isPostgres(*own->type)) ||
        std::ranges::any_of(server.databases, &ServedDatabase::hasOwnUrl))
        return {};
    return [name = own->name](ClusterPlan &changed) { demandTls(changed, name); };
}

} // namespace das
