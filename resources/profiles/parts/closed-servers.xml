<!-- Turns off the servers that no part of the cluster needs (facts: ports, closed servers). -->
<part>
    <file path="${product.configuration}/analytics/spark/spark-defaults.conf" kind="properties" when="node.runsSpark">
        <uncomment id="closed.sparkPage" feature="spark" unset="" at="spark.ui.enabled" value="false" trimmed="true"
                   when="security.closeSparkPage" why="The page of Spark's application shows the keystore password to everyone"
                   setting="security/sparkPage" label="Page of Spark's application"/>
        <uncomment id="closed.sparkRest" feature="spark" unset="" at="spark.master.rest.enabled" value="false" trimmed="true"
                   when="security.closeUnusedServers" why="Spark's REST server runs programs without a sign-in"
                   setting="security/sparkRest" label="REST server of Spark"/>
        <uncomment id="closed.sparkKill" feature="spark" unset="" at="spark.ui.killEnabled" value="false" trimmed="true"
                   when="security.closeUnusedServers" why="The page of Spark's master could end the application without a sign-in"/>
        <!-- The filter would also apply to the page of the application, so it is left out if somebody needs that. -->
        <uncomment id="closed.sparkFilter" feature="spark" unset="" at="spark.ui.filters" trimmed="true"
                   value="org.apache.catalina.filters.RemoteAddrFilter" when="spark.filtersPages"
                   why="Spark's other pages answer only this host"/>
        <uncomment id="closed.sparkVisitors" feature="spark" unset="" at="spark.org.apache.catalina.filters.RemoteAddrFilter.param.allow"
                   value="127[.].*|0:0:0:0:0:0:0:1|${node.ip}" trimmed="true" when="spark.filtersPages"
                   why="Spark's other pages answer only this host"/>
    </file>
    <file path="${product.configuration}/hazelcast.properties" kind="properties" when="security.closeUnusedServers !cluster.isStandalone" create="true">
        <uncomment id="closed.hazelcastHttp" feature="clustering" unset="" at="hazelcast.rest.enabled" value="false" trimmed="true"
                   why="Hazelcast's HTTP and memcache interfaces have no sign-in"
                   setting="security/hazelcastHttp" label="HTTP interface of Hazelcast"/>
        <uncomment id="closed.hazelcastMemcache" feature="clustering" unset="" at="hazelcast.memcache.enabled" value="false" trimmed="true"
                   why="Hazelcast's HTTP and memcache interfaces have no sign-in"/>
    </file>
    <file path="${product.configuration}/etc/jmx.xml" kind="xml" when="security.closeJmx" optional="true">
        <set id="closed.jmx" unset="true" at="/JMX/StartRMIServer" value="false" trimmed="true" why="The cluster does not use remote JMX"
             setting="security/jmx" label="Remote JMX"/>
    </file>
    <file path="${product.configuration}/tomcat/catalina-server.xml" kind="xml" when="security.closePlainHttp" optional="true">
        <set id="closed.http" unset="" at="/Server/Service/Connector[@port='9763']/@address" value="127.0.0.1"
             why="Passwords from other hosts must not travel over plain HTTP" setting="security/httpAddress" label="Address of the HTTP port"/>
    </file>
</part>
