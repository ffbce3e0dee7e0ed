<?xml version="1.0" encoding="UTF-8"?>

<!-- Sample of DAS Setup, not a product file: the part of catalina-server.xml that a cluster edits. -->
<Server>
    <Service name="Catalina">
        <Connector port="9763"/>
        <Connector port="9443" SSLEnabled="true"/>
    </Service>
</Server>
