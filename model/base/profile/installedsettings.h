#pragma once

#include "base/plan/hdfs.h"
#include "base/profile/poolsettings.h"
#include "base/profile/productprofile.h"

#include <QSet>

namespace das {

/// The names and credentials of a datasource as configured in an installation folder.
struct DatasourceInfo {
    /// The datasource name, by which analytics-config.xml refers to the datasource.
    QString name;
    /// The JNDI name, by which registry.xml, user-mgt.xml and metrics.xml refer to the datasource.
    QString jndiName;
    /// The currently configured JDBC URL, or empty if no installation folder was read.
    QString url = {};
    /// The name of the file that defines the datasource. It is set only if the datasource is not in
    /// its usual file, such as master-datasources.xml.
    QString file = {};
    /// The currently configured database user.
    QString user = {};
    /// The Secure Vault alias of the password. Empty if the password is not in the vault.
    QString alias = {};
    /// The "${name}" placeholder that supplies the password. Empty for a literal password.
    QString variable = {};
    PoolSettings poolSettings = {};
};

/// Identifies a <remoteInstance> element of registry.xml, which connects to a shared registry.
struct RegistryInstanceInfo {
    QString id;
    /// The name of the <dbConfig> element that the instance refers to.
    QString dbConfigName;
    /// True if the <cacheId> element has the usual form "user@URL". A deployment updates the
    /// element only in that case, so that a custom value is preserved.
    bool hasStandardCacheId = true;
};

/// Describes where a node's configuration files store the administrator's password.
struct AdministratorInfo {
    /// True if the node already belongs to a cluster. A deployment then keeps the administrator's
    /// password, unless the plan asks for a new one.
    bool belongsToExistingCluster = false;
    /// True if analytics-data-config.xml contains the administrator's password, with which the node
    /// signs in to its own data API.
    bool isUsedByDataApi = false;
    /// True if bps-analytics.xml contains the administrator's password, with which the BPMN
    /// dashboards sign in to a server on the same host.
    bool isUsedByBpmnDashboards = false;
};

/// The IDs of the edits that write the node's address for the HA mode.
inline const QStringList kHaAddressEditIds{u"ha.eventSync"_s, u"ha.management"_s,
                                           u"ha.presentation"_s};

/// The datasource names and other settings that already exist in an installation folder. A
/// deployment reuses them, so that a manually configured server keeps its names.
struct InstalledSettings {
    /// The datasources, keyed by the plan's key for the database, such as "users" for the user
    /// store or "local" for the local registry.
    QMap<QString, DatasourceInfo> datasourcesByDatabaseKey;
    /// The datasources that the plan does not manage, such as those that a user added.
    QList<DatasourceInfo> customDatasources;
    /// The name of the HBase datasource of the event store.
    QString hbaseDatasourceName = u"WSO2_ANALYTICS_RS_DB_HBASE"_s;
    QString hdfsDatasourceName = u"WSO2_ANALYTICS_FS_DB_HDFS"_s;
    HadoopProperties hdfsProperties; ///< The properties of that datasource.
    /// The name under which that datasource has the URL of the file system.
    QString hdfsUrlProperty = kOldFileSystemProperty;
    /// The <remoteInstance> element for the shared registry, which is mounted at
    /// /_system/governance.
    RegistryInstanceInfo sharedRegistry;
    /// The <remoteInstance> element for a config registry (/_system/config) with its own database.
    RegistryInstanceInfo configRegistry;
    /// The ID of the <remoteInstance> element in registry.xml from which /_system/config is
    /// mounted. It is ignored if the plan has a separate database for the config registry.
    QString configMountInstanceId;
    /// The names of the analytics record stores, such as "EVENT_STORE_WO", that use a different
    /// database than the event store. A deployment leaves these stores unchanged.
    QSet<QString> recordStoresWithOwnDatabase;
    /// The address that the node announces to the cluster (localMemberHost in axis2.xml).
    QString address;
    /// The addresses of the HA mode by the ID of their edit, such as "ha.eventSync". Those that no
    /// other host can reach, which are wildcards and loopback addresses, are left out.
    QMap<QString, QString> haAddresses;
    /// The line number in axis2.xml of each well-known member, keyed by "host:port".
    QHash<QString, qint64> members;
    /// The names of the enabled <mode> elements that precede the high-availability mode in
    /// event-processor.xml. The server uses the first enabled mode, so these must be disabled to
    /// turn on high availability.
    QStringList modesOverridingHighAvailability;
    /// True if axis2.xml already defines how the node finds other cluster members: clustering is
    /// enabled, or a custom membership scheme is configured.
    bool isClusterMembershipConfigured = false;
    /// True if carbon.xml turns on the deployment synchronizer and its automatic commits.
    bool commitsToSubversion = false;
    AdministratorInfo administrator;
    /// True if the URL in bps-analytics.xml is the node's own HTTPS port on localhost. A deployment
    /// changes the URL only in that case, so that the URL of another server is preserved.
    bool servesOwnBpmnDashboards = false;
    /// The taskServerCount in tasks-config.xml, or -1 if it is not set.
    int taskServerCount = -1;
    /// The HostName in carbon.xml, or an empty string if it is not set.
    QString hostName;
    QString managementHostName; ///< The value of MgtHostName in carbon.xml.
    /// The proxyPort of Tomcat's HTTPS connector, or an empty string if it is not set.
    QString proxyPort;
    /// True if analytics-config.xml turns purging on (facts: event store, purging).
    bool isEventPurgingEnabled = false;
    /// The regular expressions for the names of the tables that are purged if purging is on.
    QStringList purgedTables;
    QString sparkSymbolicLink; ///< The value of carbon.das.symbolic.link in spark-defaults.conf.
    /// The value of spark.executor.extraJavaOptions in spark-defaults.conf. It is read only for
    /// products whose profile sets it.
    QString sparkExecutorOptions;
    /// True if spark-defaults.conf sets the number of Spark's dispatcher threads.
    bool hasSparkDispatcherThreads = false;

    /// True if DAS Setup has set the cluster up from the product pack. Unlike an imported node,
    /// such a node gets the recommended settings even if the plan does not name them.
    bool isManaged = false;
    /// True if the files are those of a peer, which a new node copies.
    bool isCopyOfPeer = false;

    // The remaining members describe installations that are already part of a cluster.

    /// True if the node's address in axis2.xml is a placeholder that is filled in at startup, as is
    /// common in containers.
    bool isLocalMemberHostPlaceholder = false;
    /// True if the event processor runs in distributed mode on Apache Storm.
    bool usesStorm = false;
    /// True if the start script sets -DportOffset, which overrides the port offset in carbon.xml.
    bool launcherSetsPortOffset = false;
    /// True if the node already runs the event processor as a high-availability (HA) worker.
    bool isHighAvailabilityWorker = false;
    /// True if the node is a presenter in high-availability mode, which means that it displays
    /// events but does not process them (facts: event processing, modes).
    bool isPresenter = false;
    /// The value to write to carbon.spark.master if the plan names no external Spark cluster:
    /// "local" or "carbon". With this value, the analyzers form their own Spark cluster.
    QString embeddedSparkMasterValue;
};

/// Returns the datasource and registry names for a freshly unpacked server. The result also has
/// default names for the datasources that a deployment will add.
InstalledSettings defaultInstalledSettings(const ProductProfile &profile);

} // namespace das
