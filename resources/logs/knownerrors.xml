<!-- Lists the texts that servers log for well-known problems, with their meaning and their remedy. The first row that matches an
     event is used, so a cause must come before its consequences.

     about           The part that has the error, if a check depends on it. ErrorSubject in knownerrors.h lists the values.
     signs           The event, including its stack trace, must contain one of these texts. "|" separates them.
     packages        An error that no row describes by its text belongs to the first row that has the Java package of its logger.
     also            The event must contain this text too.
     subject-after   The word after one of these texts names an artifact. Each artifact gets its own issue.
     logger          Only events of these classes match. Without it, only events of level WARN or higher match.
     until-started   The row matches only until the server has completed its start.
     kind            Decides for how long the error counts. ErrorKind in model/operate/logs/knownerrors.h describes the values.
     until           The evidence that ends the error earlier. Recovery in the same file describes the values.
     consequence     The row describes the harm, and not its cause. It is used in addition to the first row that names a cause.
     aborts-start    The server does not complete its start after this event, even if another row names the cause.
     cure            The remedy. A harmless hint has none, and is shown only on request.
                     It suits both programs, so it names the page or button beside any command.
     lost            The error loses events, so it ends when it is no longer logged, and remains as a warning with this text.

     Do not add a row whose remedy would only be to read the log. The rows at the end cover such errors.

     The texts are those of the products, or of the report that is named (facts: logs, known errors).
     packaging/translations.sh extracts `means`, `lost` and `cure`, so each must be on a line of its own. -->
