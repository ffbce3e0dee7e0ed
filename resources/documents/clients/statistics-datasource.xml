<datasource>
    <name>WSO2AM_STATS_DB</name>
    <description>The statistics that the analytics nodes write</description>
    <jndiConfig>
        <name>jdbc/WSO2AM_STATS_DB</name>
    </jndiConfig>
    <definition type="RDBMS">
        <configuration>
            <url>{{url}}</url>
            <username>{{user}}</username>
            <password>ENTER-THE-PASSWORD</password>
            <driverClassName>{{driverClass}}</driverClassName>
            <maxActive>50</maxActive>
            <maxWait>60000</maxWait>
            <testOnBorrow>true</testOnBorrow>
            <validationQuery>{{validationQuery}}</validationQuery>
            <validationInterval>30000</validationInterval>
            <defaultAutoCommit>false</defaultAutoCommit>
        </configuration>
    </definition>
</datasource>
