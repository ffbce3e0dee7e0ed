<!-- Written for the tests of DAS Setup. The queue size must be a power of two; capacity is in MB and batch size in KB. -->
<AnalyticsEventSinkConfiguration>
    <WorkerPoolSize>2</WorkerPoolSize>
    <QueueSize>4096</QueueSize>
    <maxBatchSize>128</maxBatchSize>
    <maxQueueCapacity>8</maxQueueCapacity>
</AnalyticsEventSinkConfiguration>