<known-errors>
    <!-- Java prints these messages to the console and exits (facts: logs, java). -->
    <error id="java.too-new" kind="permanent" signs="-Djava.endorsed.dirs=" also="is not supported"
           means="This Java is too new for the server"
           cure="Install Java 8, set JAVA_HOME to it, and start the server again"/>
    <error id="java.memory" kind="permanent" signs="Could not reserve enough space"
           means="The host has too little memory for the server's heap"
           cure="Reduce the heap size of this node in the plan, or add memory"/>
    <!-- These errors mean that Java or the host has run out of a resource, such as memory. -->
    <error id="server.memory" about="process" signs="java.lang.OutOfMemoryError"
           means="The server ran out of memory"
           cure="Increase the heap size of this node in the plan, then deploy"/>
    <error id="server.files" about="process" signs="Too many open files"
           means="The server's user has reached the limit of open files"
           cure="Increase the user's limit (nofile), then restart the server"/>
    <error id="server.disk" about="process" signs="No space left on device"
           means="A disk of the node is full"
           cure="Free disk space, then restart the server"/>
    <!-- Spark's worker exits after this error, and it runs in the server's process (facts: spark, failover). -->
    <error id="server.spark-worker" about="process" logger="Worker" signs="Worker registration failed"
           means="Spark's worker has shut the whole server down"
           cure="Start it"/>
    <!-- These errors concern the targets of the node's own event publishers (facts: logs, output adapters). They come early, because
         their causes are about those targets, and not about the servers of the plan. -->
    <error id="output.no-clients" severity="hint" signs="Event dropped at Output Adapter" also="No clients registered"
           means="Harmless: no browser had a live chart open"/>
    <error id="output.dropped" kind="traffic" signs="Event dropped at Output Adapter|Event dropped, Output Adapter" subject-after="Output Adapter '"
           means="The events of the event publisher %1 are lost, because it cannot deliver them"
           lost="Events of the event publisher %1 were lost, because it could not deliver them"
           cure="Check the target that its file in deployment/server/eventpublishers names"/>
    <error id="output.disconnected" kind="sporadic" severity="warning" logger="OutputAdapterRuntime" signs="Connection unavailable for Output Adopter" subject-after="Output Adopter '"
           means="The event publisher %1 has lost the connection to its target"
           cure="Check the target that its file in deployment/server/eventpublishers names"/>
    <!-- These errors concern API Manager's statistics database, whose tables are created by Spark
         scripts (facts: clients, statistics). MySQL says "doesn't exist", and
         PostgreSQL "does not exist". -->
    <error id="statistics.key-too-long" about="statistics" signs="in WSO2AM_STATS_DB: " also="key was too long"
           means="The statistics database of API Manager must use the character set binary"
           cure="Drop the database and create it with CHARACTER SET binary. Its tables appear after some minutes"/>
    <!-- One value that a table refuses fails every later run of a script (facts: databases, names in statistics). -->
    <error id="statistics.name" about="statistics" until="spark" logger="AnalyticsTask|CarbonAnalyticsProcessorService|SparkAnalyticsExecutor|TaskSetManager|Executor" signs="Incorrect string value"
           means="A summary table cannot store the letters of a name, so every run of its script fails"
           cure="Convert the table to the character set binary. For API Manager's statistics, test the connection (on the Databases page, or with `das-setup test`), which explains how"/>
    <error id="statistics.long-value" about="statistics" until="spark" logger="AnalyticsTask|CarbonAnalyticsProcessorService|SparkAnalyticsExecutor|TaskSetManager|Executor" signs="Data too long for column|value too long for type"
           means="One stored value is too long for a summary table, so every run of its script fails"
           cure="Widen the column with ALTER TABLE. For a long endpoint address in API Manager, it is destination in API_DESTINATION_SUMMARY"/>
    <error id="statistics.missing" about="statistics" signs="Datasource WSO2AM_STATS_DB not found"
           means="API Manager's statistics database is not available to Spark"
           cure="Find datasource errors above this line. Compare stats-datasources.xml with the plan: open the Review page, or run `das-setup diff`"/>
    <!-- These messages come from database servers and JDBC drivers. In a log, they appear as the
         cause below the error of another component. -->
    <error id="database.embedded-port" about="database" signs="Exception opening port &quot;0&quot;"
           means="The embedded H2 database has asked the host for any free port, and got none"
           cure="Find the program that uses up the ports of the host (ss -tanp), or remove AUTO_SERVER from the URL of the H2 datasource"/>
    <!-- On a standby, the record store only logs this warning, and reports success (facts: databases, several hosts). -->
    <error id="events.on-standby" about="events" kind="traffic" signs="Error while updating a Record" also="in a read-only transaction"
           means="Events are lost, because the database server is a standby"
           lost="Events were lost, because the database server was a standby"
           cure="Enter the primary server, or all servers as a list of hosts"/>
    <error id="database.read-only" about="database" signs="is running with the --read-only|is running with the --super-read-only|in a read-only transaction|Connection is read-only"
           means="The database server is read-only"
           cure="Enter the primary server, not a replica, or turn off read_only"/>
    <error id="database.key-too-long" about="database" signs="Specified key was too long"
           means="An index is too long for the database's character set"
           cure="Drop the database, create it with CHARACTER SET latin1, and run the pack's script again"/>
    <!-- MySQL refuses the server's writes if its binary log has the statement format (facts:
         databases, binary log). -->
    <error id="database.binary-log" about="database" signs="impossible to write to binary log" also="BINLOG_FORMAT = STATEMENT"
           means="MySQL refuses the server's writes, because its binlog_format is STATEMENT"
           cure="Set binlog_format to ROW or MIXED in my.cnf. Restart MySQL, then the server"/>
    <!-- Some of the product's tables have no primary key, which some MySQL configurations require
         (facts: databases, primary keys). -->
    <error id="database.group-replication" about="database" signs="does not comply with the requirements by an external plugin"
           means="MySQL's group replication refuses writes to MyISAM tables and to tables without a primary key"
           cure="Test the connection (on the Databases page, or with `das-setup test`), which names the tables and the statement that corrects them"/>
    <error id="database.primary-key" about="database" signs="Unable to create or change a table without a primary key|This table type requires a primary key"
           means="The database server refuses tables without a primary key"
           cure="Drop the database, then create it on the Databases page, or run `das-setup databases --create --tables`. That adds the keys"/>
    <!-- The event store creates MyISAM tables, which some database servers refuse (facts:
         databases, kinds of table). -->
    <error id="database.myisam" about="database" signs="Storage engine MyISAM is disabled|running with the NO_ENGINE_SUBSTITUTION option"
           means="The database server refuses the MyISAM tables of a record store"
           cure="Set eventStore/innoDb to true in the plan, then deploy"/>
    <!-- Prepared statements fail behind PgBouncer in transaction mode (facts: databases,
         pgbouncer). -->
    <error id="database.prepared-statement" about="database" signs="ERROR: prepared statement &quot;S_|, but prepared statement &quot;S_"
           means="A pooler such as PgBouncer shares prepared statements among clients, so events are lost"
           cure="Add the URL parameter prepareThreshold=0, then deploy"/>
    <error id="database.time-zone" about="database" signs="invalid value for parameter &quot;TimeZone&quot;"
           means="PostgreSQL does not know the time zone of this node"
           cure="Install tzdata-legacy on the database server, or give this host a time zone with a current name"/>
    <error id="database.startup-parameter" about="database" signs="unsupported startup parameter"
           means="PgBouncer refuses a parameter that the JDBC driver sends when it connects"
           cure="Test the connection (on the Databases page, or with `das-setup test`), which names the setting that is needed"/>
    <!-- The log text of the next entry comes from a user report on GitHub: wso2/analytics-apim#1141. -->
    <error id="database.page-size" about="database" signs="SQLSTATE=54008"
           means="An index is too long for the page size of DB2"
           cure="Create the database with a page size of 32 K"/>
    <error id="database.zero-date" about="database" signs="Invalid default value for"
           means="The script for MySQL 5.6 does not work on this server"
           cure="Drop the database and create it as described in the runbook, without -Dsetup"/>
    <!-- The log text of the next entry comes from a user report on GitHub: wso2/product-iots#831 and wso2/product-is#15672. -->
    <error id="database.pool" about="database" until="database" kind="connection" signs="Pool empty. Unable to fetch a connection"
           means="All connections of a datasource are in use"
           cure="Restart the server. If the database was restarted before, set testOnBorrow to true and validationInterval to 0 in the datasource. Otherwise increase its maxActive, and the connection limit of the database server with it"/>
    <error id="database.row-size" about="database" signs="Row size too large"
           means="The event store does not support the character sets utf8 and utf8mb4"
           cure="Drop the database and create it with CHARACTER SET latin1"/>
    <error id="database.public-key" about="database" signs="Public Key Retrieval is not allowed"
           means="The JDBC driver may not retrieve the server's public key"
           cure="Add the URL parameter allowPublicKeyRetrieval=true"/>
    <!-- The log text of the next entry comes from a user report on GitHub: wso2/product-iots#560. -->
    <error id="database.log-table" about="database" severity="hint" signs=".REG_LOG' doesn't exist"
           means="Harmless at a start with -Dsetup"/>
    <!-- Spark's scripts create API Manager's statistics tables (facts: clients, statistics). -->
    <error id="database.statistics-table" about="database" signs=".API_|.api_|relation &quot;api_" also="t exist"
           means="A table of API Manager's statistics is missing"
           cure="Spark's scripts create it at their first run. Check that a script has run, and that WSO2AM_STATS_DB leads to the same database in both products. With DAS 3.0, create the tables with API Manager's SQL script"/>
    <error id="database.table" about="database" signs="Table '" also="doesn't exist"
           means="A table is missing"
           cure="Run the pack's script on that database, as described in the runbook"/>
    <error id="database.relation" about="database" signs="ERROR: relation &quot;" also="does not exist"
           means="A table is missing"
           cure="Run the pack's script on that database, as described in the runbook"/>
    <error id="database.object" about="database" signs="ORA-00942|Invalid object name '"
           means="A table is missing"
           cure="Run the pack's script on that database, as described in the runbook"/>
    <!-- The log text of the next entry comes from a user report on GitHub: wso2/product-apim#3731. -->
    <error id="database.name-too-long" about="database" signs="ORA-00972"
           means="A table name is too long for this version of Oracle"
           cure="Use Oracle 12.2 or later"/>
    <error id="database.sessions" about="database" until="database" kind="connection" signs="ORA-00018|ORA-00020|ORA-12516|ORA-12519"
           means="The database server has too many connections"
           cure="Increase Oracle's parameter PROCESSES"/>
    <error id="database.connections" about="database" until="database" kind="connection" signs="Too many connections|sorry, too many clients already|remaining connection slots are reserved|The session limit for the database is"
           means="The database server has too many connections"
           cure="Increase max_connections. Each node uses about 50 for each database"/>
    <error id="database.url-options" about="database" signs="Unknown database '" also="=true'"
           means="The JDBC URL is not valid: the &quot;?&quot; before the URL parameters is missing"
           cure="Deploy the plan again"/>
    <error id="database.unknown" about="database" signs="Unknown database '|FATAL: database &quot;|Cannot open database &quot;"
           means="A database is missing"
           cure="Create the database on the Databases page, or run `das-setup databases`"/>
    <error id="database.service" about="database" signs="ORA-12505|ORA-12514"
           means="The service name or SID does not exist on the Oracle server"
           cure="Enter the service name or SID"/>
    <error id="database.denied" about="database" signs="Access denied for user|password authentication failed for user|no pg_hba.conf entry for host|Login failed for user '|ORA-01017|ORA-28000|ORA-28001|FATAL: role &quot;|permission denied for relation|permission denied for table|is not allowed to connect to this M"
           means="Access denied by the database server: wrong user, password or host, or a missing Secure Vault entry"
           cure="Test the connection (on the Databases page, or with `das-setup test`). Compare the datasource with cipher-text.properties"/>
    <error id="database.unreachable" about="database" until="database" kind="connection" signs="Communications link failure|No operations allowed after connection closed|terminating connection due to administrator command|PSQLException: This connection has been closed|FATAL: the database system is |SQLServerException: The connection is closed|ORA-01034|Exception: Closed Connection|No more data to read from socket|the postmaster is accepting TCP/IP connections|PSQLException: The connection attempt failed|An I/O error occurred while sending to the backend|The TCP/IP connection to the host|SQLServerException: Connection reset|The Network Adapter could not establish the connection"
           means="The database server cannot be reached from the node"
           cure="Check address, port and firewall, and the driver of an encrypted connection. Check hosts on the Nodes page, or `das-setup deploy --check`, tests the connection from each node"/>
    <!-- Spark's leader gives each executor the paths of its own jars (facts: spark, errors of executors). -->
    <error id="spark.executor-driver" about="spark" until="spark" signs="ClassNotFoundException: com.mysql|ClassNotFoundException: org.postgresql|ClassNotFoundException: oracle.jdbc|ClassNotFoundException: com.microsoft.sqlserver" also="Lost task "
           means="The JDBC driver is not at the path that it has on Spark's leader"
           cure="Give all analyzers the same driver. Then restart all nodes together"/>
    <error id="database.driver" about="database" signs="Unable to load class: com.mysql|ClassNotFoundException: com.mysql|ClassNotFoundException: org.postgresql|ClassNotFoundException: oracle.jdbc|ClassNotFoundException: com.microsoft.sqlserver"
           means="The JDBC driver is missing"
           cure="Add the driver's jar, as START-HERE.txt describes, then restart the server"/>
    <error id="database.certificate" about="database" signs="could not establish a secure connection to SQL Server" also="PKIX path building failed"
           means="One side of a connection does not trust the other's certificate"
           cure="Import the server's certificate into the client's client-truststore.jks"/>
    <!-- The log text of the next entry comes from a user report on GitHub: wso2/carbon-analytics#1931. -->
    <error id="database.deadlock" about="database" kind="traffic" signs="Deadlock found when trying to get lock|was deadlocked on lock resources|ERROR: deadlock detected|ORA-00060"
           means="The database has cancelled a write because of a deadlock, so a script has failed"
           cure="Run the script again. If this repeats, let each Spark worker run only one executor"/>
    <error id="database.statement" about="database" signs="Error occurred while executing : "
           means="A statement of a database script failed"
           cure="Read the cause below this line. Empty the database before you run the script again"/>
    <error id="database.tables" about="database" signs="Error occurred while creating the database|Error in creating the database|Failed to create database tables for registry resource store"
           means="The tables of a database could not be created"
           cure="Run the pack's script on an empty database, as described in the runbook"/>
    <!-- The log text of the next entry comes from a user report on GitHub: wso2/carbon-metrics#55 and wso2/product-apim#1645.
         -->
    <error id="metrics.refused" until="database" severity="warning" logger="JDBCReporter" signs="Error when reporting"
           means="The database rejected the metrics. Events are not affected"
           cure="Read the cause below this line, or turn off JDBC reporting in metrics.xml"/>
    <!-- These errors occur while the server loads its datasources. -->
    <error id="datasource.reader" about="datasource" signs="A data source reader cannot be found for the type"
           means="The provider of a datasource is disabled"
           cure="Uncomment the provider in analytics-datasources.xml"/>
    <error id="datasource.xml" about="datasource" signs="Error in creating an XML document from file"
           means="A datasource file is not well-formed XML"
           cure="In the file named in this line, write &amp;amp; instead of &amp;"/>
    <error id="datasource.twice" about="datasource" signs="can not be updated" also="System datasource"
           means="Duplicate datasource name"
           cure="Remove the second datasource, or the copy of a *-datasources.xml"/>
    <error id="datasource.provider" about="datasource" signs="Error in loading data source provider"
           means="The provider of a datasource could not be loaded"
           cure="Compare the provider's class with the original file"/>
    <!-- These errors come from the record stores and the analytics file system. -->
    <!-- The client logs each attempt at the level INFO, and gives up only after minutes (facts: event store, dead datanode). -->
    <error id="store.hbase-log" about="event-store" until="event-store" kind="connection" logger="AsyncProcess" signs="DamagedWALException"
           means="A region server of HBase refuses events, because an outage of HDFS has damaged its write-ahead log"
           cure="Make sure that the DataNodes run, then restart the region servers"/>
    <error id="store.hbase-denied" about="event-store" signs="AccessDeniedException" also="Insufficient permissions"
           means="HBase has access control, and refuses the server's user"
           cure="Grant that user read, write and create on the namespace default, then restart the server. The connection test (on the Event store page, or with `das-setup test`) names the grant"/>
    <error id="store.hdfs-account" about="event-store" signs="Permission denied: user=" also="access=WRITE"
           means="Permission denied by HDFS for the server's user"
           cure="Create the folder /_data with that user as owner. Use the same user on all nodes"/>
    <error id="store.hdfs-data" about="event-store" signs="could only be replicated to 0 nodes|could only be written to 0 of the"
           means="This node cannot reach any HDFS DataNode"
           cure="Start the DataNodes, check their addresses, and open their port"/>
    <error id="store.hdfs-standby" about="event-store" signs="is not supported in state standby"
           means="The NameNode in the plan is on standby"
           cure="Enter the active NameNode in the plan, then deploy again"/>
    <!-- WSO2's store writes first, and creates a missing table afterwards (facts: event store, new hbase table). -->
    <error id="store.hbase-new-table" about="event-store" severity="hint" logger="AsyncProcess" signs="TableNotFoundException"
           means="Harmless: the server creates an HBase table when it first writes to it"/>
    <error id="store.hbase-region" about="event-store" until="event-store" kind="connection" severity="warning" signs="RegionOpeningException"
           means="HBase was still starting"
           cure="Wait a few minutes, then check again"/>
    <error id="store.hbase-starting" about="event-store" until="event-store" signs="ServerNotRunningYetException"
           means="HBase was still starting"
           cure="Wait until HBase is ready and HDFS is out of safe mode, then restart the node"/>
    <error id="store.safe-mode" about="event-store" until="hdfs" signs="Name node is in safe mode|SafeModeException"
           means="HDFS was in safe mode when the node started"
           cure="Wait until the NameNode has left safe mode, then restart the node"/>
    <error id="store.database-section" about="event-store" signs="Cannot find a database section in the RDBMS configuration"
           means="The event store does not support this JDBC driver"
           cure="Use MySQL Connector/J instead of MariaDB Connector/J"/>
    <error id="store.database-lookup" about="event-store" until="database" signs="Error in looking up database type"
           means="The database of a store cannot be reached"
           cure="Read the SQL message in this line. Test the connection (on the Databases page, or with `das-setup test`)"/>
    <error id="store.hbase-definition" about="event-store" signs="Failed to initialize HBase configuration"
           means="The HBase datasource is not valid"
           cure="Compare it with the plan: open the Review page, or run `das-setup diff`"/>
    <error id="store.hbase" about="event-store" until="event-store" kind="connection" signs="Error establishing connection to HBase instance|Error checking existence of table"
           means="HBase cannot be reached"
           cure="Add the names of all HBase and ZooKeeper hosts to DNS or the hosts file. Check hosts on the Nodes page, or `das-setup deploy --check`, tests the connection from each node"/>
    <error id="store.hdfs-definition" about="event-store" signs="Failed to initialize HDFS configuration"
           means="The HDFS datasource is not valid"
           cure="Compare it with the plan: open the Review page, or run `das-setup diff`"/>
    <error id="store.hdfs" about="event-store" until="hdfs" kind="connection" signs="Error establishing connection to HDFS instance"
           means="HDFS cannot be reached"
           cure="Check the NameNode's name and port. Check hosts on the Nodes page, or `das-setup deploy --check`, tests the connection from each node"/>
    <error id="store.class" about="event-store" signs="Error in creating analytics record store with name"
           means="A record store could not be created"
           cure="Compare analytics-config.xml with the plan: open the Review page, or run `das-setup diff`"/>
    <error id="store.primary" about="event-store" signs="The primary record store with name" also="cannot be found"
           means="The primary store in analytics-config.xml does not exist"
           cure="Compare analytics-config.xml with the plan: open the Review page, or run `das-setup diff`"/>
    <error id="store.failed" about="event-store" aborts-start="true" kind="permanent" signs="Error in activating analytics data service"
           means="The event stores failed to start"
           cure="Read the cause in and below this line, correct it, then restart the node"/>
    <!-- These errors come from the registry and the user store. -->
    <error id="registry.data-source" about="registry" signs="Couldn't find dataSource '"
           means="The datasource in registry.xml does not exist"
           cure="Compare registry.xml with master-datasources.xml"/>
    <error id="registry.jndi" about="registry" signs="Unable to look-up JNDI name"
           means="The JNDI name in registry.xml does not belong to a datasource"
           cure="Compare registry.xml with master-datasources.xml"/>
    <error id="registry.same-instance" about="registry" signs="Two remote instances can't have the same id|Two remote instances can't have the same path"
           means="Duplicate mount in registry.xml"
           cure="Remove the second mount"/>
    <error id="registry.mount-exists" about="registry" signs="Unable to create remote mount"
           means="The path of a mount already exists in the local registry"
           cure="Delete that path from the local registry, or use an empty database"/>
    <error id="registry.mount-instance" about="registry" signs="The instance identifier was not specified for the mount"
           means="A mount has no registry instance and is ignored"
           cure="Compare registry.xml with the plan: open the Review page, or run `das-setup diff`"/>
    <error id="users.together" about="users" signs="Cannot start User Manager Core bundle" also="IntegrityConstraintViolationException"
           means="Another server created the users at the same time"
           cure="Restart this server"/>
    <error id="users.store" about="users" aborts-start="true" signs="Cannot start User Manager Core bundle"
           means="The user store failed to start"
           cure="Check the user database, its user, tables and driver. Then restart the server"/>
    <!-- These errors concern the clustering of the nodes. -->
    <!-- This error was observed in tests/realcluster. The server retries, and succeeds once the
         member has returned. -->
    <error id="cluster.member-retry" kind="outage" severity="hint" signs="Exception while executing the check Group Member Removal flow|Exception while executing the join group flow"
           means="This node waited for an indexer that had left"
           cure="Start all indexers. While it waits, this node may log new members late: check the status again in two minutes"/>
    <!-- The log text of the next entry comes from a user report on GitHub: wso2/kubernetes-apim#48 and wso2/product-iots#598.
         -->
    <error id="cluster.member-gone" kind="outage" signs="ExecutorServiceProxy.submitToMember|TargetNotMemberException|MemberLeftException"
           means="This node still uses a member that has left the cluster"
           cure="If this continues although all nodes run, restart this node"/>
    <error id="cluster.loopback" logger="HazelcastClusteringAgent" signs="localMemberHost is configured to use the loopback address"
           means="This node announces itself to the others as 127.0.0.1"
           cure="Set localMemberHost to the node's address: deploy the plan again"/>
    <error id="cluster.scheme" signs="Invalid membership scheme"
           means="The membership scheme in axis2.xml is not valid"
           cure="Set membershipScheme to wka"/>
    <error id="cluster.failed" signs="Cannot initialize cluster"
           means="Clustering failed to start"
           cure="Read the cause below this line"/>
    <error id="cluster.quorum" kind="permanent" logger="AnalyticsClusterManagerImpl" signs="Quorum is not satisfied"
           means="The node stopped, because too few nodes were running"
           cure="Start the missing nodes, or reduce the static quorum"/>
    <error id="start.finalizer" aborts-start="true" signs="Cannot activate StartupFinalizerServiceComponent"
           means="The server failed to start completely"
           cure="Read the cause below this line"/>
    <error id="registry.mount-target" about="registry" kind="permanent" severity="warning" signs="Unable to create virtual remote mount"
           means="The server keeps the earlier target of a registry mount, and ignores the new one"
           cure="Set the earlier path in the plan again, then deploy"/>
    <error id="start.failed" aborts-start="true" signs="WSO2 Carbon initialization Failed"
           means="The server failed to start"
           cure="Read the cause below this line"/>
    <error id="start.identity" severity="hint" signs="Error occurred while populating identity configuration properties"
           means="Harmless in DAS 3.0.1 at a start with -Dsetup"/>
    <error id="webapp.thread" severity="hint" signs="appears to have started a thread named" also="but has failed to stop it"
           means="Harmless: a web application was deployed again, and one of its threads still runs"/>
    <!-- These errors mean that the server cannot open one of its ports. -->
    <error id="port.tomcat" about="port" signs="LifeCycleException while starting tomcat connector|Failed to start component [Connector["
           also="Address already in use"
           means="The port of the web console is in use"
           cure="Stop the program that uses it, or choose another port offset. Then restart the server"/>
    <error id="port.jmx" about="port" signs="Cannot start JMX service"
           means="The JMX port is in use"
           cure="Stop the program that uses it, or choose another port offset"/>
    <error id="port.thrift" about="port" signs="Cannot start Thrift server on port"
           means="The port for Thrift events is in use"
           cure="Stop the program that uses it, or choose another port offset"/>
    <error id="port.binary" about="port" signs="Error while starting binary data receiver"
           means="The port for binary events is in use"
           cure="Stop the program that uses it, or choose another port offset"/>
    <error id="port.event-sync" about="port" signs="Unable to start TCPEventServer"
           means="The event sync port is in use, or its address is wrong"
           cure="Compare eventSync in event-processor.xml with the node's address"/>
    <error id="port.ha-management" about="port" signs="Cannot start CEP HA Snapshot Server"
           means="The HA management port is in use, or its address is wrong"
           cure="Compare management in event-processor.xml with the node's address"/>
    <error id="port.taken" about="port" until-started="true" signs="Address already in use"
           means="A port is in use"
           cure="Stop the program that uses it, or choose another port offset"/>
    <!-- These errors come from the event processor in high availability (HA) mode. -->
    <error id="ha.no-mode" signs="Could not create EventProcessorManagementService|Error getting management mode information"
           means="All modes in event-processor.xml are disabled"
           cure="Compare it with the plan: open the Review page, or run `das-setup diff`"/>
    <error id="ha.host-name" signs="Please add proper IP address of the node"
           means="An address in event-processor.xml is wrong"
           cure="Set the host names of eventSync, management and presentation to the node's address"/>
    <!-- This message is described in wso2/docs-is, on the page "minimum high availability". -->
    <error id="ha.no-plans" severity="hint" until-started="true" signs="CEP HA State syncing failed" also="No execution plans "
           means="Harmless while the passive node starts"/>
    <error id="ha.plans-missing" severity="warning" signs="CEP HA State syncing failed" also="No execution plans "
           means="The passive node lacks execution plans of the active one"
           cure="Deploy the same execution plans on both receivers"/>
    <error id="ha.sync-failed" signs="CEP HA State syncing failed"
           means="The passive node could not copy the state of the active one"
           cure="Open the HA management port between them, then restart the passive node"/>
    <error id="ha.connection" kind="outage" severity="warning" logger="TCPEventPublisher" signs="Error connection to|Ping failed to|Error on sending to|Error on reconnection to"
           means="The other node does not respond on its event sync port"
           cure="This is normal while that node restarts. If it continues, check that the node runs, and open the port between them"/>
    <!-- These errors come from Spark. -->
    <!-- The log text of the next entry comes from a user report on GitHub: wso2/product-ei#112. -->
    <error id="spark.bind" about="spark" kind="permanent" signs="Cannot assign requested address" also="Service '"
           means="The host name leads to an address that this host does not have"
           cure="Correct the name in the hosts file. From DAS 3.1.0 on, you can also put SPARK_LOCAL_IP=ADDRESS before the start command"/>
    <!-- The log text of the next entry comes from a user report on GitHub: wso2/puppet-apim#49. Every write that MySQL refuses
         causes the same message (facts: databases, refused writes). -->
    <error id="spark.meta-table" about="spark" signs="SQL String can not be NULL|SQL String cannot be NULL"
           means="The database refused a write, and the record store does not log the reason"
           cure="Test the connection (on the Databases page, or with `das-setup test`), which checks the privileges and the server's settings. If it passes after a switchover of the database, restart the server, whose pool still uses the old primary. Otherwise compare rdbms-config.xml with the original file"/>
    <error id="spark.mode" about="spark" signs="Unknown mode for Spark Server start up|Unknown cluster mode for Spark|&quot;yarn-cluster&quot; mode is not supported"
           means="The value of carbon.spark.master is not valid in this version"
           cure="Set it to local in DAS 3.0.x, to carbon in later versions"/>
    <error id="spark.no-clustering" about="spark" signs="Using Carbon Clustering without enabling clustering in axis2"
           means="Spark requires clustering, which is off"
           cure="Turn clustering on in axis2.xml"/>
    <error id="spark.configuration-folder" about="spark" kind="permanent" signs="the analytics data service configuration file cannot be found at"
           means="Spark's executors cannot find the configuration, so every script fails"
           cure="Deploy the plan again. For an imported cluster, the Review page and `das-setup diff` name the line to add to spark-defaults.conf"/>
    <error id="spark.class-path" about="spark" signs="Unable to create the extra spark classpath"
           means="Spark's symbolic link is missing"
           cure="Create the link to the installation folder, with the same path on every node"/>
    <error id="spark.no-master" about="spark" kind="permanent" signs="No Spark master is available in the cluster to be elected as the leader"
           means="No Spark master is active"
           cure="Restart all nodes together: click Restart all on the Cluster page, run `das-setup restart`, or follow UPDATE.txt"/>
    <!-- The log text of the next entry comes from a user report on GitHub: wso2/kubernetes-apim#53. -->
    <error id="spark.key-alias" about="spark" signs="Cannot process Carbon datasources during Spark executor initialization: null"
           means="The key alias in carbon.xml may be missing in the keystore"
           cure="Compare KeyAlias in carbon.xml with keytool -list"/>
    <!-- The log text of the next entry comes from a user report on GitHub: wso2-attic/product-das#349 and
         wso2/carbon-analytics#1553. -->
    <error id="spark.stopped" about="spark" kind="permanent" signs="Cannot call methods on a stopped SparkContext|SparkContext has been shutdown|Master removed our application|All masters are unresponsive! Giving up"
           means="Spark has stopped, for example because too many of its executors have failed"
           cure="Restart all nodes together: click Restart all on the Cluster page, run `das-setup restart`, or follow UPDATE.txt"/>
    <error id="spark.executor-folder" about="spark" until="spark" severity="warning" signs="Failed to launch executor" also="Failed to create directory"
           means="Spark could not create the folder of an executor"
           cure="This is common just after a restart, and other executors do the work. If it continues, let the server's user write to the folder &quot;work&quot;"/>
    <error id="spark.executor" about="spark" kind="permanent" signs="Error initializing analytics executor"
           means="Spark failed to start, and the server does not try again"
           cure="Restart this server. If the error returns, correct the reason at the end of this line"/>
    <!-- The log text of the next entry comes from a user report on GitHub: wso2/puppet-apim#50. -->
    <error id="spark.no-table" about="spark" logger="CarbonAnalyticsProcessorService|AnalyticsTask|SparkAnalyticsExecutor|TaskSetManager|Executor" severity="warning" signs="AnalyticsTableNotAvailableException"
           means="A script reads an event table that does not exist"
           cure="Deploy the stream of that table, or remove the script"/>
    <error id="spark.wrong-node" about="spark" signs="Analytics query execution is disabled in this node"
           means="A script was started on a node that is not an analyzer"
           cure="Run it on an analyzer. Compare this node's start command with the runbook"/>
    <error id="spark.not-local" about="spark" severity="warning" signs="Carbon clustering enabled without having carbon.spark.master as 'local'"
           means="This version requires &quot;local&quot; to create a Spark cluster"
           cure="Set carbon.spark.master to local"/>
    <error id="spark.local-deprecated" about="spark" severity="warning" signs="Using 'local' with Carbon clustering is deprecated"
           means="&quot;local&quot; is deprecated; use &quot;carbon&quot;"
           cure="Set carbon.spark.master to carbon"/>
    <error id="spark.context" about="spark" until="spark" severity="warning" signs="Spark SQL Context is not available"
           means="A script was started before the Spark cluster was ready"
           cure="If this continues, start at least as many analyzers as carbon.spark.master.count"/>
    <error id="spark.heartbeat" about="spark" kind="outage" severity="warning" logger="Master" signs="because we got no heartbeat in"
           means="A Spark worker stopped responding"
           cure="Check that the analyzer runs and has enough memory"/>
    <error id="spark.peer-lost" about="spark" kind="outage" severity="warning" signs="Connection to master failed|Failed to send RPC|Lost executor "
           means="Spark has lost the connection to another analyzer"
           cure="This is normal while an analyzer restarts. If it continues, check that all analyzers run, and open Spark's ports between them"/>
    <!-- A server logs each failure of a scheduled script twice, first as a failed query (facts: logs, scripts). -->
    <error id="spark.script" about="spark" consequence="true" until="spark" logger="AnalyticsTask" signs="Error while executing the scheduled task for the script" subject-after="for the script:"
           means="The scheduled script %1 fails, so its summaries are not updated"
           cure="Correct the cause that the log names, and try the script in the management console"/>
    <!-- This error is only a warning, because any user of the console can cause it. -->
    <error id="spark.query" about="spark" until="spark" kind="sporadic" severity="warning" logger="CarbonAnalyticsProcessorService|AnalyticsProcessorAdminService|SparkAnalyticsExecutor|TaskSetManager" signs="Error while executing query|Unable to execute query|times; aborting job"
           means="A Spark query has failed"
           cure="Read the cause below this line"/>
    <!-- The log text of the next entry comes from a user report on GitHub: wso2-attic/product-das#351. -->
    <error id="index.lock" about="index" signs="Lock obtain timed out: NativeFSLock"
           means="Another running server holds the index, so new events are not indexed"
           cure="Stop the other server that uses this folder, then restart this one. Do not delete the lock"/>
    <!-- An indexer interrupts its own work when it stops and when the members change (facts: event store, interrupted indexing). -->
    <error id="index.writer-closed" about="index" kind="permanent" signs="this IndexWriter is closed" logger="AnalyticsDataIndexer"
           means="A shard of the index is closed, so searches fail and new events are not indexed"
           cure="Restart all nodes together: click Restart all on the Cluster page, run `das-setup restart`, or follow UPDATE.txt"/>
    <!-- The thread that logs this error ends, and its queue then fills up (facts: event processing, rolling restart). -->
    <error id="index.sender-dead" about="index" kind="permanent" signs="RemoteMemberIndexCommunicator$RecordsHolder" also="Exception processing: "
           means="The sender of index updates has died, so this server will stop storing events"
           cure="Restart all nodes together: click Restart all on the Cluster page, run `das-setup restart`, or follow UPDATE.txt"/>
    <error id="index.batch-lost" about="index" kind="traffic" severity="warning" signs="Error in processing index batch operations"
           means="Stored events are missing from a copy of the index, so searches can miss them"
           lost="Stored events were left out of a copy of the index, so searches can miss them"
           cure="Check that all indexers run, then index those events again: click Index again on the Cluster page, or run `das-setup reindex`"/>
    <error id="index.unreachable" about="index" kind="outage" severity="warning" signs="Error in sending remote record batch put to member"
           means="An indexer cannot be reached"
           cure="This is normal while an indexer restarts. If it continues, check that all indexers run and have joined the cluster"/>
    <!-- These errors come from the deployment synchronizer. -->
    <error id="sync.unreachable" until="subversion" kind="connection" signs="connection refused by the server|timed out waiting for server|Connection refused|No route to host" also="svn: "
           means="The Subversion server cannot be reached from the node"
           cure="Start that server. If it runs, check its load, its address and the firewall"/>
    <error id="sync.two-committers" signs="Working copy is out of date"
           means="More than one node commits"
           cure="Set AutoCommit to true on one node only"/>
    <error id="sync.no-client" signs="No Repository found for type"
           means="The SVN client libraries are missing"
           cure="Add the SVNKit and Trilead jars, then restart the server"/>
    <error id="sync.url" signs="Provided SVN URL is malformed|SVN URL must be specified"
           means="The URL of the deployment synchronizer is not valid"
           cure="Compare DeploymentSynchronizer in carbon.xml with the plan: open the Review page, or run `das-setup diff`"/>
    <error id="sync.home" signs="Cannot create directory" also=".subversion"
           means="The SVN client cannot write to the home directory of the server's user"
           cure="Create the folder .subversion there, and make this user its owner"/>
    <error id="sync.directory" signs="Error while attempting to create the directory"
           means="The folder in the Subversion repository could not be created"
           cure="Check the user's permission to commit: test the connection on the Synchronizer page, or run `das-setup test`"/>
    <error id="sync.conflict" kind="permanent" signs="E155027"
           means="This node's own folders conflict with those in Subversion, so it gets no applications"
           cure="Stop the server, delete repository/deployment/server/.svn, and start the server"/>
    <error id="sync.commit" kind="connection" signs="Error while committing artifacts to the SVN"
           means="Artifacts could not be committed to Subversion"
           cure="Check the user's permission to commit: test the connection on the Synchronizer page, or run `das-setup test`"/>
    <error id="sync.half-checkout" signs="Deployment synchronization update for tenant|Deployment synchronization commit for tenant" also="NullPointerException"
           means="The synchronizer fails at every run, probably because its first checkout was interrupted"
           cure="Stop the server, delete repository/deployment/server/.svn, and start the server"/>
    <error id="sync.unversioned" severity="warning" logger="SVNBasedArtifactRepository" signs="Unversioned file problem. Retrying"
           means="Unversioned files block the checkout from Subversion"
           cure="If this continues, move deployment/server away and restart the server"/>
    <error id="tls.keystore" about="tls" signs="Keystore was tampered with, or password was incorrect"
           means="The password of a keystore is wrong"
           cure="Test the password in the configuration with keytool -list"/>
    <error id="tls.expired" about="tls" signs="CertificateExpiredException"
           means="A certificate has expired"
           cure="Replace it in the keystore and in the clients' truststores"/>
    <!-- The log text of the next entry comes from a user report on GitHub: wso2/docker-apim#56. The gadget server logs it with
         the level INFO. -->
    <error id="dashboard.certificate" about="dashboard" logger="BasicHttpFetcher" signs="No subject alternative|hostname in certificate didn't match"
           means="Dashboards stay empty, because the certificate lacks the host name that the portal uses"
           cure="Add that name to the certificate, or set the hostname in portal/configs/designer.json to a name that it has"/>
    <error id="dashboard.portal" about="dashboard" consequence="true" kind="permanent" signs="while deploying webapp" also="jaggeryapps/portal"
           means="The portal could not be deployed"
           cure="Read the cause in and below this line, correct it, then restart the node"/>
    <error id="tls.name" about="tls" severity="warning" signs="No subject alternative|hostname in certificate didn't match"
           means="A certificate was issued for another host name"
           cure="Connect with the name in the certificate, or replace the certificate"/>
    <!-- This error is only a warning, because any browser can cause it. It was reported in
         wso2/docker-apim#114. -->
    <error id="tls.untrusted" about="tls" severity="warning" signs="PKIX path building failed|Received fatal alert: certificate_unknown"
           means="One side of a connection does not trust the other's certificate"
           cure="Import the server's certificate into the client's client-truststore.jks"/>
    <!-- These errors mean that events are lost on their way to the event store
         (facts: logs, lost events). The first matching entry is used, so these come last: an entry
         above may match the same log event and name the cause. -->
    <!-- The log text of the next entry comes from a user report on GitHub: wso2/analytics-apim#894. -->
    <error id="events.denied" about="events" kind="sporadic" logger="Authenticator" signs="wrong userName or password"
           means="A publisher is refused because of its password, so its events are lost"
           cure="Correct the password where the publisher keeps it: in api-manager.xml, in its files in deployment/server/eventpublishers, or in its own settings"/>
    <!-- The server logs these lines when a test event is cancelled (facts: clients, test
         stream). -->
    <error id="events.stream-removed" about="events" severity="hint" signs="DAS_SETUP_TEST.xml cannot be found|while un-deploying the Event receiver configuration files"
           means="A stream was removed before its event receiver"/>
    <!-- The log text of the next entry comes from a user report on GitHub: wso2/product-iots#1009 and wso2/product-apim#2956.
         -->
    <error id="events.no-stream" about="events" kind="traffic" signs="No StreamDefinition for streamId" subject-after="for streamId"
           means="Events are dropped, because their stream is not deployed on this node"
           lost="Events were lost, because they arrived while their stream %1 was not deployed"
           cure="Deploy the stream on this node, in the version that the publisher sends"/>
    <error id="events.dropped" about="events" kind="traffic" signs="Dropping wrongly formatted event" packages="org.wso2.carbon.event.receiver.core.internal.type"
           means="Events are dropped, because they do not match their stream"
           lost="Events were lost, because the server could not match them to a stream"
           cure="Compare the stream's definition on this node with that of the publisher"/>
    <error id="events.table-race" about="events" kind="permanent" logger="AnalyticsEventStoreDeployer" signs="Unable to deploy the event store|Error while deploying file"
           also="TableExistsException" subject-after="event store:|event store :|deploying file:|deploying file :"
           means="The events of %1 are not stored, because two nodes have created its table at the same time"
           cure="Restart all nodes together, before publishers connect"/>
    <error id="events.no-store" about="events" kind="permanent" logger="AnalyticsEventStoreDeployer" signs="Unable to deploy the event store|Error while deploying file"
           subject-after="event store:|event store :|deploying file:|deploying file :"
           means="The events of a stream are not stored, because its event store could not be deployed"
           cure="Read the cause below this line, and deploy the file in deployment/server/eventsink again"/>
    <error id="events.dispatcher" about="events" consequence="true" kind="permanent" signs="Error in dispatching events"
           means="The dispatcher of an event receiver has ended, so its events are lost and its publishers block"
           cure="Restart this server"/>
    <error id="events.unreadable" about="events" consequence="true" kind="traffic" signs="Dropping event. Error processing event"
           means="Events are dropped, because they do not match their stream"
           lost="Events were lost, because the server could not match them to a stream"
           cure="Compare the stream's definition on this node with that of the publisher"/>
    <!-- The server passes a batch to the indexers after it has stored it (facts: logs, lost events). -->
    <error id="index.not-indexed" about="index" consequence="true" kind="traffic" signs="Error processing event" also="IndexNodeCoordinator.put"
           means="Events are stored, but not indexed, so searches miss them"
           lost="Events were stored, but not indexed, so searches miss them"
           cure="Check that all indexers run, then index those events again: click Index again on the Cluster page, or run `das-setup reindex`"/>
    <error id="events.not-processed" about="events" consequence="true" kind="traffic" signs="Error processing event"
           means="Events are lost: they are accepted, but not stored"
           lost="Events were lost: they were accepted, but not stored"
           cure="Check that the event store runs, and read the cause below this line"/>
    <error id="events.queue-full" about="events" kind="traffic" signs="Event queue is full"
           means="Events are dropped, because this node cannot pass them on to the address in this line"
           lost="Events were lost, because this node could not pass them on to the address in this line"
           cure="Start the receiver at that address, and let this node reach it"/>
    <!-- The log text of the next entry comes from a user report on GitHub: wso2/product-is#7612. -->
    <error id="events.no-receiver" about="events" kind="traffic" signs="Cannot borrow client for"
           means="This node cannot sign in at the receiver in this line, so its events do not arrive there"
           cure="Check that receiver's address, certificate and password in the file in deployment/server/eventpublishers"/>
    <!-- The log text of the next entry comes from a user report on GitHub: wso2/carbon-analytics#386. -->
    <error id="artifacts.reverted" kind="permanent" logger="ApplicationManager" signs="Reverting successfully deployed" subject-after="CApp :"
           means="A Carbon application failed to deploy, and the server has removed its artifacts again"
           cure="Read the error above this line, correct the application, and deploy it again"/>
    <!-- These errors come from the deployer of execution plans (facts: logs, execution plans). -->
    <error id="processor.old-state" about="processor" kind="permanent" logger="EventProcessorDeployer" signs="restoreLastRevision"
           subject-after="inactive state :|deploy the execution plan:"
           means="The execution plan %1 does not fit the state that was saved for it"
           cure="Turn off the persistence of event processing in the plan, and deploy it. Or stop all nodes, delete the execution plan's folder in cep_persistence/M1234 on both receivers, and start the nodes"/>
    <error id="processor.plan" about="processor" kind="permanent" logger="EventProcessorDeployer" signs="is not deployed and in inactive state|t deploy the execution plan"
           subject-after="inactive state :|deploy the execution plan:"
           means="The execution plan %1 could not be deployed, so its results are not written"
           cure="Correct the cause that the log names, and deploy the execution plan again"/>
    <error id="processor.plan-held" about="processor" kind="pending" logger="EventProcessorDeployer" signs="Execution plan deployment held back" subject-after="inactive state :"
           means="The execution plan %1 waits for a stream, so its results are not written"
           cure="Deploy the stream that this line names"/>
    <!-- The remaining rows class all other errors by the part of the server that logs them. Their IDs end with ".errors". -->
    <error id="api.errors" kind="sporadic" severity="hint" packages="org.wso2.carbon.analytics.restapi"
           means="The REST API has refused a request"/>
    <error id="receiver.errors" kind="sporadic" packages="org.wso2.carbon.event.receiver|org.wso2.carbon.event.input|org.wso2.carbon.databridge.core|org.wso2.carbon.databridge.receiver"
           means="An event receiver has logged an error"
           cure="Read the log from this line"/>
    <error id="index.errors" about="index" kind="sporadic" packages="org.wso2.carbon.analytics.dataservice.core.indexing|org.wso2.carbon.analytics.dataservice.indexing"
           means="The indexer has logged an error"
           cure="Read the log from this line"/>
    <error id="store.errors" about="event-store" kind="sporadic" packages="org.wso2.carbon.analytics.eventsink|org.wso2.carbon.analytics.dataservice|org.wso2.carbon.analytics.datasource"
           means="The event store has logged an error"
           cure="Read the log from this line"/>
    <error id="spark.errors" about="spark" kind="sporadic" until="spark" packages="org.wso2.carbon.analytics.spark|org.apache.spark"
           means="Spark has logged an error"
           cure="Read the log from this line"/>
    <error id="processor.errors" about="processor" kind="sporadic" packages="org.wso2.carbon.event.processor|org.wso2.siddhi"
           means="The event processor has logged an error"
           cure="Read the log from this line"/>
    <error id="dashboard.errors" about="dashboard" kind="sporadic" packages="org.jaggeryjs|JAGGERY|org.wso2.carbon.dashboard|org.wso2.carbon.dashboards|org.apache.shindig"
           means="The portal has logged an error"
           cure="Read the log from this line"/>
    <error id="registry.errors" about="registry" kind="sporadic" until="database" packages="org.wso2.carbon.registry"
           means="The registry has logged an error"
           cure="Read the log from this line"/>
    <error id="datasource.errors" about="datasource" packages="org.wso2.carbon.ndatasource"
           means="A datasource could not be loaded"
           cure="Read the log from this line"/>
    <error id="sync.errors" kind="connection" packages="org.wso2.carbon.deployment.synchronizer|org.wso2.carbon.core.deployment.CarbonDeploymentSchedulerTask"
           means="The deployment synchronizer has failed"
           cure="Read the log from this line"/>
</known-errors>
