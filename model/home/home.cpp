#include "home/home.h"

#include "document/ciphertext.h"
#include "plan/databases.h"

#include <QRegularExpression>

#include <algorithm>

namespace das {

namespace {

const QString kEventStoreName = u"EVENT_STORE"_s;

/// Returns true if `name` can be inserted into an XPath-like condition such as [name='...']: it
/// must not be empty or contain a single quote.
bool isUsableInXmlPath(const QString &name)
{
    return !name.isEmpty() && !name.contains(u'\'');
}

void readDatasources(PackFiles &files, Home &home)
{
    static const QRegularExpression variablePattern(uR"(\A\$\{(env:|sys:)?[\w.-]+\}\z)"_s);
    for (const QString &file : files.dataSourceFiles()) {
        for (const PackElement &element :
             files.xml(file).all(u"/datasources-configuration/datasources/datasource"_s)) {
            const auto value = [&element](QStringView name) {
                return element.value(u"/definition/configuration/"_s.append(name));
            };
            const ConfigValue password = value(u"password");
            const DatasourceInfo name{element.value(u"/name"_s).text,
                                      element.value(u"/jndiConfig/name"_s).text,
                                      value(u"url").text,
                                      file.section(u'/', -1),
                                      value(u"username").text,
                                      password.alias,
                                      variablePattern.match(password.text).captured()};
            const QString type = element.value(u"/definition/@type"_s).text.trimmed();
            home.sources.append({name, type, element.place(), value(u"url"), value(u"username"),
                                 value(u"driverClassName"), value(u"maxActive")});
        }
    }
}

/// Resolves a reference by name within registry.xml, for example from a mount to its
/// remoteInstance. Finds the top-level `element` whose value at `keyPath` equals `name`, and
/// returns that element's value at `valuePath`. Returns a missing value if no element matches.
ConfigValue resolveRegistryReference(PackFiles &files, const ConfigValue &name,
                                     const QString &element, const QString &keyPath,
                                     const QString &valuePath)
{
    for (const PackElement &candidate :
         files.xml(u"registry.xml"_s).all(u"/wso2registry/"_s + element)) {
        if (name.exists && candidate.value(keyPath).text == name.text)
            return candidate.value(valuePath);
    }
    return {};
}

/// Returns the JNDI name of the datasource that the named dbConfig of registry.xml uses.
ConfigValue dataSourceOf(PackFiles &files, const ConfigValue &dbConfig)
{
    return resolveRegistryReference(files, dbConfig, u"dbConfig"_s, u"@name"_s, u"/dataSource"_s);
}

void readMounts(PackFiles &files, Home &home)
{
    for (const PackElement &element : files.xml(u"registry.xml"_s).all(u"/wso2registry/mount"_s)) {
        const ConfigValue id = element.value(u"/instanceId"_s);
        const ConfigValue cacheId =
            resolveRegistryReference(files, id, u"remoteInstance"_s, u"/id"_s, u"/cacheId"_s);
        const ConfigValue config =
            resolveRegistryReference(files, id, u"remoteInstance"_s, u"/id"_s, u"/dbConfig"_s);
        const ConfigValue jndiName = dataSourceOf(files, config);
        const DataSource *source = home.findSource(&DatasourceInfo::jndiName, jndiName.text);
        home.mounts.append(
            {element.value(u"@path"_s), id, cacheId, config, jndiName,
             source != nullptr && cacheId.text.trimmed() == source->user + u'@' + source->url});
    }
}

void readRecordStores(PackFiles &files, const ProductTraits &traits, Home &home)
{
    const auto readStore = [&](const QString &name, const QString &editId, bool existsInVersion) {
        if (existsInVersion && files.value(editId).exists)
            home.stores[name] = files.value(editId + u".dataSource"_s);
    };
    readStore(kEventStoreName, u"store.events.hbase"_s, true);
    readStore(u"EVENT_STORE_WO"_s, u"store.eventsWo.hbase"_s, traits.hasWriteOptimizedStore);
    readStore(u"INDEX_STAGING_STORE"_s, u"store.indexStaging.hbase"_s,
              traits.hasAnalyticsFileSystem);
    readStore(u"analytics-file-system"_s, u"fileSystem.hdfs"_s, traits.hasAnalyticsFileSystem);
}

void readDatasourceReferences(PackFiles &files, const ProductProfile &profile, Home &home)
{
    const ConfigValue localDbConfig = files.value(u"registry.own"_s);
    const ConfigValue localRegistrySource = dataSourceOf(files, localDbConfig);
    home.references = {
        {kLocalKey, localRegistrySource.exists ? localRegistrySource : localDbConfig},
        {u"users"_s, files.value(u"users.dataSource"_s)},
        {u"metrics"_s, files.value(u"metrics.dataSource"_s)},
        {u"processedData"_s, files.value(u"store.processed.dataSource"_s)}};
    for (const Mount &mount : QList{home.mountAt(kGovernanceMount)} + home.mounts) {
        if (mount.dataSource.exists && !home.references.contains(u"registry"_s))
            home.references[u"registry"_s] = mount.dataSource;
    }
    if (const ConfigValue config = home.mountAt(kConfigMount).dataSource;
        config.exists && config.text != home.references.value(u"registry"_s).text)
        home.references[u"configRegistry"_s] = config;
    if (recordStoreKind(files.value(u"store.events.hbase"_s).text) == "database"_L1)
        home.references[u"eventStore"_s] = home.stores.value(kEventStoreName);
    // No setting names the datasource of a database that only some products have, such as API
    // Manager's statistics. Such a datasource is found by its fixed JNDI name.
    for (const SharedDatabase &sharedDatabase : sharedDatabases()) {
        const DataSource *source =
            home.findSource(&DatasourceInfo::jndiName, sharedDatabase.jndiName);
        if (source != nullptr && !sharedDatabase.productPrefixes.front().isEmpty() &&
            sharedDatabase.existsInProduct(profile.id))
            home.references[sharedDatabase.key] = {source->jndiName, source->place, true};
    }
}

/// Reads the cluster membership settings from axis2.xml. The product uses only the first member
/// list (facts: files, repeated elements).
void readClusterMembers(PackFiles &files, Home &home)
{
    const QString scheme = files.value(u"clustering.scheme"_s).text;
    home.isClustered = files.value(u"clustering.enable"_s).text == "true"_L1;
    home.hasCustomMembership = !scheme.isEmpty() && scheme != "wka"_L1 && scheme != "multicast"_L1;
    const auto memberLists =
        files.xml(u"axis2/axis2.xml"_s).all(u"/axisconfig/clustering/members"_s);
    for (const PackElement &member :
         memberLists.isEmpty() ? memberLists : memberLists.first().all(u"/member"_s)) {
        const QString endpoint = member.value(u"/hostName"_s).text.trimmed() + u':' +
                                 member.value(u"/port"_s).text.trimmed();
        static const QRegularExpression rangeOrVariable(uR"(\$\{|\A[\d.]+\.(\d+-\d+|\*):)"_s);
        home.hasCustomMembership |=
            scheme == "wka"_L1 && rangeOrVariable.match(endpoint).hasMatch();
        home.names.members.insert(endpoint, member.place().line);
    }
    home.names.hasMemberDiscovery = home.isClustered || home.hasCustomMembership;
    home.names.address = files.value(u"clustering.host"_s).text;
    // In a container image, the node's address is 127.0.0.1 until the container starts and replaces
    // it (facts: clustering, members).
    home.names.setsAddressAtStartup =
        home.isClustered && home.hasCustomMembership && home.names.address == "127.0.0.1"_L1;
}

/// Reads the event processor's mode from event-processor.xml.
void readEventProcessorMode(PackFiles &files, Home &home)
{
    const auto isHa = [](const QString &name) { return name.toUpper() == "HA"_L1; };
    bool hasSeenHaMode = false;
    for (const PackElement &mode :
         files.xml(u"event-processor.xml"_s).all(u"/eventProcessorConfiguration/mode"_s)) {
        const QString name = mode.value(u"@name"_s).text;
        const bool isEnabled = mode.value(u"@enable"_s).text == "true"_L1;
        if (!home.processorMode.exists && (isEnabled || isHa(name)))
            home.processorMode = {isEnabled ? name : QString(), mode.place(), isEnabled};
        hasSeenHaMode |= isHa(name);
        if (isEnabled && !hasSeenHaMode && isUsableInXmlPath(name))
            home.names.modesBeforeHa.append(name);
    }
    home.isHaWorker =
        isHa(home.processorMode.text) && files.value(u"ha.worker"_s).text != "false"_L1;
    home.names.usesStorm =
        home.isClustered && home.processorMode.text.toLower() == "distributed"_L1;
    home.names.isInHa = home.isClustered && home.isHaWorker;
    home.names.isPresenter = isHa(home.processorMode.text) && !home.isHaWorker;
}

/// Records in Home::names which datasource the node uses for each database of the plan, such as
/// "users". All remaining datasources are recorded as `otherSources`.
void recordDatasourceNames(Home &home)
{
    const DataSource *localRegistrySource = home.sourceFor(kLocalKey);
    const auto recordDatasource = [&](const QString &purpose, QLatin1StringView file) {
        const DataSource *source = home.sourceFor(purpose);
        if (source == nullptr || !isUsableInXmlPath(source->name) ||
            (source == localRegistrySource && purpose != kLocalKey))
            return;
        DatasourceInfo &name = home.names.sources[purpose] =
            static_cast<const DatasourceInfo &>(*source);
        if (name.file == file)
            name.file.clear();
    };
    recordDatasource(kLocalKey, "master-datasources.xml"_L1);
    for (const SharedDatabase &sharedDatabase : sharedDatabases())
        recordDatasource(sharedDatabase.key, sharedDatabase.datasourceFile);
    const QList<DatasourceInfo> assignedSources = home.names.sources.values();
    for (const DataSource &source : std::as_const(home.sources)) {
        if (std::ranges::count(assignedSources, source.name, &DatasourceInfo::name) == 0)
            home.names.otherSources.append(source);
    }
}

/// Records in Home::names which remoteInstance and dbConfig elements of registry.xml are used by
/// the mounts /_system/governance and /_system/config.
void recordRegistryNames(Home &home)
{
    const auto isResolved = [](const Mount &mount) {
        return mount.dataSource.exists && isUsableInXmlPath(mount.instance.text) &&
               isUsableInXmlPath(mount.dbConfig.text);
    };
    const Mount governance = home.mountAt(kGovernanceMount);
    const Mount config = home.mountAt(kConfigMount);
    const bool hasSeparateConfigDatabase =
        governance.dataSource.exists && config.dataSource.text != governance.dataSource.text;
    HomeNames &names = home.names;
    if (isResolved(governance))
        names.registry = {governance.instance.text, governance.dbConfig.text,
                          governance.hasExpectedCacheId};
    if (isResolved(config) && hasSeparateConfigDatabase)
        names.configRegistry = {config.instance.text, config.dbConfig.text,
                                config.hasExpectedCacheId};
    names.configMountInstance =
        isResolved(config) && !hasSeparateConfigDatabase ? config.instance.text : names.registry.id;
}

/// Records in Home::names the names of the HBase and HDFS datasources. Also lists the record stores
/// that have their own external datasource, so that a deployment leaves them unchanged.
void collectRecordStoreNames(Home &home)
{
    const DataSource *eventSource =
        home.findSource(&DatasourceInfo::name, home.stores.value(kEventStoreName).text);
    if (eventSource != nullptr && eventSource->type == "HBASE"_L1 &&
        isUsableInXmlPath(eventSource->name))
        home.names.hbaseSource = eventSource->name;
    for (const auto &[store, reference] : home.stores.asKeyValueRange()) {
        const DataSource *source = home.findSource(&DatasourceInfo::name, reference.text);
        if (source == nullptr || source == eventSource || isEmbeddedUrl(source->url))
            continue;
        if (source->type == "HDFS"_L1 && isUsableInXmlPath(source->name))
            home.names.hdfsSource = source->name;
        else if (eventSource == nullptr || source->url.isEmpty() || source->url != eventSource->url)
            home.names.preservedStores.insert(store);
    }
}

} // namespace

const DataSource *Home::findSource(QString DatasourceInfo::*key, const QString &name) const
{
    const auto found = std::ranges::find(sources, name, key);
    return name.isEmpty() || found == sources.end() ? nullptr : &*found;
}

const DataSource *Home::sourceFor(const QString &purpose) const
{
    const bool isStore = purpose == "processedData"_L1 || purpose == "eventStore"_L1;
    return findSource(isStore ? &DatasourceInfo::name : &DatasourceInfo::jndiName,
                      references.value(purpose).text);
}

Mount Home::mountAt(const QString &path) const
{
    const auto found = std::ranges::find_if(
        mounts, [&path](const Mount &mount) { return mount.path.text == path; });
    return found == mounts.end() ? Mount() : *found;
}

// The class name is deliberately not trimmed, because the WSO2 server does not trim it either
// (facts: files, values).
QString recordStoreKind(const QString &implementation)
{
    if (implementation.endsWith(".RDBMSAnalyticsRecordStore"_L1))
        return u"database"_s;
    return implementation.endsWith(".HBaseAnalyticsRecordStore"_L1) ? u"hbase"_s : implementation;
}

Home readHome(PackFiles &files, const ProductProfile &profile)
{
    Home home;
    home.names = stockNames(profile);
    readDatasources(files, home);
    readMounts(files, home);
    readRecordStores(files, profile.traits, home);
    readDatasourceReferences(files, profile, home);
    readClusterMembers(files, home);
    readEventProcessorMode(files, home);
    recordDatasourceNames(home);
    recordRegistryNames(home);
    collectRecordStoreNames(home);
    if (const ConfigValue count = files.value(u"tasks.serverCount"_s); count.exists)
        home.names.taskServerCount = count.text.toInt();
    if (home.isClustered && files.value(u"spark.master"_s).text == "local"_L1)
        home.names.sparkMaster = u"local"_s;
    const QString offset = files.value(u"launcher.offset"_s).text;
    home.names.hasOffsetOption = offset == QString::number(offset.toInt());
    home.names.hasSvnAlias = files.value(u"vault.sync"_s).exists;
    const QString cipherTextPath = profile.configuration + u"/security/cipher-text.properties"_s;
    const PackDocument &cipherTextFile =
        files.document(cipherTextPath, DocumentKind::CipherText, true);
    home.names.isVaultEncrypted = isEncrypted(cipherTextFile.source);
    return home;
}

} // namespace das
