<!-- Written for the tests of DAS Setup: the two datasources that analytics-config.xml names. -->
<datasources-configuration>
    <providers>
        <provider>org.wso2.carbon.ndatasource.rdbms.RDBMSDataSourceReader</provider>
    </providers>
    <!-- Every plan of the tests replaces these H2 databases or leaves them unused. -->
    <datasources>
        <datasource>
            <name>WSO2_ANALYTICS_EVENT_STORE_DB</name>
            <definition type="RDBMS">
                <configuration>
                    <driverClassName>org.h2.Driver</driverClassName>
                    <url>jdbc:h2:./repository/database/events</url>
                    <username>test</username>
                    <password>test</password>
                    <defaultAutoCommit>false</defaultAutoCommit>
                    <defaultTransactionIsolation>READ_COMMITTED</defaultTransactionIsolation>
                    <initialSize>0</initialSize>
                    <validationQuery>SELECT 1</validationQuery>
                </configuration>
            </definition>
        </datasource>
        <datasource>
            <name>WSO2_ANALYTICS_PROCESSED_DATA_STORE_DB</name>
            <definition type="RDBMS">
                <configuration>
                    <driverClassName>org.h2.Driver</driverClassName>
                    <url>jdbc:h2:./repository/database/results</url>
                    <username>test</username>
                    <password>test</password>
                    <defaultAutoCommit>false</defaultAutoCommit>
                    <defaultTransactionIsolation>READ_COMMITTED</defaultTransactionIsolation>
                    <initialSize>0</initialSize>
                    <validationQuery>SELECT 1</validationQuery>
                </configuration>
            </definition>
        </datasource>
    </datasources>
</datasources-configuration>
