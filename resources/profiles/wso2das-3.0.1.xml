<!-- The profile of WSO2 Data Analytics Server 3.0.1. The edits that all versions share are in
     parts/ (facts: versions, components). -->
<profile id="wso2das-3.0.1" title="WSO2 DAS 3.0.1" version-line="WSO2 Data Analytics Server v3.0.1" kernels="4.4.3"
         configuration="repository/conf" launcher="bin/wso2server.sh"
         driver-folder="repository/components/lib" bundle-folder="repository/components/dropins"
         patterns="fully-distributed minimum-ha custom">
    <traits analytics-file-system="false" write-optimized-store="false" dashboard-option="true"
            machine-learner="false" task-server-count="false" mysql57-script="false"
            hazelcast-xml="false" ha-ports-follow-offset="false" port-offset="0" heap-size="1024m"
            spark-master="local" ha-persistence="false" single-mode="SingleNode"
            node-id-files="repository/conf/analytics/my-node-id.dat"
            spark-local-ip="false"
            spark-loads-filters="false"
            user-data-source="WSO2_DAS_UM" registry-data-source="WSO2_DAS_REG"/>
    <use part="platform"/>
    <use part="purged-tables-das"/>
    <use part="statistics"/>
</profile>
