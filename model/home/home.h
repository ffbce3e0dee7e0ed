#pragma once

/// \file
/// Reads the datasources, registry mounts and cluster settings of an installation folder.
///
/// model/change uses the result to keep the names that an existing installation has chosen.
/// model/import builds a plan from it, and model/rollout reads it when it imports over SSH.
#include "pack/packfiles.h"

namespace das {

/// A datasource that is defined in an installation folder and is not commented out. Like the
/// product, the reader does not trim its names (facts: files, values).
struct DataSource : DatasourceInfo {
    QString type; ///< The type of the definition, such as "RDBMS", "HBASE" or "HDFS".
    Place place;
    HomeValue urlValue, userValue, driver;
    HomeValue maxPoolSize; ///< The maximum number of open connections (maxActive).
};

/// A mount in registry.xml, resolved through its remoteInstance and dbConfig to the JNDI name of a
/// datasource (facts: registry, shared registry). Members after a broken reference are missing.
struct Mount {
    HomeValue path, instance, cacheId, dbConfig, dataSource;
    /// True if the cacheId has the expected form, which is user@URL of the datasource.
    bool hasExpectedCacheId = false;
};

/// The configuration of an installation folder that goes beyond single values of the profile.
struct Home {
    QList<DataSource> sources; ///< The datasources in the order in which the product reads them.
    /// The name or JNDI name of the datasource for each purpose, keyed by the plan's database key
    /// (such as "users"). Optional purposes that the installation does not use have no entry.
    QMap<QString, HomeValue> references;
    QList<Mount> mounts;
    /// The datasource names of the event and index stores, keyed by store name.
    QMap<QString, HomeValue> stores;
    /// The name of the event processor's first enabled mode, which is the one in effect.
    HomeValue processorMode;
    /// True if the event processor runs as a worker in HA mode (facts: event processing, modes).
    bool isHaWorker = false;
    bool isClustered = false;
    /// True if the node finds cluster members in a way that a plan cannot express: by a cloud
    /// scheme, or by address ranges or variables in its member list (facts: clustering, members).
    bool hasCustomMembership = false;
    HomeNames names;

    /// Returns the first datasource whose member `key` equals `name`, or nullptr if there is none.
    const DataSource *findSource(QString DatasourceInfo::*key, const QString &name) const;
    /// Returns the datasource for a key of `references`, or nullptr if there is none.
    const DataSource *sourceFor(const QString &purpose) const;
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
