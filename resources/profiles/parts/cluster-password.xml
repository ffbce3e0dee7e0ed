<!-- Gives Hazelcast and Spark their passwords (facts: ports, cluster password). Both are derived
     from the cluster password, which each node keeps in a file that the product does not read. -->
<part>
    <file path="${product.configuration}/cluster-password.properties" kind="properties" when="members.hasPassword" create="true">
        <uncomment id="members.password" at="cluster.password" value="${members.password}" secret="true" restart="together"
                   why="The cluster password, from which a new node gets its own"/>
    </file>
    <file path="${product.configuration}/axis2/axis2.xml" kind="xml" when="members.hasPassword !cluster.isStandalone">
        <uncomment id="members.hazelcast" feature="clustering" at="/axisconfig/clustering/parameter[@name='groupPassword']"
                   after="/axisconfig/clustering/parameter[@name='domain']" value="${hazelcast.password}" secret="true"
                   restart="together" why="Only nodes with this password can join the cluster"/>
    </file>
    <file path="${product.configuration}/analytics/spark/spark-defaults.conf" kind="properties" when="members.hasPassword node.runsSpark !spark.master">
        <uncomment id="members.sparkSignIn" feature="spark" at="spark.authenticate" value="true" trimmed="true" restart="together"
                   why="Only nodes with this password can use Spark"/>
        <uncomment id="members.spark" feature="spark" at="spark.authenticate.secret" value="${spark.password}" secret="true"
                   restart="together" why="Only nodes with this password can use Spark"/>
    </file>
</part>
