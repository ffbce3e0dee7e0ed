#include "setup/change/nodesettings.h"

#include "base/document/secretvalues.h"
#include "base/pack/home.h"
#include "base/plan/databases.h"
#include "base/plan/hdfs.h"
#include "base/plan/planvalues.h"
#include "base/plan/pooloptions.h"
#include "base/plan/storedplan.h"
#include "base/profile/startline.h"
#include "base/support/languages.h"
#include "base/support/sha256.h"
#include "setup/change/adminpassword.h"
#include "setup/change/keystorechanges.h"
#include "setup/change/secretchoice.h"
#include "setup/change/settingeffects.h"
#include "setup/change/settingrisks.h"

#include <QMutex>

#include <algorithm>

namespace das {

namespace {

using SettingKind = RecordedSetting::Kind;

/// The value of a password that the files have only as an alias of Secure Vault.
const QString kVaultValue = u"vault"_s;

/// Returns the English name that a review has for the setting `planKey`. The keys of a node begin
/// with "node/", and those of a connection with "connection/".
QString labelOfPlanKey(const QString &planKey)
{
    static const QHash<QString, QString> labels = [] {
        const EnglishTextScope english;
        QHash<QString, QString> byKey;
        for (const PlanValue &value : allPlanValues({}))
            byKey.insert(value.key, settingTitle(*value.setting));
        for (const Setting &setting : settingDescriptions<NodePlan>())
            byKey.insert(u"node/"_s + setting.key, settingTitle(setting));
        for (const Setting &setting : settingDescriptions<DatabaseConnection>())
            byKey.insert(u"connection/"_s + setting.key, settingTitle(setting));
        return byKey;
    }();
    return labels.value(planKey, planKey);
}

QString fingerprintOfPassword(const ConfigValue &password)
{
    return password.alias.isEmpty() ? sha256HexDigest(password.text.toUtf8()) : kVaultValue;
}

/// Returns where the data of `source` is, without its user and the parameters of its URL.
QString placeOfData(const InstalledDatasource &source)
{
    if (isEmbeddedUrl(source.url))
        return u"embedded"_s;
    const std::optional<DatabaseUrl> url = readJdbcUrl(source.url);
    if (!url)
        return withPasswordsMasked(withoutUrlPassword(source.url).section(u'?', 0, 0));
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

QString parametersOfUrl(const QString &jdbcUrl)
{
    const std::optional<DatabaseUrl> url = readJdbcUrl(jdbcUrl);
    return withPasswordsMasked(url ? url->options : withoutUrlPassword(jdbcUrl).section(u'?', 1));
}

/// Returns the keys of all databases that a plan can have, in alphabetical order.
QStringList allDatabaseKeys()
{
    QStringList keys{kLocalRegistryJsonKey};
    for (const SharedDatabase &database : sharedDatabases())
        keys.append(database.key);
    keys.sort();
    return keys;
}

/// Collects the settings of one version of a node's files.
class NodeSettingsReader {
public:
    NodeSettingsReader(const ProductProfile &profile, const PackSource &pack)
        : m_profile(profile),
          m_pack(pack),
          m_files(pack, profile),
          m_home(readHome(m_files, profile)),
          m_variables{.texts = {{u"hbase.source"_s, m_home.names.hbaseDatasourceName},
                                {u"hdfs.source"_s, m_home.names.hdfsDatasourceName},
                                {u"hdfs.urlProperty"_s, m_home.names.hdfsUrlProperty}}}
    {
    }

    QList<RecordedSetting> read()
    {
        const EnglishTextScope english;
        addPlainSettings();
        addClusterSettings();
        addEventStore();
        addDatabases();
        addSubversion();
        addAdministrator();
        addClusterPassword();
        addKey();
        return m_settings;
    }

private:
    void add(RecordedSetting setting)
    {
        if (setting.label.isEmpty())
            setting.label = labelOfPlanKey(setting.name);
        if (setting.after.isEmpty())
            setting.after = kNoSettingValue;
        m_settings.append(setting);
    }

    /// Returns nullptr if the product lacks the edit.
    const EditRule *findRule(const char *editId) const
    {
        const auto rule =
            std::ranges::find_if(m_profile.settingRules, [editId](const EditRule &row) {
                return row.op.id == QLatin1StringView(editId);
            });
        return rule == m_profile.settingRules.end() ? nullptr : &*rule;
    }

    QString fileOf(const char *editId) const
    {
        const EditRule *rule = findRule(editId);
        return rule == nullptr ? QString() : rule->path;
    }

    /// Returns the value at the place of an edit, or an empty string if the server ignores it.
    QString valueOf(const char *editId)
    {
        const EditRule *rule = findRule(editId);
        return rule == nullptr ? QString() : valueOf(*rule);
    }

    QString valueOf(const EditRule &rule)
    {
        if ((rule.feature == Feature::Clustering && !m_home.isClustered) ||
            (rule.feature == Feature::HaMode && !m_home.isHaWorker) ||
            (rule.feature == Feature::Synchronizer && !readSubversionAccount(m_files)))
            return {};
        return m_files.value(rule, m_variables).text.trimmed();
    }

    void addPlainSettings()
    {
        static const QMap<QString, QString> wordsForFlags{{u"true"_s, u"on"_s},
                                                          {u"false"_s, u"off"_s}};
        for (const EditRule &rule : m_profile.settingRules) {
            if (rule.settingName.isEmpty())
                continue;
            const QString value = valueOf(rule);
            add({.name = rule.settingName,
                 .after = wordsForFlags.value(value, value),
                 .label = rule.settingLabel,
                 .restartNeed = rule.op.restartNeed,
                 .risk = rule.risk,
                 .file = rule.path});
        }
    }

    void addClusterSettings()
    {
        QStringList members = m_home.isClustered ? m_home.names.members.keys() : QStringList();
        members.sort();
        add({.name = u"cluster/wellKnownMembers"_s,
             .after = members.join(u", "_s),
             .restartNeed = RestartNeed::None,
             .file = fileOf("clustering.members")});
        add({.name = u"eventProcessor/mode"_s,
             .after = m_home.eventProcessorMode.text,
             .label = u"Mode of event processing"_s,
             .file = fileOf("ha.on")});
        const QString mount = valueOf("registry.mount.governance.kind");
        add({.name = u"registry/mount"_s,
             .after = mount == "true"_L1 ? kReplacingMountValue : mount,
             .restartNeed = RestartNeed::None,
             .risk = kRegistryLossRisk,
             .file = fileOf("registry.mount.governance.kind")});
    }

    void addEventStore()
    {
        add({.name = u"eventStore/keepDays"_s,
             .after = m_home.names.isEventPurgingEnabled ? valueOf("purging.days") : u"forever"_s,
             .risk = kPurgingRisk,
             .file = fileOf("purging.days")});
        QStringList categories;
        for (const char *editId : {"store.events.innoDb", "store.eventsWo.innoDb",
                                   "store.processed.innoDb", "fileSystem.innoDb"})
            categories.append(valueOf(editId));
        categories.removeAll(QString());
        categories.removeDuplicates();
        add({.name = u"eventStore/innoDb"_s,
             .after = categories.join(u", "_s),
             .label = u"Kinds of tables"_s,
             .file = fileOf("store.events.innoDb")});
        add({.name = u"eventStore/nameNodes"_s,
             .after = nameNodesIn(m_home.names.hdfsProperties).join(u", "_s)});
        if (recordStoreKind(m_files.value(u"store.events.hbase"_s).text) != "hbase"_L1)
            return;
        QStringList quorum = valueOf("hbaseDb.quorum").remove(u' ').split(u',');
        quorum.sort();
        addPlace(u"eventStore"_s,
                 u"hbase:%1:%2%3"_s.arg(quorum.join(u','), valueOf("hbaseDb.clientPort"),
                                        valueOf("hbaseDb.znodeParent")));
    }

    void addPlace(const QString &databaseKey, const QString &place)
    {
        const QString name = u"databases/%1/place"_s.arg(databaseKey);
        if (findSetting(m_settings, name) != nullptr)
            return; // HBase has the events, and not the datasource of the same key.
        add({.name = name,
             .after = place,
             .label = u"Database (%1)"_s.arg(databaseTitle(databaseKey)),
             .risk = kDataLeftBehindRisk});
    }

    QString poolSettingsOf(const InstalledDatasource &source)
    {
        QStringList settings;
        for (const ConfigElement &element :
             m_files.xmlDocument(u"datasources/"_s + source.file)
                 .findAll(u"/datasources-configuration/datasources/datasource"_s)) {
            if (element.value(u"/name"_s).text != source.name)
                continue;
            for (const QString &name : poolOptionPrototypes().keys()) {
                const ConfigValue value = element.value(u"/definition/configuration/"_s + name);
                if (value.exists)
                    settings.append(name + u'=' + value.text.trimmed());
            }
        }
        return settings.join(u' ');
    }

    /// Adds `setting` for each database in `valueByKey`. Its label names the database only if the
    /// values differ, because node.sh prints equal lines once.
    void addForDatabases(const RecordedSetting &setting, const QMap<QString, QString> &valueByKey)
    {
        const QStringList values = valueByKey.values();
        for (const QString &key : allDatabaseKeys()) {
            const QString value = valueByKey.value(key);
            RecordedSetting own = setting;
            own.name = u"databases/%1/%2"_s.arg(key, setting.name);
            own.after = value;
            if (values.count(value) != values.size())
                own.label += u" (%1)"_s.arg(databaseTitle(key));
            add(own);
        }
    }

    void addDatabases()
    {
        QMap<QString, QString> users;
        QMap<QString, QString> passwords;
        QMap<QString, QString> parameters;
        QMap<QString, QString> driverClasses;
        QMap<QString, QString> pools;
        for (const QString &key : allDatabaseKeys()) {
            const InstalledDatasource *source = m_home.datasourceForDatabase(key);
            addPlace(key, source == nullptr ? QString() : placeOfData(*source));
            if (source == nullptr || isEmbeddedUrl(source->url))
                continue;
            const bool hasPasswordInUrl =
                readJdbcUrl(source->url).value_or(DatabaseUrl()).urlContainedPassword;
            users[key] = effectiveUser(source->url, source->user);
            passwords[key] =
                fingerprintOfPassword(hasPasswordInUrl ? source->urlValue : source->password);
            parameters[key] = parametersOfUrl(source->url);
            driverClasses[key] = source->driver.text.trimmed();
            pools[key] = poolSettingsOf(*source);
        }
        const auto ofConnection = [](const QString &key) {
            return RecordedSetting{.name = key, .label = labelOfPlanKey(u"connection/"_s + key)};
        };
        addForDatabases(ofConnection(u"user"_s), users);
        addForDatabases({.name = u"password"_s,
                         .label = u"Database password"_s,
                         .kind = SettingKind::Password,
                         .risk = kServicePasswordRisk},
                        passwords);
        addForDatabases(ofConnection(u"urlOptions"_s), parameters);
        addForDatabases(ofConnection(u"driverClass"_s), driverClasses);
        addForDatabases(ofConnection(u"pool"_s), pools);
    }

    void addSubversion()
    {
        QString url = valueOf("sync.url");
        while (url.endsWith(u'/'))
            url.chop(1);
        add({.name = u"deploymentSync/url"_s,
             .after = withoutUrlPassword(url),
             .risk = kRepositoryRisk,
             .file = fileOf("sync.url")});
        add({.name = u"deploymentSync/password"_s,
             .after = url.isEmpty() ? QString()
                                    : fingerprintOfPassword(m_files.value(u"sync.password"_s)),
             .label = u"Subversion password"_s,
             .kind = SettingKind::Password,
             .risk = kServicePasswordRisk,
             .file = fileOf("sync.password")});
    }

    void addAdministrator()
    {
        add({.name = u"security/administrator"_s,
             .after = hasOwnAdminPassword(m_files)
                          ? fingerprintOfPassword(m_files.value(u"admin.password"_s))
                          : kDefaultSettingValue,
             .label = u"Administrator's password"_s,
             .kind = SettingKind::Password,
             .restartNeed = RestartNeed::None,
             .risk = kAdminPasswordRisk,
             .file = fileOf("admin.password")});
    }

    void addClusterPassword()
    {
        add({.name = u"security/clusterPassword"_s,
             .after = hasClusterPassword(m_files)
                          ? fingerprintOfPassword(m_files.value(u"members.password"_s))
                          : QString(),
             .label = u"Cluster password"_s,
             .kind = SettingKind::Password,
             .restartNeed = RestartNeed::AllServersTogether,
             .risk = kClusterPasswordRisk,
             .file = fileOf("members.password")});
    }

    /// Adds the key that the server uses. A renewed certificate has the same public key, and the
    /// same signing key if it has one, because the publishers trust that. A keystore
    /// that cannot be read, or has an own key beside WSO2's, is known only by its bytes, and one
    /// outside the folder by its location.
    void addKey()
    {
        const QString location = m_files.value(u"keystore.location"_s).text.trimmed();
        const QString path = relativeKeystorePath(m_profile, location);
        const QByteArray keystore = path.isEmpty() ? QByteArray() : bytesOrEmpty(m_pack, path);
        std::optional<ServerCertificate> certificate =
            inspectKeystoreCached(keystore, {}, valueOf("keystore.alias")).certificate;
        if (!certificate)
            certificate = inspectKeystoreCached(keystore, {}).certificate;
        QString key = kDefaultSettingValue;
        if (certificate && !certificate->isWso2Default)
            key = sha256HexDigest(certificate->publicKey + (certificate->isIssuedBySigningKey()
                                                                ? certificate->issuer
                                                                : QByteArray()));
        else if (isOwnKeystore(keystore))
            key = sha256HexDigest(keystore);
        else if (!certificate && path != deployedKeystorePaths(m_profile).first())
            key = sha256HexDigest(location.toUtf8());
        add({.name = u"security/key"_s,
             .after = key,
             .label = u"Key"_s,
             .kind = SettingKind::Key,
             .risk = kKeyRisk,
             .file = path});
        add({.name = u"security/certificate"_s,
             .after = certificate ? sha256HexDigest(certificate->der) : QString(),
             .label = u"Certificate"_s,
             .kind = SettingKind::Key,
             .file = path});
        const ConfigValue password = m_files.value(u"keystore.password"_s);
        add({.name = u"security/keystorePassword"_s,
             .after = !password.exists || password.text == kDefaultKeystorePassword
                          ? kDefaultSettingValue
                          : fingerprintOfPassword(password),
             .label = u"Keystore password"_s,
             .kind = SettingKind::Password,
             .file = fileOf("keystore.password")});
    }

    const ProductProfile &m_profile;
    const PackSource &m_pack;
    PackFiles m_files;
    Home m_home;
    TemplateVariables m_variables;
    QList<RecordedSetting> m_settings;
};

/// Returns the settings that only the record has, because they are in no file of the product.
QList<RecordedSetting> settingsOfStart(const ProductProfile &profile, const ClusterPlan &plan,
                                       const NodePlan &node, const ChangeSet &changes)
{
    const QString javaHome = node.javaHome.isEmpty() ? plan.cluster.javaHome : node.javaHome;
    return {{.name = u"node/roles"_s,
             .after = roleNames(node.roles).join(u", "_s),
             .label = labelOfPlanKey(u"node/roles"_s)},
            {.name = u"node/start"_s,
             .after = startCommandLine(profile, node, changes.areRolesSetInStartScript),
             .label = u"Start command"_s},
            {.name = u"node/javaHome"_s,
             .after = javaHome.isEmpty() ? kNoSettingValue : javaHome,
             .label = labelOfPlanKey(u"node/javaHome"_s),
             .restartNeed = RestartNeed::None},
            {.name = u"security/privateFiles"_s,
             .after = plan.security.hasPrivateFiles ? u"on"_s : kNoSettingValue,
             .label = labelOfPlanKey(u"security/privateFiles"_s),
             .restartNeed = RestartNeed::None}};
}

QString slowHash(const QString &fastHash, const QString &domain)
{
    constexpr int kIterationCount = 20'000;
    constexpr int kByteCount = 16;
    static QMutex mutex;
    static QHash<QString, QString> cache;
    const QMutexLocker locker(&mutex);
    QString &hash = cache[fastHash + domain];
    if (hash.isEmpty())
        hash = slowHexDigest(fastHash.toLatin1(), domain.toUtf8(), kIterationCount, kByteCount);
    return hash;
}

} // namespace

QList<RecordedSetting> readNodeSettings(const ProductProfile &profile, const PackSource &files)
{
    return NodeSettingsReader(profile, files).read();
}

QList<RecordedSetting> findNodeSettings(const ProductProfile &profile, const ClusterPlan &plan,
                                        const NodePlan &node, const PackSource &files,
                                        const QList<RecordedSetting> &before,
                                        const NodeRecord &record, const ChangeSet &changes)
{
    QList<RecordedSetting> settings = settingsOfStart(profile, plan, node, changes);
    for (RecordedSetting &setting : settings) {
        const RecordedSetting *recorded = findSetting(record.settings, setting.name);
        setting.before = recorded == nullptr ? setting.after : recorded->after;
    }
    settings += withEarlierValues(
        changes.files.isEmpty() ? before
                                : readNodeSettings(profile, withChanges(files, changes.files)),
        before);
    for (const NodeLibrary &library : changes.drivers.libraries) {
        const QString name = library.path.section(u'/', -1);
        settings.append({.name = u"jars/"_s + library.id,
                         .before = name,
                         .after = name,
                         .label = library.label,
                         .kind = SettingKind::Jar,
                         .risk = kJarRisk,
                         .file = library.pattern});
    }
    return settings;
}

QList<RecordedSetting> withSlowHashes(QList<RecordedSetting> settings, const QString &domain)
{
    static const QStringList words{kNoSettingValue, kDefaultSettingValue, kVaultValue};
    for (RecordedSetting &setting : settings) {
        for (QString *value : {&setting.before, &setting.after}) {
            if (setting.kind == SettingKind::Password && !words.contains(*value))
                *value = slowHash(*value, domain);
        }
    }
    return settings;
}

QString passwordNameOfSetting(const QString &name)
{
    static const QHash<QString, QString> names = [] {
        QHash<QString, QString> bySetting{{u"deploymentSync/password"_s, kSvnPasswordName},
                                          {u"security/administrator"_s, kAdminPasswordName},
                                          {u"security/clusterPassword"_s, kClusterPasswordName},
                                          {u"security/keystorePassword"_s, kKeystorePasswordName}};
        for (const QString &key : allDatabaseKeys())
            bySetting.insert(u"databases/%1/password"_s.arg(key), kDatabasePasswordName);
        return bySetting;
    }();
    return names.value(name);
}

QString databaseKeyOfSetting(const QString &name)
{
    return name.section(u'/', 1, 1);
}

} // namespace das
