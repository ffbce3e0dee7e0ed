<!-- Configures the record stores, which are the databases for events and processed data. Each store
     needs a datasource and an entry in analytics-config.xml, and must be reachable for the server
     to start (facts: event store, stores). When a store switches to HBase, its `category` property
     need not be removed, because the HBase store ignores it. -->
<part>
    <file path="${product.configuration}/datasources/analytics-datasources.xml" kind="xml">
        <set id="processedDb.url" at="/datasources-configuration/datasources/datasource[name='${processedData.source}']/definition/configuration/url"
             value="${processedData.url}" when="processedData.isPlanned" why="The JDBC URL" stock="jdbc:h2:*"/>
        <set id="processedDb.user" at="/datasources-configuration/datasources/datasource[name='${processedData.source}']/definition/configuration/username"
             value="${processedData.user}" when="processedData.isPlanned" why="The user of the database"/>
        <set id="processedDb.password" at="/datasources-configuration/datasources/datasource[name='${processedData.source}']/definition/configuration/password"
             value="${processedData.password}" secret="true" when="processedData.hasPassword processedData.isPlanned" why="The password of the database"/>
        <set id="processedDb.driver" at="/datasources-configuration/datasources/datasource[name='${processedData.source}']/definition/configuration/driverClassName"
             value="${processedData.driverClass}" when="processedData.isPlanned" why="The class of the JDBC driver"/>
        <set id="processedDb.validationQuery" at="/datasources-configuration/datasources/datasource[name='${processedData.source}']/definition/configuration/validationQuery"
             value="${processedData.validationQuery}" when="processedData.needsQuery processedData.isPlanned" why="Test query for this type of database"/>
        <uncomment id="processedDb.pool" for-each="processedData.poolSettings" at="/datasources-configuration/datasources/datasource[name='${processedData.source}']/definition/configuration/${item.name}"
             value="${item.value}" when="!processedData.isImported processedData.isPlanned" why="The pool replaces connections that a failure of the database has broken"/>
        <uncomment id="processedDb.plannedPool" for-each="processedData.plannedPoolSettings" at="/datasources-configuration/datasources/datasource[name='${processedData.source}']/definition/configuration/${item.name}"
             value="${item.value}" when="processedData.isPlanned" subject="planned-pool-setting" why="A setting of the connection pool"/>
        <set id="eventDb.url" at="/datasources-configuration/datasources/datasource[name='${eventStore.source}']/definition/configuration/url"
             value="${eventStore.url}" when="eventStore.isPlanned eventStore.isDatabase" why="The JDBC URL" stock="jdbc:h2:*"/>
        <set id="eventDb.user" at="/datasources-configuration/datasources/datasource[name='${eventStore.source}']/definition/configuration/username"
             value="${eventStore.user}" when="eventStore.isPlanned eventStore.isDatabase" why="The user of the database"/>
        <set id="eventDb.password" at="/datasources-configuration/datasources/datasource[name='${eventStore.source}']/definition/configuration/password"
             value="${eventStore.password}" secret="true" when="eventStore.hasPassword eventStore.isPlanned eventStore.isDatabase" why="The password of the database"/>
        <set id="eventDb.driver" at="/datasources-configuration/datasources/datasource[name='${eventStore.source}']/definition/configuration/driverClassName"
             value="${eventStore.driverClass}" when="eventStore.isPlanned eventStore.isDatabase" why="The class of the JDBC driver"/>
        <set id="eventDb.validationQuery" at="/datasources-configuration/datasources/datasource[name='${eventStore.source}']/definition/configuration/validationQuery"
             value="${eventStore.validationQuery}" when="eventStore.needsQuery eventStore.isPlanned eventStore.isDatabase" why="Test query for this type of database"/>
        <uncomment id="eventDb.pool" for-each="eventStore.poolSettings" at="/datasources-configuration/datasources/datasource[name='${eventStore.source}']/definition/configuration/${item.name}"
             value="${item.value}" when="!eventStore.isImported eventStore.isPlanned eventStore.isDatabase" why="The pool replaces connections that a failure of the database has broken"/>
        <uncomment id="eventDb.plannedPool" for-each="eventStore.plannedPoolSettings" at="/datasources-configuration/datasources/datasource[name='${eventStore.source}']/definition/configuration/${item.name}"
             value="${item.value}" when="eventStore.isPlanned eventStore.isDatabase" subject="planned-pool-setting" why="A setting of the connection pool"/>
        <uncomment id="hbase.provider" at="/datasources-configuration/providers/provider[.='org.wso2.carbon.datasource.reader.hadoop.HBaseDataSourceReader']"
                   value="org.wso2.carbon.datasource.reader.hadoop.HBaseDataSourceReader"
                   when="eventStore.isHBase" why="Loads the HBase datasource" issue="import.provider.missing"/>
        <ensure id="hbaseDb" once="true" at="/datasources-configuration/datasources/datasource[name='${hbase.source}']"
                after="/datasources-configuration/datasources/datasource[name='${processedData.source}']"
                when="eventStore.isHBase" why="HBase, through its ZooKeeper quorum">
            <![CDATA[
<datasource>
    <name>${hbase.source}</name>
    <description>The event store in HBase</description>
    <jndiConfig>
        <name>jdbc/WSO2HBaseDB</name>
    </jndiConfig>
    <definition type="HBASE">
        <configuration>
            <property><name>hbase.master</name><value>${eventStore.hbaseMaster}</value></property>
            <property><name>hbase.zookeeper.quorum</name><value>${eventStore.zookeeperQuorum}</value></property>
            <property><name>hbase.zookeeper.property.clientPort</name><value>${eventStore.zookeeperPort}</value></property>
            <property><name>fs.hdfs.impl</name><value>org.apache.hadoop.hdfs.DistributedFileSystem</value></property>
            <property><name>fs.file.impl</name><value>org.apache.hadoop.fs.LocalFileSystem</value></property>
        </configuration>
    </definition>
</datasource>
]]>
        </ensure>
        <uncomment id="hbaseDb.master" part-of="hbaseDb" at="/datasources-configuration/datasources/datasource[name='${hbase.source}']/definition/configuration/property[name='hbase.master']/value"
                   value="${eventStore.hbaseMaster}" when="eventStore.isHBase eventStore.hbaseMaster" why="The HBase master" restart="none"
                   trimmed="true" issue="import.hbase.master" what="the HBase master" setting="eventStore/hbaseMaster"/>
        <uncomment id="hbaseDb.quorum" part-of="hbaseDb" at="/datasources-configuration/datasources/datasource[name='${hbase.source}']/definition/configuration/property[name='hbase.zookeeper.quorum']/value"
                   value="${eventStore.zookeeperQuorum}" default="localhost" when="eventStore.isHBase" why="The ZooKeeper quorum of HBase"
                   trimmed="true" issue="import.hbase.quorum" what="the ZooKeeper quorum"/>
        <uncomment id="hbaseDb.clientPort" part-of="hbaseDb" at="/datasources-configuration/datasources/datasource[name='${hbase.source}']/definition/configuration/property[name='hbase.zookeeper.property.clientPort']/value"
                   value="${eventStore.zookeeperPort}" default="2181" when="eventStore.isHBase" why="The port of the ZooKeeper quorum"
                   trimmed="true" issue="import.hbase.port" what="the ZooKeeper port"/>
        <uncomment id="hbaseDb.znodeParent" part-of="hbaseDb" at="/datasources-configuration/datasources/datasource[name='${hbase.source}']/definition/configuration/property[name='zookeeper.znode.parent']/value"
                   value="${eventStore.znodeParent}" default="/hbase" when="eventStore.isHBase" why="HBase's znode in ZooKeeper"
                   trimmed="true" issue="import.hbase.znode" what="the ZooKeeper node of HBase"/>
    </file>
    <file path="${product.configuration}/analytics/analytics-config.xml" kind="xml">
        <set id="store.events.hbase" feature="record-store" at="/analytics-dataservice-configuration/analytics-record-store[@name='EVENT_STORE']/implementation"
             value="org.wso2.carbon.analytics.datasource.hbase.HBaseAnalyticsRecordStore"
             when="eventStore.isHBase" why="EVENT_STORE is in HBase"
             stock="org.wso2.carbon.analytics.datasource.rdbms.RDBMSAnalyticsRecordStore"
             issue="import.store.kind" what="the kind of store"/>
        <set id="store.events.hbase.dataSource" part-of="store.events.hbase"
             at="/analytics-dataservice-configuration/analytics-record-store[@name='EVENT_STORE']/properties/property[@name='datasource']"
             value="${hbase.source}" when="eventStore.isHBase" why="The HBase datasource"/>
        <set id="store.events.mysql" feature="record-store" at="/analytics-dataservice-configuration/analytics-record-store[@name='EVENT_STORE']/implementation"
             value="org.wso2.carbon.analytics.datasource.rdbms.RDBMSAnalyticsRecordStore"
             when="eventStore.isDatabase" why="EVENT_STORE is in a database"/>
        <set id="store.events.mysql.dataSource" part-of="store.events.mysql"
             at="/analytics-dataservice-configuration/analytics-record-store[@name='EVENT_STORE']/properties/property[@name='datasource']"
             value="${eventStore.source}" when="eventStore.isDatabase" why="The event store's datasource"/>
        <set id="store.eventsWo.hbase" feature="record-store" at="/analytics-dataservice-configuration/analytics-record-store[@name='EVENT_STORE_WO']/implementation"
             value="org.wso2.carbon.analytics.datasource.hbase.HBaseAnalyticsRecordStore"
             when="eventsWo.isOpen eventStore.isHBase product.hasWriteOptimizedStore" why="EVENT_STORE_WO is in HBase"
             issue="import.store.kind" what="the kind of store"/>
        <set id="store.eventsWo.hbase.dataSource" part-of="store.eventsWo.hbase"
             at="/analytics-dataservice-configuration/analytics-record-store[@name='EVENT_STORE_WO']/properties/property[@name='datasource']"
             value="${hbase.source}" when="eventsWo.isOpen eventStore.isHBase product.hasWriteOptimizedStore" why="The HBase datasource"/>
        <set id="store.eventsWo.mysql" feature="record-store" at="/analytics-dataservice-configuration/analytics-record-store[@name='EVENT_STORE_WO']/implementation"
             value="org.wso2.carbon.analytics.datasource.rdbms.RDBMSAnalyticsRecordStore"
             when="eventsWo.isOpen eventStore.isDatabase product.hasWriteOptimizedStore" why="EVENT_STORE_WO is in a database"/>
        <set id="store.eventsWo.mysql.dataSource" part-of="store.eventsWo.mysql"
             at="/analytics-dataservice-configuration/analytics-record-store[@name='EVENT_STORE_WO']/properties/property[@name='datasource']"
             value="${eventStore.source}" when="eventsWo.isOpen eventStore.isDatabase product.hasWriteOptimizedStore" why="The event store's datasource"/>
        <set id="store.indexStaging.hbase" feature="record-store" at="/analytics-dataservice-configuration/analytics-record-store[@name='INDEX_STAGING_STORE']/implementation"
             value="org.wso2.carbon.analytics.datasource.hbase.HBaseAnalyticsRecordStore"
             when="indexStaging.isOpen eventStore.isHBase product.hasFileSystem" why="INDEX_STAGING_STORE is in HBase"
             issue="import.store.kind" what="the kind of store"/>
        <set id="store.indexStaging.hbase.dataSource" part-of="store.indexStaging.hbase"
             at="/analytics-dataservice-configuration/analytics-record-store[@name='INDEX_STAGING_STORE']/properties/property[@name='datasource']"
             value="${hbase.source}" when="indexStaging.isOpen eventStore.isHBase product.hasFileSystem" why="The HBase datasource"/>
        <set id="store.indexStaging.mysql" feature="record-store" at="/analytics-dataservice-configuration/analytics-record-store[@name='INDEX_STAGING_STORE']/implementation"
             value="org.wso2.carbon.analytics.datasource.rdbms.RDBMSAnalyticsRecordStore"
             when="indexStaging.isOpen eventStore.isDatabase product.hasFileSystem" why="INDEX_STAGING_STORE is in a database"/>
        <set id="store.indexStaging.mysql.dataSource" part-of="store.indexStaging.mysql"
             at="/analytics-dataservice-configuration/analytics-record-store[@name='INDEX_STAGING_STORE']/properties/property[@name='datasource']"
             value="${eventStore.source}" when="indexStaging.isOpen eventStore.isDatabase product.hasFileSystem" why="The event store's datasource"/>
        <!-- Makes the record stores create InnoDB tables on MySQL. A store's `category` property
             selects the SQL statements with which it creates tables
             (facts: databases, kinds of table). -->
        <set id="store.eventsWo.innoDb" feature="record-store" unset="write_optimized"
             at="/analytics-dataservice-configuration/analytics-record-store[@name='EVENT_STORE_WO']/properties/property[@name='category']"
             value="read_write_optimized" when="eventStore.innoDb eventsWo.isOpen eventStore.isDatabase product.hasWriteOptimizedStore" why="The store creates InnoDB tables"/>
        <set id="store.events.innoDb" feature="record-store" unset="large_dataset_optimized"
             at="/analytics-dataservice-configuration/analytics-record-store[@name='EVENT_STORE']/properties/property[@name='category']"
             value="limited_dataset_optimized" when="eventStore.innoDb eventStore.isDatabase !product.hasWriteOptimizedStore" why="The store creates InnoDB tables"/>
        <set id="store.processed.innoDb" feature="record-store" unset="large_dataset_optimized"
             at="/analytics-dataservice-configuration/analytics-record-store[@name='PROCESSED_DATA_STORE']/properties/property[@name='category']"
             value="limited_dataset_optimized" when="eventStore.innoDb !product.hasWriteOptimizedStore" why="The store creates InnoDB tables"/>
    </file>
</part>
