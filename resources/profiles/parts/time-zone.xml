<!-- Sets the time zone of the server and of Spark's executors, which get none of the server's Java
     options (facts: time zones, server; time zones, executors). -->
<part>
    <file path="${product.launcher}" kind="shell" when="cluster.timeZone" optional="true">
        <java-option id="launcher.timeZone" unset="" at="-Duser.timezone" value="${cluster.timeZone}"
                     why="All nodes must have one time zone" setting="cluster/timeZone" restart="together" risk="time-zone"/>
    </file>
    <file path="${product.configuration}/analytics/spark/spark-defaults.conf" kind="properties" when="node.runsSpark cluster.timeZone">
        <uncomment id="spark.timeZone" feature="spark" unset="" at="spark.executorEnv.TZ" value="${cluster.timeZone}"
                   trimmed="true" why="Spark's executors must have the time zone of the servers"
                   setting="spark/timeZone" label="Time zone of Spark"/>
    </file>
</part>
