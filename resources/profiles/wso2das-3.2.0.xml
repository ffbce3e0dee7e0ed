<!-- The profile of WSO2 Data Analytics Server 3.2.0, which combines the configuration files of
     3.1.0 with the components of EI 6.2.0 (facts: versions, components). The edits that all
     versions share are in parts/. -->
<profile id="wso2das-3.2.0" title="WSO2 DAS 3.2.0" version-line="WSO2 Data Analytics Server v3.2.0" kernels="4.4.26"
         configuration="repository/conf" launcher="bin/wso2server.sh"
         driver-folder="repository/components/lib" bundle-folder="repository/components/dropins"
         patterns="fully-distributed minimum-ha custom">
    <traits analytics-file-system="false" write-optimized-store="true" dashboard-option="true"
            machine-learner="true" task-server-count="true" mysql57-script="true"
            hazelcast-xml="true" ha-ports-follow-offset="true" port-offset="0" heap-size="2048m"
            spark-master="carbon" ha-persistence="true" single-mode="Single" executors-need-same-key="true"
            node-id-files="repository/datamy-node-id.dat repository/conf/analytics/my-node-id.dat"
            user-data-source="WSO2_DAS_UM" registry-data-source="WSO2_DAS_REG"/>
    <use part="platform"/>
    <use part="spark-dispatcher"/>
    <use part="portal"/>
    <use part="h2o"/>
    <use part="purged-tables-das"/>
    <use part="statistics"/>
    <use part="start-delay"/>
    <use part="tasks"/>
</profile>
