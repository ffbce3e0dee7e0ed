<!-- Lists every port that a server can open, and whether the port offset in carbon.xml applies to
     it (facts: ports, port list). Port 8005 is omitted because the server never opens it.
     A port that a setting closes has a second row, so that its number stays reserved (facts:
     ports, closed servers). -->
<part>
    <port id="https" number="9443" encrypted="true" users="people" what="Web console and services (HTTPS)"/>
    <port id="http" number="9763" users="closed" what="Web console and services (HTTP)" when="!security.closePlainHttp"/>
    <port id="http.local" number="9763" users="local" what="Web console and services (HTTP)" when="security.closePlainHttp"/>
    <port id="jmx.registry" group="jmx" number="9999" users="closed" what="JMX registry" when="!security.closeJmx"/>
    <port id="jmx.registry.off" group="jmx" number="9999" users="none" what="JMX registry" when="security.closeJmx"/>
    <port id="jmx.server" group="jmx" number="11111" users="closed" what="JMX server" when="!security.closeJmx"/>
    <port id="jmx.server.off" group="jmx" number="11111" users="none" what="JMX server" when="security.closeJmx"/>
    <port id="thrift" number="7611" users="clients" what="Thrift events" when="node.isReceiver"/>
    <port id="thrift.ssl" group="thrift" number="7711" encrypted="true" users="clients" what="Thrift sign-in (TLS)" when="node.isReceiver"/>
    <port id="binary" number="9611" users="clients" what="Binary events" when="node.isReceiver"/>
    <port id="binary.ssl" group="binary" number="9711" encrypted="true" users="clients" what="Binary sign-in (TLS)" when="node.isReceiver"/>
    <port id="thrift.idle" group="thrift" number="7611" users="none" what="Thrift events, unused here" when="!node.isReceiver"/>
    <port id="thrift.ssl.idle" group="thrift" number="7711" users="none" what="Thrift sign-in (TLS), unused here" when="!node.isReceiver"/>
    <port id="binary.idle" group="binary" number="9611" users="none" what="Binary events, unused here" when="!node.isReceiver"/>
    <port id="binary.ssl.idle" group="binary" number="9711" users="none" what="Binary sign-in (TLS), unused here" when="!node.isReceiver"/>
    <port id="ha.eventSync" number="11224" movable="true" users="cluster" what="HA event synchronisation" when="node.isHaWorker" offset-when="product.haPortsFollowOffset"/>
    <port id="ha.management" number="10005" movable="true" users="cluster" what="HA management" when="node.isHaWorker" offset-when="product.haPortsFollowOffset"/>
    <port id="spark.master" group="spark" number="7077" users="cluster" what="Spark master" when="node.runsSpark"/>
    <port id="spark.master.rest" group="spark" number="6066" users="closed" what="Spark master (REST)" when="node.runsSpark !security.closeUnusedServers"/>
    <port id="spark.master.rest.off" group="spark" number="6066" users="none" what="Spark master (REST)" when="node.runsSpark security.closeUnusedServers"/>
    <port id="spark.master.ui" number="8081" users="unprotected" what="Spark master page" when="node.runsSpark !spark.filtersPages"/>
    <port id="spark.master.ui.local" number="8081" users="local" what="Spark master page" when="node.runsSpark spark.filtersPages"/>
    <port id="spark.worker" group="spark" number="11000" users="cluster" what="Spark worker" when="node.runsSpark"/>
    <port id="spark.worker.ui" number="11500" users="unprotected" what="Spark worker page" when="node.runsSpark !spark.filtersPages"/>
    <port id="spark.worker.ui.local" number="11500" users="local" what="Spark worker page" when="node.runsSpark spark.filtersPages"/>
    <port id="spark.ui" number="4040" users="closed" what="Spark application page" when="node.runsSpark !security.closeSparkPage"/>
    <port id="spark.ui.off" number="4040" users="none" what="Spark application page" when="node.runsSpark security.closeSparkPage"/>
    <port id="spark.history" group="spark" number="18080" users="none" what="Spark history page" when="node.runsSpark"/>
    <port id="spark.blockManager" group="spark" number="12000" users="cluster" what="Spark blocks" when="node.runsSpark"/>
    <port id="spark.broadcast" group="spark" number="12500" users="cluster" what="Spark broadcast" when="node.runsSpark"/>
    <port id="spark.driver" group="spark" number="13000" users="cluster" what="Spark driver" when="node.runsSpark"/>
    <port id="spark.executor" group="spark" number="13500" users="cluster" what="Spark executor" when="node.runsSpark"/>
    <port id="spark.fileserver" group="spark" number="14000" users="cluster" what="Spark files" when="node.runsSpark"/>
    <port id="spark.replClassServer" group="spark" number="14500" users="cluster" what="Spark classes" when="node.runsSpark"/>
    <port id="ldap" number="10389" users="none" what="Embedded LDAP, if enabled"/>
    <port id="kdc" number="8000" users="none" what="Embedded Kerberos, if enabled"/>
    <port id="thrift.auth" group="thrift" number="10500" users="none" what="Thrift authentication, if enabled"/>
</part>
