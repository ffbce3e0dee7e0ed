<!-- Written for the tests of DAS Setup: the HA mode with the product's ports. Like the product's file, it enables no mode. -->
<eventProcessorConfiguration>
    <mode name="HA" enable="false">
        <nodeType><worker enable="true"/><presenter enable="false"/></nodeType>
        <management><hostName>0.0.0.0</hostName><port>10005</port></management>
        <eventSync><hostName>0.0.0.0</hostName><port>11224</port></eventSync>
        <presentation><hostName>0.0.0.0</hostName><port>11000</port></presentation>
        <persistence enable="true">
            <persister class="org.wso2.carbon.event.processor.core.internal.persistence.FileSystemPersistenceStore">
                <property key="persistenceLocation">snapshots</property>
            </persister>
            <persisterSchedulerPoolSize>1</persisterSchedulerPoolSize>
            <persistenceIntervalInMinutes>15</persistenceIntervalInMinutes>
        </persistence>
    </mode>
    <mode name="Distributed" enable="false"/>
</eventProcessorConfiguration>
