#include "base/pack/home.h"

#include "base/plan/databases.h"
#include "base/profile/poolsettings.h"

#include <QRegularExpression>

#include <algorithm>

namespace das {

namespace {

const QString kEventStoreName = u"EVENT_STORE"_s;

/// Returns true if `name` is not empty and has no single quote, so that it can be used in an
/// XPath-like condition such as [name='...'].
bool isUsableInXmlPath(const QString &name)
{
    return !name.isEmpty() && !name.contains(u'\'');
}

void readDatasources(PackFiles &files, Home &home)
{
    static const QRegularExpression variableReferencePattern(uR"(\A\$\{(env:|sys:)?[\w.-]+\}\z)"_s);
    for (const QString &file : files.datasourceFiles()) {
        for (const ConfigElement &element : files.xmlDocument(file).findAll(
                 u"/datasources-configuration/datasources/datasource"_s)) {
            const auto datasourceProperty = [&element](QStringView name) {
                return element.value(u"/definition/configuration/"_s.append(name));
            };
            const ConfigValue password = datasourceProperty(u"password");
            const DatasourceInfo info{element.value(u"/name"_s).text,
                                      element.value(u"/jndiConfig/name"_s).text,
                                      datasourceProperty(u"url").text,
                                      file.section(u'/', -1),
                                      datasourceProperty(u"username").text,
                                      password.alias,
                                      variableReferencePattern.match(password.text).captured(),
                                      readPoolSettings(element)};
            const QString type = element.value(u"/definition/@type"_s).text.trimmed();
            home.datasources.append({info, type, element.place(), datasourceProperty(u"url"),
                                     datasourceProperty(u"username"),
                                     datasourceProperty(u"driverClassName"),
                                     datasourceProperty(u"maxActive"), password});
        }
    }
}

/// Looks up a value in registry.xml, for example the cacheId of the remoteInstance with a given ID.
///
/// Finds the top-level element with the tag `element` whose value at `keyXmlPath` equals `name`.
/// Returns that element's value at `resultXmlPath`, or an empty ConfigValue if no element matches.
ConfigValue resolveRegistryReference(PackFiles &files, const ConfigValue &name,
                                     const QString &element, const QString &keyXmlPath,
                                     const QString &resultXmlPath)
{
    for (const ConfigElement &candidate :
         files.xmlDocument(u"registry.xml"_s).findAll(u"/wso2registry/"_s + element)) {
        if (name.exists && candidate.value(keyXmlPath).text == name.text)
            return candidate.value(resultXmlPath);
    }
    return {};
}

/// Looks up the <dbConfig> element with the given name in registry.xml, and returns the JNDI name
/// of its datasource.
ConfigValue lookUpRegistryJndiName(PackFiles &files, const ConfigValue &dbConfig)
{
    return resolveRegistryReference(files, dbConfig, u"dbConfig"_s, u"@name"_s, u"/dataSource"_s);
}

void readRegistryMounts(PackFiles &files, Home &home)
{
    for (const ConfigElement &element :
         files.xmlDocument(u"registry.xml"_s).findAll(u"/wso2registry/mount"_s)) {
        const ConfigValue id = element.value(u"/instanceId"_s);
        const ConfigValue cacheId =
            resolveRegistryReference(files, id, u"remoteInstance"_s, u"/id"_s, u"/cacheId"_s);
        const ConfigValue dbConfig =
            resolveRegistryReference(files, id, u"remoteInstance"_s, u"/id"_s, u"/dbConfig"_s);
        const ConfigValue jndiName = lookUpRegistryJndiName(files, dbConfig);
        const InstalledDatasource *source =
            home.findDatasource(&DatasourceInfo::jndiName, jndiName.text);
        home.mounts.append(
            {element.value(u"@path"_s), id, cacheId, dbConfig, jndiName,
             source != nullptr && cacheId.text.trimmed() == source->user + u'@' + source->url});
    }
}

void readRecordStores(PackFiles &files, const ProductTraits &traits, Home &home)
{
    const auto readStoreDatasourceName = [&](const QString &name, const QString &settingId,
                                             bool productHasStore) {
        if (productHasStore && files.value(settingId).exists)
            home.datasourceNamesByStore[name] = files.value(settingId + u".dataSource"_s);
    };
    readStoreDatasourceName(kEventStoreName, u"store.events.hbase"_s, true);
    readStoreDatasourceName(u"EVENT_STORE_WO"_s, u"store.eventsWo.hbase"_s,
                            traits.hasWriteOptimizedStore);
    readStoreDatasourceName(u"INDEX_STAGING_STORE"_s, u"store.indexStaging.hbase"_s,
                            traits.hasAnalyticsFileSystem);
    readStoreDatasourceName(u"analytics-file-system"_s, u"fileSystem.hdfs"_s,
                            traits.hasAnalyticsFileSystem);
}

void readDatasourceReferences(PackFiles &files, const ProductProfile &profile, Home &home)
{
    const ConfigValue localRegistryDbConfigName = files.value(u"registry.own"_s);
    const ConfigValue localRegistryDatasource =
        lookUpRegistryJndiName(files, localRegistryDbConfigName);
    home.datasourceNamesByDatabase = {
        {kLocalRegistryJsonKey,
         localRegistryDatasource.exists ? localRegistryDatasource : localRegistryDbConfigName},
        {u"users"_s, files.value(u"users.dataSource"_s)},
        {u"metrics"_s, files.value(u"metrics.dataSource"_s)},
        {u"processedData"_s, files.value(u"store.processed.dataSource"_s)}};
    for (const RegistryMount &mount : QList{home.mountAt(kGovernanceMountPath)} + home.mounts) {
        if (mount.dataSource.exists && !home.datasourceNamesByDatabase.contains(u"registry"_s))
            home.datasourceNamesByDatabase[u"registry"_s] = mount.dataSource;
    }
    if (const ConfigValue configRegistryDatasource = home.mountAt(kConfigMountPath).dataSource;
        configRegistryDatasource.exists &&
        configRegistryDatasource.text != home.datasourceNamesByDatabase.value(u"registry"_s).text)
        home.datasourceNamesByDatabase[u"configRegistry"_s] = configRegistryDatasource;
    if (recordStoreKind(files.value(u"store.events.hbase"_s).text) == "database"_L1)
        home.datasourceNamesByDatabase[u"eventStore"_s] =
            home.datasourceNamesByStore.value(kEventStoreName);
    // Some databases exist only in certain products, such as API Manager's statistics database.
    // No configuration setting refers to their datasources, so look them up by JNDI name.
    for (const SharedDatabase &sharedDatabase : sharedDatabases()) {
        const InstalledDatasource *source =
            home.findDatasource(&DatasourceInfo::jndiName, sharedDatabase.jndiName);
        if (source != nullptr && sharedDatabase.onlyIn &&
            sharedDatabase.existsInProduct(profile.id))
            home.datasourceNamesByDatabase[sharedDatabase.key] = {source->jndiName, source->place,
                                                                  true};
    }
}

/// Reads the cluster membership settings from axis2.xml. If the file has several <members>
/// elements, only the first is read, because the WSO2 server ignores the others
/// (facts: files, repeated elements).
void readClusterMembers(PackFiles &files, Home &home)
{
    const QString scheme = files.value(u"clustering.scheme"_s).text;
    home.isClustered = files.value(u"clustering.enable"_s).text == "true"_L1;
    home.hasCustomMemberDiscovery =
        !scheme.isEmpty() && scheme != "wka"_L1 && scheme != "multicast"_L1;
    const auto memberListElements =
        files.xmlDocument(u"axis2/axis2.xml"_s).findAll(u"/axisconfig/clustering/members"_s);
    for (const ConfigElement &member : memberListElements.isEmpty()
                                           ? memberListElements
                                           : memberListElements.first().findAll(u"/member"_s)) {
        const QString endpoint = member.value(u"/hostName"_s).text.trimmed() + u':' +
                                 member.value(u"/port"_s).text.trimmed();
        static const QRegularExpression ipRangeOrVariablePattern(
            uR"(\$\{|\A[\d.]+\.(\d+-\d+|\*):)"_s);
        home.hasCustomMemberDiscovery |=
            scheme == "wka"_L1 && ipRangeOrVariablePattern.match(endpoint).hasMatch();
        home.names.members.insert(endpoint, member.place().line);
    }
    home.names.isClusterMembershipConfigured = home.isClustered || home.hasCustomMemberDiscovery;
    home.names.address = files.value(u"clustering.host"_s).text;
    // Container images use 127.0.0.1 as a placeholder for the cluster address, and replace it with
    // the real address when the container starts (facts: clustering, members).
    home.names.isLocalMemberHostPlaceholder =
        home.isClustered && home.hasCustomMemberDiscovery && home.names.address == "127.0.0.1"_L1;
}

/// Reads the event processor's mode from event-processor.xml.
void readEventProcessorMode(PackFiles &files, Home &home)
{
    const auto isHighAvailabilityMode = [](const QString &name) {
        return name.toUpper() == "HA"_L1;
    };
    bool hasSeenHaModeElement = false;
    for (const ConfigElement &mode : files.xmlDocument(u"event-processor.xml"_s)
                                         .findAll(u"/eventProcessorConfiguration/mode"_s)) {
        const QString name = mode.value(u"@name"_s).text;
        const bool isModeEnabled = mode.value(u"@enable"_s).text == "true"_L1;
        if (!home.eventProcessorMode.exists && (isModeEnabled || isHighAvailabilityMode(name)))
            home.eventProcessorMode = {isModeEnabled ? name : QString(), mode.place(),
                                       isModeEnabled};
        hasSeenHaModeElement |= isHighAvailabilityMode(name);
        if (isModeEnabled && !hasSeenHaModeElement && isUsableInXmlPath(name))
            home.names.modesOverridingHighAvailability.append(name);
    }
    home.isHaWorker = isHighAvailabilityMode(home.eventProcessorMode.text) &&
                      files.value(u"ha.worker"_s).text != "false"_L1;
    home.names.usesStorm =
        home.isClustered && home.eventProcessorMode.text.toLower() == "distributed"_L1;
    home.names.isHighAvailabilityWorker = home.isClustered && home.isHaWorker;
    home.names.isPresenter =
        isHighAvailabilityMode(home.eventProcessorMode.text) && !home.isHaWorker;
    static const QRegularExpression unreachableAddress(
        uR"(\A([0.:\[\]]*|\*|127\..*|\[?[0:]*:1\]?|localhost(\..*)?)\z)"_s,
        QRegularExpression::CaseInsensitiveOption);
    for (const QString &id : home.isHaWorker ? kHaAddressEditIds : QStringList()) {
        if (const QString address = files.value(id).text;
            !address.trimmed().contains(unreachableAddress))
            home.names.haAddresses.insert(id, address);
    }
}

void readEventPurgingSettings(PackFiles &files, Home &home)
{
    home.names.isEventPurgingEnabled = files.value(u"purging.enabled"_s).text == "true"_L1;
    for (const ConfigElement &table :
         files.xmlDocument(u"analytics/analytics-config.xml"_s)
             .findAll(u"/analytics-dataservice-configuration/analytics-data-purging/"
                      "purge-include-tables/table"_s))
        home.names.purgedTables.append(table.document->index.element(table.id).text);
    home.names.purgedTables.removeAll(QString());
}

/// Stores in `home.names` which datasource the node uses for each database, such as the user
/// database. Datasources that belong to none of these databases are stored as custom datasources.
void collectDatasourceNames(const QString &product, Home &home)
{
    const InstalledDatasource *localRegistryDatasource =
        home.datasourceForDatabase(kLocalRegistryJsonKey);
    const auto rememberDatasourceName = [&](const QString &databaseKey, QLatin1StringView file) {
        const InstalledDatasource *source = home.datasourceForDatabase(databaseKey);
        if (source == nullptr || !isUsableInXmlPath(source->name) ||
            (source == localRegistryDatasource && databaseKey != kLocalRegistryJsonKey))
            return;
        DatasourceInfo &info = home.names.datasourcesByDatabaseKey[databaseKey] =
            static_cast<const DatasourceInfo &>(*source);
        if (info.file == file)
            info.file.clear();
    };
    rememberDatasourceName(kLocalRegistryJsonKey, "master-datasources.xml"_L1);
    for (const SharedDatabase &sharedDatabase : sharedDatabases())
        rememberDatasourceName(sharedDatabase.key, sharedDatabase.datasourceFileIn(product));
    const QList<DatasourceInfo> datasourcesOfKnownDatabases =
        home.names.datasourcesByDatabaseKey.values();
    for (const InstalledDatasource &source : std::as_const(home.datasources)) {
        if (std::ranges::count(datasourcesOfKnownDatabases, source.name, &DatasourceInfo::name) ==
            0)
            home.names.customDatasources.append(source);
    }
}

/// Stores the IDs of the <remoteInstance> elements and the names of the <dbConfig> elements of
/// registry.xml in `home.names`, so that a deployment does not rename them.
void collectRegistryElementNames(Home &home)
{
    const auto hasUsableDatasource = [](const RegistryMount &mount) {
        return mount.dataSource.exists && isUsableInXmlPath(mount.remoteInstanceId.text) &&
               isUsableInXmlPath(mount.dbConfig.text);
    };
    const RegistryMount governanceMount = home.mountAt(kGovernanceMountPath);
    const RegistryMount configMount = home.mountAt(kConfigMountPath);
    const bool hasSeparateConfigDatabase =
        governanceMount.dataSource.exists &&
        configMount.dataSource.text != governanceMount.dataSource.text;
    InstalledSettings &names = home.names;
    if (hasUsableDatasource(governanceMount))
        names.sharedRegistry = {governanceMount.remoteInstanceId.text,
                                governanceMount.dbConfig.text,
                                governanceMount.cacheIdMatchesDatasource};
    if (hasUsableDatasource(configMount) && hasSeparateConfigDatabase)
        names.configRegistry = {configMount.remoteInstanceId.text, configMount.dbConfig.text,
                                configMount.cacheIdMatchesDatasource};
    names.configMountInstanceId = hasUsableDatasource(configMount) && !hasSeparateConfigDatabase
                                      ? configMount.remoteInstanceId.text
                                      : names.sharedRegistry.id;
}

/// Stores the names of the HBase and HDFS datasources in `home.names`. Also records each DAS record
/// store that has an external database of its own instead of sharing the event store's database. A
/// deployment leaves those stores unchanged.
void collectRecordStoreNames(Home &home)
{
    const InstalledDatasource *eventStoreDatasource = home.findDatasource(
        &DatasourceInfo::name, home.datasourceNamesByStore.value(kEventStoreName).text);
    if (eventStoreDatasource != nullptr && eventStoreDatasource->type == "HBASE"_L1 &&
        isUsableInXmlPath(eventStoreDatasource->name))
        home.names.hbaseDatasourceName = eventStoreDatasource->name;
    for (const auto &[store, reference] : home.datasourceNamesByStore.asKeyValueRange()) {
        const InstalledDatasource *source =
            home.findDatasource(&DatasourceInfo::name, reference.text);
        if (source == nullptr || source == eventStoreDatasource || isEmbeddedUrl(source->url))
            continue;
        if (source->type == "HDFS"_L1 && isUsableInXmlPath(source->name))
            home.names.hdfsDatasourceName = source->name;
        else if (eventStoreDatasource == nullptr || source->url.isEmpty() ||
                 source->url != eventStoreDatasource->url)
            home.names.recordStoresWithOwnDatabase.insert(store);
    }
}

void readHdfsProperties(PackFiles &files, Home &home)
{
    const QString path =
        u"/datasources-configuration/datasources/datasource[name='%1']/definition/configuration/property"_s
            .arg(home.names.hdfsDatasourceName);
    for (const ConfigElement &property :
         files.xmlDocument(u"datasources/analytics-datasources.xml"_s).findAll(path)) {
        const QString name = property.value(u"/name"_s).text.trimmed();
        const QString value = property.value(u"/value"_s).text.trimmed();
        if (name != kFileSystemProperty && name != kOldFileSystemProperty) {
            home.names.hdfsProperties.insert(name, value);
        } else if (!value.isEmpty()) { // Of the two names, the last one with a value counts.
            home.names.hdfsProperties.insert(kFileSystemProperty, value);
            home.names.hdfsUrlProperty = name;
        }
    }
}

} // namespace

const InstalledDatasource *Home::findDatasource(QString DatasourceInfo::*key,
                                                const QString &name) const
{
    const auto found = std::ranges::find(datasources, name, key);
    return name.isEmpty() || found == datasources.end() ? nullptr : &*found;
}

const InstalledDatasource *Home::datasourceForDatabase(const QString &databaseKey) const
{
    const bool isRecordStoreDatabase =
        databaseKey == "processedData"_L1 || databaseKey == "eventStore"_L1;
    return findDatasource(isRecordStoreDatabase ? &DatasourceInfo::name : &DatasourceInfo::jndiName,
                          datasourceNamesByDatabase.value(databaseKey).text);
}

RegistryMount Home::mountAt(const QString &path) const
{
    const auto found = std::ranges::find_if(
        mounts, [&path](const RegistryMount &mount) { return mount.path.text == path; });
    return found == mounts.end() ? RegistryMount() : *found;
}

// The class name is not trimmed before the comparison, because the WSO2 server does not trim it
// either (facts: files, values).
QString recordStoreKind(const QString &implementation)
{
    if (implementation.endsWith(".RDBMSAnalyticsRecordStore"_L1))
        return u"database"_s;
    return implementation.endsWith(".HBaseAnalyticsRecordStore"_L1) ? u"hbase"_s : implementation;
}

Home readHome(PackFiles &files, const ProductProfile &profile)
{
    Home home;
    home.names = defaultInstalledSettings(profile);
    readDatasources(files, home);
    readRegistryMounts(files, home);
    readRecordStores(files, profile.traits, home);
    readDatasourceReferences(files, profile, home);
    readClusterMembers(files, home);
    readEventProcessorMode(files, home);
    readEventPurgingSettings(files, home);
    collectDatasourceNames(profile.id, home);
    collectRegistryElementNames(home);
    collectRecordStoreNames(home);
    if (profile.traits.hasAnalyticsFileSystem)
        readHdfsProperties(files, home);
    if (const ConfigValue count = files.value(u"tasks.serverCount"_s); count.exists)
        home.names.taskServerCount = count.text.toInt();
    if (home.isClustered && files.value(u"spark.master"_s).text == "local"_L1)
        home.names.embeddedSparkMasterValue = u"local"_s;
    home.names.managementHostName = files.value(u"server.managementHostName"_s).text.trimmed();
    home.names.sparkSymbolicLink = files.value(u"spark.symbolicLink"_s).text.trimmed();
    home.names.sparkExecutorOptions = files.value(u"spark.executorOptions"_s).text.trimmed();
    home.names.hasSparkDispatcherThreads = files.value(u"spark.dispatcherThreads"_s).exists;
    const QString offset = files.value(u"launcher.offset"_s).text;
    home.names.launcherSetsPortOffset = offset == QString::number(offset.toInt());
    const int portOffset = home.names.launcherSetsPortOffset
                               ? offset.toInt()
                               : files.value(u"server.offset"_s).text.toInt();
    home.names.servesOwnBpmnDashboards =
        files.value(u"bpmn.url"_s).text == u"https://localhost:%1"_s.arg(9443 + portOffset);
    home.names.hostName = files.value(u"server.hostName"_s).text;
    home.names.proxyPort = files.value(u"balancer.port"_s).text;
    home.names.commitsToSubversion = files.value(u"sync.enabled"_s).text.trimmed() == "true"_L1 &&
                                     files.value(u"sync.autoCommit"_s).text.trimmed() == "true"_L1;
    return home;
}

PoolSettings readPoolSettings(const ConfigElement &datasource)
{
    PoolSettings settings;
    for (const QLatin1StringView name : kPoolSettingNames)
        settings.insert(name,
                        datasource.value(u"/definition/configuration/"_s + name).text.trimmed());
    return settings;
}

} // namespace das
