<!-- Configures spark-defaults.conf, which only analyzer nodes read (facts: spark, settings). -->
<part>
    <file path="${product.configuration}/analytics/spark/spark-defaults.conf" kind="properties" when="node.runsSpark !cluster.isStandalone">
        <set id="spark.master" feature="spark" at="carbon.spark.master" value="${spark.effectiveMaster}"
             why="The analyzers create their own Spark cluster" trimmed="true" stock="local" issue="import.spark.master"
             setting="spark/master" label="Spark master"/>
        <set id="spark.masterCount" feature="spark" at="carbon.spark.master.count" value="${spark.masterCount}" default="2"
             why="Spark starts when this many masters are running"
             trimmed="true" issue="import.spark.master-count" what="the number of Spark masters" setting="spark/masterCount"/>
        <uncomment id="spark.symbolicLink" feature="spark" unset="" at="carbon.das.symbolic.link" value="${spark.symbolicLink}"
                   when="spark.symbolicLink" why="Same path to the installation folder on every node"
                   stock="" issue="import.spark.link" what="the symbolic link" setting="spark/symbolicLink"/>
        <uncomment id="spark.compressionCodec" feature="spark" unset="" at="spark.io.compression.codec" value="${spark.compressionCodec}"
                   when="spark.compressionCodec" trimmed="true" why="Spark's default codec fails if /tmp is mounted with noexec"
                   setting="spark/compressionCodec"/>
    </file>
</part>
