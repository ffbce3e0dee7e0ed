<!-- Keeps the BPMN dashboards of Enterprise Integrator working. They call the REST API of their own
     server and sign in as the administrator (facts: registry, bpmn dashboards). The rules also apply
     while the dashboards are off, so that turning them on needs no further change. -->
<part>
    <read id="bpmn.user" file="bps-analytics.xml" at="/BPSAnalytics/AnalyticServer/Username" optional="true"/>
    <file path="${product.configuration}/bps-analytics.xml" kind="xml" optional="true">
        <set id="bpmn.url" at="/BPSAnalytics/AnalyticServer/DASServerUrl" value="https://localhost:${node.httpsPort}"
             when="node.servesOwnBpmnDashboards" effect="next-start" why="The BPMN dashboards call their own server"/>
        <set id="bpmn.password" subject="admin-password" at="/BPSAnalytics/AnalyticServer/Password" value="${admin.password}" secret="true"
             when="admin.setsPassword admin.isUsedByBpmnDashboards" effect="next-start"
             why="The BPMN dashboards sign in as the administrator"/>
    </file>
    <file path="${product.configuration}/security/cipher-tool.properties" kind="properties"
          when="vault.isOn !vault.isEncrypted admin.setsPassword admin.isUsedByBpmnDashboards">
        <uncomment id="vault.tool.bpmn" at="PC.Analytics.Password"
                   value="${vault.configuration}/bps-analytics.xml//BPSAnalytics/AnalyticServer/Password,false"
                   effect="next-start" why="The location of the password, for ciphertool.sh"/>
    </file>
    <file path="${product.configuration}/security/cipher-text.properties" kind="cipher-text"
          when="vault.isOn !vault.isEncrypted admin.setsPassword admin.isUsedByBpmnDashboards">
        <uncomment id="vault.text.bpmn" subject="admin-password" at="PC.Analytics.Password" value="${admin.password}" secret="true"
                   effect="next-start" why="The password, before ciphertool.sh encrypts it"/>
    </file>
</part>
