<!-- Configures the geolocation database, which maps IP addresses to locations
     (facts: clients, places). Unless the plan names such a database, each node keeps the embedded
     H2 database from the product pack. -->
<part>
    <file path="${product.configuration}/datasources/geolocation-datasources.xml" kind="xml" when="geolocation.isPlanned" optional="true">
        <set id="geolocationDb.url" at="/datasources-configuration/datasources/datasource[name='${geolocation.source}']/definition/configuration/url"
             value="${geolocation.url}" why="The JDBC URL"/>
        <set id="geolocationDb.user" at="/datasources-configuration/datasources/datasource[name='${geolocation.source}']/definition/configuration/username"
             value="${geolocation.user}" why="The user of the database"/>
        <set id="geolocationDb.password" at="/datasources-configuration/datasources/datasource[name='${geolocation.source}']/definition/configuration/password"
             value="${geolocation.password}" secret="true" when="geolocation.hasPassword" why="The password of the database"/>
        <set id="geolocationDb.driver" at="/datasources-configuration/datasources/datasource[name='${geolocation.source}']/definition/configuration/driverClassName"
             value="${geolocation.driverClass}" why="The class of the JDBC driver"/>
        <set id="geolocationDb.validationQuery" at="/datasources-configuration/datasources/datasource[name='${geolocation.source}']/definition/configuration/validationQuery"
             value="${geolocation.validationQuery}" when="geolocation.needsQuery" why="Test query for this type of database"/>
        <uncomment id="geolocationDb.pool" for-each="geolocation.poolSettings" at="/datasources-configuration/datasources/datasource[name='${geolocation.source}']/definition/configuration/${item.name}"
             value="${item.value}" when="!geolocation.isImported" why="The pool replaces connections that a failure of the database has broken"/>
        <uncomment id="geolocationDb.plannedPool" for-each="geolocation.plannedPoolSettings" at="/datasources-configuration/datasources/datasource[name='${geolocation.source}']/definition/configuration/${item.name}"
             value="${item.value}" subject="planned-pool-setting" why="A setting of the connection pool"/>
    </file>
</part>
