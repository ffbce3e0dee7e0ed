<!-- Written for the tests of DAS Setup. As in the product, a clustered server waits for two task servers. -->
<tasks-configuration>
    <taskServerCount>2</taskServerCount>
    <taskServerMode>AUTO</taskServerMode>
</tasks-configuration>
