<!-- Spark 1.6 has only one dispatcher thread for each processor core, and its driver can hang if there
     are too few (facts: spark, dispatcher threads). A number that the file already has is kept. -->
<part>
    <file path="${product.configuration}/analytics/spark/spark-defaults.conf" kind="properties" when="node.runsSpark !cluster.isStandalone">
        <uncomment id="spark.dispatcherThreads" feature="spark" at="spark.rpc.netty.dispatcher.numThreads" value="8"
                   when="!spark.hasDispatcherThreads !node.isImported" why="With fewer threads, Spark's driver can hang"/>
    </file>
</part>
