<!-- Sets taskServerCount, the number of nodes that a starting server waits for before it schedules
     tasks. The value must not exceed the number of receivers or of analyzers, or the server would
     keep waiting (facts: clustering, task servers). -->
<part>
    <file path="${product.configuration}/etc/tasks-config.xml" kind="xml" when="!cluster.isStandalone">
        <set id="tasks.serverCount" at="/tasks-configuration/taskServerCount" value="${tasks.serverCount}" when="tasks.isTooHigh"
             why="The server waits for this many nodes" restart="none" trimmed="true" issue="import.tasks.count"
             setting="cluster/taskServers" label="Task servers"/>
    </file>
</part>
