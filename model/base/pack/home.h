#pragma once

/// \file
/// Reads the datasources, registry mounts and cluster settings of an installation folder.
///
/// A deployment (setup/change/) uses the result to preserve existing names, such as datasource
/// names. The import of a cluster builds a plan from the result.
#include "base/pack/packfiles.h"

namespace das {

/// A <datasource> element from a *-datasources.xml file of an installation folder. Its name and
/// JNDI name are not trimmed, because the WSO2 server does not trim them (facts: files, values).
struct InstalledDatasource : DatasourceInfo {
    /// The datasource's type attribute, such as "RDBMS", "HBASE" or "HDFS".
    QString type;
    FileLocation place;
    ConfigValue urlValue, userValue, driver;
    ConfigValue maxPoolSize; ///< The maximum number of open connections (maxActive).
    ConfigValue password;
};

/// A <mount> element of registry.xml, which maps a registry path to a shared database.
///
/// A mount refers to a <remoteInstance>, which refers to a <dbConfig>, which names a datasource. If
/// a reference is broken, the values after it are empty (facts: registry, shared registry).
struct RegistryMount {
    ConfigValue path, remoteInstanceId, cacheId, dbConfig, dataSource;
    /// True if the mount's cache ID has the form "user@url" with the user and JDBC URL of the
    /// datasource, for example "das@jdbc:mysql://db1/reg".
    bool cacheIdMatchesDatasource = false;
};

/// The datasources, registry mounts and cluster settings that were read from the configuration
/// files of one installation folder.
struct Home {
    QList<InstalledDatasource>
        datasources; ///< The datasources in the order in which the product reads them.
    /// The datasource that the node uses for each database, keyed by a database key such as
    /// "users". A value is a datasource name or a JNDI name. Unused optional databases have no
    /// entry.
    QMap<QString, ConfigValue> datasourceNamesByDatabase;
    QList<RegistryMount> mounts;
    /// The datasource name of each event or index store, keyed by a store name such as
    /// "EVENT_STORE".
    QMap<QString, ConfigValue> datasourceNamesByStore;
    /// The active mode in event-processor.xml, such as "HA". If several modes are enabled, the
    /// first one is active.
    ConfigValue eventProcessorMode;
    /// True if the node is a worker in the event processor's high-availability (HA) mode
    /// (facts: event processing, modes).
    bool isHaWorker = false;
    bool isClustered = false;
    /// True if the node discovers other cluster members in a way that a plan cannot describe, such
    /// as cloud discovery or IP address ranges (facts: clustering, members).
    bool hasCustomMemberDiscovery = false;
    InstalledSettings names;

    /// Returns the first datasource whose field `key`, such as &DatasourceInfo::jndiName, equals
    /// `name`. Returns nullptr if there is none.
    const InstalledDatasource *findDatasource(QString DatasourceInfo::*key,
                                              const QString &name) const;
    /// Returns the datasource that the node uses for a database of the plan, such as "users", or
    /// nullptr if there is none.
    const InstalledDatasource *datasourceForDatabase(const QString &databaseKey) const;
    /// Returns the first mount of a registry path, or an empty one if the path is not mounted.
    RegistryMount mountAt(const QString &path) const;
};

/// Returns "database" or "hbase" for the Java class that implements a DAS record store (a storage
/// back end for events). Returns an unknown class name unchanged.
QString recordStoreKind(const QString &implementation);

/// Reads the configuration of an installation folder or product pack.
///
/// If a name, such as a datasource name, is not found, the product's default is used. An unreadable
/// file is treated as empty, so check PackFiles::error() afterwards.
Home readHome(PackFiles &files, const ProductProfile &profile);

/// Returns the settings of kPoolSettingNames in a <datasource> element. A missing one is empty.
PoolSettings readPoolSettings(const ConfigElement &datasource);

} // namespace das
