<!-- Configures the shared statistics database, which Spark scripts write and API Manager reads
     (facts: clients, statistics). The original H2 file would be visible only to its own node. -->
<part>
    <file path="${product.configuration}/datasources/${product.statisticsFile}" kind="xml" when="statistics.isPlanned">
        <ensure id="statisticsDb" at="/datasources-configuration/datasources/datasource[name='${statistics.source}']"
                secret="true" once="true"
                why="Statistics of API Manager">
            <![CDATA[
<datasource>
    <name>${statistics.source}</name>
    <description>The statistics that API Manager reads</description>
    <jndiConfig>
        <name>${statistics.jndiName}</name>
    </jndiConfig>
    <definition type="RDBMS">
        <configuration>
            <url>${statistics.url}</url>
            <username>${statistics.user}</username>
            <password>${statistics.password}</password>
            <driverClassName>${statistics.driverClass}</driverClassName>
            <defaultAutoCommit>false</defaultAutoCommit>
            <validationQuery>${statistics.validationQuery}</validationQuery>
            <maxActive>50</maxActive>
            <maxWait>60000</maxWait>
        </configuration>
    </definition>
</datasource>
]]>
        </ensure>
        <set id="statisticsDb.url" part-of="statisticsDb" at="/datasources-configuration/datasources/datasource[name='${statistics.source}']/definition/configuration/url"
             value="${statistics.url}" why="The JDBC URL"/>
        <set id="statisticsDb.user" part-of="statisticsDb" at="/datasources-configuration/datasources/datasource[name='${statistics.source}']/definition/configuration/username"
             value="${statistics.user}" why="The user of the database"/>
        <set id="statisticsDb.password" part-of="statisticsDb" at="/datasources-configuration/datasources/datasource[name='${statistics.source}']/definition/configuration/password"
             value="${statistics.password}" secret="true" when="statistics.hasPassword" why="The password of the database"/>
        <set id="statisticsDb.driver" part-of="statisticsDb" at="/datasources-configuration/datasources/datasource[name='${statistics.source}']/definition/configuration/driverClassName"
             value="${statistics.driverClass}" why="The class of the JDBC driver"/>
        <set id="statisticsDb.validationQuery" part-of="statisticsDb" at="/datasources-configuration/datasources/datasource[name='${statistics.source}']/definition/configuration/validationQuery"
             value="${statistics.validationQuery}" when="statistics.needsQuery" why="Test query for this type of database"/>
        <uncomment id="statisticsDb.pool" part-of="statisticsDb" for-each="statistics.poolSettings" at="/datasources-configuration/datasources/datasource[name='${statistics.source}']/definition/configuration/${item.name}"
             value="${item.value}" when="!statistics.isImported" why="The pool replaces connections that a failure of the database has broken"/>
        <uncomment id="statisticsDb.plannedPool" part-of="statisticsDb" for-each="statistics.plannedPoolSettings" at="/datasources-configuration/datasources/datasource[name='${statistics.source}']/definition/configuration/${item.name}"
             value="${item.value}" subject="planned-pool-setting" why="A setting of the connection pool"/>
    </file>
</part>
