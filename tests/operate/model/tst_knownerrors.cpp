#include "operate/logs/knownerrors.h"
#include "operate/logs/logfacts.h"
#include "support/errorlogs.h"
#include "support/resultmacros.h"
#include "support/testmain.h"

#include <QSet>
#include <QTest>

using namespace Qt::StringLiterals;

namespace das::tst_knownerrors {

namespace {

using test::kDataServiceLogger;
using test::kPlanLogger;
using test::kSparkExecutorLogger;
using test::makeLogLine;
using test::parseLogFacts;

/// A log event as a server writes it, with the ID of the known error that must match it.
struct LogSample {
    const char *id;
    const char *level;
    const char *logger;
    const char *message;
    const char *continuationLines = "";
    bool isLoggedAfterStartup = false;
};

constexpr const char *kAnalyticsLogger =
    "org.wso2.carbon.analytics.spark.core.internal.AnalyticsComponent";
constexpr const char *kUserCoreLogger = "org.wso2.carbon.user.core.internal.Activator";
constexpr const char *kDatasourceLogger =
    "org.wso2.carbon.ndatasource.core.internal.DataSourceServiceComponent";
constexpr const char *kRegistryLogger =
    "org.wso2.carbon.registry.core.config.RegistryConfigurationProcessor";
constexpr const char *kHazelcastLogger =
    "org.wso2.carbon.core.clustering.hazelcast.HazelcastClusteringAgent";
constexpr const char *kSvnLogger =
    "org.wso2.carbon.deployment.synchronizer.subversion.SVNBasedArtifactRepository";
constexpr const char *kSchedulerLogger =
    "org.wso2.carbon.core.deployment.CarbonDeploymentSchedulerTask";
constexpr const char *kHaLogger = "org.wso2.carbon.event.processor.manager.core.internal.HAManager";
constexpr const char *kTcpPublisherLogger =
    "org.wso2.carbon.event.processor.manager.commons.transport.client.TCPEventPublisher";

/// The samples use the products' own message texts (facts: logs, known errors).
const LogSample kSamples[] = {
    {"server.memory", "ERROR", "a.B", "x", "java.lang.OutOfMemoryError: Java heap space"},
    {"database.binary-log", "ERROR", kUserCoreLogger, "Cannot start User Manager Core bundle",
     "java.sql.SQLException: Cannot execute statement: impossible to write to binary log since "
     "BINLOG_FORMAT = STATEMENT and at least one table uses a storage engine limited to row-based "
     "logging."},
    {"database.group-replication", "ERROR", "a.B", "x",
     "java.sql.SQLException: The table does not comply with the requirements by an external "
     "plugin."},
    {"database.primary-key", "ERROR", "a.B", "Error occurred while executing : CREATE TABLE",
     "java.sql.SQLException: Unable to create or change a table without a primary key, when the "
     "system variable 'sql_require_primary_key' is set."},
    {"database.primary-key", "ERROR", "a.B", "x", "This table type requires a primary key"},
    {"database.myisam", "ERROR", "a.B", "x",
     "Storage engine MyISAM is disabled (Table creation is disallowed)."},
    {"database.myisam", "ERROR", "a.B", "x",
     "The MariaDB server is running with the NO_ENGINE_SUBSTITUTION option so it cannot execute "
     "this statement"},
    {"database.prepared-statement", "ERROR", "a.B", "x",
     "PSQLException: ERROR: prepared statement \"S_1\" already exists"},
    {"database.prepared-statement", "ERROR", "a.B", "x",
     "ERROR: bind message supplies 4 parameters, but prepared statement \"S_2\" requires 0"},
    {"database.time-zone", "ERROR", "a.B", "x",
     "PSQLException: FATAL: invalid value for parameter \"TimeZone\": \"US/Eastern\""},
    {"database.startup-parameter", "ERROR", "a.B", "x",
     "PSQLException: FATAL: unsupported startup parameter: extra_float_digits"},
    {"database.sessions", "ERROR", "a.B", "x", "ORA-00018: maximum number of sessions exceeded"},
    {"database.sessions", "ERROR", "a.B", "x",
     "ORA-12516, TNS:listener could not find available handler"},
    {"database.sessions", "ERROR", "a.B", "x",
     "ORA-12519, TNS:no appropriate service handler found"},
    {"database.connections", "ERROR", "a.B", "x", "FATAL: remaining connection slots are reserved"},
    {"database.service", "ERROR", "a.B", "x",
     "ORA-12505, TNS:listener does not currently know of SID"},
    {"database.denied", "ERROR", "a.B", "x", "FATAL: no pg_hba.conf entry for host \"192.0.2.11\""},
    {"database.denied", "ERROR", "a.B", "x", "SQLServerException: Login failed for user 'das'."},
    {"database.unreachable", "ERROR", "a.B", "x",
     "Check that the hostname and port are correct and that the postmaster is accepting TCP/IP "
     "connections."},
    {"database.unreachable", "ERROR", "a.B", "x", "PSQLException: The connection attempt failed."},
    {"database.unreachable", "ERROR", "a.B", "x",
     "PSQLException: An I/O error occurred while sending to the backend."},
    {"database.unreachable", "ERROR", "a.B", "x",
     "The TCP/IP connection to the host db, port 1433 has failed."},
    {"database.unreachable", "ERROR", "a.B", "x", "SQLServerException: Connection reset"},
    {"database.driver", "ERROR", "a.B", "x", "ClassNotFoundException: oracle.jdbc.OracleDriver"},
    {"database.driver", "ERROR", "a.B", "x",
     "ClassNotFoundException: com.microsoft.sqlserver.jdbc.SQLServerDriver"},
    {"tls.untrusted", "ERROR", "a.B", "x", "ValidatorException: PKIX path building failed"},
    {"spark.stopped", "ERROR", "a.B", "x", "IllegalStateException: SparkContext has been shutdown"},
    {"database.relation", "ERROR", "a.B", "x",
     "org.postgresql.util.PSQLException: ERROR: relation \"um_user\" does not exist"},
    {"database.object", "ERROR", "a.B", "x",
     "java.sql.SQLSyntaxErrorException: ORA-00942: table or view does not exist"},
    {"database.object", "ERROR", "a.B", "x",
     "com.microsoft.sqlserver.jdbc.SQLServerException: Invalid object name 'UM_USER'."},
    {"database.name-too-long", "ERROR", "a.B", "x",
     "java.sql.SQLSyntaxErrorException: ORA-00972: identifier is too long"},
    {"database.sessions", "ERROR", "a.B", "x",
     "java.sql.SQLException: ORA-00020: maximum number of processes (150) exceeded"},
    {"database.connections", "ERROR", "a.B", "x",
     "org.postgresql.util.PSQLException: FATAL: sorry, too many clients already"},
    {"database.unknown", "ERROR", "a.B", "x",
     "org.postgresql.util.PSQLException: FATAL: database \"regdb\" does not exist"},
    {"database.unknown", "ERROR", "a.B", "x",
     "com.microsoft.sqlserver.jdbc.SQLServerException: Cannot open database \"regdb\" requested by "
     "the login. The login failed."},
    {"database.service", "ERROR", "a.B", "x",
     "ORA-12514, TNS:listener does not currently know of service requested in connect descriptor"},
    {"database.denied", "ERROR", "a.B", "x",
     "org.postgresql.util.PSQLException: FATAL: password authentication failed for user \"das\""},
    {"database.denied", "ERROR", "a.B", "x",
     "java.sql.SQLException: ORA-01017: invalid username/password; logon denied"},
    {"database.unreachable", "ERROR", "a.B", "x",
     "java.sql.SQLRecoverableException: IO Error: The Network Adapter could not establish the "
     "connection"},
    {"database.driver", "ERROR", "a.B", "x",
     "java.lang.ClassNotFoundException: org.postgresql.Driver"},
    {"database.certificate", "ERROR", "a.B", "x",
     "com.microsoft.sqlserver.jdbc.SQLServerException: The driver could not establish a secure "
     "connection to SQL Server by using Secure Sockets Layer (SSL) encryption. Error: \"PKIX path "
     "building failed"},
    {"tls.untrusted", "ERROR", "a.B", "x",
     "javax.net.ssl.SSLHandshakeException: Received fatal alert: certificate_unknown"},
    {"spark.stopped", "ERROR", "a.B", "x",
     "java.lang.IllegalStateException: Cannot call methods on a stopped SparkContext."},
    {"database.denied", "ERROR", "a.B", "x", "ORA-28000: the account is locked"},
    {"database.denied", "ERROR", "a.B", "x", "ORA-28001: the password has expired"},
    {"database.denied", "ERROR", "a.B", "x", "FATAL: role \"das\" does not exist"},
    {"database.denied", "ERROR", "a.B", "x", "ERROR: permission denied for relation reg_path"},
    {"database.denied", "ERROR", "a.B", "x", "ERROR: permission denied for table reg_path"},
    {"database.denied", "ERROR", "a.B", "x",
     "Host 'x' is not allowed to connect to this MySQL server"},
    {"database.unreachable", "ERROR", "a.B", "x", "No operations allowed after connection closed."},
    {"database.unreachable", "ERROR", "a.B", "x",
     "FATAL: terminating connection due to administrator command"},
    {"database.unreachable", "ERROR", "a.B", "x",
     "PSQLException: This connection has been closed."},
    {"database.unreachable", "ERROR", "a.B", "x", "FATAL: the database system is starting up"},
    {"database.unreachable", "ERROR", "a.B", "x", "SQLServerException: The connection is closed."},
    {"database.unreachable", "ERROR", "a.B", "x", "ORA-01034: ORACLE not available"},
    {"database.unreachable", "ERROR", "a.B", "x", "SQLRecoverableException: Closed Connection"},
    {"database.unreachable", "ERROR", "a.B", "x", "No more data to read from socket"},
    {"database.connections", "ERROR", "a.B", "x",
     "The session limit for the database is 300 and has been reached."},
    {"database.page-size", "ERROR", "a.B", "x", "DB2 SQL Error: SQLCODE=-613, SQLSTATE=54008"},
    {"spark.stopped", "ERROR", "a.B", "x", "Reason: Master removed our application: FAILED"},
    {"spark.no-table", "ERROR", "a.CarbonAnalyticsProcessorService", "x",
     "AnalyticsTableNotAvailableException: [-1234:LOGANALYZER] does not exist"},
    {"tls.keystore", "ERROR", "a.B", "x",
     "IOException: Keystore was tampered with, or password was incorrect"},
    {"tls.expired", "ERROR", "a.B", "x", "CertificateExpiredException: NotAfter: Tue Feb 13"},
    {"tls.name", "ERROR", "a.B", "x", "CertificateException: No subject alternative names present"},
    {"tls.name", "ERROR", "a.B", "x",
     "SSLException: hostname in certificate didn't match: <das1> != <localhost>"},
    {"metrics.refused", "ERROR", "a.JDBCReporter", "Error when reporting gauges",
     "BatchUpdateException: Batch entry 0 INSERT INTO METRIC_GAUGE was aborted."},
    {"registry.errors", "ERROR", kRegistryLogger, "Failed to start new registry transaction.",
     "SQLException: something else"},
    {.id = "ha.plans-missing",
     .level = "ERROR",
     .logger = kHaLogger,
     .message = "CEP HA State syncing failed, No execution plans exist for tenant  -1234",
     .isLoggedAfterStartup = true},
    {"ha.no-plans", "ERROR", kHaLogger,
     "CEP HA State syncing failed, No execution plans exist for tenant  -1234"},
    {"spark.key-alias", "ERROR", kAnalyticsLogger,
     "Error initializing analytics executor: Cannot process Carbon datasources during Spark "
     "executor initialization: null"},
    {"cluster.member-retry", "WARN", "a.AnalyticsClusterManagerImpl",
     "Exception while executing the check Group Member Removal flow .. null",
     "\tat com.hazelcast.executor.impl.ExecutorServiceProxy.submitToMember"},
    {"cluster.member-retry", "WARN", "a.AnalyticsClusterManagerImpl",
     "Exception while executing the join group flow .. null"},
    {"store.hbase-region", "ERROR", "a.B", "x", "a.RegionOpeningException: Region is opening"},
    {"server.spark-worker", "ERROR", "a.Worker", "Worker registration failed: x"},
    {"server.files", "ERROR", "a.B", "x", "java.net.SocketException: Too many open files"},
    {"server.disk", "ERROR", "a.B", "x", "java.io.IOException: No space left on device"},
    {"statistics.key-too-long", "ERROR", kAnalyticsLogger,
     "Error in executing task: Error while creating table 'API_FAULT_SUMMARY' in WSO2AM_STATS_DB: "
     "Specified key was too long; max key length is 3072 bytes"},
    {"statistics.name", "ERROR", "org.apache.spark.executor.Executor",
     "Exception in task 0.0 in stage 0.0 (TID 0)",
     "java.sql.BatchUpdateException: Incorrect string value: '\\xC5\\x81ukasz' for column 'userId' "
     "at row 1"},
    {"statistics.long-value", "ERROR", "org.apache.spark.executor.Executor",
     "Exception in task 0.0 in stage 0.0 (TID 0)",
     "java.sql.BatchUpdateException: Data truncation: Data too long for column 'destination' at "
     "row 1"},
    {"statistics.long-value", "WARN", "org.apache.spark.scheduler.TaskSetManager",
     "Lost task 0.0 in stage 0.0 (TID 0, localhost)",
     "Caused by: org.postgresql.util.PSQLException: ERROR: value too long for type character "
     "varying(254)"},
    {"statistics.missing", "ERROR", kAnalyticsLogger,
     "Error in executing task: Datasource WSO2AM_STATS_DB not found for tenant -1234"},
    {"database.key-too-long", "ERROR", kUserCoreLogger, "Cannot start User Manager Core bundle",
     "Caused by: x.Y: Specified key was too long; max key length is 767 bytes"},
    {"database.zero-date", "ERROR", kUserCoreLogger,
     "Error occurred while executing : CREATE TABLE A",
     "Caused by: Invalid default value for 'REG_CREATED_TIME'"},
    {"database.pool", "ERROR", "org.wso2.carbon.registry.core.dataaccess.TransactionManager",
     "Failed to start new registry transaction.",
     "org.apache.tomcat.jdbc.pool.PoolExhaustedException: [http-1] Timeout: Pool empty. Unable to "
     "fetch a connection in 60 seconds, none available[size:50; busy:50; idle:0; lastwait:60000]."},
    {"database.row-size", "ERROR", kDataServiceLogger, "x",
     "Caused by: x.Y: Row size too large. The maximum row size for the used table type, not "
     "counting BLOBs, is 65535"},
    {"database.public-key", "ERROR", kUserCoreLogger, "x",
     "Caused by: x.Y: Public Key Retrieval is not allowed"},
    {"database.log-table", "ERROR", "org.wso2.carbon.registry.core.jdbc.dao.JDBCLogsDAO",
     "Failed to update log batch records . Table 'regdb.REG_LOG' doesn't exist"},
    {"database.table", "ERROR", kUserCoreLogger, "x",
     "Caused by: x.Y: Table 'userdb.UM_DOMAIN' doesn't exist"},
    {"database.connections", "ERROR", kUserCoreLogger, "x", "Caused by: y.Z: Too many connections"},
    {"database.url-options", "ERROR", kUserCoreLogger, "x",
     "Caused by: Unknown database 'userdbautoReconnect=true'"},
    {"database.unknown", "ERROR", kUserCoreLogger, "x", "Caused by: Unknown database 'userdb'"},
    {"database.denied", "ERROR", kUserCoreLogger,
     "Access denied for user 'a'@'b' (using password: YES)"},
    {"database.unreachable", "ERROR", kUserCoreLogger, "x",
     "Caused by: Communications link failure"},
    {"database.driver", "ERROR", "org.apache.tomcat.jdbc.pool.ConnectionPool",
     "Unable to load class: com.mysql.jdbc.Driver from ClassLoader"},
    {"database.driver", "ERROR", kUserCoreLogger, "x",
     "java.lang.ClassNotFoundException: com.mysql.jdbc.Driver"},
    {"database.statement", "ERROR", kUserCoreLogger,
     "Error occurred while executing : CREATE TABLE A"},
    {"database.tables", "ERROR", kRegistryLogger, "Error occurred while creating the database"},
    {"database.tables", "ERROR", kUserCoreLogger, "Error in creating the database"},
    {"database.tables", "FATAL", kRegistryLogger,
     "Failed to create database tables for registry resource store. x"},
    {"datasource.reader", "ERROR", "org.wso2.carbon.ndatasource.core.DataSourceRepository",
     "A data source reader cannot be found for the type 'HBASE'"},
    {"datasource.xml", "ERROR", kDatasourceLogger,
     "Error in initializing system data sources at 'a-datasources.xml' - Error in creating an XML "
     "document from file: null"},
    {"datasource.twice", "ERROR", kDatasourceLogger,
     "Error in initializing system data sources at 'a' - System datasource Xcan not be updated."},
    {"datasource.provider", "ERROR", kDatasourceLogger,
     "Error in loading data source provider: a.B"},
    {"datasource.errors", "ERROR", kDatasourceLogger,
     "Error in intializing system data sources: x"},
    {"datasource.errors", "ERROR", kDatasourceLogger,
     "Error in initializing system data sources at 'x' - y"},
    {"store.hbase-log", "INFO", "org.apache.hadoop.hbase.client.AsyncProcess",
     "#29, table=T1234_ORDERS, attempt=10/31 failed=1ops, last exception: java.io.IOException: "
     "java.lang.ClassNotFoundException: "
     "org.apache.hadoop.hbase.regionserver.wal.DamagedWALException",
     ""},
    {"store.hbase-denied", "ERROR", kDataServiceLogger, "x",
     "Caused by: org.apache.hadoop.hbase.security.AccessDeniedException: Insufficient permissions "
     "(user=wso2, scope=default, params=[namespace=default,table=default:A],action=CREATE)"},
    {"store.hdfs-account", "ERROR", kDataServiceLogger, "x",
     "Caused by: x.Y: Permission denied: user=wso2, access=WRITE, "
     "inode=\"/\":hdfs:hdfs:drwxr-xr-x"},
    {"store.hdfs-data", "ERROR", kDataServiceLogger, "x",
     "Caused by: x.Y: File /a could only be replicated to 0 nodes instead of minReplication (=1)."},
    {"store.hdfs-data", "ERROR", kDataServiceLogger, "x",
     "Caused by: x.Y: File /a could only be written to 0 of the 1 minReplication nodes."},
    {"store.hdfs-standby", "ERROR", kDataServiceLogger, "x",
     "Caused by: x.Y: Operation category READ is not supported in state standby"},
    {"store.hbase-new-table", "ERROR", "org.apache.hadoop.hbase.client.AsyncProcess",
     "Failed to get region location",
     "Caused by: org.apache.hadoop.hbase.TableNotFoundException: Table "
     "'IDX_X1000___TENANT_MAPPING_X1234' was not found"},
    {"webapp.thread", "ERROR", "org.apache.catalina.loader.WebappClassLoaderBase",
     "The web application [/shindig] appears to have started a thread named [Thread-9] but has "
     "failed to stop it. This is very likely to create a memory leak."},
    {"spark.configuration-folder", "ERROR", "a.B", "x",
     "Cannot initalize analytics data service, the analytics data service configuration file "
     "cannot be found at: /opt/das_symlink/repository/conf/analytics/analytics-config.xml"},
    {"sync.conflict", "ERROR", kSvnLogger,
     "Error while checking out or updating artifacts from the SVN repository",
     "Caused by: org.tmatesoft.svn.core.SVNException: svn: E155027: Tree conflict"},
    {"registry.mount-target", "WARN", "a.RegistryCoreServiceComponent",
     "Unable to create virtual remote mount at location: /_system/config"},
    {"store.hbase-starting", "ERROR", kDataServiceLogger, "x",
     "Caused by: org.apache.hadoop.hbase.ipc.ServerNotRunningYetException: Server is not running "
     "yet"},
    {"store.safe-mode", "ERROR", kDataServiceLogger,
     "Error in activating analytics data service: Name node is in safe mode."},
    {"store.safe-mode", "ERROR", kDataServiceLogger, "x",
     "org.apache.hadoop.hdfs.server.namenode.SafeModeException: y"},
    {"store.database-section", "ERROR", kDataServiceLogger,
     "Error in activating analytics data service: Cannot find a database section in the RDBMS "
     "configuration for the database: x"},
    {"store.database-lookup", "ERROR", kDataServiceLogger,
     "Error in activating analytics data service: Error in looking up database type: x"},
    {"store.hbase-definition", "ERROR", kDataServiceLogger,
     "Error in activating analytics data service: Failed to initialize HBase configuration based "
     "on data source definition"},
    {"store.hbase", "ERROR", kDataServiceLogger,
     "Error in activating analytics data service: Error establishing connection to HBase instance "
     "based on data source definition"},
    {"store.hbase", "ERROR", kDataServiceLogger,
     "Error in activating analytics data service: Error checking existence of table a for tenant 1 "
     ": b"},
    {"store.hdfs-definition", "ERROR", kDataServiceLogger,
     "Error in activating analytics data service: Failed to initialize HDFS configuration based on "
     "data source definition"},
    {"store.hdfs", "ERROR", kDataServiceLogger,
     "Error in activating analytics data service: Error establishing connection to HDFS instance "
     "x"},
    {"store.class", "ERROR", kDataServiceLogger,
     "Error in activating analytics data service: Error in creating analytics record store with "
     "name 'A': b.C"},
    {"store.primary", "ERROR", kDataServiceLogger,
     "Error in activating analytics data service: The primary record store with name 'A' cannot be "
     "found."},
    {"store.failed", "ERROR", kDataServiceLogger,
     "Error in activating analytics data service: null"},
    {"store.failed", "ERROR", kDataServiceLogger, "Error in activating analytics data service: x"},
    {"registry.data-source", "ERROR", kRegistryLogger, "Couldn't find dataSource 'jdbc/A'"},
    {"registry.jndi", "WARN", kRegistryLogger, "Unable to look-up JNDI name jdbc/A"},
    {"registry.same-instance", "ERROR", kRegistryLogger,
     "Two remote instances can't have the same id."},
    {"registry.same-instance", "ERROR", kRegistryLogger,
     "Two remote instances can't have the same path."},
    {"registry.mount-exists", "ERROR", kRegistryLogger,
     "Unable to create remote mount. A resource already exists at the given location: /a"},
    {"registry.mount-instance", "WARN", kRegistryLogger,
     "The instance identifier was not specified for the mount: /a"},
    {"users.together", "ERROR", kUserCoreLogger,
     "Cannot start User Manager Core bundle org.wso2.carbon.user.core.UserStoreException: Cannot "
     "initialize the realm.",
     "Caused by: com.mysql.jdbc.exceptions.jdbc4.MySQLIntegrityConstraintViolationException: "
     "#23000"},
    {"users.store", "ERROR", kUserCoreLogger, "Cannot start User Manager Core bundle"},
    {"cluster.member-gone", "ERROR", "org.wso2.carbon.ntask.core.impl.TaskQuartzJobAdapter",
     "Error in executing task: null",
     "java.lang.NullPointerException\n"
     "\tat com.hazelcast.executor.impl.ExecutorServiceProxy.submitToMember(E.java:298)\n"
     "\tat org.wso2.carbon.ntask.core.impl.TaskQuartzJobAdapter.execute(T.java:67)"},
    {"cluster.loopback", "WARN", kHazelcastLogger,
     "localMemberHost is configured to use the loopback address. Hazelcast Clustering needs ip "
     "addresses for localMemberHost and well-known members."},
    {"cluster.scheme", "ERROR", kHazelcastLogger,
     "Invalid membership scheme 'x'. Supported schemes are multicast, wka & aws"},
    {"cluster.failed", "ERROR", "org.wso2.carbon.core.internal.StartupFinalizerServiceComponent",
     "Cannot initialize cluster"},
    {"cluster.quorum", "INFO",
     "org.wso2.carbon.analytics.dataservice.core.clustering.AnalyticsClusterManagerImpl",
     "[Current members]: 1 [Quorum size]: 2 - Quorum is not satisfied, this node will be shutdown "
     "now..."},
    {"start.finalizer", "FATAL", "org.wso2.carbon.core.internal.StartupFinalizerServiceComponent",
     "Cannot activate StartupFinalizerServiceComponent"},
    {"start.failed", "FATAL", "org.wso2.carbon.core.init.CarbonServerManager",
     "WSO2 Carbon initialization Failed"},
    {"start.identity", "ERROR", "a.B",
     "Error occurred while populating identity configuration properties"},
    {"port.tomcat", "ERROR", "org.wso2.carbon.tomcat.internal.CarbonTomcat",
     "LifeCycleException while starting tomcat connector", "Caused by: Address already in use"},
    {"port.tomcat", "ERROR", "org.apache.catalina.util.LifecycleBase",
     "Failed to start component [Connector[HTTP/1.1-9443]] "
     "org.apache.catalina.LifecycleException: Protocol handler start failed",
     "Caused by: java.net.BindException: Address already in use"},
    {"port.jmx", "ERROR", "org.wso2.carbon.core.init.JMXServerManager", "Cannot start JMX service"},
    {"port.thrift", "ERROR", "a.ThriftDataReceiver", "Cannot start Thrift server on port 7611"},
    {"port.binary", "ERROR", "a.BinaryDataReceiver", "Error while starting binary data receiver"},
    {"port.event-sync", "ERROR", "a.EventHandler",
     "Unable to start TCPEventServer for EventReceiver started on port 11224"},
    {"port.ha-management", "ERROR", kHaLogger,
     "Cannot start CEP HA Snapshot Server on port 10.0.0.1:10005"},
    {"port.taken", "ERROR", "a.B", "x", "java.net.BindException: Address already in use"},
    {"ha.no-mode", "ERROR", "a.B",
     "Could not create EventProcessorManagementService: Error getting management mode information"},
    {"ha.no-mode", "ERROR", "a.B", "Error getting management mode information"},
    {"ha.host-name", "ERROR", "a.B",
     "Hostname : localhost defined for eventSync configuration is invalid. Please add proper IP "
     "address of the node. "},
    {"ha.sync-failed", "ERROR", kHaLogger, "CEP HA State syncing failed, x"},
    {"ha.connection", "ERROR", kTcpPublisherLogger, "Error connection to 10.0.0.1:11224"},
    {"ha.connection", "WARN", kTcpPublisherLogger, "Ping failed to 10.0.0.1:11224 with error: x"},
    {"spark.bind", "ERROR", kAnalyticsLogger,
     "Error initializing analytics executor: Unable to create analytics client. Cannot assign "
     "requested address: Service 'sparkDriver' failed after 16 retries!"},
    {"spark.meta-table", "ERROR", "a.AnalyticsPersistenceEngine",
     "Error in writing data to spark meta table: Error in adding records: SQL String can not be "
     "NULL"},
    {"spark.mode", "ERROR", kAnalyticsLogger,
     "Error initializing analytics executor: Unknown mode for Spark Server start up: x"},
    {"spark.mode", "ERROR", kAnalyticsLogger,
     "Error initializing analytics executor: Unknown cluster mode for Spark : x"},
    {"spark.mode", "ERROR", kAnalyticsLogger,
     "Error initializing analytics executor: \"yarn-cluster\" mode is not supported in DAS."},
    {"spark.no-clustering", "ERROR", kAnalyticsLogger,
     "Error initializing analytics executor: Using Carbon Clustering without enabling clustering "
     "in "
     "axis2. Please refer axis2 settings."},
    {"spark.class-path", "ERROR", kAnalyticsLogger,
     "Error initializing analytics executor: Unable to create the extra spark classpath with "
     "CarbonHome specified, does not exist : /a"},
    {"spark.no-master", "ERROR", kSparkExecutorLogger,
     "No Spark master is available in the cluster to be elected as the leader"},
    {"spark.stopped", "ERROR", "a.SparkDeploySchedulerBackend",
     "Application has been killed. Reason: All masters are unresponsive! Giving up."},
    {"spark.executor-folder", "ERROR", "org.apache.spark.deploy.worker.Worker",
     "Failed to launch executor app-20261228182451-0001/1 for CarbonAnalytics.",
     "java.io.IOException: Failed to create directory work/app-20261228182451-0001/1"},
    {"spark.executor", "ERROR", kAnalyticsLogger, "Error initializing analytics executor: x"},
    {"spark.wrong-node", "ERROR", "a.CarbonAnalyticsProcessorService",
     "Analytics query execution is disabled in this node. Therefore cannot executed the script x"},
    {"spark.not-local", "WARN", kSparkExecutorLogger,
     "Carbon clustering enabled without having carbon.spark.master as 'local'"},
    {"spark.local-deprecated", "WARN", kSparkExecutorLogger,
     "[Spark init - clustered] Using 'local' with Carbon clustering is deprecated. Please use "
     "'carbon.spark.master carbon' instead!"},
    {"spark.context", "ERROR", "a.B",
     "Spark SQL Context is not available. Check if the cluster has instantiated properly."},
    {"spark.heartbeat", "WARN", "org.apache.spark.deploy.master.Master",
     "Removing worker-1 because we got no heartbeat in 60 seconds"},
    {"index.lock", "ERROR", "a.AnalyticsDataIndexer",
     "Error in creating index writer: Lock obtain timed out: NativeFSLock@/a/write.lock"},
    {"index.unreachable", "WARN", "a.IndexNodeCoordinator",
     "Error in sending remote record batch put to member: x"},
    {"sync.two-committers", "WARN", kSvnLogger,
     "Working copy is out of date. Forcing a svn update. Tenant: -1234"},
    {"sync.no-client", "ERROR", "a.DeploymentSynchronizerComponent",
     "Error while initializing a deployment synchronizer for the super tenant Carbon repository",
     "a.B: No Repository found for type svn"},
    {"sync.url", "ERROR", kSvnLogger, "x", "a.B: Provided SVN URL is malformed: x"},
    {"sync.url", "ERROR", kSvnLogger, "x", "a.B: SVN URL must be specified"},
    {"sync.home", "ERROR", kSvnLogger,
     "Error while attempting to create the directory: svn://a/-1234",
     "Caused by: org.tmatesoft.svn.core.SVNException: svn: E204899: Cannot create directory "
     "'/usr/sbin/.subversion/auth/svn.simple'"},
    {"sync.directory", "ERROR", kSvnLogger,
     "Error while attempting to create the directory: http://a"},
    {"sync.errors", "ERROR", kSvnLogger,
     "Error while checking out or updating artifacts from the SVN repository"},
    {"sync.commit", "ERROR", kSvnLogger, "Error while committing artifacts to the SVN repository"},
    {"sync.errors", "ERROR", "org.wso2.carbon.deployment.synchronizer.internal.Component",
     "Error while initializing a deployment synchronizer for the super tenant Carbon repository"},
    {"sync.errors", "ERROR", kSchedulerLogger,
     "Deployment synchronization update for tenant -1234 failed"},
    {"sync.errors", "ERROR", kSchedulerLogger,
     "Deployment synchronization commit for tenant -1234 failed"},
    {"sync.half-checkout", "ERROR", kSchedulerLogger,
     "Deployment synchronization update for tenant -1234 failed", "java.lang.NullPointerException"},
    {"sync.half-checkout", "ERROR", kSchedulerLogger,
     "Deployment synchronization commit for tenant -1234 failed", "java.lang.NullPointerException"},
    {"java.too-new", "FATAL", "java",
     "-Djava.endorsed.dirs=/srv/das/lib/endorsed is not supported."},
    {"java.memory", "FATAL", "java", "Error occurred during initialization of VM",
     "Could not reserve enough space for object heap"},
    {"database.deadlock", "ERROR", "a.B", "x",
     "BatchUpdateException: Deadlock found when trying to get lock; try restarting transaction"},
    {"database.deadlock", "ERROR", "a.B", "x",
     "Transaction (Process ID 52) was deadlocked on lock resources with another process"},
    {"database.deadlock", "ERROR", "a.B", "x", "PSQLException: ERROR: deadlock detected"},
    {"database.deadlock", "ERROR", "a.B", "x",
     "ORA-00060: deadlock detected while waiting for resource"},
    {"spark.meta-table", "ERROR", "a.B", "Error in adding records: SQL String cannot be NULL"},
    {"cluster.member-gone", "ERROR", "a.AnalyticsRelation",
     "Error in cluster execute all: com.hazelcast.spi.exception.TargetNotMemberException: Not "
     "Member!"},
    {"cluster.member-gone", "ERROR", "a.B", "x", "com.hazelcast.core.MemberLeftException"},
    {"ha.connection", "ERROR", kTcpPublisherLogger, "Error on sending to 192.0.2.11:11224"},
    {"ha.connection", "ERROR", kTcpPublisherLogger, "Error on reconnection to 192.0.2.11:11224"},
    {"spark.peer-lost", "ERROR", "a.Worker",
     "Connection to master failed! Waiting for master to reconnect..."},
    {"spark.peer-lost", "ERROR", "a.TransportClient",
     "Failed to send RPC 717 to analyzer1/192.0.2.13:7077"},
    {"spark.peer-lost", "ERROR", "a.TaskSchedulerImpl",
     "Lost executor 1 on analyzer2: worker lost"},
    {"dashboard.certificate", "INFO", "a.BasicHttpFetcher", "",
     "SSLException: hostname in certificate didn't match: <localhost> != <das1>"},
    {"dashboard.certificate", "INFO", "a.BasicHttpFetcher", "",
     "CertificateException: No subject alternative names present"},
    {"events.stream-removed", "ERROR", "a.B", "DAS_SETUP_TEST.xml cannot be found"},
    {"events.denied", "ERROR", "a.Authenticator", "wrong userName or password"},
    {"events.stream-removed", "ERROR", "a.EventStreamListenerImpl",
     "Exception occurred while un-deploying the Event receiver configuration files"},
    {"events.no-stream", "ERROR", "a.QueueWorker",
     "Dropping wrongly formatted event sent for -1234",
     "Caused by: a.EventConversionException: No StreamDefinition for streamId orders:1.0.0 present "
     "in cache"},
    {"events.dropped", "ERROR", "a.QueueWorker", "Dropping wrongly formatted event sent for -1234"},
    {"events.no-store", "ERROR", "a.AnalyticsEventStoreDeployer",
     "Unable to deploy the event store: ORDERS.xml"},
    {"events.no-store", "ERROR", "a.AnalyticsEventStoreDeployer",
     "Error while deploying file: ORDERS.xml for tenant id: -1234"},
    {"events.table-race", "ERROR", "a.AnalyticsEventStoreDeployer",
     "Unable to deploy the event store: ORDERS.xml. TableExistsException"},
    {"events.table-race", "ERROR", "a.AnalyticsEventStoreDeployer",
     "Error while deploying file: ORDERS.xml for tenant id: -1234\nCaused by: "
     "org.apache.hadoop.hbase.TableExistsException: ANX"},
    {"events.not-processed", "ERROR", "a.AnalyticsEventQueueWorker", "Error processing event."},
    {"index.not-indexed", "ERROR", "a.AnalyticsEventQueueWorker",
     "Error processing event. java.lang.NullPointerException",
     "\tat java.util.HashMap.get(HashMap.java:1)\n"
     "\tat a.indexing.IndexNodeCoordinator.put(IndexNodeCoordinator.java:371)"},
    {"events.on-standby", "WARN", "a.RDBMSAnalyticsRecordStore",
     "Error while updating a Record : ERROR: cannot execute UPDATE in a read-only transaction"},
    {"database.statistics-table", "ERROR", "a.apimgt.B",
     "Table 's.api_fault_summary' doesn't exist"},
    {"database.statistics-table", "ERROR", "a.apimgt.B",
     "ERROR: relation \"api_fault_summary\" does not exist"},
    {"database.statistics-table", "ERROR", "org.wso2.carbon.apimgt.usage.client.Statistics",
     "Table 'statdb.API_REQUEST_SUMMARY' doesn't exist"},
    {"index.writer-closed", "ERROR", "a.AnalyticsDataIndexer",
     "Error in processing index batch operations: this IndexWriter is closed"},
    {"index.sender-dead", "ERROR", "com.lmax.disruptor.FatalExceptionHandler",
     "Exception processing: 23 a.RemoteMemberIndexCommunicator$RecordsHolder@7f8a50e5"},
    {"index.batch-lost", "ERROR", "a.AnalyticsDataIndexer",
     "Error in processing index batch operations: Error in updating index: null"},
    {"events.dispatcher", "ERROR", "a.B", "Error in dispatching events:null"},
    {"events.unreadable", "ERROR", "a.EventReceiver", "Dropping event. Error processing event : x"},
    {"output.no-clients", "ERROR", "a.UIEventAdapter",
     "Event dropped at Output Adapter 'chart' for tenant id '-1234', No clients registered"},
    {"output.dropped", "ERROR", "a.OutputAdapterRuntime",
     "Event dropped at Output Adapter 'table' for tenant id '-1234', Communications link failure"},
    {"output.dropped", "ERROR", "a.OutputAdapterRuntime",
     "Event dropped, Output Adapter 'hook' suspended"},
    {"output.disconnected", "ERROR", "a.OutputAdapterRuntime",
     "Connection unavailable for Output Adopter 'hook' reconnecting."},
    {"database.embedded-port", "ERROR", "a.B", "Exception opening port \"0\"",
     "BindException: Address already in use"},
    {"database.read-only", "ERROR", "a.B",
     "The MySQL server is running with the --read-only option"},
    {"database.read-only", "ERROR", "a.B",
     "The MySQL server is running with the --super-read-only option"},
    {"database.read-only", "ERROR", "a.B", "cannot execute INSERT in a read-only transaction"},
    {"database.read-only", "ERROR", "a.B", "Connection is read-only."},
    {"sync.unreachable", "ERROR", kSvnLogger, "svn: E210003: connection refused by the server"},
    {"sync.unreachable", "ERROR", kSvnLogger, "svn: E175002: timed out waiting for server"},
    {"sync.unreachable", "ERROR", kSvnLogger, "svn: E175002: Connection refused"},
    {"sync.unreachable", "ERROR", kSvnLogger, "svn: E175002: No route to host"},
    {"spark.script", "ERROR", "a.AnalyticsTask",
     "Error while executing the scheduled task for the script: A"},
    {"spark.query", "ERROR", "org.wso2.carbon.analytics.spark.core.CarbonAnalyticsProcessorService",
     "Error while executing query : SELECT 1"},
    {"spark.query", "ERROR", kSparkExecutorLogger, "Unable to execute query: SELECT 1"},
    {"spark.query", "ERROR", "org.apache.spark.scheduler.TaskSetManager",
     "Task 0 in stage 1.0 failed 4 times; aborting job"},
    {"dashboard.portal", "ERROR", "a.B",
     "Error occurred while deploying webapp : /a/jaggeryapps/portal"},
    {"events.queue-full", "WARN", "a.DataPublisher",
     "Event queue is full, unable to process the event for endpoint group"},
    {"events.no-receiver", "ERROR", "a.DataEndpointConnectionWorker",
     "Error while trying to connect to the endpoint. Cannot borrow client for ssl://das:7712"},
    {"artifacts.reverted", "INFO", "a.ApplicationManager",
     "Reverting successfully deployed artifcats in this CApp : Orders_1.0.0"},
    {"sync.unversioned", "INFO", kSvnLogger, "Unversioned file problem. Retrying 1"},
    {"processor.plan", "ERROR", kPlanLogger,
     "Execution plan is not deployed and in inactive state : Totals.siddhiql"},
    {"processor.old-state", "ERROR", kPlanLogger,
     "Can't deploy the execution plan: Totals.siddhiql at "
     "a.PersistenceService.restoreLastRevision"},
    {"spark.executor-driver", "WARN", "org.apache.spark.scheduler.TaskSetManager",
     "Lost task 0.0 in stage 1.0 (TID 3, 192.0.2.23): java.lang.ClassNotFoundException: "
     "com.mysql.jdbc.Driver"},
    {"spark.executor-driver", "WARN", "a.B", "Lost task 1.0",
     "ClassNotFoundException: org.postgresql.Driver"},
    {"spark.executor-driver", "WARN", "a.B", "Lost task 1.0",
     "ClassNotFoundException: oracle.jdbc.OracleDriver"},
    {"spark.executor-driver", "WARN", "a.B", "Lost task 1.0",
     "ClassNotFoundException: com.microsoft.sqlserver.jdbc.SQLServerDriver"},
    {"processor.plan", "ERROR", kPlanLogger, "Can't deploy the execution plan: Totals.siddhiql"},
    {"processor.plan-held", "INFO", kPlanLogger,
     "Execution plan deployment held back and in inactive state : Totals.siddhiql, Dependency"},
    {"events.dropped", "ERROR",
     "org.wso2.carbon.event.receiver.core.internal.type.xml.XMLInputMapper", "Any text"},
    {"api.errors", "ERROR", "org.wso2.carbon.analytics.restapi.providers.Mapper", "Any text"},
    {"receiver.errors", "ERROR", "org.wso2.carbon.event.input.adapter.jms.Listener", "Any text"},
    {"index.errors", "ERROR", "org.wso2.carbon.analytics.dataservice.core.indexing.A", "Any text"},
    {"store.errors", "ERROR", kDataServiceLogger, "Any text"},
    {"spark.errors", "ERROR", "org.apache.spark.rpc.netty.Inbox", "Any text"},
    {"processor.errors", "ERROR", "org.wso2.siddhi.core.stream.StreamJunction", "Any text"},
    {"dashboard.errors", "ERROR", "JAGGERY.controllers.acs:jag", "Any text"},
};

LogFacts parseLogFacts(const LogSample &sample, const QByteArray &event)
{
    const QByteArray serverStartedLogLine = makeLogLine(
        "INFO", "a.StartupFinalizerServiceComponent", u"WSO2 Carbon started in 9 sec"_s);
    return parseLogFacts(sample.isLoggedAfterStartup ? serverStartedLogLine + event : event);
}

} // namespace

/// Tests the table of known errors, resources/logs/knownerrors.xml, with a sample from a server's
/// log for each of them.
class TestKnownErrors : public QObject {
    Q_OBJECT

private slots:
    void invalid_known_errors_xml_is_reported_with_file_and_line_data()
    {
        QTest::addColumn<QByteArray>("row");
        QTest::addColumn<QString>("message");
        const QByteArray unclosedErrorTag = "<error id='a' signs='abc' means='m' ";
        QTest::newRow("unknown element") << "<warning/>"_ba << u"unknown element <warning>"_s;
        QTest::newRow("unknown attribute") << QByteArray(unclosedErrorTag + "cure='c' loger='L'/>")
                                           << u"<error> has no attribute loger"_s;
        QTest::newRow("missing attribute")
            << "<error id='a' means='m'/>"_ba << u"<error> needs the attribute signs"_s;
        QTest::newRow("unknown severity")
            << QByteArray(unclosedErrorTag + "cure='c' severity='warn'/>")
            << u"there is no severity \"warn\""_s;
        QTest::newRow("unknown kind") << QByteArray(unclosedErrorTag + "cure='c' kind='odd'/>")
                                      << u"there is no kind \"odd\""_s;
        QTest::newRow("broken XML") << "<error></warning>"_ba << QString();
    }

