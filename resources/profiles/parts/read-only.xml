<!-- Lists the settings that DAS Setup reads when it imports a cluster, and that no plan sets. Attributes:
     file     the file's path, relative to the configuration folder
     what     the setting's display name, shown if its value differs from the default
     issue    the ID of the issue to report if the nodes have different values -->
<part>
    <read id="membership.scheme" file="axis2/axis2.xml" at="/axisconfig/clustering/parameter[@name='membershipScheme']"
          default="wka" what="the membership scheme"/>
    <read id="storm.enabled" file="event-processor.xml" at="/eventProcessorConfiguration/mode[@name='Distributed']/@enable"
          default="false" what="the use of Storm"/>
    <read id="metrics.dataSource" file="metrics.xml" at="/Metrics/Reporting/JDBC/DataSourceName" default="jdbc/WSO2MetricsDB"/>
    <read id="store.processed.dataSource" feature="record-store" file="analytics/analytics-config.xml"
          at="/analytics-dataservice-configuration/analytics-record-store[@name='PROCESSED_DATA_STORE']/properties/property[@name='datasource']"/>
    <read id="quorum.enabled" file="analytics/analytics-config.xml" at="/analytics-dataservice-configuration/static-quorum/@enabled"/>
    <read id="index.shardCount" file="analytics/analytics-config.xml" at="/analytics-dataservice-configuration/shardCount"
          trimmed="true" issue="import.index" default="6" what="the number of shards"/>
    <read id="index.indexReplicationFactor" file="analytics/analytics-config.xml" at="/analytics-dataservice-configuration/indexReplicationFactor"
          trimmed="true" issue="import.index" default="1" what="the number of replicas"/>
    <read id="registry.own" file="registry.xml" at="/wso2registry/currentDBConfig"/>
    <read id="registry.governance.instance" file="registry.xml" at="/wso2registry/mount[@path='/_system/governance']/instanceId"/>
    <read id="registry.mount.governance.target" part-of="registry.mount.governance" file="registry.xml" at="/wso2registry/mount[@path='/_system/governance']/targetPath"
          default="/_system/governance" issue="import.mount.target" what="the target of the mount"/>
    <read id="registry.config.instance" file="registry.xml" at="/wso2registry/mount[@path='/_system/config']/instanceId"/>
    <read id="users.store" file="user-mgt.xml" at="/UserManager/Realm/UserStoreManager/@class"
          default="org.wso2.carbon.user.core.jdbc.JDBCUserStoreManager" what="the user store"/>
    <read id="admin.name" file="user-mgt.xml" at="/UserManager/Realm/Configuration/AdminUser/UserName"
          default="admin" what="the administrator"/>
    <read id="dataApiUser" file="analytics/analytics-data-config.xml" at="/AnalyticsDataConfiguration/Username" optional="true"/>
    <read id="dataApiUrl" file="analytics/analytics-data-config.xml" at="/AnalyticsDataConfiguration/URL" optional="true"/>
    <read id="keystore.location" file="carbon.xml" at="/Server/Security/KeyStore/Location"
          default="${carbon.home}/repository/resources/security/wso2carbon.jks" what="the keystore"/>
    <read id="keystore.alias" file="carbon.xml" at="/Server/Security/KeyStore/KeyAlias"/>
    <read id="keystore.password" file="carbon.xml" at="/Server/Security/KeyStore/Password" secret="true"/>
    <read id="truststore.location" file="carbon.xml" at="/Server/Security/TrustStore/Location"
          default="${carbon.home}/repository/resources/security/client-truststore.jks" what="the truststore"/>
    <read id="truststore.password" file="carbon.xml" at="/Server/Security/TrustStore/Password" secret="true"/>
    <!-- A new node that copies this file gets its own folder in this path (facts: vault, ciphertool.sh). -->
    <read id="vault.keystore" file="security/secret-conf.properties" at="keystore.identity.location" optional="true"/>
    <read id="mail.from" file="output-event-adapters.xml"
          at="/outputEventAdaptersConfig/adapterConfig[@type='email']/property[@key='mail.smtp.from']" optional="true"/>
    <read id="mail.host" file="output-event-adapters.xml"
          at="/outputEventAdaptersConfig/adapterConfig[@type='email']/property[@key='mail.smtp.host']"
          optional="true" default="smtp.gmail.com" what="the mail server"/>
    <read id="without.receiver" file="${product.launcher}" at="-DdisableEventSink" optional="true"/>
    <read id="without.indexer" file="${product.launcher}" at="-DdisableIndexing" optional="true"/>
    <read id="without.analyzer" file="${product.launcher}" at="-DdisableAnalyticsEngine" optional="true"/>
</part>
