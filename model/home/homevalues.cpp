#include "home/homevalues.h"

#include "home/datasources.h"
#include "home/registryvalues.h"
#include "plan/databases.h"

#include <algorithm>
#include <array>

namespace das {

namespace {

HomeValue own(const HomeFiles &files, const HomeValues &values)
{
    const HomeValue configuration = values.value(u"registry.own"_s);
    const HomeValue source = dataSourceOf(files, configuration.text);
    return source.isThere ? source : configuration;
}

HomeValue userStore(const HomeFiles & /*files*/, const HomeValues &values)
{
    return values.value(u"users.dataSource"_s);
}

HomeValue mounted(const HomeFiles &files, const HomeValues & /*values*/)
{
    return mountedRegistry(files);
}

HomeValue mountedConfig(const HomeFiles &files, const HomeValues & /*values*/)
{
    return mountedConfigRegistry(files);
}

HomeValue metrics(const HomeFiles & /*files*/, const HomeValues &values)
{
    HomeValue source = values.value(u"metrics.dataSource"_s);
    if (!source.isThere)
        source.text = u"jdbc/WSO2MetricsDB"_s;
    source.isThere = true;
    return source;
}

HomeValue processedData(const HomeFiles & /*files*/, const HomeValues &values)
{
    return values.value(u"store.processed.dataSource"_s);
}

/// Nothing where the events are in HBase.
HomeValue eventStore(const HomeFiles & /*files*/, const HomeValues &values)
{
    const QList<Store> stores = storesOf(values, {});
    return !stores.isEmpty() && stores.first().kind == kEventStoreWords[1].word
               ? stores.first().dataSource
               : HomeValue();
}

/// The name of a datasource that the products look up by itself, where the home has it.
template <Database Databases::*member>
HomeValue ofItsName(const HomeFiles &files, const HomeValues & /*values*/)
{
    const auto shared = std::ranges::find(sharedDatabases(), member, &SharedDatabase::member);
    const QList<DataSource> sources = dataSourcesOf(files);
    const DataSource *source = dataSourceAt(sources, shared->jndiName);
    return source == nullptr ? HomeValue() : HomeValue{shared->jndiName, source->place, true};
}

constexpr std::array kDatabaseRows{
    KnownDatabase{nullptr, own, true, false},
    KnownDatabase{&Databases::users, userStore, true, true},
    KnownDatabase{&Databases::registry, mounted, true, true, true},
    KnownDatabase{&Databases::configRegistry, mountedConfig, true, true, true},
    KnownDatabase{&Databases::metrics, metrics, true, false},
    KnownDatabase{&Databases::processedData, processedData, false, true},
    KnownDatabase{&Databases::eventStore, eventStore, false, true, true},
    KnownDatabase{&Databases::statistics, ofItsName<&Databases::statistics>, true, true, true},
    KnownDatabase{&Databases::geolocation, ofItsName<&Databases::geolocation>, true, false, true},
};

struct StoreRow {
    QLatin1StringView name;
    QLatin1StringView edit;     ///< that writes its class; the same with ".dataSource", its source
    bool ProductTraits::*trait; ///< nullptr: every version has it
};
constexpr std::array kStores{
    StoreRow{"EVENT_STORE"_L1, "store.events.hbase"_L1, nullptr},
    StoreRow{"EVENT_STORE_WO"_L1, "store.eventsWo.hbase"_L1, &ProductTraits::writeOptimizedStore},
    StoreRow{"INDEX_STAGING_STORE"_L1, "store.indexStaging.hbase"_L1,
             &ProductTraits::analyticsFileSystem},
    StoreRow{"analytics-file-system"_L1, "fileSystem.hdfs"_L1, &ProductTraits::analyticsFileSystem},
};

bool isHa(const QString &mode)
{
    return mode.compare("HA"_L1, Qt::CaseInsensitive) == 0;
}

/// Class names are not trimmed (facts: files, values).
QString kindOf(const QString &implementation)
{
    if (implementation.endsWith(".HBaseAnalyticsRecordStore"_L1) ||
        implementation.endsWith(".HDFSAnalyticsFileSystem"_L1))
        return u"hbase"_s;
    if (implementation.endsWith(".RDBMSAnalyticsRecordStore"_L1) ||
        implementation.endsWith(".RDBMSAnalyticsFileSystem"_L1))
        return kEventStoreWords[1].word;
    return implementation;
}

} // namespace

std::span<const KnownDatabase> databaseRows()
{
    return kDatabaseRows;
}

bool isClustered(const HomeValues &values)
{
    return values.value(u"clustering.enable"_s).text.trimmed() == "true"_L1;
}

bool hasOwnScheme(const HomeValues &values)
{
    const QString scheme = values.value(u"clustering.scheme"_s).text.trimmed();
    return !scheme.isEmpty() && scheme != "wka"_L1 && scheme != "multicast"_L1;
}

bool hasAddressOfStart(const HomeValues &values)
{
    return isClustered(values) && hasOwnScheme(values) &&
           values.value(u"clustering.host"_s).text.trimmed() == "127.0.0.1"_L1;
}

namespace {

/// The modes of the event processor that are enabled, in their order; HA is there in any case.
QList<HomeValue> modesOf(const HomeFiles &files)
{
    QList<HomeValue> modes;
    const HomeXml *xml = files.xml(u"event-processor.xml"_s);
    for (const int mode :
         xml == nullptr ? QList<int>() : xml->find(u"/eventProcessorConfiguration/mode")) {
        const XmlElement &element = xml->index.element(mode);
        const XmlAttribute *enable = element.attribute(u"enable"_s);
        const XmlAttribute *name = element.attribute(u"name"_s);
        const bool isOn = enable != nullptr && enable->value == "true"_L1;
        if (name != nullptr && (isOn || isHa(name->value)))
            modes.append({name->value, xml->placeOf(mode), isOn, false});
    }
    return modes;
}

} // namespace

HomeValue eventProcessorMode(const HomeFiles &files)
{
    HomeValue none;
    for (const HomeValue &mode : modesOf(files)) {
        if (mode.isThere)
            return mode;
        none.place = mode.place;
    }
    return none;
}

bool isHaWorkerHome(const HomeFiles &files, const HomeValues &values)
{
    return isHa(eventProcessorMode(files).text) && values.value(u"ha.worker"_s).text != "false"_L1;
}

QStringList modesBeforeHa(const HomeFiles &files)
{
    QStringList names;
    for (const HomeValue &mode : modesOf(files)) {
        if (isHa(mode.text))
            break;
        if (!mode.text.contains(u'\''))
            names.append(mode.text);
    }
    return names;
}

QList<Member> membersOf(const HomeFiles &files)
{
    QList<Member> members;
    const HomeXml *xml = files.xml(u"axis2/axis2.xml"_s);
    const QList<int> lists =
        xml == nullptr ? QList<int>() : xml->find(u"/axisconfig/clustering/members");
    if (lists.isEmpty())
        return members;
    for (const int member : xml->children(lists.first(), "member"_L1))
        members.append({xml->child(member, "hostName"_L1).text.trimmed() + u':' +
                            xml->child(member, "port"_L1).text.trimmed(),
                        xml->placeOf(member)});
    return members;
}

QList<Store> storesOf(const HomeValues &values, const ProductTraits &traits)
{
    QList<Store> stores;
    for (const StoreRow &row : kStores) {
        const HomeValue implementation = values.value(row.edit);
        if (implementation.isThere && (row.trait == nullptr || traits.*row.trait))
            stores.append({row.name, kindOf(implementation.text), implementation,
                           values.value(row.edit + u".dataSource"_s)});
    }
    return stores;
}

} // namespace das
