<!-- Enterprise Integrator 6.0.0 to 6.1.1 does not tell Spark's executors where its configuration is. Without this
     option, every script fails after the first restart (facts: spark, configuration folder). -->
<part>
    <file path="${product.configuration}/analytics/spark/spark-defaults.conf" kind="properties" when="node.runsSpark !cluster.isStandalone">
        <uncomment id="spark.executorOptions" feature="spark" at="spark.executor.extraJavaOptions" value="${spark.executorOptions}"
                   when="!spark.keepsExecutorOptions" why="The configuration folder, for Spark's executors"/>
    </file>
</part>
