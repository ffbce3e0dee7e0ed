<!-- Configures three databases: each node's own registry, the shared registry and the shared user
     store. Existing datasources are edited rather than added again, because a duplicate name is a
     fatal error (facts: files, datasource files). -->
<part>
    <file path="${product.configuration}/datasources/master-datasources.xml" kind="xml">
        <set id="carbonDb.user" at="/datasources-configuration/datasources/datasource[name='${local.source}']/definition/configuration/username"
             value="${local.user}" when="local.isPlanned" why="The user of the database"/>
        <set id="carbonDb.password" at="/datasources-configuration/datasources/datasource[name='${local.source}']/definition/configuration/password"
             value="${local.password}" secret="true" when="local.hasPassword local.isPlanned" why="The password of the database"/>
        <set id="carbonDb.driver" at="/datasources-configuration/datasources/datasource[name='${local.source}']/definition/configuration/driverClassName"
             value="${local.driverClass}" when="local.isPlanned" why="The class of the JDBC driver"/>
        <set id="carbonDb.validationQuery" at="/datasources-configuration/datasources/datasource[name='${local.source}']/definition/configuration/validationQuery"
             value="${local.validationQuery}" when="local.needsQuery local.isPlanned" why="Test query for this type of database"/>
        <uncomment id="carbonDb.pool" for-each="local.poolSettings" at="/datasources-configuration/datasources/datasource[name='${local.source}']/definition/configuration/${item.name}"
             value="${item.value}" when="!local.isImported local.isPlanned" why="The pool replaces connections that a failure of the database has broken"/>
        <uncomment id="carbonDb.plannedPool" for-each="local.plannedPoolSettings" at="/datasources-configuration/datasources/datasource[name='${local.source}']/definition/configuration/${item.name}"
             value="${item.value}" when="local.isPlanned" subject="planned-pool-setting" why="A setting of the connection pool"/>
        <ensure id="userDb" at="/datasources-configuration/datasources/datasource[name='${users.source}']"
                after="/datasources-configuration/datasources/datasource[name='${local.source}']" secret="true" once="true"
                when="users.isPlanned" why="Shared users and roles">
            <![CDATA[
<datasource>
    <name>${users.source}</name>
    <description>The user store that all nodes share</description>
    <jndiConfig>
        <name>${users.jndiName}</name>
    </jndiConfig>
    <definition type="RDBMS">
        <configuration>
            <url>${users.url}</url>
            <username>${users.user}</username>
            <password>${users.password}</password>
            <driverClassName>${users.driverClass}</driverClassName>
            <defaultAutoCommit>false</defaultAutoCommit>
            <validationQuery>${users.validationQuery}</validationQuery>
            <maxActive>50</maxActive>
            <maxWait>60000</maxWait>
        </configuration>
    </definition>
</datasource>
]]>
        </ensure>
        <set id="userDb.url" part-of="userDb" at="/datasources-configuration/datasources/datasource[name='${users.source}']/definition/configuration/url"
             value="${users.url}" when="users.isPlanned" why="The JDBC URL" stock=""/>
        <set id="userDb.user" part-of="userDb" at="/datasources-configuration/datasources/datasource[name='${users.source}']/definition/configuration/username"
             value="${users.user}" when="users.isPlanned" why="The user of the database"/>
        <set id="userDb.password" part-of="userDb" at="/datasources-configuration/datasources/datasource[name='${users.source}']/definition/configuration/password"
             value="${users.password}" secret="true" when="users.hasPassword users.isPlanned" why="The password of the database"/>
        <set id="userDb.driver" part-of="userDb" at="/datasources-configuration/datasources/datasource[name='${users.source}']/definition/configuration/driverClassName"
             value="${users.driverClass}" when="users.isPlanned" why="The class of the JDBC driver"/>
        <set id="userDb.validationQuery" part-of="userDb" at="/datasources-configuration/datasources/datasource[name='${users.source}']/definition/configuration/validationQuery"
             value="${users.validationQuery}" when="users.needsQuery users.isPlanned" why="Test query for this type of database"/>
        <uncomment id="userDb.pool" part-of="userDb" for-each="users.poolSettings" at="/datasources-configuration/datasources/datasource[name='${users.source}']/definition/configuration/${item.name}"
             value="${item.value}" when="!users.isImported users.isPlanned" why="The pool replaces connections that a failure of the database has broken"/>
        <uncomment id="userDb.plannedPool" part-of="userDb" for-each="users.plannedPoolSettings" at="/datasources-configuration/datasources/datasource[name='${users.source}']/definition/configuration/${item.name}"
             value="${item.value}" when="users.isPlanned" subject="planned-pool-setting" why="A setting of the connection pool"/>
        <ensure id="registryDb" at="/datasources-configuration/datasources/datasource[name='${registry.source}']"
                after="/datasources-configuration/datasources/datasource[name='${users.source}']" secret="true" once="true"
                when="registry.isPlanned" why="The shared registry">
            <![CDATA[
<datasource>
    <name>${registry.source}</name>
    <description>The registry that all nodes mount</description>
    <jndiConfig>
        <name>${registry.jndiName}</name>
    </jndiConfig>
    <definition type="RDBMS">
        <configuration>
            <url>${registry.url}</url>
            <username>${registry.user}</username>
            <password>${registry.password}</password>
            <driverClassName>${registry.driverClass}</driverClassName>
            <defaultAutoCommit>false</defaultAutoCommit>
            <validationQuery>${registry.validationQuery}</validationQuery>
            <maxActive>50</maxActive>
            <maxWait>60000</maxWait>
        </configuration>
    </definition>
</datasource>
]]>
        </ensure>
        <set id="registryDb.url" part-of="registryDb" at="/datasources-configuration/datasources/datasource[name='${registry.source}']/definition/configuration/url"
             value="${registry.url}" when="registry.isPlanned" why="The JDBC URL"/>
        <set id="registryDb.user" part-of="registryDb" at="/datasources-configuration/datasources/datasource[name='${registry.source}']/definition/configuration/username"
             value="${registry.user}" when="registry.isPlanned" why="The user of the database"/>
        <set id="registryDb.password" part-of="registryDb" at="/datasources-configuration/datasources/datasource[name='${registry.source}']/definition/configuration/password"
             value="${registry.password}" secret="true" when="registry.hasPassword registry.isPlanned" why="The password of the database"/>
        <set id="registryDb.driver" part-of="registryDb" at="/datasources-configuration/datasources/datasource[name='${registry.source}']/definition/configuration/driverClassName"
             value="${registry.driverClass}" when="registry.isPlanned" why="The class of the JDBC driver"/>
        <set id="registryDb.validationQuery" part-of="registryDb" at="/datasources-configuration/datasources/datasource[name='${registry.source}']/definition/configuration/validationQuery"
             value="${registry.validationQuery}" when="registry.needsQuery registry.isPlanned" why="Test query for this type of database"/>
        <uncomment id="registryDb.pool" part-of="registryDb" for-each="registry.poolSettings" at="/datasources-configuration/datasources/datasource[name='${registry.source}']/definition/configuration/${item.name}"
             value="${item.value}" when="!registry.isImported registry.isPlanned" why="The pool replaces connections that a failure of the database has broken"/>
        <uncomment id="registryDb.plannedPool" part-of="registryDb" for-each="registry.plannedPoolSettings" at="/datasources-configuration/datasources/datasource[name='${registry.source}']/definition/configuration/${item.name}"
             value="${item.value}" when="registry.isPlanned" subject="planned-pool-setting" why="A setting of the connection pool"/>
        <ensure id="configRegistryDb" at="/datasources-configuration/datasources/datasource[name='${configRegistry.source}']"
                after="/datasources-configuration/datasources/datasource[name='${registry.source}']" secret="true" once="true"
                when="configRegistry.isPlanned" why="The shared config registry">
            <![CDATA[
<datasource>
    <name>${configRegistry.source}</name>
    <description>The configuration registry that all nodes mount</description>
    <jndiConfig>
        <name>${configRegistry.jndiName}</name>
    </jndiConfig>
    <definition type="RDBMS">
        <configuration>
            <url>${configRegistry.url}</url>
            <username>${configRegistry.user}</username>
            <password>${configRegistry.password}</password>
            <driverClassName>${configRegistry.driverClass}</driverClassName>
            <defaultAutoCommit>false</defaultAutoCommit>
            <validationQuery>${configRegistry.validationQuery}</validationQuery>
            <maxActive>50</maxActive>
            <maxWait>60000</maxWait>
        </configuration>
    </definition>
</datasource>
]]>
        </ensure>
        <set id="configRegistryDb.url" part-of="configRegistryDb" at="/datasources-configuration/datasources/datasource[name='${configRegistry.source}']/definition/configuration/url"
             value="${configRegistry.url}" when="configRegistry.isPlanned" why="The JDBC URL"/>
        <set id="configRegistryDb.user" part-of="configRegistryDb" at="/datasources-configuration/datasources/datasource[name='${configRegistry.source}']/definition/configuration/username"
             value="${configRegistry.user}" when="configRegistry.isPlanned" why="The user of the database"/>
        <set id="configRegistryDb.password" part-of="configRegistryDb" at="/datasources-configuration/datasources/datasource[name='${configRegistry.source}']/definition/configuration/password"
             value="${configRegistry.password}" secret="true" when="configRegistry.hasPassword configRegistry.isPlanned" why="The password of the database"/>
        <set id="configRegistryDb.driver" part-of="configRegistryDb" at="/datasources-configuration/datasources/datasource[name='${configRegistry.source}']/definition/configuration/driverClassName"
             value="${configRegistry.driverClass}" when="configRegistry.isPlanned" why="The class of the JDBC driver"/>
        <set id="configRegistryDb.validationQuery" part-of="configRegistryDb" at="/datasources-configuration/datasources/datasource[name='${configRegistry.source}']/definition/configuration/validationQuery"
             value="${configRegistry.validationQuery}" when="configRegistry.needsQuery configRegistry.isPlanned" why="Test query for this type of database"/>
        <uncomment id="configRegistryDb.pool" part-of="configRegistryDb" for-each="configRegistry.poolSettings" at="/datasources-configuration/datasources/datasource[name='${configRegistry.source}']/definition/configuration/${item.name}"
             value="${item.value}" when="!configRegistry.isImported configRegistry.isPlanned" why="The pool replaces connections that a failure of the database has broken"/>
        <uncomment id="configRegistryDb.plannedPool" part-of="configRegistryDb" for-each="configRegistry.plannedPoolSettings" at="/datasources-configuration/datasources/datasource[name='${configRegistry.source}']/definition/configuration/${item.name}"
             value="${item.value}" when="configRegistry.isPlanned" subject="planned-pool-setting" why="A setting of the connection pool"/>
        <set id="carbonDb.url" at="/datasources-configuration/datasources/datasource[name='${local.source}']/definition/configuration/url"
             value="${local.url}" when="local.isPlanned" why="The JDBC URL" stock="jdbc:h2:*"/>
    </file>
    <file path="${product.configuration}/datasources/metrics-datasources.xml" kind="xml">
        <set id="metricsDb.url" at="/datasources-configuration/datasources/datasource[name='${metrics.source}']/definition/configuration/url"
             value="${metrics.url}" when="metrics.isPlanned" why="The JDBC URL" stock="jdbc:h2:*"/>
        <set id="metricsDb.user" at="/datasources-configuration/datasources/datasource[name='${metrics.source}']/definition/configuration/username"
             value="${metrics.user}" when="metrics.isPlanned" why="The user of the database"/>
        <set id="metricsDb.password" at="/datasources-configuration/datasources/datasource[name='${metrics.source}']/definition/configuration/password"
             value="${metrics.password}" secret="true" when="metrics.hasPassword metrics.isPlanned" why="The password of the database"/>
        <set id="metricsDb.driver" at="/datasources-configuration/datasources/datasource[name='${metrics.source}']/definition/configuration/driverClassName"
             value="${metrics.driverClass}" when="metrics.isPlanned" why="The class of the JDBC driver"/>
        <set id="metricsDb.validationQuery" at="/datasources-configuration/datasources/datasource[name='${metrics.source}']/definition/configuration/validationQuery"
             value="${metrics.validationQuery}" when="metrics.needsQuery metrics.isPlanned" why="Test query for this type of database"/>
        <uncomment id="metricsDb.pool" for-each="metrics.poolSettings" at="/datasources-configuration/datasources/datasource[name='${metrics.source}']/definition/configuration/${item.name}"
             value="${item.value}" when="!metrics.isImported metrics.isPlanned" why="The pool replaces connections that a failure of the database has broken"/>
        <uncomment id="metricsDb.plannedPool" for-each="metrics.plannedPoolSettings" at="/datasources-configuration/datasources/datasource[name='${metrics.source}']/definition/configuration/${item.name}"
             value="${item.value}" when="metrics.isPlanned" subject="planned-pool-setting" why="A setting of the connection pool"/>
    </file>
    <file path="${product.configuration}/registry.xml" kind="xml">
        <ensure id="registry.dbConfig" at="/wso2registry/dbConfig[@name='${registry.configuration}']"
                after="/wso2registry/dbConfig[@name='wso2registry']" once="true" when="registry.isPlanned"
                why="The shared registry">
            <![CDATA[
<dbConfig name="${registry.configuration}">
    <dataSource>${registry.jndiName}</dataSource>
</dbConfig>
]]>
        </ensure>
        <ensure id="registry.remoteInstance" at="/wso2registry/remoteInstance[id='${registry.instance}']"
                after="/wso2registry/dbConfig[@name='${registry.configuration}']" once="true" when="registry.isPlanned"
                why="The shared registry. Its cacheId is user@URL of the database">
            <![CDATA[
<remoteInstance url="https://localhost:${node.httpsPort}/registry">
    <id>${registry.instance}</id>
    <cacheId>${registry.cacheId}</cacheId>
    <dbConfig>${registry.configuration}</dbConfig>
    <readOnly>false</readOnly>
    <enableCache>true</enableCache>
    <registryRoot>/</registryRoot>
</remoteInstance>
]]>
        </ensure>
        <set id="registry.cacheId" at="/wso2registry/remoteInstance[id='${registry.instance}']/cacheId" value="${registry.cacheId}"
             when="registry.isPlanned registry.hasCacheId" why="Consists of the database's user and URL"/>
        <ensure id="configRegistry.dbConfig" at="/wso2registry/dbConfig[@name='${configRegistry.configuration}']"
                after="/wso2registry/remoteInstance[id='${registry.instance}']" once="true" when="configRegistry.isPlanned"
                why="The shared registry">
            <![CDATA[
<dbConfig name="${configRegistry.configuration}">
    <dataSource>${configRegistry.jndiName}</dataSource>
</dbConfig>
]]>
        </ensure>
        <ensure id="configRegistry.remoteInstance" at="/wso2registry/remoteInstance[id='${configRegistry.instance}']"
                after="/wso2registry/dbConfig[@name='${configRegistry.configuration}']" once="true" when="configRegistry.isPlanned"
                why="The shared registry. Its cacheId is user@URL of the database">
            <![CDATA[
<remoteInstance url="https://localhost:${node.httpsPort}/registry">
    <id>${configRegistry.instance}</id>
    <cacheId>${configRegistry.cacheId}</cacheId>
    <dbConfig>${configRegistry.configuration}</dbConfig>
    <readOnly>false</readOnly>
    <enableCache>true</enableCache>
    <registryRoot>/</registryRoot>
</remoteInstance>
]]>
        </ensure>
        <set id="configRegistry.cacheId" at="/wso2registry/remoteInstance[id='${configRegistry.instance}']/cacheId" value="${configRegistry.cacheId}"
             when="configRegistry.isPlanned configRegistry.hasCacheId" why="Consists of the database's user and URL"/>
        <ensure id="registry.mount.governance" at="/wso2registry/mount[@path='/_system/governance']"
                after="/wso2registry/remoteInstance[id='${registry.instance}']" once="true" when="registry.isPlanned"
                why="All nodes share one governance registry">
            <![CDATA[
<mount path="/_system/governance" overwrite="${mount.overwrite}">
    <instanceId>${registry.instance}</instanceId>
    <targetPath>/_system/governance</targetPath>
</mount>
]]>
        </ensure>
        <set id="registry.mount.governance.kind" part-of="registry.mount.governance" unset="virtual" at="/wso2registry/mount[@path='/_system/governance']/@overwrite"
             value="${mount.overwrite}" when="registry.isPlanned registry.hasMountKind" why="How the local governance registry is replaced"
             stock="" restart="none"/>
        <ensure id="registry.mount.config" at="/wso2registry/mount[@path='/_system/config']"
                after="/wso2registry/mount[@path='/_system/governance']" once="true" when="registry.isPlanned"
                why="All nodes share one config registry">
            <![CDATA[
<mount path="/_system/config" overwrite="${mount.overwrite}">
    <instanceId>${configMount.instance}</instanceId>
    <targetPath>${configMount.target}</targetPath>
</mount>
]]>
        </ensure>
        <set id="registry.mount.config.instance" part-of="registry.mount.config" at="/wso2registry/mount[@path='/_system/config']/instanceId"
             value="${configMount.instance}" when="registry.isPlanned" why="The database of the config registry"/>
        <set id="registry.mount.config.target" part-of="registry.mount.config" unset="/_system/config" at="/wso2registry/mount[@path='/_system/config']/targetPath"
             value="${configMount.target}" when="registry.isPlanned registry.hasConfigPath" why="The path of the config registry"
             issue="import.mount.target" what="the target of the mount" setting="registry/configPath"/>
        <set id="registry.mount.config.kind" part-of="registry.mount.config" unset="virtual" at="/wso2registry/mount[@path='/_system/config']/@overwrite"
             value="${mount.overwrite}" when="registry.isPlanned registry.hasMountKind" why="How the local config registry is replaced"
             stock="" restart="none"/>
    </file>
    <file path="${product.configuration}/user-mgt.xml" kind="xml">
        <set id="users.dataSource" at="/UserManager/Realm/Configuration/Property[@name='dataSource']"
             value="${users.jndiName}" when="users.isPlanned" why="Users and roles are in the shared database"
             stock="jdbc/WSO2CarbonDB"/>
    </file>
</part>
