<!-- Written for the tests of DAS Setup: the HA mode with the product's ports. Like the product's file, it enables no mode.
     The server fails to start in HA mode if one of these elements is missing. Intervals are in milliseconds. -->
<eventProcessorConfiguration>
    <mode name="HA" enable="false">
        <nodeType><worker enable="true"/><presenter enable="false"/></nodeType>
        <checkMemberUpdateInterval>5000</checkMemberUpdateInterval>
        <management>
            <hostName>0.0.0.0</hostName><port>10005</port>
            <stateSyncRetryInterval>5000</stateSyncRetryInterval>
            <tryStateChangeInterval>10000</tryStateChangeInterval>
        </management>
        <eventSync>
            <hostName>0.0.0.0</hostName><port>11224</port>
            <publisherBufferSize>512</publisherBufferSize>
            <publisherCharSet>UTF-8</publisherCharSet>
            <publisherConnectionStatusCheckInterval>20000</publisherConnectionStatusCheckInterval>
            <publisherQueueMaxSizeMb>8</publisherQueueMaxSizeMb>
            <publisherQueueSize>100000</publisherQueueSize>
            <publisherTcpSendBufferSize>1048576</publisherTcpSendBufferSize>
            <receiverQueueMaxSizeMb>8</receiverQueueMaxSizeMb>
            <receiverQueueSize>100000</receiverQueueSize>
        </eventSync>
        <presentation>
            <hostName>0.0.0.0</hostName><port>11000</port>
            <publisherBufferSize>512</publisherBufferSize>
            <publisherCharSet>UTF-8</publisherCharSet>
            <publisherConnectionStatusCheckInterval>20000</publisherConnectionStatusCheckInterval>
            <publisherTcpSendBufferSize>1048576</publisherTcpSendBufferSize>
        </presentation>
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
