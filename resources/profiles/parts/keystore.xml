<!-- Makes the configuration files use the cluster's keystore instead of wso2carbon.jks
     (facts: vault, own keystore). Not every product version has all of these settings, so a rule
     whose ID starts with "keys." is skipped if its setting is absent. It is also skipped if the
     setting is in Secure Vault. Settings that refer to a different keystore file, such as a
     separate internal keystore, are left unchanged. -->
<part>
    <file path="${product.configuration}/carbon.xml" kind="xml" when="keystore.isPlanned">
        <set id="keys.server.location" subject="key" at="/Server/Security/KeyStore/Location" value="${keystore.location}"
             why="The cluster's keystore"/>
        <set id="keys.server.type" subject="key" at="/Server/Security/KeyStore/Type" value="JKS" why="The cluster's keystore"/>
        <set id="keys.server.alias" subject="key" at="/Server/Security/KeyStore/KeyAlias" value="${keystore.alias}"
             why="The alias of the cluster's key"/>
        <set id="keys.server.password" subject="key" at="/Server/Security/KeyStore/Password" value="${keystore.password}"
             secret="true" when="keystore.hasPassword" why="The password of the cluster's keystore"/>
        <set id="keys.server.keyPassword" subject="key" at="/Server/Security/KeyStore/KeyPassword" value="${keystore.password}"
             secret="true" when="keystore.hasPassword" why="The password of the cluster's keystore"/>
        <set id="keys.internal.alias" subject="key" at="/Server/Security/InternalKeyStore[Location='${keystore.location}']/KeyAlias"
             value="${keystore.alias}" why="The alias of the cluster's key"/>
        <set id="keys.internal.password" subject="key" at="/Server/Security/InternalKeyStore[Location='${keystore.location}']/Password"
             value="${keystore.password}" secret="true" when="keystore.hasPassword" why="The password of the cluster's keystore"/>
        <set id="keys.internal.keyPassword" subject="key"
             at="/Server/Security/InternalKeyStore[Location='${keystore.location}']/KeyPassword"
             value="${keystore.password}" secret="true" when="keystore.hasPassword" why="The password of the cluster's keystore"/>
    </file>
    <file path="${product.configuration}/tomcat/catalina-server.xml" kind="xml" when="keystore.isPlanned" optional="true">
        <set id="keys.https.location" subject="key" at="/Server/Service/Connector[@SSLEnabled='true']/@keystoreFile"
             value="${keystore.location}" why="The cluster's keystore"/>
        <set id="keys.https.alias" subject="key" at="/Server/Service/Connector[@SSLEnabled='true']/@keyAlias"
             value="${keystore.alias}" why="The alias of the cluster's key"/>
        <set id="keys.https.password" subject="key" at="/Server/Service/Connector[@SSLEnabled='true']/@keystorePass"
             value="${keystore.password}" secret="true" when="keystore.hasPassword" why="The password of the cluster's keystore"/>
        <set id="keys.https.keyPassword" subject="key" at="/Server/Service/Connector[@SSLEnabled='true']/@keyPass"
             value="${keystore.password}" secret="true" when="keystore.hasPassword" why="The password of the cluster's keystore"/>
        <!-- Tomcat 8.5 and later have the keystore settings in the element
             SSLHostConfig/Certificate. -->
        <set id="keys.tls.location" subject="key" at="/Server/Service/Connector/SSLHostConfig/Certificate/@certificateKeystoreFile"
             value="${keystore.location}" why="The cluster's keystore"/>
        <set id="keys.tls.alias" subject="key" at="/Server/Service/Connector/SSLHostConfig/Certificate/@certificateKeyAlias"
             value="${keystore.alias}" why="The alias of the cluster's key"/>
        <set id="keys.tls.password" subject="key" at="/Server/Service/Connector/SSLHostConfig/Certificate/@certificateKeystorePassword"
             value="${keystore.password}" secret="true" when="keystore.hasPassword" why="The password of the cluster's keystore"/>
        <set id="keys.tls.keyPassword" subject="key" at="/Server/Service/Connector/SSLHostConfig/Certificate/@certificateKeyPassword"
             value="${keystore.password}" secret="true" when="keystore.hasPassword" why="The password of the cluster's keystore"/>
    </file>
    <file path="${product.configuration}/data-bridge/data-bridge-config.xml" kind="xml" when="keystore.isPlanned" optional="true">
        <set id="keys.receivers.location" subject="key" at="/dataBridgeConfiguration/keyStoreLocation" value="${keystore.location}"
             why="The cluster's keystore"/>
        <set id="keys.receivers.password" subject="key" at="/dataBridgeConfiguration/keyStorePassword" value="${keystore.password}"
             secret="true" when="keystore.hasPassword" why="The password of the cluster's keystore"/>
    </file>
    <file path="${product.configuration}/identity/identity.xml" kind="xml" when="keystore.isPlanned keystore.hasPassword" optional="true">
        <set id="keys.entitlement.password" subject="key"
             at="/Server/EntitlementSettings/ThirftBasedEntitlementConfig/KeyStore[Location='${keystore.location}']/Password"
             value="${keystore.password}" secret="true" why="The password of the cluster's keystore"/>
    </file>
    <!-- Updates the keystore of the TLS transports in axis2.xml. In the product packs, these
         transports are commented out. -->
    <file path="${product.configuration}/axis2/axis2.xml" kind="xml" when="keystore.isPlanned keystore.hasPassword">
        <set id="keys.listener.password" subject="key"
             at="/axisconfig/transportReceiver/parameter/KeyStore[Location='repository/resources/security/wso2carbon.jks']/Password"
             value="${keystore.password}" secret="true" why="The password of the cluster's keystore"/>
        <set id="keys.listener.keyPassword" subject="key"
             at="/axisconfig/transportReceiver/parameter/KeyStore[Location='repository/resources/security/wso2carbon.jks']/KeyPassword"
             value="${keystore.password}" secret="true" why="The password of the cluster's keystore"/>
        <set id="keys.sender.password" subject="key"
             at="/axisconfig/transportSender/parameter/KeyStore[Location='repository/resources/security/wso2carbon.jks']/Password"
             value="${keystore.password}" secret="true" why="The password of the cluster's keystore"/>
        <set id="keys.sender.keyPassword" subject="key"
             at="/axisconfig/transportSender/parameter/KeyStore[Location='repository/resources/security/wso2carbon.jks']/KeyPassword"
             value="${keystore.password}" secret="true" why="The password of the cluster's keystore"/>
    </file>
    <!-- In Enterprise Integrator, ciphertool.sh reads this file instead of carbon.xml. -->
    <file path="${product.configuration}/cipher-standalone-config.properties" kind="properties" when="keystore.isPlanned" optional="true">
        <set id="keys.cipherTool.alias" subject="key"
             at="primary.key.alias" value="${keystore.alias}" why="The alias of the cluster's key"/>
    </file>
</part>
