<!-- Delays the start of the Thrift receiver. From kernel 4.4.20 on, a starting receiver would
     otherwise accept Thrift events before it can store them (facts: event processing, start delay).
     A delay that an administrator has set is not changed. -->
<part>
    <file path="${product.configuration}/data-bridge/data-bridge-config.xml" kind="xml" when="cluster.failoverSeconds node.isHaWorker" optional="true">
        <ensure id="thrift.startDelay" at="/dataBridgeConfiguration/dataReceiver[@name='Thrift']/config[@name='waitingTimeInMilliSeconds']"
                after="/dataBridgeConfiguration/dataReceiver[@name='Thrift']/config[@name='sslPort']" once="true" restart="none"
                why="Clients stay with the other receiver while this one starts">
            <![CDATA[
<config name="waitingTimeInMilliSeconds">60000</config>
]]>
        </ensure>
    </file>
</part>
