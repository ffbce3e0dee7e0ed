<!-- Sets Tomcat's proxy port to the port of the load balancer in front of the dashboards. The rules
     in parts/server.xml set the host names to the load balancer's name (facts: clients, public
     name). -->
<part>
    <file path="${product.configuration}/tomcat/catalina-server.xml" kind="xml" when="balancer.configuresNode" optional="true">
        <set id="balancer.port" unset="" at="/Server/Service/Connector[@SSLEnabled='true']/@proxyPort" value="${balancer.port}"
             why="Links use the port of the load balancer" setting="cluster/publicPort" label="Port of the load balancer"/>
    </file>
</part>
