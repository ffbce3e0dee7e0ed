#include "home/readnames.h"

#include "home/datasources.h"
#include "home/homevalues.h"
#include "home/registryvalues.h"
#include "plan/databases.h"

#include <algorithm>

namespace das {

namespace {

/// A name that an edit can ask for.
bool isPlain(const QString &name)
{
    return !name.isEmpty() && !name.contains(u'\'');
}

void takeSources(const HomeFiles &files, const HomeValues &values, const QList<DataSource> &sources,
                 const ProductProfile &profile, HomeNames &names)
{
    const DataSource *own = nullptr;
    for (const KnownDatabase &row : databaseRows()) {
        const HomeValue reference = row.reference(files, values);
        const DataSource *source = row.isByJndiName ? dataSourceAt(sources, reference.text)
                                                    : dataSourceNamed(sources, reference.text);
        if (source == nullptr || !isPlain(source->name) || source == own)
            continue;
        const auto shared =
            std::ranges::find(sharedDatabases(), row.member, &SharedDatabase::member);
        const bool isOwn = shared == sharedDatabases().end();
        if (!isOwn && !shared->isOf(profile.id))
            continue;
        const bool isElsewhere =
            source->fileName != (isOwn ? "master-datasources.xml"_L1 : shared->file);
        names.sources.insert(isOwn ? u"local"_s : QString(shared->key),
                             {source->name, source->jndiName, source->url.text,
                              isElsewhere ? source->fileName : QString(), source->user.text,
                              source->alias});
        if (isOwn)
            own = source;
    }
    for (const DataSource &source : sources) {
        if (std::ranges::find(std::as_const(names.sources), source.name, &SourceName::name) ==
            names.sources.cend())
            names.ownSources.append(
                {source.name, source.jndiName, source.url.text, source.fileName, source.user.text});
    }
}

InstanceName instanceOf(const RegistryMount &mount, const QList<DataSource> &sources)
{
    const DataSource *source = dataSourceAt(sources, mount.dataSource.text);
    return {mount.instance.text, mount.configuration.text,
            source != nullptr && mount.cacheId.isThere &&
                mount.cacheId.text.trimmed() == source->user.text + u'@' + source->url.text};
}

void takeRegistries(const HomeFiles &files, const QList<DataSource> &sources, HomeNames &names)
{
    const RegistryMount governance = mountOf(files, u"/_system/governance"_s);
    const RegistryMount config = mountOf(files, u"/_system/config"_s);
    if (governance.dataSource.isThere && isPlain(governance.instance.text) &&
        isPlain(governance.configuration.text))
        names.registry = instanceOf(governance, sources);
    names.configMountInstance = names.registry.id;
    if (!config.dataSource.isThere || !isPlain(config.instance.text) ||
        !isPlain(config.configuration.text))
        return;
    if (governance.dataSource.isThere && config.dataSource.text != governance.dataSource.text)
        names.configRegistry = instanceOf(config, sources);
    else
        names.configMountInstance = config.instance.text;
}

/// Stores beside EVENT_STORE that lie where all nodes see them, and apart from it.
QSet<QString> settledStores(const HomeValues &values, const QList<DataSource> &sources,
                            const ProductTraits &traits)
{
    QSet<QString> settled;
    const QList<Store> stores = storesOf(values, traits);
    const DataSource *events =
        stores.isEmpty() ? nullptr : dataSourceNamed(sources, stores.first().dataSource.text);
    for (const Store &store : stores) {
        const DataSource *source = dataSourceNamed(sources, store.dataSource.text);
        if (source != nullptr && source != events && source->type != "HDFS"_L1 &&
            !isEmbeddedUrl(source->url.text) &&
            (events == nullptr || source->url.text.isEmpty() ||
             source->url.text != events->url.text))
            settled.insert(store.name);
    }
    return settled;
}

} // namespace

HomeNames namesOf(const HomeFiles &files, const HomeValues &values, const ProductProfile &profile)
{
    HomeNames names = stockNames(profile);
    const QList<DataSource> sources = dataSourcesOf(files);
    takeSources(files, values, sources, profile, names);
    takeRegistries(files, sources, names);
    if (const QList<Store> stores = storesOf(values, {}); !stores.isEmpty()) {
        const DataSource *events = dataSourceNamed(sources, stores.first().dataSource.text);
        if (events != nullptr && events->type == "HBASE"_L1 && isPlain(events->name))
            names.hbaseSource = events->name;
    }
    names.settledStores = settledStores(values, sources, profile.traits);
    for (const Member &member : membersOf(files))
        names.members.insert(member.endpoint);
    names.modesBeforeHa = modesBeforeHa(files);
    const HomeValue count = values.value(u"tasks.serverCount"_s);
    names.taskServerCount = count.isThere ? count.text.trimmed().toInt() : -1;
    names.isVaultEncrypted = files.isVaultEncrypted();
    names.hasSvnAlias = values.value(u"vault.sync"_s).isThere;
    names.isClustered = isClustered(values);
    names.hasOwnScheme = hasOwnScheme(values);
    names.hasAddressOfStart = hasAddressOfStart(values);
    names.isInHa = isClustered(values) && isHaWorkerHome(files, values);
    names.isPresenter = eventProcessorMode(files).text == "HA"_L1 && !isHaWorkerHome(files, values);
    names.hasLocalSpark =
        isClustered(values) && values.value(u"spark.master"_s).text.trimmed() == "local"_L1;
    return names;
}

HomeNames readNames(const PackSource &pack, const ProductProfile &profile)
{
    const Result<HomeFiles> files = HomeFiles::load(pack, profile);
    const HomeNames stock = stockNames(profile);
    return files ? namesOf(*files, readBack(*files, profile, stock), profile) : stock;
}

} // namespace das
