#pragma once

/// \file
/// Reads the datasources, registry mounts and cluster settings of an installation folder.
///
/// model/change uses the result to keep the names that an existing installation has chosen.
/// model/import builds a plan from it, and model/rollout reads it when it imports over SSH.
#include "pack/packfiles.h"

namespace das {

/// A <datasource> element from a *-datasources.xml file of an installation folder. Its name and
/// JNDI name are not trimmed, because the WSO2 server does not trim them (facts: files, values).
struct DataSource : DatasourceInfo {
    /// The datasource's type attribute, such as "RDBMS", "HBASE" or "HDFS".
    QString type;
    Place place;
    ConfigValue urlValue, userValue, driver;
    ConfigValue maxPoolSize; ///< The maximum number of open connections (maxActive).
};

/// A <mount> element of registry.xml, with the chain of references that leads to its database:
/// remoteInstance, dbConfig and datasource (facts: registry, shared registry). If one reference is
/// broken, the later values in the chain are missing.
struct Mount {
    ConfigValue path, instance, cacheId, dbConfig, dataSource;
    /// True if the cacheId is the datasource's user and JDBC URL, as in "das@jdbc:mysql://db1/reg".
    bool hasExpectedCacheId = false;
};

/// The datasources, registry mounts and cluster settings that were read from the configuration
/// files of one installation folder.
struct Home {
    QList<DataSource> sources; ///< The datasources in the order in which the product reads them.
    /// Maps each database of the plan, such as "users", to the name or JNDI name of the datasource
    /// that the node uses for it. Unused optional databases have no entry.
    QMap<QString, ConfigValue> datasourceRefsByDatabase;
    QList<Mount> mounts;
    /// The datasource names of the event and index stores, keyed by store name.
    QMap<QString, ConfigValue> datasourceNamesByStore;
    /// The name of the event processor's first enabled mode, which is the one in effect.
    ConfigValue eventProcessorMode;
    /// True if the event processor runs as a worker in HA mode (facts: event processing, modes).
    bool isHaWorker = false;
    bool isClustered = false;
    /// True if the node finds cluster members in a way that a plan cannot express: by a cloud
    /// scheme, or by address ranges or variables in its member list (facts: clustering, members).
    bool hasCustomMembership = false;
    HomeNames names;

    /// Returns the first datasource whose member `key` equals `name`, or nullptr if there is none.
    const DataSource *findDatasource(QString DatasourceInfo::*key, const QString &name) const;
    /// Returns the datasource that the node uses for a database of the plan, such as "users", or
    /// nullptr if there is none.
    const DataSource *datasourceForDatabase(const QString &databaseKey) const;
    /// Returns the first mount of a registry path, or an empty Mount if the path is not mounted.
    Mount mountAt(const QString &path) const;
};

/// Returns the plan's name ("database" or "hbase") for a record store's Java class. An unknown
/// class name is returned unchanged.
QString recordStoreKind(const QString &implementation);

/// Reads the configuration of an installation folder or product pack.
///
/// Names that are missing or cannot be resolved default to those of the original files. An
/// unreadable file is treated as empty, so check PackFiles::error() afterwards.
Home readHome(PackFiles &files, const ProductProfile &profile);

} // namespace das
