#include "profile/homenames.h"

#include "plan/databases.h"

namespace das {

HomeNames stockNames(const ProductProfile &profile)
{
    const auto added = [](const QString &name) { return SourceName{name, u"jdbc/"_s + name}; };
    HomeNames names;
    names.sources.insert(kLocalKey, {u"WSO2_CARBON_DB"_s, u"jdbc/WSO2CarbonDB"_s});
    for (const SharedDatabase &shared : sharedDatabases())
        names.sources.insert(shared.key, {shared.source, shared.jndiName});
    names.sources.insert(u"users"_s, added(profile.traits.userDataSource));
    names.sources.insert(u"registry"_s, added(profile.traits.registryDataSource));
    names.registry = {u"gov"_s, u"govregistry"_s};
    names.configRegistry = {u"config"_s, u"configregistry"_s};
    names.configMountInstance = names.registry.id;
    return names;
}

} // namespace das
