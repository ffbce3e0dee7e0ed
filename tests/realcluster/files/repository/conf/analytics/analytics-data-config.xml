<!-- Written for the tests of DAS Setup: the event sink uses the data service of its own server. The URL is required but unused. -->
<AnalyticsDataConfiguration>
    <Mode>LOCAL</Mode>
    <URL>http://localhost:9763</URL>
    <MaxConnectionsPerRoute>1</MaxConnectionsPerRoute>
    <MaxConnections>1</MaxConnections>
</AnalyticsDataConfiguration>
