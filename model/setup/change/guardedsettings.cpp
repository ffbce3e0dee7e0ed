#include "setup/change/guardedsettings.h"

#include "base/pack/home.h"
#include "base/plan/databases.h"
#include "base/plan/secrets.h"
#include "base/profile/startline.h"
#include "base/support/sha256.h"
#include "setup/change/adminpassword.h"
#include "setup/change/keystorechanges.h"
#include "setup/change/settingeffects.h"
#include "setup/change/timezonesettings.h"

#include <QUrl>

#include <algorithm>

namespace das {

namespace {

const QString kSubversionPassword = u"passwords.subversion"_s;

QString shortFingerprint(const QByteArray &bytes)
{
    constexpr qsizetype kLength = 12;
    return sha256HexDigest("das-setup " + bytes).left(kLength);
}

QString asGuardedValue(const QString &text)
{
    return text.isEmpty() ? kNoGuardedValue
                          : QString::fromLatin1(QUrl::toPercentEncoding(text, ":/,@+"));
}

/// A renewed certificate has the same public key. If that key cannot be read, the whole keystore
/// stands for it.
QString fingerprintOfKey(const ProductProfile &profile, const PackSource &files)
{
    const QByteArray keystore = bytesOrEmpty(files, deployedKeystorePaths(profile).first());
    if (!isOwnKeystore(keystore))
        return kNoGuardedValue;
    const std::optional<ServerCertificate> certificate =
        inspectKeystoreCached(keystore, {}).certificate;
    return shortFingerprint(certificate ? certificate->publicKey : keystore);
}

QString fingerprintOfPassword(const ConfigValue &password)
{
    return password.text.isEmpty() ? kNoGuardedValue : shortFingerprint(password.text.toUtf8());
}

/// Returns true if the user has supplied the password of the guarded setting `name`.
bool isPasswordSupplied(const QString &name, const ClusterPlan &plan, const ChangeSet &changes)
{
    const auto isWritten = [&changes](const QString &password) {
        return comesFromUser(changes.passwords, password);
    };
    if (name == kSubversionPassword)
        return isWritten(kSvnPasswordName);
    return isWritten(databasePasswordName(name.sliced(kGuardedPasswordPrefix.size()))) ||
           std::ranges::all_of(databasePasswordNames(plan), isWritten);
}

/// Returns where the data of `source` is, without its user and the parameters of its URL.
QString placeOfData(const InstalledDatasource &source)
{
    if (isEmbeddedUrl(source.url))
        return u"embedded"_s;
    const std::optional<DatabaseUrl> url = readJdbcUrl(source.url);
    if (!url)
        return withoutUrlPassword(source.url).section(u'?', 0, 0);
    const QString port = url->port.isEmpty() ? QString::number(url->type->port) : url->port;
    QStringList parts{url->host.toLower() + u':' + port,
                      url->instance,
                      url->database,
                      url->service,
                      url->sid,
                      url->schema};
    parts.removeAll(QString());
    return parts.join(u'/');
}

} // namespace

QMap<QString, QString> readGuardedValues(const ProductProfile &profile, const ClusterPlan &plan,
                                         const PackSource &files)
{
    PackFiles settings(files, profile);
    const Home home = readHome(settings, profile);
    QString repository = readSubversionAccount(settings).value_or(Account()).url.trimmed();
    while (repository.endsWith(u'/'))
        repository.chop(1);
    QMap<QString, QString> values{
        {u"key"_s, fingerprintOfKey(profile, files)},
        {u"administrator"_s,
         hasOwnAdminPassword(settings)
             ? shortFingerprint(settings.value(u"admin.password"_s).text.toUtf8())
             : kNoGuardedValue},
        {kSubversionPassword, repository.isEmpty()
                                  ? kNoGuardedValue
                                  : fingerprintOfPassword(settings.value(u"sync.password"_s))},
        {u"repository"_s, asGuardedValue(withoutUrlPassword(repository))},
        {u"time-zone"_s, asGuardedValue(settings.value(kServerTimeZoneEditId).text.trimmed())},
        {u"domain"_s, home.isClustered
                          ? asGuardedValue(settings.value(u"clustering.domain"_s).text.trimmed())
                          : kNoGuardedValue}};
    for (const QString &key : home.datasourceNamesByDatabase.keys()) {
        const InstalledDatasource *source = home.datasourceForDatabase(key);
        if (source == nullptr)
            continue;
        values.insert(kGuardedDatabasePrefix + key, asGuardedValue(placeOfData(*source)));
        if (!isEmbeddedUrl(source->url))
            values.insert(kGuardedPasswordPrefix + key, fingerprintOfPassword(source->password));
    }
    if (recordStoreKind(settings.value(u"store.events.hbase"_s).text) == "hbase"_L1) {
        QStringList quorum = plan.eventStore.zookeeperQuorum;
        quorum.sort();
        values.insert(u"database.eventStore"_s, asGuardedValue(u"hbase:"_s + quorum.join(u',') +
                                                               plan.eventStore.znodeParent));
    }
    return values;
}

QList<GuardedSetting> findGuardedSettings(const ProductProfile &profile, const ClusterPlan &plan,
                                          const NodePlan &node, const PackSource &files,
                                          const QMap<QString, QString> &before,
                                          const NodeRecord &record, const ChangeSet &changes)
{
    const QMap<QString, QString> after =
        changes.files.isEmpty()
            ? before
            : readGuardedValues(profile, plan, withChanges(files, changes.files));
    QList<GuardedSetting> settings;
    for (const auto &[name, value] : after.asKeyValueRange()) {
        settings.append({name, before.value(name, kNoGuardedValue), value});
        // The node can have got another password since the copy was made, which this bundle would
        // reset. A new node takes its passwords from the copy of its peer.
        if (changes.startsFromCopy && name.startsWith(kGuardedPasswordPrefix) &&
            value != kNoGuardedValue &&
            (changes.isNew ? !isPasswordSupplied(name, plan, changes)
                           : value == before.value(name)))
            settings.append({u"kept-"_s + name, value, value});
    }
    const QString start = startCommandLine(profile, node, changes.areRolesSetInStartScript);
    const QString earlierStart = record.startCommand.isEmpty() ? start : record.startCommand;
    settings.append(
        {u"start"_s, shortFingerprint(earlierStart.toUtf8()), shortFingerprint(start.toUtf8())});
    return settings;
}

} // namespace das
