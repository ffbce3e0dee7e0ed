<!-- Sets the address at which the portal fetches its gadgets and signs users in. The portal of DAS 3.0
     has no such setting (facts: clients, public name). -->
<part>
    <file path="${product.repository}/deployment/server/jaggeryapps/portal/configs/designer.json" kind="json"
          when="balancer.configuresPortal" optional="true">
        <set id="portal.hostName" unset="localhost"
             at="/host/hostname" value="${balancer.name}" why="The portal calls itself through the load balancer" setting="cluster/publicName"/>
        <set id="portal.port" unset="" at="/host/port" value="${balancer.port}" why="The portal calls itself through the load balancer"/>
        <set id="portal.protocol" unset="" at="/host/protocol" value="https" why="The portal calls itself through the load balancer"/>
    </file>
</part>
