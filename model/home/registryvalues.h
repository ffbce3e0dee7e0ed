#pragma once

#include "home/homefiles.h"

namespace das {

/// A mount of registry.xml, followed over its instance and configuration to a datasource
/// (facts: registry, shared registry). A link that leads nowhere is not there.
struct RegistryMount {
    QString path;
    Place place;
    HomeValue target;
    QString overwrite; ///< "true", "virtual", or empty
    HomeValue instance;
    HomeValue cacheId;
    HomeValue configuration;
    HomeValue dataSource; ///< its JNDI name
};
QList<RegistryMount> mountsOf(const HomeFiles &files);

/// The JNDI name behind the dbConfig of that name.
HomeValue dataSourceOf(const HomeFiles &files, const QString &configuration);
/// The mount at that path; nothing in it is there if there is none.
RegistryMount mountOf(const HomeFiles &files, const QString &path);
/// The datasource behind /_system/governance, else that of the first mount that has one.
HomeValue mountedRegistry(const HomeFiles &files);
/// That behind /_system/config, where it is another one.
HomeValue mountedConfigRegistry(const HomeFiles &files);

} // namespace das
