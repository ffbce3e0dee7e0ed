<!-- Configures Hazelcast in axis2.xml, so that each node finds the others by their well-known
     addresses (facts: clustering, members). The port offset does not apply to the Hazelcast
     port. -->
<part>
    <file path="${product.configuration}/axis2/axis2.xml" kind="xml" when="!cluster.isStandalone">
        <set id="clustering.enable" at="/axisconfig/clustering/@enable" value="true" default="true" why="Turns clustering on"
             trimmed="true" stock="false" issue="import.clustering.off" setting="cluster/enabled" label="Clustering"/>
        <uncomment id="clustering.scheme" feature="clustering" at="/axisconfig/clustering/parameter[@name='membershipScheme']" value="wka" when="cluster.isWka"
             why="The member list requires wka" restart="together" trimmed="true" issue="import.clustering.scheme" setting="cluster/membership"/>
        <uncomment id="clustering.domain" feature="clustering" at="/axisconfig/clustering/parameter[@name='domain']" value="${cluster.domain}"
             why="Nodes of one domain form one cluster" restart="together" issue="import.domain" what="the cluster domain"
                   setting="cluster/domain"/>
        <uncomment id="clustering.port" feature="clustering" at="/axisconfig/clustering/parameter[@name='localMemberPort']" value="${node.port}" default="4000"
             why="Port for cluster members, without port offset" trimmed="true" stock="4000" setting="node/port"/>
        <uncomment id="clustering.host" feature="clustering" at="/axisconfig/clustering/parameter[@name='localMemberHost']" value="${node.ip}" when="!node.hasAddressOfStart"
             why="The address that this node announces to the others" trimmed="true" stock="127.0.0.1" setting="node/ip"/>
        <set-children id="clustering.members" feature="clustering" at="/axisconfig/clustering/members" for-each="cluster.members" when="!cluster.isMinimumHa cluster.isWka !cluster.listsMembers"
                      why="Every other node of the cluster" restart="none">
            <![CDATA[
<member>
    <hostName>${item.ip}</hostName>
    <port>${item.port}</port>
</member>
]]>
        </set-children>
        <set-children id="clustering.pair" feature="clustering" at="/axisconfig/clustering/members" for-each="cluster.members" when="cluster.isMinimumHa cluster.isWka !cluster.listsMembers"
                      why="Both nodes, as in WSO2's guide" restart="none">
            <![CDATA[
<member>
    <hostName>${item.ip}</hostName>
    <port>${item.port}</port>
</member>
]]>
        </set-children>
    </file>
    <!-- Sets the heartbeat timeout in hazelcast.properties (facts: clustering, heartbeat). No
         product pack contains this file, so it is created if necessary. The default value 0 means
         that the plan sets no timeout. -->
    <file path="${product.configuration}/hazelcast.properties" kind="properties" when="cluster.failoverSeconds !cluster.isStandalone" create="true">
        <uncomment id="clustering.failover" feature="clustering" unset="" at="hazelcast.max.no.heartbeat.seconds" value="${cluster.failoverSeconds}" default="0"
             why="The other nodes take over from a silent node after this time" trimmed="true" issue="import.failover" what="the failover time"
                   setting="cluster/failoverSeconds"/>
    </file>
</part>