    void invalid_known_errors_xml_is_reported_with_file_and_line()
    {
        QFETCH(const QByteArray, row);
        QFETCH(const QString, message);
        QVERIFY_ERROR(readKnownErrors("<known-errors>\n" + row + "\n</known-errors>", u"x.xml"_s),
                      u"x.xml:2: "_s + message);
    }

    void fix_that_names_a_command_also_names_a_page()
    {
        for (const KnownError &error : knownErrors()) {
            const QString fix = error.translatedFix();
            QVERIFY2(!fix.contains("das-setup "_L1) || fix.contains(" page"_L1),
                     qPrintable(error.id + u": "_s + fix));
        }
    }

    void each_known_error_is_recognised_data()
    {
        QTest::addColumn<int>("index");
        int index = 0;
        for (const LogSample &sample : kSamples) {
            QTest::addRow("%d %s", index, sample.id) << index;
            ++index;
        }
    }
    void each_known_error_is_recognised()
    {
        QFETCH(const int, index);
        const LogSample &sample = kSamples[index];
        const LogFacts facts = parseLogFacts(
            sample, makeLogLine(sample.level, sample.logger, QString::fromLatin1(sample.message)) +
                        sample.continuationLines + '\n');
        QCOMPARE(facts.errors.size(), 1);
        QCOMPARE(facts.errors[0].known->id, QLatin1StringView(sample.id));
        QCOMPARE(facts.errors[0].place.line, sample.isLoggedAfterStartup ? 2 : 1);
        QCOMPARE(facts.unknownErrors.size(), 0);
    }

