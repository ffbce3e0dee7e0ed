<!-- Sets the administrator's password (facts: registry, administrator). If the plan enables Secure
     Vault, the password is afterwards moved into cipher-text.properties. If the node already keeps
     the password in Secure Vault, the last rule writes it to that file directly. -->
<part>
    <file path="${product.configuration}/user-mgt.xml" kind="xml">
        <set id="admin.password" subject="admin-password"
             at="/UserManager/Realm/Configuration/AdminUser/Password" value="${admin.password}" secret="true"
             when="admin.setsPassword !admin.isInVault" effect="next-start"
             why="The administrator's password for the first start. After that, only the management console can change it"/>
    </file>
    <file path="${product.configuration}/analytics/analytics-data-config.xml" kind="xml" optional="true"
          when="admin.setsPassword admin.isUsedByDataApi">
        <set id="dataApi.password" subject="admin-password"
             at="/AnalyticsDataConfiguration/Password" value="${admin.password}" secret="true"
             effect="next-start" why="In the mode REMOTE, the data API signs in as the administrator"/>
    </file>
    <file path="${product.configuration}/security/cipher-text.properties" kind="cipher-text" optional="true"
          when="admin.setsPassword admin.isInVault">
        <uncomment id="vault.text.admin" subject="admin-password"
                   at="UserManager.AdminUser.Password" value="${admin.password}" secret="true"
                   effect="next-start" why="The password, before ciphertool.sh encrypts it"/>
    </file>
</part>
