<!-- Sets the administrator's password (facts: registry, administrator). -->
<part>
    <file path="${product.configuration}/user-mgt.xml" kind="xml">
        <set id="admin.password" subject="admin-password"
             at="/UserManager/Realm/Configuration/AdminUser/Password" value="${admin.password}" secret="true"
             when="admin.setsPassword" restart="none"
             why="The administrator's password for the first start. After that, only the management console can change it"/>
    </file>
    <file path="${product.configuration}/analytics/analytics-data-config.xml" kind="xml" optional="true"
          when="admin.setsPassword admin.isUsedByDataApi">
        <set id="dataApi.password" subject="admin-password"
             at="/AnalyticsDataConfiguration/Password" value="${admin.password}" secret="true"
             restart="none" why="In the mode REMOTE, the data API signs in as the administrator"/>
    </file>
</part>
