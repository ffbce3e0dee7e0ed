<!-- Configures the analytics file system of DAS 3.0.0, which stores the index data either in HDFS
     or in the database of the events (facts: event store, hdfs). -->
<part>
    <file path="${product.configuration}/datasources/analytics-datasources.xml" kind="xml">
        <uncomment id="hdfs.provider" at="/datasources-configuration/providers/provider[.='org.wso2.carbon.datasource.reader.hadoop.HDFSDataSourceReader']"
                   value="org.wso2.carbon.datasource.reader.hadoop.HDFSDataSourceReader"
                   when="eventStore.isHBase fileSystem.isOpen" why="Loads the HDFS datasource" issue="import.provider.missing"/>
        <ensure id="hdfsFs" once="true" at="/datasources-configuration/datasources/datasource[name='${hdfs.source}']"
                after="/datasources-configuration/datasources/datasource[name='${hbase.source}']"
                when="eventStore.isHBase fileSystem.isOpen" why="The index data in HDFS">
            <![CDATA[
<datasource>
    <name>${hdfs.source}</name>
    <description>The index data in HDFS</description>
    <jndiConfig>
        <name>jdbc/WSO2HDFSDB</name>
    </jndiConfig>
    <definition type="HDFS">
        <configuration>
            <property><name>fs.default.name</name><value>${eventStore.hdfs}</value></property>
            <property><name>dfs.data.dir</name><value>${eventStore.dfsDataDir}</value></property>
            <property><name>fs.hdfs.impl</name><value>org.apache.hadoop.hdfs.DistributedFileSystem</value></property>
            <property><name>fs.file.impl</name><value>org.apache.hadoop.fs.LocalFileSystem</value></property>
        </configuration>
    </definition>
</datasource>
]]>
        </ensure>
        <uncomment id="hdfsFs.url" part-of="hdfsFs" at="/datasources-configuration/datasources/datasource[name='${hdfs.source}']/definition/configuration/property[name='${hdfs.urlProperty}']/value"
                   value="${eventStore.hdfs}" when="eventStore.isHBase fileSystem.isOpen" why="The NameNode of HDFS"
                   trimmed="true" issue="import.hdfs.url" what="the HDFS address" setting="eventStore/hdfs"/>
        <uncomment id="hdfsFs.nameNodes" part-of="hdfsFs" for-each="hdfs.nameNodeProperties" at="/datasources-configuration/datasources/datasource[name='${hdfs.source}']/definition/configuration/property[name='${item.name}']/value"
             value="${item.value}" when="eventStore.isHBase fileSystem.isOpen" why="The nodes follow a failover of the NameNode"/>
        <uncomment id="hdfsFs.dataDir" part-of="hdfsFs" at="/datasources-configuration/datasources/datasource[name='${hdfs.source}']/definition/configuration/property[name='dfs.data.dir']/value"
                   value="${eventStore.dfsDataDir}" when="eventStore.isHBase fileSystem.isOpen eventStore.dfsDataDir" why="The data folder"
                   trimmed="true" issue="import.hdfs.folder" what="the HDFS data folder" setting="eventStore/dfsDataDir"/>
        <set id="fileSystemDb.url" at="/datasources-configuration/datasources/datasource[name='WSO2_ANALYTICS_FS_DB']/definition/configuration/url"
             value="${eventStore.url}" when="eventStore.isDatabase eventStore.isPlanned fileSystem.isOpen" why="The index data is in a database"/>
        <set id="fileSystemDb.user" at="/datasources-configuration/datasources/datasource[name='WSO2_ANALYTICS_FS_DB']/definition/configuration/username"
             value="${eventStore.user}" when="eventStore.isDatabase eventStore.isPlanned fileSystem.isOpen" why="The user of the database"/>
        <set id="fileSystemDb.password" at="/datasources-configuration/datasources/datasource[name='WSO2_ANALYTICS_FS_DB']/definition/configuration/password"
             value="${eventStore.password}" secret="true" when="eventStore.hasPassword eventStore.isDatabase eventStore.isPlanned fileSystem.isOpen" why="The password of the database"/>
        <set id="fileSystemDb.driver" at="/datasources-configuration/datasources/datasource[name='WSO2_ANALYTICS_FS_DB']/definition/configuration/driverClassName"
             value="${eventStore.driverClass}" when="eventStore.isDatabase eventStore.isPlanned fileSystem.isOpen" why="The class of the JDBC driver"/>
        <uncomment id="fileSystemDb.pool" for-each="fileSystem.poolSettings" at="/datasources-configuration/datasources/datasource[name='WSO2_ANALYTICS_FS_DB']/definition/configuration/${item.name}"
             value="${item.value}" when="!eventStore.isImported eventStore.isDatabase eventStore.isPlanned fileSystem.isOpen" why="The pool replaces connections that a failure of the database has broken"/>
        <uncomment id="fileSystemDb.plannedPool" for-each="fileSystem.plannedPoolSettings" at="/datasources-configuration/datasources/datasource[name='WSO2_ANALYTICS_FS_DB']/definition/configuration/${item.name}"
             value="${item.value}" when="eventStore.isDatabase eventStore.isPlanned fileSystem.isOpen" subject="planned-pool-setting" why="A setting of the connection pool"/>
    </file>
    <file path="${product.configuration}/analytics/analytics-config.xml" kind="xml">
        <set id="fileSystem.hdfs" at="/analytics-dataservice-configuration/analytics-file-system/implementation"
             value="org.wso2.carbon.analytics.datasource.hbase.HDFSAnalyticsFileSystem" when="eventStore.isHBase fileSystem.isOpen"
             why="The index data is in HDFS" issue="import.store.kind" what="the kind of store"/>
        <set id="fileSystem.hdfs.dataSource" part-of="fileSystem.hdfs" at="/analytics-dataservice-configuration/analytics-file-system/properties/property[@name='datasource']"
             value="${hdfs.source}" when="eventStore.isHBase fileSystem.isOpen" why="The HDFS datasource"/>
        <set id="fileSystem.mysql" at="/analytics-dataservice-configuration/analytics-file-system/implementation"
             value="org.wso2.carbon.analytics.datasource.rdbms.RDBMSAnalyticsFileSystem" when="eventStore.isDatabase eventStore.isPlanned fileSystem.isOpen"
             why="The index data is in a database"/>
        <set id="fileSystem.mysql.dataSource" part-of="fileSystem.mysql" at="/analytics-dataservice-configuration/analytics-file-system/properties/property[@name='datasource']"
             value="WSO2_ANALYTICS_FS_DB" when="eventStore.isDatabase eventStore.isPlanned fileSystem.isOpen" why="The index data's datasource"/>
        <set id="fileSystem.innoDb" unset="large_dataset_optimized"
             at="/analytics-dataservice-configuration/analytics-file-system/properties/property[@name='category']"
             value="limited_dataset_optimized" when="eventStore.innoDb eventStore.isDatabase fileSystem.isOpen" why="The store creates InnoDB tables"/>
    </file>
</part>
