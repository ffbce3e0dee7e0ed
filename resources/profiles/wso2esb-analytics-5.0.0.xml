<!-- The profile of WSO2 Enterprise Service Bus Analytics 5.0.0. This product is Data Analytics
     Server with product-specific artifacts and a default port offset of 1
     (facts: versions, components). -->
<profile id="wso2esb-analytics-5.0.0" title="WSO2 ESB Analytics 5.0.0" version-line="WSO2 Enterprise Service Bus Analytics v5.0.0" kernels="4.4.7"
         configuration="repository/conf" launcher="bin/wso2server.sh"
         driver-folder="repository/components/lib" bundle-folder="repository/components/dropins"
         patterns="minimum-ha custom">
    <traits analytics-file-system="false" write-optimized-store="true" dashboard-option="true"
            machine-learner="false" task-server-count="true" mysql57-script="true"
            hazelcast-xml="true" ha-ports-follow-offset="true" port-offset="1" heap-size="2048m"
            spark-master="carbon" ha-persistence="true" single-mode=""
            node-id-files="repository/conf/analytics/my-node-id.dat"
            spark-loads-filters="false"
            user-data-source="WSO2UM_DB" registry-data-source="WSO2REG_DB"/>
    <use part="platform"/>
    <use part="portal"/>
    <use part="purged-tables-esb"/>
    <use part="tasks"/>
</profile>
