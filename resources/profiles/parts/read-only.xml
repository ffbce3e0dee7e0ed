<!-- Places that plans do not write, and that tell what a home is. Files are named below the folder of the configuration. -->
<part>
    <read id="metrics.dataSource" file="metrics.xml" at="/Metrics/Reporting/JDBC/DataSourceName"/>
    <read id="store.processed.dataSource" file="analytics/analytics-config.xml"
          at="/analytics-dataservice-configuration/analytics-record-store[@name='PROCESSED_DATA_STORE']/properties/property[@name='datasource']"/>
    <read id="quorum.enabled" file="analytics/analytics-config.xml" at="/analytics-dataservice-configuration/static-quorum/@enabled"/>
    <read id="index.shardCount" file="analytics/analytics-config.xml" at="/analytics-dataservice-configuration/shardCount"/>
    <read id="index.indexReplicationFactor" file="analytics/analytics-config.xml" at="/analytics-dataservice-configuration/indexReplicationFactor"/>
    <read id="registry.own" file="registry.xml" at="/wso2registry/currentDBConfig"/>
    <read id="registry.governance.instance" file="registry.xml" at="/wso2registry/mount[@path='/_system/governance']/instanceId"/>
    <read id="registry.config.instance" file="registry.xml" at="/wso2registry/mount[@path='/_system/config']/instanceId"/>
    <read id="users.store" file="user-mgt.xml" at="/UserManager/Realm/UserStoreManager/@class"/>
    <read id="admin.name" file="user-mgt.xml" at="/UserManager/Realm/Configuration/AdminUser/UserName"/>
    <read id="admin.password" file="user-mgt.xml" at="/UserManager/Realm/Configuration/AdminUser/Password" secret="true"/>
    <read id="keystore.location" file="carbon.xml" at="/Server/Security/KeyStore/Location"/>
    <read id="keystore.alias" file="carbon.xml" at="/Server/Security/KeyStore/KeyAlias"/>
    <read id="keystore.password" file="carbon.xml" at="/Server/Security/KeyStore/Password" secret="true"/>
    <read id="truststore.location" file="carbon.xml" at="/Server/Security/TrustStore/Location"/>
    <read id="proxy.port" file="tomcat/catalina-server.xml" at="/Server/Service/Connector/@proxyPort"/>
    <read id="mail.from" file="output-event-adapters.xml"
          at="/outputEventAdaptersConfig/adapterConfig[@type='email']/property[@key='mail.smtp.from']"/>
    <read id="mail.host" file="output-event-adapters.xml"
          at="/outputEventAdaptersConfig/adapterConfig[@type='email']/property[@key='mail.smtp.host']"/>
</part>