    /// Carbon kernel 4.4.2 replaces the line breaks in a log message with underscores
    /// (facts: logs, lines).
    void each_known_error_is_recognised_when_logged_on_one_line()
    {
        for (const LogSample &sample : kSamples) {
            QString message = QString::fromLatin1(sample.message);
            if (*sample.continuationLines != '\0')
                message += u'_' +
                           QString::fromLatin1(sample.continuationLines).replace(u'\n', u'_') +
                           u" (Sanitized)"_s;
            const LogFacts facts =
                parseLogFacts(sample, makeLogLine(sample.level, sample.logger, message));
            QVERIFY2(facts.errors.size() == 1 &&
                         facts.errors[0].known->id == QLatin1StringView(sample.id),
                     sample.id);
        }
    }

    void every_known_error_has_samples_a_meaning_and_a_fix()
    {
        QSet<QString> ids;
        for (const KnownError &row : knownErrors()) {
            const QByteArray id = row.id.toLatin1();
            QVERIFY2(!ids.contains(row.id), id.constData());
            ids.insert(row.id);
            QVERIFY2(!row.translatedExplanation().isEmpty() &&
                         (!row.translatedFix().isEmpty() || row.severity == Severity::Hint),
                     id.constData());
            QCOMPARE(row.searchTexts.isEmpty(), row.id.endsWith(".errors"_L1));
            QVERIFY2(!row.translatedExplanation().endsWith(u'.'), id.constData());
            for (const QString &sign : row.searchTexts) {
                const auto sampleContainsSearchText = [&](const LogSample &sample) {
                    return sample.id == id &&
                           (QByteArray(sample.message) + sample.continuationLines)
                               .contains(sign.toLatin1());
                };
                QVERIFY2(!sign.isEmpty() && std::ranges::any_of(kSamples, sampleContainsSearchText),
                         qPrintable(sign));
            }
        }
    }

    void error_texts_in_unrelated_info_and_warning_lines_are_ignored()
    {
        QCOMPARE(
            parseLogFacts(makeLogLine("INFO", "a.B", u"Address already in use"_s)).errors.size(),
            0);
        QCOMPARE(parseLogFacts(makeLogLine("INFO", "a.Master", u"Quorum is not satisfied"_s))
                     .errors.size(),
                 0);
        QCOMPARE(parseLogFacts(makeLogLine("WARN", "a.B", u"Ping failed to x"_s)).errors.size(), 0);
    }
};

const test::Registration<TestKnownErrors> registration;

} // namespace das::tst_knownerrors

#include "tst_knownerrors.moc"
