#pragma once

#include "pack/packfiles.h"

namespace das {

/// One active datasource. Names are not trimmed (facts: files, values).
struct DataSource : SourceName {
    QString type; ///< "RDBMS", "HBASE", "HDFS"
    Place place;
    HomeValue urlValue, userValue, driver;
    HomeValue pool; ///< the most connections it opens
};

/// A mount of registry.xml, followed over its instance and configuration to the JNDI name of a
/// datasource (facts: registry, shared registry). A link that leads nowhere is not there.
struct Mount {
    HomeValue path, instance, cacheId, configuration, dataSource;
    bool hasCacheId = false; ///< as it should be: user@URL of the datasource
};

/// What an installation folder contains, beside the single values at the places of its profile.
struct Home {
    QList<DataSource> sources; ///< in the order in which the product reads them
    /// What names the datasource of each purpose; none for those that the home does without.
    QMap<QString, HomeValue> references;
    QList<Mount> mounts;
    QMap<QString, HomeValue> stores; ///< the datasources of events and index data, by store
    HomeValue mode;                  ///< of the event processor: the first that is enabled decides
    bool isHaWorker = false;         ///< (facts: event processing, modes)
    bool isClustered = false;
    /// It finds members in a way that no plan can write: as in a cloud, or by ranges and variables
    /// in its list (facts: clustering, members).
    bool hasOwnMembership = false;
    HomeNames names;

    /// nullptr if there is none.
    const DataSource *sourceBy(QString SourceName::*key, const QString &name) const;
    const DataSource *sourceFor(const QString &purpose) const;
    /// Nothing in it is there if there is none.
    Mount mountAt(const QString &path) const;
};

/// The plan's word for the class of a record store, or the class where it has none.
QString kindOfStore(const QString &implementation);

/// Where it has no names of its own, or some that cannot be followed, they are those of a stock
/// pack. A file that cannot be read counts as empty: see PackFiles::error().
Home readHome(PackFiles &files, const ProductProfile &profile);

} // namespace das
