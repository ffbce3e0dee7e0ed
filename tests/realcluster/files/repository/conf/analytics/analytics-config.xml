<?xml version="1.0" encoding="UTF-8"?>
<!-- Written for the tests of DAS Setup: the three record stores of DAS 3.1.0, and an index with one replica. -->
<analytics-dataservice-configuration>
    <shardCount>6</shardCount>
    <indexReplicationFactor>1</indexReplicationFactor>
    <analytics-lucene-analyzer><implementation>org.apache.lucene.analysis.standard.StandardAnalyzer</implementation></analytics-lucene-analyzer>
    <taxonomy-writer-cache><cacheType>DEFAULT</cacheType></taxonomy-writer-cache>
    <primaryRecordStore>EVENT_STORE</primaryRecordStore>
    <analytics-record-store name="EVENT_STORE">
        <properties><property name="datasource">WSO2_ANALYTICS_EVENT_STORE_DB</property><property name="category">read_write_optimized</property></properties>
        <implementation>org.wso2.carbon.analytics.datasource.rdbms.RDBMSAnalyticsRecordStore</implementation>
    </analytics-record-store>
    <analytics-record-store name="EVENT_STORE_WO">
        <properties><property name="datasource">WSO2_ANALYTICS_EVENT_STORE_DB</property><property name="category">write_optimized</property></properties>
        <implementation>org.wso2.carbon.analytics.datasource.rdbms.RDBMSAnalyticsRecordStore</implementation>
    </analytics-record-store>
    <analytics-record-store name="PROCESSED_DATA_STORE">
        <properties><property name="datasource">WSO2_ANALYTICS_PROCESSED_DATA_STORE_DB</property><property name="category">read_write_optimized</property></properties>
        <implementation>org.wso2.carbon.analytics.datasource.rdbms.RDBMSAnalyticsRecordStore</implementation>
    </analytics-record-store>
</analytics-dataservice-configuration>
