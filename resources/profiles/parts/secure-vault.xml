<!-- Moves the datasource and Subversion passwords to WSO2's Secure Vault
     (facts: vault, secure vault). Each password needs three entries:
     1. an alias in its configuration file,
     2. the location of that alias in cipher-tool.properties,
     3. its value in cipher-text.properties, which ciphertool.sh later encrypts.
     On analyzers, the analytics passwords are moved only if Spark's executors can read the vault.
     Existing aliases are kept, and nothing is added to a vault that is already encrypted. -->
<part>
    <file path="${product.configuration}/datasources/master-datasources.xml" kind="xml" when="vault.isOn">
        <set id="vault.master.namespace" at="/datasources-configuration/@xmlns:svns" value="http://org.wso2.securevault/configuration"
             why="Declares the prefix of the aliases"/>
        <set id="vault.carbonDb" at="/datasources-configuration/datasources/datasource[name='${local.source}']/definition/configuration/password/@svns:secretAlias"
             value="${local.alias}" when="local.getsAlias local.isPlanned" why="The password's alias in Secure Vault"/>
        <set id="vault.userDb" at="/datasources-configuration/datasources/datasource[name='${users.source}']/definition/configuration/password/@svns:secretAlias"
             value="${users.alias}" when="users.getsAlias users.isPlanned" why="The password's alias in Secure Vault"/>
        <set id="vault.registryDb" at="/datasources-configuration/datasources/datasource[name='${registry.source}']/definition/configuration/password/@svns:secretAlias"
             value="${registry.alias}" when="registry.getsAlias registry.isPlanned" why="The password's alias in Secure Vault"/>
        <set id="vault.configRegistryDb" at="/datasources-configuration/datasources/datasource[name='${configRegistry.source}']/definition/configuration/password/@svns:secretAlias"
             value="${configRegistry.alias}" when="configRegistry.getsAlias configRegistry.isPlanned" why="The password's alias in Secure Vault"/>
    </file>
    <file path="${product.configuration}/datasources/metrics-datasources.xml" kind="xml" when="vault.isOn">
        <set id="vault.metrics.namespace" at="/datasources-configuration/@xmlns:svns" value="http://org.wso2.securevault/configuration"
             when="metrics.getsAlias" why="Declares the prefix of the aliases"/>
        <set id="vault.metricsDb" at="/datasources-configuration/datasources/datasource[name='${metrics.source}']/definition/configuration/password/@svns:secretAlias"
             value="${metrics.alias}" when="metrics.getsAlias metrics.isPlanned" why="The password's alias in Secure Vault"/>
    </file>
    <file path="${product.configuration}/datasources/analytics-datasources.xml" kind="xml" when="vault.coversStores">
        <set id="vault.analytics.namespace" at="/datasources-configuration/@xmlns:svns" value="http://org.wso2.securevault/configuration"
             when="processedData.getsAlias" why="Declares the prefix of the aliases"/>
        <set id="vault.processedDb" at="/datasources-configuration/datasources/datasource[name='${processedData.source}']/definition/configuration/password/@svns:secretAlias"
             value="${processedData.alias}" when="processedData.getsAlias processedData.isPlanned" why="The password's alias in Secure Vault"/>
        <set id="vault.eventDb" at="/datasources-configuration/datasources/datasource[name='${eventStore.source}']/definition/configuration/password/@svns:secretAlias"
             value="${eventStore.alias}" when="eventStore.getsAlias eventStore.isPlanned eventStore.isDatabase" why="The password's alias in Secure Vault"/>
        <set id="vault.fileSystemDb" at="/datasources-configuration/datasources/datasource[name='WSO2_ANALYTICS_FS_DB']/definition/configuration/password/@svns:secretAlias"
             value="Datasources.WSO2_ANALYTICS_FS_DB.Configuration.Password" when="!vault.isEncrypted eventStore.isDatabase product.hasFileSystem" why="The password's alias in Secure Vault"/>
    </file>
    <file path="${product.configuration}/carbon.xml" kind="xml" when="vault.isOn sync.isSvn">
        <set id="vault.carbon.namespace" at="/Server/@xmlns:svns" value="http://org.wso2.securevault/configuration"
             when="svn.isInVault" why="Declares the prefix of the aliases"/>
        <set id="vault.sync" at="/Server/DeploymentSynchronizer/SvnPassword/@svns:secretAlias"
             value="Carbon.DeploymentSynchronizer.SvnPassword" when="svn.isInVault" why="The alias that the server expects"/>
    </file>
    <file path="${product.configuration}/security/cipher-tool.properties" kind="properties" when="vault.isOn">
        <uncomment id="vault.tool.carbonDb" at="${local.alias}"
                   value="${vault.configuration}/datasources/master-datasources.xml//datasources-configuration/datasources/datasource[name='${local.source}']/definition[@type='RDBMS']/configuration/password,false"
                   when="local.getsAlias local.isPlanned" why="The location of the password, for ciphertool.sh"/>
        <uncomment id="vault.tool.userDb" at="${users.alias}"
                   value="${vault.configuration}/datasources/master-datasources.xml//datasources-configuration/datasources/datasource[name='${users.source}']/definition[@type='RDBMS']/configuration/password,false"
                   when="users.getsAlias users.isPlanned" why="The location of the password, for ciphertool.sh"/>
        <uncomment id="vault.tool.registryDb" at="${registry.alias}"
                   value="${vault.configuration}/datasources/master-datasources.xml//datasources-configuration/datasources/datasource[name='${registry.source}']/definition[@type='RDBMS']/configuration/password,false"
                   when="registry.getsAlias registry.isPlanned" why="The location of the password, for ciphertool.sh"/>
        <uncomment id="vault.tool.configRegistryDb" at="${configRegistry.alias}"
                   value="${vault.configuration}/datasources/master-datasources.xml//datasources-configuration/datasources/datasource[name='${configRegistry.source}']/definition[@type='RDBMS']/configuration/password,false"
                   when="configRegistry.getsAlias configRegistry.isPlanned" why="The location of the password, for ciphertool.sh"/>
        <uncomment id="vault.tool.metricsDb" at="${metrics.alias}"
                   value="${vault.configuration}/datasources/metrics-datasources.xml//datasources-configuration/datasources/datasource[name='${metrics.source}']/definition[@type='RDBMS']/configuration/password,false"
                   when="metrics.getsAlias metrics.isPlanned" why="The location of the password, for ciphertool.sh"/>
        <uncomment id="vault.tool.processedDb" at="${processedData.alias}"
                   value="${vault.configuration}/datasources/analytics-datasources.xml//datasources-configuration/datasources/datasource[name='${processedData.source}']/definition[@type='RDBMS']/configuration/password,false"
                   when="processedData.getsAlias processedData.isPlanned" why="The location of the password, for ciphertool.sh"/>
        <uncomment id="vault.tool.eventDb" at="${eventStore.alias}"
                   value="${vault.configuration}/datasources/analytics-datasources.xml//datasources-configuration/datasources/datasource[name='${eventStore.source}']/definition[@type='RDBMS']/configuration/password,false"
                   when="eventStore.getsAlias eventStore.isPlanned eventStore.isDatabase" why="The location of the password, for ciphertool.sh"/>
        <uncomment id="vault.tool.fileSystemDb" at="Datasources.WSO2_ANALYTICS_FS_DB.Configuration.Password"
                   value="${vault.configuration}/datasources/analytics-datasources.xml//datasources-configuration/datasources/datasource[name='WSO2_ANALYTICS_FS_DB']/definition[@type='RDBMS']/configuration/password,false"
                   when="!vault.isEncrypted vault.coversStores eventStore.isDatabase product.hasFileSystem" why="The location of the password, for ciphertool.sh"/>
        <uncomment id="vault.tool.sync" at="Carbon.DeploymentSynchronizer.SvnPassword"
                   value="${vault.configuration}/carbon.xml//Server/DeploymentSynchronizer/SvnPassword,false"
                   when="svn.isInVault sync.isSvn" why="The original path does not exist"/>
    </file>
    <file path="${product.configuration}/security/cipher-text.properties" kind="cipher-text" when="vault.isOn">
        <uncomment id="vault.text.carbonDb" at="${local.alias}"
                   value="${local.plainPassword}" secret="true" when="local.isInVault local.hasPassword local.isPlanned" why="The password, before ciphertool.sh encrypts it"/>
        <uncomment id="vault.text.userDb" at="${users.alias}"
                   value="${users.plainPassword}" secret="true" when="users.isInVault users.hasPassword users.isPlanned" why="The password, before ciphertool.sh encrypts it"/>
        <uncomment id="vault.text.registryDb" at="${registry.alias}"
                   value="${registry.plainPassword}" secret="true" when="registry.isInVault registry.hasPassword registry.isPlanned" why="The password, before ciphertool.sh encrypts it"/>
        <uncomment id="vault.text.configRegistryDb" at="${configRegistry.alias}"
                   value="${configRegistry.plainPassword}" secret="true" when="configRegistry.isInVault configRegistry.hasPassword configRegistry.isPlanned" why="The password, before ciphertool.sh encrypts it"/>
        <uncomment id="vault.text.metricsDb" at="${metrics.alias}"
                   value="${metrics.plainPassword}" secret="true" when="metrics.isInVault metrics.hasPassword metrics.isPlanned" why="The password, before ciphertool.sh encrypts it"/>
        <uncomment id="vault.text.processedDb" at="${processedData.alias}"
                   value="${processedData.plainPassword}" secret="true" when="processedData.isInVault processedData.hasPassword processedData.isPlanned" why="The password, before ciphertool.sh encrypts it"/>
        <uncomment id="vault.text.eventDb" at="${eventStore.alias}"
                   value="${eventStore.plainPassword}" secret="true" when="eventStore.isInVault eventStore.hasPassword eventStore.isPlanned eventStore.isDatabase" why="The password, before ciphertool.sh encrypts it"/>
        <uncomment id="vault.text.fileSystemDb" at="Datasources.WSO2_ANALYTICS_FS_DB.Configuration.Password"
                   value="${eventStore.plainPassword}" secret="true" when="!vault.isEncrypted eventStore.hasPassword vault.coversStores eventStore.isDatabase product.hasFileSystem" why="The password, before ciphertool.sh encrypts it"/>
        <uncomment id="vault.text.sync" at="Carbon.DeploymentSynchronizer.SvnPassword" value="${vault.svnPassword}"
                   secret="true" when="svn.isInVault sync.isSvn svn.hasPassword" why="The Subversion password, before ciphertool.sh encrypts it"/>
    </file>
</part>
