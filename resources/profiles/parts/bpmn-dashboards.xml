<!-- Keeps the BPMN dashboards of Enterprise Integrator working. They call the REST API of their own
     server and sign in as the administrator (facts: registry, bpmn dashboards). The rules also apply
     while the dashboards are off, so that turning them on needs no further change. -->
<part>
    <read id="bpmn.user" file="bps-analytics.xml" at="/BPSAnalytics/AnalyticServer/Username" optional="true"/>
    <file path="${product.configuration}/bps-analytics.xml" kind="xml" optional="true">
        <set id="bpmn.url" at="/BPSAnalytics/AnalyticServer/DASServerUrl" value="https://localhost:${node.httpsPort}"
             when="node.servesOwnBpmnDashboards" restart="none" why="The BPMN dashboards call their own server"/>
        <set id="bpmn.password" subject="admin-password" at="/BPSAnalytics/AnalyticServer/Password" value="${admin.password}" secret="true"
             when="admin.setsPassword admin.isUsedByBpmnDashboards" restart="none"
             why="The BPMN dashboards sign in as the administrator"/>
    </file>
</part>
