#include "home/home.h"

#include "document/ciphertext.h"
#include "plan/databases.h"

#include <QRegularExpression>

#include <algorithm>

namespace das {

namespace {

const QString kEvents = u"EVENT_STORE"_s;

/// Whether an edit can ask for it.
bool isPlain(const QString &name)
{
    return !name.isEmpty() && !name.contains(u'\'');
}

void readSources(PackFiles &files, Home &home)
{
    static const QRegularExpression variable(uR"(\A\$\{(env:|sys:)?[\w.-]+\}\z)"_s);
    for (const QString &file : files.dataSourceFiles()) {
        for (const PackElement &element :
             files.xml(file).all(u"/datasources-configuration/datasources/datasource"_s)) {
            const auto value = [&element](QStringView name) {
                return element.value(u"/definition/configuration/"_s.append(name));
            };
            const HomeValue password = value(u"password");
            const SourceName name{element.value(u"/name"_s).text,
                                  element.value(u"/jndiConfig/name"_s).text,
                                  value(u"url").text,
                                  file.section(u'/', -1),
                                  value(u"username").text,
                                  password.alias,
                                  variable.match(password.text).captured()};
            const QString type = element.value(u"/definition/@type"_s).text.trimmed();
            home.sources.append({name, type, element.place(), value(u"url"), value(u"username"),
                                 value(u"driverClassName"), value(u"maxActive")});
        }
    }
}

/// What stands at `below` in the element of registry.xml whose `key` is `name`.
HomeValue followed(PackFiles &files, const HomeValue &name, const QString &element,
                   const QString &key, const QString &below)
{
    for (const PackElement &each :
         files.xml(u"registry.xml"_s).all(u"/wso2registry/"_s + element)) {
        if (name.isThere && each.value(key).text == name.text)
            return each.value(below);
    }
    return {};
}

HomeValue dataSourceOf(PackFiles &files, const HomeValue &configuration)
{
    return followed(files, configuration, u"dbConfig"_s, u"@name"_s, u"/dataSource"_s);
}

void readMounts(PackFiles &files, Home &home)
{
    for (const PackElement &element : files.xml(u"registry.xml"_s).all(u"/wso2registry/mount"_s)) {
        const HomeValue id = element.value(u"/instanceId"_s);
        const HomeValue cache = followed(files, id, u"remoteInstance"_s, u"/id"_s, u"/cacheId"_s);
        const HomeValue config = followed(files, id, u"remoteInstance"_s, u"/id"_s, u"/dbConfig"_s);
        const HomeValue jndiName = dataSourceOf(files, config);
        const DataSource *source = home.sourceBy(&SourceName::jndiName, jndiName.text);
        home.mounts.append(
            {element.value(u"@path"_s), id, cache, config, jndiName,
             source != nullptr && cache.text.trimmed() == source->user + u'@' + source->url});
    }
}

void readStores(PackFiles &files, const ProductTraits &traits, Home &home)
{
    const auto read = [&](const QString &name, const QString &edit, bool isOfVersion) {
        if (isOfVersion && files.value(edit).isThere)
            home.stores[name] = files.value(edit + u".dataSource"_s);
    };
    read(kEvents, u"store.events.hbase"_s, true);
    read(u"EVENT_STORE_WO"_s, u"store.eventsWo.hbase"_s, traits.writeOptimizedStore);
    read(u"INDEX_STAGING_STORE"_s, u"store.indexStaging.hbase"_s, traits.analyticsFileSystem);
    read(u"analytics-file-system"_s, u"fileSystem.hdfs"_s, traits.analyticsFileSystem);
}

void readReferences(PackFiles &files, const ProductProfile &profile, Home &home)
{
    const HomeValue own = files.value(u"registry.own"_s);
    const HomeValue ownSource = dataSourceOf(files, own);
    home.references = {{kLocalKey, ownSource.isThere ? ownSource : own},
                       {u"users"_s, files.value(u"users.dataSource"_s)},
                       {u"metrics"_s, files.value(u"metrics.dataSource"_s)},
                       {u"processedData"_s, files.value(u"store.processed.dataSource"_s)}};
    for (const Mount &mount : QList{home.mountAt(kGovernanceMount)} + home.mounts) {
        if (mount.dataSource.isThere && !home.references.contains(u"registry"_s))
            home.references[u"registry"_s] = mount.dataSource;
    }
    if (const HomeValue config = home.mountAt(kConfigMount).dataSource;
        config.isThere && config.text != home.references.value(u"registry"_s).text)
        home.references[u"configRegistry"_s] = config;
    if (kindOfStore(files.value(u"store.events.hbase"_s).text) == "database"_L1)
        home.references[u"eventStore"_s] = home.stores.value(kEvents);
    // The products look these up by themselves.
    for (const SharedDatabase &shared : sharedDatabases()) {
        const DataSource *source = home.sourceBy(&SourceName::jndiName, shared.jndiName);
        if (source != nullptr && !shared.products.front().isEmpty() && shared.isOf(profile.id))
            home.references[shared.key] = {source->jndiName, source->place, true};
    }
}

/// The first list counts (facts: files, repeated elements).
void readMembers(PackFiles &files, Home &home)
{
    const QString scheme = files.value(u"clustering.scheme"_s).text;
    home.isClustered = files.value(u"clustering.enable"_s).text == "true"_L1;
    home.hasOwnMembership = !scheme.isEmpty() && scheme != "wka"_L1 && scheme != "multicast"_L1;
    const auto lists = files.xml(u"axis2/axis2.xml"_s).all(u"/axisconfig/clustering/members"_s);
    for (const PackElement &member : lists.isEmpty() ? lists : lists.first().all(u"/member"_s)) {
        const QString endpoint = member.value(u"/hostName"_s).text.trimmed() + u':' +
                                 member.value(u"/port"_s).text.trimmed();
        static const QRegularExpression open(uR"(\$\{|\A[\d.]+\.(\d+-\d+|\*):)"_s);
        home.hasOwnMembership |= scheme == "wka"_L1 && open.match(endpoint).hasMatch();
        home.names.members.insert(endpoint, member.place().line);
    }
    home.names.findsMembers = home.isClustered || home.hasOwnMembership;
    home.names.address = files.value(u"clustering.host"_s).text;
    // Until a container starts, a loopback one stands there (facts: clustering, members).
    home.names.hasAddressOfStart =
        home.isClustered && home.hasOwnMembership && home.names.address == "127.0.0.1"_L1;
}

void readModes(PackFiles &files, Home &home)
{
    const auto isHa = [](const QString &name) { return name.toUpper() == "HA"_L1; };
    bool isBehindHa = false;
    for (const PackElement &mode :
         files.xml(u"event-processor.xml"_s).all(u"/eventProcessorConfiguration/mode"_s)) {
        const QString name = mode.value(u"@name"_s).text;
        const bool isOn = mode.value(u"@enable"_s).text == "true"_L1;
        if (!home.mode.isThere && (isOn || isHa(name)))
            home.mode = {isOn ? name : QString(), mode.place(), isOn};
        isBehindHa |= isHa(name);
        if (isOn && !isBehindHa && isPlain(name))
            home.names.modesBeforeHa.append(name);
    }
    home.isHaWorker = isHa(home.mode.text) && files.value(u"ha.worker"_s).text != "false"_L1;
    home.names.usesStorm = home.isClustered && home.mode.text.toLower() == "distributed"_L1;
    home.names.isInHa = home.isClustered && home.isHaWorker;
    home.names.isPresenter = isHa(home.mode.text) && !home.isHaWorker;
}

void nameSources(Home &home)
{
    const DataSource *own = home.sourceFor(kLocalKey);
    const auto take = [&](const QString &purpose, QLatin1StringView file) {
        const DataSource *source = home.sourceFor(purpose);
        if (source == nullptr || !isPlain(source->name) || (source == own && purpose != kLocalKey))
            return;
        SourceName &name = home.names.sources[purpose] = static_cast<const SourceName &>(*source);
        if (name.file == file)
            name.file.clear();
    };
    take(kLocalKey, "master-datasources.xml"_L1);
    for (const SharedDatabase &shared : sharedDatabases())
        take(shared.key, shared.file);
    const QList<SourceName> taken = home.names.sources.values();
    for (const DataSource &source : std::as_const(home.sources)) {
        if (std::ranges::count(taken, source.name, &SourceName::name) == 0)
            home.names.ownSources.append(source);
    }
}

void nameRegistries(Home &home)
{
    const auto isFollowed = [](const Mount &mount) {
        return mount.dataSource.isThere && isPlain(mount.instance.text) &&
               isPlain(mount.configuration.text);
    };
    const Mount first = home.mountAt(kGovernanceMount);
    const Mount config = home.mountAt(kConfigMount);
    const bool isApart =
        first.dataSource.isThere && config.dataSource.text != first.dataSource.text;
    HomeNames &names = home.names;
    if (isFollowed(first))
        names.registry = {first.instance.text, first.configuration.text, first.hasCacheId};
    if (isFollowed(config) && isApart)
        names.configRegistry = {config.instance.text, config.configuration.text, config.hasCacheId};
    names.configMountInstance =
        isFollowed(config) && !isApart ? config.instance.text : names.registry.id;
}

void nameStores(Home &home)
{
    const DataSource *events = home.sourceBy(&SourceName::name, home.stores.value(kEvents).text);
    if (events != nullptr && events->type == "HBASE"_L1 && isPlain(events->name))
        home.names.hbaseSource = events->name;
    for (const auto &[store, reference] : home.stores.asKeyValueRange()) {
        const DataSource *source = home.sourceBy(&SourceName::name, reference.text);
        if (source == nullptr || source == events || isEmbeddedUrl(source->url))
            continue;
        if (source->type == "HDFS"_L1 && isPlain(source->name))
            home.names.hdfsSource = source->name;
        else if (events == nullptr || source->url.isEmpty() || source->url != events->url)
            home.names.settledStores.insert(store);
    }
}

} // namespace

const DataSource *Home::sourceBy(QString SourceName::*key, const QString &name) const
{
    const auto found = std::ranges::find(sources, name, key);
    return name.isEmpty() || found == sources.end() ? nullptr : &*found;
}

const DataSource *Home::sourceFor(const QString &purpose) const
{
    const bool isStore = purpose == "processedData"_L1 || purpose == "eventStore"_L1;
    return sourceBy(isStore ? &SourceName::name : &SourceName::jndiName,
                    references.value(purpose).text);
}

Mount Home::mountAt(const QString &path) const
{
    const auto found =
        std::ranges::find_if(mounts, [&path](const Mount &each) { return each.path.text == path; });
    return found == mounts.end() ? Mount() : *found;
}

/// Names of classes are not trimmed (facts: files, values).
QString kindOfStore(const QString &implementation)
{
    if (implementation.endsWith(".RDBMSAnalyticsRecordStore"_L1))
        return u"database"_s;
    return implementation.endsWith(".HBaseAnalyticsRecordStore"_L1) ? u"hbase"_s : implementation;
}

Home readHome(PackFiles &files, const ProductProfile &profile)
{
    Home home;
    home.names = stockNames(profile);
    readSources(files, home);
    readMounts(files, home);
    readStores(files, profile.traits, home);
    readReferences(files, profile, home);
    readMembers(files, home);
    readModes(files, home);
    nameSources(home);
    nameRegistries(home);
    nameStores(home);
    if (const HomeValue count = files.value(u"tasks.serverCount"_s); count.isThere)
        home.names.taskServerCount = count.text.toInt();
    if (home.isClustered && files.value(u"spark.master"_s).text == "local"_L1)
        home.names.sparkMaster = u"local"_s;
    const QString offset = files.value(u"launcher.offset"_s).text;
    home.names.hasOffsetOption = offset == QString::number(offset.toInt());
    home.names.hasSvnAlias = files.value(u"vault.sync"_s).isThere;
    const QString vault = profile.configuration + u"/security/cipher-text.properties"_s;
    const PackDocument &texts = files.document(vault, DocumentKind::CipherText, true);
    home.names.isVaultEncrypted = isEncrypted(texts.source);
    return home;
}

} // namespace das
