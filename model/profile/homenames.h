#pragma once

#include "profile/productprofile.h"

#include <QSet>

namespace das {

/// The names and credentials of a datasource as configured in an installation folder.
struct DatasourceInfo {
    /// The datasource name, by which analytics-config.xml refers to the datasource.
    QString name;
    /// The JNDI name, by which registry.xml, user-mgt.xml and metrics.xml refer to the datasource.
    QString jndiName;
    /// The currently configured JDBC URL. Empty in the result of defaultHomeNames().
    QString url = {};
    /// The name of the file that defines the datasource. In HomeNames::sources, it is empty if the
    /// datasource is in the file where the product profile expects it.
    QString file = {};
    /// The currently configured database user.
    QString user = {};
    /// The Secure Vault alias of the password. Empty if the password is not in the vault.
    QString alias = {};
    /// The "${name}" placeholder that supplies the password. Empty for a literal password.
    QString variable = {};
};

/// Identifies a <remoteInstance> element of registry.xml, which connects to a shared registry.
struct RegistryInstanceInfo {
    QString id;
    /// The name of the <dbConfig> element that the instance refers to.
    QString configuration;
    /// True if the cacheId has the usual form "user@URL". Only such a cacheId is kept up to date.
    bool hasCacheId = true;
};

/// The datasource names and other existing settings of an installation folder that the plan does
/// not specify. A deployment reuses them, so that a manually configured server keeps its names.
struct HomeNames {
    /// The datasources, keyed by purpose, such as "local" or "users".
    QMap<QString, DatasourceInfo> sources;
    /// The remaining datasources, which belong to no database of the plan.
    QList<DatasourceInfo> customDatasources;
    /// The name of the HBase datasource of the event store.
    QString hbaseDatasourceName = u"WSO2_ANALYTICS_RS_DB_HBASE"_s;
    QString hdfsDatasourceName = u"WSO2_ANALYTICS_FS_DB_HDFS"_s;
    /// The registry instance that is mounted at /_system/governance.
    RegistryInstanceInfo registry;
    /// The registry instance that is mounted at /_system/config if that has a separate database.
    RegistryInstanceInfo configRegistry;
    /// The ID of the instance that is mounted at /_system/config if both mounts share a database.
    QString configMountInstanceId;
    /// The analytics record stores, such as "EVENT_STORE_WO", that a deployment leaves unchanged
    /// because they already use a cluster-wide datasource other than that of EVENT_STORE.
    QSet<QString> recordStoresToPreserve;
    /// The address that the node announces to the cluster (localMemberHost in axis2.xml).
    QString address;
    /// The line number in axis2.xml of each well-known member, keyed by "host:port".
    QHash<QString, qint64> members;
    /// The names of the enabled <mode> elements that come before the high-availability mode in
    /// event-processor.xml.
    QStringList modesBeforeHighAvailability;
    /// True if clustering is enabled or a custom membership scheme is configured.
    bool hasMemberDiscovery = false;
    /// True if ciphertool.sh has already encrypted the passwords in Secure Vault.
    bool isVaultEncrypted = false;
    bool hasSvnVaultAlias = false;
    /// The taskServerCount in tasks-config.xml, or -1 if it is not set.
    int taskServerCount = -1;

    // The remaining members describe installations that are already part of a cluster.

    /// True if localMemberHost is a placeholder that a container replaces at startup.
    bool setsAddressAtStartup = false;
    /// True if the event processor runs in distributed mode on Apache Storm.
    bool usesStorm = false;
    /// True if the launcher passes -DportOffset, which overrides the port offset in carbon.xml.
    bool hasPortOffsetOption = false;
    /// True if the node already runs the event processor as a high-availability (HA) worker.
    bool isHighAvailabilityWorker = false;
    /// True if the event processor is in high-availability mode as a presenter, not as a worker
    /// (facts: event processing, modes).
    bool isPresenter = false;
    /// The value of carbon.spark.master to use if the plan names no external Spark cluster.
    QString sparkMaster;
};

/// Returns the datasource and registry names for a node that is built from the unchanged product
/// pack, including default names for those that a deployment adds.
HomeNames defaultHomeNames(const ProductProfile &profile);

} // namespace das
