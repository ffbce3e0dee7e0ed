<!-- Tells Tomcat the port of the load balancer in front of the dashboards. The host names in
     server.xml then have the value of the public name (facts: clients, public name). -->
<part>
    <file path="${product.configuration}/tomcat/catalina-server.xml" kind="xml" when="balancer.configuresNode" optional="true">
        <set id="balancer.port" at="/Server/Service/Connector[@SSLEnabled='true']/@proxyPort" value="${balancer.port}"
             why="Links use the port of the load balancer"/>
    </file>
</part>
